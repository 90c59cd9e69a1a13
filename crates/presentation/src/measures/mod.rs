//! What an experiment measures in one run: a [`Row`] of integers, computed while the run is
//! simulated. The run itself is dropped.
//!
//! [`Subject`] says which measures apply to a scenario, and [`measure`] takes them.

mod availability;
mod elections;
mod failover;
mod measure;
mod measurement;
mod period;
mod requests;
mod row;
mod stale;
mod subject;
mod traffic;

pub use measure::{Measure, Unit};
pub use measurement::{DEADLINE_MS_DEFAULT, Measurement, measure};
pub use period::Period;
pub use row::{Cutoff, Row};
pub use subject::Subject;

const PPM: u64 = 1_000_000;

/// `part / whole` in units of `1 / scale`, rounded down so that only the whole is 100%.
fn ratio(part: u64, whole: u64, scale: u64) -> Option<u64> {
    let scaled = (u128::from(part) * u128::from(scale)).checked_div(whole.into())?;
    u64::try_from(scaled).ok()
}
