//! The files of one history, and the names of places in them.

use std::ops::Range;

use serde::{Deserialize, Serialize};
use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_presentation::localized;

use crate::history::read::error::HistoryError;
use crate::history::read::recorded::Place;
use crate::interface::Interface;

/// The decoded files of a history, joined. The line of a [`Place`] or of a [`HistoryError`] counts
/// through all of them; [`Places`] tells the file.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Files {
    text: String,
    parts: Vec<Part>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Part {
    pub name: String,
    pub bytes: Range<usize>,
    pub first_line: u32,
}

impl Files {
    /// Joins files, each given by its name and its text.
    pub fn new(files: impl IntoIterator<Item = (String, String)>) -> Files {
        let mut joined = Files::default();
        for (name, text) in files {
            let start = joined.text.len();
            let Some(last) = joined.parts.last() else {
                joined.parts.push(Part { name, bytes: 0..text.len(), first_line: 1 });
                joined.text = text;
                continue;
            };
            let lines = joined.text[last.bytes.clone()].matches('\n').count() as u32;
            let first_line = last.first_line + lines + 1;
            joined.text.extend(["\n", &text]);
            joined.parts.push(Part { name, bytes: start + 1..joined.text.len(), first_line });
        }
        joined
    }

    pub fn text(&self) -> &str {
        &self.text
    }

    pub fn names(&self) -> impl ExactSizeIterator<Item = &str> {
        self.parts.iter().map(|part| part.name.as_str())
    }

    pub(super) fn parts(&self) -> &[Part] {
        &self.parts
    }

    /// The message of an error. It begins with the name of its file if there are several.
    pub fn message(&self, error: &HistoryError) -> LocalizedText {
        let places = Places::of(&self.parts);
        match places.locate(error.line as u32) {
            (Some(name), line) => {
                let message = HistoryError { line: line as usize, ..error.clone() }.message();
                localized!("{name}: {}", "{name}：{}", message)
            }
            (None, _) => error.message(),
        }
    }
}

/// Formats the places of events for messages: by line, with the file if there are several, or by
/// number if events share a line.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Places {
    /// The name and the first line of each file. Empty for a single file.
    files: Vec<(String, u32)>,
    /// If events share lines: the label of their numbers, such as `index`, and the number for each
    /// [`Place::event`].
    numbers: Option<(StaticText, Vec<i64>)>,
    /// The program that shows the messages, which decides how they name options.
    pub(crate) interface: Interface,
}

impl Places {
    pub(super) fn of(parts: &[Part]) -> Places {
        if parts.len() < 2 {
            return Places::default();
        }
        let files = parts.iter().map(|part| (part.name.clone(), part.first_line)).collect();
        Places { files, ..Places::default() }
    }

    pub(crate) fn number(&mut self, what: StaticText, numbers: Vec<i64>) {
        self.numbers = Some((what, numbers));
    }

    pub(crate) fn has_several_files(&self) -> bool {
        !self.files.is_empty()
    }

    /// Maps a line of the joined text to its file, if there are several, and the line within that.
    pub fn locate(&self, line: u32) -> (Option<&str>, u32) {
        let after = self.files.partition_point(|(_, first)| *first <= line);
        match self.files[..after].last() {
            Some((name, first)) => (Some(name), line - first + 1),
            None => (None, line),
        }
    }

    /// Names a line of the joined text, as in `line 4` or `line 4 of b.edn`.
    pub fn line(&self, line: u32) -> LocalizedText {
        let within = self.locate(line).1;
        self.in_file(line, localized!("line {within}", "第 {within} 行"))
    }

    /// Names a place by its line or, if events share lines, by its number, as in `index 7`.
    pub fn name(&self, place: Place) -> LocalizedText {
        match self.numbered(place) {
            Some(name) => self.in_file(place.line, name),
            None => self.line(place.line),
        }
    }

    /// The number that names a place, if lines do not tell events apart.
    pub fn number_of(&self, place: Place) -> Option<i64> {
        self.numbers.as_ref()?.1.get(place.event as usize).copied()
    }

    /// An error about the event at a place.
    pub(crate) fn error(&self, place: Place, problem: LocalizedText) -> HistoryError {
        let problem = match self.numbered(place) {
            Some(name) => localized!("{}: {}", "{}：{}", name, problem),
            None => problem,
        };
        HistoryError { line: place.line as usize, column: 1, problem }
    }

    fn numbered(&self, place: Place) -> Option<LocalizedText> {
        let number = self.number_of(place)?;
        let (what, _) = self.numbers.as_ref()?;
        Some(localized!("{} {number}", "{} {number}", what))
    }

    fn in_file(&self, line: u32, name: LocalizedText) -> LocalizedText {
        match self.locate(line).0 {
            Some(file) => localized!("{} of {file}", "{file} 的{}", name),
            None => name,
        }
    }
}
