//! Sequential consistency (Lamport, 1979) of registers. The problem is NP-complete (Gibbons and
//! Korach, 1997): what must come before what is derived first, then an order is searched for, and
//! the search may be given up.

use std::collections::{BTreeMap, BTreeSet};

use crate::budget::Budget;
use crate::derived::{Derived, given_edges, real_time_edges};
use crate::graph::{Edge, Graph};
use crate::levels::Response;
use crate::operation::{Operation, Value, history_until};
use crate::reads_from::{History, NONE};
use crate::verdict::{Break, Reason, Verdict};

/// The search is given up after so many steps, and one more for each operation.
const STEPS_MAX: usize = 10_000;

enum Explained {
    Yes,
    No(Reason),
    /// The search was given up.
    Perhaps,
}

/// The verdict on a part of a history, by bisection: on the responses listed, in their order. Those
/// before them are explained.
///
/// Where a search is given up, the response that is named is surely not explained, but an earlier
/// one may not be, either.
pub(super) fn judge(
    operations: &[Operation],
    initial: &BTreeMap<u32, Value>,
    responses: &[Response],
    budget: &Budget,
) -> Verdict {
    let Some(last) = responses.len().checked_sub(1) else { return Verdict::Holds };
    let explain = |at: usize| match budget.spend(operations.len()) {
        Ok(()) => {
            let history = History::new(&history_until(operations, responses[at].0), initial);
            explain(&history, given_edges(&history), budget)
        }
        Err(_) => Explained::Perhaps,
    };
    let mut reason = match explain(last) {
        Explained::Yes => return Verdict::Holds,
        Explained::Perhaps => return Verdict::NotDecided,
        Explained::No(reason) => reason,
    };
    let (mut start, mut end) = (0, last);
    while start < end {
        let middle = start.midpoint(end);
        match explain(middle) {
            Explained::No(sooner) => (end, reason) = (middle, sooner),
            Explained::Yes | Explained::Perhaps => start = middle + 1,
        }
    }
    Verdict::Broken(Break { operation: responses[end].1, reason })
}

/// Whether an order is found that explains all responses, without deriving anything and with few
/// attempts.
pub(super) fn is_explained_at_once(history: &History, budget: &Budget) -> bool {
    let graph = Graph::new(history.accesses.len(), &given_edges(history));
    history.unwritten.is_none()
        && Search::new(history, &graph).run(history.accesses.len(), budget) == Some(true)
}

/// Whether an order that also respects real time explains all responses. `None` if reads don't
/// identify their writes, or the search was given up.
pub(super) fn has_real_time_order(history: &History, budget: &Budget) -> Option<bool> {
    if history.is_ambiguous {
        return None;
    }
    let mut edges = real_time_edges(history)?;
    edges.extend(given_edges(history));
    // Deriving holds the list and two graphs.
    budget.fits(3 * size_of_val(&edges[..])).and_then(|()| budget.spend(edges.len())).ok()?;
    match explain(history, edges, budget) {
        Explained::Yes => Some(true),
        Explained::No(_) => Some(false),
        Explained::Perhaps => None,
    }
}

/// Whether one order that keeps `edges` explains all responses.
fn explain(history: &History, edges: Vec<Edge>, budget: &Budget) -> Explained {
    if history.unwritten.is_some() {
        return Explained::No(Reason::NeverWritten);
    }
    let mut derived = Derived::new(history, edges);
    loop {
        let is_last = !derived.derive();
        if derived.graph.has_cycle(0) {
            return Explained::No(cycle(history, &derived.graph));
        }
        // Most orders are found at once. Where one is not, knowing more helps.
        let steps = if is_last { STEPS_MAX } else { 0 } + history.accesses.len();
        match Search::new(history, &derived.graph).run(steps, budget) {
            Some(true) => return Explained::Yes,
            Some(false) if is_last => return Explained::No(Reason::NoOrder),
            None if is_last => return Explained::Perhaps,
            // A cycle will tell why.
            Some(false) | None => {}
        }
    }
}

/// The shortest cycle through the last response, or through the write that it is from.
fn cycle(history: &History, graph: &Graph) -> Reason {
    let last = history.responded.last().copied();
    let source = last.map(|last| history.accesses[last as usize].version);
    let nodes = last.into_iter().chain(source.filter(|source| history.write(*source).is_some()));
    let cycles = nodes.map(|node| graph.path(node, &[node], u32::MAX));
    match cycles.filter(|cycle| !cycle.is_empty()).min_by_key(Vec::len) {
        Some(cycle) => Reason::Circle(cycle.iter().map(|edge| edge.from as usize).collect()),
        None => Reason::NoOrder,
    }
}

