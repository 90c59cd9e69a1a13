//! Partitions: a tinted band for each group, and a zigzag between neighbouring lanes of different
//! groups.

use splitbrain_base::lang::Lang;
use splitbrain_presentation::events::diagram::overview::Partition;
use splitbrain_presentation::player::{Band, BandKind};
use splitbrain_sim::protocol::NodeId;

use crate::Rect;
use crate::axes::Axes;
use crate::diagram::bars::{BAR_HALF, in_view, period};

/// Half of the untinted strip around a zigzag.
pub(super) const CRACK_HALF: f64 = 3.0;

#[derive(Clone, Debug, PartialEq)]
pub struct Tint {
    pub rect: Rect,
    /// `None` if the protocol has no quorums.
    pub has_quorum: Option<bool>,
    pub tooltip: String,
}

/// A boundary between partition groups, drawn as a zigzag between two lanes.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Crack {
    pub along: (f64, f64),
    pub across: f64,
    pub is_one_way: bool,
}

/// The position of the zigzag between two neighbouring lanes.
fn between(axes: &Axes, pair: &[NodeId]) -> f64 {
    (axes.across(pair[0].index()) + axes.across(pair[1].index())) / 2.0
}

/// The positions of a partition's zigzags, in the order of the lanes.
pub(super) fn crack_positions(axes: &Axes, order: &[NodeId], partition: &Partition) -> Vec<f64> {
    let pairs = order.array_windows().filter(|&&[a, b]| partition.separates(a, b));
    pairs.map(|pair| between(axes, pair)).collect()
}

pub(super) fn tints_and_cracks(
    axes: &Axes,
    order: &[NodeId],
    partitions: &[Partition],
    lang: Lang,
) -> (Vec<Tint>, Vec<Crack>) {
    let (mut tints, mut cracks) = (Vec::new(), Vec::<Crack>::new());
    let plot = axes.plot();
    let (first, last) = if axes.down { (plot.left, plot.right) } else { (plot.top, plot.bottom) };

    for partition in partitions {
        let Some(along) = in_view(axes, period(axes, partition.from, partition.to)) else {
            continue;
        };
        let positions = crack_positions(axes, order, partition);
        if positions.is_empty() {
            continue;
        }
        let runs = order.chunk_by(|one, next| !partition.separates(*one, *next));
        for (index, run) in runs.enumerate() {
            let from = index.checked_sub(1).map_or(first, |before| positions[before] + CRACK_HALF);
            let to = positions.get(index).map_or(last, |crack| crack - CRACK_HALF);
            let group = &partition.groups[partition.group_of[run[0].index()]];
            let rect = axes.rect(along, (from, to));
            tints.push(Tint { rect, has_quorum: group.has_quorum, tooltip: group.label(lang) });
        }
        for across in positions {
            let is_one_way = partition.is_one_way;
            let goes_on = |crack: &&mut Crack| {
                (crack.along.1, crack.across, crack.is_one_way) == (along.0, across, is_one_way)
            };
            match cracks.iter_mut().rfind(goes_on) {
                Some(crack) => crack.along.1 = along.1,
                None => cracks.push(Crack { along, across, is_one_way }),
            }
        }
    }
    (tints, cracks)
}

/// The tint on the lane of a node that is cut off while no known partition describes the groups.
pub(super) fn cut_off(axes: &Axes, band: &Band, partitions: &[Partition]) -> Option<Tint> {
    let is_known = |partition: &Partition| partition.covers(band.from);
    if band.kind != BandKind::CutOff || partitions.iter().any(is_known) {
        return None;
    }
    let along = in_view(axes, period(axes, band.from, band.to))?;
    let rect = axes.on_lane(band.node, along, BAR_HALF + CRACK_HALF);
    Some(Tint { rect, has_quorum: Some(false), tooltip: String::new() })
}
