//! The layout of a run in a wide window: tools, stage and note at the left, and a pane of full
//! height at the right. A script, trace or test gets a column before them. A trace has no stage,
//! so its pane lies above its events.

use splitbrain_presentation::cluster::hidden::Sign;
use yew::prelude::*;

use crate::features::panels::header::title;
use crate::features::{editor, story};
use crate::shell::app::{panels, question, right_pane, stage};
use crate::tool::Part;
use crate::tool::toolbox::part_of_run;
use crate::ui::context::RenderContext;

pub fn page(context: &RenderContext, contexts: &[RenderContext]) -> Html {
    let RenderContext { model, run, .. } = *context;
    let is_closed = model.hidden().has(Sign::Timeline) || model.has_closed_timeline();
    let has_pane = !is_closed || model.panels.has_details_open();
    // Share takes the place of the pane, unless that is above a trace's events.
    let is_replaced = model.sharing.is_some() && !model.lists_events();
    let pane = (has_pane && !is_replaced && !model.is_diagram())
        .then(|| right_pane::pane(context, contexts));
    html! {
        <>
            <main class={classes!("run", context.has_column().then_some("has-column"))}>
                if model.permits().is_none() && !question::has_heading(context) {
                    <h1 class="hidden">{ title(model, run) }</h1>
                }
                { left_column(context) }
                if model.lists_events() {
                    <div class="center">
                        { pane }{ part_of_run(context, Part::Events(context)) }
                    </div>
                } else if model.is_diagram() {
                    <div class="center">{ stage::of_diagram(context) }</div>
                } else {
                    <div class="center">
                        { question::with_lead(context) }
                        { stage::toolbar(context) }
                        { stage::bench(context, contexts) }
                        { stage::note(context) }
                    </div>
                    { pane }
                }
                if model.sharing.is_some() {
                    { context.editing(|views| views.share) }
                }
            </main>
            { panels::transport(context) }
        </>
    }
}

/// The column with the user's own input, if any: a scenario's text, a trace, the test of a
/// program, or a script.
fn left_column(context: &RenderContext) -> Html {
    let RenderContext { ui, model, .. } = *context;
    let (name, content) = match model.permits() {
        _ if model.editor.shows_write => (story::strings::WRITE, context.text_column()),
        Some(permits) => (permits.column, part_of_run(context, Part::Column(context))),
        None => {
            let Some(editor) = context.shown_editor() else { return Html::default() };
            (editor::strings::SCRIPT, (editor.column)(context))
        }
    };
    html! { <aside class="left" data-scroll="y" aria-label={ui.t(name)}>{ content }</aside> }
}
