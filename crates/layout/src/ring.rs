//! The hash ring in a box: positions on the circle, and its arcs by owner.

pub use splitbrain_presentation::topics::ring_data::{OWNER_HUES, OwnerStyle, dress};
use splitbrain_presentation::topics::ring_data::{RingPicture, RingPoint};
use splitbrain_sim::protocol::NodeId;

use crate::{Point, Rect, Size};

/// The most points drawn individually.
pub(crate) const POINTS_DRAWN_MAX: usize = 400;
/// The least average length of arcs drawn individually, in px.
const ARC_PX: f64 = 2.0;
const RADIUS_MAX: f64 = 420.0;
const RADIUS_MIN: f64 = 36.0;
const FULL: f64 = 4_294_967_296.0;

/// The position and size of the circle in its box.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct RingMap {
    pub size: Size,
    pub centre: Point,
    /// The distance from the centre to the middle of the band.
    pub radius: f64,
    /// The thickness of the ring's band, in px.
    pub band: f64,
}

impl RingMap {
    pub fn new(size: Size) -> RingMap {
        let least = size.width.min(size.height);
        // The nodes stand around the ring.
        let margin = if least < 320.0 { 44.0 } else { 50.0 };
        let radius = (least / 2.0 - margin).clamp(RADIUS_MIN, RADIUS_MAX);
        let band = (radius * 0.068).clamp(6.0, 15.0);
        let centre = Point::new(size.width / 2.0, size.height / 2.0);
        RingMap { size, centre, radius, band }
    }

    pub fn narrow(&self) -> bool {
        self.size.width < 520.0
    }

    pub fn bounds(&self) -> Rect {
        Rect::new(0.0, 0.0, self.size.width, self.size.height)
    }

    pub fn font_px(&self) -> f64 {
        12.0
    }

    /// The point at an angle, in turns clockwise from the top.
    pub fn place(&self, turns: f64, radius: f64) -> Point {
        let (sin, cos) = libm::sincos(turns * std::f64::consts::TAU);
        Point::new(self.centre.x + radius * sin, self.centre.y - radius * cos)
    }

    /// The position on the circle that is nearest to a point.
    pub fn position(&self, at: Point) -> u32 {
        let angle = libm::atan2(at.x - self.centre.x, self.centre.y - at.y);
        let turns = (angle / std::f64::consts::TAU).rem_euclid(1.0);
        // The conversion saturates, so that a full turn stays on the circle.
        (turns * FULL) as u32
    }

    pub fn circumference(&self) -> f64 {
        self.radius * std::f64::consts::TAU
    }

    /// Whether points, arcs and labels are drawn individually.
    pub fn shows_points(&self, points: usize) -> bool {
        points <= POINTS_DRAWN_MAX && points as f64 * ARC_PX <= self.circumference()
    }
}

/// The element under a pointer: an index into the picture's points or keys.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Hit {
    #[default]
    Nothing,
    Arc(usize),
    Key(usize),
}

pub fn turns(position: u32) -> f64 {
    f64::from(position) / FULL
}

/// The index of the token that owns `position`: the first at or after it, clockwise. `points` must
/// be sorted by position. Returns 0 if there are none.
pub fn owner_index(points: &[RingPoint], position: u32) -> usize {
    let next = points.partition_point(|point| point.position < position);
    if next == points.len() { 0 } else { next }
}

/// The range that the token at `index` owns: from its predecessor (exclusive) to itself
/// (inclusive).
pub fn range(points: &[RingPoint], index: usize) -> (u32, u32) {
    let before = if index == 0 { points.len() - 1 } else { index - 1 };
    (points[before].position, points[index].position)
}

pub fn in_range((from, to): (u32, u32), position: u32) -> bool {
    if from < to { from < position && position <= to } else { from < position || position <= to }
}

/// An arc of the band in the colour of one owner, in turns; `to` is more than 1 for an arc across
/// the top.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Arc {
    pub from: f64,
    pub to: f64,
    pub owner: NodeId,
    pub fresh: bool,
}

