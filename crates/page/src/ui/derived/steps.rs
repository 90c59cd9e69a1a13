//! The steps of a short run, and what nodes hold, for the timeline.

use splitbrain_draw::steps::layer;
use splitbrain_presentation::diagram::content::Revealed;
use splitbrain_presentation::diagram::hideable::HideableSet;
use splitbrain_presentation::internal::steps::Steps;
use splitbrain_presentation::roles::MessageClass;
use splitbrain_presentation::violation_search::counterexample_story::is_found_run;
use splitbrain_sim::time::Time;

use crate::state::model::{Model, Run};
use crate::state::options::Layer;
use crate::ui::derived::{DerivedState, RunKey};

/// The number of a run's first messages among which heartbeats are looked for.
const SEARCHED: u32 = 200;
/// The most nodes for which Story mode labels every step. More lanes don't fit into a window that
/// is 720 px high.
const STORY_LANES_MAX: usize = 5;
/// The most events at which a run is assumed to be short, until its steps have been counted.
const LIKELY_SHORT_EVENTS: u32 = 300;

/// What the steps were read from.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct StepsKey {
    run: RunKey,
    is_story: bool,
    is_endless: bool,
    view_allows_steps: bool,
    shown: HideableSet,
}

/// Reads the steps again if the run has changed. Call it after [`super::panels::refresh`].
pub fn refresh(derived: &mut DerivedState, model: &Model, run: &Run) {
    let view_allows_steps = view_allows_steps(model, run);
    let key = derived.overview_key.map(|(run, is_story)| StepsKey {
        run,
        is_story,
        is_endless: model.is_endless(),
        view_allows_steps,
        shown: model.lanes.shown,
    });
    // A run that is being lengthened keeps the steps that it had.
    let is_same_run = derived.steps_key.is_some_and(|key| key.run.generation == model.generation);
    if is_same_run && !run.finished || std::mem::replace(&mut derived.steps_key, key) == key {
        return;
    }
    let events = derived.violations.iter().flat_map(|found| &found.culprits).copied().collect();
    let revealed = Revealed { parts: model.lanes.shown, events, ..Revealed::default() };
    let has_steps = view_allows_steps && run_allows_steps(model, run);
    let range = (has_steps && run.finished).then_some((Time::ZERO, run.until()));
    let (player, overview) = (run.player.borrow(), &derived.overview);
    let steps = Steps::of(&**player, overview, &revealed, range, model.settings.lang);
    if run.finished {
        derived.is_short = steps.short.is_some();
        let is_edited = has_steps && !model.edits.undo.is_empty();
        derived.has_tall_timeline = derived.is_short || derived.has_tall_timeline && is_edited;
    }
    // Equal steps keep their layout.
    if !is_same_run || derived.steps.as_ref().is_none_or(|known| *known.steps != steps) {
        derived.steps = (steps != Steps::default()).then(|| layer(steps));
    }
}

/// Whether the current view allows a short run's timeline to be spaced by steps instead of time.
fn view_allows_steps(model: &Model, run: &Run) -> bool {
    // The notes of a story point at the cluster and its card, until the reader takes it over.
    let is_taken_over = !model.is_authors_run() || model.shows_tools();
    let has_room = is_taken_over && run.cluster.nodes.len() <= STORY_LANES_MAX;
    let is_told = model.story.is_story() && !has_room && !is_found_run(&run.scenario.story);
    let stage_needs_height = model.layer() == Layer::Full && is_told;
    // Sides are compared by their times.
    model.runs.len() == 1 && !stage_needs_height && !model.lanes.shows_idle_time
}

/// Whether the run allows that too. It asks the simulation, so it is not called for every frame.
fn run_allows_steps(model: &Model, run: &Run) -> bool {
    let is_heartbeat = |id| run.player.borrow().message_class(id) == MessageClass::Heartbeat;
    let never_rests = model.is_endless() && (0..SEARCHED).any(is_heartbeat);
    let ring_needs_height = model.layer() == Layer::Full && model.has_ring();
    !never_rests && !ring_needs_height
}

/// Whether the timeline has the height for steps. The code that reads them arrives after the first
/// picture, whose nodes would jump unless the height were estimated until then.
pub fn has_tall_timeline(derived: &DerivedState, model: &Model, run: &Run) -> bool {
    if derived.steps_key.is_some() {
        return derived.has_tall_timeline;
    }
    let seems_short = run.finished && run.events <= LIKELY_SHORT_EVENTS && !model.is_imported();
    seems_short && view_allows_steps(model, run) && run_allows_steps(model, run)
}
