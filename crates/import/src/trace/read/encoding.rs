//! The encodings of logs: UTF-8, UTF-16 as PowerShell writes it, and Latin-1.

use std::borrow::Cow;

/// A file is no text if more than one in so many of its bytes is an unusual control character.
const BYTES_PER_CONTROL: usize = 50;

/// The text of a file, without the zeros that a crash or a rotation leaves in a log. `None` if the
/// file is no text.
pub fn decoded(bytes: &[u8]) -> Option<Cow<'_, str>> {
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
