//! Browser commands that reading a run needs. Part of the chunk `viewing`.

use crate::shell::browser::history::{set_entry_state, show_pace, show_payload};
use crate::shell::browser::window::later;
use crate::state::msg::{Cmd, PageCmd};

pub const ALL: ViewingCommands = ViewingCommands { run, later, show_payload, set_entry_state };

pub struct ViewingCommands {
    /// Runs a command if it belongs to this chunk, and otherwise returns it.
    pub run: fn(Cmd) -> Option<Cmd>,
    /// As [`crate::ui::platform::Platform::later`].
    pub later: fn(i32, Box<dyn FnOnce()>),
    pub show_payload: fn(&str, bool) -> String,
    pub set_entry_state: fn(&str),
}

fn run(cmd: Cmd) -> Option<Cmd> {
    match cmd {
        Cmd::ScrollToTop => scroll_to_top(),
        Cmd::Page(PageCmd::ShowPace { waits_at_notes }) => show_pace(waits_at_notes),
        other => return Some(other),
    }
    None
}

/// Scrolls the window, and a phone's sheet, which scrolls in its place.
fn scroll_to_top() {
    let Some(window) = web_sys::window() else { return };
    window.scroll_to_with_x_and_y(0.0, 0.0);
    if let Some(sheet) = window.document().and_then(|it| it.get_element_by_id("sheet")) {
        sheet.set_scroll_top(0);
    }
}
