//! The detail view of a history: one key's operations as bars on their clients' lanes. Lanes that
//! take part in the proof of a violation come first and are large. Operations on other keys are
//! grey.

use std::collections::BTreeMap;
use std::ops::Range;

use splitbrain_layout::font::Font;
use splitbrain_layout::label_placer::{Anchor, Label};
use splitbrain_layout::lane_bars::{BarEnd, COLOURS, OperationBar, ProofLine};
use splitbrain_layout::lane_crowd::{is_crowded, joined};
use splitbrain_layout::{Point, Rect};

use crate::history::layout::TimeAxis;
use crate::history::read::{End, Operation};
use crate::history::view::accesses::{Access, accesses};
use crate::history::view::proof::Proof;
use crate::history::view::{ImportedHistory, Key};

/// The height of the header above the lanes, in px.
pub const HEAD: f64 = 30.0;
const LARGE: f64 = 38.0;
const SMALL: f64 = 15.0;
const HALF: f64 = 11.0;
const SMALL_HALF: f64 = 3.0;
/// Operations are set as code.
const FONT: Font = Font::system(12.0);
const WIDTH_MIN: f64 = 3.0;
/// The room on both sides of a text on a bar.
const LABEL_ROOM: f64 = 12.0;
/// The number of large lanes when there is no proof with steps to choose them.
const LARGE_MAX: usize = 8;
/// With more small lanes than this, they are merged into one row.
const SMALL_MAX: usize = 20;
/// The most operations scanned for values to colour.
const COLOURED_MAX: usize = 120;

