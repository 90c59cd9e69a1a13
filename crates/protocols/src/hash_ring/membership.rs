//! One node's view of the membership, maintained by gossip (Dynamo, §4.8.1) and a failure detector
//! with suspicion (SWIM, §4.2).

use std::fmt;
use std::hash::{Hash, Hasher};

use splitbrain_sim::protocol::{Effects, NodeId};
use splitbrain_sim::time::Span;

use crate::hash_ring::history::MembershipHistory;
use crate::hash_ring::messages::{Message, Note, Timer};
use crate::hash_ring::table::{Members, RingMember};
use crate::hash_ring::{HashRing, Record, State};
use crate::view::phrases::Phrases;

/// The status of a member. At the same incarnation a later variant overrides an earlier one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Status {
    /// The node has never joined the ring.
    Out,
    Up,
    Suspect,
    Down,
    Left,
}

/// An entry of the view: one member. Only the member itself raises its incarnation. Entries compare
/// by incarnation first and then by status, so the greater one overrides the other (rule 2).
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Entry {
    pub incarnation: u32,
    pub status: Status,
    pub weight: u32,
    pub moved: Moved,
}

/// A member's virtual nodes that were moved by hand, as pairs of an index from 0 and a position.
/// The list is usually empty, and then adds nothing to a state's hash.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Moved(pub Vec<(u32, u32)>);

impl Hash for Moved {
    fn hash<H: Hasher>(&self, state: &mut H) {
        if !self.0.is_empty() {
            self.0.hash(state);
        }
    }
}

impl Moved {
    /// Returns these moves with virtual node `number` moved to `place`.
    pub fn with(&self, number: u32, place: u32) -> Moved {
        let mut list = self.0.clone();
        match list.binary_search_by_key(&number, |(known, _)| *known) {
            Ok(index) => list[index].1 = place,
            Err(index) => list.insert(index, (number, place)),
        }
        Moved(list)
    }
}

/// A view of the membership, stored as the entries that differ from the initial membership, sorted
/// by node.
pub type Delta = Vec<(NodeId, Entry)>;

impl Entry {
    /// Whether the node is on the ring: up, or suspected but not yet declared down.
    pub fn is_member(&self) -> bool {
        matches!(self.status, Status::Up | Status::Suspect)
    }

    /// Whether the node has joined and has not left voluntarily. It may be down.
    pub(crate) fn was_member(&self) -> bool {
        !matches!(self.status, Status::Out | Status::Left)
    }

    /// Whether both entries give the node the same positions on the ring, or both give it none.
    pub(super) fn places_like(&self, other: &Entry) -> bool {
        self.is_member() == other.is_member()
            && (self.weight, &self.moved) == (other.weight, &other.moved)
    }
}

impl Entry {
    pub(crate) fn phrased(&self, phrases: Phrases) -> String {
        let mut text = phrases.word(match self.status {
            Status::Out => "out",
            Status::Up => "up",
            Status::Suspect => "suspect",
            Status::Down => "down",
            Status::Left => "left",
        });
        text += &format!(" {}", self.incarnation);
        if self.weight != 1 {
            text += &format!(" ×{}", self.weight);
        }
        for (number, place) in &self.moved.0 {
            text += &format!(" {}@{place:08x}", number + 1);
        }
        text
    }
}

impl fmt::Display for Entry {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.phrased(Phrases::ENGLISH))
    }
}

impl HashRing {
    /// Returns the initial entry of `node`, which all nodes know from the start.
    pub(crate) fn first_entry(&self, node: NodeId) -> Entry {
        let status = if node.0 < self.members { Status::Up } else { Status::Out };
        Entry { incarnation: 0, status, weight: 1, moved: Moved::default() }
    }

    /// Returns the entry of `node` in `view`, or its initial entry if the view has none.
    pub fn entry(&self, view: &Delta, node: NodeId) -> Entry {
        match view.binary_search_by_key(&node, |(id, _)| *id) {
            Ok(index) => view[index].1.clone(),
            Err(_) => self.first_entry(node),
        }
    }

    /// Returns the nodes that are on the ring according to `view`.
    pub(crate) fn members_in(&self, view: &Delta) -> Members {
        let all = (0..self.count()).map(|id| (NodeId(id), self.entry(view, NodeId(id))));
        let members = all.filter(|(_, entry)| entry.is_member());
        members
            .map(|(node, Entry { weight, moved, .. })| RingMember { node, weight, moved })
            .collect()
    }

