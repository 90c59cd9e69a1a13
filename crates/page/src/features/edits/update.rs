//! Edits of the scenario. Each makes a new scenario and runs it, keeping the playhead's time. Most
//! then extend the run until it settles or is stuck, and resume playback unless it is held.

use std::cell::OnceCell;

use ::splitbrain_catalog as catalog;
use splitbrain_catalog::lessons::LessonStep;
use splitbrain_catalog::unsent::aimed_again;
use splitbrain_presentation::events::lanes::Clients;
use splitbrain_presentation::player::LocalizedText;
use splitbrain_scenario::annotation::is_annotation;
use splitbrain_scenario::comparison::Variant;
use splitbrain_scenario::sandboxes::listed;
use splitbrain_scenario::scenario::{Scenario, Story};
use splitbrain_scenario::validate::{TIME_MAX, ValidScenario};
use splitbrain_sim::fault::TimedFault;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;
use splitbrain_sim::world::network::Latency;
use splitbrain_steps::renamed;

use crate::features::diagram::functions::Diagrams;
use crate::features::drafts::steps;
use crate::features::edits::{earlier, refusal, run_length, timers};
use crate::features::faults::numbering::{keeping_names, keeping_twins};
use crate::features::faults::offer::keeping_first_offer;
use crate::features::faults::timing::{SeekTarget, shown_after};
use crate::features::gallery::demo;
use crate::features::notices::problems;
use crate::features::notices::update::refuse_edit;
use crate::features::story::{answer, lesson, narrator};
use crate::features::{open, playback};
use crate::state::course::Record;
use crate::state::drafts::Reason;
use crate::state::edits::{EditMsg, UNDO_MAX, Version};
use crate::state::model::{Dialog, Model, Place};
use crate::state::msg::{Cmd, Outcome};
use crate::state::notices::Problem;
use crate::state::options::Layer;
use crate::state::playback::{Endless, PlaybackMsg, RunLength, ahead_of};
use crate::state::selection::{Selection, Tool};
use crate::state::story::Restart;

pub fn update(model: &mut Model, msg: EditMsg, diagrams: Diagrams) -> Outcome {
    Ok(match msg {
        EditMsg::Undone => undo(model, diagrams)?,
        EditMsg::Redone => redo(model, diagrams)?,
        _ if !model.editable() => refuse_edit(model),
        EditMsg::StageEmptied => empty_stage(model),
        EditMsg::ParamChanged { key, value } => switch_rule(model, key, &value),
        EditMsg::RuleTurnedOff { switch, event } => {
            let change = with_params(model, vec![(switch.key, switch.off)]);
            restarted(model, Restart::At(event), |model| edit_and_grow(model, change))
        }
        EditMsg::NodeRenamed { node, name } => rename(model, node, &name),
        EditMsg::StepTaken => take_step(model),
        EditMsg::ExperimentMade => make_experiment(model),
        EditMsg::RulesFixed => fix_rules(model),
        EditMsg::RulesCompared => compare_rules(model),
        EditMsg::OriginalRestored => restore_original(model),
        EditMsg::SeedChanged { seed } => change_setup(model, |scenario| scenario.seed = seed),
        EditMsg::UntilChanged { until } => set_length(model, until),
        EditMsg::LatencyChanged { min, max } => change_setup(model, |scenario| {
            let min_us = min.us();
            let max_us = max.us();
            scenario.network.default.latency = if min == max {
                Latency::Fixed { us: min_us }
            } else {
                Latency::Uniform { min_us, max_us }
            };
        }),
        EditMsg::TimersScaled { percent } => {
            let nodes = model.run().map_or(0, |run| run.cluster.originals().len());
            change_setup(model, |scenario| timers::scale(scenario, nodes, percent))
        }
        EditMsg::KeptRunning => at_fixed_times(model, keep_running),
        EditMsg::RunContinued => continue_run(model),
        EditMsg::LossChanged { ppm } => {
            change_setup(model, |scenario| scenario.network.default.loss_ppm = ppm)
        }
    })
}

