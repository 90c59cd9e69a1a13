//! Verdicts on transactions, with all that is needed to explain them in sentences. Transactions are
//! named by their indices in the history.

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    Holds,
    Broken(Violation),
    /// The search for an order of versions was too long, or two transactions wrote the same
    /// version.
    Undecided,
}

impl Verdict {
    pub fn broken(self) -> Option<Violation> {
        match self {
            Verdict::Broken(violation) => Some(violation),
            Verdict::Holds | Verdict::Undecided => None,
        }
    }
}

/// Why a level is broken. The last three are of this level, all others break every level.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Violation {
    /// A read found a version that nobody wrote.
    NeverWritten { reader: usize, key: u32, version: i64 },
    /// A read found a version of a transaction that failed.
    AbortedRead { reader: usize, writer: usize, key: u32, version: i64 },
    /// A read found not all that the writer wrote to the key, or not in its order.
    IntermediateRead { reader: usize, writer: usize, key: u32, version: i64 },
    /// A read missed a write that its own transaction had made, or found a later one.
    OwnWrites { reader: usize, key: u32 },
    /// A read found an element twice in a list.
    RepeatedElement { reader: usize, key: u32, element: i64 },
    /// Two reads found a list, and neither is the beginning of the other.
    DifferentLists { readers: [usize; 2], key: u32 },
    /// Each transaction must be before the next, and the last one before the first: the shortest
    /// such cycle.
    Cycle(Vec<Dependency>),
    /// Both found the same of the key, and both changed it. Whichever was first, the other had to
    /// find its change: a lost update.
    LostUpdate { transactions: [usize; 2], key: u32 },
    /// Every order of the versions leads to a cycle.
    NoVersionOrder,
}

/// One transaction must be before another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Dependency {
    pub before: usize,
    pub after: usize,
    pub reason: Reason,
}

/// Why one transaction must be before another, which here is called the later one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reason {
    /// ww: it wrote an older version of the key than the later one.
    WriteWrite { key: u32, older: i64, newer: i64 },
    /// wr: the later one found its version.
    WriteRead { key: u32, version: i64 },
    /// rw: it found the key without what the later one wrote. `None` is what the key held at first.
    ReadWrite { key: u32, found: Option<i64>, newer: i64 },
    /// Their session invoked it first.
    Session,
    /// It completed before the later one was invoked.
    RealTime,
    /// A third transaction had seen both, and found the version of the later one.
    Overwritten { reader: usize, key: u32, older: i64, newer: i64 },
}
