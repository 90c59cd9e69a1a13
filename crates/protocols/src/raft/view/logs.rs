//! The servers' logs as plain data, for the picture of them.

use splitbrain_presentation::topics::logs::{LogEntry, Logs, ServerLog, folded};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::world_view::WorldView;

use crate::raft::{Entries, Entry, Log, Members, Raft, Record, ReplicatedLog, Role, State};
use crate::replicated_log::view as shared;
use crate::view::phrases::Phrases;

/// The logs of all servers at one moment, in the order of the servers. While a server is down, its
/// log is what is on its disk.
pub fn logs(raft: &Raft, world: &dyn WorldView<Raft>, committed: &Entries) -> Logs {
    let all = all_logs(raft, world);
    let longest = all.iter().map(|(_, log)| log.length()).max().unwrap_or(0);
    let compacted = all.iter().map(|(_, log)| log.start().index).min().unwrap_or(0);
    let folded = folded(shared(&all, committed), longest).max(compacted);
    let newest = committed.after(folded);
    let servers = all.iter().map(|(id, log)| server_log(world, *id, log, (folded, &newest)));
    let Members { voters, outgoing, .. } = members(raft, world, &all);
    let groups = [outgoing, voters].into_iter().filter(|group| !group.is_empty());
    Logs {
        servers: servers.collect(),
        committed: committed.length(),
        commands: newest.iter().map(Entry::to_string).collect(),
        groups: groups.map(|group| group.iter().map(|id| raft.node_of(id)).collect()).collect(),
        keeps_terms: true,
    }
}

/// The configuration of the newest leader, or else of the newest log.
pub fn members_in_force(raft: &Raft, world: &dyn WorldView<Raft>) -> Members {
    let all = all_logs(raft, world);
    members(raft, world, &all)
}

/// The configuration of the newest leader, or else that of the newest log.
fn members(raft: &Raft, world: &dyn WorldView<Raft>, all: &[(NodeId, Log)]) -> Members {
    let leader = |id: NodeId| match world.node(id).state {
        Some(State::Server(server)) => {
            matches!(server.role, Role::Leader(_)).then_some(server.term)
        }
        _ => None,
    };
    let newest = all.iter().max_by_key(|(id, log)| (leader(*id), log.end()));
    let members = newest.and_then(|(_, log)| log.members());
    members.map_or(raft.first_members, |(_, members)| members)
}

fn all_logs(raft: &Raft, world: &dyn WorldView<Raft>) -> Vec<(NodeId, Log)> {
    shared::logs::nodes(raft, world).into_iter().map(|id| (id, log(world, id))).collect()
}

fn log(world: &dyn WorldView<Raft>, id: NodeId) -> Log {
    let node = world.node(id);
    match (node.state, node.synced) {
        (Some(State::Server(server)), _) => server.log.clone(),
        (_, Record::Server { log, .. }) => log.clone(),
        _ => Log::default(),
    }
}

/// The number of committed entries that every log begins with.
fn shared(all: &[(NodeId, Log)], committed: &Entries) -> u32 {
    all.iter().map(|(_, log)| log.whole().common(committed)).min().unwrap_or(0)
}

fn server_log(
    world: &dyn WorldView<Raft>,
    id: NodeId,
    log: &Log,
    (folded, committed): (u32, &[Entry]),
) -> ServerLog {
    let node = world.node(id);
    let (disk_term, disk) = match node.synced {
        Record::Server { term, log, .. } => (*term, log.whole().clone()),
        _ => (0, Entries::default()),
    };
    let server = match node.state {
        Some(State::Server(server)) => Some(server),
        _ => None,
    };
    let whole = log.whole();
    let entries = whole.after(folded).into_iter().zip(folded + 1..);
    let entries = entries.map(|(entry, index)| LogEntry {
        term: entry.term,
        command: log.entry_text(index, entry, Phrases::ENGLISH),
        origin: shared::origin(&entry),
        is_on_disk: disk.starts_with(whole.up_to(index)),
        is_committed: committed.get((index - folded - 1) as usize) == Some(&entry),
    });
    ServerLog {
        node: id,
        is_up: server.is_some(),
        is_leader: server.is_some_and(|server| matches!(server.role, Role::Leader(_))),
        term: server.map_or(disk_term, |server| server.term),
        folded: folded.min(log.length()),
        compacted: log.start().index,
        entries: entries.collect(),
        commit_index: server.map(|server| server.commit),
    }
}
