//! Formulas for the durability of a stripe. All assume that disks fail independently.

/// The share of disks that fail in a year, as in Backblaze's published durability calculation.
pub const ANNUAL_FAILURE_RATE: f64 = 0.00405;
/// The time to replace and rebuild a disk, from the same source.
pub const REPAIR_DAYS: f64 = 6.5;

const DAYS_PER_YEAR: f64 = 365.0;
/// Enough terms of the exponential series for a matrix whose norm is at most 1.
const SERIES_TERMS: u32 = 20;

type Matrix = Vec<Vec<f64>>;

/// A stripe of k + m shards, which is lost when more than m are missing at once.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Redundancy {
    pub k: u32,
    pub m: u32,
}

impl Redundancy {
    /// Backblaze's model: the probability that more than m disks fail within one of the year's
    /// repair windows. It misses failures on both sides of a window's edge, so the Markov model
    /// gives about m + 1 times as much.
    pub fn annual_loss_by_windows(self, annual_failure_rate: f64, repair_days: f64) -> f64 {
        let n = self.k + self.m;
        let windows = DAYS_PER_YEAR / repair_days;
        let p = -(-annual_failure_rate / windows).exp_m1();
        let exactly = |failed: u32| {
            let ways: f64 = (0..failed).map(|i| f64::from(n - i) / f64::from(i + 1)).product();
            ways * p.powi(failed as i32) * (1.0 - p).powi((n - failed) as i32)
        };
        let in_one_window: f64 = (self.m + 1..=n).map(exactly).sum();
        -(windows * (-in_one_window).ln_1p()).exp_m1()
    }

    /// The mean time to data loss (MTTDL) in the Markov model: all shards start intact, and each
    /// fails and is repaired after exponential times with these means.
    pub fn mean_time_to_loss(self, life: f64, repair: f64) -> f64 {
        // A birth–death chain: going from `lost` to `lost + 1` missing shards takes T(lost) = (1 +
        // repairs · T(lost − 1)) / failures on average, and these times add up.
        let until_next_loss = (0..=self.m).scan(0.0, |before, lost| {
            let (failures, repairs) = self.rates(lost, life, repair);
            *before = (1.0 + repairs * *before) / failures;
            Some(*before)
        });
        until_next_loss.sum()
    }

    /// The probability of a loss within `time` in the same model.
    pub fn loss_within(self, life: f64, repair: f64, time: f64) -> f64 {
        // State i has i missing shards, and the last state is absorbing.
        let states = self.m as usize + 2;
        let mut generator = vec![vec![0.0; states]; states];
        for (lost, row) in generator.iter_mut().enumerate().take(states - 1) {
            let (failures, repairs) = self.rates(lost as u32, life, repair);
            row[lost + 1] = failures * time;
            row[lost.saturating_sub(1)] = repairs * time;
            row[lost] = -(failures + repairs) * time;
        }
        exponential(&generator)[0][states - 1]
    }

    /// The rates of failures and of repairs while `lost` shards are missing.
    fn rates(self, lost: u32, life: f64, repair: f64) -> (f64, f64) {
        (f64::from(self.k + self.m - lost) / life, f64::from(lost) / repair)
    }
}

/// The matrix exponential, by scaling and squaring.
fn exponential(matrix: &Matrix) -> Matrix {
    let norm = matrix.iter().flatten().map(|entry| entry.abs()).sum::<f64>();
    let squarings = (norm as u64).checked_ilog2().map_or(0, |log| log + 1);
    let scale = 0.5_f64.powi(squarings as i32);
    // Horner's scheme: I + A (I + A/2 (I + A/3 …)).
    let mut result = vec![vec![0.0; matrix.len()]; matrix.len()];
    for term in (1..=SERIES_TERMS).rev() {
        result = product(matrix, &result);
        for (index, row) in result.iter_mut().enumerate() {
            row.iter_mut().for_each(|entry| *entry *= scale / f64::from(term));
            row[index] += 1.0;
        }
    }
    (0..squarings).fold(result, |power, _| product(&power, &power))
}

fn product(a: &Matrix, b: &Matrix) -> Matrix {
    let entry = |row: &[f64], column: usize| row.iter().zip(b).map(|(x, y)| x * y[column]).sum();
    a.iter().map(|row| (0..b.len()).map(|column| entry(row, column)).collect()).collect()
}
