//! What an editor does that a field does not: it indents. The changes are carried out as if they
//! were typed, so that the browser can undo them.

use std::ops::Range;

use splitbrain_script::error::TextRange;

const INDENT: &str = "  ";

#[derive(Clone, Debug, PartialEq)]
pub enum Typing {
    /// Indents the selected lines, or up to the next stop.
    Indent,
    /// Takes a step of indentation from the selected lines.
    Outdent,
    /// Begins a line as far right as the one before, and further behind a brace.
    Break,
    /// Puts the caret at the beginning, and changes nothing.
    GoToStart,
    /// Writes a text in place of a part of the script.
    Replace { range: TextRange, text: String },
}

/// A text that takes the place of a part of the script, and what is selected then; in bytes.
#[derive(Debug, PartialEq, Eq)]
pub struct Change {
    pub range: Range<usize>,
    pub text: String,
    pub selected: Range<usize>,
}

impl Change {
    /// Selects the end of the new text.
    fn new(range: Range<usize>, text: String) -> Change {
        let end = range.start + text.len();
        Change { range, text, selected: end..end }
    }
}

/// What the typing changes in a script of which this part is selected.
pub fn change(script: &str, selected: Range<usize>, typing: Typing) -> Option<Change> {
    let line_start = script.get(..selected.start)?.rfind('\n').map_or(0, |end| end + 1);
    let before = &script[line_start..selected.start];
    match typing {
        Typing::Indent if !script.get(selected.clone())?.contains('\n') => {
            let missing = INDENT.len() - before.chars().count() % INDENT.len();
            Some(Change::new(selected, " ".repeat(missing)))
        }
        Typing::Indent => change_lines(script, line_start..selected.end, |line| {
            if line.is_empty() { String::new() } else { format!("{INDENT}{line}") }
        }),
        Typing::Outdent => change_lines(script, line_start..selected.end, |line| {
            let spaces = line.len() - line.trim_start_matches(' ').len();
            line[spaces.min(INDENT.len())..].to_string()
        }),
        Typing::Break => {
            let indent = &before[..before.len() - before.trim_start_matches(' ').len()];
            let opens = before.trim_end().ends_with(['{', '(', '[']);
            let further = if opens { INDENT } else { "" };
            Some(Change::new(selected, format!("\n{indent}{further}")))
        }
        Typing::GoToStart => Some(Change::new(0..0, String::new())),
        Typing::Replace { range, text } => {
            Some(Change::new(range.start as usize..range.end as usize, text))
        }
    }
}

/// Changes each line of the range, to the end of its last one, and selects them.
fn change_lines(script: &str, range: Range<usize>, new: fn(&str) -> String) -> Option<Change> {
    let end = script.get(range.end..)?.find('\n').map_or(script.len(), |end| range.end + end);
    let range = range.start..end;
    let lines: Vec<String> = script.get(range.clone())?.split('\n').map(new).collect();
    let text = lines.join("\n");
    let selected = range.start..range.start + text.len();
    Some(Change { range, text, selected })
}

/// The byte of a script at which a field's position is, which counts UTF-16 units.
pub fn byte_at(script: &str, units: usize) -> usize {
    let mut left = units;
    let inside = script.char_indices().find(|(_, letter)| {
        let is_there = left == 0;
        left = left.saturating_sub(letter.len_utf16());
        is_there
    });
    inside.map_or(script.len(), |(byte, _)| byte)
}

/// The position in a field of a byte of the script.
pub fn units_until(script: &str, byte: usize) -> usize {
    script.get(..byte).unwrap_or(script).encode_utf16().count()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The script with the typing done where `|` stands, or between two of them.
    fn typed(marked: &str, typing: Typing) -> String {
        let mut places = marked.match_indices('|').map(|(byte, _)| byte);
        let start = places.next().unwrap_or_default();
        let end = places.next().map_or(start, |end| end - 1);
        let mut script = marked.replace('|', "");
        let Change { range, text, selected } = change(&script, start..end, typing).unwrap();
        script.replace_range(range, &text);
        script.insert(selected.end, '|');
        if !selected.is_empty() {
            script.insert(selected.start, '|');
        }
        script
    }

    #[test]
    fn tab_goes_to_the_next_stop_or_indents_lines() {
        assert_eq!(typed("a|b", Typing::Indent), "a |b");
        assert_eq!(typed("  |b", Typing::Indent), "    |b");
        assert_eq!(typed("x\na|\n\nb|b\nc", Typing::Indent), "x\n|  a\n\n  bb|\nc");
        assert_eq!(typed("x\n   a|\n b|b\nc", Typing::Outdent), "x\n| a\nbb|\nc");
        assert_eq!(typed("   a|b", Typing::Outdent), "| ab|");
    }

    #[test]
    fn a_new_line_begins_below_the_last() {
        assert_eq!(typed("  a|", Typing::Break), "  a\n  |");
        assert_eq!(typed("  on start {|", Typing::Break), "  on start {\n    |");
        assert_eq!(typed("|  a", Typing::Break), "\n|  a");
    }

    #[test]
    fn fields_count_utf16_units() {
        let script = "a中😀b";
        assert_eq!(units_until(script, 8), 4);
        assert_eq!(byte_at(script, 4), 8);
        assert_eq!(byte_at(script, 9), script.len());
        assert_eq!(byte_at(script, 0), 0);
    }
}
