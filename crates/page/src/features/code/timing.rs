//! How a test's time is played and drawn. Its messages may take a fraction of a millisecond while
//! its requests are seconds apart, so both pass quickly over the stretches without events.

use splitbrain_maelstrom::Trace;
use splitbrain_presentation::narration::schedule::{Skip, TimeScale};
use splitbrain_sim::time::Time;

use crate::state::playback::{Playback, SPEEDS};

/// The real time that a typical message is in flight, at normal speed.
const FLIGHT_MS: f64 = 500.0;
/// The most real time between two events, at normal speed.
const GAP_MS_MAX: f64 = 400.0;
/// The mean time that a message takes besides `--latency`.
const PIPE_US: u64 = 200;
/// The diagram shortens a stretch without events if it is longer than so many typical flights.
const FLIGHTS_PER_SKIP: u64 = 4;
const FLIGHTS_PER_VIEW: u64 = 30;
/// Placing an event takes a step for each skip before it, so only the longest are made.
const SKIPS_MAX: usize = 2_000;

fn flight_us(trace: &Trace) -> u64 {
    PIPE_US + trace.options.latency_ms * 1_000
}

/// The length of the diagram's first view, in which single messages can be told apart.
pub fn view_us(trace: &Trace) -> u64 {
    FLIGHTS_PER_VIEW * flight_us(trace)
}

/// The scale on which the diagram draws idle stretches short.
pub fn scale(trace: &Trace) -> TimeScale {
    let flight_us = flight_us(trace);
    let gaps = trace.events.windows(2).map(|pair| (pair[0].time_us, pair[1].time_us));
    let mut gaps: Vec<_> =
        gaps.filter(|(from, to)| to - from > FLIGHTS_PER_SKIP * flight_us).collect();
    if gaps.len() > SKIPS_MAX {
        gaps.sort_unstable_by_key(|(from, to)| (u64::MAX - (to - from), *from));
        gaps.truncate(SKIPS_MAX);
        gaps.sort_unstable();
    }
    let skip = |(from, to)| Skip { from: Time(from + flight_us), to: Time(to - flight_us) };
    TimeScale { skips: gaps.into_iter().map(skip).collect(), gap_us: flight_us / 2 }
}

/// Takes the time since the last frame, and leaves the distance to go in `carry_us`. The page's
/// playback then moves the playhead by that distance alone.
pub fn set_pace(playback: &mut Playback, trace: &Trace, playhead: Time, now_ms: f64) {
    let (events, now_us) = (&trace.events, playhead.us());
    let next = events.partition_point(|event| event.time_us <= now_us);
    let last_us = next.checked_sub(1).map_or(0, |last| events[last].time_us);
    let next_us = events.get(next).map_or(now_us, |event| event.time_us);

    let passed_ms = playback.begin_frame(now_ms) * SPEEDS[playback.speed];
    let steady_us = playback.carry_us + passed_ms * flight_us(trace) as f64 / FLIGHT_MS;
    let skipping_us = playback.carry_us + passed_ms * (next_us - last_us) as f64 / GAP_MS_MAX;
    playback.carry_us = steady_us.max(skipping_us.min((next_us - now_us) as f64));
}
