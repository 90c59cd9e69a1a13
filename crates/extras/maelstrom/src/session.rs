//! Runs a test: initialization, requests and faults, recovery, final reads.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::rc::Rc;

use splitbrain_sim::{
    DiskConfig, Event, EventKind, Fault as Injected, Latency, NodeId, Simulation, SimulationConfig,
    Time, TimedFault,
};

use crate::client::{Assignment, Disconnect, Queued, server_of};
use crate::cluster::{Cluster, Command, State};
use crate::conditions::Conditions;
use crate::log::LogEntry;
use crate::message::Mistake;
use crate::nemesis::end_of_hit;
use crate::options::Epoch;
use crate::plan::Plan;
use crate::reactor::Launcher;
use crate::recorder::Recorder;
use crate::recovery;
use crate::report::{Report, Verdict};
use crate::requests::{self, Planned};
use crate::server::Server;
use crate::trace::{Trace, TraceStep, Tracer};

/// The time that nodes have to answer `init`, and to recover before the final reads.
const GRACE_US: u64 = 10_000_000;
/// A client learns of a crash after the responses that were already on their way.
const DISCONNECT_US: u64 = 400;

/// Carries out a plan and checks the result.
pub fn run(plan: &Plan, launcher: Rc<dyn Launcher>) -> Report {
    Session::new(plan, launcher).finish()
}

/// Like [`run`], but returns the events together with the report.
pub fn trace(plan: &Plan, launcher: Rc<dyn Launcher>) -> Trace {
    let mut session = Session::new(plan, launcher);
    session.keep_trace();
    let report = session.finish();
    session.take_trace(&report).expect("a trace was kept")
}

/// A run in progress. Times are µs since its start.
pub struct Session {
    /// An aimed fault that hits is moved to the ordinary faults.
    plan: Plan,
    config: SimulationConfig<Cluster>,
    simulation: Simulation<Cluster>,
    recorder: Recorder,
    tracer: Option<Tracer>,
    phase: Phase,
    /// What the session itself has to do. A task goes before the simulator's events of its time.
    agenda: BTreeSet<(u64, Task)>,
    /// The positions in the plan of the faults that apply now.
    active_faults: BTreeSet<usize>,
    conditions: Conditions,
    /// The time up to which everything has been simulated.
    simulated_us: u64,
    wake_count: u64,
    /// The time from which the plan counts.
    begin_us: Option<u64>,
    /// The recovery phase's assignments that no client has yet, and the number of the others.
    recovery: VecDeque<Assignment>,
    recovery_assigned: u16,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Phase {
    Initializing,
    Requesting,
    /// Faults have ended, but clients may still wait for responses.
    Draining,
    Recovering,
    /// Waits for the last responses, and for restarted nodes to answer `init`.
    Finishing,
    Over,
}

/// Tasks of the same time are done in this order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Task {
    Begin,
    BeginFault(usize),
    EndFault(usize),
    End,
    /// All nodes must have answered `init` by now.
    InitDeadline,
    FinalReads,
    NextRound,
    Disconnect(u16, Disconnect),
    Wake {
        nth: u64,
        node: u16,
    },
}

impl Session {
    /// Starts the nodes. A plan that is not valid gives a run that is undecided at once.
    pub fn new(plan: &Plan, launcher: Rc<dyn Launcher>) -> Session {
        let invalid = plan.validate().err();
        let mut plan = if invalid.is_some() { Plan::empty() } else { plan.clone() };
        plan.aimed.sort_by_key(|fault| fault.from_ms);
        let conditions = Conditions::default();
        let config = SimulationConfig {
            protocol: Cluster::new(&plan.options, plan.seed, launcher),
            seed: plan.seed,
            until: Time(u64::MAX),
            network: conditions.network(&plan.options),
            disk: match plan.options.epoch {
                Epoch::First => DiskConfig::default(),
                // The thread has waited already.
                Epoch::Second | Epoch::Third => {
                    DiskConfig { force: Latency::Fixed { us: 0 }, ..DiskConfig::default() }
                }
            },
            requests: Vec::new(),
            faults: Vec::new(),
        };
        let mut recorder = Recorder::new(&plan);
        recorder.ending = invalid.map(Verdict::Undecided);
        Session {
            simulation: Simulation::new(&config),
            config,
            plan,
            recorder,
            tracer: None,
            phase: Phase::Initializing,
            agenda: BTreeSet::from([(GRACE_US, Task::InitDeadline)]),
            active_faults: BTreeSet::new(),
            conditions,
            simulated_us: 0,
            wake_count: 0,
            begin_us: None,
            recovery: VecDeque::new(),
            recovery_assigned: 0,
        }
    }

