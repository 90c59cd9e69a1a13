//! The pace of a story: flights of messages take long enough to be seen, stretches in which nothing
//! happens are skipped, and play stops at each note.

use splitbrain_sim::time::Time;

use crate::notes::traffic::{Traffic, scale_between};
use crate::player::Player;

/// The real time of a typical flight of a message.
const FLIGHT_MS: f64 = 1_200.0;
/// The longest real time between two notes.
const STRETCH_MS_MAX: f64 = 8_000.0;
/// The real time in which a skipped stretch is crossed.
const SKIP_MS: f64 = 400.0;
/// Nothing is skipped in runs with more messages or events than this.
const MARKS_MAX: usize = 20_000;
/// The same limit for a script, whose schedule must be computed within one frame.
const SCRIPT_MARKS_MAX: usize = 5_000;

/// A stretch of time without any activity.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Skip {
    pub from: Time,
    pub to: Time,
}

/// The stretches that a story skips, and the length that each keeps in drawings.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct TimeScale {
    pub skips: Vec<Skip>,
    /// The length in µs that a skipped stretch is drawn with.
    pub gap_us: u64,
}

impl TimeScale {
    /// The position of a time when every skipped stretch is as short as it is drawn.
    pub fn shown(&self, time: Time) -> Time {
        let mut shown = time.us();
        for skip in self.skips.iter().take_while(|skip| skip.from < time) {
            let crossed = time.min(skip.to).since(skip.from);
            let whole = skip.to.since(skip.from);
            // A short stretch may be drawn longer than it is.
            let is_past = crossed == whole && whole > 0;
            let drawn = if is_past { self.gap_us } else { crossed * self.gap_us / whole.max(1) };
            shown = (shown - crossed).saturating_add(drawn);
        }
        Time(shown)
    }

    /// The time at a drawn position; the inverse of [`TimeScale::shown`].
    pub fn time(&self, shown: Time) -> Time {
        let mut time = shown.us();
        for skip in &self.skips {
            let from = skip.from.us();
            let whole = skip.to.since(skip.from);
            if time <= from {
                break;
            }
            let into = time - from;
            time = if into >= self.gap_us {
                time + whole - self.gap_us
            } else {
                from + into * whole / self.gap_us
            };
            if into < self.gap_us {
                break;
            }
        }
        Time(time)
    }
}

/// A stretch of the run, and the real time that playing it takes.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Stretch {
    pub from: Time,
    pub to: Time,
    pub ms: f64,
}

/// How a run is played as a story.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Schedule {
    /// Sorted and without gaps.
    pub stretches: Vec<Stretch>,
    pub scale: TimeScale,
    /// The time at which the story ends, because nothing new happens after it.
    pub end: Time,
    /// Whether the run keeps repeating itself after `end`.
    pub repeats: bool,
    /// The time that a typical message takes.
    pub flight_us: u64,
}

impl Schedule {
    /// The schedule of a run that is simulated to its end. `stops` are the times of its notes;
    /// after `repeated` it only repeats itself.
    pub fn new(player: &dyn Player, stops: &[Time], repeated: Option<Time>) -> Schedule {
        let last_stop = stops.iter().copied().max().unwrap_or_default();
        let until = repeated.map(|time| time.max(last_stop));
        let until = until.unwrap_or(player.progress().simulated);
        let marks_max = if player.script().is_some() { SCRIPT_MARKS_MAX } else { MARKS_MAX };
        let Traffic { mut busy, flight_us, is_crowded, .. } =
            Traffic::of(player, (Time::ZERO, until), marks_max);
        busy.extend(stops.iter().map(|stop| (*stop, *stop)));
        let last = busy.iter().map(|(_, to)| *to).max();
        let end = if is_crowded { until } else { last.unwrap_or(until).min(until) };
        if is_crowded {
            busy.clear();
        }
        let scale = scale_between(&mut busy, Time::ZERO, flight_us);
        let stretches = stretches(&scale, flight_us, stops, end);
        Schedule { stretches, scale, end, repeats: repeated.is_some(), flight_us }
    }

