//! The links of a cluster whose nodes are all alike.

use splitbrain_sim::protocol::NodeId;

/// The lines between all pairs are drawn up to so many nodes.
const ALL_PAIRS_MAX: u16 = 12;

pub fn pairs(count: u16) -> Vec<(NodeId, NodeId)> {
    if count > ALL_PAIRS_MAX {
        return Vec::new();
    }
    let pair = |a: u16| (a + 1..count).map(move |b| (NodeId(a), NodeId(b)));
    (0..count).flat_map(pair).collect()
}
