//! The frames of a self-playing SVG, and how long each stays.

use splitbrain_draw::figure::player::Frame;
use splitbrain_narration::story::figure_notes::{self, Reading, reading_at};
use splitbrain_presentation::notes::reading;
use splitbrain_presentation::player::{Moment, Player, moment_at};
use splitbrain_sim::time::Time;

use crate::extent::times_to_show;
use crate::player::Playing;

/// Each frame adds up to a kilobyte to the compressed file.
const FRAMES_MAX: usize = 96;
/// How long a frame stays, if there are enough of them.
const FRAME_SECONDS: f64 = 1.0;
/// How long the start of a run is shown before its first note, which a live figure keeps to too.
pub const START_SECONDS: f64 = 2.0;
/// The length of a run that has no notes.
const UNTOLD_SECONDS: f64 = 40.0;
/// How long the first frame, which is the still image, stays before the run starts.
const IMAGE_SECONDS: f64 = 3.0;
/// How long an event takes on the way from or to a written note, and that whole way at most.
const EVENT_SECONDS: f64 = 0.6;
const WAY_SECONDS_MAX: f64 = 8.0;
/// After the last note: the most steps and outcomes at which the picture stands still, for how
/// long, and the longest way between two of them.
const UNTOLD_STOPS_MAX: usize = 10;
const UNTOLD_STOP_SECONDS: f64 = 2.0;
const UNTOLD_WAY_SECONDS_MAX: f64 = 2.0;
/// How fast a diagram's step is read. A Chinese character has three bytes, and takes as long.
const BYTES_PER_SECOND: f64 = 30.0;

/// The time from a stop to the next one.
struct Passage {
    from: Moment,
    /// Whether a note belongs to `from`.
    is_told: bool,
    /// How long the picture stands still first.
    stop_seconds: f64,
    way_seconds: f64,
}

/// The frames with their seconds: `still`, and then the run from its start.
pub(crate) fn frames(playing: &Playing, still: &Frame) -> Vec<(Frame, f64)> {
    let player = playing.sides[0].player;
    if playing.written().is_some() {
        return of_diagram(playing, still);
    }
    let stops = figure_notes::stops(playing.narration);
    let mut passages = passages(playing, &stops);
    add_untold(&mut passages, playing, &stops);
    // Rounding up and standing still each cost a passage one more frame at most.
    let spare = (FRAMES_MAX - 1 - 2 * passages.len()) as f64;
    let moving: f64 = passages.iter().map(|passage| passage.way_seconds).sum();
    let per_frame = (moving / spare).max(FRAME_SECONDS);
    let mut frames = vec![(still.clone(), IMAGE_SECONDS)];
    for (index, &Passage { from, is_told, stop_seconds, way_seconds }) in
        passages.iter().enumerate()
    {
        let stands_still = stop_seconds > 0.0;
        let count = (way_seconds / per_frame).ceil() as u32 + u32::from(stands_still);
        let to = match passages.get(index + 1) {
            Some(next) => next.from,
            None => after_last_stop(playing, from, count),
        };
        let moments = between(player, from, to, count);
        let each = way_seconds / (moments.len() - usize::from(stands_still)).max(1) as f64;
        let first = if is_told { playing.frame(from) } else { playing.frame_on_way(from, &stops) };
        frames.push((first, if stands_still { stop_seconds } else { each }));
        frames.extend(moments[1..].iter().map(|at| (playing.frame_on_way(*at, &stops), each)));
    }

    // What follows the last written note is the outcome of further steps, which it doesn't tell.
    let last = playing.written_note(moment_at(player, playing.end));
    let end = last.map(|note| moment_at(player, note.moment.time));
    for (frame, _) in &mut frames[1..] {
        if end.is_some_and(|end| frame.at.applied > end.applied) {
            frame.note.clear();
        }
    }
    frames
}

/// `still`, and then each step of a diagram for as long as it takes to read. Of too many steps, a
/// frame adds several.
fn of_diagram(playing: &Playing, still: &Frame) -> Vec<(Frame, f64)> {
    let player = playing.sides[0].player;
    let steps = player.event_count();
    let every = (steps as usize).div_ceil(FRAMES_MAX - 3).max(1);
    let mut frames = vec![(still.clone(), IMAGE_SECONDS)];
    for step in (0..steps).step_by(every).chain([steps]) {
        let frame = playing.frame(moment_at(player, Time::from_ms(step.into())));
        let seconds = (frame.note.len() as f64 / BYTES_PER_SECOND).max(FRAME_SECONDS);
        frames.push((frame, seconds.min(WAY_SECONDS_MAX)));
    }
    frames
}

