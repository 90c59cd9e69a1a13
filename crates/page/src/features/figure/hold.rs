//! How long a figure that plays by itself waits at a note.

use splitbrain_narration::story::figure_notes::{self, Reading, reading_at};
use splitbrain_presentation::notes::reading;
use splitbrain_presentation::player::Moment;
use splitbrain_render::animation::START_SECONDS;
use splitbrain_sim::time::Time;

use crate::state::figure::Hold;
use crate::state::model::Model;
use crate::state::options::Layer;

/// Whether the page is a figure that goes on by itself, and does not wait for the reader.
pub fn is_paced(model: &Model) -> bool {
    model.layer() != Layer::Full && !model.options.pauses_at_notes
}

/// Whether the page is a figure that waits at a note.
pub fn waits(model: &Model) -> bool {
    is_paced(model) && model.run().is_some_and(|run| hold_ms(model, run.playhead.time) > 0.0)
}

/// How long the playhead still waits at a time.
pub(super) fn hold_ms(model: &Model, now: Time) -> f64 {
    let Hold { place, left_ms } = model.figure.hold;
    if place == Some((model.generation, now)) {
        return left_ms;
    }
    // A picture alone has no notes.
    if model.layer() != Layer::Player {
        return 0.0;
    }

    let Some(run) = model.run() else { return 0.0 };
    let (narration, pace) = (&model.telling.told.narration, &model.playback.pace);
    let stops = &model.telling.cues.figure_stops;
    let needed = if stops.contains(&now) {
        let note = figure_notes::note_at(
            narration,
            stop_moments(model, now)
                .into_iter()
                .find(|it| *it >= run.playhead)
                .unwrap_or(run.moment(now)),
            model.settings.lang,
            &**run.player.borrow(),
        );
        reading::seconds(&note, &run.cluster)
    } else if now == Time::ZERO {
        START_SECONDS
    } else {
        return 0.0;
    };

    let next = next_stop_in_instant(model).map(|_| now).or(next_stop(model, now));
    let next = next.or(model.options.looped.then(|| run.until()));
    let Some(way_end) = next else { return 0.0 };
    let before = stops.iter().copied().rfind(|stop| *stop < now).unwrap_or_default();
    let way_here = (pace.ms_at(now) - pace.ms_at(before)) / 1_000.0;
    let Reading { seconds, is_at_stop } = reading_at(narration, now, next, needed, Some(way_here));
    let way_on_ms = if is_at_stop { 0.0 } else { pace.ms_at(way_end) - pace.ms_at(now) };
    1_000.0 * seconds - way_on_ms
}

pub(super) fn next_stop(model: &Model, now: Time) -> Option<Time> {
    model.telling.cues.figure_stops.iter().copied().find(|time| *time > now)
}

/// The moments at which the figure waits at a time.
pub(super) fn stop_moments(model: &Model, time: Time) -> Vec<Moment> {
    let Some(run) = model.run() else { return Vec::new() };
    figure_notes::moments_at(&model.telling.told.narration, &**run.player.borrow(), time)
}

/// The stop after the playhead, if that is at a note with further steps and notes in its instant.
pub(super) fn next_stop_in_instant(model: &Model) -> Option<Moment> {
    let now = model.run()?.playhead;
    if !model.telling.cues.figure_stops.contains(&now.time) {
        return None;
    }
    stop_moments(model, now.time).into_iter().skip_while(|stop| *stop < now).nth(1)
}
