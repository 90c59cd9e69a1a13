//! The stories that were seen to their last note, and the challenges that were solved. Only this
//! browser remembers them.

use crate::features::gallery::stored_progress::{self, Mark};
use crate::state::gallery::Seen;
use crate::state::model::Model;
use crate::state::msg::Cmd;
use crate::state::story_index::{Story, minutes};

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
    pub fn of(stories: &[&Story], seen: &Seen) -> Progress {
        let left = || stories.iter().filter(|story| !seen.has(story.id));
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
pub fn mark_seen(model: &mut Model, id: &str) -> Vec<Cmd> {
    if model.gallery.seen.has(id) {
        return Vec::new();
    }
    vec![stored_progress::add(model, Mark::Seen(id))]
}
