//! Two-phase commit: the roles of nodes and the classes of messages.

use splitbrain_presentation::cluster::roles::{MessageClass, NodeRole};

use crate::atomic_commit::shared::view::roles::{COORDINATOR, participant};
use crate::atomic_commit::two_phase::{Message, State};

pub fn role(state: &State) -> NodeRole {
    match state {
        State::Coordinator(_) => COORDINATOR,
        State::Participant(node) => participant(&node.bank),
    }
}

/// A vote of no decides the transaction, so it is never hidden among denied votes.
pub fn class(message: &Message) -> MessageClass {
    match message {
        Message::Prepare(_) | Message::Vote(..) => MessageClass::Vote,
        Message::Decision(..) => MessageClass::Data,
        Message::Inquire(_) => MessageClass::Request,
        Message::Ack(_) | Message::Unsure(_) => MessageClass::Reply,
    }
}
