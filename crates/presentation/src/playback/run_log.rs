//! What a player records beside a run's trace, event by event: costs, locks, roles, beliefs, client
//! lanes and the ledger. Anything that the trace stores is not stored again.

use std::cell::RefCell;

use litemap::LiteMap;
use splitbrain_sim::event::{Event, EventCategory, EventKind, MessageId};
use splitbrain_sim::protocol::{Effect, Goal, NodeId, Protocol};
use splitbrain_sim::recording::run::Run;
use splitbrain_sim::recording::trace::OptionalIndex;
use splitbrain_sim::scheduler::Simulation;
use splitbrain_sim::time::Time;
use splitbrain_sim::world::network::Link;

use crate::clients::ledger::Ledger;
use crate::events::lanes::At;
use crate::naming::Naming;
use crate::playback::activity::LongestWaits;
use crate::playback::belief_log::BeliefLog;
use crate::playback::lane_log::LaneLog;
use crate::playback::lock_history::LockHistory;
use crate::playback::role_log::RoleLog;
use crate::protocol_view::ProtocolView;
use crate::topics::costs::*;

pub(super) struct RunLog<P: Protocol> {
    works: Vec<Work>,
    names: LiteMap<String, u32>,
    /// Messages that belong to a unit of work, each with the index of that unit.
    sent: Vec<(MessageId, u32)>,
    /// The disk writes of all nodes, oldest first.
    records: Vec<Record>,
    /// How the names of the records refer to their work.
    pub(super) naming: Naming,
    /// By node: the indices of its records that are neither on disk nor lost yet.
    unsettled: Vec<Vec<u32>>,
    /// Pairs of an event and the index of a record that it brought to disk.
    synced: Vec<(u32, u32)>,
    /// Events that ended a forced write.
    forced_syncs: Vec<u32>,
    pub(super) locks: LockHistory,
    /// The periods in which nodes were blocked, stored as locks with an empty key.
    pub(super) blocks: LockHistory,
    pub(super) lanes: LaneLog,
    pub(super) ledger: Ledger,
    pub(super) roles: RoleLog,
    /// `None` if nodes have no beliefs.
    pub(super) beliefs: Option<BeliefLog>,
    pub(super) waits: LongestWaits,
    /// The events in which nodes took requests, each with its request.
    pub(super) asked: Vec<(u32, P::Request)>,
    /// The record that each node wrote last.
    latest: Vec<P::Durable>,
    /// A cache of critical paths, keyed by unit of work and final event.
    paths: RefCell<LiteMap<(u32, u32), Path>>,
    counted: RefCell<MessageCounts>,
}

/// The message counts of the latest query. The next query is usually for a slightly later moment,
/// and continues from them.
#[derive(Default)]
struct MessageCounts {
    /// The number of messages looked at.
    messages: usize,
    by_kind: Vec<u32>,
    nodes: Vec<NodeCosts>,
}

/// A unit of work that costs are attributed to, for instance a transaction.
struct Work {
    name: String,
    begun: u32,
    answered: Option<u32>,
    /// Events at which a node finished it.
    ended: Vec<u32>,
}

struct Record {
    begun: u32,
    node: NodeId,
    is_forced: bool,
    name: Box<str>,
    chinese_name: Option<Box<str>>,
    work: OptionalIndex,
    /// The event that brought the record to disk or lost it.
    settled: OptionalIndex,
}

impl<P: ProtocolView> RunLog<P> {
    /// `nodes` includes twins.
    pub(super) fn new(protocol: &P, nodes: usize, naming: Naming) -> RunLog<P> {
        let has_beliefs = protocol.membership_view().has_beliefs();
        RunLog {
            works: Vec::new(),
            names: LiteMap::new(),
            sent: Vec::new(),
            records: Vec::new(),
            naming,
            unsettled: vec![Vec::new(); nodes],
            synced: Vec::new(),
            forced_syncs: Vec::new(),
            locks: LockHistory::default(),
            blocks: LockHistory::default(),
            lanes: LaneLog::default(),
            ledger: Ledger::default(),
            roles: RoleLog::default(),
            beliefs: has_beliefs.then(|| BeliefLog::new(protocol.nodes())),
            waits: LongestWaits::default(),
            asked: Vec::new(),
            latest: vec![P::Durable::default(); nodes],
            paths: RefCell::default(),
            counted: RefCell::default(),
        }
    }

