//! The notes of a run, and the moment that tells most of it.

pub mod availability;
mod causes;
pub mod consequence;
pub mod cues;
pub mod explanation;
pub mod figure_notes;
mod key_step;
pub mod last_fault;
mod reruns;
pub mod subject;
pub mod telling;

use splitbrain_base::lang::Lang;
use splitbrain_presentation::player::{Moment, Player};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::time::Time;

use crate::Narration;
use crate::story::last_fault::{time_with_fault, written_times};

/// The time at which a picture tells most of the run: its violation, or else the first consequence
/// of a fault, the author's last note, or the last flight of a message. A built-in protocol's story
/// stops one note short of its violation. A fault that was added to a story comes before the
/// story's own faults, and before a violation that it follows. A user's own notes come first: the
/// last one at which a fault is in force, or else the last of all.
pub fn telling_time(
    narration: &Narration,
    player: &dyn Player,
    scenario: Option<&Scenario>,
) -> Option<Time> {
    if let Some(time) = scenario.and_then(|scenario| cues::key_time(narration, scenario)) {
        return Some(time);
    }
    if let Some(last) = written_times(narration).next_back() {
        return Some(time_with_fault(narration, player).unwrap_or(last));
    }

    let authored = narration.notes.iter().rfind(|note| note.has_author());
    // By the time of a generated ending, nothing happens any more.
    let ending = narration.notes.last().filter(|note| !note.has_author());
    let notes = &narration.notes[..narration.notes.len() - usize::from(ending.is_some())];
    let times = || notes.iter().map(|note| note.moment.time);
    let events = player.fault_outcomes().into_iter().filter_map(|outcome| outcome.event);
    let faults = events.filter_map(|event| Some((event, player.outline(event)?.time)));
    // What is broken from the start is the setting.
    let faults: Vec<(u32, Time)> = faults.filter(|(_, time)| *time > Time::ZERO).collect();
    let added = narration.difference.and_then(|first| faults.iter().find(|it| it.0 >= first));
    let violated = narration.violation.as_ref().map(|violation| violation.moment.time);
    let violation = match player.script() {
        Some(_) => violated.or_else(|| Some(player.violations(Lang::En).first()?.at)),
        None if authored.is_some() => times().rfind(|time| Some(*time) < violated),
        None => violated,
    };
    let violation = violation.filter(|time| added.is_none_or(|(_, added)| time >= added));
    let consequence = added.or(faults.first()).and_then(|(_, fault)| {
        // The first note from then on tells the fault itself.
        let told = times().find(|time| time >= fault)?;
        times().find(|time| *time > told && faults.iter().all(|(_, other)| other != time))
    });
    let flight = ending.and_then(|note| last_flight(player, note.moment));
    let choices = [violation, consequence, flight, times().next_back()];
    choices.into_iter().flatten().find(|time| *time > Time::ZERO)
}

/// The time up to which an image shows a run. What follows the ending of a run with faults is only
/// their aftermath.
pub fn resting_time(scenario: &Scenario, narration: &Narration, has_ending_note: bool) -> Time {
    match narration.notes.last() {
        Some(ending) if has_ending_note && !scenario.faults.is_empty() => ending.moment.time,
        _ => scenario.until,
    }
}

/// The time at which the last message to arrive before `end` is halfway.
fn last_flight(player: &dyn Player, end: Moment) -> Option<Time> {
    (0..end.applied).rev().find_map(|event| {
        let sent = player.message(player.event_messages(event).0?)?.sent_at;
        Some(sent + player.outline(event)?.time.since(sent) / 2)
    })
}

/// The moment of [`telling_time`]; without notes, that of the middle event.
pub fn telling_moment(
    narration: &Narration,
    player: &dyn Player,
    scenario: Option<&Scenario>,
) -> Moment {
    let middle = || Some(player.outline(player.event_count() / 2)?.time);
    let time = telling_time(narration, player, scenario).or_else(middle).unwrap_or_default();
    figure_notes::last_moment_at(narration, player, time)
}
