//! Linearizability of a queue with distinct elements, in O(n log n) time.
//!
//! If every dequeued element was enqueued and is dequeued once, only two patterns violate it: an
//! element overtakes an older one, or a dequeue returns nothing although the queue is never empty
//! during the call (Henzinger, Sezgin and Vafeiadis, "Aspect-Oriented Linearizability Proofs",
//! 2013).

use crate::bounded::anomaly::Anomaly;
use crate::bounded::collection::CollectionAction;
use crate::hashing::Table;
use crate::operation::{Operation, Outcome};
use crate::verdict::Reason;

/// The time in which an element is certainly in the queue: from the response of its enqueue to the
/// invocation of its dequeue.
#[derive(Clone, Copy)]
struct Stay {
    enqueue: usize,
    start: u32,
    end: u32,
    /// Whether a successful dequeue returned the element.
    is_returned: bool,
}

pub(super) fn has_distinct_elements(operations: &[Operation<CollectionAction>]) -> bool {
    let mut seen = Table::default();
    operations.iter().all(|operation| match (operation.action, operation.outcome) {
        (CollectionAction::Add(element), Outcome::Ok(_) | Outcome::Unknown) => {
            seen.insert(element, ()).is_none()
        }
        _ => true,
    })
}

/// The first response of a dequeue that is part of one of the two patterns.
pub(super) fn reordering(operations: &[Operation<CollectionAction>]) -> Option<(u32, Anomaly)> {
    let (mut enqueues, mut dequeues, mut timeouts) = (Table::default(), Vec::new(), Vec::new());
    for (at, operation) in operations.iter().enumerate() {
        match (operation.action, operation.outcome) {
            (CollectionAction::Add(element), Outcome::Ok(_) | Outcome::Unknown) => {
                enqueues.insert(element, operation.asked);
            }
            (CollectionAction::Remove(found), Outcome::Ok(index)) => {
                dequeues.push((index, at, found))
            }
            (CollectionAction::Remove(_), Outcome::Unknown) => timeouts.push(operation.asked),
            _ => {}
        }
    }
    dequeues.sort_unstable();

    let stays = stays(operations, &timeouts);
    // For each stay: the one that ends last so far, and since when the queue has not been empty.
    let mut longest: Vec<(Stay, u32)> = Vec::with_capacity(stays.len());
    for stay in &stays {
        longest.push(match longest.last().copied() {
            Some((last, since)) if stay.start < last.end => {
                (if stay.end > last.end { *stay } else { last }, since)
            }
            _ => (*stay, stay.start),
        });
    }

    let before = |index: u32| {
        let count = stays.partition_point(|stay| stay.start < index);
        count.checked_sub(1).map(|last| longest[last])
    };

    dequeues.into_iter().find_map(|(index, dequeue, found)| {
        let invoked = operations[dequeue].asked;
        let (stay, limit) = match found {
            Some(element) => {
                let enqueued = *enqueues.get(&element)?;
                (before(enqueued)?.0, enqueued)
            }
            None => (before(index).filter(|(_, since)| *since < invoked)?.0, invoked),
        };
        // A single element is the evidence unless it takes several, or a timeout may have taken it.
        let is_evidence = stay.start < limit
            && (stay.is_returned || timeouts.first().is_none_or(|first| *first > index));
        let reason = match is_evidence {
            true => Anomaly::Skipped { enqueue: stay.enqueue, dequeue },
            false => Anomaly::Order(Reason::NoOrder),
        };
        (stay.end > index).then_some((index, reason))
    })
}

/// The stays that are not empty, sorted by start. Elements that no response returned go to the
/// dequeues that timed out, oldest first, which keeps every stay as harmless as it can be.
fn stays(operations: &[Operation<CollectionAction>], timeouts: &[u32]) -> Vec<Stay> {
    let returned = operations.iter().filter_map(|it| match (it.action, it.outcome) {
        (CollectionAction::Remove(Some(element)), Outcome::Ok(_)) => Some((element, it.asked)),
        _ => None,
    });
    let returned: Table<i64, u32> = returned.collect();
    let stays = operations.iter().enumerate().filter_map(|(enqueue, it)| {
        let (CollectionAction::Add(element), Outcome::Ok(start)) = (it.action, it.outcome) else {
            return None;
        };
        let end = returned.get(&element).copied();
        Some(Stay { enqueue, start, end: end.unwrap_or(u32::MAX), is_returned: end.is_some() })
    });
    let mut stays: Vec<Stay> = stays.collect();
    stays.sort_unstable_by_key(|stay| stay.start);
    for (stay, timeout) in stays.iter_mut().filter(|stay| !stay.is_returned).zip(timeouts) {
        stay.end = *timeout;
    }
    stays.retain(|stay| stay.start < stay.end);
    stays
}
