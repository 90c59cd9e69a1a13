//! The pictures on the front page: those of the cards that are no protocol's, and line icons.

use splitbrain_draw::symbols::CROWN;
use splitbrain_protocols::listing::Shape;
use splitbrain_protocols::listing::Shape::{Cell, Crown, Disc, Path};
use yew::prelude::*;

pub const CHAIN: &[Shape] = &[
    Path("wire", "M12 14 30 42l20-26"),
    Disc("blue", 12, 14, 11),
    Crown(12, 14),
    Disc("blue", 30, 42, 7),
    Disc("plain", 50, 16, 7),
];

pub const EXPERIMENTS: &[Shape] = &[
    Path("wire", "M5 6v44h51"),
    Path("thick blue", "M9 44h6c4 0 3-32 10-32h29"),
    Path("thick orange", "M20 44h4v-9h11v-7h11v-5h8"),
    Disc("plain", 35, 28, 4),
];

pub const EXERCISES: &[Shape] = &[
    Path("thick blue", "M7 10h14M14 22h10M7 46h8"),
    Path("thick sky", "M29 10h22M32 22h12"),
    Path("thick orange", "M14 34h14"),
    Path("thick green", "M37 41l6 6 11-14"),
];

pub const CHALLENGES: &[Shape] = &[
    Disc("blue", 13, 28, 11),
    Crown(13, 28),
    Disc("blue", 47, 28, 11),
    Crown(47, 28),
    Path("split", "M33 5l-5 17 5 11-6 18"),
];

pub const ARROW: &str = "M4 10h12M11.5 5.5 16 10l-4.5 4.5";
pub const CHEVRON: &str = "M8 5l5 5-5 5";
pub const CHECK: &str = "M4.5 10.5 8 14l7.5-8";
pub const VIOLATED: &str = "M6.5 6.5l7 7m0-7-7 7";
pub const TREE: &str = "M10 6v8M4 14v-4h12v4M8 2h4v4H8zM2.5 14h3v3h-3zm6 0h3v3h-3zm6 0h3v3h-3z";
pub const HISTORY: &str = "M3 5h8M3 3v4M11 3v4M7 10.5h10M7 8.5v4M17 8.5v4M4 16l2 2 4-4";
pub const TRACE: &str = "M2 4h16M2 16h16M5 4l4 12M11 16l4-12";
pub const TERMINAL: &str = "M2.5 4h15v12h-15zM5.5 7.5 8 10l-2.5 2.5M10 12.5h4";
pub const CODE: &str = "M6.5 6 2.5 10l4 4M13.5 6l4 4-4 4M11.2 4 8.8 16";

pub fn card_picture(shapes: &[Shape]) -> Html {
    let shapes = shapes.iter().map(|shape| match *shape {
        Path(class, d) => html! { <path {class} {d} /> },
        Disc(class, x, y, r) => {
            html! { <circle {class} cx={x.to_string()} cy={y.to_string()} r={r.to_string()} /> }
        }
        Cell(class, x, y) => html! {
            <rect {class} x={x.to_string()} y={y.to_string()} width="11" height="11" rx="2" />
        },
        Crown(x, y) => html! {
            <path class="on-blue" d={CROWN} transform={format!("translate({x} {y}) scale(.75)")} />
        },
    });
    html! { <svg class="sign" viewBox="0 0 60 56" aria-hidden="true">{ for shapes }</svg> }
}

/// Draws a path in a square of 20 units, in the colour of the text around it.
pub fn line_icon(d: &'static str) -> Html {
    html! { <svg class="icon" viewBox="0 0 20 20" aria-hidden="true"><path {d} /></svg> }
}
