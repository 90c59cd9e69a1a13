//! Model checking of a scenario: one verdict for each property, for the command line and the page.
//!
//! The stages are, in order: the invariants (`invariants`), liveness under fairness, a script's
//! `sometimes`, and random runs if the protocol reads clocks or a search has reached its limit. At
//! a limit, a search without faults and random walks come before those. With arbitrary faults,
//! random runs also help out the search of the invariants (`sampling`).

pub mod assumptions;
pub mod counterexample;
mod decided;
pub mod details;
mod explain;
mod inputs;
mod invariants;
mod properties;
pub mod report;
mod sampling;
mod stages;
pub mod verdict_line;
mod warnings;
pub(crate) mod wire;
pub mod words;

use splitbrain_explorer::settings::{Counts, Reductions, SearchStatus, Settings};
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario::validate::ScenarioError;

use crate::model_check::report::{ArbitraryBudget, CheckReport, Method, SearchBounds, Unchecked};
use crate::model_check::stages::Stages;
use crate::violation_search::{Make, SearchScope};

/// A check of all properties of a scenario, which works in slices.
pub trait ModelCheck {
    /// What [`ModelCheck::advance`] does next; `None` once the check has ended.
    fn activity(&self) -> Option<Activity>;
    /// Explores about `states` more states on up to `threads` threads, or tries one random run.
    fn advance(&mut self, states: usize, threads: usize);
    /// Sets whether liveness is checked; call it before [`ModelCheck::advance`]. By default a
    /// script's goal is checked in full. A built-in protocol's goal gets only a brief search unless
    /// it is the selected property, because counters such as terms often make its state space
    /// infinite.
    fn select_liveness(&mut self, is_selected: bool);
    /// Adds twins, lies and bit rot to the budget; call it before [`ModelCheck::advance`]. Returns
    /// the reason if the search does not support them.
    fn allow(&mut self, arbitrary: ArbitraryBudget) -> Result<(), String>;
    /// Overrides the `until`, `partition`, `heal` and `of` of a script's `search` line; call it
    /// before [`ModelCheck::advance`]. Returns the reason if the search does not support them.
    fn bound(&mut self, bounds: SearchBounds) -> Result<(), String>;
    /// The states of all searches together.
    fn states(&self) -> u64;
    /// Ends the check. Properties without a verdict become not checked, for the reason `why`.
    fn stop(&mut self, why: Unchecked);
    /// Ends the exhaustive searches at the limit of time, and leaves their open properties to
    /// random runs.
    fn leave_to_random_runs(&mut self) {
        self.stop(Unchecked::TimeLimit);
    }
    /// The verdicts so far. Their runs have no links; see [`ModelCheck::runs`].
    fn report(&self) -> &CheckReport;
    /// The counterexamples and examples in the order in which they were found, each with its
    /// position in the report.
    fn runs(&self) -> &[(usize, Scenario)];
    /// For a goal without a verdict: its position, and the longest run found that misses it.
    fn longest_miss(&self) -> Option<&(usize, Scenario)> {
        None
    }
    /// The first search, which ends at the first violation of an invariant.
    fn first_search(&self) -> &FirstSearch;
    /// The statistics of the search in progress.
    fn counts(&self) -> Counts;
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Activity {
    Searching(Method),
    /// Shrinking a counterexample to a small run of the simulator. This cannot be interrupted.
    Shrinking,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FirstSearch {
    pub status: SearchStatus,
    pub counts: Counts,
    pub reductions: Reductions,
}

/// Starts to check the properties that `scope` selects. The limits of `settings` apply to each
/// search. With `stop_at_violation`, the first violation ends the check.
pub fn start<P: ProtocolView>(
    scenario: &Scenario,
    make: Make<P>,
    scope: SearchScope,
    settings: Settings,
) -> Result<Box<dyn ModelCheck>, ScenarioError> {
    Ok(Box::new(Stages::new(scenario, make, scope, settings)?))
}
