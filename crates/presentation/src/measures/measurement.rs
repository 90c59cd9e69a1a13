//! Simulates a run and reduces it to a [`Row`].

use splitbrain_sim::event::Event;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::{Goal, NodeId, Property, PropertyKind};
use splitbrain_sim::recording::run::Run;
use splitbrain_sim::recording::unhashed::unhashed_run;
use splitbrain_sim::scheduler::{Simulation, SimulationConfig};
use splitbrain_sim::time::Time;

use crate::measures::availability::Availability;
use crate::measures::elections::Elections;
use crate::measures::failover::Failover;
use crate::measures::requests::{RequestLog, last_fault};
use crate::measures::row::{GUESSED_REQUESTS, NOT_APPLICABLE};
use crate::measures::stale::stale_reads;
use crate::measures::subject::{quorum_in, servers_in};
use crate::measures::traffic::Traffic;
use crate::measures::{Cutoff, Measure, PPM, Period, Row, ratio};
use crate::playback::properties::{evidence_of, first_stall};
use crate::protocol_view::ProtocolView;
use crate::script::allowance::STEPS_AT_ONCE;
use crate::verdict::caveats::faulty_replicas;
use crate::verdict::checks::{SoFar, TOO_MANY_ORDERS};
use crate::views::RunEnd;

/// The time within which a request must succeed to count for [`Measure::Available`].
pub const DEADLINE_MS_DEFAULT: u32 = 1_000;

/// Simulates a run and takes the `wanted` measures, which should apply to it.
///
/// Unless it is a script's, the run stops once all of them are known.
/// Ask for [`Measure::Broken`] to have the whole run checked.
pub fn measure<P: ProtocolView>(setup: SimulationConfig<P>, wanted: &[Measure]) -> Row {
    Measurement::new(setup, wanted).finish()
}

/// An incremental [`measure`], for callers that must not block.
pub struct Measurement<P: ProtocolView> {
    run: Run<P>,
    wanted: Vec<Measure>,
    watchers: Watchers<P>,
    /// The time from which recovery counts; `None` in a run without faults.
    last_fault: Option<Time>,
    /// When the liveness goal was first reached after all faults.
    goal_reached: Option<Time>,
    /// The same run without faults, for [`Measure::Baseline`].
    baseline: Option<Box<Measurement<P>>>,
    deadline_ms: u32,
    /// Whether a fault of the scenario found no target in this run.
    lacks_fault: bool,
    is_done: bool,
}

/// The trackers that are updated after every event.
struct Watchers<P: ProtocolView> {
    requests: RequestLog<P>,
    traffic: Traffic<P>,
    leader: Availability,
    /// Whether a node has been a leader or has held a lock.
    has_crown: bool,
    has_response: bool,
    is_server: Vec<bool>,
    majority: Availability,
    failover: Failover,
    elections: Elections,
}

impl<P: ProtocolView> Watchers<P> {
    fn new(run: &Run<P>) -> Watchers<P> {
        let setup = run.setup();
        let world = run.latest().world();
        let nodes = world.nodes().count() as u16;
        let servers = servers_in(&setup.protocol, world);
        let mut is_server = vec![false; nodes.into()];
        servers.iter().for_each(|id| is_server[id.index()] = true);
        Watchers {
            requests: RequestLog::new(setup, world),
            traffic: Traffic::new(nodes),
            leader: Availability::new(nodes, 1),
            has_crown: false,
            has_response: false,
            is_server,
            majority: Availability::new(nodes, quorum_in(&setup.protocol, world).unwrap_or(1)),
            failover: Failover::default(),
            elections: Elections::default(),
        }
    }

    fn watch(&mut self, protocol: &P, event: &Event<P>, sim: &Simulation<P>, index: u32) {
        let Some(id) = event.kind.node() else {
            return self.failover.watch(protocol, event, sim.world(), None);
        };
        self.traffic.watch(protocol, event, sim, id);
        self.requests.watch(protocol, event, sim, (id, index));
        self.watch_node(protocol, event, sim, id);
    }

    fn watch_node(&mut self, protocol: &P, event: &Event<P>, sim: &Simulation<P>, id: NodeId) {
        let node = sim.world().node(id);
        let me = sim.world().original(id);
        let role = node.state.as_ref().and_then(|state| protocol.node_role(me, state));
        let leads = role.is_some_and(|role| role.style.has_crown());
        let is_running = node.state.is_some() && !node.paused;
        let term = role.and_then(|role| role.term).map_or(0, |term| term.number);
        self.elections.watch(id, (leads && me == id).then_some(term));
        let term = (leads && is_running && me == id).then_some(term);
        self.failover.watch(protocol, event, sim.world(), term);
        self.has_crown |= leads;
        self.leader.set(id, leads && is_running, sim.now());
        self.majority.set(id, self.is_server[id.index()] && is_running, sim.now());
    }
}

