//! The focus among the sides of a comparison.

use crate::model::{Model, Selection};
use crate::playback;

/// Gives the focus to a side. A selected node stays selected, for nodes are the same on every side;
/// events and messages are not.
pub fn pick_side(model: &mut Model, side: usize) {
    let Some(run) = model.runs.get(side).filter(|_| side != model.side) else { return };
    match model.selection {
        Selection::Node(node) if node.index() < run.cluster.nodes.len() => {}
        _ => model.selection = Selection::Nothing,
    }
    // Where several events share a moment, all of them have happened.
    let moment = run.moment(run.playhead.time);
    model.side = side;
    model.move_playhead(moment);
    model.menu = None;
    model.violation_shown = None;
    model.rule_shown = None;
    playback::update::announce(model);
}
