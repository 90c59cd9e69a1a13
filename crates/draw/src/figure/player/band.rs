//! The words of a figure: its title, and the band under the picture, which has the note and below
//! it the first violation once that has happened.

use splitbrain_layout::Rect;
use splitbrain_presentation::player::Moment;
use yew::prelude::*;

use crate::figure::player::shapes::{MARGIN, NARROW, inset};
use crate::figure::text::{LINE_HEIGHT, paragraph, words_in};
use crate::svg::area;
use splitbrain_layout::font::Font;

/// The height of the band in a low figure, and the usual ones.
pub(crate) const LOW: f64 = 64.0;
pub const USUAL: f64 = 100.0;
const ON_PHONES: f64 = 130.0;
const PADDING: f64 = 4.0;
const FOOT_HEIGHT: f64 = 27.0;
const FONTS_PX: [f64; 4] = [16.0, 15.0, 14.0, 13.0];

/// A moment of the first side, and what is said of it.
#[derive(Clone, Debug, Default)]
pub struct Frame {
    pub at: Moment,
    pub note: String,
    /// Whether the note is that of an earlier scene.
    pub is_faded: bool,
    /// Empty unless a property is violated by then.
    pub violation: String,
}

/// The height in which a note is whole.
pub fn height(note: &str, width: f64) -> f64 {
    let [.., font_px] = FONTS_PX;
    let lines = Font::regular(font_px).wrap(note, width - 2.0 * MARGIN).len() as f64;
    let needed = (lines * font_px * LINE_HEIGHT).ceil() + PADDING + FOOT_HEIGHT;
    needed.max(if width < NARROW { ON_PHONES } else { USUAL })
}

/// Whether the last line is always kept free, so that a violation does not move the note.
pub(crate) fn has_foot(band: &Rect) -> bool {
    band.height() >= USUAL
}

pub fn foot(band: &Rect) -> Rect {
    Rect::new(MARGIN, band.bottom - FOOT_HEIGHT, band.width() - 2.0 * MARGIN, FOOT_HEIGHT)
}

pub fn title(text: &str, room: &Rect) -> Html {
    let words = paragraph("strong", &inset(room, MARGIN, 0.0), &FONTS_PX, text);
    html! { <g class="saved">{ area(room, classes!("bar")) }{ words }</g> }
}

pub fn draw(frame: &Frame, band: &Rect) -> Html {
    let foot = foot(band);
    let is_shared = has_foot(band) || !frame.violation.is_empty();
    let bottom = if is_shared { foot.top } else { band.bottom - PADDING };
    let room = Rect { top: band.top + PADDING, bottom, ..foot };
    let look = if frame.is_faded { "faded" } else { "" };
    html! {
        <g class="saved">
            { area(band, classes!("band")) }
            <g class="told">{ paragraph(look, &room, &FONTS_PX, &frame.note) }</g>
            if !frame.violation.is_empty() {
                { words_in("bad violated", &foot, [13.0, 11.0], &frame.violation) }
            }
        </g>
    }
}
