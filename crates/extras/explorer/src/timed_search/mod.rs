//! The search with running clocks. In the search of every schedule no time passes, so no lease runs
//! out. This one simulates variations of a scenario: other times, slow links, the faults of a
//! budget, and the drift that the protocol allows. It can find a violation, but proves nothing.

mod arbitrary_faults;
mod random_faults;
mod within_budget;

use splitbrain_sim::fault::{Fault, TimedFault};
use splitbrain_sim::protocol::{NodeId, Property, PropertyKind, Protocol};
use splitbrain_sim::recording::run::Run;
use splitbrain_sim::scheduler::{Simulation, SimulationConfig, actions_of};
use splitbrain_sim::sort::sort_by_number;
use splitbrain_sim::time::{Span, Time};
use splitbrain_sim::world::action::{ArbitraryBudget, FaultBudget};
use splitbrain_sim::world::network::{Latency, LinkConfig, Network};

use crate::budget::Budget;
use crate::protocol_model::ProtocolModel;
use crate::replay::bounds::Bounds;
use crate::shrink;
use crate::timed_search::arbitrary_faults::ArbitraryFaults;
use crate::timed_search::random_faults::{RandomFaults, Targets};
use crate::timing::Rates;

/// The number of variations that a search tries.
pub const TIMED_RUNS: u32 = 3_000;
/// The most events of a variation after its prefix.
const EVENTS_MAX: u32 = 1_000;
/// The longest window in which faults begin, which also limits how long they last.
const WINDOW_MAX_US: u64 = 2_000_000;
/// The same for runs within a budget, whose timers may last days. Such a run still ends before the
/// latest time that a scenario may name.
const LONG_WINDOW_MAX_US: u64 = 300_000_000_000;
/// The longest delay that a scenario may name.
const DELAY_MAX_US: u64 = 1_000_000_000;

/// A randomised search for violations among variations of a timed run.
pub struct TimedSearch<P: Protocol> {
    /// The run to vary.
    pub scenario: SimulationConfig<P>,
    /// The part of the scenario's own run that every variation begins with: the number of its
    /// events, and the time of the last one.
    pub prefix: (u32, Time),
    /// The faults to inject, at most three of each kind.
    pub budget: FaultBudget,
    /// The properties to check.
    pub properties: Vec<Property>,
    /// The protocol with all its rules, if the scenario breaks some. Wrong clocks can break every
    /// lease, and slow links can stall every protocol. So they count only where this one survives
    /// them; without it, clocks drift only as the protocol assumes, and only safety counts.
    pub intact: Option<P>,
}

/// The runs that a variation is drawn from.
#[derive(Clone, Copy)]
struct Scope<'a, P: Protocol> {
    /// It has the assumptions, the partitions and the nodes that faults leave alone.
    model: &'a ProtocolModel<P>,
    arbitrary: ArbitraryBudget,
    /// Whether the model's bounds on timers, time and heals apply as well.
    is_within_budget: bool,
}

/// A violation in a run.
struct Found {
    property: Property,
    at: Time,
    /// The number of events up to and including the violation.
    events: u32,
}

impl<P: Protocol> TimedSearch<P> {
    /// Tries the variation with this number. If it violates a property, returns that with a small
    /// schedule which does so.
    pub fn attempt(&self, number: u32) -> Option<(Property, SimulationConfig<P>)> {
        self.attempt_with(number, ArbitraryBudget::default())
    }

    /// Like [`TimedSearch::attempt`], with up to three twins, lies and bit rots each as well.
    pub fn attempt_with(
        &self,
        number: u32,
        arbitrary: ArbitraryBudget,
    ) -> Option<(Property, SimulationConfig<P>)> {
        self.attempt_in(number, &Scope { model: &self.model(), arbitrary, is_within_budget: false })
    }

    /// Like [`TimedSearch::attempt_with`], with the arbitrary faults, partitions and targets of a
    /// model of the same scenario. With `is_within_budget`, only runs of that model count.
    #[doc(hidden)]
    pub fn attempt_like(
        &self,
        number: u32,
        model: &ProtocolModel<P>,
        is_within_budget: bool,
    ) -> Option<(Property, SimulationConfig<P>)> {
        let arbitrary = model.start().world.arbitrary_budget();
        self.attempt_in(number, &Scope { model, arbitrary, is_within_budget })
    }