/// Gives a node another name, or else says in the form why it can't have that one.
fn rename(model: &mut Model, node: NodeId, name: &str) -> Vec<Cmd> {
    let Some(run) = model.run() else { return Vec::new() };
    let Some((whole, info)) = run.whole.as_ref().zip(run.cluster.nodes.get(node.index())) else {
        return Vec::new();
    };
    let scenario = match renamed(whole, &info.name, name) {
        Ok(scenario) => scenario,
        Err(why) => {
            model.dialog = Some(Dialog::Rename { node, refusal: Some(why) });
            return Vec::new();
        }
    };

    // The run stays the same, so there is none to keep as a draft.
    let seen = std::mem::take(&mut model.playback.watched_until);
    model.dialog = None;
    let cmds = commit_for_text(model, scenario);
    model.playback.watched_until = seen;
    cmds
}

/// Sets the run's length to `until`, and stops it from growing, even in a sandbox.
fn set_length(model: &mut Model, until: Time) -> Vec<Cmd> {
    let cmds = edit(model, |scenario| scenario.until = until);
    if model.notices.problem.is_none() {
        model.playback.length = RunLength::default();
    }
    cmds
}

/// Makes the run endless. This is an edit, so that undo restores the length.
fn keep_running(model: &mut Model) -> Vec<Cmd> {
    let Some(now) = model.run().map(|run| run.playhead.time) else { return Vec::new() };
    // The future stays the same, so there is none to keep as a draft.
    model.playback.watched_until = now;
    let until = ahead_of(now);
    let cmds = edit(model, |scenario| scenario.until = until.max(scenario.until));
    model.playback.length.endless.get_or_insert(Endless::KeptRunning);
    model.story.reading = None;
    model.story.settling_ms = 0.0;
    playback::update::update(model, PlaybackMsg::Played);
    cmds
}

/// Lengthens the run until it has settled or is stuck, and shows its new answer.
fn continue_run(model: &mut Model) -> Vec<Cmd> {
    let cmds = edit(model, |scenario| scenario.until = (scenario.until + 1_000).min(TIME_MAX));
    model.playback.length.grows = true;
    model.playback.hold();
    model.story.restart = None;
    answer::await_answer(model);
    cmds
}

/// Replaces the scenario with a sandbox of the protocol's defaults: no requests, faults, story or
/// other sides.
fn empty_stage(model: &mut Model) -> Vec<Cmd> {
    playback::update::seek(model, Time::ZERO);
    let Some(run) = model.run() else { return Vec::new() };
    let Some(info) = run.whole.as_ref().map(|whole| *whole.info()) else { return Vec::new() };
    let mut cmds = edit(model, |scenario| {
        let of_topic = scenario.base.and_then(catalog::sandboxes::sandbox_of);
        *scenario = match (of_topic, listed(info.id)) {
            (Some(sandbox), _) => (sandbox.start)(),
            (None, name) if name == info.id => (info.plain)(),
            (None, name) => catalog::sandbox(name).map_or_else(info.plain, |it| it.to_scenario()),
        };
        scenario.requests.clear();
        scenario.faults.clear();
        scenario.story = Story::default();
        scenario.base = of_topic.map(|sandbox| sandbox.name);
    });
    model.playback.length.endless = Some(Endless::Sandbox);
    if cmds == [Cmd::ShowLink] {
        cmds.insert(0, Cmd::AddEntry);
    }
    leave_text(model);
    model.leave_draft();
    cmds
}

/// Replaces the scenario with that of the lesson's next step, and plays it as a sandbox from the
/// step's moment.
fn take_step(model: &mut Model) -> Vec<Cmd> {
    let Some(LessonStep { scenario, from, .. }) = lesson::next_step(model) else {
        return Vec::new();
    };
    model.playback.seek_target = Some(from);
    model.playback.set_held(model.reduced_motion());
    model.selection.tool = Tool::Select;
    let mut cmds = play_out(model, |old| *old = Scenario { until: ahead_of(from), ..scenario });
    model.playback.length.endless = Some(Endless::Sandbox);
    model.playback.watched_until = from;
    leave_text(model);
    model.leave_draft();
    // The step may be in another protocol, after which the tab is named.
    cmds.push(Cmd::ApplyTheme);
    cmds
}

