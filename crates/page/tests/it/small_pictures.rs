//! The small pictures of the gallery: a run's space-time diagram without its idle time, or its hash
//! ring, as the few numbers that `crates/page/src/gallery/small_picture.rs` draws.

use splitbrain_base::lang::Lang;
use splitbrain_draw::svg::{hue_class, kind_of};
use splitbrain_layout::axes::{Axes, View};
use splitbrain_layout::diagram::{ArrowEnd, Highlight, draw};
use splitbrain_layout::ring::{RingMap, arcs, dress};
use splitbrain_layout::ring_slices::sliced;
use splitbrain_layout::{Rect, Size};
use splitbrain_presentation::narration::schedule::TimeScale;
use splitbrain_presentation::player::{BandKind, MessageEnd, Moment, Player, Unit, Window};
use splitbrain_presentation::ring_data::RingPicture;
use splitbrain_sim::time::Time;

const WIDTH: f64 = 172.0;
const HEIGHT: f64 = 86.0;
const EDGE: f64 = 10.0;
/// The picture ends after so many messages: it hints at a run and is not read.
const MESSAGES_MAX: usize = 30;
/// More than any run of the gallery has.
const MARKS_MAX: usize = 100_000;
/// The parts of a whole circle.
const TURN: f64 = 1_000.0;

/// Groups of shapes, separated by `;`. Each begins with its class.
pub fn small_picture(player: &dyn Player) -> String {
    let end = player.progress().simulated;
    let moment = Moment { applied: player.event_count(), time: end };
    match player.ring(None, moment) {
        Some(ring) => ring_picture(&sliced(&ring)),
        None => diagram(player, end),
    }
}

/// For each owner the lengths of its arcs and of the gaps between them, from the top clockwise.
fn ring_picture(picture: &RingPicture) -> String {
    let map = RingMap::new(Size::new(HEIGHT * 2.0, HEIGHT * 2.0));
    let mut owners: Vec<(&str, Vec<i64>)> = Vec::new();
    let mut arcs: Vec<(i64, i64, &str)> = arcs(&map, picture)
        .iter()
        .flat_map(|arc| {
            let hue = hue_class(dress(arc.owner).hue);
            let [from, to] = [arc.from, arc.to].map(|turn| (turn * TURN).round() as i64);
            // An arc over the top is two.
            let top = TURN as i64;
            [(from, to.min(top), hue), (0, (to - top).max(0), hue)]
        })
        .filter(|(from, to, _)| from < to)
        .collect();
    arcs.sort_unstable();
    for (from, to, hue) in arcs {
        let index = owners.iter().position(|(known, _)| *known == hue).unwrap_or_else(|| {
            owners.push((hue, Vec::new()));
            owners.len() - 1
        });
        let dashes = &mut owners[index].1;
        let drawn: i64 = dashes.iter().sum();
        match dashes[..] {
            // An arc comes first, then a gap.
            [] if from > 0 => dashes.extend([0, from, to - from]),
            [] => dashes.push(to),
            _ => dashes.extend([from - drawn, to - from]),
        }
    }
    let groups = owners.into_iter().map(|(hue, mut dashes)| {
        dashes.push(TURN as i64);
        group(&format!("arc {hue}"), &dashes)
    });
    groups.collect::<Vec<_>>().join(";")
}

