//! The stretch of a run that a measured time stands for.

use splitbrain_sim::time::Time;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Period {
    pub from: Time,
    /// `None` if the awaited event does not happen.
    pub to: Option<Time>,
}

impl Period {
    pub(super) fn lasting(from: Time, span_us: Option<u64>) -> Period {
        Period { from, to: span_us.map(|span_us| from + span_us) }
    }

    pub(super) fn span_us(self) -> Option<u64> {
        Some(self.to?.since(self.from))
    }
}
