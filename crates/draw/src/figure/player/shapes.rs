//! The measures and shapes that the parts of a figure share.

use splitbrain_layout::Rect;
use yew::prelude::*;

use crate::figure::text::paragraph;
use crate::svg::px;

/// Below this width there is room for one thing only.
pub const NARROW: f64 = 560.0;
pub const MARGIN: f64 = 14.0;
/// The space between the edge of a card and its content, above and below.
pub(crate) const CARD_PADDING: f64 = 10.0;

pub(crate) fn inset(room: &Rect, x: f64, y: f64) -> Rect {
    Rect::new(room.left + x, room.top + y, room.width() - 2.0 * x, room.height() - 2.0 * y)
}

pub fn rounded(class: impl Into<Classes>, room: &Rect, radius: f64) -> Html {
    html! {
        <rect
            class={class.into()} x={px(room.left)} y={px(room.top)} rx={px(radius)}
            width={px(room.width().max(0.0))} height={px(room.height().max(0.0))}
        />
    }
}

/// The sentence at the bottom of a card.
pub fn remark(room: &Rect, text: &str) -> Html {
    let words = paragraph("", &inset(room, 10.0, 3.0), &[13.0, 12.0, 11.0], text);
    html! { <>{ rounded("well", room, 10.0) }{ words }</> }
}
