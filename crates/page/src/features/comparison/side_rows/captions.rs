//! The caption of a row: the consistency guarantees that hold, a summary of anomalies or waits, and
//! the costs.

use splitbrain_presentation::comparison::side_row::summary::{rungs, summary};
use splitbrain_presentation::events::lanes::verdict::{SHOWN, Status, level_text};
use yew::prelude::*;

use crate::features::comparison::side_rows::Side;
use crate::features::comparison::strings as words;
use crate::ui::context::UiContext;

pub(super) fn words(ui: &UiContext, side: &Side) -> Html {
    let Side { row, judged, cluster, at, .. } = side;
    let row_summary = summary(row, judged, cluster, *at);

    let rungs = rungs(judged, *at);
    let names = SHOWN.iter().rev().map(|level| ui.t(level_text(*level).0));
    let holding = names.zip(rungs).filter(|(_, status)| *status == Status::Holds);
    let holding: Vec<&str> = holding.map(|(name, _)| name).collect();
    let is_open = |status: &Status| rung_class(*status).is_none();
    let promises = if holding.is_empty() && rungs.iter().any(is_open) {
        ui.t(words::NO_VERDICT).to_string()
    } else {
        words::promises(&holding, rungs.len(), ui.lang)
    };

    let longest = row.clients.iter().filter_map(|client| {
        let name = cluster.nodes.get(client.index())?.name.as_str();
        Some((name, row.longest_us(&judged.lanes, *client, at.time)))
    });
    let longest: Vec<(&str, u64)> = longest.collect();

    let prices = row.prices.map(|prices| {
        let write = words::price(prices.write, ui.lang);
        let read = words::price(prices.read, ui.lang);
        html! {
            <span title={ui.t(words::TAKES)}>
                <span>{ ui.t(words::WRITE) }{ numbers(write) }</span>
                <span>{ ui.t(words::READ) }{ numbers(read) }</span>
            </span>
        }
    });

    html! {
        <div class="row-words">
            <p class={classes!("row-verdict", row_summary.is_bad.then_some("bad"))}>
                <span class="rungs" role="img" aria-label={promises.clone()} title={promises}>
                    { for rungs.map(|status| html! { <i class={rung_class(status)} /> }) }
                </span>
                <b>{ ui.localized(&row_summary.headline) }</b>
            </p>
            <p>{ ui.localized(&row_summary.sentence) }</p>
            <p class="row-cost">
                { prices }
                <span>{ numbers(words::longest(&longest, ui.lang)) }</span>
            </p>
        </div>
    }
}

/// Draws alternating pieces of text and numbers, with the numbers (at odd indices) in bold.
fn numbers(parts: Vec<String>) -> Html {
    let parts = parts.into_iter().enumerate().map(|(index, part)| {
        if index % 2 == 1 {
            html! { <b>{ part }</b> }
        } else {
            html! { { part } }
        }
    });
    html! { { for parts } }
}

fn rung_class(status: Status) -> Option<&'static str> {
    match status {
        Status::Holds => Some("on"),
        Status::Broken(_) => Some("off"),
        Status::Unasked | Status::NotDecided => None,
    }
}
