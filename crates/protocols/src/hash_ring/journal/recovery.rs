//! When a returning node has caught up, and when every key has reached its replicas (rule 4).

use std::collections::BTreeSet;
use std::ops::Range;

use splitbrain_sim::protocol::NodeId;

use crate::hash_ring::HashRing;
use crate::hash_ring::journal::{Membership, News, World};
use crate::hash_ring::sides::Reach;
use crate::hash_ring::table::Placement;

#[derive(Clone, Default)]
pub(super) struct Recovery {
    /// The nodes that are reachable again, and have not caught up yet.
    returning: BTreeSet<NodeId>,
    /// The index of the entry since which a replica may lack keys.
    incomplete_since: Option<usize>,
}

impl Recovery {
    pub fn expect_transfers(&mut self, entry: usize) {
        self.incomplete_since.get_or_insert(entry);
    }

    pub fn is_incomplete(&self) -> bool {
        self.incomplete_since.is_some()
    }

    /// Notes the nodes that a repair has made reachable, and returns whether there are any.
    pub fn expect_returns(&mut self, old: &[Reach], new: &[Reach]) -> bool {
        self.returning.retain(|id| new[id.index()] == Reach::Reachable);

        // If another side has become the largest, its nodes have returned to nobody.
        let mut both = old.iter().zip(new);
        let is_same_side =
            both.any(|(old, new)| old.is_on_largest_side() && new.is_on_largest_side());

        let known = self.returning.len();
        for (id, (old, new)) in (0..).map(NodeId).zip(old.iter().zip(new)) {
            let was_away = match old {
                Reach::Crashed | Reach::Paused => true,
                Reach::CutOff => is_same_side,
                Reach::Reachable | Reach::Spare => false,
            };
            if was_away && *new == Reach::Reachable {
                self.returning.insert(id);
            }
        }
        self.returning.len() > known
    }

    /// Looks for news in those of `nodes` that have the ring of the largest side.
    pub fn follow(
        &mut self,
        ring: &HashRing,
        world: World<'_>,
        (reach, membership): (&[Reach], &Membership),
        nodes: Range<u16>,
        news: &mut News,
    ) {
        if self.returning.is_empty() && self.incomplete_since.is_none() {
            return;
        }

        let mut common: Option<&Placement> = None;
        for id in nodes.map(NodeId) {
            let Some(state) = world.node(id).state else { continue };
            if common != Some(&state.placing) && !membership.is_that_of(&state.placing) {
                continue;
            }
            common = Some(&state.placing);
            if !self.returning.contains(&id) {
                continue;
            }
            if state.placing.weight(id).is_some() {
                if is_replicated(ring, world, reach, &state.placing, &[id]) {
                    self.returning.remove(&id);
                    news.caught_up.push(id);
                }
            } else if !state.own(ring, id).is_member() {
                self.returning.remove(&id);
            }
        }

        let Some(placing) = common else { return };
        let members = Vec::from_iter(membership.members.iter().map(|member| member.node));
        if self.incomplete_since.is_some() && is_replicated(ring, world, reach, placing, &members) {
            news.replicated_since = self.incomplete_since.take();
        }
    }
}

/// Whether these nodes are reachable and hold their arcs, with the highest version of each key that
/// any reachable node has.
fn is_replicated(
    ring: &HashRing,
    world: World<'_>,
    reach: &[Reach],
    placing: &Placement,
    nodes: &[NodeId],
) -> bool {
    let reachable = |id: NodeId| {
        if reach[id.index()] == Reach::Reachable { world.node(id).state } else { None }
    };
    for &id in nodes {
        if !reachable(id).is_some_and(|it| placing.kept(id).minus(&it.record.held).is_empty()) {
            return false;
        }
    }

    for state in (0..ring.count()).map(NodeId).filter_map(reachable) {
        for write in &state.written {
            for replica in placing.list(ring.key_place(write.key)) {
                let version = reachable(replica).and_then(|it| it.version(write.key));
                if nodes.contains(&replica) && version < Some(write.version) {
                    return false;
                }
            }
        }
    }
    true
}
