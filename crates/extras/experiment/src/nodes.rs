//! The nodes of one setting. A parameter such as `clients` or `n` renumbers them, so a node is
//! identified by its role and its position among the nodes of that role: the second server.

use std::collections::BTreeMap;

use splitbrain_presentation::cluster::roles::RoleStyle;
use splitbrain_presentation::player::{ClusterInfo, ClusterNode};
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_presentation::topics::durability::Redundancy;
use splitbrain_scenario::link::syntax::print_request;
use splitbrain_scenario::scenario::TimedRequest;
use splitbrain_scenario::validate::put_side_in_order;
use splitbrain_sim::fault::{TimedFault, twinned_nodes};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::scheduler::{Simulation, SimulationConfig};
use splitbrain_sim::world::network::Network;

use crate::error::{ExperimentError, quoted};
use crate::roles;

/// Returns the nodes that random faults hit: all but clients. Services such as a monitor stand for
/// something that is itself replicated, and are spared if there are other servers.
pub(crate) fn servers<P: ProtocolView>(
    setup: &SimulationConfig<P>,
    cluster: &ClusterInfo,
) -> Vec<NodeId> {
    let (protocol, start) = (&setup.protocol, Simulation::new(setup));
    let style = |node: &ClusterNode| {
        let state = start.world().node(node.id).state.as_ref();
        let role = state.and_then(|state| protocol.node_role(node.id, state));
        let style = role.map_or(RoleStyle::Member, |role| role.style);
        if node.is_client { RoleStyle::Client } else { style }
    };
    let others = cluster.nodes.iter().map(|node| (node.id, style(node)));
    let mut others: Vec<_> = others.filter(|(_, style)| !style.is_client()).collect();
    if others.iter().any(|(_, style)| *style != RoleStyle::Service) {
        others.retain(|(_, style)| *style != RoleStyle::Service);
    }
    others.into_iter().map(|(id, _)| id).collect()
}

/// Returns the shape of the stripe, if the servers store one. A repair reads k shards.
pub(crate) fn redundancy<P: ProtocolView>(setup: &SimulationConfig<P>) -> Option<Redundancy> {
    let view = Some(setup.protocol.stripe_view()).filter(|view| view.has_stripe())?;
    let stripe = view.stripe(Simulation::new(setup).world(), &[])?;
    let k = stripe.costs.first()?.repair_reads;
    Some(Redundancy { k, m: (stripe.shards.len() as u32).checked_sub(k)? })
}

/// Returns the role of each node, and how many nodes before it have the same one.
pub(crate) fn ranks(cluster: &ClusterInfo) -> Vec<(&'static str, u16)> {
    let mut counts: BTreeMap<&str, u16> = BTreeMap::new();
    let ranks = cluster.nodes.iter().map(|node| {
        let count = counts.entry(node.role.en).or_default();
        *count += 1;
        (node.role.en, *count - 1)
    });
    ranks.collect()
}

/// Translates the numbers of nodes from one cluster to another.
pub(crate) struct Renumbering<'a> {
    from: &'a ClusterInfo,
    /// By old number; `None` for a node that the new cluster lacks.
    new: Vec<Option<NodeId>>,
}

impl<'a> Renumbering<'a> {
    pub fn new(from: &'a ClusterInfo, to: &ClusterInfo) -> Renumbering<'a> {
        let ids = to.nodes.iter().map(|node| node.id);
        let by_rank: BTreeMap<(&str, u16), NodeId> = ranks(to).into_iter().zip(ids).collect();
        let new = from.nodes.iter().zip(ranks(from)).map(|(node, rank)| {
            if by_rank.contains_key(&(rank.0, 0)) {
                return by_rank.get(&rank).copied();
            }
            // A variant of the protocol may call the role something else.
            to.nodes.iter().find(|other| other.name == node.name).map(|other| other.id)
        });
        Renumbering { from, new: new.collect() }
    }

    /// Also translates the twins that these faults create. They follow the `count` new nodes.
    pub fn with_twins(mut self, faults: &[TimedFault], count: usize) -> Renumbering<'a> {
        let twins = twinned_nodes(faults, self.new.len()).len();
        self.new.extend((count..count + twins).map(|id| Some(NodeId(id as u16))));
        self
    }

    fn get(&self, node: NodeId) -> Option<NodeId> {
        *self.new.get(node.index())?
    }

    /// Leaving out the fault or the request would compare settings under different conditions.
    fn needed(&self, node: NodeId, item: impl Fn() -> String) -> Result<NodeId, ExperimentError> {
        self.get(node).ok_or_else(|| {
            let name = self.from.nodes.get(node.index()).map_or("?", |node| &node.name);
            let item = quoted(&item());
            ExperimentError::new(
                "vary",
                format!(
                    "there is no {name}, which {item} names; use a node that every setting has"
                ),
                format!("没有节点 {name}，但 {item} 用到了它；请改用每种配置都有的节点"),
            )
        })
    }

    pub fn request(&self, request: &TimedRequest) -> Result<TimedRequest, ExperimentError> {
        let node = self.needed(request.node, || format!("q={}", print_request(request)))?;
        Ok(TimedRequest { node, ..request.clone() })
    }

    pub fn fault(&self, timed: &TimedFault) -> Result<TimedFault, ExperimentError> {
        let mut fault = roles::map_nodes(&timed.fault, |node| match self.new.get(node.index()) {
            Some(_) => self.needed(node, || format!("f={}", roles::print(timed))),
            // A role is the same in every cluster.
            None => Ok(node),
        })?;
        put_side_in_order(&mut fault);
        Ok(TimedFault { at: timed.at, fault })
    }

    /// Overrides for links to absent nodes are left out, because no message would use them.
    pub fn network(&self, network: &Network) -> Network {
        let mut renumbered = Network { default: network.default, ..Network::default() };
        for ((from, to), config) in &network.links {
            if let (Some(from), Some(to)) = (self.get(*from), self.get(*to)) {
                renumbered.links.insert((from, to), *config);
            }
        }
        renumbered
    }
}
