//! A figure at rest shows its image: the key moment, or the whole timeline.

use splitbrain_presentation::player::Moment;
use splitbrain_sim::time::Time;

use crate::features::figure::hold::stop_moments;
use crate::features::figure::source::Source;
use crate::state::figure::Rest;
use crate::state::model::{Model, Run};

/// Whether nothing more will be told of the run, so that the figure's image and height are final.
pub fn is_told(model: &Model) -> bool {
    let awaits_explanation = model.telling.is_unexplained && model.needs_explanation();
    model.telling.is_told() && !awaits_explanation || model.notices.failed_download.is_some()
}

/// Moves the playhead to the image once that is known, and notices when the reader moves it on.
pub fn follow(model: &mut Model) {
    let Some(at) = model.run().map(|run| run.playhead) else { return };
    let is_touched = match model.figure.rest {
        Rest::Left => return,
        Rest::Awaited => at.time > Time::ZERO || !model.edits.undo.is_empty(),
        Rest::Shown(generation, moment) => (model.generation, at) != (generation, moment),
    };
    if is_touched || model.playback.is_playing() || model.is_endless() {
        model.figure.rest = Rest::Left;
    } else if model.figure.rest == Rest::Awaited && is_told(model) {
        let image = Source::new(model).playing(|playing| playing.image_moment());
        model.move_playhead(image);
        let shown = model.run().map_or(image, |run| run.playhead);
        model.figure.rest = Rest::Shown(model.generation, shown);
    }
}

/// Ends the rest, with the playhead at the start.
pub fn leave(model: &mut Model) {
    if model.figure.is_at_rest() {
        let start = stop_moments(model, Time::ZERO).first().copied();
        model.move_playhead(start.unwrap_or_default());
    }
    model.figure.rest = Rest::Left;
    model.figure.is_touched = true;
}

/// The playhead of a run, as the embedding page is told of it.
pub fn playhead(model: &Model, run: &Run) -> Moment {
    if model.figure.is_at_rest() { run.moment(Time::ZERO) } else { run.playhead }
}
