//! The messages of a trace: their labels, their ends, and which are in flight.

use std::collections::BTreeMap;
use std::ops::Range;

use splitbrain_maelstrom::{Loss, Trace, TraceMessage, TraceStep};
use splitbrain_presentation::cluster::picture::{CROWD, SentMessage};
use splitbrain_presentation::cluster::roles::MessageClass;
use splitbrain_presentation::player::{
    InFlightMessage, LossReason, MessageEnd, MessageView, Moment,
};
use splitbrain_sim::fault::MessageName;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::player::faults::NEVER;
use crate::player::text::{brief, fields, pairs, short};
use crate::player::{TestPlayer, kinds};

/// The messages that share an entry of [`Flights::block_ends`].
const BLOCK: usize = 256;
/// The most messages in a picture. So many cover it completely.
const FLYING_MAX: usize = 10_000;
/// How long a lost message stays in the picture, and how many events back one is looked for.
const LOSS_SHOWN_US: u64 = 15_000;
const LOSS_LOOKBACK: usize = 160;
/// A message that is lost to a cut is drawn as stopped before its receiver.
const CUT_REACH_PERMILLE: u16 = 850;
const LABEL_CHARS_MAX: usize = 60;

pub struct Flights {
    /// For each message, the event that delivers or loses it.
    ends: Vec<u32>,
    /// The last end in each block of messages, by which a search skips those that are over.
    block_ends: Vec<u32>,
    /// For each message, its number on its link.
    numbers: Vec<u32>,
}

impl Flights {
    pub fn new(trace: &Trace) -> Flights {
        let mut ends = vec![NEVER; trace.messages.len()];
        for (index, event) in (0..).zip(&trace.events) {
            if let Some(message) = message_of(event.step) {
                ends[message as usize] = index;
            }
        }
        let block_ends = ends.chunks(BLOCK).filter_map(|it| it.iter().copied().max()).collect();
        let mut counts = BTreeMap::new();
        let number = |message: &TraceMessage| {
            let count = counts.entry((message.from, message.to)).or_insert(0);
            *count += u32::from(!message.is_copy);
            *count
        };
        Flights { ends, block_ends, numbers: trace.messages.iter().map(number).collect() }
    }
}

/// Returns the message that a step delivers or loses.
pub fn message_of(step: TraceStep) -> Option<u32> {
    match step {
        TraceStep::Delivered(message) | TraceStep::Lost(message, _) => Some(message),
        _ => None,
    }
}

impl TestPlayer {
    /// Returns the number of messages that the first `applied` events send.
    pub(super) fn sent_until(&self, applied: u32) -> u32 {
        self.trace.messages.partition_point(|message| message.sent_by < applied) as u32
    }

    pub(super) fn sent_in(&self, event: u32) -> Range<u32> {
        self.sent_until(event)..self.sent_until(event.saturating_add(1))
    }

    pub(super) fn in_flight(&self, applied: u32) -> impl Iterator<Item = u32> {
        let (sent, Flights { ends, block_ends, .. }) = (self.sent_until(applied), &self.flights);
        let blocks = (0..sent).step_by(BLOCK).zip(block_ends);
        let blocks = blocks.filter(move |(_, end)| **end >= applied);
        let ids = blocks.flat_map(move |(first, _)| first..sent.min(first + BLOCK as u32));
        ids.filter(move |id| ends[*id as usize] >= applied)
    }

    pub(super) fn kind(&self, id: u32) -> u8 {
        self.kind_of_type[self.trace.messages[id as usize].kind as usize]
    }

    /// Beside a table of logs, a message has the color of its `term`.
    pub(super) fn term_of(&self, id: u32) -> Option<u32> {
        self.commits.as_ref()?;
        let (_, term) = fields(&self.trace.messages[id as usize].body).find(|it| it.0 == "term")?;
        term.text().parse().ok()
    }

    pub(super) fn name_of(&self, id: u32) -> MessageName {
        let TraceMessage { from, to, .. } = self.trace.messages[id as usize];
        MessageName { from: NodeId(from), to: NodeId(to), nth: self.flights.numbers[id as usize] }
    }

    /// Returns the type and the fields of a message: `cas key=1 from=2 to=3`.
    pub(super) fn label(&self, id: u32) -> String {
        let message = &self.trace.messages[id as usize];
        let (kind, fields) = (&self.trace.types[message.kind as usize], fields(&message.body));
        short(format!("{kind} {}", pairs(fields)).trim(), LABEL_CHARS_MAX)
    }

