//! The clients' writes that a node stores, and whether they have reached all their replicas.

use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::request_text::RequestText;

use crate::hash_ring::messages::Version;
use crate::hash_ring::resends::ReplyDue;
use crate::hash_ring::stored_writes::StoredWrites;
use crate::hash_ring::{HashRing, State, Written};

impl State {
    /// Whether every node of the write's preference list has confirmed it.
    pub fn is_kept(&self, ring: &HashRing, write: &Written) -> bool {
        let list = ring.preference_list(&self.placing, write.key);
        list.iter().all(|node| write.acked.contains(node))
    }

    /// Stores `version` of `key` if it is newer than the local one, and returns whether it was.
    /// `over` lists the versions that it supersedes, and is empty unless this node assigned the
    /// version.
    pub fn write(&mut self, key: RequestText, version: Version, over: Vec<Version>) -> bool {
        let write = Written { key, version, over, acked: Vec::new(), due: ReplyDue::default() };
        match self.written.binary_search_by_key(&key, |write| write.key) {
            Ok(index) if self.written[index].version >= version => return false,
            Ok(index) => self.written[index] = write,
            Err(index) => self.written.insert(index, write),
        }

        // No replica has confirmed the new version yet.
        if let Err(place) = self.pending.0.binary_search(&key) {
            self.pending.0.insert(place, key);
        }
        self.record.written.insert(key, version);
        true
    }

    pub(super) fn copy_writes_to_record(&mut self) {
        self.record.written = StoredWrites::default();
        for write in &self.written {
            self.record.written.insert(write.key, write.version);
        }
    }

    /// Returns the version of `key` at this node, or `None` if it has no client's write of the key.
    pub fn version(&self, key: RequestText) -> Option<Version> {
        Some(self.written[self.index_of(key)?].version)
    }

    /// Returns whether all of this node's writes belong here and are on all their replicas. Removes
    /// such writes from `pending`, and stops at the first write that still needs work.
    pub(super) fn settle_writes(&mut self, ring: &HashRing, me: NodeId) -> bool {
        while let Some(key) = self.pending.0.last() {
            let write = self.index_of(*key).map(|index| &self.written[index]);
            if write.is_some_and(|write| !self.is_settled_write(ring, me, write)) {
                return false;
            }
            self.pending.0.pop();
        }
        true
    }

    /// Whether this node is a replica of the write's key, and every replica has confirmed the
    /// write.
    pub(super) fn is_settled_write(&self, ring: &HashRing, me: NodeId, write: &Written) -> bool {
        self.placing.kept(me).contains(ring.key_place(write.key)) && self.is_kept(ring, write)
    }

    /// Returns the index of a key's write in `written`.
    pub(super) fn index_of(&self, key: RequestText) -> Option<usize> {
        self.written.binary_search_by_key(&key, |write| write.key).ok()
    }
}
