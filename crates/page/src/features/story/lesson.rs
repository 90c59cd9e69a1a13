//! "Try next": the button for the next step of a sandbox's lesson.

use splitbrain_catalog as catalog;
use splitbrain_catalog::lessons::{LessonStep, lesson_steps};
use splitbrain_catalog::sandboxes::sandbox_of;
use splitbrain_draw::memo::memo;
use splitbrain_narration::first_difference;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario::validate::ValidScenario;
use splitbrain_sim::time::Time;
use yew::prelude::*;

use crate::features::story::strings as words;
use crate::state::edits::EditMsg;
use crate::state::gallery::section_address;
use crate::state::model::Model;
use crate::ui::context::{RenderContext, UiContext};

/// How far a step is compared with the one that it replays, and how many events at a time.
const COMPARED_US: u64 = 10_000_000;
const EVENTS_AT_ONCE: u32 = 64;

/// The steps of a lesson, and how far the reader has come.
struct Progress {
    steps: Vec<LessonStep>,
    /// The index after that of the step that is open; 0 before the first step.
    next: usize,
}

/// Returns `None` if the run has the reader's own changes, which a step would discard.
fn progress(open: &ValidScenario, has_edits: bool) -> Option<Progress> {
    let steps = lesson_steps(open);
    match steps.iter().position(|step| step.is(open)) {
        Some(index) => Some(Progress { steps, next: index + 1 }),
        None if has_edits || !open.faults.is_empty() || steps.is_empty() => None,
        None => Some(Progress { steps, next: 0 }),
    }
}

/// Whether the playhead has been at the ending of the open run, which states a step's point.
fn has_shown_ending(model: &Model) -> bool {
    let ending =
        if model.telling.told.has_ending_note { model.telling.notes().last() } else { None };
    let was_passed = ending.is_some_and(|ending| ending.moment.time < model.playback.watched_until);
    model.telling.was_told() && (model.is_at_ending() || was_passed)
}

/// The step that the button takes, with the time from which it plays. There is none after the last
/// step, or before the open step has shown its point.
pub(crate) fn next_step(model: &Model) -> Option<LessonStep> {
    let open = model.run()?.whole.as_ref()?;
    let Progress { steps, next } = progress(open, !model.edits.undo.is_empty())?;
    if next > 0 && !has_shown_ending(model) {
        return None;
    }
    let step = steps.get(next)?;
    let before = steps[..next].last().filter(|before| is_replay(&before.scenario, &step.scenario));
    let shared = before.and_then(|before| last_shared_time(&before.scenario, step));
    Some(LessonStep { from: step.from.max(shared.unwrap_or_default()), ..step.clone() })
}

/// Whether two scenarios have the same requests and faults.
fn is_replay(one: &Scenario, other: &Scenario) -> bool {
    (one.protocol, &one.requests, &one.faults) == (other.protocol, &other.requests, &other.faults)
}

/// The time just before the last event that the run of `step` shares with that of `before`.
fn last_shared_time(before: &Scenario, step: &LessonStep) -> Option<Time> {
    let open = |scenario: &Scenario| {
        let longer = Scenario { until: step.from + COMPARED_US, ..scenario.clone() };
        Some(catalog::open_sides(&catalog::validate(longer).ok()?).ok()?.pop()?.player)
    };
    let (mut old, mut new) = (open(before)?, open(&step.scenario)?);
    loop {
        old.advance(EVENTS_AT_ONCE);
        let is_finished = new.advance(EVENTS_AT_ONCE).finished;
        match first_difference(&*new, &*old) {
            Some(event) => {
                let shared = new.outline(event.checked_sub(1)?)?;
                return Some(Time(shared.time.us().saturating_sub(1)));
            }
            None if is_finished => return None,
            None => {}
        }
    }
}

struct ButtonProps {
    ui: UiContext,
    generation: u32,
    has_shown_ending: bool,
    open: ValidScenario,
    has_edits: bool,
}

impl PartialEq for ButtonProps {
    fn eq(&self, other: &ButtonProps) -> bool {
        (&self.ui, self.generation, self.has_shown_ending)
            == (&other.ui, other.generation, other.has_shown_ending)
    }
}

/// Draws the way on in a lesson: in a sandbox at all times, and in any other run without a story at
/// its ending.
pub fn button(context: &RenderContext) -> Html {
    let RenderContext { ui, model, .. } = *context;
    let is_due = model.is_sandbox() || model.story.is_bare || model.is_at_ending();
    // A step would replace the scenario that the reader is writing.
    if !ui.editable || !is_due || model.shows_text() {
        return Html::default();
    }
    let Some(open) = model.run().and_then(|run| run.whole.clone()) else { return Html::default() };
    let props = ButtonProps {
        ui: ui.clone(),
        generation: model.generation,
        has_shown_ending: has_shown_ending(model),
        open,
        has_edits: !model.edits.undo.is_empty(),
    };
    // A component that draws nothing has its next sibling for a position. Yew panics if that
    // sibling is removed while an earlier one is inserted, so this one has no siblings.
    html! { <div class="next-step">{ memo(draw, props) }</div> }
}

fn draw(ButtonProps { ui, open, has_edits, has_shown_ending, .. }: &ButtonProps) -> Html {
    let Some(Progress { steps, next }) = progress(open, *has_edits) else { return Html::default() };
    let waits = next > 0 && !has_shown_ending;
    // A button that is `disabled` would lose the keyboard's focus.
    let disabled = waits.then_some("true");
    let topic = open.base.and_then(sandbox_of).map_or(open.protocol, |sandbox| sandbox.topic);
    html! {
        <div class="try-next" role="group" aria-label={ui.t(words::TRY_NEXT)}>
            <span aria-hidden="true">{ ui.t(words::TRY_NEXT) }</span>
            if let Some(step) = steps.get(next) {
                <button
                    type="button" class="step" aria-disabled={disabled}
                    onclick={ui.on_click(EditMsg::StepTaken)}
                >
                    { ui.t(step.label) }
                </button>
            } else {
                <a
                    class="button step" role="link" aria-disabled={disabled}
                    href={(!waits).then(|| section_address(topic))}
                >
                    { ui.t(words::WATCH_STORIES) }
                </a>
            }
        </div>
    }
}