/// Sets a parameter. A story resumes from the last note before the old and new runs diverge.
pub fn switch_rule(model: &mut Model, key: &str, value: &str) -> Vec<Cmd> {
    let change = with_params(model, vec![(key, value)]);
    // A written text has the names of the nodes, and is run again anyway.
    let is_written = model.text.is_written();
    let change = |scenario: &mut Scenario| {
        if is_written { change(scenario) } else { keeping_names(scenario, change) }
    };
    let change = |scenario: &mut Scenario| keeping_twins(scenario, change);
    let is_bank = model.run().is_some_and(|run| {
        run.player.borrow().clients().kind() == Clients::Transactors && !run.scenario.story.tells()
    });
    let change = |scenario: &mut Scenario| {
        if is_bank { keeping_first_offer(scenario, change) } else { change(scenario) }
    };
    if model.story.waits_at_notes {
        restarted(model, Restart::AtDifference, |model| edit_and_grow(model, change))
    } else {
        change_setup(model, change)
    }
}

/// Changes what the times of messages depend on, and aims each crash before sending again. A
/// written text does that by its steps.
fn change_setup(model: &mut Model, change: impl FnOnce(&mut Scenario)) -> Vec<Cmd> {
    let before = if edits_text(model) { None } else { model.run().and_then(|it| it.whole.clone()) };
    play_out(model, |scenario| {
        change(scenario);
        if let Some(before) = &before {
            *scenario = aimed_again(before, scenario.clone());
        }
    })
}

/// Whether an edit is written into a text, which is then run.
fn edits_text(model: &Model) -> bool {
    model.text.is_written() && model.layer() == Layer::Full
}

/// Changes the scenario, and lets its run grow until it has settled or is stuck.
pub fn edit_and_grow(model: &mut Model, change: impl FnOnce(&mut Scenario)) -> Vec<Cmd> {
    let Some(mut changed) = model.run().map(|run| Scenario::clone(run.edited())) else {
        return Vec::new();
    };
    change(&mut changed);
    let known = run_length::known_length(model, &changed);
    changed.until = known.unwrap_or(changed.until);
    let before = model.generation;
    let shown = shown_after(model, &changed);
    let cmds = edit(model, |scenario| *scenario = changed);
    if model.generation != before {
        model.playback.length.grows = known.is_none();
        run_length::follow(model);
        match shown {
            Some(SeekTarget::Instant(time)) => playback::update::seek(model, time),
            Some(SeekTarget::Moment(moment)) => {
                playback::update::seek_within_instant(model, moment)
            }
            None => {}
        }
    }
    cmds
}

/// Like [`edit_and_grow`], and then resumes playback. This is how the user's edits are applied.
pub fn play_out(model: &mut Model, change: impl FnOnce(&mut Scenario)) -> Vec<Cmd> {
    resuming(model, |model| edit_and_grow(model, change))
}

/// Applies `change` and, if it replaced the run, resumes playback from the playhead, unless the
/// reader holds it.
pub fn resuming(model: &mut Model, change: impl FnOnce(&mut Model) -> Vec<Cmd>) -> Vec<Cmd> {
    let before = model.generation;
    let cmds = change(model);
    if model.generation != before && !model.playback.is_held() {
        model.playback.play();
        model.story.restart = Some(Restart::Here);
        model.story.settling_ms = 0.0;
    }
    cmds
}

