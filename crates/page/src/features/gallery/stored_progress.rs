//! How the browser's storage holds a visitor's progress. It is read once, when the page starts.
//!
//! Marks are only ever appended, so that several tabs can add to them. Both they and the bookmarks
//! are words with spaces between them.

use crate::state::course::{Answer, Bookmark, Lesson, Record, Stop};
use crate::state::gallery::GalleryState;
use crate::state::model::Model;
use crate::state::msg::Cmd;
use crate::ui::platform::Storage;

const MARKS_KEY: &str = "seen";
const BOOKMARKS_KEY: &str = "bookmarks";
const EARLIER_BOOKMARKS_KEY: &str = "bookmarks.earlier";

/// Something that the visitor has done.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mark<'a> {
    /// The story with this id was seen to its last note, or the challenge solved.
    Seen(&'a str),
    /// The id of a lesson, and what has become of its question.
    Answered(&'static str, Answer),
    CourseRestarted,
    CourseRestored,
}

impl Mark<'_> {
    fn word(self) -> String {
        match self {
            Mark::Seen(id) => id.to_string(),
            Mark::Answered(lesson, Answer::Right) => format!("right:{lesson}"),
            Mark::Answered(lesson, Answer::Wrong) => format!("wrong:{lesson}"),
            Mark::Answered(lesson, Answer::Shown) => format!("shown:{lesson}"),
            Mark::CourseRestarted => "course:again".to_string(),
            Mark::CourseRestored => "course:restored".to_string(),
        }
    }

    fn parse(word: &str) -> Option<Mark<'_>> {
        let answered = |id, answer| Some(Mark::Answered(Lesson::of(id)?.id, answer));
        match word.split_once(':') {
            None => Some(Mark::Seen(word)),
            Some(("right", id)) => answered(id, Answer::Right),
            Some(("wrong", id)) => answered(id, Answer::Wrong),
            Some(("shown", id)) => answered(id, Answer::Shown),
            Some(("course", "again")) => Some(Mark::CourseRestarted),
            Some(("course", "restored")) => Some(Mark::CourseRestored),
            Some(_) => None,
        }
    }

    fn apply(self, GalleryState { seen, record, .. }: &mut GalleryState) {
        match self {
            Mark::Seen(id) => {
                seen.0.push(id.to_string());
                record.done.extend(Lesson::of(id).map(|lesson| lesson.id));
            }
            Mark::Answered(lesson, answer) => record.answers.push((lesson, answer)),
            Mark::CourseRestarted => record.restart(),
            Mark::CourseRestored => record.restore(),
        }
    }
}

/// Reads what earlier visits have stored.
pub fn load(model: &mut Model, storage: &dyn Storage) {
    let read = |key| storage.get(key).unwrap_or_default();
    for mark in read(MARKS_KEY).split_whitespace().filter_map(Mark::parse) {
        mark.apply(&mut model.gallery);
    }

    let bookmarks = |key| read(key).split(' ').filter_map(parse_bookmark).collect();
    let record = &mut model.gallery.record;
    record.bookmarks = bookmarks(BOOKMARKS_KEY);
    record.earlier.get_or_insert_default().bookmarks = bookmarks(EARLIER_BOOKMARKS_KEY);
}

/// Records a mark, and returns the command that stores it.
pub fn add(model: &mut Model, mark: Mark) -> Cmd {
    mark.apply(&mut model.gallery);
    Cmd::Append { key: MARKS_KEY, value: mark.word() + " " }
}

pub fn store_bookmarks(record: &Record) -> Cmd {
    Cmd::Remember { key: BOOKMARKS_KEY, value: words_of(&record.bookmarks) }
}

pub fn store_earlier_bookmarks(record: &Record) -> Cmd {
    let value = record.earlier.as_ref().map_or_default(|earlier| words_of(&earlier.bookmarks));
    Cmd::Remember { key: EARLIER_BOOKMARKS_KEY, value }
}

/// The stored form of bookmarks, such as `commit.veto:2 commit.any:end`.
fn words_of(bookmarks: &[Bookmark]) -> String {
    let words = bookmarks.iter().map(|Bookmark { lesson, stop }| match stop {
        Stop::Opening => format!("{lesson}:start"),
        Stop::Note(index) => format!("{lesson}:{index}"),
        Stop::LastNote => format!("{lesson}:end"),
    });
    Vec::from_iter(words).join(" ")
}

fn parse_bookmark(word: &str) -> Option<Bookmark> {
    let (id, stop) = word.split_once(':')?;
    let stop = match stop {
        "start" => Stop::Opening,
        "end" => Stop::LastNote,
        index => Stop::Note(index.parse().ok()?),
    };
    Some(Bookmark { lesson: Lesson::of(id)?.id, stop })
}
