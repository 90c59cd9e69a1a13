//! The levels `Causal` and `ReadAtomic`: a transaction finds the newest version of those that it
//! has seen, but need not have seen all that came before (Biswas and Enea, "On the Complexity of
//! Checking Transactional Consistency", 2019).

use std::collections::BTreeMap;

use crate::transactions::dependencies::{Dependencies, Label};
use crate::transactions::graph::Edge;
use crate::transactions::history::History;
use crate::transactions::level::Level;
use crate::transactions::verdict::Violation;
use crate::transactions::versions::{Read, Versions};

/// Looks for reads of versions that are older than what their transactions had seen. The graph of
/// the level must have no cycle.
pub fn violation(history: &History, level: Level) -> Option<Violation> {
    let sources = Dependencies::without_versions(history, level);
    let visibility = Visibility::new(history, level, &sources.graph.topological_order().ok()?);
    let mut dependencies = Dependencies::new(history, level);
    let mut stale: BTreeMap<usize, Vec<(usize, Read)>> = BTreeMap::new();
    for (key, versions) in history.keys.iter().enumerate() {
        let by_session = visibility.writers_by_session(versions);
        for read in &versions.reads {
            for seen in visibility.seen_versions(versions, &by_session, read.reader) {
                if seen > read.index && read.index <= versions.ordered {
                    stale.entry(read.reader).or_default().push((key, *read));
                } else if seen != read.index && seen > versions.ordered {
                    // The order of the two is unknown, but this read tells it.
                    let label = Label::Overwritten { key, reader: read.reader };
                    let writer = |index: usize| versions.writers[index - 1].transaction;
                    dependencies.graph.add_edge(writer(seen), writer(read.index), Some(label));
                }
            }
        }
    }
    // Such a read must be before a transaction that its own transaction has seen.
    let starts = stale.into_iter().map(|(reader, reads)| {
        let edges = reads.into_iter().flat_map(|(key, read)| {
            let newer = history.keys[key].newer_writers(read).iter();
            let others = newer.filter(move |writer| writer.transaction != reader);
            let label = Some(Label::ReadWrite { key });
            others.map(move |writer| Edge { to: writer.transaction, label })
        });
        (reader, edges.collect())
    });
    let longest = if level == Level::ReadAtomic { 2 } else { usize::MAX };
    let cycle = sources.graph.shortest_cycle_from(starts, longest);
    let cycle = cycle.or_else(|| dependencies.graph.shortest_cycle());
    cycle.map(|cycle| dependencies.violation(&cycle))
}

/// Which transactions each transaction has seen.
struct Visibility {
    /// The session of each transaction, and its index in it.
    indices: Vec<(usize, usize)>,
    /// Vector clocks: for each transaction, how many of each session it has seen. Empty at the
    /// level `ReadAtomic`, where it has seen the earlier ones of its own session only.
    clocks: Vec<Vec<usize>>,
    /// The transactions that each transaction read from.
    sources: Vec<Vec<usize>>,
}

/// The writers of a key by their sessions: each by its index in the session and that of its
/// version.
type BySession = BTreeMap<usize, Vec<(usize, usize)>>;

impl Visibility {
    /// The order has all transactions after those that they have seen.
    fn new(history: &History, level: Level, order: &[usize]) -> Visibility {
        let mut indices = vec![(0, 0); history.transactions];
        for (session, transactions) in history.sessions.iter().enumerate() {
            for (index, transaction) in transactions.iter().enumerate() {
                indices[*transaction] = (session, index);
            }
        }
        let mut sources = vec![Vec::new(); history.transactions];
        for versions in &history.keys {
            for read in &versions.reads {
                let writers = versions.found_writers(*read).iter();
                sources[read.reader].extend(writers.map(|writer| writer.transaction));
            }
        }
        let clocks = vec![Vec::new(); history.transactions];
        let mut visibility = Visibility { indices, clocks, sources };
        if level == Level::Causal {
            for transaction in order.iter().filter(|node| **node < history.transactions) {
                visibility.clocks[*transaction] = visibility.clock(history, *transaction);
            }
        }
        visibility
    }

    /// The clock of a transaction, from those of all that it has seen directly.
    fn clock(&self, history: &History, transaction: usize) -> Vec<usize> {
        let mut clock = vec![0; history.sessions.len()];
        let (session, index) = self.indices[transaction];
        let previous = index.checked_sub(1).map(|previous| history.sessions[session][previous]);
        for seen in self.sources[transaction].iter().copied().chain(previous) {
            for (count, theirs) in clock.iter_mut().zip(&self.clocks[seen]) {
                *count = (*count).max(*theirs);
            }
            let (session, index) = self.indices[seen];
            clock[session] = clock[session].max(index + 1);
        }
        clock
    }

    fn writers_by_session(&self, versions: &Versions) -> BySession {
        let mut by_session = BySession::new();
        for (writer, version) in versions.writers.iter().zip(1..) {
            let (session, index) = self.indices[writer.transaction];
            by_session.entry(session).or_default().push((index, version));
        }
        for writers in by_session.values_mut() {
            writers.sort();
            if versions.is_list {
                // Elements that nobody found have the last indices, and they must not be forgotten.
                let mut last = 0;
                for (_, version) in writers {
                    last = last.max(*version);
                    *version = last;
                }
            }
        }
        by_session
    }

    /// The indices of versions that a transaction has seen. Of each session the newest is enough.
    fn seen_versions(
        &self,
        versions: &Versions,
        by_session: &BySession,
        reader: usize,
    ) -> Vec<usize> {
        let (own_session, own_index) = self.indices[reader];
        let newest = by_session.iter().filter_map(|(session, writers)| {
            let count = match *session == own_session {
                true => own_index,
                false => self.clocks[reader].get(*session).copied().unwrap_or(0),
            };
            let seen = writers.partition_point(|(index, _)| *index < count);
            Some(writers[seen.checked_sub(1)?].1)
        });
        let sources = self.sources[reader].iter();
        newest.chain(sources.filter_map(|source| versions.index_of(*source))).collect()
    }
}