    /// Whether the run has had a unit of work.
    pub(super) fn has_work(&self) -> bool {
        !self.works.is_empty()
    }

    /// Rolls the log back to the last event of `run`, after an edit has truncated the run.
    pub(super) fn truncate(&mut self, run: &Run<P>) {
        let count = run.event_count();

        self.works.truncate(self.works.partition_point(|work| work.begun < count));
        for work in &mut self.works {
            work.answered = work.answered.filter(|event| *event < count);
            work.ended.truncate(work.ended.partition_point(|event| *event < count));
        }
        let works = self.works.len() as u32;
        self.names.retain(|_, work| *work < works);

        let messages = run.trace().messages.len() as MessageId;
        self.sent.truncate(self.sent.partition_point(|(message, _)| *message < messages));

        self.records.truncate(self.records.partition_point(|record| record.begun < count));
        self.unsettled.iter_mut().for_each(Vec::clear);
        for (record, position) in self.records.iter_mut().zip(0..) {
            if record.settled.get().is_none_or(|at| at >= count) {
                record.settled = OptionalIndex::NONE;
                self.unsettled[record.node.index()].push(position);
            }
        }
        self.synced.truncate(self.synced.partition_point(|(event, _)| *event < count));
        self.forced_syncs.truncate(self.forced_syncs.partition_point(|event| *event < count));
        self.asked.truncate(self.asked.partition_point(|(event, _)| *event < count));

        self.locks.truncate(count);
        self.blocks.truncate(count);
        self.lanes.truncate(run);
        self.ledger.truncate(count);
        self.roles.truncate(count);
        self.beliefs.iter_mut().for_each(|beliefs| beliefs.truncate(count));
        self.waits.truncate(count);

        for (latest, (id, node)) in self.latest.iter_mut().zip(run.latest().world().nodes()) {
            let written = || node.unsynced.as_ref().unwrap_or(&node.synced).clone();
            *latest = if run.latest().is_starting(id) { P::Durable::default() } else { written() };
        }
        self.paths = RefCell::default();
        self.counted = RefCell::default();
    }

    /// Simulates and tracks the next event; returns whether there was one.
    pub(super) fn step(&mut self, run: &mut Run<P>) -> bool {
        let went_on = run.step(|protocol, event, sim, index| {
            self.watch(protocol, event, sim, index);
        });
        if went_on {
            self.watch_blocks(run);
        }
        went_on
    }

    /// Tracks an event that was just simulated and is not in the trace yet.
    fn watch(&mut self, protocol: &P, event: &Event<P>, sim: &Simulation<P>, index: u32) {
        self.waits.watch(event, index);
        for sent in event.sent.iter().filter(|sent| !sent.is_copy) {
            if is_local(protocol, sim, (sent.from, sent.to)) {
                continue;
            }
            let work =
                self.work(protocol.cost_view().work(Attribution::Message(&sent.message)), index);
            self.sent.extend(work.map(|work| (sent.id, work)));
        }

        let Some(node) = event.kind.node() else { return };
        if let EventKind::Synced { forced: true, .. } = event.kind {
            self.forced_syncs.push(index);
        }
        if let EventKind::Asked { request, .. } | EventKind::Refused { request, .. } = &event.kind {
            self.asked.push((index, request.clone()));
        }
        if let EventKind::Twinned { node: original, is_new: true, .. } = event.kind {
            self.latest[node.index()] = self.latest[original.index()].clone();
        }
        self.watch_disk(event.kind.category(), sim, node, index);

        for effect in &event.effects {
            match effect {
                Effect::Persist(record) => self.write(protocol, node, record, true, index),
                Effect::Write(record) => self.write(protocol, node, record, false, index),
                Effect::Reply(response) => {
                    let work = self
                        .work(protocol.cost_view().work(Attribution::Response(response)), index);
                    if let Some(work) = work {
                        self.works[work as usize].answered.get_or_insert(index);
                    }
                }
                Effect::Note(note) => {
                    if let Some(work) =
                        self.work(protocol.cost_view().work(Attribution::Note(note)), index)
                    {
                        self.works[work as usize].ended.push(index);
                    }
                }
                _ => {}
            }
        }

        let now = At { event: index, time: sim.now() };
        let known = self.lanes.lanes.steps.len();
        let steps = self.lanes.watch(protocol, event, sim, node, index);
        let served = &self.lanes.lanes.steps[known..];
        self.ledger.watch(protocol, event, (node, now), steps.as_deref(), served);

        let at = sim.world().node(node);
        let me = sim.world().original(node);
        let role = at.state.as_ref().and_then(|state| protocol.node_role(me, state));
        self.roles.watch(node, role, now);
        if let Some(beliefs) = &mut self.beliefs
            && me == node
        {
            beliefs.watch(protocol.membership_view(), node, at.state.as_ref(), index);
        }

        let locks = protocol.cost_view().locks(me, at.state.as_ref(), &at.synced);
        if !locks.is_empty() || self.locks.is_any_held() {
            let locks = locks.into_iter().map(|lock| (node, lock.key, lock.holder)).collect();
            self.locks.set_held(&|holder| holder == node, locks, index);
        }
    }

