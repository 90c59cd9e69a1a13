//! The observer judges what clients were told, and whether the servers keep what they owe them.

use std::fmt;
use std::mem::replace;

use splitbrain_judge::clients::{IllegalResponse, WatchedClients};
use splitbrain_judge::operation::Value;
use splitbrain_sim::protocol::{Goal, NodeId, Observation, Property};
use splitbrain_sim::world_view::{ObservedNode, WorldView, can_talk};

use crate::chain::{ChainReplication, Master, Record, Server, ServerId, State};
use crate::evidence::Reported;
use crate::incremental::Incremental;
use crate::register_clients::log::{Acknowledged, Entry};
use crate::register_clients::{broken_answer, judge_answer, key_name, value_text};

/// A server has the beginning of what the server before it has.
pub const PROPAGATION: Property = Property::safety("Propagation");
/// Every server of the chain has every write that a client was told is written.
pub const DURABLE: Property = Property::safety("Durable");

/// What the observer remembers.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Seen {
    pub clients: WatchedClients,
    acknowledged: Acknowledged,
    /// The servers that have something else than the server before them.
    apart: Vec<ServerId>,
    /// The members of the chain, each with the length of its history.
    judged: Incremental<Vec<(ServerId, usize)>>,
    pub(crate) evidence: Reported,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Finding {
    Answer(IllegalResponse),
    Lost { key: u8, value: Value, server: ServerId },
    Apart { server: ServerId, predecessor: ServerId },
}

impl From<IllegalResponse> for Finding {
    fn from(broken: IllegalResponse) -> Finding {
        Finding::Answer(broken)
    }
}

impl fmt::Display for Finding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Finding::Answer(broken) => f.write_str(&broken_answer(*broken)),
            Finding::Lost { key, value, server } => {
                let (key, value) = (key_name(*key), value_text(*value));
                write!(f, "{key} = {value} was acknowledged, but {server} lacks it")
            }
            Finding::Apart { server, predecessor } => {
                write!(f, "Histories diverged: {server}’s is not a prefix of {predecessor}’s")
            }
        }
    }
}

impl Seen {
    pub fn observe(
        &mut self,
        protocol: &ChainReplication,
        world: &dyn WorldView<ChainReplication>,
        found: &mut Vec<Observation<Finding>>,
    ) {
        self.evidence.0.begin(world);
        let (changed, mut new) = (world.changed(), None);

        for node in protocol.client_ids().filter(|node| changed.contains(&node.0)) {
            let workload = match world.node(node).state {
                Some(State::Client(client)) => Some(&client.workload),
                _ => None,
            };
            judge_answer(&mut self.clients, node, workload.map(|it| &it.session), found);
            new = self.acknowledged.look(node, workload);
        }
        let members = members(protocol, world);

        if new.is_some() {
            self.evidence.0.report(&DURABLE);
        }
        if members.iter().skip(1).any(|(_, server)| !server.history.is_empty()) {
            self.evidence.0.report(&PROPAGATION);
        }

        let lengths = members.iter().map(|(id, server)| (*id, server.history.len())).collect();
        let judged = self.judged.update(world).map(|(judged, _)| replace(judged, lengths));
        // A history only grows while its server stays a member.
        let judged = judged.filter(|judged| {
            let has_grown = |((known, length), (id, server)): (&(_, _), &(_, &Server))| {
                known == id && *length <= server.history.len()
            };
            judged.len() == members.len() && judged.iter().zip(&members).all(has_grown)
        });

        for (id, server) in &members {
            let lost = match judged {
                Some(_) => self.acknowledged.lost_if_new(new, &server.history),
                None => self.acknowledged.newly_lost(&server.history),
            };
            for Entry { key, value, .. } in lost {
                let finding = Finding::Lost { key, value, server: *id };
                found.push(Observation::violation(finding, DURABLE));
            }
        }
        self.compare_neighbours(&members, &judged.unwrap_or_default(), found);
    }

    /// `judged` has the length of each member's history at the last comparison, or is empty.
    fn compare_neighbours(
        &mut self,
        members: &[(ServerId, &Server)],
        judged: &[(ServerId, usize)],
        found: &mut Vec<Observation<Finding>>,
    ) {
        let mut apart = Vec::new();
        for place in 1..members.len() {
            let ((predecessor, before), (id, server)) = (members[place - 1], members[place]);
            let agreed = if self.apart.contains(&id) { None } else { judged.get(place) };
            let agreed = agreed.map_or(0, |(_, length)| *length);
            if !before.history.range(agreed..server.history.len()).eq(server.history.after(agreed))
            {
                apart.push((predecessor, id));
            }
        }
        for (predecessor, server) in apart.iter().copied() {
            if !self.apart.contains(&server) {
                let finding = Finding::Apart { server, predecessor };
                found.push(Observation::violation(finding, PROPAGATION));
            }
        }
        self.apart = apart.into_iter().map(|(_, server)| server).collect();
    }
}

/// The servers of the chain that are up and have everything, in its order.
fn members<'a>(
    protocol: &ChainReplication,
    world: &'a dyn WorldView<ChainReplication>,
) -> Vec<(ServerId, &'a Server)> {
    let member = |id: ServerId| match world.node(protocol.node_of(id)).state {
        Some(State::Server(server)) if server.is_ready => Some((id, server)),
        _ => None,
    };
    // The servers owe their clients the same while the master is down.
    match world.node(protocol.master()) {
        ObservedNode { state: Some(State::Master(Master { chain, .. })), .. }
        | ObservedNode { synced: Record::Master { chain, .. }, .. } => {
            chain.servers().filter_map(member).collect()
        }
        _ => protocol.server_ids().filter_map(member).collect(),
    }
}

/// An operation can end if its client, the master and all servers that the master hears reach each
/// other, and one of those has everything.
pub fn goal(
    protocol: &ChainReplication,
    seen: &Seen,
    world: &dyn WorldView<ChainReplication>,
) -> Goal {
    if !world.has_asked() {
        return Goal::Idle;
    }
    if !seen.clients.is_waiting() {
        return Goal::Reached;
    }
    let master = protocol.master();
    let servers = protocol.server_ids().map(|id| protocol.node_of(id));
    let heard: Vec<NodeId> = servers.filter(|node| can_talk(world, master, *node)).collect();
    let members = members(protocol, world);
    let has_everything = members.iter().any(|(id, _)| heard.contains(&protocol.node_of(*id)));
    let reach_each_other =
        heard.iter().all(|a| heard.iter().all(|b| a == b || can_talk(world, *a, *b)));
    let waits = |node: &NodeId| match world.node(*node).state {
        Some(State::Client(client)) => client.workload.session.open.is_some(),
        _ => false,
    };
    let can_end = |client: NodeId| {
        can_talk(world, client, master) && heard.iter().all(|node| can_talk(world, client, *node))
    };
    let is_possible = has_everything && reach_each_other;
    match is_possible && protocol.client_ids().filter(waits).any(can_end) {
        true => Goal::Possible,
        false => Goal::Impossible,
    }
}
