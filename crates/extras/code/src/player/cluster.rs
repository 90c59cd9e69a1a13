//! The nodes of a test as a cluster: clients on the left, servers in a circle, services on the
//! right.

use std::collections::BTreeSet;

use splitbrain_base::lang::StaticText;
use splitbrain_maelstrom::{NodeKind, Trace};
use splitbrain_presentation::cluster::roles::{NodeRole, RoleStyle};
use splitbrain_presentation::player::{ClusterInfo, ClusterNode, Hue, MessageKind};
use splitbrain_sim::protocol::NodeId;

use crate::player::verdict;

/// With more pairs than this, the lines between them would hide the messages.
const LINKS_MAX: usize = 120;

pub fn cluster(trace: &Trace, message_kinds: Vec<MessageKind>) -> ClusterInfo {
    let nodes = (0..).zip(&trace.nodes).map(|(id, node)| ClusterNode {
        id: NodeId(id),
        name: node.name.clone(),
        role: role(node.kind).name,
        hue: match node.kind {
            NodeKind::Server => Hue::Blue,
            NodeKind::Client => Hue::Ink,
            NodeKind::Service => Hue::Green,
        },
        is_client: node.kind == NodeKind::Client,
    });
    ClusterInfo {
        nodes: nodes.collect(),
        links: links(trace),
        message_kinds,
        properties: vec![verdict::property(trace)],
        protocol: StaticText::same(trace.options.workload.name()),
        ..ClusterInfo::default()
    }
}

/// Returns the role of a node that reports none.
pub fn role(kind: NodeKind) -> NodeRole {
    match kind {
        NodeKind::Server => NodeRole::new(RoleStyle::Member, "server", "服务器"),
        NodeKind::Client => NodeRole::new(RoleStyle::Client, "client", "客户端"),
        NodeKind::Service => NodeRole::new(RoleStyle::Service, "service", "服务"),
    }
}

/// All pairs of servers in a small cluster, so that each link can be cut by hand, and the other
/// pairs that exchange messages. `c0` has none, because it only starts the test.
fn links(trace: &Trace) -> Vec<(NodeId, NodeId)> {
    let servers = trace.options.node_count;
    let pairs = trace.messages.iter().map(|it| (it.from.min(it.to), it.from.max(it.to)));
    let mut links = BTreeSet::new();
    for pair in pairs.filter(|(a, b)| a != b && *a != servers && *b != servers) {
        links.insert(pair);
    }
    if servers <= 9 {
        links.extend((0..servers).flat_map(|a| (a + 1..servers).map(move |b| (a, b))));
    }
    if links.len() > LINKS_MAX {
        return Vec::new();
    }
    links.iter().map(|(a, b)| (NodeId(*a), NodeId(*b))).collect()
}
