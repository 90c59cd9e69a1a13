//! A directed graph in which an edge says what must be before what, so that a cycle is a
//! contradiction.
//!
//! A total order of many, such as that of a key's versions, is a chain of further nodes. Each
//! member has an edge to its link of the chain, and the link has one to the next link and one to
//! the next member. So a member reaches all later ones, with few edges.

use std::collections::VecDeque;

/// An edge. Those between the members of a chain have a label on their first half only, and the
/// length of a path is the number of its labels.
#[derive(Clone, Copy, Debug)]
pub struct Edge<L> {
    pub to: usize,
    pub label: Option<L>,
}

pub struct Graph<L> {
    edges: Vec<Vec<Edge<L>>>,
}

/// The labelled edges of a cycle, each with the node that it leaves.
pub type Cycle<L> = Vec<(usize, L)>;

impl<L: Copy> Graph<L> {
    pub fn new(nodes: usize) -> Graph<L> {
        Graph { edges: vec![Vec::new(); nodes] }
    }

    pub fn nodes(&self) -> usize {
        self.edges.len()
    }

    pub fn edge_count(&self) -> usize {
        self.edges.iter().map(Vec::len).sum()
    }

    pub fn bytes(&self) -> usize {
        let edges: usize = self.edges.iter().map(Vec::capacity).sum();
        self.nodes() * size_of::<Vec<Edge<L>>>() + edges * size_of::<Edge<L>>()
    }

    pub fn edges(&self, node: usize) -> &[Edge<L>] {
        &self.edges[node]
    }

    pub fn add_edge(&mut self, from: usize, to: usize, label: Option<L>) {
        self.edges[from].push(Edge { to, label });
    }

    /// Adds nodes of which each has an edge to the next, and returns the first.
    pub fn add_chain(&mut self, length: usize) -> usize {
        let first = self.edges.len();
        self.edges.resize(first + length, Vec::new());
        for node in first + 1..first + length {
            self.add_edge(node - 1, node, None);
        }
        first
    }

    /// The nodes in topological order. If there is none, the error has at least one node of each
    /// cycle: the ends of the back edges that a depth-first search finds.
    pub fn topological_order(&self) -> Result<Vec<usize>, Vec<usize>> {
        let mut is_entered = vec![false; self.nodes()];
        let mut is_left = vec![false; self.nodes()];
        let (mut left, mut back_ends) = (Vec::new(), Vec::new());

        for root in 0..self.nodes() {
            let mut path = Vec::new();
            if !is_entered[root] {
                is_entered[root] = true;
                path.push((root, self.edges[root].iter()));
            }
            while let Some((node, edges)) = path.last_mut() {
                match edges.next() {
                    Some(edge) if !is_entered[edge.to] => {
                        is_entered[edge.to] = true;
                        path.push((edge.to, self.edges[edge.to].iter()));
                    }
                    Some(edge) if !is_left[edge.to] => back_ends.push(edge.to),
                    Some(_) => {}
                    None => {
                        is_left[*node] = true;
                        left.push(*node);
                        path.pop();
                    }
                }
            }
        }

        left.reverse();
        back_ends.sort();
        back_ends.dedup();
        if back_ends.is_empty() { Ok(left) } else { Err(back_ends) }
    }

    /// The shortest cycle that is found before `visits_max` nodes are visited, or the first one.
    pub fn shortest_cycle(&self, visits_max: usize) -> Option<Cycle<L>> {
        let nodes = self.topological_order().err()?.into_iter();
        self.shortest_cycle_from(
            nodes.map(|node| (node, self.edges[node].clone())),
            usize::MAX,
            visits_max,
        )
    }

    /// The shortest cycle that leaves one of the nodes by one of the edges given with it, and is
    /// not longer than `longest`. No cycle of the graph may be shorter than two.
    pub fn shortest_cycle_from(
        &self,
        starts: impl Iterator<Item = (usize, Vec<Edge<L>>)>,
        mut longest: usize,
        visits_max: usize,
    ) -> Option<Cycle<L>> {
        let mut search = Search { graph: self, steps: vec![None; self.nodes()], visits: 0 };
        let mut shortest = None;
        for (node, edges) in starts {
            if let Some(cycle) = search.cycle(node, &edges, longest) {
                longest = cycle.len() - 1;
                shortest = Some(cycle);
            }
            if longest < 2 || shortest.is_some() && search.visits > visits_max {
                break;
            }
        }
        shortest
    }
}

/// A breadth-first search for cycles, which uses its memory again for the next one.
struct Search<'a, L> {
    graph: &'a Graph<L>,
    steps: Vec<Option<PathEnd<L>>>,
    visits: usize,
}

/// The last edge of the shortest path to a node, and the length of the path.
#[derive(Clone, Copy)]
struct PathEnd<L> {
    length: usize,
    from: usize,
    label: Option<L>,
}

impl<L: Copy> Search<'_, L> {
    /// The shortest cycle through a node that begins with one of the edges.
    fn cycle(&mut self, start: usize, first: &[Edge<L>], longest: usize) -> Option<Cycle<L>> {
        let (mut queue, mut visited) = (VecDeque::new(), Vec::new());
        let (mut node, mut length, mut edges) = (start, 0, first);

        let cycle = loop {
            for edge in edges {
                let length = length + usize::from(edge.label.is_some());
                let is_shorter = self.steps[edge.to].is_none_or(|step| length < step.length);
                if length > longest || !is_shorter {
                    continue;
                }
                self.steps[edge.to] = Some(PathEnd { length, from: node, label: edge.label });
                visited.push(edge.to);
                // An edge without a label adds nothing, so that its end is next.
                match edge.label {
                    None => queue.push_front((edge.to, length)),
                    Some(_) => queue.push_back((edge.to, length)),
                }
            }
            match queue.pop_front() {
                None => break None,
                Some((end, _)) if end == start => break Some(self.path_back(start)),
                Some(next) => (node, length) = next,
            }
            edges = self.graph.edges(node);
        };

        self.visits = self.visits.saturating_add(visited.len());
        for node in visited {
            self.steps[node] = None;
        }
        cycle
    }

    /// Goes back along the steps from a node until it is reached again.
    fn path_back(&self, start: usize) -> Cycle<L> {
        let (mut path, mut node) = (Vec::new(), start);
        while let Some(step) = self.steps[node] {
            path.extend(step.label.map(|label| (step.from, label)));
            node = step.from;
            if node == start {
                break;
            }
        }
        path.reverse();
        path
    }
}
