//! Paxos Commit: the roles of nodes and the classes of messages.

use splitbrain_presentation::cluster::roles::{MessageClass, NodeRole, Quorum};
use splitbrain_sim::protocol::NodeId;

use crate::atomic_commit::paxos_commit::acceptor::Leadership;
use crate::atomic_commit::paxos_commit::{Message, PaxosCommit, State};
use crate::atomic_commit::shared::Ballot;
use crate::atomic_commit::shared::view::roles::{COORDINATOR, participant};
use crate::view::roles::{ACCEPTOR, CANDIDATE, LEADER};

pub fn role(protocol: &PaxosCommit, me: NodeId, state: &State) -> NodeRole {
    let acceptor = match state {
        State::Acceptor(acceptor) => acceptor,
        State::Participant(node) => return participant(&node.bank),
    };
    let undecided = acceptor.cases.iter().next_back().filter(|(_, case)| case.outcome.is_none());
    let in_ballot = |role: NodeRole, ballot: Ballot, id| {
        let leader = ballot.proposer.name(id);
        role.in_ballot(ballot.round, (leader.letter, leader.number))
    };
    match undecided.map(|(id, case)| (*id, &case.lead)) {
        Some((id, Leadership::Asks { ballot, .. })) => in_ballot(CANDIDATE, *ballot, id),
        Some((id, Leadership::Proposes { proposal, .. })) => in_ballot(LEADER, proposal.ballot, id),
        _ if protocol.is_own_acceptor(me) => ACCEPTOR,
        _ => COORDINATOR,
    }
}

/// Each coordinator is an acceptor of its own transactions, so with several of them the quorum
/// depends on the transaction.
pub fn quorums(protocol: &PaxosCommit) -> Vec<Quorum> {
    if protocol.roles.coordinators > 1 || protocol.tolerates == 0 {
        return Vec::new();
    }
    let others = (protocol.roles.count()..).take(2 * usize::from(protocol.tolerates)).map(NodeId);
    let voters = protocol.roles.coordinator_ids().chain(others).collect();
    vec![Quorum { voters, size: protocol.quorum().into() }]
}

pub fn class(message: &Message) -> MessageClass {
    match message {
        Message::Prepare(_) | Message::Vote(..) | Message::NewBallot(..) | Message::Promise(..) => {
            MessageClass::Vote
        }
        Message::Reject(..) => MessageClass::DeniedVote,
        Message::Accept(..) | Message::Decision(..) => MessageClass::Data,
        Message::Inquire(_) => MessageClass::Request,
        Message::Accepted(..) => MessageClass::Reply,
    }
}
