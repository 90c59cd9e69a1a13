//! Decides a set of invariants.
//!
//! Timing constraints only remove runs, so an invariant that holds in the untimed search also holds
//! with them. The costlier zone search therefore runs only for an invariant whose untimed
//! counterexample is infeasible in time, or if the model needs zones anyway. Each search stops at
//! its first violation, and the next one checks the remaining invariants.
//!
//! Durations may also bound a counter that grows forever without them. So the invariants of an
//! untimed search that reaches its limit all go on to one zone search. If that is due anyway, they
//! do so early, and return only if it reaches its limit too.
//!
//! The zone search skips counterexamples that the simulator cannot reproduce. If it finds no other,
//! successively narrower models are searched, which may reach the same states by paths that are
//! easier to replay.

use std::collections::BTreeMap;

use splitbrain_explorer::Growth;
use splitbrain_explorer::exploration::{Exploration, TypedExploration};
use splitbrain_explorer::model::Model;
use splitbrain_explorer::protocol_model::ProtocolModel;
use splitbrain_explorer::replay;
use splitbrain_explorer::settings::{Counts, Reductions, SearchStatus, Settings};
use splitbrain_explorer::zones::ZoneSearch;
use splitbrain_presentation::player::ClusterNode;
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_sim::scheduler::SimulationConfig;
use splitbrain_sim::world::action::Action;

use crate::model_check::decided::Decided;
use crate::model_check::report::{FoundRun, Method, Unchecked, Verdict};
use crate::model_check::{Activity, FirstSearch};
use crate::violation_search::{SearchScope, model_of};

/// The limit of an untimed search while a zone search is waiting.
const BRIEF_STATES: u64 = 30_000;

/// What the searches revealed about their own bounds, from which warnings are made.
#[derive(Clone, Default)]
pub struct Reach {
    /// The keys of the budget that no step used; `None` unless a search has seen every state.
    pub unused_budget: Option<Vec<&'static str>>,
    /// In some timed run, time stopped because no more timers were allowed to fire.
    pub timers_ran_out: bool,
    pub has_armed_timer: bool,
    pub pruned: u64,
}

pub struct Invariants<P: ProtocolView> {
    setup: SimulationConfig<P>,
    scope: SearchScope,
    /// The limits of the searches that have yet to start.
    pub settings: Settings,
    /// The undecided invariants, by the search that they need next.
    untimed: Vec<&'static str>,
    /// The invariants that need a zone search, indexed by how many times their model is
    /// [narrowed](ProtocolModel::narrowed).
    timed: Vec<Vec<&'static str>>,
    has_begun_zones: bool,
    /// The invariants that have left a brief untimed search for zones.
    cut_short: Vec<&'static str>,
    /// The first counterexample of an invariant that may be real, but was not reproduced.
    doubts: BTreeMap<&'static str, FoundRun>,
    /// For each invariant of the current search, the number of counterexamples found so far.
    found: Vec<u32>,
    /// The index in `timed` of the search in progress.
    narrowings: usize,
    search: Option<(ProtocolModel<P>, Search<P>)>,
    pub reach: Reach,
}

enum Search<P: ProtocolView> {
    Untimed(TypedExploration<ProtocolModel<P>>),
    Zones(Box<ZoneSearch<P>>),
}

impl<P: ProtocolView> Invariants<P> {
    pub fn new(
        setup: SimulationConfig<P>,
        names: Vec<&'static str>,
        scope: SearchScope,
        settings: Settings,
    ) -> Invariants<P> {
        Invariants {
            setup,
            scope,
            settings,
            untimed: names,
            timed: vec![Vec::new()],
            has_begun_zones: false,
            cut_short: Vec::new(),
            doubts: BTreeMap::new(),
            found: Vec::new(),
            narrowings: 0,
            search: None,
            reach: Reach::default(),
        }
    }

