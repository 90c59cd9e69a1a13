//! A graph of what must come before what, which grows as a history goes on. A cycle in it means
//! that no order explains the history.

/// `from` must come before `to`, since the event at the index `since`.
#[derive(Clone, Copy, Debug)]
pub(super) struct Edge {
    pub from: u32,
    pub to: u32,
    pub since: u32,
}

pub(super) struct Graph {
    /// Sorted by where they begin.
    edges: Vec<Edge>,
    /// By node: its first edge. One more closes the last node's.
    starts: Vec<u32>,
}

impl Graph {
    pub fn new(nodes: usize, edges: &[Edge]) -> Graph {
        let mut starts = vec![0; nodes + 1];
        for edge in edges {
            starts[edge.from as usize + 1] += 1;
        }
        for node in 0..nodes {
            starts[node + 1] += starts[node];
        }
        let mut next = starts.clone();
        let mut sorted = edges.to_vec();
        for edge in edges {
            let index = &mut next[edge.from as usize];
            sorted[*index as usize] = *edge;
            *index += 1;
        }
        Graph { edges: sorted, starts }
    }

    fn edges_of(&self, node: u32) -> &[Edge] {
        let node = node as usize;
        &self.edges[self.starts[node] as usize..self.starts[node + 1] as usize]
    }

    /// The ends of a node's edges up to the index `until`.
    pub fn next(&self, node: u32, until: u32) -> impl Iterator<Item = u32> {
        self.edges_of(node).iter().filter(move |edge| edge.since <= until).map(|edge| edge.to)
    }

    /// How many edges up to the index `until` end at each node.
    pub fn waits_for(&self, until: u32) -> Vec<u32> {
        let mut waits_for = vec![0; self.starts.len() - 1];
        for edge in self.edges.iter().filter(|edge| edge.since <= until) {
            waits_for[edge.to as usize] += 1;
        }
        waits_for
    }

    /// The nodes in an order that keeps all edges up to the index `until` (Kahn, 1962). Nodes on a
    /// cycle and after it are missing.
    pub fn order(&self, until: u32) -> Vec<u32> {
        let mut waits_for = self.waits_for(until);
        let mut order = Vec::with_capacity(waits_for.len());
        order.extend((0..waits_for.len() as u32).filter(|node| waits_for[*node as usize] == 0));
        let mut done = 0;
        while let Some(node) = order.get(done).copied() {
            done += 1;
            for next in self.next(node, until) {
                waits_for[next as usize] -= 1;
                if waits_for[next as usize] == 0 {
                    order.push(next);
                }
            }
        }
        order
    }

    pub fn has_cycle(&self, until: u32) -> bool {
        self.order(until).len() + 1 < self.starts.len()
    }

    /// The index of the event that closes the first cycle.
    pub fn first_cycle(&self) -> Option<u32> {
        let cycles = self.cycles();
        let (mut start, mut end) = (0, cycles.edges.iter().map(|edge| edge.since).max()?);
        while start < end {
            let middle = start.midpoint(end);
            if cycles.has_cycle(middle) {
                end = middle;
            } else {
                start = middle + 1;
            }
        }
        Some(end)
    }

    /// The part of the graph that lies on cycles and between them, with other numbers.
    fn cycles(&self) -> Graph {
        let nodes = self.starts.len() - 1;
        let mut edges = self.edges.clone();
        // What no cycle leads to is taken away, and then the same against the direction of edges.
        for _ in 0..2 {
            let mut is_left = vec![true; nodes];
            for node in Graph::new(nodes, &edges).order(u32::MAX) {
                is_left[node as usize] = false;
            }
            edges.retain(|edge| is_left[edge.from as usize] && is_left[edge.to as usize]);
            for edge in &mut edges {
                (edge.from, edge.to) = (edge.to, edge.from);
            }
        }
        let mut names: Vec<u32> = edges.iter().flat_map(|edge| [edge.from, edge.to]).collect();
        names.sort_unstable();
        names.dedup();
        let number = |name: u32| names.partition_point(|other| *other < name) as u32;
        for edge in &mut edges {
            (edge.from, edge.to) = (number(edge.from), number(edge.to));
        }
        Graph::new(names.len(), &edges)
    }

    /// The shortest path from a node to the first of the goals that can be reached, along edges
    /// from before the index `until`. A node can be its own goal. Empty if there is none.
    pub fn path(&self, from: u32, goals: &[u32], until: u32) -> Vec<Edge> {
        let mut reached_by: Vec<Option<Edge>> = vec![None; self.starts.len() - 1];
        let mut reached = vec![from];
        let mut done = 0;
        while let Some(node) = reached.get(done).copied() {
            done += 1;
            let mut edges = self.edges_of(node).to_vec();
            edges.sort_unstable_by_key(|edge| (edge.since, edge.to));
            for edge in edges.into_iter().filter(|edge| edge.since < until) {
                let by = &mut reached_by[edge.to as usize];
                if by.is_none() {
                    *by = Some(edge);
                    reached.push(edge.to);
                }
            }
        }
        let mut path = Vec::new();
        let mut last = goals.iter().find_map(|goal| reached_by[*goal as usize]);
        while let Some(edge) = last {
            path.push(edge);
            last = if edge.from == from { None } else { reached_by[edge.from as usize] };
        }
        path.reverse();
        path
    }
}
