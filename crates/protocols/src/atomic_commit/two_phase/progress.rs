//! Progress: which participants are blocked, and whether every open transaction can end in the
//! present state of the cluster.

use splitbrain_sim::protocol::{Goal, NodeId};
use splitbrain_sim::world_view::{WorldView, can_talk, is_running};

use crate::atomic_commit::shared::bank::Phase;
use crate::atomic_commit::shared::log::Kind;
use crate::atomic_commit::shared::transaction::Transaction;
use crate::atomic_commit::shared::{Blocked, Observer, present};
use crate::atomic_commit::two_phase::coordinator::Stage;
use crate::atomic_commit::two_phase::{State, TwoPhase};

/// The prepared participants that can't learn the decision in the present state of the cluster.
pub fn blocked(config: &TwoPhase, world: &dyn WorldView<TwoPhase>) -> Vec<Blocked> {
    let mut list = Vec::new();
    for node in config.roles.participant_ids() {
        for part in present(config, world, node).in_doubt() {
            if !can_learn_decision(config, world, node, &part.transaction) {
                list.push(Blocked {
                    node,
                    id: part.transaction.id,
                    phase: part.phase,
                    keys: part.keys(config.roles.index(node)),
                    is_down: world.node(node).state.is_none(),
                });
            }
        }
    }
    list
}

/// Whether a prepared participant can learn the decision now: it reaches the coordinator or, with
/// cooperative termination, a participant that knows the outcome or can still abort.
fn can_learn_decision(
    config: &TwoPhase,
    world: &dyn WorldView<TwoPhase>,
    node: NodeId,
    transaction: &Transaction,
) -> bool {
    if can_talk(world, node, NodeId(transaction.id.coordinator)) {
        return true;
    }

    let others = transaction.members().iter().map(|at| config.roles.participant(at));
    let knows = |other: &NodeId| {
        let phase =
            present(config, world, *other).parts.get(&transaction.id).map(|part| part.phase);
        let may_have_read =
            config.terms.read_only && transaction.only_reads_at(config.roles.index(*other));
        match phase {
            Some(Phase::Committed | Phase::Aborted | Phase::Waiting) => true,
            Some(Phase::Prepared | Phase::Precommitted | Phase::ReadOnly) => false,
            None => !may_have_read,
        }
    };
    let mut reached = others.filter(|other| *other != node && can_talk(world, node, *other));
    config.cooperative && reached.any(|other| knows(&other))
}

/// Returns the status of the liveness goal: reached when no transaction is open, possible when
/// every open transaction can end with the nodes and links that work now, and otherwise impossible.
pub fn goal(config: &TwoPhase, seen: &Observer, world: &dyn WorldView<TwoPhase>) -> Goal {
    if !world.has_asked() {
        return Goal::Idle;
    }

    let (mut open, mut can_end) = (false, true);

    // A participant is open while it waits for a lock or for the decision.
    for node in config.roles.participant_ids() {
        for part in seen.open_parts(config, world, node).iter() {
            can_end &= match part.phase {
                Phase::Waiting => is_running(world, node),
                Phase::Prepared | Phase::Precommitted => {
                    can_learn_decision(config, world, node, &part.transaction)
                }
                Phase::ReadOnly | Phase::Committed | Phase::Aborted => continue,
            };
            open = true;
        }
    }

    // A coordinator is open while it waits for votes or acknowledgements, or would after a restart.
    for node in config.roles.coordinator_ids() {
        match world.node(node).state {
            Some(State::Coordinator(coordinator)) => {
                for transaction in coordinator.open.values() {
                    open = true;
                    can_end &= is_running(world, node);
                    if let Stage::Decided { waits_for, .. } = transaction.stage {
                        let mut unheard = waits_for.iter().map(|at| config.roles.participant(at));
                        can_end &= unheard.all(|other| can_talk(world, node, other));
                    }
                }
            }
            _ => {
                let has_ended = |latest: &Kind| match *latest {
                    Kind::Decision(outcome) => !config.acknowledged(outcome),
                    Kind::Collecting => false,
                    _ => true,
                };
                if !seen.latest_kinds(world, node).iter().all(has_ended) {
                    open = true;
                    can_end = false;
                }
            }
        }
    }

    match (open, can_end) {
        (false, _) => Goal::Reached,
        (true, true) => Goal::Possible,
        (true, false) => Goal::Impossible,
    }
}