    pub(crate) fn set_entry(&self, view: &mut Delta, node: NodeId, entry: Entry) {
        match view.binary_search_by_key(&node, |(id, _)| *id) {
            Ok(index) => view[index].1 = entry,
            Err(index) => view.insert(index, (node, entry)),
        }
    }
}

impl State {
    /// Returns this node's entry in its own view of the membership.
    pub fn own(&self, ring: &HashRing, me: NodeId) -> Entry {
        ring.entry(&self.record.view, me)
    }

    /// Changes the node's own status, weight and moved virtual nodes, and gossips the change under
    /// a new incarnation.
    pub(crate) fn change_own(
        &mut self,
        ring: &HashRing,
        me: NodeId,
        status: Status,
        (weight, moved): (u32, Moved),
        fx: &mut Effects<HashRing>,
    ) {
        let incarnation = self.own(ring, me).incarnation.saturating_add(1);
        self.announce_own_entry(ring, me, Entry { incarnation, status, weight, moved }, fx);
    }

    /// Sets the node's own membership entry, persists it and gossips it immediately.
    fn announce_own_entry(
        &mut self,
        ring: &HashRing,
        me: NodeId,
        entry: Entry,
        fx: &mut Effects<HashRing>,
    ) {
        // The entry is on disk before it is gossiped. A new placement has persisted it already.
        ring.set_entry(&mut self.record.view, me, entry);
        let is_persisted = self.update_placement(ring, me, fx);
        if !is_persisted {
            fx.write_forced(self.record.clone());
        }

        // Two nodes are told at once, and the others learn through gossip.
        self.probe(ring, me, fx);
        self.probe(ring, me, fx);
        fx.set_timer(Timer::Gossip, Span::exactly(ring.gossip_us));
    }

    /// Sends this node's view to the next node in round-robin order, which also probes that node
    /// for failure (rule 2).
    fn probe(&mut self, ring: &HashRing, me: NodeId, fx: &mut Effects<HashRing>) {
        let count = u32::from(ring.count());
        for _ in 1..count {
            let step = 1 + self.turn % (count - 1);
            self.turn = self.turn.wrapping_add(1);
            let peer = NodeId(((u32::from(me.0) + step) % count) as u16);

            // Nodes declared down are probed too, because partitions heal and nodes restart.
            if !matches!(ring.entry(&self.record.view, peer).status, Status::Out | Status::Left) {
                self.probed = Some(peer);
                let Record { view, past, .. } = &self.record;
                fx.send(peer, Message::Gossip(view.clone(), past.clone()));
                return;
            }
        }
    }

    /// Runs one period of the failure detector: suspects the node that did not answer the last
    /// probe, declares nodes down whose suspicion has expired, and probes the next node (rule 3;
    /// SWIM, §4.2).
    pub(crate) fn detect_failures(
        &mut self,
        ring: &HashRing,
        me: NodeId,
        fx: &mut Effects<HashRing>,
    ) {
        self.round = self.round.saturating_add(1);

        // A probe without a reply for a whole period starts a suspicion. A suspect stays on the
        // ring, so no key moves yet.
        if let Some(peer) = self.probed.take() {
            let entry = ring.entry(&self.record.view, peer);
            if entry.status == Status::Up {
                fx.note(Note::Suspects(peer));
                self.merge_entry(ring, peer, Entry { status: Status::Suspect, ..entry });
            }
        }

        // A suspect that has not refuted in time is declared down, which takes it off the ring.
        let mut changed = false;
        let expired_round = self.round.saturating_sub(ring.suspicion);
        let expired = self.suspects.iter().filter(|(_, since)| *since <= expired_round);
        let expired: Vec<NodeId> = expired.map(|(id, _)| *id).collect();
        for peer in expired {
            let entry = ring.entry(&self.record.view, peer);
            fx.note(Note::Declares(peer));
            changed |= self.merge_entry(ring, peer, Entry { status: Status::Down, ..entry });
        }
        if changed {
            self.update_placement(ring, me, fx);
        }

        self.probe(ring, me, fx);
        fx.set_timer(Timer::Gossip, Span::exactly(ring.gossip_us));
    }

