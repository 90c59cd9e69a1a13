//! Liveness under fairness: does a protocol reach its goal once faults have ended?
//!
//! The claim is that every fair, fault-free run from every state within the budget reaches the
//! goal. In such a run any number of timers fire, but the network is timely: it keeps the
//! protocol's bounds on delay, or without them delivers every message before the next timer fires.
//! Fair means that every message, timer, write, request and recovery has its turn, and that a
//! choice that is made again and again takes each of its branches.
//!
//! A built-in protocol is excused where it calls its goal [`Impossible`](splitbrain_sim::Goal). A
//! script is not. Its runs are also followed beyond the goal, which it may lose. If a part of
//! the goal has to stay true, no fair cycle may have a state in which that part is false.
//!
//! A counterexample is a state without steps, or a fair cycle (`graph`, `fair_cycles`), and counts
//! once the simulator has played it (`confirm`). The search begins with an abstraction that has
//! more runs: without time, on the tables of the safety search (`untimed`, `packed`), or with the
//! hulls of zones. If that leaves the goal open, it is repeated with exact zones (`timed`).

mod components;
mod confirm;
mod fair_cycles;
mod graph;
mod packed;
mod round;
mod space;
mod timed;
mod untimed;

use std::mem::replace;
use std::sync::atomic::Ordering;

use splitbrain_sim::protocol::Protocol;
use splitbrain_sim::scheduler::SimulationConfig;
use splitbrain_sim::time::Time;
use splitbrain_sim::world::action::Action;

use crate::growth::Growth;
use crate::liveness::confirm::{Confirmed, confirm};
use crate::liveness::graph::Requirement;
use crate::liveness::round::{Lasso, Progress, Round};
use crate::liveness::space::TypedSpace;
use crate::liveness::timed::Timed;
use crate::liveness::untimed::Untimed;
use crate::protocol_model::ProtocolModel;
use crate::replay::{self, is_worth_replaying};
use crate::settings::{Counts, SearchStatus, Settings};
use crate::verdict::Unchecked;

/// The most spurious counterexamples to replay before switching to zones.
const FIRST_TRIES: u32 = 4;
/// The number of states after which a search without a state limit gives up at its next pause.
const ENDLESS_STATES: u64 = 200_000;

/// The most steps of a run that is shown for a goal without a verdict.
const SHOWN_STEPS_MAX: u32 = 300;

/// The verdict on a protocol's goal.
#[derive(Clone, Debug)]
#[allow(clippy::large_enum_variant, reason = "a search has only one")]
pub enum Liveness<P: Protocol> {
    /// Every fair, fault-free run from every state within the budget reaches the goal.
    Holds,
    /// A run never reaches the goal.
    Violated {
        /// The steps after the model's prefix.
        steps: Vec<Action<P>>,
        /// The number of steps before those that repeat forever; `None` if the run is stuck.
        loop_start: Option<usize>,
        /// A scenario that has been simulated, and stalls.
        run: SimulationConfig<P>,
        /// The time from which that scenario repeats itself; `None` if it is stuck.
        loop_from: Option<Time>,
    },
    /// The search neither proved nor refuted the goal.
    NotChecked(Unchecked),
}

enum Stage<P: Protocol> {
    Untimed(Box<Untimed<P>>),
    Hulls(Box<Timed<P>>),
    Timed(Box<Timed<P>>),
}

impl<P: Protocol> Stage<P> {
    fn space(&mut self) -> &mut dyn TypedSpace<P> {
        match self {
            Stage::Untimed(space) => &mut **space,
            Stage::Hulls(space) | Stage::Timed(space) => &mut **space,
        }
    }
}

/// A search that is suspended while the search with zones runs.
struct Paused<P: Protocol> {
    stage: Stage<P>,
    round: Round,
    has_skipped_goal: bool,
}

/// The search for a fair run that never reaches the goal.
pub struct LivenessSearch<P: Protocol> {
    model: ProtocolModel<P>,
    settings: Settings,
    stage: Stage<P>,
    round: Round,
    /// The counterexamples of this round that the simulator did not confirm.
    failures: u32,
    /// The untimed search, while zones have their turn: a counter often grows only without them.
    paused: Option<Paused<P>>,
    has_tried_zones: bool,
    /// Whether faults or drift were removed from the model, so that the search can only refute the
    /// goal.
    is_narrowed: bool,
    total_states: u64,
    outcome: Option<Liveness<P>>,
}

