//! The steps that an [`ArbitraryBudget`] adds to a protocol's model: twins, lies and bit rot.

use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};

use splitbrain_sim::protocol::{NodeId, Protocol};
use splitbrain_sim::world::World;
use splitbrain_sim::world::action::{Action, ArbitraryBudget};

use crate::budget::ARBITRARY_KEYS;

/// The most nodes, twins included, for which all sides of a twin are tried. Their number doubles
/// with each node.
pub const TWIN_NODES_MAX: u16 = 12;

/// Facts that the searches of one model accumulate for its report: which faults were enabled, and
/// which properties or states were skipped.
#[derive(Debug, Default)]
pub(crate) struct Coverage {
    /// The kinds of arbitrary faults that were enabled in some state, a bit for each of
    /// [`ARBITRARY_KEYS`].
    offered: AtomicU64,
    /// The properties that some state left unchecked, a bit for each.
    skipped: AtomicU64,
    /// Whether some state left the goal unchecked.
    pub has_skipped_goal: AtomicBool,
    /// Whether some state had a running timer.
    pub has_timer: AtomicBool,
    /// The states that a state constraint kept from being expanded.
    pub pruned: AtomicU64,
}

impl Coverage {
    pub fn offer<P: Protocol>(&self, actions: &[Action<P>]) {
        let bit = |action: &Action<P>| match action {
            Action::Twin { .. } => 0b001,
            Action::Lie { .. } => 0b010,
            Action::Rot { .. } => 0b100,
            _ => 0,
        };
        let bits = actions.iter().fold(0, |bits, action| bits | bit(action));
        self.offered.fetch_or(bits, Ordering::Relaxed);
    }

    pub fn unused(&self, budget: ArbitraryBudget) -> Vec<&'static str> {
        let offered = self.offered.load(Ordering::Relaxed);
        let faults = [budget.twins, budget.lies, budget.rots].into_iter().enumerate();
        let unused = faults.filter(|(index, count)| *count > 0 && offered >> index & 1 == 0);
        unused.map(|(index, _)| ARBITRARY_KEYS[index]).collect()
    }

    pub fn skip(&self, property: usize) {
        self.skipped.fetch_or(1 << property, Ordering::Relaxed);
    }

    pub fn has_skipped(&self, property: usize) -> bool {
        self.skipped.load(Ordering::Relaxed) >> property & 1 == 1
    }
}

/// Appends the arbitrary faults that the world's budget still allows.
pub(crate) fn add_actions<P: Protocol>(protocol: &P, world: &World<P>, out: &mut Vec<Action<P>>) {
    let budget = world.arbitrary_budget();
    let has_room = world.byzantine_nodes().len() < budget.byzantine as usize;
    let is_candidate =
        |node: NodeId| world.is_byzantine(node) || (has_room && protocol.may_be_byzantine(node));
    if budget.twins > 0 {
        for node in (0..world.original_count()).map(NodeId).filter(|node| is_candidate(*node)) {
            out.extend(sides(world, node).map(|side| Action::Twin { node, side }));
        }
    }
    if budget.lies > 0 {
        let start = out.len();
        for (envelope, _) in world.in_flight().filter(|(envelope, _)| is_candidate(envelope.from)) {
            for lie in world.lies(protocol, envelope) {
                let action = Action::Lie { envelope: envelope.clone(), lie };
                if !out[start..].contains(&action) {
                    out.push(action);
                }
            }
        }
    }
    if budget.rots > 0 {
        for (node, _) in world.nodes() {
            out.extend(rots(protocol, world, node));
        }
    }
}

/// The enabled requests that one copy of a node has handled and the other has not. A request
/// reaches both at the same instant, so nothing else may come between.
pub(crate) fn overdue_requests<P: Protocol>(
    world: &World<P>,
    enabled: &[Action<P>],
) -> Vec<Action<P>> {
    let of_copy = |copy: NodeId| {
        enabled.iter().filter(move |action| match action {
            Action::Request { node, .. } | Action::Refuse { node, .. } => *node == copy,
            _ => false,
        })
    };
    world.copies_behind_on_requests().flat_map(of_copy).cloned().collect()
}

/// Returns one bit-rot action for each place of the node that can be corrupted.
pub(crate) fn rots<P: Protocol>(
    protocol: &P,
    world: &World<P>,
    node: NodeId,
) -> impl Iterator<Item = Action<P>> + use<P> {
    (0..world.rot_places(protocol, node)).map(move |place| Action::Rot { node, place })
}

/// Returns the sets of nodes that the node's twin may talk to after its next `Twin` action.
fn sides<P: Protocol>(world: &World<P>, node: NodeId) -> impl Iterator<Item = Vec<NodeId>> {
    let twin = world.twin_of(node);
    let all = (0..world.existing_count()).map(NodeId);
    // A new twin equals its original, so a side and its complement make the same runs. An empty
    // side is of use only to a twin that moves later.
    let others: Vec<NodeId> =
        all.filter(|other| world.original(*other) != node).skip(twin.is_none().into()).collect();
    let first =
        u32::from(twin.is_none() && world.arbitrary_budget().twins == 1 && !others.is_empty());
    // The simulator makes a choice at once, so no fault can come before it.
    let end = if world.node(node).choices().is_empty() { 1 << others.len() } else { 0 };
    let subset = move |bits: u32| -> Vec<NodeId> {
        let members = others.iter().enumerate().filter(|(index, _)| bits >> index & 1 == 1);
        members.map(|(_, other)| *other).collect()
    };
    (first..end).map(subset).filter(move |side| twin.is_none_or(|twin| twin.side != *side))
}
