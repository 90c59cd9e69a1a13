//! Tests the possible causes of a violation or a takeover, by running the scenario without each.
//!
//! A note names a fault or a broken rule as a cause only after such a rerun.

use splitbrain_base::lang::Lang;
use splitbrain_presentation::player::{FaultOutcome, ParamText};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::fault::{Fault, TimedFault};
use splitbrain_sim::protocol::PropertyKind;

use crate::blame::{add_causes, suspects};
use crate::highlights::Highlights;
use crate::highlights::leaders::{date_takeover, undated_takeovers};
use crate::node_action::KeptRule;
use crate::noticed::{noticed_violation, violated_invariants};
use crate::story::reruns::{Reruns, pause};
use crate::story::subject::{Subject, ToldRun};
use crate::{Compared, ViolationStory};

/// How much later a takeover may come without a fault, and still count as the same one. Other
/// messages draw other latencies.
const SAME_TAKEOVER_US: u64 = 50_000;

/// Dates each new takeover from the latest fault without which no node takes over by then.
pub(super) async fn date_takeovers(run: &ToldRun, highlights: &mut Highlights) {
    let mut reruns = Reruns::default();
    for takeover in undated_takeovers(highlights) {
        for suspect in takeover.suspects.iter().rev() {
            let Some(first) = suspect.faults.first() else { continue };
            let until = takeover.at.time + SAME_TAKEOVER_US;
            let scenario = Scenario { until, ..without(&run.scenario, &suspect.faults) };
            let Some(other) = reruns.run(&scenario).await else { continue };
            let mut later = other.role_spans().iter().filter(|span| span.from.time >= first.at);
            if !later.any(|span| span.role.style.has_crown()) {
                date_takeover(highlights, &takeover, suspect);
                break;
            }
        }
    }
}

/// Adds to a violation the faults and the broken rule that it needs.
pub(super) async fn blame(Subject { run, lesson, .. }: &Subject, violation: &mut ViolationStory) {
    let mut reruns = Reruns::default();
    let mut broken: Vec<&ParamText> = run.cluster.rules_off(&run.scenario.params).collect();
    broken.sort_by_key(|rule| lesson.rule != Some(rule.spec.key));
    let mut kept = Vec::new();
    for &rule in broken.iter().filter(|rule| can_prevent(run, rule, violation.property)) {
        let other = reruns.run(&keeping(&run.scenario, &[rule])).await;
        kept.extend(other.map(|run| KeptRule { rule, run }));
    }
    let all_kept;
    let fixed = if broken.len() > 1 && !kept.is_empty() {
        all_kept = reruns.run(&keeping(&run.scenario, &broken)).await;
        all_kept.as_deref()
    } else {
        kept.first().map(|only| &*only.run)
    };
    let faults = match violation.events().pop() {
        Some(last) => needed_faults(run, violation.property, last).await,
        None => Vec::new(),
    };
    pause().await;
    let compared = Compared { mended: fixed, kept: &kept, ..Compared::default() };
    add_causes(violation, &**run.player.borrow(), compared, &faults);
}

/// Whether a rule can prevent a violation other than by chance. One that serves only liveness
/// changes when things happen, and a fault at a fixed time may then miss them.
fn can_prevent(run: &ToldRun, rule: &ParamText, property: usize) -> bool {
    run.cluster.properties[property].property.kind != PropertyKind::Safety || !rule.is_liveness_only
}

/// The faults that the violation which a client would notice needs, if another one precedes it.
/// Otherwise [`blame`] finds them.
pub(super) async fn faults_of_later_violation(run: &ToldRun) -> Vec<FaultOutcome> {
    let noticed = noticed_violation(&**run.player.borrow(), Lang::En);
    let all = violated_invariants(&**run.player.borrow(), Lang::En);
    match noticed.zip(all.first()) {
        Some((noticed, first)) if noticed.property != first.property => {
            needed_faults(run, noticed.property, noticed.event).await
        }
        _ => Vec::new(),
    }
}

/// The first broken rule that, if it alone is kept, prevents the violation which a client would
/// notice.
pub(super) async fn needed_rule(run: &ToldRun) -> Option<ParamText> {
    let property = noticed_violation(&**run.player.borrow(), Lang::En)?.property;
    let mut reruns = Reruns::default();
    for rule in run.cluster.rules_off(&run.scenario.params) {
        if can_prevent(run, rule, property)
            && let Some(other) = reruns.run(&keeping(&run.scenario, &[rule])).await
            && other.violations(Lang::En).iter().all(|it| it.property != property)
        {
            return Some(rule.clone());
        }
    }
    None
}

/// The faults up to the event `last` without any one of which the property with this index holds,
/// in order. The latest are tested first.
async fn needed_faults(run: &ToldRun, property: usize, last: u32) -> Vec<FaultOutcome> {
    let suspects = suspects(&**run.player.borrow(), last);
    let (mut reruns, mut needed) = (Reruns::default(), Vec::new());
    'suspects: for series in suspects.iter().rev() {
        for scenario in alternatives(&run.scenario, series) {
            let Some(other) = reruns.run(&scenario).await else { continue 'suspects };
            if other.violations(Lang::En).iter().any(|it| it.property == property) {
                continue 'suspects;
            }
        }
        needed.insert(0, series[0].clone());
    }
    needed
}

/// The scenarios that lack a fault. An empty disk is also compared with a plain restart, since it
/// may only be the node's return that matters.
fn alternatives(scenario: &Scenario, faults: &[FaultOutcome]) -> Vec<Scenario> {
    let mut all = vec![without(scenario, faults)];
    if let [FaultOutcome { fault: Fault::RestartDiskLost { node }, .. }] = faults {
        let mut with_disk = scenario.clone();
        for timed in with_disk.faults.iter_mut().filter(|timed| is_among(timed, faults)) {
            timed.fault = Fault::Restart { node: *node };
        }
        all.push(with_disk);
    }
    all
}

fn without(scenario: &Scenario, faults: &[FaultOutcome]) -> Scenario {
    let mut scenario = scenario.clone();
    scenario.faults.retain(|timed| !is_among(timed, faults));
    scenario
}

fn is_among(timed: &TimedFault, faults: &[FaultOutcome]) -> bool {
    faults.iter().any(|it| it.at == timed.at && it.fault == timed.fault)
}

fn keeping(scenario: &Scenario, rules: &[&ParamText]) -> Scenario {
    let mut scenario = scenario.clone();
    for ParamText { spec, .. } in rules {
        scenario.params.set(&[*spec], spec.key, spec.default).expect("a default is valid");
    }
    scenario
}
