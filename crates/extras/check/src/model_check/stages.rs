//! Runs the stages of a check one after another, and collects their verdicts.

use splitbrain_explorer::Budget;
use splitbrain_explorer::liveness::{Liveness, LivenessSearch};
use splitbrain_explorer::model::Model;
use splitbrain_explorer::protocol_model::ProtocolModel;
use splitbrain_explorer::settings::{Counts, Order, Reductions, SearchStatus, Settings};
use splitbrain_explorer::timed_search::TimedSearch;
use splitbrain_presentation::notes::dead_end::mark_loop;
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario::validate::ScenarioError;
use splitbrain_sim::assumptions::{CUTS, CUTS_LAST};
use splitbrain_sim::protocol::Property;
use splitbrain_sim::scheduler::{SimulationConfig, actions_of};

use crate::model_check::assumptions::Implied;
use crate::model_check::counterexample::fault_model;
use crate::model_check::decided::{Decided, refuted_by};
use crate::model_check::details::is_at_limit;
use crate::model_check::explain::{UNKNOWN, explain};
use crate::model_check::invariants::{ACCEPTED, Invariants, Reach, depends_on_clocks, full_model};
use crate::model_check::properties::{NOT_SELECTED, UNFINISHED, expectation_of, open_results};
use crate::model_check::report::{
    ArbitraryBudget, Bounds, CheckReport, Expectation, FoundRun, Method, PropertyResult,
    SearchBounds, Unchecked, Verdict,
};
use crate::model_check::sampling::{self, HEAD_START_STATES, Probe, Sampling};
use crate::model_check::{Activity, FirstSearch, ModelCheck, inputs, warnings};
use crate::violation_search::counterexample_story::{IN_EVERY_SCHEDULE, WITH_CLOCKS};
use crate::violation_search::subject::Subject;
use crate::violation_search::{Make, SearchScope, timed_search};

/// If the user set no state limit, a search for liveness or for an example is limited to this many
/// states, or to `FURTHER_TIMES` those of the first search if that is more. The budget bounds the
/// first search, but not the fair runs.
const FURTHER_STATES: u64 = 1_000_000;
const FURTHER_TIMES: u64 = 4;

/// Replaces `FURTHER_STATES` once a violation is known, because the user is waiting to see it.
const STATES_AFTER_VIOLATION: u64 = 30_000;
const BRIEF_STATES: u64 = 20_000;

const BRIEF_SEARCH: Verdict = Verdict::NotChecked(Unchecked::BriefSearch);
const READS_CLOCK: Verdict = Verdict::NotChecked(Unchecked::ReadsClock);

pub struct Stages<P: ProtocolView> {
    subject: Subject<P>,
    setup: SimulationConfig<P>,
    scope: SearchScope,
    settings: Settings,
    /// The property behind each result of the report.
    properties: Vec<Property>,
    is_liveness_brief: bool,
    stage: Stage<P>,
    /// Random runs, which take priority over `stage` while [`Stages::sampled_invariants`] is not
    /// empty.
    sampling: Option<Box<Sampling<P>>>,
    /// Those that have not been tried.
    probes: std::slice::Iter<'static, Probe>,
    report: CheckReport,
    runs: Vec<(usize, Scenario)>,
    longest_miss: Option<(usize, Scenario)>,
    /// Invariants that another property's counterexample violates, with that run. Each waits for
    /// its own search, which may find a shorter one.
    refuted: Vec<Decided<P>>,
    first: FirstSearch,
    /// The states of all searches together.
    states: u64,
    reach: Reach,
    /// Whether a script or a user has stated bounds, even if they allow nothing.
    is_bounded: bool,
}

enum Stage<P: ProtocolView> {
    Invariants(Box<Invariants<P>>),
    Liveness(Box<(ProtocolModel<P>, LivenessSearch<P>)>),
    Examples(Box<Invariants<P>>),
    /// A search of some runs, for invariants whose search has reached its limit.
    Probe(Box<Invariants<P>>),
    /// Random runs for a protocol that reads clocks.
    RunningClocks(Box<Sampling<P>>),
    /// Random runs for the properties whose searches have reached their limits.
    AfterLimit(Box<Sampling<P>>),
    Ended,
}

