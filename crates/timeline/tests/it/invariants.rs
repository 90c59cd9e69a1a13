//! The invariants that make the picture true, over the gallery and over random faults.

use splitbrain_base::lang::Lang;
use splitbrain_layout::{Point, Rect};
use splitbrain_presentation::player::{EventCategory, MessageEnd, Moment, Player};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario_testkit::runs::{finished, link_of, open};
use splitbrain_sim::protocol::NodeId;
use splitbrain_timeline::Timeline;
use splitbrain_timeline::axis::lanes_fit;
use splitbrain_timeline::ground::{Window, ground};
use splitbrain_timeline::layout::Layout;
use splitbrain_timeline::rows::{Arrow, Fate, RowKind, Rows};
use splitbrain_timeline::shape::{Fill, Item, Shape, Stroke};
use splitbrain_timeline::step::{Kind, Step, Tone};

use crate::{columns, unread};

/// The number of a run's events that are read. Later ones repeat the same kinds of rows.
const EVENTS_MAX: u32 = 700;

type Outcome = Result<(), String>;

macro_rules! ensure {
    ($condition:expr, $($why:tt)+) => {
        if !$condition {
            return Err(format!($($why)+));
        }
    };
}

fn check(player: &dyn Player, lang: Lang) -> Outcome {
    let mut timeline = unread(player, lang);
    for event in 0..player.event_count().min(EVENTS_MAX) {
        for step in timeline.reader.next_event(player) {
            add_changing_only_open_rows(&mut timeline.rows, step)?;
        }
        if event % 97 == 20 {
            timeline.lay_out(columns(player, 720.0));
            tints_are_those_of_the_stage(&timeline, player, event)?;
        }
    }
    lanes_are_in_order(&timeline.rows, player)?;
    arrows_are_possible(&timeline.rows, player)?;
    landmarks_are_in_order(&timeline.rows)?;
    timeline.lay_out(columns(player, 720.0));
    let grown = std::mem::take(&mut timeline.layout);
    for width in [340.0, 480.0, 720.0] {
        timeline.lay_out(columns(player, width));
        texts_are_clear(&timeline.layout).map_err(|why| format!("at {width} px, {why}"))?;
    }
    ensure!(grown.blocks == timeline.layout.blocks, "a growing run has another layout");
    nothing_precedes_its_row(&timeline)
}

/// Below the row of `event`, the lanes are tinted whose group has no quorum on the stage.
fn tints_are_those_of_the_stage(timeline: &Timeline, player: &dyn Player, event: u32) -> Outcome {
    let seen = Moment { applied: event + 1, time: player.outline(event).expect("an event").time };
    let bottom = 1e5;
    let shapes = ground(timeline, &[], &Window { heights: bottom - 1.0..bottom, seen });
    let picture = player.picture(seen);
    for group in player.groups(&picture, seen) {
        let is_wanted = !picture.cuts.is_empty() && group.has_quorum == Some(false);
        for node in group.nodes.iter().filter(|node| timeline.layout.columns.lanes.contains(node)) {
            let x = timeline.layout.columns.x(*node);
            let is_tinted = shapes.iter().any(|(shape, _)| {
                matches!(shape, Shape::Area(rect, Fill::CutOff) if rect.left < x && x < rect.right)
            });
            ensure!(is_tinted == is_wanted, "at {seen:?}, the tint of {node:?} is {is_tinted}");
        }
    }
    Ok(())
}

fn add_changing_only_open_rows(rows: &mut Rows, step: Step) -> Outcome {
    let last = rows.rows.len().saturating_sub(1);
    let flying = rows.arrows.iter().filter(|arrow| arrow.fate == Fate::InFlight);
    let mut open: Vec<usize> = flying.filter_map(|arrow| arrow.row).collect();
    let (known, at, node) = (rows.changes.len(), step.at, step.node);
    let completes_write = step.kind == Kind::Continue;
    if completes_write {
        let acts = |row: &usize| {
            rows.rows[*row].steps.iter().any(|it| it.node == node)
                || rows.rows[*row].kind != RowKind::Repeats
                    && rows.arrows_of(*row).iter().any(|it| {
                        Some(it.sender()) == node && (it.row == Some(*row) || it.is_moved)
                    })
        };
        open.extend((0..rows.rows.len()).rfind(acts));
    }
    rows.add(step);
    for (_, row) in &rows.changes[known..] {
        let is_counted = completes_write && rows.rows[*row].kind == RowKind::Repeats;
        ensure!(*row >= last || open.contains(row) || is_counted, "{at:?} changes the row {row}");
    }
    ensure!(rows.changes[known.saturating_sub(1)..].is_sorted_by_key(|it| it.0), "{at:?} is late");
    Ok(())
}

