//! The faults that a stroke across the stage stands for.

use splitbrain_layout::Point;
use splitbrain_layout::cut_gesture::segments_cross;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;

use crate::stage::{Link, Stage};

/// The extent below which a stroke within the strip cuts only the links that it crosses.
const SHORT: f64 = 56.0;
/// A stroke is a loop if its ends are nearer to each other than this share of its extent.
const LOOP_GAP_SHARE: f64 = 0.6;
/// The number of segments that stand for a route.
const SEGMENTS: u8 = 16;

/// A partition of each band that a stroke divides: a level stroke splits rows, an upright one
/// splits the columns, and a loop cuts off what it encloses. Any other stroke cuts the links that
/// it crosses.
pub fn cuts_drawn(stage: &Stage, stroke: &[Point]) -> Vec<Fault> {
    let [first, .., last] = *stroke else { return Vec::new() };
    let extent = stroke.iter().map(|at| at.distance(first)).fold(0.0, f64::max);
    let is_in_strip = stroke.iter().all(|at| (stage.strip.left..stage.strip.right).contains(&at.x));

    let mut faults = Vec::new();
    if extent >= SHORT || !is_in_strip && extent >= stage.rim() {
        let boundary = if first.distance(last) < LOOP_GAP_SHARE * extent {
            [stroke, &[first]].concat()
        } else {
            extended(stage, stroke)
        };

        let top = stroke.iter().map(|at| at.y).fold(f64::MAX, f64::min);
        let bottom = stroke.iter().map(|at| at.y).fold(f64::MIN, f64::max);
        for (index, band) in stage.bands.iter().enumerate() {
            if band.room.top <= bottom && top <= band.room.bottom {
                faults.extend(partition(stage, index, &boundary));
            }
        }
    }

    if faults.is_empty() {
        let crossed = stage.links.iter().filter(|link| crosses_route(stage, stroke, **link));
        faults.extend(crossed.map(|&(a, b)| Fault::Cut { a, b }));
    }
    faults
}

/// A stroke whose ends go on to the stage's edges, level or upright.
fn extended(stage: &Stage, stroke: &[Point]) -> Vec<Point> {
    let (first, last) = (stroke[0], stroke[stroke.len() - 1]);
    let Point { x, y } = first.direction(last);
    let axis =
        if x.abs() >= y.abs() { Point::new(x.signum(), 0.0) } else { Point::new(0.0, y.signum()) };
    let far = stage.size.width + stage.size.height;
    [&[first.along(axis, -far)], stroke, &[last.along(axis, far)]].concat()
}

/// The smaller of the two sets into which a boundary divides a band's nodes.
fn partition(stage: &Stage, band: usize, boundary: &[Point]) -> Option<Fault> {
    let nodes = (0..stage.rows.len() as u16).map(NodeId);
    let nodes = nodes.filter(|node| stage.row(*node).band == band);
    // Off the grid of pixels, so that no line passes exactly through a corner of the boundary.
    let corner = Point::new(-0.37, -0.61);
    let (inside, outside): (Vec<NodeId>, Vec<NodeId>) = nodes.partition(|node| {
        crossings(boundary, corner, stage.place(*node).along(corner, 0.1)) % 2 == 1
    });
    let side = if inside.len() < outside.len() { inside } else { outside };
    (!side.is_empty()).then_some(Fault::Partition { side })
}

fn crosses_route(stage: &Stage, stroke: &[Point], link: Link) -> bool {
    let route = stage.route(link);
    let corner = |nth: u8| route.at(f64::from(nth) / f64::from(SEGMENTS));
    (0..SEGMENTS).any(|nth| crossings(stroke, corner(nth), corner(nth + 1)) > 0)
}

fn crossings(line: &[Point], a: Point, b: Point) -> usize {
    line.array_windows().filter(|&&[from, to]| segments_cross(from, to, a, b)).count()
}
