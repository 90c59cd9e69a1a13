//! The tool that makes a twin: one click picks the node, and further clicks move other nodes to or
//! from the twin's side. Play waits until the side is complete.

use splitbrain_presentation::cluster::byzantine::Twin;
use splitbrain_sim::protocol::NodeId;

use crate::features::faults;
use crate::features::selection::update::finish_side;
use crate::state::model::Model;
use crate::state::msg::Cmd;
use crate::state::selection::{Selection, Tool};

/// Returns the twin whose side is being edited: the selected node's, while the Twin tool is active.
pub fn in_progress(model: &Model) -> Option<Twin> {
    if model.selection.tool != Tool::Twin {
        return None;
    }
    let node = model.selection.current.node()?;
    let run = model.run()?;
    run.player.borrow().byzantine(run.playhead).twin(node).cloned()
}

/// Gives the node a twin unless it has or is one, and lets the tool change that twin's side.
pub fn begin(model: &mut Model, node: NodeId) -> Vec<Cmd> {
    model.selection.tool = Tool::Twin;
    model.selection.current = Selection::Node(node);
    model.selection.menu = None;
    model.playback.pause();
    let is_twin = model.run().is_some_and(|run| run.cluster.original_of(node).is_some());
    if is_twin || in_progress(model).is_some() {
        return Vec::new();
    }
    faults::update::set_twin(model, node, Vec::new())
}

pub fn click(model: &mut Model, node: NodeId) -> Vec<Cmd> {
    let Some(Twin { id, original, mut side }) = in_progress(model) else {
        return begin(model, node);
    };
    if node == id || node == original {
        return finish_side(model);
    }
    match side.binary_search(&node) {
        Ok(position) => drop(side.remove(position)),
        Err(position) => side.insert(position, node),
    }
    model.playback.pause();
    faults::update::set_twin(model, original, side)
}
