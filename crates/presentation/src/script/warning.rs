//! What a script can say against a pass of the model checker: a rule is off, or the search covered
//! too little.

use serde::{Deserialize, Serialize};
use splitbrain_base::lang::LocalizedText;

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct RuleOff {
    pub key: String,
    pub value: String,
    #[serde(with = "crate::export::worker_message::TextDef")]
    pub title: LocalizedText,
}

/// A sign that the search covered less than its author may think.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Warning {
    pub kind: WarningKind,
    /// The line in the script, from 1.
    pub line: Option<u32>,
    /// In lower case, without a full stop.
    #[serde(with = "crate::export::worker_message::TextDef")]
    pub text: LocalizedText,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum WarningKind {
    /// A handler or a branch never ran.
    NeverRan,
    /// The budget allows a fault that could never happen.
    UnusedFault,
    /// The script handles requests but has no `ask` line.
    NoRequests,
    /// The script has no `search` line.
    NoSearch,
    /// The budget lets no timer fire, or too few for time to go on.
    TimerBudget,
}
