//! The versions of a key: who wrote them, who found them, and what is known of their order.

use std::collections::BTreeMap;

/// The versions of a key that committed transactions wrote. Their indices count from 1; index 0 is
/// what the key held at first.
pub struct Versions {
    pub key: u32,
    /// A read of a list finds the elements of all writers, one of a register only the last version.
    pub is_list: bool,
    /// One version for each transaction, its last.
    pub writers: Vec<Writer>,
    /// So many writers, from the first one on, are in the order of their versions. That of the
    /// others is unknown. If the key is a list, theirs are elements that nobody found.
    pub ordered: usize,
    /// Sorted by readers, then by indices.
    pub reads: Vec<Read>,
    indices: BTreeMap<usize, usize>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Writer {
    pub transaction: usize,
    pub version: i64,
}

/// A read that found the version at an index, and not one of its own transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Read {
    pub reader: usize,
    pub index: usize,
}

impl Versions {
    /// Versions without reads.
    pub fn new(key: u32, is_list: bool, writers: Vec<Writer>, ordered: usize) -> Versions {
        let indices = writers.iter().map(|writer| writer.transaction).zip(1..).collect();
        Versions { key, is_list, writers, ordered, reads: Vec::new(), indices }
    }

    /// The index of the version that a transaction wrote.
    pub fn index_of(&self, transaction: usize) -> Option<usize> {
        self.indices.get(&transaction).copied()
    }

    pub fn version(&self, index: usize) -> Option<i64> {
        Some(self.writers[index.checked_sub(1)?].version)
    }

    /// The version that a writer of the key wrote.
    pub fn written_by(&self, transaction: usize) -> i64 {
        let version = self.index_of(transaction).and_then(|index| self.version(index));
        version.unwrap_or_default()
    }

    /// The first version, by indices, that a reader of the key found.
    pub fn found_by(&self, transaction: usize) -> Option<i64> {
        let first = self.reads.partition_point(|read| read.reader < transaction);
        self.version(self.reads.get(first)?.index)
    }

    /// The writers of what a read found.
    pub fn found_writers(&self, read: Read) -> &[Writer] {
        let first = if self.is_list { 0 } else { read.index.saturating_sub(1) };
        &self.writers[first..read.index]
    }

    /// The writers of whom it is known that a read did not find their versions, nor newer ones.
    pub fn newer_writers(&self, read: Read) -> &[Writer] {
        if read.index <= self.ordered { &self.writers[read.index..] } else { &[] }
    }
}
