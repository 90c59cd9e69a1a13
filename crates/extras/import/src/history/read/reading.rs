//! Reads the files of a history incrementally, so that the page stays responsive.

use splitbrain_presentation::localized;

use crate::history::read::entries::Entries;
use crate::history::read::error::HistoryError;
use crate::history::read::files::{Files, Part};
use crate::history::read::log_line;
use crate::history::read::maps::{self, Cursor};
use crate::history::read::options::{Format, Options};
use crate::history::read::outcomes::Outcomes;
use crate::history::read::source::{Omitted, Recording};
use crate::interface::Interface;

/// Reads the files of a history at once.
pub fn read_files(files: &Files, options: &Options) -> Result<Recording, HistoryError> {
    FileReader::new(files, options).read_all(files.text())
}

/// A history that is being read. Its methods take the text of the [`Files`] that it was made for.
#[derive(Debug)]
pub struct FileReader {
    parts: Vec<Part>,
    /// The index of the file being read. `cursor` is the position in it, if it consists of maps.
    part: usize,
    cursor: Option<Cursor>,
    entries: Box<Entries>,
}

impl FileReader {
    pub fn new(files: &Files, options: &Options) -> FileReader {
        FileReader::of(files.parts().to_vec(), options.clone())
    }

    /// Says what the errors of Porcupine's operations mean.
    pub fn with_outcomes(mut self, outcomes: &Outcomes) -> FileReader {
        self.entries.calls.outcomes = outcomes.clone();
        self
    }

    /// Says which program shows the errors and notes, and those of the check that follows.
    pub fn with_interface(mut self, interface: Interface) -> FileReader {
        self.entries.source.places.interface = interface;
        self.entries.calls.interface = interface;
        self
    }

    pub(crate) fn read_all(mut self, text: &str) -> Result<Recording, HistoryError> {
        while self.read_on(text, usize::MAX)? {}
        self.finish(text)
    }

    pub(super) fn of_text(text: &str) -> FileReader {
        let part = Part { name: String::new(), bytes: 0..text.len(), first_line: 1 };
        FileReader::of(vec![part], Options::default())
    }

    fn of(parts: Vec<Part>, options: Options) -> FileReader {
        let entries = Box::new(Entries::new(&parts, options));
        FileReader { parts, part: 0, cursor: None, entries }
    }

    pub(super) fn choose(&mut self, name: Option<&str>) {
        self.entries.source.options.history = name.map(String::from);
    }

    /// Reads about `bytes` more bytes; a log is read all at once. Returns whether there is more.
    pub fn read_on(&mut self, text: &str, bytes: usize) -> Result<bool, HistoryError> {
        if self.part == self.parts.len() {
            return Ok(false);
        }
        if self.cursor.is_none() {
            self.cursor = self.begin_file(text)?;
        }
        if let Some(cursor) = &mut self.cursor
            && cursor.read(text, bytes, &mut self.entries)?
        {
            return Ok(true);
        }
        self.part += 1;
        self.cursor = None;
        Ok(self.part < self.parts.len())
    }

    /// How many bytes of the text have been read.
    pub fn bytes_read(&self) -> usize {
        match &self.cursor {
            Some(cursor) => cursor.at(),
            None => self.parts[..self.part].last().map_or(0, |part| part.bytes.end),
        }
    }

    /// The history, once all has been read.
    pub fn finish(self, text: &str) -> Result<Recording, HistoryError> {
        self.entries.finish(text)
    }

    /// Starts the next file. Returns a cursor if it consists of maps; otherwise reads all of it as
    /// a log, or skips it if it is empty.
    fn begin_file(&mut self, text: &str) -> Result<Option<Cursor>, HistoryError> {
        let part = &self.parts[self.part];
        let content = &text[part.bytes.clone()];
        self.entries.begin_file();

        if content.trim().is_empty() {
            let name = &part.name;
            if self.parts.len() == 1 {
                let problem =
                    localized!("not a history: the file is empty", "这不是历史记录：文件是空的");
                return Err(HistoryError::new(text, 0, problem));
            }
            self.entries.source.note(localized!("{name} is empty.", "{name} 是空的。"));
            return Ok(None);
        }

        let mut earlier = self.parts[..self.part].iter();
        if let Some(Part { name, .. }) = earlier.find(|one| text[one.bytes.clone()] == *content) {
            let problem =
                localized!("the file has the same content as {name}", "文件内容与 {name} 相同");
            return Err(HistoryError::new(text, part.bytes.start, problem));
        }

        let format = self.entries.source.options.format;
        let cursor = match format {
            Some(Format::Log) => None,
            _ if maps::begins_with_maps(content) => Some(Cursor::new(part, part.bytes.clone())),
            _ => self.fenced(text)?,
        };
        match (cursor, format) {
            (Some(cursor), _) => Ok(Some(cursor)),
            (None, None | Some(Format::Log)) => {
                log_line::read(text, &self.parts[self.part], &mut self.entries).map(|()| None)
            }
            (None, Some(_)) => {
                let part = &self.parts[self.part];
                Ok(Some(Cursor::new(part, part.bytes.clone())))
            }
        }
    }

    /// Finds maps in a Markdown code block, as they are copied from an issue or a chat.
    fn fenced(&mut self, text: &str) -> Result<Option<Cursor>, HistoryError> {
        let part = &self.parts[self.part];
        let mut at = part.bytes.start;
        let mut fences = Vec::new();
        let mut outside = Vec::new();
        for (line, number) in text[part.bytes.clone()].split_inclusive('\n').zip(part.first_line..)
        {
            let words = line.trim_start_matches('\u{feff}').trim();
            if words.starts_with("```") || words.starts_with("~~~") {
                fences.push(at..at + line.len());
            } else if fences.len() != 1 && !words.is_empty() {
                outside.push(number);
            }
            at += line.len();
        }
        let Some(open) = fences.first() else { return Ok(None) };
        let inside = open.end..fences.get(1).map_or(part.bytes.end, |close| close.start);
        if !maps::begins_with_maps(&text[inside.clone()]) {
            return Ok(None);
        }
        if let Some(second) = fences.get(2) {
            let problem = localized!(
                "a second Markdown code block: keep only the one with the history",
                "出现了第二个 Markdown 代码块：请只保留含有历史记录的那个"
            );
            return Err(HistoryError::new(text, second.start, problem));
        }
        outside.into_iter().for_each(|line| self.entries.source.leave_out(Omitted::Lines, line));
        Ok(Some(Cursor::new(part, inside)))
    }
}
