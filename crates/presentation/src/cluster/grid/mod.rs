//! The grid that stands in for the picture of a large cluster: one cell for each node, which shows
//! a belief if the protocol has any, and otherwise the node's role.

pub mod network;
pub mod rumor;
mod traffic;

use std::rc::Rc;

use splitbrain_sim::protocol::NodeId;

use crate::cluster::grid::network::Network;
use crate::cluster::grid::rumor::{Direction, Hearing, Spread};
use crate::cluster::membership::{Belief, Health};
use crate::cluster::picture::{InFlightMessage, Picture, Status};
use crate::cluster::roles::NodeRole;
use crate::player::{ClusterInfo, Moment, Player};

/// A cluster with more nodes than this is drawn as a grid.
pub(crate) const GRAPH_NODES_MAX: usize = 25;

/// Whether a cluster is drawn as a grid. An imported trace is not: its names don't fit into cells.
pub fn has_grid(cluster: &ClusterInfo) -> bool {
    cluster.originals().len() > GRAPH_NODES_MAX && !cluster.unit.is_imported()
}

/// What a cell of the grid shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Face {
    Role(NodeRole),
    Belief(Belief),
    /// The node in focus, which is the subject or the holder of the beliefs shown.
    Focus,
    /// The node whose belief the cell would show has crashed.
    Unknown,
}

/// The grid at one moment.
#[derive(Debug)]
pub struct GridView {
    /// One for each node.
    pub faces: Vec<Face>,
    /// The true state of the nodes.
    pub picture: Rc<Picture>,
    pub network: Rc<Network>,
    /// With beliefs, the recent messages of the node in focus; otherwise all in flight.
    pub messages: Vec<InFlightMessage>,
    /// `None` if the cells show roles.
    pub spread: Option<Rc<Spread>>,
    pub hearing: Option<Hearing>,
}

impl GridView {
    /// Builds the grid at a moment. `hearing` traces the belief in the cell of `pointed`, the node
    /// under the pointer. Without such a node, it traces the latest belief change of the node in
    /// focus.
    pub fn new(
        player: &dyn Player,
        at: Moment,
        (picture, network): (Rc<Picture>, Rc<Network>),
        spread: Option<Rc<Spread>>,
        pointed: Option<NodeId>,
    ) -> GridView {
        let Some(shown) = &spread else {
            let roles = player.roles(at).into_iter().take(picture.nodes.len());
            let faces = roles.map(Face::Role).collect();
            let messages = picture.flying.clone();
            return GridView { faces, picture, network, messages, spread, hearing: None };
        };

        let focus = shown.focus;
        let is_down = |node: NodeId| {
            picture.nodes.get(node.index()).is_none_or(|look| look.status == Status::Crashed)
        };
        let face = |(node, belief): (NodeId, Belief)| match focus.pair(node) {
            _ if node == focus.node => Face::Focus,
            (observer, _) if is_down(observer) => Face::Unknown,
            _ => Face::Belief(belief),
        };
        let nodes = player.cluster().nodes.iter().map(|node| node.id);
        let mut faces: Vec<Face> = nodes.zip(shown.beliefs(at.applied)).map(face).collect();

        // Nobody has a belief about a twin, and its own are not tracked.
        faces.resize(picture.nodes.len(), Face::Unknown);
        let (observer, subject) = match pointed.filter(|node| *node != focus.node) {
            Some(node) => (focus.pair(node).0, Some(focus.pair(node).1)),
            None => (focus.node, None),
        };
        let hearing = Hearing::latest(player, observer, subject, at.applied);

        let messages = traffic::recent(player, focus.node, at);
        GridView { faces, picture, network, messages, spread, hearing }
    }

    /// The number of cells that show a belief of this kind.
    pub fn count(&self, health: Health) -> usize {
        let shows = |face: &&Face| matches!(face, Face::Belief(belief) if belief.health == health);
        self.faces.iter().filter(shows).count()
    }
}

/// What a user has chosen to see of a large cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct GridChoice {
    /// Without a node, [`rumor::default_focus`] picks one.
    pub node: Option<NodeId>,
    pub direction: Direction,
    /// The nodes that have a lane in the diagram.
    pub pinned: Vec<NodeId>,
    /// Whether to draw the usual graph of nodes and links instead of the grid.
    pub shows_graph: bool,
}
