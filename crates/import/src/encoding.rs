//! The encodings of input files: UTF-8, UTF-16 as PowerShell writes it, and Latin-1.

use std::borrow::Cow;

/// A file is no text if more than one in so many of its bytes is an unusual control character.
const BYTES_PER_CONTROL: usize = 50;

pub(crate) const BYTE_ORDER_MARK: char = '\u{feff}';

/// Decodes a text file, drops its byte order mark, and turns CR line ends into LF. Returns `None`
/// if the file is not text.
pub fn decode_text(bytes: &[u8]) -> Option<Cow<'_, str>> {
    Some(match decode_with_mark(bytes)? {
        Cow::Borrowed(text) => Cow::Borrowed(text.trim_start_matches(BYTE_ORDER_MARK)),
        owned => owned,
    })
}

/// Whether a file begins with a byte order mark of UTF-16.
pub fn is_utf16(bytes: &[u8]) -> bool {
    matches!(bytes, [0xff, 0xfe, ..] | [0xfe, 0xff, ..])
}

/// Whether a text has several lines, and carriage returns alone separate them.
pub fn has_cr_line_ends(bytes: &[u8]) -> bool {
    let lines = bytes.trim_ascii_end();
    !lines.contains(&b'\n') && lines.contains(&b'\r')
}

/// Leaves UTF-8 as it is, because a zero may be part of a value. A zero in the first two bytes
/// means UTF-16 without a byte order mark.
pub(crate) fn decode_with_mark(bytes: &[u8]) -> Option<Cow<'_, str>> {
    let has_early_zero = bytes.iter().take(2).any(|byte| *byte == 0);
    let text = match str::from_utf8(bytes) {
        Ok(text) if !has_early_zero => Cow::Borrowed(text),
        _ => decoded(bytes.strip_prefix(b"\xef\xbb\xbf").unwrap_or(bytes))?,
    };
    Some(if has_cr_line_ends(text.as_bytes()) { text.replace('\r', "\n").into() } else { text })
}

/// The text of a log, without the zeros that a crash or a rotation leaves in a log. `None` if the
/// file is no text.
pub(crate) fn decoded(bytes: &[u8]) -> Option<Cow<'_, str>> {
    let mut text = match (bytes, str::from_utf8(bytes)) {
        (_, Ok(text)) if !text.contains('\0') => return Some(Cow::Borrowed(text)),
        ([0xff, 0xfe, rest @ ..], _) => utf16(rest, u16::from_le_bytes),
        ([0xfe, 0xff, rest @ ..], _) => utf16(rest, u16::from_be_bytes),
        _ => utf8_or_latin1(bytes),
    };
    text.retain(|c| c != '\0');
    let is_unusual = |byte: &u8| *byte < b' ' && !b"\t\n\r\x1b".contains(byte);
    let controls = text.bytes().filter(is_unusual).count();
    (controls <= text.len() / BYTES_PER_CONTROL).then_some(Cow::Owned(text))
}

fn utf16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> String {
    let units = bytes.as_chunks().0.iter().copied().map(unit);
    char::decode_utf16(units).map(|c| c.unwrap_or(char::REPLACEMENT_CHARACTER)).collect()
}

/// Bytes that are not UTF-8 are taken for Latin-1. If they are neither, different names still
/// stay different.
fn utf8_or_latin1(bytes: &[u8]) -> String {
    let mut text = String::with_capacity(bytes.len());
    for chunk in bytes.utf8_chunks() {
        text.push_str(chunk.valid());
        text.extend(chunk.invalid().iter().copied().map(char::from));
    }
    text
}
