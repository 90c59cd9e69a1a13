//! The periods of a run in which there is something to watch. Playback slows down for these, and
//! crosses the quiet stretches between them quickly.

use splitbrain_sim::sort::sort_by_number;
use splitbrain_sim::time::Time;

use crate::cluster::roles::MessageClass;
use crate::notes::schedule::{Skip, TimeScale};
use crate::player::{BandKind, MessageEnd, MessageView, Player, Window};

/// The flight to assume in a run without messages.
const USUAL_FLIGHT_US: u64 = 10_000;
/// The most messages from which the typical flight is taken.
pub const FLIGHTS_MAX: usize = 200;
/// An idle period counts as quiet if it is longer than this many typical flights.
const QUIET_FLIGHTS: u64 = 2;
/// A message that takes longer than this many typical flights counts as busy only at its two ends.
const LONG_FLIGHTS: u64 = 4;

pub type Period = (Time, Time);

#[derive(Clone, Debug, Default)]
pub struct Traffic {
    /// Messages that matter, forced writes, faults and a script's intervals.
    pub busy: Vec<Period>,
    /// The periods of heartbeats and gossip that change nothing.
    pub routine: Vec<Period>,
    /// The median flight of a message.
    pub flight_us: u64,
    /// Whether the range has too many messages for all of them to be included.
    pub is_crowded: bool,
}

impl Traffic {
    pub fn of(player: &dyn Player, range: Period, marks_max: usize) -> Traffic {
        let window = player.filtered_window(range, marks_max, &|_| true, &|_| false);
        let faults = player.fault_outcomes().into_iter().map(|outcome| outcome.at);
        let faults: Vec<Time> = faults.filter(|at| (range.0..=range.1).contains(at)).collect();
        let flight_us = typical_flight_us(&window);
        let mut traffic = Traffic { flight_us, is_crowded: window.crowded, ..Traffic::default() };

        // The first heartbeat that a fault costs shows how the others will notice.
        let mut faults_shown = 0;
        for message in &window.messages {
            let period = (message.sent_at, end_of(message));
            let faults_before = faults.partition_point(|at| *at <= period.1);
            let is_lost = matches!(message.end, MessageEnd::Lost { .. });
            let is_first_loss = is_lost && faults_before > faults_shown;
            if is_first_loss {
                faults_shown = faults_before;
            }
            if is_first_loss || matters(player, message) {
                traffic.add(period);
            } else {
                traffic.routine.push(period);
            }
        }
        for write in window.bands.iter().filter(|band| band.kind == BandKind::Writing) {
            traffic.add((write.from, write.to.unwrap_or(write.from)));
        }
        // An interval is drawn to scale, however long it is. A wrong clock can put it out of range.
        let intervals = player.script().map_or_default(|script| script.intervals(range));
        let within = intervals.into_iter().map(|(from, to)| (from.max(range.0), to.min(range.1)));
        traffic.busy.extend(within.filter(|(from, to)| from < to));
        // Only an imported trace returns marks here. Each of its lines is worth seeing.
        let instants = window.marks.iter().map(|mark| mark.time).chain(faults);
        traffic.busy.extend(instants.map(|at| (at, at)));
        traffic
    }

    fn add(&mut self, (from, to): Period) {
        if to.since(from) <= LONG_FLIGHTS * self.flight_us {
            self.busy.push((from, to));
        } else {
            self.busy.push((from, from + self.flight_us));
            self.busy.push((Time(to.us() - self.flight_us), to));
        }
    }
}

/// Returns the scale that shortens the quiet stretches between `periods`, from `start` on. Each
/// skip leaves a margin at both ends, so that the reader sees the next event begin.
pub fn scale_between(periods: &mut [Period], start: Time, flight_us: u64) -> TimeScale {
    sort_by_number(periods, |(from, _)| from.us().into());
    let lead_us = flight_us / 4;
    let mut skips = Vec::new();
    let mut until = start;
    for &(from, to) in periods.iter() {
        if from > until && from.since(until) > QUIET_FLIGHTS * flight_us {
            skips.push(Skip { from: until + lead_us, to: Time(from.us() - lead_us) });
        }
        until = until.max(to);
    }
    TimeScale { skips, gap_us: (flight_us / 2).max(1) }
}

fn end_of(message: &MessageView) -> Time {
    match message.end {
        MessageEnd::InFlight { due } => due,
        MessageEnd::Delivered { at, .. } | MessageEnd::Lost { at, .. } => at,
    }
}

/// Whether a message is worth watching. Heartbeats and gossip are only if their receiver makes a
/// note.
pub fn matters(player: &dyn Player, message: &MessageView) -> bool {
    let kind = player.cluster().message_kinds.get(usize::from(message.kind));
    let class = player.message_class(message.id);
    let is_routine = kind.is_some_and(|kind| kind.is_background)
        || matches!(class, MessageClass::Heartbeat | MessageClass::HeartbeatReply);
    match message.end {
        _ if !is_routine => true,
        MessageEnd::Delivered { event, .. } => player.note(event, false).is_some(),
        MessageEnd::InFlight { .. } | MessageEnd::Lost { .. } => false,
    }
}

/// The median flight, or in a trace without messages the median time between two lines.
fn typical_flight_us(window: &Window) -> u64 {
    let flights = window.messages.iter().filter_map(|message| match message.end {
        MessageEnd::Delivered { arrived, .. } => Some(arrived.since(message.sent_at)),
        MessageEnd::InFlight { .. } | MessageEnd::Lost { .. } => None,
    });
    let mut lengths: Vec<u64> = flights.filter(|us| *us > 0).collect();
    if lengths.is_empty() {
        let gaps = window.marks.array_windows().map(|[a, b]| b.time.since(a.time));
        lengths.extend(gaps.filter(|us| *us > 0));
    }
    lengths.sort_unstable();
    lengths.get(lengths.len() / 2).copied().unwrap_or(USUAL_FLIGHT_US)
}
