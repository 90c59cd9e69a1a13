//! Transactions on registers and lists, as clients saw them.

use crate::operation::Outcome;

/// One transaction of a client. A history is a list of transactions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Transaction {
    /// The session, which invokes one transaction at a time. A restarted client is a new session.
    pub session: u32,
    /// The reads and writes, in order. Without a response the reads are ignored, and the
    /// transaction counts as committed if another one read one of its writes.
    pub accesses: Vec<Access>,
    /// The index of the invocation; see [`Transaction::invocation`].
    pub asked: u32,
    /// Whether the transaction committed or aborted, with the index of its response.
    pub outcome: Outcome,
}

impl Transaction {
    /// Returns the index of the invocation among all events of the history.
    pub fn invocation(&self) -> u32 {
        self.asked
    }

    /// Returns the index of the response, successful or not, or `None` if there was none.
    pub fn response(&self) -> Option<u32> {
        self.outcome.response()
    }
}

/// An access to a register or to a list. Registers and lists are numbered apart. No version of a
/// register may be written twice, and no element appended twice to a list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Access {
    /// A read of a register.
    Read {
        /// The register.
        key: u32,
        /// The version returned; `None` is the initial one.
        version: Option<i64>,
    },
    /// A write to a register, with the version that it made.
    Write {
        /// The register.
        key: u32,
        /// The version written.
        version: i64,
    },
    /// A read of a whole list.
    ReadList {
        /// The list.
        key: u32,
        /// The elements returned, oldest first.
        elements: Vec<i64>,
    },
    /// A write at the end of a list.
    Append {
        /// The list.
        key: u32,
        /// The element appended.
        element: i64,
    },
}

/// What the versions of registers tell about their order. That of lists is told by reads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VersionOrder {
    /// A greater version is newer. The simulator knows the versions of its own runs.
    Numbered,
    /// Versions are only names, such as values of which each was written once.
    Unknown,
}

/// Returns the prefix of the history up to and including the event at index `event`. Transactions
/// that were pending then have no response, except that those which failed later stay failed.
pub fn history_until(transactions: &[Transaction], event: u32) -> Vec<Transaction> {
    let invoked = transactions.iter().filter(|transaction| transaction.asked <= event);
    let known = invoked.map(|transaction| match transaction.outcome {
        Outcome::Ok(end) if end > event => {
            Transaction { outcome: Outcome::Unknown, ..transaction.clone() }
        }
        _ => transaction.clone(),
    });
    known.collect()
}
