//! A recorded run. Snapshots at regular intervals make every state quick to recompute.

use std::cell::RefCell;

use crate::event::{Event, EventCategory, EventKind};
use crate::fault::Fault;
use crate::protocol::{Goal, ObservationKind, Protocol};
use crate::recording::cursor::Cursor;
use crate::recording::load::Load;
use crate::recording::spaced::{Spaced, UNLIMITED};
use crate::recording::trace::{EventRecord, Trace};
use crate::scheduler::{Simulation, SimulationConfig};
use crate::time::Time;
use crate::world::World;
use crate::world::network::Latency;
use crate::world::partition::isolated_nodes;
use crate::world_view::{RunLimit, WorldAfterEvent};

const SNAPSHOTS_MAX: usize = 2_048;
/// The most copies of the observer that a run keeps. They are fewer than the snapshots, because an
/// observer grows with the length of the run.
const OBSERVERS_MAX: usize = 32;
/// The time for one message and one forced write that the protocols' stall timeouts already allow
/// for.
const USUAL_HOP_US: u64 = 15_000;
/// The most sequential messages that a run may need to reach its goal: an election, then a write
/// down a long chain.
const HOPS_MAX: u64 = 20;

/// A recorded run of a [`SimulationConfig`], simulated up to some event.
#[derive(Debug)]
pub struct Run<P: Protocol> {
    pub(super) setup: SimulationConfig<P>,
    pub(super) latest: Simulation<P>,
    pub(super) observer: P::Observer,
    pub(super) trace: Trace<P>,
    pub(super) snapshots: Spaced<Simulation<P>>,
    /// Copies of the observer and the load, each taken at the same event as a snapshot.
    pub(super) observers: Spaced<(P::Observer, Load)>,
    /// The resources that a script's run has used. It stays zero for protocols written in Rust.
    pub(super) load: Load,
    /// The resource limit that the last event has reached, if any.
    pub(super) limit: Option<RunLimit>,
    pub(super) finished: bool,
    cursor: RefCell<Cursor<P>>,
}

impl<P: Protocol> Run<P> {
    /// Creates a run in which no event has been simulated yet.
    pub fn new(setup: SimulationConfig<P>) -> Run<P> {
        // A script's run keeps all of its snapshots, because `Load` already limits their size.
        let is_script = setup.protocol.hooks().is_some();
        let (snapshots_max, observers_max) =
            if is_script { (UNLIMITED, UNLIMITED) } else { (SNAPSHOTS_MAX, OBSERVERS_MAX) };
        Run::with_snapshot_limits(setup, snapshots_max, observers_max)
    }

    /// Creates a run like [`Run::new`], but keeps few snapshots. It simulates faster, but a seek to
    /// an earlier state may have to recompute most of the run.
    pub fn with_few_snapshots(setup: SimulationConfig<P>) -> Run<P> {
        let (snapshots_max, observers_max) = (2, 2);
        Run::with_snapshot_limits(setup, snapshots_max, observers_max)
    }

    fn with_snapshot_limits(
        setup: SimulationConfig<P>,
        snapshots_max: usize,
        observers_max: usize,
    ) -> Run<P> {
        let latest = Simulation::new(&setup);
        let cursor = Cursor::at(&(0, latest.clone()));
        Run {
            snapshots: Spaced::new(latest.clone(), snapshots_max),
            observers: Spaced::new(Default::default(), observers_max),
            setup,
            load: Load::default(),
            limit: None,
            latest,
            observer: P::Observer::default(),
            trace: Trace::default(),
            finished: false,
            cursor: RefCell::new(cursor),
        }
    }

    /// Returns the configuration of the run.
    pub fn setup(&self) -> &SimulationConfig<P> {
        &self.setup
    }

    /// Returns the trace of the events simulated so far.
    pub fn trace(&self) -> &Trace<P> {
        &self.trace
    }

    /// The simulation after the last simulated event.
    pub fn latest(&self) -> &Simulation<P> {
        &self.latest
    }

    /// Returns the observer's memory after the last simulated event.
    pub fn observer(&self) -> &P::Observer {
        &self.observer
    }

