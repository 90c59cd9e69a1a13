//! The errors of a script, listed below it where they cover no line.

use splitbrain_script::error::ScriptError;
use yew::prelude::*;

use crate::features::editor::strings as words;
use crate::state::editor::{EditorMsg, Typing};
use crate::ui::context::UiContext;

/// The id of the list.
pub const MISTAKES: &str = "script-error";

/// Each error leads to its line and may have a quick fix. `can_type` says that the field is there.
pub fn mistakes(ui: &UiContext, script: &str, errors: &[ScriptError], can_type: bool) -> Html {
    if errors.is_empty() {
        return Html::default();
    }
    let rows = errors.iter().map(|error| {
        let fix = error.mend.as_ref().filter(|_| can_type).map(|text| {
            let typing = Typing::Replace { range: error.range, text: text.clone() };
            html! {
                <button
                    type="button" class="small"
                    onclick={ui.on_click(EditorMsg::TypingAsked { typing })}
                >
                    { words::mend(text, ui.lang) }
                </button>
            }
        });
        html! {
            <div>
                <p>{ line_link(ui, error.line(script)) }{ words::error(error, ui.lang) }</p>
                { for fix }
            </div>
        }
    });
    html! { <div class="complaint" id={MISTAKES} role="status">{ for rows }</div> }
}

/// `Line 4: `, which puts the caret on that line.
pub fn line_link(ui: &UiContext, line: u32) -> Html {
    let go = EditorMsg::TypingAsked { typing: Typing::GoToLine(line) };
    html! {
        <button type="button" class="link line-link" onclick={ui.on_click(go)}>
            { words::at_line(line, ui.lang) }
        </button>
    }
}
