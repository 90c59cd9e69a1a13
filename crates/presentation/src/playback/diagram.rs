//! Data of the space-time diagram for a window of time.

use splitbrain_base::lang::Lang;
use splitbrain_sim::event::EventCategory;
use splitbrain_sim::fault::MessageName;
use splitbrain_sim::recording::trace::{
    Interval, IntervalKind, MessageOutcome, MessageRecord, Trace,
};
use splitbrain_sim::time::Time;

use crate::events::window::LABELLED_MAX;
use crate::playback::Playback;
use crate::player::*;
use crate::protocol_view::ProtocolView;

/// Number of slots in which the events of a window are counted.
const DENSITY_SLOTS: u64 = 240;
/// The most messages or events that are scanned for each one that a window may hold.
const LOOKED_AT_PER_MARK: usize = 100;

impl<P: ProtocolView> Playback<P> {
    pub(super) fn name_records_in_chinese(&self, window: &mut Window) {
        for mark in &mut window.marks {
            let names = self.run_log.chinese_names_synced(mark.event);
            for (record, name) in mark.records.iter_mut().zip(names) {
                if let Some(name) = name {
                    record.name = name.to_string();
                }
            }
        }
    }

    pub(super) fn window_between(
        &self,
        (from, to): (Time, Time),
        marks_max: usize,
        keeps_message: &dyn Fn(u32) -> bool,
        keeps_event: &dyn Fn(u32) -> bool,
    ) -> Window {
        let trace = self.run.trace();
        let first = trace.events.partition_point(|event| event.time < from) as u32;
        let events = first..trace.events_until(to);
        let sent = trace.sent_until(events.start)..trace.sent_until(events.end);
        let is_too_long = events.len().max(sent.len()) > looked_at(marks_max);
        let ids = self.in_flight_since_before(from, sent.start);
        let ids = kept(&mut ids.into_iter().chain(sent), keeps_message, marks_max);
        let messages = self.message_views(&ids, ids.len() <= LABELLED_MAX.min(marks_max));
        let events = kept(&mut events.into_iter(), keeps_event, marks_max).into_iter();
        let marks: Vec<Mark> = events.filter_map(|index| self.mark(index)).collect();
        let crowded = is_too_long || messages.len() > marks_max || marks.len() > marks_max;
        let slot_us = (to.since(from) / DENSITY_SLOTS).max(1);
        let until = |slot: u64| self.run.trace().events_until(from + slot * slot_us);
        let density = (0..DENSITY_SLOTS).map(|slot| until(slot + 1) - until(slot)).collect();
        let bands = self.bands_between(from, to, marks_max);
        Window { messages, marks, bands, crowded, density }
    }

    pub(super) fn message_view(
        &self,
        id: u32,
        record: &MessageRecord<P>,
        label: String,
    ) -> MessageView {
        let trace = self.run.trace();
        let end = match record.outcome {
            MessageOutcome::InFlight => MessageEnd::InFlight { due: record.due },
            MessageOutcome::Delivered { event } => {
                let at = trace.time(event);
                MessageEnd::Delivered { at, arrived: record.due.min(at), event }
            }
            MessageOutcome::Lost { event, reason } => {
                let reach_permille = reach_permille(trace, record);
                MessageEnd::Lost { at: trace.time(event), event, reason, reach_permille }
            }
        };
        MessageView {
            id,
            name: MessageName { from: record.from, to: record.to, nth: record.nth },
            kind: self.protocol().message_kind(&record.message),
            term: self.protocol().log_view().log_message(&record.message).term(),
            label,
            sent_at: trace.time(record.sent_by),
            sent_by: record.sent_by,
            end,
            duplicate: self.is_duplicate(id),
            delayed_us: record.delayed_us,
            corrupt: record.corrupt,
        }
    }

    /// Whether the network has copied a message. A retransmission is drawn like any other message.
    pub(super) fn is_duplicate(&self, id: u32) -> bool {
        let trace = self.run.trace();
        let record = trace.messages.get(id as usize);
        record.is_some_and(|record| record.is_copy && !trace.is_retransmitted(record))
    }

    /// The ids below `first` of the messages that are in flight at `time`.
    fn in_flight_since_before(&self, time: Time, first: u32) -> Vec<u32> {
        self.run.with_state_at(self.run.trace().events_until(time), |sim, _| {
            sim.flights().map(|(id, _)| id).filter(|id| *id < first).collect()
        })
    }