/// The arrows that are drawn where they happen, each with the rows of its dot and its end.
fn placed_arrows(rows: &Rows) -> impl Iterator<Item = (&Arrow, Option<usize>, usize)> {
    rows.arrows.iter().filter_map(|arrow| {
        let end = arrow.lands.or(arrow.row)?;
        let start = if arrow.is_moved { arrow.lands } else { arrow.row };
        (rows.rows[end].kind != RowKind::Repeats).then_some((arrow, start, end))
    })
}

fn steps(rows: &Rows) -> Vec<(&Step, usize)> {
    let rows = rows.rows.iter().enumerate();
    let mut steps: Vec<_> =
        rows.flat_map(|(index, row)| row.steps.iter().map(move |step| (step, index))).collect();
    steps.sort_by_key(|(step, row)| (step.at, *row));
    steps
}

fn lanes_are_in_order(rows: &Rows, player: &dyn Player) -> Outcome {
    let mut lanes: Vec<Vec<(Moment, usize)>> = vec![Vec::new(); player.cluster().nodes.len()];
    for (step, row) in steps(rows) {
        if let Some(node) = step.node {
            lanes[node.index()].push((step.at, row));
        }
    }
    for (arrow, start, _) in placed_arrows(rows).filter(|it| !it.0.message.is_copy) {
        lanes[arrow.sender().index()].extend(start.map(|row| (arrow.message.sent, row)));
    }
    for lane in &mut lanes {
        lane.sort();
        let wrong = lane.windows(2).find(|pair| pair[0].1 > pair[1].1);
        ensure!(wrong.is_none(), "a lane is out of order: {wrong:?}");
    }
    Ok(())
}

fn arrows_are_possible(rows: &Rows, player: &dyn Player) -> Outcome {
    let mut faults = steps(rows);
    faults.retain(|(step, _)| matches!(step.kind, Kind::Fault(_) | Kind::Network(_)));
    let above = |end: usize| faults.iter().rev().filter(move |it| it.1 < end).map(|it| it.0);
    let is_stopped = |node: NodeId, row: usize| {
        let own = above(row).filter(|step| step.node == Some(node));
        let mut kinds =
            own.filter_map(|step| player.outline(step.at.applied - 1)).map(|it| it.kind);
        let last = kinds.find(|kind| *kind != EventCategory::Tamper);
        matches!(last, Some(EventCategory::Crash | EventCategory::Pause))
    };
    for (arrow, start, end) in placed_arrows(rows) {
        ensure!(start <= Some(end), "{arrow:?} goes up");
        let truth = player.message(arrow.message.id).expect("its message");
        ensure!(truth.name == arrow.message.name, "{arrow:?} is {truth:?}");
        match (arrow.fate, truth.end) {
            (Fate::InFlight, _) | (Fate::Lost, MessageEnd::Lost { .. }) => {}
            (Fate::Arrived | Fate::Surplus, MessageEnd::Delivered { .. }) => {
                ensure!(!is_stopped(arrow.receiver(), end), "{arrow:?} reaches a stopped node");
                let network = above(end).find(|step| step.node.is_none()).map(|step| &step.kind);
                let is_cut = matches!(network, Some(Kind::Network(cuts)) if cuts.contains(&arrow.message.link()));
                ensure!(!is_cut, "{arrow:?} crosses a cut");
            }
            _ => return Err(format!("{arrow:?} is {truth:?}")),
        }
    }
    Ok(())
}

fn landmarks_are_in_order(rows: &Rows) -> Outcome {
    let steps = steps(rows);
    let landmarks = steps.iter().filter(|it| it.0.is_landmark).map(|(step, row)| (step.at, *row));
    let mut landmarks: Vec<_> = landmarks.collect();
    for (index, row) in rows.rows.iter().enumerate() {
        for (at, finding) in row.findings.iter().filter(|it| it.1.tone != Tone::Note) {
            let is_below = steps.iter().all(|(step, row)| step.at >= *at || *row <= index);
            ensure!(is_below, "{finding:?} stands above an earlier step");
            landmarks.push((*at, index));
        }
    }
    landmarks.sort();
    let wrong = landmarks.windows(2).find(|pair| pair[0].1 > pair[1].1);
    ensure!(wrong.is_none(), "landmarks are out of order: {wrong:?}");
    Ok(())
}

