//! Adding and removing the sides of a comparison, and moving the focus among them.

use splitbrain_catalog as catalog;
use splitbrain_scenario::comparison::{self, Variant};
use splitbrain_scenario::registry;

use crate::features::edits::apply::{Edit, Resume, apply_edit};
use crate::features::playback;
use crate::state::comparison::SideMsg;
use crate::state::model::Model;
use crate::state::msg::{Cmd, Outcome};
use crate::state::selection::Selection;
use crate::state::story::Restart;

pub fn update(model: &mut Model, msg: SideMsg) -> Outcome {
    if let SideMsg::Added { protocol } = msg {
        catalog::absent(protocol).map_or(Ok(()), Err)?;
    }
    Ok(match msg {
        SideMsg::Picked { side } => {
            pick_side(model, side);
            Vec::new()
        }
        SideMsg::Switched => {
            pick_side(model, (model.side + 1) % model.runs.len().max(1));
            Vec::new()
        }
        _ if !model.editable() => Vec::new(),
        SideMsg::Added { protocol } => add_side(model, protocol),
        SideMsg::Removed { side } => remove_side(model, side),
        SideMsg::Kept { side } => keep_side(model, side),
    })
}

/// Moves the focus to a side. A selected node stays selected, because sides share node ids. A
/// selected event or message is deselected.
fn pick_side(model: &mut Model, side: usize) {
    model.story.side = None;
    if side == model.side {
        return;
    }
    let Some(run) = model.runs.get(side) else { return };
    match model.selection.current {
        Selection::Node(node) if node.index() < run.cluster.nodes.len() => {}
        _ => model.selection.current = Selection::Nothing,
    }
    // Where several events share a moment, all of them have happened.
    let moment = run.moment(run.playhead.time);
    model.side = side;
    model.move_playhead(moment);
    model.selection.menu = None;
    model.panels.violation_shown = None;
    model.panels.rule_shown = None;
    playback::update::announce(model);
}

/// Adds and focuses a side that runs `protocol`, copying those parameters of the focused side that
/// it also has.
fn add_side(model: &mut Model, protocol: &str) -> Vec<Cmd> {
    let protocols = catalog::protocols();
    let info = registry::find(&protocols, protocol);
    let (Some(info), Some(run)) = (info, model.run()) else { return Vec::new() };
    let like = Variant { protocol: run.scenario.protocol, params: run.scenario.params.clone() };
    let side = comparison::similar_side(&like, info, &protocols);
    let was_at_ending = model.shows_answer();
    let edit = Edit::played(|scenario| scenario.compared_with.push(side));
    let Ok(cmds) = apply_edit(model, Edit { resume: Resume::No, ..edit }) else {
        return Vec::new();
    };
    model.story.restart = was_at_ending.then_some(Restart::AtEnd);
    pick_side(model, model.runs.len() - 1);
    cmds
}

/// Ends the comparison, and goes on with one of its sides.
fn keep_side(model: &mut Model, side: usize) -> Vec<Cmd> {
    let Some(alone) = model.runs.get(side).map(|run| run.scenario.clone()) else {
        return Vec::new();
    };
    apply_edit(model, Edit::plain(|scenario| scenario.clone_from(&alone))).unwrap_or_default()
}

fn remove_side(model: &mut Model, side: usize) -> Vec<Cmd> {
    if model.runs.len() < 2 || side >= model.runs.len() {
        return Vec::new();
    }
    if model.side > side || model.side + 1 == model.runs.len() {
        pick_side(model, model.side - 1);
    }
    let edit = Edit::plain(|it| *it = comparison::without_side(it, side, &catalog::protocols()));
    apply_edit(model, edit).unwrap_or_default()
}
