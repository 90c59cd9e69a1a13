//! What a node keeps for every transaction that it has seen, shared between its copies.

use std::fmt;
use std::fmt::Debug;
use std::ops::{Deref, DerefMut};

use litemap::LiteMap;

use crate::atomic_commit::shared::transaction::Id;
use crate::shared_map::SharedMap;

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ById<V: Ord>(SharedMap<Id, V>);

impl<V: Ord> Default for ById<V> {
    fn default() -> Self {
        ById(SharedMap::default())
    }
}

impl<V: Ord> Deref for ById<V> {
    type Target = SharedMap<Id, V>;

    fn deref(&self) -> &SharedMap<Id, V> {
        &self.0
    }
}

impl<V: Ord> DerefMut for ById<V> {
    fn deref_mut(&mut self) -> &mut SharedMap<Id, V> {
        &mut self.0
    }
}

/// Prints a `LiteMap`, because `export itf` would take the `{}` of an empty map for a set.
impl<V: Clone + Debug + Ord> Debug for ById<V> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let entries = Vec::from_iter(self.iter().map(|(id, value)| (*id, value.clone())));
        LiteMap::<Id, V>::from_sorted_store_unchecked(entries).fmt(f)
    }
}
