//! Removes the colors from what a program has written for a terminal.

use std::borrow::Cow;

/// A text without the terminal's control sequences, such as colors.
pub fn without_colors(text: &str) -> Cow<'_, str> {
    if !text.contains("\x1b[") {
        return Cow::Borrowed(text);
    }
    let mut parts = text.split("\x1b[");
    let mut plain = parts.next().unwrap_or_default().to_string();
    for part in parts {
        let rest = part.trim_start_matches(|c: char| c.is_ascii_digit() || c == ';' || c == '?');
        plain += rest.trim_prefix(|c: char| c.is_ascii_alphabetic());
    }
    Cow::Owned(plain)
}
