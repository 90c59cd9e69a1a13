//! What a script declares about how it is shown. None of it affects a run.

use splitbrain_base::prose::{filled, gaps};

use crate::error::TextRange;
use crate::program::Property;
use crate::shown::DisplayDeclarations;
use crate::value::Value;

/// The shapes of `draw … as`: those of nodes, then those of messages.
pub const SHAPES: [&str; 6] = ["client", "service", "request", "reply", "vote", "heartbeat"];
/// How many of [`SHAPES`] are those of nodes.
pub(crate) const NODE_SHAPES: usize = 2;
/// The largest number of values of a rule.
pub(crate) const RULE_VALUES_MAX: usize = 12;
/// The largest number of entries of `chinese`.
pub(crate) const TRANSLATIONS_MAX: usize = 200;

#[derive(Debug, Default)]
pub struct Appearance {
    pub rules: Vec<Rule>,
    /// Its value is a list of rows, of which the first has the headings.
    pub table: Option<Property>,
    /// The steps of the transaction that each request stands for, or `none`.
    pub transactions: Value,
    /// The place of the script's `transactions`.
    pub transactions_range: Option<TextRange>,
    /// Node types and messages, by name, each with one of [`SHAPES`].
    pub(crate) shapes: Vec<(String, &'static str)>,
    /// English texts with their translations. `{}` stands for any text.
    pub(crate) chinese: Vec<(String, String)>,
    /// What the script declares to show its lesson.
    pub shown: DisplayDeclarations,
}

/// `rule "text": name = true`, a constant that readers can switch.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rule {
    pub name: String,
    pub text: String,
    /// Whether it is true, or has the first of its `values`.
    pub is_on: bool,
    /// The place of its value.
    pub range: TextRange,
    /// Its value, without quotes.
    pub value: String,
    /// The words and numbers after `of`; empty if the rule is true or false.
    pub values: Vec<String>,
}

impl Appearance {
    /// Whether the node type or message of this name is drawn in this shape.
    pub fn draws(&self, name: &str, shape: &str) -> bool {
        self.shapes.iter().any(|(known, drawn)| known == name && *drawn == shape)
    }

    /// Translates a text by the longest entry that matches it, or returns it unchanged.
    pub fn in_chinese(&self, text: &str) -> String {
        let matches = self.chinese.iter().filter_map(|(en, zh)| Some((en, zh, gaps(en, text)?)));
        let Some((_, zh, gaps)) = matches.max_by_key(|(en, ..)| en.len()) else {
            return text.to_string();
        };
        filled(zh, &gaps)
    }
}
