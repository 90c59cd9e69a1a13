//! The view of a timeline whose future is hidden. The playhead stays near the end of the axis, and
//! the past compresses so that the last fault stays in view.
//!
//! A new view is laid out and painted as a whole, so it reaches a little beyond the playhead and
//! lasts until the playhead leaves it. Lengths are in typical flights of a message.

use splitbrain_layout::axes::View;
use splitbrain_presentation::notes::schedule::{Skip, TimeScale};
use splitbrain_sim::time::Time;

const FOLD_PX: f64 = 40.0;
/// The share of the axis that all folds together may take.
const FOLDS_SHARE_MAX: f64 = 0.3;
/// The width of a flight in the first view, in a view without a fault, and at the least.
const ROOMY_PX: f64 = 140.0;
const USUAL_PX: f64 = 60.0;
const TIGHT_PX: f64 = 26.0;
/// What is kept before and after the last fault.
const FLIGHTS_BEFORE_FAULT: f64 = 3.0;
const FLIGHTS_AFTER_FAULT: f64 = 6.0;
/// The room after the playhead: a share of what is before it, and at least so many flights.
const AHEAD_SHARE: f64 = 0.2;
const FLIGHTS_AHEAD_MIN: f64 = 2.0;

pub struct Subject<'a> {
    /// The quiet stretches.
    pub scale: &'a TimeScale,
    pub flight_us: u64,
    pub now: Time,
    pub until: Time,
    /// The last fault at or before `now`.
    pub fault: Option<Time>,
    pub length_px: f64,
}

/// Returns the view, and the scale that it is on.
pub fn fit(subject: &Subject) -> (View, TimeScale) {
    let Subject { scale, length_px, .. } = *subject;
    let flight_us = subject.flight_us.max(1) as f64;
    let position = |time: Time| scale.shown(time).us() as f64 / flight_us;
    let time = |position: f64| scale.time(Time((position * flight_us).ceil() as u64));

    let now = position(subject.now);
    let fault = subject.fault.map(position);
    let recent = now - length_px / USUAL_PX * (1.0 - AHEAD_SHARE);
    let from = fault.map_or(recent, |fault| recent.min(fault - FLIGHTS_BEFORE_FAULT)).max(0.0);
    let past = (now - from).min(length_px / TIGHT_PX);
    let ahead = (past * AHEAD_SHARE).max(FLIGHTS_AHEAD_MIN).max(length_px / ROOMY_PX - past);
    let end = time(now + ahead).min(subject.until).max(subject.now);

    let mut skips = scale.skips.clone();
    if let Some(fault) = fault
        && now - from > past
    {
        // One fold takes what does not fit between the fault and the recent past.
        fold(&mut skips, Skip { from: time(fault + FLIGHTS_AFTER_FAULT), to: time(recent) });
    }
    spread(skips, time(from), end, length_px)
}

/// Adds a fold, which absorbs those that it overlaps.
fn fold(skips: &mut Vec<Skip>, new: Skip) {
    if new.from >= new.to {
        return;
    }
    let first = skips.partition_point(|skip| skip.to < new.from);
    let end = skips.partition_point(|skip| skip.from <= new.to);
    let joined = skips[first..end].iter().fold(new, |joined, skip| Skip {
        from: joined.from.min(skip.from),
        to: joined.to.max(skip.to),
    });
    skips.splice(first..end, [joined]);
}

/// Gives each fold between `from` and `to` its width, and the rest of the axis to the other times.
fn spread(skips: Vec<Skip>, mut from: Time, mut to: Time, length_px: f64) -> (View, TimeScale) {
    let mut folds = 0.0;
    let mut folded_us = 0;
    for skip in &skips {
        // A fold is shown whole or not at all.
        if skip.from < to && skip.to > from {
            from = from.min(skip.from);
            to = to.max(skip.to);
            folds += 1.0;
            folded_us += skip.to.since(skip.from);
        }
    }
    let fold_px = FOLD_PX.min(length_px * FOLDS_SHARE_MAX / folds);
    let us_per_px = (to.since(from) - folded_us) as f64 / (length_px - folds * fold_px);
    let scale = TimeScale { skips, gap_us: ((fold_px * us_per_px) as u64).max(1) };
    (View::between(scale.shown(from), scale.shown(to)), scale)
}

#[cfg(test)]
mod tests {
    use super::*;

    const LENGTH_PX: f64 = 1_150.0;

    /// The distance of each time from the start of the axis, in a run with flights of 10 ms.
    fn places(skips_ms: &[(u64, u64)], fault_ms: u64, now_ms: u64, times_ms: &[u64]) -> Vec<f64> {
        let skip = |&(from, to)| Skip { from: Time::from_ms(from), to: Time::from_ms(to) };
        let (view, scale) = fit(&Subject {
            scale: &TimeScale { skips: skips_ms.iter().map(skip).collect(), gap_us: 5_000 },
            flight_us: 10_000,
            now: Time::from_ms(now_ms),
            until: Time::from_ms(100_000),
            fault: Some(Time::from_ms(fault_ms)),
            length_px: LENGTH_PX,
        });
        let shown = |ms: &u64| scale.shown(Time::from_ms(*ms)).us() as f64;
        times_ms.iter().map(|ms| (shown(ms) - view.from) / view.span * LENGTH_PX).collect()
    }

    #[test]
    fn the_playhead_is_near_the_end_and_the_last_fault_stays_in_view() {
        for now_ms in (100..20_000).step_by(37) {
            let places = places(&[(120, 400), (450, 900)], 80, now_ms, &[60, 80, now_ms]);
            assert!(places[0] >= 0.0 && places[1] > places[0], "{now_ms}: {places:?}");
            assert!((0.7..=1.0).contains(&(places[2] / LENGTH_PX)), "{now_ms}: {places:?}");
        }
    }

    #[test]
    fn a_quiet_stretch_folds_to_a_fixed_width() {
        let places = places(&[(120, 400), (450, 900)], 80, 950, &[120, 400, 450, 900]);
        for width in [places[1] - places[0], places[3] - places[2]] {
            assert!((width - FOLD_PX).abs() < 0.5, "{places:?}");
        }
    }
}
