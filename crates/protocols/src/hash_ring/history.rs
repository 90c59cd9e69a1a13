//! The order in which nodes joined and left. AnchorHash's placement depends on that order, so all
//! nodes have to agree on it. For the other algorithms the history stays empty.

use std::hash::{Hash, Hasher};

use splitbrain_sim::protocol::NodeId;

use crate::hash_ring::membership::Moved;
use crate::hash_ring::table::{Members, RingMember};
use crate::hash_ring::{Algorithm, HashRing};

/// The joins and leaves since the initial membership, in order. Each item removes its node if it is
/// a member, and adds it otherwise. The list is usually empty, and then adds nothing to a state's
/// hash.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct MembershipHistory(pub Vec<NodeId>);

impl Hash for MembershipHistory {
    fn hash<H: Hasher>(&self, state: &mut H) {
        if !self.0.is_empty() {
            self.0.hash(state);
        }
    }
}

impl MembershipHistory {
    /// Replaces this history with `other` if that is longer, or equally long and greater. All nodes
    /// that have seen both histories thus choose the same one.
    pub(crate) fn or_other(&mut self, other: &MembershipHistory) {
        if (self.0.len(), &*self) < (other.0.len(), other) {
            *self = other.clone();
        }
    }

    /// Returns the shortest history with the same placement. A leave directly followed by the same
    /// node's join cancels out, and so does the reverse.
    fn shortest(&self) -> MembershipHistory {
        let mut past: Vec<NodeId> = Vec::new();
        for node in &self.0 {
            if past.last() == Some(node) {
                past.pop();
            } else {
                past.push(*node);
            }
        }
        MembershipHistory(past)
    }

    /// Whether this history differs from `other` only by nodes in `changed`, each of which joined
    /// or left once. If not, changes were reordered, and AnchorHash may move any key.
    pub(crate) fn goes_on_from(&self, other: &MembershipHistory, changed: &[NodeId]) -> bool {
        let same = self.0.iter().zip(&other.0).take_while(|(a, b)| a == b).count();
        let between = [&self.0[same..], &other.0[same..]].concat();
        let is_once = |node: &NodeId| between.iter().filter(|one| *one == node).count() == 1;
        between.iter().all(|node| changed.contains(node) && is_once(node))
    }
}

impl HashRing {
    pub fn first_members(&self) -> Members {
        (0..self.members).map(|id| default_member(NodeId(id))).collect()
    }

    /// Returns the membership after each change in `past`.
    pub(crate) fn memberships(&self, past: &MembershipHistory) -> Vec<Members> {
        let mut members = self.first_members();
        let mut list = Vec::with_capacity(past.0.len());
        for node in &past.0 {
            toggle(&mut members, *node);
            list.push(members.clone());
        }
        list
    }

    /// Extends `past` so that it ends in `members`, by appending the missing joins and then the
    /// missing leaves. The join of the node `but` is left out. Only AnchorHash extends its history.
    pub(crate) fn past_up_to(
        &self,
        past: &MembershipHistory,
        members: &Members,
        but: Option<NodeId>,
    ) -> MembershipHistory {
        let mut past = past.clone();
        if self.algorithm != Algorithm::Anchor {
            return past;
        }

        let known = self.memberships(&past).pop().unwrap_or_else(|| self.first_members());
        let missing = |from: &Members, of: &Members| -> Vec<NodeId> {
            let of = of.iter().map(|member| member.node);
            of.filter(|node| from.iter().all(|member| member.node != *node)).collect()
        };

        let came = missing(&known, members).into_iter();
        past.0.extend(came.filter(|node| Some(*node) != but));
        past.0.extend(missing(members, &known));
        past
    }

    /// Returns the history from which the placement table for `members` is built: the gossiped
    /// history `told`, extended to end in `members` and then shortened.
    pub(crate) fn past_of_table(
        &self,
        told: &MembershipHistory,
        members: &Members,
    ) -> MembershipHistory {
        self.past_up_to(told, members, None).shortest()
    }
}

