//! Evaluates a formula for more than its truth: the value as written, or what is sure of it.

use std::cell::Cell;

use crate::error::ScriptError;
use crate::interpreter::{ClusterView, with_cluster};
use crate::program::{ExprKind, Formula, Program};
use crate::value::Value;

/// The value of a condition as it is written, and whether the formula is its negation, as that of
/// a `sometimes` is.
pub fn written_value(
    program: &Program,
    formula: &Formula,
    cluster: &dyn ClusterView,
    steps_left: &mut u32,
) -> Result<(Value, bool), ScriptError> {
    let (written, is_negated) = match &formula.value.kind {
        ExprKind::Not(of) if of.range == formula.value.range => (&**of, true),
        _ => (&formula.value, false),
    };
    let value = with_cluster(program, formula, cluster, steps_left, |it| it.eval(written))?;
    Ok((value, is_negated))
}

/// Whether a condition is false whatever the values are that `cluster` does not know. It reads them
/// as `none`, and sets `is_unknown` when it does.
pub fn is_surely_false(
    program: &Program,
    formula: &Formula,
    (cluster, is_unknown): (&dyn ClusterView, &Cell<bool>),
    steps_left: &mut u32,
) -> bool {
    let is_false = with_cluster(program, formula, cluster, steps_left, |machine| {
        machine.is_surely(&formula.value, false, is_unknown)
    });
    is_false.unwrap_or(false)
}
