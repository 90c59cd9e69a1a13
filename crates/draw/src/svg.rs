//! Shapes that several drawings use: glyphs, crosses, texts, numbers as attributes.

use splitbrain_layout::label_placer::{Anchor, Label};
use splitbrain_layout::{Point, Rect, Size};
use splitbrain_presentation::player::{ClusterInfo, Glyph, Hue};
use splitbrain_sim::protocol::NodeId;
use yew::prelude::*;

const FEW_NODES_MAX: usize = 12;

/// A length or coordinate as an attribute, rounded to a tenth of a pixel.
pub fn px(value: f64) -> AttrValue {
    let mut text = String::new();
    add_px(&mut text, value);
    AttrValue::from(text)
}

/// Writes digits by itself: a drawing has thousands of numbers, and `format!` is slow.
fn add_px(text: &mut String, value: f64) {
    let tenths = (value * 10.0).round() as i32;
    if tenths < 0 {
        text.push('-');
    }
    let tenths = tenths.unsigned_abs();
    add_digits(text, tenths / 10);
    if !tenths.is_multiple_of(10) {
        text.push('.');
        add_digits(text, tenths % 10);
    }
}

fn add_digits(text: &mut String, number: u32) {
    if number >= 10 {
        add_digits(text, number / 10);
    }
    text.push(char::from(b'0' + (number % 10) as u8));
}

/// A path from pieces, each a command and the number that follows it.
fn path(pieces: &[(&str, f64)]) -> String {
    let mut path = String::with_capacity(8 * pieces.len());
    for (command, value) in pieces {
        path.push_str(command);
        add_px(&mut path, *value);
    }
    path
}

pub fn at(point: Point) -> String {
    path(&[("", point.x), (" ", point.y)])
}

pub fn line(from: Point, to: Point) -> String {
    polyline(&[from, to])
}

pub fn polyline(points: &[Point]) -> String {
    let mut path = String::with_capacity(12 * points.len());
    for (index, point) in points.iter().enumerate() {
        path.push(if index == 0 { 'M' } else { 'L' });
        add_px(&mut path, point.x);
        path.push(' ');
        add_px(&mut path, point.y);
    }
    path
}

fn polygon(corners: &[Point]) -> String {
    polyline(corners) + "z"
}

/// An arrowhead at the end of a line.
pub fn head(from: Point, tip: Point, length: f64) -> String {
    let direction = from.direction(tip);
    let back = tip.along(direction, -length);
    let aside = direction.turned();
    let (left, right) = (back.along(aside, length * 0.45), back.along(aside, -length * 0.45));
    polygon(&[tip, left, right])
}

pub fn cross(centre: Point, half: f64) -> String {
    let corner = |dx: f64, dy: f64| Point::new(centre.x + dx * half, centre.y + dy * half);
    line(corner(-1.0, -1.0), corner(1.0, 1.0)) + &line(corner(-1.0, 1.0), corner(1.0, -1.0))
}

/// The outline of a message type's glyph.
pub fn glyph(glyph: Glyph, centre: Point, half: f64) -> String {
    let Point { x, y } = centre;
    let corner = |dx: f64, dy: f64| Point::new(x + dx * half, y + dy * half);
    match glyph {
        Glyph::Disc | Glyph::Ring => circle(centre, half),
        Glyph::Square => {
            let d = 0.88;
            polygon(&[corner(-d, -d), corner(d, -d), corner(d, d), corner(-d, d)])
        }
        Glyph::Diamond => {
            let d = 1.22;
            polygon(&[corner(0., -d), corner(d, 0.), corner(0., d), corner(-d, 0.)])
        }
        Glyph::Triangle => polygon(&[corner(0.0, -1.2), corner(1.1, 0.8), corner(-1.1, 0.8)]),
    }
}

pub fn circle(centre: Point, radius: f64) -> String {
    let (left, r, d) = (centre.x - radius, radius, radius * 2.0);
    let start = [("M", left), (" ", centre.y)];
    let halves = [("a", r), (" ", r), (" 0 1 0 ", d), (" 0a", r), (" ", r), (" 0 1 0 -", d)];
    path(&start) + &path(&halves) + " 0z"
}

