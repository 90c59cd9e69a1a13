//! The faults that can be injected into a run.

use crate::protocol::NodeId;
use crate::time::Time;

/// The name of a message: the `nth` message (from 1) sent over the link `from → to`. It stays the
/// same when other parts of the script change. Copies have the name of their original.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct MessageName {
    pub from: NodeId,
    pub to: NodeId,
    pub nth: u32,
}

/// An injected fault. If it has no target at its time (the message is already delivered, the node
/// already down), it changes nothing, and the trace says so.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Fault {
    /// The node loses its memory and every write that is not yet on disk.
    Crash {
        node: NodeId,
    },
    /// A crash that damages the write in progress. The restart finds a wrong checksum and uses the
    /// record before it.
    TearWrite {
        node: NodeId,
    },
    Restart {
        node: NodeId,
    },
    /// A restart with an empty disk.
    RestartDiskLost {
        node: NodeId,
    },
    /// The node takes no step but loses nothing; messages and timers wait.
    Pause {
        node: NodeId,
    },
    Resume {
        node: NodeId,
    },
    /// Cuts every link between `side` and the other nodes in both directions. `side` is sorted,
    /// without duplicates.
    Partition {
        side: Vec<NodeId>,
    },
    /// Cuts one link in both directions.
    Cut {
        a: NodeId,
        b: NodeId,
    },
    CutOneWay {
        from: NodeId,
        to: NodeId,
    },
    /// Heals one link in both directions.
    Heal {
        a: NodeId,
        b: NodeId,
    },
    /// Heals every cut.
    HealCuts,
    /// Loses a message in flight.
    Drop {
        message: MessageName,
    },
    /// Delays a message in flight by `by_us`.
    Delay {
        message: MessageName,
        by_us: u64,
    },
    /// Sends a copy of a message in flight, with a latency of its own.
    Duplicate {
        message: MessageName,
    },
    /// Damages a message in flight. The receiver finds a wrong checksum and discards it.
    Corrupt {
        message: MessageName,
    },
    /// The reading of the node's clock jumps. Timers are not affected.
    JumpClock {
        node: NodeId,
        by_us: i64,
    },
    /// The node's clock runs at `rate_permille` / 1000 of the normal rate from now on.
    DriftClock {
        node: NodeId,
        rate_permille: u32,
    },
    /// Each step of the node takes `step_us` from now on; 0 is full speed.
    SlowNode {
        node: NodeId,
        step_us: u64,
    },
    /// Each message sent over `from → to` from now on takes `extra_us` longer; 0 is normal.
    SlowLink {
        from: NodeId,
        to: NodeId,
        extra_us: u64,
    },
    /// Heals all cuts, restarts nodes that are down (with their disks), resumes paused ones, resets
    /// clocks and speeds, and ends random loss and duplication.
    HealEverything,
}

/// A fault and the time of its injection.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct TimedFault {
    pub at: Time,
    pub fault: Fault,
}
