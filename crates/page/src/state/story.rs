//! The state of a story: its notes, the one that is being read, and what is shown beside the run.

use std::rc::Rc;

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_narration::Narration;
use splitbrain_narration::answer::Answer;
use splitbrain_narration::ending::Ending;
use splitbrain_narration::highlights::{Highlight, Highlights};
use splitbrain_narration::stops::{note_on_violation, violation_stop};
use splitbrain_narration::story::consequence::Rerun;
use splitbrain_narration::story::cues::Asked;
use splitbrain_narration::story::explanation::Explanation;
use splitbrain_narration::story::subject::SharedPlayer;
use splitbrain_presentation::notes::Note;
use splitbrain_presentation::notes::reading::Named;
use splitbrain_presentation::notes::scene::Scene;
use splitbrain_presentation::notes::schedule::{Schedule, TimeScale};
use splitbrain_presentation::player::{MessageView, Moment, Picture};
use splitbrain_scenario::gallery::{ExperimentStory, Lesson, Source};
use splitbrain_scenario::scenario::{Scenario, StoryNote};
use splitbrain_scenario::validate::ValidScenario;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::state::course::Bookmark;

/// How long playback waits at notes, as a speed relative to the usual reading time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ReadingPace {
    Half,
    #[default]
    Usual,
    Faster,
    Double,
}

impl ReadingPace {
    pub const ALL: [ReadingPace; 4] =
        [ReadingPace::Half, ReadingPace::Usual, ReadingPace::Faster, ReadingPace::Double];

    /// How many times faster than usual.
    pub fn factor(self) -> f64 {
        match self {
            ReadingPace::Half => 0.5,
            ReadingPace::Usual => 1.0,
            ReadingPace::Faster => 1.5,
            ReadingPace::Double => 2.0,
        }
    }
}

/// An entry of the transport's menu of paces.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PaceChoice {
    /// Playback waits at each note until it is read.
    Reading(ReadingPace),
    /// It plays through, at a multiple of the pace that the user has chosen. The number is an
    /// index into `SPEEDS`.
    Speed(usize),
    /// It plays through, and skips no idle time.
    Constant,
}

/// The progress of the reading time for the note at which playback waits.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Reading {
    pub passed_ms: f64,
    pub total_ms: f64,
}

/// Playback on its way from a note to the next stop. A pause keeps it, and a seek ends it.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Approach {
    /// The note that playback has left, and how far it has come.
    pub from: Option<usize>,
    pub at: Moment,
    /// The next note, if that is shown already.
    pub leading: Option<usize>,
    /// The real time for which it has been moving.
    pub watched_ms: f64,
}

/// The reader's progress through the violation that stops playback.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ViolationStage {
    #[default]
    Ahead,
    Shown,
    /// A step of its explanation is shown.
    Explained(usize),
    Passed,
}

/// Whether the answer stands in the note's place, other than at the ending.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum AnswerStage {
    #[default]
    Away,
    /// The run is not explained yet, and the playhead waits at this time.
    Awaited(Time),
    /// The same for a link with a moment, at which the playhead stays.
    AwaitedAtMoment,
    /// It is shown while the run of this generation is at this moment.
    Shown(u32, Moment),
}

/// The state of a page that shows a run as a question with its answer.
#[derive(Clone, Debug, Default)]
pub struct Question {
    /// The answer with which the link has opened. Later ones get its room, so that no edit moves
    /// the stage or the timeline.
    pub first_answer: Option<Rc<Answer>>,
    /// Whether the tabs under the rows have the whole pane.
    pub hides_rows: bool,
}

/// Where playback resumes after an edit, once the new run is narrated.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Restart {
    /// At the last note before the run diverges from the author's.
    AtDifference,
    /// At the playhead, where the edit was made.
    Here,
    /// After this number of events.
    At(u32),
    /// Playback does not resume; the written note with this index is shown.
    AtNote(usize),
    /// Playback does not resume; the ending is shown.
    AtEnd,
}

/// The reader's answer to a prediction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Pick {
    /// The indices of the question and of the choice.
    pub note: usize,
    pub choice: usize,
    /// Why the course's score leaves it out; `None` if it counts, or outside the course.
    pub uncounted: Option<Uncounted>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Uncounted {
    /// The reader has seen what follows the question.
    AnswerSeen,
    /// An earlier pick counts.
    Repeated,
}

