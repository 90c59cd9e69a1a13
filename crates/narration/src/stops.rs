//! When playback shows a note, and where it stops for a violation.

use splitbrain_presentation::notes::Note;
use splitbrain_presentation::player::Moment;

use crate::Narration;

/// Whether the note with this index is shown while its scene plays. A question, its answer, a note
/// on a violation and a generated note wait for their moment.
pub fn leads_scene(narration: &Narration, index: usize) -> bool {
    let Some(note) = narration.notes.get(index) else { return false };
    let previous = narration.notes[..index].iter().rfind(|other| other.has_author());
    let is_answer = previous.is_some_and(|previous| previous.is_question());
    let violated = violation_stop(narration).map(|stop| stop.time);
    note.has_author() && !note.is_question() && !is_answer && violated != Some(note.moment.time)
}

/// The author's note that tells of a story's violation: the first one from there on. `None` if the
/// run is not the one that the author has told.
pub fn note_on_violation(narration: &Narration) -> Option<&Note> {
    let violation = narration.violation.as_ref()?;
    if narration.difference.is_some() || narration.notes.iter().any(|note| !note.has_author()) {
        return None;
    }
    narration.notes.iter().find(|note| note.moment >= violation.moment && !note.is_question())
}

/// The moment at which playback stops for the violation. An intended one waits for its note.
pub fn violation_stop(narration: &Narration) -> Option<Moment> {
    let violation = narration.violation.as_ref()?;
    Some(note_on_violation(narration).map_or(violation.moment, |note| note.moment))
}
