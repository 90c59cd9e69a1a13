//! Below the script: the search through every schedule, and what it has found.

use std::rc::Rc;

use splitbrain_draw::memo::memo;
use splitbrain_presentation::player::ClusterInfo;
use splitbrain_presentation::search_job::Outcome;
use yew::prelude::*;

use crate::context::UiContext;
use crate::editor::EditorMsg;
use crate::editor::strings as words;
use crate::explorer::{self, ExplorerMsg, Task};
use crate::model::Dialog;
use crate::msg::Msg;

#[derive(PartialEq)]
pub struct SearchProps {
    pub ui: UiContext,
    pub cluster: Rc<ClusterInfo>,
    pub task: Option<Task>,
    /// The line with a mistake. Until it is mended there is nothing to search.
    pub wrong_line: Option<u32>,
    /// Whether the script looks at clocks, which stand still in a search.
    pub uses_clocks: bool,
    pub has_timers: bool,
}

pub fn search(props: SearchProps) -> Html {
    memo(draw, props)
}

fn draw(props: &SearchProps) -> Html {
    let SearchProps { ui, task, wrong_line, .. } = props;
    let task = task.as_ref().filter(|task| !explorer::strings::tries_futures(task));
    let is_working = task.is_some_and(|task| !task.report.outcome.is_over());
    let bounds = Msg::DialogOpened { dialog: Dialog::Explore };
    html! {
        <section class="search-box" aria-label={ui.t(words::SEARCH)}>
            <div role="status">{ task.map(|task| result(props, task)).unwrap_or_default() }</div>
            <div class="search-row">
                if is_working {
                    <button
                        type="button" onclick={ui.on_click(ExplorerMsg::Stopped)}
                    >
                        { ui.t(explorer::strings::STOP) }
                    </button>
                } else {
                    <button
                        type="button" class="primary" disabled={wrong_line.is_some()}
                        onclick={ui.on_click(EditorMsg::SearchAsked)}
                    >
                        { ui.t(words::SEARCH) }
                    </button>
                }
                if let Some(line) = wrong_line {
                    <span class="hint">{ words::when_mended(*line, ui.lang) }</span>
                } else {
                    <button type="button" class="quiet small" onclick={ui.on_click(bounds)}>
                        { ui.t(explorer::strings::EFFORT) }
                    </button>
                }
            </div>
        </section>
    }
}

/// How far the search is, or what it has found.
fn result(props: &SearchProps, task: &Task) -> Html {
    let ui = &props.ui;
    let report = &task.report;
    let states = report.counts.distinct;
    let property = report.property.and_then(|index| props.cluster.properties.get(index));
    let (class, headline) = match (&report.outcome, property) {
        (Outcome::Found, Some(property)) => ("bad", format!("✗ {}", ui.t(property.text))),
        (Outcome::Exhausted, _) if props.uses_clocks => ("", words::holds(states, ui.lang)),
        (Outcome::Exhausted, _) => ("ok", format!("✓ {}", words::holds(states, ui.lang))),
        (Outcome::Working | Outcome::Shrinking, _) => ("", words::searching(states, ui.lang)),
        (Outcome::Failed(why), _) => ("bad", why.clone()),
        _ => ("", words::not_finished(states, ui.lang)),
    };
    let more = match report.outcome {
        Outcome::Found if report.is_timed_find() => {
            ui.t(explorer::strings::FOUND_WITH_CLOCKS).to_string()
        }
        Outcome::Found => words::found(report.steps.len(), states, ui.lang),
        Outcome::Failed(_) => String::new(),
        _ => explorer::strings::bounds(task.request.budget, ui.lang),
    };
    let is_done = report.outcome.is_over() && !task.has_failed();
    let is_without_timers = props.has_timers && task.request.budget.timers == 0;
    let clocks = match report.timed_runs {
        0 => ui.t(words::CLOCKS_STOOD_STILL).to_string(),
        runs => explorer::strings::timed_runs(runs, ui.lang),
    };
    html! {
        <>
            <p class={classes!("outcome", class)}>
                <b>{ headline }</b>
                <span>{ more }</span>
            </p>
            if props.uses_clocks && is_done && !report.is_timed_find() {
                <p class="hint">{ clocks }</p>
            }
            if is_without_timers && is_done && !task.has_found() {
                <p class="hint">{ ui.t(words::NO_TIMER_ENDED) }</p>
            }
            if task.has_found() && report.payload.is_none() {
                <p class="hint">{ ui.t(words::NO_RUN) }</p>
                <ol class="steps mono" tabindex="0" aria-label={ui.t(explorer::strings::STEPS)}>
                    { for report.steps.iter().map(|step| html! { <li>{ step }</li> }) }
                </ol>
            }
        </>
    }
}
