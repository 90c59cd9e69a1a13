//! Maglev hashing (Eisenbud et al., NSDI 2016): each node has a permutation of the table's entries.
//! The nodes take turns, and each takes the first entry of its permutation that is still free, so
//! that their numbers of entries differ by one at most.
//!
//! The size of the table must be prime: only then does every `skip` visit all entries.

use crate::error::PlacementError;
use crate::hash::siphash;

/// The paper's smaller size, enough for some hundred nodes.
pub const SIZE: u32 = 65_537;
/// The most entries of a [`Table`].
pub const SIZE_MAX: u32 = 1 << 24;

/// The order of preference of a node: `offset`, then always `skip` further.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Permutation {
    offset: u32,
    skip: u32,
}

/// Maglev's lookup table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Table {
    /// For each entry, the index of its node in the list.
    entries: Vec<u16>,
}

impl Permutation {
    /// Offset and skip as in the paper: offset = h1 mod M, skip = h2 mod (M - 1) + 1.
    pub fn from_hashes(h1: u64, h2: u64, size: u32) -> Permutation {
        let size = u64::from(size.max(2));
        Permutation { offset: (h1 % size) as u32, skip: (h2 % (size - 1) + 1) as u32 }
    }

    /// Uses the two halves of the SipHash-2-4 of the node's name, like go-maglev.
    pub fn of(label: &str, size: u32) -> Permutation {
        let hash = siphash(label.as_bytes(), 0xdead_beef_cafe_babe, 0);
        Permutation::from_hashes(hash >> 32, hash & 0xffff_ffff, size)
    }

    /// The entries in order of preference.
    pub fn entries(self, size: u32) -> impl Iterator<Item = u32> {
        let mut entry = self.offset;
        (0..size).map(move |_| {
            let this = entry;
            entry = self.after(entry, size);
            this
        })
    }

    fn after(self, entry: u32, size: u32) -> u32 {
        // Both are below the size, so the sum can't overflow.
        let next = entry + self.skip;
        if next < size { next } else { next - size }
    }
}

impl Table {
    /// Fills the table for nodes with these permutations.
    pub fn new(permutations: &[Permutation], size: u32) -> Result<Table, PlacementError> {
        if !is_prime(size) {
            return Err(PlacementError::NotPrime { size });
        }
        if size > SIZE_MAX {
            return Err(PlacementError::TableTooLarge { size });
        }
        if permutations.is_empty() {
            return Err(PlacementError::NoNodes);
        }
        if permutations.len() > size.min(1 << 16) as usize {
            return Err(PlacementError::TableTooSmall { size, nodes: permutations.len() });
        }
        Ok(Table { entries: share_out(permutations, size) })
    }

    /// For each entry, the index of its node in the list.
    pub fn entries(&self) -> &[u16] {
        &self.entries
    }

    /// Returns the index of the node for the hash of a key.
    pub fn lookup(&self, hash: u64) -> u16 {
        self.entries[(hash % self.entries.len() as u64) as usize]
    }
}

fn share_out(permutations: &[Permutation], size: u32) -> Vec<u16> {
    let mut entries: Vec<Option<u16>> = vec![None; size as usize];
    let mut wanted: Vec<u32> = permutations.iter().map(|order| order.offset).collect();
    let turns = (0..permutations.len()).cycle().take(size as usize);
    for node in turns {
        let mut entry = wanted[node];
        while entries[entry as usize].is_some() {
            entry = permutations[node].after(entry, size);
        }
        entries[entry as usize] = Some(node as u16);
        wanted[node] = permutations[node].after(entry, size);
    }
    entries.into_iter().flatten().collect()
}

/// Returns whether the number is prime, as the size of a [`Table`] must be.
pub fn is_prime(number: u32) -> bool {
    let number = u64::from(number);
    number >= 2 && (2..).take_while(|d| d * d <= number).all(|d| !number.is_multiple_of(d))
}
