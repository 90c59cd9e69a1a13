//! How a text refers to a unit of work, such as a transaction.
//!
//! Programs and readers get different words. Event texts, exports and `--json` always name a
//! transaction; pictures and sentences do so only if the run has several.

/// Only a protocol that has units of work words its texts differently for these.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Naming {
    /// As exports and `--json` have it, which programs match on: `R1 commits T1·C2`.
    ForPrograms,
    /// `R1 commits U1`.
    WithId,
    /// `R1 commits`, because the run has no other.
    WithoutId,
}

impl Naming {
    /// The naming for the readers of a run with so many requests.
    pub(crate) fn of_run(requests: usize) -> Naming {
        if requests > 1 { Naming::WithId } else { Naming::WithoutId }
    }
}
