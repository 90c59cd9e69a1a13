//! The layout of the history page: the verdict and charts in the centre, between the file's options
//! and the selected operation.

use splitbrain_base::lang::Lang;
use splitbrain_draw::memo::memo;
use splitbrain_import::history::layout::time_text;
use splitbrain_import::history::read::End;
use splitbrain_page::features::notices::banner::banner;
use splitbrain_page::features::panels::header;
use splitbrain_page::state::model::Model;
use splitbrain_page::state::msg::Msg;
use splitbrain_page::state::settings::Layout;
use splitbrain_page::ui::context::UiContext;
use yew::prelude::*;

use crate::imported_history::check::start_and_cancel;
use crate::imported_history::close_up::{CloseUpProps, close_up};
use crate::imported_history::details::details;
use crate::imported_history::import::import;
use crate::imported_history::msg::HistoryMsg;
use crate::imported_history::opened::{Judged, Opened, Stage, View};
use crate::imported_history::options::{AssumedProps, assumed, fields};
use crate::imported_history::overview::{OverviewProps, overview};
use crate::imported_history::search::search;
use crate::imported_history::strings as words;
use crate::imported_history::verdict::{heading, headline};

pub fn page(ui: &UiContext, model: &Model, opened: &Opened) -> Html {
    let body = match &opened.stage {
        Stage::Waiting => import(ui, None),
        Stage::Failed(why) => import(ui, Some((opened, why))),
        Stage::Reading(_) => progress(ui, opened, ui.t(words::READING)),
        Stage::Judging(_) => progress(ui, opened, ui.t(words::JUDGING)),
        Stage::Shown(view) => shown(ui, model, opened, view),
    };
    html! {
        <>
            { top(ui, model, opened) }
            { banner(ui, model) }
            { body }
        </>
    }
}

fn top(ui: &UiContext, model: &Model, opened: &Opened) -> Html {
    let has_file = !matches!(opened.stage, Stage::Waiting);
    let title = html! {
        <div class="crumb">
            <span class="protocol">{ ui.t(words::HISTORY) }</span>
            if has_file {
                <span class="chevron" aria-hidden="true">{ "›" }</span>
                <b>{ name(ui, opened).to_string() }</b>
            }
        </div>
    };
    let action = html! {
        if has_file {
            <button type="button" class="primary" onclick={ui.on_click(Msg::FileAsked)}>
                { ui.t(words::OPEN_FILE) }
            </button>
        }
    };
    header::top(ui, model.settings.layout, header::Parts { title, action, ..Default::default() })
}

fn name<'a>(ui: &UiContext, opened: &'a Opened) -> &'a str {
    if opened.name.is_empty() { ui.t(words::PASTED) } else { &opened.name }
}

fn progress(ui: &UiContext, opened: &Opened, what: &'static str) -> Html {
    let done = opened.progress().min(100);
    html! {
        <main class="history-wait" aria-busy="true">
            <p>{ format!("{what} {} · {done} %", name(ui, opened)) }</p>
            <progress max="100" value={done.to_string()} aria-label={what} />
            if matches!(opened.stage, Stage::Judging(_)) {
                { start_and_cancel(ui, &opened.check) }
            }
        </main>
    }
}

fn shown(ui: &UiContext, model: &Model, opened: &Opened, view: &View) -> Html {
    let center = html! {
        <div class="center">
            { headline(ui, view) }
            { overview(OverviewProps { ui: ui.clone(), view: view.clone() }) }
            <section class="around" aria-label={ui.t(words::CLOSE_UP)}>
                { search(ui, view) }
                { heading(ui, view) }
                { close_up(CloseUpProps { ui: ui.clone(), view: view.clone() }) }
            </section>
        </div>
    };

    let file = html! {
        <aside class="left foreign" data-scroll="y" aria-label={ui.t(words::HISTORY)}>
            { about(ui, opened, view) }
        </aside>
    };
    let picked = details(ui, model, view);

    html! {
        <main>
            if model.settings.layout == Layout::Wide {
                { file }
                { center }
                { picked }
            } else {
                { center }
                { picked }
                { file }
            }
        </main>
    }
}

/// Draws the file's panel: its summary, the assumptions, the options and the faults.
fn about(ui: &UiContext, opened: &Opened, view: &View) -> Html {
    let judged = &view.judged;
    html! {
        <>
            <p class="kind">{ ui.t(words::HISTORY) }</p>
            <h1>{ name(ui, opened).to_string() }</h1>
            { memo(summary, SummaryProps { lang: ui.lang, judged: judged.clone() }) }
            { memo(assumed, AssumedProps { ui: ui.clone(), judged: judged.clone() }) }
            { fields(ui, opened, false) }
            { faults(ui, view) }
            if view.proof().is_some_and(|proof| proof.steps.len() == 2) {
                <h2 class="cap">{ ui.t(words::SMALL) }</h2>
                <p>{ ui.t(words::SMALL_WHY) }</p>
                <p><a href="#register.readers">{ ui.t(words::SMALL_OPEN) }</a></p>
            }
            <p class="hint">{ ui.t(words::STAYS) }</p>
        </>
    }
}

#[derive(PartialEq)]
struct SummaryProps {
    lang: Lang,
    judged: Judged,
}

/// Draws the counts of operations, clients, keys and operations without a response.
fn summary(props: &SummaryProps) -> Html {
    let SummaryProps { lang, judged } = props;
    let operations = &judged.history.operations;
    let clients = operations.iter().map(|one| one.lane + 1).max().unwrap_or(0) as usize;
    let open = operations.iter().filter(|one| one.end == End::Unknown).count();
    let summary = words::summary(operations.len(), clients, judged.keys.len(), open, *lang);
    html! { <p>{ summary }</p> }
}

fn faults(ui: &UiContext, view: &View) -> Html {
    let faults = view.judged.faults();
    if faults.is_empty() {
        return Html::default();
    }
    let has_times = view.judged.has_times();
    let rows = faults.into_iter().take(FAULTS_MAX).map(|fault| {
        let text = time_text(fault.span.start, 100_000_000, has_times);
        let margin = (fault.span.end - fault.span.start).max(1);
        let span = fault.span.start.saturating_sub(margin / 2)..fault.span.end + margin / 2;
        let msg = Msg::from(HistoryMsg::SpanPicked { span });
        html! {
            <li>
                <button type="button" class="quiet" onclick={ui.on_click(msg)}>
                    <span class="mono">{ text }</span>
                    <span>{ fault.text }</span>
                </button>
            </li>
        }
    });
    html! {
        <>
            <h2 class="cap">{ ui.t(words::FAULTS) }</h2>
            <ul class="history-faults">{ for rows }</ul>
        </>
    }
}

/// The most faults that are listed.
const FAULTS_MAX: usize = 40;
