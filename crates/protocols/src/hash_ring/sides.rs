//! The largest side of a partition. Without cut links, all running nodes are on it.

use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::world_view::WorldView;

use crate::hash_ring::HashRing;
use crate::hash_ring::membership::Status;

/// Whether the largest side can reach a node, and if not, why.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Reach {
    Reachable,
    /// On that side, but paused.
    Paused,
    /// Running on another side.
    CutOff,
    Crashed,
    /// Running, but it has never joined, so nobody talks to it.
    Spare,
}

impl Reach {
    pub fn is_on_largest_side(self) -> bool {
        matches!(self, Reach::Reachable | Reach::Paused)
    }
}

/// Returns the reach of each node. The largest side has the most members that take steps. In a tie
/// it is the one with more nodes of the `former` largest side, and then the first.
pub(super) fn reach(
    ring: &HashRing,
    world: &dyn WorldView<HashRing>,
    former: &[NodeId],
) -> Vec<Reach> {
    let (mut reach, mut joined) = (Vec::new(), Vec::new());
    for id in (0..ring.count()).map(NodeId) {
        reach.push(match world.node(id).state {
            None => Reach::Crashed,
            Some(state) if state.own(ring, id).status == Status::Out => Reach::Spare,
            Some(_) => {
                joined.push(id);
                Reach::CutOff
            }
        });
    }

    let is_active = |id: &&NodeId| {
        let node = world.node(**id);
        !node.paused && node.state.is_some_and(|state| state.own(ring, **id).is_member())
    };
    let size = |side: &Vec<NodeId>| {
        let stayed = side.iter().filter(|id| former.binary_search(id).is_ok());
        (side.iter().filter(is_active).count(), stayed.count())
    };
    let largest = sides(world, joined).into_iter().rev().max_by_key(size);

    for id in largest.unwrap_or_default() {
        reach[id.index()] = if world.node(id).paused { Reach::Paused } else { Reach::Reachable };
    }
    reach
}

/// Returns the side of a running node that is cut off from the largest side.
pub(super) fn side_of(
    world: &dyn WorldView<HashRing>,
    reach: &[Reach],
    node: NodeId,
) -> Vec<NodeId> {
    let outside =
        (0..world.node_count()).map(NodeId).filter(|id| reach[id.index()] == Reach::CutOff);
    let own = sides(world, outside.collect()).into_iter().find(|side| side.contains(&node));
    own.unwrap_or_else(|| vec![node])
}

/// Divides nodes into sides, within which gossip gets from each node to every other.
fn sides(world: &dyn WorldView<HashRing>, mut nodes: Vec<NodeId>) -> Vec<Vec<NodeId>> {
    if !world.any_cut(&|_| true) {
        return vec![nodes];
    }

    let mut sides = Vec::new();
    while !nodes.is_empty() {
        let hearers = connected(&nodes, &|from, to| !world.is_cut((from, to)));
        let mut side = connected(&hearers, &|to, from| !world.is_cut((from, to)));
        side.sort_unstable();
        nodes.retain(|id| side.binary_search(id).is_err());
        sides.push(side);
    }
    sides
}

/// Returns the first of `nodes`, followed by those to which links lead from it.
fn connected(nodes: &[NodeId], has_link: &dyn Fn(NodeId, NodeId) -> bool) -> Vec<NodeId> {
    let (mut found, mut rest) = (nodes[..1].to_vec(), nodes[1..].to_vec());
    let mut next = 0;
    while let Some(&from) = found.get(next) {
        found.extend(rest.extract_if(.., |to| has_link(from, *to)));
        next += 1;
    }
    found
}
