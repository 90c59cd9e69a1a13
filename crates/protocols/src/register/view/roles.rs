//! The quorum register: the roles of nodes and the classes of messages.

use splitbrain_presentation::cluster::roles::{MessageClass, NodeRole, Quorum};

use crate::register::{Content, Message, QuorumRegister, State};
use crate::view::roles::{CLIENT, REPLICA};

pub fn role(state: &State) -> NodeRole {
    match state {
        State::Client(_) => CLIENT,
        State::Replica(_) => REPLICA,
    }
}

/// The read quorum and the write quorum.
pub fn quorums(register: &QuorumRegister) -> Vec<Quorum> {
    let both = [register.read_quorum, register.write_quorum];
    let sizes = both.map(|quorum| quorum.size(register.replicas).into());
    sizes.map(|size| Quorum { voters: register.replica_ids().collect(), size }).into()
}

pub fn class(message: &Message) -> MessageClass {
    match message.content {
        Content::Query => MessageClass::Request,
        Content::Value(_) | Content::Store(_) => MessageClass::Data,
        Content::Stored => MessageClass::Reply,
    }
}
