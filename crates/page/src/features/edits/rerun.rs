//! Replaces the open runs with those of another version of their scenario.

use splitbrain_catalog as catalog;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario::validate::ValidScenario;
use splitbrain_sim::time::Time;

use crate::features::edits::refusal::refuse;
use crate::features::gallery::demo;
use crate::features::notices::problems;
use crate::features::{open, playback};
use crate::state::edits::Edited;
use crate::state::model::{Model, Place, Run};
use crate::state::msg::Cmd;
use crate::state::playback::RunLength;
use crate::state::selection::Selection;
use crate::state::telling::{Interim, Telling};

/// Replaces the runs with those of `scenario`, with the playhead at `time`.
pub(super) fn replace_runs(
    model: &mut Model,
    scenario: &ValidScenario,
    time: Time,
    length: RunLength,
) -> Edited {
    let mut sides = catalog::open_sides(scenario)
        .map_err(|error| refuse(model, problems::sentence(&error.message())))?;

    // Reuse the prefix that each new run shares with a current one, instead of simulating it again.
    for side in &mut sides {
        for previous in &model.runs {
            catalog::continue_run(&mut *side.player, &mut **previous.player.borrow_mut());
        }
    }
    if std::mem::replace(&mut model.playback.length, length).is_full {
        model.notices.banner = None;
    }
    let interim = interim(model, scenario);
    open::show_sides(model, scenario, sides, time);
    model.telling = Telling::after_edit(interim);

    // A selected node stays selected. Events and messages don't, because an edit renumbers them.
    let nodes = model.run().map_or(0, |run| run.cluster.nodes.len());
    match model.selection.current {
        Selection::Node(node) if node.index() < nodes => {}
        _ => model.selection.current = Selection::Nothing,
    }
    playback::update::announce(model);

    let mut cmds =
        if model.place == Place::Run { vec![Cmd::ShowLink] } else { demo::follow_edit(model) };
    cmds.push(Cmd::FollowEdit);
    Ok(cmds)
}

/// What stays in view until the runs of `scenario` are narrated. The answer does if only words have
/// changed, as while its author types in Share.
fn interim(model: &Model, scenario: &ValidScenario) -> Interim {
    let mut interim = model.telling.interim();
    let is_same_run = model.run().map(Run::edited).is_some_and(|old| {
        Scenario { story: old.story.clone(), ..scenario.to_scenario() } == **old
    });
    if !is_same_run {
        interim.answer = None;
    }
    interim
}

/// Replaces the run with what its amended text gives, as part of the edit that was just made.
pub fn follow_text(model: &mut Model, scenario: &ValidScenario) {
    let Some(playhead) = model.run().map(|run| run.playhead) else { return };
    let (selected, menu) = (model.selection.current, model.selection.menu);
    let time = model.playback.seek_target.unwrap_or(playhead.time);
    _ = replace_runs(model, scenario, time, model.playback.length);
    playback::update::seek_within_instant(model, playhead);
    model.selection.current = selected;
    model.selection.menu = menu;
}
