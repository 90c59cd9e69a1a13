//! Writing a story: title, summary and notes. A note belongs to the event under the playhead.

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_catalog as catalog;
use splitbrain_presentation::internal::markers;
use splitbrain_presentation::narration::Note;
use splitbrain_scenario::scenario::{Scenario, Story, StoryNote};
use splitbrain_sim::time::Time;

use crate::features::edits::update::edit;
use crate::features::playback;
use crate::features::story::narrator;
use crate::state::model::{Model, Run};
use crate::state::msg::Cmd;
use crate::state::story::{Mode, NoteDraft, Restart, WritingMsg};

pub fn update(model: &mut Model, msg: WritingMsg) -> Vec<Cmd> {
    let lang = model.settings.lang;
    // What the text names lights up.
    model.story.lit_for = None;
    match msg {
        WritingMsg::NoteBegun => begin(model, None),
        WritingMsg::NoteOpened { old } => begin(model, Some(old)),
        WritingMsg::NoteTyped { text } => {
            if let Some(draft) = &mut model.story.writing {
                draft.text = text;
            }
        }
        WritingMsg::NoteMoved { at } => {
            playback::update::seek(model, at);
            if let Some(draft) = &mut model.story.writing {
                draft.at = at;
            }
        }
        WritingMsg::NoteLeft => model.story.writing = None,
        WritingMsg::NoteWritten => return finish(model),
        WritingMsg::NoteRemoved { old } => {
            model.story.writing = None;
            model.story.set_aside.retain(|note| *note != old);
            return write(model, |story| story.notes.retain(|note| *note != old));
        }
        WritingMsg::TitleWritten { text } => {
            return write(model, |story| set(&mut story.title, text.trim(), lang));
        }
        WritingMsg::SummaryWritten { text } => {
            return write(model, |story| set(&mut story.summary, text.trim(), lang));
        }
    }
    Vec::new()
}

/// Keeps the note that is being typed before the story is shown to others. If the note is refused,
/// it stays in its form, and nothing is shown.
pub fn after_draft(model: &mut Model, show: impl FnOnce(&mut Model) -> Vec<Cmd>) -> Vec<Cmd> {
    model.story.writing.take_if(|draft| draft.text.trim().is_empty());
    let Some(draft) = model.story.writing.clone() else { return show(model) };
    model.notices.problem = None;
    let mut cmds = update(model, WritingMsg::NoteWritten);
    match model.notices.problem {
        Some(_) => model.story.writing = Some(draft),
        None => cmds.extend(show(model)),
    }
    cmds
}

/// Begins a note at the playhead. One that was written for this very moment is written again.
fn begin(model: &mut Model, old: Option<StoryNote>) {
    model.playback.playing = false;
    let Some(run) = model.run() else { return };
    let at = run.playhead.time;
    let here = || run.script().story.notes.iter().rev().find(|note| note.at == at);
    // The next note at the event of a question is its answer.
    let is_question = |note: &&StoryNote| markers::is_question(note.text.get(model.settings.lang));
    let old = old.or_else(|| here().filter(|note| !is_question(note)).cloned());
    let text =
        old.as_ref().map(|old| old.text.get(model.settings.lang).to_string()).unwrap_or_default();
    model.story.writing = Some(NoteDraft { at, text, old });
}

/// Makes the draft a note of the story and shows it, even where a broken promise would stand. An
/// empty draft removes the note that it was to replace.
fn finish(model: &mut Model) -> Vec<Cmd> {
    let Some(draft) = model.story.writing.take() else { return Vec::new() };
    let NoteDraft { mut at, text, old } = draft;
    let (mut notes, untold) = told_notes(model);
    let is_old = |note: &StoryNote| Some(note) == old.as_ref();
    let before = notes.iter().position(is_old);
    notes.retain(|note| !is_old(note));
    let text = text.trim();
    let mut place = None;
    if !text.is_empty() {
        let mut known = old.as_ref().map(|old| old.text.clone()).unwrap_or_default();
        set(&mut known, text, model.settings.lang);
        // Behind all that is read at the same event, unless it was there before.
        let stays = old.as_ref().is_some_and(|old| old.at == at);
        let last = before.filter(|_| stays).unwrap_or_else(|| notes_until(model, &notes, at));
        at = at.max(last.checked_sub(1).map_or(Time::ZERO, |last| notes[last].at));
        notes.insert(last, StoryNote { at, text: known });
        place = Some(last);
    }
    let generation = model.generation;
    let cmds = match model.story.is_changed() {
        true => write_for_this_run(model, notes),
        false => write(model, |story| story.notes = notes),
    };
    if model.notices.problem.is_none() {
        model.story.set_aside.extend(untold);
        model.story.set_aside.retain(|note| !is_old(note));
    }
    model.story.restart = place.filter(|_| model.generation != generation).map(Restart::AtNote);
    cmds
}

