//! The order within sessions, where a coarse clock makes a session's operations overlap.

use crate::hashing::Table;
use crate::operation::{Operation, Outcome};

/// For each operation, its predecessor: the last successful one of its session before it, if the
/// two overlap. Real-time order implies the rest of the session's order.
pub(crate) fn predecessors<A>(operations: &[Operation<A>]) -> Vec<Option<usize>> {
    let mut latest: Table<u32, (usize, u32)> = Table::default();
    let predecessor = |(at, operation): (usize, &Operation<A>)| {
        let (previous, responded) = match operation.outcome {
            Outcome::Ok(index) => latest.insert(operation.session, (at, index))?,
            Outcome::Unknown => *latest.get(&operation.session)?,
            Outcome::Failed(_) => return None,
        };
        let span = operation.asked..operation.response().unwrap_or(u32::MAX);
        span.contains(&responded).then_some(previous)
    };
    operations.iter().enumerate().map(predecessor).collect()
}

/// Whether two operations of one session overlap, so that real time alone does not order them.
pub(crate) fn has_overlaps<A>(operations: &[Operation<A>]) -> bool {
    predecessors(operations).iter().any(Option::is_some)
}

/// The history in which each operation is invoked only after its predecessor's response. It has
/// more constraints, so if it is linearizable, the original is.
pub(super) fn without_overlaps<A: Clone>(operations: &[Operation<A>]) -> Vec<Operation<A>> {
    // An index, whether the event comes just after that index, and the operation.
    let mut events = Vec::new();
    for (at, predecessor) in predecessors(operations).into_iter().enumerate() {
        let ready = predecessor.and_then(|previous| operations[previous].response());
        events.push((ready.unwrap_or(operations[at].asked), true, at));
        events.extend(operations[at].response().map(|index| (index, false, at)));
    }
    events.sort_unstable();
    let mut delayed: Vec<Operation<A>> = Vec::with_capacity(operations.len());
    let mut places = vec![None; operations.len()];
    for ((.., at), index) in events.into_iter().zip(0..) {
        let place = *places[at].get_or_insert_with(|| {
            delayed.push(Operation { asked: index, ..operations[at].clone() });
            delayed.len() - 1
        });
        if let Outcome::Ok(response) | Outcome::Failed(response) = &mut delayed[place].outcome {
            *response = index;
        }
    }
    delayed
}
