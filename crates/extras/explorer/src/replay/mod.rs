//! Turns a run of the explorer, which has no times, into a scenario for the simulator.
//!
//! The steps (`outline`) put difference constraints on their times (`rules`), which Bellman-Ford
//! solves (`constraints`, `solve`). Faults then make the simulator keep those times (`plan`). The
//! run stays within the assumptions that [`zones`](crate::zones) lists: a clock is only as wrong as
//! the protocol allows.
//!
//! Readable runs are tried first: long latencies, whole milliseconds, few delayed messages. If the
//! steps are only possible at one and the same instant, the network gets no latency
//! ([`Latency::INSTANT`]), and a seed is found that orders the events as needed.
//!
//! A few runs that zones allow are beyond the simulator: those in which several random durations
//! have to be exact, lazy writes have to take different times, or a tie involves a duplicate on an
//! ordered link.

pub(crate) mod bounds;
mod constraints;
mod outline;
mod plan;
mod rules;
mod seeds;
mod solve;
mod twins;

use splitbrain_sim::fixed_choices::FixedChoices;
use splitbrain_sim::protocol::{NodeId, Protocol};
use splitbrain_sim::scheduler::{Simulation, SimulationConfig};
use splitbrain_sim::time::{Span, Time};
use splitbrain_sim::world::action::Action;
use splitbrain_sim::world::network::Latency;

use crate::protocol_model::ProtocolModel;
use crate::replay::bounds::{Bounds, DelayMonitor};
use crate::replay::outline::Outline;
use crate::replay::plan::{DURATION_MAX_US, Plan};
use crate::replay::rules::{Order, Style};
use crate::shrink;
use crate::timing::{Rates, Timing};

/// The latencies to try, in µs. With a shorter one, more can happen before a timer fires.
const LATENCIES_US: [u64; 7] = [10_000, 5_000, 2_000, 1_000, 100, 10, 1];
const MILLISECOND_US: u64 = 1_000;
/// The number of seeds to simulate in each style, if the run has random durations or choices.
const SEEDS: usize = 4;
/// The longest odds at which a seed is sought that draws the run's choices. A seed makes a shorter
/// link than a list of fixed choices.
const CHOICE_ODDS_MAX: usize = 1_000;
/// About this many events are simulated to find a seed that orders simultaneous events.
const TIE_EVENTS: usize = 40_000;

/// A scenario in which every node takes its share of `steps`, which follow the model's prefix, and
/// the time of each of these steps. `None` if the assumptions rule that out, or no seed was found.
///
/// Steps of different nodes keep their order where time allows it. The scenario ends 20 ms after
/// the last step, and has only the requests that the steps make.
pub fn schedule<P: Protocol>(
    model: &ProtocolModel<P>,
    steps: &[Action<P>],
) -> Option<(SimulationConfig<P>, Vec<Time>)> {
    let all = [&model.prefix[..], steps].concat();
    let orders = [Order::MostlyTotal, Order::Causal, Order::Total];
    let delay = model.timing().delay();
    let passes =
        |setup: &_, times: &[Time]| follows_steps(setup, &all, times, DelayMonitor::new(delay));
    let (setup, mut times) = find(model, &all, &orders, &passes)?;
    Some((setup, times.split_off(model.prefix.len())))
}

/// A small scenario that violates the property with this index as `steps` do, which exclude the
/// model's prefix. The scenario has been simulated, and keeps the budget and the assumptions.
pub fn violation<P: Protocol>(
    model: &ProtocolModel<P>,
    steps: &[Action<P>],
    property: usize,
) -> Option<SimulationConfig<P>> {
    violation_from_start(
        model,
        &[&model.prefix[..], steps].concat(),
        model.properties.get(property)?,
    )
}

/// [`violation`] for steps that include the prefix.
pub(crate) fn violation_from_start<P: Protocol>(
    model: &ProtocolModel<P>,
    steps: &[Action<P>],
    property: &str,
) -> Option<SimulationConfig<P>> {
    let bounds = Bounds::new(model);
    let shows = |setup: &SimulationConfig<P>| bounds.violation(setup, property);
    let orders = [Order::Causal, Order::MostlyTotal, Order::Total];
    let (setup, _) = find(model, steps, &orders, &|setup, _| shows(setup).is_some())?;
    Some(shrink::smallest(setup, &shows))
}

/// Whether to replay the `nth` counterexample, from 1, if all before it were spurious. A replay
/// costs as much as thousands of states and neighbours fail alike, so ever fewer are tried.
pub fn is_worth_replaying(nth: u32) -> bool {
    nth <= 24 || nth.is_multiple_of(1 << (nth.ilog2() - 2))
}

/// A test of a scenario that is meant to take some steps at these times.
type Test<'a, P> = &'a dyn Fn(&SimulationConfig<P>, &[Time]) -> bool;

/// The first scenario for the steps that passes the test.
fn find<P: Protocol>(
    model: &ProtocolModel<P>,
    steps: &[Action<P>],
    orders: &[Order],
    passes: Test<P>,
) -> Option<(SimulationConfig<P>, Vec<Time>)> {
    let mut outline = outline::outline(model, steps);
    let timing = model.timing();
    let mut choices = FixedChoices::default();
    let mut odds = 1_usize;
    let drawing = model.protocol.hooks().map(|hooks| hooks.with_fixed_choices(&choices));
    for choice in &outline.choices {
        choices.fix(choice.node, choice.nth, choice.taken as u64);
        odds = odds.saturating_mul(choice.options);
    }
    let fixing = if odds > 1 {
        model.protocol.hooks().map(|hooks| hooks.with_fixed_choices(&choices))
    } else {
        None
    };
    if fixing.is_none() || odds <= CHOICE_ODDS_MAX {
        let protocol = drawing.as_ref().unwrap_or(&model.protocol);
        if let Some(found) = find_for(protocol, steps, &outline, &timing, orders, passes) {
            return Some(found);
        }
    }
    outline.choices.clear();
    find_for(&fixing?, steps, &outline, &timing, orders, passes)
}

