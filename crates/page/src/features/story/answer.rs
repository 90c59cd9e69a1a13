//! The answer of a run: a link to somebody's own run opens at it, and each row leads to its moment.

use splitbrain_base::lang::LocalizedText;
use splitbrain_narration::story::subject::has_story_of_gallery;
use splitbrain_presentation::player::Moment;
use splitbrain_scenario::prediction::is_question;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::time::Time;

use crate::features::playback;
use crate::state::model::Model;
use crate::state::options::Layer;
use crate::state::story::{AnswerStage, Question};

/// How the link to a scenario waits for its answer; `None` if it does not open there. The address
/// may ask for a story instead, or with `ui=full` for a moment without the answer.
pub fn opens_at_answer(model: &Model, scenario: &Scenario) -> Option<AnswerStage> {
    let options = &model.options;
    let is_left_open = model.layer() == Layer::Full
        && !options.embed
        && !options.autoplay
        && options.waits_at_notes != Some(true);
    if !is_left_open || !is_answered(scenario) {
        return None;
    }
    match (options.start, options.waits_at_notes) {
        (None, _) => Some(AnswerStage::Awaited(Time::ZERO)),
        (Some(_), None) => Some(AnswerStage::AwaitedAtMoment),
        (Some(_), Some(_)) => None,
    }
}

/// Whether a scenario is read from its answer. Stories are read from their notes, and an answer
/// would give away what a note asks.
pub fn is_answered(scenario: &Scenario) -> bool {
    let story = &scenario.story;
    !is_gallery_story(scenario)
        && !story.is_found()
        && !story.notes.iter().any(|note| is_question(&note.text.en))
}

/// Whether a scenario has the notes of a story in the gallery, however its run is changed.
pub fn is_gallery_story(scenario: &Scenario) -> bool {
    !scenario.story.notes.is_empty() && has_story_of_gallery(scenario)
}

/// Shows the run that a link has just opened as a question, and waits for its answer.
pub fn open_at_answer(model: &mut Model, stage: AnswerStage) {
    model.story.question = Some(Question::default());
    model.story.answer_stage = stage;
    if stage != AnswerStage::AwaitedAtMoment {
        await_answer(model);
    }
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

/// Shows the answer once it is known, at the link's moment, the violation or else the end. The
/// notes return when the reader plays, moves the playhead or edits.
pub fn follow(model: &mut Model) {
    let Some(at) = model.run().map(|run| run.playhead) else { return };
    let story = &model.story;

    let is_left = match story.answer_stage {
        AnswerStage::Away => return,
        AnswerStage::Awaited(time) => at.time != time || model.playback.seek_target > Some(time),
        AnswerStage::AwaitedAtMoment => !model.edits.undo.is_empty(),
        AnswerStage::Shown(generation, moment) => (model.generation, at) != (generation, moment),
    };
    let is_explained = model.telling.is_told() && !model.telling.is_unexplained;
    if is_left || model.playback.is_playing() || model.notices.failed_download.is_some() {
        model.story.answer_stage = AnswerStage::Away;
        return;
    }

    let has_moment = story.answer_stage == AnswerStage::AwaitedAtMoment;
    match story.answer_stage {
        AnswerStage::Awaited(time) if model.run().is_some_and(|run| run.until() != time) => {
            wait_at_end(model)
        }
        AnswerStage::Shown(..) => return,
        _ => {}
    }
    if !is_explained {
        return;
    }

    match (model.telling.answer().cloned(), model.run().map(|run| run.moment(run.until()))) {
        (Some(answer), Some(end)) => {
            show_at(model, if has_moment { at } else { answer.violation.unwrap_or(end) });
            model.notices.announcement = model
                .run()
                .map(|run| run.named_note(&answer.note, model.settings.lang))
                .unwrap_or_default();
        }
        _ => model.story.answer_stage = AnswerStage::Away,
    }
}

/// Moves the playhead to a moment of the answer, which stays in the note's place.
pub fn show_at(model: &mut Model, moment: Moment) {
    model.playback.hold();
    model.playback.seek_target = None;
    model.story.progress.reading = None;
    model.move_playhead(moment);
    model.story.answer_stage = AnswerStage::Shown(model.generation, moment);
}

/// The answer that the author of the open run has written, or is typing.
pub fn summary(model: &Model) -> Option<LocalizedText> {
    let summary = match &model.sharing {
        Some(sharing) if sharing.is_typing => LocalizedText::same(sharing.heading.answer.trim()),
        _ => model.run()?.edited().story.users_answer()?.clone(),
    };
    (!summary.is_empty()).then_some(summary)
}
