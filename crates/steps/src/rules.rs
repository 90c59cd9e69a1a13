//! Finds the rules that keep a step from happening.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_presentation::refusal::RuleSwitch;
use splitbrain_scenario::text;
use splitbrain_scenario::text::{ParsedStep, StepKind};

use crate::base::Source;
use crate::resolved::{Start, follow, start};
use crate::resolver::Resolver;

/// A sentence for each rule that is in the way of the last step, which has failed. Only rules that
/// were turned off, and then let all of the steps succeed, are named.
pub(crate) fn advice(source: Source, start: &Start, steps: &[ParsedStep]) -> Vec<LocalizedText> {
    let depends_on_rules = |step: &ParsedStep| {
        matches!(
            step.kind,
            StepKind::Until(_) | StepKind::CrashBeforeSending { .. } | StepKind::Request { .. }
        )
    };
    if !steps.last().is_some_and(depends_on_rules) {
        return Vec::new();
    }
    let Ok(mut failed) = Resolver::new(&start.scenario, steps, start.name) else {
        return Vec::new();
    };
    _ = steps.iter().try_for_each(|step| failed.take(step));

    let settings = text::header(source.text).map_or_default(|header| header.settings);
    let mut sentences = Vec::new();
    for (RuleSwitch { key, off }, title) in failed.rules_applied() {
        if !succeeds(Source { keys: &format!("{}&{key}={off}", source.keys), ..source }, steps) {
            continue;
        }
        sentences.push(match settings.iter().find(|(typed, _)| typed.is(key)) {
            Some((_, value)) => localized!(
                "To turn off the rule “{}”, change “{key}={value}” to “{key}={off}”.",
                "要关闭规则“{}”，请把“{key}={value}”改为“{key}={off}”。",
                title
            ),
            None => localized!(
                "To turn off the rule “{}”, add “{key}={off}” to the first line.",
                "要关闭规则“{}”，请在第一行加上“{key}={off}”。",
                title
            ),
        });
    }
    sentences
}

fn succeeds(source: Source, steps: &[ParsedStep]) -> bool {
    start(source).and_then(|start| follow(&start, steps, false)).is_ok()
}
