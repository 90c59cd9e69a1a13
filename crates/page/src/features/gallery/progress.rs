//! The stories that were seen to their last note, and the challenges that were solved. Only this
//! browser remembers them.

use crate::state::course::{record_of_pick, was_right};
use crate::state::gallery::has_seen;
use crate::state::model::Model;
use crate::state::msg::Cmd;
use crate::state::story_index::{Story, minutes};

/// The key in the browser's storage.
pub const KEY: &str = "seen";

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

/// Remembers a story that was seen, or a challenge that was solved.
pub(crate) fn mark_seen(model: &mut Model, id: &str) -> Vec<Cmd> {
    if has_seen(&model.gallery.seen, id) {
        return Vec::new();
    }
    let value = format!("{id} ");
    model.gallery.seen.push_str(&value);
    vec![Cmd::Append { key: KEY, value }]
}

/// Remembers whether the prediction of a lesson was right. Only the first pick counts.
pub(crate) fn mark_predicted(model: &mut Model, id: &str, is_right: bool) -> Vec<Cmd> {
    if was_right(&model.gallery.seen, id).is_some() {
        return Vec::new();
    }
    mark_seen(model, &record_of_pick(id, is_right))
}
