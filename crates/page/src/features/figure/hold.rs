//! How long a figure that plays by itself waits at a note.

use splitbrain_narration::story::figure_notes::{self, Reading, reading_at};
use splitbrain_presentation::notes::reading;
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
    let (narration, pace) = (&model.story.narration, &model.playback.pace);
    let stops = &model.story.figure_stops;
    let needed = if stops.contains(&now) {
        let note = figure_notes::note_at(
            narration,
            run.moment(now),
            model.settings.lang,
            &**run.player.borrow(),
        );
        reading::seconds(&note, &run.cluster)
    } else if now == Time::ZERO {
        START_SECONDS
    } else {
        return 0.0;
    };

    let next = next_stop(model, now).or(model.options.looped.then(|| run.until()));
    let Some(way_end) = next else { return 0.0 };
    let before = stops.iter().copied().rfind(|stop| *stop < now).unwrap_or_default();
    let way_here = (pace.ms_at(now) - pace.ms_at(before)) / 1_000.0;
    let Reading { seconds, is_at_stop } = reading_at(narration, now, next, needed, Some(way_here));
    let way_on_ms = if is_at_stop { 0.0 } else { pace.ms_at(way_end) - pace.ms_at(now) };
    1_000.0 * seconds - way_on_ms
}

pub(super) fn next_stop(model: &Model, now: Time) -> Option<Time> {
    model.story.figure_stops.iter().copied().find(|time| *time > now)
}
