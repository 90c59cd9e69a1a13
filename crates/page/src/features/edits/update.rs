//! Turns each message about the scenario into an edit.

use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario::validate::TIME_MAX;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;
use splitbrain_sim::world::network::Latency;
use splitbrain_steps::renamed;

use crate::features::diagram::functions::Diagrams;
use crate::features::edits::apply::{Edit, InText, apply_edit};
use crate::features::edits::parameters::{self, change_setup};
use crate::features::edits::{history, prepared, timers};
use crate::features::notices::update::refuse_edit;
use crate::features::playback;
use crate::features::story::answer;
use crate::state::edits::{EditMsg, Edited, NotApplied};
use crate::state::model::{Dialog, Model};
use crate::state::msg::Outcome;
use crate::state::playback::{Endless, PlaybackMsg, RunLength, ahead_of};

pub fn update(model: &mut Model, msg: EditMsg, diagrams: Diagrams) -> Outcome {
    let edited = match msg {
        EditMsg::Undone => return history::undo(model, diagrams),
        EditMsg::Redone => return history::redo(model, diagrams),
        _ if !model.editable() => return Ok(refuse_edit(model)),

        EditMsg::StageEmptied => prepared::empty_stage(model),
        EditMsg::StepTaken => prepared::take_step(model),
        EditMsg::ExperimentMade => prepared::make_experiment(model),
        EditMsg::OriginalRestored => prepared::restore_original(model),

        EditMsg::ParamChanged { key, value } => parameters::switch_rule(model, key, &value),
        EditMsg::RuleTurnedOff { switch, event } => parameters::turn_off(model, switch, event),
        EditMsg::RulesFixed => parameters::fix_rules(model),
        EditMsg::RulesCompared => parameters::compare_rules(model),

        EditMsg::SeedChanged { seed } => change_setup(model, |scenario| scenario.seed = seed),
        EditMsg::LatencyChanged { min, max } => change_setup(model, |scenario| {
            scenario.network.default.latency = if min == max {
                Latency::Fixed { us: min.us() }
            } else {
                Latency::Uniform { min_us: min.us(), max_us: max.us() }
            };
        }),
        EditMsg::LossChanged { ppm } => {
            change_setup(model, |scenario| scenario.network.default.loss_ppm = ppm)
        }
        EditMsg::TimersScaled { percent } => {
            let nodes = model.run().map_or(0, |run| run.cluster.originals().len());
            change_setup(model, |scenario| timers::scale(scenario, nodes, percent))
        }

        EditMsg::NodeRenamed { node, name } => rename(model, node, &name),
        EditMsg::UntilChanged { until } => set_length(model, until),
        EditMsg::KeptRunning => keep_running(model),
        EditMsg::RunContinued => continue_run(model),
    };
    Ok(edited.unwrap_or_default())
}

/// Gives a node another name, or else says in the form why it can't have that one.
fn rename(model: &mut Model, node: NodeId, name: &str) -> Edited {
    let run = model.run().ok_or(NotApplied::Unchanged)?;
    let known = run.whole.as_ref().zip(run.cluster.nodes.get(node.index()));
    let (whole, info) = known.ok_or(NotApplied::Unchanged)?;
    match renamed(whole, &info.name, name) {
        Ok(scenario) => {
            model.dialog = None;
            let edit = Edit { text: InText::Amend, is_same_run: true, ..Edit::replacing(scenario) };
            apply_edit(model, edit)
        }
        Err(why) => {
            model.dialog = Some(Dialog::Rename { node, refusal: Some(why) });
            Err(NotApplied::Refused)
        }
    }
}

/// Sets the run's length to `until`, and stops it from growing, even in a sandbox.
fn set_length(model: &mut Model, until: Time) -> Edited {
    let edited = apply_edit(model, Edit::plain(|scenario| scenario.until = until));
    if edited != Err(NotApplied::Refused) {
        model.playback.length = RunLength::default();
    }
    edited
}

/// Makes the run endless. This is an edit, so that undo restores the length.
fn keep_running(model: &mut Model) -> Edited {
    let now = model.run().ok_or(NotApplied::Unchanged)?.playhead.time;
    // The future stays the same, so there is none to keep as a draft.
    model.playback.watched_until = now;
    let lengthen = |scenario: &mut Scenario| scenario.until = ahead_of(now).max(scenario.until);
    let edited =
        apply_edit(model, Edit { text: InText::AmendAtFixedTimes, ..Edit::plain(lengthen) });

    model.playback.length.endless.get_or_insert(Endless::KeptRunning);
    model.story.progress.reading = None;
    model.story.settling_ms = 0.0;
    playback::update::update(model, PlaybackMsg::Played);
    edited
}

/// Lengthens the run until it has settled or is stuck, and shows its new answer.
fn continue_run(model: &mut Model) -> Edited {
    let lengthen =
        |scenario: &mut Scenario| scenario.until = (scenario.until + 1_000).min(TIME_MAX);
    let edited = apply_edit(model, Edit::plain(lengthen));

    model.playback.length.grows = true;
    model.playback.hold();
    model.story.restart = None;
    answer::await_answer(model);
    edited
}
