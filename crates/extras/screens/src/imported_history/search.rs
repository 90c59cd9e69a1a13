//! Search in a history for a client, a key or a value, and stepping through the matches.

use splitbrain_draw::memo::memo;
use splitbrain_import::history::view::search::{Found, find};
use splitbrain_page::state::msg::Msg;
use splitbrain_page::ui::context::UiContext;
use yew::prelude::*;

use crate::imported_history::msg::HistoryMsg;
use crate::imported_history::opened::{Judged, View};
use crate::imported_history::strings as words;

#[derive(PartialEq)]
struct SearchProps {
    ui: UiContext,
    judged: Judged,
    query: String,
    /// The picked operation.
    operation: Option<usize>,
}

pub fn search(ui: &UiContext, view: &View) -> Html {
    let View { judged, query, operation, .. } = view.clone();
    memo(draw, SearchProps { ui: ui.clone(), judged, query, operation })
}

fn draw(props: &SearchProps) -> Html {
    let SearchProps { ui, judged, query, operation } = props;
    let seek = ui.on_value(|text| Some(Msg::from(HistoryMsg::Searched { text })));
    let found = find(judged, query);
    let is_missing = found.is_empty() && !query.is_empty();
    html! {
        <div class="history-search" role="search">
            <input
                type="search" name="find" autocomplete="off" spellcheck="false"
                placeholder={ui.t(words::FIND)} aria-label={ui.t(words::FIND)}
                value={query.clone()} onchange={seek}
            />
            { for found.iter().map(|found| next_match_button(ui, found, *operation)) }
            if is_missing {
                <span class="hint" role="status">{ ui.t(words::NOT_FOUND) }</span>
            }
        </div>
    }
}

/// Draws a button that selects the next operation of one kind of match.
fn next_match_button(ui: &UiContext, found: &Found, picked: Option<usize>) -> Html {
    let Found { kind, operations } = found;
    let place = picked.and_then(|picked| operations.binary_search(&picked).ok());
    let next = next_of(operations, picked);
    let text = words::found(*kind, place, operations.len(), ui.lang);
    let msg = Msg::from(HistoryMsg::OperationSought { operation: next });
    html! { <button type="button" class="small" onclick={ui.on_click(msg)}>{ text }</button> }
}

/// Returns the first of `operations` after `picked`, wrapping around at the end.
pub fn next_of(operations: &[usize], picked: Option<usize>) -> usize {
    let later = operations.iter().find(|one| picked.is_none_or(|picked| **one > picked));
    later.or(operations.first()).copied().unwrap_or_default()
}
