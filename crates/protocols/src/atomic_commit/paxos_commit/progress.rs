//! Progress: which participants are blocked, and whether every open transaction can end in the
//! present state of the cluster, by a node that knows the outcome or by an acceptor that reaches a
//! quorum.

use splitbrain_sim::protocol::{Goal, NodeId};
use splitbrain_sim::world_view::{WorldView, can_talk, is_running};

use crate::atomic_commit::paxos_commit::{PaxosCommit, State};
use crate::atomic_commit::shared::bank::Phase;
use crate::atomic_commit::shared::transaction::Id;
use crate::atomic_commit::shared::{Blocked, Observer, present};

/// The participants that are down, or that no acceptor can help.
pub fn blocked(config: &PaxosCommit, world: &dyn WorldView<PaxosCommit>) -> Vec<Blocked> {
    let mut list = Vec::new();
    for node in config.roles.participant_ids() {
        for part in present(config, world, node).in_doubt() {
            if !can_end(config, world, node, part.transaction.id) {
                let keys = part.keys(config.roles.index(node));
                let is_down = world.node(node).state.is_none();
                list.push(Blocked {
                    node,
                    id: part.transaction.id,
                    phase: part.phase,
                    keys,
                    is_down,
                });
            }
        }
    }
    list
}

fn can_end(config: &PaxosCommit, world: &dyn WorldView<PaxosCommit>, node: NodeId, id: Id) -> bool {
    let can_help = |acceptor: &NodeId| {
        can_talk(world, node, *acceptor)
            && (knows(world, *acceptor, id) || can_lead(config, world, *acceptor, id))
    };
    is_running(world, node) && config.acceptor_ids(id).any(|acceptor| can_help(&acceptor))
}

fn knows(world: &dyn WorldView<PaxosCommit>, node: NodeId, id: Id) -> bool {
    match world.node(node).state {
        Some(State::Acceptor(acceptor)) => acceptor.outcome(id).is_some(),
        Some(State::Participant(_)) | None => false,
    }
}

fn can_lead(
    config: &PaxosCommit,
    world: &dyn WorldView<PaxosCommit>,
    leader: NodeId,
    id: Id,
) -> bool {
    let reaches = |other: &NodeId| *other == leader || can_talk(world, leader, *other);
    let reached = config.acceptor_ids(id).filter(reaches).count();
    is_running(world, leader) && reached >= usize::from(config.quorum())
}

/// The liveness goal. It does not wait for coordinators that are down.
pub fn goal(config: &PaxosCommit, seen: &Observer, world: &dyn WorldView<PaxosCommit>) -> Goal {
    if !world.has_asked() {
        return Goal::Idle;
    }
    let (mut open, mut can) = (false, true);
    for node in config.roles.participant_ids() {
        for part in seen.open_parts(config, world, node).iter() {
            can &= match part.phase {
                Phase::Waiting => is_running(world, node),
                Phase::Prepared | Phase::Precommitted => {
                    can_end(config, world, node, part.transaction.id)
                }
                Phase::ReadOnly | Phase::Committed | Phase::Aborted => continue,
            };
            open = true;
        }
    }
    for node in config.roles.coordinator_ids() {
        let Some(State::Acceptor(acceptor)) = world.node(node).state else { continue };
        for id in acceptor.owed() {
            open = true;
            can &= can_lead(config, world, node, id);
        }
    }
    match (open, can) {
        (false, _) => Goal::Reached,
        (true, true) => Goal::Possible,
        (true, false) => Goal::Impossible,
    }
}
