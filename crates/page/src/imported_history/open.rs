//! Opening the page of imported histories, by its address or with a file.

use std::cell::RefCell;
use std::rc::Rc;

use splitbrain_base::chunk;
use splitbrain_import::history::read::is_history;
use splitbrain_import::history::view::request;
use splitbrain_scenario::image_metadata::{self, Kind};

use crate::figure::LANES_FILE;
use crate::imported_history::opened::Opened;
use crate::imported_history::{HistoryMsg, SharedHistoryPage};
use crate::model::{Model, Place};
use crate::msg::{Cmd, Msg};
use crate::update::fetch;

/// The page's own address.
pub const ADDRESS: &str = "history";

/// A file, with its name.
type File<'a> = (&'a str, &'a [u8]);

chunk! {
    /// It is judged and drawn by what judges and draws the clients of runs, so it comes along.
    static HISTORY: fn(Option<File>) -> SharedHistoryPage =
        "lanes" beside(LANES_FILE, "2") of begin;
    static LEVELS: fn(&str) -> Option<String> =
        "lanes" beside(LANES_FILE, "3") of request::reply;
}

fn begin(file: Option<File>) -> SharedHistoryPage {
    Rc::new(RefCell::new(Opened::new(file)))
}

/// Judges a history at all levels, in a worker. `done` gets the reply; nothing if a part of the
/// program could not be fetched.
pub fn judge_levels(request: String, done: impl FnOnce(Option<String>) + 'static) {
    LEVELS.file.fetch(move |_| done(LEVELS.get().and_then(|judge| judge(&request))));
}

pub fn is_address(payload: &str) -> bool {
    payload.trim_start_matches('#') == ADDRESS
}

/// Opens the page if the message asks for it or brings a history; `None` if not.
pub fn open(model: &mut Model, msg: &Msg) -> Option<Vec<Cmd>> {
    let file = match msg {
        Msg::LinkArrived { payload } if is_address(payload) => None,
        Msg::FileRead { name, bytes } if is_for_judge(model, bytes) => {
            Some((name.as_str(), bytes.as_slice()))
        }
        _ => return None,
    };
    let Some(begin) = HISTORY.get() else { return Some(fetch(HISTORY.file, msg.clone())) };
    // Who comes back to the page finds the history that was open.
    if file.is_some() || model.imported_history.is_none() {
        model.imported_history = Some(begin(file));
    }
    let is_new = model.place != Place::History && file.is_some();
    (model.place, model.playback.playing, model.notices.problem) = (Place::History, false, None);
    (model.dialog, model.selection.menu) = (None, None);
    let mut cmds = vec![Cmd::ApplyTheme];
    if is_new {
        cmds.push(Cmd::ShowPayload { payload: ADDRESS.to_string(), push: true });
    }
    Some(cmds)
}

/// On the page of histories any text is taken for one, unless it is a scenario: so people learn
/// what is wrong with it.
fn is_for_judge(model: &Model, bytes: &[u8]) -> bool {
    if image_metadata::kind(bytes) != Kind::Other {
        return false;
    }
    let Ok(text) = std::str::from_utf8(bytes) else { return model.place == Place::History };
    let is_scenario = text.trim_start().starts_with('{') && text.contains("\"scenario\"");
    is_history(text) || (model.place == Place::History && !is_scenario)
}

pub fn update(model: &mut Model, msg: HistoryMsg) -> Vec<Cmd> {
    let page = model.imported_history.clone();
    page.map_or_else(Vec::new, |page| page.borrow_mut().update(msg))
}
