//! The order and spacing of the lanes.

use splitbrain_presentation::events::diagram::content::Content;
use splitbrain_presentation::events::diagram::overview::{Overview, Partition};
use splitbrain_presentation::player::ClusterInfo;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::sort::sort_by_number;

use crate::Size;
use crate::axes::{Axes, View};

/// The minimum lane spacing, in px.
pub const GAP_MIN: f64 = 24.0;
/// The lane spacing that leaves room for notes beside the bars.
pub(crate) const GAP_NOTES: f64 = 36.0;
/// The tightest lane spacing. If the lanes still don't fit, the drawing grows.
const GAP_TIGHT: f64 = 17.0;
const GAP_MAX: f64 = 64.0;
/// The lane spacing that is secured before any room goes to partition boundaries.
const GAP_BESIDE_CRACKS: f64 = 19.0;
const GAP_MIN_DOWN: f64 = 38.0;
const GAP_MAX_DOWN: f64 = 130.0;
/// The extra room that all partition boundaries share, in px.
const CRACKS: f64 = 24.0;
/// The room for the labels of the time axis, above the lanes or to their left.
const HEAD: f64 = 25.0;
const HEAD_DOWN: f64 = 44.0;
const FOOT: f64 = 3.0;
/// The position of a node without a lane: far outside the picture.
pub const NOWHERE: f64 = -10_000.0;
/// The number of partitions that decide the order; each takes 12 bits of the key.
const SORTED_BY_MAX: usize = 10;

#[derive(Clone, Debug, PartialEq)]
pub struct LanePlan {
    /// The nodes that have a lane, from the top or from the left.
    pub order: Vec<NodeId>,
    /// For each lane, whether a partition ever separates it from the one before.
    follows_crack: Vec<bool>,
    /// Whether the hidden nodes share a last lane.
    has_shared_lane: bool,
}

impl LanePlan {
    pub fn new(cluster: &ClusterInfo, overview: &Overview, hidden: &[NodeId]) -> LanePlan {
        let nodes = cluster.nodes.iter().map(|node| node.id);
        let mut is_hidden = vec![false; cluster.nodes.len()];
        hidden.iter().for_each(|node| is_hidden[node.index()] = true);
        let mut order: Vec<NodeId> = nodes.filter(|node| !is_hidden[node.index()]).collect();
        if cluster.originals().len() < cluster.nodes.len() {
            sort_by_number(&mut order, |node| cluster.original_of(*node).unwrap_or(*node).0.into());
        }
        let partitions = &overview.partitions;
        if !partitions.is_empty() {
            sort_by_number(&mut order, |node| rank(overview, *node));
        }
        let follows_crack = (0..order.len()).map(|lane| {
            let separates = |one: &Partition| one.separates(order[lane - 1], order[lane]);
            lane > 0 && partitions.iter().any(separates)
        });
        LanePlan { follows_crack: follows_crack.collect(), order, has_shared_lane: false }
    }

    /// The plan for `content`, which says which nodes are hidden and whether they share a lane.
    pub fn of(cluster: &ClusterInfo, overview: &Overview, content: &Content) -> LanePlan {
        let has_shared_lane = content.has_shared_lane;
        LanePlan { has_shared_lane, ..LanePlan::new(cluster, overview, &content.hidden_nodes) }
    }

    fn count(&self) -> usize {
        self.order.len() + usize::from(self.has_shared_lane)
    }

    /// The height that the lanes need at the spacing `gap`, with time running to the right.
    pub fn height(&self, gap: f64) -> f64 {
        let cracks = if self.follows_crack.contains(&true) { CRACKS } else { 0.0 };
        HEAD + gap * self.count() as f64 + cracks + FOOT
    }

    /// Spreads the lanes over a box, which grows if they do not fit. `margin` stays free after the
    /// end of the time axis.
    pub fn axes(&self, cluster: &ClusterInfo, size: Size, down: bool, margin: f64) -> Axes {
        let names: Vec<&str> = cluster.nodes.iter().map(|node| node.name.as_str()).collect();
        let mut axes = Axes::new(&names, size, down, View { from: 0.0, span: 1.0 });
        let (length, breadth, head, least) = if down {
            (size.height, size.width, HEAD_DOWN, GAP_MIN_DOWN)
        } else {
            (size.width, size.height, HEAD, GAP_TIGHT)
        };
        let count = self.count().max(1) as f64;
        let room = (breadth - head - FOOT).max(least * count);
        let cracks = self.follows_crack.iter().filter(|follows| **follows).count() as f64;
        let spare =
            (room - least.max(GAP_BESIDE_CRACKS) * count).clamp(0.0, CRACKS * cracks.min(1.0));
        let gap = ((room - spare) / count).min(if down { GAP_MAX_DOWN } else { GAP_MAX });
        let shared = head + gap * (count - 0.5) + spare;
        axes.lanes = vec![if self.has_shared_lane { shared } else { NOWHERE }; names.len()];
        let mut at = head - gap / 2.0;
        for (node, follows_crack) in self.order.iter().zip(&self.follows_crack) {
            at += gap + if *follows_crack { spare / cracks } else { 0.0 };
            axes.lanes[node.index()] = at;
        }
        let corner = axes.place(length, head + room + FOOT);
        axes.size = Size::new(corner.x, corner.y);
        axes.end = (length - margin).max(axes.start + 1.0);
        axes.counting(cluster.unit)
    }
}

/// The sort key that keeps each partition group together: the node's group in the first partition,
/// then in the next, and so on. Clients come first in the top group and last in the others, so that
/// they end up at the outside.
fn rank(overview: &Overview, node: NodeId) -> u128 {
    let partitions = overview.partitions.iter().take(SORTED_BY_MAX);
    let groups = partitions.map(|partition| partition.group_of.get(node.index()).unwrap_or(&0));
    let rank = groups.fold(0, |rank, group| (rank << 12) | *group as u128);
    let is_later = overview.clients.contains(&node) != (rank == 0);
    (rank << 1) | u128::from(is_later)
}
