//! Log compaction: a snapshot replaces a prefix of the log, and the leader sends it to followers
//! that lack those entries (rule 9; dissertation §5.1).

use std::fmt;

use splitbrain_base::label::Label;
use splitbrain_sim::protocol::Effects;

use crate::raft::replication::TermCheck;
use crate::raft::{
    Install, Log, Machine, Message, Note, Position, Raft, Role, Server, ServerId, Snapshots,
};
use crate::register_clients::{key_name, value_text};

/// The state machine, including its client sessions, after applying a prefix of the log. The
/// configuration at that point is kept in [`Log`].
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Snapshot {
    /// The term and index of the last entry that the snapshot covers.
    pub end: Position,
    pub machine: Machine,
}

impl Server {
    /// Replaces the committed entries with a snapshot if the log is longer than the limit.
    pub(super) fn compact(&mut self, raft: &Raft, fx: &mut Effects<Raft>) {
        let length = self.log.length() - self.log.start().index;
        if raft.entries_max.is_none_or(|max| length <= max) {
            return;
        }

        // `snapshot=uncommitted` breaks rule 9: the snapshot takes in the whole log.
        if raft.snapshots == Snapshots::Uncommitted {
            self.commit_and_apply(self.log.length(), raft, fx);
        }

        // The snapshot ends at the commit index, which may not have moved since the last one.
        let Some(term) = self.log.term_at(self.commit) else { return };
        let end = Position { term, index: self.commit };
        if end == self.log.start() {
            return;
        }

        let mut machine = self.machine.clone();
        if raft.snapshots == Snapshots::WithoutSessions {
            // `snapshot=nosessions` breaks rule 9: a retried command can be applied again.
            machine.forget_clients();
        }
        fx.note(Note::Compacts(end));
        self.log.compact(Snapshot { end, machine });

        // A follower that lacks compacted entries will reject the next request, and then receive
        // the snapshot.
        if let Role::Leader(leader) = &mut self.role {
            for follower in &mut leader.followers {
                follower.next = follower.next.max(end.index + 1);
            }
        }
    }

    /// Returns the term and index of the last log entry, which a candidate sends in `RequestVote`
    /// and a voter compares with its own.
    pub(super) fn last_log_position(&self, raft: &Raft) -> Position {
        let end = self.log.end();
        // `snapshot=noterm` breaks rule 9: a fully compacted log looks older than any other.
        let is_term_lost = raft.snapshots == Snapshots::WithoutTerm && end == self.log.start();
        if is_term_lost { Position { term: 0, ..end } } else { end }
    }

    /// Handles `InstallSnapshot` on a follower, and returns the reply, if any. A follower whose log
    /// has the snapshot's last entry keeps its log. Any other follower replaces its log and state
    /// machine with the snapshot (dissertation §5.1).
    pub(crate) fn on_install(
        &mut self,
        raft: &Raft,
        from: ServerId,
        (term, round): (u32, u32),
        sent: &Log,
        fx: &mut Effects<Raft>,
    ) -> Option<Message> {
        let end = sent.end();
        match self.check_leader_term(raft, from, term, fx) {
            TermCheck::Accepted => {}
            TermCheck::Stale => return Some(self.stale_term_rejection(from, end, round)),
            TermCheck::RivalLeader => return None,
        }

        // A log with the snapshot's last entry matches the leader's up to there. Its later entries
        // may have been acknowledged, so they must stay (paper, figure 13).
        let own = self.log.term_at(end.index);
        let has_last_entry = end.index < self.log.start().index || own == Some(end.term);
        let installs = match raft.install {
            Install::UnlessKnown => !has_last_entry,
            // `install=always` breaks rule 9: a late snapshot removes those entries.
            Install::Always => true,
            // `install=shorter` breaks rule 9: a longer log that conflicts is never repaired.
            Install::IntoShorterLogs => own.is_none() && !has_last_entry,
        };

        if installs && let Some(snapshot) = sent.snapshot() {
            fx.note(Note::Installs(end));
            self.log = sent.clone();
            self.commit = end.index;
            self.machine = snapshot.machine.clone();
        } else if has_last_entry {
            self.commit_and_apply(end.index, raft, fx);
        } else {
            fx.note(Note::Lacks(end));
            return Some(self.rejection(end, round));
        }
        Some(Message::matches(term, round, end.index))
    }
}

impl Snapshot {
    /// Returns a message's label with the snapshot's contents added, as one `key = value` per key.
    pub(super) fn values_appended_to(&self, label: Label) -> Label {
        self.machine.values.iter().fold(label, |label, (key, value)| {
            label.with(&format_args!("{} = {}", key_name(*key), value_text(*value)))
        })
    }
}

impl fmt::Display for Snapshot {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.values_appended_to(Label::new(&self.end)), f)
    }
}
