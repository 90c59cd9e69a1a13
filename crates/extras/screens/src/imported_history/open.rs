//! Opening the page of imported histories, by its address or with a file.

use std::cell::RefCell;
use std::rc::Rc;

use splitbrain_renderer::input::InputKind;
use splitbrain_scenario::encoding::DecodedFile;

use crate::state::imported_file::ImportedFile;
use crate::state::imported_history::HistoryMsg;
use crate::state::model::{Model, Place};
use crate::state::msg::Cmd;
use crate::tools::imported_history::opened::Opened;

/// The page's own address.
pub const ADDRESS: &str = splitbrain_renderer::destination::HISTORY;

/// A file, with its name.
pub type File<'a> = (&'a str, DecodedFile<'a>);

pub fn open(model: &mut Model, files: &[File]) -> Vec<Cmd> {
    // Back returns to what a file replaces, unless that is the empty page.
    let has_file = model.imported_history.as_ref().is_some_and(|it| it.borrow().file().is_some());
    let is_new = !files.is_empty() && (model.place != Place::History || has_file);

    // Returning to the page without new files keeps the history that was open.
    if !files.is_empty() || model.imported_history.is_none() {
        model.imported_history = Some(Rc::new(RefCell::new(Opened::new(files))));
    }
    model.place = Place::History;
    model.playback.pause();
    model.notices.problem = None;
    model.dialog = None;
    model.selection.menu = None;
    model.notices.banner = None;
    let mut cmds = vec![Cmd::ApplyTheme];
    if is_new {
        cmds.push(Cmd::ShowPayload { payload: ADDRESS.to_string(), push: true });
    }
    cmds
}

/// Opens a history that its tab has kept; `None` if it is damaged.
pub(crate) fn reopen(model: &mut Model, file: ImportedFile) -> Option<Vec<Cmd>> {
    // The last history need not be checked again.
    let last = model.imported_history.as_ref().and_then(|page| page.borrow().file());
    let is_last = last.is_some_and(|last| {
        Rc::ptr_eq(&last.content, &file.content) && last.settings == file.settings
    });
    if !is_last {
        model.imported_history = Some(Rc::new(RefCell::new(Opened::of_kept(file)?)));
    }
    Some(open(model, &[]))
}

/// Whether a file should open as a history. While the history page is shown, that also covers
/// traces and unrecognised files, so that the user sees why they don't parse.
pub fn is_history(model: &Model, file: &InputKind) -> bool {
    let takes_any = model.place == Place::History;
    match file {
        InputKind::History(_) => true,
        InputKind::Scenario(text) => takes_any && !text.contains("\"scenario\""),
        InputKind::Trace(_) | InputKind::Invalid(_) => takes_any,
        _ => false,
    }
}

pub fn update(model: &mut Model, msg: HistoryMsg) -> Vec<Cmd> {
    let page = model.imported_history.clone();
    page.map_or_else(Vec::new, |page| page.borrow_mut().update(msg))
}
