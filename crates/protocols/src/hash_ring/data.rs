//! Data movement after a change of membership (Dynamo, §4.9). A node fetches the arcs that it
//! should replicate (rule 4), and drops those that other nodes have taken over (rule 6).
//!
//! ```text
//! new replica ── Fetch ─────▶ old replica
//!             ◀─ Transfer ──
//!
//! old replica ── Check ─────▶ each node of the new preference list
//!             ◀─ Holds ─────
//! ```
//!
//! Nobody plans a move. Each node compares the arcs that it holds with those of its own view, and
//! acts on the difference in every gossip period. So a lost message or a crash only delays it.

use splitbrain_sim::protocol::{Effects, NodeId};
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::time::Span;

use crate::hash_ring::arcs::ArcSet;
use crate::hash_ring::membership::Status;
use crate::hash_ring::messages::{Message, Note, QueryId, Timer, Version};
use crate::hash_ring::resends::ReplyDue;
use crate::hash_ring::table::Table;
use crate::hash_ring::{HashRing, State, Written};

/// The smallest limit on the number of keys in one `Transfer`.
const CHUNK_KEYS_MIN: u32 = 50;
/// Large stores raise the limit on keys per `Transfer`, so that all keys fit in about this many
/// messages.
const CHUNKS_MAX: u32 = 40;

/// An arc's first and last position.
type Piece = (u32, u32);

/// Splits `arcs` at the table's segment boundaries, and returns each piece with its preference
/// list.
fn split_by_preference_list(table: &Table, arcs: &ArcSet) -> Vec<(Piece, Vec<NodeId>)> {
    let mut cut = Vec::new();
    for (low, high) in arcs.arcs().iter().copied() {
        let mut from = low;
        loop {
            let (_, end, list) = table.segment_of(from);
            cut.push(((from, end.min(high)), list));
            if end >= high {
                break;
            }
            from = end + 1;
        }
    }
    cut
}

/// Adds `piece` to the list of arcs for `node`, creating the list if needed.
fn add_to_group(groups: &mut Vec<(NodeId, Vec<Piece>)>, node: NodeId, piece: Piece) {
    match groups.iter_mut().find(|(id, _)| *id == node) {
        Some((_, list)) => list.push(piece),
        None => groups.push((node, vec![piece])),
    }
}

impl State {
    /// Returns the tag for this node's `Replicate` and `Check` requests. The tag changes with the
    /// node's incarnation and placement, so that outdated replies can be ignored.
    pub(crate) fn query_id(&self, ring: &HashRing, me: NodeId) -> QueryId {
        (self.own(ring, me).incarnation, self.changes)
    }

    /// Returns the arcs that this node should replicate but does not hold yet.
    pub fn missing(&self, me: NodeId) -> ArcSet {
        self.placing.kept(me).minus(&self.record.held)
    }

    /// Returns the arcs that this node holds but should no longer replicate.
    pub fn excess(&self, me: NodeId) -> ArcSet {
        self.record.held.minus(self.placing.kept(me))
    }

    /// Discards the confirmations of arcs and writes from `node`, so that they are requested again.
    pub fn forget_answers_of(&mut self, node: NodeId) {
        self.confirmed.retain(|(id, _)| *id != node);
        for written in &mut self.written {
            written.acked.retain(|id| *id != node);
        }
        self.mark_all_writes_pending();
    }

    /// Discards all confirmations and outstanding fetches, because they refer to an old placement.
    pub fn forget_all_answers(&mut self) {
        self.confirmed.clear();
        self.asked.clear();
        self.tries = 0;
        for written in &mut self.written {
            written.acked.clear();
            written.due = ReplyDue::default();
        }
        self.mark_all_writes_pending();
    }

    fn mark_all_writes_pending(&mut self) {
        self.pending.0 = self.written.iter().map(|write| write.key).collect();
    }

    /// Runs once per gossip period: fetches missing arcs from the next candidate source, resends
    /// unconfirmed writes, and asks whether excess arcs may be dropped.
    pub(crate) fn retry_transfers(
        &mut self,
        ring: &HashRing,
        me: NodeId,
        fx: &mut Effects<HashRing>,
    ) {
        // A fetch without a reply by now is given up, and the next try goes to another source.
        self.asked.clear();
        self.tries = if self.missing(me).is_empty() { 0 } else { self.tries.saturating_add(1) };

        self.fetch_and_replicate(ring, me, fx);
        self.request_drop_confirmations(ring, me, fx);
    }

