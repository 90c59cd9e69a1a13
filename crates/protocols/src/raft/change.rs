//! Membership changes: a leader changes the cluster's configuration by appending it to the log
//! (dissertation §4.1 to §4.3).

use splitbrain_sim::protocol::Effects;

use crate::quorum::majority;
use crate::raft::{
    Change, Changes, ClientNote, Content, Entry, Joint, Members, Message, Note, Raft,
    ReplicatedLog, Role, Server, ServerId, Servers,
};

impl Server {
    /// Returns the configuration that the server uses: the latest one in its log, committed or not
    /// (dissertation §4.1).
    pub fn members(&self, raft: &Raft) -> Members {
        self.log.members().map_or(raft.first_members, |(_, members)| members)
    }

    /// Whether the latest configuration in the log is committed, as far as the server knows.
    fn is_configuration_committed(&self) -> bool {
        self.log.members().is_none_or(|(index, _)| index <= self.commit)
    }

    /// Whether the server may become a candidate. Voters may, and so may a removed server until its
    /// removal is committed, because the cluster may still need it (dissertation §4.2.2).
    pub(super) fn may_start_election(&self, raft: &Raft, me: ServerId) -> bool {
        let is_member = self.members(raft).voting().contains(me);
        // `removed=leaves` breaks rule 11: a removed server gives up before the commit.
        is_member || !self.is_configuration_committed() && !raft.leaves_at_once
    }

    /// Whether the server could win an election and commit entries with the servers in `reached`,
    /// under the configuration in its own log. A server with a more up-to-date log and a different
    /// configuration is not counted, because it would deny its vote.
    pub(super) fn could_lead<'a>(
        &self,
        raft: &Raft,
        me: ServerId,
        reached: impl Iterator<Item = (ServerId, &'a Server)>,
    ) -> bool {
        let members = self.members(raft);
        let has_moved_on =
            |other: &Server| other.log.end() > self.log.end() && other.members(raft) != members;
        let voters = reached.filter(|(_, other)| !has_moved_on(other)).map(|(id, _)| id);
        (members.voting().contains(me) || !self.is_configuration_committed())
            && members.decide(voters.collect())
    }

    /// Handles a request to change the membership. The leader queues the change, and starts it as
    /// soon as that is safe.
    pub fn on_change(&mut self, raft: &Raft, change: Change, fx: &mut Effects<Raft>) {
        let Role::Leader(leader) = &mut self.role else {
            return fx.note(ClientNote::IsNoLeader.into());
        };
        leader.changes.push(change);
        self.advance_membership_change(raft, fx);
    }

    /// Appends the next configuration if that is safe now. A joint configuration is followed by the
    /// new one once it is committed (dissertation §4.3). A queued change starts once the previous
    /// one is committed (§4.1) and its new servers have caught up (§4.2.1).
    pub(super) fn advance_membership_change(&mut self, raft: &Raft, fx: &mut Effects<Raft>) {
        let (members, is_committed) = (self.members(raft), self.is_configuration_committed());
        let Role::Leader(leader) = &mut self.role else { return };

        // Rule 12: `C_new` follows once `C_old,new` is committed.
        // `joint=early` breaks rule 12: it follows at once.
        if let Ok(released) = members.released() {
            if is_committed || raft.joint == Joint::LeftEarly {
                self.append_configuration(raft, released, fx);
            }
            return;
        }

        // Takes the oldest request that changes anything and leaves a voter.
        let changes_nothing = |change: &Change| {
            let after = change.of(members);
            after == members || after.voters.is_empty()
        };
        while leader.changes.first().is_some_and(changes_nothing) {
            leader.changes.remove(0);
        }
        let Some(change) = leader.changes.first() else { return };
        let after = change.of(members);

        // Rule 11: one change at a time, so that the majorities of all configurations in use
        // overlap.
        // `change=overlap` breaks rule 11: the leader does not wait.
        if !is_committed && raft.changes != Changes::Overlap {
            return;
        }

        // Without a commit in this term, leaders of two terms can each change one server and get
        // disjoint majorities: Ongaro's counterexample on raft-dev, July 2015 (`raft.removals`).
        // `change=2015` breaks rule 11: the leader does not wait.
        let has_committed_in_term = self.log.term_at(self.commit) == Some(self.term);
        if !has_committed_in_term && raft.changes != Changes::BeforeFirstCommit {
            return;
        }

        // A voter with an empty log can hold up commits.
        // `catchup=off` breaks rule 11: new servers vote at once.
        let added = after.voters.without(members.voters);
        if raft.new_servers_learn {
            let have_caught_up = self.catch_up_new_servers(raft, added, fx);
            if !have_caught_up {
                return;
            }
        }

        // One voter changes directly, and several by joint consensus.
        let Role::Leader(leader) = &mut self.role else { return };
        leader.changes.remove(0);
        let next = match raft.changes {
            // `change=any` breaks rule 11: several change directly.
            Changes::Any => Ok(after),
            _ => members.simple(after).or_else(|_| members.joint(after)),
        };
        if let Ok(next) = next {
            self.append_configuration(raft, next, fx);
        }
    }

    /// Starts replicating to the `added` servers, which have no vote yet, and returns whether they
    /// all have the whole log (dissertation §4.2.1).
    fn catch_up_new_servers(
        &mut self,
        raft: &Raft,
        added: Servers,
        fx: &mut Effects<Raft>,
    ) -> bool {
        let length = self.log.length();
        let Role::Leader(leader) = &mut self.role else { return false };
        let known: Servers = leader.followers.iter().map(|follower| follower.id).collect();
        leader.follow_up(known.and(added), length);

        // The rejection of this heartbeat tells the leader where a new server's log ends.
        let (new, round) = (added.without(known), leader.round);
        for follower in leader.followers.iter().filter(|follower| new.contains(follower.id)) {
            fx.note(Note::Teaches(follower.id));
            let append = follower.heartbeat(self.term, &self.log, (self.commit, round));
            fx.send(raft.node_of(follower.id), Message::AppendEntries(append));
        }

        let mut learners = leader.followers.iter().filter(|it| added.contains(it.id));
        learners.all(|follower| follower.matched == length)
    }

    /// Appends a configuration entry to the leader's log and replicates it. The configuration takes
    /// effect at once, before it is committed (dissertation §4.1).
    fn append_configuration(&mut self, raft: &Raft, members: Members, fx: &mut Effects<Raft>) {
        let voters = members.voters.len();
        if majority(voters) > majority(self.members(raft).voters.len()) {
            fx.explain(Note::MajorityGrows { voters });
        }
        self.log.push(Entry { term: self.term, content: Content::Members(members) });
        fx.note(Note::Changes(members));

        let Role::Leader(leader) = &mut self.role else { return };
        leader.follow_up(members.all(), self.log.length() - 1);

        // `removed=leaves` breaks rule 11: the leader steps down before anybody has the entry.
        if raft.leaves_at_once && !members.voting().contains(leader.id) {
            return self.become_follower(raft, fx);
        }
        self.send_entries(raft, fx);
    }

    /// Makes the leader step down once a configuration in which it has no vote is committed
    /// (dissertation §4.2.2).
    pub(super) fn step_down_if_removed(&mut self, raft: &Raft, fx: &mut Effects<Raft>) {
        let (members, is_committed) = (self.members(raft), self.is_configuration_committed());
        let Role::Leader(leader) = &self.role else { return };
        if is_committed && !members.voting().contains(leader.id) {
            fx.note(Note::Leaves);
            self.become_follower(raft, fx);
        }
    }
}
