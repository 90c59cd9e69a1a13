//! The picture of the cluster at one moment, and the details of one node.

use std::rc::Rc;
use std::sync::Arc;

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_base::localized;
use splitbrain_sim::event::EventCategory;
use splitbrain_sim::protocol::{Goal, NodeId, StateRows};
use splitbrain_sim::recording::trace::{Interval, IntervalKind, MessageOutcome};
use splitbrain_sim::scheduler::Simulation;
use splitbrain_sim::scheduler::flight::Flight;
use splitbrain_sim::scheduler::node_runtime::NodeRuntime;
use splitbrain_sim::time::Time;
use splitbrain_sim::world::network::Link;
use splitbrain_sim::world::partition::isolated_nodes;
use splitbrain_sim::world::{Node, World};

use crate::cluster::picture::{CROWD, SentMessage};
use crate::playback::Playback;
use crate::playback::diagram::reach_permille;
use crate::player::*;
use crate::protocol_view::ProtocolView;
use crate::shown::Shown;
use crate::text::notation::StatePart;
use crate::topics::costs::{Block, BlockView, Lock, LockView};

/// How long a lost message stays visible, in µs of simulated time.
const LOSS_SHOWN_US: u64 = 6_000;
/// The same for a message lost on a cut link. Its mark lies on the cut, where it covers nothing.
const CUT_LOSS_SHOWN_US: u64 = 15_000;
/// How many events back lost messages are looked for.
const LOSS_LOOKBACK: u32 = 160;

/// A place in which a node keeps state.
#[derive(Clone, Copy)]
enum Store {
    Memory,
    Disk,
    Unsynced,
}

/// What a node showed last. It is reused while the node is unchanged, because computing that for a
/// thousand nodes in every frame would take too long.
pub(super) type ShownCache<P> = Option<(Arc<Node<P>>, Rc<Shown>)>;

impl<P: ProtocolView> Playback<P> {
    pub(super) fn picture_at(&self, at: Moment) -> Picture {
        self.run.with_state_at(at.applied, |sim, _| {
            let world = sim.world();
            let look = |(id, node): (NodeId, &Node<P>)| {
                let runtime = sim.runtime(id);
                NodeLook {
                    status: status(node),
                    shown: self.cached_shown(id, world),
                    timer: timer_left(runtime, at.time),
                    slow: runtime.step_us > 0,
                    clock_off: !runtime.clock.is_exact(),
                    locks: self.locks(id, node, at.time),
                    blocked: None,
                }
            };
            let mut nodes =
                Vec::from_iter(world.nodes().take(world.existing_count().into()).map(look));

            let informed = self.about_to_learn(sim, at.applied);
            for view in self.blocks(world, at) {
                if !view.block.is_down && !informed.contains(&view.block.node) {
                    let since = &mut nodes[view.block.node.index()].blocked;
                    *since = Some(since.map_or(view.since, |known| known.min(view.since)));
                }
            }
            let cuts: Vec<Link> = world.cuts().collect();
            let side = isolated_nodes(world);
            let partition = (!side.is_empty()).then(|| (self.cut_since(&side, at.time), side));
            Picture { nodes, flying: self.messages_in_flight(sim, at), cuts, partition }
        })
    }

    fn cached_shown(&self, id: NodeId, world: &World<P>) -> Rc<Shown> {
        let mut cache = self.shown.borrow_mut();
        cache.resize(self.cluster.nodes.len(), None);
        let (known, node) = (&mut cache[id.index()], world.node_arc(id));
        known.take_if(|(known, _)| !Arc::ptr_eq(known, node));
        known.get_or_insert_with(|| (node.clone(), Rc::new(self.shown_now(id, node)))).1.clone()
    }

    pub(super) fn node_view(&self, id: NodeId, at: Moment) -> NodeView {
        self.run.with_state_at(at.applied, |sim, before| {
            let node = sim.world().node(id);
            let old = before.node(id);
            let runtime = sim.runtime(id);
            let me = self.original(id);
            let is_changed = !std::ptr::eq(node, old);
            let facts = |store: Store| {
                let rows = |node| self.rows(me, node, store, Lang::En);
                let chinese = self.rows(me, node, store, Lang::Zh);
                self.compare(rows(node), is_changed.then(|| rows(old)), chinese)
            };
            let restarts = self.restarts(id, at.time);
            let since = self.crashed_since(id, at.time);
            let status_text = if id.0 < sim.world().existing_count() {
                status_text(status(node), restarts, since)
            } else {
                LocalizedText::new("not created yet", "尚未创建")
            };
            NodeView {
                status: status(node),
                status_text,
                locks: self.locks(id, node, at.time),
                memory: facts(Store::Memory),
                disk: facts(Store::Disk),
                unsynced: facts(Store::Unsynced),
                timers: self.timers(runtime, at.time),
                clock_us: runtime.clock.reading_us(at.time),
            }
        })
    }

