//! Progress: which participants are blocked, and whether every open transaction can end in the
//! present state of the cluster. Participants that stayed up always can; one that was down needs a
//! node that knows the outcome.

use splitbrain_sim::protocol::{Goal, NodeId};
use splitbrain_sim::world_view::{WorldView, can_talk, is_running};

use crate::atomic_commit::shared::bank::Phase;
use crate::atomic_commit::shared::transaction::{Id, Transaction};
use crate::atomic_commit::shared::{Blocked, Observer, present};
use crate::atomic_commit::three_phase::coordinator::{Coordinator, Stage};
use crate::atomic_commit::three_phase::{State, ThreePhase};

/// The participants that are down, or depend on nodes that they can't reach.
pub fn blocked(config: &ThreePhase, world: &dyn WorldView<ThreePhase>) -> Vec<Blocked> {
    let mut list = Vec::new();
    for node in config.roles.participant_ids() {
        for part in present(config, world, node).in_doubt() {
            if !can_end(config, world, node, &part.transaction) {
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

fn can_end(
    config: &ThreePhase,
    world: &dyn WorldView<ThreePhase>,
    node: NodeId,
    transaction: &Transaction,
) -> bool {
    if !is_running(world, node) {
        return false;
    }
    match world.node(node).state {
        Some(State::Participant(participant)) if participant.will_end(transaction.id) => {
            return true;
        }
        _ => {}
    }
    let mut others: Vec<NodeId> =
        transaction.members().iter().map(|at| config.roles.participant(at)).collect();
    others.push(NodeId(transaction.id.coordinator));
    let reached = |other: &&NodeId| can_talk(world, node, **other);
    let knows = |other: &&NodeId| knows(world, **other, transaction.id);
    others.iter().filter(reached).any(|other| knows(&other))
        || others.iter().all(|other| reached(&other))
}

/// Whether the node knows the outcome, or will find it out.
fn knows(world: &dyn WorldView<ThreePhase>, node: NodeId, id: Id) -> bool {
    match world.node(node).state {
        Some(State::Participant(participant)) => {
            let in_doubt = participant.bank.phase(id).is_some_and(Phase::is_in_doubt);
            !in_doubt || participant.will_end(id)
        }
        Some(State::Coordinator(coordinator)) => !recovers(coordinator, id),
        None => false,
    }
}

fn recovers(coordinator: &Coordinator, id: Id) -> bool {
    let stage = coordinator.open.get(&id).map(|open| &open.stage);
    matches!(stage, Some(Stage::Recovering { .. }))
}

/// The liveness goal. It does not wait for coordinators that are down.
pub fn goal(config: &ThreePhase, seen: &Observer, world: &dyn WorldView<ThreePhase>) -> Goal {
    if !world.has_asked() {
        return Goal::Idle;
    }
    let (mut open, mut can) = (false, true);
    for node in config.roles.participant_ids() {
        for part in seen.open_parts(config, world, node).iter() {
            can &= match part.phase {
                Phase::Waiting => is_running(world, node),
                Phase::Prepared | Phase::Precommitted => {
                    can_end(config, world, node, &part.transaction)
                }
                Phase::ReadOnly | Phase::Committed | Phase::Aborted => continue,
            };
            open = true;
        }
    }
    for node in config.roles.coordinator_ids() {
        let Some(State::Coordinator(coordinator)) = world.node(node).state else { continue };
        for one in coordinator.open.values() {
            open = true;
            can &= match one.stage {
                Stage::Collecting(_) | Stage::Precommitting { .. } => is_running(world, node),
                Stage::Recovering { .. } => can_end(config, world, node, &one.transaction),
            };
        }
    }
    match (open, can) {
        (false, _) => Goal::Reached,
        (true, true) => Goal::Possible,
        (true, false) => Goal::Impossible,
    }
}
