//! The text of a trace, from one file or several, and how it is to be read.

use std::borrow::Cow;
use std::rc::Rc;

use splitbrain_scenario::file;

use crate::encoding::decoded;
use crate::trace::read::formats::{self, Input, Rule};
use crate::trace::read::limits::TRACE_BYTES_MAX;
use crate::trace::read::order::Placing;
use crate::trace::read::origin::Origin;
use crate::trace::read::problem::{Problem, TraceError};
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
    /// The log's own time is the axis, if it has one.
    pub by_time: bool,
    /// The beginnings of the files, if several were joined.
    pub files: Vec<FileStart>,
}

impl Source {
    /// The content of a file; `None` for a scenario file or a link, or if the file is no text.
    pub fn of(name: &str, bytes: &[u8]) -> Option<Source> {
        let mut text = decoded(bytes)?;
        // Of a file that is too long only the beginning is here, which must not pass for the whole.
        if bytes.len() > TRACE_BYTES_MAX && text.len() < bytes.len() {
            let blanks = " ".repeat(bytes.len() - text.len());
            text.to_mut().push_str(&blanks);
        }
        let content = text.trim_start_matches('\u{feff}').trim();
        let is_json = content.starts_with(['{', '[']);
        // A link has a single line.
        let is_text = content.contains(['\n', '\r']);
        let may_be = if is_json { !file::is_scenario(content) } else { is_text };
        let source = || Source {
            name: name.to_string(),
            text: text.into(),
            by_time: true,
            ..Source::default()
        };
        may_be.then(source)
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
            text += source.text.trim_start_matches('\u{feff}');
            if !text.ends_with('\n') {
                text.push('\n');
            }
            let breaks = source.text.bytes().filter(|byte| *byte == b'\n').count() as u32;
            line += breaks + u32::from(!source.text.ends_with('\n'));
        }
        joined.text = text.into();
        joined
    }

    pub fn read(&self) -> Result<Trace, TraceError> {
        let trace = self.read_text().map_err(|error| self.located(error))?;
        let Some(part) = &self.beside else { return Ok(trace) };
        let other = Source { part: Some(part.clone()), beside: None, ..self.clone() };
        Ok(trace.beside(&other.read()?))
    }

    fn read_text(&self) -> Result<Trace, TraceError> {
        let bytes = self.text.len();
        if bytes > TRACE_BYTES_MAX {
            return Err(TraceError::whole(Problem::TooLong { bytes, max: TRACE_BYTES_MAX }));
        }
        let mut text = Cow::Borrowed(self.text.trim_start_matches('\u{feff}'));
        if text.contains('\r') {
            text = Cow::Owned(text.replace("\r\n", "\n").replace('\r', "\n"));
        }
        let is_joined = self.files.len() > 1;
        let own =
            self.part.as_ref().and_then(|part| self.files.iter().position(|f| f.name == *part));
        if let Some(file) = own {
            return self.read_file(&text, file);
        }
        let input = Input {
            text: &text,
            part: self.part.as_deref(),
            rule: self.rule.as_ref(),
            placing: Placing { by_time: self.by_time, is_joined },
        };
        let read = formats::read(&input, self.origin);
        // States can't be joined, nor logs in which the same hosts begin anew: then each file is an
        // execution of its own.
        let is_one = read.as_ref().is_ok_and(|trace| {
            let wrong = trace.left_out.events as usize;
            trace.origin.is_joinable() && wrong * 4 <= trace.events.len()
        });
        if is_joined && !is_one {
            return self.read_file(&text, 0);
        }
        let mut trace = read?;
        trace.left_out.first = trace.left_out.first.map(|error| self.located(error));
        trace.files.clone_from(&self.files);
        Ok(trace)
    }

    /// Reads one of several files alone.
    fn read_file(&self, text: &str, file: usize) -> Result<Trace, TraceError> {
        let start = |file: &FileStart| {
            let mut ends = text.match_indices('\n').map(|(at, _)| at + 1);
            file.line.checked_sub(2).map_or(Some(0), |nth| ends.nth(nth as usize))
        };
        let from = start(&self.files[file]).unwrap_or(text.len());
        let to = self.files.get(file + 1).and_then(start).unwrap_or(text.len());
        let name = &self.files[file].name;
        let alone = Source {
            text: text[from..to].into(),
            part: None,
            beside: None,
            files: vec![FileStart { name: name.clone(), line: 1 }],
            ..self.clone()
        };
        let parts = self.files.iter().map(|file| file.name.clone()).collect();
        Ok(Trace { parts, part: file, ..alone.read()? })
    }

    /// An error with the file in which it is.
    fn located(&self, error: TraceError) -> TraceError {
        let is_open = error.file.is_none() && !self.files.is_empty();
        let Some(line) = error.line.filter(|_| is_open) else { return error };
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