/// The boxes that a text must stay out of.
fn boxes(shape: &Shape) -> Vec<Rect> {
    let between = |ends: &[Point]| {
        let (width, height) = ((ends[0].x - ends[1].x).abs(), (ends[0].y - ends[1].y).abs());
        Rect::around(ends[0].towards(ends[1], 0.5), width, height)
    };
    match shape {
        Shape::Text(rect, ..) | Shape::Area(rect, Fill::ForcedWrite) => vec![*rect],
        Shape::Line(_, Stroke::Leader) | Shape::Area(..) => Vec::new(),
        Shape::Line(points, _) => points.windows(2).map(between).collect(),
        Shape::Head { tip: at, .. } | Shape::Dot { at, .. } | Shape::Cross(at) => {
            vec![Rect::around(*at, 7.0, 7.0)]
        }
        Shape::Sign(at, _) | Shape::Badge(at, _) => vec![Rect::around(*at, 15.0, 15.0)],
    }
}

fn texts_are_clear(layout: &Layout) -> Outcome {
    let meet = |a: &Item, b: &Item| a.life.from < b.life.until && b.life.from < a.life.until;
    for text in layout.blocks.iter().flat_map(|block| &block.items) {
        let Shape::Text(rect, words, _) = &text.shape else { continue };
        ensure!(
            (0.0..=layout.columns.width - rect.width()).contains(&rect.left),
            "“{words}” sticks out"
        );
        let inner = Rect::around(rect.centre(), rect.width() - 0.2, rect.height() - 0.2);
        let near = &layout.blocks[layout.between(&(rect.top - 2.0..rect.bottom + 2.0))];
        for other in near.iter().flat_map(|block| &block.items) {
            let touches = !std::ptr::eq(text, other)
                && meet(text, other)
                && boxes(&other.shape).iter().any(|it| it.overlaps(&inner));
            ensure!(!touches, "{:?} touches {:?}", text.shape, other.shape);
        }
    }
    Ok(())
}

/// Checks that a row shows nothing before its first step or message.
fn nothing_precedes_its_row(Timeline { rows, layout, .. }: &Timeline) -> Outcome {
    for (index, block) in layout.blocks.iter().enumerate() {
        let first = rows.arrows_of(index).iter().map(|it| it.message.sent).fold(block.at, Ord::min);
        ensure!(block.begins >= first, "the row {index} shows too early");
    }
    Ok(())
}

/// Checks the scenarios, every other one in Chinese. Returns how many have rows.
fn assert_true_pictures(scenarios: impl Iterator<Item = Scenario>) -> usize {
    let (mut count, mut failures) = (0, Vec::new());
    for (scenario, lang) in scenarios.zip([Lang::En, Lang::Zh].into_iter().cycle()) {
        let player = finished(&scenario);
        if lanes_fit(&*player) {
            count += 1;
            failures.extend(
                check(&*player, lang)
                    .err()
                    .map(|why| format!("{why}\n  in {}", link_of(&scenario))),
            );
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
    count
}

#[test]
fn the_main_stories_are_drawn_truly() {
    let links = ["paxos.crash", "commit.blocked", "raft.partition", "ring.join"];
    assert_eq!(assert_true_pictures(links.into_iter().map(open)), links.len());
}

mod thorough {
    use splitbrain_catalog::{PROTOCOLS, entries};
    use splitbrain_scenario_testkit::generate::{anything, scenario};
    use splitbrain_testkit::slow::seeds;

    use super::assert_true_pictures;

    #[test]
    fn the_gallery_is_drawn_truly() {
        assert!(assert_true_pictures(entries().map(|entry| (entry.make)())) > 200);
    }

    #[test]
    fn runs_with_random_faults_are_drawn_truly() {
        let random =
            |seed: u64| scenario(seed, &anything(&PROTOCOLS[seed as usize % PROTOCOLS.len()]));
        assert!(assert_true_pictures(seeds(200).map(random)) > 100);
    }
}
