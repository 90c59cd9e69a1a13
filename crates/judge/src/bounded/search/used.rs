//! The timed-out operations that configurations have used, as paths in a tree. Configurations share
//! most of their past, so each takes constant space.

/// The path on which nothing is used.
pub(super) const NOTHING: u32 = 0;

#[derive(Clone, Copy, Default)]
struct Node {
    parent: u32,
    group: u32,
    depth: u32,
}

pub(super) struct Used {
    nodes: Vec<Node>,
    /// By group: how often the path to `selected` uses it.
    counts: Vec<u32>,
    selected: u32,
}

impl Used {
    pub fn new(groups: usize) -> Used {
        Used { nodes: vec![Node::default()], counts: vec![0; groups], selected: NOTHING }
    }

    /// Returns the path that uses one more operation of the group.
    pub fn extend(&mut self, parent: u32, group: u32) -> u32 {
        self.nodes.push(Node { parent, group, depth: self.total(parent) as u32 + 1 });
        self.nodes.len() as u32 - 1
    }

    /// Forgets the path that was added last.
    pub fn retract(&mut self) {
        self.nodes.pop();
    }

    pub fn total(&self, path: u32) -> usize {
        self.nodes[path as usize].depth as usize
    }

    pub fn bytes(&self) -> usize {
        self.nodes.capacity() * size_of::<Node>()
    }

    /// Selects the path that `count` is about.
    pub fn select(&mut self, path: u32) {
        let (left, entered) = self.difference(self.selected, path);
        left.into_iter().for_each(|group| self.counts[group as usize] -= 1);
        entered.into_iter().for_each(|group| self.counts[group as usize] += 1);
        self.selected = path;
    }

    pub fn count(&self, group: u32) -> usize {
        self.counts[group as usize] as usize
    }

    /// Whether `one` uses no group more often than `other` does.
    pub fn is_within(&self, one: u32, other: u32) -> bool {
        let (mut one, mut other) = self.difference(one, other);
        one.sort_unstable();
        other.sort_unstable();
        let mut other = other.into_iter();
        one.into_iter().all(|group| other.any(|used| used == group))
    }

    /// The groups that each path uses after the two part.
    fn difference(&self, mut one: u32, mut other: u32) -> (Vec<u32>, Vec<u32>) {
        let mut groups = (Vec::new(), Vec::new());
        while one != other {
            let is_deeper = self.total(one) > self.total(other);
            let (path, groups) =
                if is_deeper { (&mut one, &mut groups.0) } else { (&mut other, &mut groups.1) };
            let node = self.nodes[*path as usize];
            groups.push(node.group);
            *path = node.parent;
        }
        groups
    }
}
