//! The trace of a run, compact enough for millions of events. Effects and states are not stored;
//! they are recomputed from the nearest snapshot.

use std::ops::Range;

use litemap::LiteMap;

use crate::event::{Event, EventCategory, EventKind, LossReason, MessageId};
use crate::protocol::{Effect, Goal, NodeId, Observation, Protocol};
use crate::scheduler::Simulation;
use crate::time::Time;

/// An `Option<u32>` in four bytes, for indices of events, messages and faults. The largest `u32`
/// stands for `None`; no list is that long.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OptionalIndex(u32);

impl OptionalIndex {
    /// No index.
    pub const NONE: OptionalIndex = OptionalIndex(u32::MAX);

    /// Packs an optional index.
    pub fn new(index: Option<u32>) -> OptionalIndex {
        OptionalIndex(index.unwrap_or(u32::MAX))
    }

    /// Unpacks the index.
    pub fn get(self) -> Option<u32> {
        (self.0 != u32::MAX).then_some(self.0)
    }
}

/// The compact record of an event in a trace, without its effects and other details.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EventRecord {
    /// When the event happened.
    pub time: Time,
    /// The node that took the step, if any did.
    pub node: Option<NodeId>,
    /// The category of the event.
    pub category: EventCategory,
    /// Whether the node replied to a client.
    pub answers: bool,
    /// The message that the event is about.
    pub message: OptionalIndex,
    /// The index of the fault that caused the event, in the scenario's list of faults.
    pub fault: OptionalIndex,
    /// The index of the previous event on the same node. For a twin's first event, that is an event
    /// of its original.
    pub previous: OptionalIndex,
    /// The id of the first message that the event sent or, if it sent none, of the next message to
    /// be sent.
    first_sent: MessageId,
}

/// The record of a message in a trace, from its sending to its delivery or loss.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageRecord<P: Protocol> {
    /// The sender.
    pub from: NodeId,
    /// The receiver. If that node has a twin, this is the copy to which the message went in the
    /// end.
    pub to: NodeId,
    /// The number of the message on its link, from 1.
    pub nth: u32,
    /// The content. A lie replaces it: see [`Trace::lies`].
    pub message: P::Message,
    /// The index of the event that sent the message.
    pub sent_by: u32,
    /// The planned time of arrival, delays included.
    pub due: Time,
    /// The delay added by faults and slow links, in µs.
    pub delayed_us: u64,
    /// Whether this is a duplicate of another message.
    pub is_copy: bool,
    /// Whether a fault has corrupted the message.
    pub corrupt: bool,
    /// Whether the message was delivered, was lost or is still in flight.
    pub outcome: MessageOutcome,
}

/// What became of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageOutcome {
    /// The message has been neither delivered nor lost yet.
    InFlight,
    /// The receiver handled the message.
    Delivered {
        /// The index of the delivery event.
        event: u32,
    },
    /// The message was lost.
    Lost {
        /// The index of the loss event.
        event: u32,
        /// Why the message was lost.
        reason: LossReason,
    },
}

impl MessageOutcome {
    /// Returns the index of the event that delivered or lost the message.
    pub fn event(&self) -> Option<u32> {
        match self {
            MessageOutcome::InFlight => None,
            MessageOutcome::Delivered { event, .. } | MessageOutcome::Lost { event, .. } => {
                Some(*event)
            }
        }
    }
}

/// A period in which a node was down, paused, isolated or writing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Interval {
    /// The node concerned.
    pub node: NodeId,
    /// The node's condition during the period.
    pub kind: IntervalKind,
    /// The index of the event that began the period.
    pub from: u32,
    /// The index of the event that ended the period, or `None` while it lasts.
    pub to: Option<u32>,
}

/// The condition of a node during an [`Interval`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum IntervalKind {
    /// The node is down.
    Crashed,
    /// The node is paused.
    Paused,
    /// Cut links separate the node from the largest connected group.
    Isolated,
    /// The node waits for a forced write.
    Writing,
}

