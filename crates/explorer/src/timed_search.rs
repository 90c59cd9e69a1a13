//! The search with running clocks. In the search of every schedule no time passes, so no lease runs
//! out. This one simulates variations of a scenario: other times, slow links, and the crashes,
//! pauses and cuts of a budget. It can find a violation, but proves nothing.

use splitbrain_sim::fault::{Fault, TimedFault};
use splitbrain_sim::protocol::{NodeId, Property, PropertyKind, Protocol};
use splitbrain_sim::recording::run::Run;
use splitbrain_sim::scheduler::SimulationConfig;
use splitbrain_sim::scheduler::random::{Stream, draw, uniform};
use splitbrain_sim::sort::sort_by_number;
use splitbrain_sim::time::Time;
use splitbrain_sim::world::action::FaultBudget;
use splitbrain_sim::world::network::{LinkConfig, Network};

use crate::shrink;

/// The number of variations that a search tries.
pub const TIMED_RUNS: u32 = 3_000;
/// A variation ends after so many events of its own.
const EVENTS_MAX: u32 = 1_000;
/// Faults begin within this time, and last no longer.
const WINDOW_MAX_US: u64 = 2_000_000;
/// About half of all faults begin within this time after a request.
const SOON_MS: u64 = 25;
/// The most faults of one kind in a variation, however large the budget is.
const FAULTS_MAX: u32 = 3;
/// A clock that drifts is so many thousandths slow or fast.
const DRIFT_PERMILLE: u32 = 90;

/// A randomised search for violations among variations of a timed run.
pub struct TimedSearch<P: Protocol> {
    /// The run to vary.
    pub scenario: SimulationConfig<P>,
    /// The scenario's own run goes first: the number of its events, and the time of the last one.
    pub prefix: (u32, Time),
    /// The faults to inject. Only crashes, restarts, pauses and cuts are used, at most three of
    /// each.
    pub budget: FaultBudget,
    /// The properties to check.
    pub properties: Vec<Property>,
    /// The protocol with all its rules, if the scenario breaks some. Wrong clocks can break every
    /// lease, and slow links can stall every protocol. So they count only where this one survives
    /// them; without it, clocks are as in the scenario, and only safety counts.
    pub intact: Option<P>,
}

impl<P: Protocol> TimedSearch<P> {
    /// Tries the variation with this number. If it violates a property, returns that with a small
    /// script which does so.
    pub fn attempt(&self, number: u32) -> Option<(Property, SimulationConfig<P>)> {
        let mut script = self.variation(number);
        let (property, at) = self.violation(&script, &self.properties)?;
        script.requests.retain(|(time, ..)| *time <= at);
        let shows = |script: &_| Some(self.violation(script, &[property])?.1);
        shows(&script)?;
        // The first pass cuts the run short, which can make more of its faults needless.
        Some((property, shrink::smallest(shrink::smallest(script, &shows), &shows)))
    }

    /// The script's first violation of one of the properties, if that counts.
    fn violation(
        &self,
        script: &SimulationConfig<P>,
        properties: &[Property],
    ) -> Option<(Property, Time)> {
        let found = self.first_violation(script.clone(), properties)?;
        let is_added = |it: &TimedFault| is_of_clock(it) && !self.scenario.faults.contains(it);
        if found.0.kind == PropertyKind::Safety && !script.faults.iter().any(is_added) {
            return Some(found);
        }
        let intact = SimulationConfig { protocol: self.intact.clone()?, ..script.clone() };
        self.first_violation(intact, &self.properties).is_none().then_some(found)
    }

    /// Safety comes first. A stall counts only if it lasts to the end of the run.
    fn first_violation(
        &self,
        script: SimulationConfig<P>,
        properties: &[Property],
    ) -> Option<(Property, Time)> {
        let mut run = Run::new(script);
        run.advance(self.prefix.0.saturating_add(EVENTS_MAX));
        let trace = run.trace();
        let of_safety = trace.observations.iter().find_map(|(event, found)| {
            let property = found.violates.filter(|property| properties.contains(property))?;
            Some((property, trace.time(*event)))
        });
        let goal = properties.iter().find(|property| property.kind == PropertyKind::Liveness);
        of_safety.or(goal.copied().zip(run.stalled_since()))
    }