/// Returns an edit that sets these `(key, value)` parameters on the focused side.
fn with_params<'a>(
    model: &Model,
    values: Vec<(&'a str, &'a str)>,
) -> impl FnOnce(&mut Scenario) + use<'a> {
    let params = model.run().map(|run| run.cluster.params.iter().map(|param| param.spec));
    let specs: Vec<_> = params.into_iter().flatten().collect();
    let beside = model.side.checked_sub(1);
    move |scenario| {
        let params = match beside.and_then(|beside| scenario.compared_with.get_mut(beside)) {
            Some(side) => &mut side.params,
            None => &mut scenario.params,
        };
        for (key, value) in values {
            // The panel offers valid values only; an invalid one changes nothing.
            let _ = params.set(&specs, key, value);
        }
    }
}

/// Applies the story's suggested experiment, and plays from the last note before the runs diverge.
fn make_experiment(model: &mut Model) -> Vec<Cmd> {
    let Some(run) = model.run() else { return Vec::new() };
    let Some(experiment) = narrator::lesson(run.edited()).experiment else { return Vec::new() };
    restarted(model, Restart::AtDifference, |model| edit_and_grow(model, experiment.change))
}

/// Sets every rule to its default, and plays on from the event at which that makes a difference.
fn fix_rules(model: &mut Model) -> Vec<Cmd> {
    let Some(run) = model.run() else { return Vec::new() };
    let rules = run.cluster.params.iter().map(|param| param.spec).filter(|spec| spec.is_rule);
    let defaults = rules.map(|spec| (spec.key, spec.default)).collect();
    let from = before_rule(model);
    let change = with_params(model, defaults);
    restarted(model, from, |model| edit_and_grow(model, change))
}

/// Adds a side with every rule at its default, and plays both from where the broken rule first
/// matters.
fn compare_rules(model: &mut Model) -> Vec<Cmd> {
    let Some(run) = model.run() else { return Vec::new() };
    let mut kept = Variant { protocol: run.scenario.protocol, params: run.scenario.params.clone() };
    for spec in run.cluster.params.iter().map(|param| param.spec).filter(|spec| spec.is_rule) {
        let _ = kept.params.set(&[spec], spec.key, spec.default);
    }
    let change = |scenario: &mut Scenario| scenario.compared_with.push(kept);
    let from = before_rule(model);
    restarted(model, from, |model| edit_and_grow(model, change))
}

/// Returns the restart point just before the broken rule first matters, or the start if that is
/// unknown.
fn before_rule(model: &Model) -> Restart {
    let violation = model.story.narration.violation.as_ref();
    let missed = violation.and_then(|violation| violation.rule_step());
    Restart::At(missed.map_or(0, |step| step.moment.applied.saturating_sub(1)))
}

/// Applies `change` and, if it replaced the run, has the story resume from `restart`.
fn restarted(
    model: &mut Model,
    restart: Restart,
    change: impl FnOnce(&mut Model) -> Vec<Cmd>,
) -> Vec<Cmd> {
    let before = model.generation;
    let mut cmds = change(model);
    model.story.restart = (model.generation != before).then_some(restart);
    cmds.push(Cmd::ScrollToTop);
    cmds
}

/// Returns to the author's run. The user's run stays in its draft.
fn restore_original(model: &mut Model) -> Vec<Cmd> {
    let original = model.run().and_then(|run| {
        let original = narrator::original(model, run.edited())?;
        Some(original.with_names(&run.edited().names, &catalog::protocols()))
    });
    let Some((original, before)) = original.zip(present_version(model)) else { return Vec::new() };

    let (generation, steps) = (model.generation, steps::of(&model.edits));
    let cmds = commit(model, original);
    if model.generation != generation {
        earlier::keep(model, &before, steps, Reason::Discarded);
        model.leave_draft();
        return_to_lesson(model);
    }
    cmds
}

/// Has a restored lesson go on where the reader left it. At the playhead it may show its answer.
fn return_to_lesson(model: &mut Model) {
    let Some(lesson) = model.lesson_taken() else { return };
    playback::update::seek(model, Time::ZERO);
    model.rewind();
    model.playback.hold();
    model.gallery.resumes_at = Some(Record::of(&model.gallery).bookmark_in(lesson));
}

/// Removes the item at `index`, if there is one.
pub fn take<T>(list: &mut Vec<T>, index: usize) -> Option<T> {
    (index < list.len()).then(|| list.remove(index))
}

