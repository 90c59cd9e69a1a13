//! What loggers and container runtimes put around a message: colors, a container's name, a level
//! and a timestamp.

use std::ops::Range;

pub use crate::colors::without_colors;
use crate::stamp::{self, Stamp};
use crate::trace::read::text_json::{self, TextJson};

/// Brackets, keys and prefixes that directly precede a timestamp, and are removed with it.
const PREFIXES: [&str; 6] = ["[", "(", "time=", "ts=", "timestamp=", "raft"];
const LEVELS: [&str; 11] = [
    "trace", "debug", "info", "notice", "warn", "warning", "error", "severe", "critical", "fatal",
    "log",
];

/// What a container printed, line by line, if the text is a log of Docker's `json-file` driver.
/// Each line starts with Docker's timestamp unless it has its own.
pub fn without_docker(text: &str) -> Option<String> {
    let inner = |line: &str| {
        let json = text_json::parse(line.starts_with('{').then_some(line)?).ok()?;
        let is_own = |name: &str| ["log", "stream", "time", "attrs"].contains(&name);
        if json.get("stream").is_none() || !json.fields().iter().all(|(name, _)| is_own(name)) {
            return None;
        }
        let printed = json.get("log")?.text()?.trim_end().replace(['\n', '\r'], " ");
        let printed = without_colors(&printed);
        let time = json.get("time").and_then(TextJson::text);
        let time =
            time.filter(|time| stamp::parse(time).is_some() && !time.contains(char::is_control));
        let lacks_time = || printed.starts_with('{') || timestamp(&printed).is_none();
        Some(match time {
            Some(time) if !printed.is_empty() && lacks_time() => format!("{time} {printed}"),
            _ => printed.into_owned(),
        })
    };
    inner(text.trim_start().lines().next()?)?;
    Some(text.lines().map(|line| inner(line).unwrap_or_else(|| line.to_string()) + "\n").collect())
}

/// Splits off the name that `docker compose logs` or `kubectl logs --prefix` puts before a line.
pub fn container(line: &str) -> (Option<&str>, &str) {
    if let Some((path, rest)) = line.strip_prefix("[pod/").and_then(|rest| rest.split_once("] ")) {
        return (path.split('/').next(), rest);
    }
    let is_part = |c: char| c.is_ascii_alphanumeric() || "-_.".contains(c);
    let (name, rest) = line.split_at(line.find(|c| !is_part(c)).unwrap_or(line.len()));
    let is_name = name.starts_with(|c: char| c.is_ascii_lowercase()) && !is_level(name);
    match rest.strip_prefix(' ').and_then(|rest| rest.trim_start().strip_prefix('|')) {
        Some(rest) if is_name => (Some(name), rest.trim_prefix(' ')),
        _ => (None, line),
    }
}

pub fn is_level(word: &str) -> bool {
    let word = word.trim_matches(|c: char| !c.is_alphanumeric());
    LEVELS.iter().any(|level| level.eq_ignore_ascii_case(word))
}

/// The timestamp in the header of a line, and where it stands. One that follows ordinary words
/// belongs to the message.
pub fn timestamp(line: &str) -> Option<(Stamp, Range<usize>)> {
    written_time(line).and_then(|(stamp, at)| Some((stamp?, at)))
}

/// Like [`timestamp`], but also finds one that can't be parsed, and then has `None` for its stamp.
pub fn written_time(line: &str) -> Option<(Option<Stamp>, Range<usize>)> {
    let line = line.lines().next()?;
    leading_number(line).map(|(stamp, at)| (Some(stamp), at)).or_else(|| {
        let (stamp, at) = stamp::find(line)?;
        // The words of an unknown date look like prose, but a stack trace has other signs.
        let is_date = stamp.is_none()
            && !line.starts_with([' ', '\t'])
            && !line[..at.start].contains([':', '('])
            && line[..at.start].split_whitespace().count() <= 6;
        (is_date || is_header(&line[..at.start])).then_some((stamp, at))
    })
}

/// A number of ten digits or more, or a time as this program exports it: `10.138 ms`.
fn leading_number(line: &str) -> Option<(Stamp, Range<usize>)> {
    let rest = line.trim_start_matches(['[', '(', '"', ' ']);
    let (stamp, length) = stamp::number(rest)?;
    let is_long = rest.bytes().take_while(u8::is_ascii_digit).count() >= 10;
    let is_exported = rest[..length].ends_with(" ms");
    let start = line.len() - rest.len();
    let is_word = !rest[length..].starts_with(char::is_alphanumeric);
    ((is_long || is_exported) && is_word).then_some((stamp, start..start + length))
}

/// Whether a text has only levels, addresses, ids and things in brackets.
fn is_header(text: &str) -> bool {
    let mut depth = 0;
    text.split_whitespace().all(|word| {
        let is_inside = depth > 0 || word.starts_with('[');
        depth += word.matches('[').count() as isize - word.matches(']').count() as isize;
        let is_prose = word.chars().filter(|c| c.is_alphabetic()).count() > 1
            && !word.contains(|c: char| c.is_ascii_digit());
        let is_key = PREFIXES.contains(&word.trim_end_matches('"'));
        is_inside || !is_prose || is_level(word) || is_key
    })
}

/// A line without the timestamp at this place, and without the brackets around it.
pub fn without(line: &str, stamp: Range<usize>) -> String {
    let mut before = line[..stamp.start].trim_end();
    let mut behind = line[stamp.end..].trim_start();
    for (open, close) in [('[', ']'), ('(', ')'), ('"', '"')] {
        if let (Some(outer), Some(rest)) = (before.strip_suffix(open), behind.strip_prefix(close)) {
            before = outer.trim_end();
            behind = rest.trim_start();
        }
    }
    // glog's level is the first letter of its timestamp.
    if let [b'I' | b'W' | b'E' | b'F', b'0'..=b'9', ..] = line.as_bytes()
        && stamp.start == 0
    {
        before = &line[..1];
    }
    let is_empty = PREFIXES.contains(&before);
    let rest = format!("{} {behind}", if is_empty { "" } else { before });
    let rest = rest.trim_start_matches([' ', ':', ',', '|']).trim_end();
    rest.trim_prefix("- ").to_string()
}
