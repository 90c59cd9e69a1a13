//! Tells a story that annotates its run from one that narrates all of it.
//!
//! A user's story stores only its written notes. The others are generated.

use crate::scenario::{Author, Story};

/// Whether the story's notes, if it has any, stand among generated ones and don't replace them. A
/// generated note would give a prediction's answer away.
pub fn is_annotated(story: &Story) -> bool {
    story.try_this.is_empty()
        && (story.summary.is_empty() || story.summary_author == Author::Annotator)
        && story.notes.iter().all(|note| note.author == Author::Annotator)
        && !story.has_predictions()
}

/// Whether somebody wrote a note of the story that has this author. Version 0.4 stored the
/// generated notes around those of a text.
pub fn is_written(author: Author, story: &Story) -> bool {
    author != Author::BuiltIn || story.notes.iter().all(|note| note.author != Author::Annotator)
}