    /// Keeps a log from now on, for [`Session::take_log`].
    pub fn keep_log(&mut self) {
        self.recorder.log.get_or_insert_default();
    }

    /// Returns the entries of the log since the last call.
    pub fn take_log(&mut self) -> Vec<LogEntry> {
        self.recorder.log.as_mut().map_or_default(std::mem::take)
    }

    /// Keeps a trace, for [`Session::take_trace`]. It has no effect once the run has begun.
    pub fn keep_trace(&mut self) {
        if self.simulation.is_starting(NodeId(0)) {
            self.tracer = Some(Tracer::new(&self.plan.options));
        }
    }

    /// Returns the trace, if one was kept, given the report that [`Session::finish`] returned.
    pub fn take_trace(&mut self, report: &Report) -> Option<Trace> {
        self.tracer.take().map(|tracer| tracer.finish(&self.plan, report))
    }

    /// Returns the time of the next event; `None` once the run is over.
    pub fn next_time_us(&self) -> Option<u64> {
        if self.is_over() {
            return None;
        }
        let event = self.simulation.next_time(&self.config).map(Time::us);
        let task = self.agenda.first().map(|(time_us, _)| *time_us);
        event.into_iter().chain(task).min()
    }

    /// Simulates all events up to and including this time.
    pub fn advance_to(&mut self, time_us: u64) {
        while !self.is_over() {
            let task = self.agenda.first().copied().filter(|(at_us, _)| *at_us <= time_us);
            self.config.until = Time(task.map_or(time_us, |(at_us, _)| at_us - 1));
            if let Some(event) = self.simulation.step(&self.config) {
                self.tell_program(&event.kind);
                if let Some(tracer) = &mut self.tracer {
                    tracer.record(&event);
                }
                self.aim(&event);
                self.tell_clients(&event);
                self.recorder.record(event);
                self.proceed(self.simulation.now().us());
            } else if let Some((at_us, task)) = task {
                self.agenda.pop_first();
                self.trace_task(task, at_us);
                self.perform(task, at_us);
                self.proceed(at_us);
            } else {
                break;
            }
        }
        self.config.until = Time(u64::MAX);
        self.simulated_us = self.simulated_us.max(time_us);
    }

    /// Gives a node [`Input::Wake`](crate::Input::Wake) at `time_us`, or just after the time
    /// already simulated, and returns the time chosen. The reactor of a process can then return
    /// what the process has printed.
    ///
    /// To replay such a run, make the same calls with the returned times before advancing.
    pub fn wake(&mut self, node: u16, time_us: u64) -> u64 {
        let time_us = time_us.max(self.simulated_us.saturating_add(1));
        if node < self.plan.options.node_count {
            self.wake_count += 1;
            self.agenda.insert((time_us, Task::Wake { nth: self.wake_count, node }));
        }
        time_us
    }

    /// Simulates the rest, drops the programs, and checks the result.
    pub fn finish(&mut self) -> Report {
        self.advance_to(u64::MAX);
        (0..self.plan.options.node_count).for_each(|node| self.config.protocol.host().stop(node));
        self.recorder.report(&self.plan, self.simulation.hash())
    }

    fn is_over(&self) -> bool {
        self.phase == Phase::Over || self.recorder.ending.is_some()
    }

    fn tell_program(&self, event: &EventKind<Cluster>) {
        let mut host = self.config.protocol.host();
        match event {
            EventKind::Crashed { node, .. } => host.stop(node.0),
            EventKind::Paused { node } => host.set_paused(node.0, true),
            EventKind::Resumed { node } => host.set_paused(node.0, false),
            _ => {}
        }
    }

    fn tell_clients(&mut self, event: &Event<Cluster>) {
        if self.plan.options.epoch > Epoch::First {
            for (client, how) in self.recorder.disconnects(&event.kind) {
                self.agenda
                    .insert((event.time.us() + DISCONNECT_US, Task::Disconnect(client, how)));
            }
        }
    }

