//! The faults of an imported history on a time axis, with labels that do not overlap.

use splitbrain_layout::font::Font;

use crate::history::layout::TimeAxis;
use crate::history::view::faults::FaultSpan;

const FONT: Font = Font::regular(12.0);
/// The total horizontal padding of a label, in px.
const PADDING: f64 = 10.0;
const LABEL_CHARS_MAX: usize = 120;

#[derive(Clone, Debug, PartialEq)]
pub struct FaultMark {
    pub from: f64,
    pub to: f64,
    /// As much of the text as fits before the next fault.
    pub label: String,
}

/// The marks of the faults in view. `faults` must be sorted by start.
pub fn marks(mut faults: Vec<FaultSpan>, axis: &TimeAxis) -> Vec<FaultMark> {
    faults.retain(|fault| fault.span.end >= axis.span.start && fault.span.start <= axis.span.end);
    let ends = faults.iter().skip(1).map(|next| axis.x(next.span.start)).chain([axis.right]);
    let marks = faults.iter().zip(ends).map(|(fault, end)| {
        let (from, to) = (axis.x(fault.span.start), axis.x(fault.span.end));
        FaultMark { from, to, label: fitted(&fault.text, end - from - PADDING) }
    });
    marks.collect()
}

fn fitted(text: &str, width: f64) -> String {
    if FONT.width(text) <= width {
        return text.to_string();
    }
    let ends = text.char_indices().skip(1).take(LABEL_CHARS_MAX);
    let cuts = ends.map(|(end, _)| format!("{}…", &text[..end]));
    cuts.take_while(|cut| FONT.width(cut) <= width).last().unwrap_or_default()
}
