//! The layout of the story and the workbench on a desktop or tablet: a row with tools, stage and
//! card, then the note and the timeline. Sizes depend only on the window and the run, so nothing
//! moves while it plays. A script, trace or test gets a column on the left, and a trace has its
//! events under the timeline in place of the stage.

use splitbrain_catalog::internal::sandbox_of;
use yew::prelude::*;

use crate::features::panels::header::title;
use crate::features::text_scenario::strings::SCENARIO;
use crate::features::{editor, story};
use crate::shell::app::strings as words;
use crate::shell::app::{card, details, lower_pane, panels, stage};
use crate::state::model::RunSource;
use crate::state::story::{Mode, StoryMsg};
use crate::ui::context::RenderContext;
use crate::ui::controls::icon::{Icon, picture};
use crate::ui::derived::steps::has_tall_timeline;
use crate::ui::strings;

pub fn page(context: &RenderContext, contexts: &[RenderContext]) -> Html {
    let RenderContext { ui, model, run, .. } = *context;
    let lists_events = model.lists_trace_events();
    // Details would cover the events of a trace, and holds those of a test.
    let has_details_column = model.is_imported() && model.panels.has_details_open();
    let timeline = || lower_pane::timeline(context, contexts);
    let events = || context.imported_trace(|views| views.events);
    let is_tall = has_tall_timeline(context.derived, model, run) || teaches_in_timeline(context);
    html! {
        <>
            <main class={classes!("run", is_tall.then_some("tall-timeline"))}>
                if !model.is_imported() {
                    <h1 class="hidden">{ title(model, run) }</h1>
                }
                { left_column(context) }
                <div class="center">
                    { if lists_events { timeline() } else { stage::challenge(context) } }
                    <div class="upper">
                        { rail(context) }
                        { if lists_events { events() } else { stage::stages(context, contexts) } }
                        if context.has_card_box() {
                            <div class="card-box">{ card::card(context) }</div>
                        }
                        { details::button(context) }
                        if model.panels.has_details_open() && !has_details_column {
                            { details::panel(context) }
                        }
                    </div>
                    { stage::note(context) }
                    { (!lists_events).then(timeline) }
                </div>
                if has_details_column {
                    { details::panel(context) }
                } else if model.story.mode == Mode::Write {
                    <aside class="right" data-scroll="y" aria-label={ui.t(story::strings::NOTES)}>
                        { context.editing(|views| views.written_notes) }
                    </aside>
                }
            </main>
            { panels::transport(context) }
        </>
    }
}

/// Whether the run is of a topic whose subject shows in the timeline.
fn teaches_in_timeline(context: &RenderContext) -> bool {
    let sandbox = context.run.edited().base.and_then(sandbox_of);
    context.model.runs.len() == 1 && sandbox.is_some_and(|sandbox| sandbox.teaches_in_timeline)
}

/// The column with the user's own input, if any: a story being written, a trace, the test of a
/// program, or a script.
fn left_column(context: &RenderContext) -> Html {
    let RenderContext { ui, model, .. } = *context;
    let (name, content) = match model.run_source() {
        _ if model.story.mode == Mode::Write => {
            (story::strings::WRITE, context.editing(|views| views.writing))
        }
        RunSource::Trace => (strings::STORY, context.imported_trace(|views| views.panel)),
        RunSource::Test => (words::TEST, context.code(|views| views.results)),
        RunSource::Scenario if model.text.is_shown => (SCENARIO, context.text_column()),
        RunSource::Scenario => {
            let Some(editor) = context.shown_editor() else { return Html::default() };
            (editor::strings::SCRIPT, (editor.column)(context))
        }
    };
    html! { <aside class="left" data-scroll="y" aria-label={ui.t(name)}>{ content }</aside> }
}

/// The column of tools. It keeps its place while they load, and a story shows them on request.
fn rail(context: &RenderContext) -> Html {
    let RenderContext { ui, model, .. } = *context;
    if !model.has_tools() {
        return context.code(|views| views.toolbar);
    }
    let is_shown = model.shows_tools();
    html! {
        <div class="toolbar">
            if model.story.is_story() {
                <button
                    type="button" class="hurts break" aria-expanded={is_shown.to_string()}
                    onclick={ui.on_click(StoryMsg::ToolsShown { shown: !is_shown })}
                >
                    { picture(Icon::Crash) }{ ui.t(story::strings::BREAK_SOMETHING) }
                </button>
            }
            if is_shown {
                { context.editing(|views| views.tools) }
            }
        </div>
    }
}
