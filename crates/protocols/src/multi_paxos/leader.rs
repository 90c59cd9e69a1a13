//! How a server becomes leader, and what it proposes: rules 2 to 4, and 6.

use std::collections::{BTreeMap, BTreeSet};

use splitbrain_judge::session::Access;
use splitbrain_sim::protocol::{Effects, NodeId};

use crate::multi_paxos::{
    Adopt, Ballot, ClientMessage, ClientNote, Command, Message, MultiPaxos, Note, ReplicatedLog,
    Role, Server, ServerId, Timer, Value, Vote,
};
use crate::register_clients::workload::OperationId;

/// What a server keeps while it leads.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Leader {
    /// What it has proposed, by slot, and what is not chosen yet.
    pub proposals: BTreeMap<u32, Proposal>,
    /// Commands for which there is no room in the window, the oldest first.
    pub waiting: Vec<Command>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Proposal {
    pub value: Value,
    pub accepted_by: BTreeSet<ServerId>,
    /// It was open at the last heartbeat, too.
    pub is_late: bool,
}

impl Server {
    /// Phase 1a: the server has heard no leader, and wants to lead with a higher ballot.
    pub(crate) fn on_time_out(&mut self, paxos: &MultiPaxos, fx: &mut Effects<MultiPaxos>) {
        if let Role::Leader(_) = self.role {
            return;
        }
        let ballot = Ballot { round: self.promised.round + 1, proposer: self.id };
        fx.note(Note::RunsWith(ballot));
        fx.set_timer(Timer::Suspect, paxos.timeout());
        (self.promised, self.hears) = (ballot, None);
        self.role = Role::Candidate(BTreeMap::new());
        let first = self.chosen.length() + 1;
        self.send_to_others(paxos, &Message::Prepare { ballot, first }, fx);
        self.on_promise(paxos, self.id, ballot, &self.votes_from(first), fx);
    }

    pub(super) fn on_promise(
        &mut self,
        paxos: &MultiPaxos,
        from: ServerId,
        ballot: Ballot,
        votes: &[(u32, Vote)],
        fx: &mut Effects<MultiPaxos>,
    ) {
        let Role::Candidate(promises) = &mut self.role else { return };
        if ballot != self.promised {
            return;
        }
        promises.insert(from, votes.to_vec());
        if promises.len() < usize::from(paxos.promises) {
            return;
        }
        let mut reported: BTreeMap<u32, Vote> = BTreeMap::new();
        for (slot, vote) in promises.values().flatten() {
            let known = reported.entry(*slot).or_insert(*vote);
            *known = (*known).max(*vote);
        }
        self.lead(paxos, &reported, fx);
    }

    /// Rule 3: `reported` has the vote of the highest ballot in each slot with any.
    fn lead(
        &mut self,
        paxos: &MultiPaxos,
        reported: &BTreeMap<u32, Vote>,
        fx: &mut Effects<MultiPaxos>,
    ) {
        fx.note(Note::Leads(self.promised));
        fx.cancel_timer(Timer::Suspect);
        fx.set_timer(Timer::Heartbeat, paxos.timeouts.heartbeat());
        (self.role, self.hears) = (Role::Leader(Leader::default()), Some(self.id));
        let first = self.chosen.length() + 1;
        let last = reported.keys().next_back().copied().unwrap_or(0);
        let is_gap = |slot: &u32| !reported.contains_key(slot);
        let first_gap = (first..=last).find(is_gap).unwrap_or(last + 1);
        for slot in first..=last {
            let is_free = match paxos.adopt {
                Adopt::Highest => false,
                Adopt::Ignore => true,
                Adopt::Prefix => slot > first_gap,
            };
            let adopted = if is_free { None } else { reported.get(&slot) };
            fx.note(match adopted {
                Some(vote) => Note::Adopts { slot, ballot: vote.ballot },
                None => Note::Fills { slot },
            });
            self.propose(paxos, slot, adopted.map_or(Value(None), |vote| vote.value), fx);
        }
        self.send_alive(paxos, fx);
    }