impl<P: Protocol> LivenessSearch<P> {
    /// Starts a search. The model's safety properties and the order in `settings` are ignored. The
    /// limits apply to the search without time and to the one with zones separately.
    pub fn new(mut model: ProtocolModel<P>, settings: Settings) -> LivenessSearch<P> {
        model.properties.clear();
        model.omits_crash_losses = false;
        // A timer that is shorter than the delay of messages makes a difference only with zones.
        let is_byzantine = model.has_byzantine_faults();
        let mut stage = if model.timing().delay().is_some() || model.needs_zones() || is_byzantine {
            Stage::Hulls(Box::new(Timed::new(model.clone(), true)))
        } else {
            Stage::Untimed(Box::new(Untimed::new(model.clone(), settings)))
        };
        let round = Round::new(stage.space(), requirement(&model), settings);
        // The leases of a built-in protocol never end in a search, so it would only get stuck.
        let is_hopeless = model.depends_on_clocks && requirement(&model) == Requirement::Progress;
        // A Byzantine node never recovers, so there is no run "after the last fault".
        let why = is_byzantine.then_some(Unchecked::Byzantine);
        let why = why.or(is_hopeless.then_some(Unchecked::ReadsClock));
        let why = why.or(model.error.is_some().then_some(Unchecked::Unfinished));
        let outcome = why.map(Liveness::NotChecked);
        LivenessSearch {
            model,
            settings,
            stage,
            round,
            failures: 0,
            paused: None,
            has_tried_zones: false,
            is_narrowed: false,
            total_states: 0,
            outcome,
        }
    }

    /// Explores up to about `states` more states, or plays one counterexample.
    pub fn advance(&mut self, states: usize) {
        if self.outcome.is_some() {
            return;
        }

        let before = self.counts().distinct;
        let progress = self.round.advance(self.stage.space(), states);
        self.total_states += self.counts().distinct - before;
        self.model.coverage().pruned.store(self.round.graph.pruned, Ordering::Relaxed);

        let is_final = matches!(progress, Progress::Explored | Progress::Found(_));
        if let Stage::Untimed(space) = &mut self.stage
            && !space.review(&mut self.settings, is_final)
        {
            return self.begin_round();
        }

        match progress {
            Progress::Running | Progress::Explored => {}
            Progress::Found(_) if matches!(self.stage, Stage::Hulls(_)) => _ = self.begin_zones(),
            Progress::Ended(Some(Unchecked::Diverges)) => self.pause(),
            Progress::Found(lasso) => self.try_lasso(&lasso),
            Progress::Ended(_) if self.failures > 0 || self.is_narrowed => {
                self.give_up(Unchecked::NotReproduced)
            }
            Progress::Ended(Some(why)) => self.give_up(why),
            Progress::Ended(None) if self.model.pruned() > 0 => self.give_up(Unchecked::StateLimit),
            Progress::Ended(None) if self.model.depends_on_clocks => {
                self.give_up(Unchecked::ReadsClock);
            }
            Progress::Ended(None) if self.model.has_skipped_goal() => {
                self.give_up(Unchecked::StoppedAtViolation);
            }
            Progress::Ended(None) => self.outcome = Some(Liveness::Holds),
        }
    }

    /// Returns whether the search goes on, and otherwise why it ended.
    pub fn status(&self) -> SearchStatus {
        match &self.outcome {
            _ if self.model.error.is_some() => SearchStatus::InvalidModel,
            None => SearchStatus::Running,
            Some(Liveness::Violated { .. }) => SearchStatus::StoppedAtViolation,
            Some(Liveness::NotChecked(Unchecked::StateLimit)) => SearchStatus::StoppedAtStates,
            Some(Liveness::NotChecked(Unchecked::MemoryLimit)) => SearchStatus::StoppedAtMemory,
            Some(_) => SearchStatus::Exhausted,
        }
    }

    /// The statistics of the latest search: the one with zones, if it came to that.
    pub fn counts(&self) -> Counts {
        self.round.graph.counts
    }

    /// The number of states that all rounds so far have found, without their initial states.
    pub fn total_states(&self) -> u64 {
        self.total_states
    }

    /// How many of the states explored are within the budget. The others are fault-free.
    pub fn states_within_budget(&self) -> u64 {
        self.round.graph.explored_within
    }

    /// The variable that was still taking new values when the search stopped.
    #[doc(hidden)]
    pub fn growth(&self) -> Option<Growth> {
        match &self.stage {
            Stage::Untimed(space) => space.growth(),
            Stage::Hulls(space) | Stage::Timed(space) => space.growth(),
        }
    }

    /// Returns the steps and the scenario of the longest run so far that ends without the goal, and
    /// that the simulator can play. It proves nothing, but often shows a livelock.
    #[doc(hidden)]
    pub fn longest_miss(&mut self) -> Option<(Vec<Action<P>>, SimulationConfig<P>)> {
        let states = self.round.graph.deepest_missing(self.stage.space(), SHOWN_STEPS_MAX);
        // Neighbours fail alike, so the gaps between the tries grow fast.
        let tries = (0..8).map_while(|nth| states.get(8_usize.pow(nth) - 1));
        for state in tries {
            let mut steps = Vec::new();
            for step in self.round.graph.path_to(*state) {
                self.stage.space().add_actions(step, &mut steps);
            }
            if let Some((mut run, times)) = replay::schedule(&self.model, &steps) {
                run.until = times.into_iter().max()?;
                run.faults.retain(|timed| timed.at <= run.until);
                return Some((steps, run));
            }
        }
        None
    }

