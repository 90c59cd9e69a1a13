//! Bars on the lanes of the space-time diagram: client operations from invocation to response, and
//! the values that nodes hold. A value has the same colour and texture everywhere.

use splitbrain_base::lang::Lang;
use splitbrain_judge::operation::{Action, Update, Value};
use splitbrain_judge::verdict::{Precedence, Reason};
use splitbrain_presentation::events::lanes::{ClientOperation, Lanes, OperationEnd, value_text};
use splitbrain_sim::time::Time;

use crate::axes::Axes;
use crate::diagram::bars::BAR_HALF;
use crate::label_placer::Label;
use crate::lane_crowd::{bands, is_crowded};
use crate::{Point, Rect};

const WIDTH_MIN: f64 = 3.0;
/// The number of values that have a colour of their own. All others are grey.
pub const COLOURS: usize = 5;

/// The values with a colour, in order of appearance: the first has colour 1.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Palette(Vec<i64>);

#[derive(Clone, Debug, PartialEq)]
pub struct OperationBar {
    /// The position of the operation in the history.
    pub operation: usize,
    pub rect: Rect,
    /// The index of the value's colour, from 1; 0 is grey.
    pub colour: usize,
    pub end: BarEnd,
    pub label: Option<Label>,
    /// The label stands on the bar, not beside it.
    pub is_label_inside: bool,
    /// Whether time runs down.
    pub down: bool,
    /// The operation's response violates the guarantee.
    pub is_culprit: bool,
    /// The operation was invoked after the violating response, and is not checked.
    pub is_unjudged: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BarEnd {
    Answered,
    /// The operation did not take effect, and never will.
    Failed,
    /// The operation has no response, so it may or may not take effect.
    Unknown,
}

/// A numbered step of a violation's proof: a line from a response to a later invocation.
#[derive(Clone, Debug, PartialEq)]
pub struct ProofLine {
    pub points: [Point; 4],
    pub number: usize,
}

impl OperationBar {
    /// The edges of the bar that mark the invocation and the response.
    pub fn end_lines(&self) -> ([Point; 2], [Point; 2]) {
        let Rect { left, top, right, bottom } = self.rect;
        let corner = Point::new;
        if self.down {
            ([corner(left, top), corner(right, top)], [corner(right, bottom), corner(left, bottom)])
        } else {
            ([corner(left, top), corner(left, bottom)], [corner(right, top), corner(right, bottom)])
        }
    }
}

impl ProofLine {
    /// The position of the step's number.
    pub fn number_at(&self) -> Point {
        self.points[1].towards(self.points[2], 0.5)
    }
}

impl Palette {
    pub fn of(lanes: &Lanes) -> Palette {
        let mut seen: Vec<(u32, i64)> = Vec::new();
        let written = lanes.operations.iter().filter_map(|one| match one.access.action {
            Action::Write(value) => Some((one.asked.event, value?)),
            action @ Action::Update(..) => Some((one.answered()?.event, action.result()?)),
            Action::Read(_) => None,
        });
        seen.extend(written);
        let held = lanes.held.iter();
        seen.extend(held.filter_map(|span| Some((span.from.event, span.holding.value?))));
        seen.sort_by_key(|(event, _)| *event);
        let mut values = Vec::new();
        for (_, value) in seen {
            if !values.contains(&value) {
                values.push(value);
            }
        }
        values.truncate(COLOURS);
        Palette(values)
    }

