//! The places of a short run's labels. None is left out because an arrow is in its way: each takes
//! its best place, and says how good that is, so that the axis can make room.

use splitbrain_presentation::internal::steps::{Meaning, ShortRun, StepLabel, Subject};
use splitbrain_sim::sort::sort_by_number;
use splitbrain_sim::time::Time;

use crate::axes::Axes;
use crate::diagram::bars::BarKind;
use crate::diagram::obstacles::{clipped, grown};
use crate::diagram::scene::{MARKER, Marker, Scene};
use crate::diagram::step_axis::add_ticks;
use crate::diagram::texts::TextStyle;
use crate::diagram::{Arrow, ArrowEnd, DotShape};
use crate::label_placer::{Anchor, Label};
use crate::lane_overlay::Overlay;
use crate::wrapping::wrapped;
use crate::{Point, Rect, shorten, text_width};

const LINE: f64 = 14.0;
/// The most rows into which a line is broken. The rest of it is cut off.
const ROWS_MAX: usize = 5;
/// The width of a label that fits beside an outer lane on a phone.
const IN_MARGIN: f64 = 68.0;
/// The least horizontal gap between two labels, in px. Closer ones read as a single label.
const BETWEEN_LABELS: f64 = 10.0;
/// The costs of a place, besides 1 for each px between the label and its subject.
const CROSSES_LANE: f64 = 14.0;
const CROSSES_ARROW: f64 = 30.0;
const COVERS_BAR: f64 = 80.0;
const COVERS_FILLED_BAR: f64 = 160.0;
const COVERS_TEXT: f64 = 1_000.0;
const AT_OTHER_STEP: f64 = 22.0;
const BEYOND_OTHER_STEP: f64 = 80.0;
const PER_BREAK: f64 = 6.0;
/// A label that is further from its subject is joined to it by a line.
const NEAR: f64 = 16.0;
/// The distances from its subject at which a label is tried.
const GAPS: [f64; 5] = [5.0, 11.0, 22.0, 40.0, 64.0];
/// How far a label that is crowded out may move, and the cost of that.
const FURTHER_LINES: i32 = 9;
const PER_PX_FURTHER: f64 = 4.0;

/// A label in its place.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct StepText {
    pub rows: Vec<(Label, Meaning)>,
    pub rect: Rect,
    /// The point that it describes.
    pub at: Point,
    /// The index of the arrow that it describes.
    pub arrow: Option<usize>,
    /// The position of the playhead at which it appears.
    pub since: f64,
    /// How bad its place is.
    pub cost: f64,
}

impl StepText {
    /// Whether more room would make it easier to read.
    pub fn is_cramped(&self) -> bool {
        self.cost >= CROSSES_ARROW + NEAR / 2.0
    }

    /// Whether every place beside its subject is taken by another text.
    pub fn is_crowded_out(&self) -> bool {
        self.cost >= COVERS_TEXT
    }

    /// The end of the line from its subject, if it needs one.
    pub fn leader(&self) -> Option<Point> {
        Some(nearest(&self.rect, self.at)).filter(|end| end.distance(self.at) > NEAR)
    }
}

fn nearest(rect: &Rect, to: Point) -> Point {
    Point::new(to.x.max(rect.left).min(rect.right), to.y.max(rect.top).min(rect.bottom))
}

/// Adds ticks and markers to the scene, and returns the labels in view in order of appearance.
pub fn label_steps(
    scene: &mut Scene,
    overlay: &Overlay,
    axes: &Axes,
    run: &ShortRun,
) -> Vec<StepText> {
    add_ticks(scene, axes, &run.times);
    let mut labels = joined(run.labels.iter().cloned().chain(bar_labels(scene, axes, run)));
    labels.retain(|label| !anchors(scene, axes, label).is_empty());
    for label in &mut labels {
        let Subject::Node(node) = label.subject else { continue };
        // Between close lanes, a fault would seem to be the neighbour's.
        if let Some((_, name)) = scene.names.iter().find(|(of, _)| *of == node && axes.down) {
            for (text, _) in label.lines.iter_mut().filter(|line| line.1 == Meaning::Fault) {
                *text = format!("{}: {text}", name.text);
            }
        }
        let at = axes.point(label.time, node.index());
        if is_violation(label) {
            scene.markers.push((at, Marker::Violation));
        }
        let is_free = !scene.texts.iter().any(|text| grown(&text.label.rect, 2.0, 2.0).holds(at));
        let dots = scene.shapes.dots.iter_mut().filter(|dot| dot.at == at && is_free);
        dots.filter(|dot| dot.shape == DotShape::None).for_each(|dot| dot.shape = DotShape::Full);
    }
    // Those with the fewest places choose first.
    sort_by_number(&mut labels, |label| match &label.subject {
        Subject::Node(_) => u128::from(is_small(label)),
        Subject::Messages(ids) => 1 + ids.len() as u128,
        Subject::Run => u128::MAX,
    });
    let mut space = Space::new(scene, overlay, axes, &labels);
    let placed = labels.iter().filter_map(|it| space.place(it, &anchors(scene, axes, it)));
    let mut texts: Vec<StepText> = placed.collect();
    sort_by_number(&mut texts, |text| (text.since * 100.0) as u128);
    texts
}

