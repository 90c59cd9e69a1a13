//! Where a question stands, so that its picture does not show its answer.

use splitbrain_presentation::notes::Note;
use splitbrain_presentation::player::{EventCategory, Moment, Player};

/// Moves each question that shares its moment with its answer before the events of that instant.
pub(super) fn put_before_answers(notes: &mut [Note], player: &dyn Player) {
    for answer in 1..notes.len() {
        let question = answer - 1;
        if !notes[question].is_question() || notes[question].moment != notes[answer].moment {
            continue;
        }
        let previous = notes[..question].last().map_or_default(|note| note.moment);
        notes[question].moment = before_reactions(player, notes[question].moment).max(previous);
    }
}

/// The moment before the nodes react in the instant that ends `at`. A fault of that instant is the
/// question's premise, and so has happened.
pub fn before_reactions(player: &dyn Player, at: Moment) -> Moment {
    let mut applied = at.applied;
    while let Some(event) = applied.checked_sub(1).and_then(|last| player.outline(last))
        && event.time == at.time
        && is_reaction(event.kind)
    {
        applied -= 1;
    }
    Moment { applied, time: at.time }
}

fn is_reaction(event: EventCategory) -> bool {
    use EventCategory::{Choice, Deliver, Lost, Request, Synced, Timer};
    matches!(event, Deliver | Lost | Timer | Request | Synced | Choice)
}
