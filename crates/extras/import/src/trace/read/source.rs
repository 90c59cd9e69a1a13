//! The text of a trace, from one file or several, and how it is to be read.

use std::borrow::Cow;
use std::rc::Rc;

use splitbrain_scenario::encoding::{DecodedFile, decode};
use splitbrain_scenario::file;
use splitbrain_scenario::link::repair::sealed_link_in;

use crate::detect::{InputKind, detect_decoded};
use crate::trace::read::formats::{self, Input, PATTERN, Rule};
use crate::trace::read::limits::{EACH, TRACE_BYTES_MAX};
use crate::trace::read::log::header;
use crate::trace::read::options::{Options, Setting};
use crate::trace::read::order::Placing;
use crate::trace::read::origin::Origin;
use crate::trace::read::problem::{Problem, TraceError};
use crate::trace::read::report::{Reading, Reporter, listed};
use crate::trace::read::text_json;
use crate::trace::read::trace::{FileStart, Trace, place};

/// The text of a trace, and the part of it that is shown.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Source {
    /// The format; `None` if the text has yet to be recognised.
    pub origin: Option<Origin>,
    /// The name of the file; empty if there was none.
    pub name: String,
    pub text: Rc<str>,
    /// For a log with several executions, the name of one; for states, the variable that makes the
    /// lanes.
    pub part: Option<String>,
    /// Another execution of the log, to be shown beside it.
    pub beside: Option<String>,
    /// The expressions to read a log by, if they do not stand in its first lines.
    pub rule: Option<Rule>,
    /// Whether to use the log's own time as the axis, if it has one.
    pub by_time: bool,
    /// The beginnings of the files, if several were joined.
    pub files: Vec<FileStart>,
}

impl Source {
    /// Makes a source of a file's content; `None` for a scenario file or a link. Invalid bytes
    /// are replaced: [`detect`](crate::detect()) tells whether a file may have any.
    pub fn of(name: &str, bytes: &[u8]) -> Option<Source> {
        Source::of_decoded(name, &decode(bytes))
    }

    /// Like [`Source::of`], for a file that has been decoded.
    pub fn of_decoded(name: &str, file: &DecodedFile) -> Option<Source> {
        let (bytes, mut text) = (file.bytes, file.log_content());
        // Of a file that is too long only the beginning is here, which must not pass for the whole.
        if bytes.len() > TRACE_BYTES_MAX && text.len() < bytes.len() {
            let blanks = " ".repeat(bytes.len() - text.len());
            text.to_mut().push_str(&blanks);
        }
        let content = text.trim();
        let is_json = content.starts_with(['{', '[']) || content == "null";
        // A link has a single line.
        let is_text = content.contains(['\n', '\r']);
        let may_be = if is_json { !is_scenario(content) } else { is_text };
        let source = || Source {
            name: name.to_string(),
            text: text.into(),
            by_time: true,
            ..Source::default()
        };
        may_be.then(source)
    }

    /// Makes a source of a text that is known to be a trace.
    pub fn of_text(name: &str, text: &str) -> Source {
        Source { name: name.to_string(), text: text.into(), by_time: true, ..Source::default() }
    }

    /// Several files, given as names and contents, as one trace.
    pub fn of_files(files: &[(String, Vec<u8>)]) -> Result<Source, TraceError> {
        let decoded = Vec::from_iter(files.iter().map(|(name, bytes)| (&**name, decode(bytes))));
        Source::of_decoded_files(&decoded)
    }

    /// Like [`Source::of_files`], for files that have been decoded.
    pub fn of_decoded_files(files: &[(&str, DecodedFile)]) -> Result<Source, TraceError> {
        let sources = files.iter().map(|(name, decoded)| {
            let (bytes, max) = (decoded.bytes.len(), TRACE_BYTES_MAX);
            let file = name.to_string();
            match detect_decoded(name, decoded) {
                _ if bytes > max => Err(Problem::TooLong { bytes, max }),
                InputKind::Invalid(invalid) => Err(Problem::NotText { file, invalid }),
                InputKind::Trace(source) => Ok(source),
                // A node may have logged a single line, or nothing.
                InputKind::Link(text) if sealed_link_in(&text).is_none() => {
                    Ok(Source::of_text(name, &text))
                }
                _ => Err(Problem::NotATrace { file }),
            }
        });
        sources.collect::<Result<_, _>>().map(Source::joined).map_err(TraceError::whole)
    }