fn is_small(label: &StepLabel) -> bool {
    matches!(&label.lines[..], [(text, it)] if text_width(text, font_px(*it)) < 2.0 * IN_MARGIN)
}

fn is_violation(label: &StepLabel) -> bool {
    label.lines.iter().any(|(_, meaning)| *meaning == Meaning::Violation)
}

/// Labels for the bars that have no room for their text. Where time runs down, only a crash or a
/// pause is named inside its bar, because turned text is slow to read.
fn bar_labels(scene: &mut Scene, axes: &Axes, run: &ShortRun) -> Vec<StepLabel> {
    let violations = run.labels.iter().filter(|label| is_violation(label));
    let markers = Vec::from_iter(violations.flat_map(|label| anchors(scene, axes, label)));
    let is_clear = |label: &Label| {
        !markers.iter().any(|(at, _)| Rect::around(*at, MARKER, MARKER).overlaps(&label.rect))
    };
    let mut labels = Vec::new();
    for (index, bar) in scene.bars.iter().enumerate() {
        let (style, text) = (TextStyle::InBar(index), bar.text(f64::MAX));
        let is_inside = scene
            .texts
            .iter()
            .any(|it| it.style == style && it.label.text == text && is_clear(&it.label));
        let is_named = matches!(bar.kind, BarKind::Crashed | BarKind::Paused);
        if is_named || is_inside && !axes.down || bar.along.0 < axes.start || text.is_empty() {
            continue;
        }
        scene.texts.retain(|it| it.style != style);
        // A campaign's label is its timeout, and a proposer keeps its ballot from phase to phase.
        let start = axes.place(bar.along.0, axes.across(bar.node.index()));
        let is_campaign = matches!(bar.kind, BarKind::Candidate { .. })
            && scene.markers.contains(&(start, Marker::Timeout));
        let before = scene.bars.iter().find(|it| it.node == bar.node && it.along.1 == bar.along.0);
        if is_campaign || before.is_some_and(|it| it.text(f64::MAX) == text) {
            continue;
        }
        // A request is named where it begins, and again with its outcome.
        for label in bar.labels.first().into_iter().chain(bar.labels.iter().skip(1).last()) {
            let time = axes.time_at(axes.place(label.from.max(bar.along.0), 0.0));
            let lines = vec![(bar.text(label.from).to_string(), Meaning::Value)];
            labels.push(StepLabel { time, subject: Subject::Node(bar.node), lines });
        }
    }
    labels
}

/// Makes one label of those with the same subject and time. A violation is its last line.
fn joined(labels: impl Iterator<Item = StepLabel>) -> Vec<StepLabel> {
    let mut all: Vec<StepLabel> = Vec::new();
    let mut labels = Vec::from_iter(labels);
    sort_by_number(&mut labels, |label| label.time.us().into());
    for label in labels {
        // A fault follows its step by 1 µs. With a label of its own, it could be read first.
        let is_fault = label.lines[0].1 == Meaning::Fault && !is_violation(&label);
        let is_at_once =
            |earlier: &StepLabel| label.time.since(earlier.time) <= u64::from(is_fault);
        match all.iter_mut().rfind(|it| is_at_once(it) && it.subject == label.subject) {
            Some(known) => {
                known.lines.extend(label.lines);
                known.lines.dedup();
                sort_by_number(&mut known.lines, |line| (line.1 == Meaning::Violation).into());
            }
            None => all.push(label),
        }
    }
    all
}

