//! Verdicts on transactions, with the evidence for each violation. Transactions are identified by
//! their index in the history's list.

/// Whether a history satisfies an isolation level.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// The history satisfies the level.
    Holds,
    /// The history violates the level.
    Broken(Violation),
    /// The search for a version order ran out of budget, or a version was written twice.
    Undecided,
}

impl Verdict {
    /// Returns the violation, if there is one.
    pub fn broken(self) -> Option<Violation> {
        match self {
            Verdict::Broken(violation) => Some(violation),
            Verdict::Holds | Verdict::Undecided => None,
        }
    }
}

/// An anomaly. Whether the last three are violations depends on the level; the others violate every
/// level.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Violation {
    /// A read returned a version that no transaction wrote.
    NeverWritten {
        /// The reading transaction.
        reader: usize,
        /// The key read.
        key: u32,
        /// The version returned.
        version: i64,
    },
    /// A read returned a version of an aborted transaction (G1a).
    AbortedRead {
        /// The reading transaction.
        reader: usize,
        /// The aborted transaction.
        writer: usize,
        /// The key read.
        key: u32,
        /// The version returned.
        version: i64,
    },
    /// A read saw only some of a transaction's writes to the key (G1b), or saw them out of order.
    IntermediateRead {
        /// The reading transaction.
        reader: usize,
        /// The transaction that wrote the version.
        writer: usize,
        /// The key read.
        key: u32,
        /// The intermediate version.
        version: i64,
    },
    /// A read missed an earlier write of its own transaction, or saw a later one.
    OwnWrites {
        /// The reading transaction.
        reader: usize,
        /// The key read.
        key: u32,
    },
    /// A read returned a list with a duplicate element.
    RepeatedElement {
        /// The reading transaction.
        reader: usize,
        /// The list read.
        key: u32,
        /// The duplicate element.
        element: i64,
    },
    /// Two reads returned lists of which neither is a prefix of the other.
    DifferentLists {
        /// The two reading transactions.
        readers: [usize; 2],
        /// The list read.
        key: u32,
    },
    /// A shortest cycle of dependencies: each transaction must precede the next, and the last the
    /// first.
    Cycle(Vec<Dependency>),
    /// Two transactions read the same version of a key, and both wrote the key.
    LostUpdate {
        /// The two transactions.
        transactions: [usize; 2],
        /// The key that both updated.
        key: u32,
    },
    /// Every order of the versions leads to a cycle.
    NoVersionOrder,
}

/// An edge of the dependency graph: one transaction must precede another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Dependency {
    /// The earlier transaction.
    pub before: usize,
    /// The later transaction.
    pub after: usize,
    /// The kind of dependency.
    pub reason: Reason,
}

/// Why the earlier transaction of a [`Dependency`] must precede the later one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reason {
    /// ww: the later one overwrote the earlier one's version.
    WriteWrite {
        /// The key that both wrote.
        key: u32,
        /// The earlier transaction's version.
        older: i64,
        /// The later transaction's version.
        newer: i64,
    },
    /// wr: the later one read the earlier one's version.
    WriteRead {
        /// The key written and read.
        key: u32,
        /// The version written and read.
        version: i64,
    },
    /// rw, an anti-dependency: the earlier one read the key without the later one's write.
    ReadWrite {
        /// The key read and written.
        key: u32,
        /// The version read; `None` is the initial one.
        found: Option<i64>,
        /// The later transaction's version.
        newer: i64,
    },
    /// Their session invoked the earlier one first.
    Session,
    /// The earlier one completed before the later one was invoked.
    RealTime,
    /// A third transaction had seen both, and read the later one's version.
    Overwritten {
        /// The third transaction.
        reader: usize,
        /// The key that both wrote.
        key: u32,
        /// The earlier transaction's version.
        older: i64,
        /// The later transaction's version.
        newer: i64,
    },
}