    fn variation(&self, number: u32) -> SimulationConfig<P> {
        let mut script = self.scenario.clone();
        let (is_from_start, from) = (self.prefix.0 == 0, self.prefix.1);
        let window_us = script.until.since(from).clamp(1_000, WINDOW_MAX_US);
        let nodes = script.protocol.nodes();
        let mut random = RandomFaults {
            number,
            draws: 0,
            nodes,
            from,
            window_us,
            requests: Vec::new(),
            list: Vec::new(),
        };
        let is_past = |at: Time| !is_from_start && at <= from;
        script.faults.retain(|timed| is_of_clock(timed) || is_past(timed.at));
        if is_from_start {
            script.seed = u64::from(number) + 1;
            let default = LinkConfig::fixed(if random.is_heads() { 10_000 } else { 1_000 });
            script.network = Network { default, ..Network::default() };
        }
        if random.is_heads() {
            let later = script.requests.iter_mut().filter(|(at, ..)| !is_past(*at));
            later.for_each(|(at, ..)| *at = random.time());
        }
        let times = script.requests.iter().map(|(at, ..)| *at);
        random.requests = times.filter(|at| !is_past(*at)).collect();
        let victim = random.node();
        if self.intact.is_some() && random.is_heads() {
            random.add_wrong_clock(victim);
        }
        random.add_slow_links(victim);
        random.add_within(self.budget);
        script.faults.extend(random.list);
        sort_by_number(&mut script.faults, |timed| timed.at.us().into());
        sort_by_number(&mut script.requests, |(at, ..)| at.us().into());
        let patience_us = script.protocol.stall_timeout_us().min(WINDOW_MAX_US);
        script.until = from + 3 * window_us + 2 * patience_us;
        script
    }
}

fn is_of_clock(timed: &TimedFault) -> bool {
    matches!(timed.fault, Fault::JumpClock { .. } | Fault::DriftClock { .. })
}

/// Draws the faults of one variation.
struct RandomFaults {
    number: u32,
    draws: u64,
    nodes: u16,
    from: Time,
    window_us: u64,
    /// The times of requests: most happens soon after them.
    requests: Vec<Time>,
    list: Vec<TimedFault>,
}

impl RandomFaults {
    fn up_to(&mut self, max: u64) -> u64 {
        self.draws += 1;
        uniform(draw(self.number.into(), Stream::Tool, 0, self.draws), 0, max)
    }

    fn is_heads(&mut self) -> bool {
        self.up_to(1) == 0
    }

    fn node(&mut self) -> NodeId {
        NodeId(self.up_to(self.nodes.saturating_sub(1).into()) as u16)
    }

    /// Whole milliseconds, in µs.
    fn duration_us(&mut self) -> u64 {
        (1 + self.up_to(self.window_us / 1_000)) * 1_000
    }

    fn time(&mut self) -> Time {
        let index = self.up_to(2 * self.requests.len() as u64) as usize;
        match self.requests.get(index).copied() {
            Some(asked) => asked + self.up_to(SOON_MS) * 1_000,
            None => self.from + self.duration_us(),
        }
    }

    /// Adds a fault, and later the one that ends it.
    fn add(&mut self, fault: Fault, end: Option<Fault>) {
        let at = self.time();
        self.list.push(TimedFault { at, fault });
        let at = at + self.duration_us();
        self.list.extend(end.map(|fault| TimedFault { at, fault }));
    }

    /// The node's clock jumps ahead, or drifts from the beginning.
    fn add_wrong_clock(&mut self, node: NodeId) {
        if self.is_heads() {
            let jump = Fault::JumpClock { node, by_us: self.duration_us() as i64 };
            return self.add(jump, None);
        }
        let rate_permille =
            if self.is_heads() { 1_000 - DRIFT_PERMILLE } else { 1_000 + DRIFT_PERMILLE };
        let fault = Fault::DriftClock { node, rate_permille };
        self.list.push(TimedFault { at: self.from + 1_000, fault });
    }

    /// For a while, links to the node are slow, or links from it. Nodes of one role have
    /// neighbouring numbers, so the other ends are one node, or all from one on.
    fn add_slow_links(&mut self, node: NodeId) {
        let (first, is_outgoing) = (self.node().0, self.is_heads());
        let others = if self.up_to(2) == 0 { first..first + 1 } else { first..self.nodes };
        let (begins, extra_us) = (self.time(), self.duration_us());
        for other in others.map(NodeId).filter(|other| *other != node) {
            let (from, to) = if is_outgoing { (node, other) } else { (other, node) };
            for (at, extra_us) in [(begins, extra_us), (begins + extra_us, 0)] {
                self.list.push(TimedFault { at, fault: Fault::SlowLink { from, to, extra_us } });
            }
        }
    }

    fn add_within(&mut self, budget: FaultBudget) {
        for crash in 0..budget.crashes.min(FAULTS_MAX) {
            let (node, returns) = (self.node(), crash < budget.restarts && self.is_heads());
            self.add(Fault::Crash { node }, returns.then_some(Fault::Restart { node }));
        }
        for _ in 0..budget.pauses.min(FAULTS_MAX) {
            let node = self.node();
            self.add(Fault::Pause { node }, Some(Fault::Resume { node }));
        }
        for _ in 0..budget.cuts.min(FAULTS_MAX) {
            let (from, to) = (self.node(), self.node());
            if from != to {
                self.add(Fault::CutOneWay { from, to }, Some(Fault::Heal { a: from, b: to }));
            }
        }
    }
}