/// Applies `change` to a copy of the scenario and runs it. An invalid result is reported, and the
/// current run stays.
pub fn edit(model: &mut Model, change: impl FnOnce(&mut Scenario)) -> Vec<Cmd> {
    let Some(run) = model.run() else { return Vec::new() };
    let Some(whole) = &run.whole else { return Vec::new() };
    let mut scenario = whole.to_scenario();
    change(&mut scenario);
    // The writer's names stay even if `change` puts another scenario in this one's place.
    scenario.names = whole.names.clone();
    if !model.editor.shows_write && outdates_answer(whole, &scenario) {
        scenario.story.summary = LocalizedText::default();
    }
    match catalog::validate(scenario.clone()) {
        Ok(scenario) => commit_for_text(model, scenario),
        Err(error) => {
            let reason = refusal::reason(run, &scenario, &error);
            refuse(model, reason)
        }
    }
}

/// Whether an edit keeps its user's answer, but changes more of the run than its length.
fn outdates_answer(before: &Scenario, after: &Scenario) -> bool {
    let summary = &after.story.summary;
    let as_before =
        || Scenario { story: before.story.clone(), until: before.until, ..after.clone() };
    !summary.is_empty()
        && *summary == before.story.summary
        && is_annotation(summary)
        && as_before() != *before
}

/// Makes an edited scenario the open run. If the user has written the run as text, the run before
/// the edit is remembered, so that the difference can then be inserted into that text.
fn commit_for_text(model: &mut Model, scenario: ValidScenario) -> Vec<Cmd> {
    let edited_run =
        if edits_text(model) { run_of_text(model) } else { model.text.edited_run.clone() };
    let generation = model.generation;
    let cmds = commit(model, scenario);
    if model.generation != generation {
        model.text.edited_run = edited_run;
        model.text.keeps_times = false;
    }
    cmds
}

/// Applies an edit that a program may ask for, even of a figure. A written text gets it, and its
/// later steps keep their times.
pub fn at_fixed_times(model: &mut Model, change: impl FnOnce(&mut Model) -> Vec<Cmd>) -> Vec<Cmd> {
    let (edited_run, generation) = (run_of_text(model), model.generation);
    let cmds = change(model);
    if model.generation != generation {
        model.text.edited_run = edited_run;
        model.text.keeps_times = true;
    }
    cmds
}

/// The run that the written text gives, if there is such a text.
fn run_of_text(model: &Model) -> Option<ValidScenario> {
    let open = if model.text.is_written() { model.run()?.whole.clone() } else { None };
    model.text.edited_run.clone().or(open)
}

/// Keeps the last edit out of the written text, which stays in its draft and in the undo history.
pub fn leave_text(model: &mut Model) {
    model.text.edited_run = None;
}

/// Replaces the run with what its amended text gives, as part of the edit that was just made.
pub fn follow_text(model: &mut Model, scenario: ValidScenario) {
    let Some(playhead) = model.run().map(|run| run.playhead) else { return };
    let (selected, menu) = (model.selection.current, model.selection.menu);
    let time = model.playback.seek_target.unwrap_or(playhead.time);
    replace(model, scenario, time, model.playback.length);
    playback::update::seek_within_instant(model, playhead);
    model.selection.current = selected;
    model.selection.menu = menu;
}

