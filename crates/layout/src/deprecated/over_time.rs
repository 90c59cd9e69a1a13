//! The plot of one number over the time of a run.

use splitbrain_sim::time::Time;

use crate::Size;
use crate::plots::Scene;
use crate::plots::over_time::curves_over_time;

/// Lays out a curve in the line style `style`, on a time axis that reaches `until`.
#[deprecated(note = "the page now plots several curves on the same axes")]
pub fn over_time(curve: &[(Time, i64)], until: Time, style: usize, size: Size) -> Scene {
    curves_over_time(&[curve], until, style, size)
}
