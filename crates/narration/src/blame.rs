//! The causes of a violation: the faults and the broken rule without which it does not happen.

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_base::localized;
use splitbrain_presentation::events::lanes::At;
use splitbrain_presentation::notes::unsent::crash_of_drop;
use splitbrain_presentation::player::{FaultOutcome, Player};
use splitbrain_presentation::text::words::{joined, sentence};
use splitbrain_sim::fault::Fault;

use crate::highlights::{faults_sentence, is_repair, share_highlight};
use crate::news::previous_loss;
use crate::node_action::{
    KeptRule, first_visible_difference, prevented_by, rule_effect, skipped_write, told,
};
use crate::{Compared, ReasonStep, ViolationStory};

/// The most faults that the summary of the causes names. The steps have all of them.
const FAULTS_MAX: usize = 3;

/// The faults up to the event `last` that may be causes, in order. Each is followed by the losses
/// that repeat it, with which it is tested as one.
pub fn suspects(player: &dyn Player, last: u32) -> Vec<Vec<FaultOutcome>> {
    let mut suspects: Vec<Vec<FaultOutcome>> = Vec::new();
    for outcome in player.fault_outcomes() {
        let Some(event) = outcome.event else { continue };
        let previous = previous_loss(player, event);
        match suspects.iter_mut().find(|all| all.iter().any(|it| it.event == previous)) {
            Some(series) => series.push(outcome),
            None if event <= last && !is_repair(&outcome.fault) => suspects.push(vec![outcome]),
            None => {}
        }
    }
    suspects
}

/// Adds to a violation the `faults` that reruns have shown it to need, and the first rule that
/// prevents it when it alone is kept, or the two that do so together.
pub fn add_causes(
    story: &mut ViolationStory,
    player: &dyn Player,
    compared: Compared,
    faults: &[FaultOutcome],
) {
    let property = story.property;
    let holds =
        |run: &dyn Player| run.violations(Lang::En).iter().all(|it| it.property != property);
    story.is_mended_by_rules = compared.mended.is_some_and(holds);
    for step in fault_steps(player, faults) {
        insert(story, step);
    }
    if let Some(kept) = compared.kept.iter().find(|kept| holds(&*kept.run))
        && let Some(step) = rule_step(story, player, kept, faults)
    {
        insert(story, ReasonStep { is_rule_missed: true, ..step });
    } else if let ([one, other], Some(fixed)) = (compared.kept, compared.mended)
        && story.is_mended_by_rules
        && let Some(step) = joint_step(story, player, fixed, [one, other])
    {
        insert(story, ReasonStep { is_rule_missed: true, ..step });
    }
    story.reason = summary(story);
}

/// One sentence for each of `faults`, as steps of a violation's explanation. Simultaneous faults of
/// one kind share a sentence, such as "S1 and S2 crash".
fn fault_steps(player: &dyn Player, faults: &[FaultOutcome]) -> Vec<ReasonStep> {
    let mut steps = Vec::new();
    for alike in faults.chunk_by(|a, b| a.at == b.at && share_highlight(&a.fault, &b.fault)) {
        let Some(FaultOutcome { event: Some(event), at, .. }) = alike.last() else { continue };
        // The drops of a crash before sending are told with that crash.
        let crash = crash_of_drop(player, *event);
        if crash.is_some() && faults.iter().any(|it| it.event == crash) {
            continue;
        }
        let alike: Vec<&Fault> = alike.iter().map(|it| &it.fault).collect();
        let text = sentence(&faults_sentence(player, &alike, At { event: *event, time: *at }));
        steps.push(ReasonStep { is_fault: true, ..ReasonStep::new(player, *event, text) });
    }
    steps
}

/// Inserts a step in the order of the run, in place of any other on the same event.
fn insert(story: &mut ViolationStory, step: ReasonStep) {
    match story.steps.binary_search_by_key(&step.moment, |it| it.moment) {
        Ok(index) => story.steps[index] = step,
        Err(index) => story.steps.insert(index, step),
    }
}

/// The step at which the rule would have made the difference, or else the violation's own.
fn rule_step(
    story: &ViolationStory,
    player: &dyn Player,
    kept: &KeptRule,
    faults: &[FaultOutcome],
) -> Option<ReasonStep> {
    let last = story.steps.last()?;
    let crashes = |node| {
        let fatal = [Fault::Crash { node }, Fault::TearWrite { node }];
        faults.iter().any(|it| fatal.contains(&it.fault))
    };
    // A write that was skipped explains nothing unless the violation needs that node's crash.
    if let Some(at) = first_visible_difference(player, &*kept.run, last.event())
        && at.event <= last.event()
        && skipped_write(player, &*kept.run, at).is_none_or(crashes)
        && let Some(effect) = rule_effect(player, &*kept.run, at, kept.rule)
    {
        // A fault that the violation needs stays named, if the rule matters in the same event.
        if let Some(fault) = story.steps.iter().find(|it| it.is_fault && it.event() == at.event) {
            return Some(ReasonStep {
                text: joined(&fault.text, &effect.with_rule),
                ..fault.clone()
            });
        }
        let step = ReasonStep::new(player, at.event, joined(&effect.event, &effect.with_rule));
        return Some(ReasonStep { names_time: effect.names_time, ..step });
    }
    Some(ReasonStep { text: joined(&last.text, &prevented_by(kept.rule)), ..last.clone() })
}

/// The first step that differs from the `fixed` run, if it takes both rules to fix this one.
fn joint_step(
    story: &ViolationStory,
    player: &dyn Player,
    fixed: &dyn Player,
    rules: [&KeptRule; 2],
) -> Option<ReasonStep> {
    let last = story.steps.last()?.event();
    let event = first_visible_difference(player, fixed, last)?.event.min(last);
    let [one, other] = rules.map(|kept| kept.rule.title);
    let why = localized!(
        "It takes both “{}” and “{}” at their defaults to fix this run.",
        "“{}”和“{}”都恢复默认值，才能修复这次运行。",
        one,
        other
    );
    Some(ReasonStep::new(player, event, joined(&told(player, event)?, &why)))
}

/// The causes in a few sentences: the last faults and the rule's step. Without a fault, the first
/// finding sets the scene for that step.
fn summary(story: &ViolationStory) -> LocalizedText {
    let mut told: Vec<&ReasonStep> = story.steps.iter().filter(|step| step.is_fault).collect();
    let room = if story.rule_step().is_some() { 1 } else { FAULTS_MAX };
    told.drain(..told.len().saturating_sub(room));
    if let Some(rule) = story.rule_step().filter(|rule| !told.contains(rule)) {
        if told.is_empty() {
            told.extend(story.steps.first().filter(|first| *first != rule));
        }
        told.insert(told.partition_point(|step| step.moment < rule.moment), rule);
    }
    told.into_iter().fold(LocalizedText::default(), |text, step| joined(&text, &story.dated(step)))
}
