//! An exploration of a model in progress, with what it has found out about each property.

use splitbrain_sim::protocol::Protocol;

use crate::erased::Erased;
use crate::growth::Growth;
use crate::model::{Expectation, Model, Property};
use crate::protocol_model::ProtocolModel;
use crate::protocol_search::ProtocolSearch;
use crate::settings::{BLOCK, Counts, Order, Reductions, SearchStatus, Settings, WalkSettings};
use crate::strategies::Strategy;
use crate::strategies::breadth_first::{Advance, BreadthFirst, on_threads};
use crate::strategies::liveness::WithLiveness;
use crate::strategies::random_walk::RandomWalks;

/// An exploration without the type of its model: counts, and counterexamples as text.
pub trait Exploration {
    /// Explores up to `states` more states on up to `threads` threads. The number of threads does
    /// not affect the result. Limits are checked between calls.
    fn advance(&mut self, states: usize, threads: usize);
    /// Returns whether the search is still running, or why it has ended.
    fn status(&self) -> SearchStatus;
    /// Returns the statistics so far.
    fn counts(&self) -> Counts;
    /// The findings so far, one for each property.
    fn findings(&self) -> Vec<Finding>;
    /// Returns the state-space reductions in effect. Only the search of a protocol has any.
    fn reductions(&self) -> Reductions;

    /// Explores on up to `threads` threads until the search ends, and returns why it has ended.
    /// An infinite state space needs a limit in the [`Settings`].
    fn run_to_end(&mut self, threads: usize) -> SearchStatus {
        while self.status() == SearchStatus::Running {
            self.advance(BLOCK, threads);
        }
        self.status()
    }
}

/// The result for one property.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// The name of the property.
    pub property: &'static str,
    /// When the property should hold.
    pub expectation: Expectation,
    /// The steps of a counterexample, or of an example for a property that should hold sometimes. A
    /// breadth-first search finds a shortest one. `None` proves that there is none only if the
    /// status is [`SearchStatus::Exhausted`].
    pub run: Option<Vec<String>>,
    /// If the run ends in a cycle: the number of steps before the cycle.
    pub loop_start: Option<usize>,
}

impl Finding {
    /// Returns whether a counterexample was found. For [`Expectation::Sometimes`] this is always
    /// false: check whether `run` has an example.
    pub fn is_violation(&self) -> bool {
        self.run.is_some() && self.expectation != Expectation::Sometimes
    }
}

/// Starts to explore a model. Properties with [`Expectation::Eventually`] are not checked and get
/// no finding; see [`explore_with_liveness`].
///
/// Only breadth-first search is compiled for each model. [`TypedExploration::new`] does that for
/// random walks too, which makes them faster.
pub fn explore<M>(model: M, settings: Settings) -> Box<dyn Exploration>
where
    M: Model + Sync + 'static,
    M::State: Send + Sync,
{
    match settings.order {
        Order::Breadth => {
            Box::new(TypedExploration(Box::new(BreadthFirst::new(model, settings, on_threads))))
        }
        _ => explore_erased(Erased::new(model), settings),
    }
}

fn explore_erased(model: Erased, settings: Settings) -> Box<dyn Exploration> {
    Box::new(TypedExploration::on_one_thread(model, settings))
}

/// Starts to explore a model, and also checks properties with [`Expectation::Eventually`] if the
/// order is breadth first. A counterexample ends in a deadlock or a cycle; no fairness is assumed.
///
/// This is separate from [`explore`] because it adds much to each model's compile time.
pub fn explore_with_liveness<M>(model: M, settings: Settings) -> Box<dyn Exploration>
where
    M: Model + Sync + 'static,
    M::State: Send + Sync,
{
    match settings.order {
        Order::Breadth => Box::new(TypedExploration(Box::new(WithLiveness::new(model, settings)))),
        _ => explore_erased(Erased::new(model), settings),
    }
}

/// An exploration that knows the type of its model.
pub struct TypedExploration<M: Model>(Box<dyn Strategy<M>>);

impl<M: Model + 'static> TypedExploration<M> {
    /// Starts to explore a model like [`explore`].
    pub fn new(model: M, settings: Settings) -> TypedExploration<M>
    where
        M: Sync,
        M::State: Send + Sync,
    {
        TypedExploration::with(model, settings, on_threads)
    }

    /// Explores on one thread, for models whose states can't be sent to other threads.
    pub fn on_one_thread(model: M, settings: Settings) -> TypedExploration<M> {
        TypedExploration::with(model, settings, |search, states, _| search.advance(states))
    }

    fn with(model: M, settings: Settings, advance: Advance<M>) -> TypedExploration<M> {
        match settings.order {
            Order::Breadth => {
                TypedExploration(Box::new(BreadthFirst::new(model, settings, advance)))
            }
            Order::Walks(walks) => TypedExploration::random_walks(model, settings, walks),
        }
    }

    fn random_walks(model: M, settings: Settings, walks: WalkSettings) -> TypedExploration<M> {
        TypedExploration(Box::new(RandomWalks::new(model, settings, walks)))
    }

    /// Returns the model being explored.
    pub fn model(&self) -> &M {
        self.0.model()
    }

    /// Returns the counterexample or example for the property at this index of
    /// [`Model::properties`], if one is known.
    pub fn run(&self, property: usize) -> Option<Vec<M::Action>> {
        self.0.run(property)
    }
}

impl<P: Protocol> TypedExploration<ProtocolModel<P>> {
    /// Starts to explore the schedules of a protocol. The protocol's types need not be `Send`.
    ///
    /// With twins or lies the search keeps whole states and has no reductions.
    pub fn of_protocol(model: ProtocolModel<P>, settings: Settings) -> Self {
        match settings.order {
            _ if model.has_byzantine_faults() => TypedExploration::on_one_thread(model, settings),
            Order::Breadth => TypedExploration(Box::new(ProtocolSearch::new(model, settings))),
            Order::Walks(walks) => TypedExploration::random_walks(model, settings, walks),
        }
    }

    /// Returns the keys of the budget that no step has used so far. Empty unless the search is a
    /// breadth-first search of a protocol.
    pub fn unused_budget(&self) -> Vec<&'static str> {
        self.0.unused_budget()
    }

    /// The variable that was still taking new values when the search stopped.
    #[doc(hidden)]
    pub fn growth(&self) -> Option<Growth> {
        self.0.growth()
    }
}

impl<M: Model> Exploration for TypedExploration<M> {
    fn advance(&mut self, states: usize, threads: usize) {
        if self.0.model().error().is_none() {
            self.0.advance(states, threads);
        }
    }

    fn status(&self) -> SearchStatus {
        if self.0.model().error().is_some() { SearchStatus::InvalidModel } else { self.0.status() }
    }

    fn counts(&self) -> Counts {
        self.0.counts()
    }

    fn reductions(&self) -> Reductions {
        self.0.reductions()
    }

    fn findings(&self) -> Vec<Finding> {
        let properties = self.0.properties().iter().enumerate();
        let judged = properties.filter(|(_, property)| {
            property.expectation != Expectation::Eventually || self.0.checks_liveness()
        });
        let findings = judged.map(|(index, property)| {
            let run = self.0.run(index).map(|run| self.0.model().describe_run(&run));
            let loop_start = self.0.loop_start(index);
            let Property { name: property, expectation, .. } = *property;
            Finding { property, expectation, run, loop_start }
        });
        findings.collect()
    }
}
