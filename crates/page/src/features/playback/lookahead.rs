//! Where play will be in the next moments, and for how long the page need not be drawn again.

use std::rc::Rc;

use splitbrain_draw::glide::{Animate, Glide, KEYFRAME_MS, Keyframe};
use splitbrain_draw::svg::has_many_nodes;
use splitbrain_presentation::events::lanes::Clients;
use splitbrain_presentation::player::Moment;
use splitbrain_sim::time::Time;

use crate::features::{figure, playback, story};
use crate::state::model::{Model, Run};
use crate::state::playback::{FRAME_MS_MAX, SPEEDS};

/// The shortest and the longest time between two drawings. Events that come sooner are drawn
/// together, and clocks and timers move on at least this often.
const REST_MS_MIN: u32 = 48;
const REST_MS_MAX: u32 = 128;
/// The precision to which the next event is awaited.
const REST_STEP_MS: usize = 8;
/// The most messages in flight that glide. Each takes several layers of the compositor.
const MESSAGES_MAX: usize = 32;

pub struct Lookahead {
    /// One for each side; none while the playhead stands still, as when a note is read.
    pub glides: Vec<Rc<Glide>>,
    /// The real time at which the page is to be drawn again.
    pub wake_ms: f64,
}

/// `None` if the run does not play, or has to be drawn in every frame.
pub fn lookahead(model: &Model, animate: Animate) -> Option<Lookahead> {
    let start_ms = model.playback.frame_ms?;
    if !model.playback.is_playing() || !can_glide(model) {
        return None;
    }
    let now = model.run()?.playhead.time;
    let mut times: Vec<Time> = Vec::new();
    for keyframe in 1..=(FRAME_MS_MAX / KEYFRAME_MS) as u32 {
        let time = time_after(model, now, f64::from(keyframe) * KEYFRAME_MS);
        // Where a loop starts again, the marks wait.
        times.push(time.max(*times.last().unwrap_or(&now)));
    }
    let mut glides = Vec::new();
    if times.last() != Some(&now) {
        for run in &model.runs {
            glides.push(Rc::new(Glide::new(start_ms, keyframes(run, &times)?, animate)));
        }
    }
    let next_event = model.runs.iter().filter_map(next_event).min();
    let is_due = |ms: &u32| next_event.is_some_and(|at| time_after(model, now, (*ms).into()) >= at);
    let rest_ms = (REST_MS_MIN..REST_MS_MAX).step_by(REST_STEP_MS).find(is_due);
    Some(Lookahead { glides, wake_ms: start_ms + f64::from(rest_ms.unwrap_or(REST_MS_MAX)) })
}

/// Above the normal speed, a flight is too short to draw its events late. Large clusters and the
/// rows of a comparison have no gliding marks.
fn can_glide(model: &Model) -> bool {
    let has_marks = |run: &Run| {
        let is_row = model.runs.len() > 1 && run.player.borrow().clients().kind() == Clients::Nodes;
        !is_row && !has_many_nodes(&run.cluster)
    };
    !model.reduced_motion()
        && SPEEDS[model.playback.speed] <= 1.0
        && model.runs.iter().all(has_marks)
}

fn time_after(model: &Model, now: Time, passed_ms: f64) -> Time {
    if model.story.waits_at_notes && story::update::is_paced(model) {
        story::update::time_after(model, passed_ms).unwrap_or(now)
    } else if figure::hold::is_paced(model) {
        figure::update::time_after(model, now, passed_ms)
    } else {
        playback::update::time_after(model, now, passed_ms)
    }
}

/// A side's keyframes at these times; `None` if it has too many marks.
fn keyframes(run: &Run, times: &[Time]) -> Option<Vec<Keyframe>> {
    let player = run.player.borrow();
    let keyframe = |time: &Time| {
        let flying = player.picture(Moment { time: *time, ..run.playhead }).flying;
        let fractions = flying.iter().map(|flying| (flying.message, flying.fraction)).collect();
        (flying.len() <= MESSAGES_MAX).then_some(Keyframe { time: *time, fractions })
    };
    times.iter().map(keyframe).collect()
}

fn next_event(run: &Run) -> Option<Time> {
    Some(run.player.borrow().outline(run.playhead.applied)?.time)
}