/// The verdicts on the properties of a run.
#[derive(Default)]
struct Verdicts {
    violated: Vec<Property>,
    unchecked: Vec<Property>,
    has_checked: bool,
    is_undecided: bool,
}

impl<P: ProtocolView> Measurement<P> {
    pub fn new(setup: SimulationConfig<P>, wanted: &[Measure]) -> Measurement<P> {
        let last_fault = last_fault(&setup);
        let baseline = wanted.contains(&Measure::Baseline).then(|| {
            let calm = SimulationConfig { faults: Vec::new(), ..setup.clone() };
            Box::new(Measurement { last_fault, ..Measurement::new(calm, &[Measure::Recovery]) })
        });
        let run = unhashed_run(setup);
        let watchers = Watchers::new(&run);
        let wanted = wanted.to_vec();
        Measurement {
            run,
            wanted,
            watchers,
            last_fault,
            goal_reached: None,
            baseline,
            deadline_ms: DEADLINE_MS_DEFAULT,
            lacks_fault: false,
            is_done: false,
        }
    }

    /// Sets the deadline of [`Measure::Available`].
    #[must_use]
    pub fn with_deadline(self, deadline_ms: u32) -> Measurement<P> {
        Measurement { deadline_ms, ..self }
    }

    /// Marks a run in which a fault found no target. Most measures do not apply to such a run.
    #[must_use]
    pub fn lacking_fault(self, lacks_fault: bool) -> Measurement<P> {
        Measurement { lacks_fault, ..self }
    }

    /// Simulates up to `events` events, or fewer if a script is costly. Returns whether work
    /// remains.
    pub fn advance(&mut self, events: u32) -> bool {
        if self.is_done {
            return self.baseline.as_mut().is_some_and(|baseline| baseline.advance(events));
        }
        let steps =
            |run: &Run<P>| run.setup().protocol.hooks().map_or(0, |hooks| hooks.steps_taken());
        let before = steps(&self.run);
        for _ in 0..events {
            self.step();
            if self.is_done || steps(&self.run) - before > STEPS_AT_ONCE {
                break;
            }
        }
        true
    }

    fn step(&mut self) {
        let Measurement { run, watchers, .. } = self;
        let news = |watchers: &Watchers<P>| {
            (watchers.requests.answered(), watchers.leader.first, watchers.failover.times())
        };
        let before = news(watchers);
        if !run.step(|protocol, event, sim, index| watchers.watch(protocol, event, sim, index)) {
            self.is_done = true;
            return;
        }
        watchers.has_response |= run.trace().events.last().is_some_and(|event| event.answers);
        let sim = run.latest();
        let setup = run.setup();
        if self.goal_reached.is_none() && run.goal() == Goal::Reached {
            let next_fault = setup.faults.get(sim.faults_injected() as usize);
            let is_after_faults = next_fault.is_none_or(|fault| fault.at > setup.until);
            self.goal_reached = is_after_faults.then_some(sim.now());
        }
        // A script runs to its end, because a later error would void its measures.
        let may_stop = setup.protocol.script().is_none();
        if may_stop && before != news(watchers) {
            self.is_done = self.wanted.iter().rev().all(|measure| self.is_known(*measure));
        }
    }

    /// Whether the rest of the run cannot change a measure.
    fn is_known(&self, measure: Measure) -> bool {
        let Watchers { requests, leader, .. } = &self.watchers;
        match measure {
            Measure::Leader => leader.first.is_some(),
            Measure::Recovery => {
                self.last_fault <= Some(self.run.latest().now()) && self.recovery_us().is_some()
            }
            Measure::Baseline => true,
            Measure::Reelection => self.watchers.failover.times().is_some(),
            Measure::Latency
            | Measure::LatencyP90
            | Measure::LatencyP99
            | Measure::LatencyMax
            | Measure::Answered
            | Measure::Stale
            | Measure::Available
            | Measure::Service
            | Measure::Queued => requests.answered() == requests.count(),
            _ => false,
        }
    }

