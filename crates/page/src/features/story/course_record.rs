//! Records the reader's way through the course, and takes them back to where they were.

use splitbrain_sim::time::Time;

use crate::features::gallery::progress::{self, BOOKMARKS_KEY, EARLIER_BOOKMARKS_KEY};
use crate::features::story::giveaway::shows_answer;
use crate::state::course::{Answer, Bookmark, Lesson, RESTART, RESTORE, Record, Stop};
use crate::state::model::Model;
use crate::state::msg::Cmd;

/// Brings the record up to date with the lesson that is shown.
pub fn follow(model: &mut Model) -> Vec<Cmd> {
    let Some(lesson) = model.lesson_taken() else { return Vec::new() };
    if !model.telling.is_told() {
        return Vec::new();
    }
    let mut cmds = Vec::new();
    if shows_answer(model) {
        cmds.extend(record_answer(model, Answer::Shown));
    }

    // The notes of a changed run are no places in the lesson.
    if !model.is_original() {
        return cmds;
    }
    let stop = match model.story.note {
        // A link from elsewhere opens a lesson at its start, and must not cost the reader's place.
        None if model.playback.watched_until == Time::ZERO => {
            Record::of(&model.gallery).entrance(lesson).stop
        }
        None => Stop::Opening,
        Some(index) if index + 1 == model.telling.notes().len() => Stop::LastNote,
        Some(index) => Stop::Note(index),
    };
    if stop == Stop::LastNote && !Record::of(&model.gallery).is_done(lesson.id) {
        cmds.extend(progress::append(model, lesson.id));
    }
    cmds.extend(set_bookmark(model, Bookmark { lesson: lesson.id, stop }));
    cmds
}

/// What is recorded of the open lesson's question; `None` while a pick would be a prediction.
pub fn recorded_answer(model: &Model) -> Option<Answer> {
    let (Lesson { id, .. }, record) = (model.lesson_taken()?, Record::of(&model.gallery));
    record.answer(id).or(record.is_done(id).then_some(Answer::Shown))
}

/// Records what has become of the open lesson's question, unless that is known already.
pub fn record_answer(model: &mut Model, answer: Answer) -> Vec<Cmd> {
    match (model.lesson_taken(), recorded_answer(model)) {
        (Some(lesson), None) => progress::append(model, &answer.word(lesson.id)),
        _ => Vec::new(),
    }
}

fn set_bookmark(model: &mut Model, latest: Bookmark) -> Vec<Cmd> {
    let mut value = latest.word();
    if model.gallery.bookmarks.split(' ').next() == Some(&value) {
        return Vec::new();
    }
    for other in Record::of(&model.gallery).bookmarks {
        if other.lesson != latest.lesson {
            value += &format!(" {}", other.word());
        }
    }
    store_bookmarks(model, value)
}

fn store_bookmarks(model: &mut Model, value: String) -> Vec<Cmd> {
    model.gallery.bookmarks = value.clone();
    vec![Cmd::Remember { key: BOOKMARKS_KEY, value }]
}

fn store_earlier_bookmarks(model: &mut Model, value: String) -> Cmd {
    model.gallery.earlier_bookmarks = value.clone();
    Cmd::Remember { key: EARLIER_BOOKMARKS_KEY, value }
}

/// Begins an empty record, and keeps the present one for [`restore`].
pub fn restart(model: &mut Model) -> Vec<Cmd> {
    let record = Record::of(&model.gallery);
    let mut cmds = Vec::new();
    if record.earlier.as_ref().is_none_or(|earlier| record.replaces(earlier)) {
        cmds.push(store_earlier_bookmarks(model, model.gallery.bookmarks.clone()));
    }
    cmds.extend(progress::append(model, RESTART));
    cmds.extend(store_bookmarks(model, String::new()));
    cmds
}

/// Exchanges the present record and the earlier one.
pub fn restore(model: &mut Model) -> Vec<Cmd> {
    let earlier = model.gallery.earlier_bookmarks.clone();
    let mut cmds = progress::append(model, RESTORE);
    cmds.push(store_earlier_bookmarks(model, model.gallery.bookmarks.clone()));
    cmds.extend(store_bookmarks(model, earlier));
    cmds
}

/// The index of the note at which the open lesson is to go on. It is returned once, when the
/// lesson has its notes.
pub fn take_resumed_note(model: &mut Model) -> Option<usize> {
    let Bookmark { lesson, stop } = model.gallery.resumes_at?;
    let is_open = model.lesson_taken()?.id == lesson && model.changed_lesson().is_none();
    if !is_open || !model.telling.is_told() {
        return None;
    }
    model.gallery.resumes_at = None;
    match stop {
        Stop::Opening => None,
        Stop::Note(index) => Some(index),
        Stop::LastNote => model.telling.notes().len().checked_sub(1),
    }
}