    /// Phase 2a. The leader accepts its own proposal at once.
    fn propose(
        &mut self,
        paxos: &MultiPaxos,
        slot: u32,
        value: Value,
        fx: &mut Effects<MultiPaxos>,
    ) {
        let Role::Leader(leader) = &mut self.role else { return };
        leader
            .proposals
            .insert(slot, Proposal { value, accepted_by: BTreeSet::new(), is_late: false });
        let vote = Vote { ballot: self.promised, value };
        self.vote(slot, vote);
        let chosen = self.chosen.length();
        self.send_to_others(paxos, &Message::Accept { slot, vote, chosen }, fx);
        self.on_accepted(paxos, self.id, slot, self.promised, fx);
    }

    /// Rule 4.
    pub(super) fn on_accepted(
        &mut self,
        paxos: &MultiPaxos,
        from: ServerId,
        slot: u32,
        ballot: Ballot,
        fx: &mut Effects<MultiPaxos>,
    ) {
        let Role::Leader(leader) = &mut self.role else { return };
        let Some(proposal) = leader.proposals.get_mut(&slot) else { return };
        if ballot != self.promised {
            return;
        }
        proposal.accepted_by.insert(from);
        if proposal.accepted_by.len() < paxos.enough() {
            return;
        }
        let value = proposal.value;
        leader.proposals.remove(&slot);
        self.learn(slot, value, paxos, fx);
        self.propose_waiting(paxos, fx);
    }

    pub(super) fn on_ask(
        &mut self,
        paxos: &MultiPaxos,
        client: NodeId,
        operation: OperationId,
        access: Access,
        fx: &mut Effects<MultiPaxos>,
    ) {
        let Role::Leader(leader) = &mut self.role else {
            fx.note(ClientNote::IsNoLeader.into());
            return fx
                .send(client, ClientMessage::NotLeader { operation, leader: self.hears }.into());
        };
        if let Some(access) = self.machine.answer_again(client, operation, access) {
            fx.note(ClientNote::KnowsCommand.into());
            return fx.send(client, ClientMessage::Answer { operation, access }.into());
        }
        let command = Command { client, operation, access };
        let proposed = leader.proposals.values().map(|proposal| proposal.value);
        let mut open = proposed.chain(self.ahead.values().copied());
        if open.any(|value| value.0 == Some(command)) || leader.waiting.contains(&command) {
            return;
        }
        leader.waiting.push(command);
        self.propose_waiting(paxos, fx);
        if let Role::Leader(leader) = &self.role
            && leader.waiting.contains(&command)
        {
            fx.note(Note::Waits);
        }
    }

    /// Rule 6.
    fn propose_waiting(&mut self, paxos: &MultiPaxos, fx: &mut Effects<MultiPaxos>) {
        let slot = self.votes.length().max(self.chosen.length()) + 1;
        let Role::Leader(leader) = &mut self.role else { return };
        if leader.waiting.is_empty() || slot > self.chosen.length() + paxos.window {
            return;
        }
        let command = leader.waiting.remove(0);
        self.propose(paxos, slot, Value(Some(command)), fx);
        self.propose_waiting(paxos, fx);
    }

    /// Somebody has promised a higher ballot: the server leaves the field to it for a while.
    pub(super) fn on_reject(
        &mut self,
        paxos: &MultiPaxos,
        promised: Ballot,
        fx: &mut Effects<MultiPaxos>,
    ) {
        if promised <= self.promised {
            return;
        }
        self.follow(paxos, promised, fx);
        self.hears = None;
    }

    /// Proposals that have been open since the last heartbeat are sent again.
    pub(crate) fn on_heartbeat(&mut self, paxos: &MultiPaxos, fx: &mut Effects<MultiPaxos>) {
        let Role::Leader(leader) = &mut self.role else { return };
        fx.set_timer(Timer::Heartbeat, paxos.timeouts.heartbeat());
        let (ballot, chosen) = (self.promised, self.chosen.length());
        for (slot, proposal) in &mut leader.proposals {
            let vote = Vote { ballot, value: proposal.value };
            let lack = |other: &ServerId| !proposal.accepted_by.contains(other);
            if proposal.is_late {
                for other in paxos.others(self.id).filter(lack) {
                    fx.send(paxos.node_of(other), Message::Accept { slot: *slot, vote, chosen });
                }
            }
            proposal.is_late = true;
        }
        self.send_alive(paxos, fx);
    }

    fn send_alive(&self, paxos: &MultiPaxos, fx: &mut Effects<MultiPaxos>) {
        let (ballot, chosen) = (self.promised, self.chosen.length());
        self.send_to_others(paxos, &Message::Alive { ballot, chosen }, fx);
    }
}
