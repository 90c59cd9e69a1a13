//! Rendezvous hashing, or highest random weight (Thaler and Ravishankar, 1998): every node has a
//! score for the key, and the highest score wins. A node that joins or leaves doesn't change the
//! other scores, so only its own keys move.
//!
//! The score is that of the library clandestined: the hash of `node-key`, by default with murmur3.
//! If scores are equal, the larger name wins. Weights follow the logarithmic method of
//! Schindelhauer and Schomaker: the smallest `-log(score) / weight` wins, which gives every node
//! exactly its share and, with equal weights, the same winner. The logarithm is computed with
//! integers, so that all machines agree.

use crate::error::PlacementError;
use crate::hash::{HashKind, murmur3_32};
use crate::ring::{Member, check};

/// Rendezvous hashing over one list of nodes.
#[derive(Clone, Debug)]
pub struct Rendezvous {
    hash: HashKind,
    /// The seed of murmur3; the other hashes have none.
    seed: u32,
    candidates: Vec<Candidate>,
    has_weights: bool,
    /// The buffer for `node-key`, reused for all lookups.
    text: Vec<u8>,
}

#[derive(Clone, Debug)]
struct Candidate {
    id: u16,
    /// The node's name and a dash.
    prefix: Vec<u8>,
    weight: u32,
}

/// The number of fractional bits of a logarithm. Neighbouring scores differ by at least 2^8 units.
const FRACTION_BITS: u32 = 40;

impl Rendezvous {
    /// Prepares lookups among these nodes. Only [`HashKind::Murmur3`] uses the seed.
    pub fn new(
        members: &[Member],
        hash: HashKind,
        seed: u32,
    ) -> Result<Rendezvous, PlacementError> {
        check(members)?;
        let mut members: Vec<&Member> = members.iter().collect();
        // Later nodes win ties, so larger names have to come later.
        members.sort_by(|a, b| a.label.cmp(&b.label));
        let has_weights = members.array_windows().any(|[a, b]| a.weight != b.weight);
        let candidate = |member: &Member| Candidate {
            id: member.id,
            prefix: format!("{}-", member.label).into_bytes(),
            weight: member.weight,
        };
        let candidates = members.into_iter().map(candidate).collect();
        Ok(Rendezvous { hash, seed, candidates, has_weights, text: Vec::new() })
    }

    /// Returns the id of the key's node, and its score.
    pub fn winner(&mut self, key: &[u8]) -> (u16, u32) {
        if self.has_weights { self.lightest(key) } else { self.highest(key) }
    }

    /// The first `count` nodes in order of preference, which hold the replicas. If the first node
    /// leaves, the second one takes over.
    pub fn ranking(&mut self, key: &[u8], count: usize) -> Vec<u16> {
        let mut costs: Vec<((u64, u32), u16)> = Vec::with_capacity(self.candidates.len());
        // The later one wins a tie.
        for index in (0..self.candidates.len()).rev() {
            let score = self.score(index, key);
            let cost = if self.has_weights { cost(score) } else { u64::from(!score) };
            costs.push(((cost, self.candidates[index].weight), self.candidates[index].id));
        }
        costs.sort_by(|(a, _), (b, _)| less(*b, *a).cmp(&less(*a, *b)));
        costs.into_iter().take(count).map(|(_, id)| id).collect()
    }

    fn highest(&mut self, key: &[u8]) -> (u16, u32) {
        let (mut id, mut best) = (self.candidates[0].id, 0);
        for index in 0..self.candidates.len() {
            let score = self.score(index, key);
            if score >= best {
                (id, best) = (self.candidates[index].id, score);
            }
        }
        (id, best)
    }

    fn lightest(&mut self, key: &[u8]) -> (u16, u32) {
        let mut winner = (self.candidates[0].id, self.score(0, key));
        let mut best = (cost(winner.1), self.candidates[0].weight);
        for index in 1..self.candidates.len() {
            let score = self.score(index, key);
            let Candidate { id, weight, .. } = self.candidates[index];
            // Skips the logarithm for nodes that can't win.
            if less(best, (cost_at_least(score), weight)) {
                continue;
            }
            let own = (cost(score), weight);
            if !less(best, own) {
                (best, winner) = (own, (id, score));
            }
        }
        winner
    }

    fn score(&mut self, index: usize, key: &[u8]) -> u32 {
        self.text.clear();
        self.text.extend_from_slice(&self.candidates[index].prefix);
        self.text.extend_from_slice(key);
        match self.hash {
            HashKind::Murmur3 => murmur3_32(&self.text, self.seed),
            hash => hash.key(&self.text),
        }
    }
}

/// Whether fraction `a` (cost and weight) is smaller than `b`.
fn less(a: (u64, u32), b: (u64, u32)) -> bool {
    u128::from(a.0) * u128::from(b.1) < u128::from(b.0) * u128::from(a.1)
}

/// `-log2(u)` where u, in the middle of the score's step, is (2 score + 1) / 2^33.
fn cost(score: u32) -> u64 {
    let odd = 2 * u64::from(score) + 1;
    (33 << FRACTION_BITS) - log2(odd)
}

/// The value `1 - u`, a lower bound of `-log2(u)`.
fn cost_at_least(score: u32) -> u64 {
    ((1_u64 << 33) - (2 * u64::from(score) + 1)) << (FRACTION_BITS - 33)
}

/// The binary logarithm of a positive number, rounded down, bit by bit: squaring a number between
/// 1 and 2 doubles its logarithm, and whether the square passes 2 is the next bit.
fn log2(number: u64) -> u64 {
    let whole = number.ilog2();
    let mut mantissa = number << (62 - whole);
    let mut bits = u64::from(whole);
    for _ in 0..FRACTION_BITS {
        let square = ((u128::from(mantissa) * u128::from(mantissa)) >> 62) as u64;
        let carry = square >> 63;
        mantissa = square >> carry;
        bits = bits << 1 | carry;
    }
    bits
}
