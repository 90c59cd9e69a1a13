//! What the messages of the search do. Part of the first download.

use crate::state::model::{Dialog, Model, Place};
use crate::state::msg::Msg;
use crate::state::search::{SearchMsg, SearchState};

/// Returns the message that opens the dialog, if the search needs one.
pub fn update(model: &mut Model, msg: SearchMsg) -> Option<Msg> {
    let search = &mut model.search;
    match msg {
        SearchMsg::Asked => {
            *search = SearchState { is_open: true, is_awaited: true, ..SearchState::default() };
            if !matches!(model.place, Place::Start | Place::Gallery) {
                return Some(Msg::DialogOpened { dialog: Dialog::Search });
            }
            model.dialog = None;
        }
        SearchMsg::Reached => (search.is_open, search.is_awaited) = (true, false),
        SearchMsg::Typed { text } => {
            (search.query, search.active, search.is_open) = (text, 0, true)
        }
        SearchMsg::Moved { to } => (search.active, search.is_open) = (to, true),
        SearchMsg::Left => leave(model),
    }
    None
}

/// Closes the results and the dialog. The query stays, for whoever comes back to it.
pub fn leave(model: &mut Model) {
    (model.search.is_open, model.search.is_awaited) = (false, false);
    model.dialog.take_if(|dialog| *dialog == Dialog::Search);
}
