//! The diagram of a short run: an axis with room for every label, and those labels.

use std::rc::Rc;

use splitbrain_layout::Size;
use splitbrain_layout::axes::Axes;
use splitbrain_layout::diagram::Highlight;
use splitbrain_layout::diagram::bars::{Bar, BarKind, BarLabel};
use splitbrain_layout::internal::{StepAxis, StepText, label_steps, role_forms, spread_lanes};
use splitbrain_presentation::internal::steps::{Held, Meaning, ShortRun, Steps};
use splitbrain_presentation::roles::RoleStyle;
use splitbrain_sim::time::Time;
use yew::prelude::*;

use crate::spacetime::ZOOM_ROOM;
use crate::spacetime::laid_out::{LaidOut, Source};
use crate::spacetime::step_layer::{StepDrawing, StepLayer};
use crate::svg::{hue_class, hue_of, line, text, value_class};

/// The distance of lanes in a figure, and the least at which a label fits between two bars.
const LANE: f64 = 76.0;
const LANE_MIN: f64 = 34.0;
/// The least height of a figure, which leaves few lanes room for labels of several lines.
const HEIGHT_MIN: f64 = 250.0;
/// The number of times that an axis is widened for labels that are hard to read.
const ROUNDS: usize = 6;
/// The most times that it is widened in all, while some label has no free place beside its step.
const ROUNDS_MAX: usize = 16;
/// The share of a figure's labels that may be cramped before its time runs down.
const CRAMPED_SHARE_MAX: f64 = 0.15;

static DRAWING: StepDrawing = StepDrawing { bars, axes: live_axes, label: label_steps, draw };

pub fn layer(steps: Steps) -> StepLayer {
    StepLayer { drawing: &DRAWING, steps: Rc::new(steps) }
}

fn bars(steps: &Steps, Source { axes, cluster, lang, .. }: &Source) -> Vec<Bar> {
    let bar = |(index, held): (usize, &Held)| {
        let mut forms = vec![held.parts.join(" · ")];
        forms.extend(held.parts.first().filter(|_| held.parts.len() > 1).cloned());
        let kind = match held.role {
            Some(role) => {
                let before = steps.holdings[..index].iter().rfind(|it| it.node == held.node);
                let names = role_forms(role, &cluster.nodes[held.node.index()].name, *lang);
                if held.parts.is_empty() {
                    forms = names;
                } else if before.is_none_or(|it| it.role != held.role) {
                    forms.splice(0..1, [format!("{} · {}", names[0], forms[0]), names[0].clone()]);
                }
                match role.style {
                    RoleStyle::Leader => BarKind::Leader { term: role.colour_class() },
                    _ => BarKind::Candidate { term: role.colour_class() },
                }
            }
            None => BarKind::Held { colour: colour(&forms[0]), is_belief: false },
        };
        let along = (axes.along(held.from), held.to.map_or(f64::MAX, |to| axes.along(to)));
        Bar { node: held.node, kind, along, labels: vec![BarLabel { from: f64::MIN, forms }] }
    };
    steps.holdings.iter().enumerate().map(bar).collect()
}

/// The colour of a value that is named after one. All others are grey.
fn colour(value: &str) -> usize {
    match value_class(value) {
        Some("v-blue") => 1,
        Some("v-red") => 2,
        Some("v-green") => 3,
        _ => 0,
    }
}

fn live_axes(empty: &Source, until: Time, size: Size, is_figure: bool) -> Option<Axes> {
    let run = empty.steps.as_ref()?.steps.short.as_ref()?;
    let (Size { width, height }, down) = (size, empty.axes.down);
    let content = Rc::new(run.content.clone());
    let source = Source { content, highlight: Highlight::default(), ..empty.clone() };
    if is_figure {
        let axes = for_figure(&source, run, until, width).axes.clone();
        if axes.down || axes.size.height <= height {
            return Some(axes);
        }
    }
    let height = if down { height } else { height.max(source.plan.height(LANE_MIN)) };
    let axes = lanes(&source, Size::new(width, height), down, ZOOM_ROOM);
    Some(fitted(&Source { axes, ..source }, run, until).axes.clone())
}