const INTERVAL_KINDS: usize = 4;

/// The events and messages of a run, and what the observer found. Events are identified by their
/// index.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Trace<P: Protocol> {
    /// All events, in order.
    pub events: Vec<EventRecord>,
    /// All messages, indexed by [`MessageId`].
    pub messages: Vec<MessageRecord<P>>,
    /// Findings of the observer, each with its event.
    pub observations: Vec<(u32, Observation<P::Finding>)>,
    /// Notes of the protocol, each with its event.
    pub notes: Vec<(u32, P::Note)>,
    /// What handlers have [explained](crate::protocol::Effects::explain), each with its event.
    pub explained_notes: Vec<(u32, P::Note)>,
    /// What the observer has [explained](Observation::explanation), each with its event.
    pub explained_findings: Vec<(u32, P::Finding)>,
    /// Changes of the liveness goal: event, time and new status. A reply to a client is progress,
    /// so it restarts the wait for the goal.
    pub goals: Vec<(u32, Time, Goal)>,
    /// The periods in which nodes were down, paused or isolated. There are usually few.
    pub intervals: Vec<Interval>,
    /// The periods in which nodes waited for forced writes, sorted by their start. There are
    /// usually many.
    pub writes: Vec<Interval>,
    /// For each fault that has been injected: its event, or `None` if the fault had no target.
    pub fault_events: LiteMap<u32, Option<u32>>,
    /// Messages that were replaced with lies: the event, the message and its content before.
    pub lies: Vec<(u32, MessageId, P::Message)>,
    /// The Byzantine nodes, twins included, each with the event that made it one.
    pub byzantine: Vec<(u32, NodeId)>,
    /// Each node's latest event and open periods, indexed by node id.
    nodes: Vec<NodeProgress>,
}

/// The latest event of one node in the trace, and its periods that have not ended yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct NodeProgress {
    latest_event: OptionalIndex,
    /// The open period of each kind, as a position in `intervals` or, for writing, in `writes`.
    open: [OptionalIndex; INTERVAL_KINDS],
}

impl<P: Protocol> Default for Trace<P> {
    fn default() -> Trace<P> {
        Trace {
            events: Vec::new(),
            messages: Vec::new(),
            observations: Vec::new(),
            notes: Vec::new(),
            explained_notes: Vec::new(),
            explained_findings: Vec::new(),
            goals: Vec::new(),
            intervals: Vec::new(),
            writes: Vec::new(),
            fault_events: LiteMap::new(),
            lies: Vec::new(),
            byzantine: Vec::new(),
            nodes: Vec::new(),
        }
    }
}

impl<P: Protocol> Trace<P> {
    /// The number of events at or before `time`.
    pub fn events_until(&self, time: Time) -> u32 {
        self.events.partition_point(|event| event.time <= time) as u32
    }

    /// The time of an event.
    pub fn time(&self, event: u32) -> Time {
        self.events[event as usize].time
    }

    /// The times of the beginning and end of a period.
    pub fn times(&self, interval: &Interval) -> (Time, Option<Time>) {
        (self.time(interval.from), interval.to.map(|event| self.time(event)))
    }

    /// The number of messages sent in the first `events` events.
    pub fn sent_until(&self, events: u32) -> u32 {
        let next = self.events.get(events as usize);
        next.map_or(self.messages.len() as u32, |event| event.first_sent)
    }

    /// Returns the ids of the messages that an event sent.
    pub fn sent(&self, event: u32) -> Range<MessageId> {
        self.sent_until(event)..self.sent_until(event + 1)
    }

    /// Returns whether this message is a reliable link's retransmission of a lost one.
    #[doc(hidden)]
    pub fn is_retransmitted(&self, message: &MessageRecord<P>) -> bool {
        let event = &self.events[message.sent_by as usize];
        event.category == EventCategory::Timer && event.node.is_none()
    }

