//! What makes events and findings of two runs the same, however they are worded.

use std::hash::{Hash, Hasher};

use splitbrain_sim::fingerprint::Fingerprint;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::events::event_view::EventView;

/// An event reduced to what tells it from the events of another run. It leaves out the numbers of
/// events and messages, which shift once two runs differ.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EventIdentity {
    pub time: Time,
    pub node: Option<NodeId>,
    /// The fingerprint of what happens to the node, such as the delivery of a certain message.
    pub cause: u64,
    /// The fingerprint of what the node does.
    pub effects: u64,
    /// The fingerprint of each of [`EventView::notes`].
    pub notes: Vec<u64>,
}

impl EventIdentity {
    /// The identity of an event that is known only by its texts, as in an imported trace.
    pub(crate) fn of_texts(event: &EventView) -> EventIdentity {
        EventIdentity {
            time: event.time,
            node: event.node,
            cause: fingerprint(&event.text),
            effects: fingerprint(&event.details),
            notes: event.notes.iter().map(fingerprint).collect(),
        }
    }
}

pub fn fingerprint(value: &impl Hash) -> u64 {
    let mut hash = Fingerprint::default();
    value.hash(&mut hash);
    hash.finish()
}
