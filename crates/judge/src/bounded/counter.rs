//! A counter whose reads must lie within bounds, as in Jepsen's `counter` checker.

use crate::bounded::anomaly::Anomaly;
use crate::bounded::decision::Decision;
use crate::budget::Cause;
use crate::hashing::Table;
use crate::operation::{Operation, Outcome};

/// The operations of a counter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Counter {
    /// Adds a number, which may be negative.
    Add(i64),
    /// A read, with the value that it returned.
    Read(i64),
}

/// Sums of additions, each of the negative and of the positive ones.
#[derive(Default)]
struct Sums {
    begun: [i128; 2],
    /// Those that have begun, and have succeeded or will.
    successful: [i128; 2],
    completed: [i128; 2],
}

/// Checks the history of a counter, in O(n log n) time. A read must include every addition that
/// completed before it began, and may include any that began before it completed and did not fail.
///
/// Only the two bounds that follow are checked, which is weaker than linearizability. The result is
/// [`Cause::NeverRead`] if no read completed.
pub fn counter(operations: &[Operation<Counter>], initial: i64) -> Decision {
    let mut events = Vec::new();
    for (at, operation) in operations.iter().enumerate() {
        if !matches!(operation.outcome, Outcome::Failed(_)) {
            events.push((operation.asked, at));
            events.extend(operation.response().map(|index| (index, at)));
        }
    }
    events.sort_unstable();

    let mut all = Sums::default();
    let mut sessions: Table<u32, Sums> = Table::default();
    // By read: the additions that it must include, and those that its session had begun.
    let mut at_invocation = vec![([0; 2], [0; 2]); operations.len()];
    let mut decision = Decision::undecided(Cause::NeverRead);

    for (index, at) in events {
        let Operation { session, action, asked, outcome, .. } = operations[at];
        let own = sessions.entry(session).or_default();
        match action {
            Counter::Add(number) => {
                let (sign, number) = (usize::from(number > 0), i128::from(number));
                for sums in [&mut all, own] {
                    if index != asked {
                        sums.completed[sign] += number;
                        continue;
                    }
                    sums.begun[sign] += number;
                    if outcome != Outcome::Unknown {
                        sums.successful[sign] += number;
                    }
                }
            }
            Counter::Read(_) if index == asked => {
                let required = [0, 1]
                    .map(|sign| all.completed[sign] - own.completed[sign] + own.successful[sign]);
                at_invocation[at] = (required, own.begun);
            }
            Counter::Read(found) => {
                let (required, own_earlier) = at_invocation[at];
                let allowed =
                    [0, 1].map(|sign| all.begun[sign] - own.begun[sign] + own_earlier[sign]);
                let lower = i128::from(initial) + allowed[0] + required[1];
                let upper = i128::from(initial) + allowed[1] + required[0];
                if !(lower..=upper).contains(&found.into()) {
                    return Decision::first(at, Anomaly::OutOfBounds { lower, upper });
                }
                decision = Decision::Holds;
            }
        }
    }
    decision
}
