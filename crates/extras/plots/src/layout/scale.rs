//! Axes: from values to positions, with round ticks.

use splitbrain_experiment::numbers::{decimal, displayed};
use splitbrain_presentation::measures::Unit;

/// The axis of a measure. Its ends and ticks are in the displayed unit, such as milliseconds.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Scale {
    unit: Unit,
    pub(super) is_log: bool,
    /// At least two, in ascending order. The first and the last are the ends of the axis.
    ticks: Vec<f64>,
}

impl Scale {
    /// A linear axis that covers `low..=high` in at most about `steps` steps. It starts at zero
    /// unless that would squeeze the values into a small part of it.
    pub(super) fn linear(low: f64, high: f64, unit: Unit, steps: f64) -> Scale {
        let is_share = matches!(unit, Unit::Ppm | Unit::Flag);
        let (low, high) = (displayed(low, unit), displayed(high, unit));
        let low = if low < 0.6 * high || low == high { 0.0 } else { low };
        let high = if high > 0.0 { high } else { 1.0 };
        let finest = if unit == Unit::Count && high.fract() == 0.0 { 1.0 } else { 0.001 };
        let step = round_numbers(&[1.0, 2.0, 2.5, 5.0]).find(|step| {
            let is_whole = finest < 1.0 || step.fract() == 0.0;
            *step >= ((high - low) / steps).max(finest) && is_whole
        });
        let step = step.unwrap_or(high);
        let first = (low / step + 1e-9).floor();
        let last = (high / step - 1e-9).ceil().max(first + 1.0);
        let tick = |index: u32| (first + f64::from(index)) * step;
        let ticks = (0..=(last - first) as u32).map(tick);
        let ticks = ticks.map(|tick| if is_share { tick.min(100.0) } else { tick }).collect();
        Scale { unit, is_log: false, ticks }
    }

    /// A logarithmic axis for `0 < low < high`.
    pub(super) fn log(low: f64, high: f64, unit: Unit, steps: f64) -> Scale {
        let (low, high) = (displayed(low, unit), displayed(high, unit));
        let ticks = |digits: &[f64]| {
            let all: Vec<f64> = round_numbers(digits).collect();
            let first = all.partition_point(|tick| *tick <= low).saturating_sub(1);
            let last = all.partition_point(|tick| *tick < high).clamp(first + 1, all.len() - 1);
            all[first..=last].to_vec()
        };
        let fine = ticks(&[1.0, 2.0, 5.0]);
        let ticks = if fine.len() as f64 <= steps + 3.0 { fine } else { ticks(&[1.0]) };
        Scale { unit, is_log: true, ticks }
    }

    /// Where a value of the measure lies: 0 at the start of the axis and 1 at its end.
    pub(super) fn share(&self, value: f64) -> f64 {
        self.share_of_number(displayed(value, self.unit))
    }

    fn share_of_number(&self, number: f64) -> f64 {
        let (low, high) = (self.ticks[0], self.ticks[self.ticks.len() - 1]);
        if self.is_log {
            libm::log(number.max(low) / low) / libm::log(high / low)
        } else {
            (number - low) / (high - low)
        }
    }

    /// The position and the text of each tick.
    pub(super) fn ticks(&self) -> Vec<(f64, String)> {
        let sign = if matches!(self.unit, Unit::Ppm | Unit::Flag) { "%" } else { "" };
        self.ticks
            .iter()
            .map(|tick| (self.share_of_number(*tick), decimal(*tick, 4) + sign))
            .collect()
    }
}

/// The ascending products of `digits` with each power of ten from 0.001.
fn round_numbers(digits: &[f64]) -> impl Iterator<Item = f64> {
    let powers = (0..20).map(|exponent| 10_u64.pow(exponent) as f64);
    powers.flat_map(move |power| digits.iter().map(move |digit| digit * power / 1000.0))
}

/// Positions from 0 to 1 for a parameter's ascending values: linear or logarithmic, whichever keeps
/// neighbors further apart, or evenly spaced if both would crowd them.
pub(super) fn spaced(numbers: &[u64]) -> Vec<f64> {
    let even = 1.0 / (numbers.len().max(2) - 1) as f64;
    let positions = |position: fn(f64) -> f64| -> Vec<f64> {
        let all: Vec<f64> = numbers.iter().map(|number| position(*number as f64)).collect();
        all.iter().map(|value| (value - all[0]) / (all[all.len() - 1] - all[0])).collect()
    };
    // A zero on a logarithmic scale, or a single value, gives NaN.
    let least_gap = |all: &Vec<f64>| {
        let gaps = all.array_windows().map(|[a, b]| b - a);
        if all.iter().all(|share| share.is_finite()) { gaps.fold(1.0, f64::min) } else { 0.0 }
    };
    let (linear, log) = (positions(|number| number), positions(libm::log));
    let best = if least_gap(&log) > 2.0 * least_gap(&linear) { log } else { linear };
    if least_gap(&best) >= even / 5.0 {
        return best;
    }
    (0..numbers.len()).map(|index| index as f64 * even).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn texts(scale: &Scale) -> String {
        scale.ticks().into_iter().map(|(_, text)| text).collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn ticks_are_round_and_cover_the_values() {
        let linear = |low, high, unit| texts(&Scale::linear(low, high, unit, 5.0));
        assert_eq!(linear(170e3, 1_130e3, Unit::Micros), "0 250 500 750 1,000 1,250");
        assert_eq!(linear(972e3, 1e6, Unit::Ppm), "97% 98% 99% 100%");
        assert_eq!(linear(1e6, 1e6, Unit::Ppm), "0% 20% 40% 60% 80% 100%");
        assert_eq!(linear(0.0, 11.0, Unit::Count), "0 5 10 15");
        assert_eq!(linear(24.0, 25.0, Unit::Count), "24 25");
        assert_eq!(linear(0.0, 0.0, Unit::Micros), "0 0.2 0.4 0.6 0.8 1");
        let log = Scale::log(175e3, 3_266e3, Unit::Micros, 5.0);
        assert_eq!(texts(&log), "100 200 500 1,000 2,000 5,000");
    }

    #[test]
    fn parameters_are_spaced_so_that_they_stay_apart() {
        let percent = |numbers: &[u64]| -> Vec<u32> {
            spaced(numbers).iter().map(|share| (share * 100.0).round() as u32).collect()
        };
        assert_eq!(percent(&[3, 5, 9]), [0, 33, 100]);
        assert_eq!(percent(&[1, 10, 1000]), [0, 33, 100]);
        assert_eq!(percent(&[0, 1, 1000]), [0, 50, 100]);
        assert_eq!(percent(&[7]), [0]);
    }
}
