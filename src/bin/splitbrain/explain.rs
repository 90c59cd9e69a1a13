//! `run --explain`: the notes of a run, as the page shows them.

use std::io::Write;

use splitbrain::scenario::json::Json;
use splitbrain::sim::time::Time;
use splitbrain_base::lang::LocalizedText;
use splitbrain_narration::ViolationStory;
use splitbrain_narration::answer::{AUTHORS_ANSWER, SIMULATED_RESULT};
use splitbrain_narration::story::telling::Told;
use splitbrain_presentation::notes::Note;
use splitbrain_render::run::Run;

use crate::error::CliError;
use crate::output::json_line;
use crate::printable::printable_text;

pub fn print(run: &Run, as_json: bool, out: &mut impl Write) -> Result<(), CliError> {
    for side in 0..run.sides.len() {
        let number = (run.sides.len() > 1).then_some(side as u64 + 1);
        if !as_json {
            writeln!(out, "notes{}", number.map_or_default(|it| format!(" of side {it}")))?;
        }
        for (time, text) in in_order(run.told(side), run.scenario.story.users_answer()) {
            if as_json {
                let mut fields = vec![("note", Json::text(&text)), ("at", Json::Whole(time.us()))];
                fields.extend(number.map(|it| ("side", Json::Whole(it))));
                json_line(&Json::object(fields), out)?;
            } else {
                writeln!(out, "{:>8}  {}", time.to_string(), printable_text(&text))?;
            }
        }
    }
    Ok(())
}

/// The notes, and among them the explanation of the violation, unless an author has a note on it.
/// The whole answer comes last, after what reruns have shown and after the author's `summary`.
fn in_order(told: Told, summary: Option<&LocalizedText>) -> Vec<(Time, String)> {
    let Told { mut narration, answer, has_ending_note, .. } = told;
    if let Some(answer) = answer {
        narration.notes.truncate(narration.notes.len() - usize::from(has_ending_note));
        let mut texts = answer.reruns.clone();
        if let Some(summary) = summary {
            texts.push(LocalizedText::same(format!("{} {}", AUTHORS_ANSWER.en, summary.en)));
            texts.push(LocalizedText::same(format!(
                "{} {}",
                SIMULATED_RESULT.en,
                answer.text().en
            )));
        } else {
            texts.push(answer.text());
        }
        narration.notes.extend(texts.into_iter().map(|text| Note { text, ..answer.note.clone() }));
    }
    let has_note = |at| narration.notes.iter().any(|note| note.has_author() && note.moment == at);
    let violation = narration.violation.filter(|violation| !has_note(violation.moment));
    let notes = narration.notes.into_iter().map(|note| (note.moment, note.text.en));
    let mut all: Vec<_> = notes.collect();
    if let Some(ViolationStory { moment, headline, reason, .. }) = violation {
        let text = format!("{} {}", headline.en, reason.en).trim_end().to_string();
        let ending = all.len().saturating_sub(1);
        all.insert(all[..ending].partition_point(|(at, _)| *at <= moment), (moment, text));
    }
    all.into_iter().map(|(at, text)| (at.time, text)).collect()
}
