//! Coverage: which handlers and branches of a script have run.

use std::sync::atomic::{AtomicBool, Ordering};

use crate::error::TextRange;
use crate::program::{
    Body, Expr, ExprKind, Handler, On, Operator, Program, Statement, StatementKind,
};
use crate::value::Value;

/// The handlers and statements that have run, each known by the byte at which it begins.
#[derive(Debug)]
pub struct Coverage(Vec<AtomicBool>);

/// A part of a script that never ran, although what surrounds it did.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Uncovered {
    /// A handler, such as `on Ping` or `timer retry`, of the node type `role`.
    Handler { role: String, name: String, range: TextRange },
    /// The block of an `if`, or that of its `else`, with the condition that never had `value`.
    Branch { condition: TextRange, value: bool },
}

impl Coverage {
    /// Returns the coverage of a script of which nothing has run.
    pub fn new(program: &Program) -> Coverage {
        Coverage((0..program.text.len()).map(|_| AtomicBool::new(false)).collect())
    }

    pub(super) fn mark(&self, range: TextRange) {
        if let Some(has_run) = self.0.get(range.start as usize) {
            has_run.store(true, Ordering::Relaxed);
        }
    }

    fn has(&self, range: TextRange) -> bool {
        self.0.get(range.start as usize).is_some_and(|has_run| has_run.load(Ordering::Relaxed))
    }

    /// Returns what never ran, in the order of the text. Parts that constants rule out are left
    /// out, and so are top-level functions, which properties call too.
    pub fn uncovered(&self, program: &Program) -> Vec<Uncovered> {
        let mut found = Vec::new();
        let [possible, wanted] = [false, true].map(|it| triggered(program, it));
        for (index, handler @ Handler { role, on, range }) in program.handlers.iter().enumerate() {
            let (role, name) = (&program.roles[usize::from(*role)], range.of(&program.text));
            let word = match *on {
                On::Timer(index) if role.timers[usize::from(index)].repeats => "every",
                On::Timer(_) => "timer",
                _ => "on",
            };
            match body_of(program, handler) {
                Some(body) if self.has(*range) || matches!(on, On::Call(_)) => {
                    self.inside(program, body, &mut found)
                }
                _ if possible[index] && !wanted[index] => {}
                _ => found.push(Uncovered::Handler {
                    role: role.name.clone(),
                    name: format!("{word} {name}"),
                    range: *range,
                }),
            }
        }
        found
    }

    fn inside(&self, program: &Program, body: &Body, found: &mut Vec<Uncovered>) {
        self.branches(program, &body.statements, found);
    }

    /// Adds the branches that were never taken by those of the statements that ran.
    fn branches(&self, program: &Program, statements: &[Statement], found: &mut Vec<Uncovered>) {
        for statement in statements.iter().filter(|statement| self.has(statement.range)) {
            match &statement.kind {
                StatementKind::If { condition, then, otherwise } => {
                    for (block, value) in [(then, true), (otherwise, false)] {
                        let is_missed = block.first().is_some_and(|first| !self.has(first.range));
                        if is_missed && !is_ruled_out(condition, value, block) {
                            found.push(Uncovered::Branch { condition: condition.range, value });
                        }
                        self.branches(program, block, found);
                    }
                }
                StatementKind::For { body, .. } => self.branches(program, body, found),
                StatementKind::Choose(branches) => {
                    for branch in branches {
                        self.inside(program, &program.branches[usize::from(*branch)].body, found);
                    }
                }
                _ => {}
            }
        }
    }
}

fn body_of<'a>(program: &'a Program, handler: &Handler) -> Option<&'a Body> {
    let role = &program.roles[usize::from(handler.role)];
    match handler.on {
        On::Start => role.on_start.as_ref(),
        On::Request => {
            let named = role.requests.iter().find(|named| named.range == handler.range);
            named.map(|named| &named.body).or(role.on_request.as_ref())
        }
        On::Read => role.on_read.as_ref(),
        On::Write => role.on_write.as_ref(),
        On::Message(kind) => role.on_message[usize::from(kind)].as_ref(),
        On::Timer(index) => Some(&role.timers[usize::from(index)].body),
        On::Call(index) => Some(&program.functions[usize::from(index)]),
    }
}

