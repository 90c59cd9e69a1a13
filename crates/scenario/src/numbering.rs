//! The numbers by which faults name nodes. Twins come after the protocol's nodes, so their numbers
//! change with the size of the cluster and with the other twins.

use splitbrain_sim::fault::{TimedFault, twinned_nodes};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::world::byzantine::twin_name;

use crate::fault_table::FaultParts;
use crate::fault_table::field::Value;
use crate::validate::put_side_in_order;

/// The nodes of a cluster, followed by their twins.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Numbering {
    /// The number of nodes without twins.
    pub nodes: usize,
    /// The original of each twin.
    pub twinned: Vec<NodeId>,
}

impl Numbering {
    /// The numbering of a cluster of `nodes` nodes under these faults.
    pub fn new(nodes: usize, faults: &[TimedFault]) -> Numbering {
        Numbering { nodes, twinned: twinned_nodes(faults, nodes) }
    }

    /// The number of nodes and twins.
    pub fn count(&self) -> usize {
        self.nodes + self.twinned.len()
    }

    /// Appends the names of the twins to those of the nodes.
    pub(crate) fn with_twin_names(&self, mut names: Vec<String>) -> Vec<String> {
        let originals = self.twinned.iter().filter_map(|node| names.get(node.index()));
        let twins: Vec<String> = originals.map(|name| twin_name(name)).collect();
        names.extend(twins);
        names
    }

    /// The number that the same node or twin has in `other`, if it exists there.
    pub(crate) fn node_in(&self, other: &Numbering, node: NodeId) -> Option<NodeId> {
        let Some(nth) = node.index().checked_sub(self.nodes) else {
            return (node.index() < other.nodes).then_some(node);
        };
        let original = self.twinned.get(nth)?;
        let nth = other.twinned.iter().position(|node| node == original)?;
        Some(NodeId((other.nodes + nth) as u16))
    }

    /// The same fault in the numbers of `other`; `None` if its target does not exist there. The
    /// side of a partition or a twin keeps the nodes that do.
    pub fn fault_in(&self, other: &Numbering, timed: &TimedFault) -> Option<TimedFault> {
        let parts = FaultParts::of(&timed.fault);
        let mut numbers = Vec::new();
        for (field, number) in parts.values() {
            let node = || self.node_in(other, NodeId(number as u16)).map(|it| i128::from(it.0));
            match field.value {
                Value::Node | Value::From | Value::To => numbers.push(node()?),
                Value::Nodes => numbers.extend(node()),
                _ => numbers.push(number),
            }
        }
        let mut fault = parts.spec.build(&numbers);
        put_side_in_order(&mut fault);
        Some(TimedFault { at: timed.at, fault })
    }
}
