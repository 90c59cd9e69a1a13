//! The versions whose order is unknown, sorted as their writers commit in the current order.

use std::collections::BTreeSet;

use crate::transactions::dependencies::Dependencies;
use crate::transactions::history::History;
use crate::transactions::order_search::order::Order;

/// Two versions of a key.
#[derive(Clone, Copy)]
pub struct Pair {
    older: u32,
    newer: u32,
}

impl Pair {
    pub fn reversed(self) -> Pair {
        Pair { older: self.newer, newer: self.older }
    }
}

struct Version {
    key: usize,
    writer: usize,
    readers: Vec<usize>,
    /// The writer's position at the start, by which versions are checked.
    rank: u32,
}

pub struct Sequences<'a> {
    dependencies: &'a Dependencies<'a>,
    versions: Vec<Version>,
    /// By key: its versions in their current order.
    sequences: Vec<Vec<u32>>,
    /// By transaction: the versions that it wrote.
    written: Vec<Vec<u32>>,
    /// Versions that may violate the rule with their successors, each after its rank.
    unchecked: BTreeSet<(u32, u32)>,
    /// Work that has not been paid for.
    pub steps: usize,
}

impl<'a> Sequences<'a> {
    pub fn new(history: &History, dependencies: &'a Dependencies<'a>, order: &Order) -> Self {
        let (mut versions, mut sequences) = (Vec::new(), Vec::new());
        let mut written = vec![Vec::new(); history.transactions];
        for (key, of_key) in history.keys.iter().enumerate() {
            let first = versions.len();
            for writer in of_key.writers[of_key.ordered..].iter().map(|it| it.transaction) {
                written[writer].push(versions.len() as u32);
                let rank = order.position(dependencies.commit(writer));
                versions.push(Version { key, writer, readers: Vec::new(), rank });
            }
            for read in of_key.reads.iter().filter(|read| read.index > of_key.ordered) {
                versions[first + read.index - of_key.ordered - 1].readers.push(read.reader);
            }
            let mut sequence: Vec<u32> = (first as u32..versions.len() as u32).collect();
            sequence.sort_unstable_by_key(|version| versions[*version as usize].rank);
            sequences.push(sequence);
        }
        let unchecked = versions.iter().map(|version| version.rank).zip(0..).collect();
        Sequences { dependencies, versions, sequences, written, unchecked, steps: 0 }
    }

    /// The next two adjacent versions with an edge that the order violates. The older one stays
    /// unchecked.
    pub fn next_violation(&mut self, order: &Order) -> Option<Pair> {
        while let Some((_, older)) = self.unchecked.first().copied() {
            let Version { key, readers, .. } = &self.versions[older as usize];
            self.steps += 4 + readers.len();
            let next = self.sequences[*key].get(self.index(older, order) + 1);
            let is_violated = |pair: &Pair| {
                let mut edges = self.edges(*pair).into_iter();
                edges.any(|(from, to)| order.position(from) > order.position(to))
            };
            let pair = next.map(|newer| Pair { older, newer: *newer }).filter(is_violated);
            if pair.is_some() {
                return pair;
            }
            self.unchecked.pop_first();
        }
        None
    }

    /// The edges of the graph that follow from an order of two versions.
    pub fn edges(&self, pair: Pair) -> Vec<(usize, usize)> {
        let older = &self.versions[pair.older as usize];
        let newer = self.versions[pair.newer as usize].writer;
        let [overwrite, commit] = self.targets(pair);
        let readers = older.readers.iter().filter(|reader| **reader != newer);
        let read_write = readers.map(|reader| (self.dependencies.start(*reader), commit));
        [(self.dependencies.commit(older.writer), overwrite)]
            .into_iter()
            .chain(read_write)
            .collect()
    }

    /// The nodes at which these edges end.
    pub fn targets(&self, pair: Pair) -> [usize; 2] {
        let writer = self.versions[pair.newer as usize].writer;
        [self.dependencies.overwrite(writer), self.dependencies.commit(writer)]
    }

    /// Moves nodes in front of `to`, and notes which versions must be checked again. A reader that
    /// moves earlier cannot violate anything new, so only writers matter.
    pub fn update(&mut self, order: &mut Order, moved: &[u32], to: usize) {
        let transactions = moved.iter().filter_map(|node| self.dependencies.owner(*node as usize));
        let mut versions: Vec<u32> =
            transactions.flat_map(|at| &self.written[at]).copied().collect();
        versions.sort_unstable();
        versions.dedup();
        for version in versions.iter().copied() {
            let (key, index) = (self.versions[version as usize].key, self.index(version, order));
            self.check_around(key, index);
            self.sequences[key].remove(index);
            self.steps += 8 + self.sequences[key].len() / 256;
        }
        order.shift(moved, to);
        for version in versions {
            let (key, index) = (self.versions[version as usize].key, self.index(version, order));
            self.sequences[key].insert(index, version);
            self.check_around(key, index);
        }
    }

    /// Marks the version at an index and its predecessor.
    fn check_around(&mut self, key: usize, index: usize) {
        for version in &self.sequences[key][index.saturating_sub(1)..=index] {
            self.unchecked.insert((self.versions[*version as usize].rank, *version));
        }
    }

    /// Where a version is, or belongs, in the sequence of its key.
    fn index(&self, version: u32, order: &Order) -> usize {
        let position = |version: u32| {
            order.position(self.dependencies.commit(self.versions[version as usize].writer))
        };
        let sequence = &self.sequences[self.versions[version as usize].key];
        sequence.partition_point(|other| position(*other) < position(version))
    }
}
