//! The moving parts of the diagram: the playhead and messages in flight.

use splitbrain_layout::axes::Axes;
use splitbrain_layout::diagram::{Arrow, Detail};
use splitbrain_layout::font::Font;
use splitbrain_layout::label_placer::{Anchor, Label};
use splitbrain_layout::{Point, Rect};
use splitbrain_presentation::player::Unit;
use splitbrain_sim::time::Time;
use yew::prelude::*;

use crate::spacetime::laid_out::LaidOut;
use crate::svg::{area, circle, hue_class, line, moving_text, px, text};

const PILL_HEIGHT: f64 = 20.0;
/// In a longer view, the playhead's time is rounded to whole units of the axis.
const EXACT_SPAN_MAX_US: f64 = 20_000.0;

/// The plot before and after the playhead.
pub fn halves(axes: &Axes, time: Time) -> (Rect, Rect) {
    let now = axes.along(time).clamp(axes.start, axes.end);
    let (plot, size) = (axes.plot(), axes.size);
    let (length, across) = match axes.down {
        true => (size.height, (plot.left - 4.0, size.width)),
        false => (size.width, (plot.top - 4.0, size.height)),
    };
    (axes.rect((axes.start, now), across), axes.rect((now, length), across))
}

pub fn clip(id: String, rect: &Rect) -> Html {
    html! { <clipPath {id}>{ area(rect, Classes::new()) }</clipPath> }
}

/// The arrows that have a dot at `time`, each with its place.
pub fn arrows_in_flight(diagram: &LaidOut, time: Time) -> impl Iterator<Item = (&Arrow, Point)> {
    let (axes, shapes) = (&diagram.axes, &diagram.scene.shapes);
    let now = axes.along(time);
    let is_in_view = (axes.start..=axes.end + 0.5).contains(&now);
    let arrows = if shapes.detail == Detail::Full && is_in_view { &shapes.arrows[..] } else { &[] };
    let flying = arrows.iter().filter(move |arrow| arrow.sent < time && time < arrow.ended);
    flying.map(move |arrow| (arrow, on_arrow(axes, arrow, now)))
}

/// The point of an arrow under the playhead, which is at `now` on the time axis.
pub fn on_arrow(axes: &Axes, arrow: &Arrow, now: f64) -> Point {
    let (from, to) = (axes.position(arrow.from), axes.position(arrow.to));
    arrow.at(((now - from) / (to - from).max(0.1)).min(1.0))
}

pub fn traveller(diagram: &LaidOut, arrow: &Arrow, at: Point) -> Html {
    let class = classes!("traveller", hue_class(diagram.hue.emit(arrow.message)));
    html! { <path key={arrow.message} {class} d={circle(at, 2.8)} /> }
}

pub fn messages_in_flight(diagram: &LaidOut, time: Time) -> Html {
    let dots = arrows_in_flight(diagram, time).map(|(arrow, at)| traveller(diagram, arrow, at));
    html! { <g>{ for dots }</g> }
}

/// The positions of the axis labels that are shown. The playhead's pill takes the place of those
/// near it.
pub fn shown_ticks(diagram: &LaidOut, pill: Option<&Label>, seen: f64) -> Vec<usize> {
    let labels = &diagram.scene.axis_labels;
    let is_free = |label: &Label| pill.is_none_or(|pill| !pill.rect.overlaps(&label.rect));
    (0..labels.len())
        .filter(|&nth| labels[nth].is_shown(seen) && is_free(&labels[nth].label))
        .collect()
}

pub fn time_axis(diagram: &LaidOut, shown: &[usize]) -> Html {
    let tick = |nth: &usize| text(&diagram.scene.axis_labels[*nth].label, classes!("tick"));
    html! { <g>{ for shown.iter().map(tick) }</g> }
}

/// A line, with the time in a pill.
pub fn playhead(axes: &Axes, time: Time, pill: &Label) -> Html {
    html! { <g class="playhead">{ now_line(axes, time) }{ grip(pill) }</g> }
}

pub fn now_line(axes: &Axes, time: Time) -> Html {
    let now = axes.along(time);
    let breadth = if axes.down { axes.size.width } else { axes.size.height };
    html! { <path class="now" d={line(axes.place(now, 12.0), axes.place(now, breadth))} /> }
}

pub fn grip(pill: &Label) -> Html {
    html! {
        <>
            <rect
                class="grip" x={px(pill.rect.left)} y={px(pill.rect.top)} rx="6"
                width={px(pill.rect.width())} height={px(PILL_HEIGHT)}
            />
            { moving_text(pill, classes!("now-time"), true) }
        </>
    }
}

/// The pill at `time` that reads `clock`, if it is in view.
pub fn pill(axes: &Axes, time: Time, clock: Time) -> Option<Label> {
    let is_exact = axes.view.span <= EXACT_SPAN_MAX_US && axes.unit != Unit::Steps;
    let shown =
        if is_exact { clock } else { Time::from_ms(clock.us().saturating_add(500) / 1_000) };
    let text = format!("{shown}{}", if axes.down { "" } else { axes.unit.suffix() });
    let half = Font::bold(12.0).tabular_width(&text) / 2.0 + 5.0;
    let centre = match axes.down {
        true => Point::new(half + 1.0, axes.along(time)),
        false => Point::new(axes.along(time).min(axes.size.width - half).max(half), 11.5),
    };
    let rect = Rect::around(centre, 2.0 * half, PILL_HEIGHT);
    let at = Point::new(centre.x, centre.y + 4.2);
    let is_in_view = (axes.start - 0.5..=axes.end + 0.5).contains(&axes.along(time));
    is_in_view.then_some(Label { text, at, anchor: Anchor::Middle, rect })
}
