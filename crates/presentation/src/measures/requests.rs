//! Tracks each request from its scheduled time to its response. A client history would not do: it
//! starts an operation only when the client dequeues it, and so hides queueing time.

use std::collections::{BTreeMap, VecDeque};

use splitbrain_sim::event::{Event, EventKind};
use splitbrain_sim::protocol::{Effect, NodeId, Protocol};
use splitbrain_sim::scheduler::{Simulation, SimulationConfig};
use splitbrain_sim::sort::sort_by_number;
use splitbrain_sim::time::Time;
use splitbrain_sim::world::World;

use crate::events::lanes::requests::{KeyAccess, Outcome, Reaction, RequestStep, Requests};
use crate::events::lanes::{Clients, Lanes};
use crate::measures::subject::is_read;
use crate::measures::{PPM, Period, ratio};
use crate::playback::lane_log::LaneLog;
use crate::protocol_view::ProtocolView;

type Scheduled<P> = (Time, NodeId, <P as Protocol>::Request);

/// The requests of a run that expect a response, unlike an order to join or to time out.
pub(super) fn measured_requests<P: ProtocolView>(
    setup: &SimulationConfig<P>,
    first_world: &World<P>,
) -> Vec<Scheduled<P>> {
    let protocol = &setup.protocol;
    let expects_response =
        |node: NodeId, request: &P::Request| match protocol.client_view().clients() {
            Clients::Nodes => {
                let state = first_world.node(node).state.as_ref();
                state.is_some_and(|state| !protocol.client_view().sessions(state, false).is_empty())
            }
            Clients::Readers | Clients::Transactors => accesses(protocol, node, request).is_some(),
            Clients::Others => protocol.measure_view().responds(),
        };
    let requests = setup.requests.iter().filter(|(at, ..)| *at <= setup.until);
    requests.filter(|(_, node, request)| expects_response(*node, request)).cloned().collect()
}

/// The keys that an external client's request accesses; `None` if it is not a read or a write.
pub(super) fn accesses<P: ProtocolView>(
    protocol: &P,
    node: NodeId,
    request: &P::Request,
) -> Option<Vec<KeyAccess>> {
    let reaction = Reaction {
        node,
        request: Some(request),
        notes: Vec::new(),
        answers: Vec::new(),
        state: None,
    };
    let steps = protocol.client_view().request_steps(&reaction);
    steps.into_iter().find_map(|step| match step {
        RequestStep::Asked { accesses, .. } => Some(accesses),
        _ => None,
    })
}

/// The time of the last fault that happens before the run ends.
pub(super) fn last_fault<P: Protocol>(setup: &SimulationConfig<P>) -> Option<Time> {
    setup.faults.iter().map(|fault| fault.at).rfind(|at| *at <= setup.until)
}

/// The timestamps of one request.
#[derive(Clone, Copy, Default)]
struct Progress {
    /// When its node began to work on it.
    begun: Option<Time>,
    /// When it succeeded.
    answered: Option<Time>,
}

/// The requests of one node, as indices into `RequestLog::scheduled`.
#[derive(Default)]
struct Queues {
    upcoming: VecDeque<usize>,
    /// Those that the node has received and not answered, the oldest first.
    open: VecDeque<usize>,
}

pub(super) struct RequestLog<P: Protocol> {
    clients: Clients,
    scheduled: Vec<Scheduled<P>>,
    progress: Vec<Progress>,
    queues: BTreeMap<NodeId, Queues>,
    /// The request that was received in each event, for clients outside of the cluster.
    received_in: BTreeMap<u32, usize>,
    answered: usize,
    operations: LaneLog,
    /// Whether a request of a client outside of the cluster has read a key.
    has_read: bool,
    /// Whether a response was paired with the oldest of several requests that it could belong to.
    pub(super) has_guessed: bool,
}

impl<P: ProtocolView> RequestLog<P> {
    pub(super) fn new(setup: &SimulationConfig<P>, first_world: &World<P>) -> RequestLog<P> {
        let scheduled = measured_requests(setup, first_world);
        let mut queues = BTreeMap::<NodeId, Queues>::new();
        for (index, (_, node, _)) in scheduled.iter().enumerate() {
            queues.entry(*node).or_default().upcoming.push_back(index);
        }
        RequestLog {
            clients: setup.protocol.client_view().clients(),
            progress: vec![Progress::default(); scheduled.len()],
            scheduled,
            queues,
            received_in: BTreeMap::new(),
            answered: 0,
            operations: LaneLog::default(),
            has_read: false,
            has_guessed: false,
        }
    }

