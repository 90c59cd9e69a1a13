//! The clients' writes on a node's disk, shared between the copies that each write makes of it.

use std::fmt;
use std::fmt::Debug;

use splitbrain_sim::request_text::RequestText;

use crate::hash_ring::messages::Version;
use crate::shared_map::SharedMap;

/// It compares, hashes and prints like a sorted `Vec` of keys with their versions.
#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct StoredWrites(SharedMap<RequestText, Version>);

impl StoredWrites {
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn iter(&self) -> impl Iterator<Item = (&RequestText, &Version)> {
        self.0.iter()
    }

    pub(super) fn version(&self, key: RequestText) -> Option<Version> {
        self.0.get(&key).copied()
    }

    pub(super) fn insert(&mut self, key: RequestText, version: Version) {
        self.0.insert(key, version);
    }
}

impl Debug for StoredWrites {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.iter()).finish()
    }
}