/// Returns the subject with a script's disk as weak as it may be.
fn searched<P: ProtocolView>(
    mut subject: Subject<P>,
    scope: SearchScope,
) -> Result<Subject<P>, ScenarioError> {
    let protocol = subject.setup()?.protocol;
    let params = &mut subject.scenario.params;
    let may_crash = scope.budget.faults.crashes > 0 || scope.budget.faults.torn_writes > 0;
    if may_crash && let Some(script) = protocol.script() {
        script.weaken_disk(params);
    }
    Ok(subject)
}

/// The bounds of a script's `search` line.
fn own_bounds(protocol: &impl ProtocolView) -> SearchBounds {
    let mut bounds = protocol.hooks().and_then(|hooks| hooks.search_bounds()).unwrap_or_default();
    let items = protocol.script().map_or("", |script| script.restrictions().targeted_faults);
    // One by one, because the script of a released link may repeat a key.
    for item in items.split(',') {
        let Ok(Budget { bounds: targeted, .. }) = item.parse() else { continue };
        match item.split_once('=') {
            Some(("crash", _)) => bounds.crash_targets = targeted.crash_targets,
            Some(("pause", _)) => bounds.pause_targets = targeted.pause_targets,
            _ => {}
        }
    }
    bounds
}

impl<P: ProtocolView> Stages<P> {
    pub fn new(
        scenario: &Scenario,
        make: Make<P>,
        scope: SearchScope,
        settings: Settings,
    ) -> Result<Stages<P>, ScenarioError> {
        let subject = searched(Subject { scenario: scenario.clone(), make }, scope)?;
        let setup = subject.setup()?;
        let protocol = &setup.protocol;
        if let Some(script) = protocol.script() {
            script.watch_coverage();
        }

        let (properties, results) = open_results(protocol, scope.wanted).into_iter().unzip();
        let network = &setup.network;
        let ordered = network.default.fifo || network.links.values().any(|link| link.fifo);
        let assumptions = protocol.assumptions();
        let budget = Budget { bounds: own_bounds(protocol), ..scope.budget.benign() };
        let (scope, prefix_events) = (SearchScope { budget, ..scope }, scope.events);

        let cluster = protocol.cluster();
        let report = CheckReport {
            bounds: Bounds { budget, assumptions, ordered, prefix_events },
            requests: inputs::requests(scenario, &cluster),
            rules_off: match protocol.script() {
                Some(script) => script.rules_off(),
                None => inputs::rules_off(scenario, &cluster),
            },
            properties: results,
            ..CheckReport::default()
        };

        let counts = Counts::default();
        let reductions = Reductions::default();
        let first = FirstSearch { status: SearchStatus::Running, counts, reductions };
        let mut stages = Stages {
            is_liveness_brief: protocol.script().is_none() && scope.wanted.is_none(),
            states: 0,
            probes: Probe::ALL.iter(),
            is_bounded: protocol.hooks().and_then(|hooks| hooks.search_bounds()).is_some(),
            reach: Reach::default(),
            stage: Stage::Ended,
            sampling: None,
            runs: Vec::new(),
            longest_miss: None,
            refuted: Vec::new(),
            subject,
            setup,
            scope,
            settings,
            properties,
            report,
            first,
        };

        // Twins in the prefix rule out a script's partitions, and the extent then names none.
        if stages.scope.budget.bounds.partitions > 0
            && full_model(&stages.setup, Vec::new(), stages.scope).is_err()
        {
            stages.scope.budget.bounds.partitions = 0;
        }

        // An exercise's goal grades its own run: a solution need not reach it under every fault.
        if stages.setup.protocol.script().is_some_and(|script| script.is_exercise())
            && scope.wanted.is_none()
        {
            stages.mark_unchecked(Some(Expectation::Eventually), Unchecked::NotSelected);
        }

        stages.begin_invariants(settings);
        stages.update_report();
        Ok(stages)
    }

