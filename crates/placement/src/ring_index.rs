//! An index for fast lookups on a ring. It cuts the ring into about as many equal sectors as there
//! are points and stores the first point of each. Most lookups then compare one or two points.

use crate::ring::{Point, Ring};

/// The points of a [`Ring`], indexed by sector.
#[derive(Clone, Debug)]
pub struct RingIndex {
    points: Vec<Point>,
    /// For each sector the index of the first point in it or after; one more at the end.
    first: Vec<u32>,
    /// The position without its lowest bits is the sector.
    shift: u32,
}

impl RingIndex {
    /// Indexes the ring's points.
    pub fn new(ring: &Ring) -> RingIndex {
        let points = ring.points().to_vec();
        // The sectors' width is a power of two, and a ring has two of them at least.
        let shift = (u32::BITS - points.len().ilog2()).min(u32::BITS - 1);
        let sectors = 1_u32 << (u32::BITS - shift);
        let start = |sector: u32| points.partition_point(|point| point.position >> shift < sector);
        let first = (0..=sectors).map(|sector| start(sector) as u32).collect();
        RingIndex { points, first, shift }
    }

    /// Returns the same points as [`Ring::points`].
    pub fn points(&self) -> &[Point] {
        &self.points
    }

    /// The same point as [`Ring::point`].
    pub fn point(&self, position: u32) -> Point {
        let sector = (position >> self.shift) as usize;
        let (from, to) = (self.first[sector] as usize, self.first[sector + 1] as usize);
        let within = self.points[from..to].partition_point(|point| point.position < position);
        *self.points.get(from + within).unwrap_or(&self.points[0])
    }
}
