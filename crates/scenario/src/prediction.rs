//! The choices of a question, which a writer lists as notes with check boxes.

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_base::localized;

const RIGHT: &str = "[x] ";
const WRONG: &str = "[ ] ";
/// The most choices of a prediction, which is what a phone has room for.
pub const CHOICES_MAX: usize = 4;

/// The choices of a question, of which the run then shows one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Prediction {
    pub choices: Vec<Choice>,
    /// The words after `wait until` that the right choice is part of.
    pub shows: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Choice {
    pub label: LocalizedText,
    /// What a reader who picks it is told; may be empty.
    pub reason: LocalizedText,
    pub is_right: bool,
    /// The writer's own spelling, which links and files keep.
    pub(crate) spelling: LocalizedText,
}

impl Prediction {
    pub fn right(&self) -> Option<&Choice> {
        self.choices.iter().find(|choice| choice.is_right)
    }
}

impl Choice {
    /// Reads a note such as `[ ] green: One report is no majority.`
    pub(crate) fn read(text: &LocalizedText) -> Option<Choice> {
        let (is_right, label, reason) = split_choice(text.get(Lang::En))?;
        let (_, other_label, other_reason) = split_choice(text.get(Lang::Zh))?;
        let label = LocalizedText::new(label, other_label);
        let reason = LocalizedText::new(reason, other_reason);
        Some(Choice { label, reason, is_right, spelling: text.clone() })
    }

    /// Makes a choice from a text such as `green: One report is no majority.` in each language.
    pub fn new(is_right: bool, en: &str, zh: &str) -> Option<Choice> {
        let check_box = if is_right { RIGHT } else { WRONG };
        Choice::read(&LocalizedText::new([check_box, en].concat(), [check_box, zh].concat()))
    }

    /// What a reader who picks it is told first. It leaves the right choice to the run.
    pub fn verdict(&self) -> LocalizedText {
        if self.is_right {
            localized!("✓ Right.", "✓ 答对了。")
        } else {
            localized!("✕ Not “{}”.", "✕ 不是“{}”。", &self.label)
        }
    }

    /// The verdict with the reason.
    pub fn feedback(&self, lang: Lang) -> String {
        format!("{} {}", self.verdict().get(lang), self.reason.get(lang)).trim_end().to_string()
    }

    /// The note of a text in a language. Its label stays English, as the step is that has it.
    pub fn in_text(&self, lang: Lang) -> String {
        let mark = if self.is_right { RIGHT } else { WRONG };
        match self.reason.get(lang) {
            "" => format!("{mark}{}", self.label.en),
            reason => format!("{mark}{}: {reason}", self.label.en),
        }
    }
}

/// Whether a choice is the right one, its label, and its reason.
pub fn split_choice(text: &str) -> Option<(bool, &str, &str)> {
    // Text that is pasted from a page may have non-breaking spaces.
    let (mark, rest) = text.strip_prefix('[')?.split_once(']')?;
    let rest = rest.strip_prefix(char::is_whitespace)?;
    let is_right = match mark {
        "x" | "X" => true,
        " " | "\u{a0}" => false,
        _ => return None,
    };

    let (label, reason) = rest.split_once([':', '：']).unwrap_or((rest, ""));
    (!label.trim().is_empty()).then(|| (is_right, label.trim(), reason.trim()))
}

/// Whether a story note ends with a question mark, which makes playback wait for the reader.
pub fn is_question(note: &str) -> bool {
    note.trim_end().ends_with(['?', '？'])
}
