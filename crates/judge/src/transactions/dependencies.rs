//! The dependency graph of a history: a level is broken if its graph has a cycle (Adya, 1999;
//! Cerone and Gotsman, 2016).

use std::collections::BTreeSet;

use crate::transactions::graph::{Cycle, Edge, Graph};
use crate::transactions::history::History;
use crate::transactions::level::Level;
use crate::transactions::verdict::{Dependency, Reason, Violation};
use crate::transactions::versions::Read;

/// The kind of a dependency. Keys are indices in `History::keys`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Label {
    WriteWrite { key: usize },
    WriteRead { key: usize },
    ReadWrite { key: usize },
    Session,
    RealTime,
    Overwritten { key: usize, reader: usize },
}

/// The graph of a level. At levels with snapshots a transaction is two nodes, as others may commit
/// between its start, when it reads, and its commit. At all others it is one node.
pub struct Dependencies<'a> {
    history: &'a History,
    level: Level,
    pub graph: Graph<Label>,
}

impl<'a> Dependencies<'a> {
    /// All dependencies that are known without a search for the order of versions. At the levels
    /// `Causal` and `ReadAtomic` those from reads to newer versions are missing: there they forbid
    /// less, and `visibility` looks at them.
    pub fn new(history: &'a History, level: Level) -> Dependencies<'a> {
        let mut dependencies = Dependencies::without_versions(history, level);
        dependencies.add_write_write();
        if level.keeps_real_time() {
            dependencies.add_real_time();
        }
        if level.sees_a_prefix() {
            dependencies.add_read_write();
        }
        dependencies
    }

    /// Only what transactions have seen: those they read from, and the earlier ones of their
    /// sessions if the level demands it.
    pub fn without_versions(history: &'a History, level: Level) -> Dependencies<'a> {
        let mut dependencies = Dependencies { history, level, graph: Graph::new(0) };
        dependencies.graph = Graph::new(dependencies.transaction_nodes());
        if level.has_snapshots() {
            for transaction in 0..history.transactions {
                let (start, commit) = (2 * transaction, 2 * transaction + 1);
                dependencies.graph.add_edge(start, commit, None);
            }
        }
        dependencies.add_write_read();
        if level.keeps_sessions() {
            dependencies.add_sessions();
        }
        dependencies
    }

    /// An estimate of what a graph takes at the level with the most nodes and edges.
    pub fn bytes_max(history: &History) -> usize {
        let of_keys = history.keys.iter().map(|versions| {
            let found = versions.reads.iter().map(|read| versions.found_writers(*read).len() + 2);
            found.sum::<usize>() + 8 * versions.writers.len()
        });
        let edges = 12 * history.transactions + of_keys.sum::<usize>();
        edges.saturating_mul(3 * size_of::<Edge<Label>>() / 2)
    }

    /// The number of nodes that belong to transactions. They stand before those of chains.
    fn transaction_nodes(&self) -> usize {
        self.nodes_each() * self.history.transactions
    }

    /// The transaction to which a node belongs.
    pub fn owner(&self, node: usize) -> Option<usize> {
        (node < self.transaction_nodes()).then(|| node / self.nodes_each())
    }

    fn nodes_each(&self) -> usize {
        1 + usize::from(self.level.has_snapshots())
    }

    pub fn start(&self, transaction: usize) -> usize {
        self.nodes_each() * transaction
    }

    pub fn commit(&self, transaction: usize) -> usize {
        self.nodes_each() * (transaction + 1) - 1
    }

    /// The node of a writer that the commit of an older version's writer precedes. Only at the
    /// level `Prefix` a transaction may overwrite what it has not seen.
    pub fn overwrite(&self, transaction: usize) -> usize {
        match self.level {
            Level::Prefix => self.commit(transaction),
            _ => self.start(transaction),
        }
    }

    fn add_sessions(&mut self) {
        let history = self.history;
        for (fork, previous) in &history.forks {
            self.graph.add_edge(self.commit(*previous), self.start(*fork), Some(Label::Session));
        }
        for session in &history.sessions {
            let chain = self.graph.add_chain(session.len());
            for (index, transaction) in session.iter().enumerate() {
                let link = chain + index;
                self.graph.add_edge(self.commit(*transaction), link, Some(Label::Session));
                if let Some(next) = session.get(index + 1) {
                    self.graph.add_edge(link, self.start(*next), None);
                }
            }
        }
    }

    fn add_real_time(&mut self) {
        let history = self.history;
        let chain = self.graph.add_chain(history.responded.len());
        for (index, (_, transaction)) in history.responded.iter().enumerate() {
            self.graph.add_edge(self.commit(*transaction), chain + index, Some(Label::RealTime));
        }
        for (invoked, transaction) in &history.invoked {
            let ended = history.responded.partition_point(|(end, _)| end < invoked);
            if ended > 0 {
                self.graph.add_edge(chain + ended - 1, self.start(*transaction), None);
            }
        }
    }

    fn add_write_write(&mut self) {
        let history = self.history;
        for (key, versions) in history.keys.iter().enumerate() {
            let (ordered, others) = versions.writers.split_at(versions.ordered);
            let chain = self.graph.add_chain(ordered.len());
            for (index, writer) in ordered.iter().enumerate() {
                let (commit, label) = (self.commit(writer.transaction), Label::WriteWrite { key });
                self.graph.add_edge(commit, chain + index, Some(label));
                if index > 0 {
                    let overwrite = self.overwrite(writer.transaction);
                    self.graph.add_edge(chain + index - 1, overwrite, None);
                }
            }
            // An element that nobody found comes after those of the longest list. But where nobody
            // has to see all that came before, it may be missing in the middle.
            let may_be_missing = matches!(self.level, Level::Causal | Level::ReadAtomic);
            if !ordered.is_empty() && !may_be_missing {
                for writer in others {
                    let overwrite = self.overwrite(writer.transaction);
                    self.graph.add_edge(chain + ordered.len() - 1, overwrite, None);
                }
            }
        }
    }

    fn add_write_read(&mut self) {
        let history = self.history;
        for (key, versions) in history.keys.iter().enumerate() {
            for read in &versions.reads {
                for writer in versions.found_writers(*read) {
                    let (from, to) = (self.commit(writer.transaction), self.start(read.reader));
                    self.graph.add_edge(from, to, Some(Label::WriteRead { key }));
                }
            }
        }
    }

    fn add_read_write(&mut self) {
        let history = self.history;
        for (key, versions) in history.keys.iter().enumerate() {
            let (ordered, others) = versions.writers.split_at(versions.ordered);
            let chain = self.graph.add_chain(ordered.len());
            for (index, writer) in ordered.iter().enumerate() {
                self.graph.add_edge(chain + index, self.commit(writer.transaction), None);
            }
            let all_others = self.graph.add_chain(1);
            for writer in others {
                self.graph.add_edge(all_others, self.commit(writer.transaction), None);
            }
            // Two readers that are among the other writers are a shortest cycle already, and each
            // further one would add an edge to all of them.
            let mut overwriters = BTreeSet::new();
            for read in versions.reads.iter().filter(|read| read.index <= ordered.len()) {
                let own =
                    if self.level.has_snapshots() { None } else { versions.index_of(read.reader) };
                if own.is_some_and(|own| own > ordered.len()) {
                    overwriters.insert(read.reader);
                    if overwriters.len() > 2 {
                        continue;
                    }
                }
                self.add_newer_writers(key, *read, chain, all_others);
            }
        }
    }

    /// Connects a reader with all writers of newer versions: by the chain of those in order, and by
    /// the node of all others.
    fn add_newer_writers(&mut self, key: usize, read: Read, chain: usize, all_others: usize) {
        let versions = &self.history.keys[key];
        let (ordered, others) = versions.writers.split_at(versions.ordered);
        let (start, label) = (self.start(read.reader), Some(Label::ReadWrite { key }));
        // A transaction with one node must not reach itself. So it enters the chain after its own
        // version; if that is not the next one, the writer of the next one is enough for a cycle.
        let own = if self.level.has_snapshots() { None } else { versions.index_of(read.reader) };
        let own_ordered = own.filter(|own| (read.index + 1..=ordered.len()).contains(own));
        if own_ordered.is_some_and(|own| own > read.index + 1) {
            self.graph.add_edge(start, self.commit(ordered[read.index].transaction), label);
        }
        let index = own_ordered.unwrap_or(read.index);
        if index < ordered.len() {
            self.graph.add_edge(start, chain + index, label);
        }
        if own.is_none_or(|own| own <= ordered.len()) {
            self.graph.add_edge(start, all_others, label);
        } else {
            for other in others.iter().filter(|other| other.transaction != read.reader) {
                self.graph.add_edge(start, self.commit(other.transaction), label);
            }
        }
    }

    /// The dependencies along a cycle of the graph.
    pub fn violation(&self, cycle: &Cycle<Label>) -> Violation {
        let next = cycle.iter().cycle().skip(1);
        let dependencies = cycle.iter().zip(next).map(|((from, label), (to, _))| {
            let (before, after) = (from / self.nodes_each(), to / self.nodes_each());
            Dependency { before, after, reason: self.reason(*label, before, after) }
        });
        Violation::Cycle(dependencies.collect())
    }

    fn reason(&self, label: Label, before: usize, after: usize) -> Reason {
        let keys = &self.history.keys;
        let versions = |key: usize| (keys[key].written_by(before), keys[key].written_by(after));
        match label {
            Label::Session => Reason::Session,
            Label::RealTime => Reason::RealTime,
            Label::WriteWrite { key } => {
                let (older, newer) = versions(key);
                Reason::WriteWrite { key: keys[key].key, older, newer }
            }
            Label::WriteRead { key } => {
                Reason::WriteRead { key: keys[key].key, version: versions(key).0 }
            }
            Label::ReadWrite { key } => {
                let (found, newer) = (keys[key].found_by(before), versions(key).1);
                Reason::ReadWrite { key: keys[key].key, found, newer }
            }
            Label::Overwritten { key, reader } => {
                let (older, newer) = versions(key);
                Reason::Overwritten { reader, key: keys[key].key, older, newer }
            }
        }
    }
}
