//! Opening the page of imported histories, by its address or with a file.

use std::cell::RefCell;
use std::rc::Rc;

use splitbrain_page::state::imported_file::ImportedFile;
use splitbrain_page::state::model::Model;
use splitbrain_page::state::msg::Cmd;
use splitbrain_renderer::input::InputKind;

use crate::files::File;
use crate::imported_history::opened::{Opened, opened};
use crate::imported_history::{INFO, PLACE};

pub fn open(model: &mut Model, files: &[File]) -> Vec<Cmd> {
    // Back returns to what a file replaces, unless that is the empty page.
    let has_file = opened(model).is_some_and(|it| it.borrow().file().is_some());
    let is_new = !files.is_empty() && (model.place != PLACE || has_file);

    // Returning to the page without new files keeps the history that was open.
    if !files.is_empty() || opened(model).is_none() {
        model.tool_states.insert(RefCell::new(Opened::new(files)));
    }
    model.show_screen(&INFO);

    let mut cmds = vec![Cmd::ApplyTheme];
    if is_new {
        cmds.push(Cmd::ShowPayload { payload: INFO.id.to_string(), push: true });
    }
    cmds
}

/// Opens a history that its tab has kept; `None` if it is damaged.
pub(crate) fn reopen(model: &mut Model, file: ImportedFile) -> Option<Vec<Cmd>> {
    // The last history need not be checked again.
    let last = opened(model).and_then(|page| page.borrow().file());
    let is_last = last.is_some_and(|last| {
        Rc::ptr_eq(&last.content, &file.content) && last.settings == file.settings
    });
    if !is_last {
        model.tool_states.insert(RefCell::new(Opened::of_kept(file)?));
    }
    Some(open(model, &[]))
}

/// Whether a file should open as a history. While the history page is shown, that also covers
/// traces and unrecognised files, so that the user sees why they don't parse.
pub fn is_history(model: &Model, file: &InputKind) -> bool {
    let takes_any = model.place == PLACE;
    match file {
        InputKind::History(_) => true,
        InputKind::Scenario(text) => takes_any && !text.contains("\"scenario\""),
        InputKind::Trace(_) | InputKind::Invalid(_) => takes_any,
        _ => false,
    }
}