/// Replaces the current run with one of `scenario`, records the undo step, and keeps the runs that
/// this leaves. Every edit goes through here.
pub fn commit(model: &mut Model, scenario: ValidScenario) -> Vec<Cmd> {
    let Some(before) = present_version(model) else { return Vec::new() };
    if Some(&scenario) == before.document.scenario.as_ref() {
        return Vec::new();
    }
    let seen = model.playback.watched_until;
    // A seek that restores the playhead after the previous edit may still be in progress.
    let time = model.playback.seek_target.unwrap_or(before.playhead.time);
    model.edits.aimed_at = aimed_at(model);
    let generation = model.generation;
    let was_intact = model.lesson_taken().is_some() && model.changed_lesson().is_none();
    let mut cmds = replace(model, scenario.clone(), time, length_after_edit(model));
    if model.generation == generation {
        return cmds;
    }

    // The browser's Back is to return to the lesson, and not to leave it.
    if was_intact && model.changed_lesson().is_some() {
        cmds.insert(0, Cmd::AddEntry);
    }
    model.text.edited_run = None;
    add_step(model, before, Some(&*scenario), seen);
    cmds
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

/// The kind of message that each fault of the first side hit when it first hit one.
fn aimed_at(model: &Model) -> Vec<(TimedFault, &'static str)> {
    let Some(run) = model.runs.first() else { return Vec::new() };
    let outcomes = run.player.borrow().fault_outcomes();
    let kinds = outcomes.into_iter().filter_map(|outcome| {
        let kind = model.edits.kind_aimed_at(&outcome).or_else(|| run.kind_hit_by(&outcome))?;
        Some((TimedFault { at: outcome.at, fault: outcome.fault }, kind))
    });
    kinds.collect()
}

/// Returns how the run may grow after an edit. Only a sandbox stays endless; a run that is still
/// growing keeps growing.
fn length_after_edit(model: &Model) -> RunLength {
    let endless = model.playback.length.endless.filter(|it| *it == Endless::Sandbox);
    RunLength { endless, grows: model.playback.length.grows, is_full: false }
}

/// Replaces the runs with those of `scenario`, with the playhead at `time`. A selected node stays
/// selected. Events and messages are deselected, because an edit renumbers them.
fn replace(model: &mut Model, scenario: ValidScenario, time: Time, length: RunLength) -> Vec<Cmd> {
    let mut sides = match catalog::open_sides(&scenario) {
        Ok(sides) => sides,
        Err(error) => return refuse(model, problems::sentence(&error.message())),
    };
    // Reuse the prefix that each new run shares with a current one, instead of simulating it again.
    for side in &mut sides {
        for previous in &model.runs {
            catalog::continue_run(&mut *side.player, &mut **previous.player.borrow_mut());
        }
    }
    if std::mem::replace(&mut model.playback.length, length).is_full {
        model.notices.banner = None;
    }
    open::show_sides(model, &scenario, sides, time);
    let nodes = model.run().map_or(0, |run| run.cluster.nodes.len());
    match model.selection.current {
        Selection::Node(node) if node.index() < nodes => {}
        _ => model.selection.current = Selection::Nothing,
    }
    playback::update::announce(model);
    if model.place == Place::Run {
        return vec![Cmd::ShowLink];
    }
    demo::follow_edit(model)
}

/// Says why an edit is not possible; the run stays as it is.
pub fn refuse(model: &mut Model, text: LocalizedText) -> Vec<Cmd> {
    let title = problems::not_possible();
    model.notices.problem = Some(Problem::of_edit(title, text));
    Vec::new()
}

fn undo(model: &mut Model, diagrams: Diagrams) -> Outcome {
    let Some(version) = model.edits.undo.last().cloned() else { return Ok(Vec::new()) };
    let now = present_version(model);
    let cmds = restore(model, version, diagrams)?;
    model.edits.undo.pop();
    model.edits.redo.extend(now);
    Ok(cmds)
}

fn redo(model: &mut Model, diagrams: Diagrams) -> Outcome {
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
    cmds.extend(replace(model, scenario, playhead.time, length));
    playback::update::seek_within_instant(model, playhead);
    model.restore(document);
    Ok(cmds)
}

pub fn present_version(model: &Model) -> Option<Version> {
    let run = model.run()?;
    let length = RunLength { is_full: false, ..model.playback.length };
    let is_users =
        !model.edits.undo.is_empty() || model.edits.is_of_draft || model.text.is_written();
    let draft = if is_users { model.drafts.present().cloned() } else { None };
    let document = model.document()?;
    Some(Version { document, playhead: run.playhead, length, draft, line: OnceCell::new() })
}