    /// Appends an event to the trace, and updates the records of messages and periods.
    pub fn push(&mut self, event: Event<P>) {
        let index = self.events.len() as u32;
        let node = event.kind.node();
        // A retransmission counts as a link's timeout, not as a fault.
        let category =
            if event.is_retransmission() { EventCategory::Timer } else { event.kind.category() };

        // The event follows its node's latest, which a new twin takes over from its original.
        if let EventKind::Twinned { node, twin, is_new: true, .. } = event.kind {
            self.fork(node, twin, index);
        }
        let mut previous = OptionalIndex::NONE;
        if let Some(node) = node {
            let latest = &mut self.node(node).latest_event;
            previous = std::mem::replace(latest, OptionalIndex::new(Some(index)));
        }

        // A fault may cause several events, of which the first stands for it.
        if let Some(fault) = event.fault {
            let found = (category != EventCategory::Missed).then_some(index);
            self.fault_events.entry(fault).or_insert(found);
        }

        self.events.push(EventRecord {
            time: event.time,
            node,
            category,
            answers: event.effects.iter().any(|effect| matches!(effect, Effect::Reply(_))),
            message: OptionalIndex::new(event.kind.message()),
            fault: OptionalIndex::new(event.fault),
            previous,
            first_sent: self.messages.len() as MessageId,
        });

        self.update_message(&event.kind, index);
        self.track_intervals(&event, index);

        for sent in event.sent {
            self.messages.push(MessageRecord {
                from: sent.from,
                to: sent.to,
                nth: sent.nth,
                message: sent.message,
                sent_by: index,
                due: sent.due,
                delayed_us: sent.slowed_us,
                is_copy: sent.is_copy,
                corrupt: false,
                outcome: MessageOutcome::InFlight,
            });
        }
        for effect in event.effects {
            if let Effect::Note(note) = effect {
                self.notes.push((index, note));
            }
        }
    }

    /// Starts a new twin's history at its original's latest event. The twin is down, paused or
    /// writing if its original is, and both are marked as Byzantine.
    fn fork(&mut self, node: NodeId, twin: NodeId, at: u32) {
        let NodeProgress { latest_event, open } = *self.node(node);
        self.node(twin).latest_event = latest_event;
        for kind in [IntervalKind::Crashed, IntervalKind::Paused, IntervalKind::Writing] {
            if open[kind as usize] != OptionalIndex::NONE {
                self.open_interval(twin, kind, at);
            }
        }

        self.add_byzantine(node, at);
        self.add_byzantine(twin, at);
    }

    fn add_byzantine(&mut self, node: NodeId, at: u32) {
        if self.byzantine.iter().all(|(_, known)| *known != node) {
            self.byzantine.push((at, node));
        }
    }

    /// Returns a node's bookkeeping for mutation, adding it if the node has none yet.
    fn node(&mut self, id: NodeId) -> &mut NodeProgress {
        if self.nodes.len() <= id.index() {
            let open = [OptionalIndex::NONE; INTERVAL_KINDS];
            let new = NodeProgress { latest_event: OptionalIndex::NONE, open };
            self.nodes.resize(id.index() + 1, new);
        }
        &mut self.nodes[id.index()]
    }