fn diagram(player: &dyn Player, end: Time) -> String {
    let mut window = player.window(Time::ZERO, end, MARKS_MAX);
    window.marks.clear();
    let cluster = player.cluster();
    let span = without_idle_time(&mut window);
    let lanes = cluster.nodes.len();
    let gap = (HEIGHT - 2.0 * EDGE) / (lanes.max(2) - 1) as f64;
    let axes = Axes {
        size: Size::new(WIDTH, HEIGHT),
        down: false,
        view: View { from: 0.0, span },
        start: EDGE,
        end: WIDTH - EDGE,
        lanes: (0..lanes).map(|lane| EDGE + gap * lane as f64).collect(),
        unit: Unit::Ms,
        scale: TimeScale::default(),
    };
    let diagram = draw(&axes, &window, cluster, &Highlight::default(), Lang::En);
    let mut groups: Vec<(String, Vec<i64>)> = Vec::new();
    let mut add = |class: &str, numbers: [f64; 4]| {
        let numbers = numbers.map(|number| number.round() as i64);
        match groups.iter_mut().find(|(known, _)| known == class) {
            Some((_, all)) => all.extend(numbers),
            None => groups.push((class.to_string(), numbers.to_vec())),
        }
    };
    for band in diagram.bands.iter().filter(|band| band.kind == BandKind::Crashed) {
        let Rect { left, top, right, bottom } = band.rect;
        add("down", [left, top, right, bottom]);
    }
    for line in &diagram.lanes {
        add("lane", [line.from, axes.across(line.lane), line.to, axes.across(line.lane)]);
    }
    for arrow in diagram.arrows.iter().filter(|arrow| arrow.bow == 0.0) {
        let (hue, _) = kind_of(cluster, arrow.kind, arrow.term);
        let lost = if arrow.end == ArrowEnd::Lost { "lost " } else { "" };
        let ends = [arrow.from.x, arrow.from.y, arrow.to.x, arrow.to.y];
        add(&format!("{lost}{}", hue_class(hue)), ends);
    }
    let groups = groups.iter().map(|(class, numbers)| group(class, numbers));
    groups.collect::<Vec<_>>().join(";")
}

fn group(class: &str, numbers: &[i64]) -> String {
    let numbers: Vec<String> = numbers.iter().map(ToString::to_string).collect();
    format!("{class}:{}", numbers.join(" "))
}

/// Moves all times together where no message is under way; returns the length that is left, in µs.
fn without_idle_time(window: &mut Window) -> f64 {
    window.messages.sort_by_key(|message| message.sent_at);
    window.messages.truncate(MESSAGES_MAX);
    let over = |end: MessageEnd| match end {
        MessageEnd::InFlight { due } => due,
        MessageEnd::Delivered { arrived, .. } => arrived,
        MessageEnd::Lost { at, .. } => at,
    };
    let flights =
        window.messages.iter().map(|message| (message.sent_at.us(), over(message.end).us()));
    let flights: Vec<(u64, u64)> = flights.collect();
    let mut lengths: Vec<u64> = flights.iter().map(|(from, to)| to - from).collect();
    lengths.sort_unstable();
    let pause = lengths.get(lengths.len() / 2).copied().unwrap_or(1_000) / 2;
    // Each busy stretch of the run, and where it begins in the picture.
    let mut busy: Vec<(u64, u64, u64)> = Vec::new();
    for (from, to) in flights {
        match busy.last_mut() {
            Some((_, end, _)) if from <= *end + pause => *end = to.max(*end),
            Some((start, end, at)) => {
                let next = *at + (*end - *start) + pause;
                busy.push((from, to, next));
            }
            None => busy.push((from, to, 0)),
        }
    }
    let moved = |time: Time| {
        let stretch = busy.iter().rev().find(|(from, _, _)| *from <= time.us());
        Time(stretch.map_or(0, |(from, to, at)| at + (time.us() - from).min(to - from + pause)))
    };
    for message in &mut window.messages {
        message.sent_at = moved(message.sent_at);
        match &mut message.end {
            MessageEnd::InFlight { due: at } | MessageEnd::Lost { at, .. } => *at = moved(*at),
            MessageEnd::Delivered { at, arrived, .. } => {
                (*arrived, *at) = (moved(*arrived), moved(*arrived));
            }
        }
    }
    for band in &mut window.bands {
        (band.from, band.to) = (moved(band.from), band.to.map(moved));
    }
    busy.last().map_or(1.0, |(from, to, at)| (at + to - from) as f64)
}
