//! Errors of scripts: what is wrong, where, and what to write instead.

use std::fmt::{self, Display};
use std::hash::{Hash, Hasher};
use std::mem;
use std::ops::Deref;

/// The most characters of its line that an error quotes.
const QUOTED_MAX: usize = 240;

/// A part of a script, in bytes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct TextRange {
    pub start: u32,
    pub end: u32,
}

impl TextRange {
    pub fn new(start: usize, end: usize) -> TextRange {
        TextRange { start: start as u32, end: end as u32 }
    }

    /// The range from the start of this one to the end of the other.
    pub fn to(self, other: TextRange) -> TextRange {
        TextRange { start: self.start, end: other.end.max(self.end) }
    }

    /// Whether all of the other range is within this one.
    pub fn contains(self, other: TextRange) -> bool {
        self.start <= other.start && other.end <= self.end
    }

    /// The text in this range; empty if the range is of another text.
    pub fn of(self, text: &str) -> &str {
        text.get(self.start as usize..self.end as usize).unwrap_or_default()
    }
}

/// An error of a script, found while it is read or while it runs. It is one pointer, so that what
/// goes well is small to return.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct ScriptError(Box<Contents>);

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Contents {
    mistake: Mistake,
    /// The English and Chinese texts that the error was made with, if it has been reworded.
    released: Option<[String; 2]>,
}

/// A run that stops at an error has it in its trace hash, which links store. The texts that an
/// error is made with are therefore its id, and `ScriptError::reworded` changes what users read.
impl Hash for ScriptError {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let texts = match &self.0.released {
            Some(released) => released.each_ref(),
            None => [&self.en, &self.zh],
        };
        (self.range, texts[0], texts[1], &self.mend).hash(state);
    }
}

impl fmt::Debug for ScriptError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("ScriptError").field(&self.0.mistake).finish()
    }
}

/// What is wrong with a script, and where.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Mistake {
    pub range: TextRange,
    pub en: String,
    pub zh: String,
    /// A text that fixes the script if it takes the place of `range`.
    pub mend: Option<String>,
}

impl ScriptError {
    pub fn new(range: TextRange, en: impl Into<String>, zh: impl Into<String>) -> ScriptError {
        let mistake = Mistake { range, en: en.into(), zh: zh.into(), mend: None };
        ScriptError(Box::new(Contents { mistake, released: None }))
    }

    /// The same error, with the same hash, in other words.
    pub(crate) fn reworded(mut self, en: String, zh: String) -> ScriptError {
        let Contents { mistake, released } = &mut *self.0;
        released
            .get_or_insert([mem::replace(&mut mistake.en, en), mem::replace(&mut mistake.zh, zh)]);
        self
    }

    /// The line in which the error begins.
    pub fn line(&self, text: &str) -> u32 {
        position(text, self.range.start).line
    }

    /// The error with its place, `4:13: division by zero`, in English and in Chinese.
    pub fn with_place(&self, text: &str) -> [String; 2] {
        let Position { line, column } = position(text, self.range.start);
        [&self.en, &self.zh].map(|said| format!("{line}:{column}: {said}"))
    }

    /// The error with its place, then the line that it is in with a mark below.
    pub fn with_line(&self, text: &str) -> String {
        let Position { line, column } = position(text, self.range.start);
        let source = text.lines().nth(line as usize - 1).unwrap_or_default();
        let marked = self.range.of(text).lines().next().unwrap_or_default().chars().count();

        // Of a long line, only the part around the mark is quoted.
        let (offset, length) = (column as usize - 1, source.chars().count());
        let skipped = if length > QUOTED_MAX { offset.saturating_sub(QUOTED_MAX / 2) } else { 0 };
        let lead = if skipped > 0 { "…" } else { "" };
        let tail = if length > skipped + QUOTED_MAX { "…" } else { "" };
        let quoted: String = source.chars().skip(skipped).take(QUOTED_MAX).collect();
        let before = lead.chars().chain(quoted.chars().take(offset - skipped));
        let before: String = before.map(blank).collect();
        let mark = "^".repeat(marked.min(QUOTED_MAX.saturating_sub(offset - skipped)).max(1));

        let [said, _] = self.with_place(text);
        format!("{said}\n  {lead}{quoted}{tail}\n  {before}{mark}")
    }
}

