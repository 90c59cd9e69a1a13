//! A topological order that is kept as edges are added (after Marchetti-Spaccamela, Nanni and
//! Rohnert, "Maintaining a Topological Order Under Edge Insertions", 1996). Removing an edge leaves
//! it valid.

use std::collections::VecDeque;

use crate::transactions::dependencies::Label;
use crate::transactions::graph::Graph;

pub struct Order {
    /// The predecessors of all nodes in the given graph, and where those of each node start.
    given: Vec<u32>,
    starts: Vec<usize>,
    /// By node: its further predecessors, each with the choice that added the edge.
    added: Vec<Vec<(u32, u64)>>,
    added_count: usize,
    nodes: Vec<u32>,
    positions: Vec<u32>,
    /// By node, during a search: the next node on its path, and the choice behind that edge.
    paths: Vec<Option<(u32, Option<u64>)>>,
    /// Work that has not been paid for.
    pub steps: usize,
}

impl Order {
    /// The graph must have no cycle. The nodes in `wanted` keep their order, except that each pulls
    /// its ancestors in front of it.
    pub fn new(graph: &Graph<Label>, wanted: &[usize]) -> Order {
        let count = graph.nodes();
        let mut starts = vec![0; count + 1];
        (0..count).flat_map(|node| graph.edges(node)).for_each(|edge| starts[edge.to] += 1);
        (1..=count).for_each(|node| starts[node] += starts[node - 1]);

        let mut given = vec![0; starts[count]];
        for node in (0..count).rev() {
            for edge in graph.edges(node) {
                starts[edge.to] -= 1;
                given[starts[edge.to]] = node as u32;
            }
        }

        let (mut nodes, mut positions) = (Vec::with_capacity(count), vec![0; count]);
        let (mut is_entered, mut path) = (vec![false; count], Vec::new());
        for root in wanted.iter().copied().chain(0..count) {
            if !std::mem::replace(&mut is_entered[root], true) {
                path.push((root, starts[root]..starts[root + 1]));
            }
            while let Some((node, edges)) = path.last_mut() {
                match edges.next().map(|edge| given[edge] as usize) {
                    Some(next) if std::mem::replace(&mut is_entered[next], true) => {}
                    Some(next) => path.push((next, starts[next]..starts[next + 1])),
                    None => {
                        positions[*node] = nodes.len() as u32;
                        nodes.push(*node as u32);
                        path.pop();
                    }
                }
            }
        }

        let (added, paths) = (vec![Vec::new(); count], vec![None; count]);
        Order { given, starts, added, added_count: 0, nodes, positions, paths, steps: 0 }
    }

    pub fn position(&self, node: usize) -> u32 {
        self.positions[node]
    }

    pub fn added_bytes(&self) -> usize {
        self.added_count * 2 * size_of::<(u32, u64)>()
    }

    /// `from` must precede `to` already.
    pub fn add_edge(&mut self, from: usize, to: usize, choice: u64) {
        self.added[to].push((from as u32, choice));
        self.added_count += 1;
    }

    pub fn remove_edges(&mut self, to: usize, choice: u64) {
        let count = self.added[to].len();
        self.added[to].retain(|(_, other)| *other != choice);
        self.added_count -= count - self.added[to].len();
        self.steps += count / 4;
    }

    /// Returns the nodes that have to move in front of `to` for `from` to precede it, in their
    /// order. If `to` reaches `from`, the error has the choices on a path with as few as possible.
    pub fn pull(&mut self, from: usize, to: usize) -> Result<Vec<u32>, Vec<u64>> {
        let limit = self.positions[to];
        let mut found = Vec::new();

        // Edges of the given graph are followed first.
        let mut queue = VecDeque::from([(from as u32, (from as u32, None))]);
        while self.paths[to].is_none()
            && let Some((node, step)) = queue.pop_front()
        {
            let at = node as usize;
            if self.positions[at] < limit || self.paths[at].is_some() {
                continue;
            }
            self.paths[at] = Some(step);
            found.push(node);
            let given = &self.given[self.starts[at]..self.starts[at + 1]];
            self.steps += 1 + (given.len() + self.added[at].len()) / 2;
            for earlier in given.iter().filter(|it| self.positions[**it as usize] >= limit) {
                queue.push_front((*earlier, (node, None)));
            }
            queue.extend(self.added[at].iter().map(|(it, choice)| (*it, (node, Some(*choice)))));
        }

        let cycle = self.paths[to].map(|_| {
            let (mut node, mut choices) = (to, Vec::new());
            while node != from
                && let Some((next, choice)) = self.paths[node]
            {
                choices.extend(choice);
                node = next as usize;
            }
            choices
        });
        found.iter().for_each(|node| self.paths[*node as usize] = None);
        if let Some(choices) = cycle {
            return Err(choices);
        }

        found.sort_unstable_by_key(|node| self.positions[*node as usize]);
        Ok(found)
    }

    /// Moves the result of `pull` right in front of `to`. All other nodes keep their order.
    pub fn shift(&mut self, moved: &[u32], to: usize) {
        let Some(last) = moved.last() else { return };
        let (start, end) = (self.positions[to] as usize, self.positions[*last as usize] as usize);
        let mut left = moved.len();
        for position in (start..=end).rev() {
            let node = self.nodes[position];
            if left > 0 && moved[left - 1] == node {
                left -= 1;
            } else {
                self.nodes[position + moved.len() - left] = node;
            }
        }
        self.nodes[start..start + moved.len()].copy_from_slice(moved);
        for position in start..=end {
            self.positions[self.nodes[position] as usize] = position as u32;
        }
        self.steps += (end - start) / 8;
    }
}
