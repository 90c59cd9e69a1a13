//! Keeps text from a file from controlling or flooding the terminal that shows it.

use std::borrow::Cow;

use splitbrain_presentation::export::is_control;

/// The most characters of a line in a message, and how many stay at each end of a longer one.
const LINE_MAX: usize = 2_000;
const END_CHARS: usize = 200;

/// A message without the middle of its overlong lines, which quote the input.
pub fn shortened(message: &str) -> String {
    let lines = message.split('\n').map(|line| {
        let length = line.chars().count();
        if length <= LINE_MAX {
            return line.to_string();
        }
        let start: String = line.chars().take(END_CHARS).collect();
        let end: String = line.chars().skip(length - END_CHARS).collect();
        format!("{start}…{end}")
    });
    Vec::from_iter(lines).join("\n")
}

/// Replaces control characters and those that override the direction of text by escapes such as
/// `\u001b`. JSON and EDN read these as the same string. Tabs and line ends stay, and so do bytes
/// that are not UTF-8.
pub fn printable(bytes: &[u8]) -> Cow<'_, [u8]> {
    // Such a character begins with one of these bytes. What lies between them is copied unread.
    let is_suspect = |byte: &u8| matches!(byte, 0..=0x08 | 0x0b..=0x1f | 0x7f | 0xc2 | 0xe2);
    let suspects = (0..bytes.len()).filter(|at| is_suspect(&bytes[*at]));

    let (mut safe, mut copied) = (Vec::new(), 0);
    for at in suspects {
        if let Some(control) = leading_control(&bytes[at..]) {
            safe.extend(&bytes[copied..at]);
            safe.extend(format!("\\u{:04x}", u32::from(control)).bytes());
            copied = at + control.len_utf8();
        }
    }
    if copied == 0 {
        return Cow::Borrowed(bytes);
    }
    safe.extend(&bytes[copied..]);
    Cow::Owned(safe)
}

/// The first character, if it is to be escaped.
fn leading_control(bytes: &[u8]) -> Option<char> {
    let start = &bytes[..bytes.len().min(char::MAX_LEN_UTF8)];
    let first = start.utf8_chunks().next()?.valid().chars().next()?;
    (is_control(first) && !start.starts_with(b"\r\n")).then_some(first)
}

/// The same for a message.
pub fn printable_text(text: &str) -> String {
    String::from_utf8_lossy(&printable(text.as_bytes())).into_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_what_controls_a_terminal_is_escaped() {
        let text = "\u{1b}[2J\u{7}a\rb\u{9b}\u{202e}";
        assert_eq!(printable_text(text), r"\u001b[2J\u0007a\u000db\u009b\u202e");
        let plain = ["é — ✗ עברית\t\r\n".as_bytes(), b"\xff\xc2"].concat();
        assert_eq!(printable(&plain), plain);
        let json = printable_text(&serde_json::to_string(text).expect("JSON"));
        assert_eq!(serde_json::from_str::<String>(&json).expect("JSON"), text);
    }
}