    fn rows(&self, me: NodeId, node: &Node<P>, store: Store, lang: Lang) -> StateRows {
        let before = &node.synced;
        let part = match store {
            Store::Memory => node.state.as_ref().map(|state| StatePart::Memory(me, state)),
            Store::Disk => Some(StatePart::Disk(me, before)),
            Store::Unsynced => {
                node.unsynced.as_ref().map(|after| StatePart::Write { me, before, after })
            }
        };
        part.map_or_default(|part| self.protocol().rows(part, lang))
    }

    fn locks(&self, id: NodeId, node: &Node<P>, now: Time) -> Vec<LockView> {
        let me = self.original(id);
        let locks =
            self.protocol().cost_view().locks(me, node.state.as_ref(), &node.synced).into_iter();
        let view = |Lock { key, holder, waiters }| {
            let holding = (id, key, holder);
            let since = self.run_log.locks.since(self.run.trace(), &holding, now);
            let (_, key, holder) = holding;
            LockView { key, holder, since, waiters }
        };
        locks.map(view).collect()
    }

    /// The blocked nodes at a moment.
    pub(super) fn blocks(&self, world: &World<P>, at: Moment) -> Vec<BlockView> {
        if self.goal(at.applied).1 != Goal::Impossible {
            return Vec::new();
        }
        let view = |block: Block| {
            let since = if block.is_down {
                self.crashed_since(block.node, at.time).unwrap_or(at.time)
            } else {
                let holding = (block.node, String::new(), block.work.clone());
                self.run_log.blocks.since(self.run.trace(), &holding, at.time)
            };
            BlockView { block, since }
        };
        self.protocol().cost_view().blocked(world).into_iter().map(view).collect()
    }

    /// The blocked nodes to which a node that may know the outcome has a message on its way. No
    /// picture or note calls them blocked.
    pub(super) fn about_to_learn(&self, sim: &Simulation<P>, applied: u32) -> Vec<NodeId> {
        if self.goal(applied).1 != Goal::Impossible {
            return Vec::new();
        }
        let blocked = self.protocol().cost_view().blocked(sim.world());
        let is_blocked = |node: NodeId| blocked.iter().any(|block| block.node == node);
        let mut informed = Vec::new();
        for (id, flight) in sim.flights() {
            let (from, to) = (flight.envelope.from, flight.envelope.to);
            let outcome = self.run.trace().messages.get(id as usize).map(|record| record.outcome);
            let arrives = !matches!(outcome, Some(MessageOutcome::Lost { .. }));
            if is_blocked(to) && !is_blocked(from) && arrives && flight.delayed_us.is_none() {
                informed.push(to);
            }
        }
        informed
    }

    fn messages_in_flight(&self, sim: &Simulation<P>, at: Moment) -> Vec<InFlightMessage> {
        let travelling = sim.flights().map(|(id, flight)| self.in_flight(sim, id, flight, at));
        let events = &self.run.trace().events[..at.applied as usize];
        let recent = events.iter().rev().take(LOSS_LOOKBACK as usize);
        let lost = recent
            .take_while(|event| at.time.since(event.time) <= CUT_LOSS_SHOWN_US)
            .filter(|event| event.category == EventCategory::Lost)
            .filter_map(|event| self.lost(event.message.get()?, at.time.since(event.time)));
        travelling.chain(lost).collect()
    }

    pub(super) fn sent_before(&self, at: Moment, count: usize) -> Vec<SentMessage> {
        let trace = self.run.trace();
        let sent = |id: u32| {
            let record = &trace.messages[id as usize];
            SentMessage {
                id,
                from: record.from,
                to: record.to,
                kind: self.protocol().message_kind(&record.message),
                sent_by: record.sent_by,
                is_lost_to_cut: is_lost_to_cut(record.outcome),
            }
        };
        (0..trace.sent_until(at.applied)).rev().take(count).map(sent).collect()
    }

    fn in_flight(
        &self,
        sim: &Simulation<P>,
        id: u32,
        flight: &Flight<P>,
        at: Moment,
    ) -> InFlightMessage {
        let envelope = &flight.envelope;
        let slow = sim.is_slow_link((envelope.from, envelope.to));
        InFlightMessage {
            message: id,
            from: envelope.from,
            to: envelope.to,
            kind: self.protocol().message_kind(&envelope.message),
            term: self.protocol().log_view().log_message(&envelope.message).term(),
            label: match sim.flight_count() {
                ..=CROWD => self.label(&envelope.message),
                _ => String::new(),
            },
            fraction: fraction(flight, at.time),
            lost: false,
            duplicate: self.is_duplicate(id),
            delayed: flight.delayed_us.is_some() || slow,
            corrupt: flight.corrupt,
            waiting: flight.arrived,
            delivered: false,
        }
    }

    /// A message that was lost `age_us` ago, if it is still shown.
    fn lost(&self, id: u32, age_us: u64) -> Option<InFlightMessage> {
        let trace = self.run.trace();
        let record = trace.messages.get(id as usize)?;
        if age_us > LOSS_SHOWN_US && !is_lost_to_cut(record.outcome) {
            return None;
        }
        Some(InFlightMessage {
            message: id,
            from: record.from,
            to: record.to,
            kind: self.protocol().message_kind(&record.message),
            term: self.protocol().log_view().log_message(&record.message).term(),
            label: self.label(&record.message),
            fraction: reach_permille(trace, record) as f32 / 1_000.0,
            lost: true,
            duplicate: self.is_duplicate(id),
            delayed: record.delayed_us > 0,
            corrupt: record.corrupt,
            waiting: false,
            delivered: false,
        })
    }

