//! The path of a write (rule 7), in the order of Dynamo's §4.5.
//!
//! 1. A put is forwarded to the key's *coordinator*, the first node of its preference list.
//! 2. The coordinator generates the new version,
//! 3. writes it locally,
//! 4. and sends it to the other nodes of the list.
//! 5. Each of them writes it and responds.
//! 6. The coordinator counts the responses, and its own write.
//! 7. With W of them, the write is successful.
//!
//! The paper waits for "W-1 nodes" to respond, because the coordinator's own write is the W-th.
//! Here that write is counted like a response, in `on_disk`, so the count is compared with W.
//!
//! "Coordinator" has Dynamo's meaning in this file. `Table::owner` returns that node, whereas the
//! field `Ask::coordinator` is the node that received the request from the client.
//!
//! Steps 4 to 6 are repeated until every node of the list has confirmed. Any node that stores a
//! write runs them, which brings the write to new replicas after a change of membership. What
//! happens when a put meets a higher version is not Dynamo's, and is in `reversioning.rs`.

use splitbrain_sim::protocol::{Effects, NodeId};
use splitbrain_sim::request_text::RequestText;

use crate::hash_ring::messages::{Ask, Message, Note, QueryId, Version};
use crate::hash_ring::resends::ReplyDue;
use crate::hash_ring::{HashRing, State, Written};

impl State {
    /// Handles a put (steps 1 to 4). The key's coordinator assigns the next version, persists the
    /// write and sends it to the other replicas. Any other node forwards the put, at most once.
    pub fn on_put(
        &mut self,
        ring: &HashRing,
        me: NodeId,
        ask: Ask,
        forwarded: bool,
        fx: &mut Effects<HashRing>,
    ) {
        // Step 1: forward to the coordinator. In Dynamo any of the top N nodes may coordinate; here
        // only the first does. If views differ about who that is, the put waits for a retry.
        let place = ring.key_place(ask.key);
        match self.placing.owner(place) {
            Some(coordinator) if coordinator == me => {}
            Some(coordinator) if !forwarded => {
                fx.note(Note::Refers { key: ask.key, to: coordinator });
                return fx.send(coordinator, Message::Put { ask, forwarded: true });
            }
            _ => {
                fx.explain(Note::IsNotOwner { key: ask.key });
                return fx.note(Note::Waits { key: ask.key });
            }
        }

        // Rule 5, which is ours: the arc may bring a version that the new one has to exceed.
        // `handover=after` breaks rule 5: the coordinator does not wait for it.
        if ring.transfers_first && !self.record.held.contains(place) {
            fx.explain(Note::AwaitsHandover { key: ask.key });
            return fx.note(Note::Waits { key: ask.key });
        }

        // A retry of a pending put needs no second version.
        if self.puts.iter().any(|(known, _)| *known == ask) {
            return;
        }

        // Step 2: generate the version, which is a counter in place of Dynamo's vector clock.
        self.served = self.served.saturating_add(1);
        let known = self.version(ask.key);
        let count = known.map_or(0, |version| version.count).saturating_add(1);
        let version = Version { count, writer: me, value: ask.value() };

        // Step 3: write it locally. `on_disk` runs when the disk has finished.
        self.write(ask.key, version, known.into_iter().collect());
        self.puts.push((ask, version));
        self.persist(fx);

        // Step 4: send it to the other replicas.
        self.replicate_key(ring, me, ask.key, fx);
    }

    /// Sends this node's write of `key`, if any, to the replicas that have not confirmed it.
    pub(crate) fn replicate_key(
        &mut self,
        ring: &HashRing,
        me: NodeId,
        key: RequestText,
        fx: &mut Effects<HashRing>,
    ) {
        if let Some(index) = self.index_of(key) {
            self.replicate_write(ring, me, index, fx);
        }
    }

    /// Sends the write `written[index]` to the nodes of its preference list that have not confirmed
    /// it (step 4).
    pub(crate) fn replicate_write(
        &mut self,
        ring: &HashRing,
        me: NodeId,
        index: usize,
        fx: &mut Effects<HashRing>,
    ) {
        let query = self.query_id(ring, me);
        let write = &mut self.written[index];
        for node in ring.preference_list(&self.placing, write.key) {
            if node != me && !write.acked.contains(&node) {
                let (key, version) = (write.key, write.version);
                fx.send(node, Message::Replicate { serial: query, key, version });
                write.due = ReplyDue::of_write(ring, fx);
            }
        }
    }

