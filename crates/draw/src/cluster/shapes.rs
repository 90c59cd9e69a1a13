//! The shapes that the layers of the stage share.

use splitbrain_layout::{Point, Rect};
use splitbrain_presentation::cluster::groups::Group;
use splitbrain_stage::route::Route;
use yew::prelude::*;

use crate::svg::{at, cross, polyline, px, translation};

/// The distance from the middle of a line of text to its baseline.
pub(crate) const BASELINE: f64 = 4.2;
/// A disk, 9 units wide. To be stroked.
pub(crate) const DISK: &str = "M-4.5-4.5h9v9h-9zM-4.5 0h9";

/// The class that sets the colours of a group's area.
pub fn tone(group: &Group) -> &'static str {
    match group.has_quorum {
        Some(true) => "quorum",
        Some(false) => "no-quorum",
        None => "neutral",
    }
}

pub fn path(class: &'static str, d: impl Into<AttrValue>) -> Html {
    html! { <path {class} d={d.into()} /> }
}

pub fn disc(class: &'static str, centre: Point, radius: f64) -> Html {
    html! { <circle {class} cx={px(centre.x)} cy={px(centre.y)} r={px(radius)} /> }
}

/// A path that is centred on the origin, moved and scaled.
pub fn symbol(class: &'static str, d: &'static str, centre: Point, scale: f64) -> Html {
    let transform = format!("{}scale({})", translation(centre), px(scale));
    html! { <path {class} {d} {transform} /> }
}

/// A symbol on a disc.
pub fn sign(class: &'static str, d: &'static str, centre: Point, radius: f64) -> Html {
    html! { <g {class}>{ disc("", centre, radius) }{ symbol("", d, centre, radius / 11.0) }</g> }
}

/// A line of text whose middle is at the height of `at`.
pub fn words(class: &'static str, at: Point, anchor: &'static str, text: &str) -> Html {
    let (x, y) = (px(at.x), px(at.y + BASELINE));
    html! { <text {class} {x} {y} text-anchor={anchor}>{ text }</text> }
}

/// The outline of a rectangle with round corners, `grown` on every side.
pub fn rounded(rect: Rect, grown: f64, corner: f64) -> String {
    // A narrow stage can squeeze a rectangle to less than nothing, and `--` is no number in a path.
    let width = (rect.width() + 2.0 * grown).max(0.0);
    let height = (rect.height() + 2.0 * grown).max(0.0);

    let corner = corner.min(height / 2.0).min(width / 2.0);
    let start = at(Point::new(rect.left - grown + corner, rect.top - grown));
    let [r, w, h] = [corner, width - 2.0 * corner, height - 2.0 * corner].map(px);
    let arc = format!("a{r} {r} 0 0 1 ");
    format!("M{start}h{w}{arc}{r} {r}v{h}{arc}-{r} {r}h-{w}{arc}-{r}-{r}v-{h}{arc}{r}-{r}z")
}

pub(crate) fn hexagon(centre: Point, radius: f64) -> String {
    let corner = |sixth: u8| centre.along(Point::at_turn(f64::from(sixth) / 6.0), radius);
    polyline(&[0, 1, 2, 3, 4, 5].map(corner)) + "z"
}

/// A route as path data.
pub fn curve(route: Route) -> String {
    let [start, first, second, end] = route.0.map(at);
    format!("M{start}C{first} {second} {end}")
}

/// The mark of a lost message.
pub fn loss(centre: Point, radius: f64) -> Html {
    let cross = path("loss-cross", cross(centre, radius * 0.36));
    html! { <>{ disc("loss", centre, radius) }{ cross }</> }
}

/// A ring of which the share `left` remains, clockwise from the top.
pub fn timer(centre: Point, radius: f64, left: f32) -> Html {
    let share = f64::from(left).clamp(0.0, 0.999);
    let [from, to] = [0.0, share].map(|turn| at(centre.along(Point::at_turn(turn - 0.25), radius)));
    let (r, large) = (px(radius), u8::from(share > 0.5));
    let arc = format!("M{from}A{r} {r} 0 {large} 1 {to}");
    html! { <>{ disc("track", centre, radius) }{ path("timer", arc) }</> }
}

/// A group around the origin that is moved to `to`. Only a style can be animated in all browsers,
/// and only an attribute stays in a saved figure.
pub(crate) fn sliding(key: u16, class: Classes, to: Point, content: Html) -> Html {
    let style = format!("transform:translate({}px,{}px)", px(to.x), px(to.y));
    let class = classes!("slides", class);
    html! { <g {key} {class} transform={translation(to)} {style}>{ content }</g> }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_rectangle_without_room_has_an_outline_without_width() {
        let squeezed = Rect { left: 71.0, top: 10.0, right: 60.0, bottom: 40.0 };
        let empty = Rect { right: 71.0, ..squeezed };
        assert_eq!(rounded(squeezed, 0.0, 5.0), rounded(empty, 0.0, 5.0));
    }
}
