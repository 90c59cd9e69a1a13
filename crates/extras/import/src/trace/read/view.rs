//! Projections of a trace onto some of its events. They keep the causal order: where a path between
//! two kept events leads through dropped ones, a message stands for it.

use litemap::LiteMap;

use crate::trace::read::axis::Axis;
use crate::trace::read::limits::EVENTS_SHOWN_MAX;
use crate::trace::read::trace::{Event, Message, Order, Trace};

/// A vector clock over the kept events: for each host, the latest one that an event depends on,
/// itself included.
type Known = LiteMap<u16, u32>;

/// What is shown of a trace.
#[derive(Clone, Copy, Debug)]
pub struct View<'a> {
    /// The hosts in their order; empty for all of them.
    pub lanes: &'a [String],
    /// If set, the indices of the only events to show.
    pub only: Option<&'a [u32]>,
    /// The number of the first event that is shown, if there are too many.
    pub from: u32,
    /// The number of events that are shown at most.
    pub max: usize,
}

impl Default for View<'_> {
    fn default() -> Self {
        View { lanes: &[], only: None, from: 0, max: EVENTS_SHOWN_MAX }
    }
}

impl Trace {
    /// The part of the trace that is shown; `None` for the whole trace.
    pub fn part(&self, view: View) -> Option<Trace> {
        let number = |name: &String| self.hosts.iter().position(|host| host == name);
        let mut lanes: Vec<u16> =
            view.lanes.iter().filter_map(number).map(|host| host as u16).collect();
        if lanes.is_empty() {
            lanes = (0..self.hosts.len() as u16).collect();
        }

        let mut lane_of = vec![None; self.hosts.len()];
        lanes.iter().zip(0_u16..).for_each(|(host, lane)| lane_of[usize::from(*host)] = Some(lane));

        let is_shown =
            |event: &u32| lane_of[usize::from(self.events[*event as usize].host)].is_some();
        let kept: Vec<u32> = match view.only {
            Some(only) => only.iter().copied().filter(is_shown).collect(),
            None => (0..self.events.len() as u32).filter(is_shown).collect(),
        };
        let from = kept.partition_point(|event| *event < view.from);
        let from = from.min(kept.len().saturating_sub(view.max));
        let kept = &kept[from..kept.len().min(from.saturating_add(view.max))];

        let is_whole = kept.len() == self.events.len() && lanes.is_sorted();
        if is_whole && lanes.len() == self.hosts.len() {
            return None;
        }

        let mut part = self.of(kept);
        for event in &mut part.events {
            event.host = lane_of[usize::from(event.host)].unwrap_or_default();
            event.clock = std::mem::take(&mut event.clock)
                .into_iter()
                .filter_map(|(host, count)| Some((lane_of[usize::from(host)]?, count)))
                .collect();
        }
        part.hosts = lanes.iter().map(|host| self.hosts[usize::from(*host)].clone()).collect();
        Some(part)
    }

    /// The trace with only the events at these positions. Steps are numbered again, without gaps.
    pub fn of(&self, kept: &[u32]) -> Trace {
        let last = self.events.len() as u32;
        let kept = &kept[..kept.partition_point(|event| *event < last)];
        let Some(first) = kept.first().map(|first| &self.events[*first as usize]) else {
            let events = Vec::new();
            let messages = Vec::new();
            return Trace { events, messages, ..self.without_events() };
        };

        let mut steps = 0;
        let mut latest = first.step;
        let renewed = |event: &u32| {
            let whole = &self.events[*event as usize];
            // Events of one step stay in one step, and a sequence of states begins with step 0.
            steps += u32::from(latest != whole.step);
            latest = whole.step;
            let step = steps + u32::from(self.order != Order::Steps);
            let at = match self.axis {
                Axis::Steps => u64::from(step) * 1_000,
                Axis::Time { .. } => whole.at - first.at,
            };
            let (received, sent, after) = Default::default();
            Event { step, at, received, sent, after, ..whole.clone() }
        };
        let mut part =
            Trace { events: kept.iter().map(renewed).collect(), ..self.without_events() };

        let messages = match self.order {
            Order::Steps => self.kept_messages(kept),
            Order::Hosts => self.projected_messages(kept),
            Order::Named => self.nearest(kept, &mut part.events),
        };
        part.tie(messages);

        // Without some step, the others have other numbers, and the last need not lead to the loop.
        let last_step = |trace: &Trace| trace.events.last().map(|event| event.step);
        if last_step(&part) != last_step(self) {
            part.loops_to = None;
        }
        part
    }

