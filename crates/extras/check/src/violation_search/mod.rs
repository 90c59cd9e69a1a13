//! Search for violations: explores a scenario's protocol and requests under every schedule within a
//! budget, and turns a counterexample into a scenario.

pub mod counterexample_story;
pub(crate) mod subject;

use std::cell::OnceCell;

use splitbrain_explorer::budget::Budget;
use splitbrain_explorer::exploration::{Exploration, Finding, TypedExploration};
use splitbrain_explorer::protocol_model::ProtocolModel;
use splitbrain_explorer::protocol_search::escape::{Escape, find_escape};
use splitbrain_explorer::settings::{Counts, Reductions, SearchStatus, Settings};
use splitbrain_explorer::shrink;
use splitbrain_explorer::strategies::random_walk;
use splitbrain_explorer::timed_search::{TIMED_RUNS, TimedSearch};
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario::validate::ScenarioError;
use splitbrain_sim::params::{ParamError, Params};
use splitbrain_sim::protocol::PropertyKind;
use splitbrain_sim::scheduler::{self, Simulation, SimulationConfig};
use splitbrain_sim::world::action::ArbitraryBudget;

use crate::model_check::{self, ModelCheck};
use crate::violation_search::counterexample_story::{IN_EVERY_SCHEDULE, WITH_CLOCKS};
use crate::violation_search::subject::{Subject, setup, with_all_rules};

/// An exploration whose counterexamples can be played.
pub trait ViolationSearch: Exploration {
    /// A shrunk scenario for the shortest counterexample found so far. `None` if there is none, or
    /// if no timed scenario takes the same steps.
    fn counterexample(&self) -> Option<Scenario>;
    /// Whether the random future with this seed violates a property within `steps` steps.
    fn breaks(&self, seed: u64, steps: u32) -> bool;
    /// Whether any schedule ends without a violation, as far as `states_max` states tell.
    fn escape(&self, states_max: u64) -> Escape;
    /// Whether the protocol reads clocks, which stand still in a search.
    fn reads_clock(&self) -> bool;
    /// Tries the random run with running clocks that has this number, and returns its violation.
    fn try_timed_run(&self, number: u32) -> Option<TimedFind>;

    /// The first random run with running clocks that violates a property. None is tried unless the
    /// protocol reads a clock.
    fn timed_counterexample(&self) -> Option<TimedFind> {
        let runs = if self.reads_clock() { TIMED_RUNS } else { 0 };
        (0..runs).find_map(|number| self.try_timed_run(number))
    }

    /// Restarts the search with twins, lies and bit rot in its budget. Returns the reason if it
    /// does not support them.
    fn allow(&mut self, arbitrary: ArbitraryBudget) -> Result<(), String> {
        arbitrary
            .is_empty()
            .then_some(())
            .ok_or_else(|| "this search has no arbitrary faults".into())
    }

    /// Starts to check all properties of the same scenario, liveness and durations included.
    fn model_check(&self, _settings: Settings) -> Option<Box<dyn ModelCheck>> {
        None
    }
}

/// A violation that was found with running clocks.
pub struct TimedFind {
    /// The index of the property, and its name.
    pub property: (usize, &'static str),
    pub scenario: Scenario,
}

struct TypedViolationSearch<P: ProtocolView> {
    subject: Subject<P>,
    explored: TypedExploration<ProtocolModel<P>>,
    scope: SearchScope,
    arbitrary: ArbitraryBudget,
    settings: Settings,
    /// The search by random runs, created lazily because most searches never need it.
    timed: OnceCell<Option<TimedSearch<P>>>,
}

/// Makes a protocol from its parameters.
pub type Make<P> = fn(&Params) -> Result<P, ParamError>;

/// The start and the limits of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SearchScope {
    /// The search starts after this many events of the scenario's own run. Later faults and times
    /// of the scenario don't apply.
    pub events: u32,
    /// A search starts with its faults and timers. A cluster may refuse the other parts, so
    /// [`ModelCheck::allow`] and [`ModelCheck::bound`] add those.
    pub budget: Budget,
    /// The index of the property to violate; `None` for any.
    pub wanted: Option<usize>,
}

pub fn start<P: ProtocolView>(
    scenario: &Scenario,
    make: Make<P>,
    scope: SearchScope,
    settings: Settings,
) -> Result<Box<dyn ViolationSearch>, ScenarioError> {
    let explored = TypedExploration::of_protocol(model(scenario, make, scope)?, settings);
    let subject = Subject { scenario: scenario.clone(), make };
    let timed = OnceCell::new();
    let arbitrary = ArbitraryBudget::default();
    Ok(Box::new(TypedViolationSearch { subject, explored, scope, arbitrary, settings, timed }))
}

