//! The run on the front page. It loops by moving the playhead over one recording, until a visitor
//! edits it; from then on it is played as a story.

use splitbrain_sim::time::Time;

use crate::features::story::narrator;
use crate::state::model::{Model, Place};
use crate::state::msg::Cmd;
use crate::state::selection::{Selection, Tool};

/// The gallery entry that is shown.
pub const RUN: &str = "backup.redis";
/// The moment that is shown with reduced motion: both sides have a primary, and x=2 is being lost.
pub const SPLIT_BRAIN: Time = Time::from_ms(215);

/// The sizes of the picture in px, each with the least width of a page that has it. They are few
/// and fixed, so that `index.html` can hold the first picture for every window.
pub const PICTURE_SIZES: [(f64, (f64, f64)); 6] = [
    (0.0, (302.0, 296.0)),
    (360.0, (342.0, 296.0)),
    (540.0, (518.0, 330.0)),
    (790.0, (736.0, 330.0)),
    // From here on the headline stands beside the picture.
    (900.0, (518.0, 330.0)),
    (1240.0, (736.0, 330.0)),
];

/// The segments of the loop: the simulated millisecond at which each ends, and its duration in real
/// milliseconds. Idle time is fast-forwarded, and the two key moments almost stand still.
const SEGMENTS: [(u32, u32); 12] = [
    (5, 200),
    (44, 2_600),
    (60, 200),
    (95, 1_100),
    (140, 500),
    (183, 2_400),
    (204, 1_800),
    (215, 1_500),
    (216, 1_900),
    (235, 800),
    (312, 4_800),
    (313, 2_200),
];

/// Turns the run that has just been opened into the front page.
pub fn start(model: &mut Model) {
    model.place = Place::Start;
    model.selection.tool = Tool::Crash;
    // A story would stop at its notes, and dim the nodes that they don't name.
    model.show_run(false);
    model.playback.play();
    follow_motion_setting(model);
}

pub fn picture_size(model: &Model) -> (f64, f64) {
    let fitting = PICTURE_SIZES.iter().rfind(|(least, _)| *least <= model.settings.width);
    fitting.unwrap_or(&PICTURE_SIZES[0]).1
}

pub fn is_looping(model: &Model) -> bool {
    model.place == Place::Start && !model.story.waits_at_notes
}

/// Stops the loop at the split brain if the visitor prefers reduced motion.
pub fn follow_motion_setting(model: &mut Model) {
    if is_looping(model) && model.reduced_motion() {
        model.playback.hold();
        move_to(model, SPLIT_BRAIN);
    }
}

/// Advances the loop's playhead by `passed_ms` of real time.
pub fn advance(model: &mut Model, passed_ms: f64) {
    let Some(now) = model.run().map(|run| run.playhead.time) else { return };
    move_to(model, time_after(now, passed_ms));
}

pub fn time_after(now: Time, passed_ms: f64) -> Time {
    Time(after(now.us() as f64, passed_ms).round() as u64)
}

/// Returns the simulated time in µs that the loop reaches `passed_ms` of real time after `us`. Past
/// the end it wraps to 0.
fn after(mut us: f64, mut passed_ms: f64) -> f64 {
    let mut from_us = 0.0;
    for (until_ms, real_ms) in SEGMENTS {
        let until_us = f64::from(until_ms) * 1_000.0;
        let us_per_ms = (until_us - from_us) / f64::from(real_ms);
        let left_ms = ((until_us - us) / us_per_ms).max(0.0);
        if passed_ms < left_ms {
            return us + passed_ms * us_per_ms;
        }
        us = us.max(until_us);
        passed_ms -= left_ms;
        from_us = until_us;
    }
    0.0
}

fn move_to(model: &mut Model, time: Time) {
    if let Some(moment) = model.run().map(|run| run.moment(time.min(run.simulated))) {
        model.move_playhead(moment);
    }
}

/// Handles an edit made outside a run's own page. A fault in the front page's run ends the loop and
/// plays out in place; any other edit opens the run's page.
pub fn follow_edit(model: &mut Model) -> Vec<Cmd> {
    let is_same_story = matches!(&model.runs[..], [run] if run.edited().base == Some(RUN));
    if model.place != Place::Start || !is_same_story {
        return open(model);
    }
    model.show_run(true);
    model.selection.current = Selection::Nothing;
    Vec::new()
}

/// Opens the current run on its own page, with a history entry so that Back returns.
pub fn open(model: &mut Model) -> Vec<Cmd> {
    model.place = Place::Run;
    model.selection.tool = Tool::Select;
    model.show_run(model.options.waits_at_notes.unwrap_or(model.story.waits_at_notes));
    let mut cmds = vec![Cmd::AddEntry, Cmd::ApplyTheme, Cmd::ShowLink, Cmd::ScrollToTop];
    cmds.extend(narrator::remember_pace(model));
    cmds
}
