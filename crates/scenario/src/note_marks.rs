//! How links and files store a story: as plain notes. Choices follow their question, and marks in
//! brackets stand for the rest. Older versions show these notes as they are.
//!
//! Only the codecs know the marks. All other code reads the fields of `Story` and `StoryNote`.

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_sim::time::Time;

use crate::hidden::Sign;
use crate::prediction::{CHOICES_MAX, Choice, Prediction, is_question};
use crate::scenario::{Author, NextStep, Origin, Story, StoryNote};
use crate::set_phrases::{COUNTEREXAMPLE, FOUND};

/// It follows the last choice. Brackets without it are prose, as they are in older links.
const UNTIL: &str = "[until] ";
/// It counts only in a story's first note.
const HIDE: &str = "[hide] ";
/// One of them follows a note that stands before a step of its instant, with that step's index.
const BEFORE_FAULT: &str = "[before fault] ";
const BEFORE_REQUEST: &str = "[before request] ";

/// The notes that stand for a story's notes, choices and hidden signs.
pub(crate) fn stored_notes(story: &Story) -> Vec<StoryNote> {
    let mark = |at, mark: &str, words: &str| {
        StoryNote::new(at, LocalizedText::same([mark, words].concat()), Author::Annotator)
    };
    let signs = Vec::from_iter(story.hidden_signs.iter().map(|sign| sign.name())).join(" ");
    let mut stored = Vec::new();
    if !signs.is_empty() {
        stored.push(mark(Time::ZERO, HIDE, signs.as_str()));
    }

    for note in &story.notes {
        stored.extend(note.spelled_out());
        stored.extend(note.prediction.iter().map(|it| mark(note.at, UNTIL, &it.shows)));
        stored.extend(note.before.map(|step| match step {
            NextStep::Fault(index) => mark(note.at, BEFORE_FAULT, &index.to_string()),
            NextStep::Request(index) => mark(note.at, BEFORE_REQUEST, &index.to_string()),
        }));
    }
    stored
}

/// Completes a story that has its title and summary with the notes that are stored for it.
pub(crate) fn restore(story: &mut Story, stored: Vec<StoryNote>) {
    let first = stored.iter().min_by_key(|note| note.at);
    story.hidden_signs = first.and_then(|note| signs_in(&note.text)).unwrap_or_default();
    story.origin = origin_of(story);

    story.notes.clear();
    for note in stored {
        if let Some(shows) = note.text.en.strip_prefix(UNTIL) {
            attach_choices(&mut story.notes, shows);
        } else if let Some((step, last)) = next_step_in(&note.text).zip(story.notes.last_mut()) {
            last.before = Some(step);
        } else if !is_reserved(&note.text) {
            story.notes.push(note);
        }
    }
}

/// Whether links and files have no room for a note with this text, which they take for a mark.
pub fn is_reserved(text: &LocalizedText) -> bool {
    text.en.starts_with(UNTIL) || signs_in(text).is_some() || next_step_in(text).is_some()
}

fn next_step_in(text: &LocalizedText) -> Option<NextStep> {
    let index = |mark| text.en.strip_prefix(mark)?.parse::<u32>().ok().map(|it| it as usize);
    index(BEFORE_FAULT).map(NextStep::Fault).or(index(BEFORE_REQUEST).map(NextStep::Request))
}

fn signs_in(text: &LocalizedText) -> Option<Vec<Sign>> {
    let names = text.en.strip_prefix(HIDE)?.split_whitespace();
    names.map(Sign::named).collect::<Option<Vec<_>>>().filter(|signs| !signs.is_empty())
}

/// The author that a link or a file gives a text. They have no field for it: an annotator's text is
/// stored for both languages alike, a storyteller's for one, and ours is translated.
pub fn author_of(stored: &LocalizedText) -> Author {
    if stored.en == stored.zh {
        Author::Annotator
    } else if stored.en.is_empty() || stored.zh.is_empty() {
        Author::Storyteller
    } else {
        Author::BuiltIn
    }
}

/// The origin that a link or a file gives a story with this title and summary.
pub fn origin_of(story: &Story) -> Origin {
    match story.title.en.strip_prefix(COUNTEREXAMPLE.en) {
        Some(property) => Origin::Counterexample { property: property.to_string() },
        None if story.summary.en == FOUND.en => Origin::Example,
        None => Origin::Written,
    }
}

/// Makes the last of `notes` the choices of the question before them, if they are such.
pub fn attach_choices(notes: &mut Vec<StoryNote>, shows: &str) {
    let mut choices = Vec::new();
    for note in notes.iter().rev() {
        let Some(choice) = Choice::read(&note.text) else { break };
        choices.insert(0, choice);
    }

    let Some(question) = notes.len().checked_sub(choices.len() + 1) else { return };
    let right_count = choices.iter().filter(|choice| choice.is_right).count();
    let is_whole = right_count == 1 && (2..=CHOICES_MAX).contains(&choices.len());
    if is_whole && is_question(notes[question].text.get(Lang::En)) {
        notes.truncate(question + 1);
        notes[question].prediction = Some(Prediction { choices, shows: shows.to_string() });
    }
}