    /// Lets a fault that has waited for this event hit. It does on the next whole millisecond,
    /// which is within an `fsync`, so that a plan with the resulting fault gives the same run.
    fn aim(&mut self, event: &Event<Cluster>) -> Option<()> {
        let begin_us = self.begin_us?;
        let at_ms = (event.time.us() - begin_us) / 1_000 + 1;
        let Plan { options, aimed, faults, end_ms, .. } = &mut self.plan;
        let (roster, leader) = (self.config.protocol.roster(), self.recorder.invariants.leader);
        let mut waiting = aimed.iter().take_while(|it| it.from_ms < at_ms && at_ms < *end_ms);
        let (fault, node, until_ms) = waiting.find_map(|it| {
            Some((*it, it.target.find(event, roster, leader)?, end_of_hit(it, at_ms, options)?))
        })?;
        // Those that have waited for the same event would all hit at once.
        aimed.retain(|it| {
            it.from_ms >= at_ms || (it.nemesis, it.target) != (fault.nemesis, fault.target)
        });
        faults.push(fault.hit(node, at_ms, until_ms.min(*end_ms)));
        self.schedule_fault(self.plan.faults.len() - 1, begin_us);
        Some(())
    }

    fn schedule_fault(&mut self, index: usize, begin_us: u64) {
        let (fault, end_ms) = (&self.plan.faults[index], self.plan.end_ms);
        if fault.from_ms < end_ms {
            let at = |ms: u64| begin_us + ms.min(end_ms) * 1_000;
            self.agenda.insert((at(fault.from_ms), Task::BeginFault(index)));
            self.agenda.insert((at(fault.until_ms), Task::EndFault(index)));
        }
    }

    /// Moves on to the next phase if the current one has nothing left to wait for.
    fn proceed(&mut self, now_us: u64) {
        let (is_ready, is_idle) = (self.recorder.are_all_ready(), self.recorder.busy_clients == 0);
        match self.phase {
            Phase::Initializing if is_ready => {
                self.phase = Phase::Requesting;
                self.agenda.remove(&(GRACE_US, Task::InitDeadline));
                // On a whole millisecond, so that a plan's times are easy to find in the log.
                self.agenda.insert(((now_us / 1_000 + 1) * 1_000, Task::Begin));
            }
            Phase::Draining if is_idle && self.plan.options.workload.is_eventual() => {
                self.phase = Phase::Recovering;
                self.agenda.insert((now_us + GRACE_US, Task::FinalReads));
            }
            Phase::Draining if is_idle && is_ready && self.plan.options.epoch > Epoch::First => {
                self.phase = Phase::Recovering;
                self.agenda.insert((now_us + 1, Task::FinalReads));
            }
            Phase::Finishing if is_idle && !self.recovery.is_empty() => {
                self.phase = Phase::Recovering;
                self.agenda.insert((now_us + 1, Task::NextRound));
            }
            Phase::Draining | Phase::Finishing if is_idle && is_ready => {
                self.phase = Phase::Over;
                self.blame_first(|server, clock_us| server.forgotten_newline(clock_us), now_us);
            }
            _ => {}
        }
    }

    fn trace_task(&mut self, task: Task, now_us: u64) {
        let Some(tracer) = &mut self.tracer else { return };
        let kind = |index: usize| &self.plan.faults[index].kind;
        match task {
            Task::Begin => tracer.begin_us = Some(now_us),
            Task::BeginFault(it) => {
                tracer.record_fault(now_us, kind(it), TraceStep::FaultBegan(it as u32))
            }
            Task::EndFault(it) => {
                tracer.record_fault(now_us, kind(it), TraceStep::FaultEnded(it as u32))
            }
            Task::FinalReads => _ = tracer.push(now_us, TraceStep::FinalReads),
            _ => {}
        }
    }

