//! Lengthens the open run: after an edit until every side has settled or is stuck, and in a sandbox
//! for as long as it is played.

use std::rc::Rc;

use splitbrain_catalog as catalog;
use splitbrain_presentation::text::scripted::late_inputs;
use splitbrain_presentation::verdict::settling::{MEMORY_EVENTS_MAX, settling};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario::typed::has_late_inputs;
use splitbrain_scenario::validate::TIME_MAX;
use splitbrain_sim::time::Time;

use crate::features::edits::strings;
use crate::features::notices::problems;
use crate::features::open::events_at_once;
use crate::features::playback;
use crate::state::model::{Model, Run};
use crate::state::msg::Cmd;
use crate::state::playback::ahead_of;

/// An endless run is extended when less than this remains after the playhead, so that at least 1 s
/// ahead is always simulated.
const AHEAD_US_MIN: u64 = 1_500_000;

/// Extends the run until it is long enough or this call's event budget is spent; later frames
/// simulate the rest. On return, a run that still has to grow is never marked finished.
pub fn follow(model: &mut Model) -> Vec<Cmd> {
    let mut events_left = events_at_once_for(model);
    let mut is_longer = false;
    while model.finished()
        && let Some(until) = next_length(model)
    {
        for run in &mut model.runs {
            lengthen(run, until);
            let mut player = run.player.borrow_mut();
            player.advance(events_left);
            events_left = events_left.saturating_sub(player.event_count() - run.events);
        }
        model.telling.outdate();
        is_longer = true;
        playback::update::take_in_progress(model);
    }
    // An untouched sandbox keeps its name in the address.
    if is_longer && !model.edits.undo.is_empty() { vec![Cmd::ShowLink] } else { Vec::new() }
}

/// Lets a run that has just opened grow if a fault or a request comes after its end, or names those
/// if its length `is_fixed`.
pub fn reach_inputs(model: &mut Model, is_fixed: bool) {
    if is_fixed {
        name_late_inputs(model);
    } else if model.run().is_some_and(|run| has_late_inputs(run.edited())) {
        model.playback.length.grows = true;
    }
}

/// Lengthens an endless run to a time at which it has been before.
pub fn reach_time(model: &mut Model, time: Time) {
    if model.is_endless() && model.run().is_some_and(|run| run.until() < time) {
        model.runs.iter_mut().for_each(|run| lengthen(run, ahead_of(time).min(TIME_MAX)));
        playback::update::take_in_progress(model);
    }
}

/// Shows a banner with what never happens. A figure has none, because its reader did not cut it.
fn name_late_inputs(model: &mut Model) {
    if model.notices.banner.is_none() && !model.options.embed {
        let late = model.runs.iter().find_map(|run| late_inputs(&run.cluster, &run.scenario));
        model.notices.banner = late.as_ref().map(problems::sentence);
    }
}

/// The most events to simulate in one call. It is 0 for scripts, whose events may be slow and are
/// left to the store.
fn events_at_once_for(model: &Model) -> u32 {
    let nodes = model.run().map_or(0, |run| run.cluster.nodes.len());
    if model.is_time_sliced() { 0 } else { events_at_once(nodes) }
}

/// Returns the end time to which a fully simulated run should be extended, or `None` if it is long
/// enough or has reached a limit.
fn next_length(model: &mut Model) -> Option<Time> {
    let run = model.run()?;
    let until = run.until();
    let now = run.playhead.time;
    if model.playback.length.grows {
        let sides = model.runs.iter().filter_map(|run| settling(&**run.player.borrow()));
        let next = sides.map(|side| side.next_length.min(TIME_MAX)).max();
        if next > Some(until) && !is_out_of_memory(model) {
            return next;
        }
        model.playback.length.grows = false;
        name_late_inputs(model);
    }
    if !model.is_endless() || until.since(now) >= AHEAD_US_MIN {
        return None;
    }
    if is_out_of_memory(model) || until >= TIME_MAX {
        model.playback.length.is_full = true;
        model.notices.banner = Some(strings::memory_limit(until));
        return None;
    }
    Some(ahead_of(now).min(TIME_MAX))
}

/// Whether a side can hold no more events.
pub fn is_out_of_memory(model: &Model) -> bool {
    model
        .runs
        .iter()
        .any(|run| run.player.borrow().progress().is_full || run.events >= MEMORY_EVENTS_MAX)
}

fn lengthen(run: &mut Run, until: Time) {
    run.whole = run.whole.as_ref().map(|whole| whole.lengthened(until));
    run.scenario = Rc::new(Scenario { until, ..Scenario::clone(&run.scenario) });
    run.player.borrow_mut().lengthen(until);
}

/// Returns the length of a known version that equals `scenario` except for its length, so that
/// reverting a change reproduces the same run. In a story, the author's run counts as a known
/// version.
pub fn known_length(model: &Model, scenario: &Scenario) -> Option<Time> {
    let is_same = |known: &&Scenario| {
        known.eq_ignoring_names(&Scenario { until: known.until, ..scenario.clone() })
    };
    let entry = if model.has_notes() { scenario.base.and_then(catalog::entry) } else { None };
    let original = entry.map(|entry| (entry.make)());
    let earlier = model.edits.undo.iter().rev().filter(|version| !version.length.grows);
    let earlier = earlier.filter_map(|version| version.document.scenario.as_deref());
    let mut known =
        model.run().map(|run| &**run.edited()).into_iter().chain(earlier).chain(&original);
    known.find(is_same).map(|known| known.until)
}
