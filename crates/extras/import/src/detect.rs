//! Tells what a real system has recorded from the [visualizer's inputs](input), for the command
//! line and the page alike.

use std::borrow::Cow;

use splitbrain_scenario::address::payload_of;
use splitbrain_scenario::encoding::{DecodedFile, InvalidText, decode};
use splitbrain_scenario::file::FILE_BYTES_MAX;
use splitbrain_scenario::input;
use splitbrain_scenario::link::repair::sealed_link_in;

use crate::history::read::is_history;
use crate::trace::read::formats::has_trace_format;
use crate::trace::read::{Source, is_list, is_scenario};

const LOG_EXTENSIONS: [&str; 3] = [".log", ".jsonl", ".out"];
/// Substrings that logs have and prose rarely has: vector clocks, Jepsen's keywords, TLC's states,
/// and ShiViz's regular expressions.
const LOG_MARKERS: [&str; 6] = ["{", " :", "State 1: ", "@!@!@", "(?<", "(?P<"];

/// The [visualizer's kinds](input::InputKind) of input, and those of the tools.
///
/// [`detect`] returns no `Steps`, `Mermaid` or `Servers`. The renderer's `classify` adds those,
/// because it knows the catalog and the formats of proxies.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum InputKind<'a> {
    Steps(String),
    Mermaid(String),
    Link(Cow<'a, str>),
    Scenario(Cow<'a, str>),
    Script(Cow<'a, str>),
    Picture,
    Invalid(InvalidText),
    /// The invocations and responses of a real system's clients.
    History(Cow<'a, str>),
    /// The log, spans or states of a real system. Only a log may have had invalid bytes, of which
    /// the caller has to [warn](InvalidText::warning).
    Trace(Source),
    /// A list of servers or the configuration of a proxy, as the log that it could be read as.
    Servers(Source),
    /// A module or a recording. [`binary_kind`] tells which.
    Binary,
}

impl<'a> From<input::InputKind<'a>> for InputKind<'a> {
    fn from(kind: input::InputKind<'a>) -> InputKind<'a> {
        match kind {
            input::InputKind::Steps(text) => InputKind::Steps(text),
            input::InputKind::Mermaid(text) => InputKind::Mermaid(text),
            input::InputKind::Link(text) => InputKind::Link(text),
            input::InputKind::Scenario(text) => InputKind::Scenario(text),
            input::InputKind::Script(text) => InputKind::Script(text),
            input::InputKind::Picture => InputKind::Picture,
            input::InputKind::Invalid(invalid) => InputKind::Invalid(invalid),
        }
    }
}

/// A binary file that belongs to a test of a real program.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BinaryKind {
    /// A WebAssembly module.
    Module,
    /// A recording of `splitbrain test --record`.
    Recording,
}

/// Recognizes a module or a recording by its first bytes. The rest may still be damaged.
pub fn binary_kind(bytes: &[u8]) -> Option<BinaryKind> {
    match bytes.strip_prefix(b"splitbrain recording ") {
        Some([b'0'..=b'9', ..]) => Some(BinaryKind::Recording),
        _ => bytes.starts_with(b"\0asm").then_some(BinaryKind::Module),
    }
}

/// Detects the kind of an input. `name` is the name of its file, or empty if it was pasted, piped
/// or given as an argument.
pub fn detect<'a>(name: &str, bytes: &'a [u8]) -> InputKind<'a> {
    detect_decoded(name, &decode(bytes))
}

/// Like [`detect`], for a file that has been decoded.
pub fn detect_decoded<'a>(name: &str, file: &DecodedFile<'a>) -> InputKind<'a> {
    if binary_kind(file.bytes).is_some() {
        return InputKind::Binary;
    }
    match history_or_trace(name, file) {
        Some(kind) if file.invalid.is_none() || is_log(name, file, &kind) => kind,
        _ => input::detect(name, file).into(),
    }
}

/// Whether an input is a log, as opposed to a JSON document or a file that is no text at all.
fn is_log(name: &str, file: &DecodedFile, detected: &InputKind) -> bool {
    let InputKind::Trace(source) = detected else { return false };
    let is_named = LOG_EXTENSIONS.iter().any(|extension| name.ends_with(extension));
    let is_text = || !file.text.contains('\0') || has_trace_format(&source.text);
    is_named || !name.ends_with(".json") && is_text()
}

/// `None` for an input of the visualizer.
fn history_or_trace<'a>(name: &str, file: &DecodedFile<'a>) -> Option<InputKind<'a>> {
    if input::script_or_picture(name, file).is_some() {
        return None;
    }
    let text = input::uncommented_content(file);
    let (content, is_object) = (text.trim(), input::is_object(&text));

    // A scenario's notes and a recorded file may mention links without being one.
    let may_be_link = !is_object && (name.is_empty() || !is_recording(content));
    if may_be_link && sealed_link_in(content).is_some() {
        return None;
    }
    if is_history(content) {
        return Some(InputKind::History(text));
    }
    if is_object && is_scenario(content) {
        return None;
    }

    // Any other single line is taken for a link.
    if name.ends_with(".log") && !is_object && content.contains(' ') && !content.contains('\n') {
        return Some(InputKind::Trace(Source::of_text(name, &file.log_content())));
    }
    if !is_object && !matches!(content, "null" | "[]") && has_typed_link(name, content) {
        return None;
    }
    Source::of_decoded(name, file).map(InputKind::Trace)
}

/// Whether a program wrote the text: a history, a JSON list, or a log with vector clocks.
fn is_recording(text: &str) -> bool {
    const LINES_LOOKED_AT: usize = 100;
    let lines = || text.lines().take(LINES_LOOKED_AT);
    // An event takes one or two lines, and ShiViz's header two more.
    let has_clocks = lines().filter(|line| line.contains("{\"")).count() * 3 >= lines().count();
    is_history(text) || is_list(text) || (has_clocks && text.contains('\n'))
}

/// Whether a text holds a link without a checksum. In a file, it has to be the only line.
fn has_typed_link(name: &str, text: &str) -> bool {
    if text.len() > FILE_BYTES_MAX || is_list(text) {
        return false;
    }
    let has_marker = LOG_MARKERS.iter().any(|marker| text.contains(marker));
    let may_be_log = if text.contains('\n') {
        has_marker || !name.is_empty()
    } else {
        has_marker && text.starts_with('[') && !name.is_empty()
    };
    let payload = payload_of(text);
    !may_be_log && !payload.is_empty() && !payload.contains(char::is_whitespace)
}
