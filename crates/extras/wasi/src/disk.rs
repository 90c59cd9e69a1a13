//! The durable contents of a node's disk. Versions share their unchanged blocks, and each block is
//! hashed once, so a sync costs little more than what changed.

use std::cmp::Ordering;
use std::collections::BTreeMap;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

use xxhash_rust::xxh64::{Xxh64, xxh64};

const BLOCK_BYTES: usize = 4096;

/// The files and directories that survive a crash. The default is an empty disk. Clones are cheap,
/// and disks are compared by their [digest](Disk::digest).
#[derive(Clone, Default)]
pub struct Disk {
    digest: u64,
    /// By path, without a leading slash. A directory has no contents.
    entries: Arc<BTreeMap<Arc<str>, Option<Contents>>>,
}

impl Disk {
    pub(crate) fn new(entries: BTreeMap<Arc<str>, Option<Contents>>) -> Disk {
        let mut hasher = Xxh64::new(0);
        for (path, contents) in &entries {
            hasher.update(path.as_bytes());
            hasher.update(&[0, u8::from(contents.is_some())]);
            if let Some(contents) = contents {
                hasher.update(&contents.len().to_le_bytes());
                contents.0.iter().for_each(|block| hasher.update(&block.digest.to_le_bytes()));
            }
        }
        let digest = if entries.is_empty() { 0 } else { hasher.digest() };
        Disk { digest, entries: Arc::new(entries) }
    }

    /// A hash of all paths and contents, the same on every machine. It is 0 for the empty disk.
    pub fn digest(&self) -> u64 {
        self.digest
    }

    /// Returns the path, such as `data/log`, and the size in bytes of each file, sorted by path.
    pub fn files(&self) -> impl Iterator<Item = (&str, u64)> {
        self.entries().filter_map(|(path, contents)| Some((&**path, contents.as_ref()?.len())))
    }

    /// Returns the contents of one of the [files](Disk::files).
    pub fn read(&self, path: &str) -> Option<Vec<u8>> {
        Some(self.entries.get(path)?.as_ref()?.read(0, u64::MAX))
    }

    pub(crate) fn entries(&self) -> impl Iterator<Item = (&Arc<str>, &Option<Contents>)> {
        self.entries.iter()
    }
}

impl fmt::Debug for Disk {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Disk {:016x} ", self.digest)?;
        f.debug_map().entries(self.files()).finish()
    }
}

impl PartialEq for Disk {
    fn eq(&self, other: &Disk) -> bool {
        self.digest == other.digest
    }
}

impl Eq for Disk {}

impl PartialOrd for Disk {
    fn partial_cmp(&self, other: &Disk) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Disk {
    fn cmp(&self, other: &Disk) -> Ordering {
        self.digest.cmp(&other.digest)
    }
}

impl Hash for Disk {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.digest.hash(state);
    }
}

#[derive(Clone, Default)]
struct Block {
    digest: u64,
    bytes: Vec<u8>,
}

/// The bytes of a file, copied on write. Every block but the last is full.
#[derive(Clone, Default)]
pub struct Contents(Arc<Vec<Arc<Block>>>);

impl Contents {
    pub fn len(&self) -> u64 {
        self.0.last().map_or(0, |last| (self.0.len() - 1) * BLOCK_BYTES + last.bytes.len()) as u64
    }

    /// The size of the list of blocks.
    pub(crate) fn index_bytes(&self) -> u64 {
        8 * self.0.len() as u64
    }

    /// Returns up to `count` bytes from `offset` on.
    pub fn read(&self, offset: u64, count: u64) -> Vec<u8> {
        let end = offset.saturating_add(count).min(self.len()) as usize;
        let mut at = offset.min(self.len()) as usize;
        let mut bytes = Vec::with_capacity(end - at);
        while at < end {
            let rest = &self.0[at / BLOCK_BYTES].bytes[at % BLOCK_BYTES..];
            let part = &rest[..rest.len().min(end - at)];
            bytes.extend_from_slice(part);
            at += part.len();
        }
        bytes
    }

    /// Overwrites bytes that lie within the file.
    pub fn write(&mut self, offset: u64, mut bytes: &[u8]) {
        let mut at = offset as usize;
        while !bytes.is_empty() {
            let start = at % BLOCK_BYTES;
            let (part, rest) = bytes.split_at(bytes.len().min(BLOCK_BYTES - start));
            self.edit(at / BLOCK_BYTES, |block| block[start..][..part.len()].copy_from_slice(part));
            at += part.len();
            bytes = rest;
        }
    }

    /// Truncates the file, or extends it with zeros.
    pub fn resize(&mut self, len: u64) {
        let first_changed = self.len().min(len) as usize / BLOCK_BYTES;
        let count = (len as usize).div_ceil(BLOCK_BYTES);
        Arc::make_mut(&mut self.0).resize_with(count, Arc::default);
        for index in first_changed..count {
            let block_len = (len as usize - index * BLOCK_BYTES).min(BLOCK_BYTES);
            self.edit(index, |block| block.resize(block_len, 0));
        }
    }

    /// Returns the size of the blocks that this version does not share with `older`.
    pub(crate) fn bytes_added_to(&self, older: &Contents) -> u64 {
        let added = self.0.iter().enumerate().map(|(index, block)| {
            let is_shared = older.0.get(index).is_some_and(|old| Arc::ptr_eq(old, block));
            if is_shared { 0 } else { block.bytes.len() as u64 }
        });
        added.sum()
    }

    fn edit(&mut self, index: usize, change: impl FnOnce(&mut Vec<u8>)) {
        let block = Arc::make_mut(&mut Arc::make_mut(&mut self.0)[index]);
        change(&mut block.bytes);
        block.digest = xxh64(&block.bytes, 0);
    }
}