pub const fn hue_class(hue: Hue) -> &'static str {
    match hue {
        Hue::Blue => "h-blue",
        Hue::Sky => "h-sky",
        Hue::Green => "h-green",
        Hue::Orange => "h-orange",
        Hue::Red => "h-red",
        Hue::Pink => "h-pink",
        Hue::Ink => "h-ink",
    }
}

/// The colours of a ring's nodes. They are more than the hues, and none is red or a second blue.
const OWNER_CLASSES: [&str; 10] = [
    "h-blue",
    "h-green",
    "h-orange",
    "h-pink",
    "h-violet",
    "h-ink",
    "h-teal",
    "h-brown",
    "h-olive",
    "h-magenta",
];

/// The class that gives a node of a ring its colour, in every picture.
pub fn owner_class(node: NodeId) -> &'static str {
    OWNER_CLASSES[node.index() % OWNER_CLASSES.len()]
}

pub(crate) fn anchor_name(anchor: Anchor) -> &'static str {
    match anchor {
        Anchor::Start => "start",
        Anchor::Middle => "middle",
        Anchor::End => "end",
    }
}

pub fn text(label: &Label, class: Classes) -> Html {
    let anchor = anchor_name(label.anchor);
    html! {
        <text {class} x={px(label.at.x)} y={px(label.at.y)} text-anchor={anchor}>
            { &label.text }
        </text>
    }
}

/// A label that changes its place in every frame while `is_moving`. A browser lays text out again
/// when its coordinates change, but not when a group around it moves.
pub(crate) fn moving_text(label: &Label, class: Classes, is_moving: bool) -> Html {
    if !is_moving {
        return text(label, class);
    }
    let still = Label { at: Point::default(), ..label.clone() };
    html! { <g transform={translation(label.at)}>{ text(&still, class) }</g> }
}

pub fn translation(to: Point) -> String {
    format!("translate({})", at(to))
}

/// A layer of a drawing, which is laid out and painted apart from the others.
/// A scale for a transform, rounded down so that what it enlarges stays inside its box.
pub fn factor(scale: f64) -> String {
    let thousandths = (scale * 1_000.0 + 0.01) as u32;
    format!("{}.{:03}", thousandths / 1_000, thousandths % 1_000)
}

pub fn layer(size: Size, content: Html) -> Html {
    let (width, height) = (px(size.width), px(size.height));
    // The layer itself is nothing to a screen reader. What it contains may have a name.
    html! { <svg class="layer" {width} {height} role="none">{ content }</svg> }
}

pub fn area(rect: &Rect, class: Classes) -> Html {
    html! {
        <rect
            {class} x={px(rect.left)} y={px(rect.top)} width={px(rect.width().max(0.0))}
            height={px(rect.height().max(0.0))}
        />
    }
}

/// A sheet over all that lies to the right of a corner and below it. The browser moves it without
/// painting anything again.
pub fn cover(corner: Point, is_opaque: bool) -> Html {
    let style = format!("transform:translate({}px,{}px)", px(corner.x), px(corner.y));
    html! { <div class={classes!("cover", is_opaque.then_some("opaque"))} {style} /> }
}

/// Whether a drawing has so many nodes that painting all of it takes longer than a frame.
pub fn has_many_nodes(cluster: &ClusterInfo) -> bool {
    cluster.nodes.len() > FEW_NODES_MAX
}

/// The classes of a layer that changes in every frame. Among many nodes it gets a bitmap of its
/// own, so that the browser need not paint the other layers again.
pub(crate) fn moving_class(cluster: &ClusterInfo) -> Classes {
    classes!("layer", has_many_nodes(cluster).then_some("composited"))
}

/// Whether the key presses the focused element, as Enter and Space do.
pub fn is_press(event: &KeyboardEvent) -> bool {
    let pressed = matches!(event.key().as_str(), "Enter" | " ");
    if pressed {
        event.prevent_default();
        event.stop_propagation();
    }
    pressed
}

/// The pointer's position on the screen.
pub fn screen(event: &MouseEvent) -> (f64, f64) {
    (f64::from(event.client_x()), f64::from(event.client_y()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_short() {
        let texts = [0.0, 12.0, 12.34, -0.04, -1.25].map(|value| px(value).to_string());
        assert_eq!(texts, ["0", "12", "12.3", "0", "-1.3"]);
    }
}