    /// Returns the number of events simulated so far.
    pub fn event_count(&self) -> u32 {
        self.trace.events.len() as u32
    }

    /// Returns whether the run has ended.
    pub fn is_finished(&self) -> bool {
        self.finished
    }

    /// Returns the time up to which the run has been simulated: its configured end once it has
    /// finished, and otherwise the time of the last event.
    pub fn simulated(&self) -> Time {
        if self.finished { self.setup.until } else { self.latest.now() }
    }

    /// Like [`Run::simulated`], but returns the time of the last event if the run ended early at a
    /// [`RunLimit`].
    pub fn known_until(&self) -> Time {
        if self.limit.is_some() { self.latest.now() } else { self.simulated() }
    }

    /// Simulates up to `events` more events.
    pub fn advance(&mut self, events: u32) {
        for _ in 0..events {
            if !self.step(|_, _, _, _| {}) {
                return;
            }
        }
    }

    /// Simulates the next event and returns whether there was one. `watch` receives the protocol,
    /// the event with all its details, the simulation after it and the event's index.
    pub fn step(&mut self, watch: impl FnOnce(&P, &Event<P>, &Simulation<P>, u32)) -> bool {
        // Event numbers are 32 bits wide, far more than a run needs.
        let is_full = self.trace.events.len() >= u32::MAX as usize - 1;
        let ends = self.finished || is_full || self.limit.is_some();
        let steps_before = self.setup.protocol.hooks().map(|hooks| hooks.steps_taken());
        let event = if ends { None } else { self.latest.step(&self.setup) };
        self.finished = event.is_none();

        if let Some(event) = event {
            let protocol = &self.setup.protocol;
            if let Some(before) = steps_before {
                let steps =
                    protocol.hooks().map(|hooks| hooks.steps_taken()).unwrap_or(before) - before;
                self.load.add_event(protocol, &event, steps);
            }
            watch(protocol, &event, &self.latest, self.event_count());
            self.record(event, steps_before.is_some());
        }
        !self.finished
    }

    /// Returns the status of the liveness goal after the last simulated event.
    pub fn goal(&self) -> Goal {
        self.trace.goals.last().map_or(Goal::Idle, |(_, _, goal)| *goal)
    }

    /// Returns how long the liveness goal may stay unreached in this run: the protocol's stall
    /// timeout, lengthened for slow links, disks and nodes.
    pub fn stall_timeout_us(&self) -> u64 {
        let SimulationConfig { protocol, network, disk, faults, .. } = &self.setup;
        // A run in which nothing more can happen is not slow.
        if self.goal() != Goal::Reached && self.latest.is_over(&self.setup) {
            return protocol.stall_timeout_us();
        }

        // The slowest hop: a message on the slowest link, the worst slowdown by a fault, and a
        // forced write.
        let slow_us = |latency| match latency {
            Latency::Fixed { us } | Latency::Uniform { max_us: us, .. } => us,
            Latency::Exponential { min_us, mean_us } => min_us + mean_us,
        };
        let links = network.links.values().map(|link| slow_us(link.latency));
        let added = faults.iter().map(|timed| match timed.fault {
            Fault::SlowLink { extra_us: us, .. } | Fault::SlowNode { step_us: us, .. } => us,
            _ => 0,
        });
        let hop_us = links.fold(slow_us(network.default.latency), u64::max)
            + added.fold(0, u64::max)
            + slow_us(disk.force);

        // A delay that the protocol assumes is not slow for it.
        let assumed_us = protocol.assumptions().delay.map_or(0, |delay| delay.min_us);
        let slower_us = hop_us.saturating_sub(USUAL_HOP_US + assumed_us);
        protocol.stall_timeout_us().saturating_add(HOPS_MAX * slower_us)
    }

