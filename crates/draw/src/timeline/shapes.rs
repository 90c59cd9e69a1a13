//! The SVG elements of the timeline's shapes.

use splitbrain_layout::{Point, Rect};
use splitbrain_presentation::player::Hue;
use splitbrain_timeline::Timeline;
use splitbrain_timeline::ground::{Paint, Window, ground};
use splitbrain_timeline::shape::{Fill, Font, Item, Shape, Stroke};
use splitbrain_timeline::step::{Bar, Sign};
use yew::prelude::*;

use crate::spacetime::lane_layer::LaneLayer;
use crate::svg::{
    area, at, circle, cross, head, hue_class, line, owner_class, polyline, px, translation,
};
use crate::symbols::{BOLT, PAUSE};

const CORNER_RADIUS: f64 = 4.0;

/// The partitions, lanes and bars in a window.
pub(crate) fn under_rows(timeline: &Timeline, lanes: Option<&LaneLayer>, window: &Window) -> Html {
    let operations = lanes.map_or(&[][..], |lanes| &lanes.judged.lanes.operations);
    ground(timeline, operations, window)
        .iter()
        .map(|(it, paint)| coloured(it, class_of(*paint)))
        .collect()
}

pub fn class_of(paint: Paint) -> &'static str {
    match paint {
        Paint::Hue(hue) => hue_class(hue),
        Paint::Owner(node) => owner_class(node),
    }
}

/// What checkers and scripts draw across the rows. Its lines pass behind their texts.
pub struct Overlay {
    pub lines: Vec<Item>,
    pub badges: Vec<Item>,
}

impl Overlay {
    pub fn new(timeline: &Timeline, lanes: Option<&LaneLayer>) -> Overlay {
        let all = lanes.map_or_default(|lanes| (lanes.drawing.over_rows)(timeline, lanes));
        let (lines, badges) =
            all.into_iter().partition(|item| matches!(item.shape, Shape::Line(..)));
        Overlay { lines, badges }
    }
}

pub fn items<'a>(items: impl Iterator<Item = &'a Item>) -> Html {
    items.map(|item| shape(&item.shape, item.hue)).collect()
}

pub fn shape(shape: &Shape, hue: Hue) -> Html {
    coloured(shape, hue_class(hue))
}

fn coloured(shape: &Shape, hue: &'static str) -> Html {
    match shape {
        Shape::Area(rect, fill) => filled(rect, *fill, hue),
        Shape::Line(points, Stroke::Crack) => path("crack", hue, polyline(points)),
        Shape::Line(points, stroke) => path(stroke_class(*stroke), hue, rounded(points)),
        Shape::Head { from, tip, is_hollow } => {
            path(if *is_hollow { "tip hollow" } else { "tip" }, hue, head(*from, *tip, 7.0))
        }
        Shape::Dot { at, is_hollow } => {
            path(if *is_hollow { "point hollow" } else { "point" }, hue, circle(*at, 3.0))
        }
        Shape::Cross(at) => path("loss", hue, cross(*at, 3.5)),
        Shape::Sign(at, sign) => html! {
            <g transform={translation(*at) + " scale(.6)"}>
                { path("fault-sign", hue, circle(Point::default(), 13.0)) }
                { path("symbol", hue, symbol(*sign).into()) }
            </g>
        },
        Shape::Badge(at, words) => html! {
            <>
                { path("disc", hue, circle(*at, 7.5)) }
                { text("on-disc", hue, Point::new(at.x, at.y + 4.0), Some("middle"), words) }
            </>
        },
        Shape::Hint(rect, words) => html! {
            <g><title>{ words }</title>{ area(rect, classes!("hint")) }</g>
        },
        Shape::Text(rect, words, font) => {
            // Lanes, bars and slants pass behind it.
            let is_bare = matches!(
                font,
                Font::Label
                    | Font::ToldLabel
                    | Font::RoutineLabel
                    | Font::Sentence
                    | Font::Strong
                    | Font::Aside
            );
            let (x, anchor) = match font {
                _ if is_bare || *font == Font::Note => (rect.left, None),
                Font::Clock => (rect.right, Some("end")),
                _ => (rect.centre().x, Some("middle")),
            };
            let text = text(font_class(*font), hue, Point::new(x, rect.top + 12.0), anchor, words);
            let ground = Rect::around(rect.centre(), rect.width() + 2.0, rect.height() - 1.0);
            html! { <>{ for is_bare.then(|| area(&ground, classes!("clearing"))) }{ text }</> }
        }
    }
}

pub fn path(class: &'static str, hue: &'static str, d: String) -> Html {
    html! { <path class={classes!(class, hue)} {d} /> }
}

