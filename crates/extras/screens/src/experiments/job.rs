//! Schedules the runs of one experiment in stages: the sweep, the tuner, and full runs that replace
//! quick ones. Workers, or the page in time slices, take batches from it.

use std::cell::RefCell;
use std::rc::Rc;

use serde::{Deserialize, Serialize};
use splitbrain_base::lang::LocalizedText;
use splitbrain_experiment::experiment::Experiment;
use splitbrain_experiment::sweep::{Progress, Sweep};
use splitbrain_experiment::table::Batch;
use splitbrain_experiment::tuner::Tuner;
use splitbrain_experiment::valid::ValidExperiment;
use splitbrain_experiment_runs::run_measurement;
use splitbrain_page::features::notices::problems::sentence;
use splitbrain_page::state::script::Script;
use splitbrain_presentation::dyn_protocol::DynProtocol;
use splitbrain_presentation::measures::{Measure, Measurement, Row};

use crate::experiments::strings as words;

/// The target duration of a batch: long enough to amortise messaging, and short enough for a live
/// plot.
const BATCH_MS: f64 = 40.0;
const FIRST_BATCH_RUNS: u64 = 2;
const BATCH_RUNS_MAX: u64 = 200;
/// The number of events simulated between two checks of the time slice.
const EVENTS_AT_ONCE: u32 = 200;

pub type SharedJob = Rc<RefCell<Job>>;

/// A message from the page to a worker.
#[derive(Serialize, Deserialize)]
pub enum Request {
    Open { link: String },
    Run { batch: Batch, wanted: Vec<Measure> },
}

/// A message from a worker to the page.
#[derive(Serialize, Deserialize)]
pub enum Reply {
    /// The worker has started, or has opened an experiment.
    Idle,
    Rows(Vec<Row>),
    /// The worker cannot do the work. The page does it instead, and reports any error itself.
    Unable,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Status {
    Running,
    Canceled,
    Failed(LocalizedText),
    Done,
}

pub struct Job {
    pub experiment: ValidExperiment,
    pub link: Rc<str>,
    pub status: Status,
    /// The runs that are plotted.
    pub sweep: Sweep,
    /// Whether the sweep's runs stop at the first leader, and so lack the other measures and all
    /// verdicts.
    pub is_quick: bool,
    /// The tuner, which is created when the sweep is done if the experiment has a goal.
    pub tuner: Option<Tuner>,
    /// A sweep of the same runs to their end, if the user asked for it. It replaces the quick sweep
    /// when done.
    full: Option<Sweep>,
    batch_runs: u64,
}

/// What a job is doing. A stage begins when every batch of the one before has returned.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stage {
    Plotting,
    Tuning,
    Checking,
}

impl Job {
    /// Creates a job. If an `earlier` job simulated the same scenario and settings, its results are
    /// reused.
    pub fn new(experiment: ValidExperiment, earlier: &[SharedJob]) -> Job {
        // An election takes a small part of its run. A script runs to its end anyway.
        let may_be_quick =
            experiment.measure == Measure::Leader && Script::of(&experiment.scenario).is_none();
        let mut earlier = earlier.iter().rev().map(|job| job.borrow());
        let known =
            earlier.find(|job| job.has_runs_of(&experiment) && (may_be_quick || !job.is_quick));
        let (sweep, is_quick) = match known {
            Some(job) => (Sweep::resume(&experiment, job.sweep.table().clone()), job.is_quick),
            None => (Sweep::new(&experiment), may_be_quick),
        };
        let mut job = Job {
            link: experiment.link().into(),
            batch_runs: FIRST_BATCH_RUNS.min(experiment.batch_runs()),
            status: Status::Running,
            experiment,
            sweep,
            is_quick,
            tuner: None,
            full: None,
        };
        job.advance_stage();
        job
    }

    fn has_runs_of(&self, other: &ValidExperiment) -> bool {
        let Experiment { runs, measure, goal, .. } = other.to_experiment();
        let own = Experiment { runs, measure, goal, ..self.experiment.to_experiment() };
        own == **other && self.experiment.runs <= runs
    }

