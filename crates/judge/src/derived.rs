//! What must come before what in every single order that explains a history and keeps the order of
//! each session. A cycle proves that there is none, in nearly all cases without a search.
//!
//! Reads-from and the order of sessions are given. The rest is derived until nothing new comes up:
//! when a read finds a value, other writes of the key stand before that value's write or after the
//! read (Gibbons and Korach, "Testing Shared Memories", 1997).

use std::collections::BTreeMap;

use crate::graph::{Edge, Graph};
use crate::reads_from::{Access, History, NONE};

/// So many entries of tables are filled in at most, in all rounds.
const ENTRIES_MAX: usize = 1 << 20;
/// The most edges of a real-time order.
const EDGES_MAX: usize = 1 << 22;

/// Operations in lanes that each keep their order: one a session, and one for each write that was
/// found without having a response, as its session may have gone on before that happened.
struct Lanes<'a> {
    history: &'a History,
    /// By operation: its lane and its index there. `NONE` for writes that nobody has heard of.
    indices: Vec<(u32, u32)>,
    count: usize,
    /// By key: the writes of each lane.
    writes: Vec<BTreeMap<u32, Vec<u32>>>,
}

/// What is known to come before what.
pub(super) struct Derived<'a> {
    lanes: Lanes<'a>,
    edges: Vec<Edge>,
    pub graph: Graph,
    /// How many rounds of deriving may follow.
    rounds_left: usize,
}

/// What reads have found, and the order of each session.
pub(super) fn given_edges(history: &History) -> Vec<Edge> {
    let mut edges = Vec::with_capacity(2 * history.accesses.len());
    for (access, operation) in history.accesses.iter().zip(0..) {
        let is_read = access.version != NONE && !access.is_write;
        let source = if is_read { access.version } else { NONE };
        for from in [access.previous, source] {
            if (from as usize) < history.accesses.len() {
                edges.push(Edge { from, to: operation, since: 0 });
            }
        }
    }
    edges
}

/// The real-time order, without most of what follows from it and the order of sessions. `None` if
/// it takes too many edges.
pub(super) fn real_time_edges(history: &History) -> Option<Vec<Edge>> {
    let access = |operation: u32| history.accesses[operation as usize];
    let mut responses = history.responded.iter().copied().peekable();
    // The completed operations that precede no other completed one.
    let mut frontier: Vec<u32> = Vec::new();
    let mut edges = Vec::new();
    for (next, to) in history.accesses.iter().zip(0..).filter(|(it, _)| it.version != NONE) {
        while let Some(done) = responses.next_if(|it| access(*it).responded < next.invoked) {
            let Access { invoked, previous, .. } = access(done);
            frontier.retain(|it| *it != previous && access(*it).responded > invoked);
            frontier.push(done);
        }
        edges.extend(frontier.iter().map(|from| Edge { from: *from, to, since: 0 }));
        if edges.len() > EDGES_MAX {
            return None;
        }
    }
    Some(edges)
}

impl<'a> Derived<'a> {
    /// Starts from `edges`, which include the [`given_edges`].
    pub fn new(history: &'a History, edges: Vec<Edge>) -> Derived<'a> {
        let lanes = Lanes::new(history);
        let size = history.accesses.len();
        let rounds_left = ENTRIES_MAX / size.saturating_mul(lanes.count).max(1);
        let graph = Graph::new(size, &edges);
        Derived { lanes, edges, graph, rounds_left }
    }

    /// Derives more; returns whether there may be still more. The graph must have no cycle.
    pub fn derive(&mut self) -> bool {
        if self.rounds_left == 0 {
            return false;
        }
        self.rounds_left -= 1;
        let known = self.edges.len();
        let pasts = self.lanes.pasts(&self.graph, &self.graph.order(0));
        self.lanes.derive(&pasts, &mut self.edges);
        self.graph = Graph::new(self.lanes.indices.len(), &self.edges);
        self.edges.len() > known
    }
}

impl<'a> Lanes<'a> {
    fn new(history: &'a History) -> Lanes<'a> {
        let mut is_found = vec![false; history.versions()];
        for operation in &history.responded {
            is_found[history.accesses[*operation as usize].version as usize] = true;
        }

        let mut lanes = Lanes {
            history,
            indices: vec![(NONE, NONE); history.accesses.len()],
            count: history.sessions.len(),
            writes: vec![BTreeMap::new(); history.keys as usize],
        };

        let mut lengths = vec![0; lanes.count];
        for operation in history.sessions.iter().flatten().copied() {
            let access = history.accesses[operation as usize];
            if !is_found[access.version as usize] {
                continue;
            }
            let mut lane = access.session;
            if access.responded == NONE {
                lane = lengths.len() as u32;
                lengths.push(0);
            }
            let length = &mut lengths[lane as usize];
            lanes.indices[operation as usize] = (lane, *length);
            *length += 1;
            if access.is_write {
                lanes.writes[access.key as usize].entry(lane).or_default().push(operation);
            }
        }

        lanes.count = lengths.len();
        lanes
    }

    /// A row an operation, a column a lane: how many of its operations come before this one or are
    /// this one.
    fn pasts(&self, graph: &Graph, order: &[u32]) -> Vec<u32> {
        let mut pasts = vec![0; self.indices.len() * self.count];
        let mut past = Vec::with_capacity(self.count);
        for operation in order {
            let (lane, index) = self.indices[*operation as usize];
            if lane == NONE {
                continue;
            }
            let row = *operation as usize * self.count;
            pasts[row + lane as usize] = index + 1;
            past.clear();
            past.extend_from_slice(&pasts[row..row + self.count]);
            for next in graph.next(*operation, 0) {
                let row = next as usize * self.count;
                for (next, earlier) in pasts[row..row + self.count].iter_mut().zip(&past) {
                    *next = (*next).max(*earlier);
                }
            }
        }
        pasts
    }

    /// Adds what follows from each read and is not known yet.
    fn derive(&self, pasts: &[u32], edges: &mut Vec<Edge>) {
        let is_before = |one: u32, other: u32| {
            let (lane, index) = self.indices[one as usize];
            one != other && pasts[other as usize * self.count + lane as usize] > index
        };
        let mut add = |from, to| edges.push(Edge { from, to, since: 0 });

        for read in self.history.responded.iter().copied() {
            let access = self.history.accesses[read as usize];
            if access.is_write {
                continue;
            }
            let found = Some(access.version).filter(|found| self.history.write(*found).is_some());
            for writes in self.writes[access.key as usize].values() {
                let before = writes.partition_point(|write| is_before(*write, read));
                if let (Some(found), Some(last)) = (found, writes[..before].last().copied())
                    && last != found
                    && !is_before(last, found)
                {
                    add(last, found);
                }
                let is_newer = |write: &u32| found.is_none_or(|found| is_before(found, *write));
                let newer = writes.partition_point(|write| !is_newer(write));
                if let Some(first) = writes.get(newer).copied()
                    && !is_before(read, first)
                {
                    add(read, first);
                }
            }
        }
    }
}
