//! How entries get from the leader to its followers, and when they are committed: rules 4 to 7.

use splitbrain_sim::protocol::Effects;
use splitbrain_sim::time::Span;

use crate::raft::lease::Lease;
use crate::raft::{
    AppendEntries, AppendResult, ClientMessage, ClientNote, Commit, Content, Entry, Leader,
    Message, Note, Position, Raft, Reads, ReplicatedLog, Role, Server, ServerId, Timer, Vote,
};
use crate::replicated_log::LogEntry;

impl Server {
    /// Rule 14: a new leader repairs its log before it serves.
    pub(super) fn lead(&mut self, raft: &Raft, me: ServerId, fx: &mut Effects<Raft>) {
        fx.note(Note::Leads { term: self.term });
        fx.cancel_timer(Timer::Election);
        fx.set_timer(Timer::Heartbeat, raft.timeouts.heartbeat());
        self.hears = Some(me);
        self.role = Role::Leader(Leader::new(me, self.members(raft).all(), self.log.length()));
        self.continue_recovery(raft, fx);
    }

    /// Rule 6: a leader begins with a no-op.
    pub(super) fn start_serving(&mut self, raft: &Raft, me: ServerId, fx: &mut Effects<Raft>) {
        let members = self.members(raft).all();
        let lease = (raft.reads == Reads::Lease).then(Lease::default);
        let leader = Leader::new(me, members, self.log.length());
        self.role = Role::Leader(Leader { lease, ..leader });
        if raft.has_noop {
            self.log.push(Entry { term: self.term, content: Content::Noop });
        }
        self.send_entries(raft, fx);
    }

    /// Sends each follower what it lacks, or a heartbeat if that is nothing.
    pub(super) fn send_entries(&mut self, raft: &Raft, fx: &mut Effects<Raft>) {
        let Role::Leader(leader) = &mut self.role else { return };
        for follower in &mut leader.followers {
            let known = (self.commit, leader.round);
            let append = follower.append(raft, self.term, &self.log, known, false);
            follower.next += append.entries.len() as u32;
            fx.send(raft.node_of(follower.id), Message::AppendEntries(append));
        }
    }

    pub(super) fn send_heartbeats(&self, raft: &Raft, fx: &mut Effects<Raft>) {
        let Role::Leader(leader) = &self.role else { return };
        for follower in &leader.followers {
            let known = (self.commit, leader.round);
            let append = follower.append(raft, self.term, &self.log, known, true);
            fx.send(raft.node_of(follower.id), Message::AppendEntries(append));
        }
    }

    pub fn on_heartbeat(&mut self, raft: &Raft, fx: &mut Effects<Raft>) {
        let members = self.members(raft);
        let Role::Leader(leader) = &mut self.role else { return };
        let beats_max = u8::try_from(raft.timeouts.heartbeats_per_election()).unwrap_or(u8::MAX);
        if raft.checks_quorum {
            leader.beats += 1;
            if leader.beats == beats_max && !raft.decide(members, leader.heard()) {
                fx.note(Note::LosesMajority);
                return self.follow(raft, fx);
            }
        }
        fx.set_timer(Timer::Heartbeat, raft.timeouts.heartbeat());
        leader.followers.iter_mut().for_each(|follower| follower.gets_snapshot = false);
        self.wait_for_successor(beats_max, fx);
        self.ask_for_lease(fx);
        self.send_heartbeats(raft, fx);
        self.commit_what_enough_have(raft, fx);
        self.go_on_changing(raft, fx);
        // Since the last answer came, fewer members may have become enough.
        self.answer_reads(raft, fx);
    }

    /// Whether it takes what the leader of a term sends; `None` if it does not answer. Between two
    /// leaders of one term, which there should never be, none follows the other.
    pub(super) fn heeds(
        &mut self,
        raft: &Raft,
        leader: ServerId,
        term: u32,
        fx: &mut Effects<Raft>,
    ) -> Option<bool> {
        let is_over = term < self.term;
        if is_over && !raft.takes_old_terms {
            fx.note(Note::RefusesTerm { term });
            return Some(false);
        }
        if term > self.term {
            self.begin_term(raft, term, fx);
        }
        if let Role::Leader(_) = self.role {
            return None;
        }
        if !is_over {
            self.follow_leader(raft, leader, fx);
        }
        Some(true)
    }

