//! How an imported counterexample ends: what it violates, and the loop that makes it infinite.

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_scenario::json::Json;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Ending {
    /// The violation in the words of the model checker; empty if it named none.
    pub verdict: String,
    /// The name of the violated property; the whole verdict if it has none.
    pub property: String,
    pub lasso: Option<Lasso>,
}

/// The loop at the end of a counterexample to a liveness property.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lasso {
    /// The first event of the loop.
    pub event: u32,
    /// Whether the loop is a stuttering step, which repeats the last state forever.
    pub is_stuttering: bool,
    pub text: LocalizedText,
}

impl Ending {
    /// The verdict, marked as a violation.
    pub(crate) fn violation_line(&self) -> Option<String> {
        (!self.verdict.is_empty()).then(|| format!("✗ {}", self.verdict))
    }

    /// The loop and the violation, a line each.
    pub fn lines(&self, lang: Lang) -> Vec<String> {
        let lasso = self.lasso.iter().map(|Lasso { text, .. }| match lang {
            Lang::En => text.en.clone(),
            Lang::Zh => text.zh.clone(),
        });
        lasso.chain(self.violation_line()).collect()
    }

    /// The violation as JSON, with the same fields as a violation in a simulated run.
    pub fn violation_json(&self, event: u32, at_us: u64) -> Json {
        Json::object(vec![
            ("property", Json::text(&self.property)),
            ("title", Json::text(&self.property)),
            ("at", Json::Whole(at_us)),
            ("event", Json::Whole(event.into())),
            ("text", Json::text(&self.verdict)),
        ])
    }
}

impl Lasso {
    pub fn to_json(&self) -> Json {
        Json::object(vec![
            ("event", Json::Whole(self.event.into())),
            ("stuttering", Json::Bool(self.is_stuttering)),
            ("text", Json::text(&self.text.en)),
        ])
    }
}
