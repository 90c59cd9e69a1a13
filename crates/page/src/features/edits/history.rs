//! The steps of Undo and Redo.

use std::cell::OnceCell;

use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::time::Time;

use crate::features::diagram::functions::Diagrams;
use crate::features::edits::earlier;
use crate::features::edits::rerun::replace_runs;
use crate::features::{open, playback};
use crate::state::edits::{UNDO_MAX, Version};
use crate::state::model::Model;
use crate::state::msg::Outcome;
use crate::state::playback::RunLength;

pub fn present_version(model: &Model) -> Option<Version> {
    let run = model.run()?;
    let length = RunLength { is_full: false, ..model.playback.length };
    let is_users =
        !model.edits.undo.is_empty() || model.edits.is_of_draft || model.text.is_written();
    let draft = if is_users { model.drafts.present().cloned() } else { None };
    let document = model.document()?;
    Some(Version { document, playhead: run.playhead, length, draft, line: OnceCell::new() })
}

/// Records that Undo returns to `before` from `after`, which is `None` for a diagram, and keeps the
/// runs that this leaves.
pub fn add_step(model: &mut Model, before: Version, after: Option<&Scenario>, watched_until: Time) {
    earlier::keep_lost(model, &before, after, watched_until);
    model.edits.slider = None;
    model.edits.undo.push(before);
    if model.edits.undo.len() > UNDO_MAX {
        model.edits.undo.remove(0);
    }
}

pub(super) fn undo(model: &mut Model, diagrams: Diagrams) -> Outcome {
    let Some(version) = model.edits.undo.last().cloned() else { return Ok(Vec::new()) };
    let now = present_version(model);
    let cmds = restore(model, version, diagrams)?;
    model.edits.undo.pop();
    model.edits.redo.extend(now);
    Ok(cmds)
}

pub(super) fn redo(model: &mut Model, diagrams: Diagrams) -> Outcome {
    let Some(version) = model.edits.redo.last().cloned() else { return Ok(Vec::new()) };
    let now = present_version(model);
    let cmds = restore(model, version, diagrams)?;
    model.edits.redo.pop();
    model.edits.undo.extend(now);
    Ok(cmds)
}

fn restore(model: &mut Model, version: Version, diagrams: Diagrams) -> Outcome {
    let Version { document, playhead, length, .. } = version;
    model.edits.slider = None;
    let Some(scenario) = document.scenario.clone() else {
        let cmds = (diagrams?.show)(model, document.diagram().unwrap_or_default());
        model.restore(document);
        return Ok(cmds);
    };

    // A diagram has left no story, selection or panels that a scenario could go on with.
    let mut cmds = Vec::new();
    if model.is_diagram() {
        model.in_same_draft(|model| cmds = open::open_fresh(model, scenario.clone(), None));
        model.show_text();
    }
    cmds.extend(replace_runs(model, &scenario, playhead.time, length).unwrap_or_default());
    playback::update::seek_within_instant(model, playhead);
    model.restore(document);
    Ok(cmds)
}