    /// Returns the answer.
    pub fn on_append(
        &mut self,
        raft: &Raft,
        from: ServerId,
        append: &AppendEntries,
        fx: &mut Effects<Raft>,
    ) -> Option<Message> {
        let AppendEntries { term, previous, entries, commit, round } = append;
        if !self.heeds(raft, from, *term, fx)? {
            return Some(self.refusal_of_term(from, *previous, *round));
        }
        if !self.fits(raft, *previous) {
            fx.note(Note::Lacks(*previous));
            return Some(self.refusal(*previous, *round));
        }
        self.take(raft, previous.index, entries, fx);
        let last_new = previous.index + entries.len() as u32;
        let known = if raft.commit == Commit::WholeLog { self.log.length() } else { last_new };
        self.execute_up_to((*commit).min(known), raft, fx);
        self.fetch(raft, fx);
        Some(Message::matches(*term, *round, last_new))
    }

    fn follow_leader(&mut self, raft: &Raft, leader: ServerId, fx: &mut Effects<Raft>) {
        if self.role != Role::Follower && raft.vote == Vote::Reset {
            self.voted_for = None;
        }
        self.role = Role::Follower;
        self.hears = Some(leader);
        self.lease_holder = (raft.reads == Reads::Lease && raft.is_sticky).then_some(leader);
        fx.set_timer(Timer::Election, Span::exactly(raft.timeouts.election_us));
    }

    /// Rule 4: whether the log has the entry before the new ones. What the snapshot covers is
    /// committed, so that every later leader has it, too.
    fn fits(&self, raft: &Raft, previous: Position) -> bool {
        let term = self.log.term_at(previous.index);
        let is_there = if raft.checks_match { term == Some(previous.term) } else { term.is_some() };
        is_there || previous.index < self.log.start().index
    }

    pub(super) fn refusal(&self, previous: Position, round: u32) -> Message {
        let hint = self.log.last_not_above(previous);
        let result = AppendResult::Refused { previous: previous.index, hint };
        Message::Appended { term: self.term, round, result }
    }

    /// Refuses a message of an earlier term. The answer carries the current term. If the sender
    /// leads that term too, it would take the old round for a confirmation of a new one.
    pub(super) fn refusal_of_term(
        &self,
        from: ServerId,
        previous: Position,
        round: u32,
    ) -> Message {
        let may_lead = self.hears.is_none_or(|leader| leader == from);
        self.refusal(previous, if may_lead { 0 } else { round })
    }

    /// Takes entries into the log, behind `index`.
    fn take(&mut self, raft: &Raft, index: u32, entries: &[Entry], fx: &mut Effects<Raft>) {
        let start = self.log.start().index;
        let has =
            |(at, entry): (u32, &Entry)| at <= start || self.log.term_at(at) == Some(entry.term);
        let known = match raft.cuts_always {
            true => 0,
            false => (index + 1..).zip(entries).take_while(|it| has(*it)).count(),
        };
        if known == entries.len() && !raft.cuts_always {
            return;
        }
        let kept = (index + known as u32).max(start);
        let mut removed: Vec<Position> = Vec::new();
        for (index, entry) in self.log.newest_first().take_while(|(index, _)| *index > kept) {
            removed.push(Position { term: entry.term, index });
        }
        removed.into_iter().rev().for_each(|position| fx.note(Note::Removes(position)));
        self.log.cut(kept);
        let is_new = |(at, _): &(u32, &Entry)| *at > kept;
        (index + 1..).zip(entries).filter(is_new).for_each(|(_, entry)| self.log.push(*entry));
    }

