//! The lexer: cuts the text of a script into tokens. It never fails, so that an editor can colour a
//! text that is half written.

use crate::error::TextRange;
use crate::literals::number_value;
use crate::tagged::{MARKS, NAMES};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TokenKind {
    Name,
    Number,
    /// A text in quotes.
    Text,
    /// The same without its closing quote.
    UnclosedText,
    Sign,
    Comment,
    /// A character that means nothing.
    Unknown,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Token {
    pub kind: TokenKind,
    pub range: TextRange,
}

/// The byte order mark, with which some editors begin a file. It counts as space.
pub(crate) const BYTE_ORDER_MARK: char = '\u{feff}';

/// Longer signs come first. Those that only other languages have are here to be recognised.
const SIGNS: &[&str] = &[
    "===", "!==", "...", "=>", "==", "!=", "<=", ">=", "&&", "||", "??", "?.", "+=", "-=", "++",
    "--", "..", "->", "(", ")", "[", "]", "{", "}", ",", ".", ";", ":", "=", "<", ">", "+", "-",
    "*", "/", "%", "!", "?", "&", "|",
];

/// Cuts the text into tokens, without the space between them.
pub fn tokens(text: &str) -> Vec<Token> {
    let mut tokens = Vec::new();
    let mut at = 0;
    while let Some(first) = text[at..].chars().next() {
        if first.is_whitespace() || first == BYTE_ORDER_MARK {
            at += first.len_utf8();
            continue;
        }
        let (kind, length) = token(&text[at..], first);
        tokens.push(Token { kind, range: TextRange::new(at, at + length) });
        at += length;
    }
    tokens
}

/// The kind and length of the token that the text begins with.
fn token(text: &str, first: char) -> (TokenKind, usize) {
    let run = |ends: fn(char) -> bool| text.find(ends).unwrap_or(text.len());
    if text.starts_with("//") {
        return (TokenKind::Comment, run(|c| c == '\n'));
    }
    if first.is_ascii_digit() {
        let word = run(|c| !c.is_ascii_alphanumeric() && c != '_');
        let is_one = number_value(&text[..word]).is_some();
        return (TokenKind::Number, if is_one { word } else { run(|c| !c.is_ascii_digit()) });
    }
    if first.is_ascii_alphabetic() || first == '_' {
        return (TokenKind::Name, run(|c| !c.is_ascii_alphanumeric() && c != '_'));
    }
    if first == '"' || first == '\'' {
        let end = text[1..].find([first, '\n']).map_or(text.len(), |end| end + 1);
        let is_closed = text[end..].starts_with(first);
        return match is_closed {
            true => (TokenKind::Text, end + 1),
            false => (TokenKind::UnclosedText, end),
        };
    }
    match SIGNS.iter().find(|sign| text.starts_with(**sign)) {
        Some(sign) => (TokenKind::Sign, sign.len()),
        None => (TokenKind::Unknown, first.len_utf8()),
    }
}

/// What a part of a script is, for its colour in an editor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Colour {
    /// A word of the language.
    Keyword,
    /// A kind of node or message, which begins with a capital.
    Kind,
    /// Any other name.
    Name,
    Number,
    Text,
    Comment,
    Sign,
    /// A character that means nothing, or a text without its closing quote.
    Wrong,
}

/// Words that are always keywords.
pub const KEYWORDS: &[&str] = &[
    "node",
    "const",
    "fn",
    "let",
    "disk",
    "lazy",
    "on",
    "timer",
    "every",
    "badge",
    "caption",
    "leads",
    "always",
    "final",
    "eventually",
    "remember",
    "ask",
    "exercise",
    "if",
    "else",
    "for",
    "in",
    "return",
    "send",
    "reply",
    "answer",
    "start",
    "stop",
    "note",
    "either",
    "none",
    "true",
    "false",
    "me",
];

/// Words that are keywords only behind others: `send … to`, `on … from`, `} or`, `ask … at`.
const JOINING_WORDS: &[&str] = &["to", "from", "or", "at"];