    /// Returns a copy of the trace without events and messages.
    pub(crate) fn without_events(&self) -> Trace {
        Trace {
            origin: self.origin,
            hosts: self.hosts.clone(),
            events: Vec::new(),
            messages: Vec::new(),
            parts: self.parts.clone(),
            part: self.part,
            left_out: self.left_out.clone(),
            loops_to: self.loops_to,
            verdict: self.verdict.clone(),
            order: self.order,
            axis: self.axis,
            has_time: self.has_time,
            first_difference: None,
            files: self.files.clone(),
        }
    }

    /// Returns the index of the first kept event, and for each event from there to the last kept
    /// one its new index, if it is kept.
    fn places(kept: &[u32]) -> (usize, Vec<Option<u32>>) {
        let (Some(first), Some(last)) = (kept.first(), kept.last()) else { return (0, Vec::new()) };
        let mut places = vec![None; (last - first) as usize + 1];
        kept.iter()
            .zip(0..)
            .for_each(|(event, place)| places[(event - first) as usize] = Some(place));
        (*first as usize, places)
    }

    /// The messages whose two ends are kept.
    fn kept_messages(&self, kept: &[u32]) -> Vec<Message> {
        let place = |event: u32| kept.binary_search(&event).ok().map(|place| place as u32);
        let moved = |by: &Message| Some(Message { from: place(by.from)?, to: place(by.to)? });
        self.messages.iter().filter_map(moved).collect()
    }

    /// Returns the messages of the projection. Each kept event gets one from the latest kept event
    /// of each other host that it depends on, unless that dependency follows from another.
    fn projected_messages(&self, kept: &[u32]) -> Vec<Message> {
        let (first, places) = Trace::places(kept);
        if places.len() == kept.len() {
            // Nothing is gone between the first and the last, and so no path.
            let inside = |event: u32| (event as usize).checked_sub(first).map(|at| at as u32);
            let is_inside = |message: &&Message| message.to as usize - first < places.len();
            let messages = self.messages.iter().filter(|message| message.from as usize >= first);
            return messages
                .filter(is_inside)
                .filter_map(|by| Some(Message { from: inside(by.from)?, to: inside(by.to)? }))
                .collect();
        }

        let mut known: Vec<Known> = Vec::with_capacity(places.len());
        let mut messages = Vec::new();
        // Indexed by the new positions of the kept events.
        let mut at_kept: Vec<Known> = Vec::new();

        for (at, place) in places.iter().enumerate() {
            let mut mine = Known::new();
            for cause in self.causes(first + at).filter(|cause| *cause as usize >= first) {
                for (host, latest) in known[cause as usize - first].iter() {
                    let newest = mine.get(host).copied().unwrap_or(0).max(*latest);
                    mine.insert(*host, newest);
                }
            }
            let own = self.events[first + at].host;
            if let Some(to) = *place {
                let direct = mine.iter().filter(|(host, from)| {
                    **host != own
                        && mine.iter().all(|(other, by)| {
                            other == *host
                                || at_kept[*by as usize].get(host).is_none_or(|of| *of < **from)
                        })
                });
                messages.extend(direct.map(|(_, from)| Message { from: *from, to }));
                mine.insert(own, to);
                at_kept.push(mine.clone());
            }
            known.push(mine);
        }
        messages
    }

    /// For spans: finds the nearest kept causes of each kept event. Those at its host go into
    /// [`Event::after`], and the others are returned as messages.
    fn nearest(&self, kept: &[u32], events: &mut [Event]) -> Vec<Message> {
        let (first, places) = Trace::places(kept);
        let mut known: Vec<Vec<u32>> = Vec::with_capacity(places.len());
        let mut messages = Vec::new();
        for (at, place) in places.iter().enumerate() {
            let causes = self.causes(first + at).filter(|cause| *cause as usize >= first);
            let mut mine: Vec<u32> =
                causes.flat_map(|cause| known[cause as usize - first].iter().copied()).collect();
            mine.sort_unstable();
            mine.dedup();
            if let Some(to) = *place {
                let is_near = |from: &u32| events[*from as usize].host == events[to as usize].host;
                let (near, far): (Vec<u32>, Vec<u32>) = mine.iter().partition(|from| is_near(from));
                messages.extend(far.into_iter().map(|from| Message { from, to }));
                events[to as usize].after = near;
                mine = vec![to];
            }
            known.push(mine);
        }
        messages
    }
}
