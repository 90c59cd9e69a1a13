//! The formats of traces: for each its name, how a text is recognised, and its reader. A new format
//! is a file here and a row of [`FORMATS`].

mod clock_line;
mod clock_log;
pub(crate) mod console_spans;
mod executions;
mod inspected;
mod itf;
mod jaeger;
mod json_lines;
mod logfmt;
mod maelstrom;
mod otlp;
mod own_events;
mod p_checker;
mod plain_log;
mod ruled_log;
mod span_files;
mod tla_value;
mod tlc;
mod tlc_json;
mod tlc_output;
mod tlc_toolbox;
mod zipkin;

use crate::trace::read::options::Setting;
use crate::trace::read::order::Placing;
use crate::trace::read::origin::Origin;
use crate::trace::read::problem::{Problem, TraceError, is_of_clients};
use crate::trace::read::report::Reporter;
use crate::trace::read::text_json::{self, JsonFault, TextJson, Wanted};
use crate::trace::read::trace::Trace;

/// The expressions by which a log is read, as ShiViz has them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Rule {
    /// The regular expression that matches an event, with the groups `host`, `event` and `clock`.
    pub expression: String,
    /// The regular expression that separates executions; may be empty.
    pub delimiter: String,
}

impl Rule {
    /// The rule by which every line is an event. It opens any log, until there is a better one.
    pub fn lines() -> Rule {
        Rule { expression: "(?<event>.+)".to_string(), delimiter: String::new() }
    }
}

/// The text of a trace with the settings for reading it.
pub struct Input<'a> {
    /// The text, with line breaks as on Unix.
    pub text: &'a str,
    /// The part that is wanted, if the text has several.
    pub part: Option<&'a str>,
    pub rule: Option<&'a Rule>,
    pub placing: Placing<'a>,
    /// Supplies the user's overrides, and collects what the reader assumes and leaves out.
    pub report: &'a Reporter<'a>,
}

impl Input<'_> {
    /// Fails if a part was asked for, because the format has a single execution.
    fn refuse_part(&self) -> Result<(), TraceError> {
        let missing =
            |part: &str| TraceError::whole(Problem::NoSuchPart { part: part.to_string() });
        self.part.map(missing).map_or(Ok(()), Err)
    }
}

pub struct Format {
    /// The value of the setting `format`. Several rows may share one.
    pub name: &'static str,
    pub origin: Origin,
    recognizes: fn(&str) -> bool,
    read: fn(&Input) -> Result<Trace, TraceError>,
}

const fn format(
    name: &'static str,
    origin: Origin,
    recognizes: fn(&str) -> bool,
    read: fn(&Input) -> Result<Trace, TraceError>,
) -> Format {
    Format { name, origin, recognizes, read }
}

/// The format of logs that are read by a [`Rule`].
pub const PATTERN: &str = "pattern";

/// All formats in the order of detection: a text has the first one that recognizes it.
pub const FORMATS: &[Format] = &[
    format(PATTERN, Origin::ShiViz, ruled_log::recognizes, ruled_log::read),
    format("events", Origin::Events, own_events::recognizes, own_events::read),
    format("otlp", Origin::Otlp, otlp::recognizes, span_files::read),
    format("jaeger", Origin::Jaeger, jaeger::recognizes, span_files::read),
    format("zipkin", Origin::Zipkin, zipkin::recognizes, span_files::read),
    format("otel-console", Origin::Otlp, console_spans::recognizes, span_files::read),
    format("tlc-json", Origin::Tlc, tlc_json::recognizes, tlc_json::read),
    format("tlc-toolbox", Origin::Tlc, tlc_toolbox::recognizes, tlc_toolbox::read),
    format("p", Origin::JsonLines, p_checker::recognizes, p_checker::read),
    format("itf", Origin::Itf, itf::recognizes, itf::read),
    format("json-lines", Origin::JsonLines, json_lines::recognizes, json_lines::read),
    format("tlc", Origin::Tlc, tlc::recognizes, tlc::read),
    format("shiviz", Origin::ShiViz, clock_log::recognizes, clock_log::read),
    format("json-lines", Origin::JsonLines, has_unknown_objects, json_lines::read),
    format("logfmt", Origin::ShiViz, logfmt::recognizes, logfmt::read),
    format("plain", Origin::ShiViz, is_unknown_log, plain_log::read),
];

/// Whether a text is a log, and not a JSON document of an unknown form.
fn is_unknown_log(text: &str) -> bool {
    unknown(text).problem == Problem::NothingFound
}

