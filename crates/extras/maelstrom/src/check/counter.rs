//! `g-counter` and `pn-counter`: every final read is the sum of the acknowledged deltas and of any
//! subset of those whose outcome is unknown. Earlier reads may be stale.

use splitbrain_judge::budget::Budget;
use splitbrain_judge::sums::Sums;

use crate::call::Call;
use crate::check::Check;
use crate::history::{Operation, violation};
use crate::report::ViolationKind;
use crate::response::{Outcome, Reply};

/// The additions are shown as evidence if there are no more than this.
const EVIDENCE_MAX: usize = 8;

pub fn check(operations: &[Operation]) -> Check {
    let additions = operations.iter().filter_map(|operation| match operation.call {
        Call::AddDelta(delta) => Some((operation, delta)),
        _ => None,
    });
    let acknowledged = additions.clone().filter(|(addition, _)| addition.reply().is_some());
    let unknown = additions.clone().filter(|(addition, _)| addition.outcome == Outcome::Unknown);
    let sum: i64 = acknowledged.map(|(_, delta)| delta).sum();
    let deltas = unknown.clone().map(|(_, delta)| delta).collect();
    let possible = Sums::of(sum.into(), deltas, &Budget::unlimited()).expect("there is no limit");
    for read in operations.iter().filter(|operation| operation.is_final) {
        let Some(&Reply::Number(value)) = read.reply() else { continue };
        if possible.contains(value) {
            continue;
        }
        let mut summary = format!(
            "The final read from n{} returned {value}, but the acknowledged deltas add up to {sum}.",
            read.server
        );
        if unknown.clone().next().is_some() {
            summary += &format!(" With the deltas whose outcome is unknown, it may be {possible}.");
        }
        let shown = if additions.clone().count() <= EVIDENCE_MAX { EVIDENCE_MAX } else { 0 };
        let evidence = additions.map(|(addition, _)| addition).take(shown).chain([read]);
        return Err(violation(ViolationKind::WrongSum, summary, evidence));
    }
    Ok(())
}
