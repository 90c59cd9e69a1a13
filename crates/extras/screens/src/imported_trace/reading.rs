//! Parses a trace's text again: for another execution, another time axis, or a regular expression
//! that is being typed.

use std::rc::Rc;

use splitbrain_import::trace::read::{Options, Reading, Rule, Source, TraceError};
use splitbrain_page::features::notices::problems::sentence;

use crate::imported_trace::state::ImportedTrace;

/// The most bytes parsed for the preview of an expression that is being typed.
const PREVIEW_BYTES_MAX: usize = 256 << 10;

/// A parsed trace, with the source and options that produced it.
pub struct Read {
    pub source: Source,
    pub options: Options,
    pub reading: Reading,
}

pub fn read(source: Source, options: Options) -> Result<Read, TraceError> {
    let reading = source.read_with(&options)?;
    Ok(Read { source: Source { origin: Some(reading.trace.origin), ..source }, options, reading })
}

/// Previews `rule` on the start of the text. If it fails to parse, the error is shown and the
/// previous events stay.
pub fn preview(opened: &mut ImportedTrace, rule: Rule) {
    let rule = (!rule.expression.trim().is_empty()).then_some(rule);
    let source =
        Source { rule, part: None, beside: None, origin: None, ..(*opened.source).clone() };
    // Reset the overrides, which name fields of the previous parse.
    opened.options = Options::default();
    let text = source.text.clone();
    let mut end = text.len().min(PREVIEW_BYTES_MAX);
    if end < text.len() {
        end = text.as_bytes()[..end].iter().rposition(|byte| *byte == b'\n').unwrap_or(0);
    }
    let read = Source { text: text[..end].into(), ..source.clone() }.read_with(&opened.options);
    opened.source = Rc::new(source);
    match read {
        Ok(Reading { trace, report, .. }) => {
            opened.problem = None;
            opened.is_beginning = end < text.len();
            opened.whole = Rc::new(trace);
            opened.report = Rc::new(report);
            (opened.lanes, opened.from) = Default::default();
        }
        Err(error) => opened.problem = Some(sentence(&error.message())),
    }
}
