//! The course: its lessons in order, and how far a reader is.

use splitbrain_protocols::listing::{COURSE, CoursePart};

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

    /// The lesson whose story has this id.
    pub fn of(id: &str) -> Option<Lesson> {
        lessons().find(|lesson| lesson.id == id)
    }

    pub fn next(self) -> Option<Lesson> {
        Lesson::at(self.index + 1)
    }

    pub fn ends_part(self) -> bool {
        self.part.lessons.last() == Some(&self.id)
    }
}

/// How far a reader has come in a lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stop {
    Opening,
    /// The note with this index.
    Note(usize),
    LastNote,
}

/// A place in the course.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bookmark {
    /// The id of the lesson's story.
    pub lesson: &'static str,
    pub stop: Stop,
}

impl Bookmark {
    pub fn opening(lesson: Lesson) -> Bookmark {
        Bookmark { lesson: lesson.id, stop: Stop::Opening }
    }
}

/// What has become of a lesson's question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Answer {
    Right,
    Wrong,
    /// The reader saw it without a pick, so no later pick is a prediction.
    Shown,
}

/// What a reader has done in one attempt at the course.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Record {
    /// The ids of the lessons that were read to their end.
    pub done: Vec<&'static str>,
    pub answers: Vec<(&'static str, Answer)>,
    /// One for each lesson that was opened, the latest first.
    pub bookmarks: Vec<Bookmark>,
    /// The reader's other attempt, which has no other one of its own.
    pub earlier: Option<Box<Record>>,
}

impl Record {
    /// Begins an empty attempt, and keeps this one unless only the earlier one has results.
    pub fn restart(&mut self) {
        let mut present = std::mem::take(self);
        self.earlier = match present.earlier.take() {
            Some(earlier) if earlier.has_results() && !present.has_results() => Some(earlier),
            _ => Some(Box::new(present)),
        };
    }

    /// Exchanges this attempt and the earlier one.
    pub fn restore(&mut self) {
        let earlier = self.earlier.take().unwrap_or_default();
        let present = std::mem::replace(self, *earlier);
        self.earlier = Some(Box::new(present));
    }

    /// The earlier attempt, unless it has only opened a lesson and so has nothing to restore.
    pub fn restorable(&self) -> Option<&Record> {
        let earlier = self.earlier.as_deref()?;
        let has_place = earlier.bookmarks.iter().any(|it| it.stop != Stop::Opening);
        (has_place || earlier.has_results()).then_some(earlier)
    }

    /// Whether a lesson is done or a prediction made.
    pub fn has_results(&self) -> bool {
        self.lessons_done() > 0 || self.score().1 > 0
    }

    pub fn is_done(&self, lesson: &str) -> bool {
        self.done.contains(&lesson)
    }

    pub fn answer(&self, lesson: &str) -> Option<Answer> {
        let all = [Answer::Right, Answer::Wrong, Answer::Shown];
        all.into_iter().find(|answer| self.answers.contains(&(lesson, *answer)))
    }

    pub fn lessons_done(&self) -> usize {
        lessons().filter(|lesson| self.is_done(lesson.id)).count()
    }

    pub fn is_begun(&self) -> bool {
        !self.bookmarks.is_empty() || self.has_results()
    }

    /// The number of predictions that were right, and the number that were made.
    pub fn score(&self) -> (usize, usize) {
        let count = |answer| lessons().filter(|it| self.answer(it.id) == Some(answer)).count();
        (count(Answer::Right), count(Answer::Right) + count(Answer::Wrong))
    }

    /// Where the reader left a lesson, or else its opening.
    pub fn bookmark_in(&self, lesson: Lesson) -> Bookmark {
        let known = self.bookmarks.iter().find(|bookmark| bookmark.lesson == lesson.id);
        known.copied().unwrap_or(Bookmark::opening(lesson))
    }

    /// Where a link opens a lesson: where the reader left it, unless that was its end.
    pub fn entrance(&self, lesson: Lesson) -> Bookmark {
        match self.bookmark_in(lesson) {
            Bookmark { stop: Stop::LastNote, .. } => Bookmark::opening(lesson),
            left => left,
        }
    }

    /// Where a link opens a part: in the lesson that the reader has left last before its end, or
    /// else in the first one that is not done.
    pub fn entrance_of_part(&self, part: &CoursePart) -> Option<Bookmark> {
        let is_under_way =
            |it: &&Bookmark| it.stop != Stop::LastNote && part.lessons.contains(&it.lesson);
        if let Some(latest) = self.bookmarks.iter().find(is_under_way) {
            return Some(*latest);
        }
        let left = part.lessons.iter().find(|id| !self.is_done(id)).or(part.lessons.first())?;
        Some(Bookmark::opening(Lesson::of(left)?))
    }

    /// The first lesson from this position on that is not done, or else an earlier one.
    pub fn first_left(&self, from: usize) -> Option<Lesson> {
        lessons().skip(from).chain(lessons()).find(|lesson| !self.is_done(lesson.id))
    }

    /// Where the course goes on; `None` if all lessons are done.
    pub fn continuation(&self) -> Option<Bookmark> {
        let latest = self.bookmarks.first().copied();
        let from = latest.and_then(|it| Lesson::of(it.lesson)).map_or(0, |lesson| lesson.index);
        let left = self.first_left(from)?;
        Some(latest.filter(|it| it.stop != Stop::LastNote).unwrap_or(self.bookmark_in(left)))
    }
}
