//! What the band under the picture shows: the reader's place in the telling of the runs.

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_narration::highlights::Highlight;
use splitbrain_narration::stops::{note_on_violation, violation_stop};
use splitbrain_presentation::cluster::hidden::Sign;
use splitbrain_presentation::notes::Note;
use splitbrain_presentation::notes::schedule::TimeScale;
use splitbrain_presentation::player::Moment;

use crate::state::model::Model;
use crate::state::story::{AnswerStage, ViolationStage};

impl Model {
    /// Whether the story hides its violation, so that playback passes it.
    pub(crate) fn hides_violation(&self) -> bool {
        self.hidden().has(Sign::Marks)
    }

    /// The refusal that decided the run, while its answer is shown.
    pub fn key_step(&self) -> Option<&Highlight> {
        let step = self.telling.told.explanation.as_ref()?.key_step.as_ref()?;
        self.shows_answer().then_some(&step.highlight)
    }

    pub fn note_now(&self) -> Option<&Note> {
        self.telling.notes().get(self.story.note?)
    }

    pub(crate) fn shown_note(&self) -> Option<&Note> {
        self.telling.notes().get(self.story.shown()?)
    }

    /// Whether the band has the note of an earlier scene. Where playback does not wait, a generated
    /// note is still being read.
    pub(crate) fn is_note_faded(&self) -> bool {
        let is_read =
            self.note_now().is_some_and(|note| note.has_author() || self.story.waits_at_notes);
        is_read && self.story.progress.approach.is_some() && self.story.leading().is_none()
    }

    /// Whether the present note is the one that says how the run ends.
    pub(crate) fn is_at_ending(&self) -> bool {
        self.telling.told.has_ending_note
            && self.story.note.is_some_and(|note| note + 1 == self.telling.notes().len())
    }

    /// Whether the answer stands in the note's place.
    pub(crate) fn shows_answer(&self) -> bool {
        let is_due = match self.story.answer_stage {
            AnswerStage::Away => self.is_at_ending(),
            AnswerStage::Awaited(_) | AnswerStage::AwaitedAtMoment => false,
            AnswerStage::Shown(..) => true,
        };
        is_due && self.telling.answer().is_some()
    }

    /// The moment at which playback stops for the violation.
    pub(crate) fn violation_stop(&self) -> Option<Moment> {
        if self.hides_violation() {
            return None;
        }
        if self.story.waits_at_notes {
            return violation_stop(&self.telling.told.narration);
        }
        Some(self.telling.told.narration.violation.as_ref()?.moment)
    }

    /// Whether playback stands at a violation that its story intends, and tells with a note.
    pub(crate) fn is_at_intended_violation(&self) -> bool {
        self.story.progress.violation == ViolationStage::Shown
            && self.story.waits_at_notes
            && !self.telling.facts().is_found
            && note_on_violation(&self.telling.told.narration).is_some()
    }

    /// Whether the band has a violation or a step of its explanation, and not a note.
    pub(crate) fn shows_violation_band(&self) -> bool {
        self.story.is_at_violation() && !self.is_at_intended_violation()
    }

    /// The question that the present note answers.
    pub(crate) fn question_before(&self) -> Option<&Note> {
        let question = self.telling.notes().get(self.story.shown()?.checked_sub(1)?)?;
        let is_same_instant = question.moment.time == self.shown_note()?.moment.time;
        (is_same_instant && question.is_question()).then_some(question)
    }

    /// The last event of the instant that the question at the playhead asks about.
    pub(crate) fn asked_event(&self, playhead: Moment) -> Option<u32> {
        let question =
            self.note_now().filter(|note| self.story.waits_at_notes && note.is_question())?;
        let answer = self.telling.notes().get(self.story.note? + 1)?.moment;
        let is_open = question.moment == playhead && answer > playhead;
        (is_open && answer.time == playhead.time).then(|| answer.applied - 1)
    }

    /// The index of the latest note at or before a moment. If a question and its answer share that
    /// moment, the current note stays; arriving exactly there from elsewhere gives the question.
    pub fn note_at(&self, at: Moment) -> Option<usize> {
        let notes = self.telling.notes();
        let latest = match notes.iter().position(|note| note.moment == at) {
            Some(first) => Some(first),
            None => notes.iter().rposition(|note| note.moment <= at),
        };
        let stays = |now: &usize| {
            let moment = |index: usize| notes.get(index).map(|note| note.moment);
            moment(*now).is_some() && moment(*now) == latest.and_then(moment)
        };
        self.story.note.filter(stays).or(latest)
    }

    /// The scale of a figure's scrubber. Only a story shortens its quiet stretches there.
    pub fn story_scale(&self) -> TimeScale {
        if self.story.waits_at_notes {
            self.telling.told.schedule.scale.clone()
        } else {
            TimeScale::default()
        }
    }

    /// The text of the note under the picture: the draft being written, a violation with its
    /// reason, or the current note after the question that it answers.
    pub(crate) fn text_in_band(&self) -> LocalizedText {
        if let Some(draft) = &self.story.writing {
            return LocalizedText::same(&draft.text);
        }
        let texts = match (self.story.progress.violation, &self.telling.told.narration.violation) {
            (ViolationStage::Shown, Some(violation)) if self.shows_violation_band() => {
                [Some(&violation.reason), violation.steps.last().map(|step| &step.text)]
            }
            (ViolationStage::Explained(step), Some(violation)) => {
                [None, violation.steps.get(step).map(|step| &step.text)]
            }
            _ => [self.question_before(), self.shown_note()].map(|note| Some(&note?.text)),
        };
        texts.into_iter().flatten().fold(LocalizedText::default(), |before, text| {
            let [en, zh] = [Lang::En, Lang::Zh].map(|lang| text.get(lang));
            LocalizedText::new(before.en + " " + en, before.zh + " " + zh)
        })
    }
}
