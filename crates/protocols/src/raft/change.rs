//! How a leader changes the configuration, which is an entry of the log (4.1 to 4.3).

use splitbrain_sim::protocol::Effects;

use crate::raft::{
    Change, Changes, ClientNote, Content, Entry, Joint, Members, Message, Note, Raft,
    ReplicatedLog, Role, Server, ServerId, Servers,
};

impl Server {
    /// The configuration that the server goes by: the last one in its log, committed or not.
    pub fn members(&self, raft: &Raft) -> Members {
        self.log.members().map_or(raft.first_members, |(_, members)| members)
    }

    /// Whether the last configuration is committed, as far as the server knows.
    fn knows_members(&self) -> bool {
        self.log.members().is_none_or(|(index, _)| index <= self.commit)
    }

    /// Whether the server may run for leader. One that is no member may still be needed, until that
    /// is committed (4.2.2).
    pub(super) fn may_run(&self, raft: &Raft, me: ServerId) -> bool {
        let is_member = self.members(raft).voting().contains(me);
        is_member || !self.knows_members() && !raft.leaves_at_once
    }

    /// Whether the server could win and commit with the servers that it reaches, by the
    /// configuration in its own log. One that has moved on to another would not vote for it.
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
        (members.voting().contains(me) || !self.knows_members()) && members.decide(voters.collect())
    }

    /// Somebody wants other members. What can't be done yet waits its turn.
    pub fn on_change(&mut self, raft: &Raft, change: Change, fx: &mut Effects<Raft>) {
        let Role::Leader(leader) = &mut self.role else {
            return fx.note(ClientNote::IsNoLeader.into());
        };
        leader.changes.push(change);
        self.go_on_changing(raft, fx);
    }

    /// Appends the next configuration as soon as the rules allow it.
    pub(super) fn go_on_changing(&mut self, raft: &Raft, fx: &mut Effects<Raft>) {
        let (members, is_committed) = (self.members(raft), self.knows_members());
        let Role::Leader(leader) = &mut self.role else { return };
        if let Ok(released) = members.released() {
            if is_committed || raft.joint == Joint::LeftEarly {
                self.append_members(raft, released, fx);
            }
            return;
        }
        let changes_nothing = |change: &Change| {
            let after = change.of(members);
            after == members || after.voters.is_empty()
        };
        while leader.changes.first().is_some_and(changes_nothing) {
            leader.changes.remove(0);
        }
        let Some(change) = leader.changes.first() else { return };
        let after = change.of(members);
        // Without a commit in this term, leaders of two terms can each change one server and get
        // disjoint majorities: Ongaro's counterexample on raft-dev, July 2015 (`raft.removals`).
        let has_committed = self.log.term_at(self.commit) == Some(self.term);
        if !is_committed && raft.changes != Changes::Overlap
            || !has_committed && raft.changes != Changes::BeforeFirstCommit
        {
            return;
        }
        let added = after.voters.without(members.voters);
        if raft.new_servers_learn && !self.have_all(raft, added, fx) {
            return;
        }
        let Role::Leader(leader) = &mut self.role else { return };
        leader.changes.remove(0);
        let next = match raft.changes {
            Changes::Any => Ok(after),
            _ => members.simple(after).or_else(|_| members.joint(after)),
        };
        if let Ok(next) = next {
            self.append_members(raft, next, fx);
        }
    }

    /// Whether new servers have the whole log. They get it from now on, and don't count yet.
    fn have_all(&mut self, raft: &Raft, added: Servers, fx: &mut Effects<Raft>) -> bool {
        let length = self.log.length();
        let Role::Leader(leader) = &mut self.role else { return false };
        let known: Servers = leader.followers.iter().map(|follower| follower.id).collect();
        leader.follow_up(known.and(added), length);
        let (new, round) = (added.without(known), leader.round);
        for follower in leader.followers.iter().filter(|follower| new.contains(follower.id)) {
            fx.note(Note::Teaches(follower.id));
            let append = follower.append(raft, self.term, &self.log, (self.commit, round), true);
            fx.send(raft.node_of(follower.id), Message::AppendEntries(append));
        }
        let mut learners = leader.followers.iter().filter(|it| added.contains(it.id));
        learners.all(|follower| follower.matched == length)
    }

    fn append_members(&mut self, raft: &Raft, members: Members, fx: &mut Effects<Raft>) {
        self.log.push(Entry { term: self.term, content: Content::Members(members) });
        fx.note(Note::Changes(members));
        let Role::Leader(leader) = &mut self.role else { return };
        leader.follow_up(members.all(), self.log.length() - 1);
        if raft.leaves_at_once && !members.voting().contains(leader.id) {
            return self.follow(raft, fx);
        }
        self.send_entries(raft, fx);
    }

    /// A leader that is no member any more leads on until that is committed.
    pub(super) fn leave_if_removed(&mut self, raft: &Raft, fx: &mut Effects<Raft>) {
        let (members, is_committed) = (self.members(raft), self.knows_members());
        let Role::Leader(leader) = &self.role else { return };
        if is_committed && !members.voting().contains(leader.id) {
            fx.note(Note::Leaves);
            self.follow(raft, fx);
        }
    }
}
