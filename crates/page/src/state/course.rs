//! The course: its lessons in order, and how far a reader is.

use splitbrain_protocols::listing::{COURSE, CoursePart};

use crate::state::gallery::{GalleryState, has_seen};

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

    pub(crate) fn ends_part(self) -> bool {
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

    /// Its stored form, such as `commit.veto:2`.
    pub fn word(self) -> String {
        match self.stop {
            Stop::Opening => format!("{}:start", self.lesson),
            Stop::Note(index) => format!("{}:{index}", self.lesson),
            Stop::LastNote => format!("{}:end", self.lesson),
        }
    }

    fn parse(word: &str) -> Option<Bookmark> {
        let (id, stop) = word.split_once(':')?;
        let stop = match stop {
            "start" => Stop::Opening,
            "end" => Stop::LastNote,
            index => Stop::Note(index.parse().ok()?),
        };
        Some(Bookmark { lesson: Lesson::of(id)?.id, stop })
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

impl Answer {
    /// The word that records it among those of the stories seen.
    pub fn word(self, lesson: &str) -> String {
        let prefix = match self {
            Answer::Right => "right",
            Answer::Wrong => "wrong",
            Answer::Shown => "shown",
        };
        format!("{prefix}:{lesson}")
    }
}

/// The word among those of the stories seen at which the course begins again.
pub const RESTART: &str = "course:again";
/// The word at which the reader goes back to their other attempt at the course.
pub const RESTORE: &str = "course:restored";

/// What a reader has done in one attempt at the course.
#[derive(Clone, Default, PartialEq)]
pub struct Record {
    seen: String,
    /// One for each lesson that was opened, the latest first.
    pub bookmarks: Vec<Bookmark>,
    /// The attempt that can be restored, if there is one.
    pub earlier: Option<Box<Record>>,
}

impl Record {
    /// The present attempt.
    pub fn of(gallery: &GalleryState) -> Record {
        let [mut present, mut earlier] = <[Record; 2]>::default();
        for word in gallery.seen.split_whitespace() {
            match word {
                RESTART if present.replaces(&earlier) => earlier = std::mem::take(&mut present),
                RESTART => present = Record::default(),
                RESTORE => std::mem::swap(&mut present, &mut earlier),
                _ => present.seen.extend([word, " "]),
            }
        }
        let read = |words: &str| words.split(' ').filter_map(Bookmark::parse).collect();
        present.bookmarks = read(&gallery.bookmarks);
        earlier.bookmarks = read(&gallery.earlier_bookmarks);

        // An attempt that has only opened a lesson has nothing to restore.
        let has_place = earlier.bookmarks.iter().any(|it| it.stop != Stop::Opening);
        let is_kept = has_place || earlier.has_results();
        Record { earlier: is_kept.then(|| Box::new(earlier)), ..present }
    }

    /// Whether starting again keeps this attempt in place of the earlier one.
    pub fn replaces(&self, earlier: &Record) -> bool {
        self.has_results() || !earlier.has_results()
    }

    /// Whether a lesson is done or a prediction made.
    pub fn has_results(&self) -> bool {
        self.lessons_done() > 0 || self.score().1 > 0
    }

    pub fn is_done(&self, lesson: &str) -> bool {
        has_seen(&self.seen, lesson)
    }

    pub fn answer(&self, lesson: &str) -> Option<Answer> {
        let all = [Answer::Right, Answer::Wrong, Answer::Shown];
        all.into_iter().find(|answer| has_seen(&self.seen, &answer.word(lesson)))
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
