//! Multi-Paxos: the roles of nodes and the classes of messages.

use splitbrain_presentation::cluster::roles::{MessageClass, NodeRole, Quorum};

use crate::multi_paxos::{Message, MultiPaxos, Role, State};
use crate::replicated_log::view as shared;
use crate::view::roles::{CANDIDATE, CLIENT, FOLLOWER, LEADER};

pub fn role(state: &State) -> NodeRole {
    let Some(server) = state.server() else { return CLIENT };
    let role = match server.role {
        Role::Follower => FOLLOWER,
        Role::Candidate(_) => CANDIDATE,
        Role::Leader(_) => LEADER,
    };
    role.in_ballot(server.promised.round, ('S', server.promised.proposer.0 + 1))
}

/// The quorums of phase 1 and phase 2.
pub fn quorums(paxos: &MultiPaxos) -> Vec<Quorum> {
    let majority = shared::majority(paxos);
    vec![Quorum { size: paxos.promises.into(), ..majority.clone() }, majority]
}

pub fn class(message: &Message) -> MessageClass {
    match message {
        Message::Client(message) => shared::class(message),
        Message::Prepare { .. } | Message::Promise { .. } => MessageClass::Vote,
        Message::Reject { .. } => MessageClass::DeniedVote,
        Message::Accept { .. } | Message::Learned { .. } => MessageClass::Data,
        Message::Accepted { .. } | Message::Fetch { .. } => MessageClass::Reply,
        Message::Alive { .. } => MessageClass::Heartbeat,
    }
}
