//! Collects the links of one file, and tells those to Splitbrain from all others.

use std::ops::Range;

use splitbrain::catalog::PROTOCOLS;
use splitbrain::scenario::link::compressed::is_packed;
use splitbrain::scenario::names::unabbreviated;
use splitbrain_render::input::{InputKind, classify_block};

/// Characters that end a link in a text, besides white space.
const ENDS: &[char] = &['"', '\'', '<', '>', '`', '(', ')', '[', ']', '{', '}', '|', '\\', '*'];
/// The same in Chinese, which has no spaces.
const FULL_WIDTH_ENDS: &str = "，。；：！？、“”‘’（）《》「」【】";
/// Directives within directives are not followed any further.
const DEPTH_MAX: usize = 16;

/// A part of a file.
#[derive(Clone, Copy)]
pub struct Text<'a> {
    pub content: &'a str,
    /// The line of the file on which it begins.
    pub first_line: usize,
}

impl<'a> Text<'a> {
    /// Another form of the same lines.
    pub fn with<'b>(self, content: &'b str) -> Text<'b> {
        Text { content, first_line: self.first_line }
    }

    pub fn lines(self) -> impl Iterator<Item = (usize, &'a str)> {
        (self.first_line..).zip(self.content.split('\n'))
    }

    /// Returns a function from a byte offset to its line.
    pub fn line_index(self) -> impl Fn(usize) -> usize {
        let ends: Vec<usize> = self.content.match_indices('\n').map(|(at, _)| at).collect();
        move |offset| self.first_line + ends.partition_point(|end| *end < offset)
    }
}

/// Replaces a range with spaces, so that the rest keeps its offsets and lines.
pub fn blank(bytes: &mut [u8], range: Range<usize>) {
    bytes[range].iter_mut().filter(|byte| **byte != b'\n').for_each(|byte| *byte = b' ');
}

pub struct Found {
    pub line: usize,
    /// A payload, the name of a file, or the lines of a scenario's text.
    pub payload: String,
}

pub struct Finder<'a> {
    /// If there is one, exactly the links that begin with it are ours.
    base: Option<&'a str>,
    found: Vec<Found>,
    depth: usize,
    takes_addresses: bool,
}

impl<'a> Finder<'a> {
    pub fn new(base: Option<&'a str>) -> Finder<'a> {
        Finder { base, found: Vec::new(), depth: 0, takes_addresses: true }
    }

    /// A finder that leaves out plain addresses.
    pub fn of_figures(base: Option<&'a str>) -> Finder<'a> {
        Finder { takes_addresses: false, ..Finder::new(base) }
    }

    /// The links in the order of their lines.
    pub fn into_found(mut self) -> Vec<Found> {
        self.found.sort_by_key(|found| found.line);
        self.found
    }

    /// Reads markup that stands inside other markup.
    pub fn nested(&mut self, read: fn(&mut Finder, Text), text: Text) {
        self.depth += 1;
        if self.depth < DEPTH_MAX {
            read(self, text);
        } else {
            self.addresses(text);
        }
        self.depth -= 1;
    }

    /// Adds the link of a figure, which is a whole address or a payload.
    pub fn figure(&mut self, line: usize, link: &str) {
        let (address, payload) = link.trim().split_once('#').unwrap_or(("", link.trim()));
        let is_foreign = |base: &str| address.contains("://") && !address.starts_with(base);
        if !self.base.is_some_and(is_foreign) {
            self.found.push(Found { line, payload: payload.to_string() });
        }
    }

    /// Adds the figure of a block, which is a scenario's text or begins with its link.
    pub fn block<'t>(&mut self, opening: usize, lines: impl IntoIterator<Item = (usize, &'t str)>) {
        let lines = Vec::from_iter(lines.into_iter().skip_while(|it| it.1.trim().is_empty()));
        let (line, link) = lines.first().copied().unwrap_or((opening, ""));
        // A directive's options may have stood between its lines.
        let gaps = lines.array_windows().map(|[a, b]| "\n".repeat(b.0 - a.0) + b.1);
        let payload = format!("{link}{}\n", gaps.collect::<String>());
        match classify_block(&payload) {
            InputKind::Steps(payload) | InputKind::Mermaid(payload) => {
                self.found.push(Found { line, payload });
            }
            _ => self.figure(line, link),
        }
    }

    /// Adds the addresses in plain text. Without a base, ours are those whose fragment begins with
    /// the name of a protocol, or is compressed.
    pub fn addresses(&mut self, text: Text) {
        if !self.takes_addresses {
            return;
        }
        let ends = |c: char| c.is_whitespace() || ENDS.contains(&c) || FULL_WIDTH_ENDS.contains(c);
        for (line, content) in text.lines() {
            for (address, payload) in content.split(ends).filter_map(|word| word.split_once('#')) {
                let payload = payload.replace("&amp;", "&");
                // Punctuation after a link belongs to the sentence.
                let payload = payload.trim_end_matches(['.', ',', ';', ':', '!', '?']);
                let is_ours = self.base.map_or_else(
                    || is_named(payload),
                    |base| address.find("http").is_some_and(|at| address[at..].starts_with(base)),
                );
                if is_ours && !payload.is_empty() {
                    self.found.push(Found { line, payload: payload.to_string() });
                }
            }
        }
    }
}

/// Whether there is more than the name of a protocol, which could also be the anchor of a heading.
fn is_named(payload: &str) -> bool {
    let payload = &unabbreviated(payload);
    let id_end = payload.find(['.', '?']).unwrap_or(payload.len());
    let (id, rest) = payload.split_at(id_end);
    // After its version, a packed link has its length in capitals. `#3.2.the-long-title` has not.
    let (length, body) = rest.trim_start_matches('.').split_once('.').unwrap_or_default();
    let has_length = (2..=4).contains(&length.len()) && !length.contains(char::is_lowercase);
    let is_cut = is_packed(payload)
        && id.len() == 1
        && has_length
        && body.chars().skip(1).any(char::is_uppercase);
    let packed = is_cut || matches!((id, rest.len()), ("1" | "2", 21..) | ("3" | "4" | "5", 100..));
    packed || (!rest.is_empty() && PROTOCOLS.iter().any(|protocol| protocol.id == id))
}
