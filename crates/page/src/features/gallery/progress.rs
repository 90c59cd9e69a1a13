//! The stories that were seen to their last note, and the challenges that were solved. Only this
//! browser remembers them.

use crate::state::gallery::has_seen;
use crate::state::model::Model;
use crate::state::msg::Cmd;
use crate::state::story_index::{Story, minutes};
use crate::ui::platform::Storage;

/// The keys in the browser's storage.
const KEY: &str = "seen";
pub const BOOKMARKS_KEY: &str = "bookmarks";
pub const EARLIER_BOOKMARKS_KEY: &str = "bookmarks.earlier";

/// How far a visitor is through a list of stories.
pub struct Progress {
    pub seen: usize,
    pub all: usize,
    pub minutes_left: u32,
    /// The first story that was not seen yet.
    pub next: Option<&'static str>,
    first: Option<&'static str>,
}

impl Progress {
    pub fn of(stories: &[&Story], seen: &str) -> Progress {
        let left = || stories.iter().filter(|story| !has_seen(seen, story.id));
        Progress {
            seen: stories.len() - left().count(),
            all: stories.len(),
            minutes_left: left().map(|story| minutes(story.seconds)).sum(),
            next: left().next().map(|story| story.id),
            first: stories.first().map(|story| story.id),
        }
    }

    pub(crate) fn is_under_way(&self) -> bool {
        self.seen > 0 && self.next.is_some()
    }

    /// The story to continue with, or the first one once all were seen.
    pub(crate) fn entrance(&self) -> Option<&'static str> {
        self.next.or(self.first)
    }
}

/// Reads what earlier visits have stored.
pub fn load(model: &mut Model, storage: &dyn Storage) {
    model.gallery.seen = storage.get(KEY).unwrap_or_default();
    model.gallery.bookmarks = storage.get(BOOKMARKS_KEY).unwrap_or_default();
    model.gallery.earlier_bookmarks = storage.get(EARLIER_BOOKMARKS_KEY).unwrap_or_default();
}

/// Remembers a story that was seen, or a challenge that was solved.
pub(crate) fn mark_seen(model: &mut Model, id: &str) -> Vec<Cmd> {
    if has_seen(&model.gallery.seen, id) {
        return Vec::new();
    }
    append(model, id)
}

/// Adds a word to those of the stories seen.
pub(crate) fn append(model: &mut Model, word: &str) -> Vec<Cmd> {
    let value = format!("{word} ");
    model.gallery.seen.push_str(&value);
    vec![Cmd::Append { key: KEY, value }]
}
