//! The page around the picture: header, story, rules, diagram, state. An embedded figure does
//! without it, so it is in a chunk of its own.

use yew::prelude::*;

use crate::app::frame::banner;
use crate::app::{panels, pictures};
use crate::comparison::sides;
use crate::context::RenderContext;
use crate::editor;
use crate::imported_trace;
use crate::options::View;
use crate::panels::{LowerPane, PanelMsg, Tab};
use crate::ring;
use crate::settings::Layout;
use crate::story;
use crate::strings;

/// The whole page. The first argument is the side with the focus.
pub fn full(context: &RenderContext, contexts: &[RenderContext]) -> Html {
    let RenderContext { ui, model, .. } = *context;
    let is_story = model.story.is_story();
    let body = match model.settings.layout {
        Layout::Narrow if is_story => story::page::narrow(context, contexts),
        Layout::Wide | Layout::Medium if is_story => story::page::wide(context, contexts),
        Layout::Narrow => narrow(context, contexts),
        Layout::Wide | Layout::Medium => wide(context, contexts),
    };
    if is_story && model.story.is_presented {
        return story::page::presented(context, contexts);
    }
    html! {
        <>
            { panels::header(context) }
            { banner(ui, model) }
            { body }
            { panels::transport(context) }
        </>
    }
}

fn wide(context: &RenderContext, contexts: &[RenderContext]) -> Html {
    let RenderContext { ui, model, derived, .. } = *context;
    let shown = |part: &str| !model.options.hides(part);
    let has_ring = derived.ring.picture.is_some();
    html! {
        <main>
            <aside class="left" data-scroll="y" aria-label={ui.t(strings::STORY)}>
                if model.imported_trace.is_some() {
                    { context.imported_trace() }
                } else if let Some(editor) = context.editor() {
                    { (editor.column)(context, left_column(context)) }
                } else {
                    { left_column(context) }
                }
            </aside>
            <div class="center">
                { stages(context, contexts) }
                if model.story.writing.is_some() {
                    { context.editing(|views| views.note_form) }
                }
                { below_picture(context, contexts) }
            </div>
            <aside class="right" data-scroll="y" aria-label={ui.t(strings::STATE)}>
                { sides::side_title(context) }
                if shown("state") && has_ring {
                    { context.ring(|views| views.load) }
                } else if shown("state") {
                    { context.editing(|views| views.inspector) }
                }
                if shown("properties") && model.imported_trace.is_none() {
                    { panels::properties(context) }
                    { context.editing(|views| views.costs) }
                }
                // For a ring the load comes first and the state of the nodes last.
                if shown("state") && has_ring {
                    { context.editing(|views| views.inspector) }
                }
                if shown("log") && model.panels.lower_pane == LowerPane::Diagram && !has_ring {
                    { panels::log(context) }
                }
            </aside>
        </main>
    }
}

/// The left column: story, rules, faults and setup.
fn left_column(context: &RenderContext) -> Html {
    let shown = |part: &str| !context.model.options.hides(part);
    html! {
        <>
            if shown("story") {
                { context.editing(|views| views.notes) }
                { context.editing(|views| views.writing) }
            }
            if shown("rules") && context.editor().is_none() {
                { sides::side_title(context) }
                { context.editing(|views| views.rules) }
            }
            if shown("faults") {
                { context.editing(|views| views.faults) }
                { context.editing(|views| views.branches) }
            }
            { context.editing(|views| views.setup) }
        </>
    }
}

/// The pane below the picture. With a ring it has a switch, because there is more than two things
/// to choose from.
fn below_picture(context: &RenderContext, contexts: &[RenderContext]) -> Html {
    let RenderContext { model, derived, .. } = *context;
    let body = match model.panels.lower_pane {
        LowerPane::Comparison if derived.ring.picture.is_some() => {
            context.ring(|views| views.comparison)
        }
        LowerPane::Log => events(context),
        LowerPane::Diagram | LowerPane::Comparison => sides::diagrams(contexts),
    };
    if derived.ring.picture.is_none() {
        return body;
    }
    html! {
        <div class="lower">
            { panels::lower_pane_switch(context) }
            { body }
        </div>
    }
}

fn events(context: &RenderContext) -> Html {
    html! { <div class="pane">{ panels::log(context) }</div> }
}

/// A table: placement algorithms of a ring, otherwise events.
fn table(context: &RenderContext) -> Html {
    if context.derived.ring.picture.is_some() {
        return context.ring(|views| views.comparison);
    }
    events(context)
}

/// The diagram of all sides, or a table of the side with the focus, for figures without a picture.
pub fn diagram_or_table(contexts: &[RenderContext]) -> Html {
    let focused = contexts.iter().find(|context| context.has_focus());
    match focused {
        Some(context) if context.model.options.view == View::Table => table(context),
        _ => sides::diagrams(contexts),
    }
}

/// A story shows its tools when they are asked for.
fn shows_tools(context: &RenderContext) -> bool {
    let RenderContext { ui, model, .. } = *context;
    let asked_for = !model.story.is_story() || model.story.shows_tools;
    ui.editable && asked_for && !model.options.hides("tools")
}

