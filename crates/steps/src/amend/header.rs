//! Edits the settings in the first line of a text.

use splitbrain_catalog as catalog;
use splitbrain_scenario::scenario::{Scenario, Story};
use splitbrain_scenario::text;
use splitbrain_scenario::validate::ValidScenario;

use super::Lines;
use crate::base::{Source, base};
use crate::input::Input;
use crate::print::header_pairs;

/// The changes to the faults and requests that the first line has, because no step can say them.
#[derive(Default)]
pub struct Inputs {
    pub added: Vec<Input>,
    pub removed: Vec<Input>,
}

/// Gives the first line the settings in which `after` differs from `before`. A run's length follows
/// from its other edits, so it is set only if `has_same_inputs` and nothing else differs. `None` if
/// the line would have to hold a whole script.
pub(super) fn amend(
    lines: &mut Lines,
    (before, after): (&ValidScenario, &ValidScenario),
    inputs: &Inputs,
    has_same_inputs: bool,
) -> Option<()> {
    let (whole, script) = (lines.text(), lines.script);
    let (Ok(header), Ok(own)) =
        (text::header(&whole), base(Source { text: &whole, script, keys: "" }))
    else {
        // The line shows its error.
        return Some(());
    };

    let is_renamed = before.protocol != after.protocol;
    let name = if is_renamed { after.protocol } else { header.name.text };
    let named = base(Source { text: &format!("scenario {name}"), script, keys: "" }).ok()?;

    let pairs = |scenario: &Scenario, inputs: &Inputs| {
        Some(header_pairs(&named, &with_inputs(scenario, &own, inputs)?))
    };
    let mut wanted = pairs(after, inputs)?;
    let mut old = if is_renamed { Vec::new() } else { pairs(before, &Inputs::default())? };
    let unchanged = Vec::from_iter(wanted.iter().filter(|pair| old.contains(pair)).cloned());
    wanted.retain(|pair| !unchanged.contains(pair));
    old.retain(|pair| !unchanged.contains(pair));

    let is_length = |pair: &String| key_of(pair) == "until";
    if !has_same_inputs || is_renamed || !wanted.iter().chain(&old).all(is_length) {
        wanted.retain(|pair| !is_length(pair));
        old.retain(|pair| !is_length(pair));
    }
    if wanted.iter().any(|pair| key_of(pair) == "text") {
        return None;
    }
    if !is_renamed && wanted.is_empty() && old.is_empty() {
        return Some(());
    }

    let mut words = vec![name.to_string()];
    for (key, value) in &header.settings {
        if let Some(index) = wanted.iter().position(|pair| key.is(key_of(pair))) {
            words.push(wanted.remove(index));
        } else if !is_renamed && !old.iter().any(|pair| key.is(key_of(pair))) {
            words.push(format!("{}={}", key.text, value.text));
        }
    }
    words.extend(wanted);

    // What stands around the settings stays, such as a comment.
    let last = header.settings.last().map_or(header.name, |(_, value)| *value);
    let (head, tail) = (&whole[..header.name.span().start], &whole[last.span().end..]);
    let amended = format!("{head}{}{tail}", words.join(" "));
    lines.lines = amended.split('\n').map(String::from).collect();
    Some(())
}

fn key_of(pair: &str) -> &str {
    pair.split_once('=').map_or(pair, |(key, _)| key)
}

/// The settings of a scenario with the inputs of a first line, which are those of `own` changed.
fn with_inputs(settings: &Scenario, own: &Scenario, inputs: &Inputs) -> Option<ValidScenario> {
    let (faults, requests) = (Vec::new(), Vec::new());
    let mut scenario = Scenario { faults, requests, story: Story::default(), ..settings.clone() };
    let kept = Input::all_of(own).into_iter().filter(|input| !inputs.removed.contains(input));
    for input in kept.chain(inputs.added.iter().cloned()) {
        match input {
            Input::Fault(fault) => scenario.faults.push(fault),
            Input::Request(request) => scenario.requests.push(request),
            Input::Note(..) => {}
        }
    }
    ValidScenario::sorted(scenario, &catalog::protocols()).ok()
}