/// The arcs of the band. With more points than pixels, each pixel gets the owner of its middle, and
/// neighbouring pixels of one owner form one arc.
pub fn arcs(map: &RingMap, picture: &RingPicture) -> Vec<Arc> {
    let points = &picture.points;
    if map.shows_points(points.len()) {
        return points
            .iter()
            .enumerate()
            .map(|(index, point)| arc(points, index, *point))
            .collect();
    }

    let pixels = map.circumference().ceil().max(1.0) as u32;
    let mut arcs: Vec<Arc> = Vec::new();
    let mut next = 0;
    for pixel in 0..pixels {
        let middle = (f64::from(pixel) + 0.5) / f64::from(pixels);
        while points.get(next).is_some_and(|point| turns(point.position) < middle) {
            next += 1;
        }
        let point = points.get(next).unwrap_or(&points[0]);
        let (from, to) = (pixel, pixel + 1);
        let turn = |pixel: u32| f64::from(pixel) / f64::from(pixels);
        match arcs.last_mut() {
            Some(last) if last.owner == point.owner && last.fresh == point.fresh => {
                last.to = turn(to);
            }
            _ => arcs.push(Arc {
                from: turn(from),
                to: turn(to),
                owner: point.owner,
                fresh: point.fresh,
            }),
        }
    }

    arcs
}

fn arc(points: &[RingPoint], index: usize, point: RingPoint) -> Arc {
    let (from, to) = range(points, index);
    let (from, mut to) = (turns(from), turns(to));
    // Of points on one position, the first has the arc.
    if to < from || to == from && index == 0 {
        to += 1.0;
    }
    Arc { from, to, owner: point.owner, fresh: point.fresh }
}

#[cfg(test)]
pub(crate) mod tests {

    use super::*;

    pub(crate) fn picture(points: Vec<RingPoint>) -> RingPicture {
        RingPicture { has_points: true, points, ..RingPicture::default() }
    }

    pub(crate) fn point(position: u32, owner: u16) -> RingPoint {
        RingPoint { position, owner: NodeId(owner), fresh: false, number: None }
    }

    pub(crate) const QUARTER: u32 = 1 << 30;

    #[test]
    fn a_point_owns_the_arc_that_ends_at_it() {
        let points = [point(QUARTER, 0), point(3 * QUARTER, 1)];
        assert_eq!(owner_index(&points, 0), 0);
        assert_eq!(owner_index(&points, QUARTER), 0);
        assert_eq!(owner_index(&points, QUARTER + 1), 1);
        assert_eq!(owner_index(&points, u32::MAX), 0);
        assert_eq!(range(&points, 0), (3 * QUARTER, QUARTER));
        assert!(in_range(range(&points, 0), 0) && in_range(range(&points, 0), QUARTER));
        assert!(!in_range(range(&points, 0), 3 * QUARTER));
    }

    #[test]
    fn places_and_positions_are_inverse() {
        let map = RingMap::new(Size::new(800.0, 500.0));
        for position in [0, 1 << 20, QUARTER, 5 << 28, u32::MAX - (1 << 20)] {
            let there = map.place(turns(position), map.radius);
            let back = map.position(there);
            let off = back.wrapping_sub(position).min(position.wrapping_sub(back));
            assert!(off < 64, "{position} {back}");
        }
        let top = map.place(0.0, map.radius);
        assert!((top.x - 400.0).abs() < 1e-9 && top.y < 250.0);
    }

    #[test]
    fn arcs_cover_the_circle_once_whether_merged_or_not() {
        let map = RingMap::new(Size::new(800.0, 500.0));
        for count in [1_u32, 2, 40, 400, 5_000, 256_000] {
            let step = u32::MAX / count;
            let points = (0..count).map(|i| point(i * step + 17, (i * 7 % 5) as u16)).collect();
            let arcs = arcs(&map, &picture(points));
            let whole: f64 = arcs.iter().map(|arc| arc.to - arc.from).sum();
            assert!((whole - 1.0).abs() < 1e-9, "{count}: {whole}");
            assert!(arcs.len() as f64 <= map.circumference().ceil().max(400.0), "{count}");
            assert!(arcs.array_windows().all(|[a, b]| (a.to - b.from).rem_euclid(1.0) < 1e-9));
        }
    }

    #[test]
    fn merged_arcs_show_whom_the_middle_of_each_pixel_belongs_to() {
        let map = RingMap::new(Size::new(300.0, 300.0));
        let points: Vec<_> = (0..3_000).map(|i| point(i * 1_431_655, (i / 300) as u16)).collect();
        let picture = picture(points);
        let arcs = arcs(&map, &picture);
        assert_eq!(arcs.len(), 10, "an arc for each owner");
        for arc in arcs {
            let middle = ((arc.from + arc.to) / 2.0 * FULL) as u32;
            assert_eq!(picture.points[owner_index(&picture.points, middle)].owner, arc.owner);
        }
    }

    #[test]
    fn owners_beyond_the_hues_have_another_texture() {
        assert_ne!(dress(NodeId(0)), dress(NodeId(6)));
        assert_eq!(dress(NodeId(0)).hue, dress(NodeId(6)).hue);
        assert_ne!(dress(NodeId(4)).hue, dress(NodeId(5)).hue);
    }
}
