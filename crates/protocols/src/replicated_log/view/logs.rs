//! The servers' logs as plain data, for protocols that keep all of them.

use splitbrain_presentation::topics::logs::{LogEntry, Logs, ServerLog, folded};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::world_view::WorldView;

use crate::replicated_log::ReplicatedLog;

/// A server's log, before it is known which entries are left out. Only the others are put into
/// words, so that a long log costs no more than a short one.
pub struct Row<'a> {
    /// Without its entries.
    pub server: ServerLog,
    pub length: u32,
    /// The number of committed entries that it begins with.
    pub committed: u32,
    /// Makes the entries behind an index.
    pub after: Box<dyn Fn(u32) -> Vec<LogEntry> + 'a>,
}

/// The row of a server that is down and has nothing on disk.
pub fn empty<'a>(node: NodeId) -> Row<'a> {
    let server = ServerLog {
        node,
        is_up: false,
        is_leader: false,
        term: 0,
        folded: 0,
        compacted: 0,
        entries: Vec::new(),
        commit_index: None,
    };
    Row { server, length: 0, committed: 0, after: Box::new(|_| Vec::new()) }
}

/// The nodes that have a row: each server, followed by its twin if it has one.
pub fn nodes<P: ReplicatedLog>(protocol: &P, world: &dyn WorldView<P>) -> Vec<NodeId> {
    let with_twin = |node: NodeId| {
        let twin = world.twins().iter().find(|twin| twin.original == node);
        [node].into_iter().chain(twin.map(|twin| twin.id))
    };
    protocol.server_ids().map(|id| protocol.node_of(id)).flat_map(with_twin).collect()
}

/// Leaves out what all logs begin with, if they are long. The rows are in the order of the servers,
/// `committed` entries are committed, and `commands` has those behind an index.
pub fn logs(rows: Vec<Row>, committed: u32, commands: impl Fn(u32) -> Vec<String>) -> Logs {
    let longest = rows.iter().map(|row| row.length).max().unwrap_or(0);
    let shared = rows.iter().map(|row| row.committed).min().unwrap_or(0);
    let hidden = folded(shared, longest);
    let servers = rows.into_iter().map(|row| ServerLog {
        folded: hidden.min(row.length),
        entries: (row.after)(hidden),
        ..row.server
    });
    let servers: Vec<ServerLog> = servers.collect();
    let groups = vec![servers.iter().map(|server| server.node).collect()];
    Logs { servers, committed, commands: commands(hidden), groups, keeps_terms: false }
}
