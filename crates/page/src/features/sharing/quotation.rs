//! A run's question and answer in Markdown, to post together with its link.

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_narration::answer::{AUTHORS_ANSWER, Emphasis, Row, RowSentence, SIMULATED_RESULT};

use crate::features::story::answer::summary;
use crate::state::model::{Model, Run};

/// The question, the author's answer, the lead and the rows as a quotation, and then the `link`.
/// `None` if the run has no answer.
pub fn quotation(model: &Model, link: &str) -> Option<String> {
    let (run, lang, answer) =
        (model.run()?, model.settings.lang, model.telling.answer().map(AsRef::as_ref)?);
    let words = |text: &LocalizedText| escaped(&run.named(text, lang));
    let (lead, question) = (&answer.lead, run.edited().story.title.get(lang));
    let reasons = [&lead.fault, &lead.response].map(words);

    let mut paragraphs = Vec::new();
    if !question.is_empty() {
        paragraphs.push(format!("> **{}**", escaped(question)));
    }
    let result = match summary(model) {
        Some(own) => {
            paragraphs.push(format!(
                "> **{}** {}",
                AUTHORS_ANSWER.get(lang),
                escaped(own.get(lang))
            ));
            format!("> **{}** {}", SIMULATED_RESULT.get(lang), words(&lead.result))
        }
        None => format!("> **{}**", words(&lead.result)),
    };
    let parts = [result].into_iter().chain(reasons).filter(|part| !part.is_empty());
    paragraphs.push(Vec::from_iter(parts).join(" "));
    if !answer.rows.is_empty() {
        let items = answer.rows.iter().map(|row| list_item(run, row, lang));
        paragraphs.push(Vec::from_iter(items).join("\n"));
    }
    Some(format!("{}\n\n{link}", paragraphs.join("\n>\n")))
}

fn list_item(run: &Run, row: &Row, lang: Lang) -> String {
    let told = row.lines.iter().filter(|line| !line.is_folded);
    let mut item = String::from("> -");
    for RowSentence { text, emphasis } in row.steps.iter().chain(told.flat_map(|it| &it.sentences))
    {
        let stars = if *emphasis == Emphasis::Reason { "**" } else { "" };
        item += &format!(" {stars}{}{stars}", escaped(&run.named(text, lang)));
    }
    item
}

/// The text with a backslash before each character that could begin Markdown or HTML.
fn escaped(text: &str) -> String {
    let mut escaped = String::new();
    for letter in text.chars() {
        if "\\`*_[]<>&~|".contains(letter) {
            escaped.push('\\');
        }
        escaped.push(letter);
    }
    escaped
}
