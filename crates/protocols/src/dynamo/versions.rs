//! Versions of a value, and the vector clocks that tell which of them replaces which (4.4).

use std::fmt;

use splitbrain_sim::protocol::NodeId;

use crate::dynamo::{Data, Dynamo, HOMES_MAX, ServerId};
use crate::register_clients::workload::OperationId;
use crate::view::phrases::Phrases;

/// For each home, how many of the puts that it has coordinated are known.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct VectorClock(pub [u32; HOMES_MAX as usize]);

/// What a client has put. If it had to ask two coordinators, two versions have the same change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Change {
    pub client: NodeId,
    pub operation: OperationId,
    pub data: Data,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Version {
    /// The coordinator's time, if the last write wins. It comes first: versions are compared by it.
    pub written_us: u64,
    /// The versions that the client had got.
    pub context: VectorClock,
    pub coordinator: ServerId,
    /// The number of the put among those of its coordinator, from 1.
    pub number: u32,
    pub change: Change,
}

/// Versions of one key of which none replaces another, sorted.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Siblings(Vec<Version>);

impl VectorClock {
    pub fn of(self, home: ServerId) -> u32 {
        self.0[usize::from(home.0)]
    }

    pub fn join(self, other: VectorClock) -> VectorClock {
        VectorClock(std::array::from_fn(|home| self.0[home].max(other.0[home])))
    }
}

impl Version {
    /// The clock as the paper writes it.
    pub fn clock(&self) -> VectorClock {
        let mut clock = self.context;
        clock.0[usize::from(self.coordinator.0)] = self.number;
        clock
    }

    pub fn replaces(&self, other: &Version) -> bool {
        self.context.of(other.coordinator) >= other.number
    }
}

impl Siblings {
    pub fn iter(&self) -> impl Iterator<Item = &Version> {
        self.0.iter()
    }

    /// The clock that covers all of them.
    pub fn context(&self) -> VectorClock {
        self.iter().map(Version::clock).fold(VectorClock::default(), VectorClock::join)
    }

    /// Rule 2: adds a version unless it is replaced, and drops those that it replaces.
    pub fn add(&mut self, dynamo: &Dynamo, new: Version) {
        let replaces = |one: &Version, other: &Version| match dynamo.keeps_siblings {
            true => one.replaces(other),
            false => one > other,
        };
        if !self.iter().any(|known| *known == new || replaces(known, &new)) {
            self.0.retain(|known| !replaces(&new, known));
            self.0.insert(self.0.partition_point(|known| *known < new), new);
        }
    }

    pub(crate) fn add_all(&mut self, dynamo: &Dynamo, others: &Siblings) {
        others.iter().for_each(|version| self.add(dynamo, *version));
    }

    /// The values side by side, each put into words by `text`.
    pub fn text(&self, text: fn(Data) -> String) -> String {
        self.iter().map(|version| text(version.change.data)).collect::<Vec<_>>().join(" | ")
    }
}

impl Version {
    pub(crate) fn phrased(&self, phrases: Phrases) -> String {
        let mut text = format!("{} ·", self.change.data.phrased(phrases));
        let counts = (0..).map(ServerId).zip(self.clock().0).filter(|(_, count)| *count > 0);
        text.extend(counts.map(|(home, count)| format!(" {home}:{count}")));
        // Such a version does not replace all earlier ones of its coordinator.
        let home = self.coordinator;
        let first_unread = self.context.of(home) + 1;
        if first_unread < self.number {
            return phrases.fill("{} concurrent with {}:{}", &[&text, &home, &first_unread]);
        }
        text
    }
}

impl fmt::Display for Version {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.phrased(Phrases::ENGLISH))
    }
}

impl fmt::Display for Siblings {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0.is_empty() {
            true => f.write_str("empty"),
            false => f.write_str(&self.text(|data| data.to_string())),
        }
    }
}
