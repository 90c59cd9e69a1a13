//! Splits a text into statements, and decodes their labels.

use std::ops::Range;

use html_escape::decode_html_entities;

use crate::detect::comment_length;

/// The longest name of an entity.
const ENTITY_BYTES_MAX: usize = 32;

/// A statement as it is written.
#[derive(Clone, Debug)]
pub struct Source<'a> {
    pub text: &'a str,
    pub line: u32,
    pub span: Range<usize>,
    /// Whether a semicolon, and no line break, stands before it.
    pub follows_semicolon: bool,
}

/// The statements from an offset on, without comments and directives.
pub fn statements(text: &str, start: usize) -> Vec<Source<'_>> {
    let mut sources: Vec<Source> = Vec::new();
    let (mut at, mut counted, mut line) = (start, 0, 1);
    loop {
        let rest = text[at..].trim_start_matches(|it: char| it.is_whitespace() || it == ';');
        at = text.len() - rest.len();
        if rest.is_empty() {
            return sources;
        }
        if rest.starts_with(['%', '#']) {
            at += comment_length(rest);
            continue;
        }

        line += text[counted..at].matches('\n').count() as u32;
        counted = at;
        let length = statement_length(rest);
        let own = rest[..length].trim_end();
        let follows_semicolon = sources.last().is_some_and(|last| last.line == line);
        sources.push(Source { text: own, line, span: at..at + own.len(), follows_semicolon });
        at += length;
    }
}

/// A statement ends at a line break, a semicolon or a comment. Mermaid takes any `#` for a comment,
/// and so cuts `request #2` short. Here one within a word stays, with the rest of its line.
fn statement_length(text: &str) -> usize {
    let (mut at, mut is_rest_text) = (0, false);
    while let Some(found) = text[at..].find(['\n', ';', '#']) {
        at += found;
        let rest = &text[at..];
        if let Some(name) = entity(rest) {
            at += name.len() + "#;".len();
            continue;
        }
        let stands_alone = text[..at].ends_with([' ', '\t'])
            && rest[1..].chars().next().is_none_or(char::is_whitespace);
        match rest.as_bytes()[0] {
            b'\n' => return at,
            b';' if !is_rest_text => return at,
            b'#' if stands_alone => return at,
            _ => is_rest_text = true,
        }
        at += 1;
    }
    text.len()
}

/// The name or the number of the entity code, such as `#quot;`, with which a text begins.
fn entity(text: &str) -> Option<&str> {
    let rest = text.strip_prefix('#')?;
    let name = rest.bytes().take(ENTITY_BYTES_MAX).take_while(u8::is_ascii_alphanumeric);
    let (name, behind) = rest.split_at(name.count());
    (!name.is_empty() && behind.starts_with(';')).then_some(name)
}

/// The length of the `<br>` or `<br/>` with which a text begins.
fn line_break(text: &str) -> Option<usize> {
    let rest = strip_word(text, "<br")?.trim_start_matches(' ');
    let rest = rest.trim_prefix('/').strip_prefix('>')?;
    Some(text.len() - rest.len())
}

/// The text behind a prefix, which may have any case.
pub fn strip_word<'a>(text: &'a str, word: &str) -> Option<&'a str> {
    let (start, rest) = text.split_at_checked(word.len())?;
    start.eq_ignore_ascii_case(word).then_some(rest)
}

/// A label as it is drawn. Any tag but `<br>` is text.
pub fn label(written: &str) -> String {
    let written = written.trim();
    let modes = ["wrap:", "nowrap:", ":wrap:", ":nowrap:"];
    let mut rest = modes.iter().find_map(|mode| written.strip_prefix(mode)).unwrap_or(written);

    let mut label = String::new();
    while let Some(first) = rest.chars().next() {
        let length = if let Some(length) = line_break(rest) {
            label.push('\n');
            length
        } else if let Some(name) = entity(rest) {
            label.extend(decoded(name).chars().map(printable));
            name.len() + "#;".len()
        } else {
            label.push(printable(first));
            first.len_utf8()
        };
        rest = &rest[length..];
    }
    Vec::from_iter(label.split('\n').map(|line| line.trim_matches(' '))).join("\n")
}

/// The characters of an entity code, or the code itself if HTML has no such entity.
fn decoded(name: &str) -> String {
    let html = format!("&{name};");
    match (name.parse().ok().and_then(char::from_u32), decode_html_entities(&html)) {
        (Some(character), _) => character.to_string(),
        (None, named) if named != html => named.into_owned(),
        _ => format!("#{name};"),
    }
}

/// An SVG file with a control character in it does not open.
fn printable(character: char) -> char {
    match character {
        '\t' => ' ',
        '\u{fffe}' | '\u{ffff}' => char::REPLACEMENT_CHARACTER,
        _ if character.is_control() => char::REPLACEMENT_CHARACTER,
        _ => character,
    }
}
