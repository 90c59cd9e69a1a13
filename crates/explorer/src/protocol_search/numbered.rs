//! Values with numbers: each different value is kept once.

use std::hash::Hash;

use splitbrain_sim::fingerprint;

use crate::protocol_search::tables::mix;
use crate::visited::Part;

/// Different values, each with its number and its hash.
pub struct Numbered<T> {
    pub values: Vec<T>,
    numbers: Part,
    /// The memory behind the values, roughly: twice what is hashed of them.
    heap_bytes: usize,
}

/// The hash of a part of a state. Parts of different kinds are told apart by `kind`.
pub fn hash_of(kind: u8, part: &impl Hash) -> u64 {
    mix(fingerprint::of(&(kind, part))).max(1)
}

pub const NODE: u8 = 0;
pub const MESSAGE: u8 = 1;
pub const SURROUNDINGS: u8 = 2;
pub const OBSERVER: u8 = 3;
pub const STIMULUS: u8 = 4;

/// Where to look next when another value has the same hash.
fn next_key(key: u64) -> u64 {
    mix(key.wrapping_add(1)).max(1)
}

impl<T: Eq + Hash> Numbered<T> {
    pub fn new() -> Numbered<T> {
        Numbered { values: Vec::new(), numbers: Part::default(), heap_bytes: 0 }
    }

    /// The number of a value that is new, or `Err` with the number that it has.
    pub fn add(&mut self, hash: u64, value: T) -> Result<u32, u32> {
        let mut key = hash;
        while let Some(number) = self.numbers.get(key) {
            if self.values[number as usize] == value {
                return Err(number as u32);
            }
            key = next_key(key);
        }
        let number = self.values.len();
        self.numbers.insert(key, number as u64);
        self.heap_bytes += fingerprint::hashed_bytes(&value) * 2;
        self.values.push(value);
        Ok(number as u32)
    }

    /// The number of a value that was added.
    pub fn find(&self, hash: u64, value: &T) -> Option<u32> {
        let mut key = hash;
        while let Some(number) = self.numbers.get(key) {
            if self.values[number as usize] == *value {
                return Some(number as u32);
            }
            key = next_key(key);
        }
        None
    }

    pub fn bytes(&self) -> u64 {
        let values = self.values.capacity() * size_of::<T>() + self.heap_bytes;
        values as u64 + self.numbers.bytes()
    }
}
