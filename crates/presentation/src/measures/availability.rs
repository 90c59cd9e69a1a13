//! Tracks for how long at least some number of nodes meet a condition, such as leading or running.

use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

pub(super) struct Availability {
    /// Whether each node meets the condition, indexed by node id.
    meets: Vec<bool>,
    count: usize,
    needed: usize,
    /// When enough nodes first met the condition.
    pub(super) first: Option<Time>,
    /// The time of the latest change, and the available time before it.
    changed: Time,
    available_us: u64,
    /// Since when too few nodes have met the condition, after enough had.
    lost: Option<Time>,
    /// The beginning and the length of the longest such gap that has ended.
    longest_gap: Option<(Time, u64)>,
}

impl Availability {
    /// At first no node meets the condition.
    pub(super) fn new(nodes: u16, needed: usize) -> Availability {
        let meets = vec![false; nodes.into()];
        Availability {
            meets,
            count: 0,
            needed,
            first: None,
            changed: Time::ZERO,
            available_us: 0,
            lost: None,
            longest_gap: None,
        }
    }

    pub(super) fn set(&mut self, node: NodeId, meets: bool, now: Time) {
        if std::mem::replace(&mut self.meets[node.index()], meets) == meets {
            return;
        }
        self.available_us = self.available_us(now);
        self.changed = now;
        self.count = if meets { self.count + 1 } else { self.count - 1 };
        if self.count >= self.needed {
            self.first.get_or_insert(now);
            self.longest_gap = self.longest_gap(now);
            self.lost = None;
        } else if self.first.is_some() {
            self.lost.get_or_insert(now);
        }
    }

    /// The beginning and the length of the longest time between `first` and `until` in which too
    /// few nodes met the condition.
    pub(super) fn longest_gap(&self, until: Time) -> Option<(Time, u64)> {
        let open = self.lost.map(|lost| (lost, until.since(lost)));
        open.into_iter().chain(self.longest_gap).max_by_key(|(_, span_us)| *span_us)
    }

    /// The total time before `until` in which enough nodes met the condition.
    pub(super) fn available_us(&self, until: Time) -> u64 {
        self.available_us + if self.count >= self.needed { until.since(self.changed) } else { 0 }
    }
}
