//! The measures of the stage's text, which no browser lays out.

use splitbrain_layout::font::Font;

pub const FONT_PX: f64 = 12.0;
pub(crate) const PLAIN: Font = Font::regular(FONT_PX);
const BOLD: Font = Font::bold(FONT_PX);
pub const LINE_HEIGHT: f64 = 15.0;

/// The width of a bold text.
pub fn width(text: &str) -> f64 {
    BOLD.width(text)
}

/// The width of a text that is not bold.
pub(crate) fn plain_width(text: &str) -> f64 {
    PLAIN.width(text)
}

/// A bold text cut off at a width.
pub fn shortened(text: &str, room: f64) -> String {
    BOLD.shorten(text, room)
}

/// The pieces of a text after which a line may break.
fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split_inclusive(|c: char| matches!(c, ' ' | ',' | '-') || c >= '\u{2e80}')
}

/// A bold text in at most `count` lines. What does not fit is cut off.
pub fn lines(text: &str, room: f64, count: usize) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in words(text) {
        let is_last = lines.len() >= count;
        match lines.last_mut() {
            Some(line) if is_last || width(format!("{line}{word}").trim()) <= room => *line += word,
            _ => lines.push(word.to_string()),
        }
    }
    lines.iter().map(|line| shortened(line.trim(), room)).collect()
}

/// The least width in which a bold text takes at most two lines.
pub fn two_line_width(text: &str) -> f64 {
    let (mut least, mut end) = (width(text), 0);
    for word in words(text) {
        end += word.len();
        least = least.min(width(text[..end].trim()).max(width(text[end..].trim())));
    }
    least
}
