//! The course: its lessons in order, and how far a reader is.

use splitbrain_protocols::listing::{COURSE, CoursePart};

use crate::state::gallery::has_seen;
use crate::state::model::Model;

/// The time that the whole course takes, in minutes.
pub(crate) const MINUTES: usize = 25;

#[derive(Clone, Copy)]
pub struct Lesson {
    /// The id of its story.
    pub id: &'static str,
    /// Its position in the course, from 0.
    pub index: usize,
    pub part: &'static CoursePart,
}

/// The lessons, in order.
pub fn lessons() -> impl Iterator<Item = Lesson> {
    (0..).map_while(Lesson::at)
}

impl Lesson {
    /// The lesson at a position in the course.
    fn at(index: usize) -> Option<Lesson> {
        let mut in_part = index;
        for part in COURSE {
            if let Some(id) = part.lessons.get(in_part) {
                return Some(Lesson { id, index, part });
            }
            in_part -= part.lessons.len();
        }
        None
    }

    pub fn next(self) -> Option<Lesson> {
        Lesson::at(self.index + 1)
    }

    pub(crate) fn ends_part(self) -> bool {
        self.part.lessons.last() == Some(&self.id)
    }
}

/// The first lesson that a reader has not finished.
pub(crate) fn next_unseen(seen: &str) -> Option<Lesson> {
    lessons().find(|lesson| !has_seen(seen, lesson.id))
}

/// The word among those of the stories seen that records the first pick in a lesson.
pub(crate) fn record_of_pick(id: &str, is_right: bool) -> String {
    format!("{}:{id}", if is_right { "right" } else { "wrong" })
}

/// Whether the first pick in a lesson was right; `None` if there was none.
pub(crate) fn was_right(seen: &str, id: &str) -> Option<bool> {
    [true, false].into_iter().find(|is_right| has_seen(seen, &record_of_pick(id, *is_right)))
}

/// The number of predictions that were right, and the number that were made.
pub(crate) fn score(seen: &str) -> (usize, usize) {
    let picks = Vec::from_iter(lessons().filter_map(|lesson| was_right(seen, lesson.id)));
    (picks.iter().filter(|is_right| **is_right).count(), picks.len())
}

impl Model {
    /// The lesson that is open, unless it has been turned into the user's own story.
    pub fn lesson(&self) -> Option<Lesson> {
        if self.text.is_written() {
            return None;
        }
        let base = self.run()?.edited().base?;
        lessons().find(|lesson| lesson.id == base)
    }
}
