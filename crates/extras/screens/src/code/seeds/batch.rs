//! A batch of seeds `1..=n` of one job, and their results so far.

use splitbrain_runner::worker::Job;
use splitbrain_runner::{Row, Status};

use crate::code::work::Failure;

#[derive(Clone, Debug, PartialEq)]
pub struct Batch {
    /// The job that all seeds share; see [`without_seed`].
    pub job: Job,
    /// The result of seed `i + 1` at index `i`; `None` until it finishes.
    results: Vec<Option<Result<Row, Failure>>>,
    pub is_running: bool,
    /// Why the remaining seeds can't run.
    pub failure: Option<Failure>,
    /// The tally of the previous build, for comparison.
    pub before: Option<Tally>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Tally {
    pub holds: usize,
    pub violated: usize,
    pub undecided: usize,
    /// All seeds, finished or not.
    pub total: usize,
}

impl Tally {
    pub fn finished(self) -> usize {
        self.holds + self.violated + self.undecided
    }
}

/// Returns the job with seed 0 and no plan, so that jobs that differ only in those compare equal.
pub fn without_seed(job: &Job) -> Job {
    Job { seed: 0, plan: None, ..job.clone() }
}

impl Batch {
    pub fn new(job: &Job, before: Option<Tally>) -> Batch {
        let job = without_seed(job);
        Batch { job, results: Vec::new(), is_running: false, failure: None, before }
    }

    /// Resizes the batch to `count` seeds, and returns those that have yet to run. A seed whose
    /// worker failed runs again, because that may not be the module's fault.
    pub fn start(&mut self, count: usize) -> Vec<u64> {
        self.results.resize(count, None);
        for slot in &mut self.results {
            slot.take_if(|result| result.is_err());
        }
        let missing: Vec<u64> = self.seeds().filter(|seed| self.result(*seed).is_none()).collect();
        self.is_running = !missing.is_empty();
        self.failure = None;
        missing
    }

    pub fn finish(&mut self, seed: u64, result: Result<Row, Failure>) {
        match result {
            Ok(_) | Err(Failure::Crashed(_) | Failure::Unresponsive) => {
                if let Some(slot) = index(seed).and_then(|index| self.results.get_mut(index)) {
                    *slot = Some(result);
                }
                self.is_running &= self.results.iter().any(Option::is_none);
            }
            Err(failure) => {
                self.is_running = false;
                self.failure = Some(failure);
            }
        }
    }

    pub fn last_seed(&self) -> u64 {
        self.results.len() as u64
    }

    pub fn seeds(&self) -> impl Iterator<Item = u64> + use<> {
        1..=self.last_seed()
    }

    pub fn result(&self, seed: u64) -> Option<&Result<Row, Failure>> {
        self.results.get(index(seed)?)?.as_ref()
    }

    pub fn status(&self, seed: u64) -> Option<Status> {
        Some(self.result(seed)?.as_ref().map_or(Status::Undecided, |row| row.verdict))
    }

    pub fn tally(&self) -> Tally {
        let count = |status| self.seeds().filter(|seed| self.status(*seed) == Some(status)).count();
        Tally {
            holds: count(Status::Holds),
            violated: count(Status::Violated),
            undecided: count(Status::Undecided),
            total: self.results.len(),
        }
    }

    /// The availability in hundredths of a percent and the messages per hundred operations, both
    /// rounded down as on the command line. `None` before the first operation.
    pub fn statistics(&self) -> Option<(u64, u64)> {
        let rows = || self.results.iter().flatten().flatten();
        let operations = rows().map(|row| u64::from(row.operations)).sum();
        let ok: u64 = rows().map(|row| u64::from(row.ok)).sum();
        let messages: u64 = rows().map(|row| row.server_messages).sum();
        (ok * 10_000).checked_div(operations).zip((messages * 100).checked_div(operations))
    }
}

fn index(seed: u64) -> Option<usize> {
    usize::try_from(seed.checked_sub(1)?).ok()
}