/// A note that is being written.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct NoteDraft {
    /// The time of the event that the note describes.
    pub at: Time,
    pub text: String,
    /// The note that this one replaces.
    pub old: Option<StoryNote>,
}

/// The cache key for which nodes and messages are highlighted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LitKey {
    pub waits_at_notes: bool,
    pub told: Option<u32>,
    pub note: Option<usize>,
    /// Whether the playhead is on its way, and the note in the band.
    pub is_on_way: bool,
    pub is_at_answer: bool,
    pub shown: Option<usize>,
    pub violation: ViolationStage,
    pub pointed: Option<Named>,
    pub lang: Lang,
}

/// What the gallery knows of a story.
#[derive(Clone, Copy, Debug)]
pub struct GalleryFacts {
    pub lesson: Lesson,
    pub source: Option<&'static Source>,
    pub experiment: Option<&'static ExperimentStory>,
    pub is_exercise: bool,
}

impl Default for GalleryFacts {
    fn default() -> GalleryFacts {
        GalleryFacts { lesson: Lesson::NONE, source: None, experiment: None, is_exercise: false }
    }
}

#[derive(Clone, Debug, Default)]
pub struct StoryState {
    /// Whether playback waits at each note until it is read, and hides what comes later.
    pub waits_at_notes: bool,
    pub pace: ReadingPace,
    /// Whether playback that does not wait also skips no idle time.
    pub has_constant_speed: bool,
    /// Whether what comes after the playhead is drawn.
    pub shows_future: bool,
    /// Whether the page is larger, and has no header.
    pub is_presented: bool,
    pub writing: Option<NoteDraft>,
    /// A note whose form was closed with Escape. The next note goes on from it.
    pub closed_note: Option<NoteDraft>,
    pub narration: Rc<Narration>,
    /// The times at which a figure of that narration waits for its reader, in order.
    pub figure_stops: Rc<Vec<Time>>,
    /// The most important events of the narrated run. `highlights_of` is that run's generation.
    pub highlights: Rc<Highlights>,
    pub highlights_of: Option<u32>,
    pub facts: GalleryFacts,
    /// The tag beside the title of a run that differs from the author's.
    pub tag: LocalizedText,
    /// The keys of the rules that the reader has switched.
    pub switched: Rc<Vec<&'static str>>,
    /// Whether the story proposes a change that the reader has not made yet.
    pub is_experiment_open: bool,
    /// Whether the run is the author's with the proposed change applied.
    pub is_experiment_made: bool,
    pub schedule: Rc<Schedule>,
    /// How each side ends; empty for an imported trace.
    pub endings: Rc<Vec<Ending>>,
    /// Whether the last note says how the run ends.
    pub has_ending_note: bool,
    /// What reruns have shown about the ending.
    pub explanation: Option<Rc<Explanation>>,
    pub answer: Option<Rc<Answer>>,
    pub answer_stage: AnswerStage,
    /// The indices of the answer's rows whose folds are open.
    pub unfolded: Vec<usize>,
    /// `Some` if a link has opened at this run's answer, which then has a place of its own.
    pub question: Option<Question>,
    /// The note on the reader's edit, until the run of this generation is narrated.
    pub edit_note: Option<(u32, LocalizedText)>,
    /// Whether the run was narrated before the code for reruns had loaded.
    pub is_unexplained: bool,
    /// Whether the address named only a protocol or a topic, which opens its plain run.
    pub is_bare: bool,
    /// The generation of the run that `narration` describes; `None` until it is narrated.
    pub told: Option<u32>,
    /// The latest note at or before the playhead.
    pub note: Option<usize>,
    pub approach: Option<Approach>,
    pub reading: Option<Reading>,
    /// The remaining time in which presses are ignored, so that a late one, meant for the previous
    /// note, does not skip what follows.
    pub settling_ms: f64,
    pub violation: ViolationStage,
    /// Whether the reader has opened the violation's explanation.
    pub has_seen_reasons: bool,
    pub restart: Option<Restart>,
    /// Whether the notes were written for exactly this run, so that they can be shown before it is
    /// narrated.
    pub is_original: bool,
    /// The run as it was opened; its notes were written for it.
    pub opened: Option<ValidScenario>,
    /// The scenes of the written notes, for each side.
    pub scenes: Rc<Vec<Vec<Scene>>>,
    /// The picture of each side at the current note, with the messages that the note mentions.
    pub pictures: Option<(Moment, Vec<Rc<Picture>>)>,
    /// The nodes that the present note names.
    pub named: Rc<Vec<NodeId>>,
    /// The messages that the current note mentions.
    pub messages: Rc<Vec<MessageView>>,
    /// Whether the story says that its figure is the timeline.
    pub is_told_by_timeline: bool,
    pub predictions: Vec<Asked>,
    /// The latest answer to one of them.
    pub pick: Option<Pick>,
    /// The first event that may give the answer of a lesson's question away.
    pub giveaway: Option<u32>,
    /// When the button that goes on was last clicked, in real ms.
    pub clicked_ms: Option<f64>,
    /// Whether the reader has asked for all that the story hides.
    pub shows_all: bool,
    /// Whether the story hides its violation, so that playback passes it.
    pub hides_violation: bool,
    /// Whether the model checker has found the run.
    pub is_found: bool,
    /// The side of a comparison that a note has brought into view, until the reader picks one.
    pub side: Option<usize>,
    /// The cache key of `named` and `messages`.
    pub lit_for: Option<LitKey>,
    /// What the note's word under the pointer refers to. Only that is highlighted.
    pub pointed: Option<Named>,
    /// Whether text is selected or the keyboard focus is in the note. The story does not advance
    /// meanwhile.
    pub selects_text: bool,
    /// The node under the pointer, whose mentions in the note are highlighted.
    pub pointed_node: Option<NodeId>,
}