fn has_unknown_objects(text: &str) -> bool {
    json_lines::has_objects(text) && is_unknown_log(text)
}

/// The values of the setting `format`.
pub fn format_names() -> Vec<&'static str> {
    let mut names = Vec::new();
    for format in FORMATS {
        if !names.contains(&format.name) {
            names.push(format.name);
        }
    }
    names
}

/// The name of the format that a text looks like.
pub fn detect(text: &str) -> Option<&'static str> {
    FORMATS.iter().find(|format| (format.recognizes)(text)).map(|format| format.name)
}

/// Whether a text has a format that only traces have. JSON lines, logfmt and plain text may be
/// anything else, such as settings.
pub fn has_trace_format(text: &str) -> bool {
    // Taken out of the table at compile time, so that a caller does not link the readers.
    const RECOGNIZERS: [fn(&str) -> bool; FORMATS.len()] = {
        let mut all: [fn(&str) -> bool; FORMATS.len()] = [|_| false; FORMATS.len()];
        let mut at = 0;
        while at < all.len() {
            if !matches!(FORMATS[at].name.as_bytes(), b"json-lines" | b"logfmt" | b"plain") {
                all[at] = FORMATS[at].recognizes;
            }
            at += 1;
        }
        all
    };
    RECOGNIZERS.iter().any(|recognizes| recognizes(text))
}

/// Whether files in these two formats make one trace. All formats of spans have one reader.
pub(crate) fn can_join(one: &str, other: &str) -> bool {
    let has_spans =
        |name| FORMATS.iter().any(|format| format.name == name && format.origin.has_spans());
    one == other || (has_spans(one) && has_spans(other))
}

/// Reads a text in the format it has, or only in the one that the user or a link names.
pub fn read(input: &Input, origin: Option<Origin>) -> Result<Trace, TraceError> {
    let names = format_names();
    let given = input.report.given_among(Setting::Format, &names)?;
    let name = given.or(input.rule.map(|_| PATTERN));
    let mut wanted = FORMATS.iter().filter(|format| match name {
        Some(name) => format.name == name,
        None => origin.is_none_or(|origin| format.origin == origin),
    });
    let format = wanted.clone().find(|format| (format.recognizes)(input.text));
    // If a named format does not recognize the text, its reader still gives the best error.
    let is_named = name.is_some() || origin.is_some();
    let format = if format.is_none() && is_named { wanted.next_back() } else { format };
    let Some(format) = format else { return Err(unknown(input.text)) };
    input.report.assume(Setting::Format, format.name, &names);
    input.report.note(
        "unused_option",
        usize::from(input.rule.is_some() && format.name != PATTERN),
        format!("The expression does not apply to the format {} and was ignored.", format.name),
        format!("表达式不适用于 {} 格式，已忽略。", format.name),
    );
    let trace = (format.read)(input)?;
    Ok(Trace { origin: format.origin, ..trace })
}

/// Whether a text begins as a JSON list of objects or texts does. The lines of many logs begin with
/// a bracket, too.
pub fn is_list(text: &str) -> bool {
    let inside = text.trim_start_matches(|c: char| c == '[' || c.is_whitespace());
    text.trim_start().starts_with('[') && (inside.is_empty() || inside.starts_with(['{', '"']))
}

/// Why a text has no known format.
fn unknown(text: &str) -> TraceError {
    if !text.trim_start().starts_with('{') && !is_list(text) && text_json::parse(text).is_err() {
        return TraceError::whole(Problem::NothingFound);
    }
    let mut end = 0;
    match text_json::next(text, &mut end) {
        Err(fault) => json_error(text, fault),
        Ok(json) => {
            let json = json.unwrap_or(TextJson::Null);
            let object = json.list().first().unwrap_or(&json);
            let fields = object.fields().iter().take(5).map(|(name, _)| name.to_string());
            let fields: Vec<String> = fields.collect();
            // An expression can read a log that has a value in each line.
            let is_log = !text[..end].trim().contains('\n') && !text[end..].trim().is_empty();
            TraceError::whole(if is_log && !is_of_clients(&fields) {
                Problem::NothingFound
            } else {
                Problem::UnknownJson { fields }
            })
        }
    }
}

fn json_error(text: &str, fault: JsonFault) -> TraceError {
    let line = executions::line_number(text, fault.at.min(text.len()));
    match fault.wanted {
        Wanted::Less => TraceError::whole(Problem::TooDeep),
        _ => TraceError::at(line, Problem::Json(fault)),
    }
}
