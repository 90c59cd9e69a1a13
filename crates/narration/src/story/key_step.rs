//! Picks the refusal that an ending names, by running the scenario with each refusal's rule off.

use splitbrain_base::lang::Lang;
use splitbrain_presentation::player::Player;
use splitbrain_presentation::refusal::{Rule, Weight};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::answer::KeyStep;
use crate::highlights::refusals::refusal_of;
use crate::highlights::{Highlight, Highlights};
use crate::news::is_late;
use crate::noticed::noticed_violation;
use crate::story::reruns::Reruns;
use crate::story::subject::ToldRun;

/// The latest refusal that prevents a violation or turns down a delayed message, or else the latest
/// that is major or decides who leads. `None` if the run has a violation, which is its key step.
pub(super) async fn key_step(run: &ToldRun, highlights: &Highlights) -> Option<KeyStep> {
    if noticed_violation(&**run.player.borrow(), Lang::En).is_some() {
        return None;
    }

    let (mut reruns, mut tested) = (Reruns::default(), Vec::new());
    let (mut major, mut minor) = (None, None);
    for highlight in highlights.all().iter().rev() {
        let Some(refusal) = refusal_of(highlight) else { continue };
        if refusal.weight == Weight::Major {
            major.get_or_insert(highlight);
        }
        if !tested.contains(&refusal.rule)
            && let Some(scenario) = with_rule_off(run, refusal.rule)
            && let Some(other) = reruns.run(&scenario).await
        {
            tested.push(refusal.rule);
            if let Some(violation) = noticed_violation(&*other, Lang::En) {
                let highlight = latest_by(highlights, refusal.rule, violation.at)?.clone();
                return Some(KeyStep { highlight, prevents: Some(violation.property) });
            }
            if refusal.weight == Weight::Minor
                && leaders(&*other) != leaders(&**run.player.borrow())
            {
                minor.get_or_insert(highlight);
            }
        }
        if refusal.weight > Weight::Routine && is_late(&**run.player.borrow(), highlight.at.event) {
            return Some(KeyStep { highlight: highlight.clone(), prevents: None });
        }
    }

    Some(KeyStep { highlight: major.or(minor)?.clone(), prevents: None })
}

/// The latest refusal under a rule up to a time, or else its first.
fn latest_by(highlights: &Highlights, rule: Rule, time: Time) -> Option<&Highlight> {
    let all = highlights.all().iter();
    let mut refusals = all.filter(|it| refusal_of(it).is_some_and(|it| it.rule == rule));
    let first = refusals.next();
    refusals.rfind(|it| it.at.time <= time).or(first)
}

fn with_rule_off(run: &ToldRun, rule: Rule) -> Option<Scenario> {
    let Rule::Switch(switch) = rule else { return None };
    let specs: Vec<_> = run.cluster.params.iter().map(|param| param.spec).collect();
    let mut scenario = Scenario::clone(&run.scenario);
    scenario.params.set(&specs, switch.key, switch.off).ok()?;
    Some(scenario)
}

/// The nodes that have led, in order.
fn leaders(player: &dyn Player) -> Vec<NodeId> {
    let terms = player.role_spans().iter().filter(|span| span.role.style.has_crown());
    let mut leaders: Vec<NodeId> = terms.map(|span| span.node).collect();
    leaders.dedup();
    leaders
}
