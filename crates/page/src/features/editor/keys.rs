//! The keys of the editor.

use yew::prelude::*;

use crate::features::editor::brackets;
use crate::state::editor::{EditorMsg, Typing};
use crate::state::msg::Msg;
use crate::ui::context::UiContext;

/// The key code of every key that an input method takes.
const INPUT_METHOD: u32 = 229;

/// Control or Command. Windows reports AltGr, which types braces in many layouts, as Control + Alt.
fn is_command(event: &KeyboardEvent) -> bool {
    event.meta_key() || event.ctrl_key() && !event.alt_key()
}

/// Control + Enter starts the model checker from anywhere in the editor's column.
pub fn on_column_key(ui: &UiContext) -> Callback<KeyboardEvent> {
    let send = ui.send.clone();
    Callback::from(move |event: KeyboardEvent| {
        if is_command(&event) && event.key() == "Enter" {
            event.prevent_default();
            send.emit(Msg::Editor(EditorMsg::SearchAsked));
        }
    })
}

/// The keys of the field. Tab indents. After Escape it leaves the field, as everywhere.
#[hook]
pub fn use_on_key(ui: &UiContext) -> Callback<KeyboardEvent> {
    let leaves = use_mut_ref(|| false);
    let ui = ui.clone();
    Callback::from(move |event: KeyboardEvent| {
        if event.is_composing() || event.key_code() == INPUT_METHOD || !ui.editable {
            return;
        }
        let key = event.key();
        // Shift is pressed before Tab.
        let may_leave = *leaves.borrow();
        leaves.replace(key == "Escape" || key == "Shift" && may_leave);
        let typing = match (key.as_str(), key.parse::<char>()) {
            ("/", _) if is_command(&event) => Typing::ToggleComment,
            _ if is_command(&event) => return,
            (_, Ok(typed)) if brackets::is_special(typed) => Typing::Character(typed),
            _ if event.alt_key() => return,
            // The page would let go of the selected event.
            ("Escape", _) => return event.prevent_default(),
            ("Tab", _) if may_leave => return,
            ("Tab", _) if event.shift_key() => Typing::Outdent,
            ("Tab", _) => Typing::Indent,
            ("Enter", _) => Typing::Break,
            ("Backspace", _) => Typing::Erase,
            _ => return,
        };
        event.prevent_default();
        ui.send.emit(Msg::Editor(EditorMsg::TypingAsked { typing }));
    })
}