    pub fn colour(&self, value: Value) -> usize {
        let place = self.0.iter().position(|known| Some(*known) == value);
        place.map_or(0, |place| place + 1)
    }
}

/// The operations and held values to draw, with the options for drawing them.
pub struct Shown<'a> {
    pub lanes: &'a Lanes,
    pub lang: Lang,
    /// Invocations and responses after this time are hidden.
    pub until: Option<Time>,
    /// The index of the operation that violates the guarantee, and the reason, if there is one.
    pub broken: Option<(usize, &'a Reason)>,
    /// With more bars than this, bands are drawn even if the bars would be legible.
    pub bars_max: Option<usize>,
}

/// The colours of values. It is empty if colours stand for terms, so that a colour has one meaning.
pub(crate) fn palette(lanes: &Lanes) -> Palette {
    let has_terms = lanes.held.first().is_some_and(|span| span.holding.term.is_some());
    if has_terms { Palette::default() } else { Palette::of(lanes) }
}

/// The unlabelled bars of the operations in view, and the bands that replace bars if they are too
/// dense.
pub(crate) fn operation_bars(
    axes: &Axes,
    shown: &Shown,
    palette: &Palette,
) -> (Vec<OperationBar>, Vec<Rect>) {
    let operations = shown.lanes.operations.iter().enumerate();
    let bars =
        operations.filter_map(|(place, one)| operation_bar(axes, shown, palette, place, one));
    merge_if_crowded(axes, shown, bars.collect())
}

/// Merges the bars into bands if they are too dense, except those in the proof of a violation.
/// Returns the remaining bars and the bands.
fn merge_if_crowded(
    axes: &Axes,
    shown: &Shown,
    bars: Vec<OperationBar>,
) -> (Vec<OperationBar>, Vec<Rect>) {
    let length = |bar: &OperationBar| {
        if axes.down { bar.rect.height() } else { bar.rect.width() }
    };
    let are_few = shown.bars_max.is_none_or(|most| bars.len() <= most);
    if are_few && !is_crowded(bars.len(), bars.iter().map(length).sum()) {
        return (bars, Vec::new());
    }
    let mut of_proof = Vec::new();
    if let Some((culprit, reason)) = shown.broken {
        of_proof.push(culprit);
        if let Reason::BothBefore(steps) = reason {
            of_proof.extend(
                steps.iter().flat_map(|step| step.answered.into_iter().chain([step.asked])),
            );
        }
    }
    let (bars, others): (Vec<OperationBar>, Vec<OperationBar>) =
        bars.into_iter().partition(|bar| of_proof.contains(&bar.operation));
    (bars, bands(others.into_iter().map(|bar| bar.rect), axes.down))
}

fn operation_bar(
    axes: &Axes,
    shown: &Shown,
    palette: &Palette,
    place: usize,
    operation: &ClientOperation,
) -> Option<OperationBar> {
    if shown.until.is_some_and(|until| operation.asked.time > until) {
        return None;
    }

    let (answered, has_failed) = match operation.end {
        OperationEnd::Answered(at) => (Some(at.time), false),
        OperationEnd::Failed(at) => (Some(at.time), true),
        OperationEnd::Open | OperationEnd::Abandoned(_) => (None, false),
    };
    let answered = answered.filter(|at| shown.until.is_none_or(|until| *at <= until));

    let from = axes.along(operation.asked.time);
    let to = answered.map_or(axes.end, |at| axes.along(at).max(from + WIDTH_MIN));
    if to < axes.start || from > axes.end {
        return None;
    }
    let (from, to) = (from.max(axes.start), to.min(axes.end));

    let rect = axes.on_lane(operation.client, (from, to), BAR_HALF);
    let (_, value) = text_of(shown.lanes, operation, answered.is_some());
    let broken_at = shown.broken.and_then(|(at, _)| shown.lanes.operations[at].answered());
    let is_culprit = shown.broken.is_some_and(|(at, _)| at == place);

    Some(OperationBar {
        operation: place,
        rect,
        colour: palette.colour(value),
        end: match answered {
            Some(_) if has_failed => BarEnd::Failed,
            Some(_) => BarEnd::Answered,
            None => BarEnd::Unknown,
        },
        label: None,
        is_label_inside: true,
        down: axes.down,
        is_culprit,
        is_unjudged: broken_at.is_some_and(|broken| operation.asked.time > broken.time),
    })
}

/// The compact label of an operation, such as `x←1` for a write or `x→1` for a read, and the value
/// that gives its bar its colour.
pub fn text_of(lanes: &Lanes, operation: &ClientOperation, is_answered: bool) -> (String, Value) {
    let has_failed = matches!(operation.end, OperationEnd::Failed(_));
    let (text, value) = match operation.access.action {
        Action::Read(_) if is_answered && has_failed => (String::from("→?"), None),
        Action::Write(value) => (format!("←{}", value_text(value)), value),
        Action::Read(found) if is_answered => (format!("→{}", value_text(found)), found),
        Action::Read(_) => (String::from("→"), None),
        Action::Update(update, _) if !is_answered => (update_text(update), None),
        action @ Action::Update(update, _) => {
            let value = action.result();
            (format!("{}→{}", update_text(update), value_text(value)), value)
        }
    };
    (format!("{}{text}", lanes.key_name(operation.access.key)), value)
}

/// An update without its key and its result, such as `+1`.
pub(crate) fn update_text(update: Update) -> String {
    match update {
        Update::Add(addend) => format!("+{addend}"),
        Update::Swap { from, to } => format!(" {from}⇄{to}"),
    }
}

/// The proof of a violation as lines: the two real-time precedences that contradict each other.
pub(crate) fn proof(axes: &Axes, shown: &Shown) -> Vec<ProofLine> {
    let Some((_, Reason::BothBefore(steps))) = shown.broken else { return Vec::new() };
    let lines = steps.iter().zip(1..);
    lines.filter_map(|(step, number)| proof_line(axes, shown.lanes, step, number)).collect()
}

fn proof_line(axes: &Axes, lanes: &Lanes, step: &Precedence, number: usize) -> Option<ProofLine> {
    let (earlier, later) = (&lanes.operations[step.answered?], &lanes.operations[step.asked]);
    let from = axes.along(earlier.answered()?.time);
    let to = axes.along(later.asked.time);
    if from < axes.start || to > axes.end {
        return None;
    }
    let (start, end) = (axes.across(earlier.client.index()), axes.across(later.client.index()));
    // The line leaves on the side that faces the other lane, and turns halfway to the invocation.
    let side = if end < start { -BAR_HALF } else { BAR_HALF };
    let turn = from + (to - from) * 0.5;
    let points = [
        axes.place(from, start + side),
        axes.place(turn, start + side),
        axes.place(turn, end - side * 0.2),
        axes.place(to, end - side * 0.2),
    ];
    Some(ProofLine { points, number })
}