    /// Returns the time from which the run counts as stalled, if its liveness goal has stayed
    /// possible but unreached for longer than the stall timeout, and still is.
    pub fn stalled_since(&self) -> Option<Time> {
        let (_, since, goal) = self.trace.goals.last()?;
        let timeout_us = self.stall_timeout_us();
        let is_stalled = *goal == Goal::Possible && self.known_until().since(*since) > timeout_us;
        let is_checked = || self.latest.world.checks_liveness(&self.setup.protocol);
        (is_stalled && is_checked()).then(|| *since + timeout_us)
    }

    /// Detects a stall in a script's finished run that misses its liveness goal while a node stays
    /// down. Returns when the wait began, and from when it counts as a stall: after the stall
    /// timeout, or as soon as nothing more can happen. Returns `None` if a node is still paused or
    /// a link still cut, because that explains the wait.
    pub fn stall_with_node_down(&self) -> Option<(Time, Time)> {
        let &(_, changed, goal) = self.trace.goals.last()?;
        let (protocol, world) = (&self.setup.protocol, &self.latest.world);
        let is_judged = goal == Goal::Impossible
            && protocol.hooks().is_some()
            && self.finished
            && world.checks_liveness(protocol)
            && !self.latest.has_input_left(&self.setup)
            && world.cuts().next().is_none()
            && !world.nodes().any(|(_, node)| node.paused);
        if !is_judged {
            return None;
        }

        // The wait begins again with each fault and each reply to a client.
        let last_answer = self.trace.events.iter().rfind(|event| event.answers).map(|it| it.time);
        let since = changed.max(self.last_fault().max(last_answer).unwrap_or_default());

        if self.latest.is_over(&self.setup) {
            return Some((since, self.latest.now()));
        }
        let timeout_us = self.stall_timeout_us();
        (self.known_until().since(since) > timeout_us).then(|| (since, since + timeout_us))
    }

    /// Detects flapping in a finished run: a goal that must eventually stay true keeps turning
    /// false. Returns the index of the event at which it last did. That event must come more than
    /// the stall timeout after the last fault and request, and the run must end within twice the
    /// time between the last two such events.
    #[doc(hidden)]
    pub fn flapping(&self) -> Option<u32> {
        if !self.finished || self.latest.is_over(&self.setup) {
            return None;
        }
        self.setup.protocol.hooks().and_then(|hooks| hooks.misses_lasting_goal(&self.observer))?;

        // The last two losses of the goal, if no fault or request explains them.
        let last_request = self.setup.requests.last().map(|(at, ..)| *at);
        let calm_from = self.last_fault().max(last_request).unwrap_or_default();
        let findings = self.trace.observations.iter().rev();
        let mut losses = findings.filter(|(_, found)| found.kind == ObservationKind::GoalLost);
        let event = losses.next()?.0;
        let last = self.trace.time(event);
        let mut earlier = losses.map(|(event, _)| self.trace.time(*event));
        let before = earlier.find(|at| *at < last).filter(|at| *at >= calm_from)?;

        let is_late = last.since(calm_from) > self.stall_timeout_us();
        (is_late && self.known_until().since(last) <= 2 * last.since(before)).then_some(event)
    }

    /// Returns the time of the last fault. Message delays don't count, because a network may be
    /// slow forever.
    fn last_fault(&self) -> Option<Time> {
        let mut faults = self.setup.faults.iter();
        faults.rfind(|timed| !matches!(timed.fault, Fault::Delay { .. })).map(|timed| timed.at)
    }

    /// Simulates all remaining events.
    pub fn finish(mut self) -> Run<P> {
        while !self.finished {
            self.advance(1 << 16);
        }
        self
    }

