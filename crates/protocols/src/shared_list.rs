//! A list that only grows, and whose copies share what they have in common. A node puts a copy of
//! its log into each write to its disk, and the recording of a run keeps many of those.

use std::fmt;
use std::fmt::Debug;
use std::hash::{Hash, Hasher};
use std::ops::Range;
use std::sync::Arc;

const BLOCK_LEN: usize = 32;

/// It compares, hashes and prints like a `Vec`, on which the hashes in links depend.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct SharedList<T> {
    /// All but the last are full, and none is empty.
    blocks: Vec<Arc<Vec<T>>>,
}

impl<T> SharedList<T> {
    pub fn len(&self) -> usize {
        self.blocks.last().map_or(0, |last| (self.blocks.len() - 1) * BLOCK_LEN + last.len())
    }

    pub fn is_empty(&self) -> bool {
        self.blocks.is_empty()
    }

    pub fn get(&self, index: usize) -> Option<&T> {
        self.blocks.get(index / BLOCK_LEN)?.get(index % BLOCK_LEN)
    }

    pub fn last(&self) -> Option<&T> {
        self.blocks.last()?.last()
    }

    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &T> {
        self.blocks.iter().flat_map(|block| block.iter())
    }

    /// The items at those of the indexes that the list has.
    pub fn range(&self, indexes: Range<usize>) -> impl DoubleEndedIterator<Item = &T> {
        (indexes.start..indexes.end.min(self.len())).filter_map(|index| self.get(index))
    }

    /// The items after the first `count`.
    pub fn after(&self, count: usize) -> impl DoubleEndedIterator<Item = &T> {
        self.range(count..usize::MAX)
    }
}

impl<T: Clone + Eq> SharedList<T> {
    pub fn push(&mut self, item: T) {
        match self.blocks.last_mut().filter(|last| last.len() < BLOCK_LEN) {
            Some(last) => Arc::make_mut(last).push(item),
            None => self.blocks.push(Arc::new(vec![item])),
        }
    }

    /// The number of items with which both lists begin.
    pub fn common(&self, other: &SharedList<T>) -> usize {
        // Blocks that are shared compare in one step.
        let blocks = self.blocks.iter().zip(&other.blocks).take_while(|(own, other)| own == other);
        let equal = self.len().min(blocks.count() * BLOCK_LEN);
        let rest = self.after(equal).zip(other.after(equal));
        equal + rest.take_while(|(own, other)| own == other).count()
    }
}

impl<T> Default for SharedList<T> {
    fn default() -> Self {
        SharedList { blocks: Vec::new() }
    }
}

impl<T: Debug> Debug for SharedList<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.iter()).finish()
    }
}

impl<T: Hash> Hash for SharedList<T> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        hasher.write_usize(self.len());
        self.iter().for_each(|item| item.hash(hasher));
    }
}

#[cfg(test)]
mod tests {
    use splitbrain_sim::fingerprint;

    use super::*;

    type Item = (usize, bool);

    /// Lists of lengths around those of blocks, which part at such places, and their models.
    fn lists() -> Vec<(SharedList<Item>, Vec<Item>)> {
        let mut lists = Vec::new();
        for odd in [0, 31, 32, 40, 99] {
            let (mut list, mut model) = (SharedList::default(), Vec::new());
            for index in 0..70 {
                if [0, 1, 31, 32, 33, 64, 69].contains(&index) {
                    lists.push((list.clone(), model.clone()));
                }
                list.push((index, index == odd));
                model.push((index, index == odd));
            }
        }
        lists
    }

    #[test]
    fn it_reads_hashes_and_prints_like_a_vec_and_leaves_its_copies_alone() {
        for (list, model) in lists() {
            assert_eq!((list.len(), list.last()), (model.len(), model.last()));
            assert!(list.range(30..65).eq(model.iter().take(65).skip(30)));
            assert_eq!(format!("{list:?}"), format!("{model:?}"));
            assert_eq!(fingerprint::of(&list), fingerprint::of(&model));
        }
    }

    #[test]
    fn it_compares_like_a_vec() {
        for (one, one_model) in lists() {
            for (other, other_model) in lists() {
                assert_eq!(one.cmp(&other), one_model.cmp(&other_model));
                let common = one_model.iter().zip(&other_model).take_while(|(a, b)| a == b);
                assert_eq!(one.common(&other), common.count());
            }
        }
    }
}
