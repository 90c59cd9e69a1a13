//! The pace of playing through: a piecewise linear map between simulated and real time.
//!
//! A typical message flies for `FLIGHT_MS`, a quiet stretch takes at most `QUIET_MS_MAX`, and
//! the run slows down so that each note can be read before the next one replaces it.

use splitbrain_presentation::cluster::grid_threshold::shows_grid;
use splitbrain_presentation::notes::schedule::{Skip, TimeScale};
use splitbrain_presentation::notes::traffic::{Period, Traffic, scale_between};
use splitbrain_presentation::player::Player;
use splitbrain_sim::sort::sort_by_number;
use splitbrain_sim::time::Time;

use crate::Narration;
use crate::highlights::{Highlights, Rank};

pub(crate) const FLIGHT_MS: f64 = 600.0;
pub(crate) const QUIET_MS_MAX: f64 = 1_200.0;
/// The minimum display time of a note, in real ms. `VIOLATION_MS` is that of a violation.
const NOTE_MS: f64 = 1_800.0;
const VIOLATION_MS: f64 = 4_000.0;
/// The most real ms from a fault to its consequence, unless the notes in between need more.
const CONSEQUENCE_MS: f64 = 3_000.0;
const HURRIED_NOTE_MS: f64 = 1_100.0;
/// The playback speed, in simulated µs per real ms, before any message latency is known.
const STEADY_US_PER_MS: f64 = 10.0;
/// The events before and after the playhead that a pace covers, so that its cost is bounded.
const EVENTS_BEFORE: u32 = 3_000;
const EVENTS_AHEAD: u32 = 3_000;

/// A time at which the note changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cue {
    pub at: Time,
    pub rank: Rank,
}

