//! Random runs, which prove nothing but find deep violations quickly. They follow a search that has
//! reached its limit or cannot advance clocks. With twins, lies and bit rot, which multiply the
//! states, they do not wait for the limit.

use splitbrain_explorer::protocol_model::ProtocolModel;
use splitbrain_explorer::settings::{Order, Settings, WalkSettings};
use splitbrain_explorer::timed_search::{TIMED_RUNS, TimedSearch};
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_sim::protocol::Property;
use splitbrain_sim::scheduler::SimulationConfig;
use splitbrain_sim::world::action::{ArbitraryBudget, FaultBudget};

use crate::model_check::report::{PropertyResult, Unchecked, Verdict};
use crate::violation_search::SearchScope;

/// The states that the exhaustive search explores before sampling starts. It goes first because its
/// counterexamples are the shortest.
pub const HEAD_START_STATES: u64 = 50_000;
/// A run costs about as much as this many states, so a low limit of states also means few runs.
const STATES_PER_RUN: u64 = 100;

/// The limit of a [`Probe`], which leaves time for what follows it.
const PROBE_STATES: u64 = 200_000;
const WALK_STEPS: u32 = 200;

/// A part of a search that is too large as a whole. Probes go before the random runs.
pub(super) enum Probe {
    NoFaults,
    Walks,
}

impl Probe {
    pub const ALL: &[Probe] = &[Probe::NoFaults, Probe::Walks];

    /// The probe's part of a search; `None` if it would only repeat that search.
    pub fn narrow(
        &self,
        (mut scope, mut settings): (SearchScope, Settings),
        needs_zones: bool,
    ) -> Option<(SearchScope, Settings)> {
        let walks = (settings.states_max / STATES_PER_RUN).min(TIMED_RUNS.into());
        settings.states_max = settings.states_max.min(PROBE_STATES);
        match self {
            Probe::NoFaults => {
                let budget = &mut scope.budget;
                let has_faults = budget.faults != FaultBudget::NO_FAULTS
                    || budget.bounds.partitions > 0
                    || !budget.arbitrary.is_empty();
                (budget.faults, budget.bounds.partitions) = (FaultBudget::NO_FAULTS, 0);
                budget.arbitrary = ArbitraryBudget::default();
                has_faults.then_some((scope, settings))
            }
            Probe::Walks => {
                settings.order = Order::Walks(WalkSettings { walks, steps: WALK_STEPS, seed: 1 });
                (!needs_zones && walks > 0).then_some((scope, settings))
            }
        }
    }
}

pub struct Sampling<P: ProtocolView> {
    search: TimedSearch<P>,
    model: ProtocolModel<P>,
    /// Whether only runs of the model count. Otherwise any number of timers may fire.
    is_within_budget: bool,
    runs_max: u32,
    /// The number of runs so far.
    tried: u32,
}

impl<P: ProtocolView> Sampling<P> {
    /// Runs that may have wrong clocks, if a rule is off.
    pub fn with_clocks(search: TimedSearch<P>, model: ProtocolModel<P>) -> Sampling<P> {
        Sampling { search, model, is_within_budget: false, runs_max: TIMED_RUNS, tried: 0 }
    }

    /// Runs with only the faults of the model's budget.
    pub fn with_faults(search: TimedSearch<P>, model: ProtocolModel<P>) -> Sampling<P> {
        Sampling::with_clocks(TimedSearch { intact: None, ..search }, model)
    }

    /// Runs in place of a search that was limited to `states_max` states.
    pub fn after_limit(
        search: TimedSearch<P>,
        model: ProtocolModel<P>,
        states_max: u64,
    ) -> Sampling<P> {
        let runs_max = (states_max / STATES_PER_RUN).min(TIMED_RUNS.into()) as u32;
        Sampling { is_within_budget: true, runs_max, ..Sampling::with_faults(search, model) }
    }

    pub fn has_runs_left(&self) -> bool {
        self.tried < self.runs_max
    }

    /// Tries the next random run. If it violates one of `properties`, returns that one and the
    /// shrunk run.
    pub fn next(&mut self, properties: Vec<Property>) -> Option<(Property, SimulationConfig<P>)> {
        self.search.properties = properties;
        self.tried += 1;
        self.search.attempt_like(self.tried - 1, &self.model, self.is_within_budget)
    }
}

/// Whether the exhaustive search has left room for a violation that a random run could find.
pub fn is_open(result: &PropertyResult) -> bool {
    use Unchecked::{MemoryLimit, NotReproduced, StateLimit, Unfinished};
    matches!(
        result.verdict,
        Verdict::NotChecked(Unfinished | StateLimit | MemoryLimit | NotReproduced)
    )
}
