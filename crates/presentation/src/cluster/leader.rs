//! Which node leads, when several believe that they do.

use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::world::World;
use splitbrain_sim::world::partition::isolated_nodes;

use crate::protocol_view::ProtocolView;

/// The term in which a running node leads; 0 in a protocol without terms.
pub fn term_led<P: ProtocolView>(protocol: &P, world: &World<P>, id: NodeId) -> Option<u32> {
    let node = Some(world.node(id)).filter(|node| !node.paused)?;
    let role = protocol.node_role(world.original(id), node.state.as_ref()?)?;
    role.style.has_crown().then(|| role.term.map_or(0, |term| term.number))
}

/// The running leader with the highest term. On a tie, one that is not isolated wins.
pub fn leader<P: ProtocolView>(protocol: &P, world: &World<P>) -> Option<NodeId> {
    let rank =
        |id| Some((term_led(protocol, world, id)?, !isolated_nodes(world).contains(&id), id));
    (0..protocol.nodes()).map(NodeId).filter_map(rank).max().map(|(.., id)| id)
}
