//! Confirms a counterexample in the simulator. A stall alone proves nothing, because a run may just
//! be slow. The run must also come to an end, or return to a state that it was in before, with
//! every message and timer of that state gone in between, or follow a cycle of the zone graph.

use std::collections::BTreeMap;
use std::hash::Hasher;

use splitbrain_sim::fault::Fault;
use splitbrain_sim::fingerprint::Fingerprint;
use splitbrain_sim::protocol::{Goal, Protocol};
use splitbrain_sim::recording::run::Run;
use splitbrain_sim::scheduler::{Simulation, SimulationConfig};
use splitbrain_sim::time::Time;
use splitbrain_sim::world::action::Action;

use crate::protocol_model::ProtocolModel;
use crate::replay;
use crate::replay::bounds::Bounds;

/// The time that a run goes on after it counts as stalled.
const AFTERMATH_US: u64 = 20_000;
/// The most events to simulate.
const EVENTS_MAX: u32 = 50_000;
/// The most repetitions of a cycle to schedule before testing whether the run loops by itself.
const FREE_ROUNDS_MAX: usize = 2;
/// The most steps to schedule when a loop is repeated.
const STEPS_MAX: usize = 1_000;
/// The most delay faults that shrinking tries to remove, one by one.
const DELAYS_MAX: usize = 40;

/// A simulated run that never reaches the goal.
pub struct Confirmed<P: Protocol> {
    pub run: SimulationConfig<P>,
    /// The time at which the run's loop begins; `None` if the run ends in a deadlock.
    pub loop_from: Option<Time>,
}

/// Finds a run that takes the steps of `stem`, and then repeats `cycle` or is stuck. `is_exact`
/// says that time is known to allow the cycle forever.
pub fn confirm<P: Protocol>(
    model: &ProtocolModel<P>,
    (stem, cycle): (&[Action<P>], &[Action<P>]),
    is_exact: bool,
) -> Option<Confirmed<P>> {
    let loops = !cycle.is_empty();
    let mut steps = stem.to_vec();
    let bounds = Bounds::new(model);
    let mut rounds = 0;
    loop {
        let (run, times) = replay::schedule(model, &steps)?;
        if rounds <= FREE_ROUNDS_MAX
            && let Some(confirmed) = simulate(&bounds, run.clone(), loops)
        {
            return Some(without_needless_delays(&bounds, confirmed));
        }
        // A loop that depends on a race does not go on by itself, and needs times for every round.
        let until = times.iter().copied().max().unwrap_or_default();
        let run = SimulationConfig { until, ..run };
        if is_exact && rounds > 1 && stalls(&bounds, &run) {
            return Some(Confirmed { run, loop_from: times[stem.len()..].iter().copied().min() });
        }
        let more = rounds.max(1);
        let is_enough = steps.len() + more * cycle.len() > STEPS_MAX;
        if !loops || is_enough || (!is_exact && rounds >= FREE_ROUNDS_MAX) {
            return None;
        }
        (0..more).for_each(|_| steps.extend_from_slice(cycle));
        rounds += more;
    }
}

/// Whether the simulated run stalls or flaps, and stays within the bounds.
fn stalls<P: Protocol>(bounds: &Bounds<P>, config: &SimulationConfig<P>) -> bool {
    let run = Run::new(config.clone()).finish();
    (run.stalled_since().is_some()
        || run.stall_with_node_down().is_some()
        || run.flapping().is_some())
        && bounds.allow(config, run.event_count())
}

fn without_needless_delays<P: Protocol>(
    bounds: &Bounds<P>,
    mut confirmed: Confirmed<P>,
) -> Confirmed<P> {
    let faults = confirmed.run.faults.iter().enumerate().rev();
    let delays = faults.filter(|(_, timed)| matches!(timed.fault, Fault::Delay { .. }));
    let delays: Vec<usize> = delays.map(|(index, _)| index).take(DELAYS_MAX).collect();
    for index in delays {
        let mut smaller = confirmed.run.clone();
        smaller.faults.remove(index);
        if let Some(smaller) = simulate(bounds, smaller, confirmed.loop_from.is_some()) {
            confirmed = smaller;
        }
    }
    confirmed
}

/// Simulates the run, and returns it if it confirms a counterexample. `loops` says whether to
/// expect a cycle or a deadlock.
fn simulate<P: Protocol>(
    bounds: &Bounds<P>,
    config: SimulationConfig<P>,
    loops: bool,
) -> Option<Confirmed<P>> {
    let may_flap = loops
        && config
            .protocol
            .hooks()
            .and_then(|hooks| hooks.misses_lasting_goal(&Default::default()))
            .is_some();
    let flaps = if may_flap { simulate_flapping(bounds, config.clone()) } else { None };
    flaps.or_else(|| simulate_stall(bounds, config, loops))
}