/// The error does not hold the script. [`ScriptError::with_place`] gives line and column instead.
impl Display for ScriptError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} (at byte {})", self.en, self.range.start)
    }
}

impl std::error::Error for ScriptError {}

/// How the reader of scripts says that one is wrong: in words for whoever writes it, or not at all,
/// which takes less code.
pub trait Complaint: Sized {
    const HAS_WORDS: bool;

    fn at(range: TextRange, en: impl Display, zh: impl Display) -> Self;

    /// The same error with a text that fixes it.
    fn mended_by(self, mend: impl Display) -> Self;

    /// An error that takes some work to put into words.
    fn explained(explain: impl FnOnce() -> ScriptError) -> Self;

    /// The error in words, if it has any.
    fn words(&self) -> Option<&ScriptError> {
        None
    }
}

impl Complaint for ScriptError {
    const HAS_WORDS: bool = true;

    fn at(range: TextRange, en: impl Display, zh: impl Display) -> ScriptError {
        ScriptError::new(range, en.to_string(), zh.to_string())
    }

    fn mended_by(mut self, mend: impl Display) -> ScriptError {
        self.0.mistake.mend = Some(mend.to_string());
        self
    }

    fn explained(explain: impl FnOnce() -> ScriptError) -> ScriptError {
        explain()
    }

    fn words(&self) -> Option<&ScriptError> {
        Some(self)
    }
}

/// A script is wrong, without a word of what and where.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Unreadable;

impl Display for Unreadable {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("the script cannot be parsed")
    }
}

impl std::error::Error for Unreadable {}

impl Complaint for Unreadable {
    const HAS_WORDS: bool = false;

    fn at(_: TextRange, _: impl Display, _: impl Display) -> Unreadable {
        Unreadable
    }

    fn mended_by(self, _: impl Display) -> Unreadable {
        self
    }

    fn explained(_: impl FnOnce() -> ScriptError) -> Unreadable {
        Unreadable
    }
}

impl Deref for ScriptError {
    type Target = Mistake;

    fn deref(&self) -> &Mistake {
        &self.0.mistake
    }
}

fn blank(letter: char) -> char {
    if letter == '\t' { '\t' } else { ' ' }
}

/// A place in a text. Both numbers begin at 1, and columns count characters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Position {
    pub line: u32,
    pub column: u32,
}

/// Where the lines of a text begin, for finding those of many bytes.
pub struct LineStarts(Vec<u32>);

impl LineStarts {
    pub fn of(text: &str) -> LineStarts {
        LineStarts(text.match_indices('\n').map(|(end, _)| end as u32 + 1).collect())
    }

    /// The number of lines before the one with this byte.
    pub fn index(&self, byte: u32) -> u32 {
        self.0.partition_point(|start| *start <= byte) as u32
    }
}

/// The line and column of a byte.
pub fn position(text: &str, byte: u32) -> Position {
    let before = &text[..text.floor_char_boundary(byte as usize)];
    let line_start = before.rfind('\n').map_or(0, |newline| newline + 1);
    Position {
        line: before.matches('\n').count() as u32 + 1,
        column: before[line_start..].chars().count() as u32 + 1,
    }
}

#[cfg(test)]
mod tests {
    use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};

    use super::*;

    #[test]
    fn rewording_an_error_keeps_its_hash() {
        let error = ScriptError::new(TextRange::new(4, 5), "division by zero", "除以零");
        let once = error.clone().reworded("the divisor is 0".into(), "除数为 0".into());
        let twice = once.clone().reworded("cannot divide by 0".into(), "不能除以 0".into());
        assert_eq!((twice.en.as_str(), twice.zh.as_str()), ("cannot divide by 0", "不能除以 0"));
        let hasher = BuildHasherDefault::<DefaultHasher>::new();
        assert_eq!(
            [once, twice].map(|reworded| hasher.hash_one(reworded)),
            [hasher.hash_one(error); 2]
        );
    }
}
