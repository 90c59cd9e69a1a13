//! The observer judges what clients were told, and whether they can be told anything.

use std::fmt;

use splitbrain_judge::clients::{IllegalResponse, WatchedClients};
use splitbrain_sim::protocol::{Goal, NodeId, Observation};
use splitbrain_sim::world_view::{WorldView, can_talk};

use crate::register::{QuorumRegister, State};
use crate::register_clients::{broken_answer, judge_answer};

/// An answer that breaks a promise.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Finding(pub IllegalResponse);

impl From<IllegalResponse> for Finding {
    fn from(broken: IllegalResponse) -> Finding {
        Finding(broken)
    }
}

impl fmt::Display for Finding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&broken_answer(self.0))
    }
}

pub fn observe(
    register: &QuorumRegister,
    seen: &mut WatchedClients,
    world: &dyn WorldView<QuorumRegister>,
    found: &mut Vec<Observation<Finding>>,
) {
    let changed = world.changed();
    for node in register.client_ids().filter(|node| changed.contains(&node.0)) {
        let session = match world.node(node).state {
            Some(State::Client(client)) => Some(&client.workload.session),
            _ => None,
        };
        judge_answer(seen, node, session, found);
    }
}

/// An operation can end if its client reaches enough replicas for both phases.
pub fn goal(
    register: &QuorumRegister,
    seen: &WatchedClients,
    world: &dyn WorldView<QuorumRegister>,
) -> Goal {
    if !world.has_asked() {
        return Goal::Idle;
    }
    if !seen.is_waiting() {
        return Goal::Reached;
    }
    let needed = register.read_size().max(register.write_size());
    let waits = |node: &NodeId| match world.node(*node).state {
        Some(State::Client(client)) => {
            client.workload.session.open.is_some() && !world.node(*node).paused
        }
        _ => false,
    };
    let can_end = |client: NodeId| {
        let reached = register.replica_ids().filter(|replica| can_talk(world, client, *replica));
        reached.count() >= needed
    };
    match register.client_ids().filter(waits).any(can_end) {
        true => Goal::Possible,
        false => Goal::Impossible,
    }
}