/// The number of notes that are read up to the last event at a time.
fn notes_until(model: &Model, notes: &[StoryNote], at: Time) -> usize {
    let Some(run) = model.run() else { return notes.len() };
    let applied = |at: Time| run.player.borrow().events_until(at);
    let here = applied(at);
    notes.partition_point(|note| applied(note.at) <= here)
}

/// Changes the story. Its notes are still about the run that they were written for.
fn write(model: &mut Model, change: impl FnOnce(&mut Story)) -> Vec<Cmd> {
    let original = model.run().and_then(|run| narrator::original(model, run.script()));
    let cmds = edit_story(model, change);
    let Some(present) = model.run().and_then(|run| run.whole.clone()) else { return cmds };
    if model.notices.problem.is_none() {
        let story = present.story.clone();
        let written_for = original.map(|run| Scenario { story, ..run.to_scenario() });
        model.story.opened =
            written_for.and_then(|run| catalog::validate(run).ok()).or(Some(present));
    }
    cmds
}

/// The run stays the same, so that no branch is kept of it.
fn edit_story(model: &mut Model, change: impl FnOnce(&mut Story)) -> Vec<Cmd> {
    let seen = model.playback.watched_until;
    model.playback.watched_until = Time::ZERO;
    let cmds = edit(model, |scenario| change(&mut scenario.story));
    model.playback.watched_until = seen;
    cmds
}

/// Makes notes the story of a run that is not the author's any more.
fn write_for_this_run(model: &mut Model, notes: Vec<StoryNote>) -> Vec<Cmd> {
    let entry = model.run().and_then(|run| run.script().base).and_then(catalog::entry);
    let cmds = edit_story(model, |story| {
        story.notes = notes;
        // The summary of the gallery tells of another run.
        if entry.is_some_and(|entry| (entry.make)().story.summary == story.summary) {
            story.summary = LocalizedText::default();
        }
    });
    if model.notices.problem.is_none() {
        model.story.opened = model.run().and_then(|run| run.whole.clone());
    }
    cmds
}

/// The notes as they are read, and those whose events no longer happen. What a changed run tells of
/// itself becomes part of its story, unless somebody writes a story of their own.
fn told_notes(model: &Model) -> (Vec<StoryNote>, Vec<StoryNote>) {
    let Some(run) = model.run() else { return Default::default() };
    let written = &run.script().story.notes;
    if model.story.told != Some(model.generation) || !model.story.is_changed() {
        return (written.clone(), Vec::new());
    }
    let (happens, untold) = written.split_at(told_count(model, written));
    if model.story.mode == Mode::Write {
        return (happens.to_vec(), untold.to_vec());
    }
    let note = |note: &Note| StoryNote { at: note.moment.time, text: note.text.clone() };
    (model.story.notes().iter().map(note).collect(), untold.to_vec())
}

/// The number of notes, from the first, whose events happen in the present run.
pub fn told_count(model: &Model, notes: &[StoryNote]) -> usize {
    if model.story.told != Some(model.generation) || !model.story.is_changed() {
        return notes.len();
    }
    let told = model.story.notes().iter().take_while(|note| note.by_author);
    told.count().min(notes.len())
}

/// Sets the text of one language. The other one no longer says the same, so it is dropped.
fn set(known: &mut LocalizedText, text: &str, lang: Lang) {
    if known.get(lang) == text {
        return;
    }
    *known = match lang {
        Lang::En => LocalizedText::new(text, ""),
        Lang::Zh => LocalizedText::new("", text),
    };
}

/// The notes of a story that was written here, without those whose events no longer happen: readers
/// of a link or a file would take them for true.
pub fn true_story(model: &Model, run: &Run) -> Option<Story> {
    let story = &run.script().story;
    let is_told = model.story.told == Some(model.generation) && model.story.is_changed();
    let own = model.story.opened.as_ref().is_some_and(|opened| opened.story == *story);
    if !is_told || !own || crate::features::open::has_story_of_gallery(run.script()) {
        return None;
    }
    let kept = told_count(model, &story.notes);
    Some(Story { notes: story.notes[..kept].to_vec(), ..story.clone() })
}