/// A depth-first search for an order.
struct Search<'a> {
    history: &'a History,
    graph: &'a Graph,
    /// By operation: how many others must still come before it.
    waits_for: Vec<u32>,
    /// By version: how many reads have yet to find it. Until then the next write must wait.
    unread: Vec<u32>,
    unread_total: usize,
    /// By key: its value now.
    current: Vec<u32>,
    /// The order so far, and what the key held before each operation.
    order: Vec<(u32, u32)>,
    /// Operations that can come next. They tell which others have come.
    ready: Vec<u32>,
}

/// A point of the search at which there is a choice.
struct Choice {
    /// The length of the order, and what could come next.
    len: usize,
    ready: Vec<u32>,
    /// Writes that have not been tried, the best one last.
    writes: Vec<u32>,
}

impl<'a> Search<'a> {
    fn new(history: &'a History, graph: &'a Graph) -> Search<'a> {
        let count = history.accesses.len();
        let mut search = Search {
            history,
            graph,
            waits_for: graph.waits_for(0),
            unread: vec![0; history.versions()],
            unread_total: 0,
            current: (0..history.keys).map(|key| history.initial_version(key)).collect(),
            order: Vec::with_capacity(count),
            ready: Vec::new(),
        };
        for operation in 0..count as u32 {
            let access = history.accesses[operation as usize];
            if access.version == NONE {
                continue;
            }
            if !access.is_write {
                search.unread[access.version as usize] += 1;
                search.unread_total += 1;
            }
            if search.waits_for[operation as usize] == 0 {
                search.ready.push(operation);
            }
        }
        search
    }

    /// Whether there is an order; `None` if the search was given up after so many steps.
    fn run(mut self, mut steps: usize, budget: &Budget) -> Option<bool> {
        let mut choices: Vec<Choice> = Vec::new();
        let mut dead_ends = BTreeSet::new();
        let mut bytes = 0_usize;
        loop {
            self.take_reads();
            if self.unread_total == 0 {
                return Some(true);
            }
            self.ready.sort_unstable();
            let ready = self.ready.clone();
            bytes = bytes.saturating_add(size_of::<Choice>() + 2 * size_of_val(&ready[..]));
            budget.fits(bytes).and_then(|()| budget.spend(ready.len() / 4 + 1)).ok()?;
            let writes = if dead_ends.contains(&ready) { Vec::new() } else { self.writes() };
            choices.push(Choice { len: self.order.len(), ready, writes });
            let write = loop {
                let Some(choice) = choices.last_mut() else { return Some(false) };
                self.go_back(choice.len);
                if let Some(write) = choice.writes.pop() {
                    self.ready.clone_from(&choice.ready);
                    break write;
                }
                dead_ends.extend(choices.pop().map(|choice| choice.ready));
            };
            self.take(write);
            steps = steps.checked_sub(1)?;
        }
    }

    /// Takes all reads that can come next: each finds its value now, and none stands in the way of
    /// anything else.
    fn take_reads(&mut self) {
        let is_read = |ready: &u32| !self.history.accesses[*ready as usize].is_write;
        while let Some(read) = self.ready.iter().copied().find(is_read) {
            self.take(read);
        }
    }

    /// The writes that can come next, the one that was invoked first last. A value that nobody has
    /// yet to find can be written at once: then there is nothing to choose.
    fn writes(&self) -> Vec<u32> {
        let key = |write: u32| self.history.accesses[write as usize].key;
        let is_free = |write: &u32| self.unread[self.current[key(*write) as usize] as usize] == 0;
        let writes = self.ready.iter().rev().copied().filter(is_free);
        match writes.clone().find(|write| self.unread[*write as usize] == 0) {
            Some(write) => vec![write],
            None => writes.collect(),
        }
    }

    fn take(&mut self, operation: u32) {
        let access = self.history.accesses[operation as usize];
        let current = &mut self.current[access.key as usize];
        self.order.push((operation, *current));
        if access.is_write {
            *current = operation;
        } else {
            self.unread[access.version as usize] -= 1;
            self.unread_total -= 1;
        }
        self.ready.retain(|ready| *ready != operation);
        for next in self.graph.next(operation, 0) {
            self.waits_for[next as usize] -= 1;
            if self.waits_for[next as usize] == 0 {
                self.ready.push(next);
            }
        }
    }

    /// Takes operations back until the order has this length again.
    fn go_back(&mut self, len: usize) {
        for (operation, before) in self.order.drain(len..).rev() {
            let access = self.history.accesses[operation as usize];
            self.current[access.key as usize] = before;
            if !access.is_write {
                self.unread[access.version as usize] += 1;
                self.unread_total += 1;
            }
            for next in self.graph.next(operation, 0) {
                self.waits_for[next as usize] += 1;
            }
        }
    }
}
