//! Read uncommitted (Adya's PL-1): no cycle of write-write dependencies, and no read of a value
//! that nobody wrote.
//!
//! As in Elle, the order of a list's writes is that of its longest read, and a register's write
//! follows the version that its transaction read before.

use std::collections::{BTreeMap, BTreeSet};

use crate::bounded::Decision;
use crate::bounded::bisect::{Finding, Illegal, Responses};
use crate::budget::{Budget, Cause};
use crate::hashing::Table;
use crate::operation::Outcome;
use crate::transactions::bounded::{CYCLE_STEPS, size};
use crate::transactions::graph::Graph;
use crate::transactions::prefixes::Prefixes;
use crate::transactions::transaction::{Access, Transaction};
use crate::transactions::verdict::{Dependency, Reason, Verdict, Violation};

/// The transaction that wrote each value, by key and value, unless several did.
type Writers = Table<(u32, i64), Result<usize, Cause>>;

/// Checks a whole history in which no value can be read before its writer is invoked.
pub fn judge_read_uncommitted(history: &[Transaction]) -> Verdict {
    match violation(history, &BTreeMap::new(), true) {
        Ok(violation) => violation.map_or(Verdict::Holds, Verdict::Broken),
        Err(_) => Verdict::Undecided,
    }
}

/// Finds the first illegal response within a budget. Like read committed, it ignores real time.
pub fn decide_read_uncommitted(
    history: &[Transaction],
    initial: &BTreeMap<u32, i64>,
    budget: &Budget,
) -> Decision<Violation> {
    let (items, bytes) = size(history);
    if let Err(cause) = budget.fits(bytes) {
        return Decision::undecided(cause);
    }
    let prefixes = Prefixes::new(history);
    Responses::new(history.iter().map(|it| it.outcome)).decide(|until| {
        match budget.spend(items).and_then(|()| violation(&prefixes.until(until), initial, false)) {
            Ok(None) => Finding::Legal,
            Ok(Some(reason)) => {
                Finding::Illegal(Illegal { reason, explained: 0, suspect: None, is_proven: false })
            }
            Err(cause) => Finding::Open { cause, explained: 0 },
        }
    })
}

fn violation(
    history: &[Transaction],
    initial: &BTreeMap<u32, i64>,
    keeps_real_time: bool,
) -> Result<Option<Violation>, Cause> {
    let accesses = || {
        let transactions = history.iter().enumerate();
        transactions.flat_map(|(at, it)| it.accesses.iter().map(move |access| (at, access)))
    };

    let mut writers = Writers::default();
    for (second, access) in accesses() {
        let (key, Some(value)) = (access.key().number, access.written()) else { continue };
        let repeats = |first| Err(Cause::RepeatedValue { first, second });
        let own = if initial.get(&key) == Some(&value) { repeats(second) } else { Ok(second) };
        writers.entry((key, value)).and_modify(|it| *it = it.and_then(repeats)).or_insert(own);
    }

    let (mut longest, mut ambiguity) = (BTreeMap::<u32, &[i64]>::new(), None);
    for (reader, access) in accesses() {
        let (key, mut seen) = (access.key().number, BTreeSet::new());
        let is_later = |writer: usize| Some(history[writer].asked) > history[reader].response();
        for &version in access.found() {
            match writers.get(&(key, version)) {
                Some(Err(cause)) => ambiguity = ambiguity.or(Some(*cause)),
                Some(Ok(_)) if !seen.insert(version) => {
                    return Ok(Some(Violation::RepeatedElement { reader, key, element: version }));
                }
                Some(Ok(writer)) if !(keeps_real_time && is_later(*writer)) => {}
                None if initial.get(&key) == Some(&version) => {}
                _ => return Ok(Some(Violation::NeverWritten { reader, key, version })),
            }
        }
        let known = longest.entry(key).or_default();
        if access.found().len() > known.len() {
            *known = access.found();
        }
    }

    match write_cycle(history, &writers, longest) {
        None => ambiguity.map_or(Ok(None), Err),
        cycle => Ok(cycle),
    }
}

fn write_cycle(
    history: &[Transaction],
    writers: &Writers,
    lists: BTreeMap<u32, &[i64]>,
) -> Option<Violation> {
    let committed = |key: u32, value: i64| {
        let writer = writers.get(&(key, value))?.ok()?;
        matches!(history[writer].outcome, Outcome::Ok(_)).then_some((writer, value))
    };

    let mut graph = Graph::new(history.len());
    let mut add = |key, (before, older), (after, newer)| {
        let reason = Reason::WriteWrite { key, older, newer };
        if before != after {
            graph.add_edge(before, after, Some(Dependency { before, after, reason }));
        }
    };

    for (key, list) in lists {
        let writes: Vec<_> = list.iter().filter_map(|value| committed(key, *value)).collect();
        writes.array_windows().for_each(|&[earlier, later]| add(key, earlier, later));
    }

    // Only a transaction's last write to a register is a version.
    let last_write = |accesses: &[Access], key: u32| {
        accesses.iter().rev().filter(|it| it.key().number == key).find_map(Access::written)
    };
    for (reader, Transaction { accesses, .. }) in history.iter().enumerate() {
        for (at, access) in accesses.iter().enumerate() {
            if let Access::Read { key, version: Some(older) } = *access
                && let Some(newer) = last_write(&accesses[at..], key)
                && let Some((writer, _)) = committed(key, older)
                && last_write(&history[writer].accesses, key) == Some(older)
            {
                add(key, (writer, older), (reader, newer));
            }
        }
    }

    let cycle = graph.shortest_cycle(CYCLE_STEPS)?;
    Some(Violation::Cycle(cycle.into_iter().map(|(_, dependency)| dependency).collect()))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Concurrent transactions, each with reads (`'r'`) and writes of registers.
    fn verdict(transactions: &[&[(char, u32, i64)]]) -> Verdict {
        let access = |&(function, key, version): &(char, u32, i64)| match function {
            'r' => Access::Read { key, version: Some(version) },
            _ => Access::Write { key, version },
        };
        let history = transactions.iter().zip(0..).map(|(steps, session)| Transaction {
            session,
            accesses: steps.iter().map(access).collect(),
            asked: session,
            outcome: Outcome::Ok(100 + session),
        });
        judge_read_uncommitted(&history.collect::<Vec<_>>())
    }

    #[test]
    fn each_overwriting_the_other_is_a_dirty_write() {
        let first = [('w', 0, 1), ('r', 1, 2), ('w', 1, 1)];
        let second = [('w', 1, 2), ('r', 0, 1), ('w', 0, 2)];
        let behind = [('r', 0, 2), ('w', 0, 3)];
        let Verdict::Broken(Violation::Cycle(cycle)) = verdict(&[&behind, &first, &second]) else {
            panic!("no cycle");
        };
        let edges: BTreeSet<_> = cycle.iter().map(|step| (step.before, step.after)).collect();
        assert_eq!(edges, BTreeSet::from([(1, 2), (2, 1)]));
    }

    #[test]
    fn dirty_reads_are_allowed() {
        let circular: [&[_]; 2] = [&[('w', 0, 1), ('r', 1, 1)], &[('w', 1, 1), ('r', 0, 1)]];
        assert_eq!(verdict(&circular), Verdict::Holds);
        let intermediate: [&[_]; 2] = [&[('w', 0, 1), ('w', 0, 2)], &[('r', 0, 1), ('w', 0, 3)]];
        assert_eq!(verdict(&intermediate), Verdict::Holds);
    }
}