    /// The earliest time since which a node of `side`, which must be sorted, has been isolated.
    fn cut_since(&self, side: &[NodeId], now: Time) -> Time {
        let trace = self.run.trace();
        let cuts = trace.intervals.iter().filter(|stretch| {
            stretch.kind == IntervalKind::Isolated && side.binary_search(&stretch.node).is_ok()
        });
        let open = cuts.map(|cut| trace.times(cut));
        let open = open.filter(|(from, to)| *from <= now && to.is_none_or(|end| end > now));
        open.map(|(from, _)| from).min().unwrap_or(now)
    }

    fn crashed_since(&self, node: NodeId, now: Time) -> Option<Time> {
        let latest = self.crashes(node).rev().find(|(from, _)| *from <= now);
        latest.map(|(from, _)| from)
    }

    /// Counts finished crashes: each restart ends one.
    fn restarts(&self, node: NodeId, now: Time) -> usize {
        self.crashes(node).filter(|(_, to)| to.is_some_and(|end| end <= now)).count()
    }

    /// The beginning and end of each crash of the node.
    fn crashes(&self, node: NodeId) -> impl DoubleEndedIterator<Item = (Time, Option<Time>)> {
        let trace = self.run.trace();
        let is_crash = move |interval: &&Interval| {
            interval.node == node && interval.kind == IntervalKind::Crashed
        };
        trace.intervals.iter().filter(is_crash).map(|interval| trace.times(interval))
    }
}

fn is_lost_to_cut(outcome: MessageOutcome) -> bool {
    matches!(outcome, MessageOutcome::Lost { reason: LossReason::Cut, .. })
}

impl<P: ProtocolView> Playback<P> {
    /// Turns state rows into facts, marking those that differ from `before`. `before` is `None` if
    /// the node has not changed. `chinese` has the same rows with Chinese values.
    fn compare(&self, rows: StateRows, before: Option<StateRows>, chinese: StateRows) -> Vec<Fact> {
        let mut chinese = chinese.into_iter();
        let rows = rows.into_iter().map(|(label, value)| {
            let is_old = before
                .as_ref()
                .is_none_or(|rows| rows.iter().any(|(old, was)| *old == label && *was == value));
            let label_zh = self.cluster.state_label(label).zh;
            let value_zh = match chinese.next() {
                Some((_, chinese)) if chinese != value => chinese,
                _ => String::new(),
            };
            Fact { label: label.into(), label_zh, value, value_zh, changed: !is_old }
        });
        rows.collect()
    }

    fn timers(&self, runtime: &NodeRuntime<P>, now: Time) -> Vec<Fact> {
        let timers = runtime.timers.iter().map(|(timer, running)| {
            let left = Time(running.due.since(now) / 100 * 100);
            let text = |lang| {
                let name =
                    self.protocol().rows(StatePart::Timer(timer), lang).pop().unwrap_or_default().1;
                format!("{name} {left} ms")
            };
            Fact {
                label: "timer".into(),
                label_zh: "定时器",
                value: text(Lang::En),
                value_zh: text(Lang::Zh),
                changed: running.set_at == now,
            }
        });
        timers.collect()
    }
}

fn status<P: ProtocolView>(node: &Node<P>) -> Status {
    if !node.is_up() {
        Status::Crashed
    } else if node.paused {
        Status::Paused
    } else if node.writing {
        Status::Writing
    } else {
        Status::Up
    }
}

fn status_text(status: Status, restarts: usize, crashed_since: Option<Time>) -> LocalizedText {
    let since = crashed_since.unwrap_or(Time::ZERO);
    let text = match status {
        Status::Up => StaticText::new("up", "运行中"),
        Status::Writing => StaticText::new("writing to disk", "正在写盘"),
        Status::Paused => StaticText::new("paused", "已暂停"),
        Status::Crashed => return localized!("crashed at {since} ms", "{since} ms 时崩溃"),
    };
    if restarts == 0 {
        return text.into();
    }
    let plural = if restarts == 1 { "" } else { "s" };
    localized!("{} · {restarts} restart{plural}", "{} · 重启 {restarts} 次", text)
}

/// The remaining part of the timer that fires next, from 1 to 0.
fn timer_left<P: ProtocolView>(runtime: &NodeRuntime<P>, now: Time) -> Option<f32> {
    let next = runtime.timers.values().min_by_key(|running| running.due)?;
    let whole = next.due.since(next.set_at).max(1);
    Some(next.due.since(now) as f32 / whole as f32)
}

fn fraction<P: ProtocolView>(flight: &Flight<P>, now: Time) -> f32 {
    let leg = flight.due.since(flight.leg_from);
    if flight.arrived || leg == 0 {
        return 1.0;
    }
    let start = flight.leg_permille as f32 / 1_000.0;
    let done = now.since(flight.leg_from) as f32 / leg as f32;
    (start + (1.0 - start) * done).min(1.0)
}
