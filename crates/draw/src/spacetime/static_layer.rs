//! The layers of the diagram that stay while the run plays: grid, bands, lanes, arrows, dots and
//! labels.

use std::rc::Rc;

use splitbrain_layout::Point;
use splitbrain_layout::axes::Axes;
use splitbrain_layout::diagram::{
    Arrow, ArrowEnd, BandBox, ConeSide, Detail, Diagram, Dot, DotShape,
};
use splitbrain_layout::label_placer::Label;
use splitbrain_presentation::player::{BandKind, ClusterInfo, EventCategory, Glyph, Hue};
use yew::prelude::*;

use crate::shapes::{Shape, class_if, draw_shapes};
use crate::svg::{at, circle, cross, glyph, head, hue_class, kind_of, line, px, text};

const HEAD: f64 = 8.0;
const DOT: f64 = 3.8;

#[derive(PartialEq)]
pub struct StaticLayerProps {
    pub id: AttrValue,
    pub cluster: Rc<ClusterInfo>,
    pub axes: Rc<Axes>,
    pub diagram: Rc<Diagram>,
}

/// The background: grid, bands, the cone of causes and effects, density, and the lanes, which must
/// not strike out what stands on them.
pub fn ground(props: &StaticLayerProps) -> Html {
    let (axes, diagram) = (&props.axes, &props.diagram);
    let plot = axes.plot();
    let first = if axes.down { plot.left - 8.0 } else { plot.top };
    let last = if axes.down { plot.right } else { plot.bottom };
    let ticks = axes.ticks();
    let grid: String = ticks
        .iter()
        .map(|(along, _)| line(axes.place(*along, first), axes.place(*along, last)))
        .collect();
    let bands = diagram.bands.iter().filter(|band| band.kind != BandKind::Writing).map(|band| {
        let rect = &band.rect;
        html! {
            <rect
                class={classes!("band", band_class(band.kind))} x={px(rect.left)}
                y={px(rect.top)} width={px(rect.width())} height={px(rect.height())}
                fill={hatch(&props.id, band.kind)}
            />
        }
    });
    let lanes: String = diagram
        .lanes
        .iter()
        .map(|piece| {
            let across = axes.across(piece.lane);
            line(axes.place(piece.from, across), axes.place(piece.to, across))
        })
        .collect();
    let density = diagram.density.iter().map(|bar| {
        html! {
            <rect
                x={px(bar.left)} y={px(bar.top)} width={px(bar.width().max(0.6))}
                height={px(bar.height().max(0.6))}
            />
        }
    });
    let cones = diagram.cones.iter().map(|(rect, side)| {
        let class = if *side == ConeSide::Past { "past" } else { "to-come" };
        html! {
            <rect
                class={classes!("cone", class)} x={px(rect.left)} y={px(rect.top)}
                width={px(rect.width())} height={px(rect.height())} rx="5"
            />
        }
    });
    html! {
        <svg class="layer ground" width={px(axes.size.width)} height={px(axes.size.height)}>
            <defs>
                { pattern(&props.id, "crash") }
                { pattern(&props.id, "pause") }
            </defs>
            <path class="grid" d={grid} />
            { for ticks.iter().map(|(_, label)| text(label, classes!("tick"))) }
            <g class="density">{ for density }</g>
            { for bands }
            { for cones }
            <path class="lane" d={lanes} />
        </svg>
    }
}

fn pattern(id: &str, name: &'static str) -> Html {
    html! {
        <pattern
            id={format!("{id}-{name}")} width="6" height="6" patternUnits="userSpaceOnUse"
            patternTransform="rotate(45)"
        >
            <path class={classes!("hatching", name)} d="M0 0V6" />
        </pattern>
    }
}

fn band_class(kind: BandKind) -> &'static str {
    match kind {
        BandKind::Crashed => "crashed",
        BandKind::Paused => "paused",
        BandKind::CutOff => "cut-off",
        BandKind::Writing => "writing",
        BandKind::Blocked => "blocked",
    }
}

fn hatch(id: &str, kind: BandKind) -> Option<String> {
    match kind {
        BandKind::Crashed => Some(format!("url(#{id}-crash)")),
        BandKind::Paused => Some(format!("url(#{id}-pause)")),
        BandKind::CutOff | BandKind::Writing | BandKind::Blocked => None,
    }
}

/// Every message. The group is drawn twice: once for the past and once, paler, for the future.
pub fn arrows(props: &StaticLayerProps) -> Html {
    let draw = if props.diagram.detail == Detail::Full { arrow } else { thin_line };
    let shapes = props.diagram.arrows.iter().map(|shown| draw(&props.cluster, shown)).collect();
    html! { <g id={format!("{}-arrows", props.id)} class="arrows">{ draw_shapes(shapes) }</g> }
}

pub fn arrow(cluster: &ClusterInfo, arrow: &Arrow) -> Shape {
    let mut shape = Shape::new(&[
        "arrow",
        hue_class(kind_of(cluster, arrow.kind, arrow.term).0),
        class_if(arrow.delayed, "delayed"),
        class_if(arrow.duplicate, "twin"),
        class_if(arrow.unrelated, "apart"),
        class_if(arrow.end == ArrowEnd::Unknown, "unknown"),
    ]);
    shape.add("", shaft(arrow));
    if arrow.end == ArrowEnd::Delivered {
        shape.add("head", head(arrow.from, arrow.to, HEAD));
    }
    if let Some(until) = arrow.waited_to {
        shape.add("waited", line(arrow.to, until));
    }
    if arrow.end == ArrowEnd::Lost {
        shape.add("cross", cross(arrow.to, 4.2));
    }
    if arrow.corrupt {
        shape.add("cross", cross(arrow.from.towards(arrow.to, 0.5), 2.2));
    }
    shape
}

