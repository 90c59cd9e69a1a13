//! Levels of isolation between transactions.

/// An isolation level. There is one order of all committed transactions, and each transaction sees
/// some of those before it (Cerone, Bernardi and Gotsman, 2015).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Level {
    /// Serializable in an order that respects sessions and real time.
    StrictSerializable,
    /// Serializable in an order that respects each session's order.
    StrongSessionSerializable,
    /// A transaction sees all transactions before it.
    Serializable,
    /// Strong session snapshot isolation in which a snapshot contains every transaction that
    /// completed before this one was invoked.
    StrongSnapshotIsolation,
    /// As snapshot isolation, and a snapshot has the earlier transactions of its session.
    StrongSessionSnapshotIsolation,
    /// A transaction sees a prefix of the order, its snapshot. No other transaction that writes one
    /// of its written keys commits between its snapshot and its commit.
    SnapshotIsolation,
    /// As strong session snapshot isolation, but transactions in between may write the same keys.
    Prefix,
    /// A transaction sees the earlier ones of its session, those that it read from, and what these
    /// saw.
    Causal,
    /// A transaction sees the earlier ones of its session and those that it read from.
    ReadAtomic,
    /// No aborted or intermediate version is read, and write-write and write-read dependencies form
    /// no cycle (PL-2 of Adya, 1999).
    ReadCommitted,
}

impl Level {
    /// All levels, each after those that imply it.
    pub const ALL: [Level; 10] = [
        Level::StrictSerializable,
        Level::StrongSessionSerializable,
        Level::Serializable,
        Level::StrongSnapshotIsolation,
        Level::StrongSessionSnapshotIsolation,
        Level::SnapshotIsolation,
        Level::Prefix,
        Level::Causal,
        Level::ReadAtomic,
        Level::ReadCommitted,
    ];

    /// Returns the level's name in the literature and in Elle, such as `strict-serializable`.
    pub fn name(self) -> &'static str {
        self.names()[0]
    }

    /// Returns all names of the level, the usual one first. Without predicate reads, Adya's
    /// repeatable read (PL-2.99) is serializability.
    pub fn names(self) -> &'static [&'static str] {
        match self {
            Level::StrictSerializable => {
                &["strict-serializable", "strict-serializability", "strong-serializable", "pl-ss"]
            }
            Level::StrongSessionSerializable => {
                &["strong-session-serializable", "strong-session-serializability"]
            }
            Level::Serializable => &["serializable", "serializability", "pl-3", "repeatable-read"],
            Level::StrongSnapshotIsolation => &["strong-snapshot-isolation"],
            Level::StrongSessionSnapshotIsolation => &["strong-session-snapshot-isolation"],
            Level::SnapshotIsolation => &["snapshot-isolation", "pl-si"],
            Level::Prefix => &["prefix", "prefix-consistency"],
            Level::Causal => &["causal", "causal-cerone", "causal-consistency"],
            Level::ReadAtomic => &["read-atomic"],
            Level::ReadCommitted => &["read-committed", "pl-2"],
        }
    }

    /// Returns whether every history that has this level has `other` too.
    pub fn is_at_least(self, other: Level) -> bool {
        self == other || self.implies().iter().any(|weaker| weaker.is_at_least(other))
    }

    /// The next weaker levels: a history that has this one has them, too.
    pub fn implies(self) -> &'static [Level] {
        match self {
            Level::StrictSerializable => {
                &[Level::StrongSessionSerializable, Level::StrongSnapshotIsolation]
            }
            Level::StrongSessionSerializable => {
                &[Level::Serializable, Level::StrongSessionSnapshotIsolation]
            }
            Level::Serializable => &[Level::SnapshotIsolation],
            Level::StrongSnapshotIsolation => &[Level::StrongSessionSnapshotIsolation],
            Level::StrongSessionSnapshotIsolation => &[Level::SnapshotIsolation, Level::Prefix],
            Level::Prefix => &[Level::Causal],
            Level::Causal => &[Level::ReadAtomic],
            Level::SnapshotIsolation | Level::ReadAtomic => &[Level::ReadCommitted],
            Level::ReadCommitted => &[],
        }
    }

    /// Whether a transaction sees all others up to some point of the order, and none after it.
    pub fn sees_a_prefix(self) -> bool {
        !matches!(self, Level::Causal | Level::ReadAtomic | Level::ReadCommitted)
    }

    /// Whether others may commit between the point up to which a transaction sees and its own
    /// commit.
    pub fn has_snapshots(self) -> bool {
        matches!(
            self,
            Level::StrongSnapshotIsolation
                | Level::StrongSessionSnapshotIsolation
                | Level::SnapshotIsolation
                | Level::Prefix
        )
    }

    /// Returns whether a transaction must see the earlier ones of its session.
    pub fn keeps_sessions(self) -> bool {
        !matches!(self, Level::Serializable | Level::SnapshotIsolation | Level::ReadCommitted)
    }

    /// Returns whether a transaction must see those that completed before it was invoked.
    pub fn keeps_real_time(self) -> bool {
        matches!(self, Level::StrictSerializable | Level::StrongSnapshotIsolation)
    }
}
