//! Turns the bytes of any input file into text: UTF-8, or UTF-16 after a byte order mark, with any
//! line ends, and perhaps inside a Markdown code fence.

use std::borrow::Cow;
use std::ops::Range;

use encoding_rs::{Encoding, UTF_8};
use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;

const BYTE_ORDER_MARK: char = '\u{feff}';

/// The bytes of a file, with their text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DecodedFile<'a> {
    pub bytes: &'a [u8],
    /// Without the byte order mark, and with a replacement character for what is invalid.
    pub text: Cow<'a, str>,
    pub invalid: Option<InvalidText>,
}

/// Where a file first has an invalid byte sequence or a NUL. UTF-16 without its mark is often valid
/// UTF-8, but full of NULs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct InvalidText {
    /// From 1.
    pub line: usize,
}

/// Decodes a file. This is the only place that does.
pub fn decode(bytes: &[u8]) -> DecodedFile<'_> {
    let (text, encoding, has_errors) = UTF_8.decode(bytes);

    // The text may also have replacement characters of its own.
    let valid = match (has_errors, encoding == UTF_8) {
        (false, _) => None,
        (true, true) => bytes.utf8_chunks().next().map(|chunk| chunk.valid()),
        (true, false) => text.split(char::REPLACEMENT_CHARACTER).next(),
    };
    let invalid = first_nul(valid.unwrap_or(&text)).or(valid.map(InvalidText::after));
    DecodedFile { bytes, text, invalid }
}

/// The [content](DecodedFile::content) of a file that has to be valid.
pub fn decode_text(bytes: &[u8]) -> Result<Cow<'_, str>, InvalidText> {
    decode(bytes).valid_content()
}

impl<'a> DecodedFile<'a> {
    /// Wraps what is text already, without linking the tables of [`decode`].
    pub fn of_text(text: &'a str) -> DecodedFile<'a> {
        let (bytes, invalid) = (text.as_bytes(), first_nul(text));
        DecodedFile { bytes, text: text.trim_start_matches(BYTE_ORDER_MARK).into(), invalid }
    }

    /// The text without a code fence around all of it, and with LF for CR line ends. Every line
    /// keeps its number.
    pub fn content(&self) -> Cow<'a, str> {
        let mut text = self.text.clone();
        if has_cr_line_ends(text.as_bytes()) {
            text = text.replace('\r', "\n").into();
        }

        // Files that were concatenated have a mark each.
        if text.contains("\n\u{feff}") {
            text = text.replace("\n\u{feff}", "\n").into();
        }

        let Some(inside) = fenced(&text) else { return text };
        let blank_lines = "\n".repeat(text[..inside.start].matches('\n').count());
        (blank_lines + &text[inside]).into()
    }

    pub fn valid_content(&self) -> Result<Cow<'a, str>, InvalidText> {
        self.invalid.map_or_else(|| Ok(self.content()), Err)
    }

    /// The content without the NULs that a crash or a rotation leaves in a log.
    pub fn log_content(&self) -> Cow<'a, str> {
        let text = self.content();
        if self.invalid.is_some() { text.replace('\0', "").into() } else { text }
    }
}

impl InvalidText {
    fn after(valid: &str) -> InvalidText {
        let line_end = if valid.contains('\n') { '\n' } else { '\r' };
        InvalidText { line: valid.matches(line_end).count() + 1 }
    }

    /// Why the file is refused. `name` is empty if it has none.
    pub fn refusal(self, name: &str) -> LocalizedText {
        localized!("{}; save the file as UTF-8", "{}；请将文件另存为 UTF-8", self.fact(name))
    }

    /// The warning about a log, which is read nevertheless.
    pub fn warning(self, name: &str) -> LocalizedText {
        localized!(
            "{}; the log is read with replacement characters, and without NULs",
            "{}；读取日志时使用了替换字符，并删除了 NUL",
            self.fact(name)
        )
    }

    /// Says what is wrong, without advice.
    pub fn fact(self, name: &str) -> LocalizedText {
        let line = self.line;
        match name {
            "" => localized!("line {line} is not text in UTF-8", "第 {line} 行不是 UTF-8 文本"),
            _ => localized!(
                "line {line} of {name} is not text in UTF-8",
                "{name} 的第 {line} 行不是 UTF-8 文本"
            ),
        }
    }
}

fn first_nul(text: &str) -> Option<InvalidText> {
    text.split_once('\0').map(|(before, _)| InvalidText::after(before))
}

/// Whether a file begins with a byte order mark of UTF-16.
pub fn is_utf16(bytes: &[u8]) -> bool {
    Encoding::for_bom(bytes).is_some_and(|(encoding, _)| encoding != UTF_8)
}

/// Whether a text has several lines, and carriage returns alone separate them.
pub fn has_cr_line_ends(bytes: &[u8]) -> bool {
    let lines = bytes.trim_ascii_end();
    !lines.contains(&b'\n') && lines.contains(&b'\r')
}

/// Returns the byte range inside a Markdown code fence that encloses the whole text. A `splitbrain`
/// fence is not unwrapped, because it is part of a figure.
fn fenced(text: &str) -> Option<Range<usize>> {
    let content = text.trim_start();
    let sign = content.chars().next().filter(|sign| matches!(sign, '`' | '~'))?;
    let fence = &content[..content.len() - content.trim_start_matches(sign).len()];
    let (info, rest) = content[fence.len()..].split_once('\n')?;
    let end = rest.trim_end().rfind('\n')? + 1;
    let is_closing = |line: &str| {
        line.trim().starts_with(fence) && line.trim().trim_start_matches(sign).is_empty()
    };
    let is_whole = is_closing(&rest[end..]) && !rest[..end].lines().any(is_closing);
    let start = text.len() - rest.len();
    (fence.len() >= 3 && is_whole && !info.contains("splitbrain")).then_some(start..start + end)
}
