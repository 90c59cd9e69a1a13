//! The evidence that a response is illegal.

use crate::verdict::Reason;

/// Why a response is illegal. Operations are identified by their index in the history's list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Anomaly {
    /// The operations have no legal order, for this reason.
    Order(Reason),
    /// A read or compare-and-set found a value that no operation had started to write.
    NoWriter {
        /// An operation that tried to write the value and failed.
        failed: Option<usize>,
    },
    /// A read or compare-and-set found a value that had been replaced and not written again.
    Overwritten {
        /// The last write of the value to complete; `None` if it is only the initial value.
        write: Option<usize>,
        /// An operation on another value, after that write and before the illegal operation.
        by: usize,
    },
    /// A release succeeded although the lock was free, or held by another session.
    NotHeld,
    /// A read, dequeue or pop returned an element that no operation had started to add.
    NeverAdded {
        /// The element.
        element: i64,
        /// An operation that tried to add it and failed.
        failed: Option<usize>,
    },
    /// A dequeue or pop returned an element more often than it had been added.
    RemovedAgain {
        /// The previous operation that returned it.
        previous: usize,
    },
    /// A dequeue returned a newer element, or nothing, while an element was in the queue.
    Skipped {
        /// The operation that enqueued the skipped element.
        enqueue: usize,
        /// The dequeue that skipped it.
        dequeue: usize,
    },
    /// A read of a set returned an element twice.
    Duplicate {
        /// The element.
        element: i64,
    },
    /// A read of a set lacks an element that was known to be in it when the read was invoked.
    Missing {
        /// The element.
        element: i64,
        /// The add or read whose response first showed the element.
        known_by: usize,
        /// Whether all later reads lack it too, so that it is lost and the read is not just stale.
        is_lost: bool,
    },
    /// A read of a counter is outside the bounds that the additions allow.
    OutOfBounds {
        /// The smallest legal value.
        lower: i128,
        /// The largest legal value.
        upper: i128,
    },
    /// A read of a bank returned an account that does not exist.
    UnknownAccount {
        /// The account.
        account: u32,
    },
    /// A read of a bank returned an account without a balance.
    NoBalance {
        /// The account.
        account: u32,
    },
    /// The balances in a read of a bank do not add up to the total.
    WrongTotal {
        /// Their sum.
        found: i128,
        /// The total.
        expected: i64,
    },
    /// A read of a bank returned a negative balance.
    NegativeBalance {
        /// The account.
        account: u32,
        /// Its balance.
        balance: i64,
    },
}
