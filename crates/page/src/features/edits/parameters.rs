//! Edits of the protocol's parameters and rules, and of the network and the seed.

use splitbrain_catalog::unsent::aimed_again;
use splitbrain_presentation::events::lanes::Clients;
use splitbrain_presentation::refusal::RuleSwitch;
use splitbrain_scenario::comparison::Variant;
use splitbrain_scenario::scenario::Scenario;

use crate::features::edits::apply::{Edit, Resume, apply_edit, edits_text};
use crate::features::faults::numbering::{keeping_names, keeping_twins};
use crate::features::faults::offer::keeping_first_offer;
use crate::state::edits::{Edited, NotApplied};
use crate::state::model::Model;
use crate::state::msg::Cmd;
use crate::state::story::Restart;

/// Sets a parameter. A story resumes from the last note before the old and new runs diverge.
pub fn switch_rule(model: &mut Model, key: &str, value: &str) -> Edited {
    let change = with_params(model, vec![(key, value)]);
    // A written text has the names of the nodes, and is run again anyway.
    let is_written = model.text.is_written();
    let change = |scenario: &mut Scenario| {
        if is_written { change(scenario) } else { keeping_names(scenario, change) }
    };
    let change = |scenario: &mut Scenario| keeping_twins(scenario, change);
    let is_bank = model.run().is_some_and(|run| {
        run.player.borrow().clients().kind() == Clients::Transactors && !run.scenario.story.tells()
    });
    let change = |scenario: &mut Scenario| {
        if is_bank { keeping_first_offer(scenario, change) } else { change(scenario) }
    };
    if model.story.waits_at_notes {
        replay_from(model, Restart::AtDifference, change)
    } else {
        change_setup(model, change)
    }
}

/// Changes what the times of messages depend on, and aims each crash before sending again. A
/// written text does that by its steps.
pub(super) fn change_setup(model: &mut Model, change: impl FnOnce(&mut Scenario)) -> Edited {
    let before = if edits_text(model) { None } else { model.run().and_then(|it| it.whole.clone()) };
    let change = |scenario: &mut Scenario| {
        change(scenario);
        if let Some(before) = &before {
            *scenario = aimed_again(before, scenario.clone());
        }
    };
    apply_edit(model, Edit::played(change))
}

/// Turns a rule off, and plays from the event in which it has made a node refuse.
pub(super) fn turn_off(model: &mut Model, switch: RuleSwitch, event: u32) -> Edited {
    let change = with_params(model, vec![(switch.key, switch.off)]);
    replay_from(model, Restart::At(event), change)
}

/// Sets every rule to its default, and plays on from the event at which that makes a difference.
pub(super) fn fix_rules(model: &mut Model) -> Edited {
    let run = model.run().ok_or(NotApplied::Unchanged)?;
    let rules = run.cluster.params.iter().map(|param| param.spec).filter(|spec| spec.is_rule);
    let defaults = rules.map(|spec| (spec.key, spec.default)).collect();
    let from = before_rule(model);
    let change = with_params(model, defaults);
    replay_from(model, from, change)
}

/// Adds a side with every rule at its default, and plays both from where the broken rule first
/// matters.
pub(super) fn compare_rules(model: &mut Model) -> Edited {
    let run = model.run().ok_or(NotApplied::Unchanged)?;
    let mut kept = Variant { protocol: run.scenario.protocol, params: run.scenario.params.clone() };
    for spec in run.cluster.params.iter().map(|param| param.spec).filter(|spec| spec.is_rule) {
        let _ = kept.params.set(&[spec], spec.key, spec.default);
    }
    let change = |scenario: &mut Scenario| scenario.compared_with.push(kept);
    let from = before_rule(model);
    replay_from(model, from, change)
}

/// Applies `change`, and has the story play from `restart`, with its picture in view.
pub(super) fn replay_from(
    model: &mut Model,
    restart: Restart,
    change: impl FnOnce(&mut Scenario),
) -> Edited {
    let edit = Edit { resume: Resume::Story(restart), ..Edit::played(change) };
    let mut cmds = apply_edit(model, edit)?;
    cmds.push(Cmd::ScrollToTop);
    Ok(cmds)
}

/// Returns an edit that sets these `(key, value)` parameters on the focused side.
fn with_params<'a>(
    model: &Model,
    values: Vec<(&'a str, &'a str)>,
) -> impl FnOnce(&mut Scenario) + use<'a> {
    let params = model.run().map(|run| run.cluster.params.iter().map(|param| param.spec));
    let specs: Vec<_> = params.into_iter().flatten().collect();
    let beside = model.side.checked_sub(1);
    move |scenario| {
        let params = match beside.and_then(|beside| scenario.compared_with.get_mut(beside)) {
            Some(side) => &mut side.params,
            None => &mut scenario.params,
        };
        for (key, value) in values {
            // The panel offers valid values only; an invalid one changes nothing.
            let _ = params.set(&specs, key, value);
        }
    }
}

/// Returns the restart point just before the broken rule first matters, or the start if that is
/// unknown.
fn before_rule(model: &Model) -> Restart {
    let violation = model.telling.told.narration.violation.as_ref();
    let missed = violation.and_then(|violation| violation.rule_step());
    Restart::At(missed.map_or(0, |step| step.moment.applied.saturating_sub(1)))
}