/// Lays a short run out in a figure of this width. Time runs down unless the labels fit otherwise.
pub(crate) fn for_figure(source: &Source, run: &ShortRun, until: Time, width: f64) -> LaidOut {
    let with = |height: f64, down: bool| {
        let axes = lanes(source, Size::new(width, height), down, 8.0);
        fitted(&Source { axes, ..source.clone() }, run, until)
    };
    let is_legible = |diagram: &LaidOut| {
        let cramped = diagram.step_texts.iter().filter(|text| text.is_cramped()).count();
        diagram.axes.size.width <= width
            && cramped as f64 <= CRAMPED_SHARE_MAX * diagram.step_texts.len() as f64
    };
    let may_fit = first_axis(run, until, false).least_length() < width;
    let across = may_fit.then(|| with(source.plan.height(LANE).max(HEIGHT_MIN), false));
    across.filter(is_legible).unwrap_or_else(|| with(0.0, true))
}

fn lanes(source: &Source, size: Size, down: bool, margin: f64) -> Axes {
    // A box of no height has at least its margins.
    let roomy = Size::new(size.width, size.height.max(2.0 * LANE_MIN + margin));
    let mut axes = source.plan.axes(&source.cluster, roomy, down, margin);
    spread_lanes(&mut axes, if down { size.width } else { size.height });
    axes
}

/// The axis that is tried first. Where time runs down, each line of a label gets its own room.
fn first_axis(run: &ShortRun, until: Time, down: bool) -> StepAxis {
    let mut axis = StepAxis::new(&run.times, until);
    for time in &run.times {
        let labels = run.labels.iter().filter(|label| label.time == *time);
        let lines = labels.map(|label| label.lines.len() as u64).max().unwrap_or(0);
        axis.widen(*time, if down { 3 * lines } else { 2 * lines.min(1) });
    }
    axis
}

/// Widens the steps whose labels are cramped, round by round, and returns the best layout. One
/// that fits the axes of `source` is better than any that is longer.
fn fitted(source: &Source, run: &ShortRun, until: Time) -> LaidOut {
    let lay_out = |axis: &StepAxis| {
        LaidOut::new(Source { axes: axis.onto(source.axes.clone()), ..source.clone() })
    };
    let rank = |diagram: &LaidOut| {
        let (texts, excess) = (diagram.step_texts.iter(), diagram.axes.end - source.axes.end);
        let crowded_out = texts.clone().filter(|text| text.is_crowded_out()).count();
        (crowded_out, excess > 0.0, texts.map(|text| text.cost).sum::<f64>() + excess / 2.0)
    };
    let mut axis = first_axis(run, until, source.axes.down);
    let mut latest = lay_out(&axis);
    let mut best = latest.clone();
    for round in 0..ROUNDS_MAX {
        let needs_room =
            if round < ROUNDS { StepText::is_cramped } else { StepText::is_crowded_out };
        let before = axis.clone();
        for text in latest.step_texts.iter().filter(|text| needs_room(text)) {
            let time = latest.axes.time_at(text.at);
            // The room is missing either after the step or before it.
            let time = if round % 3 == 1 { Time(time.us().saturating_sub(1)) } else { time };
            axis.widen(time, if text.is_crowded_out() { 4 } else { 2 });
        }
        if axis == before {
            break;
        }
        latest = lay_out(&axis);
        if rank(&latest) < rank(&best) {
            best = latest.clone();
        }
    }
    best
}

fn draw((diagram, count): &(LaidOut, usize)) -> Html {
    let label = |shown: &StepText| {
        let arrow = shown.arrow.map(|index| &diagram.scene.shapes.arrows[index]);
        let hue = arrow.map(|it| hue_class(hue_of(&diagram.cluster, it.kind, it.term)));
        let rows = shown.rows.iter().map(|(row, it)| text(row, classes!("note", class(*it))));
        html! {
            <g class={hue}>
                if let Some(end) = shown.leader() {
                    <path class="to-label" d={line(shown.at, end)} />
                }
                { for rows }
            </g>
        }
    };
    html! { <g class="steps-told">{ for diagram.step_texts.iter().take(*count).map(label) }</g> }
}

fn class(meaning: Meaning) -> Option<&'static str> {
    match meaning {
        Meaning::Event => None,
        Meaning::Message => Some("of-message"),
        Meaning::Value => Some("of-value"),
        Meaning::LostValue => Some("of-lost-value"),
        Meaning::Fault | Meaning::Violation => Some("fault"),
    }
}
