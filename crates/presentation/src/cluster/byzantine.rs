//! The Byzantine nodes of a run as plain data: who has a twin or has lied, and since when.

use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::sort::sort_by_number;
use splitbrain_sim::time::Time;
pub use splitbrain_sim::world::byzantine::Twin;
use splitbrain_sim::world::byzantine::twin_name;
use splitbrain_sim::world::network::Link;

use crate::cluster::cluster_info::{ClusterInfo, ClusterNode};

/// The Byzantine nodes at one moment.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Byzantine {
    /// Twins, their originals and liars, each with the time at which it became Byzantine.
    pub nodes: Vec<(NodeId, Time)>,
    pub twins: Vec<Twin>,
    /// The links, in both directions, that carry no messages because one end talks only to the
    /// other copy of a twinned node.
    pub unlinked: Vec<Link>,
    /// The ids of the messages that have been replaced with lies.
    pub lies: Vec<u32>,
}

impl Byzantine {
    /// Whether the node is a twin, has one, or has lied.
    pub fn contains(&self, node: NodeId) -> bool {
        self.nodes.iter().any(|(known, _)| *known == node)
    }

    /// Returns the twin pair that `node` belongs to, as either the twin or the original.
    pub fn twin(&self, node: NodeId) -> Option<&Twin> {
        self.twins.iter().find(|twin| twin.id == node || twin.original == node)
    }

    /// Returns the original if `node` is a twin, and `node` otherwise.
    pub fn original(&self, node: NodeId) -> NodeId {
        self.twin(node).map_or(node, |twin| twin.original)
    }

    /// Returns the links that carry no messages: `cuts`, and those that twins rule out.
    pub fn blocked(&self, cuts: &[Link]) -> Vec<Link> {
        let mut links = [cuts, &self.unlinked].concat();
        if !self.unlinked.is_empty() {
            sort_by_number(&mut links, |(from, to)| u128::from(from.0) << 16 | u128::from(to.0));
            links.dedup();
        }
        links
    }
}

impl ClusterInfo {
    /// Appends a twin of each of these nodes, with the links of its original.
    pub(crate) fn with_twins(mut self, originals: &[NodeId]) -> ClusterInfo {
        for original in originals.iter().copied() {
            let id = NodeId(self.nodes.len() as u16);
            let node = &self.nodes[original.index()];
            self.nodes.push(ClusterNode { id, name: twin_name(&node.name), ..*node });
            for index in 0..self.links.len() {
                match self.links[index] {
                    (a, b) if a == original && b != original => self.links.push((id, b)),
                    (a, b) if b == original && a != original => self.links.push((a, id)),
                    _ => {}
                }
            }
        }
        self
    }

    /// Returns the node that `id` is the twin of, if it is a twin.
    pub fn original_of(&self, id: NodeId) -> Option<NodeId> {
        // Only the nodes of an imported trace can have a prime in a name of their own.
        if self.unit.is_imported() {
            return None;
        }
        let node = self.nodes.get(id.index())?;
        let name = node.name.strip_suffix('′')?;
        self.nodes.iter().find(|node| node.name == name).map(|node| node.id)
    }

    /// The protocol's own nodes, without the twins that follow them in `nodes`.
    pub fn originals(&self) -> &[ClusterNode] {
        let twins = self.nodes.iter().rev().take_while(|node| self.original_of(node.id).is_some());
        &self.nodes[..self.nodes.len() - twins.count()]
    }
}