    /// Truncates the trace to its first `count` events. `sim` must be the simulation after those
    /// events.
    pub fn truncate(&mut self, count: u32, sim: &Simulation<P>) {
        for event in self.events[count as usize..].iter().rev() {
            if let Some(node) = event.node {
                self.nodes[node.index()].latest_event = event.previous;
            }
        }
        self.messages.truncate(self.sent_until(count) as usize);
        self.events.truncate(count as usize);

        // A message that is in flight again forgets what later events did to it.
        for (id, flight) in sim.flights() {
            let record = &mut self.messages[id as usize];
            record.to = flight.envelope.to;
            record.message = flight.envelope.message.clone();
            record.due = flight.due;
            record.delayed_us = flight.delayed_us.unwrap_or_default();
            record.corrupt = flight.corrupt;
            record.outcome = MessageOutcome::InFlight;
        }

        self.observations.truncate(self.observations.partition_point(|(at, _)| *at < count));
        self.notes.truncate(self.notes.partition_point(|(at, _)| *at < count));
        self.explained_notes.retain(|(at, _)| *at < count);
        self.explained_findings.retain(|(at, _)| *at < count);
        self.goals.truncate(self.goals.partition_point(|(at, ..)| *at < count));
        self.lies.retain(|(at, ..)| *at < count);
        self.byzantine.retain(|(at, _)| *at < count);
        self.fault_events.retain(|fault, _| *fault < sim.faults_injected());

        // A period that ended in a later event is open again.
        for node in &mut self.nodes {
            node.open = [OptionalIndex::NONE; INTERVAL_KINDS];
        }
        for list in [&mut self.intervals, &mut self.writes] {
            list.truncate(list.partition_point(|interval| interval.from < count));
            for (interval, position) in list.iter_mut().zip(0..) {
                interval.to = interval.to.filter(|end| *end < count);
                if interval.to.is_none() {
                    let node = &mut self.nodes[interval.node.index()];
                    node.open[interval.kind as usize] = OptionalIndex::new(Some(position));
                }
            }
        }
    }

    /// Updates the record of a message that an event delivers, loses, redirects or tampers with.
    fn update_message(&mut self, kind: &EventKind<P>, event: u32) {
        if let EventKind::Twinned { redirected, .. } = kind {
            for (id, to) in redirected {
                self.messages[*id as usize].to = *to;
            }
        }

        let Some(record) = kind.message().and_then(|id| self.messages.get_mut(id as usize)) else {
            return;
        };
        match kind {
            EventKind::Delivered { .. } => record.outcome = MessageOutcome::Delivered { event },
            EventKind::Lost { reason, .. } => {
                record.outcome = MessageOutcome::Lost { event, reason: *reason };
            }
            EventKind::Delayed { by_us, due, .. } => {
                record.delayed_us += by_us;
                record.due = *due;
            }
            EventKind::Corrupted { .. } => record.corrupt = true,
            EventKind::Lied { id, truth, lie } => {
                record.message = lie.clone();
                let liar = record.from;
                self.lies.push((event, *id, truth.clone()));
                self.add_byzantine(liar, event);
            }
            _ => {}
        }
    }

    /// Opens and closes the periods in which a node is down, paused or writing, for the event at
    /// index `at`.
    fn track_intervals(&mut self, event: &Event<P>, at: u32) {
        match &event.kind {
            EventKind::Crashed { node, .. } => {
                self.close_interval(*node, IntervalKind::Writing, at);
                self.close_interval(*node, IntervalKind::Paused, at);
                self.open_interval(*node, IntervalKind::Crashed, at);
            }
            EventKind::Restarted { node, .. } => {
                self.close_interval(*node, IntervalKind::Crashed, at)
            }
            EventKind::Paused { node } => self.open_interval(*node, IntervalKind::Paused, at),
            EventKind::Resumed { node } => self.close_interval(*node, IntervalKind::Paused, at),
            EventKind::Synced { node, .. } => self.close_interval(*node, IntervalKind::Writing, at),
            _ => {}
        }

        // An event's effects stop at its first forced write, so only the last can be one.
        let forced = matches!(event.effects.last(), Some(Effect::Persist(_)));
        if forced && let Some(node) = event.kind.node() {
            self.open_interval(node, IntervalKind::Writing, at);
        }
    }

    /// Records which nodes are isolated from the latest event on.
    pub fn set_isolated(&mut self, nodes: &[NodeId]) {
        let at = self.events.len() as u32 - 1;
        let were_isolated: Vec<NodeId> = self.isolated_nodes();

        for node in &were_isolated {
            if !nodes.contains(node) {
                self.close_interval(*node, IntervalKind::Isolated, at);
            }
        }
        for node in nodes {
            if !were_isolated.contains(node) {
                self.open_interval(*node, IntervalKind::Isolated, at);
            }
        }
    }

