//! The Details panel, with one tab shown at a time.

use splitbrain_base::lang::StaticText;
use splitbrain_presentation::verdict::checks::Check;
use yew::prelude::*;

use crate::features::comparison::sides;
use crate::shell::app::panels;
use crate::shell::app::strings as words;
use crate::state::panels::{PanelMsg, Tab, TimelineView};
use crate::tool::Part;
use crate::tool::toolbox::part_of_run;
use crate::ui::context::RenderContext;
use crate::ui::controls::choices::TAB_PANEL;
use crate::ui::strings;

/// The tabs that are offered, with their names.
fn offered(context: &RenderContext) -> Vec<(Tab, StaticText)> {
    let of_tool = context.model.permits().and_then(|it| it.tab).unwrap_or_default();
    let tabs = [
        (Tab::State, strings::STATE),
        (Tab::Events, strings::LOG),
        (Tab::Checks, words::CHECKS),
        (Tab::OfTool, of_tool),
        (Tab::Rules, strings::RULES),
        (Tab::Setup, words::SETUP),
    ];
    tabs.into_iter().filter(|(tab, _)| is_offered(context, *tab)).collect()
}

/// The number of properties that are violated at the playhead, if any is.
pub fn violation_count(context: &RenderContext) -> Html {
    let count = context.derived.checks.iter().filter(|check| **check == Check::Violated).count();
    html! {
        if count > 0 && !context.model.hides_violation() && is_offered(context, Tab::Checks) {
            { " " }<span class="violated-count">{ count }</span>
        }
    }
}

/// The Details panel. Its frame is drawn even before the chunk with its tabs has loaded.
pub fn panel(context: &RenderContext) -> Html {
    html! {
        <aside class="side-panel" aria-label={context.ui.t(words::DETAILS)}>
            { context.editing(|views| views.details) }
        </aside>
    }
}

pub fn tabs(context: &RenderContext) -> Html {
    let RenderContext { ui, model, .. } = *context;
    let offered = offered(context);
    let picked = offered.iter().find(|(tab, _)| *tab == model.panels.shown_tab());
    let Some(&(shown, name)) = picked.or(offered.first()) else { return Html::default() };

    let tabs = offered.iter().map(|&(tab, label)| {
        html! {
            <button
                type="button" role="tab" aria-selected={(tab == shown).to_string()}
                aria-controls={TAB_PANEL} onclick={ui.on_click(PanelMsg::TabPicked { tab })}
            >
                { ui.t(label) }
                if tab == Tab::Checks {
                    { violation_count(context) }
                }
            </button>
        }
    });

    html! {
        <>
            <div class="segmented details-bar" role="tablist" aria-label={ui.t(words::DETAILS)}>
                { for tabs }
            </div>
            // A key per tab resets the scroll position when the tab changes.
            <div
                key={name.en} class="tab-panel" id={TAB_PANEL} role="tabpanel" tabindex="0"
                aria-label={ui.t(name)} data-scroll="y"
            >
                { sides::side_title(context) }
                { content(context, shown) }
            </div>
        </>
    }
}

pub fn is_offered(context: &RenderContext, tab: Tab) -> bool {
    let model = context.model;
    let is_simulated = !model.is_imported();
    match tab {
        Tab::State => !model.options.hides("state"),
        Tab::Events if model.lists_events() => false,
        Tab::Events => {
            !model.options.hides("log") && model.panels.timeline_view != TimelineView::Log
        }
        Tab::Checks => is_simulated && !model.options.hides("properties"),
        Tab::OfTool => model.permits().is_some_and(|it| it.tab.is_some()),
        // The script editor already has a script's rule switches.
        Tab::Rules => {
            is_simulated
                && (model.shows_text() || context.shown_editor().is_none())
                && !model.options.hides("rules")
        }
        Tab::Setup => is_simulated || model.has_faults_of_tool(),
    }
}

fn content(context: &RenderContext, tab: Tab) -> Html {
    match tab {
        Tab::State => panels::state(context),
        Tab::Events => panels::events(context),
        Tab::Checks => {
            let verdicts = context.loaded.lanes.map(|views| (views.verdicts)(context));
            html! { <>{ verdicts }{ panels::properties(context) }</> }
        }
        Tab::OfTool => part_of_run(context, Part::Tab(tab, context)),
        Tab::Rules => panels::rules(context),
        Tab::Setup if context.model.has_faults_of_tool() => {
            part_of_run(context, Part::Tab(tab, context))
        }
        Tab::Setup => panels::setup(context),
    }
}