    /// What the next call of `advance` does; `None` once every invariant is decided.
    pub fn activity(&self) -> Option<Activity> {
        match &self.search {
            Some((_, search)) if search.status() == SearchStatus::StoppedAtViolation => {
                Some(Activity::Shrinking)
            }
            Some((_, search)) => Some(Activity::Searching(search.method())),
            None if !self.untimed.is_empty() => Some(Activity::Searching(Method::Untimed)),
            None => self.next_timed().map(|_| Activity::Searching(Method::Zones)),
        }
    }

    pub fn counts(&self) -> Counts {
        self.search.as_ref().map_or_default(|(_, search)| search.counts())
    }

    pub fn growth(&self) -> Option<Growth> {
        self.search.as_ref()?.1.growth()
    }

    /// The method and the number of states in which the search in progress has checked an
    /// invariant; `None` if it has not, or if it may have found a violation.
    pub fn checked_so_far(&self, name: &str) -> Option<(Method, u64)> {
        let (model, search) = self.search.as_ref()?;
        let index = model.properties.iter().position(|known| *known == name)?;
        let is_clean = search.status() != SearchStatus::StoppedAtViolation
            && !self.doubts.contains_key(name)
            && !model.has_skipped(index);
        is_clean.then(|| (search.method(), search.counts().distinct))
    }

    /// The state of the search in progress.
    pub fn current(&self) -> Option<FirstSearch> {
        let (_, search) = self.search.as_ref()?;
        let reductions = match search {
            Search::Untimed(search) => search.reductions(),
            Search::Zones(_) => Reductions::default(),
        };
        Some(FirstSearch { status: search.status(), counts: search.counts(), reductions })
    }

    /// Starts a search, continues it, or draws the conclusions of one that has ended.
    pub fn advance(&mut self, states: usize, threads: usize) -> Vec<Decided<P>> {
        match self.search.take() {
            None => self.search = Some(self.begin()),
            Some((model, mut search)) if search.status() == SearchStatus::Running => {
                // A limit is checked once for each slice.
                let states = (states as u64).min(self.states_max() / 16).max(1) as usize;
                match &mut search {
                    Search::Untimed(search) => search.advance(states, threads),
                    Search::Zones(search) => search.advance(states),
                }
                self.reach.has_armed_timer |= model.has_armed_timer();
                self.search = Some((model, search));
            }
            Some((model, search)) => return self.conclude(model, search),
        }
        Vec::new()
    }

    fn next_timed(&self) -> Option<usize> {
        self.timed.iter().position(|names| !names.is_empty())
    }

    /// The limit of the search that is in progress, or next.
    fn states_max(&self) -> u64 {
        let is_brief = !self.has_begun_zones && self.next_timed().is_some();
        self.settings.states_max.min(if is_brief { BRIEF_STATES } else { u64::MAX })
    }

    /// Hands an invariant whose search has reached its limit to the other method, and returns
    /// whether that may still decide it.
    fn change_method(&mut self, name: &'static str, model: &ProtocolModel<P>) -> bool {
        if let Some(position) = self.cut_short.iter().position(|known| *known == name) {
            self.untimed.push(self.cut_short.remove(position));
            return true;
        }
        let may_help = self.next_timed().is_some() || model.may_shrink_with_zones();
        if self.has_begun_zones || !may_help {
            return false;
        }
        self.timed[0].push(name);
        true
    }

    fn begin(&mut self) -> (ProtocolModel<P>, Search<P>) {
        let is_timed = self.untimed.is_empty();
        self.narrowings = if is_timed { self.next_timed().unwrap_or(0) } else { 0 };
        let queue = if is_timed { &mut self.timed[self.narrowings] } else { &mut self.untimed };
        self.found = vec![0; queue.len()];
        let model = full_model(&self.setup, std::mem::take(queue), self.scope).expect(ACCEPTED);
        let model = (0..self.narrowings).fold(model, |model, _| model.narrowed().unwrap_or(model));
        self.has_begun_zones |= is_timed || model.needs_zones();
        let settings =
            Settings { stop_at_violation: true, states_max: self.states_max(), ..self.settings };
        let search = if is_timed || model.needs_zones() {
            Search::Zones(Box::new(ZoneSearch::new(model.clone(), u64::MAX, settings)))
        } else {
            Search::Untimed(TypedExploration::of_protocol(model.clone(), settings))
        };
        (model, search)
    }

