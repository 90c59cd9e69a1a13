//! The lanes of Byzantine nodes: a tint from the moment of the fault, and a twin's lane, which
//! forks from its original's.

use splitbrain_presentation::cluster::byzantine::Byzantine;
use splitbrain_sim::protocol::NodeId;

use crate::axes::Axes;
use crate::diagram::lanes::NOWHERE;
use crate::{Point, Rect};

/// The length of a fork along the time axis, in px.
const FORK: f64 = 14.0;

/// The points of a node's lane; none if it is a twin that is created after the range in view.
pub fn lane(axes: &Axes, byzantine: &Byzantine, node: NodeId) -> Vec<Point> {
    let across = axes.across(node.index());
    let original = byzantine.original(node);
    let created = byzantine.nodes.iter().find(|(twin, _)| *twin == node && node != original);
    let from = created.map_or(axes.start, |(_, time)| axes.along(*time).max(axes.start));
    if from > axes.end {
        return Vec::new();
    }
    let stem =
        Some(axes.across(original.index())).filter(|stem| from > axes.start && *stem != NOWHERE);
    let fork = stem.map(|stem| axes.place((from - FORK).max(axes.start), stem));
    fork.into_iter().chain([axes.place(from, across), axes.place(axes.end, across)]).collect()
}

/// The tinted part of the lane of each Byzantine node among `order`.
pub fn tints(axes: &Axes, byzantine: &Byzantine, order: &[NodeId]) -> Vec<Rect> {
    let nodes = byzantine.nodes.iter().filter(|(node, _)| order.contains(node));
    let starts = nodes.map(|(node, time)| (*node, axes.along(*time).max(axes.start)));
    let tint = |(node, from)| axes.on_lane(node, (from, axes.end), axes.lane_gap() / 2.0);
    starts.filter(|(_, from)| *from < axes.end).map(tint).collect()
}