#[derive(Clone, Debug, PartialEq)]
pub struct LaneRow {
    /// The client's name; empty for the row of merged lanes.
    pub name: String,
    pub middle: f64,
    pub is_large: bool,
    /// The periods in which the client had an operation pending on another key.
    pub elsewhere: Vec<Rect>,
    /// The periods of operations on this key that have no bar of their own.
    pub crowded: Vec<Rect>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct CloseUpPicture {
    pub lanes: Vec<LaneRow>,
    pub bars: Vec<OperationBar>,
    pub proof: Vec<ProofLine>,
    /// The number of lanes merged into the last row, or 0.
    pub lanes_in_one: usize,
    pub height: f64,
}

/// A client's lane with its visible operations: `mine` on the shown key or in the proof, and
/// `others`.
struct Lane {
    number: u32,
    is_of_proof: bool,
    mine: Vec<usize>,
    others: Vec<usize>,
}

/// Lays out the operations of `key` within the axis's span. `proof` explains why one of their
/// responses violates the consistency model. The `picked` operation always gets a bar.
pub fn draw(
    judged: &ImportedHistory,
    key: &Key,
    proof: Option<&Proof>,
    picked: Option<usize>,
    axis: &TimeAxis,
) -> CloseUpPicture {
    let of_proof = proof.map_or(&[][..], |proof| &proof.operations);
    let mut lanes = lanes_in_view(judged, key, of_proof, &axis.span);
    let first = |lane: &Lane| of_proof.iter().position(|at| lane.mine.contains(at));
    lanes.sort_by_key(|lane| (first(lane).unwrap_or(usize::MAX), lane.number));

    let has_steps = proof.is_some_and(|proof| !proof.steps.is_empty());
    let has_proof = has_steps && lanes.iter().any(|lane| lane.is_of_proof);
    let is_picked = |at: &usize| picked == Some(*at);
    let is_large = |at: usize, lane: &Lane| {
        lane.mine.iter().any(is_picked) || if has_proof { lane.is_of_proof } else { at < LARGE_MAX }
    };
    let is_crowded = has_crowd(judged, &lanes, axis);

    let mut picture = CloseUpPicture::default();
    let mut top = HEAD;
    let small = lanes.iter().enumerate().filter(|(at, lane)| !is_large(*at, lane)).count();
    let palette = palette(judged, of_proof, &lanes);
    let mut in_one = Lane { number: 0, is_of_proof: false, mine: vec![], others: vec![] };
    for (at, lane) in lanes.into_iter().enumerate() {
        let is_large = is_large(at, &lane);
        if !is_large && small > SMALL_MAX {
            in_one.others.extend(lane.mine.into_iter().chain(lane.others));
            continue;
        }
        let height = if is_large { LARGE } else { SMALL };
        let middle = top + height / 2.0;
        top += height;
        let has_bar =
            |at: &usize| is_large && (!is_crowded || of_proof.contains(at) || is_picked(at));
        let (bars, rest): (Vec<usize>, Vec<usize>) = lane.mine.iter().partition(|at| has_bar(at));
        let half = if is_large { HALF } else { SMALL_HALF };
        for at in &bars {
            picture.bars.extend(parts(judged, proof, axis, *at, (middle, half), &palette));
        }
        let client = lane.mine.first().or(lane.others.first());
        picture.lanes.push(LaneRow {
            name: client.map_or_default(|at| judged.history.operations[*at].process.clone()),
            middle,
            is_large,
            elsewhere: merged(judged, &lane.others, axis, middle, SMALL_HALF + 1.0),
            crowded: merged(judged, &rest, axis, middle, if is_large { 7.0 } else { half }),
        });
    }

    if small > SMALL_MAX {
        let middle = top + SMALL;
        top += 2.0 * SMALL;
        in_one.others.sort_unstable();
        picture.lanes_in_one = small;
        picture.lanes.push(LaneRow {
            name: String::new(),
            middle,
            is_large: false,
            elsewhere: merged(judged, &in_one.others, axis, middle, 5.0),
            crowded: Vec::new(),
        });
    }

    clear_labels(&mut picture.bars);
    picture.proof = proof.map_or_default(|proof| arrows(proof, &picture.bars));
    picture.height = top + 8.0;
    picture
}

/// Removes each label that stands beside its bar and would overlap the next bar.
fn clear_labels(bars: &mut [OperationBar]) {
    for index in 1..bars.len() {
        let next = bars[index].rect;
        let bar = &mut bars[index - 1];
        let is_beside = !bar.is_label_inside;
        bar.label.take_if(|label| is_beside && label.rect.overlaps(&next));
    }
}

fn lanes_in_view(
    judged: &ImportedHistory,
    key: &Key,
    of_proof: &[usize],
    span: &Range<u64>,
) -> Vec<Lane> {
    let mut lanes: BTreeMap<u32, Lane> = BTreeMap::new();
    let spans = judged.spans().iter().enumerate();
    for (at, one) in spans.filter(|(_, one)| one.start <= span.end && one.end >= span.start) {
        let is_mine = key.operations.binary_search(&at).is_ok() || of_proof.contains(&at);
        // An operation without a response is shown only with its own key.
        if !is_mine && one.end == u64::MAX {
            continue;
        }
        let number = judged.history.operations[at].lane;
        let lane = lanes.entry(number).or_insert_with(|| Lane {
            number,
            is_of_proof: false,
            mine: Vec::new(),
            others: Vec::new(),
        });
        lane.is_of_proof |= of_proof.contains(&at);
        if is_mine { lane.mine.push(at) } else { lane.others.push(at) }
    }
    lanes.into_values().collect()
}

/// Whether the key's operations are too many or too short to draw as separate bars.
fn has_crowd(judged: &ImportedHistory, lanes: &[Lane], axis: &TimeAxis) -> bool {
    let mine = lanes.iter().flat_map(|lane| &lane.mine);
    let widths = mine.clone().map(|at| span_of(judged, *at, axis)).map(|(from, to)| to - from);
    is_crowded(mine.count(), widths.sum())
}

/// The left and right edge of an operation's bar, in px.
fn span_of(judged: &ImportedHistory, at: usize, axis: &TimeAxis) -> (f64, f64) {
    let span = &judged.spans()[at];
    let from = axis.x(span.start);
    // An operation without a response extends to the end of the axis.
    (from, axis.x(span.end).max(from + WIDTH_MIN))
}

/// Draws operations as thin bars, merging those that touch.
fn merged(
    judged: &ImportedHistory,
    operations: &[usize],
    axis: &TimeAxis,
    middle: f64,
    half: f64,
) -> Vec<Rect> {
    let spans = operations.iter().map(|at| span_of(judged, *at, axis));
    joined(spans.map(|(from, to)| Rect::new(from, middle - half, to - from, 2.0 * half)), false)
}

/// The values that get a colour: those in the proof or, without one, the earliest in view.
fn palette(judged: &ImportedHistory, of_proof: &[usize], lanes: &[Lane]) -> Vec<String> {
    let mut in_view = of_proof.to_vec();
    if of_proof.is_empty() {
        let mine = lanes.iter().flat_map(|lane| lane.mine.iter().copied());
        in_view.extend(mine.take(COLOURED_MAX));
    }
    in_view.sort_unstable();
    let mut values = Vec::new();
    for at in in_view {
        for Access { value, .. } in accesses(&judged.history.operations[at]) {
            if !values.contains(&value) {
                values.push(value);
            }
        }
        if values.len() >= COLOURS {
            break;
        }
    }
    values.truncate(COLOURS);
    values
}

/// The bars of one operation. A transaction gets one for each read and write if their labels fit,
/// and otherwise a single bar.
fn parts(
    judged: &ImportedHistory,
    proof: Option<&Proof>,
    axis: &TimeAxis,
    at: usize,
    (middle, half): (f64, f64),
    palette: &[String],
) -> Vec<OperationBar> {
    let (from, to) = span_of(judged, at, axis);
    let accesses = accesses(&judged.history.operations[at]);
    let room = |access: &Access| FONT.width(&access.text) + LABEL_ROOM;
    let needed: f64 = accesses.iter().map(room).sum();
    let bar = |rect: Rect, text: &str, value: &str| {
        let colour = palette.iter().position(|known| known == value).map_or(0, |place| place + 1);
        bar(judged, proof, axis, at, rect, text, colour)
    };

    if accesses.len() == 1 || needed > to - from {
        let texts: Vec<&str> = accesses.iter().map(|access| access.text.as_str()).collect();
        let value = if accesses.len() == 1 { accesses[0].value.as_str() } else { "" };
        let rect = Rect::new(from, middle - half, to - from, 2.0 * half);
        return vec![bar(rect, &texts.join(" "), value)];
    }

    let mut left = from;
    let last = accesses.len() - 1;
    let parts = accesses.iter().enumerate().map(|(place, access)| {
        let width = room(access) / needed * (to - from);
        let rect = Rect::new(left, middle - half, width, 2.0 * half);
        left += width;
        let part = bar(rect, &access.text, &access.value);
        // The cross marks the response, so only the last part has it.
        OperationBar { is_culprit: part.is_culprit && place == last, ..part }
    });
    parts.collect()
}

fn bar(
    judged: &ImportedHistory,
    proof: Option<&Proof>,
    axis: &TimeAxis,
    at: usize,
    rect: Rect,
    text: &str,
    colour: usize,
) -> OperationBar {
    let operation: &Operation = &judged.history.operations[at];
    let middle = rect.centre().y;

    let width = FONT.width(text);
    let is_label_inside = width + LABEL_ROOM <= rect.width() + 0.1;
    let x = if is_label_inside { rect.left + 8.0 } else { rect.right + 5.0 };
    let fits = is_label_inside || x + width <= axis.right;
    let label = Label::in_font(text, Point::new(x, middle + 4.0), Anchor::Start, FONT);

    let until = proof.and_then(|proof| judged.answered(proof));
    OperationBar {
        operation: at,
        rect,
        colour,
        end: match operation.end {
            End::Ok(_) => BarEnd::Answered,
            End::Failed(_) => BarEnd::Failed,
            End::Unknown => BarEnd::Unknown,
        },
        label: fits.then_some(label),
        is_label_inside,
        down: false,
        is_culprit: proof.is_some_and(|proof| proof.operation == at),
        is_unjudged: until.is_some_and(|until| operation.asked.event > until.event),
    }
}

/// An arrow for each step of the proof whose operations are in view.
fn arrows(proof: &Proof, bars: &[OperationBar]) -> Vec<ProofLine> {
    let rect = |at: usize| {
        let mut parts = bars.iter().filter(|bar| bar.operation == at).map(|bar| bar.rect);
        let first = parts.next()?;
        Some(parts.fold(first, |whole, part| Rect { right: part.right, ..whole }))
    };
    let lines = proof.steps.iter().zip(1..).filter_map(|(step, number)| {
        let (from, to) = (rect(step.answered)?, rect(step.asked)?);
        let turn = from.right + (to.left - from.right).max(0.0) * 0.7;
        let (start, end) = (from.centre().y, to.centre().y);
        // The line leaves on the side that faces the target lane. Within one lane, it runs along
        // the edge of the bars.
        let side = if end < start { -HALF } else { HALF };
        let end = if end == start { start + side } else { end };
        let points = [
            Point::new(from.right, start + side),
            Point::new(turn, start + side),
            Point::new(turn, end),
            Point::new(to.left, end),
        ];
        Some(ProofLine { points, number })
    });
    lines.collect()
}
