//! The search for an order of versions, where neither numbers nor reads tell it. Of each two
//! versions one is older, and whoever read the older one precedes the writer of the newer one. Most
//! of these choices follow from others, and the rest is tried (Tan, Zhao, Mu and Walfish, "Cobra:
//! Making Transactional Key-Value Stores Verifiably Serializable", 2020).

use crate::transactions::dependencies::{Dependencies, Label};
use crate::transactions::graph::Graph;
use crate::transactions::history::History;
use crate::transactions::level::Level;

/// The search was too long.
pub struct OutOfBudget;

/// Whether the graph of the level can do without a cycle in some order of versions. Without such an
/// order it must have none. The budget counts words of memory that are read or written.
pub fn has_order(
    history: &History,
    level: Level,
    dependencies: &Dependencies<'_>,
    budget: usize,
) -> Result<bool, OutOfBudget> {
    let readers = history.keys.iter().map(|versions| {
        let mut readers = vec![Vec::new(); versions.writers.len() + 1];
        versions.reads.iter().for_each(|read| readers[read.index].push(read.reader));
        readers
    });
    let mut search = Search { history, dependencies, readers: readers.collect(), budget };
    let pairs = search.pairs(level);
    if pairs.is_empty() {
        return Ok(true);
    }
    let nodes = dependencies.transaction_nodes();
    search.spend(dependencies.graph.nodes() * nodes.div_ceil(64))?;
    search.solve(Closure::new(&dependencies.graph, nodes), pairs)
}

/// Two versions of a key, by their indices. The first one is the older one, or they are a pair of
/// which that is not known yet.
#[derive(Clone, Copy)]
struct Pair {
    key: usize,
    older: usize,
    newer: usize,
}

impl Pair {
    fn reversed(self) -> Pair {
        Pair { older: self.newer, newer: self.older, ..self }
    }
}

struct Search<'a> {
    history: &'a History,
    dependencies: &'a Dependencies<'a>,
    /// The readers of each version, by keys and indices.
    readers: Vec<Vec<Vec<usize>>>,
    budget: usize,
}

