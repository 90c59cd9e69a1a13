//! Where a written note stands among the steps of its instant.

use splitbrain_presentation::notes::Note;
use splitbrain_presentation::player::{EventCategory, Player};
use splitbrain_scenario::scenario::{NextStep, StoryNote};

/// The number of events before a note.
pub(crate) fn events_before(player: &dyn Player, note: &StoryNote) -> u32 {
    let end = player.events_until(note.at);
    let next = match note.before {
        None => None,
        Some(NextStep::Fault(index)) => {
            let faults = player.fault_outcomes().into_iter().filter(|it| it.at == note.at);
            faults.skip(index).find_map(|it| it.event)
        }
        Some(NextStep::Request(index)) => {
            let is_of_instant =
                |event: &u32| player.outline(*event).is_some_and(|it| it.time == note.at);
            let first = (0..end).rev().take_while(is_of_instant).last().unwrap_or(end);
            let is_request = |event: &u32| {
                player.outline(*event).is_some_and(|it| it.kind == EventCategory::Request)
            };
            (first..end).filter(is_request).nth(index)
        }
    };
    next.unwrap_or(end)
}

/// Whether a written note has a step after it at its own time, so that a time alone doesn't lead to
/// its picture. A question is left out, because a figure shows it together with its answer.
pub(crate) fn is_before_step(player: &dyn Player, note: &Note) -> bool {
    let is_step = || {
        player.outline(note.moment.applied).is_some_and(|next| {
            next.time == note.moment.time && (next.is_fault || next.kind == EventCategory::Request)
        })
    };
    note.has_author() && !note.is_question() && is_step()
}
