//! What a download of its own adds to the stage: the servers' logs, the bits of disks, or the
//! shares of a ring.

use splitbrain_presentation::cluster::description::Description;
use splitbrain_presentation::shown::Place;
use splitbrain_sim::protocol::NodeId;
use splitbrain_stage::Stage;
use splitbrain_stage::plan::CellsRoom;
use splitbrain_stage::state::State;
use yew::prelude::*;

pub trait Cells {
    /// Adds items and marks to the nodes' description, or removes what its own drawing says.
    fn complete(&self, _description: &mut Description) {}
    /// The room for a drawing of its own.
    fn room(&self) -> CellsRoom {
        CellsRoom::default()
    }
    /// Whether the stage draws heartbeats and gossip.
    fn shows_heartbeats(&self) -> bool {
        true
    }
    /// The class of a node's colour, if that is not its hue.
    fn colour(&self, _node: NodeId) -> Option<&'static str> {
        None
    }
    /// Its shapes in that room, or over the nodes' items.
    fn draw(&self, stage: &Stage, state: &State, on_click: Option<&Callback<CellClick>>) -> Html;
    /// What those shapes say of a node, for screen readers.
    fn describe(&self, _node: NodeId) -> Vec<String> {
        Vec::new()
    }
    /// A line under the stage.
    fn summary(&self) -> Option<Summary> {
        None
    }
    /// Paragraphs for the page's details.
    fn details(&self) -> Vec<String> {
        Vec::new()
    }
}

#[derive(Clone, Debug, PartialEq)]
pub enum CellClick {
    /// The entry at an index of a server's log.
    Entry(NodeId, u32),
    /// The button that shows the entries which end this many before the latest.
    Back(u32),
    /// The bit at a place on a disk.
    Bit(NodeId, u32),
    /// A node's bucket, with the place on the screen.
    Node(NodeId, (f64, f64)),
    /// An item beside a node, with the place on the screen.
    Item(NodeId, Place, (f64, f64)),
    /// The crack across a link, or with `None` that of a partition, with the place on the screen.
    Cut(Option<(NodeId, NodeId)>, (f64, f64)),
    /// A key in a bucket, by its name.
    Key(String),
}

/// A conclusion drawn from the cells.
#[derive(Clone, Debug, PartialEq)]
pub struct Summary {
    pub headline: String,
    pub text: String,
    /// The key of the rule that it is about.
    pub rule: Option<&'static str>,
}

impl Summary {
    pub fn new(headline: String, text: &str) -> Summary {
        Summary { headline, text: text.to_string(), rule: None }
    }
}
