//! Causal consistency and the guarantees of sessions where values do not tell which write a
//! response is from, because a value was written twice or clients change numbers. Each read may
//! have any write of its value as its source. One choice of sources that holds is enough.
//!
//! An update is a read and a write in one. These levels do not keep two of them from finding the
//! same value: only one order of all operations does.

use std::collections::BTreeMap;

use crate::budget::Budget;
use crate::operation::{Action, Operation, Outcome, Update, Value};
use crate::reads_from::History;
use crate::verdict::{Break, Level, Reason, Verdict, Verdicts};
use crate::{first_unwritten_read, levels};

/// There may be so many choices, each for so many operations.
const WORK_MAX: usize = 200_000;

/// The half of an update, or any other operation.
#[derive(Clone, Copy)]
struct Part {
    operation: usize,
    is_write: bool,
    value: Value,
}

/// A read, with the parts that may be its source. `None` is what the key held at first.
struct Read {
    part: usize,
    sources: Vec<Option<usize>>,
}

/// Judges all levels from `Level::Causal` on.
pub(super) fn judge(
    operations: &[Operation],
    initial: &BTreeMap<u32, Value>,
    verdicts: &mut Verdicts,
    budget: &Budget,
) {
    let parts = parts_of(operations);

    let mut reads: Vec<Read> = Vec::new();
    let mut read_parts = (0..parts.len()).filter(|part| !parts[*part].is_write);
    let choices = read_parts.try_fold(parts.len().max(1), |work, part| {
        budget.spend(parts.len() / 8).ok()?;
        let sources = sources_of(operations, initial, &parts, part);
        let work = work.checked_mul(sources.len().max(1));
        reads.push(Read { part, sources });
        work.filter(|work| *work <= WORK_MAX)
    });

    let judged: Vec<Verdicts> = match choices {
        Some(work) => (0..work / parts.len().max(1))
            .map(|choice| judge_named(&chosen(operations, &parts, &reads, choice), budget))
            .collect(),
        None => Vec::new(),
    };

    for level in &Level::ALL[2..] {
        let verdict = best(operations, &parts, judged.iter().map(|verdicts| verdicts.of(*level)));
        let end = verdict.broken().and_then(|broken| responded(&operations[broken.operation]));
        // What an update has made is known from its response on.
        let is_known = end.is_none_or(|end| {
            let mut until = reads.iter().map(|read| read.part).filter(|read| {
                responded(&operations[parts[*read].operation]).is_some_and(|index| index <= end)
            });
            !until.any(|read| may_be_from_update(operations, initial, &parts, read, end))
        });
        verdicts.set(*level, if is_known { verdict } else { Verdict::NotDecided });
    }
}

/// Judges a history in which each value names its write. The halves of an update overlap, so only
/// what each session knows puts them in order.
fn judge_named(operations: &[Operation], budget: &Budget) -> Verdicts {
    let (first, mut verdicts) = (BTreeMap::new(), Verdicts::new(|_| Verdict::Holds));
    verdicts.set(Level::Sequential, Verdict::NotDecided);
    let history = History::new(operations, &first);
    if let Some(responded) = history.responded.first() {
        levels::judge(operations, &first, &history, *responded as usize, &mut verdicts, budget);
    }
    if let Some(broken) = first_unwritten_read(operations, &history) {
        for level in &Level::ALL[2..] {
            verdicts.update(*level, || Verdict::Broken(broken.clone()));
        }
    }
    verdicts
}

/// The verdict of the choice that explains the most responses.
fn best<'a>(
    operations: &[Operation],
    parts: &[Part],
    verdicts: impl Iterator<Item = &'a Verdict>,
) -> Verdict {
    let mut latest: Option<usize> = None;
    for verdict in verdicts {
        let Verdict::Broken(Break { operation, .. }) = verdict else { return verdict.clone() };
        let operation = parts[*operation].operation;
        let index = |operation: usize| responded(&operations[operation]);
        if latest.is_none_or(|latest| index(latest) < index(operation)) {
            latest = Some(operation);
        }
    }
    match latest {
        Some(operation) => Verdict::Broken(Break { operation, reason: Reason::NoOrder }),
        None => Verdict::NotDecided,
    }
}

