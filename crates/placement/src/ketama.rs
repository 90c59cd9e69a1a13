//! The weights of ketama, as in libketama and libmemcached: the number of points of a node.
//!
//! A digest yields four points. A node gets `floor(share * digests * nodes)` digests, where
//! `digests` is a quarter of the average number of points (160 in ketama). The share and all steps
//! are 32-bit floats: the rounding is part of the published definition, and IEEE 754 makes it the
//! same on every machine. Nodes of equal weight get exactly the average, as in libraries without
//! weights.
//!
//! If the average is not a multiple of four, single points are counted instead of digests.

#![expect(clippy::disallowed_types, reason = "published with floats; IEEE 754 fixes each step")]

use crate::error::PlacementError;
use crate::ring::Member;

/// The points of a node of average weight in ketama.
pub const POINTS: u32 = 160;
const POINTS_PER_DIGEST: u32 = 4;

/// Sets the points of every node by its weight, with `points` on average.
pub fn weigh(members: &mut [Member], points: u32) -> Result<(), PlacementError> {
    let total: u64 = members.iter().map(|member| u64::from(member.weight)).sum();
    let nodes = members.len();
    let equal = members.array_windows().all(|[a, b]| a.weight == b.weight);
    for member in members {
        if member.weight == 0 {
            return Err(PlacementError::NoWeight { label: member.label.clone() });
        }
        member.points = if equal { points } else { share(member.weight, total, nodes, points) };
        if member.points == 0 && points > 0 {
            return Err(PlacementError::TooLight { label: member.label.clone() });
        }
    }
    Ok(())
}

/// The points of a node, as libmemcached, twemproxy and spymemcached count them.
pub(crate) fn share(weight: u32, total: u64, nodes: usize, points: u32) -> u32 {
    let at_once = if points.is_multiple_of(POINTS_PER_DIGEST) { POINTS_PER_DIGEST } else { 1 };
    let share = weight as f32 / total as f32;
    let groups = (share * (points / at_once) as f32 * nodes as f32).floor();
    (groups as u32).saturating_mul(at_once)
}

/// The same in libketama, which multiplies in 64 bits before it rounds to 32.
pub(crate) fn libketama_share(weight: u32, total: u64, nodes: usize) -> u32 {
    let share = f64::from(weight as f32 / total as f32);
    let digests = share * f64::from(POINTS / POINTS_PER_DIGEST) * nodes as f64;
    (digests as f32).floor() as u32 * POINTS_PER_DIGEST
}
