//! The progress and the result of a search job.

use serde::{Deserialize, Serialize};
use splitbrain_explorer::protocol_search::escape::Escape;
use splitbrain_explorer::settings::{Counts, Reductions};
use splitbrain_presentation::export::worker_message;

use crate::model_check::report::{CheckReport, RuleSearch};

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct SearchReport {
    pub outcome: Outcome,
    #[serde(with = "CountsDef")]
    pub counts: Counts,
    #[serde(with = "ReductionsDef")]
    pub reductions: Reductions,
    /// Working time, in ms.
    pub worked_ms: u64,
    /// The index of the violated property, and the steps of a run that violates it.
    pub property: Option<usize>,
    pub steps: Vec<String>,
    /// The link of a scenario with this run; `None` if no schedule takes these steps.
    pub payload: Option<String>,
    /// The number of random runs with running clocks that were tried.
    pub timed_runs: u32,
    /// The results for random futures so far.
    pub shares: Vec<Share>,
    /// The verdict on each property so far. The fields above describe the first violation.
    pub check: CheckReport,
    /// The searches to offer for [`CheckReport::unshown_rules`]. The job's owner looks them up.
    pub rule_searches: Vec<RuleSearch>,
}

/// A sample of random futures after an event: `broken` out of `of` violate a property.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Share {
    pub event: u32,
    pub broken: u32,
    pub of: u32,
    #[serde(with = "EscapeDef")]
    pub escape: Escape,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Outcome {
    #[default]
    Working,
    /// A violation is known, and its script is being shrunk.
    Shrinking,
    Found,
    /// Every state within the budget has been explored.
    Exhausted,
    StoppedAtStates,
    StoppedAtMemory,
    StoppedAtTime,
    /// All random futures have been tried.
    Counted,
    /// The request could not be carried out.
    Failed(String),
}

impl Outcome {
    pub fn is_over(&self) -> bool {
        !matches!(self, Outcome::Working | Outcome::Shrinking)
    }
}

impl SearchReport {
    pub fn failed(why: String) -> SearchReport {
        SearchReport { outcome: Outcome::Failed(why), ..SearchReport::default() }
    }

    /// Whether the counterexample came from a random run with running clocks. Such a run has no
    /// steps, and a shorter one may exist.
    pub fn is_timed_find(&self) -> bool {
        self.timed_runs > 0 && self.payload.is_some() && self.steps.is_empty()
    }

    /// The report as a message to the page.
    pub fn text(&self) -> String {
        worker_message::encode(self)
    }

    /// Parses the output of [`SearchReport::text`].
    pub fn parse(text: &str) -> Option<SearchReport> {
        worker_message::decode(text)
    }
}

// The explorer does not depend on `serde`, so its types are mirrored here.

#[derive(Serialize, Deserialize)]
#[serde(remote = "Counts")]
struct CountsDef {
    distinct: u64,
    generated: u64,
    depth: u32,
    waiting: u64,
    bytes: u64,
}

#[derive(Serialize, Deserialize)]
#[serde(remote = "Reductions")]
struct ReductionsDef {
    interchangeable: Vec<String>,
    relevant_only: bool,
}

#[derive(Serialize, Deserialize)]
#[serde(remote = "Escape")]
enum EscapeDef {
    Exists,
    Impossible,
    Unknown,
}