/// The passages of a run from its start. Of too many stops, it takes evenly spaced ones.
fn passages(playing: &Playing, stops: &[Time]) -> Vec<Passage> {
    let (player, narration) = (playing.sides[0].player, playing.narration);
    let moments_at = |time: &Time| figure_notes::moments_at(narration, player, *time);
    let mut moments = Vec::from_iter(stops.iter().flat_map(moments_at));
    moments = spaced(&moments, FRAMES_MAX / 3);
    if stops.first() != Some(&Time::ZERO) {
        moments.insert(0, moment_at(player, Time::ZERO));
    }

    let mut passages: Vec<Passage> = Vec::new();
    for (index, &from) in moments.iter().enumerate() {
        let next = moments.get(index + 1);
        let needed = match stops.first() {
            None => UNTOLD_SECONDS,
            Some(first) if from.time < *first => START_SECONDS,
            Some(_) => reading::seconds(&playing.note(from), player.cluster()),
        };
        let way_here = passages.last().map(|before| before.way_seconds);
        let Reading { seconds, is_at_stop } =
            reading_at(narration, from.time, next.map(|it| it.time), needed, way_here);
        let (stop_seconds, way_seconds) = match next {
            _ if !is_at_stop => (0.0, seconds),
            Some(next) => (seconds, way_seconds(from, *next).min(WAY_SECONDS_MAX)),
            None => (seconds, 0.0),
        };
        passages.push(Passage { from, is_told: true, stop_seconds, way_seconds });
    }
    passages
}

/// Adds the steps that follow the last note, and their outcomes.
fn add_untold(passages: &mut Vec<Passage>, playing: &Playing, stops: &[Time]) {
    // Without any note, the only passage leads to the end.
    let (false, Some(last_note)) = (stops.is_empty(), passages.last().map(|it| it.from)) else {
        return;
    };
    let side = &playing.sides[0];
    let times = times_to_show(side, playing.answer);
    let mut moments = Vec::from_iter(times.into_iter().map(|time| moment_at(side.player, time)));
    moments.retain(|moment| moment.applied > last_note.applied);

    for from in spaced(&moments, UNTOLD_STOPS_MAX) {
        if let Some(before) = passages.last_mut() {
            let way = way_seconds(before.from, from).min(UNTOLD_WAY_SECONDS_MAX);
            before.way_seconds = before.way_seconds.max(way);
        }
        let stop_seconds = UNTOLD_STOP_SECONDS;
        passages.push(Passage { from, is_told: false, stop_seconds, way_seconds: 0.0 });
    }
}

/// At most `count` evenly spaced moments, and the last one.
fn spaced(moments: &[Moment], count: usize) -> Vec<Moment> {
    let every = moments.len().div_ceil(count).max(1);
    let mut spaced = Vec::from_iter(moments.iter().step_by(every).chain(moments.last()).copied());
    spaced.dedup();
    spaced
}

/// How long the events between two moments take. Those of one instant take no time.
fn way_seconds(from: Moment, to: Moment) -> f64 {
    if from.time == to.time {
        return 0.0;
    }
    f64::from(to.applied.saturating_sub(from.applied)) * EVENT_SECONDS
}

/// Where the last `count` frames lead. What follows the last stop is its aftermath, so it goes by
/// event by event.
fn after_last_stop(playing: &Playing, stop: Moment, count: u32) -> Moment {
    let player = playing.sides[0].player;
    let end = moment_at(player, playing.end);
    match player.outline(end.applied.min(stop.applied + count)) {
        Some(event) if !playing.narration.notes.is_empty() => moment_at(player, event.time),
        _ => end,
    }
}

/// `from`, and further moments before `to`, at most `count` in all. They are spread evenly over
/// the events, so that few fall into times in which nothing happens.
fn between(player: &dyn Player, from: Moment, to: Moment, count: u32) -> Vec<Moment> {
    let gaps = u64::from(to.applied.saturating_sub(from.applied)).max(1);
    let time_after = |events: u64| match events {
        0 => from.time,
        _ if events >= gaps => to.time,
        _ => player.outline(from.applied + events as u32 - 1).map_or(to.time, |event| event.time),
    };
    let mut moments = vec![from];
    let count = u64::from(count);
    for step in 1..count {
        let (events, part) = (gaps * step / count, gaps * step % count);
        let (before, after) = (time_after(events), time_after(events + 1));
        let at = moment_at(player, before + after.since(before) * part / count);
        if moments.last().is_some_and(|last| last.time < at.time) && at.time < to.time {
            moments.push(at);
        }
    }
    moments
}
