//! The pace of playing a test. Its messages may take a fraction of a millisecond while its requests
//! are seconds apart, so no single pace shows both.

use crate::code::state::State;
use crate::model::Model;
use crate::playback::SPEEDS;

/// The real time that a typical message is in flight, at normal speed.
const FLIGHT_MS: f64 = 500.0;
/// The most real time between two events, at normal speed.
const GAP_MS_MAX: f64 = 400.0;
/// The mean time that a message takes besides `--latency`.
const PIPE_US: u64 = 200;
/// The longest time between two frames that the playhead makes up for.
const FRAME_MS_MAX: f64 = 100.0;

/// Takes the time since the last frame, and leaves the distance to go in `carry_us`. The page's
/// playback then moves the playhead by that distance alone.
pub fn set_pace(model: &mut Model, now_ms: f64) {
    let shown = State::of(model).and_then(|state| state.shown.clone());
    let (Some(shown), Some(run)) = (shown, model.run()) else { return };
    let (events, now_us) = (&shown.trace.events, run.playhead.time.us());
    let next = events.partition_point(|event| event.time_us <= now_us);
    let last_us = next.checked_sub(1).map_or(0, |last| events[last].time_us);
    let next_us = events.get(next).map_or(now_us, |event| event.time_us);
    let flight_us = PIPE_US + shown.trace.options.latency_ms * 1_000;

    let playback = &mut model.playback;
    let last_ms = playback.frame_ms.replace(now_ms).unwrap_or(now_ms);
    let passed_ms = (now_ms - last_ms).clamp(0.0, FRAME_MS_MAX) * SPEEDS[playback.speed];
    let steady_us = playback.carry_us + passed_ms * flight_us as f64 / FLIGHT_MS;
    let skipping_us = playback.carry_us + passed_ms * (next_us - last_us) as f64 / GAP_MS_MAX;
    playback.carry_us = steady_us.max(skipping_us.min((next_us - now_us) as f64));
}
