//! Writing a run's question, its answer and its notes. A note belongs to the event under the
//! playhead.

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_catalog as catalog;
use splitbrain_narration::story::subject::{has_story_of, has_story_of_gallery};
use splitbrain_scenario::annotation::{is_annotated, is_written};
use splitbrain_scenario::note_marks::origin_of;
use splitbrain_scenario::prediction::is_question;
use splitbrain_scenario::scenario::{Author, Scenario, Story, StoryNote};
use splitbrain_sim::time::Time;

use crate::features::edits::apply::{Edit, apply_edit};
use crate::features::playback;
use crate::features::story::narrator;
use crate::features::story::writing::heading;
use crate::state::edits::{Edited, NotApplied};
use crate::state::model::{Model, Run};
use crate::state::msg::Cmd;
use crate::state::story::{NoteDraft, Restart, WritingMsg};

pub fn update(model: &mut Model, msg: WritingMsg) -> Vec<Cmd> {
    // Recompute the highlights, which follow the text being typed.
    model.telling.lit.key = None;

    match msg {
        WritingMsg::NoteBegun => begin(model),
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
        WritingMsg::NoteLeft => {
            model.story.closed_note = model.story.unfinished_note().cloned();
            model.story.writing = None;
        }
        WritingMsg::NoteDiscarded => model.story.writing = None,
        WritingMsg::NoteWritten => return finish(model).unwrap_or_default(),
        WritingMsg::NoteRemoved { old } => {
            model.story.writing = None;
            let remove = |story: &mut Story| story.notes.retain(|note| *note != old);
            return write(model, remove).unwrap_or_default();
        }
        WritingMsg::QuestionTyped { text } => {
            return heading::typed(model, |it| it.question = text);
        }
        WritingMsg::AnswerTyped { text } => return heading::typed(model, |it| it.answer = text),
        WritingMsg::HeadingRested { keystrokes } => {
            if model.sharing.as_ref().is_some_and(|it| it.keystrokes == keystrokes) {
                return save_heading(model);
            }
        }
        WritingMsg::HeadingLeft => return save_heading(model),
    }
    Vec::new()
}

/// Makes what was typed in Share the title and the summary, which are then about the present run.
pub fn save_heading(model: &mut Model) -> Vec<Cmd> {
    let Some(typed) = heading::take_typed(model) else { return Vec::new() };
    let Some((old, playhead)) = model.run().map(|run| (run.edited().story.clone(), run.playhead))
    else {
        return Vec::new();
    };
    if typed == heading::of_run(model) {
        return Vec::new();
    }

    // The notes that an edit has made false must not become true of the new run.
    let title = LocalizedText::same(typed.question);
    let mut story = Story { title, notes: true_notes(model), ..old };
    story.set_summary(LocalizedText::same(typed.answer), Author::Annotator);
    let (steps, dialog) = (model.edits.undo.len(), model.dialog.take());
    let edited = edit_story(model, |it| *it = story);
    model.dialog = dialog;
    if edited == Err(NotApplied::Refused) {
        return Vec::new();
    }
    model.story.opened = model.run().and_then(|run| run.whole.clone());
    playback::update::seek_within_instant(model, playhead);

    // All pauses in one stretch of typing are one step of Undo.
    if let Some(sharing) = &mut model.sharing {
        if sharing.saved_at_step == Some(steps) {
            model.edits.undo.truncate(steps);
        }
        sharing.saved_at_step = Some(model.edits.undo.len());
    }
    edited.unwrap_or_default()
}

/// Saves the note that is being typed, then calls `show`, for example to share the story. If the
/// note is refused, it stays in its form and `show` is not called.
pub fn after_draft(model: &mut Model, show: impl FnOnce(&mut Model) -> Vec<Cmd>) -> Vec<Cmd> {
    model.story.writing.take_if(|draft| draft.text.trim().is_empty());
    let Some(draft) = model.story.writing.clone() else { return show(model) };
    model.notices.problem = None;
    let edited = finish(model);
    if edited == Err(NotApplied::Refused) {
        model.story.writing = Some(draft);
        return Vec::new();
    }
    let mut cmds = edited.unwrap_or_default();
    cmds.extend(show(model));
    cmds
}

