//! The stored bits of a stripe at one moment: a row for each disk, and what can still be read.

use splitbrain_base::lang::LocalizedText;
use splitbrain_sim::protocol::NodeId;

/// A stripe of one byte per disk, with every stored bit.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stripe {
    /// Names the codes, for instance `Reed–Solomon 4 + 2, SECDED on each disk`.
    pub title: LocalizedText,
    /// The bits that each disk stores, from left to right: at most 40.
    pub columns: Vec<BitColumn>,
    pub shards: Vec<Shard>,
    /// How many shards are left, in one short sentence: `4 of 6 shards are readable; 4 are needed.`
    pub summary: LocalizedText,
    /// Further sentences, such as from which disks a block is reconstructed.
    pub details: Vec<LocalizedText>,
    /// The costs of this code, followed by those of codes to compare it with. May be empty.
    pub costs: Vec<CodeCost>,
    /// Whether the shards are shares of a secret, of which the reader can select some. See
    /// [`StripeView::possible_secrets`](crate::views::StripeView::possible_secrets).
    pub has_shares: bool,
}

/// One position in the word that a disk stores.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BitColumn {
    /// The heading in up to three characters. It must be unique, because it names the bit.
    pub label: String,
    /// The `place` of the `Fault::Rot` that flips this bit.
    pub place: u32,
    /// Whether it is a check bit rather than a data bit.
    pub is_check: bool,
}

/// What one disk holds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Shard {
    pub node: NodeId,
    /// The part of the stripe, for instance `block a`, `parity 1` or `share 2`.
    pub name: LocalizedText,
    /// One bit for each of [`Stripe::columns`]; none if the disk is empty or lost.
    pub bits: Vec<Bit>,
    /// The result of reading the disk, without a check mark: `101: the syndrome points to bit 6`.
    pub reading: LocalizedText,
    pub outcome: ReadOutcome,
    /// The value that the disk should hold; `None` if there is none yet.
    pub expected: Option<u8>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bit {
    pub is_set: bool,
    /// Whether it differs from what was written.
    pub is_flipped: bool,
}

/// How reading a disk ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReadOutcome {
    /// The read returns the expected value, possibly after correcting it.
    Correct,
    /// The read returns a wrong value and reports no error.
    SilentlyWrong,
    /// The disk detects damage that it cannot correct.
    Detected,
    /// The disk is down or empty.
    Unavailable,
}

/// A row in the table of costs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CodeCost {
    /// For instance `4 + 2` or `3 replicas`.
    pub name: LocalizedText,
    /// The space used, in percent of the data's size: 150 for 4 + 2.
    pub space_percent: u32,
    /// The number of shards that are read to repair one.
    pub repair_reads: u32,
}
