//! Tracks what the lanes show: the operations of client nodes, the steps taken for external
//! clients, and what nodes hold or believe.

use litemap::LiteMap;
use splitbrain_judge::session::{Session, SessionStep};
use splitbrain_sim::event::{Event, EventKind};
use splitbrain_sim::protocol::{Effect, NodeId};
use splitbrain_sim::recording::run::Run;
use splitbrain_sim::scheduler::Simulation;

use crate::events::lanes::requests::{Reaction, TimedStep};
use crate::events::lanes::{At, ClientOperation, Clients, HeldSpan, Lanes, OperationEnd};
use crate::protocol_view::ProtocolView;

#[derive(Default)]
pub(crate) struct LaneLog {
    pub(crate) lanes: Lanes,
    /// The events in which operations were answered, in order.
    answers: Vec<u32>,
    /// Each running client's session as it was after the client's latest event.
    sessions: LiteMap<NodeId, Session>,
    /// Each start of a client, as its event and the client. The index is the session's number.
    starts: Vec<(u32, NodeId)>,
    /// For each node, the index in `lanes.held` of the value, lock or term that it now holds.
    open: LiteMap<NodeId, usize>,
    /// The stamp of each node's holding after the node's latest event.
    stamps: Vec<Option<u64>>,
}

impl LaneLog {
    /// Tracks the effect of an event on its node. Returns the steps of its session, if it has one.
    pub(super) fn watch<P: ProtocolView>(
        &mut self,
        protocol: &P,
        event: &Event<P>,
        sim: &Simulation<P>,
        node: NodeId,
        index: u32,
    ) -> Option<Vec<SessionStep>> {
        self.watch_holding(protocol, sim, node, index);
        self.watch_clients(protocol, event, sim, node, index)
    }

    /// Records the invocations, responses and request steps in an event. Returns the steps of the
    /// node's session, if it has one.
    pub(crate) fn watch_clients<P: ProtocolView>(
        &mut self,
        protocol: &P,
        event: &Event<P>,
        sim: &Simulation<P>,
        node: NodeId,
        index: u32,
    ) -> Option<Vec<SessionStep>> {
        let state = sim.world().node(node).state.as_ref();
        let at = At { event: index, time: sim.now() };
        // A node that is down does nothing but refuse.
        let is_silent = state.is_none()
            && !matches!(event.kind, EventKind::Crashed { .. } | EventKind::Refused { .. });
        if !is_silent
            && matches!(protocol.client_view().clients(), Clients::Readers | Clients::Transactors)
        {
            let steps = protocol.client_view().request_steps(&reaction(
                event,
                sim.world().original(node),
                state,
            ));
            self.lanes.steps.extend(steps.into_iter().map(|step| TimedStep { node, at, step }));
        }
        let Some(state) = state else {
            return self.sessions.contains_key(&node).then(|| self.watch_session(node, None, at));
        };
        let sessions = protocol.client_view().sessions(state, sim.world().node(node).writing);
        let mut steps = Vec::new();
        for session in Session::after(self.sessions.get(&node), &sessions) {
            steps.extend(self.watch_session(node, Some(session), at));
        }
        self.sessions.contains_key(&node).then_some(steps)
    }

    pub(crate) fn has_open_operation(&self, client: NodeId) -> bool {
        self.sessions.get(&client).is_some_and(|session| session.open.is_some())
    }

    /// The number of operations that were answered so far.
    pub(crate) fn answer_count(&self) -> usize {
        self.answers.len()
    }

    fn watch_session(&mut self, client: NodeId, now: Option<&Session>, at: At) -> Vec<SessionStep> {
        let steps = Session::steps(self.sessions.get(&client), now);
        match now {
            Some(session) => {
                if self.sessions.insert(client, session.clone()).is_none() {
                    self.starts.push((at.event, client));
                }
            }
            None => drop(self.sessions.remove(&client)),
        }

        let session = self.starts.iter().rposition(|(_, started)| *started == client);
        let session = session.unwrap_or_default() as u32;

        for step in &steps {
            match *step {
                SessionStep::Begun(access) => {
                    let end = OperationEnd::Open;
                    let begun = ClientOperation { client, session, access, asked: at, end };
                    self.lanes.operations.push(begun);
                }
                SessionStep::Answered(access) => {
                    self.answers.push(at.event);
                    self.end(client, |open| {
                        open.access = access;
                        open.end = OperationEnd::Answered(at);
                    });
                }
                SessionStep::Ended => {
                    self.end(client, |open| open.end = OperationEnd::Abandoned(at));
                }
            }
        }
        steps
    }