/// Opens the note form with the unfinished note, or else at the playhead. There it edits an
/// existing note that is not a question.
fn begin(model: &mut Model) {
    model.playback.pause();
    if let Some(draft) = model.story.closed_note.take().or(model.story.writing.take()) {
        playback::update::seek(model, draft.at);
        model.story.writing = Some(draft);
        return;
    }
    let Some(run) = model.run() else { return };
    let at = run.playhead.time;
    let here = run.edited().story.notes.iter().rfind(|note| note.at == at);
    // The next note at the event of a question is its answer.
    let old = here.filter(|note| !is_question(note.text.get(model.settings.lang))).cloned();
    let text =
        old.as_ref().map(|old| old.text.get(model.settings.lang).to_string()).unwrap_or_default();
    model.story.writing = Some(NoteDraft { at, text, old });
}

/// Saves the draft as a note and shows it, even if a violation is at the same moment. An empty
/// draft removes the note that it was editing.
fn finish(model: &mut Model) -> Edited {
    let NoteDraft { mut at, text, old } =
        model.story.writing.take().ok_or(NotApplied::Unchanged)?;

    let mut notes = true_notes(model);
    let is_old = |note: &StoryNote| Some(note) == old.as_ref();
    let before = notes.iter().position(is_old);
    notes.retain(|note| !is_old(note));

    let text = text.trim();
    let mut place = None;
    if !text.is_empty() {
        let (known, author) = reworded(old.as_ref(), text, model.settings.lang);
        // A new or moved note goes after all notes of the same event; an edited one keeps its
        // place.
        let stays = old.as_ref().is_some_and(|old| old.at == at);
        let last = match before {
            Some(index) if stays => index,
            _ => notes_until(model, &notes, at),
        };
        let last = last.min(notes.len());
        at = at.max(last.checked_sub(1).map_or(Time::ZERO, |last| notes[last].at));
        let before = if stays { old.and_then(|old| old.before) } else { None };
        notes.insert(last, StoryNote { before, ..StoryNote::new(at, known, author) });
        place = Some(last);
    }

    let is_narrated = model.run().is_some_and(|run| {
        let story = &run.edited().story;
        story.directs() && !is_annotated(story)
    });
    let cmds = if model.telling.is_changed() || !is_narrated {
        annotate(model, notes)?
    } else {
        write(model, |story| story.notes = notes)?
    };
    model.story.restart = place.map(Restart::AtNote);
    Ok(cmds)
}

/// Returns the number of `notes` that belong to events at or before the time `at`.
fn notes_until(model: &Model, notes: &[StoryNote], at: Time) -> usize {
    let Some(run) = model.run() else { return notes.len() };
    let applied = |at: Time| run.player.borrow().events_until(at);
    let here = applied(at);
    let is_read_later = |note: &StoryNote| {
        note.at > at && model.telling.notes().iter().any(|told| told.moment.time == note.at)
    };
    notes.iter().take_while(|note| applied(note.at) <= here && !is_read_later(note)).count()
}

/// Applies `change` to the story, and keeps the notes tied to the run that they were written for.
fn write(model: &mut Model, change: impl FnOnce(&mut Story)) -> Edited {
    let original = model.run().and_then(|run| narrator::original(model, run.edited()));
    let edited = edit_story(model, change);
    let Some(present) = model.run().and_then(|run| run.whole.clone()) else { return edited };
    if edited != Err(NotApplied::Refused) {
        let story = present.story.clone();
        let written_for = original.map(|run| Scenario { story, ..run.to_scenario() });
        model.story.opened =
            written_for.and_then(|run| catalog::validate(run).ok()).or(Some(present));
    }
    edited
}

