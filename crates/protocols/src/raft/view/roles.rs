//! Raft: the roles of nodes and the classes of messages.

use splitbrain_presentation::cluster::roles::{
    MessageClass, NodeRole, Quorum, RoleStyle, TermKind,
};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::world_view::WorldView;

use crate::raft::params::{Enough, Joint};
use crate::raft::view::logs::members_in_force;
use crate::raft::{
    AppendResult, Campaign, Members, Message, Raft, ReplicatedLog, Role, Servers, State,
};
use crate::replicated_log::view as shared;
use crate::view::roles::{CANDIDATE, CLIENT, FOLLOWER, LEADER, LEARNER, NON_MEMBER};

/// The most entries that an arrow names without their positions.
const ENTRIES_NAMED_MAX: usize = 3;

const PRE_CANDIDATE: NodeRole = NodeRole::new(RoleStyle::Candidate, "Pre-candidate", "预候选人");
const HALTED: NodeRole = NodeRole::new(NON_MEMBER.style, "Halted", "已停机");

pub fn role(raft: &Raft, me: NodeId, state: &State) -> NodeRole {
    let Some(server) = state.server() else { return CLIENT };
    let role = match server.role {
        _ if server.is_halted(raft) => HALTED,
        Role::Leader(_) => LEADER,
        Role::Candidate(_) => CANDIDATE,
        Role::PreCandidate(_) => return PRE_CANDIDATE.in_term(TermKind::Sought, server.term + 1),
        Role::Follower => match (server.members(raft), raft.server_of(me)) {
            (members, id) if members.voting().contains(id) => FOLLOWER,
            (members, id) if members.learners.contains(id) => LEARNER,
            _ => NON_MEMBER,
        },
    };
    role.in_term(TermKind::Term, server.term)
}

/// The quorums of the configuration in force, under the rules of the scenario.
pub fn quorums(raft: &Raft, world: &dyn WorldView<Raft>) -> Vec<Quorum> {
    let Members { voters, outgoing, .. } = members_in_force(raft, world);
    let outgoing = (raft.joint != Joint::New).then_some(outgoing);
    let quorum = |servers: Servers| {
        let majority = Quorum::majority(servers.iter().map(|id| raft.node_of(id)).collect());
        match raft.enough {
            Enough::Majority => majority,
            Enough::Half => Quorum { size: majority.voters.len().div_ceil(2), ..majority },
            Enough::One => Quorum { size: 1, ..majority },
        }
    };
    outgoing.into_iter().chain([voters]).filter(|group| !group.is_empty()).map(quorum).collect()
}

pub fn class(message: &Message) -> MessageClass {
    match message {
        Message::Client(message) => shared::class(message),
        Message::RequestVote { campaign: Campaign::PreVote, .. }
        | Message::Vote { is_pre_vote: true, .. } => MessageClass::PreVote,
        Message::Vote { is_granted: false, .. } => MessageClass::DeniedVote,
        Message::RequestVote { .. } | Message::Vote { .. } | Message::TimeoutNow { .. } => {
            MessageClass::Vote
        }
        Message::AppendEntries(append) if append.entries.is_empty() => MessageClass::Heartbeat,
        Message::AppendEntries(_) | Message::InstallSnapshot { .. } => MessageClass::Data,
        Message::Fetch { .. } | Message::Fetched { .. } => MessageClass::Data,
        Message::Appended { .. } => MessageClass::Reply,
    }
}

/// A message without the fields that the timeline shows otherwise. Only a request for votes and a
/// refusal name their term, because that is what they are about.
pub fn arrow_label(message: &Message, subject: &str) -> String {
    match message {
        Message::RequestVote { term, .. }
        | Message::Vote { term, is_granted: false, .. }
        | Message::Appended { term, result: AppendResult::Refused { .. }, .. } => {
            format!("{subject} · term {term}")
        }
        Message::AppendEntries(append)
            if (1..=ENTRIES_NAMED_MAX).contains(&append.entries.len()) =>
        {
            let entries: Vec<String> = append.entries.iter().map(ToString::to_string).collect();
            format!("AppendEntries {}", entries.join(", "))
        }
        _ => subject.to_string(),
    }
}
