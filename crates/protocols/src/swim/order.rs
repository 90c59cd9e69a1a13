//! The random order in which a node probes the others. It is computed from a salt, because a stored
//! list of members would make every node's state as large as the cluster.

use std::fmt;
use std::hash::{Hash, Hasher};

use splitbrain_sim::fingerprint::Fingerprint;
use splitbrain_sim::protocol::NodeId;

/// Each round of the shuffle moves half of the positions.
const SHUFFLE_ROUNDS: u8 = 16;

/// The one random choice from which a node derives its probe orders and its relays.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Salt(u8);

impl Salt {
    /// The salts to choose from. In a cluster of three there are only two orders, and trying no
    /// more keeps it within the model checker's reach.
    pub(super) fn all(nodes: u16) -> Vec<Salt> {
        (0..=if nodes == 3 { 1 } else { u8::MAX }).map(Salt).collect()
    }

    /// The other nodes in an order that depends on `purpose`, from `position` on.
    pub(super) fn shuffled(
        self,
        (me, nodes): (NodeId, u16),
        purpose: impl Hash,
        position: u16,
    ) -> impl Iterator<Item = NodeId> {
        // Salts come in pairs with opposite orders, so a cluster of three gets both.
        let (key, others) = (hash(&(self.0 / 2, me, purpose)), nodes - 1);
        (position..others).map(move |position| {
            let position = if self.0 % 2 == 1 { others - 1 - position } else { position };
            let index = permuted(key, others, position);
            NodeId(index + u16::from(index >= me.0))
        })
    }
}

impl fmt::Display for Salt {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "salt {}", self.0)
    }
}

/// A node's progress through the members.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Round {
    /// `None` until the node has chosen one.
    pub salt: Option<Salt>,
    number: u32,
    position: u16,
}

impl Round {
    /// Returns the next member; `None` if the node has to choose a salt first.
    pub(crate) fn next_member(&mut self, me: NodeId, nodes: u16) -> Option<NodeId> {
        if self.position == nodes - 1 {
            self.restart(nodes);
        }
        let member = self.salt?.shuffled((me, nodes), self.number, self.position).next();
        self.position += 1;
        member
    }

    /// Begins a round with a new order.
    pub fn restart(&mut self, nodes: u16) {
        // Two salts are too few to last a whole run.
        let salt = if nodes > 3 { self.salt } else { None };
        *self = Round { salt, number: self.number.wrapping_add(1), position: 0 };
    }
}

/// Maps `0..size` onto itself with the swap-or-not shuffle (Hoang, Morris and Rogaway, 2012), which
/// finds one position of a permutation without computing the others.
fn permuted(key: u64, size: u16, position: u16) -> u16 {
    (0..SHUFFLE_ROUNDS).fold(position, |position, round| {
        let pivot = (hash(&(key, round)) % u64::from(size)) as u16;
        let partner = (pivot + size - position) % size;
        if hash(&(key, round, position.max(partner))) % 2 == 1 { partner } else { position }
    })
}

fn hash(value: &impl Hash) -> u64 {
    let mut hash = Fingerprint::default();
    hash.add(value);
    hash.finish()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn order(salt: Salt, nodes: u16, round: u32) -> Vec<u16> {
        salt.shuffled((NodeId(1), nodes), round, 0).map(|node| node.0).collect()
    }

    #[test]
    fn an_order_has_every_other_node_once() {
        for nodes in [3, 4, 5, 8, 33, 1_000] {
            for salt in Salt::all(nodes).into_iter().take(4) {
                let mut order = order(salt, nodes, 7);
                order.sort_unstable();
                assert_eq!(order, Vec::from_iter((0..nodes).filter(|node| *node != 1)));
            }
        }
    }

    #[test]
    fn a_cluster_of_three_can_choose_either_order_in_every_round() {
        for round in 0..20 {
            assert_ne!(order(Salt(0), 3, round), order(Salt(1), 3, round));
        }
    }

    #[test]
    fn all_orders_of_four_members_are_about_equally_frequent() {
        let mut counts = std::collections::BTreeMap::new();
        for round in 0..4_800 {
            *counts.entry(order(Salt(0), 5, round)).or_insert(0) += 1;
        }
        // 200 are expected, with a standard deviation of 14.
        assert_eq!(counts.len(), 24);
        assert!(counts.values().all(|count| (144..=256).contains(count)), "{counts:?}");
    }
}