    /// Tracks an event of `node`.
    pub(super) fn watch(
        &mut self,
        protocol: &P,
        event: &Event<P>,
        sim: &Simulation<P>,
        (node, index): (NodeId, u32),
    ) {
        match self.clients {
            // A transaction's read lists all earlier writers. Measures need just the first read.
            Clients::Transactors if self.has_read && !concerns_client(event) => {}
            Clients::Readers | Clients::Transactors => {
                let before = self.lanes().steps.len();
                self.operations.watch_clients(protocol, event, sim, node, index);
                let mut new = self.operations.lanes.steps[before..].iter();
                self.has_read |= new.any(|it| matches!(it.step, RequestStep::Found { .. }));
                let received = self.receive(node, event);
                self.received_in.extend(received.map(|request| (index, request)));
            }
            _ if !self.queues.contains_key(&node) => {}
            Clients::Nodes => {
                let was_open = self.operations.has_open_operation(node);
                let before = self.operations.answer_count();
                self.operations.watch_clients(protocol, event, sim, node, index);
                // A script may respond twice to one operation, and Dynamo's carts have no session.
                let count = if was_open {
                    self.operations.answer_count() - before
                } else {
                    responses(event).count()
                };
                self.pair(node, event, &vec![Outcome::Ok; count], false);
            }
            Clients::Others => {
                let outcomes = responses(event)
                    .map(|response| protocol.client_view().completion(response).outcome);
                let may_overlap = (protocol.script())
                    .is_some_and(|script| script.restrictions().queuing_nodes >> node.0 & 1 == 0);
                self.pair(node, event, &outcomes.collect::<Vec<_>>(), may_overlap);
            }
        }
    }

    /// Returns the request that `node` receives or refuses in this event, and removes it from the
    /// upcoming ones.
    fn receive(&mut self, node: NodeId, event: &Event<P>) -> Option<usize> {
        let (EventKind::Asked { request, .. } | EventKind::Refused { request, .. }) = &event.kind
        else {
            return None;
        };
        let upcoming = &mut self.queues.get_mut(&node)?.upcoming;
        let position = upcoming.iter().position(|index| self.scheduled[*index].2 == *request)?;
        upcoming.remove(position)
    }

    /// Pairs the responses of an event with the node's open requests, the oldest first. Unless they
    /// `may_overlap`, the node begins each when the previous one ends.
    fn pair(&mut self, node: NodeId, event: &Event<P>, outcomes: &[Outcome], may_overlap: bool) {
        let received = self.receive(node, event);
        let Some(Queues { open, .. }) = self.queues.get_mut(&node) else { return };
        match (&event.kind, received) {
            (EventKind::Crashed { .. }, _) => open.clear(),
            // As in histories, an immediate response belongs to the request that caused it.
            (EventKind::Asked { .. }, Some(request)) => {
                let is_immediate = self.clients == Clients::Others && !outcomes.is_empty();
                open.insert(if is_immediate { 0 } else { open.len() }, request);
                self.progress[request].begun = may_overlap.then_some(event.time);
            }
            _ => self.has_guessed |= may_overlap && (1..open.len()).contains(&outcomes.len()),
        }
        let mut outcomes = outcomes.iter();
        while let Some(oldest) = open.front() {
            let progress = &mut self.progress[*oldest];
            progress.begun.get_or_insert(event.time);
            let Some(outcome) = outcomes.next() else { break };
            if *outcome == Outcome::Ok {
                progress.answered = Some(event.time);
                self.answered += 1;
            }
            open.pop_front();
        }
    }

    /// Completes the log after the last event.
    pub(super) fn finish(&mut self) {
        for (asked, answered) in Requests::new(&self.lanes().steps).answered() {
            if let Some(request) = self.received_in.get(&asked.event) {
                self.progress[*request].answered = Some(answered.time);
                self.answered += 1;
            }
        }
    }

