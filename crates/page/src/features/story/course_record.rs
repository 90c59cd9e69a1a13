//! Records the reader's way through the course, and takes them back to where they were.

use splitbrain_sim::time::Time;

use crate::features::gallery::stored_progress::{
    self, Mark, store_bookmarks, store_earlier_bookmarks,
};
use crate::features::story::giveaway::shows_answer;
use crate::state::course::{Answer, Bookmark, Lesson, Stop};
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
            model.gallery.record.entrance(lesson).stop
        }
        None => Stop::Opening,
        Some(index) if index + 1 == model.telling.notes().len() => Stop::LastNote,
        Some(index) => Stop::Note(index),
    };
    if stop == Stop::LastNote && !model.gallery.record.is_done(lesson.id) {
        cmds.push(stored_progress::add(model, Mark::Seen(lesson.id)));
    }
    cmds.extend(set_bookmark(model, Bookmark { lesson: lesson.id, stop }));
    cmds
}

/// What is recorded of the open lesson's question; `None` while a pick would be a prediction.
pub fn recorded_answer(model: &Model) -> Option<Answer> {
    let (Lesson { id, .. }, record) = (model.lesson_taken()?, &model.gallery.record);
    record.answer(id).or(record.is_done(id).then_some(Answer::Shown))
}

/// Records what has become of the open lesson's question, unless that is known already.
pub fn record_answer(model: &mut Model, answer: Answer) -> Vec<Cmd> {
    match (model.lesson_taken(), recorded_answer(model)) {
        (Some(lesson), None) => {
            vec![stored_progress::add(model, Mark::Answered(lesson.id, answer))]
        }
        _ => Vec::new(),
    }
}

fn set_bookmark(model: &mut Model, latest: Bookmark) -> Option<Cmd> {
    let record = &mut model.gallery.record;
    if record.bookmarks.first() == Some(&latest) {
        return None;
    }
    record.bookmarks.retain(|other| other.lesson != latest.lesson);
    record.bookmarks.insert(0, latest);
    Some(store_bookmarks(record))
}

/// Begins an empty record, and keeps the present one for [`restore`].
pub fn restart(model: &mut Model) -> Vec<Cmd> {
    change_attempt(model, Mark::CourseRestarted)
}

/// Exchanges the present record and the earlier one.
pub fn restore(model: &mut Model) -> Vec<Cmd> {
    change_attempt(model, Mark::CourseRestored)
}

fn change_attempt(model: &mut Model, mark: Mark) -> Vec<Cmd> {
    let added = stored_progress::add(model, mark);
    let record = &model.gallery.record;
    vec![added, store_earlier_bookmarks(record), store_bookmarks(record)]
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