/// The pictures of all sides with one palette and one legend.
pub fn stages(context: &RenderContext, contexts: &[RenderContext]) -> Html {
    let RenderContext { ui, model, .. } = *context;
    if contexts.len() < 2 {
        return stage(context);
    }
    let tools = shows_tools(context);
    html! {
        <div class="stages">
            if tools && ring::views::is_shown(context) {
                { context.ring(|views| views.palette) }
            } else if tools {
                { panels::palette(ui, model) }
            }
            { sides::pictures(contexts) }
            if ring::views::is_shown(context) {
                { context.ring(|views| views.legend) }
            } else {
                { panels::legend(context) }
            }
            { context.editing(|views| views.menu) }
        </div>
    }
}

/// On a phone: the picture of one side with a switch to the others, or all sides as rows.
pub fn narrow_stage(context: &RenderContext, contexts: &[RenderContext]) -> Html {
    if sides::has_rows(contexts) {
        return stages(context, contexts);
    }
    html! { <>{ sides::switch(contexts) }{ stage(context) }</> }
}

pub fn stage(context: &RenderContext) -> Html {
    let RenderContext { ui, model, .. } = *context;
    let tools = shows_tools(context);
    if ring::views::is_shown(context) {
        return html! {
            <section class="stage" aria-label={ui.t(ring::strings::RING)}>
                <div class="ring-head">
                    if tools {
                        { context.ring(|views| views.palette) }
                    }
                    { context.ring(|views| views.bar) }
                </div>
                { context.ring(|views| views.drawing) }
                { context.ring(|views| views.legend) }
                { context.editing(|views| views.menu) }
            </section>
        };
    }
    html! {
        <section class="stage" aria-label={ui.t(strings::PICTURE)}>
            if tools {
                { panels::palette(ui, model) }
            }
            { context.ring(|views| views.bar) }
            { pictures::cluster(context) }
            { stale_note(context) }
            { panels::legend(context) }
            { context.editing(|views| views.menu) }
        </section>
    }
}

/// Over a picture: that the script in the editor is not the one that ran.
fn stale_note(context: &RenderContext) -> Html {
    context.editor().map_or_else(Html::default, |editor| (editor.stale)(context))
}

fn narrow(context: &RenderContext, contexts: &[RenderContext]) -> Html {
    let RenderContext { ui, model, run, .. } = *context;
    let own = [
        (Tab::Events, strings::LOG),
        (Tab::State, strings::STATE),
        (Tab::Faults, strings::FAULTS),
        (Tab::Rules, strings::RULES),
    ];
    let imported = [own[0], own[1], (Tab::Faults, imported_trace::strings::SEARCH)];
    let scripted = [
        (Tab::Events, editor::strings::SCRIPT),
        (Tab::Rules, editor::strings::PICTURE),
        (Tab::State, strings::STATE),
        (Tab::Faults, strings::FAULTS),
    ];
    let tabs = match context.editor() {
        Some(_) => &scripted[..],
        None if model.imported_trace.is_some() => &imported[..],
        None => &own[..],
    };
    let tabs = tabs.iter().copied().map(|(sheet, label)| {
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
    html! {
        <main>
            <h1 class="hidden">{ panels::title(model, run) }</h1>
            { narrow_stage(context, contexts) }
            if model.imported_trace.is_none() {
                { story::band::band(context) }
            }
            <div class="tabs" role="tablist" aria-label={ui.t(strings::SHEETS)}>{ for tabs }</div>
            <div class="sheet" id="sheet" role="tabpanel" aria-label={ui.t(strings::SHEETS)}>
                { sheet(context) }
            </div>
        </main>
    }
}

fn sheet(context: &RenderContext) -> Html {
    let RenderContext { model, .. } = *context;
    let tab = match (context.editor(), model.panels.tab) {
        (Some(editor), Tab::Events) => return (editor.script)(context),
        // A script has no rules. What is below the picture takes their place.
        (Some(_), Tab::Rules) => Tab::Events,
        (_, tab) => tab,
    };
    match tab {
        Tab::Faults | Tab::Rules if model.imported_trace.is_some() => context.imported_trace(),
        Tab::State if model.imported_trace.is_some() => context.editing(|views| views.inspector),
        Tab::Events => html! {
            <>
                { pictures::logs(context) }
                { panels::lower_pane_switch(context) }
                if model.panels.lower_pane == LowerPane::Log {
                    { panels::log(context) }
                } else if model.panels.lower_pane == LowerPane::Comparison && model.has_ring() {
                    { context.ring(|views| views.comparison) }
                } else {
                    { pictures::diagram(context) }
                }
            </>
        },
        Tab::State => html! {
            <>
                { context.ring(|views| views.load) }
                { context.editing(|views| views.challenge) }
                { panels::properties(context) }
                { context.editing(|views| views.inspector) }
                { context.editing(|views| views.costs) }
            </>
        },
        Tab::Faults => html! {
            <>
                { context.editing(|views| views.faults) }
                { context.editing(|views| views.branches) }
                if context.editor().is_some() {
                    { context.editing(|views| views.setup) }
                }
            </>
        },
        Tab::Rules => html! {
            <>
                { context.editing(|views| views.rules) }
                { context.editing(|views| views.setup) }
                { context.editing(|views| views.notes) }
                { context.editing(|views| views.writing) }
            </>
        },
    }
}