fn shaft(arrow: &Arrow) -> String {
    if arrow.bow == 0.0 {
        return line(arrow.from, arrow.to);
    }
    let middle = arrow.from.towards(arrow.to, 0.5);
    let aside = arrow.from.direction(arrow.to).turned();
    let out = middle.along(aside, -arrow.bow * 2.0);
    format!("M{}Q{} {}", at(arrow.from), at(out), at(arrow.to))
}

/// A message in a diagram with many.
fn thin_line(cluster: &ClusterInfo, arrow: &Arrow) -> Shape {
    let hue = hue_class(kind_of(cluster, arrow.kind, arrow.term).0);
    let mut shape = Shape::new(&["arrow bundle", hue]);
    shape.add("", line(arrow.from, arrow.to));
    if arrow.end == ArrowEnd::Lost {
        shape.add("cross", cross(arrow.to, 2.0));
    }
    shape
}

#[derive(PartialEq)]
pub struct FrontProps {
    pub cluster: Rc<ClusterInfo>,
    pub axes: Rc<Axes>,
    pub diagram: Rc<Diagram>,
    pub names: Vec<Label>,
}

/// The layer in front of the arrows: dots and labels.
pub fn front(props: &FrontProps) -> Html {
    let (axes, diagram) = (&props.axes, &props.diagram);
    let writes = diagram.bands.iter().filter(|band| band.kind == BandKind::Writing);
    let small_writes = writes.clone();
    let writes = writes.map(|band| {
        let rect = &band.rect;
        html! {
            <rect
                class="write" x={px(rect.left)} y={px(rect.top)}
                width={px(rect.width().max(2.0))} height={px(rect.height().max(2.0))} rx="1"
            />
        }
    });
    let dots = diagram.dots.iter().map(|shown| dot(&props.cluster, axes, shown));
    let words = diagram.bands.iter().filter_map(|band| band.label.as_ref());
    let notes = diagram.notes.iter().map(|note| {
        let class =
            classes!("note", note.fault.then_some("fault"), note.unrelated.then_some("apart"));
        text(&note.label, class)
    });
    html! {
        <svg class="layer front" width={px(axes.size.width)} height={px(axes.size.height)}>
            if diagram.detail == Detail::Full {
                { for writes }
                { draw_shapes(dots.collect()) }
            } else {
                <path class="write" d={small_writes.map(outline).collect::<String>()} />
                { small_dots(diagram) }
            }
            { for words.map(|label| text(label, classes!("note", "fault"))) }
            { for notes }
            { for props.names.iter().map(|label| text(label, classes!("lane-name"))) }
        </svg>
    }
}

fn outline(band: &BandBox) -> String {
    let rect = &band.rect;
    let (width, height) = (px(rect.width().max(2.0)), px(rect.height().max(2.0)));
    format!("M{} {}h{width}v{height}h-{width}z", px(rect.left), px(rect.top))
}

fn small_dots(diagram: &Diagram) -> Html {
    let d: String = diagram.dots.iter().map(|dot| circle(dot.at, 1.6)).collect();
    html! { <path class="small-dots" {d} /> }
}

fn dot(cluster: &ClusterInfo, axes: &Axes, dot: &Dot) -> Shape {
    let hue = dot.message_kind.map_or(Hue::Ink, |kind| kind_of(cluster, kind, dot.term).0);
    let mut shape = Shape::new(&["dot", hue_class(hue), class_if(dot.unrelated, "apart")]);
    let across = |by: f64| {
        if axes.down {
            Point::new(dot.at.x + by, dot.at.y)
        } else {
            Point::new(dot.at.x, dot.at.y + by)
        }
    };
    let bar = |half: f64| line(across(-half), across(half));
    match dot.shape {
        // The band of the term is to be seen through its many messages.
        DotShape::Full if dot.term.is_some() => shape.add("full", circle(dot.at, DOT / 2.5)),
        DotShape::Full => shape.add("full", circle(dot.at, DOT)),
        DotShape::Open if dot.kind == EventCategory::Start => shape.add("bar", bar(5.0)),
        DotShape::Open => shape.add("open", circle(dot.at, DOT - 0.4)),
        DotShape::Stub => {
            let (far, near) = (across(-17.0), across(-4.0));
            shape.add("stub", line(far, near));
            shape.add("full", head(far, near, 6.5));
            shape.add("open", circle(far, 2.2));
        }
        DotShape::Record { forced } => {
            let class = if forced { "record" } else { "record lazy" };
            shape.add(class, glyph(Glyph::Square, dot.at, 4.2));
        }
        DotShape::Bar => shape.add("bar", bar(4.5)),
        DotShape::Fault => shape.add("fault", bar(8.0)),
        DotShape::None => {}
    }
    let rings =
        [(dot.found, "found", 8.0), (dot.culprit, "culprit", 7.5), (dot.selected, "chosen", 6.5)];
    for (_, class, radius) in rings.into_iter().filter(|(is_marked, ..)| *is_marked) {
        shape.add(class, circle(dot.at, radius));
    }
    shape
}
