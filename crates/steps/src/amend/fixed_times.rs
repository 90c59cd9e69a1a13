//! Writes an edit into a text without moving its later steps.

use splitbrain_scenario::text;
use splitbrain_scenario::text::StepKind;
use splitbrain_scenario::validate::ValidScenario;

use super::{Lines, amend};
use crate::base::Source;
use crate::input::{Input, without};

/// Like [`amend`], for a program that expects just the faults and requests of `after`. If the edit
/// moves an event that a later step waits for, those waits become the times at which they ended.
pub fn amend_at_fixed_times(
    source: Source,
    before: &ValidScenario,
    after: &ValidScenario,
) -> Option<String> {
    let wanted = Input::all_of(after);
    let gives_wanted = |text: &String| {
        let resolved = Lines::of(Source { text, ..source }).resolved();
        resolved.is_some_and(|it| Input::all_of(&it.scenario) == wanted)
    };
    let plain = amend(source, before, after)?;
    if gives_wanted(&plain) {
        return Some(plain);
    }

    let fixed = with_fixed_waits(source, &without(&wanted, &Input::all_of(before)));
    let fixed = fixed.and_then(|text| amend(Source { text: &text, ..source }, before, after));
    Some(fixed.filter(gives_wanted).unwrap_or(plain))
}

/// The text with a time in place of each wait for an event that the `added` inputs may move. The
/// wait stays as a comment.
fn with_fixed_waits(source: Source, added: &[Input]) -> Option<String> {
    let from = added.iter().map(Input::time).min()?;
    let mut lines = Lines::of(source);
    let (text, timed) = (lines.text(), lines.resolved()?.steps);
    for step in text::steps(&text).0.iter().filter(|it| matches!(it.kind, StepKind::Until(_))) {
        let (wait, line) = (step.source.text, step.source.line);
        if let Some(timed) = timed.iter().find(|it| it.line == line && it.to > from) {
            let written = &mut lines.lines[line as usize - 1];
            *written = written.replacen(wait, &format!("at {}ms # {wait}", timed.to), 1);
        }
    }
    Some(lines.text())
}
