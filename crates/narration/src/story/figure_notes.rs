//! The notes of a figure or an image, which has one voice: its author's, or else the narration's.

use splitbrain_base::lang::Lang;
use splitbrain_presentation::notes::Note;
use splitbrain_presentation::player::{Moment, Player, moment_at};
use splitbrain_presentation::text::writer_names::{named_note, with_names};
use splitbrain_sim::time::Time;

use crate::note_order::is_before_step;
use crate::stops::{leads_scene, note_on_violation, violation_stop};
use crate::{Narration, ViolationStory};

/// The most notes of one instant that a figure shows together.
const TOGETHER_MAX: usize = 3;
/// The shortest stop at a note that could be read while its scene played.
pub const STOP_SECONDS_MIN: f64 = 4.0;

/// The notes that a figure shows, with their indices: the written ones, unless there are none or
/// the run is no longer the author's.
fn shown(narration: &Narration) -> Vec<(usize, &Note)> {
    let mut notes = Vec::from_iter(narration.notes.iter().enumerate());
    if narration.difference.is_none() && notes.iter().any(|(_, note)| note.has_author()) {
        notes.retain(|(_, note)| note.has_author());
    }
    notes
}

/// The times of the notes that a figure shows.
pub fn times(narration: &Narration) -> Vec<Time> {
    shown(narration).iter().map(|(_, note)| note.moment.time).collect()
}

/// The times at which a figure waits for its reader, in order: at its notes and its violation.
pub fn stops(narration: &Narration) -> Vec<Time> {
    let mut stops = times(narration);
    if let Some(Moment { time, .. }) = violation_stop(narration) {
        stops.insert(stops.partition_point(|stop| *stop < time), time);
    }
    stops.dedup();
    stops
}

/// The moments at which a figure waits at a time, in order. That is the end of the instant, unless
/// notes stand between its steps.
pub fn moments_at(narration: &Narration, player: &dyn Player, time: Time) -> Vec<Moment> {
    let end = moment_at(player, time);
    let here = shown(narration).into_iter().filter(|(_, note)| note.moment.time == time);
    let mut moments = Vec::from_iter(
        here.map(|(_, it)| if is_before_step(player, it) { it.moment } else { end }),
    );
    if moments.is_empty() || violation_stop(narration).is_some_and(|stop| stop.time == time) {
        moments.push(end);
    }
    // A question comes with the note after it.
    moments.dedup_by(|later, earlier| {
        *earlier = (*earlier).min(*later);
        later == earlier
    });
    moments
}

/// The moment that an image of the last note at a time shows.
pub fn last_moment_at(narration: &Narration, player: &dyn Player, time: Time) -> Moment {
    moments_at(narration, player, time).pop().unwrap_or_default()
}

/// Whether the latest note of a figure at a time is a written one.
pub fn is_written_at(narration: &Narration, time: Time) -> bool {
    let latest = shown(narration).into_iter().rfind(|(_, note)| note.moment.time <= time);
    latest.is_some_and(|(_, note)| note.has_author())
}

/// Whether the note of a stop is shown on the way there.
fn is_led_to(narration: &Narration, stop: Time) -> bool {
    let first = shown(narration).into_iter().find(|(_, note)| note.moment.time == stop);
    first.is_some_and(|(index, _)| leads_scene(narration, index))
}

/// The time that a reader still needs for a note once the playhead is at its stop.
pub struct Reading {
    pub seconds: f64,
    /// Whether the picture stands still for all of it. Otherwise the way from the stop counts too.
    pub is_at_stop: bool,
}

/// The reading of a note that takes `seconds` in all. A written note is read on the way to it and
/// at its stop, and a generated one at its stop and on the way from it. `way_seconds` is how long
/// the way to `stop` has taken, if there was one.
pub fn reading_at(
    narration: &Narration,
    stop: Time,
    next: Option<Time>,
    seconds: f64,
    way_seconds: Option<f64>,
) -> Reading {
    if is_led_to(narration, stop) {
        let left = way_seconds.map_or(seconds, |way| (seconds - way).max(STOP_SECONDS_MIN));
        return Reading { seconds: left, is_at_stop: true };
    }

    // On the way from the stop, a written note fades, and one that leads its scene replaces any.
    let is_replaced = next.is_some_and(|next| is_led_to(narration, next));
    Reading { seconds, is_at_stop: is_replaced || is_written_at(narration, stop) }
}

/// The moment of the note that is shown on the way to a stop; `None` unless it leads its scene.
pub fn leading_note(narration: &Narration, stop: Time) -> Option<Moment> {
    if !is_led_to(narration, stop) {
        return None;
    }
    let (_, last) = shown(narration).into_iter().rfind(|(_, note)| note.moment.time == stop)?;
    Some(last.moment)
}

/// The index of the latest note that a figure shows at a moment; `None` before the first one, and
/// while a violation stands in its place.
pub fn index_at(narration: &Narration, at: Moment) -> Option<usize> {
    if untold_violation(narration, at).is_some() {
        return None;
    }
    let (index, _) = shown(narration).into_iter().rfind(|(_, note)| note.moment <= at)?;
    Some(index)
}

/// The violation that has happened since the latest note, and outdates it. Unless an author has
/// written one, a violation has no note.
fn untold_violation(narration: &Narration, at: Moment) -> Option<&ViolationStory> {
    let violation = narration.violation.as_ref()?;
    let latest = shown(narration).into_iter().rfind(|(_, note)| note.moment <= at);
    let is_newer = latest.is_none_or(|(_, note)| note.moment.time < violation.moment.time);
    let is_told = note_on_violation(narration).is_some();
    (violation.moment <= at && is_newer && !is_told).then_some(violation)
}

/// What a figure says at a moment: the notes of the latest instant that has any. So a question
/// comes with its answer, which the picture shows.
pub fn note_at(narration: &Narration, at: Moment, lang: Lang, player: &dyn Player) -> String {
    if let Some(violation) = untold_violation(narration, at) {
        return with_names(violation.headline.get(lang), player);
    }

    let mut reached = shown(narration);
    reached.retain(|(_, note)| note.moment <= at);
    let latest = reached.last().map_or_default(|(_, note)| note.moment);
    reached.retain(|(_, note)| {
        note.moment == latest || note.moment.time == latest.time && !is_before_step(player, note)
    });
    let together = &reached[reached.len().saturating_sub(TOGETHER_MAX)..];
    Vec::from_iter(together.iter().map(|(_, note)| named_note(note, lang, player))).join(" ")
}
