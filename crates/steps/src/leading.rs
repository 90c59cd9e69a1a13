//! Finds the steps that make a node lead, for a wait at which it never does.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_scenario::text;
use splitbrain_scenario::text::{Awaited, ParsedStep, StepKind, Verb, Word};

use crate::resolved::Start;
use crate::resolver::{Resolver, is_election, state_named};

/// A sentence on what to put before the last step, which has failed. Only steps that were tried,
/// and let that wait succeed, are advised.
pub(crate) fn advice(start: &Start, steps: &[ParsedStep]) -> Option<LocalizedText> {
    let (wait, before) = steps.split_last()?;
    let StepKind::Until(awaited) = &wait.kind else { return None };
    let name = awaited_leader(awaited)?;

    let mut failed = Resolver::new(&start.scenario, steps, start.name).ok()?;
    before.iter().try_for_each(|step| failed.take(step)).ok()?;
    failed.take(wait).err()?;
    let mut ways = failed.ways_to_lead(name).into_iter();
    let way = ways.find(|way| succeeds(start, before, way, wait))?;

    let name = failed.name_of(name)?;
    let lines = LocalizedText::new(way.join("” and “"), way.join("”和“"));
    if before.last().is_some_and(|step| way == [step.source.text]) {
        return Some(localized!(
            "To make {name} lead, repeat “{}” before this step.",
            "要让 {name} 成为领导者，请在这一步之前再写一次“{}”。",
            lines
        ));
    }
    Some(localized!(
        "To make {name} lead, put “{}” before this step.",
        "要让 {name} 成为领导者，请在这一步之前加上“{}”。",
        lines
    ))
}

/// The node of a wait such as `S1 leads` or `S1 is the leader`.
pub fn awaited_leader<'a>(awaited: &Awaited<'a>) -> Option<Word<'a>> {
    let [name] = awaited.nodes[..] else { return None };
    let state = awaited.what.and_then(state_named);
    let is_state = state
        .is_some_and(|state| state == ["leader"] || state == ["primary"] || is_election(&state));
    (awaited.verb == Verb::Leads || is_state).then_some(name)
}

fn succeeds(start: &Start, before: &[ParsedStep], way: &[String], wait: &ParsedStep) -> bool {
    let text = format!("scenario\n{}", way.join("\n"));
    let (added, _) = text::steps(&text);
    let Ok(mut resolver) = Resolver::new(&start.scenario, before, start.name) else { return false };
    before.iter().chain(&added).chain([wait]).all(|step| resolver.take(step).is_ok())
}
