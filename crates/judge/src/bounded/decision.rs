//! The result of a check that has a budget.

use crate::bounded::anomaly::Anomaly;
use crate::budget::Cause;

/// Whether a history satisfies a model. `R` is the evidence for a violation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Decision<R = Anomaly> {
    /// The whole history satisfies the model.
    Holds,
    /// The history violates the model.
    Violated(Violated<R>),
    /// The check ended without a result.
    Undecided(Undecided),
}

/// An illegal response.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violated<R = Anomaly> {
    /// The operation or transaction with that response, by its index in the history's list.
    pub operation: usize,
    /// Why the history is illegal up to that response.
    pub reason: R,
    /// `None` if this is the first illegal response. Otherwise earlier ones may be illegal too, and
    /// this says why that is not known.
    pub earlier: Option<Undecided>,
}

/// Why a check ended without a result, and how far it came.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Undecided {
    /// What ended the check.
    pub cause: Cause,
    /// The operation up to whose response the history is known to be legal, if there is one.
    pub explained: Option<usize>,
}

impl<R> Decision<R> {
    /// Returns the violation, if there is one.
    pub fn violated(&self) -> Option<&Violated<R>> {
        match self {
            Decision::Violated(violated) => Some(violated),
            Decision::Holds | Decision::Undecided(_) => None,
        }
    }

    /// Returns what the check left open: the verdict, or whether the violation is the first.
    pub fn open(&self) -> Option<Undecided> {
        match self {
            Decision::Holds => None,
            Decision::Violated(violated) => violated.earlier,
            Decision::Undecided(undecided) => Some(*undecided),
        }
    }

    /// The first illegal response is that of `operation`.
    pub(crate) fn first(operation: usize, reason: R) -> Decision<R> {
        Decision::Violated(Violated { operation, reason, earlier: None })
    }

    /// Nothing is explained.
    pub(crate) fn undecided(cause: Cause) -> Decision<R> {
        Decision::Undecided(Undecided { cause, explained: None })
    }
}
