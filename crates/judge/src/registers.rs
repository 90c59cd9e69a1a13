//! Linearizability of registers where zones can't decide it, because values repeat or a session
//! overlaps itself. It runs the checks of [`bounded`] with a fixed budget.

use std::collections::{BTreeMap, BTreeSet};

use crate::bounded::across_keys::{across_registers, by_product};
use crate::bounded::session_order::has_overlaps;
use crate::bounded::{self, Decision};
use crate::budget::Budget;
use crate::object::CasRegister;
use crate::operation::{Action, Operation, Value, history_until};
use crate::reads_from::History;
use crate::search::{self, by_key};
use crate::verdict::{Break, Reason, Verdict};

/// The steps of one search, a second or two, plus `STEPS_PER_OPERATION` for each operation.
const STEPS: u64 = 1 << 26;
const STEPS_PER_OPERATION: u64 = 1_000;
const BYTES_MAX: usize = 256 << 20;

/// Whether a history is one for [`linearizable`]. The checks of [`bounded`] may not end on a list
/// that is malformed.
pub(super) fn applies(operations: &[Operation], history: &History) -> bool {
    (history.is_ambiguous || has_overlaps(operations)) && is_well_formed(operations)
}

/// Whether the operations are sorted, share no index, and end after they begin and in the order of
/// their sessions.
fn is_well_formed(operations: &[Operation]) -> bool {
    let (mut indices, mut latest) = (BTreeSet::new(), BTreeMap::new());
    operations.is_sorted_by_key(Operation::invocation)
        && operations.iter().all(|it| {
            indices.insert(it.asked)
                && it.response().is_none_or(|end| {
                    it.asked < end
                        && indices.insert(end)
                        && latest.insert(it.session, end) < Some(end)
                })
        })
}

/// Checks each key, and then whether the keys have a common linearization.
pub(super) fn linearizable(operations: &[Operation], initial: &BTreeMap<u32, Value>) -> Verdict {
    let mut violations = Vec::new();
    let mut is_decided = true;
    for (indices, of_key) in by_key(operations) {
        match one_key(&of_key, initial) {
            Verdict::Holds => {}
            Verdict::NotDecided => is_decided = false,
            Verdict::Broken(broken) => violations.push(indices[broken.operation]),
        }
    }
    let first = violations.into_iter().min_by_key(|at| operations[*at].response());
    // Together, the keys may fail before any of them does alone.
    let end = first.and_then(|at| operations[at].response()).unwrap_or(u32::MAX);
    let together = match is_decided {
        true => all_keys(history_until(operations, end.saturating_sub(1)), initial),
        false => Verdict::NotDecided,
    };
    match first {
        Some(first) if together.broken().is_none() => violated_by(first),
        _ => together,
    }
}

fn one_key(operations: &[Operation], initial: &BTreeMap<u32, Value>) -> Verdict {
    let Some(plain) = without_updates(operations) else {
        return search::linearizable(operations, initial);
    };
    let value = initial.get(&operations[0].key).copied().flatten();
    within_budget(plain.len(), |budget| bounded::register(&plain, value, budget))
}

/// Checks the order within sessions, in a history whose keys have each passed.
fn all_keys(mut operations: Vec<Operation>, initial: &BTreeMap<u32, Value>) -> Verdict {
    if !has_overlaps(&operations) {
        return Verdict::Holds;
    }
    let (mut indices, mut values) = (BTreeMap::new(), Vec::new());
    for operation in &mut operations {
        operation.key = *indices.entry(operation.key).or_insert_with_key(|key| {
            values.push(initial.get(key).copied().flatten());
            values.len() as u32 - 1
        });
    }
    within_budget(operations.len(), |budget| match without_updates(&operations) {
        Some(plain) => across_registers(&plain, &values, budget),
        None => by_product(&operations, &values, budget),
    })
}

/// The history in the form of [`bounded::register`]; `None` if it has a read-modify-write.
fn without_updates(operations: &[Operation]) -> Option<Vec<Operation<CasRegister>>> {
    let convert = |it: &Operation| {
        let action = match it.action {
            Action::Read(found) => CasRegister::Read(found),
            Action::Write(value) => CasRegister::Write(value),
            Action::Update(..) => return None,
        };
        Some(Operation::new(it.session, it.key, action, it.asked, it.outcome))
    };
    operations.iter().map(convert).collect()
}

fn within_budget(operations: usize, check: impl FnOnce(&Budget) -> Decision) -> Verdict {
    let budget = Budget::new(BYTES_MAX, &|_| None);
    match budget.within(STEPS + STEPS_PER_OPERATION * operations as u64, || check(&budget)) {
        Decision::Holds => Verdict::Holds,
        Decision::Undecided(_) => Verdict::NotDecided,
        Decision::Violated(violated) => violated_by(violated.operation),
    }
}

fn violated_by(operation: usize) -> Verdict {
    Verdict::Broken(Break { operation, reason: Reason::NoOrder })
}
