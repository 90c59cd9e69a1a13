//! What a server promises and accepts: rule 1.

use splitbrain_sim::protocol::{Effects, NodeId};

use crate::multi_paxos::{Ballot, Message, MultiPaxos, Note, Role, Server, Slot, Timer, Vote};

impl Server {
    /// Phase 1b.
    pub(super) fn on_prepare(
        &mut self,
        paxos: &MultiPaxos,
        from: NodeId,
        ballot: Ballot,
        first: u32,
        fx: &mut Effects<MultiPaxos>,
    ) {
        if !self.is_allowed(from, ballot, fx) {
            return;
        }
        fx.note(Note::Promises(ballot));
        self.follow(paxos, ballot, fx);
        self.hears = None;
        fx.send(from, Message::Promise { ballot, votes: self.votes_from(first) });
    }

    /// Refuses a ballot below the promised one.
    fn is_allowed(&self, from: NodeId, ballot: Ballot, fx: &mut Effects<MultiPaxos>) -> bool {
        let promised = self.promised;
        if ballot < promised {
            fx.note(Note::Refuses { ballot, promised });
            fx.send(from, Message::Reject { promised });
        }
        ballot >= promised
    }

    /// Whether a message of this ballot's leader counts. If so, the server follows that leader.
    pub(super) fn hears_leader(
        &mut self,
        paxos: &MultiPaxos,
        from: NodeId,
        ballot: Ballot,
        fx: &mut Effects<MultiPaxos>,
    ) -> bool {
        let is_allowed = self.is_allowed(from, ballot, fx);
        if is_allowed {
            self.follow(paxos, ballot, fx);
            self.hears = Some(ballot.proposer);
        }
        is_allowed
    }

    /// Takes part in this ballot, which somebody else leads.
    pub(super) fn follow(
        &mut self,
        paxos: &MultiPaxos,
        ballot: Ballot,
        fx: &mut Effects<MultiPaxos>,
    ) {
        if self.role != Role::Follower {
            fx.note(Note::GivesUp { promised: ballot });
        }
        if let Role::Leader(_) = self.role {
            fx.cancel_timer(Timer::Heartbeat);
        }
        (self.promised, self.role) = (ballot, Role::Follower);
        fx.set_timer(Timer::Suspect, paxos.timeout());
    }

    /// Phase 2b: the server's last vote in this slot.
    pub(super) fn vote(&mut self, slot: u32, vote: Vote) {
        let later = self.votes.after(slot);
        let mut votes = self.votes.up_to(slot - 1).clone();
        while votes.length() < slot - 1 {
            votes.push(Slot(None));
        }
        votes.push(Slot(Some(vote)));
        later.into_iter().for_each(|known| votes.push(known));
        self.votes = votes;
    }

    /// The server's votes in this slot and all behind it.
    pub(super) fn votes_from(&self, first: u32) -> Vec<(u32, Vote)> {
        let slots = (first..).zip(self.votes.after(first - 1));
        slots.filter_map(|(slot, known)| Some((slot, known.0?))).collect()
    }
}
