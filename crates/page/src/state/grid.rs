//! Options and messages of the grid of a large cluster.

use splitbrain_presentation::cluster::grid::rumor::Direction;
use splitbrain_sim::protocol::NodeId;

/// View options of the grid. The nodes that they name may not exist on every side, or after an
/// edit.
#[derive(Debug, Default)]
pub struct GridOptions {
    pub direction: Direction,
    /// The nodes that have a lane in the diagram.
    pub pinned: Vec<NodeId>,
    /// Whether the picture of small clusters is shown in place of the grid.
    pub shows_graph: bool,
    /// The node under the pointer, or the one that the arrow keys have reached.
    pub pointed: Option<NodeId>,
}

#[derive(Clone, Debug, PartialEq)]
pub enum GridMsg {
    DirectionPicked {
        direction: Direction,
    },
    GraphShown {
        shown: bool,
    },
    Pointed {
        node: Option<NodeId>,
    },
    PinToggled {
        node: NodeId,
    },
    AllUnpinned,
    /// A rectangle was marked: the picked tool acts on these nodes, which are in ascending order.
    AreaMarked {
        nodes: Vec<NodeId>,
    },
}