/// The cues of a narration, in the order of the run.
pub fn cues(narration: &Narration, highlights: &Highlights) -> Vec<Cue> {
    let notes = narration.notes.iter().map(|note| {
        let best = note.moment.applied.checked_sub(1).and_then(|event| highlights.best_at(event));
        Cue { at: note.moment.time, rank: best.map_or(Rank::Outcome, |best| best.rank) }
    });
    let violation = narration.violation.iter();
    let violation = violation.map(|found| Cue { at: found.moment.time, rank: Rank::Violation });
    let mut cues: Vec<Cue> = notes.chain(violation).collect();
    sort_by_number(&mut cues, |cue| cue.at.us().into());
    cues
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Pace {
    /// Simulated times in ascending order, each with the real ms at which play reaches it.
    points: Vec<(Time, f64)>,
    /// Folds the quiet stretches of the timeline.
    pub scale: TimeScale,
    /// The latency of a typical message.
    pub flight_us: u64,
    /// The range of playhead times in which this pace is valid. Outside it, compute a new one.
    pub serves: Period,
}

impl Pace {
    /// Computes the pace around the time `now`, shared by all sides of a comparison. An endless run
    /// plays its heartbeats at normal speed after its last notable event, because there is nothing
    /// to skip to.
    pub fn new(sides: &[&dyn Player], cues: &[Cue], now: Time, is_endless: bool) -> Pace {
        let simulated = sides.iter().map(|side| side.progress().simulated).min();
        let simulated = simulated.unwrap_or_default();
        let (covered, serves) = ranges(sides, now, simulated);
        let Traffic { mut busy, mut routine, flight_us, .. } = traffic(sides, covered);
        let cues = &cues[cues.partition_point(|cue| cue.at < covered.0)..];
        let cues = &cues[..cues.partition_point(|cue| cue.at <= covered.1)];
        busy.extend(cues.iter().map(|cue| (cue.at, cue.at)));
        // Where nothing has happened since the start, heartbeats are all there is to see.
        if is_endless && busy.iter().all(|(_, to)| to.us() < flight_us) {
            busy.append(&mut routine);
        }
        let last_news = busy.iter().map(|(_, to)| *to).max().unwrap_or(covered.0);
        busy.push((covered.1, covered.1));
        let scale = scale_between(&mut busy, covered.0, flight_us);

        let mut quiet = scale.skips.clone();
        if is_endless && covered.1 == simulated {
            routine.retain(|(from, _)| *from >= last_news);
            quiet.retain(|skip| skip.from < last_news);
            if !routine.is_empty() {
                quiet.extend(scale_between(&mut routine, last_news, flight_us).skips);
            }
        }
        let mut legs = legs(covered, &quiet, cues, flight_us);
        fit_to_cues(&mut legs, cues);
        let mut points = vec![(covered.0, 0.0)];
        let mut ms = 0.0;
        for leg in legs {
            ms += leg.ms;
            points.push((leg.to, ms));
        }
        Pace { points, scale, flight_us, serves }
    }

    /// The real time at which play reaches `time`, in ms from an arbitrary origin.
    pub fn ms_at(&self, time: Time) -> f64 {
        let next = self.points.partition_point(|(at, _)| *at <= time);
        let (from, from_ms, us_per_ms) = self.line_before(next);
        from_ms + (time.us() as f64 - from.us() as f64) / us_per_ms
    }

    /// The inverse of [`Pace::ms_at`], rounded down to a microsecond.
    pub fn time_at(&self, ms: f64) -> Time {
        let next = self.points.partition_point(|(_, at_ms)| *at_ms <= ms);
        let (from, from_ms, us_per_ms) = self.line_before(next);
        Time((from.us() as f64 + (ms - from_ms) * us_per_ms) as u64)
    }

    /// The segment that ends at `points[next]`: its start in simulated time and in real ms, and its
    /// slope in µs per ms. Beyond the last point, the map continues at the speed of a flight.
    fn line_before(&self, next: usize) -> (Time, f64, f64) {
        let (from, from_ms) = self.points.get(next.saturating_sub(1)).copied().unwrap_or_default();
        let us_per_ms = match self.points.get(next) {
            Some(&(to, to_ms)) if to > from => to.since(from) as f64 / (to_ms - from_ms),
            _ if self.flight_us > 0 => self.flight_us as f64 / FLIGHT_MS,
            _ => STEADY_US_PER_MS,
        };
        (from, from_ms, us_per_ms)
    }
}

/// Whether the run is drawn as a grid of beliefs. There, gossip takes seconds and single messages
/// are not drawn, so belief changes set the pace.
fn is_grid_of_beliefs(player: &dyn Player) -> bool {
    shows_grid(player) && player.belief_changes().is_some()
}

/// Returns the time range that a pace covers, and the range of half as many events in which it is
/// valid.
fn ranges(sides: &[&dyn Player], now: Time, simulated: Time) -> (Period, Period) {
    let range = |share: u32| {
        let mut range = (Time::ZERO, Time(u64::MAX));
        for side in sides.iter().filter(|side| !is_grid_of_beliefs(**side)) {
            let time = |event: u32| Some(side.outline(event)?.time);
            let applied = side.events_until(now);
            let from = applied.checked_sub(EVENTS_BEFORE / share).and_then(time);
            range.0 = range.0.max(from.unwrap_or_default());
            range.1 = range.1.min(time(applied + EVENTS_AHEAD / share).unwrap_or(range.1));
        }
        range
    };
    let (from, to) = range(1);
    ((from, to.min(simulated).max(from)), range(2))
}

fn traffic(sides: &[&dyn Player], range: Period) -> Traffic {
    let mut all = Traffic::default();
    for &side in sides {
        let own = if is_grid_of_beliefs(side) {
            belief_changes(side)
        } else {
            Traffic::of(side, range, 4 * (EVENTS_BEFORE + EVENTS_AHEAD) as usize)
        };
        all.busy.extend(own.busy);
        all.routine.extend(own.routine);
        all.flight_us = all.flight_us.max(own.flight_us);
    }
    all
}

/// Treats a run's belief changes as its traffic, with a latency that makes them play in real time.
fn belief_changes(player: &dyn Player) -> Traffic {
    let changes = player.belief_changes().unwrap_or_default();
    let every = changes.len() / EVENTS_AHEAD as usize + 1;
    let events = changes.iter().step_by(every).chain(changes.last());
    let events = events.filter_map(|change| player.outline(change.event));
    let busy = events.map(|event| (event.time, event.time)).collect();
    Traffic { busy, flight_us: FLIGHT_MS as u64 * 1_000, ..Traffic::default() }
}

/// A part of the run that plays at one speed. It begins where the one before ends.
struct Leg {
    to: Time,
    ms: f64,
}

/// Cuts the range at its quiet stretches and its cues. No cue lies in a quiet stretch.
fn legs((start, end): Period, quiet: &[Skip], cues: &[Cue], flight_us: u64) -> Vec<Leg> {
    let edges = quiet.iter().flat_map(|skip| [skip.from, skip.to]);
    let mut edges: Vec<u64> =
        edges.chain(cues.iter().map(|cue| cue.at)).chain([end]).map(Time::us).collect();
    edges.sort_unstable();
    let mut legs = Vec::new();
    let mut from = start;
    for to in edges.into_iter().map(Time) {
        if to <= from {
            continue;
        }
        let ms = to.since(from) as f64 * FLIGHT_MS / flight_us as f64;
        let is_quiet = quiet.binary_search_by_key(&from, |skip| skip.from).is_ok();
        legs.push(Leg { to, ms: if is_quiet { ms.min(QUIET_MS_MAX) } else { ms } });
        from = to;
    }
    legs
}

/// Speeds up the legs from each fault to its consequence, and then slows down the legs between
/// consecutive cues until each note can be read.
fn fit_to_cues(legs: &mut [Leg], cues: &[Cue]) {
    let is_fault = |cue: &Cue| matches!(cue.rank, Rank::Edit | Rank::QuorumLost | Rank::Fault);
    let mut hurried_until = Time::ZERO;
    for (index, cue) in cues.iter().enumerate() {
        let later = &cues[index + 1..];
        let later = &later[later.partition_point(|later| later.at == cue.at)..];
        let consequence = later.iter().find(|later| later.rank <= Rank::Answer).or(later.last());
        if let Some(consequence) = consequence
            && is_fault(cue)
        {
            hurried_until = consequence.at;
            scale_to(between(legs, cue.at, consequence.at), |ms| ms.min(CONSEQUENCE_MS));
        }
        let least_ms = match cue.rank {
            Rank::Violation => VIOLATION_MS,
            _ if cue.at < hurried_until => HURRIED_NOTE_MS,
            _ => NOTE_MS,
        };
        if let Some(next) = later.first() {
            scale_to(between(legs, cue.at, next.at), |ms| ms.max(least_ms));
        }
    }
}

fn between(legs: &mut [Leg], from: Time, to: Time) -> &mut [Leg] {
    let first = legs.partition_point(|leg| leg.to <= from);
    let end = legs.partition_point(|leg| leg.to <= to);
    &mut legs[first..end]
}

/// Scales all legs by one factor, so that their total time `t` becomes `wanted(t)`.
fn scale_to(legs: &mut [Leg], wanted: impl Fn(f64) -> f64) {
    let total_ms: f64 = legs.iter().map(|leg| leg.ms).sum();
    let factor = wanted(total_ms) / total_ms;
    for leg in legs {
        leg.ms *= factor;
    }
}