    fn note_reach(&mut self, model: &ProtocolModel<P>, search: &Search<P>) {
        self.reach.pruned = self.reach.pruned.max(model.pruned());
        match search {
            _ if search.status() != SearchStatus::Exhausted => {}
            Search::Untimed(search) => {
                let unused = [search.unused_budget(), model.unused_arbitrary()];
                self.reach.unused_budget = Some(unused.concat());
            }
            Search::Zones(search) => {
                self.reach.timers_ran_out |= search.timers_ran_out();
                self.reach.unused_budget.get_or_insert_default();
            }
        }
    }

    fn conclude(&mut self, model: ProtocolModel<P>, mut search: Search<P>) -> Vec<Decided<P>> {
        let status = search.status();
        let method = search.method();
        let counts = search.counts();
        self.note_reach(&model, &search);

        let is_at_limit =
            matches!(status, SearchStatus::StoppedAtStates | SearchStatus::StoppedAtMemory);
        let growth = if is_at_limit { search.growth() } else { None };
        let was_brief = self.states_max() < self.settings.states_max;

        let mut decided = Vec::new();
        let mut open = Vec::new();
        for (index, name) in model.properties.iter().copied().enumerate() {
            let found = self.doubts.get(name).cloned();
            let is_skipped = found.is_none() && model.has_skipped(index);
            let verdict = match Verdict::without_violation(status) {
                _ if found.is_some() => Verdict::NotChecked(Unchecked::NotReproduced),
                _ if is_skipped => Verdict::NotChecked(Unchecked::Byzantine),
                Verdict::Holds if counts.generated <= 1 && model.prefix.is_empty() => {
                    Verdict::NotChecked(Unchecked::NoRequests)
                }
                verdict => verdict,
            };
            let states = counts.distinct;
            let growth = growth.clone();
            let clean =
                Decided { name, verdict, method, states, found, run: None, is_skipped, growth };
            match search.run(index) {
                Some(steps) => match (self.replay(&model, index, &steps, clean), &mut search) {
                    (Some(verdict), _) => decided.push(verdict),
                    (None, Search::Untimed(_)) => self.timed[0].push(name),
                    (None, Search::Zones(zones)) => {
                        zones.skip(index);
                        open.push(name);
                    }
                },
                None if status == SearchStatus::StoppedAtViolation => open.push(name),
                None if is_skipped
                    && method == Method::Untimed
                    && time_may_help(&model, status) =>
                {
                    self.timed[0].push(name);
                }
                None if clean.found.is_some() && model.narrowed().is_some() => {
                    self.timed.resize(self.timed.len().max(self.narrowings + 2), Vec::new());
                    self.timed[self.narrowings + 1].push(name);
                }
                None if is_at_limit
                    && clean.found.is_none()
                    && self.change_method(name, &model) =>
                {
                    self.cut_short.extend(was_brief.then_some(name));
                }
                None => decided.push(clean),
            }
        }

        match method {
            Method::Zones if open.len() == self.found.len() => self.search = Some((model, search)),
            Method::Zones => self.timed[self.narrowings].extend(open),
            _ => self.untimed.extend(open),
        }
        decided.sort_by_key(|property| property.found.as_ref().map(|found| found.steps.len()));
        decided
    }

