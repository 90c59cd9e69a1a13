//! The timelines of compared runs in one image, each under its title.

use splitbrain_layout::{Point, Size};
use yew::prelude::*;

use crate::figure::sheet::Sheet;
use crate::figure::{Document, Drawings, Figure, PALETTE, STYLES};
use crate::svg::{px, translation};
use splitbrain_layout::font::Font;

/// The least width of a side, in px. Those that do not fit beside each other stand in further rows.
const SIDE_WIDTH_MIN: f64 = 400.0;
const MARGIN: f64 = 12.0;
const TITLE_LINE: f64 = 17.0;
const TITLE_FONT: Font = Font::bold(12.0);

/// The width of each of so many sides in an image.
pub fn side_width(width: f64, count: usize) -> f64 {
    (width / columns(width, count) as f64).floor()
}

fn columns(width: f64, count: usize) -> usize {
    ((width / SIDE_WIDTH_MIN) as usize).clamp(1, count.max(1))
}

/// The SVG document of figures that have their [`side_width`] and their own titles.
pub fn svg(sides: &[Figure], width: f64, title: &str, drawings: Drawings) -> Option<String> {
    let Figure { theme, payload, .. } = *sides.first()?;
    let palette = Sheet::parse(&[PALETTE]).palette(theme);
    let (mut parts, mut top) = (Vec::new(), 0.0);
    for row in sides.chunks(columns(width, sides.len())) {
        let titles: Vec<Vec<String>> =
            row.iter().map(|side| TITLE_FONT.wrap(side.title, side.width - 2.0 * MARGIN)).collect();
        let lines = titles.iter().map(Vec::len).max().unwrap_or(0);
        let below_titles = top + MARGIN + TITLE_LINE * lines as f64;
        let (mut left, mut bottom) = (0.0, below_titles);
        for (side, lines) in row.iter().zip(titles) {
            let (drawing, size) = side.drawing_alone(drawings, &palette)?;
            parts.push(heading(lines, Point::new(left + MARGIN, top + MARGIN / 2.0)));
            let transform = translation(Point::new(left, below_titles));
            parts.push(html! { <g {transform}>{ drawing }</g> });
            (left, bottom) = (left + side.width, bottom.max(below_titles + size.height));
        }
        top = bottom;
    }
    let document =
        Document { size: Size::new(width, top), ground: "--panel", theme, title, payload };
    Some(document.svg(&parts.into_iter().collect(), STYLES))
}

fn heading(lines: Vec<String>, corner: Point) -> Html {
    let lines = lines.into_iter().zip(1_u8..).map(|(line, nth)| {
        let y = corner.y + TITLE_LINE * f64::from(nth);
        html! { <text class="of-landmark h-ink" x={px(corner.x)} y={px(y)}>{ line }</text> }
    });
    html! { <div class="sequence drawing"><svg>{ for lines }</svg></div> }
}