/// Words that are keywords only where they begin a line at the top level.
const LINE_WORDS: &[&str] = &[
    "sometimes",
    "limit",
    "hint",
    "search",
    "network",
    "drift",
    "skew",
    "tolerate",
    "writes",
    "rule",
    "table",
    "draw",
    "chinese",
    "transactions",
    "quorum",
    "ending",
    "judge",
];
/// Words that are keywords only later in a `network`, `drift` or `search` line.
const ASSUMPTION_WORDS: &[&str] =
    &["network", "ordered", "reliable", "delay", "drift", "untimed", "reordered"];

/// The parts of a text with their colours, in order. Space between them has none.
pub fn colours(text: &str) -> Vec<(TextRange, Colour)> {
    let (mut before, mut first_word, mut end, mut depth) = ("", "", 0, 0_u32);
    let mut second_before = "";
    let colours = tokens(text).into_iter().map(|token| {
        let word = token.range.of(text);
        let space = TextRange { start: end, end: token.range.start }.of(text);
        let begins_line = end == 0 || before == ";" || space.contains('\n');
        first_word = if begins_line { word } else { first_word };
        end = token.range.end;
        depth = (depth + u32::from(word == "{")).saturating_sub((word == "}").into());
        let is_contextual = match begins_line {
            true => LINE_WORDS.contains(&word),
            false => {
                ["network", "drift", "search", "writes"].contains(&first_word)
                    && ASSUMPTION_WORDS.contains(&word)
                    && !["if", "delay", "drift", "..", "="].contains(&before)
            }
        };
        let colour = match token.kind {
            TokenKind::Name if is_contextual && depth == 0 => Colour::Keyword,
            TokenKind::Name if word == "until" && second_before == "timer" => Colour::Keyword,
            TokenKind::Name if is_keyword_before(word, &text[end as usize..], begins_line) => {
                Colour::Keyword
            }
            TokenKind::Name => colour_of_name(word, before),
            TokenKind::Number => Colour::Number,
            TokenKind::Text => Colour::Text,
            TokenKind::Comment => Colour::Comment,
            TokenKind::Sign => Colour::Sign,
            TokenKind::UnclosedText | TokenKind::Unknown => Colour::Wrong,
        };
        if token.kind != TokenKind::Comment {
            second_before = std::mem::replace(&mut before, word);
        }
        (token.range, colour)
    });
    colours.collect()
}

/// Whether the text after a word makes it a keyword, as in `background every` or `refuse "…"`.
fn is_keyword_before(word: &str, rest: &str, begins_line: bool) -> bool {
    let mut words = rest.split_whitespace();
    match word {
        "choose" => words.nth(1) == Some("in"),
        "background" => matches!(words.next(), Some("every" | "timer")),
        "concurrent" => rest.trim_start_matches(' ').starts_with("requests"),
        "refuse" => rest.trim_start_matches(' ').starts_with(['"', '\'']),
        "holding" => {
            begins_line && rest.strip_prefix(' ').is_some_and(|r| !r.starts_with(['=', '+', '-']))
        }
        "history" => {
            let Some(rest) = rest.strip_prefix(' ') else { return false };
            let is_called =
                |verb: &&str| rest.strip_prefix(verb).is_some_and(|r| r.starts_with('('));
            NAMES[MARKS..].iter().any(is_called)
        }
        _ => false,
    }
}

fn colour_of_name(word: &str, before: &str) -> Colour {
    // Behind a dot stands a part of a value, whatever its name.
    if before == "." {
        return Colour::Name;
    }
    let ends_value = before.ends_with(|c: char| c.is_ascii_alphanumeric() || ")]}\"'".contains(c));
    let joins = JOINING_WORDS.contains(&word) && ends_value && !KEYWORDS.contains(&before);
    if KEYWORDS.contains(&word) || joins {
        Colour::Keyword
    } else if word.starts_with(|c: char| c.is_ascii_uppercase()) {
        Colour::Kind
    } else {
        Colour::Name
    }
}
