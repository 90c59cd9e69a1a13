//! Open problems, banners and failed downloads.

use std::rc::Rc;

use splitbrain_presentation::player::LocalizedText;

use crate::state::msg::Msg;

#[derive(Debug, Default)]
pub struct Notices {
    pub problem: Option<Problem>,
    pub banner: Option<LocalizedText>,
    pub failed_download: Option<FailedDownload>,
    /// Whether a message has had to wait for the chunk `editing`.
    pub has_awaited_editing: bool,
    /// The number of navigations so far. One that waits for a chunk is dropped once this changes.
    pub navigations: u32,
    /// Whether a message waits for a chunk.
    pub is_waiting: bool,
    /// The sentence for screen readers.
    pub announcement: String,
}

impl Notices {
    pub fn awaits_download(&self) -> bool {
        self.is_waiting || self.failed_download.is_some()
    }

    /// Supersedes the navigation that waits for a chunk, or whose chunk has failed to load.
    pub fn begin_navigation(&mut self) {
        self.navigations += 1;
        self.is_waiting = false;
        self.failed_download = None;
    }
}

/// Why something could not be opened or changed. The present run stays.
#[derive(Clone, Debug, PartialEq)]
pub struct Problem {
    /// Whether an edit was refused, as opposed to a link or file that failed to open.
    pub is_edit: bool,
    pub title: LocalizedText,
    pub text: LocalizedText,
    /// For a truncated link: the number of characters that arrived, and its full length.
    pub arrived: Option<(usize, usize)>,
    pub payload: String,
    /// For an address that names nothing: its words, for which the user may want to search.
    pub query: Option<String>,
}

impl Problem {
    pub fn of_edit(title: LocalizedText, text: LocalizedText) -> Problem {
        Problem { is_edit: true, title, text, arrived: None, payload: String::new(), query: None }
    }
}

/// A failed download of a chunk, and the message that waits for it.
#[derive(Clone, Debug, PartialEq)]
pub struct FailedDownload {
    pub then: Option<Rc<Msg>>,
}

/// Messages that close a notice, or report and retry a failed download.
#[derive(Clone, Debug, PartialEq)]
pub enum NoticeMsg {
    ProblemClosed,
    BannerClosed,
    /// A chunk could not be loaded; `then` is the message that waits for it. It is shared, because
    /// cloning it would put the code that clones every message into the first download.
    FetchFailed {
        then: Option<Rc<Msg>>,
    },
    FetchedAgain,
    FetchGivenUp,
}