    fn perform(&mut self, task: Task, now_us: u64) {
        match task {
            Task::Begin => self.begin(now_us),
            Task::BeginFault(index) => {
                self.active_faults.insert(index);
                self.recorder.faults.push(self.plan.faults[index].clone());
                self.apply_faults(now_us);
                self.recorder.announce(now_us, format!("{} begins", self.plan.faults[index].kind));
            }
            Task::EndFault(index) => {
                self.active_faults.remove(&index);
                self.apply_faults(now_us);
                self.recorder.announce(now_us, format!("{} ends", self.plan.faults[index].kind));
            }
            Task::End => {
                self.phase = Phase::Draining;
                self.agenda.insert((now_us + GRACE_US, Task::InitDeadline));
            }
            Task::InitDeadline => self.blame_first(|server, _| server.why_not_ready(), now_us),
            Task::FinalReads => self.read_finally(now_us),
            Task::NextRound => self.assign_round(now_us),
            Task::Disconnect(client, how) => self.command(client, Command::Disconnect(how), now_us),
            Task::Wake { node, .. } => {
                self.config.requests.push((Time(now_us), NodeId(node), Command::Wake));
            }
        }
    }

    /// Hands the plan's requests to the clients, and puts its faults on the agenda.
    fn begin(&mut self, now_us: u64) {
        self.begin_us = Some(now_us);
        (0..self.plan.faults.len()).for_each(|index| self.schedule_fault(index, now_us));
        let Plan { options, seed, requests, end_ms, .. } = &self.plan;
        let end_us = now_us + end_ms * 1_000;
        self.agenda.insert((end_us, Task::End));
        let mut queues: BTreeMap<u16, VecDeque<Queued>> = BTreeMap::new();
        for (Planned { at_us, client, call }, number) in requests::all(options, *seed).zip(0..) {
            let at_us = now_us + at_us;
            if at_us < end_us && requests.binary_search(&number).is_ok() {
                let server = server_of(client, options);
                queues.entry(client).or_default().push_back(Queued { at_us, server, call });
            }
        }
        for (client, queue) in queues {
            self.recorder.planned += queue.len();
            self.assign(client, Assignment::Requests { queue, end_us }, now_us);
        }
    }

    fn read_finally(&mut self, now_us: u64) {
        self.recorder.history.is_final = true;
        self.recorder.announce(now_us, "final reads begin".into());
        self.recovery =
            recovery::assignments(&self.plan.options, &self.recorder.history.operations);
        self.assign_round(now_us);
    }

    /// It takes several rounds to ask all nodes if there are fewer clients.
    fn assign_round(&mut self, now_us: u64) {
        self.phase = Phase::Finishing;
        for client in 1..=self.plan.options.clients() {
            let Some(assignment) = self.recovery.pop_front() else { break };
            if self.recovery_assigned >= client {
                self.command(client, Command::Connect(self.recovery_assigned), now_us);
            }
            self.recovery_assigned += 1;
            self.assign(client, assignment, now_us);
        }
    }

    fn assign(&mut self, client: u16, assignment: Assignment, now_us: u64) {
        self.command(client, Command::Assign(Rc::new(assignment)), now_us);
        self.recorder.busy_clients += 1;
    }

    fn command(&mut self, client: u16, command: Command, now_us: u64) {
        let client = self.config.protocol.roster().client(client);
        self.config.requests.push((Time(now_us), client, command));
    }

    fn apply_faults(&mut self, now_us: u64) {
        let Plan { options, faults, .. } = &self.plan;
        let active = self.active_faults.iter().map(|index| &faults[*index].kind);
        for fault in self.conditions.change(active, options.node_count) {
            if let Injected::RestartDiskLost { node } = fault {
                self.config.protocol.host().lose_disk(node.0);
            }
            self.config.faults.push(TimedFault { at: Time(now_us), fault });
        }
        self.config.network = self.conditions.network(options);
        for node in 0..options.node_count {
            self.config.protocol.host().set_jump(node, self.conditions.jump_us(node));
        }
    }

    /// Ends the run if `mistake` finds one in a server, given the reading of its clock.
    fn blame_first(&mut self, mistake: impl Fn(&Server, u64) -> Option<Mistake>, now_us: u64) {
        let found = self.simulation.world().nodes().find_map(|(id, node)| {
            let Some(State::Server(server)) = &node.state else { return None };
            let clock_us = self.simulation.runtime(id).clock.monotonic_us(Time(now_us));
            Some(self.recorder.blame(id, mistake(server, clock_us)?))
        });
        self.recorder.ending = self.recorder.ending.take().or(found);
    }
}
