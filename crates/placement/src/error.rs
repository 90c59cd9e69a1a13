//! Errors in node lists and parameters, each described in one plain sentence.

use crate::anchor::CAPACITY_MAX;
use crate::maglev::SIZE_MAX;

/// Node numbers have 16 bits.
pub const NODES_MAX: usize = 1 << 16;
/// The most points that the page and the command line handle well.
pub const POINTS_MAX: u64 = 1 << 24;

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PlacementError {
    #[error("there is no node: every key needs one")]
    NoNodes,
    #[error("{count} nodes are too many, {NODES_MAX} are the most")]
    TooManyNodes { count: usize },
    #[error("two nodes have the number {id}")]
    DuplicateId { id: u16 },
    #[error("two nodes are called \"{label}\"")]
    DuplicateLabel { label: String },
    #[error("node {id} has no name")]
    EmptyLabel { id: u16 },
    #[error("node \"{label}\" has no point on the ring, it needs one at least")]
    NoPoints { label: String },
    #[error("a point belongs to node {id}, which is not in the list")]
    UnknownOwner { id: u16 },
    #[error("{count} points are too many, {POINTS_MAX} are the most")]
    TooManyPoints { count: u64 },
    #[error("node \"{label}\" has weight 0, the least is 1")]
    NoWeight { label: String },
    /// Its number of points was rounded down to zero.
    #[error(
        "node \"{label}\" weighs so little beside the others that it gets no point: give it more \
         weight, or all nodes more points"
    )]
    TooLight { label: String },
    #[error("a Maglev table's size must be a prime number, {size} is not one")]
    NotPrime { size: u32 },
    #[error("a Maglev table of {size} entries is too small for {nodes} nodes")]
    TableTooSmall { size: u32, nodes: usize },
    #[error("a Maglev table of {size} entries is too large, {SIZE_MAX} are the most")]
    TableTooLarge { size: u32 },
    #[error("an anchor with room for {capacity} nodes cannot hold {nodes}")]
    CapacityTooSmall { capacity: u32, nodes: usize },
    #[error("an anchor for {capacity} nodes is too large, {CAPACITY_MAX} are the most")]
    CapacityTooLarge { capacity: u32 },
}