/// [`find`] for a protocol that draws the choices of the outline.
fn find_for<P: Protocol>(
    protocol: &P,
    steps: &[Action<P>],
    outline: &Outline,
    timing: &Timing,
    orders: &[Order],
    passes: Test<P>,
) -> Option<(SimulationConfig<P>, Vec<Time>)> {
    let mut found = None;
    search(outline, timing, orders, &mut |plan| {
        let Plan { seed, until, network, disk, requests, faults, times } = plan;
        let requests = requests.into_iter().filter_map(|(at, step)| match &steps[step] {
            Action::Request { node, request } | Action::Refuse { node, request } => {
                Some((at, outline.original(*node), request.clone()))
            }
            _ => None,
        });
        let protocol = protocol.clone();
        let requests = requests.collect();
        let setup = SimulationConfig { protocol, seed, until, network, disk, requests, faults };
        found = passes(&setup, &times).then_some((setup, times));
        found.is_some()
    });
    found
}

/// Passes plans to `accept` until it takes one. Plans with exact clocks come before those with
/// drift, and plans that depend on the order of ties come last.
fn search(
    outline: &Outline,
    timing: &Timing,
    orders: &[Order],
    accept: &mut dyn FnMut(Plan) -> bool,
) {
    let mut all_rates = vec![Rates::EXACT, timing.rates()];
    all_rates.dedup();
    let plain = all_rates.iter().flat_map(|rates| styles(outline, timing, orders, *rates));
    let tied = all_rates.iter().flat_map(|rates| {
        let latency_us = timing.delay().map_or(0, |delay| delay.min_us);
        let order = Order::Total;
        let gap_us = MILLISECOND_US;
        let rates = *rates;
        let style =
            move |write| Style { order, latency_us, gap_us, write, rates, draws_ties: true };
        writes(outline, timing).into_iter().map(style)
    });
    let tie_seeds = TIE_EVENTS / (outline.steps.len() + 2 * usize::from(outline.nodes) + 10);
    for style in plain.chain(tied) {
        let seeds = if style.draws_ties { tie_seeds.max(1) } else { SEEDS };
        let is_accepted = solve::solve(outline, timing, (style, seeds), &mut |solution| {
            plan::plan(outline, timing, solution).is_some_and(&mut *accept)
        });
        if is_accepted {
            return;
        }
    }
}

/// The styles in which messages take time, the most readable first.
fn styles(outline: &Outline, timing: &Timing, orders: &[Order], rates: Rates) -> Vec<Style> {
    let Span { min_us, max_us } = timing.delay().unwrap_or(Span::between(0, DURATION_MAX_US));
    let mut styles = Vec::new();
    for (nth, write) in writes(outline, timing).into_iter().enumerate() {
        for wanted_us in LATENCIES_US {
            let latency_us = wanted_us.max(min_us).min(max_us);
            let gap_us = wanted_us.min(MILLISECOND_US);
            for order in orders.iter().copied().filter(|order| nth == 0 || *order == Order::Total) {
                let style = Style { order, latency_us, gap_us, write, rates, draws_ties: false };
                if latency_us > 0 && !styles.contains(&style) {
                    styles.push(style);
                }
            }
        }
    }
    styles
}

/// The durations of forced writes to try.
fn writes(outline: &Outline, timing: &Timing) -> Vec<Latency> {
    let max_us = timing.write_max_us().min(DURATION_MAX_US);
    let mut writes = vec![Latency::Fixed { us: max_us }];
    if max_us > 0 && outline.writes.iter().any(|write| write.nth.is_some()) {
        writes.extend([Latency::Fixed { us: 0 }, Latency::Uniform { min_us: 0, max_us }]);
    }
    writes
}

/// Whether the simulator takes each node's steps in order, and no others before the last of them,
/// while messages keep the bounds on delay.
fn follows_steps<P: Protocol>(
    setup: &SimulationConfig<P>,
    steps: &[Action<P>],
    times: &[Time],
    mut delays: DelayMonitor,
) -> bool {
    let node_of = |action: &Action<P>| -> Option<NodeId> {
        match action {
            // A write that the steps leave open may end by itself.
            Action::Sync { .. } => None,
            Action::Crash { node, .. } | Action::Refuse { node, .. } => Some(*node),
            other => other.sender(),
        }
    };
    let mut left: Vec<&Action<P>> = steps.iter().filter(|step| node_of(step).is_some()).collect();
    let end = times.iter().copied().max().unwrap_or_default();
    let mut simulation = Simulation::new(setup);
    simulation.record_actions();
    // Under drift, rounding may move a timer by a microsecond each time.
    let latest = end + steps.len() as u64;
    while !left.is_empty() {
        let Some(event) = simulation.step(setup).filter(|event| event.time <= latest) else {
            return false;
        };
        delays.watch(&event);
        for action in simulation.take_actions().iter().filter(|action| node_of(action).is_some()) {
            match left.iter().position(|next| node_of(next) == node_of(action)) {
                Some(position) if left[position] == action => _ = left.remove(position),
                _ => return false,
            }
        }
    }
    delays.are_kept()
}