    /// The simulated time that playback reaches from `time` after `ms` real milliseconds.
    pub fn after(&self, time: Time, ms: f64) -> Time {
        let mut time = time;
        let mut left_ms = ms;
        for stretch in &self.stretches {
            if stretch.to <= time {
                continue;
            }
            let from = time.max(stretch.from);
            let rest_us = stretch.to.since(from) as f64;
            let us_per_ms = stretch.to.since(stretch.from) as f64 / stretch.ms.max(1.0);
            if left_ms * us_per_ms < rest_us {
                return from + (left_ms * us_per_ms) as u64;
            }
            left_ms -= rest_us / us_per_ms;
            time = stretch.to;
        }
        time.max(self.end)
    }
}

fn stretches(scale: &TimeScale, flight_us: u64, stops: &[Time], end: Time) -> Vec<Stretch> {
    let mut edges: Vec<Time> = stops.to_vec();
    edges.push(end);
    edges.sort_unstable();
    let mut stretches = Vec::new();
    let mut from = Time::ZERO;
    for edge in edges.into_iter().filter(|edge| *edge <= end) {
        if edge > from {
            stretches.extend(between(scale, flight_us, from, edge));
            from = edge;
        }
    }
    stretches
}

/// The stretches from one note to the next. Flights play at `FLIGHT_MS` each, sped up if together
/// they would exceed `STRETCH_MS_MAX`.
fn between(scale: &TimeScale, flight_us: u64, from: Time, to: Time) -> Vec<Stretch> {
    let mut parts = Vec::new();
    let mut at = from;
    for skip in &scale.skips {
        let start = skip.from.max(at).min(to);
        let end = skip.to.max(at).min(to);
        if end > start {
            parts.extend((start > at).then_some((at, start, false)));
            parts.push((start, end, true));
            at = end;
        }
    }
    parts.extend((to > at).then_some((at, to, false)));
    let ms = |from: Time, to: Time| to.since(from) as f64 * FLIGHT_MS / flight_us as f64;
    let active = parts.iter().filter(|(.., is_skipped)| !is_skipped);
    let active_ms: f64 = active.map(|(from, to, _)| ms(*from, *to)).sum();
    let faster = (STRETCH_MS_MAX / active_ms.max(1.0)).min(1.0);
    let stretch = |(from, to, is_skipped)| {
        let ms = if is_skipped { SKIP_MS } else { ms(from, to) * faster };
        Stretch { from, to, ms }
    };
    parts.into_iter().map(stretch).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const MS: u64 = 1_000;

    fn scale() -> TimeScale {
        let skips = vec![
            Skip { from: Time(50 * MS), to: Time(90 * MS) },
            Skip { from: Time(200 * MS), to: Time(1_200 * MS) },
        ];
        TimeScale { skips, gap_us: 5 * MS }
    }

    #[test]
    fn skipped_stretches_are_drawn_short_and_found_again() {
        let scale = scale();
        let shown = |ms: u64| scale.shown(Time(ms * MS)).us() / MS;
        assert_eq!([0, 50, 90, 100, 200, 1_200, 1_300].map(shown), [0, 50, 55, 65, 165, 170, 270]);
        for ms in [0, 7, 50, 70, 90, 199, 700, 1_200, 5_000] {
            let time = Time(ms * MS);
            let back = scale.time(scale.shown(time));
            assert!(back.us().abs_diff(time.us()) <= MS, "{time} {back}");
        }
    }

    #[test]
    fn a_long_stretch_between_two_notes_is_played_faster() {
        let stops = [Time(10 * MS), Time(150 * MS)];
        let stretches = stretches(&scale(), 10 * MS, &stops, Time(1_300 * MS));
        let ms = |from: u64, to: u64| -> f64 {
            let inside = |part: &&Stretch| part.from >= Time(from * MS) && part.to <= Time(to * MS);
            stretches.iter().filter(inside).map(|part| part.ms).sum()
        };
        assert_eq!(ms(0, 10), 1_200.0);
        assert!((ms(10, 150) - STRETCH_MS_MAX - SKIP_MS).abs() < 1.0, "{}", ms(10, 150));
        assert!(stretches.array_windows().all(|[a, b]| a.to == b.from));
    }

    #[test]
    fn time_passes_by_the_schedule() {
        let scale = TimeScale::default();
        let schedule = Schedule {
            stretches: stretches(&scale, 10 * MS, &[Time(20 * MS)], Time(40 * MS)),
            scale,
            end: Time(40 * MS),
            repeats: false,
            flight_us: 10 * MS,
        };
        assert_eq!(schedule.after(Time::ZERO, 600.0), Time(5 * MS));
        assert_eq!(schedule.after(Time(5 * MS), 1e9), Time(40 * MS));
    }
}