/// The points in view that a label may stand beside, best first, each with its arrow.
fn anchors(scene: &Scene, axes: &Axes, label: &StepLabel) -> Vec<(Point, Option<usize>)> {
    let mut points = Vec::new();
    match &label.subject {
        Subject::Node(node) => points.push((axes.point(label.time, node.index()), None)),
        Subject::Run => {
            let (along, aside) = (axes.along(label.time), axes.lane_gap() / 2.0);
            points.extend(axes.lanes.iter().map(|lane| (axes.place(along, lane + aside), None)));
        }
        Subject::Messages(ids) => {
            let arrows = scene.shapes.arrows.iter().enumerate();
            for (index, arrow) in arrows.filter(|(_, arrow)| ids.contains(&arrow.message)) {
                let shares = match label.lines[0].1 {
                    Meaning::Fault => [0.85, 0.7, 0.95, 0.5, 0.3],
                    _ => [0.5, 0.35, 0.65, 0.2, 0.8],
                };
                points.extend(shares.map(|share| (arrow.at(share), Some(index))));
            }
        }
    }
    let plot = grown(&axes.plot(), 0.5, 0.5);
    points.retain(|(at, _)| plot.holds(*at));
    points
}

/// What labels keep clear of, each with the cost of covering it.
struct Space<'a> {
    axes: &'a Axes,
    boxes: Vec<(Rect, f64)>,
    lines: Vec<[Point; 2]>,
    /// The labelled points of the lanes.
    steps: Vec<Point>,
}

