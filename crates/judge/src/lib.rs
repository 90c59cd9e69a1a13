//! Judges what clients saw: does one copy of the data explain every response, and if not, which is
//! the first response that nothing explains? Plain data in, plain data out: this layer imports no
//! other.
//!
//! The levels and algorithms are of Herlihy and Wing, "Linearizability", 1990; Gibbons and Korach,
//! "Testing Shared Memories", 1997; and Bouajjani, Enea, Guerraoui and Hamza, "On Verifying Causal
//! Consistency", 2017.

use std::collections::BTreeMap;

use crate::operation::{Action, Operation, Value, history_until};
use crate::reads_from::History;
use crate::verdict::{Break, Level, Reason, Verdict, Verdicts};

mod causal;
pub mod clients;
mod derived;
mod graph;
mod levels;
mod linearizable;
pub mod locks;
mod lookahead;
mod number;
pub mod object;
pub mod operation;
mod reads_from;
pub mod search;
mod seen;
mod sequential;
pub mod session;
mod sources;
pub mod transactions;
pub mod untimed;
pub mod verdict;

/// Judges a history of registers at every level. `initial` has what keys hold at first; all others
/// hold nothing.
///
/// No level turns from broken to holding as a history grows. So one judgement of a whole run tells
/// what holds at each moment of it: a level that broke does so from that response on.
pub fn judge(operations: &[Operation], initial: &BTreeMap<u32, Value>) -> Verdicts {
    let history = History::new(operations, initial);
    if history.is_ambiguous {
        return judge_by_search(operations, initial);
    }
    let mut verdicts = Verdicts::new(|_| Verdict::Holds);
    if let Some(first) = linearizable::first_break(&history) {
        levels::judge(operations, initial, &history, first.operation, &mut verdicts);
        verdicts.set(Level::Linearizable, Verdict::Broken(first));
    }
    // No level explains a value that nobody wrote.
    if let Some(broken) = unwritten(operations, &history) {
        for level in Level::ALL {
            verdicts.update(level, || Verdict::Broken(broken.clone()));
        }
    }
    verdicts
}

/// Judges a history of registers at the strongest level alone.
pub fn judge_linearizable(operations: &[Operation], initial: &BTreeMap<u32, Value>) -> Verdict {
    let history = History::new(operations, initial);
    if history.is_ambiguous {
        return search::linearizable(operations, initial);
    }
    linearizable::first_break(&history).or_else(|| unwritten(operations, &history)).into()
}

/// The first response with a value that nobody writes at any time.
fn unwritten(operations: &[Operation], history: &History) -> Option<Break> {
    let operation = history.unwritten? as usize;
    let Operation { key, action, .. } = operations[operation];
    let found = action.value();
    let wrote = |one: &Operation| one.key == key && one.action == Action::Write(found);
    let reason =
        operations.iter().position(wrote).map_or(Reason::NeverWritten, Reason::FailedWrite);
    Some(Break { operation, reason })
}

/// Judges a history in which a value was written twice and found, or clients changed a number.
fn judge_by_search(operations: &[Operation], initial: &BTreeMap<u32, Value>) -> Verdicts {
    let linearizable = search::linearizable(operations, initial);
    let sequential = match linearizable {
        Verdict::Holds => Verdict::Holds,
        _ => search::sequential(operations, initial),
    };
    let mut verdicts = Verdicts::new(|_| Verdict::Holds);
    if sequential != Verdict::Holds {
        sources::judge(operations, initial, &mut verdicts);
    }
    verdicts.set(Level::Linearizable, linearizable);
    verdicts.set(Level::Sequential, sequential);
    verdicts
}

/// The moment at which an operation can have happened: right after the event at an index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LinearizationPoint {
    pub operation: usize,
    pub after: u32,
}

/// An order that explains all responses before the index `until`: when each operation can have
/// happened, if the history is linearizable up to there. Writes that nobody has found or heard of
/// are left out.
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
    // Each operation comes as soon as those before it, of the same key, and its invocation allow.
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

/// The former name of [`LinearizationPoint`].
#[deprecated(note = "renamed to `LinearizationPoint`")]
pub type Moment = LinearizationPoint;

/// The former name of [`linearization`].
#[deprecated(note = "renamed to `linearization`")]
pub fn explain(
    operations: &[Operation],
    initial: &BTreeMap<u32, Value>,
    until: u32,
) -> Vec<LinearizationPoint> {
    linearization(operations, initial, until)
}