    /// Several files as one: those of a system in which every process writes its own.
    pub fn joined(sources: Vec<Source>) -> Source {
        let mut joined = Source { by_time: true, ..Source::default() };
        let mut text = String::new();
        let mut line = 1;
        for source in sources {
            let is_taken = joined.files.iter().any(|file| file.name == source.name);
            let number =
                if is_taken { format!(" ({})", joined.files.len() + 1) } else { String::new() };
            let name = source.name + &number;
            joined.name += if joined.name.is_empty() { "" } else { " + " };
            joined.name += &name;
            joined.files.push(FileStart { name, line });
            let own = with_unix_line_ends(&source.text);
            let end = if own.ends_with('\n') { "" } else { "\n" };
            line += (own.matches('\n').count() + end.len()) as u32;
            text.extend([&*own, end]);
        }
        joined.text = text.into();
        joined
    }

    pub fn read(&self) -> Result<Trace, TraceError> {
        self.read_with(&Options::default()).map(|reading| reading.trace)
    }

    /// Reads the trace with the user's overrides, and reports what was assumed.
    pub fn read_with(&self, options: &Options) -> Result<Reading, TraceError> {
        let (trace, report) = self.read_text(options).map_err(|error| self.located(error))?;
        let Some(part) = &self.beside else {
            note_other_parts(&trace, &report);
            return Ok(Reading { trace, report: report.finish() });
        };
        let other = Source { part: Some(part.clone()), beside: None, ..self.clone() };
        let other = other.read_with(options)?;
        let trace = trace.beside(&other.trace);
        Ok(Reading { report: report.finish().beside(&other, &trace), trace })
    }

    fn read_text<'a>(&self, options: &'a Options) -> Result<(Trace, Reporter<'a>), TraceError> {
        let bytes = self.text.len();
        if bytes > TRACE_BYTES_MAX {
            return Err(TraceError::whole(Problem::TooLong { bytes, max: TRACE_BYTES_MAX }));
        }

        let text = self.unwrapped(options);
        let is_joined = self.files.len() > 1;
        let own =
            self.part.as_ref().and_then(|part| self.files.iter().position(|f| f.name == *part));
        if let Some(file) = own {
            return self.read_file(&text, file, options);
        }

        let is_detected =
            self.origin.is_none() && self.rule.is_none() && options.get(Setting::Format).is_none();
        if is_joined && is_detected {
            self.check_formats(&text)?;
        }

        let report = Reporter::new(options, &self.files);
        let input = Input {
            text: &text,
            part: self.part.as_deref(),
            rule: self.rule.as_ref(),
            placing: Placing { by_time: self.by_time, is_joined, report: &report },
            report: &report,
        };
        let read = formats::read(&input, self.origin);

        // States can't be joined, nor logs in which the same hosts start over: then each file is an
        // execution of its own.
        let is_apart = match &read {
            Ok(trace) => {
                let wrong = trace.left_out.events as usize;
                !trace.origin.is_joinable() || wrong * 4 > trace.events.len()
            }
            Err(error) => !matches!(
                error.problem,
                Problem::TooManyEvents { .. }
                    | Problem::TooManyHosts { .. }
                    | Problem::UnknownValue { .. }
            ),
        };
        if is_joined && is_apart {
            return self.read_file(&text, 0, options);
        }

        let mut trace = read?;
        trace.left_out.first = trace.left_out.first.map(|error| self.located(error));
        trace.files.clone_from(&self.files);
        Ok((trace, report))
    }

    /// The text without colors and without Docker's JSON. Its lines keep their numbers.
    fn unwrapped(&self, options: &Options) -> Cow<'_, str> {
        const ESCAPES: [&str; 6] = ["\x1b", r"\033", r"\x1b", r"\x1B", r"\u001b", r"\u001B"];
        let text = with_unix_line_ends(&self.text);
        let first_line = text.trim_start().lines().next().filter(|line| line.contains("(?"));
        let expression = self.rule.as_ref().map(|rule| rule.expression.as_str()).or(first_line);
        if expression
            .is_some_and(|expression| ESCAPES.iter().any(|escape| expression.contains(escape)))
        {
            return text;
        }
        // An expression may be meant for Docker's JSON itself, or take each line as it is.
        let is_for_json = expression.is_some_and(|expression| expression.contains('"'))
            || self.rule == Some(Rule::lines())
            || options.get(Setting::Text) == Some("log");
        let unwrapped = if is_for_json { None } else { header::without_docker(&text) };
        match (unwrapped, header::without_colors(&text)) {
            (Some(changed), _) | (None, Cow::Owned(changed)) => Cow::Owned(changed),
            (None, Cow::Borrowed(_)) => text,
        }
    }

    /// The text of each file.
    fn split<'a>(&self, text: &'a str) -> Vec<&'a str> {
        let mut lines = text.split_inclusive('\n');
        let mut line = 1;
        let mut rest = text;
        let mut texts = Vec::new();
        for next in self.files.iter().skip(1) {
            let count = next.line.saturating_sub(line) as usize;
            let (own, after) = rest.split_at(lines.by_ref().take(count).map(str::len).sum());
            texts.push(own);
            line = next.line;
            rest = after;
        }
        texts.push(rest);
        texts
    }

    /// Refuses files of different formats, unless the first has an expression that reads them all.
    fn check_formats(&self, text: &str) -> Result<(), TraceError> {
        let files = self.files.iter().zip(self.split(text));
        let mut formats = files
            .filter(|(_, text)| !text.trim().is_empty())
            .map(|(file, text)| (file.name.clone(), format_of(text)));
        let Some(first) = formats.next().filter(|first| first.1 != PATTERN) else { return Ok(()) };
        match formats.find(|other| !formats::can_join(first.1, other.1)) {
            Some(other) => Err(TraceError::whole(Problem::MixedFormats { files: [first, other] })),
            None => Ok(()),
        }
    }

    /// Reads one of several files alone.
    fn read_file<'a>(
        &self,
        text: &str,
        file: usize,
        options: &'a Options,
    ) -> Result<(Trace, Reporter<'a>), TraceError> {
        let alone = Source {
            text: self.split(text)[file].into(),
            part: None,
            beside: None,
            files: vec![FileStart { name: self.files[file].name.clone(), line: 1 }],
            ..self.clone()
        };
        let (trace, report) = alone.read_text(options).map_err(|error| alone.located(error))?;
        let parts = self.files.iter().map(|file| file.name.clone()).collect();
        Ok((Trace { parts, part: file, ..trace }, report))
    }

    /// Converts an error's line in the joined text to its file and the line in that.
    fn located(&self, error: TraceError) -> TraceError {
        if error.file.is_some() || self.files.is_empty() {
            return error;
        }
        let Some(line) = error.line else { return error };
        let (file, line) = place(&self.files, line as u32);
        TraceError { file: file.map(str::to_string), line: Some(line as usize), ..error }
    }

    /// The text as it is saved: with its rule in the first two lines, where ShiViz expects it.
    pub fn to_file(&self) -> String {
        match &self.rule {
            Some(rule) => format!("{}\n{}\n{}", rule.expression, rule.delimiter, self.text),
            None => self.text.to_string(),
        }
    }
}