impl<'a> Space<'a> {
    fn new(scene: &Scene, overlay: &Overlay, axes: &'a Axes, labels: &[StepLabel]) -> Space<'a> {
        let arrows = &scene.shapes.arrows;
        let texts = scene.texts.iter().chain(&scene.axis_labels).map(|text| text.label.rect);
        let markers = scene.markers.iter().map(|(at, _)| *at).chain(overlay.numbers());
        let markers = markers.map(|at| Rect::around(at, MARKER, MARKER));
        let lost = arrows.iter().filter(|arrow| arrow.end == ArrowEnd::Lost);
        let signs = markers.chain(lost.map(|arrow| Rect::around(arrow.to, 8.0, 8.0)));
        let mut boxes = Vec::from_iter(texts.chain(signs).map(|rect| (rect, COVERS_TEXT)));
        // A lane that runs along a label strikes it out.
        let factor = if axes.down { 0.5 } else { 2.0 };
        boxes.extend(scene.pieces.iter().map(|piece| match scene.bars[piece.bar].kind {
            BarKind::Leader { .. } => (piece.rect, COVERS_FILLED_BAR),
            _ => (piece.rect, COVERS_BAR * factor),
        }));
        let lanes = scene.names.iter().map(|it| axes.on_lane(it.0, (axes.start, axes.end), 1.0));
        boxes.extend(lanes.map(|rect| (rect, CROSSES_LANE * factor)));
        let cracks =
            scene.cracks.iter().map(|it| axes.rect(it.along, (it.across - 2.0, it.across + 2.0)));
        boxes.extend(cracks.map(|rect| (rect, CROSSES_LANE * factor)));
        let mut lines = Vec::new();
        for course in arrows.iter().map(Arrow::course) {
            lines.extend(course.windows(2).map(|ends| [ends[0], ends[1]]));
        }
        let on_lanes = labels.iter().filter(|label| matches!(label.subject, Subject::Node(_)));
        let steps = on_lanes.flat_map(|it| anchors(scene, axes, it)).map(|(at, _)| at).collect();
        Space { axes, boxes, lines, steps }
    }

    fn place(&mut self, label: &StepLabel, anchors: &[(Point, Option<usize>)]) -> Option<StepText> {
        // Bold text can be a little wider than its estimate.
        let plot = Rect { right: self.axes.plot().right - 4.0, ..self.axes.plot() };
        let mut best: Option<StepText> = None;
        for rows in forms(label, self.axes) {
            let width = rows.iter().map(|(text, it)| text_width(text, font_px(*it)));
            let size = (width.fold(0.0, f64::max), LINE * rows.len() as f64);
            let near = self.near(anchors, size);
            let breaks = rows.len().saturating_sub(label.lines.len()) as f64;
            for (nth, (at, arrow)) in anchors.iter().copied().enumerate() {
                let base = PER_BREAK * breaks + nth as f64 / 2.0;
                if best.as_ref().is_some_and(|best| best.cost <= base + GAPS[0]) {
                    break;
                }
                for (rect, bias) in places(self.axes, &label.subject, at, size) {
                    let rect = moved_into(&rect, &plot);
                    let limit = best.as_ref().map_or(f64::MAX, |best| best.cost);
                    let cost = bias + nearest(&rect, at).distance(at) + base;
                    let Some(cost) = near.cost(&rect, at, cost, limit) else {
                        continue;
                    };
                    let (rows, since) = (aligned(&rows, &rect, at), self.since(label.time, at));
                    best = Some(StepText { rows, rect, at, arrow, since, cost });
                }
            }
        }
        let mut best = best?;
        if let Some(rect) = best.is_crowded_out().then(|| self.further_off(&best, &plot)).flatten()
        {
            let rows = Vec::from_iter(best.rows.iter().map(|(row, it)| (row.text.clone(), *it)));
            (best.rows, best.rect) = (aligned(&rows, &rect, best.at), rect);
        }
        self.boxes.push((grown(&best.rect, BETWEEN_LABELS, 1.0), COVERS_TEXT));
        Some(best)
    }

    /// The best free place in a label's wider surroundings. A longer axis does not help at the edge
    /// of a view, or after zooming out.
    fn further_off(&self, text: &StepText, plot: &Rect) -> Option<Rect> {
        let (at, width, height) = (text.at, text.rect.width(), text.rect.height());
        let reach = LINE * f64::from(FURTHER_LINES);
        let near = self.near(&[(at, None)], (width + reach, height + reach));
        let offsets = || (-FURTHER_LINES..=FURTHER_LINES).map(|nth| LINE * f64::from(nth));
        let (mut best, mut limit) = (None, COVERS_TEXT);
        for x in offsets() {
            for y in offsets() {
                let centre = Point::new(at.x + x, at.y + y);
                let rect = moved_into(&Rect::around(centre, width, height), plot);
                let distance = PER_PX_FURTHER * nearest(&rect, at).distance(at);
                if let Some(cost) = near.cost(&rect, at, distance, limit) {
                    (best, limit) = (Some(rect), cost);
                }
            }
        }
        best
    }

    /// The obstacles that a label of this size can reach from its anchors.
    fn near(&self, anchors: &[(Point, Option<usize>)], (width, height): (f64, f64)) -> Space<'a> {
        let reach = GAPS[GAPS.len() - 1] + if self.axes.down { height } else { width };
        let along = anchors.iter().map(|(at, _)| self.axes.position(*at));
        let along = along.fold((f64::MAX, f64::MIN), |(from, to), at| {
            (from.min(at - reach), to.max(at + reach))
        });
        let strip = self.axes.rect(along, (0.0, f64::MAX));
        Space {
            axes: self.axes,
            boxes: self.boxes.iter().copied().filter(|(rect, _)| rect.overlaps(&strip)).collect(),
            lines: self.lines.iter().filter_map(|line| clipped(*line, &strip)).collect(),
            steps: self.steps.iter().copied().filter(|at| strip.holds(*at)).collect(),
        }
    }

    fn since(&self, time: Time, at: Point) -> f64 {
        self.axes.along(time).max(self.axes.position(at))
    }

    /// Adds what a label would cover to `cost`; `None` once that reaches `limit`.
    fn cost(&self, rect: &Rect, at: Point, cost: f64, limit: f64) -> Option<f64> {
        let boxes = self.boxes.iter().filter(|(taken, _)| taken.overlaps(rect)).map(|it| it.1);
        let lines = self.lines.iter().filter_map(|line| clipped(*line, rect));
        let lines = lines.map(|[from, to]| CROSSES_ARROW + from.distance(to) / 4.0);
        let around = grown(rect, 11.0, if self.axes.down { 2.0 } else { 11.0 });
        let others = self.steps.iter().filter(|step| **step != at && around.holds(**step));
        // A label would be read as that of a step which lies on the way to it.
        let end = nearest(rect, at);
        let is_on_way =
            |step: Point| at.distance(step) + step.distance(end) < at.distance(end) + 6.0;
        let passed =
            self.steps.iter().filter(|step| at.distance(**step) > 6.0 && is_on_way(**step));
        let others = others.map(|_| AT_OTHER_STEP).chain(passed.map(|_| BEYOND_OTHER_STEP));
        let mut costs = [cost].into_iter().chain(boxes).chain(others).chain(lines);
        costs.try_fold(0.0, |sum, cost| Some(sum + cost).filter(|sum| *sum < limit))
    }
}