    /// Tracks which nodes are blocked while the protocol's goal is out of reach.
    fn watch_blocks(&mut self, run: &Run<P>) {
        let is_impossible = run.goal() == Goal::Impossible;
        if !is_impossible && !self.blocks.is_any_held() {
            return;
        }
        let protocol = &run.setup().protocol;
        let world = run.latest().world();
        let blocked = if is_impossible { protocol.cost_view().blocked(world) } else { Vec::new() };
        let blocked = blocked.into_iter().filter(|block| !block.is_down);
        let blocked = blocked.map(|block| (block.node, String::new(), block.work)).collect();
        self.blocks.set_held(&|_| true, blocked, run.event_count() - 1);
    }

    /// The index of the unit of work with this name, added if it is new.
    fn work(&mut self, name: Option<String>, begun: u32) -> Option<u32> {
        let name = name?;
        if let Some(work) = self.names.get(&name) {
            return Some(*work);
        }
        let work = self.works.len() as u32;
        self.names.insert(name.clone(), work);
        self.works.push(Work { name, begun, answered: None, ended: Vec::new() });
        Some(work)
    }

    fn write(&mut self, protocol: &P, node: NodeId, record: &P::Durable, forced: bool, begun: u32) {
        let before = &mut self.latest[node.index()];
        let written = protocol.cost_view().written(before, record, self.naming);
        *before = record.clone();
        if let Some(Written { name, work }) = written {
            let work = OptionalIndex::new(self.work(work, begun));
            let settled = OptionalIndex::NONE;
            self.unsettled[node.index()].push(self.records.len() as u32);
            self.records.push(Record {
                begun,
                node,
                is_forced: forced,
                name: name.en.into_boxed_str(),
                chinese_name: (!name.zh.is_empty()).then(|| name.zh.into_boxed_str()),
                work,
                settled,
            });
        }
    }

    /// Marks pending records as settled: on disk, or lost in a crash.
    fn watch_disk(&mut self, kind: EventCategory, sim: &Simulation<P>, node: NodeId, index: u32) {
        if !matches!(kind, EventCategory::Synced | EventCategory::Crash | EventCategory::Restart) {
            return;
        }
        for position in self.unsettled[node.index()].drain(..) {
            self.records[position as usize].settled = OptionalIndex::new(Some(index));
            if kind == EventCategory::Synced {
                self.synced.push((index, position));
            }
        }
        if kind == EventCategory::Restart {
            self.latest[node.index()] = sim.world().node(node).synced.clone();
        }
    }

    /// The records that this event brought to disk, in order of writing.
    fn synced_in(&self, event: u32) -> impl Iterator<Item = &Record> {
        let first = self.synced.partition_point(|(at, _)| *at < event);
        let synced = self.synced[first..].iter().take_while(move |(at, _)| *at == event);
        synced.map(|(_, record)| &self.records[*record as usize])
    }

    pub(super) fn records_synced(&self, event: u32) -> Vec<RecordView> {
        self.synced_in(event)
            .map(|record| RecordView { name: record.name.to_string(), forced: record.is_forced })
            .collect()
    }

    pub(super) fn chinese_names_synced(&self, event: u32) -> impl Iterator<Item = Option<&str>> {
        self.synced_in(event).map(|record| record.chinese_name.as_deref())
    }

