//! The volatile state of a Raft leader, mainly each follower's replication progress.

use crate::raft::lease::Lease;
use crate::raft::transfer::Transfer;
use crate::raft::{AppendEntries, AppendResult, Change, Log, Position, Raft, ServerId, Servers};

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Leader {
    pub id: ServerId,
    /// The progress of the other members and of servers that are catching up to join, sorted by id.
    pub followers: Vec<Follower>,
    /// The number of the current heartbeat round. The leader starts a new round whenever a read or
    /// a lease needs a majority to confirm that it is still the leader.
    pub round: u32,
    /// The number of heartbeat intervals since the leader last checked that a quorum responds.
    pub beats: u8,
    /// The leadership transfer in progress, if any.
    pub transfer: Option<Transfer>,
    /// The leader's read lease. `None` unless it serves reads with `reads=lease`.
    pub lease: Option<Lease>,
    /// The requested membership changes that have not started yet, oldest first.
    pub changes: Vec<Change>,
}

/// The leader's record of one follower's replication progress.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Follower {
    pub id: ServerId,
    /// The index of the next entry to send to the follower: the paper's `nextIndex`.
    pub next: u32,
    /// The highest index up to which the follower's log is known to match the leader's: the paper's
    /// `matchIndex`.
    pub matched: u32,
    /// The latest heartbeat round that the follower has acknowledged in this term.
    pub confirmed: Option<u32>,
    /// Whether the follower has replied since the leader last checked that a quorum responds.
    pub is_heard: bool,
    /// Whether a snapshot was sent to the follower since the last heartbeat. The leader sends at
    /// most one per heartbeat interval.
    pub gets_snapshot: bool,
}

impl Leader {
    /// Returns the state of a newly elected leader of `members`, whose log has `length` entries.
    pub fn new(id: ServerId, members: Servers, length: u32) -> Leader {
        let (followers, changes) = (Vec::new(), Vec::new());
        let mut leader =
            Leader { id, followers, round: 0, beats: 0, transfer: None, lease: None, changes };
        leader.follow_up(members, length);
        leader
    }

    /// Sets the servers that the leader replicates to. Known followers keep their progress, and new
    /// ones start with `nextIndex` at `length + 1`.
    pub(crate) fn follow_up(&mut self, servers: Servers, length: u32) {
        let new = |id| Follower {
            id,
            next: length + 1,
            matched: 0,
            confirmed: None,
            is_heard: false,
            gets_snapshot: false,
        };

        let others = servers.iter().filter(|id| *id != self.id);
        let known = |id| self.followers.iter().find(|follower| follower.id == id).cloned();
        self.followers = others.map(|id| known(id).unwrap_or_else(|| new(id))).collect();
    }

    /// Returns the set of the leader and those followers for which `is_included` is true.
    fn leader_and_followers(&self, is_included: impl Fn(&Follower) -> bool) -> Servers {
        let followers = self.followers.iter().filter(|follower| is_included(follower));
        followers.map(|follower| follower.id).chain([self.id]).collect()
    }

    /// Returns the highest log index that is stored on a quorum, as judged by `are_enough`. The
    /// leader counts too, with its log of `length` entries.
    pub fn index_on(&self, length: u32, are_enough: impl Fn(Servers) -> bool) -> u32 {
        let matched = self.followers.iter().map(|follower| follower.matched);
        let is_on_enough =
            |index: u32| are_enough(self.leader_and_followers(|it| it.matched >= index));
        let higher = |best, index| if index > best && is_on_enough(index) { index } else { best };
        matched.chain([length]).fold(0, higher)
    }

    /// Returns the servers that have acknowledged this heartbeat round or a later one, including
    /// the leader (rule 8).
    pub fn confirmed(&self, round: u32) -> Servers {
        self.leader_and_followers(|follower| follower.confirmed >= Some(round))
    }

    /// Returns the servers that have replied since the previous call, including the leader, and
    /// starts a new period of the quorum check (rule 3).
    pub fn heard(&mut self) -> Servers {
        let heard = self.leader_and_followers(|follower| follower.is_heard);
        for follower in &mut self.followers {
            follower.is_heard = false;
        }
        self.beats = 0;
        heard
    }

    /// Formats each follower's `matchIndex`, as in `S2=3, S3=1`.
    pub fn matches(&self) -> String {
        let of = |follower: &Follower| format!("{}={}", follower.id, follower.matched);
        self.followers.iter().map(of).collect::<Vec<_>>().join(", ")
    }
}

impl Follower {
    /// Builds an `AppendEntries` without entries for this follower. Like any other, it names the
    /// entry before `nextIndex`, so its rejection reveals a log that does not match.
    pub(crate) fn heartbeat(
        &self,
        term: u32,
        log: &Log,
        (commit, round): (u32, u32),
    ) -> AppendEntries {
        let index = self.next - 1;
        let previous = Position { term: log.term_at(index).unwrap_or_default(), index };
        AppendEntries { term, previous, entries: Vec::new(), commit, round }
    }

    /// Builds the `AppendEntries` with the entries from this follower's `nextIndex` on.
    pub(crate) fn next_entries(
        &self,
        raft: &Raft,
        term: u32,
        log: &Log,
        commit_and_round: (u32, u32),
    ) -> AppendEntries {
        let mut append = self.heartbeat(term, log, commit_and_round);
        let index = append.previous.index;
        // `batch=1` is a variant: one entry per request.
        let last = if raft.sends_one { index.max(log.start().index) + 1 } else { log.length() };
        append.entries = log.between(index, last);
        append
    }

    /// Updates `nextIndex` and `matchIndex` from the follower's reply (paper, figure 2, "Leaders").
    /// Returns whether the leader, whose log is `log`, should send entries now.
    pub(super) fn update_progress(&mut self, raft: &Raft, log: &Log, result: AppendResult) -> bool {
        match result {
            // Replies can overtake each other, so a success never lowers an index.
            AppendResult::Matches(index) => {
                self.matched = self.matched.max(index);
                self.next = self.next.max(self.matched + 1);
                self.next <= log.length()
            }

            // The logs differ at `previous`: lower `nextIndex`, and retry.
            AppendResult::Refused { previous, hint }
                if self.matched < previous && previous < self.next =>
            {
                // `hints=off` is a variant: `nextIndex` goes back by one, as in figure 2.
                let may_match =
                    if raft.gives_hints { log.last_not_above(hint).index } else { previous - 1 };
                self.next = may_match.max(self.matched) + 1;
                true
            }

            // The rejection is late, or the follower has lost its disk. The reply to the next
            // heartbeat either restores `matchIndex` or makes the leader back up.
            // This departs from figure 2, where `matchIndex` "increases monotonically" because no
            // disk is lost. Lowering it is safe: the leader only counts fewer replicas.
            AppendResult::Refused { previous, hint } if previous == self.matched => {
                self.matched = hint.index.min(previous);
                false
            }

            // The rejected request is from before `nextIndex` was lowered or `matchIndex` raised.
            AppendResult::Refused { .. } => false,
        }
    }
}
