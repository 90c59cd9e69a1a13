//! The space-time diagram of a trace, and the causes and effects of its events.

use std::ops::Range;

use splitbrain_base::lang::LocalizedText;
use splitbrain_presentation::events::window::LABELLED_MAX;
use splitbrain_presentation::player::{Band, BandKind, Cone, Mark, Player, Window};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::player::TestPlayer;
use crate::player::events::category;
use crate::player::faults::NEVER;
use crate::player::lives::begun;
use crate::player::messages::message_of;
use crate::player::text::short;

/// The number of slots in which the events of a window are counted.
const DENSITY_SLOTS: u64 = 240;
/// A window counts as crowded, whatever is hidden, if it has this many times too many events.
const LOOKED_AT_PER_MARK: usize = 20;
/// The most changes of the cuts for which a window has bands.
const PERIODS_MAX: usize = 200;
const LABEL_CHARS_MAX: usize = 26;

impl TestPlayer {
    pub(super) fn window_between(
        &self,
        (from, to): (Time, Time),
        marks_max: usize,
        keeps_message: &dyn Fn(u32) -> bool,
        keeps_event: &dyn Fn(u32) -> bool,
    ) -> Window {
        let first = self.trace.events.partition_point(|event| event.time_us < from.us()) as u32;
        let events = first..self.events_until(to).max(first);
        let sent = self.sent_until(events.start)..self.sent_until(events.end);
        let kept_max = marks_max.saturating_add(1);
        let looked_at = kept_max.saturating_mul(LOOKED_AT_PER_MARK);
        let is_too_long = events.len().max(sent.len()) > looked_at;
        let ids = self.in_flight(first).chain(sent).take(looked_at);
        let ids: Vec<u32> = ids.filter(|id| keeps_message(*id)).take(kept_max).collect();
        let has_labels = ids.len() <= LABELLED_MAX;
        let kept = events.clone().take(looked_at).filter(|event| keeps_event(*event));
        let marks: Vec<Mark> = kept.filter_map(|event| self.mark(event)).take(kept_max).collect();
        let slot_us = (to.since(from) / DENSITY_SLOTS).max(1);
        let until: Vec<u32> =
            (0..=DENSITY_SLOTS).map(|slot| self.events_until(from + slot * slot_us)).collect();
        Window {
            crowded: is_too_long || ids.len().max(marks.len()) > marks_max,
            messages: ids.iter().map(|id| self.message_view(*id, has_labels)).collect(),
            marks,
            bands: self.bands(events, marks_max),
            density: until.array_windows().map(|[a, b]| b - a).collect(),
        }
    }

    fn mark(&self, event: u32) -> Option<Mark> {
        let step = self.trace.events[event as usize].step;
        let cut = |text: &str| short(text, LABEL_CHARS_MAX);
        Some(Mark {
            event,
            time: self.time(event),
            node: NodeId(self.trace.node_of(step)?),
            kind: category(&self.trace, step),
            message_kind: message_of(step).map(|id| self.kind(id)),
            term: message_of(step).and_then(|id| self.term_of(id)),
            label: self.notes(event).next().map(|it| LocalizedText::new(cut(&it.en), cut(&it.zh))),
            records: Vec::new(),
        })
    }

    fn bands(&self, events: Range<u32>, writes_max: usize) -> Vec<Band> {
        let band = |node: NodeId, kind: BandKind, span: &Range<u32>| {
            let to = (span.end != NEVER).then(|| self.time(span.end));
            Band { node, kind, from: self.time(span.start), to }
        };
        let (mut bands, mut writes) = (Vec::new(), Vec::new());
        for (node, life) in (0..).map(NodeId).zip(&self.lives) {
            let within = |spans, kind| {
                let spans = begun(spans, events.end);
                let first = spans.partition_point(|span| span.end < events.start);
                spans[first..].iter().map(move |span| band(node, kind, span))
            };
            bands.extend(within(&life.down, BandKind::Crashed));
            bands.extend(within(&life.paused, BandKind::Paused));
            writes.extend(within(&life.writing, BandKind::Writing).take(writes_max));
        }
        for period in self.faults.periods(events.clone()).take(PERIODS_MAX) {
            let network = self.faults.network(&self.trace, period.start + 1);
            let isolated = network.into_iter().flat_map(|(_, network)| &network.isolated);
            bands.extend(isolated.map(|node| band(*node, BandKind::CutOff, &period)));
        }
        // If there are too many writes to tell apart, none is drawn: those of the first nodes alone
        // would mislead.
        if writes.len() < writes_max {
            bands.extend(&writes);
        }
        bands
    }

    /// Returns the events before and after one in Lamport's happens-before order. A loss follows
    /// the sending of its message, and leads to nothing.
    pub(super) fn causal_cone(&self, event: u32) -> Cone {
        let (trace, count) = (&self.trace, self.trace.events.len() as u32);
        if event >= count {
            return Cone::default();
        }

        let ties = |index: u32| {
            let step = trace.events[index as usize].step;
            let sender = message_of(step).map(|id| trace.messages[id as usize].sent_by as usize);
            (trace.node_of(step).map(usize::from), sender)
        };

        let mut is_in_cone = vec![false; count as usize];
        is_in_cone[event as usize] = true;
        let mut is_reached = vec![false; trace.nodes.len()];
        for index in (0..=event).rev() {
            let (node, sender) = ties(index);
            if is_in_cone[index as usize] || node.is_some_and(|node| is_reached[node]) {
                [index as usize].into_iter().chain(sender).for_each(|it| is_in_cone[it] = true);
                node.into_iter().for_each(|node| is_reached[node] = true);
            }
        }

        is_reached.fill(false);
        for index in event..count {
            let (node, sender) = ties(index);
            let has_cause = sender.is_some_and(|it| it >= event as usize && is_in_cone[it]);
            if index == event || has_cause || node.is_some_and(|node| is_reached[node]) {
                is_in_cone[index as usize] = true;
                node.into_iter().for_each(|node| is_reached[node] = true);
            }
        }

        let within = |events: Range<u32>| events.filter(|it| is_in_cone[*it as usize]).collect();
        Cone { past: within(0..event), future: within(event + 1..count) }
    }
}