    pub(super) fn costs(&self, run: &Run<P>, applied: u32, now: Time, kinds: usize) -> Costs {
        let trace = run.trace();
        let begun = self.works.iter().take_while(|work| work.begun < applied);
        let (messages, nodes) = self.count_messages(run, applied, kinds);

        let mut costs = Costs {
            messages,
            nodes,
            works: begun
                .map(|work| WorkCosts { name: work.name.clone(), ..WorkCosts::default() })
                .collect(),
            ..Costs::default()
        };

        let sent_by = |message: MessageId| trace.messages[message as usize].sent_by;
        for (_, work) in self.sent.iter().take_while(|(message, _)| sent_by(*message) < applied) {
            costs.works[*work as usize].messages += 1;
        }

        for record in self.records.iter().take_while(|record| record.begun < applied) {
            costs.nodes[record.node.index()].writes.add(record.is_forced);
            if let Some(work) = record.work.get() {
                costs.works[work as usize].writes.add(record.is_forced);
            }
        }

        for held in &self.locks.list {
            let (from, to) = held.times(trace);
            if from > now {
                break;
            }
            let us = to.unwrap_or(now).min(now).since(from);
            costs.locked_us += us;
            let work = self.names.get(&held.work).and_then(|at| costs.works.get_mut(*at as usize));
            if let Some(work) = work {
                work.locked_us += us;
            }
        }
        for (index, work) in self.works.iter().take(costs.works.len()).enumerate() {
            let until = |event: &&u32| **event < applied;
            let path = |to: &u32| self.path(run, index as u32, *to);
            costs.works[index].to_answer = work.answered.as_ref().filter(until).and_then(path);
            let paths = work.ended.iter().filter(until).filter_map(path);
            costs.works[index].to_end = paths.reduce(Path::longer);
        }
        costs
    }

    /// Counts the messages of the first `applied` events by kind, sender and addressee. Duplicates
    /// and messages within one machine are left out.
    fn count_messages(
        &self,
        run: &Run<P>,
        applied: u32,
        kinds: usize,
    ) -> (Vec<u32>, Vec<NodeCosts>) {
        let trace = run.trace();
        let protocol = &run.setup().protocol;
        let until = trace.sent_until(applied) as usize;
        let mut counted = self.counted.borrow_mut();
        if counted.by_kind.is_empty() || counted.messages > until {
            let nodes = vec![NodeCosts::default(); self.latest.len()];
            *counted = MessageCounts { messages: 0, by_kind: vec![0; kinds], nodes };
        }
        let new = trace.messages[counted.messages..until].iter();
        let new = new.filter(|sent| !is_local(protocol, run.latest(), (sent.from, sent.to)));
        for sent in new.filter(|sent| !sent.is_copy) {
            counted.by_kind[usize::from(protocol.message_kind(&sent.message))] += 1;
            counted.nodes[sent.from.index()].sent += 1;
            counted.nodes[sent.to.index()].addressed += 1;
        }
        counted.messages = until;
        (counted.by_kind.clone(), counted.nodes.clone())
    }

    /// The critical path from the first event of a unit of work to the event `to`.
    fn path(&self, run: &Run<P>, work: u32, to: u32) -> Option<Path> {
        if let Some(path) = self.paths.borrow().get(&(work, to)) {
            return Some(*path);
        }
        let trace = run.trace();
        let from = self.works[work as usize].begun;
        let protocol = &run.setup().protocol;
        let message_delays = trace.longest_chain(from, to, &|_, message| {
            message.is_some_and(|sent| !is_local(protocol, run.latest(), (sent.from, sent.to)))
        })?;
        let write_delays = trace.longest_chain(from, to, &|event, message| {
            message.is_none() && self.forced_syncs.binary_search(&event).is_ok()
        })?;
        let forced = self.records.iter().take_while(|record| record.begun < to);
        let forced = forced.filter(|record| record.work.get() == Some(work) && record.is_forced);
        let path = Path { message_delays, write_delays, forced: forced.count() as u32 };
        self.paths.borrow_mut().insert((work, to), path);
        Some(path)
    }
}

/// Whether both ends of a link are on the same machine, so that its messages cost nothing.
pub(crate) fn is_local<P: ProtocolView>(protocol: &P, sim: &Simulation<P>, link: Link) -> bool {
    let (from, to) = sim.world().original_link(link);
    protocol.cost_view().co_located(from, to)
}