    /// Merges another node's view of the membership into this node's, refutes any suspicion of this
    /// node, and updates the placement if the view changed.
    pub(crate) fn merge_view(
        &mut self,
        ring: &HashRing,
        me: NodeId,
        (heard, past): (&Delta, &MembershipHistory),
        fx: &mut Effects<HashRing>,
    ) {
        // News about this node itself is not merged, but refuted (rule 3).
        let mut changed = false;
        for (id, entry) in heard {
            if *id != me {
                changed |= self.merge_entry(ring, *id, entry.clone());
            } else if *entry > self.own(ring, me) {
                self.refute(ring, me, entry.clone(), fx);
            }
        }

        // AnchorHash also needs the order of the changes. For other algorithms it stays empty.
        if self.record.past != *past {
            self.record.past.or_other(past);
            changed = true;
        }

        if changed {
            self.update_placement(ring, me, fx);
        }
    }

    /// Refutes a gossiped entry that overrides this node's own, such as a suspicion, by gossiping a
    /// higher incarnation (SWIM, §4.2).
    fn refute(&mut self, ring: &HashRing, me: NodeId, heard: Entry, fx: &mut Effects<HashRing>) {
        // An entry with a higher incarnation is this node's own, from before it lost its disk. So
        // its weight, its moves and a leave still hold.
        let own = self.own(ring, me);
        let status = if heard.status == Status::Left { Status::Left } else { Status::Up };
        let latest = if heard.incarnation > own.incarnation { &heard } else { &own };
        let (weight, moved) = (latest.weight, latest.moved.clone());

        fx.note(Note::Refutes);
        let incarnation = heard.incarnation.saturating_add(1);
        self.announce_own_entry(ring, me, Entry { incarnation, status, weight, moved }, fx);
    }

    /// Stores `entry` for `node` if it overrides the known entry (rule 2), and returns whether it
    /// did.
    fn merge_entry(&mut self, ring: &HashRing, node: NodeId, entry: Entry) -> bool {
        let known = ring.entry(&self.record.view, node);
        if entry <= known {
            return false;
        }

        let Entry { incarnation, status, .. } = entry;
        ring.set_entry(&mut self.record.view, node, entry);

        // A newer entry ends a suspicion, or starts it again.
        self.suspects.retain(|(id, _)| *id != node);
        if status == Status::Suspect {
            self.suspects.push((node, self.round));
        }

        if incarnation != known.incarnation {
            // The node may have restarted without its data, so its confirmations are void.
            self.forget_answers_of(node);
        }
        true
    }

    /// Recomputes the placement of keys from the node's view. If the placement has changed,
    /// persists the view, starts the resulting transfers and returns `true`.
    fn update_placement(
        &mut self,
        ring: &HashRing,
        me: NodeId,
        fx: &mut Effects<HashRing>,
    ) -> bool {
        let members = ring.members_in(&self.record.view);
        if members.is_empty() {
            return false;
        }

        self.record.past = ring.past_up_to(&self.record.past, &members, Some(me));
        let past = ring.past_of_table(&self.record.past, &members);
        if members == self.placing.members && past == self.placing.past {
            return false;
        }

        // The old placement stays known, because its replicas have the arcs to fetch (rule 4).
        let placing = ring.place(members, past);
        let before = std::mem::replace(&mut self.placing, placing);
        fx.note(Note::Sees(differing(&before.members, &self.placing.members)));
        self.before = Some(before);
        self.changed_us = fx.clock_us();
        self.changes = self.changes.saturating_add(1);

        // Confirmations under the old placement no longer count (rule 6), and transfers start from
        // the new one.
        self.forget_all_answers();
        self.persist(fx);
        self.fetch_and_replicate(ring, me, fx);
        true
    }
}

/// Returns the nodes that joined, left, changed their weight or moved a virtual node between the
/// two memberships.
pub fn differing(before: &Members, after: &Members) -> Vec<NodeId> {
    let (mut old, mut new) = (before.iter().peekable(), after.iter().peekable());
    let mut list = Vec::new();
    while let Some(node) = old.peek().into_iter().chain(new.peek()).map(|it| it.node).min() {
        if old.next_if(|it| it.node == node) != new.next_if(|it| it.node == node) {
            list.push(node);
        }
    }
    list
}