    /// Fetches missing arcs, and sends each pending write to the replicas that have not confirmed
    /// it, unless they have just been sent it.
    pub(crate) fn fetch_and_replicate(
        &mut self,
        ring: &HashRing,
        me: NodeId,
        fx: &mut Effects<HashRing>,
    ) {
        self.fetch(ring, me, fx);

        for key in std::mem::take(&mut self.pending.0) {
            let Some(index) = self.index_of(key) else { continue };
            let is_early = self.written[index].due.take_is_ahead(fx);
            if is_early && !self.is_kept(ring, &self.written[index]) {
                self.has_put_off_retry.0 = true;
            } else {
                self.replicate_write(ring, me, index, fx);
            }
            if !self.is_settled_write(ring, me, &self.written[index]) {
                self.pending.0.push(key);
            }
        }
    }

    /// Sends `Fetch` for the missing arcs that are not requested yet, each to a node that probably
    /// holds it (rule 4).
    pub fn fetch(&mut self, ring: &HashRing, me: NodeId, fx: &mut Effects<HashRing>) {
        let asked = self.asked.iter().flat_map(|(_, arcs)| arcs.arcs());
        let asked = ArcSet::of(asked.copied().collect());
        let missing = self.missing(me).minus(&asked);

        // The replicas under the previous placement are the likeliest to hold a piece.
        let mut groups = Vec::new();
        let old = self.before.as_ref().unwrap_or(&self.placing);
        for (piece, list) in split_by_preference_list(old, &missing) {
            let source = self.likely_holder(ring, me, &list, &self.placing.list(piece.1));
            add_to_group(&mut groups, source, piece);
        }

        // One message per source.
        for (source, list) in groups {
            let arcs = ArcSet::of(list);
            fx.send(source, Message::Fetch { arcs: arcs.clone() });
            self.asked.push((source, arcs));
        }
    }

    /// Chooses the node to ask for an arc, given its `old` and `new` preference lists. Each retry
    /// moves on: first through the old replicas, then the new ones, then all other nodes in turn.
    pub(crate) fn likely_holder(
        &self,
        ring: &HashRing,
        me: NodeId,
        old: &[NodeId],
        new: &[NodeId],
    ) -> NodeId {
        let may_answer = |id: &&NodeId| {
            let status = ring.entry(&self.record.view, **id).status;
            **id != me && !matches!(status, Status::Down | Status::Out)
        };
        let mut likely: Vec<NodeId> = Vec::new();
        for id in old.iter().chain(new).filter(may_answer) {
            if !likely.contains(id) {
                likely.push(*id);
            }
        }

        let tries = self.tries as usize;
        if let Some(id) = likely.get(tries) {
            return *id;
        }

        // After several changes in a row, the arc may be on a node that neither list names.
        let others = u32::from(ring.count()).saturating_sub(1).max(1);
        let step = 1 + (tries - likely.len()) as u32 % others;
        NodeId(((u32::from(me.0) + step) % u32::from(ring.count())) as u16)
    }

    /// Handles `Fetch`: replies with a `Transfer` of the requested arcs that this node holds, up to
    /// the size limit of one message, and the writes in those arcs.
    pub fn on_fetch(&self, ring: &HashRing, to: NodeId, arcs: &ArcSet, fx: &mut Effects<HashRing>) {
        // Takes whole arcs while their keys fit. The receiver asks again for the rest.
        let mut room = CHUNK_KEYS_MIN.max(ring.keys / CHUNKS_MAX);
        let mut part = Vec::new();
        for (low, high) in self.record.held.intersection(arcs).arcs().iter().copied() {
            let count = ring.keys_between(low, high);
            if count <= room {
                part.push((low, high));
                room -= count;
                continue;
            }
            if room > 0 {
                // The arc is cut at a position, so keys with the same hash stay together.
                part.push((low, ring.stored().between(low, high)[room as usize - 1].place));
            }
            break;
        }

        // Keys stored from the start are only counted. Clients' writes travel with their versions.
        let arcs = ArcSet::of(part);
        let keys = ring.keys_in(&arcs);
        let bytes = u64::from(keys) * u64::from(ring.value_bytes);
        let inside = self.written.iter().filter(|write| arcs.contains(ring.key_place(write.key)));
        let written = inside.map(|write| (write.key, write.version)).collect();
        fx.send(to, Message::Transfer { arcs, keys, bytes, written });
    }

    /// Handles `Transfer`: stores the received arcs that were missing and their writes, and fetches
    /// whatever is still missing.
    pub fn on_transfer(
        &mut self,
        ring: &HashRing,
        me: NodeId,
        from: NodeId,
        arcs: &ArcSet,
        written: &[(RequestText, Version)],
        fx: &mut Effects<HashRing>,
    ) {
        // A duplicate, or a reply from before a change of the view, may bring nothing that is
        // missing.
        let new = arcs.intersection(&self.missing(me));
        if new.is_empty() {
            return;
        }

        // The arcs and their writes reach the disk in one forced write. The node takes no step
        // until then, so it never serves an arc that a crash could take back (rule 5).
        self.record.held = self.record.held.union(&new);
        let mut learned = Vec::new();
        for &(key, version) in written {
            if !new.contains(ring.key_place(key)) {
                continue;
            }
            let is_changed = self.merge_version(ring, me, key, version);
            if is_changed {
                learned.push(key);
            }
        }
        fx.note(Note::Receives { from, keys: ring.keys_in(&new) });
        self.persist(fx);

        // A pending put that has got a new version needs new confirmations (rule 7).
        for key in learned {
            if self.has_pending_put(key) {
                self.replicate_key(ring, me, key, fx);
            }
        }

        // The source has answered, so what it has left out can be requested again.
        self.asked.retain(|(id, _)| *id != from);
        self.fetch(ring, me, fx);
    }