    fn isolated_nodes(&self) -> Vec<NodeId> {
        let is_isolated =
            |node: &NodeProgress| node.open[IntervalKind::Isolated as usize] != OptionalIndex::NONE;
        let nodes = (0..).map(NodeId).zip(&self.nodes);
        nodes.filter(|(_, node)| is_isolated(node)).map(|(id, _)| id).collect()
    }

    fn open_interval(&mut self, node: NodeId, kind: IntervalKind, from: u32) {
        let list = match kind {
            IntervalKind::Writing => &mut self.writes,
            _ => &mut self.intervals,
        };
        let position = OptionalIndex::new(Some(list.len() as u32));
        list.push(Interval { node, kind, from, to: None });
        self.node(node).open[kind as usize] = position;
    }

    fn close_interval(&mut self, node: NodeId, kind: IntervalKind, at: u32) {
        let open = &mut self.node(node).open[kind as usize];
        let Some(position) = std::mem::replace(open, OptionalIndex::NONE).get() else { return };
        let list = match kind {
            IntervalKind::Writing => &mut self.writes,
            _ => &mut self.intervals,
        };
        list[position as usize].to = Some(at);
    }

    /// Returns the direct causes of an event: the previous event on its node, and the event that
    /// sent its message.
    pub fn causes(&self, index: u32) -> impl Iterator<Item = u32> + use<P> {
        let event = &self.events[index as usize];
        let sent_by = event.message.get().map(|id| self.messages[id as usize].sent_by);
        // Faults on messages, and losses, are steps of no node: their only cause is the sending.
        event.previous.get().into_iter().chain(sent_by)
    }

    /// Returns the causal past of an event: the indices of all events that happened before it
    /// (Lamport 1978), sorted.
    pub fn past(&self, index: u32) -> Vec<u32> {
        let mut marked = vec![false; index as usize + 1];
        marked[index as usize] = true;

        // Causes come before their effects, so one pass backwards finds them all.
        for at in (0..=index).rev() {
            if marked[at as usize] {
                for cause in self.causes(at) {
                    marked[cause as usize] = true;
                }
            }
        }

        (0..index).filter(|at| marked[*at as usize]).collect()
    }

    /// Returns the length of the longest causal chain from the event `from` to the event `to`, or
    /// `None` if there is no such chain. `counts` decides which steps add to the length. It
    /// receives the event that a step leads to and, if the step is a message, that message.
    pub fn longest_chain(
        &self,
        from: u32,
        to: u32,
        counts: &dyn Fn(u32, Option<&MessageRecord<P>>) -> bool,
    ) -> Option<u32> {
        // The longest chain to each event from `from` on.
        let mut length: Vec<Option<u32>> = vec![Some(0)];
        for at in from + 1..=to {
            let event = &self.events[at as usize];
            let message = event.message.get().map(|id| &self.messages[id as usize]);
            let before = |cause: u32| length[cause.checked_sub(from)? as usize];
            let own =
                event.previous.get().and_then(before).map(|l| l + u32::from(counts(at, None)));
            let sent = message.and_then(|message| {
                Some(before(message.sent_by)? + u32::from(counts(at, Some(message))))
            });
            length.push(own.max(sent));
        }
        length.pop()?
    }

    /// Returns the causal future of an event: the indices of all events that it happened before,
    /// sorted.
    pub fn future(&self, index: u32) -> Vec<u32> {
        let count = self.events.len();
        let mut marked = vec![false; count];
        marked[index as usize] = true;
        for at in index + 1..count as u32 {
            marked[at as usize] = self.causes(at).any(|cause| marked[cause as usize]);
        }
        (index + 1..count as u32).filter(|at| marked[*at as usize]).collect()
    }
}
