//! The explanation of each verdict of a model check, and its warnings.

use serde::{Deserialize, Serialize};
use splitbrain_base::lang::{Lang, LocalizedText, grouped_by};
use splitbrain_base::{localized, text};
use splitbrain_presentation::script::view::{Cause, Doubt};
use splitbrain_presentation::script::warning::WarningKind;

use crate::model_check::counterexample::Counterexample;
use crate::model_check::report::{
    CheckReport, Expectation, Method, PropertyResult, Unchecked, Verdict,
};
use crate::model_check::words;

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Explanation {
    /// Why the property is unknown.
    pub doubt: Option<Doubt>,
    /// A growing variable that may have kept the property's search from terminating.
    pub growth: Option<Growth>,
    pub counterexample: Option<Counterexample>,
    /// For a goal without a verdict: the longest run found that ends without it.
    pub longest_miss: Option<Counterexample>,
    /// The random runs that were tried after the search had reached its limit.
    pub random_runs: u32,
    /// The search has stopped by itself, although the user has set no limit of states.
    pub has_given_up: bool,
}

/// A variable whose many values may have kept a search from ending. It need not be unbounded.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Growth {
    pub variable: String,
    pub values: usize,
    pub latest: String,
}

/// A warning of any kind.
#[derive(Clone, Debug, PartialEq)]
pub struct Caution {
    /// The name that programs match on.
    pub id: &'static str,
    /// The line in the script, from 1.
    pub line: Option<u32>,
    pub text: LocalizedText,
}

impl From<splitbrain_explorer::Growth> for Growth {
    fn from(growth: splitbrain_explorer::Growth) -> Growth {
        Growth { variable: growth.variable, values: growth.values, latest: growth.latest }
    }
}

impl Explanation {
    /// The counterexample, or else the longest run that misses an open goal.
    pub fn run(&self) -> Option<&Counterexample> {
        self.counterexample.as_ref().or(self.longest_miss.as_ref())
    }

    /// Like [`words::evidence`], with the reason why a property is unknown or a search has no end,
    /// and what was tried before the limit.
    pub fn evidence(&self, result: &PropertyResult, lang: Lang) -> String {
        if let Some(Doubt { line, text, .. }) = &self.doubt {
            return text!(lang, "{} (line {line})", "{}（第 {line} 行）", text.get(lang));
        }
        let mut evidence = words::evidence(result, lang);
        if self.has_given_up && is_at_limit(result.verdict) {
            evidence = text!(lang, "the search gave up there", "搜索到此放弃");
        }
        if let Some(tried) = self.tried(result) {
            evidence = text!(lang, "{}, but {evidence}", "{}，但{evidence}", tried.get(lang));
        }
        let Some(Growth { variable, values, latest }) = &self.growth else { return evidence };
        text!(
            lang,
            "{evidence}; {variable} had taken {values} values, such as {latest}",
            "{evidence}；{variable} 已取过 {values} 个值，例如 {latest}"
        )
    }

    /// The methods that have found nothing, if their limit has left the property open.
    fn tried(&self, result: &PropertyResult) -> Option<LocalizedText> {
        let (states, runs) =
            (grouped_by(result.states, ','), grouped_by(self.random_runs.into(), ','));
        let searched = match (result.expectation, result.method) {
            _ if !is_at_limit(result.verdict) => return None,
            _ if result.states == 0 => {
                let tried =
                    localized!("no violation in {runs} random runs", "{runs} 次随机运行中没有反例");
                return (self.random_runs > 0).then_some(tried);
            }
            (Expectation::Sometimes, _) => {
                localized!("not reached in {}", "未达到：{}", words::searched(result))
            }
            (_, Method::Fairness) => localized!(
                "no violation in {states} states of fair runs",
                "公平运行的 {states} 个状态中没有反例"
            ),
            _ => localized!("no violation in {}", "{}中没有反例", words::searched(result)),
        };
        Some(match self.random_runs {
            0 => searched,
            _ => localized!(
                "{}, nor in {runs} random runs",
                "{}，{runs} 次随机运行中也没有",
                searched
            ),
        })
    }
}

/// Whether a search has ended without a verdict because there were too many states.
pub(crate) fn is_at_limit(verdict: Verdict) -> bool {
    use Unchecked::{Diverges, MemoryLimit, StateLimit, TimeLimit};
    matches!(verdict, Verdict::NotChecked(StateLimit | MemoryLimit | TimeLimit | Diverges))
}

impl CheckReport {
    /// All warnings of a check.
    pub fn cautions(&self) -> Vec<Caution> {
        let doubts = self.doubts.iter().filter_map(|doubt| {
            let id = match doubt.cause {
                Cause::NotBoolean => "not-boolean",
                Cause::Transactions => "unjudged-transactions",
                Cause::Error | Cause::Halt => return None,
            };
            Some(Caution { id, line: Some(doubt.line), text: doubt.text.clone() })
        });
        // With a counterexample in hand, nobody needs advice on a wider search.
        let warnings = self.warnings.iter().filter(|warning| {
            let is_advice =
                matches!(warning.kind, WarningKind::NoSearch | WarningKind::TimerBudget);
            !is_advice || !self.has_counterexample()
        });
        let warnings = warnings.map(|warning| {
            let id = match warning.kind {
                WarningKind::NeverRan => "never-ran",
                WarningKind::UnusedFault => "unused-fault",
                WarningKind::NoRequests => "no-requests",
                WarningKind::NoSearch => "no-search",
                WarningKind::TimerBudget => "timer-budget",
            };
            Caution { id, line: warning.line, text: warning.text.clone() }
        });
        doubts.chain(warnings).collect()
    }
}