/// Returns a member with weight 1 and no moved virtual nodes.
fn default_member(node: NodeId) -> RingMember {
    RingMember { node, weight: 1, moved: Moved::default() }
}

/// Removes `node` from the members if it is one, and adds it otherwise. The last member is never
/// removed.
fn toggle(members: &mut Members, node: NodeId) {
    match members.binary_search_by_key(&node, |member| member.node) {
        Ok(index) if members.len() > 1 => drop(members.remove(index)),
        Ok(_) => {}
        Err(index) => members.insert(index, default_member(node)),
    }
}

#[cfg(test)]
mod tests {
    use splitbrain_sim::params::Params;
    use splitbrain_sim::protocol::Configured;

    use super::*;
    use crate::hash_ring::change::moved_parts;
    use crate::hash_ring::membership::differing;

    fn anchored() -> HashRing {
        let mut params = Params::default();
        for (key, value) in [("n", "3"), ("spare", "1"), ("algo", "anchor"), ("r", "1")] {
            params.set(HashRing::PARAMS, key, value).expect(key);
        }
        HashRing::from_params(&params).expect("well-formed")
    }

    #[test]
    fn of_two_orders_all_choose_the_same() {
        let list = |ids: &[u16]| MembershipHistory(ids.iter().copied().map(NodeId).collect());
        for (one, other, chosen) in
            [(&[][..], &[2][..], &[2][..]), (&[1, 2], &[2, 1], &[2, 1]), (&[3], &[1, 2], &[1, 2])]
        {
            for (mut own, heard) in [(list(one), list(other)), (list(other), list(one))] {
                own.or_other(&heard);
                assert_eq!(own, list(chosen));
            }
        }
    }

    /// A joining node leaves its own join out of the history, because the others know where it
    /// belongs.
    #[test]
    fn a_past_leads_to_the_members() {
        let ring = anchored();
        let members: Members = [0, 2, 3].into_iter().map(|id| default_member(NodeId(id))).collect();
        let past = ring.past_up_to(&MembershipHistory::default(), &members, None);
        assert_eq!(past, MembershipHistory(vec![NodeId(3), NodeId(1)]));
        assert_eq!(ring.memberships(&past).pop(), Some(members.clone()));
        let own = ring.past_up_to(&MembershipHistory::default(), &members, Some(NodeId(3)));
        assert_eq!(own, MembershipHistory(vec![NodeId(1)]));
        assert_eq!(
            ring.past_of_table(&own, &members),
            MembershipHistory(vec![NodeId(1), NodeId(3)])
        );
    }

    mod thorough {
        use super::*;

        /// Every past of four nodes up to four changes: what is left out places nothing elsewhere,
        /// and from any earlier one only keys of the nodes move that came or went.
        #[test]
        fn the_shortest_past_places_as_the_whole_one() {
            let ring = anchored();
            let table = |past: &MembershipHistory| {
                let members = ring.memberships(past).pop().unwrap_or_else(|| ring.first_members());
                ring.place(members, past.clone())
            };
            for number in 0..4_u32.pow(4) {
                let digit = |at: u32| NodeId((number / 4_u32.pow(at) % 4) as u16);
                let past = MembershipHistory((0..4).map(digit).collect());
                let after = table(&past.shortest());
                assert_eq!(moved_parts(&table(&past), &after), [], "{past:?}");
                for length in 0..past.0.len() {
                    let before = table(&MembershipHistory(past.0[..length].to_vec()).shortest());
                    let changed = differing(&before.members, &after.members);
                    let is_its = |(_, _, from, to): &(u32, u32, NodeId, NodeId)| {
                        changed.contains(from) || changed.contains(to)
                    };
                    let goes_on = after.past.goes_on_from(&before.past, &changed);
                    let moved = moved_parts(&before, &after);
                    assert!(!goes_on || moved.iter().all(is_its), "{length} of {past:?}");
                    // The last change alone is no other order; the last member's going is no
                    // change.
                    let is_one = length + 1 == past.0.len() && !changed.is_empty();
                    assert!(goes_on || !is_one, "{length} of {past:?}");
                }
            }
        }
    }
}
