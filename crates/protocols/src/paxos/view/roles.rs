//! Paxos: the roles of nodes and the classes of messages.

use splitbrain_presentation::cluster::roles::{MessageClass, NodeRole, Quorum, RoleStyle};

use crate::paxos::{Ballot, Message, Paxos, Phase, State};
use crate::view::roles::{ACCEPTOR, LEARNER};

const PROPOSER: NodeRole = NodeRole::new(RoleStyle::Member, "Proposer", "提议者");

pub fn role(state: &State) -> NodeRole {
    match state {
        State::Proposer(proposer) => match &proposer.phase {
            Phase::Idle | Phase::BackingOff => PROPOSER,
            Phase::Preparing { ballot, .. } => {
                in_ballot(NodeRole { style: RoleStyle::Candidate, ..PROPOSER }, *ballot)
            }
            Phase::Accepting { proposal } => {
                in_ballot(NodeRole { style: RoleStyle::Leader, ..PROPOSER }, proposal.ballot)
            }
        },
        State::Acceptor(acceptor) => {
            acceptor.promised.map_or(ACCEPTOR, |ballot| in_ballot(ACCEPTOR, ballot))
        }
        State::Learner(_) => LEARNER,
    }
}

fn in_ballot(role: NodeRole, ballot: Ballot) -> NodeRole {
    role.in_ballot(ballot.round, ('P', ballot.proposer.0 + 1))
}

/// The quorums of phase 1 and phase 2.
pub fn quorums(paxos: &Paxos) -> Vec<Quorum> {
    let sizes = [paxos.phase1, paxos.phase2].map(|quorum| quorum.size(paxos.acceptors).into());
    sizes.map(|size| Quorum { voters: paxos.acceptor_ids().collect(), size }).into()
}

pub fn class(message: &Message) -> MessageClass {
    match message {
        Message::Prepare(_) | Message::Promise(..) => MessageClass::Vote,
        Message::Reject { .. } => MessageClass::DeniedVote,
        Message::Accept(_) | Message::Learned(_) => MessageClass::Data,
        Message::Accepted(_) => MessageClass::Reply,
        Message::Alive => MessageClass::Heartbeat,
        Message::Forward(_) => MessageClass::Request,
    }
}
