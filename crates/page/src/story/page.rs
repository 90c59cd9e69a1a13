//! The page of a story: the picture, the note under it, the diagram, and beside them only what the
//! note is about.

use yew::prelude::*;

use crate::app::{full_page, panels, pictures};
use crate::comparison::sides;
use crate::context::RenderContext;
use crate::editor;
use crate::panels::{PanelMsg, Tab};
use crate::story::band::band;
use crate::story::state::{Mode, StoryMsg};
use crate::story::strings as words;
use crate::strings;

pub fn wide(context: &RenderContext, contexts: &[RenderContext]) -> Html {
    let RenderContext { ui, model, run, .. } = *context;
    html! {
        <main>
            <h1 class="hidden">{ panels::title(model, run) }</h1>
            if model.story.mode == Mode::Write {
                <aside class="left" data-scroll="y" aria-label={ui.t(words::WRITE)}>
                    { context.editing(|views| views.writing) }
                </aside>
            } else if context.editor().is_some() {
                <aside class="left" aria-label={ui.t(editor::strings::SCRIPT)}>
                    { script(context) }
                </aside>
            }
            <div class="center">
                <div class="pictures">
                    { full_page::stages(context, contexts) }
                    { tools_button(context) }
                </div>
                { band(context) }
                <div class="time-line">
                    { sides::diagrams(contexts) }
                    { future_button(context) }
                </div>
            </div>
            <aside class="beside-note" data-scroll="y" aria-label={ui.t(words::ABOUT_NOTE)}>
                { context.editing(|views| views.about_note) }
            </aside>
        </main>
    }
}

/// The script of a protocol that is one.
fn script(context: &RenderContext) -> Html {
    context.editor().map_or_else(Html::default, |editor| (editor.script)(context))
}

/// For a projector: the picture, the note and how far it is, as large as the screen allows.
pub fn presented(context: &RenderContext, contexts: &[RenderContext]) -> Html {
    let RenderContext { ui, model, run, .. } = *context;
    let now = model.story.note;
    let parts = (0..model.story.notes().len()).map(|index| {
        html! { <i key={index} class={now.is_some_and(|now| index <= now).then_some("done")} /> }
    });
    html! {
        <>
            <main>
                <h1 class="hidden">{ panels::title(model, run) }</h1>
                { full_page::stages(context, contexts) }
                // A click beside the note goes on, as the keys do.
                <button
                    type="button" class="quiet advance" aria-label={ui.t(words::GO_ON)}
                    onclick={ui.on_click(StoryMsg::WentOn)}
                />
                { band(context) }
                <div class="far" aria-hidden="true">{ for parts }</div>
                <button
                    type="button" class="quiet leave"
                    onclick={ui.on_click(StoryMsg::PresentationSwitched)}
                >
                    { ui.t(words::END_PRESENTATION) }
                </button>
            </main>
            { panels::transport(context) }
        </>
    }
}

/// The tools that inject faults are hidden until they are asked for.
fn tools_button(context: &RenderContext) -> Html {
    let RenderContext { ui, model, .. } = *context;
    if !ui.editable {
        return Html::default();
    }
    let shown = !model.story.shows_tools;
    html! {
        <button
            type="button" class="small corner" aria-expanded={model.story.shows_tools.to_string()}
            onclick={ui.on_click(StoryMsg::ToolsShown { shown })}
        >
            { ui.t(words::BREAK_SOMETHING) }
        </button>
    }
}

fn future_button(context: &RenderContext) -> Html {
    let RenderContext { ui, model, run, .. } = *context;
    let is_explained = !model.story.shows_future && !model.story.hides_future();
    if run.playhead.time >= model.end_of(run) || is_explained {
        return Html::default();
    }
    let shown = model.story.shows_future;
    let label = if shown { words::HIDE_FUTURE } else { words::SHOW_FUTURE };
    html! {
        <p class="ahead">
            if !shown {
                <span>{ ui.t(words::FUTURE_HIDDEN) }</span>
            }
            <button
                type="button" class="small"
                onclick={ui.on_click(StoryMsg::FutureShown { shown: !shown })}
            >
                { ui.t(label) }
            </button>
        </p>
    }
}

const TABS: [(Tab, splitbrain_base::lang::StaticText); 4] = [
    (Tab::Events, words::NOTE),
    (Tab::Rules, strings::DIAGRAM),
    (Tab::State, strings::STATE),
    (Tab::Faults, strings::FAULTS),
];

/// On a phone the note stands under the picture, and what it is about under the note.
pub fn narrow(context: &RenderContext, contexts: &[RenderContext]) -> Html {
    let RenderContext { ui, model, run, .. } = *context;
    let tabs = TABS.into_iter().map(|(sheet, label)| {
        let on = sheet == model.panels.tab;
        html! {
            <button
                type="button" role="tab" id={format!("tab-{}", label.en)}
                aria-selected={on.to_string()} aria-controls="sheet"
                class={classes!(on.then_some("on"))}
                onclick={ui.on_click(PanelMsg::TabPicked { sheet })}
            >
                { ui.t(label) }
            </button>
        }
    });
    let sheet = match model.panels.tab {
        Tab::Events => html! {
            <>
                { pictures::logs(context) }
                { context.editing(|views| views.about_note) }
                { script(context) }
            </>
        },
        Tab::Rules => pictures::diagram(context),
        Tab::State => context.editing(|views| views.inspector),
        Tab::Faults => context.editing(|views| views.faults),
    };
    html! {
        <main>
            <h1 class="hidden">{ panels::title(model, run) }</h1>
            { full_page::narrow_stage(context, contexts) }
            { band(context) }
            <div class="tabs" role="tablist" aria-label={ui.t(strings::SHEETS)}>{ for tabs }</div>
            <div class="sheet now" id="sheet" role="tabpanel" aria-label={ui.t(strings::SHEETS)}>
                { sheet }
            </div>
        </main>
    }
}
