//! What a point of the diagram means to a tool: the nearest lane or the nearest arrow.

use splitbrain_layout::Point;
use splitbrain_layout::diagram::Arrow;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;
use splitbrain_timeline::aim::distance_to_segment;

use crate::spacetime::laid_out::LaidOut;

/// The largest distance in px from which an arrow is hit.
const ARROW_REACH: f64 = 24.0;
/// Within this distance in px, a point is on a lane or an event.
const SNAP: f64 = 6.0;

/// The kind of thing that a tool acts on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Aim {
    Lanes,
    Arrows,
    Both,
}

/// The thing that a click acts on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Target {
    /// A node at the playhead.
    Node(NodeId),
    Lane(NodeId, Time),
    /// A node between its step at a time and the messages of that step.
    BeforeSending(NodeId, Time),
    Arrow(u32),
    /// The messages that share a label or a dot.
    Arrows(Vec<u32>),
    /// The faults from the first time to the second, whose marks lie together.
    Faults(Time, Time),
}

/// The target nearest to `point`. What begins after `seen` is hidden, and is not hit.
pub fn target(diagram: &LaidOut, aim: Aim, seen: Time, point: Point) -> Option<Target> {
    let arrow = || nearest_arrow(&diagram.scene.shapes.arrows, seen, point).map(Target::Arrow);
    let axes = &diagram.axes;
    let on_lane = |node: &NodeId| axes.place(axes.position(point), axes.across(node.index()));
    let lanes = diagram.plan.order.iter().map(|node| (*node, on_lane(node).distance(point)));
    let lane = |reach| {
        let node = nearest(lanes.clone(), reach)?;
        Some(Target::Lane(node, time_on_lane(diagram, node, seen, point)))
    };
    match aim {
        Aim::Lanes => lane(f64::MAX),
        Aim::Arrows => arrow(),
        Aim::Both => lane(SNAP).or_else(arrow).or_else(|| lane(f64::MAX)),
    }
}

/// The time of a point, or of the node's event there. A fault on an event's dot is meant to follow
/// that event, whichever half of the dot was hit.
fn time_on_lane(diagram: &LaidOut, node: NodeId, seen: Time, point: Point) -> Time {
    let axes = &diagram.axes;
    let marks = diagram.content.window.marks.iter().filter(|it| it.node == node && it.time <= seen);
    let times = marks.map(|it| (it.time, (axes.along(it.time) - axes.position(point)).abs()));
    nearest(times, SNAP).unwrap_or_else(|| axes.time_at(point))
}

fn nearest_arrow(arrows: &[Arrow], seen: Time, point: Point) -> Option<u32> {
    let distances = arrows.iter().filter(|arrow| arrow.sent <= seen).map(|arrow| {
        let course = arrow.course();
        let parts = course.array_windows().map(|&[from, to]| distance_to_segment(point, from, to));
        (arrow.message, parts.fold(f64::MAX, f64::min))
    });
    nearest(distances, ARROW_REACH)
}

/// The item with the least distance, if that is within `reach`.
fn nearest<T>(items: impl Iterator<Item = (T, f64)>, reach: f64) -> Option<T> {
    let within = items.filter(|(_, distance)| *distance <= reach);
    within.min_by(|one, other| one.1.total_cmp(&other.1)).map(|(item, _)| item)
}
