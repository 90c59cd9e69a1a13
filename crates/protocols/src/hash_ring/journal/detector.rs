//! What the nodes' failure detectors conclude between them (rule 3).

use std::collections::{BTreeMap, BTreeSet};

use splitbrain_sim::protocol::NodeId;

use crate::hash_ring::HashRing;
use crate::hash_ring::journal::{News, World};
use crate::hash_ring::membership::{Delta, Status};
use crate::hash_ring::sides::{Reach, side_of};

/// The first time that a node is declared down on one side, in one of its incarnations.
#[derive(Clone, PartialEq)]
pub(in crate::hash_ring) struct Declaration {
    pub node: NodeId,
    /// The members of the side that declares it. Empty if that is the largest side.
    pub outsiders: Vec<NodeId>,
}

/// A node with one of its incarnations.
type Incarnation = (NodeId, u32);

#[derive(Clone, Default)]
pub(super) struct Detector {
    /// The nodes that have each incarnation as down, on any side.
    accusers: BTreeMap<Incarnation, BTreeSet<NodeId>>,
    /// Who has been declared down on the largest side, and who is suspected there.
    declared: BTreeSet<Incarnation>,
    suspected: BTreeSet<NodeId>,
    /// The nodes whose suspicion has been withdrawn since the latest fault. On a lossy network that
    /// happens again and again, and is news only once.
    cleared: BTreeSet<NodeId>,
    /// Whether a reachable node is declared down, and the largest side may yet come to believe it.
    has_alarm: bool,
}

impl Detector {
    pub fn has_alarm(&self) -> bool {
        self.has_alarm
    }

    pub fn forget_cleared(&mut self) {
        self.cleared.clear();
    }

    /// Another side has become the largest, with the view `pooled`. What the former side has
    /// suspected is not withdrawn, and what the new one has declared is no news.
    pub fn change_sides(&mut self, pooled: &Delta) {
        let down = pooled.iter().filter(|(_, entry)| entry.status == Status::Down);
        self.declared = down.map(|(node, entry)| (*node, entry.incarnation)).collect();
        self.suspected.clear();
    }

    /// Notes the suspicions and declarations in the view of the node that has taken a step.
    /// `side_view` is the view of the largest side.
    pub fn follow(
        &mut self,
        ring: &HashRing,
        world: World<'_>,
        reach: &[Reach],
        side_view: &Delta,
        news: &mut News,
    ) {
        for id in world.changed().map(NodeId) {
            let Some(state) = world.node(id).state else { continue };
            let is_inside = reach[id.index()].is_on_largest_side();
            for (node, entry) in &state.record.view {
                match entry.status {
                    Status::Suspect if is_inside => drop(self.suspected.insert(*node)),
                    Status::Down => {
                        self.note_down(world, reach, id, (*node, entry.incarnation), news)
                    }
                    _ => {}
                }
            }
        }

        // A suspicion ends with the node's removal, or when no view has it any more.
        self.suspected.retain(|node| ring.entry(side_view, *node).is_member());
        for node in self.suspected.clone() {
            let is_doubted =
                |view| matches!(ring.entry(view, node).status, Status::Suspect | Status::Down);
            if reach[node.index()] != Reach::Reachable
                || side_views(world, reach).any(|(_, view)| is_doubted(view))
            {
                continue;
            }
            self.suspected.remove(&node);
            if self.cleared.insert(node) {
                news.cleared.push(node);
            }
        }
    }

    /// Notes that `accuser` has a node as down. That is a declaration unless gossip can have
    /// brought it.
    fn note_down(
        &mut self,
        world: World<'_>,
        reach: &[Reach],
        accuser: NodeId,
        down: Incarnation,
        news: &mut News,
    ) {
        let accusers = self.accusers.entry(down).or_default();
        let is_new = accusers.insert(accuser);
        if !is_new || accusers.iter().any(|it| *it != accuser && !world.is_cut((*it, accuser))) {
            return;
        }

        let node = down.0;
        if !reach[accuser.index()].is_on_largest_side() {
            news.declared.push(Declaration { node, outsiders: side_of(world, reach, accuser) });
        } else if self.declared.insert(down) {
            self.suspected.insert(node);
            self.cleared.remove(&node);
            self.has_alarm = true;
            news.declared.push(Declaration { node, outsiders: Vec::new() });
        }
    }

    /// Notes the nodes that the largest side removes after another side has declared them down.
    pub fn follow_ring(&mut self, ring: &HashRing, old: &Delta, new: &Delta, news: &mut News) {
        for (node, entry) in new {
            if entry.status == Status::Down
                && ring.entry(old, *node).is_member()
                && self.declared.insert((*node, entry.incarnation))
            {
                news.declared.push(Declaration { node: *node, outsiders: Vec::new() });
            }
        }
    }

    /// Returns the view of the largest side: what its nodes have `pooled`, corrected by its
    /// `former` view.
    pub fn believed(
        &mut self,
        ring: &HashRing,
        world: World<'_>,
        reach: &[Reach],
        pooled: &Delta,
        former: &Delta,
    ) -> Delta {
        // After a partition each side brings its own declarations, which the reachable nodes are
        // about to refute. Such a node is out only if most of its own side is mistaken about it.
        let mut view = pooled.clone();
        self.has_alarm = false;
        for (node, entry) in &mut view {
            if entry.status == Status::Down
                && reach[node.index()] == Reach::Reachable
                && ring.entry(former, *node).is_member()
            {
                let is_alarm = self.declared.contains(&(*node, entry.incarnation));
                if !(is_alarm && is_down_for_most(ring, world, reach, *node)) {
                    entry.status = Status::Suspect;
                    self.has_alarm |= is_alarm;
                }
            }
        }

        // An unreachable node does not return because those that knew it to be down have crashed.
        for (node, entry) in former {
            if entry.status == Status::Down
                && reach[node.index()] != Reach::Reachable
                && *entry > ring.entry(&view, *node)
            {
                ring.set_entry(&mut view, *node, entry.clone());
            }
        }
        view
    }
}

/// The nodes of the largest side, each with its view.
fn side_views<'a>(
    world: World<'a>,
    reach: &'a [Reach],
) -> impl Iterator<Item = (NodeId, &'a Delta)> {
    let ids = (0..world.node_count()).map(NodeId);
    let side = ids.filter(|id| reach[id.index()].is_on_largest_side());
    side.filter_map(|id| Some((id, &world.node(id).state?.record.view)))
}

/// Whether more than half of the other nodes on the largest side have `node` as down.
fn is_down_for_most(ring: &HashRing, world: World<'_>, reach: &[Reach], node: NodeId) -> bool {
    let (mut others, mut mistaken) = (0, 0);
    for (_, view) in side_views(world, reach).filter(|(id, _)| *id != node) {
        others += 1;
        mistaken += u32::from(ring.entry(view, node).status == Status::Down);
    }
    2 * mistaken > others
}
