//! Breadth-first search through every schedule of a protocol. It finds the same states and runs as
//! [`Search`](crate::search::Search) finds in a [`ProtocolModel`], in less time and memory, because
//! it interns the parts of states.
//!
//! Millions of states consist of a few thousand different nodes and messages. Each is stored once
//! and has a number, and a state is a short list of numbers (`frontier`). A node's reaction to a
//! message is computed once (`values`) and looked up from then on (`tables`), and so are the
//! observer's findings. A step changes the fingerprint of a state by a few additions
//! (`successors`), so that known states are recognised before they are built (`levels`).
//! Links that keep their order take more work (`fifo`).
//!
//! There are two optional reductions: symmetry among the nodes that a protocol declares
//! interchangeable (`exchange`, `canonical`), and dropping messages that no longer matter
//! (`relevance`). Both are validated during the search, which restarts if the nodes turn out to
//! differ or a dropped message to matter.
//!
//! # Invariants
//!
//! 1. A state's sum is the wrapping sum of the hashes of its parts, by whichever steps it was
//!    reached. Otherwise one state would have several fingerprints, and the counts would be wrong.
//! 2. Where no link keeps its order, a state's messages are sorted by rank. So its steps come in
//!    the order of the model's actions, whenever each message got its number.
//! 3. A level is explored whole before the next, and a state is queued only when it is first
//!    visited. So following its parents gives a shortest run, which is replayed on the real model.

mod canonical;
pub mod escape;
mod exchange;
mod fifo;
pub(crate) mod frontier;
pub(crate) mod interner;
pub(crate) mod levels;
mod permutations;
pub(crate) mod relevance;
mod sorter;
pub(crate) mod successors;
mod surroundings;
pub(crate) mod tables;
#[cfg(not(target_family = "wasm"))]
mod threads;
pub(crate) mod values;

use std::sync::atomic::Ordering;

use splitbrain_sim::protocol::{NodeId, Protocol};
use splitbrain_sim::world::action::{Action, UNBOUNDED};

use crate::budget::{Budget, KEYS};
use crate::growth::Growth;
use crate::model::{Model, Property};
use crate::property_check::Found;
use crate::protocol_model::{ProtocolModel, State};
use crate::protocol_search::frontier::PackedState;
use crate::protocol_search::levels::Levels;
use crate::protocol_search::relevance::Review;
use crate::protocol_search::tables::Tables;
use crate::protocol_search::values::Values;
use crate::settings::{Counts, Reductions, SearchStatus, Settings};
use crate::strategies::Strategy;
use crate::visited::Part;

/// The breadth-first search behind
/// [`TypedExploration::of_protocol`](crate::exploration::TypedExploration::of_protocol).
pub struct ProtocolSearch<P: Protocol> {
    values: Values<P>,
    properties: Vec<Property<ProtocolModel<P>>>,
    levels: Levels,
    settings: Settings,
    /// The number of known reactions at which the omitted messages are next checked for relevance.
    next_review: usize,
    /// The groups of interchangeable nodes whose symmetry has not been refuted.
    groups: Vec<Vec<NodeId>>,
}

impl<P: Protocol> ProtocolSearch<P> {
    /// Starts a search at the model's initial state.
    ///
    /// # Panics
    ///
    /// Panics if the model [has Byzantine faults](ProtocolModel::has_byzantine_faults): a twin
    /// changes where the messages of all nodes go, so reactions can't be computed once.
    pub fn new(model: ProtocolModel<P>, settings: Settings) -> ProtocolSearch<P> {
        assert!(!model.has_byzantine_faults(), "use TypedExploration::of_protocol");
        let groups = model.protocol.interchangeable();
        ProtocolSearch::with_groups(model, settings, groups)
    }

    fn with_groups(model: ProtocolModel<P>, settings: Settings, groups: Vec<Vec<NodeId>>) -> Self {
        let properties = model.properties();
        let mut values = Values::new(model);
        let tables = values.reduced_tables(settings, &groups);
        let levels = begin(&mut values, tables, settings);
        ProtocolSearch { values, properties, levels, settings, next_review: 0, groups }
    }