    fn attempt_in(&self, number: u32, scope: &Scope<P>) -> Option<(Property, SimulationConfig<P>)> {
        let model = scope.model;
        let violation = |schedule: &_, properties: &[_]| match scope.is_within_budget {
            true => within_budget::first_violation(model, schedule, properties, self.prefix.0),
            false => self.violation(schedule, properties, model.timing().rates()),
        };
        let mut schedule = self.variation(number, scope);
        let Found { property, at, .. } = violation(&schedule, &self.properties)?;
        schedule.requests.retain(|(time, ..)| *time <= at);
        let bounds = Bounds::new(model);
        let shows = |schedule: &_| {
            let found = violation(schedule, &[property])?;
            bounds.allow(schedule, found.events).then_some(found.at)
        };
        shows(&schedule)?;
        // The first pass cuts the run short, which can make more of its faults needless.
        Some((property, shrink::smallest(shrink::smallest(schedule, &shows), &shows)))
    }

    /// The model whose bounds a variation has to keep.
    fn model(&self) -> ProtocolModel<P> {
        let SimulationConfig { protocol, requests, network, .. } = self.scenario.clone();
        let requests = requests.into_iter().map(|(_, node, request)| (node, request)).collect();
        let budget = Budget::new(self.budget, 0);
        let prefix = actions_of(&self.scenario, self.prefix.0);
        ProtocolModel::new(protocol, requests, budget, Vec::new(), prefix).ordered(&network)
    }

    /// Returns the schedule's first violation of one of the properties. A stall, or a violation
    /// with clocks wrong beyond the assumptions, counts only if the intact protocol survives the
    /// same schedule.
    fn violation(
        &self,
        schedule: &SimulationConfig<P>,
        properties: &[Property],
        Rates { slowest, fastest }: Rates,
    ) -> Option<Found> {
        let found = self.first_violation(schedule.clone(), properties)?;
        let is_wrong_clock = |timed: &TimedFault| match timed.fault {
            Fault::DriftClock { rate_permille, .. } => {
                !(slowest..=fastest).contains(&rate_permille)
            }
            _ => is_clock_fault(timed),
        };
        let is_added =
            |timed: &TimedFault| is_wrong_clock(timed) && !self.scenario.faults.contains(timed);
        if found.property.kind == PropertyKind::Safety && !schedule.faults.iter().any(is_added) {
            return Some(found);
        }
        let intact = SimulationConfig { protocol: self.intact.clone()?, ..schedule.clone() };
        self.first_violation(intact, &self.properties).is_none().then_some(found)
    }

    /// Simulates the schedule, and returns its first safety violation, or else a stall that lasts
    /// to the end of the run.
    fn first_violation(
        &self,
        schedule: SimulationConfig<P>,
        properties: &[Property],
    ) -> Option<Found> {
        let mut run = Run::new(schedule);
        run.advance(self.prefix.0.saturating_add(EVENTS_MAX));
        let trace = run.trace();
        let of_safety = trace.observations.iter().find_map(|(event, found)| {
            let property = found.violates.filter(|property| properties.contains(property))?;
            Some(Found { property, at: trace.time(*event), events: event + 1 })
        });
        let goal = properties.iter().find(|property| property.kind == PropertyKind::Liveness);
        let stall = goal.copied().zip(run.stalled_since());
        of_safety.or(stall.map(|(property, at)| Found { property, at, events: run.event_count() }))
    }

    /// The time after the prefix in which faults begin.
    fn window_us(&self, number: u32, scope: &Scope<P>) -> u64 {
        let own_us = self.scenario.until.since(self.prefix.1);
        if !scope.is_within_budget {
            return own_us.clamp(1_000, WINDOW_MAX_US);
        }
        // A bug may need faults that outlast the longest timer, or that all come close together.
        let scaled_us = [own_us, own_us.saturating_mul(2), own_us / 8][number as usize % 3];
        scaled_us
            .min(scope.model.budget.bounds.until_us.unwrap_or(u64::MAX))
            .clamp(1_000, LONG_WINDOW_MAX_US)
    }