impl Search<'_> {
    fn spend(&mut self, words: usize) -> Result<(), OutOfBudget> {
        self.budget = self.budget.checked_sub(words).ok_or(OutOfBudget)?;
        Ok(())
    }

    /// All pairs of which the order matters and is not known. Each is in the order of the
    /// responses, and neighbours come first: so the first guess is often right.
    fn pairs(&self, level: Level) -> Vec<Pair> {
        let mut ends = vec![0; self.history.transactions];
        for (end, transaction) in self.history.invoked.iter().chain(&self.history.responded) {
            ends[*transaction] = *end;
        }
        // If nobody found either version, any order of their writers will do. But with snapshots
        // one of the writers must have seen the other.
        let always_matters = level.has_snapshots() && level != Level::Prefix;
        let mut pairs = Vec::new();
        for (key, versions) in self.history.keys.iter().enumerate() {
            let mut indices: Vec<usize> = (versions.ordered + 1..=versions.writers.len()).collect();
            indices.sort_by_key(|index| ends[versions.writers[index - 1].transaction]);
            let is_found = |index: usize| !self.readers[key][index].is_empty();
            for (count, newer) in indices.iter().copied().enumerate() {
                for older in indices[..count].iter().rev().copied() {
                    if always_matters || is_found(older) || is_found(newer) {
                        pairs.push(Pair { key, older, newer });
                    }
                }
            }
        }
        pairs
    }

    /// Whether all pairs can be put into an order.
    fn solve(&mut self, mut closure: Closure, mut open: Vec<Pair>) -> Result<bool, OutOfBudget> {
        loop {
            if !self.propagate(&mut closure, &mut open)? {
                return Ok(false);
            }
            let guess = self.copy(&closure)?;
            let Some(failed) = self.guess(guess, &open)? else { return Ok(true) };
            // The pair on which the guess failed decides more than others.
            let pair = open.swap_remove(failed);
            let mut attempt = self.copy(&closure)?;
            self.put(&mut attempt, pair)?;
            if self.solve(attempt, open.clone())? {
                return Ok(true);
            }
            self.put(&mut closure, pair.reversed())?;
        }
    }

    fn copy(&mut self, closure: &Closure) -> Result<Closure, OutOfBudget> {
        self.spend(closure.rows.len())?;
        Ok(closure.clone())
    }

    /// Orders each pair that has only one order left. Returns false if one has none.
    fn propagate(
        &mut self,
        closure: &mut Closure,
        open: &mut Vec<Pair>,
    ) -> Result<bool, OutOfBudget> {
        loop {
            let mut left = Vec::new();
            for pair in open.iter().copied() {
                match (
                    self.is_possible(closure, pair)?,
                    self.is_possible(closure, pair.reversed())?,
                ) {
                    (true, true) => left.push(pair),
                    (true, false) => self.put(closure, pair)?,
                    (false, true) => self.put(closure, pair.reversed())?,
                    (false, false) => return Ok(false),
                }
            }
            let is_done = left.len() == open.len();
            *open = left;
            if is_done {
                return Ok(true);
            }
        }
    }

    /// Orders all pairs as they stand, or in reverse where that is impossible. Returns the index of
    /// the first pair for which both are.
    fn guess(&mut self, mut closure: Closure, open: &[Pair]) -> Result<Option<usize>, OutOfBudget> {
        for (index, pair) in open.iter().copied().enumerate() {
            if self.is_possible(&closure, pair)? {
                self.put(&mut closure, pair)?;
            } else if self.is_possible(&closure, pair.reversed())? {
                self.put(&mut closure, pair.reversed())?;
            } else {
                return Ok(Some(index));
            }
        }
        Ok(None)
    }

    /// Whether the pair can have this order without a cycle.
    fn is_possible(&mut self, closure: &Closure, pair: Pair) -> Result<bool, OutOfBudget> {
        let edges = self.edges(pair);
        self.spend(edges.len())?;
        Ok(edges.into_iter().all(|(from, to)| !closure.reaches(to, from)))
    }

    fn put(&mut self, closure: &mut Closure, pair: Pair) -> Result<(), OutOfBudget> {
        for (from, to) in self.edges(pair) {
            if !closure.reaches(from, to) {
                let changed = closure.add_edge(from, to);
                self.spend(self.dependencies.transaction_nodes() + changed * closure.words)?;
            }
        }
        Ok(())
    }

    /// The edges of the graph that follow from an order of two versions.
    fn edges(&self, pair: Pair) -> Vec<(usize, usize)> {
        let writers = &self.history.keys[pair.key].writers;
        let older = writers[pair.older - 1].transaction;
        let newer = writers[pair.newer - 1].transaction;
        let (commit, overwrite) =
            (self.dependencies.commit(newer), self.dependencies.overwrite(newer));
        let readers = self.readers[pair.key][pair.older].iter().filter(|reader| **reader != newer);
        let read_write = readers.map(|reader| (self.dependencies.start(*reader), commit));
        read_write.chain([(self.dependencies.commit(older), overwrite)]).collect()
    }
}

/// The transitive closure of a graph without cycles: for each node a set of bits, those that it
/// reaches.
#[derive(Clone)]
struct Closure {
    words: usize,
    rows: Vec<u64>,
}

impl Closure {
    /// The closure for the first nodes of the graph.
    fn new(graph: &Graph<Label>, nodes: usize) -> Closure {
        let words = nodes.div_ceil(64);
        let mut closure = Closure { words, rows: vec![0; graph.nodes() * words] };
        for node in graph.topological_order().unwrap_or_default().into_iter().rev() {
            for edge in graph.edges(node) {
                closure.add_row(node, edge.to);
                if edge.to < nodes {
                    closure.add(node, edge.to);
                }
            }
        }
        closure.rows.truncate(nodes * words);
        closure
    }

    fn reaches(&self, from: usize, to: usize) -> bool {
        self.rows[from * self.words + to / 64] >> (to % 64) & 1 == 1
    }

    fn add(&mut self, from: usize, to: usize) {
        self.rows[from * self.words + to / 64] |= 1 << (to % 64);
    }

    fn add_row(&mut self, from: usize, through: usize) {
        for word in 0..self.words {
            self.rows[from * self.words + word] |= self.rows[through * self.words + word];
        }
    }

    /// Adds an edge to the graph, and returns for how many nodes something has changed.
    fn add_edge(&mut self, from: usize, to: usize) -> usize {
        let mut changed = 0;
        for node in 0..self.rows.len() / self.words {
            if (node == from || self.reaches(node, from)) && !self.reaches(node, to) {
                self.add(node, to);
                self.add_row(node, to);
                changed += 1;
            }
        }
        changed
    }
}
