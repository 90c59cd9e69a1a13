//! The lead of a run's answer, above the stage or in the note's place, and the answer's buttons.

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_narration::answer::{Answer, SIMULATED_RESULT, runs_named};
use yew::prelude::*;

use crate::features::comparison::{rivals, sides};
use crate::features::story::answer::summary;
use crate::features::story::note_text::{marked, with_values};
use crate::features::story::{around_note, course, rule_switch, strings as words, violation_band};
use crate::state::edits::EditMsg;
use crate::state::panels::{PanelMsg, Tab};
use crate::state::settings::Layout;
use crate::state::story::StoryMsg;
use crate::ui::context::RenderContext;
use crate::ui::controls::icon::{Icon, picture};
use crate::ui::strings;

/// Draws the band at which a link opens. A question has its lead above the stage.
pub fn band(context: &RenderContext) -> Html {
    let RenderContext { ui, model, .. } = *context;
    let is_violation = model.telling.answer().is_some_and(|it| it.violation.is_some());
    let violation = model.telling.told.narration.violation.as_ref();
    html! {
        <section class="told-note" aria-label={ui.t(strings::STORY)}>
            { boxed(context, Html::default()) }
            <div class="acts">
                { context.ring(|views| views.in_band) }
                if let Some(violation) = violation && is_violation {
                    { violation_band::why_and_fix(context, violation) }
                } else {
                    { buttons(context) }
                }
                { rivals::button(context) }
                { play_from_start(context) }
                { course::in_band(context) }
            </div>
        </section>
    }
}

/// Draws the lead as the last note of a run.
pub fn in_band(context: &RenderContext) -> Html {
    boxed(context, around_note::above(context))
}

/// Draws the lead in a box that scrolls, so that the band keeps its height.
fn boxed(context: &RenderContext, before: Html) -> Html {
    if context.shows_question() {
        return html! { <div>{ before }</div> };
    }
    html! { <div class="answer-box" data-scroll="y">{ before }{ lead(context) }</div> }
}

/// Draws the lead under the question.
pub fn above_stage(context: &RenderContext) -> Html {
    let RenderContext { ui, model, .. } = *context;
    let story = &model.story;
    let answer = model.telling.answer();
    let is_violation = answer.is_some_and(|answer| answer.lead.is_violation);

    // An edit gives another lead, which takes the room of the first. During Share it has the size
    // that its reader will see.
    let first = story.question.as_ref().and_then(|question| question.first_answer.as_ref());
    let is_replaced = (first != answer || model.telling.is_changed()) && model.sharing.is_none();
    let opened = story.opened.as_ref().map(|scenario| &scenario.story.summary);
    html! {
        <section
            class={classes!("lead", is_violation.then_some("broken"))}
            aria-label={ui.t(words::ANSWER)} aria-busy={answer.is_none().to_string()}
        >
            if let Some(first) = first && is_replaced {
                <div class="room" aria-hidden="true" inert={true}>
                    { words_of_lead(context, Some(first), opened.filter(|it| !it.is_empty())) }
                </div>
            }
            <div data-scroll="y">{ lead(context) }</div>
        </section>
    }
}

/// Draws the lead of the answer, under the author's own answer if there is one.
pub fn lead(context: &RenderContext) -> Html {
    let model = context.model;
    let answer = model.telling.answer().map(AsRef::as_ref);
    let is_asked = model.story.is_at_answer() || context.shows_question();
    let summary = if is_asked { summary(model) } else { None };
    html! {
        if answer.is_some() || summary.is_some() {
            <div class="answer">
                { words_of_lead(context, answer, summary.as_ref()) }
            </div>
        }
    }
}

/// Draws the author's `summary` large, and the simulated result beneath it. Without a summary the
/// lead is large, and a comparison has a line for each distinct outcome.
fn words_of_lead(
    context: &RenderContext,
    answer: Option<&Answer>,
    summary: Option<&LocalizedText>,
) -> Html {
    let ui = context.ui;
    let words = |text: &LocalizedText| with_values(context, &context.named(text));
    let gap = ui.t(StaticText::new(" ", ""));
    match (summary, answer) {
        (Some(summary), _) => html! {
            <>
                <p class="result">{ with_values(context, summary.get(ui.lang)) }{ gap }</p>
                <p class="simulated">
                    <b>{ ui.t(SIMULATED_RESULT) }</b>{ gap }
                    { answer.map(|answer| context.named(&answer.lead.result)) }
                </p>
            </>
        },
        (None, Some(answer)) if !answer.outcomes.is_empty() => html! {
            for (equal, outcome) in answer.distinct_outcomes() {
                <p>
                    <strong>{ heading(context, &equal) }</strong>
                    { " · " }{ context.named(outcome) }
                </p>
            }
        },
        (None, Some(Answer { lead, .. })) => html! {
            <>
                <p class="result"><strong>{ words(&lead.result) }</strong>{ gap }</p>
                if !lead.fault.is_empty() || !lead.response.is_empty() {
                    <p>{ words(&lead.fault) }{ gap }{ words(&lead.response) }</p>
                }
            </>
        },
        (None, None) => Html::default(),
    }
}

/// Draws the buttons that continue a run that is cut short, and that show in Details the rows
/// and what reruns have found. A phone has a tab for that.
pub fn buttons(context: &RenderContext) -> Html {
    let RenderContext { ui, model, .. } = *context;
    let Some(answer) = model.telling.answer() else { return Html::default() };
    if !model.shows_answer() {
        return Html::default();
    }
    let has_hidden_rows = !answer.rows.is_empty() && !context.shows_rows();
    let has_switch = ui.editable && rule_switch::offered(model).is_some();
    let has_why = has_hidden_rows || !answer.reruns.is_empty() || has_switch;
    let go_on = ui.on_click(EditMsg::RunContinued);
    let why = ui.on_click(PanelMsg::TabPicked { tab: Tab::Events });
    html! {
        <>
            if has_why && model.settings.layout != Layout::Narrow {
                <button type="button" class="quiet" onclick={why}>{ ui.t(words::WHY) }</button>
            }
            if answer.is_cut_short && ui.editable {
                <button type="button" class="continue-run" onclick={go_on}>
                    { ui.t(words::CONTINUE_RUN) }
                </button>
            }
        </>
    }
}

/// Draws what reruns have found, and the button that turns the deciding rule off.
pub fn reruns(context: &RenderContext) -> Html {
    let Some(answer) = context.model.telling.answer() else { return Html::default() };
    html! {
        <div class="reruns">
            for text in &answer.reruns {
                <p>{ marked(context, &context.named(text)) }</p>
            }
            { rule_switch::button(context) }
        </div>
    }
}

/// The titles of the sides that have one outcome.
fn heading(context: &RenderContext, equal: &[usize]) -> String {
    let RenderContext { ui, model, .. } = *context;
    if equal.len() == model.runs.len() {
        return runs_named(equal, equal.len()).get(ui.lang).to_string();
    }
    let runs = equal.iter().filter_map(|side| model.runs.get(*side));
    Vec::from_iter(runs.map(|run| sides::title_of(run, model, ui.lang).whole())).join(" / ")
}

pub fn play_from_start(context: &RenderContext) -> Html {
    let ui = context.ui;
    let onclick = ui.on_click(StoryMsg::StartedAgain);
    let is_main = context.model.changed_lesson().is_none();
    let class = classes!(is_main.then_some("primary"), "from-start");
    html! {
        <button type="button" {class} {onclick}>
            { picture(Icon::Play) }{ ui.t(words::FROM_START) }
        </button>
    }
}
