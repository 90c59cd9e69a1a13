//! Events and messages of a run, as the page shows them.

use splitbrain_sim::event::{EventCategory, LossReason};
use splitbrain_sim::fault::MessageName;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

/// The facts about an event that are in the trace, and so need no replay.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct EventOutline {
    pub time: Time,
    pub node: Option<NodeId>,
    pub kind: EventCategory,
    pub is_fault: bool,
    /// Whether the node responds to a client in this event.
    pub answers: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct EventView {
    pub index: u32,
    pub time: Time,
    pub node: Option<NodeId>,
    pub kind: EventCategory,
    /// The index of the fault that caused it, in the scenario's list.
    pub fault: Option<u32>,
    /// The message that was delivered or lost, or that a fault changed.
    pub message: Option<u32>,
    /// The messages sent in this event.
    pub sent: Vec<u32>,
    /// The event in one line.
    pub text: String,
    /// The effects of the event, one line each: messages, timers, writes, notes, answers.
    pub details: Vec<String>,
    /// The protocol's notes, such as "chosen: blue". They are also in `details`.
    pub notes: Vec<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct MessageView {
    pub id: u32,
    pub name: MessageName,
    /// Index into [`ClusterInfo::message_kinds`](crate::player::ClusterInfo).
    pub kind: u8,
    /// The term that gives the message its colour, in a replicated log.
    pub term: Option<u32>,
    /// For instance `Prepare 2·P2`.
    pub label: String,
    pub sent_at: Time,
    /// The event in which it was sent.
    pub sent_by: u32,
    pub end: MessageEnd,
    /// Whether the message is a duplicate that the network made.
    pub duplicate: bool,
    /// The delay caused by faults and slow links.
    pub delayed_us: u64,
    pub corrupt: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageEnd {
    /// The message is still in flight, or waits at its receiver, when the simulated part ends.
    InFlight {
        due: Time,
    },
    Delivered {
        at: Time,
        arrived: Time,
        event: u32,
    },
    /// `reach_permille` is how far the message got before it was lost, in thousandths of its way.
    Lost {
        at: Time,
        event: u32,
        reason: LossReason,
        reach_permille: u16,
    },
}
