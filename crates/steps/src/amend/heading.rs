//! Edits the title and the summary of a text.

use splitbrain_base::lang::LocalizedText;
use splitbrain_scenario::scenario::Story;
use splitbrain_scenario::text;
use splitbrain_scenario::text::StepKind;

use super::Lines;
use super::placement::end_of_heading;

/// Gives a text the title and the summary of the story `after`, where they differ from `before`.
pub(super) fn amend(lines: &mut Lines, before: &Story, after: &Story) {
    if before.title != after.title {
        replace(lines, "title", &after.title, |step| matches!(step, StepKind::Title(_)));
    }
    if before.summary != after.summary {
        replace(lines, "summary", &after.summary, |step| matches!(step, StepKind::Summary(_)));
    }
}

/// Puts `prose` in the place of the step that begins with `word`, or else under the first line.
fn replace(lines: &mut Lines, word: &str, prose: &LocalizedText, is_old: fn(&StepKind) -> bool) {
    let text = lines.text();
    let old = text::steps(&text).0.into_iter().find(|step| is_old(&step.kind));
    let place = match old {
        Some(step) => step.source.line as usize - 1..step.source.line as usize,
        None => end_of_heading(&text) as usize..end_of_heading(&text) as usize,
    };

    let new = if prose.is_empty() { None } else { Some(format!("{word} {}", prose.en)) };
    lines.lines.splice(place, new);
}