    /// Copies the budget to the report, and what the script's runs have shown so far.
    fn update_report(&mut self) {
        let script = self.setup.protocol.script();
        self.report.bounds.budget = self.scope.budget;
        self.report.doubts = script.map_or_default(|script| script.doubts());
        self.report.implied = Implied::of(&self.setup);
    }

    /// The model without invariants.
    fn model(&self) -> ProtocolModel<P> {
        full_model(&self.setup, Vec::new(), self.scope).expect(ACCEPTED)
    }

    /// The properties whose results pass the test.
    fn properties_with(&self, test: impl Fn(&PropertyResult) -> bool) -> Vec<Property> {
        let all = self.properties.iter().zip(&self.report.properties);
        all.filter(|(_, result)| test(result)).map(|(property, _)| *property).collect()
    }

    fn begin_invariants(&mut self, settings: Settings) {
        let names = self.open(Expectation::Always);
        let invariants = Invariants::new(self.setup.clone(), names, self.scope, settings);
        self.stage = Stage::Invariants(Box::new(invariants));
    }

    /// The undecided invariants that the next slice checks with a random run; empty if it is the
    /// exhaustive search's turn.
    fn sampled_invariants(&self) -> Vec<Property> {
        let has_head_start = matches!(&self.stage, Stage::Invariants(search)
            if search.counts().distinct < HEAD_START_STATES
                || search.activity() == Some(Activity::Shrinking));
        if has_head_start
            || !self.sampling.as_ref().is_some_and(|sampling| sampling.has_runs_left())
        {
            return Vec::new();
        }
        self.properties_with(|it| it.expectation == Expectation::Always && sampling::is_open(it))
    }

    fn sample(&mut self, invariants: Vec<Property>) {
        let Some(sampling) = &mut self.sampling else { return };
        let found = sampling.next(invariants);
        self.report.random_runs += 1;
        let Some(found) = found else { return };
        self.record_random_run(found);
        if self.first.status == SearchStatus::Running {
            self.first.status = SearchStatus::StoppedAtViolation;
        }
        if self.settings.stop_at_violation {
            self.stop(Unchecked::StoppedAtViolation);
        } else if let Stage::Invariants(_) = self.stage {
            self.begin_invariants(self.further_settings());
        }
    }