fn last_input<P: Protocol>(config: &SimulationConfig<P>) -> Time {
    let last_fault = config.faults.last().map(|timed| timed.at);
    last_fault.max(config.requests.last().map(|(at, ..)| *at)).unwrap_or_default()
}

/// Simulates the run until it has lost its lasting goal often enough to count as flapping.
fn simulate_flapping<P: Protocol>(
    bounds: &Bounds<P>,
    config: SimulationConfig<P>,
) -> Option<Confirmed<P>> {
    let last_input = last_input(&config);
    let mut run = Run::new(SimulationConfig { until: Time(u64::MAX), ..config.clone() });
    let mut history = History::default();
    let mut loop_from = None;
    let mut was_unsettled = true;
    let mut losses = 0;
    while run.step(|_, _, _, _| {}) && run.event_count() <= EVENTS_MAX {
        let now = run.latest().now();
        let is_unsettled =
            config.protocol.hooks().and_then(|hooks| hooks.misses_lasting_goal(run.observer()))?;
        let is_loss = !std::mem::replace(&mut was_unsettled, is_unsettled) && is_unsettled;
        if now <= last_input {
            continue;
        }
        let start = history.add(run.latest());
        if !is_loss {
            continue;
        }
        losses += 1;
        loop_from =
            loop_from.or(start.and_then(|start| history.firsts[start..].iter().copied().min()));
        if loop_from.is_some() && losses > 2 && now.since(last_input) > run.stall_timeout_us() {
            let run = SimulationConfig { until: Time(now.us().div_ceil(1_000) * 1_000), ..config };
            return stalls(bounds, &run).then_some(Confirmed { run, loop_from });
        }
    }
    None
}

/// Simulates the run until it has stalled, and has either looped or come to an end.
fn simulate_stall<P: Protocol>(
    bounds: &Bounds<P>,
    config: SimulationConfig<P>,
    loops: bool,
) -> Option<Confirmed<P>> {
    let timeout_us = config.protocol.stall_timeout_us();
    let last_input = last_input(&config);
    let mut run = Run::new(SimulationConfig { until: Time(u64::MAX), ..config.clone() });

    let mut history = History::default();
    let mut changes = 0;
    let mut loop_from = None;
    while loop_from.is_none() && run.step(|_, _, _, _| {}) {
        let now = run.latest().now();
        let goals = &run.trace().goals;
        if run.event_count() > EVENTS_MAX {
            return None;
        }
        if now <= last_input || std::mem::replace(&mut changes, goals.len()) != goals.len() {
            history = History::default();
        }
        let since = goals.last().map_or(now, |(_, since, _)| last_input.max(*since));
        if let Some(start) = history.add(run.latest())
            && now.since(since) > timeout_us
        {
            loop_from = history.firsts[start..].iter().copied().min();
        }
    }

    if loop_from.is_some() != loops || (!loops && !run.latest().is_over(&config)) {
        return None;
    }
    let &(_, since, goal) = run.trace().goals.last()?;
    if matches!(goal, Goal::Idle | Goal::Reached) {
        return None;
    }

    let now = run.latest().now();
    let end = if loops { now } else { now.max(since + timeout_us) };
    let until = Time((end + AFTERMATH_US).us().div_ceil(1_000) * 1_000);
    let run = SimulationConfig { until, ..config };
    stalls(bounds, &run).then_some(Confirmed { run, loop_from })
}

/// The states of a run since its last fault, request and change of the goal, for detecting loops.
#[derive(Default)]
struct History {
    /// By the hash of each state: its first position in `firsts`.
    positions: BTreeMap<u64, usize>,
    /// For each event, the time at which its state first occurred.
    firsts: Vec<Time>,
}

impl History {
    /// Adds the current state. If it closes a fair loop, returns the position where that begins.
    ///
    /// The loop is fair if every pending message and timer was created after the state first
    /// occurred, because then nothing has been postponed for the whole loop.
    fn add<P: Protocol>(&mut self, simulation: &Simulation<P>) -> Option<usize> {
        let mut hash = Fingerprint::default();
        let mut oldest = simulation.now();
        for (id, node) in simulation.world().nodes() {
            hash.add(&(&node.state, &node.synced, &node.unsynced, node.timers(), node.choices()));
            let timers = simulation.runtime(id).timers.values();
            oldest = timers.fold(oldest, |oldest, timer| oldest.min(timer.set_at));
        }
        for (_, flight) in simulation.flights() {
            hash.add(&flight.envelope);
            oldest = oldest.min(flight.sent_at);
        }
        let position = *self.positions.entry(hash.finish()).or_insert(self.firsts.len());
        let first = self.firsts.get(position).copied().unwrap_or(simulation.now());
        self.firsts.push(first);
        (first < oldest).then_some(position)
    }
}
