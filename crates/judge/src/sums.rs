//! The values at which an eventually consistent counter may end, as in Maelstrom's checker: the sum
//! of the acknowledged deltas and of any subset of those whose outcome is unknown.

use std::fmt;

use crate::budget::{Budget, Cause};

/// A set of sums, as ascending ranges that include both ends.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sums(Vec<(i128, i128)>);

impl Sums {
    /// Returns `sum` plus each subset of `deltas`. Large deltas can double the number of ranges.
    pub fn of(sum: i128, mut deltas: Vec<i64>, budget: &Budget) -> Result<Sums, Cause> {
        // Small deltas close the gaps before large ones can multiply them.
        deltas.sort_unstable_by_key(|delta| delta.unsigned_abs());
        let mut ranges = vec![(sum, sum)];
        for delta in deltas.into_iter().map(i128::from) {
            budget.spend(ranges.len())?;
            budget.fits(3 * size_of_val(&ranges[..]))?;
            let count = ranges.len();
            ranges.extend_from_within(..);
            ranges[count..]
                .iter_mut()
                .for_each(|range| *range = (range.0 + delta, range.1 + delta));
            ranges.sort();
            ranges.dedup_by(|next, kept| {
                let touches = next.0 <= kept.1 + 1;
                if touches {
                    kept.1 = kept.1.max(next.1);
                }
                touches
            });
        }
        Ok(Sums(ranges))
    }

    /// Returns whether the counter may end at a value.
    pub fn contains(&self, value: i64) -> bool {
        let next = self.0.partition_point(|(_, max)| *max < value.into());
        self.0.get(next).is_some_and(|(min, _)| *min <= value.into())
    }

    /// Returns the ranges.
    pub fn ranges(&self) -> &[(i128, i128)] {
        &self.0
    }
}

impl fmt::Display for Sums {
    /// Writes `3, 8 to 10`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (nth, (min, max)) in self.0.iter().enumerate() {
            write!(f, "{}{min}", if nth > 0 { ", " } else { "" })?;
            if min != max {
                write!(f, " to {max}")?;
            }
        }
        Ok(())
    }
}
