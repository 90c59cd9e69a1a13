//! A scenario: all inputs of a run, and the narration shown with it. Only the scenario is edited,
//! shared as a link and saved; everything else is computed from it.

use splitbrain_base::lang::LocalizedText;
use splitbrain_sim::fault::TimedFault;
use splitbrain_sim::params::Params;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::time::Time;
use splitbrain_sim::world::network::{DiskConfig, Network};

use crate::comparison::Variant;
use crate::hidden::{Hidden, Sign};
use crate::prediction::Prediction;
use crate::set_phrases::{LOOP_BEGINS, says_here};
use crate::writer_names::WriterNames;

/// The version of the simulator's behaviour, which links and files record. It changes exactly when
/// some scenario would produce a different run.
pub const ENGINE_EPOCH: u32 = 10;

/// The complete input of a simulated run, and its narration. The same scenario always produces the
/// same run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scenario {
    /// The id of the protocol, such as `paxos`.
    pub protocol: &'static str,
    /// The id of the gallery entry that the scenario was derived from, such as `paxos.duel`. A link
    /// names that entry, and encodes only what differs from it.
    pub base: Option<&'static str>,
    /// The protocol's parameters, such as the number of nodes.
    pub params: Params,
    /// The seed of all random draws.
    pub seed: u64,
    /// The simulated time at which the run ends.
    pub until: Time,
    /// The latency, loss and duplication of the network's links.
    pub network: Network,
    /// The speed of the nodes' disks.
    pub disk: DiskConfig,
    /// The clients' requests, sorted by time.
    pub requests: Vec<TimedRequest>,
    /// The faults to inject, sorted by time. Faults at the same time happen in the order of the
    /// list.
    pub faults: Vec<TimedFault>,
    /// The narration shown with the run.
    pub story: Story,
    /// Other protocols or parameters to run side by side with this one, under the same requests and
    /// faults.
    pub compared_with: Vec<Variant>,
    /// The names that a writer has given to nodes and accounts. They don't change the run.
    pub names: WriterNames,
}

impl Scenario {
    /// Returns the scenario without a writer's names.
    pub fn unnamed(self) -> Scenario {
        Scenario { names: WriterNames::NONE, ..self }
    }

    /// Returns whether the two differ at most in a writer's names.
    pub fn eq_ignoring_names(&self, other: &Scenario) -> bool {
        self.clone().unnamed() == other.clone().unnamed()
    }
}

/// A client's request, which reaches `node` at the time `at`. The protocol defines what `word`
/// means; in Paxos it is the proposed value.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct TimedRequest {
    pub at: Time,
    pub node: NodeId,
    pub word: RequestText,
}

/// The narration shown with a run: its title, a summary and timed notes. All are plain text, never
/// HTML.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Story {
    pub title: LocalizedText,
    /// [`Story::set_summary`] sets it with its author.
    pub summary: LocalizedText,
    /// The default if there is no summary.
    pub summary_author: Author,
    /// A suggestion of something that the reader could change in the scenario.
    pub try_this: LocalizedText,
    /// The notes to show during playback, sorted by time.
    pub notes: Vec<StoryNote>,
    /// The signs that it leaves out of its drawings, in the order in which they are stored.
    pub hidden_signs: Vec<Sign>,
    pub origin: Origin,
}

/// Who has written a note or a summary. It is set where the text is made or decoded.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Author {
    /// The gallery or the model checker. The text calls nodes by their ids, and gets a writer's
    /// names when it is shown.
    #[default]
    BuiltIn,
    /// A user who comments on a run, in a scenario's text or in the page. The generated notes stay.
    Annotator,
    /// A user who adds or rewords a note in a fully written story, such as a lesson. The page shows
    /// only that story's notes and generates none. The text is kept in the user's language alone.
    Storyteller,
}

/// How a story has come about.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Origin {
    /// A person.
    #[default]
    Written,
    /// The model checker, for a run that reaches a state that a script asks for.
    Example,
    /// The model checker, for a run that violates the property with this English name.
    Counterexample { property: String },
}

impl Story {
    pub fn set_summary(&mut self, summary: LocalizedText, author: Author) {
        self.summary_author = if summary.is_empty() { Author::default() } else { author };
        self.summary = summary;
    }

    pub fn clear_summary(&mut self) {
        self.set_summary(LocalizedText::default(), Author::default());
    }

    /// Returns the summary if it is a user's own answer to the title's question.
    pub fn users_answer(&self) -> Option<&LocalizedText> {
        (self.summary_author == Author::Annotator).then_some(&self.summary)
    }

    /// Returns whether the story has a summary, or directs its run.
    pub fn tells(&self) -> bool {
        self.directs() || !self.summary.is_empty()
    }

    /// Returns whether the story changes how its run is shown: it has notes, or hides signs.
    pub fn directs(&self) -> bool {
        self.has_notes() || !self.hidden_signs.is_empty()
    }

    pub fn has_notes(&self) -> bool {
        !self.notes.is_empty()
    }

    pub fn has_predictions(&self) -> bool {
        self.predictions().next().is_some()
    }

    /// Returns the predictions, each with the index of its question among the notes.
    pub fn predictions(&self) -> impl Iterator<Item = (usize, &Prediction)> {
        let notes = self.notes.iter().enumerate();
        notes.filter_map(|(index, note)| Some((index, note.prediction.as_ref()?)))
    }

    pub fn hidden(&self) -> Hidden {
        Hidden::of(&self.hidden_signs)
    }

    /// Returns whether the model checker has written the story.
    pub fn is_found(&self) -> bool {
        self.origin != Origin::Written
    }
}

/// A piece of narration that is shown when playback reaches the time `at`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoryNote {
    pub at: Time,
    /// The step at that time which was written next. Without one, the note follows the whole
    /// instant.
    pub before: Option<NextStep>,
    pub text: LocalizedText,
    pub author: Author,
    /// The choices, if the note is a question that has some.
    pub prediction: Option<Prediction>,
    /// Whether its words tie it to the story's broken rule, so that it is true only with that.
    pub needs_broken_rule: bool,
    /// Whether the steps of a counterexample repeat forever from this note on.
    pub begins_loop: bool,
}

/// A fault or a request, by its index among those of its kind and its instant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NextStep {
    Fault(usize),
    Request(usize),
}

impl StoryNote {
    /// Makes a note without choices.
    pub fn new(at: Time, text: LocalizedText, author: Author) -> StoryNote {
        let (needs_broken_rule, begins_loop) = (says_here(&text), text.en == LOOP_BEGINS.en);
        StoryNote {
            at,
            before: None,
            text,
            author,
            prediction: None,
            needs_broken_rule,
            begins_loop,
        }
    }

    /// Returns the note as its writer lists it: by itself, then each choice as a note of its own.
    pub fn spelled_out(&self) -> impl Iterator<Item = StoryNote> {
        let choices = self.prediction.iter().flat_map(|prediction| &prediction.choices);
        let texts = [&self.text].into_iter().chain(choices.map(|choice| &choice.spelling));
        texts.map(|text| StoryNote::new(self.at, text.clone(), self.author))
    }
}
