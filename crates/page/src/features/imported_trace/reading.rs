//! Reading the text of a trace again: in another part, by another axis, or by an expression that is
//! being typed.

use std::rc::Rc;

use splitbrain_import::trace::read::{Options, Reading, Rule, Source, TraceError};

use crate::features::notices::problems::sentence;
use crate::state::imported_trace::ImportedTrace;

/// While an expression is typed, so much of the text is read by it.
const BYTES_TYPED: usize = 256 << 10;

/// A text that was read.
pub struct Read {
    pub source: Source,
    pub options: Options,
    pub reading: Reading,
}

pub fn read(source: Source, options: Options) -> Result<Read, TraceError> {
    let reading = source.read_with(&options)?;
    Ok(Read { source: Source { origin: Some(reading.trace.origin), ..source }, options, reading })
}

/// Reads the beginning of the text by an expression that is being typed. While it is wrong, the
/// events stay as they were.
pub fn preview(opened: &mut ImportedTrace, rule: Rule) {
    let rule = (!rule.expression.trim().is_empty()).then_some(rule);
    let source =
        Source { rule, part: None, beside: None, origin: None, ..(*opened.source).clone() };
    // The overrides name fields of the way in which the text was read before.
    opened.options = Options::default();
    let text = source.text.clone();
    let mut end = text.len().min(BYTES_TYPED);
    if end < text.len() {
        end = text.as_bytes()[..end].iter().rposition(|byte| *byte == b'\n').unwrap_or(0);
    }
    let read = Source { text: text[..end].into(), ..source.clone() }.read_with(&opened.options);
    opened.source = Rc::new(source);
    match read {
        Ok(Reading { trace, report, .. }) => {
            (opened.problem, opened.is_beginning) = (None, end < text.len());
            (opened.whole, opened.report) = (Rc::new(trace), Rc::new(report));
            (opened.lanes, opened.from) = Default::default();
        }
        Err(error) => opened.problem = Some(sentence(&error.message())),
    }
}