    /// Handles `Replicate` (step 5): persists the write if it is newer than the local one, and
    /// confirms the version that this node has.
    pub fn on_replicate(
        &mut self,
        ring: &HashRing,
        me: NodeId,
        from: NodeId,
        (query, key, version): (QueryId, RequestText, Version),
        fx: &mut Effects<HashRing>,
    ) {
        // The write is on disk before the confirmation leaves.
        if self.is_above_pending_put(key, version) {
            self.on_higher_write(ring, me, key, version, fx);
        } else {
            let is_newer = self.write(key, version, Vec::new());
            if is_newer {
                self.persist(fx);
            }
        }

        // A node confirms only if it is a replica in its own view. Otherwise two nodes with
        // different views could each drop the write, relying on the other.
        let version = self.version(key).unwrap_or(version);
        if self.placing.kept(me).contains(ring.key_place(key)) {
            fx.send(from, Message::Replicated { serial: query, key, version });
        }
    }

    /// Counts a replica's confirmation of a write (step 6), and acknowledges the puts that now have
    /// a write quorum. Replies from before the latest change of placement are ignored.
    pub fn on_replicated(
        &mut self,
        ring: &HashRing,
        me: NodeId,
        from: NodeId,
        (query, key, version): (QueryId, RequestText, Version),
        fx: &mut Effects<HashRing>,
    ) {
        if query != self.query_id(ring, me) {
            return;
        }
        if self.is_above_pending_put(key, version) {
            return self.on_higher_reply(ring, me, key, version, fx);
        }

        // No pending put is at stake here, so a replica with a later version counts too.
        let Some(index) = self.index_of(key) else { return };
        let write = &mut self.written[index];
        if version >= write.version && !write.acked.contains(&from) {
            write.acked.push(from);
            self.finish_puts(ring, me, fx);
        }
    }

    /// Counts this node's own writes as confirmed once they are on its disk (step 6), and
    /// acknowledges the puts that now have a write quorum. So W includes the coordinator.
    pub fn on_disk(&mut self, ring: &HashRing, me: NodeId, fx: &mut Effects<HashRing>) {
        for write in &mut self.written {
            if !write.acked.contains(&me) {
                write.acked.push(me);
            }
        }

        self.finish_puts(ring, me, fx);
    }

    /// Acknowledges each pending put that W nodes of its preference list have on disk (step 7).
    ///
    /// A quorum for a later put of the same key also counts. Only a put that this node versioned
    /// while both were pending can replace a pending write, so clients see the same as if the first
    /// had been stored and then overwritten at once.
    pub fn finish_puts(&mut self, ring: &HashRing, me: NodeId, fx: &mut Effects<HashRing>) {
        let (done, waiting) = std::mem::take(&mut self.puts)
            .into_iter()
            .partition(|(ask, version)| self.has_write_quorum(ring, ask.key, *version));
        self.puts = waiting;

        for (ask, version) in done {
            let receiving_node = ask.coordinator;
            if receiving_node == me {
                self.on_stored(ask, version, fx);
            } else {
                fx.send(receiving_node, Message::Stored { ask, version });
            }
        }
    }

    /// Whether W replicas have this version of the key, or a later one, on disk.
    fn has_write_quorum(&self, ring: &HashRing, key: RequestText, version: Version) -> bool {
        self.index_of(key).is_some_and(|index| {
            let write = &self.written[index];
            write.version >= version && self.has_quorum(ring, write)
        })
    }

    /// Whether at least W nodes of the write's preference list have confirmed it: the coordinator
    /// and the W-1 others of Dynamo's §4.5.
    pub fn has_quorum(&self, ring: &HashRing, write: &Written) -> bool {
        let list = ring.preference_list(&self.placing, write.key);
        let confirmed = list.iter().filter(|node| write.acked.contains(node)).count();
        confirmed >= ring.quorum_of(&list)
    }
}

impl HashRing {
    /// Returns W: how many nodes of a preference list must confirm a write. Fewer than all break
    /// rule 7 (`w`), because a get asks only one node.
    pub(super) fn quorum_of(&self, list: &[NodeId]) -> usize {
        list.len().min(self.write_quorum.size(list.len() as u16).into())
    }
}
