//! Earlier versions of the scenario, and the messages that edit it.

use std::cell::OnceCell;
use std::rc::Rc;

use splitbrain_presentation::player::{FaultOutcome, Moment};
use splitbrain_presentation::refusal::RuleSwitch;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::fault::TimedFault;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::state::document::Document;
use crate::state::drafts::Item;
use crate::state::msg::Cmd;
use crate::state::playback::RunLength;
use crate::state::ring::Slider;

/// The most steps of Undo. The manual gives this number.
pub(crate) const UNDO_MAX: usize = 200;

/// What an edit has done: it has replaced the runs, and returns the commands that follow, or not.
pub type Edited = Result<Vec<Cmd>, NotApplied>;

/// Why the runs are as they were before an edit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NotApplied {
    /// The edit gives the scenario that is open, or no scenario is open.
    Unchanged,
    /// The edit is not possible, and the page says why.
    Refused,
}

/// The earlier versions of the scenario.
#[derive(Clone, Debug, Default)]
pub struct EditHistory {
    pub undo: Vec<Version>,
    pub redo: Vec<Version>,
    /// The drafts of the runs that the user has left during this visit, the latest first.
    pub earlier: Vec<Rc<Item>>,
    /// Whether the visit began with a draft, so that even its first version is the user's work.
    pub is_of_draft: bool,
    /// The kind of message that each fault was meant for. A fault names its message by number, so
    /// an edit at an earlier time can give it another one.
    pub aimed_at: Vec<(TimedFault, &'static str)>,
    /// The slider that has made the latest step of Undo, until it is released.
    pub slider: Option<Slider>,
}

impl EditHistory {
    /// The scenario to which Undo leads in the end.
    pub(crate) fn first_scenario(&self) -> Option<&Scenario> {
        self.undo.first()?.document.scenario.as_deref()
    }

    pub(crate) fn kind_aimed_at(&self, outcome: &FaultOutcome) -> Option<&'static str> {
        let is_same = |timed: &TimedFault| (timed.at, &timed.fault) == (outcome.at, &outcome.fault);
        self.aimed_at.iter().find(|(timed, _)| is_same(timed)).map(|(_, kind)| *kind)
    }
}

/// An earlier document, and where its run stood.
#[derive(Clone, Debug)]
pub struct Version {
    pub document: Document,
    pub playhead: Moment,
    pub length: RunLength,
    /// Its draft, if the user has made it.
    pub draft: Option<Rc<Item>>,
    /// Its line among a draft's steps, which is encoded only once.
    pub line: OnceCell<Rc<str>>,
}

/// Edits of rules and setup, and moves among the versions of the scenario.
#[derive(Clone, Debug, PartialEq)]
pub enum EditMsg {
    /// The scenario was replaced with a sandbox of its protocol, without requests, faults or story.
    StageEmptied,
    ParamChanged {
        key: &'static str,
        value: String,
    },
    /// The user asked to see the run without the rule that made a node refuse in this event.
    RuleTurnedOff {
        switch: RuleSwitch,
        event: u32,
    },
    /// The user gave a node a name, or with an empty one took its name away.
    NodeRenamed {
        node: NodeId,
        name: String,
    },
    /// The user asked for the next step of the lesson.
    StepTaken,
    /// The user asked to apply the change that the story proposes.
    ExperimentMade,
    /// The user asked to restore all rules to their defaults, from a violation's explanation.
    RulesFixed,
    /// The user asked to compare the run with one in which no rule is broken.
    RulesCompared,
    /// The user asked to revert all edits, so that the author's notes apply again.
    OriginalRestored,
    SeedChanged {
        seed: u64,
    },
    UntilChanged {
        until: Time,
    },
    /// The user asked to extend the run for as long as it plays.
    KeptRunning,
    /// The user asked to lengthen a run that is cut short, until it settles.
    RunContinued,
    LossChanged {
        ppm: u32,
    },
    /// Sets the latency range of all links that have none of their own.
    LatencyChanged {
        min: Time,
        max: Time,
    },
    TimersScaled {
        percent: u32,
    },
    Undone,
    Redone,
}
