//! Errors and warnings about a scenario's text.

use std::fmt;
use std::ops::Range;

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_base::localized;
use splitbrain_base::prose::sentence;
use splitbrain_script::spelling::similar;

/// The most names that a message lists.
const LISTED_MAX: usize = 20;
/// The most characters of a suggestion that a message quotes.
const SUGGESTED_MAX: usize = 200;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Diagnostic {
    /// From 1.
    pub line: u32,
    /// In bytes of the whole text.
    pub span: Range<usize>,
    /// Whole sentences.
    pub message: LocalizedText,
    /// What probably belongs in the place of `span`.
    pub replacement: Option<String>,
}

impl Diagnostic {
    /// Appends a sentence.
    pub fn and(self, more: LocalizedText) -> Diagnostic {
        Diagnostic { message: localized!("{} {}", "{}{}", self.message, more), ..self }
    }

    pub fn suggesting(self, meant: &str) -> Diagnostic {
        let mut quoted: String = meant.chars().take(SUGGESTED_MAX).collect();
        quoted += if quoted.len() < meant.len() { "…" } else { "" };
        let asked = self.and(localized!("Did you mean “{quoted}”?", "是否想写“{quoted}”？"));
        Diagnostic { replacement: Some(meant.to_string()), ..asked }
    }

    /// Suggests the known name that is most like `found`, or else lists them.
    pub fn among(self, found: &str, known: &[&str]) -> Diagnostic {
        match most_like(found, known) {
            Some(meant) => self.suggesting(meant),
            None => self.listing(known),
        }
    }

    pub fn listing(self, known: &[&str]) -> Diagnostic {
        if known.is_empty() {
            return self;
        }
        let mut known = known.to_vec();
        if known.len() > LISTED_MAX {
            known.truncate(LISTED_MAX);
            known.push("…");
        }
        let list = LocalizedText::new(known.join(", "), known.join("、"));
        self.and(localized!("Use one of: {}.", "可用的有：{}。", list))
    }
}

/// Prints what follows the name of the file and a colon.
impl fmt::Display for Diagnostic {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.line, self.message.en)
    }
}

/// The known name that `found` misspells or begins. Case counts only between names that are alike.
pub fn most_like<'a>(found: &str, known: &[&'a str]) -> Option<&'a str> {
    let lower = Vec::from_iter(known.iter().map(|name| name.to_lowercase()));
    let lower = Vec::from_iter(lower.iter().map(String::as_str));
    let in_any_case = || {
        let meant = similar(&found.to_lowercase(), &lower)?;
        Some(known[lower.iter().position(|name| *name == meant)?])
    };
    let begun = || known.iter().copied().find(|it| found.len() > 2 && it.starts_with(found));
    similar(found, known).or_else(in_any_case).or_else(begun)
}

/// Makes a sentence of the message of a link or of a validation.
pub fn as_sentence(message: LocalizedText) -> LocalizedText {
    LocalizedText::new(sentence(&message.en, Lang::En), sentence(&message.zh, Lang::Zh))
}
