//! How far an image or an animation has to go, so that it has every step and its outcome.

use splitbrain_narration::answer::Answer;
use splitbrain_narration::story::subject::has_story_of_gallery;
use splitbrain_sim::sort::sort_by_number;
use splitbrain_sim::time::Time;

use crate::player::Side;

/// An outcome comes within this part of the time after which a run counts as stuck: two timeouts.
const PATIENCE_PARTS: u64 = 5;

/// The times of a run's steps and of their outcomes, in order. A trace has none, and neither has a
/// story of the gallery, whose last note is its end.
pub(crate) fn times_to_show(side: &Side, answer: Option<&Answer>) -> Vec<Time> {
    let Some(scenario) = side.scenario else { return Vec::new() };
    if answer.is_none() && scenario.story.has_notes() && has_story_of_gallery(scenario) {
        return Vec::new();
    }

    // A comparison has no rows, and a run need not be told to know its last progress.
    let mut times = answer.map_or_default(Answer::times_of_rows);
    if let Some(activity) = side.player.simulation().activity() {
        // What a run that is stuck does long after its last progress is no outcome.
        let latest = activity.last_progress + activity.patience_us() / PATIENCE_PARTS;
        times.retain(|time| *time <= latest);
        times.push(activity.last_progress.min(scenario.until));
    }
    sort_by_number(&mut times, |time| time.us().into());
    times.dedup();
    times
}
