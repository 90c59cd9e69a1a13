//! Events of a timed run.

use crate::protocol::{Effect, NodeId, Protocol};
use crate::time::Time;
use crate::world::network::Link;

/// The number of a message in a run, in the order of sending.
pub type MessageId = u32;

/// An event of a timed run with its immediate effects.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Event<P: Protocol> {
    pub time: Time,
    pub kind: EventKind<P>,
    /// The index of the fault that caused it, in the scenario's list.
    pub fault: Option<u32>,
    pub effects: Vec<Effect<P>>,
    /// The messages sent, in the order of the `Send` effects; copies made by the network come last.
    pub sent: Vec<Sent<P>>,
}

/// A message at its sending.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Sent<P: Protocol> {
    pub id: MessageId,
    pub from: NodeId,
    pub to: NodeId,
    /// The number of the message on its link, from 1; a copy has the number of its original.
    pub nth: u32,
    pub message: P::Message,
    pub is_copy: bool,
    /// The planned time of arrival.
    pub due: Time,
    /// The part of the travel time that a slow link added, in µs.
    pub slowed_us: u64,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum EventKind<P: Protocol> {
    Started {
        node: NodeId,
    },
    Asked {
        node: NodeId,
        request: P::Request,
    },
    /// A request reached a node that was down.
    Refused {
        node: NodeId,
        request: P::Request,
    },
    Delivered {
        id: MessageId,
        to: NodeId,
    },
    Lost {
        id: MessageId,
        reason: LossReason,
    },
    Fired {
        node: NodeId,
        timer: P::Timer,
    },
    /// A write reached the disk; `forced` if the node waited for it.
    Synced {
        node: NodeId,
        forced: bool,
    },
    Chose {
        node: NodeId,
        choice: P::Choice,
    },
    Crashed {
        node: NodeId,
        torn: bool,
    },
    /// `torn`: the restart found a record with a wrong checksum and used the one before it.
    Restarted {
        node: NodeId,
        disk_lost: bool,
        torn: bool,
    },
    Paused {
        node: NodeId,
    },
    Resumed {
        node: NodeId,
    },
    Cut {
        links: Vec<Link>,
    },
    Healed {
        links: Vec<Link>,
    },
    /// Every cut is healed, clocks and speeds are normal again, random loss and duplication have
    /// ended.
    HealedEverything {
        links: Vec<Link>,
    },
    Delayed {
        id: MessageId,
        by_us: u64,
        due: Time,
    },
    Duplicated {
        id: MessageId,
    },
    Corrupted {
        id: MessageId,
    },
    ClockJumped {
        node: NodeId,
        by_us: i64,
    },
    ClockDrifted {
        node: NodeId,
        rate_permille: u32,
    },
    NodeSlowed {
        node: NodeId,
        step_us: u64,
    },
    LinkSlowed {
        from: NodeId,
        to: NodeId,
        extra_us: u64,
    },
    /// An injected fault had no target.
    Missed,
}

/// The category of an event, without its details.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum EventCategory {
    Start,
    Request,
    Deliver,
    Lost,
    Timer,
    Synced,
    Choice,
    Crash,
    Restart,
    Pause,
    Resume,
    Cut,
    Heal,
    /// A fault on a message, a clock or a speed.
    Tamper,
    /// An injected fault without a target.
    Missed,
    /// An event of an imported trace, described only by its text.
    Logged,
}

/// The reason why a message was lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum LossReason {
    /// Random loss on the link.
    Chance,
    /// The link was cut at the time of arrival.
    Cut,
    ReceiverDown,
    /// A fault dropped the message on its way.
    Dropped,
    /// The receiver found a wrong checksum.
    Corrupt,
}

impl<P: Protocol> EventKind<P> {
    /// The node that takes the step. Only such events are ordered on a node and carry causality.
    pub fn node(&self) -> Option<NodeId> {
        match self {
            EventKind::Delivered { to, .. } => Some(*to),
            EventKind::Started { node }
            | EventKind::Asked { node, .. }
            | EventKind::Refused { node, .. }
            | EventKind::Fired { node, .. }
            | EventKind::Synced { node, .. }
            | EventKind::Chose { node, .. }
            | EventKind::Crashed { node, .. }
            | EventKind::Restarted { node, .. }
            | EventKind::Paused { node }
            | EventKind::Resumed { node }
            | EventKind::ClockJumped { node, .. }
            | EventKind::ClockDrifted { node, .. }
            | EventKind::NodeSlowed { node, .. } => Some(*node),
            EventKind::Lost { .. }
            | EventKind::Cut { .. }
            | EventKind::Healed { .. }
            | EventKind::HealedEverything { .. }
            | EventKind::Delayed { .. }
            | EventKind::Duplicated { .. }
            | EventKind::Corrupted { .. }
            | EventKind::LinkSlowed { .. }
            | EventKind::Missed => None,
        }
    }

    pub fn category(&self) -> EventCategory {
        match self {
            EventKind::Started { .. } => EventCategory::Start,
            EventKind::Asked { .. } | EventKind::Refused { .. } => EventCategory::Request,
            EventKind::Delivered { .. } => EventCategory::Deliver,
            EventKind::Lost { .. } => EventCategory::Lost,
            EventKind::Fired { .. } => EventCategory::Timer,
            EventKind::Synced { .. } => EventCategory::Synced,
            EventKind::Chose { .. } => EventCategory::Choice,
            EventKind::Crashed { .. } => EventCategory::Crash,
            EventKind::Restarted { .. } => EventCategory::Restart,
            EventKind::Paused { .. } => EventCategory::Pause,
            EventKind::Resumed { .. } => EventCategory::Resume,
            EventKind::Cut { .. } => EventCategory::Cut,
            EventKind::Healed { .. } | EventKind::HealedEverything { .. } => EventCategory::Heal,
            EventKind::Delayed { .. }
            | EventKind::Duplicated { .. }
            | EventKind::Corrupted { .. }
            | EventKind::ClockJumped { .. }
            | EventKind::ClockDrifted { .. }
            | EventKind::NodeSlowed { .. }
            | EventKind::LinkSlowed { .. } => EventCategory::Tamper,
            EventKind::Missed => EventCategory::Missed,
        }
    }

    /// The message that the event is about.
    pub fn message(&self) -> Option<MessageId> {
        match self {
            EventKind::Delivered { id, .. }
            | EventKind::Lost { id, .. }
            | EventKind::Delayed { id, .. }
            | EventKind::Duplicated { id }
            | EventKind::Corrupted { id } => Some(*id),
            _ => None,
        }
    }
}
