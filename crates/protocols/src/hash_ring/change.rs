//! The keys that one membership change moves, computed once and shared by the observer and the
//! views.

use std::cell::OnceCell;

use splitbrain_sim::protocol::NodeId;

use crate::hash_ring::HashRing;
use crate::hash_ring::arcs::ArcSet;
use crate::hash_ring::table::{Members, Placement, SLOTS, slot_ends, slot_of};

/// The difference between two placements: which keys move from which node to which.
pub struct Change {
    pub before: Placement,
    pub after: Placement,
    /// The number of keys that move, for each pair of an old and a new owner.
    pub flows: Vec<(NodeId, NodeId, u64)>,
    by_modulo: OnceCell<u64>,
    gains: OnceCell<Vec<(NodeId, ArcSet)>>,
}

impl Change {
    pub fn of(ring: &HashRing, before: &Placement, after: &Placement) -> Change {
        let (before, after) = (before.clone(), after.clone());
        let flows = flows(ring, &before, &after);
        Change { before, after, flows, by_modulo: OnceCell::new(), gains: OnceCell::new() }
    }

    /// The nodes that have taken over arcs, each with those arcs.
    pub(super) fn gains(&self) -> &[(NodeId, ArcSet)] {
        self.gains.get_or_init(|| {
            let mut gains = Vec::new();
            for node in self.after.members.iter().map(|member| member.node) {
                let gained = self.after.owned(node).minus(self.before.owned(node));
                if !gained.is_empty() {
                    gains.push((node, gained));
                }
            }
            gains
        })
    }

    /// Returns the number of keys that change their owner.
    pub fn moved(&self) -> u64 {
        self.flows.iter().map(|(_, _, keys)| keys).sum()
    }

    /// Whether the same membership change would move a key at `place` under `h(x) mod n`.
    pub(super) fn moves_by_modulo(&self, place: u32) -> bool {
        let slot = slot_of(place);
        by_modulo(&self.before.members, slot) != by_modulo(&self.after.members, slot)
    }

    /// Returns how many keys the same membership change would move under `h(x) mod n`, computed as
    /// in a run with that algorithm.
    pub fn moved_by_modulo(&self, ring: &HashRing) -> u64 {
        *self.by_modulo.get_or_init(|| {
            let moved = (0..SLOTS).map(slot_ends).filter(|(low, _)| self.moves_by_modulo(*low));
            moved.map(|(low, high)| u64::from(ring.keys_between(low, high))).sum()
        })
    }
}

/// Returns the owner of a slot under modulo hashing, or `None` without members.
fn by_modulo(members: &Members, slot: u32) -> Option<NodeId> {
    Some(members[(slot as usize).checked_rem(members.len())?].node)
}

/// Returns the arcs whose owner differs between two placements, each as its first position, last
/// position, old owner and new owner.
pub(crate) fn moved_parts(
    before: &Placement,
    after: &Placement,
) -> Vec<(u32, u32, NodeId, NodeId)> {
    let mut parts = Vec::new();
    let (mut low, mut i, mut j) = (0_u32, 0, 0);
    while let (Some((old_end, from)), Some((new_end, to))) = (before.part(i), after.part(j)) {
        // The next part ends where a segment of either placement does.
        let end = old_end.min(new_end);
        if from != to {
            parts.push((low, end, from, to));
        }
        i += usize::from(old_end == end);
        j += usize::from(new_end == end);
        low = end.saturating_add(1);
    }
    parts
}

/// Counts the keys that move between two placements, for each pair of an old and a new owner.
fn flows(ring: &HashRing, before: &Placement, after: &Placement) -> Vec<(NodeId, NodeId, u64)> {
    let parts = moved_parts(before, after).into_iter();
    let mut moved: Vec<(NodeId, NodeId, u64)> = parts
        .map(|(low, high, from, to)| (from, to, ring.keys_between(low, high).into()))
        .filter(|(_, _, keys)| *keys > 0)
        .collect();
    moved.sort_unstable_by_key(|(from, to, _)| (*from, *to));

    let mut flows: Vec<(NodeId, NodeId, u64)> = Vec::new();
    for (from, to, keys) in moved {
        match flows.last_mut() {
            Some(last) if (last.0, last.1) == (from, to) => last.2 += keys,
            _ => flows.push((from, to, keys)),
        }
    }
    flows
}
