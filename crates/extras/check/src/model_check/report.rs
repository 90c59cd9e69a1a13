//! The result of model checking as plain data, which a worker can send to the page.

use serde::{Deserialize, Serialize};
use splitbrain_base::lang::LocalizedText;
pub use splitbrain_explorer::budget::Budget;
pub use splitbrain_explorer::model::Expectation;
pub use splitbrain_explorer::verdict::{Unchecked, Verdict};
use splitbrain_presentation::script::view::Doubt;
use splitbrain_presentation::script::warning::{RuleOff, Warning};
use splitbrain_sim::assumptions::Assumptions;
pub use splitbrain_sim::assumptions::SearchBounds;
use splitbrain_sim::time::Time;
pub use splitbrain_sim::world::action::ArbitraryBudget;

use crate::model_check::assumptions::Implied;
use crate::model_check::details::Explanation;

/// The verdicts so far. A property whose turn has not come is [`Unchecked::Unfinished`].
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct CheckReport {
    pub bounds: Bounds,
    pub requests: Requests,
    /// The rules that the scenario turns off.
    pub rules_off: Vec<RuleOff>,
    /// Invariants, then the liveness property, then a script's `sometimes`.
    pub properties: Vec<PropertyResult>,
    pub warnings: Vec<Warning>,
    /// The number of random runs with running clocks that were tried.
    pub random_runs: u32,
    /// The most states that a script's `limit` pruned in one search.
    pub pruned: u64,
    pub doubts: Vec<Doubt>,
    pub implied: Implied,
}

/// What the verdicts cover.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Bounds {
    #[serde(with = "crate::model_check::wire::budget")]
    pub budget: Budget,
    #[serde(with = "crate::model_check::wire::AssumptionsDef")]
    pub assumptions: Assumptions,
    /// Some links deliver messages in order.
    pub ordered: bool,
    /// The search starts after so many events of the scenario's own run, with its faults.
    pub prefix_events: u32,
}

/// The requests of the searched scenario. A search makes no others.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Requests {
    pub count: usize,
    /// The first few, each with its node: `C1: transfer $30`.
    #[serde(with = "splitbrain_presentation::export::worker_message::TextDef")]
    pub listed: LocalizedText,
}

/// A search that is known to find a violation when a rule is off.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RuleSearch {
    /// The key of the rule.
    pub key: String,
    /// The link of a scenario with the settings and requests that the violation needs.
    pub link: String,
    /// As it is typed, such as `crash=1,timer=2`.
    pub budget: String,
    /// The search starts after so much of the scenario's own run.
    pub from_ms: Option<u32>,
    /// The limit at which random runs take over, if the violation needs running clocks.
    pub states_max: Option<u32>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct PropertyResult {
    /// The index in `ClusterInfo::properties`; `None` for a `sometimes`.
    pub index: Option<usize>,
    /// The name that programs match on.
    pub name: String,
    #[serde(with = "splitbrain_presentation::export::worker_message::TextDef")]
    pub title: LocalizedText,
    /// A `sometimes` holds if a run reaches it, and is violated if none does.
    #[serde(with = "crate::model_check::wire::ExpectationDef")]
    pub expectation: Expectation,
    /// Its line in the script, from 1.
    pub line: Option<u32>,
    #[serde(with = "crate::model_check::wire::VerdictDef")]
    pub verdict: Verdict,
    /// The search that gave the verdict, and the number of its states or random runs.
    pub method: Method,
    pub states: u64,
    /// The counterexample, or the run that reaches a `sometimes`.
    pub run: Option<FoundRun>,
    pub explanation: Explanation,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Method {
    /// Every interleaving, whatever the durations. This covers all timed runs.
    Untimed,
    /// Every interleaving that the durations allow.
    Zones,
    /// Every fair run after the last fault.
    Fairness,
    /// Random runs with running clocks.
    RandomRuns,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct FoundRun {
    /// Empty if the initial state is the result, and for a random run.
    pub steps: Vec<String>,
    /// If the run ends in a loop: the number of steps before it, and the time at which it begins
    /// in the simulator. A counterexample to liveness without a loop gets stuck.
    pub loop_start: Option<usize>,
    #[serde(with = "crate::model_check::wire::optional_time")]
    pub loop_from: Option<Time>,
    /// The link that plays it, with its story; `None` if it is too long for one.
    pub link: Option<String>,
}

impl CheckReport {
    pub fn is_violated(&self) -> bool {
        self.properties.iter().any(|result| result.verdict == Verdict::Violated)
    }

    /// Whether some run violates an invariant or misses a goal.
    pub(crate) fn has_counterexample(&self) -> bool {
        let mut claims =
            self.properties.iter().filter(|it| it.expectation != Expectation::Sometimes);
        claims.any(|result| result.verdict == Verdict::Violated)
    }

    /// The rules that are off although nothing is violated. Other requests or faults may need them.
    pub fn unshown_rules(&self) -> &[RuleOff] {
        if self.is_violated() { &[] } else { &self.rules_off }
    }

    /// Whether every property that the user asked for holds, and there is one.
    pub fn holds(&self) -> bool {
        let not_selected = Verdict::NotChecked(Unchecked::NotSelected);
        let verdicts = || self.properties.iter().map(|result| result.verdict);
        verdicts().any(|verdict| verdict == Verdict::Holds)
            && verdicts().all(|verdict| verdict == Verdict::Holds || verdict == not_selected)
    }
}