    /// The names of the undecided properties with this expectation.
    fn open(&self, expectation: Expectation) -> Vec<&'static str> {
        let open =
            self.properties_with(|it| it.expectation == expectation && it.verdict == UNFINISHED);
        open.iter().map(|property| property.name).collect()
    }

    fn further_settings(&self) -> Settings {
        let least = if self.report.is_violated() { STATES_AFTER_VIOLATION } else { FURTHER_STATES };
        let states_max = match self.settings.states_max {
            u64::MAX => least.max(FURTHER_TIMES * self.first.counts.distinct),
            limit => limit,
        };
        Settings { states_max, ..self.settings }
    }

    /// The next stage after the invariants that has something to do.
    fn next_stage(&mut self) -> Stage<P> {
        if let Order::Walks(_) = self.settings.order {
            self.mark_unchecked(Some(Expectation::Eventually), Unchecked::Sampled);
        }

        if !self.open(Expectation::Eventually).is_empty() {
            let model = self.model();
            if model.has_byzantine_faults() {
                self.mark_unchecked(Some(Expectation::Eventually), Unchecked::Byzantine);
                return self.next_stage();
            }
            let mut settings = self.further_settings();
            if self.is_liveness_brief {
                settings.states_max = settings.states_max.min(BRIEF_STATES);
            }
            let search = LivenessSearch::new(model.clone(), settings);
            return Stage::Liveness(Box::new((model, search)));
        }

        let names = self.open(Expectation::Sometimes);
        if let Some((protocol, _)) =
            self.setup.protocol.script().and_then(|script| script.examples())
            && !names.is_empty()
        {
            let setup = SimulationConfig { protocol, ..self.setup.clone() };
            let search = Invariants::new(setup, names, self.scope, self.further_settings());
            return Stage::Examples(Box::new(search));
        }

        if let Some(probe) = self.next_probe() {
            return probe;
        }

        let may_find_more = depends_on_clocks(&self.setup, self.scope)
            || self.setup.protocol.reads_clock()
                && self.report.properties.iter().any(sampling::is_open);
        if !may_find_more || self.report.is_violated() {
            return self.stage_after_limit();
        }
        let Ok(search) = self.random_runs() else { return Stage::Ended };
        Stage::RunningClocks(Box::new(Sampling::with_clocks(search, self.model())))
    }

    /// Whether a search has left the property open at its limit, and a random run could violate it.
    /// A goal that is open because of a script's `limit` has been searched to the end.
    fn needs_random_runs(&self, result: &PropertyResult) -> bool {
        let is_script = self.setup.protocol.script().is_some();
        is_at_limit(result.verdict)
            && match result.expectation {
                Expectation::Always => true,
                Expectation::Eventually => is_script && self.report.pruned == 0,
                Expectation::Sometimes => false,
            }
    }

    fn next_probe(&mut self) -> Option<Stage<P>> {
        let open = self
            .properties_with(|it| it.expectation == Expectation::Always && is_at_limit(it.verdict));
        if open.is_empty() || self.report.is_violated() {
            return None;
        }
        let (model, whole) = (self.model(), (self.scope, self.settings));
        let (scope, settings) =
            self.probes.find_map(|probe| probe.narrow(whole, model.needs_zones()))?;
        let names = open.iter().map(|property| property.name).collect();
        Some(Stage::Probe(Box::new(Invariants::new(self.setup.clone(), names, scope, settings))))
    }

    /// Advances a probe by one slice, and returns whether to go on. Only a violation is a verdict.
    fn advance_probe(&mut self, search: &mut Invariants<P>, states: usize, threads: usize) -> bool {
        for decided in search.advance(states, threads) {
            if decided.verdict == Verdict::Violated {
                self.record(Expectation::Always, decided);
            }
        }
        search.activity().is_some() && !self.report.is_violated()
    }

    fn stage_after_limit(&self) -> Stage<P> {
        // With arbitrary faults, random runs have not waited for the limit.
        let is_needed = self.scope.budget.arbitrary.is_empty()
            && self.report.properties.iter().any(|result| self.needs_random_runs(result));
        if !is_needed {
            return Stage::Ended;
        }
        let search = self.random_runs().ok();
        let sampling =
            search.map(|it| Sampling::after_limit(it, self.model(), self.settings.states_max));
        sampling
            .filter(Sampling::has_runs_left)
            .map_or(Stage::Ended, |it| Stage::AfterLimit(Box::new(it)))
    }

    /// Creates the search by random runs. These always heal their cuts, so their cuts are limited
    /// to the number of heals allowed.
    fn random_runs(&self) -> Result<TimedSearch<P>, ScenarioError> {
        let mut search = timed_search(&self.subject, self.scope)?;
        search.budget.cuts =
            search.budget.cuts.min(self.scope.budget.bounds.heals.unwrap_or(u32::MAX));
        Ok(search)
    }

    /// Whether the user asked for one property, which has turned out to be violated.
    fn is_wanted_violated(&self) -> bool {
        self.report.properties.iter().any(|result| {
            result.index.is_some()
                && result.index == self.scope.wanted
                && result.verdict == Verdict::Violated
        })
    }

    /// Recomputes the warnings. It is called after each stage, because each adds to a script's
    /// coverage.
    fn warn(&mut self) {
        let counts = Budget { bounds: SearchBounds::default(), ..self.scope.budget };
        let has_budget = self.is_bounded || counts != Budget::default();
        self.report.warnings =
            warnings::of_search(&self.setup.protocol, self.scope.budget, has_budget, &self.reach);
    }

    /// Enables random runs as a last resort if a counterexample could not be reproduced.
    fn sample_if_in_doubt(&mut self) {
        let mut verdicts = self.report.properties.iter().map(|result| result.verdict);
        if self.sampling.is_none()
            && verdicts.any(|verdict| verdict == Verdict::NotChecked(Unchecked::NotReproduced))
        {
            let search = self.random_runs().ok();
            self.sampling =
                search.map(|search| Box::new(Sampling::with_faults(search, self.model())));
        }
    }

    /// Marks the undecided properties with this expectation, or all of them, as not checked.
    fn mark_unchecked(&mut self, expectation: Option<Expectation>, why: Unchecked) {
        for result in &mut self.report.properties {
            let is_meant = expectation.is_none_or(|meant| meant == result.expectation);
            if is_meant && result.verdict == UNFINISHED {
                result.verdict = Verdict::NotChecked(why);
            }
        }
    }

    /// Records a verdict in the report. For a `sometimes`, `decided` is the verdict on its
    /// negation.
    fn record(&mut self, expectation: Expectation, decided: Decided<P>) {
        let Some(position) = self.position(decided.name, expectation) else { return };
        let is_example = expectation == Expectation::Sometimes;
        if decided.verdict == Verdict::Violated && !is_example {
            let prefix_length = actions_of(&self.setup, self.scope.events).len();
            self.refuted.extend(refuted_by(&decided, prefix_length));
        }

        let mut explanation =
            explain(&self.setup.protocol, self.properties[position], &decided, is_example);
        if let (Some(found), Some(run)) = (&mut explanation.counterexample, &decided.run) {
            let property = self.properties[position];
            found.explanation.extend(fault_model::remark(run, property, self.scope.budget));
        }
        let is_unknown = explanation.doubt.is_some();

        let result = &mut self.report.properties[position];
        result.explanation = explanation;
        result.verdict = match (decided.verdict, expectation) {
            _ if is_unknown => UNKNOWN,
            (Verdict::Violated, Expectation::Sometimes) => Verdict::Holds,
            (Verdict::Violated, _) => Verdict::Violated,
            _ if depends_on_clocks(&self.setup, self.scope) => READS_CLOCK,
            (Verdict::Holds, Expectation::Sometimes) => Verdict::Violated,
            (verdict, _) => verdict,
        };
        result.method = decided.method;
        result.states = decided.states;
        result.run = decided.found;

        let Some(run) = decided.run else { return };
        let how =
            if decided.method == Method::RandomRuns { WITH_CLOCKS } else { IN_EVERY_SCHEDULE };
        let mut scenario = match result.index {
            _ if decided.verdict != Verdict::Violated => self.subject.with(&run),
            Some(index) => self.subject.counterexample(run, index, how),
            None => self.subject.example(run, decided.name),
        };
        if let Some(from) = result.run.as_ref().and_then(|found| found.loop_from) {
            mark_loop(&mut scenario.story, from);
        }

        if decided.verdict == Verdict::Violated {
            self.longest_miss.take_if(|(missed, _)| *missed == position);
            self.runs.push((position, scenario));
        } else {
            self.longest_miss = Some((position, scenario));
        }
    }

    /// Advances a search of invariants by one slice, and returns whether it has more to do.
    fn advance_invariants(
        &mut self,
        search: &mut Invariants<P>,
        expectation: Expectation,
        (states, threads): (usize, usize),
    ) -> bool {
        if search.activity().is_some() {
            let before = search.counts().distinct;
            for mut decided in search.advance(states, threads) {
                // An example may lie beyond a pruned state.
                if expectation == Expectation::Sometimes
                    && decided.verdict == Verdict::Holds
                    && search.reach.pruned > 0
                {
                    decided.verdict = Verdict::NotChecked(Unchecked::StateLimit);
                }
                self.record(expectation, decided);
            }
            self.states += search.counts().distinct.saturating_sub(before);
            self.report.pruned = self.report.pruned.max(search.reach.pruned);
        }

        if self.first.status == SearchStatus::Running
            && expectation == Expectation::Always
            && let Some(first) = search.current()
        {
            self.first = first;
        }

        if self.report.is_violated() {
            search.settings = self.further_settings();
        }
        search.activity().is_some()
    }

    /// Records, for each property that is undecided when time runs out, the number of states
    /// checked and any variable that kept growing.
    fn record_progress(&mut self, search: &Invariants<P>, expectation: Expectation) {
        let growth = search.growth();
        for (position, result) in self.report.properties.iter_mut().enumerate() {
            if result.expectation != expectation || result.verdict != UNFINISHED {
                continue;
            }
            result.explanation.growth = growth.clone().map(Into::into);
            if let Some(checked) = search.checked_so_far(self.properties[position].name) {
                (result.method, result.states) = checked;
            }
        }
    }

    fn conclude_liveness(
        &mut self,
        model: &ProtocolModel<P>,
        search: &mut LivenessSearch<P>,
        outcome: Liveness<P>,
    ) {
        let (verdict, mut found, mut run) = match outcome {
            Liveness::Holds => (Verdict::Holds, None, None),
            Liveness::NotChecked(_) if self.is_liveness_brief => (BRIEF_SEARCH, None, None),
            Liveness::NotChecked(why) => (Verdict::NotChecked(why), None, None),
            Liveness::Violated { steps, loop_start, run, loop_from } => {
                let steps = model.describe_run(&steps);
                let found = FoundRun { steps, loop_start, loop_from, link: None };
                (Verdict::Violated, Some(found), Some(run))
            }
        };
        self.report.pruned = self.report.pruned.max(model.pruned());

        let Some(&name) = self.open(Expectation::Eventually).first() else { return };
        let is_skipped = verdict != Verdict::Violated && model.has_skipped_goal();
        if is_at_limit(verdict)
            && !is_skipped
            && let Some((steps, longest)) = search.longest_miss()
        {
            found = Some(FoundRun { steps: model.describe_run(&steps), ..FoundRun::default() });
            run = Some(longest);
        }

        // A goal behind a `limit` is open, too, but its search has come to an end.
        let Counts { distinct: states, waiting, .. } = search.counts();
        let growth = if is_at_limit(verdict) && waiting > 0 { search.growth() } else { None };
        let method = Method::Fairness;
        let decided = Decided { name, verdict, method, states, found, run, is_skipped, growth };
        self.record(Expectation::Eventually, decided);
    }

    /// Tries a random run for these properties, and returns whether it violates one.
    fn try_random_run(&mut self, sampling: &mut Sampling<P>, properties: Vec<Property>) -> bool {
        self.report.random_runs += 1;
        sampling.next(properties).map(|found| self.record_random_run(found)).is_some()
    }

    /// Tries a random run for the properties that need one, and returns whether to try more.
    fn sample_after_limit(&mut self, sampling: &mut Sampling<P>) -> bool {
        let open = self.properties_with(|result| self.needs_random_runs(result));
        if open.is_empty() {
            return false;
        }
        for (property, result) in self.properties.iter().zip(&mut self.report.properties) {
            result.explanation.random_runs += u32::from(open.contains(property));
        }
        let is_found = self.try_random_run(sampling, open);
        sampling.has_runs_left() && !(is_found && self.settings.stop_at_violation)
    }

    fn advance_stage(&mut self, states: usize, threads: usize) {
        let invariants = self.sampled_invariants();
        if !invariants.is_empty() {
            return self.sample(invariants);
        }

        let mut stage = std::mem::replace(&mut self.stage, Stage::Ended);
        let goes_on = match &mut stage {
            Stage::Invariants(search) => {
                let goes_on =
                    self.advance_invariants(search, Expectation::Always, (states, threads));
                self.reach.clone_from(&search.reach);
                if !goes_on {
                    self.sample_if_in_doubt();
                }
                goes_on
            }
            Stage::Examples(search) => {
                self.advance_invariants(search, Expectation::Sometimes, (states, threads))
            }
            Stage::Probe(search) => self.advance_probe(search, states, threads),
            Stage::Liveness(liveness) => {
                let (model, search) = &mut **liveness;
                let before = search.total_states();
                search.advance(states);
                self.states += search.total_states() - before;
                if self.first.status == SearchStatus::Running {
                    // There was no invariant to search.
                    self.first.status = search.status();
                    self.first.counts = search.counts();
                }
                let goes_on = search.status() == SearchStatus::Running;
                if !goes_on {
                    self.conclude_liveness(model, search, search.outcome());
                }
                goes_on
            }
            Stage::RunningClocks(sampling) => {
                let selected =
                    self.properties_with(|it| it.index.is_some() && it.verdict != NOT_SELECTED);
                if self.try_random_run(sampling, selected) || !sampling.has_runs_left() {
                    return;
                }
                true
            }
            Stage::AfterLimit(sampling) => {
                if self.sample_after_limit(sampling) {
                    self.stage = stage;
                }
                return;
            }
            Stage::Ended => return,
        };

        if self.settings.stop_at_violation && self.report.is_violated() {
            return self.stop(Unchecked::StoppedAtViolation);
        }
        if self.is_wanted_violated() {
            return self.stop(Unchecked::NotSelected);
        }

        if !goes_on {
            stage = self.next_stage();
            self.warn();
        }
        self.stage = stage;
    }

    /// Overrules the searches that have ended without a violation of a refuted invariant. A replay
    /// can find more than they do, because it fires every timer that is due.
    fn refute(&mut self) {
        for decided in std::mem::take(&mut self.refuted) {
            let Some(position) = self.position(decided.name, Expectation::Always) else { continue };
            let PropertyResult { verdict, states, .. } = self.report.properties[position];
            match verdict {
                Verdict::Violated | NOT_SELECTED => {}
                UNFINISHED => self.refuted.push(decided),
                _ => self.record(Expectation::Always, Decided { states, ..decided }),
            }
        }
    }

    /// The index of a property's result in the report.
    fn position(&self, name: &str, expectation: Expectation) -> Option<usize> {
        let mut all = self.properties.iter().zip(&self.report.properties);
        all.position(|(property, result)| {
            property.name == name && result.expectation == expectation
        })
    }

    /// Marks the searches that [`Stages::further_settings`] has stopped, and no limit of the user.
    fn name_own_limits(&mut self) {
        if self.settings.states_max != u64::MAX || self.report.pruned > 0 {
            return;
        }
        let is_violated = self.report.is_violated();
        for result in &mut self.report.properties {
            if result.verdict == Verdict::NotChecked(Unchecked::StateLimit) {
                result.explanation.has_given_up = true;
                if is_violated {
                    result.verdict = Verdict::NotChecked(Unchecked::StoppedAtViolation);
                }
            }
        }
    }

    fn record_random_run(&mut self, (property, run): (Property, SimulationConfig<P>)) {
        let decided = Decided {
            name: property.name,
            verdict: Verdict::Violated,
            method: Method::RandomRuns,
            states: self.report.random_runs.into(),
            found: Some(FoundRun::default()),
            run: Some(run),
            is_skipped: false,
            growth: None,
        };
        self.record(expectation_of(property), decided);
    }
}

