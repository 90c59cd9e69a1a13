//! A set to which elements are only added, as in Jepsen's `set` and `set-full` checkers.

use std::collections::{BTreeMap, BTreeSet};

use crate::bounded::anomaly::Anomaly;
use crate::bounded::bisect::Responses;
use crate::bounded::decision::Decision;
use crate::bounded::session_order::predecessors;
use crate::budget::Cause;
use crate::operation::{Operation, Outcome};

/// The operations of a grow-only set.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Set {
    /// Adds an element.
    Add(i64),
    /// A read, with the elements that it returned, in any order.
    Read(Vec<i64>),
}

impl Set {
    fn elements(&self) -> &[i64] {
        match self {
            Set::Add(element) => std::slice::from_ref(element),
            Set::Read(elements) => elements,
        }
    }
}

/// What is required of a set. At both levels, a read returns only elements that somebody has tried
/// to add, and none twice. An element is known once its add or a read of it has completed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SetLevel {
    /// No known element is missing from the last read, as in `set` and `set-full`. Reads before it
    /// may be stale, and an add that failed may have taken effect.
    NoLostElements,
    /// No known element is missing from any read, as in `set-full` with `:linearizable? true`, and
    /// no failed add takes effect. Concurrent reads need not agree on an order of concurrent adds,
    /// so this is weaker than linearizability.
    NoStaleReads,
}

/// What the history tells about an element.
#[derive(Clone, Copy)]
struct Known {
    /// The first response that shows it, with its operation.
    since: (u32, usize),
    /// The invocation of the last read that returned it.
    last_read: Option<u32>,
}

/// Checks the history of a set, in O(n log n) time for n elements in all reads. Without a
/// violation, the result is [`Cause::NeverRead`] if no read completed.
pub fn set(operations: &[Operation<Set>], level: SetLevel) -> Decision {
    let mut adds: BTreeMap<i64, Vec<usize>> = BTreeMap::new();
    for (at, operation) in operations.iter().enumerate() {
        if let Set::Add(element) = operation.action {
            adds.entry(element).or_default().push(at);
        }
    }

    let (mut known, mut reads) = (BTreeMap::new(), Vec::new());
    for since @ (index, at) in Responses::of(operations).0 {
        let elements = operations[at].action.elements();
        let read = matches!(operations[at].action, Set::Read(_)).then_some(operations[at].asked);
        reads.extend(read.map(|_| (index, at, elements)));
        for element in elements {
            let known = known.entry(*element).or_insert(Known { since, last_read: None });
            known.last_read = known.last_read.max(read);
        }
    }

    let Some(last) = reads.iter().map(|(_, at, _)| operations[*at].asked).max() else {
        return Decision::undecided(Cause::NeverRead);
    };
    let is_lost = |known: &Known| known.last_read < Some(last);

    // Each element with the index after which every read must return it.
    let due = known.iter().filter_map(|(element, known)| match level {
        SetLevel::NoStaleReads => Some((known.since.0, *element)),
        SetLevel::NoLostElements if !is_lost(known) => None,
        SetLevel::NoLostElements => {
            Some((known.since.0.max(known.last_read.unwrap_or(0)), *element))
        }
    });
    let mut due: Vec<(u32, i64)> = due.collect();
    due.sort_unstable();

    let predecessors = predecessors(operations);
    for (index, at, elements) in reads {
        let mut found = BTreeSet::new();
        let unexpected = elements.iter().copied().find_map(|element| {
            if !found.insert(element) {
                return Some(Anomaly::Duplicate { element });
            }
            let tried = adds.get(&element).into_iter().flatten().copied();
            let mut tried = (tried.take_while(|add| operations[*add].asked < index))
                .filter(|add| *add < at || operations[*add].session != operations[at].session);
            let failed = tried.clone().next();
            let may_count = |add: usize| {
                level == SetLevel::NoLostElements
                    || !matches!(operations[add].outcome, Outcome::Failed(_))
            };
            (!tried.any(may_count)).then_some(Anomaly::NeverAdded { element, failed })
        });
        let anomaly = unexpected.or_else(|| {
            let due = due.iter().take_while(|(since, _)| *since < operations[at].asked);
            let own = known_in_session(operations, &predecessors, at);
            let own = own.filter(|(element, _)| {
                level == SetLevel::NoStaleReads || known[element].last_read.is_none()
            });
            let by_time = due.map(|(_, element)| (*element, None));
            let (element, own) =
                by_time.chain(own).find(|(element, _)| !found.contains(element))?;
            let Known { since: (_, known_by), last_read } = known[&element];
            let is_lost = last_read < Some(operations[at].asked);
            Some(Anomaly::Missing { element, known_by: own.unwrap_or(known_by), is_lost })
        });
        if let Some(anomaly) = anomaly {
            return Decision::first(at, anomaly);
        }
    }
    Decision::Holds
}

/// The elements of a read's predecessors, back to the previous read, each with its operation.
fn known_in_session<'a>(
    operations: &'a [Operation<Set>],
    predecessors: &'a [Option<usize>],
    read: usize,
) -> impl Iterator<Item = (i64, Option<usize>)> + 'a {
    let previous = |at: &usize| match operations[*at].action {
        Set::Add(_) => predecessors[*at],
        _ => None,
    };
    std::iter::successors(predecessors[read], previous)
        .flat_map(|at| operations[at].action.elements().iter().map(move |it| (*it, Some(at))))
}