    /// Replays a counterexample in the simulator, and returns the verdict if that settles the
    /// invariant. `None` means that the search must go on, because only a reproduced counterexample
    /// counts as a violation.
    fn replay(
        &mut self,
        model: &ProtocolModel<P>,
        index: usize,
        steps: &[Action<P>],
        property: Decided<P>,
    ) -> Option<Decided<P>> {
        self.found[index] += 1;
        if !replay::is_worth_replaying(self.found[index]) {
            return None;
        }

        let run = replay::violation(model, steps, index);
        let uses_clocks = depends_on_clocks(&self.setup, self.scope);

        // The scenario's own run shows a violation in the first state.
        let run = run.or_else(|| (steps.is_empty() && !uses_clocks).then(|| self.setup.clone()));
        let found = FoundRun { steps: model.describe_run(steps), ..FoundRun::default() };
        let verdict = match run {
            Some(_) => Verdict::Violated,
            None if uses_clocks => Verdict::NotChecked(Unchecked::ReadsClock),
            None => {
                if property.method == Method::Zones || model.protocol.assumptions().untimed {
                    self.doubts.entry(property.name).or_insert(found);
                }
                return None;
            }
        };

        Some(Decided {
            verdict,
            found: Some(found),
            run,
            is_skipped: false,
            growth: None,
            ..property
        })
    }
}

/// Whether durations may rule out the states in which an untimed search skipped a property.
fn time_may_help<P: ProtocolView>(model: &ProtocolModel<P>, status: SearchStatus) -> bool {
    status == SearchStatus::Exhausted
        && model.has_armed_timer()
        && !model.has_byzantine_faults()
        && !model.protocol.assumptions().untimed
}

/// The panic message for building a model from a scope that was validated before.
pub const ACCEPTED: &str = "a scope that was accepted for the same cluster";

pub fn full_model<P: ProtocolView>(
    setup: &SimulationConfig<P>,
    invariants: Vec<&'static str>,
    scope: SearchScope,
) -> Result<ProtocolModel<P>, String> {
    let model = model_of(setup.clone(), invariants, scope);
    let model = if depends_on_clocks(setup, scope) { model } else { model.ignoring_clocks() };
    // A budget spells a type such as `Lock service` as one word.
    let one_word = |node: &ClusterNode| node.role.en.replace(' ', "");
    let types: Vec<String> = setup.protocol.cluster().nodes.iter().map(one_word).collect();
    model.with_arbitrary(scope.budget.arbitrary)?.with_typed_bounds(scope.budget.bounds, &types)
}

/// Whether the search misses runs because its clocks stand still.
pub fn depends_on_clocks<P: ProtocolView>(setup: &SimulationConfig<P>, scope: SearchScope) -> bool {
    let faults = scope.budget.faults;
    let may_restart = faults.crashes > 0
        || faults.torn_writes > 0
        || scope.events > 0 && !setup.faults.is_empty();
    let protocol = &setup.protocol;
    match protocol.script() {
        Some(script) => script.uses_clocks() || protocol.reads_clock() && may_restart,
        None => {
            protocol.reads_clock() && (may_restart || !protocol.cluster().reads_clock_only_at_start)
        }
    }
}

impl<P: ProtocolView> Search<P> {
    fn method(&self) -> Method {
        match self {
            Search::Untimed(_) => Method::Untimed,
            Search::Zones(_) => Method::Zones,
        }
    }

    fn status(&self) -> SearchStatus {
        match self {
            Search::Untimed(search) => search.status(),
            Search::Zones(search) => search.status(),
        }
    }

    fn counts(&self) -> Counts {
        match self {
            Search::Untimed(search) => search.counts(),
            Search::Zones(search) => search.counts(),
        }
    }

    fn growth(&self) -> Option<Growth> {
        match self {
            Search::Untimed(search) => search.growth(),
            Search::Zones(search) => search.growth(),
        }
    }

    fn run(&self, property: usize) -> Option<Vec<Action<P>>> {
        match self {
            Search::Untimed(search) => search.run(property),
            Search::Zones(search) => search.run(property),
        }
    }
}