impl<P: ProtocolView> ModelCheck for Stages<P> {
    fn activity(&self) -> Option<Activity> {
        let untimed = Activity::Searching(Method::Untimed);
        match &self.stage {
            _ if !self.sampled_invariants().is_empty() => Some(untimed),
            Stage::Invariants(search) | Stage::Examples(search) => {
                Some(search.activity().unwrap_or(untimed))
            }
            Stage::Liveness(_) => Some(Activity::Searching(Method::Fairness)),
            Stage::Probe(_) | Stage::RunningClocks(_) | Stage::AfterLimit(_) => {
                Some(Activity::Searching(Method::RandomRuns))
            }
            Stage::Ended => None,
        }
    }

    fn advance(&mut self, states: usize, threads: usize) {
        self.advance_stage(states, threads);
        self.refute();
        if let Stage::Ended = self.stage {
            self.name_own_limits();
        }
        self.update_report();
    }

    fn select_liveness(&mut self, is_selected: bool) {
        self.is_liveness_brief = false;
        if !is_selected {
            self.mark_unchecked(Some(Expectation::Eventually), Unchecked::NotSelected);
        }
    }

    fn allow(&mut self, arbitrary: ArbitraryBudget) -> Result<(), String> {
        if arbitrary.is_empty() {
            return Ok(());
        }
        let budget = Budget { arbitrary, ..self.scope.budget };
        full_model(&self.setup, Vec::new(), SearchScope { budget, ..self.scope })?;
        let search = self.random_runs().map_err(|error| error.to_string())?;
        self.scope.budget = budget;
        self.update_report();
        self.sampling = Some(Box::new(Sampling::with_faults(search, self.model())));
        self.begin_invariants(self.settings);
        Ok(())
    }