    pub(super) fn lanes(&self) -> &Lanes {
        &self.operations.lanes
    }

    pub(super) fn count(&self) -> usize {
        self.scheduled.len()
    }

    pub(super) fn answered(&self) -> usize {
        self.answered
    }

    /// Whether there are clients that are nodes and send requests.
    pub(super) fn has_client_nodes(&self) -> bool {
        self.clients == Clients::Nodes && !self.scheduled.is_empty()
    }

    /// The request at the nearest-rank percentile of all latencies. Unanswered requests rank last.
    pub(super) fn latency(&self, percent: usize) -> Option<Period> {
        let all = self.scheduled.iter().zip(&self.progress);
        let periods = all.map(|((at, ..), progress)| Period { from: *at, to: progress.answered });
        ranked(periods.collect(), (self.count() * percent).div_ceil(100).checked_sub(1)?)
    }

    /// The median time that answered requests took once their node had begun them.
    pub(super) fn service(&self) -> Option<Period> {
        let period = |it: &Progress| Some(Period { from: it.begun?, to: Some(it.answered?) });
        let periods = Vec::from_iter(self.progress.iter().filter_map(period));
        let middle = periods.len().checked_sub(1)? / 2;
        ranked(periods, middle)
    }

    /// The share of the answered requests' latency that passed before their node began them.
    pub(super) fn queued_ppm(&self) -> Option<u64> {
        let all = self.scheduled.iter().zip(&self.progress);
        let times = all.filter_map(|((at, ..), progress)| {
            Some((progress.begun?.since(*at), progress.answered?.since(*at)))
        });
        let (queued_us, total_us) = times.reduce(|a, b| (a.0 + b.0, a.1 + b.1))?;
        ratio(queued_us, total_us.max(1), PPM)
    }

    /// The share of requests that meet their deadline, of those whose deadline is within the run.
    pub(super) fn available_ppm(&self, deadline_us: u64, until: Time) -> Option<u64> {
        let deadlines = self.scheduled.iter().map(|(at, ..)| *at + deadline_us);
        let due = deadlines.zip(&self.progress).filter(|(deadline, _)| *deadline <= until);
        let met = due
            .clone()
            .filter(|(deadline, progress)| progress.answered.is_some_and(|at| at <= *deadline));
        ratio(met.count() as u64, due.count() as u64, PPM)
    }

    /// When a write first succeeds at or after `from`.
    pub(super) fn first_write(&self, setup: &SimulationConfig<P>, from: Time) -> Option<Time> {
        let start = Simulation::new(setup);
        let mut first = None;
        for ((_, node, request), progress) in self.scheduled.iter().zip(&self.progress) {
            let is_first = |at: Time| from <= at && first.is_none_or(|first| at < first);
            if progress.answered.is_some_and(is_first)
                && !is_read(&setup.protocol, start.world(), *node, request)
            {
                first = progress.answered;
            }
        }
        first
    }

    /// The time from `fault` until every client has completed an operation that it began since.
    pub(super) fn recovery_us(&self, fault: Time) -> Option<u64> {
        let mut recovered = BTreeMap::new();
        for ((_, client, _), progress) in self.scheduled.iter().zip(&self.progress) {
            if let Some(answered) = progress.answered
                && progress.begun >= Some(fault)
            {
                recovered.entry(*client).or_insert(answered.since(fault));
            }
        }
        if recovered.len() != self.queues.len() {
            return None;
        }
        recovered.values().copied().max()
    }
}

/// The period with this index in the order of length, in which those without an end come last.
fn ranked(mut periods: Vec<Period>, index: usize) -> Option<Period> {
    sort_by_number(&mut periods, |period| period.span_us().map_or(u128::MAX, u128::from));
    periods.get(index).copied()
}

/// Whether a request can begin or end in this event.
fn concerns_client<P: Protocol>(event: &Event<P>) -> bool {
    use EventKind::{Asked, Crashed, Refused};
    matches!(event.kind, Asked { .. } | Refused { .. } | Crashed { .. })
        || responses(event).next().is_some()
}

fn responses<P: Protocol>(event: &Event<P>) -> impl Iterator<Item = &P::Response> {
    event.effects.iter().filter_map(|effect| match effect {
        Effect::Reply(response) => Some(response),
        _ => None,
    })
}
