//! Leader leases: while its lease is valid, a leader answers reads locally, because no other leader
//! can be elected yet (rule 13; dissertation §6.4.1).

use splitbrain_sim::protocol::Effects;

use crate::raft::{Note, Raft, Role, Server};

/// A leader's read lease. Its times are readings of the leader's own clock.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Lease {
    /// The renewal in progress: the heartbeat round that a majority must acknowledge, and when that
    /// round was sent.
    asked: Option<(u32, u64)>,
    /// The time at which the lease expires.
    pub(super) until_us: u64,
}

impl Server {
    /// Starts a heartbeat round that renews the lease once a majority has acknowledged it, unless a
    /// renewal is already in progress.
    pub(super) fn start_lease_renewal(&mut self, fx: &Effects<Raft>) {
        let Role::Leader(leader) = &mut self.role else { return };
        let Some(lease) = &mut leader.lease else { return };
        if lease.asked.is_none() {
            leader.round += 1;
            lease.asked = Some((leader.round, fx.clock_us()));
        }
    }

    /// Extends the lease if a quorum has acknowledged the renewal round. The lease counts from when
    /// the heartbeats were sent, because followers may have reset their election timers that early.
    pub(super) fn renew_lease(&mut self, raft: &Raft) {
        let members = self.members(raft);
        let Role::Leader(leader) = &mut self.role else { return };
        let asked = leader.lease.and_then(|lease| lease.asked);
        let Some((round, sent_us)) = asked else { return };

        if raft.is_quorum(members, leader.confirmed(round)) {
            let until_us = sent_us.saturating_add(raft.lease_us);
            leader.lease = Some(Lease { asked: None, until_us });
        }
    }

    /// Returns the reason, if any, why the server must not start an election before its timer
    /// fires: it would vote for itself while a leader's lease may still depend on it.
    pub(super) fn why_lease_forbids_election(&self, raft: &Raft) -> Option<Note> {
        // `sticky=off` breaks rule 13: nothing holds the server back.
        let restarted = (self.is_new && raft.is_sticky).then_some(Note::HasRestarted);
        self.lease_holder.map(Note::HearsLeader).or(restarted)
    }

    /// Whether the server may answer a read locally: it is the leader, its lease has not expired,
    /// and it has committed an entry of its term.
    pub(super) fn has_lease(&self, fx: &Effects<Raft>) -> bool {
        let Role::Leader(leader) = &self.role else { return false };
        let is_running = leader.lease.is_some_and(|lease| fx.clock_us() < lease.until_us);
        is_running && self.log.term_at(self.commit) == Some(self.term)
    }

    /// Whether the leader has had a lease in this term, which has run out by its clock.
    pub(super) fn has_lease_expired(&self, fx: &Effects<Raft>) -> bool {
        let Role::Leader(leader) = &self.role else { return false };
        leader.lease.is_some_and(|lease| (1..=fx.clock_us()).contains(&lease.until_us))
    }
}