impl StoryState {
    /// Forgets the last story. Preferences stay.
    pub fn reset(&mut self, opened: Option<ValidScenario>) {
        *self = StoryState {
            waits_at_notes: self.waits_at_notes,
            pace: self.pace,
            has_constant_speed: self.has_constant_speed,
            shows_future: self.shows_future,
            is_presented: self.is_presented,
            is_original: self.is_original,
            opened,
            ..StoryState::default()
        };
    }

    /// The note that has been begun, whether or not its form is open.
    pub(crate) fn unfinished_note(&self) -> Option<&NoteDraft> {
        self.writing.as_ref().or(self.closed_note.as_ref()).filter(|note| !note.text.is_empty())
    }

    /// The notes of the run; empty until it is narrated.
    pub fn notes(&self) -> &[Note] {
        &self.narration.notes
    }

    /// The comparison with the run that lacks the reader's faults.
    pub fn rerun(&self) -> Option<&Rerun> {
        self.explanation.as_ref()?.rerun.as_ref()
    }

    /// The refusal that decided the run, while its answer is shown.
    pub fn key_step(&self) -> Option<&Highlight> {
        let step = self.explanation.as_ref()?.key_step.as_ref()?;
        self.shows_answer().then_some(&step.highlight)
    }

    pub fn note_now(&self) -> Option<&Note> {
        self.notes().get(self.note?)
    }

    /// The index of the note that leads the scene which is playing.
    pub fn leading(&self) -> Option<usize> {
        self.approach?.leading
    }

    /// The index of the note in the band: the leading one, or else the latest.
    pub fn shown(&self) -> Option<usize> {
        self.leading().or(self.note)
    }

    pub(crate) fn shown_note(&self) -> Option<&Note> {
        self.notes().get(self.shown()?)
    }

    /// Whether the band has the note of an earlier scene. Where playback does not wait, a generated
    /// note is still being read.
    pub(crate) fn is_note_faded(&self) -> bool {
        let is_read = self.note_now().is_some_and(|note| note.by_author || self.waits_at_notes);
        is_read && self.approach.is_some() && self.leading().is_none()
    }

    /// Whether the present note is the one that says how the run ends.
    pub(crate) fn is_at_ending(&self) -> bool {
        self.has_ending_note && self.note.is_some_and(|note| note + 1 == self.notes().len())
    }