    /// Simulates what remains, and returns the measures.
    pub fn finish(mut self) -> Row {
        while self.advance(u32::MAX) {}
        self.watchers.requests.finish();

        let baseline =
            self.baseline.take().and_then(|baseline| baseline.finish().get(Measure::Recovery));
        let verdicts = self.verdicts();

        let error = self.run.setup().protocol.measure_view().error_property();
        let has_error = error.is_some_and(|error| verdicts.violated.contains(&error));
        let cutoff = self.has_hit_limit().then_some(Cutoff::Limit);
        let cutoff = cutoff.or(has_error.then_some(Cutoff::ScriptError));

        let is_decided = verdicts.has_checked && !verdicts.is_undecided && cutoff.is_none();
        let value = |measure: Measure| match measure {
            Measure::Broken if verdicts.violated.is_empty() => is_decided.then_some(0),
            Measure::Broken => Some(1),
            _ if cutoff.is_some() || !self.applies(measure) => None,
            Measure::Baseline => baseline,
            _ => self.value(measure),
        };

        let ids = |list: &[Property]| {
            Vec::from_iter(list.iter().map(|property| property.name.to_string()))
        };
        let skipped =
            self.wanted.iter().filter(|measure| cutoff.is_none() && !self.applies(**measure));
        let skipped = skipped.map(|measure| format!("{NOT_APPLICABLE}{}", measure.key()));
        let guess = self.watchers.requests.has_guessed.then(|| GUESSED_REQUESTS.to_string());

        Row {
            values: self.wanted.iter().map(|measure| (*measure, value(*measure))).collect(),
            violated: ids(&verdicts.violated),
            unchecked: [ids(&verdicts.unchecked), skipped.chain(guess).collect()].concat(),
            is_unsafe: verdicts
                .violated
                .iter()
                .any(|property| property.kind == PropertyKind::Safety),
            cutoff,
        }
    }

    /// Simulates what remains, and returns the stretch of the run that a time was measured over.
    /// Of the time without a leader, which is a sum, that is the longest part.
    pub fn finish_period(mut self, measure: Measure) -> Option<Period> {
        while self.advance(u32::MAX) {}
        self.watchers.requests.finish();
        if self.applies(measure) && !self.has_hit_limit() { self.period(measure) } else { None }
    }

    fn period(&self, measure: Measure) -> Option<Period> {
        let Watchers { requests, leader, failover, .. } = &self.watchers;
        let from = match measure {
            Measure::Latency => return requests.latency(50),
            Measure::LatencyP90 => return requests.latency(90),
            Measure::LatencyP99 => return requests.latency(99),
            Measure::LatencyMax => return requests.latency(100),
            Measure::Service => return requests.service(),
            Measure::Leaderless => {
                let (from, span_us) = leader.longest_gap(self.run.setup().until)?;
                return Some(Period::lasting(from, Some(span_us)));
            }
            Measure::Leader => Time::ZERO,
            Measure::Recovery => self.last_fault?,
            Measure::Reelection | Measure::Failover => failover.failed()?,
            Measure::First | Measure::All => self.crash_noticed_after(self.value(measure)?)?,
            _ => return None,
        };
        Some(Period::lasting(from, self.value(measure)))
    }

    /// The time of the crash that a finding follows after this span.
    fn crash_noticed_after(&self, span_us: u64) -> Option<Time> {
        let trace = self.run.trace();
        let is_noticed = |crash: &Time| {
            trace.observations.iter().any(|(event, _)| trace.time(*event) == *crash + span_us)
        };
        let faults = self.run.setup().faults.iter();
        let crashes = faults.filter(|timed| matches!(timed.fault, Fault::Crash { .. }));
        crashes.map(|timed| timed.at).find(is_noticed)
    }

    /// Whether the finished run contains what the measure is about, such as a crash or a failover.
    fn applies(&self, measure: Measure) -> bool {
        let world = self.run.latest().world();
        match measure {
            Measure::Broken | Measure::Leader | Measure::Excess => true,
            _ if self.lacks_fault => false,
            Measure::Failover | Measure::Reelection => self.watchers.failover.applies(),
            Measure::Recovery | Measure::Baseline => self.last_fault.is_some(),
            Measure::Available => self.value(measure).is_some(),
            Measure::Majority => quorum_in(&self.run.setup().protocol, world).is_some(),
            // A crash does not count if its node restarts before the news has spread.
            Measure::First | Measure::All => {
                world.nodes().any(|(_, node)| !node.is_up()) || self.value(measure).is_some()
            }
            _ => true,
        }
    }

    fn has_hit_limit(&self) -> bool {
        self.run.known_until() < self.run.simulated()
    }