    pub fn on_appended(
        &mut self,
        raft: &Raft,
        from: ServerId,
        term: u32,
        round: u32,
        result: AppendResult,
        fx: &mut Effects<Raft>,
    ) {
        if term > self.term {
            return self.begin_term(raft, term, fx);
        }
        let Role::Leader(leader) = &mut self.role else { return };
        let found = leader.followers.iter_mut().find(|follower| follower.id == from);
        let Some(follower) = found.filter(|_| term == self.term) else { return };
        follower.is_heard = raft.checks_quorum;
        // An answer to an earlier round does not show that this server still leads. Counting it
        // gave the stale reads of etcd issue 20418 (`raft.etcd`).
        let round = if raft.reads == Reads::OldAnswers { leader.round } else { round };
        follower.confirmed = follower.confirmed.max(Some(round));
        let is_behind = match result {
            AppendResult::Matches(index) => {
                follower.matched = follower.matched.max(index);
                follower.next = follower.next.max(follower.matched + 1);
                follower.next <= self.log.length()
            }
            // An answer to a message that was sent before an earlier refusal tells nothing new.
            AppendResult::Refused { previous, hint } => {
                let is_news = previous > follower.matched && previous < follower.next;
                if is_news {
                    let agrees = match raft.gives_hints {
                        true => self.log.last_not_above(hint).index,
                        false => previous - 1,
                    };
                    follower.next = agrees.max(follower.matched) + 1;
                } else if previous == follower.matched {
                    // The refusal is late, or the follower has lost its disk. The answer to the
                    // next heartbeat either restores `matched` or makes the leader back up.
                    follower.matched = hint.index.min(previous);
                }
                is_news
            }
        };
        let (start, round) = (self.log.start().index, leader.round);
        if follower.next <= start {
            follower.next = start + 1;
            if !std::mem::replace(&mut follower.gets_snapshot, true) {
                let log = self.log.beginning();
                fx.send(raft.node_of(from), Message::InstallSnapshot { term, log, round });
            }
        } else if is_behind {
            let known = (self.commit, round);
            let append = follower.append(raft, self.term, &self.log, known, false);
            // After a refusal the leader does not count on it that the next entries fit.
            if let AppendResult::Matches(_) = result {
                follower.next += append.entries.len() as u32;
            }
            fx.send(raft.node_of(from), Message::AppendEntries(append));
        }
        self.renew_lease(raft);
        self.commit_what_enough_have(raft, fx);
        self.answer_reads(raft, fx);
        self.tell_successor(raft, fx);
        self.go_on_changing(raft, fx);
    }

    /// Rule 6: an entry of the leader's own term, and all before it. A majority is not enough for
    /// an entry of an earlier term: in Figure 8 of the paper, a server with a newer last term still
    /// wins an election and overwrites it (`raft.figure8`).
    fn commit_what_enough_have(&mut self, raft: &Raft, fx: &mut Effects<Raft>) {
        let Role::Leader(leader) = &self.role else { return };
        let members = self.members(raft);
        let index = leader.index_on(self.log.length(), |have| raft.decide(members, have));
        let is_own = self.log.term_at(index) == Some(self.term);
        if is_own || raft.commit == Commit::Counted {
            self.execute_up_to(index, raft, fx);
            self.confirm_reads(raft, fx);
            self.leave_if_removed(raft, fx);
        }
    }

    /// Rule 7: executes the commands up to this index, as they are committed. The leader answers
    /// those that it has taken itself.
    pub(super) fn execute_up_to(&mut self, index: u32, raft: &Raft, fx: &mut Effects<Raft>) {
        let index = self.known_corrupt(raft).map_or(index, |entry| index.min(entry.index - 1));
        if index <= self.commit {
            return;
        }
        fx.note(Note::Commits { index });
        let leads = matches!(self.role, Role::Leader(_));
        for entry in self.log.between(self.commit, index) {
            let Some(command) = entry.command() else { continue };
            let (client, operation) = (command.client, command.operation);
            if raft.has_sessions && self.machine.has_executed(client, operation) {
                fx.note(ClientNote::KnowsCommand.into());
            }
            let access = self.machine.execute(command, raft.has_sessions);
            if leads && entry.term == self.term {
                fx.send(client, ClientMessage::Answer { operation, access }.into());
            }
        }
        self.commit = index;
    }
}
