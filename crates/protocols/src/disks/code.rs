//! The codes across disks. Each turns k bytes into k + m shards, any k of which determine the rest.

use crate::disks::gf256::{evaluate, interpolate};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum CodeKind {
    /// k is 1, and every shard is the block.
    Replicas,
    /// RAID 5: m is 1, and the last shard is the XOR of the others.
    Xor,
    /// Shard i is the value at x = i of the polynomial through the data. This is the systematic
    /// Vandermonde code of Backblaze's and klauspost's libraries. With m = 1 it is not XOR.
    ReedSolomon,
    /// The secret is the value of a polynomial at x = 0, and shard i its value at x = i + 1.
    Shamir,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Code {
    pub kind: CodeKind,
    /// The number of shards that determine the stripe.
    pub k: u8,
    /// The number of redundant shards.
    pub m: u8,
}

/// The value of every shard, in the order of the disks.
pub type Shards = Vec<u8>;

impl Code {
    pub(crate) fn shard_count(self) -> u8 {
        self.k + self.m
    }

    /// The number of bytes that clients can store.
    pub fn block_count(self) -> u8 {
        if self.kind == CodeKind::Shamir { 1 } else { self.k }
    }

    /// Encodes k bytes: the blocks, or for Shamir the secret and then the other coefficients.
    pub fn encode(self, data: &[u8]) -> Shards {
        match self.kind {
            CodeKind::Shamir => (1..=self.shard_count()).map(|x| evaluate(data, x)).collect(),
            _ => self.reconstruct(&(0..).zip(data.iter().copied()).collect::<Vec<_>>()),
        }
    }

    /// Reconstructs all shards from the first k of `known`, each with its index.
    ///
    /// # Panics
    ///
    /// Panics if fewer than k are known.
    pub fn reconstruct(self, known: &[(u8, u8)]) -> Shards {
        let (known, indices) = (&known[..self.k.into()], 0..self.shard_count());
        match self.kind {
            CodeKind::Replicas | CodeKind::ReedSolomon => {
                indices.map(|index| interpolate(known, index)).collect()
            }
            CodeKind::Xor => {
                let missing = known.iter().fold(0, |sum, (_, value)| sum ^ value);
                let find = |index| known.iter().find(|(at, _)| *at == index);
                indices.map(|index| find(index).map_or(missing, |(_, value)| *value)).collect()
            }
            CodeKind::Shamir => {
                let points = share_points(known);
                indices.map(|index| interpolate(&points, index + 1)).collect()
            }
        }
    }

    /// Returns the blocks of a stripe, or its secret.
    pub fn blocks(self, shards: &[u8]) -> Vec<u8> {
        let first = shards[..self.k.into()].iter().copied();
        match self.kind {
            CodeKind::Shamir => vec![interpolate(&(1..).zip(first).collect::<Vec<_>>(), 0)],
            _ => first.collect(),
        }
    }

    /// Returns the stripe with one block replaced. A new secret keeps the other coefficients.
    pub fn with_block(self, shards: &[u8], block: u8, value: u8) -> Shards {
        let mut blocks = self.blocks(shards);
        let old = std::mem::replace(&mut blocks[usize::from(block)], value);
        match self.kind {
            CodeKind::Shamir => shards.iter().map(|share| share ^ old ^ value).collect(),
            _ => self.encode(&blocks),
        }
    }

    /// Returns the secrets for which some polynomial of degree below k has these Shamir shares.
    pub fn possible_secrets(self, shares: &[(u8, u8)]) -> Vec<u8> {
        let points = share_points(shares);
        let (free, determined) = points.split_at(points.len().min(usize::from(self.k) - 1));
        let fits = |secret: &u8| {
            let polynomial = [&[(0, *secret)], free].concat();
            determined.iter().all(|(x, y)| interpolate(&polynomial, *x) == *y)
        };
        (0..=u8::MAX).filter(fits).collect()
    }
}

fn share_points(shares: &[(u8, u8)]) -> Vec<(u8, u8)> {
    shares.iter().map(|(index, share)| (index + 1, *share)).collect()
}
