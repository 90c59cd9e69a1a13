//! The choices of a question, and the words around them.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::{text, words};
use splitbrain_narration::story::cues::Asked;
use yew::prelude::*;

use crate::features::story::course::NEXT_STEP;
use crate::features::story::note_text::marked;
use crate::features::story::prediction::{offered, picked, why_uncounted};
use crate::state::story::StoryMsg;
use crate::ui::context::RenderContext;

words! {
    PREDICT: "Predict", "预测";
    CHOICES: "Choices", "选项";
    SKIP: "Skip", "跳过";
    SEE_IT_RUN: "See it run", "看看结果";
}

/// The buttons of the choices; nothing unless a prediction is offered.
pub fn choices(context: &RenderContext) -> Html {
    let RenderContext { ui, model, .. } = *context;
    let Some(asked) = offered(model) else { return Html::default() };
    let pick = picked(model, asked.note);

    let mut buttons = Vec::new();
    for (index, choice) in asked.prediction.choices.iter().enumerate() {
        let is_picked = pick == Some(index);
        let class = is_picked.then_some(if choice.is_right { "is-right" } else { "is-wrong" });
        buttons.push(html! {
            <button
                type="button" {class} aria-pressed={is_picked.to_string()}
                aria-keyshortcuts={(index + 1).to_string()}
                onclick={ui.on_click(StoryMsg::ChoicePicked { choice: index })}
            >
                { named(context, asked, &choice.label) }
            </button>
        });
    }

    // The group takes a lesson's focus, because on a choice one Enter too many would be an answer.
    let id = (model.lesson_taken().is_some() && pick.is_none()).then_some(NEXT_STEP);
    html! {
        <div class="predict" {id} tabindex="-1" role="group" aria-label={ui.t(CHOICES)}>
            { for buttons }
        </div>
    }
}

/// The words of the band at a prediction: its question, or what is said of the reader's pick.
pub fn question(context: &RenderContext, asked: &Asked) -> Html {
    let RenderContext { ui, model, .. } = *context;
    let question = model.note_now().map_or_default(|note| context.run.named_note(note, ui.lang));
    let Some(pick) = picked(model, asked.note) else {
        return html! {
            <p data-scroll="y">
                <strong class="asks">{ ui.t(PREDICT) }</strong>{ " " }{ marked(context, &question) }
            </p>
        };
    };

    let choice = &asked.prediction.choices[pick];
    html! {
        <p data-scroll="y">
            <small class="question asked-before">{ question }</small>
            if let Some(why) = model.story.pick.and_then(why_uncounted) {
                <small class="question uncounted">{ ui.t(why) }</small>
            }
            <strong class={if choice.is_right { "is-right" } else { "is-wrong" }}>
                { context.named(&choice.verdict()) }
            </strong>
            { " " }{ marked(context, &named(context, asked, &choice.reason)) }
        </p>
    }
}

/// The right choice, beside the note that follows its question, or beside a question at which
/// playback does not wait.
pub fn answer(context: &RenderContext) -> Option<Html> {
    let RenderContext { ui, model, .. } = *context;
    let shown = model.story.shown()?;
    let passed =
        if model.playback.is_unattended { model.telling.prediction_of(shown) } else { None };
    let asked = passed.or_else(|| model.telling.prediction_of(shown.checked_sub(1)?))?;

    let label = named(context, asked, &asked.prediction.right()?.label);
    let text = text!(ui.lang, "Answer: {label}.", "答案：{label}。");
    Some(html! { <small class="question">{ text }</small> })
}

/// A text of one of the choices as it is read.
fn named(context: &RenderContext, asked: &Asked, text: &LocalizedText) -> String {
    context.run.named_text(text, asked.author, context.ui.lang)
}
