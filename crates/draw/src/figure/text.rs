//! Text in a figure, whose image has no browser to break its lines.

use splitbrain_layout::font::Font;
use splitbrain_layout::{Point, Rect};
use yew::prelude::*;

use crate::svg::px;

/// The distance of lines, by the size of their font.
pub const LINE_HEIGHT: f64 = 1.35;

/// The font that `player.css` gives a text of these classes.
pub fn font_of(class: &str, font_px: f64) -> Font {
    if class.split(' ').any(|name| ["strong", "good", "bad"].contains(&name)) {
        Font::bold(font_px)
    } else {
        Font::regular(font_px)
    }
}

/// One line, whose middle is at the height of `at`.
pub fn label(class: &'static str, at: Point, font_px: f64, text: &str) -> Html {
    let anchor = ["middle", "end"].into_iter().find(|name| class.split(' ').any(|c| c == *name));
    html! {
        <text
            {class} x={px(at.x)} y={px(at.y + 0.35 * font_px)} font-size={px(font_px)}
            text-anchor={anchor}
        >
            { text }
        </text>
    }
}

/// A paragraph in the middle of a box, in the first of these fonts in which it fits. What does not
/// fit in the last one is cut off.
pub fn paragraph(class: &'static str, room: &Rect, fonts_px: &[f64], text: &str) -> Html {
    let capacity = |font_px: f64| ((room.height() / (font_px * LINE_HEIGHT)) as usize).max(1);
    let wrapped = |font_px: f64| font_of(class, font_px).wrap(text, room.width());
    let fits = |font_px: &&f64| wrapped(**font_px).len() <= capacity(**font_px);
    let Some(&font_px) = fonts_px.iter().find(fits).or(fonts_px.last()) else {
        return Html::default();
    };
    let mut rows = wrapped(font_px);
    let rest = rows.split_off(rows.len().min(capacity(font_px)).saturating_sub(1)).concat();
    rows.push(rest);
    let step = font_px * LINE_HEIGHT;
    let first = room.top + (room.height() - step * (rows.len() - 1) as f64) / 2.0;
    let rows = rows.iter().zip(0..).map(|(row, nth)| {
        let at = Point::new(room.left, first + step * f64::from(nth));
        label(class, at, font_px, &font_of(class, font_px).fit_line(row, room.width()))
    });
    html! { { for rows } }
}

/// Words in a box. They get smaller, and then take two even lines, before they are cut off.
pub fn words_in(class: &'static str, room: &Rect, [large, small]: [f64; 2], text: &str) -> Html {
    let x = if class.ends_with("middle") { room.centre().x } else { room.left };
    let width = room.width();
    let font_px = if font_of(class, large).width(text) <= width { large } else { small };
    let font = font_of(class, font_px);

    let mut lines = font.wrap(text, width.min(two_line_width(text, font) + 0.1));
    let is_single = room.height() < 2.4 * font_px || font.width(text) <= width;
    let count = lines.len().clamp(1, if is_single { 1 } else { 2 });
    let rest = lines.split_off(count - 1).concat();
    let lines = lines.iter().chain([&rest]).zip(0..).map(|(line, nth)| {
        let y = room.centre().y + (f64::from(nth) - (count - 1) as f64 / 2.0) * font_px * 1.15;
        label(class, Point::new(x, y), font_px, &font.shorten(line.trim_end(), width))
    });
    html! { { for lines } }
}

/// The least width in which a text takes two lines.
fn two_line_width(text: &str, font: Font) -> f64 {
    let breaks = text.match_indices(' ').map(|(at, _)| text.split_at(at + 1));
    let widths = breaks.map(|(a, b)| font.width(a.trim_end()).max(font.width(b)));
    widths.fold(font.width(text), f64::min)
}
