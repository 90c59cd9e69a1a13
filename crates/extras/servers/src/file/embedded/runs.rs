//! Groups the addresses of a text into lists.

use std::ops::Range;

use splitbrain_placement::node_list::servers::Server;

use crate::file::list::PORT_MIN;
use crate::file::words::{QUOTES, Word};

/// The punctuation that may separate two addresses of one list, besides spaces and quotes.
const SEPARATORS: &str = ",;，；、|[](){}-*•+\\";
/// The most words of a record beside its address.
const RECORD_WORDS_MAX: usize = 200;

/// The indices of the addresses, in groups that follow each other.
pub fn runs(words: &[Word]) -> Vec<Vec<usize>> {
    let mut runs: Vec<Vec<usize>> = Vec::new();
    for at in (0..words.len()).filter(|at| words[*at].server.is_some()) {
        match runs.last_mut() {
            Some(run) if continues(words, run[run.len() - 1], at) => run.push(at),
            _ => runs.push(vec![at]),
        }
    }
    runs.retain(|run| {
        // Several services with `image: redis:7` are no list.
        let first = &words[run[0]];
        first.server.as_ref().is_some_and(is_certain)
            || run.iter().any(|at| words[*at].text != first.text)
    });
    runs
}

/// Whether an address counts even alone, unlike `timeout:300` or `admin:1234`.
pub fn is_certain(server: &Server) -> bool {
    let host = &server.node.host;
    let is_host = host.contains(['.', ':']) || host == "localhost";
    server.node.port.is_some() && is_host || has_cache_port(server)
}

/// Whether an address is rather an image with its tag, such as `redis:7`.
pub fn is_tagged_image(server: &Server) -> bool {
    !is_certain(server) && server.node.port.is_some_and(|port| port < PORT_MIN)
}

/// Whether a server has the usual port of Redis or memcached.
pub fn has_cache_port(server: &Server) -> bool {
    matches!(server.node.port, Some(6_379 | 11_211))
}

/// Whether only separators are between two addresses, or the words that also precede the first, as
/// in `add("a:1"); add("b:1")`, or the other fields of their records.
fn continues(words: &[Word], previous: usize, at: usize) -> bool {
    let (one, other, between) = (&words[previous], &words[at], &words[previous + 1..at]);
    if between.is_empty() {
        let separates =
            |c: char| c.is_whitespace() || QUOTES.contains(&c) || SEPARATORS.contains(c);
        return other.gap.chars().all(separates);
    }
    let above = &words[previous.saturating_sub(between.len())..previous];
    let repeats = above.len() == between.len()
        && between.iter().zip(above).all(|(word, above)| is_alike(word.text, above.text));
    let breaks = words[previous + 1..=at].iter().filter(|word| word.gap.contains('\n')).count();
    repeats
        || breaks == 1 && is_alike(one.prefix, other.prefix)
        || is_next_record(words, previous, at)
}

/// Whether two texts differ only in their numbers.
pub fn is_alike(one: &str, other: &str) -> bool {
    let counts = |c: &char| !c.is_ascii_digit();
    one.chars().filter(counts).eq(other.chars().filter(counts))
}

/// The key of the field that an address is the value of.
pub fn field_of<'a>(words: &'a [Word<'a>], at: usize) -> Option<&'a Word<'a>> {
    words[..at].last().filter(|key| key.is_key() && !words[at].gap.contains(['\n', '[']))
}

/// Whether two addresses are the same field of neighbouring records in a list.
fn is_next_record(words: &[Word], previous: usize, at: usize) -> bool {
    let Some((one, other)) = field_of(words, previous).zip(field_of(words, at)) else {
        return false;
    };
    let (between, indent) = (&words[previous + 1..=at], one.indent());
    one.text == other.text
        && between.iter().filter(|word| begins_record(word)).count() == 1
        && !between.iter().any(|word| word.is_first() && word.indent() < indent)
}

/// Whether a word is the first of a record that follows another, in YAML or between braces.
fn begins_record(word: &Word) -> bool {
    let closed = word.gap.split_once('}').map(|(_, after)| after);
    closed.is_some_and(|after| after.contains('{') && !after.contains(']'))
        || word.is_first() && word.prefix.trim_start().starts_with("- ")
}

/// The indices of all words of a list, if its addresses are fields of records.
pub fn records(words: &[Word], run: &[usize]) -> Option<Range<usize>> {
    let [first, second, ..] = *run else { return None };
    if !is_next_record(words, first, second) {
        return None;
    }
    let (last, indent) = (run[run.len() - 1], words[first].indent());
    let is_dedented = |at: &usize| words[*at].is_first() && words[*at].indent() < indent;
    let mut start = first - 1;
    while start > first.saturating_sub(RECORD_WORDS_MAX)
        && !words[start].gap.contains('[')
        && words[start - 1].indent() >= indent
    {
        start -= 1;
    }
    let limit = words.len().min(last + RECORD_WORDS_MAX);
    let closes =
        |at: &usize| words[*at].gap.split_once('}').is_some_and(|(_, it)| it.contains(']'));
    let end = (last + 1..limit).find(|at| is_dedented(at) || closes(at));
    Some(start..end.unwrap_or(limit))
}