/// The format of one of several files. A single line is judged as if more like it followed.
fn format_of(text: &str) -> &'static str {
    let is_one_line = !text.trim().contains('\n');
    let of_more = || if is_one_line { formats::detect(&text.repeat(2)) } else { None };
    formats::detect(text).or_else(of_more).unwrap_or("unknown")
}

fn with_unix_line_ends(text: &str) -> Cow<'_, str> {
    let text = text.trim_start_matches('\u{feff}');
    if text.contains('\r') {
        return Cow::Owned(text.replace("\r\n", "\n").replace('\r', "\n"));
    }
    Cow::Borrowed(text)
}

/// Names the executions that are not shown.
fn note_other_parts(trace: &Trace, report: &Reporter) {
    // The parts of states that end in `EACH` are ways to draw the same events.
    let is_lanes = trace.origin.has_states() && trace.parts.last().is_some_and(|part| part == EACH);
    let Some(shown) = trace.parts.get(trace.part).filter(|part| *part != EACH && !is_lanes) else {
        return;
    };
    let others: Vec<&String> =
        trace.parts.iter().filter(|part| *part != shown && *part != EACH).collect();
    let all = others.len() + 1;
    let shown = listed(&[shown]);
    let names = listed(&others);
    report.note(
        "other_executions",
        others.len(),
        format!("Showing execution \"{shown}\", one of {all}. Not shown: {names}."),
        format!("共有 {all} 次执行，当前显示“{shown}”。未显示：{names}。"),
    );
}

/// Whether a text is meant as a scenario file. An empty object is not, although it would be read as
/// the default scenario, and neither is a log whose lines begin with a field such as `v`.
pub fn is_scenario(text: &str) -> bool {
    let mut end = 0;
    file::is_scenario(text)
        && match text_json::next(text, &mut end) {
            Ok(Some(first)) => !first.fields().is_empty() && !text[end..].trim().starts_with('{'),
            // Node.js prints objects that are not JSON.
            _ => !formats::console_spans::recognizes(text),
        }
}