/// What has happened or may have. What an update without a response has made is not known.
fn parts_of(operations: &[Operation]) -> Vec<Part> {
    let mut parts = Vec::new();
    for (operation, Operation { action, outcome, .. }) in operations.iter().enumerate() {
        let has_response = matches!(outcome, Outcome::Ok(_));
        if matches!(outcome, Outcome::Failed(_)) {
            continue;
        }
        if has_response && !matches!(action, Action::Write(_)) {
            parts.push(Part { operation, is_write: false, value: action.value() });
        }
        if matches!(action, Action::Write(_)) || has_response && action.changes() {
            parts.push(Part { operation, is_write: true, value: action.result() });
        }
    }
    parts
}

fn sources_of(
    operations: &[Operation],
    initial: &BTreeMap<u32, Value>,
    parts: &[Part],
    read: usize,
) -> Vec<Option<usize>> {
    let Part { operation, value, .. } = parts[read];
    let key = operations[operation].key;
    let is_source = |source: &usize| {
        let Part { operation: other, is_write, value: written } = parts[*source];
        is_write
            && other != operation
            && (operations[other].key, written) == (key, value)
            && Some(operations[other].asked) < responded(&operations[operation])
    };
    let first = initial.get(&key).copied().flatten() == value;
    let written = (0..parts.len()).filter(is_source).map(Some);
    first.then_some(None).into_iter().chain(written).collect()
}

/// Whether an update without a response until `end` may have made the value that was read.
fn may_be_from_update(
    operations: &[Operation],
    initial: &BTreeMap<u32, Value>,
    parts: &[Part],
    read: usize,
    end: u32,
) -> bool {
    let Part { operation, value, .. } = parts[read];
    let (key, read_at) = (operations[operation].key, responded(&operations[operation]));
    let open: Vec<Update> = operations
        .iter()
        .enumerate()
        .filter(|(at, other)| *at != operation && other.key == key && Some(other.asked) < read_at)
        .filter(|(_, other)| responded(other).is_none_or(|index| index > end))
        .filter_map(|(_, other)| match (other.action, other.outcome) {
            (_, Outcome::Failed(_)) => None,
            (Action::Update(update, _), _) => Some(update),
            _ => None,
        })
        .collect();

    let had = |value: Value| {
        let mut written = parts.iter().filter(|part| part.is_write);
        initial.get(&key).copied().flatten() == value
            || written.any(|part| operations[part.operation].key == key && part.value == value)
    };

    let makes = |update: &Update| match update {
        Update::Swap { from, to } => {
            value == Some(*to) && (open.len() > 1 || had(Some(*from)) || *from == 0 && had(None))
        }
        Update::Add(addend) => value.is_some_and(|value| {
            let found = value.saturating_sub(*addend);
            open.len() > 1 || had(Some(found)) || found == 0 && had(None)
        }),
    };
    open.iter().any(makes)
}

/// The parts as operations of their own, in which each value names its write. Nobody writes a value
/// below 0.
fn chosen(
    operations: &[Operation],
    parts: &[Part],
    reads: &[Read],
    mut choice: usize,
) -> Vec<Operation> {
    let mut values: Vec<Value> = (0..parts.len()).map(|part| Some(part as i64)).collect();
    for Read { part, sources } in reads {
        let source = sources.get(choice % sources.len().max(1));
        choice /= sources.len().max(1);
        values[*part] = match source {
            Some(source) => source.map(|source| source as i64),
            None => Some(-1),
        };
    }

    let named = parts.iter().zip(values).map(|(part, value)| {
        let whole = operations[part.operation];
        let second = u32::from(part.is_write);
        Operation {
            action: if part.is_write { Action::Write(value) } else { Action::Read(value) },
            asked: 2 * whole.asked + second,
            outcome: match whole.outcome {
                Outcome::Ok(index) => Outcome::Ok(2 * index + second),
                outcome => outcome,
            },
            ..whole
        }
    });
    named.collect()
}

fn responded(operation: &Operation) -> Option<u32> {
    match operation.outcome {
        Outcome::Ok(index) => Some(index),
        Outcome::Failed(_) | Outcome::Unknown => None,
    }
}
