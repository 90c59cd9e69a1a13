//! Trying many seeds of the shown test, and shrinking its violation.

mod batch;
mod grid;
mod panel;
pub(crate) mod route;
mod strings;
#[cfg(test)]
mod tests;
mod update;

use std::rc::Rc;

use splitbrain_maelstrom::Plan;
use splitbrain_runner::worker::{Job, Progress};

use crate::code::seeds::batch::Batch;
use crate::code::work::Failure;

/// The most seeds in a batch. The command line has no limit.
const SEEDS_MAX: usize = 1_000;

pub struct Seeds {
    /// The number of seeds entered in the form.
    count: usize,
    batch: Option<Rc<Batch>>,
    /// The seed at which the Tab key enters the grid.
    focused: u64,
    shrinking: Option<Shrinking>,
}

impl Default for Seeds {
    fn default() -> Seeds {
        Seeds { count: 20, batch: None, focused: 1, shrinking: None }
    }
}

/// An attempt to shrink one job. It is dropped when the page shows a job other than this one or its
/// shrunk result.
struct Shrinking {
    job: Job,
    stage: ShrinkStage,
}

enum ShrinkStage {
    Running(Progress),
    /// Shrinking succeeded. Holds the original plan; [`Shrinking::job`] is now the shrunk job.
    Shrunk(Box<Plan>),
    NoSmallerPlan,
    Failed(Failure),
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum SeedsMsg {
    CountChanged(usize),
    Started,
    Canceled,
    Focused(u64),
    Opened(u64),
    ShrinkAsked,
    ShrinkCanceled,
}
