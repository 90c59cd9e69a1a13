//! How the page shows a run, which Back, a reload and a draft all bring back.

use serde::{Deserialize, Serialize};
use splitbrain_presentation::player::Moment;

use crate::features::edits::run_length;
use crate::features::playback::update::return_to;
use crate::state::model::Model;
use crate::state::story::{AnswerStage, Question};

/// Drafts store it, so the names of its fields are a stored format.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Screen {
    side: usize,
    is_held: bool,
    waits_at_notes: bool,
    shows_write: bool,
    shows_protocol: bool,
    is_bare: bool,
    is_question: bool,
    is_at_answer: bool,
}

impl Screen {
    pub fn of(model: &Model) -> Screen {
        // The playhead alone leads to the first note of its moment, and not to an ending after it.
        let shares_moment = matches!(model.telling.notes(), [.., a, b] if a.moment == b.moment);
        let mode = model.own_mode();
        let is_at_ending = shares_moment && model.sharing.is_none() && model.shows_answer();
        Screen {
            side: model.side,
            is_held: mode.is_held,
            waits_at_notes: mode.waits_at_notes,
            shows_write: mode.shows_write,
            shows_protocol: model.editor.shows_protocol,
            is_bare: model.story.is_bare,
            is_question: mode.question.is_some(),
            is_at_answer: mode.is_at_answer || is_at_ending,
        }
    }

    /// Shows the open run in this way, at `playhead`.
    pub fn show(self, model: &mut Model, playhead: Moment) {
        model.side = self.side.min(model.runs.len().saturating_sub(1));
        run_length::reach_time(model, playhead.time);
        return_to(model, playhead);

        if self.shows_write {
            model.show_text();
        }
        model.editor.shows_write = self.shows_write;
        model.editor.shows_protocol = self.shows_protocol;
        model.playback.set_held(self.is_held);

        let story = &mut model.story;
        story.waits_at_notes = self.waits_at_notes;
        story.is_bare = self.is_bare;
        story.question = self.is_question.then(|| Question {
            first_answer: model.telling.answer().cloned(),
            ..Question::default()
        });
        story.answer_stage = if self.is_at_answer {
            AnswerStage::Shown(model.generation, playhead)
        } else {
            AnswerStage::Away
        };
    }
}