    fn bound(&mut self, bounds: SearchBounds) -> Result<(), String> {
        let budget = Budget { bounds, ..self.scope.budget };
        full_model(&self.setup, Vec::new(), SearchScope { budget, ..self.scope })?;
        if bounds.heals.is_some() && self.setup.protocol.script().is_some() {
            let params = &mut self.subject.scenario.params;
            params.set(&[CUTS], CUTS.key, CUTS_LAST).map_err(|error| error.to_string())?;
            self.setup = self.subject.setup().map_err(|error| error.to_string())?;
            if let Some(script) = self.setup.protocol.script() {
                script.watch_coverage();
            }
        }
        self.scope.budget = budget;
        self.update_report();
        self.is_bounded = true;
        self.begin_invariants(self.settings);
        // Random runs keep the bounds, too.
        self.allow(self.scope.budget.arbitrary)
    }

    fn states(&self) -> u64 {
        self.states.max(self.first.counts.distinct)
    }

    fn stop(&mut self, why: Unchecked) {
        match std::mem::replace(&mut self.stage, Stage::Ended) {
            _ if why != Unchecked::TimeLimit => {}
            Stage::Invariants(search) => self.record_progress(&search, Expectation::Always),
            Stage::Examples(search) => self.record_progress(&search, Expectation::Sometimes),
            Stage::Liveness(mut liveness) if !self.is_liveness_brief => {
                let (model, search) = &mut *liveness;
                self.conclude_liveness(model, search, Liveness::NotChecked(why));
            }
            _ => {}
        }
        self.warn();
        self.sampling = None;
        self.mark_unchecked(None, why);
        self.refute();
        self.name_own_limits();
        self.update_report();
    }

    fn leave_to_random_runs(&mut self) {
        self.stop(Unchecked::TimeLimit);
        self.stage = self.next_probe().unwrap_or_else(|| self.stage_after_limit());
    }

    fn report(&self) -> &CheckReport {
        &self.report
    }

    fn runs(&self) -> &[(usize, Scenario)] {
        &self.runs
    }

    fn longest_miss(&self) -> Option<&(usize, Scenario)> {
        self.longest_miss.as_ref()
    }

    fn first_search(&self) -> &FirstSearch {
        &self.first
    }

    fn counts(&self) -> Counts {
        match &self.stage {
            Stage::Invariants(search) | Stage::Examples(search) | Stage::Probe(search) => {
                search.counts()
            }
            Stage::Liveness(liveness) => liveness.1.counts(),
            Stage::RunningClocks(_) | Stage::AfterLimit(_) | Stage::Ended => Counts::default(),
        }
    }
}
