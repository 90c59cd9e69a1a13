//! Checks client histories for linearizability, weaker consistency and transaction isolation.
//!
//! Start with [`judge`], which checks a history of [`Operation`]s and returns a [`Verdict`] for
//! each [`Level`]. [`transactions`] checks isolation levels.
//!
#![doc = include_str!("../README.md")]
#![warn(missing_docs)]

use std::collections::BTreeMap;

use crate::budget::Budget;
use crate::operation::history_until;
use crate::reads_from::History;

pub mod bounded;
pub mod budget;
mod causal;
pub mod clients;
mod derived;
#[doc(hidden)]
pub mod evidence;
mod graph;
mod hashing;
mod levels;
mod linearizable;
pub mod locks;
mod lookahead;
mod number;
pub mod object;
pub mod operation;
mod reads_from;
mod registers;
pub mod search;
mod seen;
mod sequential;
pub mod session;
#[doc(hidden)]
pub mod simulated;
mod sources;
#[doc(hidden)]
pub mod sums;
pub mod transactions;
pub mod untimed;
pub mod verdict;

pub use crate::locks::judge_locks;
pub use crate::object::Object;
pub use crate::operation::{Action, Operation, Outcome, Update, Value};
pub use crate::verdict::{Break, Level, Reason, Verdict, Verdicts};

/// Checks a history of register operations against every consistency [`Level`].
///
/// `operations` must be sorted by invocation, and no two invocations or responses may have the same
/// event index. `initial` holds the initial values of keys; all other keys start as `None`. The
/// operations of one session keep their order even where a coarse clock makes them overlap.
///
/// A level that is violated stays violated as the history grows. So one check of a whole run tells
/// what holds at each moment: a level holds until the response that its verdict names.
pub fn judge(operations: &[Operation], initial: &BTreeMap<u32, Value>) -> Verdicts {
    let history = History::new(operations, initial);
    if !registers::applies(operations, &history) {
        return simulated::judge_history(operations, initial, &history);
    }
    let budget = Budget::unlimited();
    with_weaker_levels(registers::linearizable(operations, initial), || {
        if history.is_ambiguous {
            judge_weaker_levels(operations, initial, &budget)
        } else {
            let has_overlapping_sessions = true;
            judge_distinct_values(operations, initial, &history, has_overlapping_sessions, &budget)
        }
    })
}

/// Checks a history against every consistency level, given that the value of each read identifies
/// the write that it read from. `has_overlapping_sessions` must be true if two operations of one
/// session may overlap in time.
fn judge_distinct_values(
    operations: &[Operation],
    initial: &BTreeMap<u32, Value>,
    history: &History,
    has_overlapping_sessions: bool,
    budget: &Budget,
) -> Verdicts {
    let mut verdicts = Verdicts::new(|_| Verdict::Holds);
    let broken = linearizable::first_break(history);
    // Real-time order implies the weaker levels only if it implies the order within sessions.
    let first_suspect = if has_overlapping_sessions {
        history.responded.first().map(|first| *first as usize)
    } else {
        broken.as_ref().map(|first| first.operation)
    };
    if let Some(first) = first_suspect {
        levels::judge(operations, initial, history, first, &mut verdicts, budget);
    }
    verdicts.set(Level::Linearizable, broken.into());
    // A read of a value that was never written violates every level that has held so far.
    if let Some(broken) = first_unwritten_read(operations, history) {
        for level in Level::ALL {
            verdicts.update(level, || Verdict::Broken(broken.clone()));
        }
    }
    verdicts
}

/// Checks a history of register operations for linearizability alone. The arguments are those of
/// [`judge`].
pub fn judge_linearizable(operations: &[Operation], initial: &BTreeMap<u32, Value>) -> Verdict {
    let history = History::new(operations, initial);
    if registers::applies(operations, &history) {
        return registers::linearizable(operations, initial);
    }
    if history.is_ambiguous {
        return search::linearizable(operations, initial);
    }
    linearizable::first_break(&history)
        .or_else(|| first_unwritten_read(operations, &history))
        .into()
}

/// Returns the violation by the first read of a value that was never written, or written only by a
/// write that failed.
fn first_unwritten_read(operations: &[Operation], history: &History) -> Option<Break> {
    let operation = history.unwritten? as usize;
    let Operation { key, action, .. } = operations[operation];
    let found = action.value();
    let wrote = |one: &Operation| one.key == key && one.action == Action::Write(found);
    let reason =
        operations.iter().position(wrote).map_or(Reason::NeverWritten, Reason::FailedWrite);
    Some(Break { operation, reason })
}

/// Returns the verdicts on all consistency levels, given the verdict on linearizability. A
/// linearizable history satisfies every weaker level, so `weaker` is called only for other
/// histories.
fn with_weaker_levels(linearizable: Verdict, weaker: impl FnOnce() -> Verdicts) -> Verdicts {
    let mut verdicts = match linearizable {
        Verdict::Holds => Verdicts::new(|_| Verdict::Holds),
        _ => weaker(),
    };
    verdicts.set(Level::Linearizable, linearizable);
    verdicts
}

/// Checks a history against all consistency levels weaker than linearizability, when the value of a
/// read need not identify the write that it read from.
fn judge_weaker_levels(
    operations: &[Operation],
    initial: &BTreeMap<u32, Value>,
    budget: &Budget,
) -> Verdicts {
    let sequential = search::judge(operations, initial, false, budget);
    let mut verdicts = Verdicts::new(|_| Verdict::Holds);
    if sequential != Verdict::Holds {
        sources::judge(operations, initial, &mut verdicts, budget);
    }
    verdicts.set(Level::Sequential, sequential);
    verdicts
}

/// An operation's linearization point: a moment in the history at which the operation can have
/// taken effect atomically.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LinearizationPoint {
    /// The index of the operation in the history.
    pub operation: usize,
    /// The index of the event right after which the operation takes effect.
    pub after: u32,
}

/// Returns a linearization of the operations that completed before the event index `until`,
/// provided that the history is linearizable up to there. A pending write may be left out if no
/// read returned its value. Operations of one session that overlap may come in either order.
pub fn linearization(
    operations: &[Operation],
    initial: &BTreeMap<u32, Value>,
    until: u32,
) -> Vec<LinearizationPoint> {
    let history = History::new(operations, initial);
    let order = if history.is_ambiguous {
        search::order(&history_until(operations, until.saturating_sub(1)), initial)
    } else {
        linearizable::order(&history, until)
    };
    // Each operation takes effect as early as possible: after its own invocation, and after the
    // operations on the same key that precede it in the linearization.
    let mut latest: BTreeMap<u32, u32> = BTreeMap::new();
    let mut points: Vec<LinearizationPoint> = Vec::with_capacity(order.len());
    for operation in order {
        let Operation { key, asked: invoked, .. } = operations[operation];
        let latest = latest.entry(key).or_default();
        *latest = invoked.max(*latest);
        points.push(LinearizationPoint { operation, after: *latest });
    }
    points.sort_by_key(|point| point.after);
    points
}
