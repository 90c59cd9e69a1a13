//! Intersection of line segments, such as a stroke and the link that it cuts.

use crate::Point;

/// Whether two line segments cross.
pub fn segments_cross(p: Point, q: Point, a: Point, b: Point) -> bool {
    let apart = |x: f64, y: f64| (x > 0.0) != (y > 0.0);
    apart(side_of(p, q, a), side_of(p, q, b)) && apart(side_of(a, b, p), side_of(a, b, q))
}

/// Positive on one side of the line from `a` to `b`, negative on the other.
pub(crate) fn side_of(a: Point, b: Point, point: Point) -> f64 {
    (b.x - a.x) * (point.y - a.y) - (b.y - a.y) * (point.x - a.x)
}
