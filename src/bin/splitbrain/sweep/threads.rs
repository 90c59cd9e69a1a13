//! Runs the batches of an experiment on several threads.

use std::panic::{self, AssertUnwindSafe};
use std::sync::{Mutex, PoisonError, mpsc};
use std::thread;

use splitbrain::experiment::sweep::{self, Sweep};
use splitbrain::experiment::table::{Batch, Table};
use splitbrain::experiment::tuner::Tuner;
use splitbrain::experiment::valid::ValidExperiment;
use splitbrain::experiment_runs::measure_batch;
use splitbrain::presentation::measures::{Measure, Row};

use crate::error::{CliError, invalid};
use crate::progress::Progress;

/// As much as the main thread has, so that a script which runs there also runs here.
const STACK_BYTES: usize = 8 << 20;

/// Hands out batches and takes their rows. It is finished when it has no batch to give and none is
/// running.
pub trait Scheduler {
    fn next_batch(&mut self) -> Option<Batch>;
    fn accept(&mut self, batch: &Batch, rows: Vec<Row>);
    fn progress(&self) -> sweep::Progress;
}

impl Scheduler for Sweep {
    fn next_batch(&mut self) -> Option<Batch> {
        Sweep::next_batch(self)
    }

    fn accept(&mut self, batch: &Batch, rows: Vec<Row>) {
        Sweep::accept(self, batch, rows);
    }

    fn progress(&self) -> sweep::Progress {
        Sweep::progress(self)
    }
}

impl Scheduler for Tuner {
    fn next_batch(&mut self) -> Option<Batch> {
        Tuner::next_batch(self)
    }

    fn accept(&mut self, batch: &Batch, rows: Vec<Row>) {
        Tuner::accept(self, batch, rows);
    }

    fn progress(&self) -> sweep::Progress {
        Tuner::progress(self)
    }
}

/// An experiment, and the measures to take of each run.
pub type Work<'a> = (&'a ValidExperiment, &'a [Measure]);

pub fn all_cores() -> usize {
    thread::available_parallelism().map_or(1, usize::from)
}

/// Runs every setting with every seed.
pub fn table(work: Work, threads: usize, progress: &Progress) -> Result<Table, CliError> {
    let mut sweep = Sweep::new(work.0);
    finish(work, &mut sweep, threads, progress)?;
    Ok(sweep.into_table())
}

/// Runs batches until the scheduler has no more.
pub fn finish(
    (experiment, measures): Work,
    scheduler: &mut dyn Scheduler,
    threads: usize,
    progress: &Progress,
) -> Result<(), CliError> {
    let (to_run, batches) = mpsc::channel::<Batch>();
    let (finished, results) = mpsc::channel();
    let batches = Mutex::new(batches);
    let next = || batches.lock().unwrap_or_else(PoisonError::into_inner).recv();

    let work = || {
        while let Ok(batch) = next() {
            // A panic is passed on, or the main thread would wait for this batch forever.
            let rows = panic::catch_unwind(AssertUnwindSafe(|| {
                measure_batch(experiment, &batch, measures)
            }));
            let _ = finished.send((batch, rows));
        }
    };

    thread::scope(|scope| {
        // Dropping it ends the threads.
        let to_run = to_run;
        for _ in 0..threads {
            let spawned = thread::Builder::new().stack_size(STACK_BYTES).spawn_scoped(scope, work);
            spawned.map_err(|error| invalid(format!("cannot start {threads} threads: {error}")))?;
        }
        let mut running = 0;
        loop {
            // A second batch for each thread keeps it busy while its rows are collected.
            while running < 2 * threads
                && let Some(batch) = scheduler.next_batch()
            {
                running += usize::from(to_run.send(batch).is_ok());
            }
            if running == 0 {
                return Ok(());
            }
            let Ok((batch, rows)) = results.recv() else { return Ok(()) };
            running -= 1;
            let rows = rows.unwrap_or_else(|panic| panic::resume_unwind(panic));
            scheduler.accept(&batch, rows.map_err(invalid)?);
            progress.set(|| {
                let sweep::Progress { done, total } = scheduler.progress();
                format!("{done} of {total} runs")
            });
        }
    })
}
