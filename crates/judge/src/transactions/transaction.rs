//! Transactions on registers and lists, as clients saw them.

use crate::operation::Outcome;

/// One transaction of a client. A history is a list of transactions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Transaction {
    /// A session asks for one transaction after another. A client that was restarted is a new
    /// session.
    pub session: u32,
    /// What the transaction read and wrote, in this order. Without a response its reads mean
    /// nothing, and its writes count if somebody found one of them.
    pub accesses: Vec<Access>,
    /// The index of the invocation in the one order of all events of the history.
    pub asked: u32,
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
    /// A read of a register, with the version that it found; `None` is what was there at first.
    Read { key: u32, version: Option<i64> },
    /// A write to a register, with the version that it made.
    Write { key: u32, version: i64 },
    /// A read of a whole list.
    ReadList { key: u32, elements: Vec<i64> },
    /// A write at the end of a list.
    Append { key: u32, element: i64 },
}

/// What the versions of registers tell about their order. That of lists is told by reads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VersionOrder {
    /// A greater version is newer. The simulator knows the versions of its own runs.
    Numbered,
    /// Versions are only names, such as values of which each was written once.
    Unknown,
}

/// The history as it was known right after an event: without later invocations and responses. Only
/// what failed later has failed from the start.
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
