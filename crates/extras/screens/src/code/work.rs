//! The commands that a test sends to the browser and the events that it gets back: worker tasks,
//! remembered modules and the example's files. `browser/code/` carries out the commands.

use std::rc::Rc;

use splitbrain_maelstrom::Trace;
use splitbrain_page::shell::store::effect::{self, Effect};
use splitbrain_page::state::msg::Cmd;
use splitbrain_runner::Row;
use splitbrain_runner::worker::{Job, Progress};

/// How long a worker that runs a module may send nothing before it is terminated.
pub const SILENCE_MAX_MS: u32 = 30_000;

/// A module that a worker has accepted.
#[derive(Clone, Debug, PartialEq)]
pub struct Module {
    /// The name of its file.
    pub name: String,
    pub hash: String,
    pub bytes: Rc<[u8]>,
}

/// The purpose of a task. A channel holds one task at a time: a new task cancels the previous one,
/// which produces no more events.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Channel {
    /// The run to show, and the module or recording that leads to it.
    Main,
    /// A recording to save or share.
    Record,
    Shrink,
    /// One of many seeds. These wait for a free core.
    Seed(u64),
}

/// A unit of work for one worker, which first loads the task's module unless it already has it.
#[derive(Clone, Debug)]
pub enum Task {
    /// Validates and compiles a module, and remembers it: [`Outcome::Loaded`].
    Load { name: String, bytes: Rc<[u8]> },
    /// Runs a job and keeps its trace: [`Outcome::Ran`].
    Run(Module, Job),
    /// Runs one seed of a batch, for its verdict and counts: [`Outcome::Tried`].
    Try(Module, Job),
    /// Runs a job and records it: [`Outcome::Recorded`].
    Record(Module, Job),
    /// Searches for a smaller plan with the same violation: [`Outcome::Shrunk`].
    Shrink(Module, Job),
    /// Replays a recording, which needs no JSPI: [`Outcome::Ran`].
    Replay(Rc<[u8]>),
}

#[derive(Clone, Debug)]
pub enum Outcome {
    Loaded(Module),
    /// A finished run. Its job always includes the plan.
    Ran {
        job: Job,
        trace: Rc<Trace>,
    },
    Tried(Row),
    /// The contents of a `.sbrec` file.
    Recorded(Rc<[u8]>),
    /// `None` if no smaller plan fails in the same way.
    Shrunk(Option<Job>),
}

/// Why a task has no outcome. [`Failure::text`] says it in both languages.
#[derive(Clone, Debug, PartialEq)]
pub enum Failure {
    /// The browser can't run modules.
    NoJspi,
    /// The worker could not be downloaded or may not start. Trying again may help.
    NoWorker,
    /// The example could not be downloaded.
    NoDownload,
    /// `make serve` has not built the worker and the example yet.
    NotBuilt,
    /// The module, the job or the recording is invalid, for this reason in English.
    Refused(String),
    /// The worker ran out of memory or panicked. A run is undecided.
    Crashed(String),
    /// The worker was silent for too long, and was ended. A run is undecided.
    Unresponsive,
}

/// A module in the browser's storage.
#[derive(Clone, Debug, PartialEq)]
pub struct Remembered {
    pub name: String,
    pub hash: String,
    pub size: usize,
}

/// A build of the example node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Build {
    Buggy,
    Fixed,
}

#[derive(Clone, Debug)]
pub enum Command {
    /// Leads to any number of [`Event::Progressed`], and then to [`Event::Finished`].
    Start(Channel, Task),
    Cancel(Channel),
    /// Runs [`Task::Try`] on [`Channel::Seed`] for each seed, in place of all earlier seeds.
    TrySeeds {
        module: Module,
        job: Job,
        seeds: Vec<u64>,
    },
    CancelSeeds,
    /// Cancels every task.
    CancelAll,
    /// Leads to [`Event::Probed`] and [`Event::Listed`].
    Probe,
    /// Looks for a remembered module: [`Event::Recalled`].
    Recall {
        hash: String,
    },
    /// Removes all modules from storage: [`Event::Listed`].
    Forget,
    /// Saves a file as a download.
    Save {
        name: String,
        bytes: Rc<[u8]>,
    },
    /// Leads to [`Event::ExampleFetched`].
    FetchExample(Build),
}

/// The browser's reply to a [`Command`]. It always arrives asynchronously, as `CodeMsg::Work`.
#[derive(Clone, Debug)]
#[allow(clippy::large_enum_variant, reason = "only a few wait at a time")]
pub enum Event {
    Progressed(Channel, Progress),
    Finished(Channel, Result<Outcome, Failure>),
    Probed {
        has_jspi: bool,
    },
    /// The remembered modules, the latest first. It also follows each change to them.
    Listed(Vec<Remembered>),
    /// The name and the bytes for [`Task::Load`], or `None` if the module is not remembered.
    Recalled {
        hash: String,
        file: Option<(String, Rc<[u8]>)>,
    },
    ExampleFetched(Build, Result<Rc<[u8]>, Failure>),
}

impl Channel {
    pub fn is_seed(self) -> bool {
        matches!(self, Channel::Seed(_))
    }
}

impl Task {
    /// The module and job that the task runs; `None` for loading and replaying.
    pub fn job(&self) -> Option<(&Module, &Job)> {
        match self {
            Task::Run(module, job)
            | Task::Try(module, job)
            | Task::Record(module, job)
            | Task::Shrink(module, job) => Some((module, job)),
            Task::Load { .. } | Task::Replay(_) => None,
        }
    }
}

impl Event {
    pub fn channel(&self) -> Option<Channel> {
        match self {
            Event::Progressed(channel, _) | Event::Finished(channel, _) => Some(*channel),
            _ => None,
        }
    }
}

impl Effect for Command {
    #[cfg(all(browser, not(test)))]
    fn run(&self, store: &Rc<splitbrain_page::shell::store::Store>) {
        crate::code::browser::run(store, self);
    }
}

impl From<Command> for Cmd {
    fn from(command: Command) -> Cmd {
        effect::command(command)
    }
}
