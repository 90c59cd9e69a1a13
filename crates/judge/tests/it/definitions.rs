//! The levels of sessions by their definitions (`tests/histories/README.md`): tries every order of
//! the writes. Slow, and shares nothing with the judge.

use splitbrain_judge::operation::{Action, Operation, Outcome, Value};
use splitbrain_judge::verdict::Level;

/// Whether the history holds at a level. All keys hold nothing at first, and no value is written
/// twice.
pub fn holds(operations: &[Operation], level: Level) -> bool {
    let writes: Vec<usize> = happened(operations, true).collect();
    let is_written =
        |read: usize| value(operations, read).is_none() || source(operations, read).is_some();
    happened(operations, false).all(is_written) && {
        let seen = seen(operations, level);
        any_order(&mut Vec::new(), &writes, &mut |order| explains(operations, level, &seen, order))
    }
}

/// Writes that may have happened, or reads with an answer.
fn happened(operations: &[Operation], writes: bool) -> impl Iterator<Item = usize> {
    (0..operations.len()).filter(move |at| {
        match (operations[*at].action, operations[*at].outcome) {
            (_, Outcome::Failed(_)) => false,
            (Action::Write(_), _) => writes,
            (_, outcome) => !writes && outcome != Outcome::Unknown,
        }
    })
}

fn value(operations: &[Operation], at: usize) -> Value {
    operations[at].action.value()
}

/// The write that a read found.
fn source(operations: &[Operation], read: usize) -> Option<usize> {
    happened(operations, true).find(|write| {
        operations[*write].key == operations[read].key
            && value(operations, *write) == value(operations, read)
    })
}

/// Whether a session had the answer to the one before it asked for the other.
fn is_before(operations: &[Operation], one: usize, other: usize) -> bool {
    one < other
        && operations[one].session == operations[other].session
        && matches!(operations[one].outcome, Outcome::Ok(_))
}

/// Which writes each read saw at least.
fn seen(operations: &[Operation], level: Level) -> Vec<Vec<bool>> {
    let has = |guarantee| level == guarantee || level == Level::Causal;
    let is_monotonic = level != Level::ReadYourWrites;
    let (reads, writes): (Vec<usize>, Vec<usize>) =
        (happened(operations, false).collect(), happened(operations, true).collect());
    let mut seen = vec![vec![false; operations.len()]; operations.len()];
    for read in &reads {
        if let Some(source) = source(operations, *read) {
            seen[*read][source] = true;
        }
        for write in &writes {
            if has(Level::ReadYourWrites) && is_before(operations, *write, *read) {
                seen[*read][*write] = true;
            }
        }
    }
    loop {
        let before = seen.clone();
        for read in &reads {
            for write in &writes {
                let by_reads = is_monotonic
                    && reads.iter().any(|other| {
                        is_before(operations, *other, *read) && before[*other][*write]
                    });
                let by_writes = writes.iter().any(|later| {
                    before[*read][*later]
                        && must_precede(operations, level, &before, *write, *later)
                });
                seen[*read][*write] |= by_reads || by_writes;
            }
        }
        if seen == before {
            return seen;
        }
    }
}

/// Whether the level puts one write before another, whatever their keys.
fn must_precede(
    operations: &[Operation],
    level: Level,
    seen: &[Vec<bool>],
    one: usize,
    other: usize,
) -> bool {
    let has = |guarantee| level == guarantee || level == Level::Causal;
    let read_then_wrote = |read: usize| is_before(operations, read, other) && seen[read][one];
    (has(Level::MonotonicWrites) && is_before(operations, one, other))
        || (has(Level::WritesFollowReads) && happened(operations, false).any(read_then_wrote))
}

/// Whether every read finds the last write of its key among those it saw.
fn explains(operations: &[Operation], level: Level, seen: &[Vec<bool>], order: &[usize]) -> bool {
    let same_key = |one: usize, other: usize| operations[one].key == operations[other].key;
    // At every level a session's writes of a key are in order, behind what it had found there.
    let found_then_wrote = |one: usize, other: usize| {
        happened(operations, false)
            .any(|read| is_before(operations, read, other) && source(operations, read) == Some(one))
    };
    let is_kept = |one: usize, other: usize| {
        !must_precede(operations, level, seen, other, one)
            && !(same_key(one, other)
                && (is_before(operations, other, one) || found_then_wrote(other, one)))
    };
    let keeps_order = order
        .iter()
        .enumerate()
        .all(|(at, one)| order[at + 1..].iter().all(|other| is_kept(*one, *other)));
    keeps_order
        && happened(operations, false).all(|read| {
            let mut found = order.iter().rev().copied();
            found.find(|write| seen[read][*write] && same_key(read, *write))
                == source(operations, read)
        })
}

/// Whether some order of the items passes.
fn any_order(
    chosen: &mut Vec<usize>,
    items: &[usize],
    passes: &mut impl FnMut(&[usize]) -> bool,
) -> bool {
    if chosen.len() == items.len() {
        return passes(chosen);
    }
    for item in items {
        if !chosen.contains(item) {
            chosen.push(*item);
            let found = any_order(chosen, items, passes);
            chosen.pop();
            if found {
                return true;
            }
        }
    }
    false
}
