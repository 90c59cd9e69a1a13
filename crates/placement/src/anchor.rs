//! AnchorHash (Mendelson, Vargaftik, Barabash, Lorenz, Keslassy and Orda, 2020), in the version
//! with four arrays. A key is hashed to one of all buckets that can ever exist. If that bucket has
//! been removed, the key is hashed to one of the buckets that worked at the time of its removal,
//! and so on.
//!
//! Buckets return in the reverse order of their removal. This order is the only state: two anchors
//! with the same buckets but a different past place keys differently.

use crate::error::PlacementError;

/// The state of AnchorHash: which buckets work, and the order in which the others were removed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Anchor {
    /// 0 for a working bucket, otherwise the number of buckets that worked just after its removal.
    /// A in the paper.
    worked: Vec<u32>,
    /// The working buckets, followed by the removed ones. W in the paper.
    working: Vec<u32>,
    /// The last position of each bucket in `working`. L in the paper.
    last: Vec<u32>,
    /// The bucket that took this bucket's position in `working`. K in the paper.
    successor: Vec<u32>,
    removed: Vec<u32>,
    count: u32,
}

/// The largest capacity of an [`Anchor`].
pub const CAPACITY_MAX: u32 = 1 << 20;

impl Anchor {
    /// An anchor with room for `capacity` buckets, the first `count` of which work.
    pub fn new(capacity: u32, count: u32) -> Result<Anchor, PlacementError> {
        if count == 0 {
            return Err(PlacementError::NoNodes);
        }
        if count > capacity {
            return Err(PlacementError::CapacityTooSmall { capacity, nodes: count as usize });
        }
        if capacity > CAPACITY_MAX {
            return Err(PlacementError::CapacityTooLarge { capacity });
        }
        let all: Vec<u32> = (0..capacity).collect();
        let mut anchor = Anchor {
            worked: vec![0; capacity as usize],
            working: all.clone(),
            last: all.clone(),
            successor: all,
            removed: Vec::new(),
            count: capacity,
        };
        for bucket in (count..capacity).rev() {
            anchor.remove(bucket);
        }
        Ok(anchor)
    }

    /// The number of working buckets.
    pub fn count(&self) -> u32 {
        self.count
    }

    /// Returns the number of buckets, working or removed.
    pub fn capacity(&self) -> u32 {
        self.worked.len() as u32
    }

    /// The paper's arrays A, W, L and K, in this order.
    pub fn arrays(&self) -> [&[u32]; 4] {
        [&self.worked, &self.working, &self.last, &self.successor]
    }

    /// The removed buckets; the last one returns first.
    pub fn removed(&self) -> &[u32] {
        &self.removed
    }

    /// Removes a working bucket. Returns false if it is the last one, or if it doesn't work.
    pub fn remove(&mut self, bucket: u32) -> bool {
        let index = bucket as usize;
        if self.worked.get(index) != Some(&0) || self.count == 1 {
            return false;
        }
        self.removed.push(bucket);
        self.count -= 1;
        let heir = self.working[self.count as usize];
        self.worked[index] = self.count;
        self.working[self.last[index] as usize] = heir;
        self.last[heir as usize] = self.last[index];
        self.successor[index] = heir;
        true
    }

    /// Restores the bucket removed last; `None` if all buckets work.
    pub fn add(&mut self) -> Option<u32> {
        let bucket = self.removed.pop()?;
        let index = bucket as usize;
        let heir = self.working[self.count as usize];
        self.worked[index] = 0;
        self.last[heir as usize] = self.count;
        self.working[self.last[index] as usize] = bucket;
        self.successor[index] = bucket;
        self.count += 1;
        Some(bucket)
    }

    /// Returns the working bucket for the hash of a key.
    pub fn lookup(&self, key: u64) -> u32 {
        let mut bucket = below(mix(key), self.capacity());
        while self.worked[bucket as usize] > 0 {
            let then = self.worked[bucket as usize];
            let mut next = below(mix(key ^ mix(u64::from(bucket) + 1)), then);
            while self.worked[next as usize] >= then {
                next = self.successor[next as usize];
            }
            bucket = next;
        }
        bucket
    }
}

fn below(hash: u64, bound: u32) -> u32 {
    (hash % u64::from(bound)) as u32
}

/// The hash of a key for one bucket: the finaliser of SplitMix64.
fn mix(value: u64) -> u64 {
    let z = value.wrapping_add(0x9e37_79b9_7f4a_7c15);
    let z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    z ^ (z >> 31)
}