    /// Whether the answer is shown, or about to be, because a link or its reader has gone to it.
    pub(crate) fn is_at_answer(&self) -> bool {
        self.answer_stage != AnswerStage::Away
    }

    /// Whether the answer stands in the note's place.
    pub(crate) fn shows_answer(&self) -> bool {
        let is_due = match self.answer_stage {
            AnswerStage::Away => self.is_at_ending(),
            AnswerStage::Awaited(_) | AnswerStage::AwaitedAtMoment => false,
            AnswerStage::Shown(..) => true,
        };
        is_due && self.answer.is_some()
    }

    /// Whether playback stands at a violation, or at a step of its explanation.
    pub(crate) fn is_at_violation(&self) -> bool {
        matches!(self.violation, ViolationStage::Shown | ViolationStage::Explained(_))
    }

    /// The moment at which playback stops for the violation.
    pub(crate) fn violation_stop(&self) -> Option<Moment> {
        if self.hides_violation {
            return None;
        }
        if self.waits_at_notes {
            return violation_stop(&self.narration);
        }
        Some(self.narration.violation.as_ref()?.moment)
    }

    /// Whether playback stands at a violation that its story intends, and tells with a note.
    pub(crate) fn is_at_intended_violation(&self) -> bool {
        self.violation == ViolationStage::Shown
            && self.waits_at_notes
            && !self.is_found
            && note_on_violation(&self.narration).is_some()
    }

    /// Whether the band has a violation or a step of its explanation, and not a note.
    pub(crate) fn shows_violation_band(&self) -> bool {
        self.is_at_violation() && !self.is_at_intended_violation()
    }

    /// The prediction whose question is the note with this index.
    pub(crate) fn prediction_of(&self, note: usize) -> Option<&Asked> {
        self.predictions.iter().find(|asked| asked.note == note)
    }

    /// The question that the present note answers.
    pub(crate) fn question_before(&self) -> Option<&Note> {
        let question = self.notes().get(self.shown()?.checked_sub(1)?)?;
        let is_same_instant = question.moment.time == self.shown_note()?.moment.time;
        (is_same_instant && question.is_question()).then_some(question)
    }

    /// Whether what comes after the playhead is hidden. An explanation or an answer shows it.
    pub fn hides_future(&self) -> bool {
        let is_explained = matches!(self.violation, ViolationStage::Explained(_));
        self.waits_at_notes && !self.shows_future && !is_explained && !self.is_at_answer()
    }

    /// The last event of the instant that the question at the playhead asks about.
    pub(crate) fn asked_event(&self, playhead: Moment) -> Option<u32> {
        let question = self.note_now().filter(|note| self.waits_at_notes && note.is_question())?;
        let answer = self.notes().get(self.note? + 1)?.moment;
        let is_open = question.moment == playhead && answer > playhead;
        (is_open && answer.time == playhead.time).then(|| answer.applied - 1)
    }

    /// The most informative time for a still picture of the run that is told.
    pub(crate) fn telling_time(&self, player: &SharedPlayer, scenario: &Scenario) -> Option<Time> {
        splitbrain_narration::story::telling_time(
            &self.narration,
            &**player.borrow(),
            Some(scenario),
        )
    }

    /// Whether the run differs from the author's.
    pub fn is_changed(&self) -> bool {
        self.narration.difference.is_some()
    }

    /// The run's summary: the author's, or the tag if the run has changed and that summary may no
    /// longer be true.
    pub fn summary<'a>(&'a self, by_author: &'a LocalizedText) -> &'a LocalizedText {
        if self.is_changed() { &self.tag } else { by_author }
    }

    /// Whether the reader has asked for playback without skips and stops.
    pub(crate) fn is_in_plain_time(&self) -> bool {
        self.has_constant_speed && !self.waits_at_notes
    }

    /// The scale of a figure's scrubber. Only a story shortens its quiet stretches there.
    pub fn scale(&self) -> TimeScale {
        if self.waits_at_notes { self.schedule.scale.clone() } else { TimeScale::default() }
    }

