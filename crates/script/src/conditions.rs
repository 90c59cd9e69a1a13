//! Finds a count or a collection that stands where a condition should. Only `none` and `false` are
//! falsy, so such a condition is true even for 0 or an empty list, which nobody means.

use crate::error::TextRange;
use crate::parts::Part;
use crate::program::{Expr, ExprKind, Formula, Program, Statement, StatementKind};

/// What the value of an expression is used for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Use {
    Condition,
    /// A condition that is reached only in some cases, as in `a > b && [a, b]`. A value may stand
    /// there for true, to show why.
    Witness,
    Value,
}

/// The first condition in a formula, or in a function that it calls, that can never be false
/// because it is a number or a collection.
pub fn misused_condition(program: &Program, formula: &Formula, used: Use) -> Option<TextRange> {
    let mut finder = Finder { program, pending: vec![(&formula.value, used)], called: Vec::new() };
    while let Some((expr, used)) = finder.pending.pop() {
        if finder.is_misused(expr, used) {
            return Some(expr.range);
        }
        finder.add_operands(expr, used);
    }
    None
}

struct Finder<'a> {
    program: &'a Program,
    pending: Vec<(&'a Expr, Use)>,
    /// The functions that have been looked into.
    called: Vec<(u16, Use)>,
}

impl<'a> Finder<'a> {
    fn is_misused(&self, expr: &Expr, used: Use) -> bool {
        match &expr.kind {
            ExprKind::Each { part: Part::Count | Part::Filter, .. } => used != Use::Value,
            ExprKind::Member(_, name) => {
                used != Use::Value && self.program.part_of(*name) == Some(Part::Size)
            }
            ExprKind::Operation(operator, ..) => used == Use::Condition && !operator.compares(),
            ExprKind::Each { part: Part::Map, .. }
            | ExprKind::List(_)
            | ExprKind::Set(_)
            | ExprKind::Map(_)
            | ExprKind::Answers => used == Use::Condition,
            _ => false,
        }
    }

    fn add_operands(&mut self, expr: &'a Expr, used: Use) {
        let guarded = if used == Use::Value { used } else { Use::Witness };
        for (place, operand) in expr.operands().into_iter().enumerate().rev() {
            let operand_use = match (&expr.kind, place) {
                (ExprKind::Not(_) | ExprKind::And(..) | ExprKind::Conditional(_), 0) => {
                    Use::Condition
                }
                (ExprKind::Each { part, .. }, 1) if *part != Part::Map => Use::Condition,
                (ExprKind::And(..) | ExprKind::Conditional(_), _) => guarded,
                (ExprKind::Or(..), _) => used,
                _ => Use::Value,
            };
            self.pending.push((operand, operand_use));
        }
        if let ExprKind::Call(function, _) = expr.kind
            && !self.called.contains(&(function, guarded))
        {
            self.called.push((function, guarded));
            self.add_block(&self.program.functions[usize::from(function)].statements, guarded);
        }
    }

    fn add_block(&mut self, statements: &'a [Statement], returned: Use) {
        for statement in statements {
            match &statement.kind {
                StatementKind::Return(Some(value)) => self.pending.push((value, returned)),
                StatementKind::Let(_, value) | StatementKind::Change { value, .. } => {
                    self.pending.push((value, Use::Value));
                }
                StatementKind::If { condition, then, otherwise } => {
                    self.pending.push((condition, Use::Condition));
                    self.add_block(then, returned);
                    self.add_block(otherwise, returned);
                }
                StatementKind::For { list, body, .. } => {
                    self.pending.push((list, Use::Value));
                    self.add_block(body, returned);
                }
                _ => {}
            }
        }
    }
}
