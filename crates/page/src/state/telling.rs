//! What is computed from the open runs to tell them. It is dropped when they are replaced, so the
//! page can't show a note, a node or an event of another run.

use std::rc::Rc;

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_narration::answer::Answer;
use splitbrain_narration::story::consequence::Rerun;
use splitbrain_narration::story::cues::Asked;
use splitbrain_narration::story::subject::SharedPlayer;
use splitbrain_narration::story::telling::Told;
use splitbrain_presentation::notes::Note;
use splitbrain_presentation::notes::reading::Named;
use splitbrain_presentation::notes::scene::Scene;
use splitbrain_presentation::player::{MessageView, Moment, Picture};
use splitbrain_scenario::gallery::{ExperimentStory, Lesson, Source};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::state::story::ViolationStage;

#[derive(Default)]
pub struct Telling {
    stage: Stage,
    /// What the narrator has returned; empty until then.
    pub told: Rc<Told>,
    pub cues: Cues,
    /// `None` until the narrator has seen the runs.
    pub(crate) facts: Option<Facts>,
    /// `Some` from an edit until its runs are narrated.
    interim: Option<Interim>,
    /// The note on the reader's edit, until the runs are narrated.
    pub edit_note: Option<LocalizedText>,
    /// Whether the narration began before the code for reruns had loaded.
    pub is_unexplained: bool,
    pub lit: Lit,
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
enum Stage {
    /// The narration is to start from nothing.
    #[default]
    Untold,
    /// It is to go on from what is told, because the run has grown or can be explained now.
    Outdated,
    Told,
}

/// What the page derives from a narration.
#[derive(Default)]
pub struct Cues {
    /// The tag beside the title of a run that differs from the author's.
    pub(crate) tag: Option<LocalizedText>,
    /// The times at which a figure waits for its reader, in order.
    pub figure_stops: Rc<Vec<Time>>,
    /// The scenes of the written notes, for each side.
    pub scenes: Vec<Vec<Scene>>,
    pub predictions: Vec<Asked>,
    /// The first event that may give the answer of a lesson's question away.
    pub giveaway: Option<u32>,
}

/// What the scenario and the gallery say of a story, without its run.
#[derive(Clone, Copy)]
pub struct Facts {
    pub lesson: Lesson,
    pub source: Option<&'static Source>,
    pub experiment: Option<&'static ExperimentStory>,
    pub is_exercise: bool,
    /// Whether the story proposes a change that the reader has not made yet.
    pub is_experiment_open: bool,
    /// Whether the story says that its figure is the timeline.
    pub is_told_by_timeline: bool,
    /// Whether the model checker has found the run.
    pub is_found: bool,
}

impl Facts {
    const NONE: Facts = Facts {
        lesson: Lesson::NONE,
        source: None,
        experiment: None,
        is_exercise: false,
        is_experiment_open: false,
        is_told_by_timeline: false,
        is_found: false,
    };
}

/// All that outlives the runs before an edit, so that it doesn't flicker while the new ones are
/// narrated.
pub(crate) struct Interim {
    tag: Option<LocalizedText>,
    switched: Vec<&'static str>,
    /// These are not shown. They tell whether the reader's pick still has its question.
    predictions: Vec<Asked>,
    /// It names events, so it may stay only if the edit has left the run as it was.
    pub answer: Option<Rc<Answer>>,
}

/// What the note in the band highlights.
#[derive(Default)]
pub struct Lit {
    /// The cache key of `nodes` and `messages`.
    pub key: Option<LitKey>,
    pub nodes: Rc<Vec<NodeId>>,
    pub messages: Rc<Vec<MessageView>>,
    /// The picture of each side at the note, with those messages.
    pub pictures: Option<(Moment, Vec<Rc<Picture>>)>,
}

/// The cache key for which nodes and messages are highlighted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LitKey {
    pub waits_at_notes: bool,
    pub is_told: bool,
    pub note: Option<usize>,
    /// Whether the playhead is on its way, and the note in the band.
    pub is_on_way: bool,
    pub is_at_answer: bool,
    pub shown: Option<usize>,
    pub violation: ViolationStage,
    pub pointed: Option<Named>,
    pub lang: Lang,
}

impl Telling {
    /// The telling of the runs that an edit has started.
    pub(crate) fn after_edit(interim: Interim) -> Telling {
        Telling { interim: Some(interim), ..Telling::default() }
    }

    /// What is to outlive these runs if they are edited now.
    pub(crate) fn interim(&self) -> Interim {
        Interim {
            tag: self.tag().cloned(),
            switched: self.switched().to_vec(),
            predictions: self.last_predictions().to_vec(),
            answer: self.answer().cloned(),
        }
    }

    /// Whether the runs are narrated up to their present end.
    pub fn is_told(&self) -> bool {
        self.stage == Stage::Told
    }

    /// Whether they are narrated at least as far as they went before they grew.
    pub fn was_told(&self) -> bool {
        self.stage != Stage::Untold
    }

    /// Has the narrator go on from what is told.
    pub(crate) fn outdate(&mut self) {
        if self.is_told() {
            self.stage = Stage::Outdated;
        }
    }

    /// Has the narrator start again. What is told stays in view, because the runs are the same.
    pub(crate) fn start_over(&mut self) {
        self.stage = Stage::Untold;
    }

    pub(crate) fn finish(&mut self, told: Told, cues: Cues) {
        (self.stage, self.told, self.cues) = (Stage::Told, Rc::new(told), cues);
        (self.interim, self.edit_note) = (None, None);
    }

    pub fn facts(&self) -> Facts {
        self.facts.unwrap_or(Facts::NONE)
    }

    pub fn answer(&self) -> Option<&Rc<Answer>> {
        self.interim.as_ref().map_or(&self.told.answer, |it| &it.answer).as_ref()
    }

    /// The tag beside the title of a run that differs from the author's.
    pub fn tag(&self) -> Option<&LocalizedText> {
        self.interim.as_ref().map_or(&self.cues.tag, |it| &it.tag).as_ref()
    }

    /// The keys of the rules that the reader has switched.
    pub fn switched(&self) -> &[&'static str] {
        self.interim.as_ref().map_or(&self.told.switched, |it| &it.switched)
    }

    /// The predictions of the latest narration, even if that was before an edit.
    pub(crate) fn last_predictions(&self) -> &[Asked] {
        self.interim.as_ref().map_or(&self.cues.predictions, |it| &it.predictions)
    }

    /// Whether the run differs from the author's.
    pub fn is_changed(&self) -> bool {
        self.tag().is_some()
    }

    /// The notes of the run; empty until it is narrated.
    pub fn notes(&self) -> &[Note] {
        &self.told.narration.notes
    }

    /// The comparison with the run that lacks the reader's faults.
    pub fn rerun(&self) -> Option<&Rerun> {
        self.told.explanation.as_ref()?.rerun.as_ref()
    }

    /// The prediction whose question is the note with this index.
    pub(crate) fn prediction_of(&self, note: usize) -> Option<&Asked> {
        self.cues.predictions.iter().find(|asked| asked.note == note)
    }

    /// The most informative time for a still picture of the run that is told.
    pub(crate) fn telling_time(&self, player: &SharedPlayer, scenario: &Scenario) -> Option<Time> {
        splitbrain_narration::story::telling_time(
            &self.told.narration,
            &**player.borrow(),
            Some(scenario),
        )
    }
}