/// For each handler, whether a chain of `send` and `start` leads to it. Functions count as called.
fn triggered(program: &Program, heeds_constants: bool) -> Vec<bool> {
    let mut reached = vec![false; program.handlers.len()];
    let mut reach = |is_meant: &dyn Fn(&Handler) -> bool| -> Vec<(u16, &Statement)> {
        let all = program.handlers.iter().zip(&mut reached).filter(|(it, _)| is_meant(it));
        let new = all.filter_map(|(it, seen)| {
            let body = body_of(program, it)?;
            let was_seen = std::mem::replace(seen, true);
            (!was_seen).then_some((it.role, body))
        });
        new.flat_map(|(role, body)| body.statements.iter().map(move |it| (role, it))).collect()
    };
    let mut open = reach(&|it| match it.on {
        On::Message(_) => false,
        On::Timer(index) => program.roles[usize::from(it.role)].timers[usize::from(index)].repeats,
        _ => true,
    });
    while let Some((role, statement)) = open.pop() {
        let mut blocks = Vec::new();
        match &statement.kind {
            StatementKind::If { condition, then, otherwise } => {
                let value = if heeds_constants { decided(condition) } else { None };
                blocks.extend((value != Some(false)).then_some(then));
                blocks.extend((value != Some(true)).then_some(otherwise));
            }
            StatementKind::For { body, .. } => blocks.push(body),
            StatementKind::Choose(all) => blocks
                .extend(all.iter().map(|it| &program.branches[usize::from(*it)].body.statements)),
            StatementKind::Send { message, .. } => {
                open.extend(reach(&|it| it.on == On::Message(*message)))
            }
            StatementKind::Start(timer, _) => {
                open.extend(reach(&|it| (it.role, it.on) == (role, On::Timer(*timer))))
            }
            _ => {}
        }
        open.extend(blocks.into_iter().flatten().map(|it| (role, it)));
    }
    reached
}

/// Whether constants keep a block from running, as in `if fixed { … }` or `else if fixed { … }`.
fn is_ruled_out(condition: &Expr, value: bool, block: &[Statement]) -> bool {
    let is_dead = |statement: &Statement| {
        matches!(&statement.kind, StatementKind::If { condition, otherwise, .. }
            if otherwise.is_empty() && decided(condition) == Some(false))
    };
    decided(condition) == Some(!value) || block.iter().all(is_dead)
}

/// The truth of a condition, if constants decide it.
fn decided(condition: &Expr) -> Option<bool> {
    match &condition.kind {
        ExprKind::Constant(value) => Some(value.holds()),
        ExprKind::Not(of) => decided(of).map(|holds| !holds),
        ExprKind::And(left, right) | ExprKind::Or(left, right) => {
            let decisive = matches!(condition.kind, ExprKind::Or(..));
            let both = [decided(left), decided(right)];
            if both.contains(&Some(decisive)) { Some(decisive) } else { both[0].and(both[1]) }
        }
        ExprKind::Operation(operator, left, right) => match (&left.kind, &right.kind) {
            (ExprKind::Constant(left), ExprKind::Constant(right)) => {
                compare(*operator, left, right)
            }
            _ => None,
        },
        _ => None,
    }
}

fn compare(operator: Operator, left: &Value, right: &Value) -> Option<bool> {
    Some(match operator {
        Operator::Equal => left == right,
        Operator::Unequal => left != right,
        Operator::Less => left < right,
        Operator::Greater => left > right,
        Operator::LessOrEqual => left <= right,
        Operator::GreaterOrEqual => left >= right,
        _ => return None,
    })
}
