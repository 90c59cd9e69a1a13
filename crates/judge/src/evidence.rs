//! Whether a history shows enough for a pass. A system that never answers, or never changes its
//! state, violates nothing.

/// What a history must show to pass, and does not.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Missing {
    /// An operation that succeeded.
    Operation,
    /// A read that succeeded.
    Read,
    /// A write that is known to have taken effect.
    Write,
}

/// What the operations of a history add up to.
#[derive(Clone, Copy, Debug, Default)]
pub struct Tally {
    /// Some operation succeeded.
    pub has_success: bool,
    /// Reads were invoked, or belong to the workload.
    pub expects_reads: bool,
    /// Some read succeeded.
    pub has_read: bool,
    /// Writes were invoked, or belong to the workload.
    pub expects_writes: bool,
    /// Some write was acknowledged, or a read saw the effect of one whose outcome is unknown.
    pub has_written: bool,
}

impl Tally {
    /// Returns why a history without a violation is undecided, if it is.
    pub fn missing(self) -> Option<Missing> {
        if !self.has_success {
            Some(Missing::Operation)
        } else if self.expects_reads && !self.has_read {
            Some(Missing::Read)
        } else {
            (self.expects_writes && !self.has_written).then_some(Missing::Write)
        }
    }
}
