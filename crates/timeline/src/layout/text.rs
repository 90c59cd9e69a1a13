//! The widths and line breaks of the timeline's texts.

use splitbrain_layout::font;

use crate::shape::Font;

const REGULAR: font::Font = font::Font::regular(12.0);
const BOLD: font::Font = font::Font::bold(12.0);
/// The height of a line, in px.
pub const LINE: f64 = 15.0;
/// The distance from a line's top to the height with which its text is level, in px.
pub(super) const ABOVE_MIDDLE: f64 = 8.0;
/// The most characters of a text. A script can make a value of any length.
const CHARS_MAX: usize = 200;
const NOTE_CHARS_MAX: usize = 1_000;

impl Font {
    pub fn width(self, text: &str) -> f64 {
        match self {
            Font::Strong | Font::Solid | Font::Name | Font::ToldLabel => BOLD.width(text),
            _ => REGULAR.width(text),
        }
    }

    /// The width of the longest line.
    pub fn widest(self, lines: &[String]) -> f64 {
        lines.iter().map(|line| self.width(line)).fold(0.0, f64::max)
    }

    /// The text, or as much of it as fits into a width with an ellipsis.
    pub fn clip(self, text: &str, room: f64) -> String {
        let mut kept: String = text.chars().take(CHARS_MAX).collect();
        if kept.len() == text.len() && self.width(text) <= room {
            return kept;
        }
        while !kept.is_empty() && self.width(&format!("{kept}…")) > room {
            kept.pop();
        }
        format!("{}…", kept.trim_end())
    }

    /// A text shortened from its start to fit the width `room`: `ConfigWest` becomes `…figWest`.
    pub(crate) fn clip_start(self, text: &str, room: f64) -> String {
        let mut kept = text.chars();
        while self.width(&format!("…{}", kept.as_str())) > room && kept.next().is_some() {}
        format!("…{}", kept.as_str().trim_start())
    }

    /// Breaks a text into lines of at most this width, within a word if it must.
    pub fn wrap(self, text: &str, room: f64) -> Vec<String> {
        let most = if self == Font::Note { NOTE_CHARS_MAX } else { CHARS_MAX };
        let text = match text.char_indices().nth(most) {
            Some((end, _)) => format!("{}…", &text[..end]),
            None => text.to_string(),
        };
        if self.width(&text) <= room {
            return vec![text];
        }

        let mut lines = Vec::new();
        let mut line = String::new();
        for word in words(&text) {
            if !line.is_empty() && self.width(&line) + self.width(word.trim_end()) > room {
                lines.push(std::mem::take(&mut line).trim_end().to_string());
            }
            line.push_str(&word);

            // A word that is wider than the room is broken.
            while self.width(line.trim_end()) > room {
                let ends = line.char_indices().skip(1).map(|(end, _)| end);
                let fitting = ends.take_while(|end| self.width(&line[..*end]) <= room);
                let Some(end) = fitting.last() else { break };
                lines.push(line.drain(..end).collect());
            }
        }
        lines.push(line.trim_end().to_string());
        lines
    }
}

/// The pieces between which a line may break. A short number stays with the word before it.
fn words(text: &str) -> Vec<String> {
    let mut words: Vec<String> = Vec::new();
    // Without any room, each piece has its own line.
    for piece in REGULAR.wrap(text, 0.0) {
        let clings =
            piece.len() <= 4 && piece.starts_with(|c: char| c.is_ascii_digit() || c == '=');
        match words.last_mut().filter(|last| clings && last.len() < 16) {
            Some(last) => last.push_str(&piece),
            None => words.push(piece),
        }
    }
    words
}
