//! The results of a model check that [`CheckReport`] cannot hold, because its released types take
//! no new fields: the full budget, the explanation of each verdict, and further warnings.

use serde::{Deserialize, Serialize};
use splitbrain_base::lang::{Lang, LocalizedText, grouped_by};
use splitbrain_base::{localized, text};
use splitbrain_explorer::SearchBudget;

use crate::model_check::counterexample::Counterexample;
use crate::model_check::report::{
    CheckReport, Expectation, PropertyResult, Unchecked, Verdict, WarningKind,
};
use crate::model_check::words;
use crate::script::view::{Cause, Doubt};

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Details {
    #[serde(with = "crate::model_check::wire::search_budget")]
    pub budget: SearchBudget,
    /// The most states that a script's `limit` pruned in one search.
    pub pruned: u64,
    /// One for each of [`CheckReport::properties`].
    pub explanations: Vec<Explanation>,
    pub doubts: Vec<Doubt>,
    pub has_reliable_links: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Explanation {
    /// Why the property is unknown.
    pub doubt: Option<Doubt>,
    /// A growing variable that may have kept the property's search from terminating.
    pub growth: Option<Growth>,
    pub counterexample: Option<Counterexample>,
}

/// A variable that was still taking new values when a search stopped.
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
    /// Like [`words::evidence`], with the reason why a property is unknown or a search has no end.
    pub fn evidence(&self, result: &PropertyResult, lang: Lang) -> String {
        if let Some(Doubt { line, text, .. }) = &self.doubt {
            return text!(lang, "{} (line {line})", "{}（第 {line} 行）", text.get(lang));
        }
        let evidence = words::evidence(result, lang);
        let Some(Growth { variable, values, latest }) = &self.growth else { return evidence };
        text!(
            lang,
            "{evidence}; {variable} keeps growing ({values} values, the latest {latest})",
            "{evidence}；{variable} 在不断增长（{values} 个值，最新的是 {latest}）"
        )
    }
}

impl Details {
    pub fn explanation(&self, position: usize) -> &Explanation {
        const NONE: &Explanation = &Explanation { doubt: None, growth: None, counterexample: None };
        self.explanations.get(position).unwrap_or(NONE)
    }

    /// All warnings of a check.
    pub fn cautions(&self, report: &CheckReport) -> Vec<Caution> {
        let doubts = self.doubts.iter().filter_map(|doubt| {
            let id = match doubt.cause {
                Cause::NotBoolean => "not-boolean",
                Cause::Transactions => "unjudged-transactions",
                Cause::Error | Cause::Halt => return None,
            };
            Some(Caution { id, line: Some(doubt.line), text: doubt.text.clone() })
        });
        let warnings = report.warnings.iter().map(|warning| {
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

    /// Lists the assumptions of the verdicts other than the budget, in lower case.
    pub fn assumptions(&self, report: &CheckReport, lang: Lang) -> String {
        let mut parts = vec![words::assumptions(&report.bounds, lang)];
        if self.has_reliable_links {
            parts.insert(0, splitbrain_base::text!(lang, "reliable links", "可靠链路"));
        }
        let own = self.recoveries().into_iter().chain(self.limit());
        parts.extend(own.map(|part| part.get(lang).to_string()));
        let all = parts.join(if lang == Lang::En { ", " } else { "，" });
        let judges_goal = report.properties.iter().any(|result| {
            result.expectation == Expectation::Eventually
                && result.verdict != Verdict::NotChecked(Unchecked::NotSelected)
        });
        let assumed = report.bounds.assumptions;
        if !judges_goal {
            all
        } else if assumed.delay.is_some() && !assumed.untimed {
            text!(
                lang,
                "{all}; for liveness, faults end and scheduling is fair",
                "{all}；对于活性，故障终会停止且调度公平"
            )
        } else {
            text!(
                lang,
                "{all}; for liveness, faults end, scheduling is fair, and messages then arrive before \
                 timers fire",
                "{all}；对于活性，故障终会停止，调度公平，此后消息先于定时器到达"
            )
        }
    }

    /// Describes whether the budget's cuts heal, its crashed nodes restart and its pauses end.
    fn recoveries(&self) -> Vec<LocalizedText> {
        let faults = self.budget.counts.benign.faults;
        let bounds = self.budget.bounds;
        let cuts = faults.cuts.saturating_add(bounds.partitions);
        let heals = match bounds.heals {
            Some(0) => Some(localized!("cuts never heal", "切断的链路永不恢复")),
            _ if cuts == 0 => None,
            Some(count) if count < cuts => {
                Some(localized!("only {count} of the cuts can heal", "只有 {count} 次切断会恢复"))
            }
            _ => Some(localized!("every cut heals", "切断的链路都会恢复")),
        };
        let crashes = faults.crashes.saturating_add(faults.torn_writes);
        let restarts = match faults.restarts.saturating_add(faults.lost_disks) {
            _ if crashes == 0 => None,
            0 => Some(localized!("crashed nodes stay down", "崩溃的节点不再重启")),
            count if count < crashes => Some(localized!(
                "only {count} of the crashes can end in a restart",
                "只有 {count} 次崩溃之后会重启"
            )),
            _ => Some(localized!("crashed nodes restart", "崩溃的节点都会重启")),
        };
        let pauses = (faults.pauses > 0).then(|| localized!("every pause ends", "暂停都会结束"));
        [heals, restarts, pauses].into_iter().flatten().collect()
    }

    fn limit(&self) -> Option<LocalizedText> {
        let count = grouped_by(self.pruned, ',');
        (self.pruned > 0).then(|| {
            localized!(
                "within the limit (pruned states: {count})",
                "在 limit 之内（剪去 {count} 个状态）"
            )
        })
    }
}
