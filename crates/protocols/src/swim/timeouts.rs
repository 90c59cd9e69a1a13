//! SWIM's and Lifeguard's timeouts. The logarithms are in integers, because floats could differ
//! between platforms.

use crate::swim::Swim;

/// The confirmations after which a suspicion is at its shortest.
pub(crate) const CONFIRMATIONS: usize = 2;
/// The largest local health multiplier. It stretches the period to eight times its length.
pub(crate) const HEALTH_MAX: u8 = 7;
/// An unconfirmed suspicion lasts this many times as long as a confirmed one.
const UNCONFIRMED_FACTOR: u64 = 6;
/// log 2 / log 3 in billionths: the share of that difference which one confirmation takes away.
const FIRST_CONFIRMATION_SHARE: u64 = 630_929_754;

/// The suspicion timeout after two confirmations, one, and none, each in whole milliseconds.
pub(crate) fn suspicion_us(
    nodes: u16,
    period_ms: u64,
    multiplier: u32,
) -> [u64; CONFIRMATIONS + 1] {
    let min = u64::from(multiplier) * log10_permille(nodes).max(1_000) * period_ms / 1_000;
    let max = UNCONFIRMED_FACTOR * min;
    let middle = max - ((max - min) * FIRST_CONFIRMATION_SHARE).div_ceil(1_000_000_000);
    [min, middle, max].map(|ms| ms * 1_000)
}

/// ⌊1000 · log₁₀ number⌋. Each squaring of the mantissa yields one binary digit of the logarithm.
fn log10_permille(number: u16) -> u64 {
    const DIGITS: u32 = 32;
    let whole = number.ilog10();
    let mut mantissa = (u128::from(number) << 48) / 10_u128.pow(whole);
    let mut log = u64::from(whole);
    for _ in 0..DIGITS {
        mantissa = (mantissa * mantissa) >> 48;
        log <<= 1;
        if mantissa >= 10 << 48 {
            mantissa /= 10;
            log |= 1;
        }
    }
    (log * 1_000) >> DIGITS
}

impl Swim {
    /// A cluster of three has too few members to confirm a suspicion twice. As in memberlist, its
    /// suspicions are short from the start.
    pub(super) fn confirmations_expected(&self) -> usize {
        let is_large_enough = usize::from(self.count) >= CONFIRMATIONS + 2;
        if self.has_lifeguard && is_large_enough { CONFIRMATIONS } else { 0 }
    }

    /// Four fifths of the ack timeout, so that the nack arrives before the prober's period ends.
    pub(super) fn nack_timeout_us(&self) -> u64 {
        self.period_us * 2 / 5
    }

    /// The longest that a node takes to declare a crashed member dead without anyone's help: two
    /// rounds of its longest periods, and the longest suspicion.
    pub(super) fn detection_bound_us(&self) -> u64 {
        let stretch = if self.has_lifeguard { u64::from(HEALTH_MAX) + 1 } else { 1 };
        let probing_us = (2 * u64::from(self.count) - 1) * stretch * self.period_us;
        probing_us + self.suspicion_us[self.confirmations_expected()]
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The figures come from memberlist's formulas in floating point.
    #[test]
    fn suspicions_last_as_long_as_in_memberlist() {
        for (nodes, expected_ms) in [
            (8, [4_000, 11_381, 24_000]),
            (32, [6_020, 17_129, 36_120]),
            (100, [8_000, 22_762, 48_000]),
            (1_000, [12_000, 34_144, 72_000]),
        ] {
            assert_eq!(suspicion_us(nodes, 1_000, 4), expected_ms.map(|ms| ms * 1_000));
        }
    }

    #[test]
    #[expect(clippy::disallowed_types, reason = "floats are the independent check")]
    fn logarithms_are_exact_for_every_size() {
        for number in 1..=1_000 {
            let expected = (1_000.0 * f64::from(number).log10() + 1e-9) as u64;
            assert_eq!(log10_permille(number), expected, "{number}");
        }
    }
}
