//! The model checker's verdicts as JSON, for `explore --json` and `check --json`.

use std::collections::BTreeMap;

use serde::Serialize;
use splitbrain::check::model_check::assumptions::{Assumption, budget_option};
use splitbrain::check::model_check::counterexample::{Change, Counterexample};
use splitbrain::check::model_check::details::{Caution, Explanation, Growth};
use splitbrain::check::model_check::report::{
    Bounds, Expectation, Method, PropertyResult, Unchecked, Verdict,
};
use splitbrain::lang::Lang;

use crate::model_check::Findings;

#[derive(Serialize)]
pub struct VerdictJson {
    verdict: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    reason: Option<&'static str>,
}

#[derive(Serialize)]
pub struct PropertyJson<'a> {
    name: &'a str,
    kind: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    line: Option<u32>,
    #[serde(flatten)]
    verdict: VerdictJson,
    text: String,
    #[serde(flatten)]
    search: SearchJson<'a>,
    #[serde(flatten)]
    explanation: ExplanationJson<'a>,
}

#[derive(Serialize)]
pub struct ExplanationJson<'a> {
    #[serde(skip_serializing_if = "Option::is_none")]
    counterexample: Option<CounterexampleJson<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    growing: Option<&'a Growth>,
    #[serde(skip_serializing_if = "Option::is_none")]
    longest_miss: Option<CounterexampleJson<'a>>,
    /// The random runs that followed a search at its limit.
    #[serde(skip_serializing_if = "Option::is_none")]
    sampled_runs: Option<u32>,
}

#[derive(Serialize)]
struct CounterexampleJson<'a> {
    steps: Vec<StepJson<'a>>,
    explanation: Vec<&'a str>,
}

#[derive(Serialize)]
struct StepJson<'a> {
    at_us: Option<u64>,
    text: &'a str,
    changes: &'a [Change],
}

/// What a search did for a property.
#[derive(Serialize)]
pub struct SearchJson<'a> {
    method: &'static str,
    states: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    steps: Option<&'a [String]>,
    #[serde(skip_serializing_if = "Option::is_none")]
    loop_start: Option<usize>,
    #[serde(skip_serializing_if = "Option::is_none")]
    link: Option<&'a str>,
}

#[derive(Clone, Serialize)]
pub struct BoundsJson {
    budget: BTreeMap<&'static str, u32>,
    ordered: bool,
    timed: bool,
    delay_us: Option<[u64; 2]>,
    drift_permille: u32,
    #[serde(skip_serializing_if = "Option::is_none")]
    until_us: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pruned: Option<u64>,
    /// Every cut and partition heals.
    cuts_heal: bool,
    assumptions: String,
    /// The same one by one.
    assumed: Vec<AssumptionJson>,
    /// For a key of the budget, the nodes and node types that its faults may hit.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    targets: BTreeMap<&'static str, Vec<String>>,
}

#[derive(Clone, Serialize)]
struct AssumptionJson {
    id: &'static str,
    text: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    lift: Option<String>,
}

#[derive(Serialize)]
pub struct WarningJson<'a> {
    warning: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    line: Option<u32>,
    text: &'a str,
}

impl VerdictJson {
    /// For a line or a script that could not be read.
    pub const INVALID: VerdictJson =
        VerdictJson { verdict: "not-checked", reason: Some("invalid") };
    /// For a claim that an experiment's runs neither confirm nor refute.
    pub const NOT_CONFIRMED: VerdictJson =
        VerdictJson { verdict: "not-checked", reason: Some("not-confirmed") };

    /// For a property that is neither true nor false.
    pub const UNKNOWN: VerdictJson =
        VerdictJson { verdict: "not-checked", reason: Some("unknown") };
}

impl From<Verdict> for VerdictJson {
    fn from(verdict: Verdict) -> VerdictJson {
        let (verdict, reason) = match verdict {
            Verdict::Holds => ("holds", None),
            Verdict::Violated => ("violated", None),
            Verdict::NotChecked(why) => ("not-checked", Some(reason_id(why))),
        };
        VerdictJson { verdict, reason }
    }
}

