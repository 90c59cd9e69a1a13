//! Packed links, for scenarios with translated stories, imported traces and tests of programs:
//!
//! ```text
//! 1.LENGTH.BODY.CHECKSUM
//! ```
//! BODY is the scenario's file, compressed with deflate and written in base 64 for URLs. LENGTH is
//! the length of BODY in base 36, CHECKSUM its CRC-32 in eight hexadecimal digits. With them, a
//! damaged link can say what is missing or changed. A packed link begins with a digit, a readable
//! one with a letter.

use base64ct::{Base64UrlUnpadded, Encoding};
use miniz_oxide::{deflate, inflate};

use crate::file::FILE_BYTES_MAX;
use crate::link::checksum::{base36, changed_byte, crc32, parse_base36, parse_length};
use crate::link::error::{LinkError, LinkErrorKind};
use crate::names;

/// The first part of a link that holds a scenario file.
const SCENARIO: &str = "1";
/// The first part of a link that holds an imported trace.
pub const TRACE: &str = "2";
/// The first part of a link that holds a test of a real program.
pub const TEST: &str = "3";
/// The first part of a link that holds servers before and after a change.
pub const SERVERS: &str = "4";
/// The first part of a link that holds the text of a Mermaid diagram.
pub const DIAGRAM: &str = "5";
const VERSIONS: [&str; 5] = [SCENARIO, TRACE, TEST, SERVERS, DIAGRAM];
pub const UNPACKED_BYTES_MAX: usize = FILE_BYTES_MAX;
const CHECKSUM_LEN: usize = 8;
/// The strongest compression: links are made rarely and should be short.
const LEVEL: u8 = 9;

pub fn pack(json: &str) -> String {
    pack_as(SCENARIO, json)
}

pub fn pack_as(version: &str, json: &str) -> String {
    let body = Base64UrlUnpadded::encode_string(&deflate::compress_to_vec(json.as_bytes(), LEVEL));
    let checksum = crc32(body.as_bytes());
    format!("{version}.{}.{body}.{checksum:08x}", base36(body.len(), 1))
}

/// Whether a payload is packed, in this version or in a later one. `2pc` is a name.
pub fn is_packed(payload: &str) -> bool {
    payload.starts_with(|first: char| first.is_ascii_digit())
        && names::unabbreviated(payload) == payload
}

/// Whether a payload begins with this version.
pub fn is_version(payload: &str, version: &str) -> bool {
    payload.split_once('.').is_some_and(|(first, _)| first == version)
}

/// The scenario file in a packed link.
pub(crate) fn unpack(payload: &str) -> Result<String, LinkError> {
    unpack_as(SCENARIO, payload)
}

pub fn unpack_as(expected: &str, payload: &str) -> Result<String, LinkError> {
    let (version, rest) = payload.split_once('.').ok_or_else(|| cut(payload, None))?;
    if version != expected {
        return Err(newer_or_changed(payload, version));
    }
    let body = checked(payload, version.len() + 1, rest)?;
    let damaged = || error(payload, LinkErrorKind::Unpacked, None);
    let deflated = Base64UrlUnpadded::decode_vec(body).map_err(|_| damaged())?;
    let file = inflate::decompress_to_vec_with_limit(&deflated, FILE_BYTES_MAX);
    String::from_utf8(file.map_err(|_| damaged())?).map_err(|_| damaged())
}

/// The body, after its length and checksum have been checked.
fn checked<'a>(payload: &str, start: usize, rest: &'a str) -> Result<&'a str, LinkError> {
    let arrived = payload.chars().count();
    let changed = |expected, at| error(payload, LinkErrorKind::Changed { arrived, expected }, at);
    let (length, rest) = rest.split_once('.').ok_or_else(|| {
        let is_beginning = parse_base36(rest).is_some() || rest.is_empty();
        if is_beginning { cut(payload, None) } else { changed(None, Some(start)) }
    })?;
    let body_len = parse_length(length).ok_or_else(|| changed(None, Some(start)))?;
    let body_at = start + length.len() + 1;
    let expected = body_at.saturating_add(body_len).saturating_add(1 + CHECKSUM_LEN);
    let (body, checksum) = rest.rsplit_once('.').unwrap_or((rest, ""));
    let digit = |byte: u8| byte.is_ascii_digit() || (b'a'..=b'f').contains(&byte);
    let is_whole = checksum.len() == CHECKSUM_LEN && checksum.bytes().all(digit);
    let sum = if is_whole { u32::from_str_radix(checksum, 16).ok() } else { None };
    match sum {
        Some(sum) if sum == crc32(body.as_bytes()) && body.len() == body_len => Ok(body),
        // The body is intact; the length was changed.
        Some(sum) if sum == crc32(body.as_bytes()) => Err(changed(Some(arrived), Some(start))),
        _ if arrived < expected => Err(cut(payload, Some(expected))),
        Some(sum) if arrived == expected => {
            let at = changed_byte(body.as_bytes(), sum).map(|at| body_at + at);
            Err(changed(Some(expected), at))
        }
        _ => Err(changed(Some(expected), None)),
    }
}

fn newer_or_changed(payload: &str, version: &str) -> LinkError {
    match version.bytes().position(|byte| !byte.is_ascii_digit()) {
        // Another known version, such as a trace where a scenario is expected.
        None if VERSIONS.contains(&version) => error(payload, LinkErrorKind::Unpacked, Some(0)),
        None => error(payload, LinkErrorKind::Newer { epoch: None, unknown: None }, Some(0)),
        Some(at) => {
            let arrived = payload.chars().count();
            error(payload, LinkErrorKind::Changed { arrived, expected: None }, Some(at))
        }
    }
}

fn cut(payload: &str, expected: Option<usize>) -> LinkError {
    error(payload, LinkErrorKind::Cut { arrived: payload.chars().count(), expected }, None)
}

fn error(payload: &str, kind: LinkErrorKind, at: Option<usize>) -> LinkError {
    let rest = at.and_then(|at| payload.get(at..));
    let text = rest.and_then(|rest| rest.chars().next());
    let position = at.and_then(|at| Some(payload.get(..at)?.chars().count() + 1));
    LinkError::new(kind, position, text.map_or_default(String::from))
}
