//! The one measure of text, for drawings that no browser lays out.
//!
//! Drawings are set in Inter without kerning, so a text is as wide as the sum of its advances.

mod advances;

use crate::font::advances::{ADVANCES, UNITS_PER_EM};

/// Inter, then fonts that are about as wide or narrower, then Chinese ones, as in `base.css`.
pub const FONT_FAMILY: &str = "Inter, Arial, Helvetica, 'Liberation Sans', Roboto, 'PingFang SC', \
                               'Microsoft YaHei', 'Noto Sans CJK SC', 'Noto Sans SC', sans-serif";

/// The characters from here on are Chinese or its like: square, and as wide in every weight.
const FIRST_CHINESE: char = '\u{2e80}';
/// How much wider a system's bold font is than its regular one.
const SYSTEM_BOLD: f64 = 1.12;
/// A line does not begin with one of these, so they may hang over its end.
const CLOSING: &str = "，。；：！？、”’）》";

/// A font at a size.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Font {
    pub px: f64,
    face: Face,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Face {
    Regular,
    Bold,
    System,
}

impl Font {
    pub const fn regular(px: f64) -> Font {
        Font { px, face: Face::Regular }
    }

    /// Inter at the weight 600.
    pub const fn bold(px: f64) -> Font {
        Font { px, face: Face::Bold }
    }

    /// A font of the reader's system, such as that of code, whose widths can only be estimated.
    pub const fn system(px: f64) -> Font {
        Font { px, face: Face::System }
    }

    /// The width of a text in px.
    pub fn width(self, text: &str) -> f64 {
        text.chars().map(|character| self.face.advance(character)).sum::<f64>() * self.px
    }

    /// The room for a number that keeps changing, such as a clock: the same for any digits.
    pub fn tabular_width(self, text: &str) -> f64 {
        let widest = |character: char| if character.is_ascii_digit() { '4' } else { character };
        self.width(&text.chars().map(widest).collect::<String>())
    }

    /// The text, or as much of it as fits into `room` px with an ellipsis.
    pub fn shorten(self, text: &str, room: f64) -> String {
        if self.width(text) <= room {
            return text.to_string();
        }

        let ends: Vec<usize> = text.char_indices().map(|(end, _)| end).skip(1).collect();
        let cut_at = |end: usize| format!("{}…", &text[..end]);
        let fitting = ends.partition_point(|end| self.width(&cut_at(*end)) <= room);
        cut_at(ends[..fitting].last().copied().unwrap_or(0))
    }

    /// The lines of a text, broken at spaces and between Chinese characters. Each keeps the space
    /// at its end, which takes no room.
    pub fn wrap(self, text: &str, room: f64) -> Vec<String> {
        let mut lines: Vec<String> = Vec::new();
        for word in text.split_inclusive(|c: char| c == ' ' || c >= FIRST_CHINESE) {
            match lines.last_mut() {
                Some(line) if CLOSING.contains(word) => line.push_str(word),
                Some(line) if self.width(line) + self.width(word.trim_end()) <= room => {
                    line.push_str(word);
                }
                _ => lines.push(word.to_string()),
            }
        }
        lines
    }

    /// A line of [`Font::wrap`] without its last space, and shortened if more than its closing
    /// punctuation exceeds `room`.
    pub fn fit_line(self, line: &str, room: f64) -> String {
        let line = line.trim_end();
        if self.width(line.trim_end_matches(|c| CLOSING.contains(c))) <= room {
            line.to_string()
        } else {
            self.shorten(line, room)
        }
    }
}

impl Face {
    /// The advance of a character in em.
    fn advance(self, character: char) -> f64 {
        match (self, advances_of(character)) {
            (Face::Regular, Some((regular, _))) => f64::from(regular) / UNITS_PER_EM,
            (Face::Bold, Some((_, bold))) => f64::from(bold) / UNITS_PER_EM,
            (Face::System, _) => estimate(character),
            // An arrow or a shape that Inter lacks may come from a Chinese font.
            _ if character >= '←' => estimate(FIRST_CHINESE),
            (Face::Regular, None) => estimate(character),
            (Face::Bold, None) => estimate(character) * SYSTEM_BOLD,
        }
    }
}

/// The regular and the bold advance of a character that the page's font has.
fn advances_of(character: char) -> Option<(u16, u16)> {
    let index = match character {
        ' '..='~' => character as usize - ' ' as usize,
        _ => ADVANCES.binary_search_by_key(&character, |(known, ..)| *known).ok()?,
    };
    let (_, regular, bold) = ADVANCES[index];
    Some((regular, bold))
}

/// A generous advance in em, for a font that we don't know.
fn estimate(character: char) -> f64 {
    match character {
        'i' | 'j' | 'l' | 't' | 'f' | 'r' | 'I' | ' ' | '.' | ',' | '·' | '|' | '“' | '”' => {
            0.42
        }
        'm' | 'w' | 'M' | 'W' | '—' | '→' => 0.96,
        'A'..='Z' => 0.70,
        FIRST_CHINESE.. => 1.02,
        _ => 0.62,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const REGULAR: Font = Font::regular(12.0);
    const BOLD: Font = Font::bold(12.0);

    #[test]
    fn each_character_of_the_table_is_found() {
        for (character, regular, bold) in ADVANCES {
            assert_eq!(advances_of(character), Some((regular, bold)), "{character}");
        }
        assert_eq!(advances_of('\n'), None);
    }

    #[test]
    fn a_text_is_as_wide_as_its_advances() {
        assert_eq!(Font::regular(UNITS_PER_EM).width("1 0"), 833.0 + 576.0 + 1292.0);
        assert_eq!(Font::bold(UNITS_PER_EM).width("1 0"), 866.0 + 516.0 + 1351.0);
    }

    #[test]
    fn what_inter_lacks_is_estimated() {
        assert_eq!(REGULAR.width("节点ж"), Font::system(12.0).width("节点ж"));
        assert_eq!(BOLD.width("节点"), REGULAR.width("节点"));
        assert!(BOLD.width("ж") > REGULAR.width("ж"));
        assert_eq!(REGULAR.width("▸"), REGULAR.width("节"));
    }

    #[test]
    fn the_released_estimate_keeps_its_results() {
        assert_eq!(Font::system(1.0).width("iW→Az环"), 0.42 + 0.96 + 0.96 + 0.70 + 0.62 + 1.02);
        assert_eq!(Font::system(10.0).shorten("Prepare", 30.0), "Prep…");
    }

    #[test]
    fn a_clock_has_room_for_any_digits() {
        for digit in '0'..='9' {
            assert!(BOLD.width(&format!("{digit} ms")) <= BOLD.tabular_width("1 ms"), "{digit}");
        }
    }

    #[test]
    fn a_line_may_fill_its_room() {
        let room = REGULAR.width("C1 crashes");
        assert_eq!(REGULAR.wrap("C1 crashes again", room), ["C1 crashes ", "again"]);
        assert_eq!(REGULAR.fit_line("C1 crashes ", room), "C1 crashes");
        assert_eq!(REGULAR.fit_line("C1 crashes again", room), "C1 crash…");
    }

    #[test]
    fn closing_punctuation_hangs() {
        let room = REGULAR.width("节点") + 0.1;
        assert_eq!(REGULAR.wrap("节点，崩溃", room), ["节点，", "崩溃"]);
        assert_eq!(REGULAR.fit_line("节点，", room), "节点，");
    }
}