    /// Appends an event to the trace, runs the observer on the new state, updates the liveness
    /// goal, and takes a snapshot if one is due.
    fn record(&mut self, event: Event<P>, is_script: bool) {
        let index = self.event_count();
        let is_twin = matches!(event.kind, EventKind::Twinned { .. });
        let is_byzantine = is_twin || matches!(event.kind, EventKind::Lied { .. });
        self.trace.push(event);
        for note in self.latest.explanations.due.drain(..) {
            self.trace.explained_notes.push((index, note));
        }
        let EventRecord { time, category, node, answers, .. } = self.trace.events[index as usize];

        if is_twin || matches!(category, EventCategory::Cut | EventCategory::Heal) {
            self.trace.set_isolated(&isolated_nodes(&self.latest.world));
        }

        let flood = self.latest.is_flooded().then_some(RunLimit::InFlight);
        self.limit = flood.or(self.load.is_full().then_some(RunLimit::Memory));

        // The observer checks what the event may have changed.
        let world = &self.latest.world;
        // All nodes run `on_start` before the first event, so that event may have changed them all.
        let node = node.filter(|node| node.0 < world.original_count());
        let changed = node.map_or(0..0, |node| node.0..node.0 + 1);
        let changed = if index == 0 { 0..self.setup.protocol.nodes() } else { changed };
        let clock_us = |id| self.latest.runtime(id).clock.reading_us(time);
        let view = WorldAfterEvent {
            world,
            changed,
            connectivity_changed: index == 0 || is_byzantine || category.changes_connectivity(),
            limit: self.limit,
            clock_us: &clock_us,
        };

        let mut findings = Vec::new();
        self.setup.protocol.observe(&mut self.observer, &view, &mut findings);
        world.retain_checked(&self.setup.protocol, &mut findings);
        for found in findings {
            if is_script {
                self.load.add_finding(&self.setup.protocol, &found.finding);
            }
            if found.kind == ObservationKind::Explanation {
                self.trace.explained_findings.push((index, found.finding));
            } else {
                self.trace.observations.push((index, found));
            }
        }

        // A reply to a client is progress, so it restarts the wait for the goal.
        let goal = self.setup.protocol.goal(&self.observer, &self.latest.world);
        let waits_again = answers && goal == Goal::Possible;
        if waits_again || self.trace.goals.last().is_none_or(|(_, _, last)| *last != goal) {
            self.trace.goals.push((index, time, goal));
        }

        let is_due =
            if is_script { self.load.wants_snapshot() } else { self.wants_snapshot(index + 1) };
        if is_due && self.limit.is_none() {
            self.take_snapshot(index + 1, is_script);
        }
    }

    /// Returns whether a snapshot is due after `applied` events. A large simulation is copied less
    /// often, so that snapshots add the same cost to each event in a cluster of any size.
    fn wants_snapshot(&self, applied: u32) -> bool {
        self.snapshots.wants(applied)
            && (applied as usize).is_multiple_of(self.latest.snapshot_cost().next_power_of_two())
    }

    fn take_snapshot(&mut self, applied: u32, is_script: bool) {
        // A snapshot counts even if it is not kept, so that a run always ends at the same event.
        if is_script {
            self.load.add_snapshot(&self.setup.protocol, &self.latest, &self.observer);
        }

        if self.snapshots.wants(applied) {
            self.snapshots.push(applied, self.latest.clone());
        }

        self.snapshots.thin_out(applied);
        self.observers.thin_out(applied);
        if self.observers.wants(applied) {
            self.observers.push(applied, (self.observer.clone(), self.load));
        }
    }

    /// Moves the seek cursor back to the start of the run, which discards the state that it has
    /// cached.
    pub(super) fn reset_cursor(&mut self) {
        self.cursor = RefCell::new(Cursor::at(self.snapshots.latest(0)));
    }

    /// Calls `look` with the simulation after `applied` events and with the world before the last
    /// of them. That simulation has no hash; see [`Run::latest`].
    pub fn with_state_at<T>(
        &self,
        applied: u32,
        look: impl FnOnce(&Simulation<P>, &World<P>) -> T,
    ) -> T {
        let mut cursor = self.cursor.borrow_mut();
        cursor.seek(applied.min(self.event_count()), &self.snapshots, &self.setup);
        look(&cursor.sim, &cursor.before)
    }

    /// Recomputes the event at `index` with all its details.
    pub fn replay(&self, index: u32) -> Option<Event<P>> {
        if index >= self.event_count() {
            return None;
        }
        let mut cursor = self.cursor.borrow_mut();
        cursor.seek(index, &self.snapshots, &self.setup);
        cursor.step(&self.setup)
    }
}