fn reason_id(why: Unchecked) -> &'static str {
    match why {
        Unchecked::Unfinished => "unfinished",
        Unchecked::NotSelected => "not-selected",
        Unchecked::BriefSearch => "brief-search",
        Unchecked::StoppedAtViolation => "stopped-at-violation",
        Unchecked::StateLimit => "state-limit",
        Unchecked::MemoryLimit => "memory-limit",
        Unchecked::TimeLimit => "time-limit",
        Unchecked::Sampled => "sampled",
        Unchecked::NoSearch => "no-search",
        Unchecked::NoRequests => "no-requests",
        Unchecked::ReadsClock => "reads-clock",
        Unchecked::NeverQuiet => "never-quiet",
        Unchecked::NotReproduced => "not-reproduced",
        Unchecked::Byzantine => "byzantine",
        Unchecked::Diverges => "diverges",
    }
}

impl<'a> From<&'a Explanation> for ExplanationJson<'a> {
    fn from(explanation: &'a Explanation) -> ExplanationJson<'a> {
        ExplanationJson {
            counterexample: explanation.counterexample.as_ref().map(Into::into),
            growing: explanation.growth.as_ref(),
            longest_miss: explanation.longest_miss.as_ref().map(Into::into),
            sampled_runs: Some(explanation.random_runs).filter(|runs| *runs > 0),
        }
    }
}

impl<'a> From<&'a Counterexample> for CounterexampleJson<'a> {
    fn from(found: &'a Counterexample) -> CounterexampleJson<'a> {
        let steps = found.steps.iter();
        CounterexampleJson {
            steps: steps
                .map(|it| StepJson { at_us: it.at_us, text: &it.text.en, changes: &it.changes })
                .collect(),
            explanation: found.explanation.iter().map(|sentence| &*sentence.0.en).collect(),
        }
    }
}

impl<'a> From<(&'a PropertyResult, &'a Explanation)> for PropertyJson<'a> {
    fn from((result, explanation): (&'a PropertyResult, &'a Explanation)) -> PropertyJson<'a> {
        PropertyJson {
            name: &result.name,
            kind: match result.expectation {
                Expectation::Always => "always",
                Expectation::Eventually => "eventually",
                Expectation::Sometimes => "sometimes",
            },
            line: result.line,
            verdict: match explanation.doubt {
                Some(_) => VerdictJson::UNKNOWN,
                None => result.verdict.into(),
            },
            text: explanation.evidence(result, Lang::En),
            search: result.into(),
            explanation: explanation.into(),
        }
    }
}

impl<'a> From<&'a PropertyResult> for SearchJson<'a> {
    fn from(result: &'a PropertyResult) -> SearchJson<'a> {
        let run = result.run.as_ref();
        SearchJson {
            method: match result.method {
                Method::Untimed => "untimed",
                Method::Zones => "zones",
                Method::Fairness => "fairness",
                Method::RandomRuns => "random-runs",
            },
            states: result.states,
            steps: run.map(|run| &run.steps[..]),
            loop_start: run.and_then(|run| run.loop_start),
            link: run.and_then(|run| run.link.as_deref()),
        }
    }
}

impl From<&Findings> for BoundsJson {
    fn from(findings: &Findings) -> BoundsJson {
        let Bounds { assumptions, ordered, .. } = &findings.report.bounds;
        let budget = findings.report.bounds.budget;
        let cuts = budget.faults.cuts.saturating_add(budget.bounds.partitions);
        let assumed = findings.report.assumed(budget_option).into_iter();
        let targets = budget.items().into_iter().filter_map(|(key, _)| {
            Some((key, budget.targets(key)?.names().map(String::from).collect()))
        });
        BoundsJson {
            assumed: assumed.map(Into::into).collect(),
            targets: targets.collect(),
            budget: budget.items().into_iter().filter(|(key, _)| *key != "until").collect(),
            until_us: budget.bounds.until_us,
            pruned: Some(findings.report.pruned).filter(|count| *count > 0),
            cuts_heal: budget.bounds.heals.is_none_or(|heals| heals > 0 && heals >= cuts),
            assumptions: findings.assumptions(),
            ordered: *ordered || assumptions.connections,
            timed: !assumptions.untimed,
            delay_us: assumptions.delay.map(|span| [span.min_us, span.max_us]),
            drift_permille: assumptions.drift_permille,
        }
    }
}

impl From<Assumption> for AssumptionJson {
    fn from(Assumption { id, text, lift, .. }: Assumption) -> AssumptionJson {
        AssumptionJson { id, text: text.en, lift: lift.map(|lift| lift.en) }
    }
}

impl<'a> From<&'a Caution> for WarningJson<'a> {
    fn from(Caution { id, line, text }: &'a Caution) -> WarningJson<'a> {
        WarningJson { warning: id, line: *line, text: &text.en }
    }
}
