//! The layout of an imported history: an overview of all keys over the whole time, and a detail
//! view of the operations in one interval.

pub mod close_up;
pub mod faults;
pub mod overview;

use std::ops::Range;

/// The minimum distance between ticks of the time axis, in px.
const TICK_APART: f64 = 96.0;
const NS_PER_S: u64 = 1_000_000_000;

/// A horizontal time axis. Its unit is the nanosecond or, in a history without timestamps, the
/// index in the order of invocations and responses.
#[derive(Clone, Debug, PartialEq)]
pub struct TimeAxis {
    pub span: Range<u64>,
    pub left: f64,
    pub right: f64,
    /// Whether the unit is a nanosecond.
    pub has_times: bool,
}

impl TimeAxis {
    fn length(&self) -> f64 {
        self.span.end.saturating_sub(self.span.start).max(1) as f64
    }

    /// The x coordinate of a time, clamped to the ends of the axis.
    pub fn x(&self, time: u64) -> f64 {
        let time = time.clamp(self.span.start, self.span.end.max(self.span.start));
        let share = (time - self.span.start) as f64 / self.length();
        self.left + share * (self.right - self.left)
    }

    pub fn time_at(&self, x: f64) -> u64 {
        let share = ((x - self.left) / (self.right - self.left).max(1.0)).clamp(0.0, 1.0);
        self.span.start + (share * self.length()) as u64
    }

    /// The x coordinates and labels of the ticks.
    pub fn ticks(&self) -> Vec<(f64, String)> {
        let width = (self.right - self.left).max(1.0);
        let step = round_step((self.length() / width * TICK_APART) as u64);
        let first = self.span.start.div_ceil(step);
        let last = self.span.end / step;
        let times = (first..=last).map(|number| number * step);
        times.map(|time| (self.x(time), time_text(time, step, self.has_times))).collect()
    }
}

/// The smallest of 1, 2, 5, 10, 20, 50 … that is at least `least`.
fn round_step(least: u64) -> u64 {
    let mut ten = 1_u64;
    loop {
        for step in [1, 2, 5] {
            let step = ten.saturating_mul(step);
            if step >= least || step == u64::MAX {
                return step;
            }
        }
        ten = ten.saturating_mul(10);
    }
}

/// Formats a time with the precision that the tick interval `step` needs: in seconds, or in µs or
/// ns for a small step within the first second. Without timestamps, formats an event's index
/// (`#12`).
pub fn time_text(time: u64, step: u64, has_times: bool) -> String {
    match step {
        _ if !has_times => return format!("#{time}"),
        ..1_000 if time < NS_PER_S => return format!("{time} ns"),
        1_000..1_000_000 if time < NS_PER_S => return format!("{} µs", time / 1_000),
        _ => {}
    }
    let (mut digits, mut unit) = (0, NS_PER_S);
    while unit > 1 && !step.is_multiple_of(unit) {
        (digits, unit) = (digits + 1, unit / 10);
    }
    match digits {
        0 => format!("{} s", time / NS_PER_S),
        _ => format!("{}.{:0digits$} s", time / NS_PER_S, time % NS_PER_S / unit),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ticks_are_round_and_as_exact_as_needed() {
        let texts = |span: Range<u64>, has_times| -> Vec<String> {
            let axis = TimeAxis { span, left: 100.0, right: 500.0, has_times };
            axis.ticks().into_iter().map(|(_, text)| text).collect()
        };
        assert_eq!(texts(0..58 * NS_PER_S, true), ["0 s", "20 s", "40 s"]);
        let near = texts(28_800_000_000..29_600_000_000, true);
        assert_eq!(near, ["28.8 s", "29.0 s", "29.2 s", "29.4 s", "29.6 s"]);
        assert_eq!(texts(1..45, true), ["10 ns", "20 ns", "30 ns", "40 ns"]);
        assert_eq!(texts(3..43, false), ["#10", "#20", "#30", "#40"]);
        assert_eq!(texts(7..7, false), ["#7"]);
    }

    #[test]
    fn times_and_places_are_each_others_inverse() {
        let axis = TimeAxis { span: 1_000..9_000, left: 60.0, right: 860.0, has_times: false };
        for time in [1_000, 1_010, 4_990, 9_000] {
            assert_eq!(axis.time_at(axis.x(time)), time);
        }
        assert_eq!((axis.x(0), axis.x(10_000)), (60.0, 860.0));
        assert_eq!((axis.time_at(0.0), axis.time_at(1e9)), (1_000, 9_000));
    }
}
