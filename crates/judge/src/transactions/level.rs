//! Levels of isolation between transactions.

/// A level of isolation. There is one order of all transactions that happened, and each transaction
/// sees some of those before it (Cerone, Bernardi and Gotsman, 2015).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Level {
    /// As strong session serializable, and what ended before another began stands before it.
    StrictSerializable,
    /// As serializable, and the order keeps that of each session.
    StrongSessionSerializable,
    /// A transaction sees all before it.
    Serializable,
    /// As strong session snapshot isolation, and a snapshot has all that ended before the
    /// transaction began.
    StrongSnapshotIsolation,
    /// As snapshot isolation, and a snapshot has the earlier transactions of its session.
    StrongSessionSnapshotIsolation,
    /// A transaction sees all up to some earlier point, its snapshot. No other transaction that
    /// writes the same key stands between the two.
    SnapshotIsolation,
    /// As strong session snapshot isolation, but transactions in between may write the same keys.
    Prefix,
    /// A transaction sees the earlier ones of its session, those that it read from, and what these
    /// saw.
    Causal,
    /// A transaction sees the earlier ones of its session and those that it read from.
    ReadAtomic,
    /// Nothing aborted or intermediate is read, and the order of versions has no contradiction with
    /// who read from whom (PL-2 of Adya, 1999).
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

    pub fn keeps_sessions(self) -> bool {
        !matches!(self, Level::Serializable | Level::SnapshotIsolation | Level::ReadCommitted)
    }

    pub fn keeps_real_time(self) -> bool {
        matches!(self, Level::StrictSerializable | Level::StrongSnapshotIsolation)
    }
}
