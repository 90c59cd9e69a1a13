//! The band under the picture with the note that is being read. Blue is the author's voice, white
//! the run's own.

use splitbrain_draw::svg::{glyph, hue_class, value_class};
use splitbrain_layout::Point;
use splitbrain_presentation::narration::reading::{Named, Span, spans};
use yew::prelude::*;

use crate::context::RenderContext;
use crate::controls::icon::{Icon, picture};
use crate::msg::Msg;
use crate::playback::PlaybackMsg;
use crate::settings::Layout;
use crate::story::state::StoryMsg;
use crate::story::strings as words;
use crate::strings;

pub fn band(context: &RenderContext) -> Html {
    let RenderContext { ui, model, run, .. } = *context;
    if model.story.writing.is_some() {
        return context.editing(|views| views.note_form);
    }
    if model.story.is_at_violation() {
        return context.viewing(|views| views.violation);
    }
    let summary = model.story.summary(&run.scenario.story.summary).get(ui.lang);
    let note = model.story.note_now();
    let text = note.map_or(summary, |note| note.text.get(ui.lang));
    if text.is_empty() && model.story.notes().is_empty() {
        return Html::default();
    }
    let by_run = note.is_some_and(|note| !note.by_author);
    let is_over = model.is_story_over();
    html! {
        <section
            class={classes!("told-note", by_run.then_some("own"))} aria-label={ui.t(strings::STORY)}
        >
            <p>
                { context.viewing(|views| views.above_note) }
                { marked(context, text) }
                if is_over && model.story.schedule.repeats {
                    { " " }{ ui.t(words::REPEATS) }
                }
            </p>
            { way(context) }
            if is_over {
                { context.viewing(|views| views.after_end) }
            }
            { reading_time(context) }
        </section>
    }
}

/// The text with nodes, messages and values marked as they are in the picture.
pub fn marked(context: &RenderContext, text: &str) -> Html {
    let parts = spans(text, &context.run.cluster).into_iter().map(|span| part(context, span));
    html! { { for parts } }
}

fn part(context: &RenderContext, span: Span) -> Html {
    let RenderContext { model, run, .. } = *context;
    match span.names {
        Named::Nothing => html! { { span.text } },
        Named::Node(node) => {
            let is_pointed = model.story.pointed_node == Some(node);
            let class = classes!("ref", "node", is_pointed.then_some("pointed"));
            reference(context, span.names, class, html! { { span.text } })
        }
        Named::Message(kind) => {
            let kind = run.cluster.message_kinds[usize::from(kind)];
            let content = html! {
                <>
                    <svg class="sign-of" width="14" height="14" aria-hidden="true">
                        <path d={glyph(kind.glyph, Point::new(7.0, 7.0), 5.0)} />
                    </svg>
                    { span.text }
                </>
            };
            reference(context, span.names, classes!("ref", "msg", hue_class(kind.hue)), content)
        }
        Named::Value => {
            html! { <span class={classes!("val", value_class(&span.text))}>{ span.text }</span> }
        }
    }
}

/// A word that lights up what it names while it is pointed at.
fn reference(context: &RenderContext, names: Named, class: Classes, content: Html) -> Html {
    let RenderContext { ui, model, .. } = *context;
    let point = |at| ui.send.reform(move |()| Msg::Story(StoryMsg::Pointed { at }));
    let (enter, leave) = (point(Some(names)), point(None));
    // Only a pointer that moves means the word: a note may appear under one that rests.
    let is_held = model.story.pointed == Some(names);
    let on_move = (!is_held).then(|| enter.reform(|_: PointerEvent| ()));
    html! {
        <span
            {class} onpointermove={on_move} onpointerleave={leave.reform(|_: PointerEvent| ())}
            onclick={enter.reform(|_: MouseEvent| ())}
        >
            { content }
        </span>
    }
}

/// How far the notes are, and the way on.
fn way(context: &RenderContext) -> Html {
    let RenderContext { ui, model, .. } = *context;
    let count = model.story.notes().len();
    if count == 0 {
        return Html::default();
    }
    // Nothing waits for the reader while messages fly.
    let moves = model.playback.playing && model.story.reading.is_none();
    let place = model
        .story
        .note
        .map_or_else(|| words::notes(count, ui.lang), |note| words::place(note, count, ui.lang));
    let step = |icon, label, notes| {
        html! {
            <button
                type="button" class="quiet tiny" aria-label={ui.t(label)}
                onclick={ui.on_click(PlaybackMsg::NoteStepped { notes })}
            >
                { picture(icon) }
            </button>
        }
    };
    html! {
        <div class="way">
            <span class="nav">
                { step(Icon::Back, words::NOTE_BACK, -1) }
                <b>{ place }</b>
                { step(Icon::On, words::NOTE_NEXT, 1) }
            </span>
            if model.story.is_story() && !model.is_story_over() {
                <button
                    type="button" class="next" onclick={ui.on_click(StoryMsg::WentOn)}
                >
                    if model.settings.layout == Layout::Narrow {
                        { ui.t(if moves { strings::PAUSE } else { words::GO_ON }) }{ " ›" }
                    } else {
                        <kbd>{ ui.t(words::SPACE) }</kbd>
                        { ui.t(if moves { words::TO_PAUSE } else { words::TO_GO_ON }) }
                    }
                </button>
            }
        </div>
    }
}

/// The part of the reading time that has passed.
fn reading_time(context: &RenderContext) -> Html {
    let Some(reading) = context.model.story.reading else { return Html::default() };
    let percent = (100.0 * reading.passed_ms / reading.total_ms.max(1.0)).min(100.0) as u32;
    html! {
        <div class="reading-time" aria-hidden="true">
            <i style={format!("width:{percent}%")} />
        </div>
    }
}