    fn variation(&self, number: u32, scope: &Scope<P>) -> SimulationConfig<P> {
        let Scope { model, arbitrary, .. } = *scope;
        let mut schedule = self.scenario.clone();
        let is_from_start = self.prefix.0 == 0;
        let from = self.prefix.1;
        let window_us = self.window_us(number, scope);
        let nodes = schedule.protocol.nodes();
        let timing = model.timing();
        let mut random = RandomFaults::new(number, nodes, (from, window_us), self.budget);

        let is_past = |at: Time| !is_from_start && at <= from;
        schedule.faults.retain(|timed| is_clock_fault(timed) || is_past(timed.at));

        let delay = timing.delay().unwrap_or(Span::between(0, DELAY_MAX_US));
        let mut latency_us = delay.min_us;
        if is_from_start {
            schedule.seed = u64::from(number) + 1;
            let usual_us = if random.is_heads() { 10_000 } else { 1_000 };
            latency_us = delay.min_us.max(usual_us).min(delay.max_us).max(1);
            let mut default = LinkConfig::fixed(latency_us);
            if scope.is_within_budget && random.is_heads() {
                default.latency = Latency::Uniform { min_us: delay.min_us, max_us: latency_us };
            }
            schedule.network = Network { default, ..Network::default() };
            timing.links.apply_to(&mut schedule.network);
        }
        if random.is_heads() {
            let first = schedule.requests.partition_point(|(at, ..)| is_past(*at));
            schedule.requests[first..].iter_mut().for_each(|(at, ..)| *at = random.time());
            keep_order_at_each_node(&mut schedule.requests[first..]);
        }

        let times = schedule.requests.iter().map(|(at, ..)| *at);
        random.requests = times.filter(|at| !is_past(*at)).collect();

        let victim = random.node();
        if self.intact.is_some() && random.is_heads() {
            random.add_wrong_clock(victim);
        }
        let slow_max_us = delay.max_us.saturating_sub(latency_us);
        random.add_slow_links(victim, slow_max_us);
        add_outages(&mut random, scope);
        if timing.rates() != Rates::EXACT {
            random.add_drift(timing.rates());
        }

        sort_by_number(&mut schedule.requests, |(at, ..)| at.us().into());
        let stall_timeout_us = schedule.protocol.stall_timeout_us().min(WINDOW_MAX_US);
        schedule.until = from + 3 * window_us + 2 * stall_timeout_us;

        add_faults(&mut schedule, &mut random);
        if !arbitrary.is_empty() {
            let schedule = &mut schedule;
            let random = &mut random;
            let prefix = self.prefix;
            ArbitraryFaults { schedule, random, prefix, slow_max_us }.add(arbitrary);
        }
        if random.needs_targets() {
            let mut targets = self.targets(&schedule, from + 2 * window_us);
            targets.spare(&|link| timing.links.is_local(link), &model.spared);
            random.add_targeted_faults(&targets, delay.max_us);
            add_faults(&mut schedule, &mut random);
        }
        schedule
    }

    /// The messages and writes of a variation after the prefix, up to a time.
    fn targets(&self, schedule: &SimulationConfig<P>, until: Time) -> Targets {
        let mut simulation = Simulation::new(schedule);
        let mut targets = Targets::default();
        let count = self.prefix.0.saturating_add(EVENTS_MAX);
        let events =
            (0..count).map_while(|_| simulation.step(schedule)).skip(self.prefix.0 as usize);
        events.take_while(|event| event.time <= until).for_each(|event| targets.add(&event));
        targets
    }
}

/// Adds crashes, pauses, cuts and partitions. Unless all of them may heal, none does in a run
/// within the budget, and other runs have no partitions.
fn add_outages<P: Protocol>(random: &mut RandomFaults, scope: &Scope<P>) {
    let (model, partitions) = (scope.model, scope.model.budget.bounds.partitions);
    let cuts = model.budget.faults.cuts.saturating_add(partitions);
    let all_heal = model.budget.bounds.heals.is_none_or(|heals| heals >= cuts);
    random.add_outages(&model.spared, all_heal || !scope.is_within_budget);
    if all_heal || scope.is_within_budget {
        random.add_partitions(partitions, all_heal);
    }
}

fn add_faults<P: Protocol>(schedule: &mut SimulationConfig<P>, random: &mut RandomFaults) {
    schedule.faults.append(&mut random.list);
    sort_by_number(&mut schedule.faults, |timed| timed.at.us().into());
}

/// Exchanges the times of requests so that each node gets its own in the order of the list.
fn keep_order_at_each_node<R>(requests: &mut [(Time, NodeId, R)]) {
    let mut places: Vec<usize> = (0..requests.len()).collect();
    sort_by_number(&mut places, |index| requests[*index].1.0.into());
    let mut times: Vec<(NodeId, Time)> =
        requests.iter().map(|(at, node, _)| (*node, *at)).collect();
    sort_by_number(&mut times, |(node, at)| u128::from(node.0) << u64::BITS | u128::from(at.us()));
    places.into_iter().zip(times).for_each(|(index, (_, at))| requests[index].0 = at);
}

fn is_clock_fault(timed: &TimedFault) -> bool {
    matches!(timed.fault, Fault::JumpClock { .. } | Fault::DriftClock { .. })
}