    /// The verdict so far.
    pub fn outcome(&self) -> Liveness<P> {
        self.outcome.clone().unwrap_or(Liveness::NotChecked(Unchecked::Unfinished))
    }

    fn begin_round(&mut self) {
        self.round = Round::new(self.stage.space(), requirement(&self.model), self.settings);
        self.failures = 0;
    }

    fn try_lasso(&mut self, lasso: &Lasso) {
        let loops = !lasso.cycle.is_empty();
        if loops && matches!(&self.stage, Stage::Untimed(space) if space.uses_symmetry()) {
            // The cycle may end with nodes exchanged, and only seem fair.
            self.settings.symmetry = false;
            self.stage = Stage::Untimed(Box::new(Untimed::new(self.model.clone(), self.settings)));
            return self.begin_round();
        }
        self.failures += 1;
        if !is_worth_replaying(self.failures) {
            return;
        }
        let [stem, cycle] = [&lasso.stem, &lasso.cycle].map(|steps| {
            let mut actions = Vec::new();
            steps.iter().for_each(|step| self.stage.space().add_actions(*step, &mut actions));
            actions
        });
        // A loop may end when a clock shows some later time.
        let can_be_shown = !(loops && self.model.depends_on_clocks);
        let is_exact = matches!(self.stage, Stage::Timed(_)) || !self.has_zones();
        let confirmed = can_be_shown.then(|| confirm(&self.model, (&stem, &cycle), is_exact));
        if let Some(Confirmed { run, loop_from }) = confirmed.flatten() {
            let loop_start = loops.then_some(stem.len());
            let steps = [stem, cycle].concat();
            self.outcome = Some(Liveness::Violated { steps, loop_start, run, loop_from });
            return;
        }
        if !is_exact && self.failures == FIRST_TRIES {
            self.give_up(Unchecked::NotReproduced);
        }
    }

    fn has_zones(&self) -> bool {
        !self.model.protocol.assumptions().untimed
    }

    fn may_try_zones(&self) -> bool {
        self.has_zones() && !self.has_tried_zones
    }

    /// Switches to the search with exact zones, and returns the search that it replaces.
    fn begin_zones(&mut self) -> Paused<P> {
        // Time may rule out the states in which the goal was skipped.
        let has_skipped_goal =
            self.model.coverage().has_skipped_goal.swap(false, Ordering::Relaxed);
        let mut zones = Stage::Timed(Box::new(Timed::new(self.model.clone(), false)));
        let round = Round::new(zones.space(), requirement(&self.model), self.settings);
        self.failures = 0;
        self.has_tried_zones = true;
        let stage = replace(&mut self.stage, zones);
        Paused { stage, round: replace(&mut self.round, round), has_skipped_goal }
    }

    /// Decides how to go on when fault-free runs have many states, and no counterexample so far.
    fn pause(&mut self) {
        self.round.resume();
        let has_limit = self.settings.states_max < u64::MAX;
        if self.may_try_zones() && matches!(self.stage, Stage::Untimed(_)) {
            let may_resume = has_limit && self.failures == 0;
            let untimed = self.begin_zones();
            self.paused = may_resume.then_some(untimed);
        } else if !has_limit && self.counts().distinct > ENDLESS_STATES {
            self.give_up(Unchecked::Diverges);
        }
    }

    /// Ends a round without a verdict, and goes on with another if that may give one.
    fn give_up(&mut self, why: Unchecked) {
        let is_at_limit = matches!(why, Unchecked::StateLimit | Unchecked::MemoryLimit);
        let time_may_help = why == Unchecked::NotReproduced
            || is_at_limit && self.model.may_shrink_with_zones()
            || self.model.pruned() > 0
            || self.model.has_skipped_goal()
            || matches!(self.stage, Stage::Hulls(_)) && why != Unchecked::NoRequests;
        if time_may_help && self.may_try_zones() {
            self.begin_zones();
            return;
        }

        // A state keeps only its first path, and a narrower model may reach it by a better one.
        if why == Unchecked::NotReproduced
            && self.has_zones()
            && let Some(model) = self.model.narrowed()
        {
            self.model = model;
            self.is_narrowed = true;
            self.begin_zones();
            return;
        }

        if let Some(Paused { stage, round, has_skipped_goal }) = self.paused.take()
            && why != Unchecked::NotReproduced
        {
            self.stage = stage;
            self.round = round;
            self.model.coverage().has_skipped_goal.fetch_or(has_skipped_goal, Ordering::Relaxed);
            return;
        }

        let why = if self.model.depends_on_clocks { Unchecked::ReadsClock } else { why };
        self.outcome = Some(Liveness::NotChecked(why));
    }
}

fn requirement<P: Protocol>(model: &ProtocolModel<P>) -> Requirement {
    if model
        .protocol
        .hooks()
        .and_then(|hooks| hooks.misses_lasting_goal(&model.start().observer))
        .is_some()
    {
        Requirement::LastingGoal
    } else if model.protocol.hooks().is_some() {
        Requirement::ScriptGoal
    } else {
        Requirement::Progress
    }
}
