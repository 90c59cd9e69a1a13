//! The pane below the note: the space-time diagram, or a table in its place.

use yew::prelude::*;

use crate::features::comparison::sides;
use crate::features::lanes::chips::chips;
use crate::features::{grid, ring};
use crate::shell::app::{panels, strings as words};
use crate::state::options::{Layer, View};
use crate::state::panels::{LowerPane, PanelMsg};
use crate::ui::context::RenderContext;
use crate::ui::controls::choices::{Choice, segmented};
use crate::ui::controls::icon::{Icon, picture};
use crate::ui::strings;

/// The pane under a bar that folds it.
pub fn foldable(context: &RenderContext, contexts: &[RenderContext], is_open: bool) -> Html {
    let RenderContext { ui, model, derived, .. } = *context;
    let pane = shown(context);
    // Rows have their own time axis.
    if sides::has_rows(contexts) && pane != LowerPane::Log {
        return html! { <div class="lower-bar">{ chips(contexts) }</div> };
    }
    let label = match (pane, is_open) {
        (LowerPane::Diagram, true) => words::HIDE_DIAGRAM,
        (LowerPane::Diagram, false) => words::SHOW_DIAGRAM,
        (_, true) => words::HIDE_TABLE,
        (_, false) => words::SHOW_TABLE,
    };
    let asked_for = (model.panels.shows_diagram == Some(true)).then_some("asked-for");
    let has_ring = derived.ring.picture.is_some() && !model.story.is_story();
    html! {
        <div class={classes!("lower", (!is_open).then_some("folded"), asked_for)}>
            <div class="lower-bar">
                if has_ring || pane != LowerPane::Diagram {
                    { switch(context) }
                } else if context.run.shows_beliefs() {
                    <h2>{ ui.t(grid::strings::DISSEMINATION) }</h2>
                } else {
                    <h2>{ ui.t(strings::DIAGRAM) }</h2>
                }
                if is_open && pane == LowerPane::Diagram {
                    { chips(contexts) }
                }
                <button
                    type="button" class="quiet small fold" aria-expanded={is_open.to_string()}
                    onclick={ui.on_click(PanelMsg::DiagramShown { shown: !is_open })}
                >
                    { picture(Icon::Down) }{ ui.t(label) }
                </button>
            </div>
            if is_open {
                { content(context, contexts) }
            }
        </div>
    }
}

/// The pane of the side with the focus, as a phone's tab.
pub fn sheet(context: &RenderContext) -> Html {
    html! {
        <div class="lower">
            <div class="lower-bar">
                if !context.model.story.is_story() {
                    { switch(context) }
                }
                if shown(context) == LowerPane::Diagram {
                    { chips(std::slice::from_ref(context)) }
                }
            </div>
            { content(context, std::slice::from_ref(context)) }
        </div>
    }
}

/// The diagram of all sides, or a table of the side with the focus, for figures without a picture.
pub fn diagram_or_table(contexts: &[RenderContext]) -> Html {
    let focused = contexts.iter().find(|context| context.has_focus());
    match focused.filter(|context| context.model.options.view == View::Table) {
        Some(context) if context.derived.ring.picture.is_some() => {
            context.ring(|views| views.comparison)
        }
        Some(context) => events(context),
        // A figure without controls plays wherever it is clicked.
        None if contexts.iter().any(|side| side.model.layer() == Layer::Diagram) => {
            sides::diagrams(contexts)
        }
        None => html! { <>{ chips(contexts) }{ sides::diagrams(contexts) }</> },
    }
}

/// A story has only the diagram, and only a ring has a comparison.
fn shown(context: &RenderContext) -> LowerPane {
    match context.model.panels.lower_pane {
        _ if context.model.story.is_story() => LowerPane::Diagram,
        LowerPane::Comparison if context.derived.ring.picture.is_none() => LowerPane::Diagram,
        pane => pane,
    }
}

fn content(context: &RenderContext, contexts: &[RenderContext]) -> Html {
    match shown(context) {
        LowerPane::Comparison => context.ring(|views| views.comparison),
        LowerPane::Log => events(context),
        LowerPane::Diagram => sides::diagrams(contexts),
    }
}

fn events(context: &RenderContext) -> Html {
    html! { <div class="pane">{ panels::log(context) }</div> }
}

fn switch(context: &RenderContext) -> Html {
    let choice = |pane, label| {
        Choice::new(label, pane == shown(context), PanelMsg::LowerPanePicked { pane })
    };
    let mut choices =
        vec![choice(LowerPane::Diagram, strings::DIAGRAM), choice(LowerPane::Log, strings::LOG)];
    if context.derived.ring.picture.is_some() {
        choices.insert(0, choice(LowerPane::Comparison, ring::strings::COMPARISON));
    }
    segmented(context.ui, strings::VIEWS, choices)
}
