//! The levels `Causal` and `ReadAtomic`: a transaction finds the newest version of those that it
//! has seen, but need not have seen all that came before (Biswas and Enea, "On the Complexity of
//! Checking Transactional Consistency", 2019).

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use crate::budget::Cause;
use crate::transactions::dependencies::{Dependencies, Label};
use crate::transactions::graph::Edge;
use crate::transactions::history::History;
use crate::transactions::level::Level;
use crate::transactions::limits::Limits;
use crate::transactions::verdict::Violation;
use crate::transactions::versions::{Read, Versions};

/// Vector clocks are computed for so many sessions at a time. Each timeout begins a new session, so
/// whole clocks would take quadratic memory.
const SESSIONS_AT_ONCE: usize = 64;

/// Looks for reads of versions that are older than what their transactions had seen. `dependencies`
/// are those of the level, and must have no cycle.
pub fn violation(
    history: &History,
    level: Level,
    mut dependencies: Dependencies<'_>,
    limits: Limits,
) -> Result<Option<Violation>, Cause> {
    let clocks = history.transactions * SESSIONS_AT_ONCE * size_of::<u32>();
    let mut bytes = 2 * dependencies.graph.bytes() + clocks;
    limits.budget.fits(bytes)?;

    let sources = Dependencies::without_versions(history, level);
    let Ok(order) = sources.graph.topological_order() else { return Ok(None) };

    let mut stale: BTreeMap<usize, BTreeSet<(usize, Read)>> = BTreeMap::new();
    let mut note = |key: usize, read: Read, seen: usize| {
        let versions = &history.keys[key];
        if seen > read.index && read.index <= versions.ordered {
            stale.entry(read.reader).or_default().insert((key, read));
        } else if seen != read.index && seen > versions.ordered {
            // The order of the two is unknown, but this read tells it.
            let label = Label::Overwritten { key, reader: read.reader };
            let writer = |index: usize| versions.writers[index - 1].transaction;
            dependencies.graph.add_edge(writer(seen), writer(read.index), Some(label));
            bytes += 2 * size_of::<Edge<Label>>();
        }
        limits.budget.fits(bytes)
    };

    let visibility = Visibility::new(history);
    if level == Level::Causal {
        for first in (0..history.sessions.len()).step_by(SESSIONS_AT_ONCE) {
            let sessions = first..history.sessions.len().min(first + SESSIONS_AT_ONCE);
            let (clocks, steps) = visibility.clocks(&order, &sessions);
            limits.budget.spend(steps)?;
            visibility.seen_through(&clocks, &sessions, &mut note)?;
        }
    }
    visibility.seen_directly(&mut note)?;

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
    let cycle = sources.graph.shortest_cycle_from(starts, longest, limits.cycle);
    let cycle = cycle.or_else(|| dependencies.graph.shortest_cycle(limits.cycle));
    Ok(cycle.map(|cycle| dependencies.violation(&cycle)))
}

/// Takes a key, a read of it, and the index of a version that the reader has seen.
type Note<'a> = dyn FnMut(usize, Read, usize) -> Result<(), Cause> + 'a;

/// Which transactions each transaction has seen.
struct Visibility<'a> {
    history: &'a History,
    /// The session of each transaction, and its index in it.
    indices: Vec<(usize, usize)>,
    /// The transactions that each transaction read from.
    sources: Vec<Vec<usize>>,
    /// For each key.
    writers: Vec<BySession>,
}

/// The writers of a key by their sessions: each by its index in the session and that of its
/// version.
type BySession = BTreeMap<usize, Vec<(usize, usize)>>;

/// For each transaction: how many transactions of some sessions it has seen, if it has seen any.
type Clocks = Vec<Option<[u32; SESSIONS_AT_ONCE]>>;

impl<'a> Visibility<'a> {
    fn new(history: &'a History) -> Visibility<'a> {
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
        let writers = history.keys.iter().map(|it| writers_by_session(it, &indices)).collect();
        Visibility { history, indices, sources, writers }
    }

    /// Returns the clocks and the steps that they took. The order has all transactions after those
    /// that they have seen.
    fn clocks(&self, order: &[usize], sessions: &Range<usize>) -> (Clocks, usize) {
        let (mut clocks, mut steps): (Clocks, _) = (vec![None; self.history.transactions], 0);
        for transaction in order.iter().copied().filter(|node| *node < self.indices.len()) {
            let (session, index) = self.indices[transaction];
            let previous = index.checked_sub(1).map(|it| self.history.sessions[session][it]);
            let previous = previous.or_else(|| self.history.forks.get(&transaction).copied());
            let mut clock = None;
            for seen in self.sources[transaction].iter().copied().chain(previous) {
                if let Some(theirs) = &clocks[seen] {
                    let counts = clock.get_or_insert([0; SESSIONS_AT_ONCE]).iter_mut();
                    counts.zip(theirs).for_each(|(count, theirs)| *count = (*count).max(*theirs));
                }
                let (session, index) = self.indices[seen];
                if sessions.contains(&session) {
                    let count =
                        &mut clock.get_or_insert([0; SESSIONS_AT_ONCE])[session - sessions.start];
                    *count = (*count).max(index as u32 + 1);
                }
                steps += 1;
            }
            clocks[transaction] = clock;
        }
        (clocks, steps)
    }

    /// Notes the newest version that each reader has seen of each of these sessions but its own.
    fn seen_through(
        &self,
        clocks: &Clocks,
        sessions: &Range<usize>,
        note: &mut Note,
    ) -> Result<(), Cause> {
        for (key, versions) in self.history.keys.iter().enumerate() {
            for (session, writers) in self.writers[key].range(sessions.clone()) {
                for read in versions.reads.iter().filter(|it| self.indices[it.reader].0 != *session)
                {
                    let count =
                        clocks[read.reader].as_ref().map_or(0, |it| it[session - sessions.start]);
                    newest(writers, count as usize)
                        .map_or(Ok(()), |seen| note(key, *read, seen))?;
                }
            }
        }
        Ok(())
    }

    /// Notes the newest version of each reader's own session, and those of its sources.
    fn seen_directly(&self, note: &mut Note) -> Result<(), Cause> {
        for (key, versions) in self.history.keys.iter().enumerate() {
            for read in &versions.reads {
                let (session, index) = self.indices[read.reader];
                let own = self.writers[key].get(&session).and_then(|it| newest(it, index));
                let sources = self.sources[read.reader].iter();
                for seen in own.into_iter().chain(sources.filter_map(|it| versions.index_of(*it))) {
                    note(key, *read, seen)?;
                }
            }
        }
        Ok(())
    }
}

/// The newest version among the first `count` transactions of a session.
fn newest(writers: &[(usize, usize)], count: usize) -> Option<usize> {
    let seen = writers.partition_point(|(index, _)| *index < count);
    Some(writers[seen.checked_sub(1)?].1)
}

fn writers_by_session(versions: &Versions, indices: &[(usize, usize)]) -> BySession {
    let mut by_session = BySession::new();
    for (writer, version) in versions.writers.iter().zip(1..) {
        let (session, index) = indices[writer.transaction];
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
