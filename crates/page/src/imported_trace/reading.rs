//! Reading the text of a trace again: in another part, by another axis, or by an expression that is
//! being typed.

use std::rc::Rc;

use splitbrain_import::trace::read::{Problem, Rule, Source, Trace, TraceError};

use crate::imported_trace::ImportedTrace;
use crate::notices::problems::sentence;

/// While an expression is typed, so much of the text is read by it.
const BYTES_TYPED: usize = 256 << 10;

/// A text that was read, and why it was read line by line.
pub struct Reading {
    pub source: Source,
    pub trace: Trace,
    pub problem: Option<TraceError>,
}

/// Reads a text. A log of unknown form is read line by line, so that its reader can write an
/// expression with the events in view.
pub fn read(source: Source) -> Result<Reading, TraceError> {
    match source.read() {
        Ok(trace) => {
            let source = Source { origin: Some(trace.origin), ..source };
            Ok(Reading { source, trace, problem: None })
        }
        Err(error) if error.problem == Problem::NothingFound && source.rule.is_none() => {
            let lines = Source { rule: Some(Rule::lines()), ..source };
            match lines.read() {
                Ok(trace) => Ok(Reading { source: lines, trace, problem: Some(error) }),
                Err(_) => Err(error),
            }
        }
        Err(error) => Err(error),
    }
}

/// Reads the beginning of the text by an expression that is being typed. While it is wrong, the
/// events stay as they were.
pub fn preview(opened: &mut ImportedTrace, rule: Rule) {
    let rule = (!rule.expression.trim().is_empty()).then_some(rule);
    let source =
        Source { rule, part: None, beside: None, origin: None, ..(*opened.source).clone() };
    let text = source.text.clone();
    let mut end = text.len().min(BYTES_TYPED);
    if end < text.len() {
        end = text.as_bytes()[..end].iter().rposition(|byte| *byte == b'\n').unwrap_or(0);
    }
    let read = Source { text: text[..end].into(), ..source.clone() }.read();
    opened.source = Rc::new(source);
    match read {
        Ok(trace) => {
            (opened.problem, opened.is_beginning) = (None, end < text.len());
            opened.whole = Rc::new(trace);
            (opened.lanes, opened.from) = Default::default();
        }
        Err(error) => opened.problem = Some(sentence(&error.message())),
    }
}