    /// The [keys](crate::budget::KEYS) that the budget allows and that no step has used so far.
    pub fn unused_budget(&self) -> Vec<&'static str> {
        let rows = self.levels.tables.surroundings.iter().zip(&self.values.surroundings.values);
        // `next` is set only for the surroundings of explored states.
        let left = rows
            .filter(|(row, _)| row.next.is_some())
            .map(|(_, reached)| Budget::new(reached.world.fault_budget(), reached.timers_left));
        let left: Vec<_> = left.map(|budget| budget.counts()).collect();
        let allowed = KEYS.into_iter().zip(self.values.model.budget.counts()).enumerate();
        let unused = allowed.filter(|(index, (_, count))| {
            !matches!(*count, 0 | UNBOUNDED) && left.iter().all(|left| left[*index] == *count)
        });
        unused.map(|(_, (key, _))| key).collect()
    }

    /// Validates the reductions, and restarts the search if one has merged states that differ.
    fn review(&mut self) {
        let tables = &self.levels.tables;
        if tables.symmetry.as_ref().is_some_and(|symmetry| !symmetry.holds) {
            // It is not known which nodes differ, so the last group goes first.
            self.groups.pop();
            return self.restart(self.settings);
        }

        let reactions = tables.reactions.len();
        let is_due = reactions >= self.next_review || self.status() != SearchStatus::Running;
        if tables.relevance.is_some() && is_due {
            match self.values.review_relevance(tables) {
                Review::Sound => self.next_review = reactions * 3 / 2,
                Review::Unsound => {
                    let mut tables = std::mem::take(&mut self.levels.tables);
                    tables.relevance = Some(Part::default());
                    self.values.reset_omitted();
                    self.levels = begin(&mut self.values, tables, self.settings);
                    return;
                }
                Review::Inconclusive => {
                    return self.restart(Settings { relevant_only: false, ..self.settings });
                }
            }
        }

        let is_reduced = self.settings.symmetry || self.settings.relevant_only;
        let mut found = self.levels.found.iter().enumerate();
        let has_run = |(property, found): (usize, &Option<Found>)| {
            found.is_none_or(|found| self.run_to(found.fingerprint, property).is_some())
        };
        if is_reduced && !found.all(has_run) {
            self.restart(Settings { symmetry: false, relevant_only: false, ..self.settings });
        }
    }

    fn restart(&mut self, settings: Settings) {
        let groups = std::mem::take(&mut self.groups);
        *self = ProtocolSearch::with_groups(self.values.model.clone(), settings, groups);
    }

    /// A shortest run to a visited state that violates a property.
    fn run_to(&self, fingerprint: u64, property: usize) -> Option<Vec<Action<P>>> {
        let parent = |at: &u64| self.levels.visited.parent(*at);
        let mut way: Vec<u64> = std::iter::successors(Some(fingerprint), parent).collect();
        way.reverse();
        let mut at = self.values.model.start().clone();
        let mut run = Vec::new();
        for next in &way[1..] {
            let (action, state) = self.step_to(&at, *next)?;
            run.push(action);
            at = state;
        }
        (at.broken >> property & 1 == 1).then_some(run)
    }

    fn step_to(&self, from: &State<P>, fingerprint: u64) -> Option<(Action<P>, State<P>)> {
        let model = &self.values.model;
        let tables = &self.levels.tables;
        let mut actions = Vec::new();
        model.actions(from, &mut actions);
        let mut steps = actions.into_iter().filter_map(|action| {
            let state = model.next(from, &action)?;
            Some((action, self.values.with_relevant_messages(tables, state)))
        });
        steps.find(|(_, state)| self.values.fingerprint_of(tables, state) == Some(fingerprint))
    }
}

/// Starts a breadth-first search at the model's initial state.
fn begin<P: Protocol>(values: &mut Values<P>, mut tables: Tables, settings: Settings) -> Levels {
    let start = values.model.start().clone();
    let (surroundings, observer, nodes, messages) = values.numbers_of(&mut tables, &start);
    let sum = Values::sum_of(&start);
    let first = PackedState { sum, surroundings, observer, nodes: &nodes, messages: &messages };
    let checked = values.model.only_property.map_or(u64::MAX, |property| 1 << property);
    Levels::new(tables, first, values.model.properties.len(), checked, settings)
}

impl<P: Protocol> Strategy<ProtocolModel<P>> for ProtocolSearch<P> {
    fn advance(&mut self, states: usize, threads: usize) {
        self.levels.advance(states, threads, &mut self.values);
        self.review();
        self.values.model.coverage().pruned.store(self.levels.pruned, Ordering::Relaxed);
    }

    fn model(&self) -> &ProtocolModel<P> {
        &self.values.model
    }

    fn properties(&self) -> &[Property<ProtocolModel<P>>] {
        &self.properties
    }

    fn status(&self) -> SearchStatus {
        self.levels.status()
    }

    fn counts(&self) -> Counts {
        self.levels.counts()
    }

    fn run(&self, property: usize) -> Option<Vec<Action<P>>> {
        let found = self.levels.found[property]?;
        let run = self.run_to(found.fingerprint, property)?;
        debug_assert_eq!(
            run.len(),
            found.steps as usize,
            "the run is as long as its level is deep"
        );
        Some(run)
    }

    fn unused_budget(&self) -> Vec<&'static str> {
        ProtocolSearch::unused_budget(self)
    }

    fn growth(&self) -> Option<Growth> {
        self.values.growth()
    }

    fn reductions(&self) -> Reductions {
        let protocol = &self.values.model.protocol;
        let tables = &self.levels.tables;
        let moves = |place: &u16| {
            tables.symmetry.as_ref().is_some_and(|symmetry| symmetry.permutations.moves(*place))
        };
        let moved = (0..protocol.nodes()).filter(moves);
        Reductions {
            interchangeable: moved.map(|place| protocol.name(NodeId(place))).collect(),
            relevant_only: tables.relevance.is_some(),
        }
    }
}
