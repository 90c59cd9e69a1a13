//! A button for each seed, which shows its verdict and opens its run. The grid is one stop for the
//! Tab key, and the arrow keys move within it.

use splitbrain_page::ui::context::UiContext;
use splitbrain_runner::Status;
use yew::prelude::*;

use crate::code::msg::CodeMsg;
use crate::code::seeds::batch::Batch;
use crate::code::seeds::{SeedsMsg, strings as words};
use crate::experiments::state::Same;

/// Must match the grid in `seeds.css`.
const COLUMNS: u64 = 10;

/// The props of the grid. It is memoised on them, so playback does not redraw it.
#[derive(PartialEq)]
pub struct Grid {
    pub ui: UiContext,
    pub batch: Same<Batch>,
    pub focused: u64,
    /// The seed of the shown run; `None` if its plan was edited.
    pub shown: Option<u64>,
}

pub fn grid(grid: &Grid) -> Html {
    let Grid { ui, batch, .. } = grid;
    html! {
        <div class="seed-grid" role="toolbar" aria-label={ui.t(words::VERDICTS)}>
            { for batch.seeds().map(|seed| cell(grid, seed)) }
        </div>
    }
}

fn cell(Grid { ui, batch, focused, shown }: &Grid, seed: u64) -> Html {
    let (class, verdict) = match batch.status(seed) {
        Some(Status::Holds) => ("holds", words::HOLDS),
        Some(Status::Violated) => ("violated", words::VIOLATED),
        Some(Status::Undecided) => ("undecided", words::UNDECIDED),
        None => ("waiting", words::NOT_RUN),
    };
    let label = words::seed(seed, ui.t(verdict), ui.lang);
    html! {
        <button
            type="button" id={id(seed)} {class} title={label.clone()} aria-label={label}
            tabindex={if seed == *focused { "0" } else { "-1" }}
            aria-current={(*shown == Some(seed)).then_some("true")}
            onkeydown={on_key(ui, seed, batch.last_seed())}
            onclick={ui.on_click(CodeMsg::Seeds(SeedsMsg::Opened(seed)))}
        >
            { seed }
        </button>
    }
}

fn on_key(ui: &UiContext, seed: u64, last: u64) -> Callback<KeyboardEvent> {
    let ui = ui.clone();
    Callback::from(move |event: KeyboardEvent| {
        if let Some(seed) = moved(seed, last, &event.key()) {
            event.prevent_default();
            ui.platform.focus(&id(seed));
            ui.send.emit(CodeMsg::Seeds(SeedsMsg::Focused(seed)).into());
        }
    })
}

fn id(seed: u64) -> String {
    format!("seed-{seed}")
}

/// The seed to which a key moves the focus.
fn moved(from: u64, last: u64, key: &str) -> Option<u64> {
    let to = match key {
        "ArrowLeft" => from.saturating_sub(1),
        "ArrowRight" => from + 1,
        "ArrowUp" => from.saturating_sub(COLUMNS),
        "ArrowDown" => from + COLUMNS,
        "Home" => 1,
        "End" => last,
        _ => return None,
    };
    Some(if (1..=last).contains(&to) { to } else { from })
}
