//! Three-phase commit: the roles of nodes and the classes of messages.

use splitbrain_presentation::cluster::roles::{MessageClass, NodeRole, RoleStyle};

use crate::atomic_commit::shared::view::roles::{COORDINATOR, participant};
use crate::atomic_commit::three_phase::participant::TerminationState;
use crate::atomic_commit::three_phase::{Message, State};

const BACKUP_COORDINATOR: NodeRole =
    NodeRole::new(RoleStyle::Leader, "Backup coordinator", "后备协调者");

pub fn role(state: &State) -> NodeRole {
    let moves = |state: &TerminationState| matches!(state, TerminationState::Moves { .. });
    match state {
        State::Coordinator(_) => COORDINATOR,
        State::Participant(node) if node.special.values().any(moves) => BACKUP_COORDINATOR,
        State::Participant(node) => participant(&node.bank),
    }
}

pub fn class(message: &Message) -> MessageClass {
    match message {
        Message::Prepare(_) | Message::Vote(..) => MessageClass::Vote,
        Message::Precommit(_) | Message::Retreat(_) | Message::Decision(..) => MessageClass::Data,
        Message::Poll(_) | Message::Inquire(_) => MessageClass::Request,
        Message::Ack(_) | Message::Here(_) | Message::Unsure(_) => MessageClass::Reply,
    }
}