    /// The index of the latest note at or before a moment. If a question and its answer share that
    /// moment, the current note stays; arriving exactly there from elsewhere gives the question.
    pub fn note_at(&self, at: Moment) -> Option<usize> {
        let notes = self.notes();
        let latest = match notes.iter().position(|note| note.moment == at) {
            Some(first) => Some(first),
            None => notes.iter().rposition(|note| note.moment <= at),
        };
        let stays = |now: &usize| {
            let moment = |index: usize| notes.get(index).map(|note| note.moment);
            moment(*now).is_some() && moment(*now) == latest.and_then(moment)
        };
        self.note.filter(stays).or(latest)
    }
}

/// Messages from the reader of a story.
#[derive(Clone, Debug, PartialEq)]
pub enum StoryMsg {
    /// Closes Write.
    RunShown,
    PacePicked {
        pace: PaceChoice,
    },
    FutureShown {
        shown: bool,
    },
    /// A word of the note that names something in the picture is pointed at.
    Pointed {
        at: Option<Named>,
    },
    /// Text was selected, or no longer is.
    TextSelected {
        selected: bool,
    },
    /// A node of the picture is pointed at, or has the focus.
    NodePointed {
        node: Option<NodeId>,
    },
    /// Leaves the present note and plays on, or else pauses.
    WentOn,
    /// Plays to the next note, and stops there.
    Continued,
    /// The same by a click at this real time.
    ContinueClicked {
        at_ms: f64,
    },
    /// Answers the offered prediction with the choice at this index.
    ChoicePicked {
        choice: usize,
    },
    /// Brings the tools, the timeline and all other signs that the story hides.
    AllShown,
    /// A link to a lesson was followed, which is to open at this place.
    LessonResumed {
        at: Bookmark,
    },
    /// Begins the course again, without progress and score.
    CourseRestarted,
    /// Brings back the progress and the score from before that.
    CourseRestored,
    StartedAgain,
    /// Opens or closes the fold of the answer's row with this index.
    FoldSwitched {
        row: usize,
    },
    /// Shows the answer's rows above the timeline, or gives that the whole pane.
    RowsShown {
        shown: bool,
    },
    /// Moves to the moment of one of the answer's rows.
    AnswerFollowed {
        moment: Moment,
    },
    PresentationSwitched,
    /// Shows a step of a violation's explanation or, with `None`, the violation itself.
    ReasonShown {
        step: Option<usize>,
    },
    NotePicked {
        index: usize,
    },
}

/// Messages from the writer of a story.
#[derive(Clone, Debug, PartialEq)]
pub enum WritingMsg {
    /// A note is to be written at the playhead.
    NoteBegun,
    NoteTyped {
        text: String,
    },
    /// The note was moved to the event at this time.
    NoteMoved {
        at: Time,
    },
    /// The form was closed, and its text is kept.
    NoteLeft,
    NoteDiscarded,
    NoteWritten,
    NoteRemoved {
        old: StoryNote,
    },
    /// The run's title, which a link shows as its question.
    QuestionTyped {
        text: String,
    },
    /// The run's summary, which a link shows as its author's answer.
    AnswerTyped {
        text: String,
    },
    /// The debounce timer of the keystroke with this number has fired.
    HeadingRested {
        keystrokes: u32,
    },
    /// One of those two fields was left.
    HeadingLeft,
}

/// The text of the note under the picture: the draft being written, a violation with its reason, or
/// the current note after the question that it answers.
pub(crate) fn text_in_band(story: &StoryState) -> LocalizedText {
    if let Some(draft) = &story.writing {
        return LocalizedText::same(&draft.text);
    }
    let texts = match (story.violation, &story.narration.violation) {
        (ViolationStage::Shown, Some(violation)) if story.shows_violation_band() => {
            [Some(&violation.reason), violation.steps.last().map(|step| &step.text)]
        }
        (ViolationStage::Explained(step), Some(violation)) => {
            [None, violation.steps.get(step).map(|step| &step.text)]
        }
        _ => [story.question_before(), story.shown_note()].map(|note| Some(&note?.text)),
    };
    texts.into_iter().flatten().fold(LocalizedText::default(), |before, text| {
        let [en, zh] = [Lang::En, Lang::Zh].map(|lang| text.get(lang));
        LocalizedText::new(before.en + " " + en, before.zh + " " + zh)
    })
}
