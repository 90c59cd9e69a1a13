//! Imported histories: what clients of a real system asked and were told. They are read as Jepsen
//! and Knossos write them (`history.edn`, `history.txt` or the log), as Porcupine's test data has
//! them, as JSON with the same names, and in the format of `tests/histories`.

#![warn(clippy::disallowed_macros, clippy::disallowed_types)]

mod events;
mod form;
mod keys;
mod log_line;
mod operations;
mod reader;

use std::collections::BTreeMap;
use std::fmt;

use splitbrain_base::lang::LocalizedText;

pub use crate::history::read::form::Form;
use crate::history::read::operations::Maps;

/// The size of a file at most.
pub const HISTORY_BYTES_MAX: usize = 256 << 20;
/// So much of a text is looked at to tell what it is.
const BYTES_LOOKED_AT: usize = 64 << 10;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct History {
    /// Sorted by when they were asked.
    pub operations: Vec<Operation>,
    /// What was done to the system meanwhile: the lines of `:nemesis`.
    pub faults: Vec<Fault>,
    /// What keys held at first, by their text, if the file tells.
    pub initial: BTreeMap<String, Form>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Operation {
    /// Who asked, as the file has it.
    pub process: String,
    /// A process asks for one thing after another. One whose answer never came has crashed, and
    /// what follows under its name is a new session.
    pub session: u32,
    /// The sessions of a client that comes back under another number have the same lane.
    pub lane: u32,
    pub function: String,
    /// `None` if the file has no field for keys.
    pub key: Option<Form>,
    /// What was asked for; nothing for a read.
    pub input: Form,
    /// What was answered.
    pub output: Form,
    pub asked: Place,
    pub end: End,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum End {
    Ok(Place),
    /// It has not happened and never will.
    Failed(Place),
    /// It may have happened, or may still happen.
    Unknown,
}

/// A question or an answer in a file.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Place {
    /// The place in the one order of all questions and answers.
    pub event: u32,
    /// The line in the file, from 1.
    pub line: u32,
    pub time_ns: Option<u64>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fault {
    pub at: Place,
    pub text: String,
}

/// Why a file is no history, with the line and the column, both from 1.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HistoryError {
    pub line: usize,
    pub column: usize,
    pub problem: LocalizedText,
}

impl HistoryError {
    fn new(text: &str, at: usize, problem: LocalizedText) -> HistoryError {
        let before = &text[..at.min(text.len())];
        let begin = before.rfind('\n').map_or(0, |end| end + 1);
        HistoryError {
            line: before.matches('\n').count() + 1,
            column: before[begin..].chars().count() + 1,
            problem,
        }
    }

    pub fn message(&self) -> LocalizedText {
        let HistoryError { line, column, problem } = self;
        LocalizedText::new(
            format!("line {line}, column {column}: {}", problem.en),
            format!("第 {line} 行第 {column} 列：{}", problem.zh),
        )
    }
}

impl fmt::Display for HistoryError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message().en)
    }
}

impl std::error::Error for HistoryError {}

/// Reads a history. `name` chooses one of a file of several.
pub fn read(text: &str, name: Option<&str>) -> Result<History, HistoryError> {
    let mut reading = Reading::new(text);
    while reading.read_on(text, name, text.len())? {}
    reading.history(text)
}

/// A history that is read part by part, so that a page can go on in between.
#[derive(Debug)]
pub enum Reading {
    Maps(Maps),
    /// Lines of a log are read at once.
    Log,
}

impl Reading {
    pub fn new(text: &str) -> Reading {
        let begin = text.trim_start_matches(|c: char| c.is_whitespace() || c == '\u{feff}');
        match begin.starts_with(['{', '[', '(', ';', '#']) {
            true => Reading::Maps(Maps::new(text.len() - begin.len())),
            false => Reading::Log,
        }
    }

    /// Reads on for about so many bytes. Returns whether there is more.
    pub fn read_on(
        &mut self,
        text: &str,
        name: Option<&str>,
        bytes: usize,
    ) -> Result<bool, HistoryError> {
        match self {
            Reading::Maps(maps) => maps.read(text, name, maps.at().saturating_add(bytes)),
            Reading::Log => Ok(false),
        }
    }

    /// How many bytes of the text have been read.
    pub fn bytes_read(&self) -> usize {
        match self {
            Reading::Maps(maps) => maps.at(),
            Reading::Log => 0,
        }
    }

    /// The history, once all has been read.
    pub fn history(self, text: &str) -> Result<History, HistoryError> {
        match self {
            Reading::Maps(maps) => maps.history(text),
            Reading::Log => log_line::read(text),
        }
    }
}

/// Whether a text looks like a history: one of its first lines tells of a question, or of a whole
/// operation.
pub fn is_history(text: &str) -> bool {
    let mut end = text.len().min(BYTES_LOOKED_AT);
    while !text.is_char_boundary(end) {
        end -= 1;
    }
    let begin = &text[..end];
    let has = |word: &str| begin.contains(word);
    // Spans have states, too, and may be named after what they call.
    let is_spans = has("\"scopeSpans\"") || has("\"spans\"");
    !is_spans && (has(":invoke") || has("\"invoke\"") || (has("\"call\"") && has("\"status\"")))
}