    /// Ends the client's open operation, if it has one.
    fn end(&mut self, client: NodeId, end: impl FnOnce(&mut ClientOperation)) {
        let latest =
            self.lanes.operations.iter_mut().rev().find(|operation| operation.client == client);
        if let Some(open) = latest.filter(|operation| operation.end == OperationEnd::Open) {
            end(open);
        }
    }

    fn watch_holding<P: ProtocolView>(
        &mut self,
        protocol: &P,
        sim: &Simulation<P>,
        node: NodeId,
        event: u32,
    ) {
        let at = sim.world().node(node);
        let stamp = at.state.as_ref().and_then(|state| protocol.log_view().holding_stamp(state));

        while self.stamps.len() <= node.index() {
            self.stamps.push(None);
        }
        if std::mem::replace(&mut self.stamps[node.index()], stamp) == stamp && stamp.is_some() {
            return;
        }

        let holding = protocol.holding(sim.world().original(node), at.state.as_ref(), &at.synced);
        let open = self.open.get(&node).copied();
        let held = &mut self.lanes.held;

        let now = sim.now();
        let clock = sim.runtime(node).clock;
        let expires = holding.as_ref().and_then(|holding| {
            let left_us = holding.until_clock_us?.saturating_sub(clock.reading_us(now));
            Some(clock.time_at_reading(clock.monotonic_us(now).saturating_add(left_us)).max(now))
        });

        // A clock that jumps or changes its rate moves the end, and a new span begins.
        let span = open.map(|place| &held[place]);
        let has_same_end = span.and_then(|span| Some(span.expires?.max(now))) == expires;
        if has_same_end && span.map(|span| &span.holding) == holding.as_ref() {
            return;
        }

        let from = At { event, time: now };
        if let Some(place) = open {
            held[place].to = Some(from);
            self.open.remove(&node);
        }
        if let Some(holding) = holding {
            self.open.insert(node, held.len());
            held.push(HeldSpan { node, holding, from, to: None, expires });
        }
    }

    /// Whether an operation was answered in this event.
    pub(super) fn is_answer(&self, event: u32) -> bool {
        self.answers.binary_search(&event).is_ok()
    }

    /// Rolls the log back to the last event of `run`, after an edit has truncated the run.
    pub(super) fn truncate<P: ProtocolView>(&mut self, run: &Run<P>) {
        let count = run.event_count();
        let Lanes { operations, held, steps, .. } = &mut self.lanes;

        steps.truncate(steps.partition_point(|step| step.at.event < count));
        operations.truncate(operations.partition_point(|operation| operation.asked.event < count));
        for operation in operations.iter_mut() {
            let is_later = match operation.end {
                OperationEnd::Open => false,
                OperationEnd::Answered(at)
                | OperationEnd::Abandoned(at)
                | OperationEnd::Failed(at) => at.event >= count,
            };
            if is_later {
                operation.end = OperationEnd::Open;
                operation.access.action = operation.access.action.finding(None);
            }
        }
        self.answers.truncate(self.answers.partition_point(|event| *event < count));

        held.truncate(held.partition_point(|span| span.from.event < count));
        self.open = LiteMap::new();
        self.stamps.clear();
        for (place, span) in held.iter_mut().enumerate() {
            span.to = span.to.filter(|to| to.event < count);
            if span.to.is_none() {
                self.open.insert(span.node, place);
            }
        }

        self.starts.truncate(self.starts.partition_point(|(event, _)| *event < count));
        let protocol = &run.setup().protocol;
        let world = run.latest().world();
        self.sessions = LiteMap::new();
        for (id, node) in world.nodes() {
            let started = self.starts.iter().any(|(_, client)| *client == id);
            if started
                && let Some(state) = &node.state
                && let Some(session) = protocol.client_view().sessions(state, node.writing).last()
            {
                self.sessions.insert(id, (*session).clone());
            }
        }
    }
}

fn reaction<'a, P: ProtocolView>(
    event: &'a Event<P>,
    node: NodeId,
    state: Option<&'a P::State>,
) -> Reaction<'a, P> {
    let request = match &event.kind {
        EventKind::Asked { request, .. } | EventKind::Refused { request, .. } => Some(request),
        _ => None,
    };
    let mut reaction = Reaction { node, request, notes: Vec::new(), answers: Vec::new(), state };
    for effect in &event.effects {
        match effect {
            Effect::Note(note) => reaction.notes.push(note),
            Effect::Reply(answer) => reaction.answers.push(answer),
            _ => {}
        }
    }
    reaction
}
