//! Dynamo: the roles of nodes and the classes of messages.

use splitbrain_presentation::cluster::roles::{MessageClass, NodeRole, Quorum, RoleStyle};

use crate::dynamo::{Dynamo, Message, ServerId, State};
use crate::view::roles::{CLIENT, REPLICA};

const SPARE: NodeRole = NodeRole::new(RoleStyle::Member, "Spare", "备用节点");

pub fn role(dynamo: &Dynamo, state: &State) -> NodeRole {
    match state {
        State::Client(_) => CLIENT,
        State::Server(server) if server.id.0 < dynamo.homes => REPLICA,
        State::Server(_) => SPARE,
    }
}

/// The read quorum and the write quorum. Spare servers count towards sloppy ones.
pub fn quorums(dynamo: &Dynamo) -> Vec<Quorum> {
    let count = dynamo.homes + if dynamo.is_sloppy { dynamo.spares } else { 0 };
    let voters = || (0..count).map(|id| dynamo.node_of(ServerId(id))).collect();
    let sizes = [dynamo.read_quorum, dynamo.write_quorum];
    sizes.map(|size| Quorum { voters: voters(), size: size.into() }).into()
}

pub fn class(message: &Message) -> MessageClass {
    match message {
        Message::Get(_) | Message::Put(..) | Message::Query(_) => MessageClass::Request,
        Message::Found(..)
        | Message::Versions(..)
        | Message::Store(..)
        | Message::Repair(..)
        | Message::Handoff(..) => MessageClass::Data,
        Message::Done(_) | Message::Stored(_) | Message::Taken(..) => MessageClass::Reply,
    }
}
