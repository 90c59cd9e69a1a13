//! What a search has established about one property.

use crate::settings::SearchStatus;

/// The result of checking a property. Only a complete search can give [`Verdict::Holds`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// The property holds in every run within the bounds of the search.
    Holds,
    /// A run within the bounds violates it.
    Violated,
    /// The search neither proved nor refuted the property.
    NotChecked(Unchecked),
}

/// Why a property is not checked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unchecked {
    /// The search has not finished.
    Unfinished,
    /// The user asked for another property.
    NotSelected,
    /// The user did not ask for the property, and a brief search left it open.
    BriefSearch,
    /// The search stopped at a violation of another property. For a script, also: the property was
    /// neither true nor false in some state, or a node halted at an error.
    StoppedAtViolation,
    /// The search reached its limit of states.
    StateLimit,
    /// The search reached its limit of memory.
    MemoryLimit,
    /// The search reached its limit of time.
    TimeLimit,
    /// Only random runs were tried.
    Sampled,
    /// The script has no `search` line, so only its own run was checked.
    NoSearch,
    /// Nothing can happen, because no request was made.
    NoRequests,
    /// The protocol uses the readings of clocks, which no search covers.
    ReadsClock,
    /// Messages are in flight forever, so fairness gives no timer its turn.
    NeverQuiet,
    /// Runs without faults reach ever new states, as they do if a counter grows without bound.
    Diverges,
    /// The search found a counterexample, but no run of the simulator reproduces it.
    NotReproduced,
    /// The property can't be checked once a node is Byzantine.
    Byzantine,
}

impl Verdict {
    /// The verdict on an invariant that a search with this status has found no violation of.
    pub fn without_violation(status: SearchStatus) -> Verdict {
        Verdict::NotChecked(match status {
            SearchStatus::Exhausted => return Verdict::Holds,
            SearchStatus::Running | SearchStatus::InvalidModel => Unchecked::Unfinished,
            SearchStatus::Walked => Unchecked::Sampled,
            SearchStatus::StoppedAtStates => Unchecked::StateLimit,
            SearchStatus::StoppedAtMemory => Unchecked::MemoryLimit,
            SearchStatus::StoppedAtViolation => Unchecked::StoppedAtViolation,
        })
    }
}
