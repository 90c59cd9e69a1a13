//! Actions: the steps that a world can take, and the budget of faults that an explorer may spend.

use crate::protocol::{NodeId, Protocol};
use crate::world::network::Link;

/// A message with its sender and receiver.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Envelope<P: Protocol> {
    pub from: NodeId,
    pub to: NodeId,
    pub message: P::Message,
}

/// One step of the transition relation.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Action<P: Protocol> {
    Deliver(Envelope<P>),
    Drop(Envelope<P>),
    Duplicate(Envelope<P>),
    Fire {
        node: NodeId,
        timer: P::Timer,
    },
    /// The record that the node has written reaches the disk.
    Sync {
        node: NodeId,
    },
    Choose {
        node: NodeId,
        choice: P::Choice,
    },
    Request {
        node: NodeId,
        request: P::Request,
    },
    /// A request reaches a node that is down.
    Refuse {
        node: NodeId,
        request: P::Request,
    },
    /// `torn`: the write in progress leaves a damaged record, which the restart recognises by its
    /// checksum.
    Crash {
        node: NodeId,
        torn: bool,
    },
    Restart {
        node: NodeId,
        disk_lost: bool,
    },
    Pause {
        node: NodeId,
    },
    Resume {
        node: NodeId,
    },
    Cut(Link),
    Heal(Link),
    /// Sets the reading of the node's clock.
    Tick {
        node: NodeId,
        clock_us: u64,
    },
}

impl<P: Protocol> Action<P> {
    /// The node whose effects the action brings about.
    pub(super) fn sender(&self) -> Option<NodeId> {
        match self {
            Action::Deliver(envelope) => Some(envelope.to),
            Action::Fire { node, .. }
            | Action::Sync { node }
            | Action::Choose { node, .. }
            | Action::Request { node, .. }
            | Action::Restart { node, .. } => Some(*node),
            _ => None,
        }
    }
}

/// How many more faults of each kind may happen.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct FaultBudget {
    pub drops: u32,
    pub duplicates: u32,
    pub crashes: u32,
    pub torn_writes: u32,
    pub restarts: u32,
    pub lost_disks: u32,
    pub pauses: u32,
    pub cuts: u32,
}

/// A count without a limit; it is never used up.
pub const UNBOUNDED: u32 = u32::MAX;

impl FaultBudget {
    /// Every kind of fault may happen any number of times.
    pub const UNLIMITED: FaultBudget = FaultBudget::all(UNBOUNDED);
    /// No fault may happen.
    pub const NO_FAULTS: FaultBudget = FaultBudget::all(0);

    const fn all(count: u32) -> FaultBudget {
        FaultBudget {
            drops: count,
            duplicates: count,
            crashes: count,
            torn_writes: count,
            restarts: count,
            lost_disks: count,
            pauses: count,
            cuts: count,
        }
    }

    /// Both budgets together.
    pub fn plus(self, other: FaultBudget) -> FaultBudget {
        FaultBudget {
            drops: self.drops.saturating_add(other.drops),
            duplicates: self.duplicates.saturating_add(other.duplicates),
            crashes: self.crashes.saturating_add(other.crashes),
            torn_writes: self.torn_writes.saturating_add(other.torn_writes),
            restarts: self.restarts.saturating_add(other.restarts),
            lost_disks: self.lost_disks.saturating_add(other.lost_disks),
            pauses: self.pauses.saturating_add(other.pauses),
            cuts: self.cuts.saturating_add(other.cuts),
        }
    }
}

/// Takes one from a count that has a limit.
pub fn consume(count: &mut u32) {
    if *count != UNBOUNDED {
        *count = count.saturating_sub(1);
    }
}
