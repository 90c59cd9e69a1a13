//! The answer of a run: a link to somebody's own run opens at it, and each row leads to its moment.

use std::rc::Rc;

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_narration::answer::{Answer, Emphasis, Row, RowSentence};
use splitbrain_narration::story::subject::has_story_of_gallery;
use splitbrain_presentation::player::Moment;
use splitbrain_scenario::annotation::is_annotation;
use splitbrain_scenario::prediction::is_question;
use splitbrain_scenario::scenario::Scenario;

use crate::features::playback;
use crate::state::model::{Model, Run};
use crate::state::options::Layer;
use crate::state::story::{AnswerStage, Question};

/// Whether the link to a scenario opens at the answer. The address may ask for a moment or a story
/// instead, and an answer would give away what a note asks.
pub fn opens_at_answer(model: &Model, scenario: &Scenario) -> bool {
    let (options, story) = (&model.options, &scenario.story);
    let is_left_open = model.layer() == Layer::Full
        && !options.embed
        && !options.autoplay
        && options.start.is_none()
        && options.waits_at_notes != Some(true);
    is_left_open
        && !is_gallery_story(scenario)
        && !story.is_found()
        && !story.notes.iter().any(|note| is_question(&note.text.en))
}

/// Whether a scenario has the notes of a story in the gallery, however its run is changed.
pub fn is_gallery_story(scenario: &Scenario) -> bool {
    !scenario.story.notes.is_empty() && has_story_of_gallery(scenario)
}

/// Shows the run that a link has just opened as a question, and waits for its answer.
pub fn open_at_answer(model: &mut Model) {
    model.story.question = Some(Question::default());
    await_answer(model);
}

/// Replaces the answer with that of the run which has just been narrated.
pub fn take_in(model: &mut Model, answer: Option<Rc<Answer>>) {
    let story = &mut model.story;
    if let Some(question) = &mut story.question
        && question.first_answer.is_none()
    {
        question.first_answer.clone_from(&answer);
    }
    if story.answer != answer {
        story.unfolded.clear();
    }
    story.answer = answer;
}

pub fn switch_fold(model: &mut Model, row: usize) {
    let unfolded = &mut model.story.unfolded;
    match unfolded.iter().position(|open| *open == row) {
        Some(index) => _ = unfolded.remove(index),
        None => unfolded.push(row),
    }
}

pub fn show_rows(model: &mut Model, shown: bool) {
    if let Some(question) = &mut model.story.question {
        question.hides_rows = !shown;
    }
}

/// Lets the run wait for its answer.
pub fn await_answer(model: &mut Model) {
    let Some(at) = model.run().map(|run| run.playhead) else { return };
    model.story.answer_stage = AnswerStage::Awaited(at.time);
    wait_at_end(model);
}

/// Moves to the end of the run once that is simulated. Until then the playhead rests, because
/// drawing each stretch of a long run takes longer than simulating it.
fn wait_at_end(model: &mut Model) {
    if model.finished()
        && let Some(end) = model.run().map(|run| run.until())
    {
        playback::update::seek(model, end);
        model.story.answer_stage = AnswerStage::Awaited(end);
    }
}

/// Shows the answer once it is known, at the violation or else at the end. The notes return when
/// the reader plays, moves the playhead or edits.
pub fn follow(model: &mut Model) {
    let Some(at) = model.run().map(|run| run.playhead) else { return };
    let story = &model.story;

    let is_left = match story.answer_stage {
        AnswerStage::Away => return,
        AnswerStage::Awaited(time) => at.time != time || model.playback.seek_target > Some(time),
        AnswerStage::Shown(generation, moment) => (model.generation, at) != (generation, moment),
    };
    let is_explained = story.told == Some(model.generation) && !story.is_unexplained;
    if is_left || model.playback.playing || model.notices.failed_download.is_some() {
        model.story.answer_stage = AnswerStage::Away;
        return;
    }

    let AnswerStage::Awaited(time) = story.answer_stage else { return };
    if model.run().is_some_and(|run| run.until() != time) {
        wait_at_end(model);
    }
    if !is_explained {
        return;
    }

    match (model.story.answer.clone(), model.run().map(|run| run.moment(run.until()))) {
        (Some(answer), Some(end)) => {
            show_at(model, answer.violation.unwrap_or(end));
            model.notices.announcement = model
                .run()
                .map(|run| run.named(&answer.note.text, model.settings.lang))
                .unwrap_or_default();
        }
        _ => model.story.answer_stage = AnswerStage::Away,
    }
}

/// Moves the playhead to a moment of the answer, which stays in the note's place.
pub fn show_at(model: &mut Model, moment: Moment) {
    model.playback.hold();
    model.playback.seek_target = None;
    model.story.reading = None;
    model.move_playhead(moment);
    model.story.answer_stage = AnswerStage::Shown(model.generation, moment);
}

/// The summary that a user has written for the open run, which replaces the lead of its answer.
pub fn summary(model: &Model) -> Option<&LocalizedText> {
    let summary = &model.run()?.edited().story.summary;
    let is_true = !summary.is_empty() && is_annotation(summary) && !model.story.is_changed();
    is_true.then_some(summary)
}

/// A run's title, and its summary or else the generated lead.
#[derive(PartialEq)]
pub struct Heading {
    pub question: String,
    pub answer: String,
}

/// The question and the answer that the run's link opens with, if they are the user's to write.
pub fn heading(model: &Model) -> Option<Heading> {
    let (run, lang) = (model.run()?, model.settings.lang);
    if !model.editable()
        || run.whole.is_none()
        || model.has_test()
        || is_gallery_story(run.edited())
    {
        return None;
    }
    let lead = model.story.answer.as_ref().map(|answer| answer.lead.text());
    let answer = summary(model).cloned().or(lead).unwrap_or_default();
    let question = run.edited().story.title.get(lang).to_string();
    Some(Heading { question, answer: run.named(&answer, lang) })
}

/// The lead or the summary, and then the rows, as a quotation in Markdown.
pub fn quotation(model: &Model) -> Option<String> {
    let (run, lang, answer) = (model.run()?, model.settings.lang, model.story.answer.as_deref());
    let mut lines = vec![match summary(model) {
        Some(summary) => format!("> {}", escaped(&run.named(summary, lang))),
        None => {
            let lead = &answer?.lead;
            let [result, fault, response] =
                [&lead.result, &lead.fault, &lead.response].map(|it| escaped(&run.named(it, lang)));
            let parts = [format!("> **{result}**"), fault, response];
            Vec::from_iter(parts.into_iter().filter(|part| !part.is_empty())).join(" ")
        }
    }];

    let rows = answer.map_or(&[][..], |answer| &answer.rows);
    if !rows.is_empty() {
        lines.push(String::from(">"));
    }
    lines.extend(rows.iter().map(|row| list_item(run, row, lang)));
    Some(lines.join("\n"))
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
