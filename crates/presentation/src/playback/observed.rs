//! What the description adds to the nodes' present state: remembered items, and marks.

use splitbrain_sim::event::EventCategory;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::scheduler::Simulation;

use crate::cluster::description::DescribedItem;
use crate::cluster::description::memory::{EVENTS_GIVEN_UP, EVENTS_REMEMBERED, NodeEvent};
use crate::notes::unsent::unsent_by;
use crate::playback::Playback;
use crate::playback::memory_log::MemoryLog;
use crate::player::Moment;
use crate::protocol_view::ProtocolView;
use crate::shown::{FINDINGS_MAX, Item, Observed, Report, ShownMark};

impl<P: ProtocolView> Playback<P> {
    /// For each node, its counts and the items that it has recently dropped.
    pub(super) fn remembered_at(&self, at: Moment) -> Vec<Vec<DescribedItem>> {
        let applied = at.applied.min(self.run.event_count());
        let first = applied.saturating_sub(EVENTS_REMEMBERED);
        let mut log = self.memories.borrow_mut();
        if first < log.first || first > log.end {
            *log = MemoryLog { first, end: first, changes: Vec::new() };
        }
        log.changes.resize(self.cluster.nodes.len(), Vec::new());
        while log.end < applied {
            self.remember_next(&mut log);
        }
        let mut nodes = Vec::new();
        for node in 0..self.cluster.nodes.len() {
            let mut items = Vec::new();
            for it in log.memory(node, applied).iter().flat_map(|memory| &memory.items) {
                let is_decided = match &it.shown.item {
                    Item::Count(count) => count.is_met() || count.veto().is_some(),
                    _ => false,
                };
                let is_given_up = it.dropped.is_some() && !is_decided && !it.is_lost;
                let lasts = if is_given_up { EVENTS_GIVEN_UP } else { EVENTS_REMEMBERED };
                if it.dropped.is_none_or(|event| applied - event <= lasts) {
                    let is_gone = it.is_lost || is_given_up;
                    items.push(DescribedItem { is_gone, ..DescribedItem::new(it.shown.clone()) });
                }
            }
            nodes.push(items);
        }
        nodes
    }

    fn remember_next(&self, log: &mut MemoryLog) {
        let event = log.end;
        log.end += 1;
        let record = &self.run.trace().events[event as usize];
        let Some(id) = record.node else { return };

        let known = log.memory(id.index(), event).cloned().unwrap_or_default();
        let is_crash = record.category == EventCategory::Crash;
        // A script has no counts, and its formulas cost steps.
        if self.protocol().script().is_some() && !is_crash && known.items.is_empty() {
            return;
        }
        let unsent = if is_crash { unsent_by(self, event) } else { Vec::new() };

        let memory = self.run.with_state_at(event + 1, |sim, before| {
            let (node, earlier) = (sim.world().node(id), before.node(id));
            if is_crash && earlier.is_up() {
                return Some(known.after_crash((id, event), self.shown_now(id, earlier), &unsent));
            }
            if !node.is_up() {
                return None;
            }
            let role = self.run_log.roles.latest(id, event + 1);
            Some(known.after_step(NodeEvent {
                node: self.original(id),
                event,
                shown: self.shown_now(id, node),
                slots: &self.slots_of(id),
                term: role.and_then(|role| role.term).map_or(0, |term| term.number),
                role: role.map(|role| role.name),
                reply: &|| self.counted_reply(record.message.get()?),
            }))
        });
        if let Some(memory) = memory.filter(|memory| *memory != known) {
            log.changes[id.index()].push((event, memory));
        }
    }

    fn counted_reply(&self, message: u32) -> Option<(NodeId, Report)> {
        let sender = self.run.trace().messages.get(message as usize)?.from;
        let report = self.shown_message_at(message, None)?.report()?.clone();
        Some((self.original(sender), report))
    }

    fn latest_findings(&self, at: Moment) -> Vec<&P::Finding> {
        let found = &self.run.trace().observations;
        let until = found.partition_point(|(event, _)| *event < at.applied);
        let latest = &found[until.saturating_sub(FINDINGS_MAX)..until];
        latest.iter().map(|(_, found)| &found.finding).collect()
    }

    pub(super) fn with_observed<R>(
        &self,
        at: Moment,
        look: impl FnOnce(&Observed<P>, &Simulation<P>) -> R,
    ) -> R {
        let (findings, goal) = (self.latest_findings(at), self.goal(at.applied).1);
        self.run.with_state_at(at.applied, |sim, _| {
            let (world, naming, clocks_us) = (sim.world(), self.naming(), clocks(sim));
            look(&Observed { world, findings, goal, naming, clocks_us }, sim)
        })
    }

    pub(super) fn marks_at(&self, at: Moment) -> Vec<ShownMark> {
        if self.protocol().script().is_some() {
            return self.script_marks_at(at);
        }
        self.with_observed(at, |observed, sim| {
            let mut marks = self.protocol().show_marks(observed);
            let informed = self.about_to_learn(sim, at.applied);
            marks.retain_mut(|mark| {
                if mark.is_violation || informed.is_empty() {
                    return true;
                }
                mark.items.retain(|(node, _)| !informed.contains(node));
                !mark.items.is_empty()
            });
            marks
        })
    }
}

/// The reading of each node's clock.
fn clocks<P: ProtocolView>(sim: &Simulation<P>) -> Vec<u64> {
    sim.world().nodes().map(|(id, _)| sim.runtime(id).clock.reading_us(sim.now())).collect()
}
