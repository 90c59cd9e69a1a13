//! One side of a comparison as a row: its leaders, how long its clients waited, and the cost of an
//! operation without faults.

pub mod price;
pub mod summary;

use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::comparison::side_row::price::Prices;
use crate::events::lanes::{ClientOperation, Lanes, OperationEnd};
use crate::player::{Band, BandKind, Player};
use crate::topics::replication_scheme::ReplicationScheme;

/// An operation is late if it takes at least this much longer than in a run without faults.
const LATE_US: u64 = 25_000;

#[derive(Clone, Debug, PartialEq)]
pub struct SideRow {
    pub manner: Option<ReplicationScheme>,
    pub clients: Vec<NodeId>,
    pub servers: Vec<NodeId>,
    /// The periods in which servers believed that they led. Empty for a leaderless protocol.
    pub in_charge: Vec<InCharge>,
    /// When nodes were cut off, paused or down.
    pub bands: Vec<Band>,
    /// The costs of operations without faults; `None` if the protocol does not respond even then.
    pub prices: Option<Prices>,
}

/// A time in which a server believed that it leads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct InCharge {
    pub node: NodeId,
    pub from: Time,
    /// The end of the period; `None` if the server still believes that it leads.
    pub to: Option<Time>,
}

impl SideRow {
    /// The row of a run as far as it is simulated.
    pub fn new(player: &dyn Player, prices: Option<Prices>) -> SideRow {
        let lanes = player.clients().lanes();
        let clients = alike(player, lanes.operations.iter().map(|operation| operation.client));
        // Servers come right behind the clients, also if they never hold anything.
        let first_server = clients.last().map(|client| NodeId(client.0 + 1));
        let servers = alike(player, lanes.held.iter().map(|span| span.node).chain(first_server));
        let servers = servers.into_iter().filter(|node| !clients.contains(node)).collect();
        let whole = player.window(Time::ZERO, player.progress().simulated, 0);
        let is_fault = |band: &Band| {
            matches!(band.kind, BandKind::CutOff | BandKind::Paused | BandKind::Crashed)
        };
        SideRow {
            manner: player.clients().replication_scheme(),
            clients,
            servers,
            in_charge: in_charge(lanes),
            bands: whole.bands.into_iter().filter(is_fault).collect(),
            prices,
        }
    }

    /// The times in which a server was neither down nor paused.
    pub fn running(&self, node: NodeId) -> Vec<(Time, Option<Time>)> {
        let stops = |band: &&Band| band.node == node && band.kind != BandKind::CutOff;
        let mut times = Vec::new();
        let mut since = Some(Time::ZERO);
        for band in self.bands.iter().filter(stops) {
            times.extend(since.map(|since| (since, Some(band.from))));
            since = band.to;
        }
        times.extend(since.map(|since| (since, None)));
        times
    }

    /// Whether an operation, up to its end or `now`, has taken markedly longer than without faults.
    pub fn is_late(&self, operation: &ClientOperation, now: Time) -> bool {
        let price = self.prices.map(|prices| prices.of(operation.access.action));
        price.is_some_and(|price| taken_us(operation, now) >= price.took_us + LATE_US)
    }

    /// The longest time that the client waited for an answer until `now`, in µs.
    pub fn longest_us(&self, lanes: &Lanes, client: NodeId, now: Time) -> u64 {
        let own = lanes.operations.iter().filter(|operation| operation.client == client);
        let begun = own.filter(|operation| operation.asked.time <= now);
        begun.map(|operation| taken_us(operation, now)).max().unwrap_or_default()
    }
}

/// How long an operation took until it ended, or until `now`.
pub fn taken_us(operation: &ClientOperation, now: Time) -> u64 {
    end_of(operation).unwrap_or(now).min(now).since(operation.asked.time)
}

/// When a client stopped waiting for an operation.
pub fn end_of(operation: &ClientOperation) -> Option<Time> {
    match operation.end {
        OperationEnd::Open => None,
        OperationEnd::Answered(at) | OperationEnd::Abandoned(at) | OperationEnd::Failed(at) => {
            Some(at.time)
        }
    }
}

/// All nodes with the role of one of these.
fn alike(player: &dyn Player, nodes: impl Iterator<Item = NodeId>) -> Vec<NodeId> {
    let all = &player.cluster().nodes;
    let mut roles = Vec::new();
    for role in nodes.filter_map(|node| all.get(node.index())).map(|node| node.role) {
        if !roles.contains(&role) {
            roles.push(role);
        }
    }
    all.iter().filter(|node| roles.contains(&node.role)).map(|node| node.id).collect()
}

/// The periods in which nodes believed that they led. A lease that is renewed in time is one
/// period.
fn in_charge(lanes: &Lanes) -> Vec<InCharge> {
    let mut list: Vec<InCharge> = Vec::new();
    for span in lanes.held.iter().filter(|span| span.holding.is_belief) {
        let node = span.node;
        let from = span.from.time;
        let to = span.end();
        let before = list.iter_mut().rfind(|before| before.node == node);
        match before.filter(|before| before.to.is_none_or(|end| end >= from)) {
            Some(before) => before.to = to,
            None => list.push(InCharge { node, from, to }),
        }
    }
    list
}
