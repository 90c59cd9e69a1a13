//! The state of a test: the run that is shown, its earlier versions, and the work in progress.

use std::rc::Rc;

use splitbrain_base::lang::LocalizedText;
use splitbrain_code::link::TestLink;
use splitbrain_maelstrom::{Plan, Trace, Verdict};
use splitbrain_page::state::model::Model;
use splitbrain_runner::Invocation;
use splitbrain_runner::worker::{Job, Progress};

use crate::code::fault_draft::FaultDraft;
use crate::code::form::Form;
use crate::code::seeds::Seeds;
use crate::code::work::{Build, Module, Remembered};

#[derive(Default)]
pub struct State {
    /// The module of the shown run or, before the first run, the one that was opened. A recording
    /// has none until its module is opened.
    pub module: Option<Module>,
    pub shown: Option<Rc<TestRun>>,
    /// A link that waits for its module.
    pub awaited: Option<TestLink>,
    pub work: Option<Work>,
    pub history: History,
    pub form: Rc<Form>,
    pub fault_draft: Option<FaultDraft>,
    pub stderr_node: Option<u16>,
    pub sharing: Sharing,
    pub seeds: Seeds,
    pub remembered: Vec<Remembered>,
    /// Whether the browser is known to lack JavaScript Promise Integration, which modules need.
    pub lacks_jspi: bool,
}

/// The finished run of a real program's test, as the page shows it. Equality is by identity, so
/// that views need not compare traces.
pub struct TestRun {
    pub job: Job,
    /// The job's plan, with each aimed fault resolved to the concrete fault of this run, so that it
    /// can be edited.
    pub plan: Plan,
    /// Whether the plan differs from the one that its seed generates.
    pub is_edited: bool,
    pub trace: Rc<Trace>,
    /// The `(event, node)` of each event that wrote to standard error, in event order.
    pub stderr_events: Vec<(u32, u16)>,
    pub note: Option<Note>,
}

impl PartialEq for TestRun {
    fn eq(&self, other: &TestRun) -> bool {
        std::ptr::eq(self, other)
    }
}

/// How a run relates to the one that the user has seen or was sent.
#[derive(Clone, Debug, PartialEq)]
pub enum Note {
    /// Another module ran the same scenario. A link does not give the earlier verdict.
    OtherBuild { before: Invocation, verdict: Option<Verdict> },
    /// The module that was opened is the one that ran before.
    SameBuild,
    /// The module matches the link's, but the trace hash does not.
    OtherRun,
}

/// The undo and redo stacks of jobs. A restored job runs on whichever module is open.
#[derive(Clone, Default)]
pub struct History {
    pub undo: Vec<Job>,
    pub redo: Vec<Job>,
}

/// The task in progress that the page is waiting for.
pub struct Work {
    pub stage: Stage,
    pub progress: Progress,
}

pub enum Stage {
    /// The browser's storage is searched for the module with this hash.
    Recalling {
        hash: String,
    },
    /// A build of the example is fetched. It then runs `job`.
    Downloading {
        build: Build,
        job: Box<Job>,
    },
    /// A module is compiled. It then runs `job`, if there is one.
    Loading {
        name: String,
        job: Option<Box<Job>>,
        is_recalled: bool,
    },
    Running(Box<Pending>),
    Replaying {
        recording: Rc<[u8]>,
    },
}

/// A run in progress. These fields replace the current ones only if it finishes.
pub struct Pending {
    pub module: Module,
    pub job: Job,
    pub history: History,
    pub playhead: Playhead,
}

/// Where the playhead goes when a run arrives.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Playhead {
    Stays,
    /// To this millisecond of the plan, at which a fault was injected.
    ToFault(u64),
    /// To the run's opening moment: its violation, if it has one.
    ToOpening,
}

/// The link and the recording of the shown run.
pub struct Sharing {
    pub link: Result<String, LocalizedText>,
    pub recording: Option<Rc<[u8]>>,
    pub is_recording: bool,
    /// Whether to save the recording as soon as it is made.
    pub saves: bool,
    /// Whether the link is to include the recording.
    pub links_recording: bool,
    /// Set if the link lacks the recording because it would be too long.
    pub is_too_long: bool,
}

impl Default for Sharing {
    fn default() -> Sharing {
        Sharing {
            link: Ok(String::new()),
            recording: None,
            is_recording: false,
            saves: false,
            links_recording: false,
            is_too_long: false,
        }
    }
}

impl State {
    pub fn of(model: &Model) -> Option<&State> {
        model.tool_states.get()
    }

    pub fn of_mut(model: &mut Model) -> Option<&mut State> {
        model.tool_states.get_mut()
    }

    pub fn pending(&self) -> Option<&Pending> {
        match &self.work.as_ref()?.stage {
            Stage::Running(pending) => Some(pending),
            _ => None,
        }
    }

    /// The latest job: the one in progress, or else that of the shown run. Edits build on it.
    pub fn job(&self) -> Option<&Job> {
        self.pending().map(|pending| &pending.job).or(self.shown.as_ref().map(|shown| &shown.job))
    }

    /// The module that runs [`State::job`].
    pub fn latest_module(&self) -> Option<&Module> {
        self.pending().map(|pending| &pending.module).or(self.module.as_ref())
    }

    /// The undo history that goes with [`State::job`].
    pub fn latest_history(&self) -> &History {
        self.pending().map_or(&self.history, |pending| &pending.history)
    }

    pub fn begin(&mut self, stage: Stage) {
        self.work = Some(Work { stage, progress: Progress::default() });
    }
}

/// Whether the test can be changed and run again.
pub fn is_editable(model: &Model) -> bool {
    !model.options.readonly && State::of(model).is_some_and(|state| state.module.is_some())
}

pub fn is_opening(model: &Model) -> bool {
    State::of(model).is_some_and(|state| state.shown.is_none() && state.work.is_some())
}
