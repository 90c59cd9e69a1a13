//! Splits settings or code into words, and tells which of them are addresses.

use splitbrain_placement::node_list::servers::Server;

use crate::file::server::{self, is_ip, split_host};

pub const QUOTES: [char; 7] = ['"', '\'', '`', '“', '”', '‘', '’'];

pub struct Word<'a> {
    pub text: &'a str,
    pub line: usize,
    /// The spaces and punctuation since the previous word.
    pub gap: &'a str,
    /// The text of its line before it.
    pub prefix: &'a str,
    /// All of its line.
    pub whole_line: &'a str,
    /// The first character after it, apart from spaces and quotes.
    pub next: Option<char>,
    pub server: Option<Server>,
}

impl Word<'_> {
    pub fn is_number(&self) -> bool {
        self.text.chars().all(|c| c.is_ascii_digit() || c == '.') && self.server.is_none()
    }

    pub fn is_literal(&self) -> bool {
        let literals = ["true", "false", "yes", "no", "on", "off", "null", "nil", "none"];
        literals.iter().any(|literal| self.text.eq_ignore_ascii_case(literal))
    }

    /// Whether it is the first word of its line.
    pub fn is_first(&self) -> bool {
        self.gap.len() >= self.prefix.len()
    }

    /// The column at which the first word of its line begins, apart from a quote and brackets.
    pub fn indent(&self) -> usize {
        let signs = self.prefix.split(char::is_alphanumeric).next().unwrap_or_default();
        signs.trim_end_matches(QUOTES).chars().filter(|sign| *sign != '[').count()
    }

    /// Whether it may be a mistyped address.
    pub fn resembles_address(&self) -> bool {
        self.text.contains(|c: char| c.is_ascii_digit())
            && (self.text.contains(':') || self.text.matches('.').count() > 1)
            && self.next != Some('=')
    }

    /// Whether it names a setting or a function.
    pub fn is_key(&self) -> bool {
        matches!(self.next, Some('=' | ':' | '：' | '(')) && !self.resembles_address()
    }
}

/// The words of a text. A host and the port that follows it are one word.
pub fn words(text: &str) -> Vec<Word<'_>> {
    let (mut words, mut line, mut line_start, mut end) = (Vec::new(), 1, 0, 0);
    let (mut at, mut lines) = (0, text.lines());
    let mut whole_line = lines.next().unwrap_or_default();
    while let Some(first) = text[at..].chars().next() {
        let word = if first == ':' { ":" } else { first_word(&text[at..]) };
        if !word.contains(char::is_alphanumeric) {
            at += word.len().max(first.len_utf8());
            if first == '\n' {
                (line, line_start) = (line + 1, at);
                whole_line = lines.next().unwrap_or_default();
            }
            continue;
        }
        let word = word.trim_end_matches([':', '.']);
        let (gap, prefix) = (&text[end..at], &text[line_start..at]);
        end = at + word.len();
        at = end;
        let next = text[end..].chars().find(|c| !matches!(c, ' ' | '\t') && !QUOTES.contains(c));
        let server = address(line, word).filter(|it| it.node.port.is_some() || next != Some('='));
        words.push(Word { text: word, line, gap, prefix, whole_line, next, server });
        join_port(&mut words);
    }
    if words.iter().all(|word| word.server.is_none()) {
        take_bare_hosts(&mut words);
    }
    words
}

/// Takes the names in a setting such as `servers = [a, b]` for hosts.
fn take_bare_hosts(words: &mut [Word]) {
    let mut is_in_list = false;
    for word in words {
        if word.is_key() {
            let name = word.text.to_ascii_lowercase();
            is_in_list = ["servers", "hosts", "nodes"].iter().any(|end| name.ends_with(end));
            continue;
        }
        is_in_list &=
            word.gap.contains(['=', ':', ',', '-']) && !word.gap.contains([']', ')', '}', '$']);
        if is_in_list && is_host(word.text) {
            word.server = server::build(word.line, word.text, None, "1").ok();
        }
    }
}

/// The word that a text begins with, if any. That of a URL includes its password and its query.
fn first_word(text: &str) -> &str {
    let is_of_ipv6 = |c: char| c.is_ascii_hexdigit() || c == ':';
    let after_ipv6 = text.strip_prefix('[').map(|rest| rest.trim_start_matches(is_of_ipv6));
    let rest = after_ipv6.and_then(|rest| rest.strip_prefix("]:")).unwrap_or(text);
    let mut rest = rest.trim_start_matches(|c: char| c.is_alphanumeric() || "._-:/@".contains(c));
    if text[..text.len() - rest.len()].contains("://") {
        let ends = |c: char| c.is_whitespace() || QUOTES.contains(&c) || ",;，<)]}".contains(c);
        rest = rest.trim_start_matches(|c| !ends(c));
    }
    &text[..text.len() - rest.len()]
}

/// Reads `host:port[:weight]`, a URL with a port, an IP address or a numbered host with its domain.
fn address(line: usize, word: &str) -> Option<Server> {
    let (word, query) = word.split_once('?').unwrap_or((word, ""));
    let authority = match word.split_once("://") {
        Some((_, rest)) => rest.rsplit('@').next()?.split('/').next()?,
        None => word.rsplit('@').next()?,
    };
    let (host, numbers) = split_host(authority);
    let mut numbers =
        numbers.into_iter().flat_map(|it| it.split('/').take(1)).flat_map(|it| it.splitn(2, ':'));
    let port = numbers.next();
    let weight = numbers.next().or(query.split('&').find_map(|it| it.strip_prefix("weight=")));
    let is_numbered = host.matches('.').count() > 1 && host.contains(|c: char| c.is_ascii_digit());
    let is_address = is_ip(host) || is_host(host) && (port.is_some() || is_numbered);
    is_address.then(|| server::build(line, host, port, weight.unwrap_or("1")).ok())?
}

fn is_host(word: &str) -> bool {
    is_ip(word) || word.starts_with(|c: char| c.is_ascii_alphabetic())
}

/// Joins the last words if they are `("host", 11211` or `host: a, port: 11211`.
fn join_port(words: &mut Vec<Word>) {
    let is =
        |word: &Word, names: &[&str]| names.iter().any(|it| word.text.eq_ignore_ascii_case(it));
    let is_pair = |host: &Word, port: &Word| {
        host.gap.trim_end_matches(QUOTES).trim_end().ends_with(['(', '[', '{'])
            && port.gap.strip_prefix(QUOTES).is_some_and(|gap| gap.trim() == ",")
            && port.text.parse().is_ok_and(|port: u16| port >= 1_024 || port == 80)
    };
    let (host, port, joined) = match &words[..] {
        [.., key, host, name, port]
            if is(name, &["port"]) && is(key, &["host", "hostname", "address", "ip"]) =>
        {
            (host, port, 2)
        }
        [.., host, port] if is_pair(host, port) => (host, port, 1),
        _ => return,
    };
    let server = server::build(host.line, host.text, Some(port.text), "1").ok();
    if server.is_some() && is_host(host.text) {
        let (at, line) = (words.len() - joined - 1, port.line);
        words.truncate(at + 1);
        (words[at].server, words[at].line) = (server, line);
    }
}