    fn value(&self, measure: Measure) -> Option<u64> {
        let Watchers { requests, traffic, leader, majority, failover, .. } = &self.watchers;
        let protocol = &self.run.setup().protocol;
        let until = self.run.setup().until;
        let answered = requests.answered() as u64;

        match measure {
            Measure::Leader => leader.first.map(Time::us),
            Measure::Leaderless => Some(until.since(leader.first?) - leader.available_us(until)),
            Measure::Elections => leader.first.map(|_| self.watchers.elections.changes),
            Measure::Recovery => self.recovery_us(),
            Measure::Latency
            | Measure::LatencyP90
            | Measure::LatencyP99
            | Measure::LatencyMax
            | Measure::Service => self.period(measure)?.span_us(),
            Measure::Answered => ratio(answered, requests.count() as u64, PPM),
            Measure::Stale => {
                let lanes = requests.lanes().whole(protocol.client_view().clients());
                (!lanes.omits_keys()).then(|| stale_reads(&lanes.operations))
            }
            Measure::Messages => Some(traffic.messages),
            Measure::MessagesPerAnswer => ratio(traffic.messages, answered, 1_000),
            Measure::Writes => Some(traffic.forced_writes),
            Measure::WritesPerAnswer => ratio(traffic.forced_writes, answered, 1_000),
            Measure::Majority => ratio(majority.available_us(until), until.us(), PPM),
            Measure::Reelection => failover.times().map(|(failed, elected)| elected.since(failed)),
            Measure::Failover => {
                let (failed, elected) = failover.times()?;
                Some(requests.first_write(self.run.setup(), elected)?.since(failed))
            }
            Measure::Available => {
                requests.available_ppm(u64::from(self.deadline_ms) * 1_000, until)
            }
            Measure::Queued => requests.queued_ppm(),
            Measure::Excess => {
                let faulty = faulty_replicas(self.run.setup(), self.run.latest());
                Some(faulty.saturating_sub(protocol.measure_view().byzantine_max()?.into()) as u64)
            }
            _ => self.own_value(measure),
        }
    }

    fn recovery_us(&self) -> Option<u64> {
        let fault = self.last_fault?;
        if self.watchers.requests.has_client_nodes() {
            self.watchers.requests.recovery_us(fault)
        } else {
            Some(self.goal_reached?.since(fault))
        }
    }

    fn own_value(&self, measure: Measure) -> Option<u64> {
        let setup = self.run.setup();
        let trace = self.run.trace();
        let found = trace.observations.iter();
        let end = RunEnd {
            world: self.run.latest().world(),
            seen: self.run.observer(),
            findings: found.map(|(event, found)| (trace.time(*event), &found.finding)).collect(),
            faults: &setup.faults[..self.run.latest().faults_injected() as usize],
            until: setup.until,
        };
        setup.protocol.measure_view().value(measure, &end)
    }

    fn verdicts(&self) -> Verdicts {
        let protocol = &self.run.setup().protocol;
        let trace = self.run.trace();

        let found = || trace.observations.iter().map(|(_, found)| found);
        let evidence = evidence_of(&self.run, self.run.event_count());
        let so_far = SoFar {
            applied: self.run.event_count(),
            lanes: self.watchers.requests.lanes(),
            evidence: &evidence,
            has_leader: self.watchers.has_crown,
            has_response: self.watchers.has_response,
        };

        let is_whole = self.run.is_finished() && !self.has_hit_limit();
        let error = protocol.measure_view().error_property();

        let mut verdicts = Verdicts::default();
        for property in protocol.cluster().properties.iter().map(|text| text.property) {
            let (is_violated, is_checked) = match property.kind {
                PropertyKind::Liveness => {
                    (first_stall(&self.run).is_some(), self.run.goal() == Goal::Reached)
                }
                PropertyKind::Safety => {
                    let why = protocol.why_unchecked(property, &so_far, Some(self.run.observer()));
                    verdicts.is_undecided |= why == Some(TOO_MANY_ORDERS);
                    (found().any(|found| found.violates == Some(property)), why.is_none())
                }
            };
            let is_checked = is_checked && self.run.latest().world().checks(protocol, property);
            if is_violated {
                verdicts.violated.push(property);
            } else if is_checked && is_whole {
                // That a script runs without errors says nothing about its protocol.
                verdicts.has_checked |= Some(property) != error;
            } else {
                verdicts.unchecked.push(property);
            }
        }
        verdicts
    }
}