/// The size at which regular text is as wide as this line.
fn font_px(meaning: Meaning) -> f64 {
    if matches!(meaning, Meaning::Event | Meaning::Message) { 11.5 } else { 12.8 }
}

/// A label's rows at several widths.
fn forms(label: &StepLabel, axes: &Axes) -> Vec<Vec<(String, Meaning)>> {
    let widest = (axes.plot().width() - 8.0).min(380.0);
    let between_lanes = if axes.down { axes.lane_gap() - 24.0 } else { 0.0 };
    let mut forms = Vec::new();
    let in_margin = axes.down.then_some(IN_MARGIN);
    for width in [widest, 170.0, between_lanes.max(100.0)].into_iter().chain(in_margin) {
        let (mut form, mut is_cut) = (Vec::new(), false);
        for (text, meaning) in &label.lines {
            let mut rows = wrapped(text, font_px(*meaning), width.min(widest));
            is_cut |= rows.len() > ROWS_MAX;
            let rest = rows.split_off(rows.len().min(ROWS_MAX).saturating_sub(1)).concat();
            let rows = rows.iter().chain([&rest]);
            form.extend(
                rows.map(|it| (shorten(it.trim_end(), font_px(*meaning), widest), *meaning)),
            );
        }
        if forms.is_empty() || !is_cut && !forms.contains(&form) {
            forms.push(form);
        }
    }
    forms
}

/// The boxes around a point, each with a cost that favours the usual side.
fn places(
    axes: &Axes,
    subject: &Subject,
    at: Point,
    (width, height): (f64, f64),
) -> Vec<(Rect, f64)> {
    let sides = [(1., -1.), (1., 1.), (-1., -1.), (-1., 1.), (0., -1.), (0., 1.)];
    let mut places = Vec::new();
    for gap in GAPS {
        for (x, y) in [(1., 0.), (-1., 0.)].into_iter().chain(sides) {
            let (forward, aside) = if axes.down { (y, x) } else { (x, y) };
            let gaps = match subject {
                Subject::Run if forward <= 0.0 => continue,
                // The label leaves its lane only as far as it has to, or it would seem another's.
                Subject::Node(_) => axes
                    .place((gap - 11.0_f64).max(0.0), gap.min(if axes.down { 11.0 } else { 9.5 })),
                _ if aside == 0.0 || forward == 0.0 => Point::new(gap, gap),
                _ => Point::new(gap * 0.7, gap * 0.7),
            };
            let centre =
                Point::new(at.x + x * (gaps.x + width / 2.0), at.y + y * (gaps.y + height / 2.0));
            let bias = match subject {
                Subject::Node(_) if forward < 0.0 => 12.0,
                _ => 0.0,
            };
            places.push((Rect::around(centre, width, height), bias));
        }
    }
    places
}

fn moved_into(rect: &Rect, bounds: &Rect) -> Rect {
    let left = rect.left.min(bounds.right - rect.width()).max(bounds.left);
    let top = rect.top.min(bounds.bottom - rect.height()).max(bounds.top);
    Rect::new(left, top, rect.width(), rect.height())
}

/// Puts rows into their box, flush with the edge that faces `at`.
fn aligned(rows: &[(String, Meaning)], rect: &Rect, at: Point) -> Vec<(Label, Meaning)> {
    let (x, anchor) = match (at.x - rect.left) / rect.width() {
        ..0.25 => (rect.left, Anchor::Start),
        0.75.. => (rect.right, Anchor::End),
        _ => (rect.centre().x, Anchor::Middle),
    };
    let row = |((text, meaning), nth): (&(String, Meaning), u32)| {
        let at = Point::new(x, rect.top + LINE * f64::from(nth) + 11.0);
        (Label::new(text, at, anchor, font_px(*meaning)), *meaning)
    };
    rows.iter().zip(0..).map(row).collect()
}