    /// Returns a request with its values, or the only value of another message, if that is short.
    pub(super) fn payload(&self, message: &TraceMessage) -> Option<String> {
        let values: Vec<String> = fields(&message.body).take(4).map(|it| brief(it.1)).collect();
        let kind = &self.trace.types[message.kind as usize];
        match (kinds::class(&self.trace, message), values.as_slice()) {
            (MessageClass::Request, _) => {
                let whole = format!("{kind} {}", values.join(" "));
                Some(if whole.chars().count() <= 16 {
                    whole.trim().into()
                } else {
                    short(kind, 24)
                })
            }
            (MessageClass::Data, [value]) if value.chars().count() <= 6 => Some(value.clone()),
            _ => None,
        }
    }

    fn end(&self, id: u32) -> MessageEnd {
        let (message, event) = (&self.trace.messages[id as usize], self.flights.ends[id as usize]);
        let sent_at = self.time(message.sent_by);
        let due = sent_at + message.latency_us;
        let Some(end) = self.trace.events.get(event as usize) else {
            return MessageEnd::InFlight { due };
        };
        let at = Time(end.time_us);
        let (reason, reach_permille) = match end.step {
            TraceStep::Lost(_, Loss::Cut) => (LossReason::Cut, CUT_REACH_PERMILLE),
            TraceStep::Lost(_, Loss::ReceiverDown) => (LossReason::ReceiverDown, 1_000),
            TraceStep::Lost(_, Loss::Chance) => {
                let whole_us = message.latency_us.max(1);
                (LossReason::Chance, (at.since(sent_at).min(whole_us) * 1_000 / whole_us) as u16)
            }
            _ => return MessageEnd::Delivered { at, arrived: due.min(at), event },
        };
        MessageEnd::Lost { at, event, reason, reach_permille }
    }

    pub(super) fn message_view(&self, id: u32, has_label: bool) -> MessageView {
        let message = &self.trace.messages[id as usize];
        MessageView {
            id,
            name: self.name_of(id),
            kind: self.kind(id),
            term: self.term_of(id),
            label: if has_label { self.label(id) } else { String::new() },
            sent_at: self.time(message.sent_by),
            sent_by: message.sent_by,
            end: self.end(id),
            duplicate: message.is_copy,
            delayed_us: message.slowed_us,
            corrupt: false,
        }
    }

    pub(super) fn sent_message(&self, id: u32) -> SentMessage {
        let MessageName { from, to, .. } = self.name_of(id);
        let sent_by = self.trace.messages[id as usize].sent_by;
        let is_lost_to_cut =
            matches!(self.end(id), MessageEnd::Lost { reason: LossReason::Cut, .. });
        SentMessage { id, from, to, kind: self.kind(id), sent_by, is_lost_to_cut }
    }

    /// Returns the messages in flight, and those that were lost a moment ago.
    pub(super) fn flying(&self, at: Moment) -> Vec<InFlightMessage> {
        let recent = self.trace.events.iter().take(at.applied as usize).rev().take(LOSS_LOOKBACK);
        let recent = recent.take_while(|event| at.time.since(Time(event.time_us)) <= LOSS_SHOWN_US);
        let lost = recent.filter(|event| matches!(event.step, TraceStep::Lost(..)));
        let lost = lost.filter_map(|event| message_of(event.step));
        let ids: Vec<u32> = self.in_flight(at.applied).take(FLYING_MAX).chain(lost).collect();
        ids.iter().map(|id| self.flying_message(*id, at, ids.len() <= CROWD)).collect()
    }

    fn flying_message(&self, id: u32, at: Moment, has_label: bool) -> InFlightMessage {
        let view = self.message_view(id, has_label);
        let (age_us, latency_us) =
            (at.time.since(view.sent_at), self.trace.messages[id as usize].latency_us);
        let (lost, fraction) = match view.end {
            MessageEnd::Lost { event, reach_permille, .. } if event < at.applied => {
                (true, f32::from(reach_permille) / 1_000.0)
            }
            _ => (false, (age_us as f32 / latency_us.max(1) as f32).min(1.0)),
        };
        InFlightMessage {
            message: id,
            from: view.name.from,
            to: view.name.to,
            kind: view.kind,
            term: view.term,
            label: view.label,
            fraction,
            lost,
            duplicate: view.duplicate,
            delayed: view.delayed_us > 0,
            corrupt: false,
            waiting: !lost && age_us > latency_us,
            delivered: false,
        }
    }
}