pub(crate) fn timed_search<P: ProtocolView>(
    Subject { scenario, make }: &Subject<P>,
    SearchScope { events, budget, wanted }: SearchScope,
) -> Result<TimedSearch<P>, ScenarioError> {
    let script = setup(scenario, *make)?;
    let cluster = script.protocol.cluster();
    let mut prefix = Simulation::new(&script);
    for _ in 0..events {
        prefix.step(&script);
    }
    let properties = cluster.properties.iter().enumerate();
    let properties = properties.filter(|(index, _)| wanted.is_none_or(|wanted| wanted == *index));
    let intact = Some(with_all_rules(&scenario.params, &cluster.params));
    Ok(TimedSearch {
        prefix: (events, prefix.now()),
        budget: budget.faults,
        properties: properties.map(|(_, known)| known.property).collect(),
        intact: intact
            .filter(|params| *params != scenario.params)
            .and_then(|params| make(&params).ok()),
        scenario: script,
    })
}

/// The model whose schedules are searched.
pub fn model<P: ProtocolView>(
    scenario: &Scenario,
    make: Make<P>,
    scope: SearchScope,
) -> Result<ProtocolModel<P>, ScenarioError> {
    let setup = setup(scenario, make)?;
    let properties = setup.protocol.cluster().properties.into_iter().map(|known| known.property);
    // A schedule that may still go on violates no liveness goal.
    let safety = properties.filter(|property| property.kind == PropertyKind::Safety);
    let mut model = model_of(setup, safety.map(|property| property.name).collect(), scope);
    model.only_property = scope.wanted;
    Ok(model)
}

/// The model of a run's protocol, requests and links, with these invariants.
pub(crate) fn model_of<P: ProtocolView>(
    setup: SimulationConfig<P>,
    invariants: Vec<&'static str>,
    scope: SearchScope,
) -> ProtocolModel<P> {
    let prefix = scheduler::actions_of(&setup, scope.events);
    let SimulationConfig { protocol, requests, network, seed, disk, .. } = setup;
    let requests = requests.into_iter().map(|(_, node, request)| (node, request)).collect();
    ProtocolModel::new(protocol, requests, scope.budget.benign(), invariants, prefix)
        .ordered(&network)
        .with_timing(seed, disk)
}

impl<P: ProtocolView> ViolationSearch for TypedViolationSearch<P> {
    fn counterexample(&self) -> Option<Scenario> {
        let model = self.explored.model();
        let runs = (0..model.properties.len()).filter_map(|property| {
            let steps = self.explored.run(property)?;
            Some((property, steps))
        });
        let (property, steps) = runs.min_by_key(|(_, steps)| steps.len())?;
        let steps = [&model.prefix[..], &steps].concat();
        let setup = shrink::shortest_schedule(model, &steps, model.properties[property])?;
        Some(self.subject.counterexample(setup, property, IN_EVERY_SCHEDULE))
    }

    fn breaks(&self, seed: u64, steps: u32) -> bool {
        random_walk::violates(self.explored.model(), seed, steps)
    }

    fn escape(&self, states_max: u64) -> Escape {
        find_escape(self.explored.model().clone(), states_max)
    }

    fn reads_clock(&self) -> bool {
        self.explored.model().protocol.reads_clock()
    }

    fn try_timed_run(&self, number: u32) -> Option<TimedFind> {
        let make_search = || timed_search(&self.subject, self.scope).ok();
        let search = self.timed.get_or_init(make_search).as_ref()?;
        let (property, setup) = search.attempt_with(number, self.arbitrary)?;
        let index = setup.protocol.cluster().index_of(property)?;
        let scenario = self.subject.counterexample(setup, index, WITH_CLOCKS);
        Some(TimedFind { property: (index, property.name), scenario })
    }

    fn allow(&mut self, arbitrary: ArbitraryBudget) -> Result<(), String> {
        if arbitrary != self.arbitrary {
            let model = self.explored.model().clone().with_arbitrary(arbitrary)?;
            self.explored = TypedExploration::of_protocol(model, self.settings);
            self.arbitrary = arbitrary;
        }
        Ok(())
    }

    fn model_check(&self, settings: Settings) -> Option<Box<dyn ModelCheck>> {
        let Subject { scenario, make } = &self.subject;
        let mut check = model_check::start(scenario, *make, self.scope, settings).ok()?;
        check.allow(self.arbitrary).ok()?;
        Some(check)
    }
}

impl<P: ProtocolView> Exploration for TypedViolationSearch<P> {
    fn advance(&mut self, states: usize, threads: usize) {
        self.explored.advance(states, threads);
    }

    fn status(&self) -> SearchStatus {
        self.explored.status()
    }

    fn counts(&self) -> Counts {
        self.explored.counts()
    }

    fn findings(&self) -> Vec<Finding> {
        self.explored.findings()
    }

    fn reductions(&self) -> Reductions {
        self.explored.reductions()
    }
}
