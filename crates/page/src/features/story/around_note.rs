//! The elements around a story's note: context above it, and next steps below it once the run has
//! ended.

use splitbrain_base::text;
use splitbrain_narration::story::cues::is_unmentioned;
use splitbrain_sim::protocol::PropertyKind;
use yew::prelude::*;

use crate::features::faults::strings::displaced;
use crate::features::story::{course, exercise, prediction_view, strings as words};
use crate::state::edits::EditMsg;
use crate::state::model::Dialog;
use crate::state::msg::Msg;
use crate::state::story::{StoryMsg, ViolationStage};
use crate::tool::toolbox::{checker, named};
use crate::ui::context::RenderContext;
use crate::ui::derived::FaultEffect;
use crate::ui::strings;

/// The id of the tool that makes a story's experiment over many runs.
const EXPERIMENT: &str = "experiment";

/// Draws the context above a note: a mark for an earlier violation, a notice that an edit had no
/// effect, and the question that the note answers.
pub fn above(context: &RenderContext) -> Html {
    let RenderContext { ui, model, .. } = *context;
    html! {
        <>
            { broken_before(context) }
            { displaced_fault(context) }
            { prediction_view::answer(context) }
            if model.is_edit_without_effect() {
                <small class="question">{ ui.t(words::SAME_RUN) }</small>
            }
            if let Some(question) = model.question_before() {
                <small class="question">
                    { context.run.named_note(question, context.ui.lang) }
                </small>
            }
        </>
    }
}

/// Says that an edit has moved a fault to another kind of message.
fn displaced_fault(context: &RenderContext) -> Option<Html> {
    let RenderContext { ui, run, derived, .. } = *context;
    run.edited().faults.iter().zip(&*derived.fault_effects).find_map(|(timed, effect)| {
        // A fault without effect has a note of its own.
        let FaultEffect::Displaced { meant, hit: hit @ Some(_) } = *effect else { return None };
        let (at, what) = (timed.at, displaced(meant, hit, ui.lang));
        let text = text!(ui.lang, "The fault at {at} ms {what}.", "{at} ms 的故障{what}。");
        Some(html! { <small class="question" role="status">{ text }</small> })
    })
}

/// Draws a mark for a violation that playback has passed. A click returns to it.
fn broken_before(context: &RenderContext) -> Html {
    let RenderContext { ui, model, .. } = *context;
    if model.story.progress.violation != ViolationStage::Passed {
        return Html::default();
    }
    let Some(violation) = &model.telling.told.narration.violation else { return Html::default() };
    let time = violation.moment.time;
    let what = &context.named(&violation.headline);
    let kind = context.run.cluster.properties[violation.property].property.kind;
    let text = match kind {
        PropertyKind::Safety => words::broken_at(time, what, ui.lang),
        PropertyKind::Liveness => words::stalled_at(time, what, ui.lang),
    };
    let back = Msg::Story(StoryMsg::ReasonShown { step: None });
    html! {
        <button
            type="button" class="broke" aria-label={text.clone()} title={text}
            onclick={ui.on_click(back)}
        >
            { "✕" }
        </button>
    }
}

/// Whether the user has changed the run and a rule is off, yet no property is violated.
fn is_rule_harmless(context: &RenderContext) -> bool {
    let RenderContext { ui, model, run, .. } = *context;
    let mut rules_off = run.cluster.rules_off(&run.scenario.params);
    ui.editable
        && model.telling.is_changed()
        && model.telling.told.narration.violation.is_none()
        && rules_off.any(|rule| !is_unmentioned(&run.scenario, rule.spec.key))
}

/// Draws the next steps after the last note: the suggested experiment and the next story.
pub fn ended(context: &RenderContext) -> Html {
    let RenderContext { ui, model, run, .. } = *context;
    // Its way on is the way back.
    if model.changed_lesson().is_some() {
        return Html::default();
    }
    if let Some(lesson) = model.lesson() {
        return course::ended(context, lesson);
    }

    let question = run.named_text(
        &run.scenario.story.try_this,
        run.scenario.story.summary_author,
        context.ui.lang,
    );
    let is_open = model.telling.facts().is_experiment_open
        && model.telling.told.narration.violation.is_none();
    let is_changed = model.telling.is_changed();
    let is_offered = ui.editable && (is_open || !is_changed);
    html! {
        <div class="ended">
            if is_offered && let Some(experiment) = model.telling.facts().lesson.experiment {
                <button
                    type="button" class="dare-it" onclick={ui.on_click(EditMsg::ExperimentMade)}
                >
                    { ui.t(experiment.button) }
                </button>
            } else if !is_changed && !question.is_empty() {
                // A question without an experiment is for the reader to try with the tools.
                <b>{ question }</b>
            }
            if !is_changed
                && let Some(many) = named(EXPERIMENT).and(model.telling.facts().experiment) {
                <button
                    type="button" class="primary many-runs"
                    onclick={ui.on_click(Msg::ModeEntered { id: EXPERIMENT })}
                >
                    { ui.t(many.button) }
                </button>
            }
            if is_rule_harmless(context) && checker().is_some() {
                <button
                    type="button" class="dare-it"
                    onclick={ui.on_click(Msg::DialogOpened { dialog: Dialog::Explore })}
                >
                    { ui.t(strings::EXPLORE) }
                </button>
            }
            { exercise::onward(context, "button") }
        </div>
    }
}
