//! A sorted map whose copies share what they have in common. A node keeps something for every
//! request, and the recording of a run keeps many copies of each node.

use std::cmp::Ordering;
use std::fmt;
use std::fmt::Debug;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// A block is split when it has more entries.
const BLOCK_MAX: usize = 64;

type Block<K, V> = Vec<(K, Arc<V>)>;

/// It compares, hashes and prints like a `BTreeMap`, however its entries are split into blocks.
#[derive(Clone)]
pub struct SharedMap<K, V> {
    /// In order, and none is empty.
    blocks: Vec<Arc<Block<K, V>>>,
}

impl<K, V> SharedMap<K, V> {
    pub fn is_empty(&self) -> bool {
        self.blocks.is_empty()
    }

    pub fn len(&self) -> usize {
        self.blocks.iter().map(|block| block.len()).sum()
    }

    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (&K, &V)> {
        self.blocks.iter().flat_map(|block| block.iter()).map(|(key, value)| (key, &**value))
    }

    pub fn values(&self) -> impl DoubleEndedIterator<Item = &V> {
        self.iter().map(|(_, value)| value)
    }
}

impl<K: Copy + Ord, V: Clone> SharedMap<K, V> {
    /// The block in which a key is or belongs, and its index there: `Ok` if the map has it.
    fn find(&self, key: K) -> (usize, Result<usize, usize>) {
        let block = self.blocks.partition_point(|block| block[0].0 <= key).saturating_sub(1);
        let entries = self.blocks.get(block).map_or(&[][..], |block| &block[..]);
        (block, entries.binary_search_by_key(&key, |(key, _)| *key))
    }

    pub fn get(&self, key: &K) -> Option<&V> {
        let (block, index) = self.find(*key);
        index.ok().map(|index| &*self.blocks[block][index].1)
    }

    pub fn get_mut(&mut self, key: &K) -> Option<&mut V> {
        let (block, index) = self.find(*key);
        index.ok().map(|index| self.value_mut(block, index))
    }

    /// Returns the value of a key, after inserting `new()` if it has none.
    pub fn get_or_insert_with(&mut self, key: K, new: impl FnOnce() -> V) -> &mut V {
        let (block, index) = match self.find(key) {
            (block, Ok(index)) => (block, index),
            (block, Err(index)) => self.insert_at(block, index, (key, Arc::new(new()))),
        };
        self.value_mut(block, index)
    }

    pub fn insert(&mut self, key: K, value: V) {
        match self.find(key) {
            (block, Ok(index)) => *self.value_mut(block, index) = value,
            (block, Err(index)) => _ = self.insert_at(block, index, (key, Arc::new(value))),
        }
    }

    /// The entries from the key `first` to the key `last`, inclusive.
    pub fn range(&self, first: K, last: K) -> impl DoubleEndedIterator<Item = (&K, &V)> {
        let blocks = self.blocks.get(self.find(first).0..=self.find(last).0).unwrap_or_default();
        let entries = blocks.iter().flat_map(move |block| {
            let from = &block[block.partition_point(|(key, _)| *key < first)..];
            &from[..from.partition_point(|(key, _)| *key <= last)]
        });
        entries.map(|(key, value)| (key, &**value))
    }

    /// Removes the entries before a key.
    pub fn remove_before(&mut self, key: K) {
        let (block, Ok(index) | Err(index)) = self.find(key);
        self.blocks.drain(..block);
        if index > 0 {
            Arc::make_mut(&mut self.blocks[0]).drain(..index);
            self.blocks.retain(|block| !block.is_empty());
        }
    }

    fn value_mut(&mut self, block: usize, index: usize) -> &mut V {
        Arc::make_mut(&mut Arc::make_mut(&mut self.blocks[block])[index].1)
    }

    /// Returns the block and the index that the entry gets.
    fn insert_at(&mut self, block: usize, index: usize, entry: (K, Arc<V>)) -> (usize, usize) {
        if self.blocks.is_empty() {
            self.blocks.push(Arc::default());
        }
        let entries = Arc::make_mut(&mut self.blocks[block]);
        entries.insert(index, entry);
        if entries.len() <= BLOCK_MAX {
            return (block, index);
        }
        let upper = entries.split_off(BLOCK_MAX / 2);
        self.blocks.insert(block + 1, Arc::new(upper));
        index.checked_sub(BLOCK_MAX / 2).map_or((block, index), |index| (block + 1, index))
    }
}

impl<K, V> Default for SharedMap<K, V> {
    fn default() -> Self {
        SharedMap { blocks: Vec::new() }
    }
}

impl<K: Debug, V: Debug> Debug for SharedMap<K, V> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_map().entries(self.iter()).finish()
    }
}

impl<K: Eq, V: Eq> PartialEq for SharedMap<K, V> {
    fn eq(&self, other: &Self) -> bool {
        // What is shared compares in one step.
        self.blocks == other.blocks || self.iter().eq(other.iter())
    }
}

impl<K: Eq, V: Eq> Eq for SharedMap<K, V> {}

impl<K: Ord, V: Ord> PartialOrd for SharedMap<K, V> {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl<K: Ord, V: Ord> Ord for SharedMap<K, V> {
    fn cmp(&self, other: &Self) -> Ordering {
        self.iter().cmp(other.iter())
    }
}

impl<K: Hash, V: Hash> Hash for SharedMap<K, V> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        hasher.write_usize(self.len());
        self.iter().for_each(|entry| entry.hash(hasher));
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use splitbrain_sim::fingerprint;
    use splitbrain_testkit::chance::Chance;

    use super::*;

    #[test]
    fn it_behaves_like_a_btree_map_and_leaves_its_copies_alone() {
        let mut chance = Chance::new(1);
        let (mut map, mut model) = (SharedMap::<u64, u64>::default(), BTreeMap::new());
        let mut copies = Vec::new();
        for step in 0..4_000 {
            let key = chance.between(0, 500);
            if chance.one_in(400) {
                map.remove_before(key);
                model = model.split_off(&key);
            } else if chance.one_in(2) {
                map.insert(key, step);
                model.insert(key, step);
            } else {
                *map.get_or_insert_with(key, || 7) += 1;
                *model.entry(key).or_insert(7) += 1;
            }
            let probe = chance.between(0, 501);
            assert_eq!(map.get(&probe), model.get(&probe));
            let last = probe + chance.between(0, 150);
            assert!(map.range(probe, last).rev().eq(model.range(probe..=last).rev()));
            copies.extend((step % 100 == 0).then(|| (map.clone(), model.clone())));
        }
        for (map, model) in copies {
            assert_eq!(format!("{map:?}"), format!("{model:?}"));
            assert_eq!(fingerprint::of(&map), fingerprint::of(&model));
        }
        map.remove_before(501);
        assert!(map.is_empty());
    }
}
