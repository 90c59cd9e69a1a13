//! Decides what any input is: a file, a pasted text, an argument, or the text of an element. The
//! tools take what is theirs, and [the visualizer](visualizer) classifies the rest.

pub use splitbrain_import::InputKind;
use splitbrain_import::detect_decoded;
use splitbrain_import::trace::read::Source;
use splitbrain_import::trace::read::formats::has_trace_format;
use splitbrain_render::input::{self as visualizer, classify_written, is_named_as_log};
use splitbrain_scenario::encoding::{DecodedFile, decode};
use splitbrain_scenario::link::repair::sealed_link_in;
use splitbrain_servers::detect::is_servers;

/// Classifies an input. `name` is the name of its file, or empty if it has none.
///
/// The first kind that is recognized wins: Mermaid, steps, a script, a link with its checksum, a
/// history, a scenario in JSON, a trace, servers. What is left is a link if it is one line, or else
/// a log.
pub fn classify<'a>(name: &str, bytes: &'a [u8]) -> InputKind<'a> {
    classify_decoded(name, &decode(bytes))
}

/// Like [`classify`], for a file that has been decoded.
pub fn classify_decoded<'a>(name: &str, file: &DecodedFile<'a>) -> InputKind<'a> {
    classify_for_tools(name, file)
        .unwrap_or_else(|| visualizer::classify_decoded(name, file).into())
}

/// A history, a trace, servers or a binary file; `None` for an input of the visualizer.
fn classify_for_tools<'a>(name: &str, file: &DecodedFile<'a>) -> Option<InputKind<'a>> {
    if classify_written(name, file, |text| is_surely_trace(name, text)).is_some() {
        return None;
    }
    match detect_decoded(name, file) {
        InputKind::Link(text) if sealed_link_in(&text).is_none() && has_servers(name, &text) => {
            Some(InputKind::Servers(Source::of_text(name, &text)))
        }
        // Only a log may have invalid bytes.
        InputKind::Trace(source) if has_servers(name, &source.text) => {
            file.invalid.is_none().then_some(InputKind::Servers(source))
        }
        kind @ (InputKind::History(_) | InputKind::Trace(_) | InputKind::Binary) => Some(kind),
        _ => None,
    }
}

/// Whether the name or the format of a text shows that it is a trace, and not just any text.
pub fn is_surely_trace(name: &str, text: &str) -> bool {
    is_named_as_log(name) || has_trace_format(text)
}

fn has_servers(name: &str, text: &str) -> bool {
    is_servers(text) && !is_surely_trace(name, text)
}
