//! Below the script: the model checker's button, and its verdicts.

use yew::prelude::*;

use crate::features::editor::exercise::awaits_check;
use crate::features::editor::strings as words;
use crate::state::editor::EditorMsg;
use crate::state::model::Dialog;
use crate::state::msg::Msg;
use crate::state::tools::CheckMsg;
use crate::tool::checker::{CheckerPart, Search, Stage};
use crate::tool::toolbox::{checker, registered};
use crate::ui::context::RenderContext;

/// Draws the model checker's button and verdicts. `wrong_line` is the line of the script's first
/// error, which disables the button.
pub fn search(context: &RenderContext, search: Option<&Search>, wrong_line: Option<u32>) -> Html {
    let RenderContext { ui, model, .. } = *context;
    if registered().is_none() {
        return Html::default();
    }

    let is_working = search.is_some_and(|search| search.stage == Stage::Running);
    let bounds = Msg::DialogOpened { dialog: Dialog::Explore };
    let verdicts = search.and(checker()).map(|it| it.view(CheckerPart::Verdicts, ui, model));
    html! {
        <section class="search-box" aria-label={ui.t(words::SEARCH)}>
            { verdicts.unwrap_or_default() }
            if awaits_check(context) {
                <p class="check-now">{ ui.t(words::CHECK_NOW) }</p>
            }
            <div class="search-row">
                if is_working {
                    <button type="button" onclick={ui.on_click(CheckMsg::Stopped)}>
                        { ui.t(words::STOP) }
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
                        { ui.t(words::EFFORT) }
                    </button>
                }
            </div>
        </section>
    }
}
