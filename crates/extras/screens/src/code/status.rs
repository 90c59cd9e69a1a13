//! What the page is waiting for, and the button that stops it.

use splitbrain_page::ui::context::UiContext;
use splitbrain_page::ui::strings;
use yew::prelude::*;

use crate::code::msg::CodeMsg;
use crate::code::state::{Stage, State};
use crate::code::{example, strings as words};

pub fn status(ui: &UiContext, state: &State) -> Html {
    let Some(work) = &state.work else { return Html::default() };
    let text = match &work.stage {
        Stage::Recalling { .. } => words::RECALLING,
        Stage::Downloading { .. } => example::DOWNLOADING,
        Stage::Loading { .. } => words::COMPILING,
        _ if work.progress.is_checking => words::CHECKING,
        Stage::Running(_) => words::RUNNING,
        Stage::Replaying { .. } => words::REPLAYING,
    };
    // Without a value the bar is indeterminate.
    let limit_ms = state.pending().map(|pending| pending.job.options.time_limit_ms);
    let done_ms = limit_ms.map(|limit_ms| (work.progress.time_us / 1_000).min(limit_ms));
    let done_ms = done_ms.filter(|ms| *ms > 0 && !work.progress.is_checking);
    html! {
        <div class="test-status">
            <span role="status">{ ui.t(text) }</span>
            <progress
                key={done_ms.is_some().to_string()} aria-label={ui.t(text)}
                max={limit_ms.map(|ms| ms.to_string())} value={done_ms.map(|ms| ms.to_string())}
            />
            <button type="button" class="small" onclick={ui.on_click(CodeMsg::Canceled)}>
                { ui.t(strings::CANCEL) }
            </button>
        </div>
    }
}
