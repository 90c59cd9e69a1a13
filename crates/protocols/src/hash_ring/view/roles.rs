//! The hash ring: the roles of nodes and the classes of messages.

use splitbrain_base::label::Label;
use splitbrain_presentation::cluster::roles::{MessageClass, NodeRole};
use splitbrain_sim::protocol::NodeId;

use crate::hash_ring::messages::quantity;
use crate::hash_ring::{Message, State};
use crate::view::roles::{JOINING, MEMBER, NON_MEMBER};

pub fn role(me: NodeId, state: &State) -> NodeRole {
    let is_new = state.before.as_ref().is_some_and(|before| before.weight(me).is_none());
    match state.placing.weight(me) {
        Some(_) if is_new && !state.is_settled => JOINING,
        Some(_) => MEMBER,
        None => NON_MEMBER,
    }
}

pub fn class(message: &Message) -> MessageClass {
    match message {
        // A node checks in the background whether it may delete its old keys.
        Message::Gossip(..) | Message::Check { .. } => MessageClass::Heartbeat,
        Message::Ack(..) | Message::Holds { .. } => MessageClass::HeartbeatReply,
        Message::Get { .. } | Message::Put { .. } | Message::Fetch { .. } => MessageClass::Request,
        Message::Replicate { .. } | Message::Transfer { .. } => MessageClass::Data,
        Message::Found { .. } | Message::Stored { .. } | Message::Replicated { .. } => {
            MessageClass::Reply
        }
    }
}

/// A message's label in a picture. It counts arcs, whose positions only the inspector lists.
pub fn label(message: &Message) -> Label {
    let (name, count, noun) = match message {
        Message::Fetch { arcs } => ("Fetch", arcs.arcs().len() as u64, "arc"),
        Message::Check { arcs, .. } => ("Check", arcs.arcs().len() as u64, "arc"),
        Message::Holds { arcs, .. } => ("Holds", arcs.arcs().len() as u64, "arc"),
        other => return other.label(),
    };
    Label::new(&format_args!("{name} {}", quantity(count, noun)))
}
