//! A plot as a saved player: the plot, and below it the result.

use splitbrain_layout::{Point, Rect, Size};
use yew::prelude::*;

use crate::figure::player::fit::fitted;
use crate::figure::player::layout::TRANSPORT_HEIGHT;
use crate::figure::player::saved::STYLES;
use crate::figure::player::shapes::MARGIN;
use crate::figure::player::{Frame, band};
use crate::figure::text::label;
use crate::figure::{Document, PALETTE};

const BAND_HEIGHT: f64 = band::USUAL;

/// Returns the SVG document, in which `result` is the note and `runs` stands for the time. `plot`
/// draws for a given room, with the style sheet `styles`.
pub fn with_result(
    document: &Document,
    plot: &dyn Fn(Size) -> Option<(Html, Size)>,
    styles: &str,
    result: &str,
    runs: &str,
) -> Option<String> {
    let Size { width, height } = document.size;
    let band = Rect::new(0.0, height - TRANSPORT_HEIGHT - BAND_HEIGHT, width, BAND_HEIGHT);
    let has_band = band.top >= 2.0 * BAND_HEIGHT && !result.is_empty();
    let stage = Rect::new(0.0, 0.0, width, if has_band { band.top } else { height });
    let (plot, placed) = fitted(&stage, plot)?;

    let frame = Frame { note: result.to_string(), ..Frame::default() };
    let corner = Point::new(width - MARGIN, height - TRANSPORT_HEIGHT / 2.0);
    let drawing = html! {
        <>
            { placed.group(plot) }
            if has_band {
                { band::draw(&frame, &band) }
                <g class="saved">{ label("strong end", corner, 14.0, runs) }</g>
            }
        </>
    };
    Some(document.svg(&drawing, &[PALETTE, styles, STYLES]))
}
