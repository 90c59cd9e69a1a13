//! What a server keeps while it leads: how far its followers are.

use crate::raft::lease::Lease;
use crate::raft::transfer::Transfer;
use crate::raft::{AppendEntries, Change, Log, Position, Raft, ServerId, Servers};

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Leader {
    pub id: ServerId,
    /// The other members, and servers that are to become members. Sorted.
    pub followers: Vec<Follower>,
    /// The number of times that it had to make sure that it still leads.
    pub round: u32,
    /// Heartbeats since it last counted whom it hears.
    pub beats: u8,
    /// It wants this server to lead in its place.
    pub transfer: Option<Transfer>,
    /// Only if it answers reads by leases.
    pub lease: Option<Lease>,
    /// The changes of members that it was asked for and has not begun, the oldest first.
    pub changes: Vec<Change>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Follower {
    pub id: ServerId,
    /// The index of the next entry to send.
    pub next: u32,
    /// The follower's log is known to be the leader's up to this index.
    pub matched: u32,
    /// The latest round that it has answered in this term.
    pub confirmed: Option<u32>,
    /// It has answered since the leader last counted.
    pub is_heard: bool,
    /// A snapshot is on its way. There will be no other before the next heartbeat.
    pub gets_snapshot: bool,
}

impl Leader {
    /// The leader of these members, with a log of this length.
    pub fn new(id: ServerId, members: Servers, length: u32) -> Leader {
        let (followers, changes) = (Vec::new(), Vec::new());
        let mut leader =
            Leader { id, followers, round: 0, beats: 0, transfer: None, lease: None, changes };
        leader.follow_up(members, length);
        leader
    }

    /// From now on these servers get the log, up to this index if nothing is known of them.
    pub fn follow_up(&mut self, servers: Servers, length: u32) {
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

    /// The leader, and the followers that fulfil `which`.
    fn with(&self, which: impl Fn(&Follower) -> bool) -> Servers {
        let followers = self.followers.iter().filter(|follower| which(follower));
        followers.map(|follower| follower.id).chain([self.id]).collect()
    }

    /// The highest index that enough servers have, the leader with its own log among them.
    pub fn index_on(&self, length: u32, are_enough: impl Fn(Servers) -> bool) -> u32 {
        let matched = self.followers.iter().map(|follower| follower.matched);
        let is_on_enough = |index: u32| are_enough(self.with(|it| it.matched >= index));
        let higher = |best, index| if index > best && is_on_enough(index) { index } else { best };
        matched.chain([length]).fold(0, higher)
    }

    /// Rule 8: who has answered this round.
    pub fn confirmed(&self, round: u32) -> Servers {
        self.with(|follower| follower.confirmed >= Some(round))
    }

    /// Rule 3: whom it still hears. Begins to count again.
    pub fn heard(&mut self) -> Servers {
        let heard = self.with(|follower| follower.is_heard);
        self.followers.iter_mut().for_each(|follower| follower.is_heard = false);
        self.beats = 0;
        heard
    }

    pub fn matches(&self) -> String {
        let of = |follower: &Follower| format!("{}={}", follower.id, follower.matched);
        self.followers.iter().map(of).collect::<Vec<_>>().join(", ")
    }
}

impl Follower {
    /// The entries that the follower lacks, or a heartbeat.
    pub fn append(
        &self,
        raft: &Raft,
        term: u32,
        log: &Log,
        (commit, round): (u32, u32),
        is_heartbeat: bool,
    ) -> AppendEntries {
        let index = self.next - 1;
        let previous = Position { term: log.term_at(index).unwrap_or_default(), index };
        let last = if raft.sends_one { index.max(log.start().index) + 1 } else { log.length() };
        let entries = if is_heartbeat { Vec::new() } else { log.between(index, last) };
        AppendEntries { term, previous, entries, commit, round }
    }
}
