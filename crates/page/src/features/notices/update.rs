//! Closing notices, and retrying a failed download.

use std::rc::Rc;

use crate::state::model::{Model, Place};
use crate::state::msg::{Cmd, Msg};
use crate::state::notices::{FailedDownload, NoticeMsg};
use crate::tool::toolbox;
use crate::ui::strings::NOT_EDITABLE;

/// Applies a message about notices. On a retry, returns the message that was waiting for the failed
/// download.
pub fn update(model: &mut Model, msg: NoticeMsg) -> Option<Msg> {
    match msg {
        NoticeMsg::ProblemClosed => model.notices.problem = None,
        NoticeMsg::BannerClosed => model.notices.banner = None,
        NoticeMsg::FetchFailed { then } => fetch_failed(model, then),
        NoticeMsg::FetchedAgain => {
            return Rc::into_inner(model.notices.failed_download.take()?.then?);
        }
        NoticeMsg::FetchGivenUp => give_up_fetching(model),
    }
    None
}

/// Records a failed chunk download and the message `then` that waited for it. A failed prefetch has
/// no message, and keeps the earlier one so that the user's action can still be retried.
fn fetch_failed(model: &mut Model, then: Option<Rc<Msg>>) {
    let earlier =
        model.notices.failed_download.take().and_then(|failed_download| failed_download.then);
    model.notices.failed_download = Some(FailedDownload { then: then.or(earlier) });
    model.search.is_awaited = false;
}

/// Whether a reload would lose state that no link holds. `waiting` is the message that waits for a
/// missing chunk.
pub fn has_work(model: &Model, waiting: Option<&Msg>) -> bool {
    matches!(waiting, Some(Msg::FileRead { .. } | Msg::FilesRead { .. } | Msg::LinkPasted { .. }))
        || model.edits.earlier.iter().any(|draft| draft.key.is_empty())
        || (model.editor.draft.is_some() || model.text.unlinked().is_some())
            && model.drafts.open.is_none()
        || model.drafts.unsaved.is_some() && !model.options.embed
        || model.story.unfinished_note().is_some()
        || toolbox::loaded().any(|tool| tool.status(model).has_input)
}

/// Whether a reload should reopen the current run, rather than a link that has just arrived in the
/// address bar.
pub fn keeps_run(model: &Model, waiting: Option<&Msg>) -> bool {
    model.place == Place::Run && !matches!(waiting, Some(Msg::LinkArrived { .. }))
}

fn give_up_fetching(model: &mut Model) {
    model.notices.failed_download = None;
    if model.shows_text() && model.text.is_due() {
        model.editor.shows_write = false;
    }
    model.dialog = None;
    model.selection.menu = None;
    model.notices.problem = None;
}

/// Announces to screen readers that the run is read-only. Such a page has no editing controls, but
/// keyboard shortcuts can still request an edit.
pub fn refuse_edit(model: &mut Model) -> Vec<Cmd> {
    model.notices.announcement = NOT_EDITABLE.get(model.settings.lang).into();
    Vec::new()
}