/// Applies `change` to the story without keeping an earlier run, because the run stays the same.
fn edit_story(model: &mut Model, change: impl FnOnce(&mut Story)) -> Edited {
    let edit = Edit::plain(|scenario| {
        change(&mut scenario.story);
        scenario.story.origin = origin_of(&scenario.story);
    });
    apply_edit(model, Edit { is_same_run: true, ..edit })
}

/// Makes `notes` those of the present run, to be told among its generated ones.
fn annotate(model: &mut Model, notes: Vec<StoryNote>) -> Edited {
    let lang = model.settings.lang;
    let entry = model.run().and_then(|run| run.edited().base).and_then(catalog::entry);
    let edited = edit_story(model, |story| {
        story.notes = notes;
        // The summary of the gallery tells of another run.
        if entry.is_some_and(|entry| (entry.make)().story.summary == story.summary) {
            story.clear_summary();
        }
        story.try_this = LocalizedText::default();
        let in_one_language = |text: &LocalizedText| LocalizedText::same(text.get(lang));
        story.title = in_one_language(&story.title);
        story.set_summary(in_one_language(&story.summary), Author::Annotator);
        for note in &mut story.notes {
            let (before, prediction) = (note.before, note.prediction.take());
            *note = StoryNote {
                before,
                prediction,
                ..StoryNote::new(note.at, in_one_language(&note.text), Author::Annotator)
            };
        }
    });
    if edited != Err(NotApplied::Refused) {
        model.story.opened = model.run().and_then(|run| run.whole.clone());
    }
    edited
}

/// Returns the story's notes whose events still happen.
fn true_notes(model: &Model) -> Vec<StoryNote> {
    let Some(run) = model.run() else { return Vec::new() };
    let story = &run.edited().story;
    let mut notes = valid_part(model, story).notes;
    if model.telling.is_told() && model.telling.is_changed() {
        // This run may not show the answers of the predictions.
        notes.iter_mut().for_each(|note| note.prediction = None);
        // An author's time is a little after its event, where this run may have others.
        let told = model.telling.notes().iter().filter(|note| note.has_author());
        for (note, told) in notes.iter_mut().zip(told) {
            if note.before.is_none() {
                note.at = told.moment.time;
            }
        }
        notes.retain(|note| is_written(note.author, story));
    }
    notes
}

/// Returns a story with those of its leading notes that still apply, because their events happen in
/// the current run. A question that is the last of them loses its choices.
pub fn valid_part(model: &Model, story: &Story) -> Story {
    let mut story = story.clone();
    if !model.telling.is_told() || !model.telling.is_changed() {
        return story;
    }

    let told = model.telling.notes().iter().filter(|note| note.has_author());
    let valid = told.zip(&story.notes).take_while(|(told, note)| told.text == note.text).count();
    story.notes.truncate(valid);
    match story.notes.last_mut() {
        Some(last) => last.prediction = None,
        None => story.hidden_signs.clear(),
    }
    story
}

/// The text and the author of a note that now says `text` in one language. If that is new, the
/// other language no longer says the same, and is dropped.
fn reworded(old: Option<&StoryNote>, text: &str, lang: Lang) -> (LocalizedText, Author) {
    match (old, lang) {
        (Some(old), _) if old.text.get(lang) == text => (old.text.clone(), old.author),
        (_, Lang::En) => (LocalizedText::new(text, ""), Author::Storyteller),
        (_, Lang::Zh) => (LocalizedText::new("", text), Author::Storyteller),
    }
}

/// Returns the user's own story without the notes whose events no longer happen, which readers of a
/// link or a file would take for true. `None` means that the story needs no change.
pub fn true_story(model: &Model, run: &Run) -> Option<Story> {
    let story = &run.edited().story;
    let is_narrated = model.telling.is_told() && model.telling.is_changed();
    let own = model.story.opened.as_ref().is_some_and(|opened| has_story_of(run.edited(), opened));
    if !is_narrated || !own || has_story_of_gallery(run.edited()) {
        return None;
    }
    Some(valid_part(model, story))
}
