//! Tells a story that annotates its run from one that narrates all of it.
//!
//! What a user writes in a scenario's text or in the page is the same for both languages, unlike
//! the gallery's notes and generated ones.
//!
//! A user's story stores only its written notes. The others are generated.

use splitbrain_base::lang::LocalizedText;

use crate::scenario::Story;

/// Whether a text is the same in both languages.
pub fn is_annotation(text: &LocalizedText) -> bool {
    text.en == text.zh
}

/// Whether the story's notes, if it has any, stand among generated ones and don't replace them. A
/// generated note would give a prediction's answer away.
pub fn is_annotated(story: &Story) -> bool {
    is_in_one_language(story) && !story.has_predictions()
}

/// Whether the story's texts are a user's, which are the same for both languages.
fn is_in_one_language(story: &Story) -> bool {
    story.try_this.is_empty()
        && is_annotation(&story.summary)
        && story.notes.iter().all(|note| is_annotation(&note.text))
}

/// Whether somebody wrote this note of the story. Version 0.4 stored the generated notes, in two
/// languages, around those of a text.
pub fn is_written(note: &LocalizedText, story: &Story) -> bool {
    let is_translated = !note.en.is_empty() && !note.zh.is_empty() && !is_annotation(note);
    !is_translated || !story.notes.iter().any(|other| is_annotation(&other.text))
}