    fn message_views(&self, ids: &[u32], has_labels: bool) -> Vec<MessageView> {
        let view = |id: &u32| {
            let record = &self.run.trace().messages[*id as usize];
            let label = if has_labels {
                self.message_for_readers(&record.message, self.naming(), Lang::En)
            } else {
                String::new()
            };
            self.message_view(*id, record, label)
        };
        ids.iter().map(view).collect()
    }

    fn mark(&self, index: u32) -> Option<Mark> {
        let trace = self.run.trace();
        let event = &trace.events[index as usize];
        let note = match self.notes_on(index).first() {
            // The bar of the operation shows its answer already.
            Some(_) if self.run_log.lanes.is_answer(index) => None,
            note => note,
        };
        let is_delivery = event.category == EventCategory::Deliver;
        let message = if is_delivery { event.message.get() } else { None };
        let message_kind =
            message.map(|id| self.protocol().message_kind(&trace.messages[id as usize].message));
        Some(Mark {
            event: index,
            time: event.time,
            node: event.node?,
            kind: event.category,
            message_kind,
            term: message.and_then(|id| self.log().message(id)?.term()),
            label: note.map(|(_, note)| self.note_label(note, self.naming())),
            records: match event.category {
                EventCategory::Synced => self.run_log.records_synced(index),
                _ => Vec::new(),
            },
        })
    }

    fn bands_between(&self, from: Time, to: Time, count_max: usize) -> Vec<Band> {
        let trace = self.run.trace();
        let touches = |band: &Band| band.from <= to && band.to.is_none_or(|end| end >= from);
        // Forced writes are short and sorted by beginning: those that reach into the window are
        // among the last few that began before it.
        let last = trace.writes.partition_point(|write| trace.time(write.from) <= to);
        let first = trace.writes.partition_point(|write| trace.time(write.from) < from);
        let first = first.saturating_sub(64);
        let writes = trace.writes[first..last].iter().take(count_max);
        let intervals = trace.intervals.iter().chain(writes);
        let intervals = intervals.map(|interval| band(trace, interval)).filter(touches);
        let blocks = self.run_log.blocks.list.iter().map(|held| {
            let (from, to) = held.times(trace);
            Band { node: held.node, kind: BandKind::Blocked, from, to }
        });
        blocks.filter(touches).take(count_max).chain(intervals).collect()
    }
}

fn looked_at(marks_max: usize) -> usize {
    marks_max.saturating_add(1).saturating_mul(LOOKED_AT_PER_MARK)
}

/// Filters `numbers` by `keeps`. It returns at most `count_max` + 1, so that the caller can detect
/// an overflow.
fn kept(
    numbers: &mut dyn Iterator<Item = u32>,
    keeps: &dyn Fn(u32) -> bool,
    count_max: usize,
) -> Vec<u32> {
    let kept = numbers.take(looked_at(count_max)).filter(|number| keeps(*number));
    kept.take(count_max.saturating_add(1)).collect()
}

/// How far a message got before it was lost, in thousandths of its way; 1000 if it was not lost.
pub(super) fn reach_permille<P: ProtocolView>(trace: &Trace<P>, record: &MessageRecord<P>) -> u16 {
    let MessageOutcome::Lost { event, reason } = record.outcome else {
        return 1_000;
    };
    match reason {
        // Drawn as stopped at the cut, before the receiver.
        LossReason::Cut => 850,
        LossReason::ReceiverDown | LossReason::Corrupt => 1_000,
        LossReason::Chance | LossReason::Dropped => {
            let sent_at = trace.time(record.sent_by);
            let whole = record.due.since(sent_at).max(1);
            (trace.time(event).since(sent_at).min(whole) * 1_000 / whole) as u16
        }
    }
}

fn band<P: ProtocolView>(trace: &Trace<P>, interval: &Interval) -> Band {
    let kind = match interval.kind {
        IntervalKind::Crashed => BandKind::Crashed,
        IntervalKind::Paused => BandKind::Paused,
        IntervalKind::Isolated => BandKind::CutOff,
        IntervalKind::Writing => BandKind::Writing,
    };
    let (from, to) = trace.times(interval);
    Band { node: interval.node, kind, from, to }
}
