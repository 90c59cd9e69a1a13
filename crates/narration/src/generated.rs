//! The notes that somebody wrote, among those that are generated for a run.

use splitbrain_presentation::notes::Note;
use splitbrain_scenario::annotation::is_written;
use splitbrain_scenario::scenario::Story;

use crate::Narration;

/// Adds written notes to the generated ones. Each follows those of its event, which it comments on.
pub(crate) fn merge(mut generated: Vec<Note>, written: Vec<Note>) -> Vec<Note> {
    for note in written {
        generated.insert(generated.partition_point(|other| other.moment <= note.moment), note);
    }
    generated
}

/// The notes of a narration that the story's author wrote. A counterexample has no author.
pub fn written_notes(narration: &Narration, story: &Story) -> Vec<Note> {
    let mut notes = narration.notes.clone();
    notes.retain(|note| !story.is_found() && note.author.is_some_and(|it| is_written(it, story)));
    notes
}