fn text(
    class: &'static str,
    hue: &'static str,
    at: Point,
    anchor: Option<&'static str>,
    words: &str,
) -> Html {
    html! {
        <text class={classes!(class, hue)} x={px(at.x)} y={px(at.y)} text-anchor={anchor}>
            { words }
        </text>
    }
}

fn filled(rect: &Rect, fill: Fill, hue: &'static str) -> Html {
    let (class, radius) = match fill {
        Fill::Wait => return wait(rect, hue),
        Fill::CutOff => ("cut-off", 0.0),
        Fill::ForcedWrite => ("forced-write", 0.0),
        Fill::Chip => ("holding", 7.0),
        Fill::Act => ("act", 7.0),
        Fill::Solid => ("outcome", 7.0),
        Fill::Fold => ("folded", 4.0),
        Fill::Note => ("annotation", 6.0),
        Fill::Name { is_client } => ("lane-head", if is_client { 4.0 } else { 11.0 }),
        Fill::Frame => ("block", 6.0),
        Fill::Tint => ("tint", 0.0),
        Fill::Activation => ("activation", 2.0),
        Fill::Bar(Bar::Byzantine) => ("is-byzantine", 0.0),
        Fill::Bar(Bar::Blocked) => ("is-blocked", 3.0),
        Fill::Bar(Bar::Paused) => ("is-paused", 3.0),
        Fill::Bar(Bar::Value) => ("is-holding", 2.0),
        Fill::Bar(Bar::Leader) => ("is-leader", 3.0),
        Fill::Bar(Bar::Operation) => ("is-waiting", 3.0),
        Fill::Bar(Bar::Down) => return stopped_lane(rect, hue),
    };
    html! {
        <rect
            class={classes!(class, hue)} x={px(rect.left)} y={px(rect.top)}
            width={px(rect.width())} height={px(rect.height())} rx={px(radius)}
        />
    }
}

/// The dotted lane of a node that is down, which covers its line and its bars.
fn stopped_lane(rect: &Rect, hue: &'static str) -> Html {
    let ends = [rect.top, rect.bottom].map(|y| Point::new(rect.centre().x, y));
    html! { <>{ area(rect, classes!("is-down")) }{ path("stopped", hue, polyline(&ends)) }</> }
}

/// A gap in the lanes between two dotted lines.
fn wait(rect: &Rect, hue: &'static str) -> Html {
    let across = |y: f64| line(Point::new(rect.left, y), Point::new(rect.right, y));
    let lines = across(rect.top) + &across(rect.bottom);
    html! { <>{ area(rect, classes!("sheet-ground")) }{ path("wait", hue, lines) }</> }
}

fn rounded(points: &[Point]) -> String {
    let [first, .., last] = points else { return String::new() };
    let mut path = format!("M{}", at(*first));
    for &[before, corner, after] in points.array_windows() {
        let towards = |other: Point| {
            at(corner.along(corner.direction(other), CORNER_RADIUS.min(corner.distance(other))))
        };
        path += &format!("L{}Q{} {}", towards(before), at(corner), towards(after));
    }
    path + "L" + &at(*last)
}

fn symbol(sign: Sign) -> &'static str {
    match sign {
        Sign::Crash => BOLT,
        Sign::Pause => PAUSE,
        Sign::Return => "M-3-5 6 0-3 5z",
        Sign::Other => "M0-6v7M0 6v.1",
    }
}

fn stroke_class(stroke: Stroke) -> &'static str {
    match stroke {
        Stroke::Lane => "lifeline",
        Stroke::Arrow => "shaft",
        Stroke::Told => "shaft strong",
        Stroke::Routine => "shaft routine",
        Stroke::UnderWay { is_told: false } => "shaft under-way",
        Stroke::UnderWay { is_told: true } => "shaft strong under-way",
        Stroke::Lost => "shaft undelivered",
        Stroke::Faint => "shaft surplus",
        Stroke::Rule => "network",
        Stroke::FaintRule => "network faint",
        Stroke::Leader => "to-margin",
        Stroke::Crack => "crack",
        Stroke::Witness => "witness",
        Stroke::Cut => "global-cut",
        Stroke::Crossing => "crossing",
        Stroke::Dashed => "shaft dashed",
        Stroke::Divider => "block dashed",
    }
}

fn font_class(font: Font) -> &'static str {
    match font {
        Font::Label => "of-message",
        Font::ToldLabel => "of-message strong",
        Font::RoutineLabel => "of-message routine",
        Font::Sentence => "of-step",
        Font::Strong => "of-landmark",
        Font::Note => "of-author",
        Font::Chip => "of-value",
        Font::LostChip => "of-value gone",
        Font::Clock => "of-time",
        Font::Aside => "of-aside",
        Font::Act => "of-act",
        Font::Solid => "of-outcome",
        Font::Name => "lane-name",
    }
}
