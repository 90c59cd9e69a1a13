//! The rows that are folded: runs of routine rows, and the warm-up of an image.

use std::ops::Range;

use crate::rows::{RowKind, Rows, Tail};

/// The least number of rows with arrows for which a warm-up is folded.
const WARM_UP_MIN: usize = 3;

impl Rows {
    /// The run of routine rows that begins at a row; empty if none does.
    pub(crate) fn fold_from(&self, first: usize) -> Range<usize> {
        if self.rows[first].routine.is_none() || self.rows[first].fold != first {
            return first..first;
        }
        first..self.rows.partition_point(|row| row.fold <= first)
    }

    /// The number of rows before the first request or fault, unless something in them is told.
    pub(crate) fn warm_up(&self) -> usize {
        let mut end = self.rows_before_input.unwrap_or(0);
        for (index, row) in self.rows[..end].iter().enumerate() {
            let is_named = self.arrows_of(index).iter().any(|arrow| arrow.message.is_named);
            if is_named || matches!(row.kind, RowKind::Barrier | RowKind::Finding) {
                return 0;
            }
        }

        // The state in which a later arrow was sent stays in view.
        for arrow in self.arrows.iter().rev() {
            if let Tail::Track { top, .. } = arrow.tail
                && arrow.row.is_none_or(|row| row >= end && self.rows[row].routine.is_none())
            {
                end = end.min(top);
            }
        }

        end = self.rows.get(end).map_or(end, |row| row.fold);
        let with_arrows = self.rows[..end].iter().filter(|row| !row.arrows.is_empty()).count();
        if with_arrows >= WARM_UP_MIN { end } else { 0 }
    }
}
