//! Runs a test: initialization, requests and faults, recovery, final reads.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::rc::Rc;

use splitbrain_sim::{
    DiskConfig, EventKind, NodeId, Simulation, SimulationConfig, Time, TimedFault,
};

use crate::call::Call;
use crate::check;
use crate::client::{Assignment, Queued, server_of};
use crate::cluster::{Cluster, Command, State};
use crate::conditions::Conditions;
use crate::log::LogEntry;
use crate::message::Mistake;
use crate::options::Workload;
use crate::plan::Plan;
use crate::reactor::Launcher;
use crate::recorder::Recorder;
use crate::report::{Report, Verdict};
use crate::requests::{self, Planned};
use crate::server::Server;
use crate::trace::{Step, Trace, Tracer};

/// The time that nodes have to answer `init`, and to recover before the final reads.
const GRACE_US: u64 = 10_000_000;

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
    Wake {
        nth: u64,
        node: u16,
    },
}

impl Session {
    /// Starts the nodes. A plan that is not valid gives a run that is undecided at once.
    pub fn new(plan: &Plan, launcher: Rc<dyn Launcher>) -> Session {
        let invalid = plan.validate().err();
        let plan = if invalid.is_some() { Plan::empty() } else { plan.clone() };
        let conditions = Conditions::default();
        let config = SimulationConfig {
            protocol: Cluster::new(&plan.options, plan.seed, launcher),
            seed: plan.seed,
            until: Time(u64::MAX),
            network: conditions.network(&plan.options),
            disk: DiskConfig::default(),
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
        }
    }

    /// Keeps a log from now on, for [`Session::take_log`].
    pub fn keep_log(&mut self) {
        self.recorder.log.get_or_insert_default();
    }

    /// Returns the entries of the log since the last call.
    pub fn take_log(&mut self) -> Vec<LogEntry> {
        self.recorder.log.as_mut().map(std::mem::take).unwrap_or_default()
    }

    /// Keeps a trace, for [`Session::take_trace`]. It has no effect once the run has begun.
    pub fn keep_trace(&mut self) {
        if self.simulation.is_starting(NodeId(0)) {
            self.tracer = Some(Tracer::new(self.config.protocol.roster()));
        }
    }

    /// Returns the trace, if one was kept, given the report that [`Session::finish`] returned.
    pub fn take_trace(&mut self, report: &Report) -> Option<Trace> {
        self.tracer.take().map(|tracer| tracer.finish(&self.plan, report))
    }

    /// Returns the time of the next event; `None` once the run is over.
    pub fn next_time_us(&self) -> Option<u64> {
        let event = self.simulation.next_time(&self.config).map(Time::us);
        let task = self.agenda.first().map(|(time_us, _)| *time_us);
        event.into_iter().chain(task).min().filter(|_| !self.is_over())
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
            Phase::Draining if is_idle && self.plan.options.workload.has_final_reads() => {
                self.phase = Phase::Recovering;
                self.agenda.insert((now_us + GRACE_US, Task::FinalReads));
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
                tracer.record_fault(now_us, kind(it), Step::FaultBegan(it as u32))
            }
            Task::EndFault(it) => {
                tracer.record_fault(now_us, kind(it), Step::FaultEnded(it as u32))
            }
            Task::FinalReads => _ = tracer.push(now_us, Step::FinalReads),
            Task::End | Task::InitDeadline | Task::Wake { .. } => {}
        }
    }

    fn perform(&mut self, task: Task, now_us: u64) {
        match task {
            Task::Begin => self.begin(now_us),
            Task::BeginFault(index) => {
                self.active_faults.insert(index);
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
            Task::Wake { node, .. } => {
                self.config.requests.push((Time(now_us), NodeId(node), Command::Wake));
            }
        }
    }

    /// Hands the plan's requests to the clients, and puts its faults on the agenda.
    fn begin(&mut self, now_us: u64) {
        let Plan { options, seed, requests, faults, end_ms } = &self.plan;
        let at = |ms: u64| now_us + ms.min(*end_ms) * 1_000;
        for (index, fault) in faults.iter().enumerate().filter(|(_, it)| it.from_ms < *end_ms) {
            self.agenda.insert((at(fault.from_ms), Task::BeginFault(index)));
            self.agenda.insert((at(fault.until_ms), Task::EndFault(index)));
        }
        let end_us = at(*end_ms);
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
            self.assign(client, Assignment::Requests { queue, end_us }, now_us);
        }
    }

    /// Lets every client read from its node, and covers the nodes that have no client too.
    fn read_finally(&mut self, now_us: u64) {
        self.phase = Phase::Finishing;
        self.recorder.history.is_final = true;
        self.recorder.announce(now_us, "final reads begin".into());
        let (clients, nodes) = (self.plan.options.clients(), self.plan.options.node_count);
        let read = match self.plan.options.workload {
            Workload::Kafka => {
                let targets = check::highest_offsets(&self.recorder.history.operations);
                for client in 1..=clients.min(nodes) {
                    self.assign(client, Assignment::FinalPolls(targets.clone()), now_us);
                }
                return;
            }
            Workload::Broadcast => Call::ReadMessages,
            Workload::GSet => Call::ReadSet,
            _ => Call::ReadCounter,
        };
        for client in 1..=clients {
            let turns = (client - 1..clients.max(nodes)).step_by(clients.into());
            let reads =
                turns.map(|turn| Queued { at_us: 0, server: turn % nodes, call: read.clone() });
            let assignment = Assignment::Requests { queue: reads.collect(), end_us: u64::MAX };
            self.assign(client, assignment, now_us);
        }
    }

    fn assign(&mut self, client: u16, assignment: Assignment, now_us: u64) {
        let client = self.config.protocol.roster().client(client);
        self.config.requests.push((Time(now_us), client, Command::Assign(Rc::new(assignment))));
        self.recorder.busy_clients += 1;
    }

    fn apply_faults(&mut self, now_us: u64) {
        let Plan { options, faults, .. } = &self.plan;
        let active = self.active_faults.iter().map(|index| &faults[*index].kind);
        let injected = self.conditions.change(active, options.node_count).into_iter();
        self.config.faults.extend(injected.map(|fault| TimedFault { at: Time(now_us), fault }));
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
