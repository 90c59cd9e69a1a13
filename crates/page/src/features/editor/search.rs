//! Below the script: the model checker's button, and its verdicts.

use yew::prelude::*;

use crate::features::editor::exercise::awaits_check;
use crate::features::editor::strings as words;
use crate::state::editor::EditorMsg;
use crate::state::explorer::{ExplorerMsg, Task};
use crate::state::model::Dialog;
use crate::state::msg::Msg;
use crate::tools::explorer;
use crate::ui::context::RenderContext;

/// Draws the model checker's button and verdicts. `wrong_line` is the line of the script's first
/// error, which disables the button.
pub fn search(context: &RenderContext, task: Option<&Task>, wrong_line: Option<u32>) -> Html {
    let ui = context.ui;
    let is_working = task.is_some_and(|task| !task.report.outcome.is_over());
    let bounds = Msg::DialogOpened { dialog: Dialog::Explore };
    let verdicts = task.map(|_| context.editing(|views| views.verdicts));

    html! {
        <section class="search-box" aria-label={ui.t(words::SEARCH)}>
            { verdicts.unwrap_or_default() }
            if awaits_check(context) {
                <p class="check-now">{ ui.t(words::CHECK_NOW) }</p>
            }
            <div class="search-row">
                if is_working {
                    <button type="button" onclick={ui.on_click(ExplorerMsg::Stopped)}>
                        { ui.t(explorer::strings::STOP) }
                    </button>
                } else {
                    <button
                        type="button" class="primary" disabled={wrong_line.is_some()}
                        aria-keyshortcuts="Control+Enter Meta+Enter"
                        onclick={ui.on_click(EditorMsg::SearchAsked)}
                    >
                        { ui.t(words::SEARCH) }
                    </button>
                }
                if let Some(line) = wrong_line {
                    <span class="hint">{ words::when_fixed(line, ui.lang) }</span>
                } else {
                    <kbd aria-hidden="true">{ "Ctrl+Enter" }</kbd>
                    <button type="button" class="quiet small" onclick={ui.on_click(bounds)}>
                        { ui.t(explorer::strings::EFFORT) }
                    </button>
                }
            </div>
        </section>
    }
}
