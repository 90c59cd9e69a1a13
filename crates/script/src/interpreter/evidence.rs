//! Evidence: the values because of which a condition holds or doesn't.

use crate::error::TextRange;
use crate::interpreter::{Computed, Machine, costs};
use crate::parts::Part;
use crate::program::{Expr, ExprKind, Operator};
use crate::value::{Item, Value};

/// A longer text of the script is not repeated.
const SOURCE_LENGTH_MAX: usize = 60;
/// The steps for writing the text of an expression.
const SOURCE_STEPS: u32 = 10;
/// Of so many nodes it is told what they have.
const NODES_SHOWN_MAX: usize = 6;

impl Machine<'_> {
    /// What decides that the expression holds, or that it doesn't: `value = 3` for each part.
    pub fn evidence(&mut self, expr: &Expr, holds: bool) -> Computed<Vec<String>> {
        match &expr.kind {
            ExprKind::Not(of) => self.evidence(of, !holds),
            ExprKind::And(left, right) | ExprKind::Or(left, right) => {
                let is_and = matches!(expr.kind, ExprKind::And(..));
                if is_and == holds {
                    let mut both = self.evidence(left, holds)?;
                    both.extend(self.evidence(right, holds)?);
                    return Ok(both);
                }
                // One of them decides.
                let decides = if self.eval(left)?.holds() == holds { left } else { right };
                self.evidence(decides, holds)
            }
            ExprKind::Operation(operator, left, right) if is_comparison(*operator) => {
                let mut both = self.shown(left)?;
                both.extend(self.shown(right)?);
                Ok(both)
            }
            ExprKind::Member(of, name) => {
                let part = self.program.members[usize::from(*name)].part;
                let Some(part) = part.filter(|part| !part.is_of_nodes()) else {
                    return self.shown(expr);
                };
                match self.of_each_node(of)? {
                    Some(values) => self.deciding(expr.range, part, &values),
                    None => self.shown(of),
                }
            }
            ExprKind::Each { of, part, item, value }
                if *part == (if holds { Part::Any } else { Part::All }) =>
            {
                let of = self.eval(of)?;
                for one in self.items(expr.range, &of)? {
                    self.set_local(*item, one.clone());
                    if self.eval(value)?.holds() == holds {
                        return self.evidence(value, holds);
                    }
                }
                Ok(Vec::new())
            }
            _ => self.shown(expr),
        }
    }

    /// What each node has in a list that was made of nodes: `n.term` of `N.map(n => n.term)`, with
    /// the node in the place of the item. `None` for any other list.
    fn of_each_node(&mut self, expr: &Expr) -> Computed<Option<Vec<(String, Value)>>> {
        let ExprKind::Each { of, part, item, value } = &expr.kind else { return Ok(None) };
        match part {
            Part::Map => {
                let nodes = self.eval(of)?;
                let mut values = Vec::new();
                for node in self.items(expr.range, &nodes)? {
                    if !matches!(node, Value::Node(_)) {
                        return Ok(None);
                    }
                    self.work(expr.range, SOURCE_STEPS)?;
                    self.set_local(*item, node);
                    values.push((self.source(value), self.eval(value)?));
                }
                Ok(Some(values))
            }
            Part::Filter => {
                let Some(values) = self.of_each_node(of)? else { return Ok(None) };
                let mut kept = Vec::new();
                for one in values {
                    self.set_local(*item, one.1.clone());
                    if self.eval(value)?.holds() {
                        kept.push(one);
                    }
                }
                Ok(Some(kept))
            }
            _ => Ok(None),
        }
    }

    /// The source of an expression with its value. Constants speak for themselves.
    fn shown(&mut self, expr: &Expr) -> Computed<Vec<String>> {
        if matches!(expr.kind, ExprKind::Constant(_)) {
            return Ok(Vec::new());
        }
        let value = self.eval(expr)?;
        self.work(expr.range, costs::write(&value))?;
        let source = self.source(expr);
        Ok(vec![if source.is_empty() { value.to_string() } else { format!("{source} = {value}") }])
    }

    /// The text of an expression, with nodes in the place of the names of items.
    fn source(&self, expr: &Expr) -> String {
        let mut root = expr;
        while let ExprKind::Member(of, _) | ExprKind::Index(of, _) | ExprKind::Method(of, ..) =
            &root.kind
        {
            root = of;
        }
        let item = match root.kind {
            ExprKind::Local(slot) => self.locals.get(self.base + usize::from(slot)),
            _ => None,
        };
        if expr.range.of(&self.program.text).len() > 2 * SOURCE_LENGTH_MAX {
            return String::new();
        }
        let text = match item {
            Some(Value::Node(node)) => {
                let rest = TextRange { start: root.range.end, end: expr.range.end };
                format!("{node}{}", rest.of(&self.program.text))
            }
            _ => expr.range.of(&self.program.text).to_string(),
        };
        if text.len() > SOURCE_LENGTH_MAX || text.contains('\n') { String::new() } else { text }
    }

    /// Of the values of nodes those that decide: the ones that are there twice, or two that differ.
    fn deciding(
        &mut self,
        range: TextRange,
        part: Part,
        values: &[(String, Value)],
    ) -> Computed<Vec<String>> {
        let mut shown = Vec::new();
        for (source, value) in values {
            self.work(range, costs::scan(value.size().saturating_mul(values.len() as u32)))?;
            let decides = match part {
                Part::Distinct => values.iter().filter(|(_, other)| other == value).count() > 1,
                Part::Same => shown.is_empty() || shown.len() == 1 && *value != values[0].1,
                _ => true,
            };
            if decides {
                self.work(range, costs::write(value))?;
                shown.push(format!("{source} = {value}"));
            }
            if shown.len() == NODES_SHOWN_MAX {
                break;
            }
        }
        Ok(shown)
    }
}

fn is_comparison(operator: Operator) -> bool {
    !matches!(
        operator,
        Operator::Plus | Operator::Minus | Operator::Times | Operator::Divided | Operator::Modulo
    )
}