    /// Forces the node's record to disk. If it holds writes, the timer `OnDisk` fires once the disk
    /// has finished.
    pub fn persist(&mut self, fx: &mut Effects<HashRing>) {
        fx.write_forced(self.record.clone());
        if !self.written.is_empty() {
            fx.set_timer(Timer::OnDisk, Span::exactly(0));
        }
    }

    /// Sends `Check` to the replicas of each arc that this node should no longer hold, so that it
    /// can drop the arc once they all confirm (rule 6). Also drops writes that are already handed
    /// off.
    fn request_drop_confirmations(
        &mut self,
        ring: &HashRing,
        me: NodeId,
        fx: &mut Effects<HashRing>,
    ) {
        let mut groups = Vec::new();
        for (piece, list) in split_by_preference_list(&self.placing, &self.excess(me)) {
            for node in list {
                add_to_group(&mut groups, node, piece);
            }
        }

        let query = self.query_id(ring, me);
        for (node, list) in groups {
            fx.send(node, Message::Check { serial: query, arcs: ArcSet::of(list) });
        }

        let has_dropped = self.drop_handed_off_writes(ring, me);
        if has_dropped {
            self.persist(fx);
        }
    }

    /// Drops the writes that belong on other nodes and are confirmed by all of them, and returns
    /// whether there were any. A write stays while this node holds its arc, because the node could
    /// become the owner again and would then answer reads without the write.
    fn drop_handed_off_writes(&mut self, ring: &HashRing, me: NodeId) -> bool {
        let can_drop = |write: &&Written| {
            let place = ring.key_place(write.key);
            let stays = self.record.held.contains(place) || self.placing.list(place).contains(&me);
            !stays && !self.has_pending_put(write.key) && self.is_kept(ring, write)
        };
        let pending =
            self.pending.0.iter().filter_map(|key| self.written.get(self.index_of(*key)?));
        let dropped: Vec<RequestText> = pending.filter(can_drop).map(|write| write.key).collect();
        if dropped.is_empty() {
            return false;
        }

        self.written.retain(|write| dropped.binary_search(&write.key).is_err());
        self.copy_writes_to_record();
        true
    }

    /// Handles `Check`: replies with those of `arcs` that this node both holds and should replicate
    /// in its own view.
    pub fn on_check(
        &self,
        me: NodeId,
        from: NodeId,
        query: QueryId,
        arcs: &ArcSet,
        fx: &mut Effects<HashRing>,
    ) {
        // Holding is not enough: two nodes with different views could each drop an arc, relying on
        // the other.
        let arcs = self.record.held.intersection(self.placing.kept(me)).intersection(arcs);
        if !arcs.is_empty() {
            fx.send(from, Message::Holds { serial: query, arcs });
        }
    }

    /// Handles a replica's confirmation that it holds `arcs`, and drops the excess arcs that their
    /// whole preference list has now confirmed (rule 6).
    pub fn on_holds(
        &mut self,
        ring: &HashRing,
        me: NodeId,
        from: NodeId,
        (query, arcs): (QueryId, &ArcSet),
        fx: &mut Effects<HashRing>,
    ) {
        // A reply from before the latest change of placement or restart proves nothing about now.
        if query != self.query_id(ring, me) {
            return;
        }

        match self.confirmed.iter_mut().find(|(id, _)| *id == from) {
            Some((_, known)) => *known = known.union(arcs),
            None => self.confirmed.push((from, arcs.clone())),
        }

        // A position may go once every node of its preference list has confirmed it.
        let mut droppable = Vec::new();
        for (piece, list) in split_by_preference_list(&self.placing, &self.excess(me)) {
            let mut part = ArcSet::of(vec![piece]);
            for node in &list {
                let known = self.confirmed.iter().find(|(id, _)| id == node);
                let none = ArcSet::default();
                part = part.intersection(known.map_or(&none, |(_, arcs)| arcs));
            }
            // An empty list confirms nothing.
            if !list.is_empty() {
                droppable.extend(part.arcs());
            }
        }

        let droppable = ArcSet::of(droppable);
        if !droppable.is_empty() {
            self.record.held = self.record.held.minus(&droppable);
            fx.note(Note::Releases { keys: ring.keys_in(&droppable) });
            self.drop_handed_off_writes(ring, me);
            self.persist(fx);
        }
    }
}
