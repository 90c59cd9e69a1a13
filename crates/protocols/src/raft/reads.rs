//! Client operations. Writes go through the log, and reads bypass it by the ReadIndex protocol
//! (rule 8; dissertation §6.4).

use splitbrain_judge::operation::Action;
use splitbrain_judge::session::Access;
use splitbrain_sim::protocol::{Effects, NodeId};

use crate::raft::{
    ClientMessage, ClientNote, Command, Content, Entry, Note, Raft, Reads, Role, Server, ServerId,
};
use crate::register_clients::workload::OperationId;

/// A read that waits for a majority to confirm that the server is still the leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Read {
    client: NodeId,
    operation: OperationId,
    pub(super) key: u8,
    /// The heartbeat round that a majority must acknowledge before the read is answered. `None`
    /// until the leader has committed an entry of its term.
    pub(super) round: Option<u32>,
}

impl Server {
    /// Handles a client's read or write. A server that is not the leader redirects the client
    /// (dissertation §6.2). The leader serves a read under its lease or after a heartbeat round
    /// (§6.4), answers a duplicate from the client's session (§6.3), and appends any other command
    /// to its log.
    pub fn on_ask(
        &mut self,
        raft: &Raft,
        me: ServerId,
        client: NodeId,
        operation: OperationId,
        access: Access,
        fx: &mut Effects<Raft>,
    ) {
        let is_read = matches!(access.action, Action::Read(_));
        let is_leader = matches!(self.role, Role::Leader(_));

        // `reads=follower` and `reads=local` break rule 8: a follower may lag, and a leader may
        // have been deposed without knowing it, as in etcd issue 741 (`raft.stale`).
        if is_read && (raft.reads == Reads::Follower || is_leader && raft.reads == Reads::Local) {
            return self.answer_read(client, operation, access.key, fx);
        }

        if !is_leader {
            fx.note(ClientNote::IsNoLeader.into());

            // A removed server gets no heartbeats, so it redirects to a voter, which may know the
            // leader.
            let members = self.members(raft).voting();
            let fallback = if members.contains(me) { None } else { members.iter().next() };
            let leader = self.hears.or(fallback);
            return fx.send(client, ClientMessage::NotLeader { operation, leader }.into());
        }

        // Rule 13: while the lease runs, no other leader can exist.
        if is_read && self.has_lease(fx) {
            fx.note(Note::HasLease);
            return self.answer_read(client, operation, access.key, fx);
        }

        // Rule 8: the read waits until a majority confirms that this server still leads.
        // `reads=log` is a variant: it goes through the log like a write.
        if is_read && raft.reads != Reads::Log {
            if self.has_lease_expired(fx) {
                fx.explain(Note::LeaseHasExpired);
            }
            let read = Read { client, operation, key: access.key, round: None };
            let is_same = |known: &Read| (known.client, known.operation) == (client, operation);
            if !self.reads.iter().any(is_same) {
                self.reads.push(read);
            }
            self.start_read_round(raft, fx);
            self.answer_confirmed_reads(raft, fx);
            if self.reads.iter().any(is_same) {
                fx.explain(Note::HoldsRead);
            }
            return;
        }

        // Rule 7: a retry of the client's latest applied command gets the same answer again.
        if let Some(access) = self.machine.answer_again(client, operation, access) {
            fx.note(ClientNote::KnowsCommand.into());
            return fx.send(client, ClientMessage::Answer { operation, access }.into());
        }

        // Rule 10: the target of a transfer could never catch up with a growing log.
        if let Role::Leader(leader) = &self.role
            && let Some(transfer) = leader.transfer
        {
            fx.note(Note::TakesNoWrites(transfer.to));
            return fx.send(client, ClientMessage::NotLeader { operation, leader: None }.into());
        }

        // Paper, figure 2, "Leaders": append the command to the log, unless an earlier try of the
        // client has. `commit_and_apply` answers it.
        let command = Command { client, operation, access };
        let entry = Entry { term: self.term, content: Content::Command(command) };
        let uncommitted = self.log.newest_first().take_while(|(index, _)| *index > self.commit);
        if !uncommitted.into_iter().any(|(_, known)| *known == entry) {
            self.log.push(entry);
            self.send_entries(raft, fx);
        }
    }

    /// Starts a heartbeat round for the reads that have none yet. The leader first needs a
    /// committed entry of its own term, or its commit index could be too low (dissertation §6.4).
    pub(super) fn start_read_round(&mut self, raft: &Raft, fx: &mut Effects<Raft>) {
        let Role::Leader(leader) = &mut self.role else { return };

        // Rule 8: only a commit in this term makes the commit index current.
        // `reads=early` breaks rule 8: the leader does not wait for that entry.
        let knows_commit_index =
            self.log.term_at(self.commit) == Some(self.term) || raft.reads == Reads::Early;
        if !knows_commit_index || self.reads.iter().all(|read| read.round.is_some()) {
            return;
        }

        // Only replies to heartbeats that leave after a read has arrived may confirm it.
        leader.round += 1;
        for read in self.reads.iter_mut().filter(|read| read.round.is_none()) {
            read.round = Some(leader.round);
        }
        self.send_heartbeats(raft, fx);
    }

    /// Answers the pending reads whose heartbeat round a quorum has acknowledged.
    pub(super) fn answer_confirmed_reads(&mut self, raft: &Raft, fx: &mut Effects<Raft>) {
        let Role::Leader(leader) = &self.role else { return };
        let members = self.members(raft);
        let is_confirmed = |read: &Read| match read.round {
            Some(round) => raft.is_quorum(members, leader.confirmed(round)),
            None => false,
        };

        let (confirmed, waiting): (Vec<Read>, Vec<Read>) =
            self.reads.iter().partition(|it| is_confirmed(it));
        self.reads = waiting;
        for Read { client, operation, key, .. } in confirmed {
            self.answer_read(client, operation, key, fx);
        }
    }

    /// Sends the client the value of `key` in this server's state machine.
    fn answer_read(&self, client: NodeId, operation: OperationId, key: u8, fx: &mut Effects<Raft>) {
        let action = Action::Read(self.machine.value(key));
        fx.send(client, ClientMessage::Answer { operation, access: Access { key, action } }.into());
    }

    /// Drops the pending reads when a leader steps down; their clients will retry elsewhere.
    pub(super) fn drop_pending_reads(&mut self, raft: &Raft) {
        if raft.reads == Reads::Survive {
            // `reads=survive` breaks rule 8: the reads stay, and any acknowledgement confirms them
            // when the server leads again.
            for read in &mut self.reads {
                read.round = Some(0);
            }
        } else {
            self.reads.clear();
        }
    }
}