    pub fn script(&self) -> Option<Script<'_>> {
        Script::of(&self.experiment.scenario)
    }

    pub fn stage(&self) -> Stage {
        match (&self.tuner, &self.full) {
            _ if !self.sweep.is_done() => Stage::Plotting,
            (Some(tuner), _) if !tuner.is_done() => Stage::Tuning,
            (_, Some(_)) => Stage::Checking,
            _ => Stage::Plotting,
        }
    }

    /// The progress of the present stage.
    pub fn progress(&self) -> Progress {
        match (self.stage(), &self.tuner, &self.full) {
            (Stage::Tuning, Some(tuner), _) => tuner.progress(),
            (Stage::Checking, _, Some(full)) => full.progress(),
            _ => self.sweep.progress(),
        }
    }

    /// The measures that runs of the current stage must record.
    pub fn wanted(&self) -> Vec<Measure> {
        match self.stage() {
            Stage::Plotting if self.is_quick => vec![self.experiment.measure],
            Stage::Tuning => self.experiment.needed_measures(),
            Stage::Plotting | Stage::Checking => self.experiment.measures().to_vec(),
        }
    }

    /// Resumes the job, and has it continue until the table has every measure of every run.
    pub fn complete(&mut self) {
        if self.is_quick && self.full.is_none() {
            self.full = Some(Sweep::new(&self.experiment));
        }
        self.status = Status::Running;
        self.advance_stage();
    }

    pub fn will_be_complete(&self) -> bool {
        !self.is_quick || self.full.is_some()
    }

    /// Returns the next batch, sized by the speed of earlier runs to take about `BATCH_MS`.
    pub fn next_batch(&mut self) -> Option<Batch> {
        self.next_batch_of(self.batch_runs)
    }

    fn next_batch_of(&mut self, runs_max: u64) -> Option<Batch> {
        match (self.stage(), &mut self.tuner, &mut self.full) {
            _ if self.status != Status::Running => None,
            (Stage::Tuning, Some(tuner), _) => tuner.next_batch_of(runs_max),
            (Stage::Checking, _, Some(full)) => full.next_batch_of(runs_max),
            _ => self.sweep.next_batch_of(runs_max),
        }
    }

    pub fn give_back(&mut self, batch: Batch) {
        match (self.stage(), &mut self.tuner, &mut self.full) {
            (Stage::Tuning, Some(tuner), _) => tuner.give_back(batch),
            (Stage::Checking, _, Some(full)) => full.give_back(batch),
            _ => self.sweep.give_back(batch),
        }
    }

    /// Accepts the results of a batch that took `took_ms`, and adapts the size of the next batches.
    pub fn accept_timed(&mut self, batch: Batch, rows: Vec<Row>, took_ms: f64) {
        let fitting = (rows.len() as f64 * BATCH_MS / took_ms.max(1.0)) as u64;
        // Other settings may be slower, so the size at most doubles each time.
        self.batch_runs = fitting.clamp(1, BATCH_RUNS_MAX.min(self.batch_runs * 2));
        self.accept(batch, rows);
    }

    fn accept(&mut self, batch: Batch, rows: Vec<Row>) {
        // Nothing changes on the screen after Cancel.
        if self.status != Status::Running {
            return self.give_back(batch);
        }
        let stage = self.stage();
        match (stage, &mut self.tuner, &mut self.full) {
            (Stage::Tuning, Some(tuner), _) => tuner.accept(&batch, rows),
            (Stage::Checking, _, Some(full)) => full.accept(&batch, rows),
            _ => self.sweep.accept(&batch, rows),
        }
        self.advance_stage();
        if self.stage() != stage {
            self.batch_runs = 1;
        }
    }

    /// Enters the next stage once the sweep is done: starts the tuner, swaps in a finished full
    /// sweep, or marks the job done.
    fn advance_stage(&mut self) {
        if !self.sweep.is_done() {
            return;
        }
        if let Some(goal) = self.experiment.goal.clone()
            && self.tuner.is_none()
        {
            let seeds = self.experiment.seeds();
            self.tuner = Some(if self.is_quick {
                Tuner::new(goal, self.experiment.grid(), seeds)
            } else {
                Tuner::resume(goal, self.sweep.table().clone(), seeds)
            });
        }
        if let Some(full) = self.full.take_if(|full| full.is_done()) {
            self.sweep = full;
            self.is_quick = false;
        }
        if self.stage() == Stage::Plotting {
            self.status = Status::Done;
        }
    }

    /// Fails the job because `batch` crashed its worker. The batch is requeued.
    pub fn crash(&mut self, batch: Batch) {
        self.fail(batch, LocalizedText::new(words::CRASHED.en, words::CRASHED.zh));
    }

    fn fail(&mut self, batch: Batch, why: LocalizedText) {
        self.give_back(batch);
        self.status = Status::Failed(why);
    }
}

/// One run that the page simulates on the main thread, in time slices. Dropping it before its end
/// returns its batch to the job.
pub struct SlicedRun {
    pub job: SharedJob,
    work: Option<(Batch, Measurement<DynProtocol>)>,
}

impl SlicedRun {
    pub fn next(shared: &SharedJob) -> Option<SlicedRun> {
        let mut job = shared.borrow_mut();
        let batch = job.next_batch_of(1)?;
        let setting = batch.setting;
        let seed = batch.seeds.start;
        match run_measurement(&job.experiment, setting, seed, &job.wanted()) {
            Ok(run) => Some(SlicedRun { job: shared.clone(), work: Some((batch, run)) }),
            Err(error) => {
                job.fail(batch, sentence(&error.message()));
                None
            }
        }
    }

    /// Simulates one slice. Returns the run if it continues; otherwise hands its result to the job.
    pub fn advance(mut self) -> Option<SlicedRun> {
        if self.work.as_mut()?.1.advance(EVENTS_AT_ONCE) {
            return Some(self);
        }
        let (batch, run) = self.work.take()?;
        self.job.borrow_mut().accept(batch, vec![run.finish()]);
        None
    }
}

impl Drop for SlicedRun {
    fn drop(&mut self) {
        if let Some((batch, _)) = self.work.take() {
            self.job.borrow_mut().give_back(batch);
        }
    }
}
