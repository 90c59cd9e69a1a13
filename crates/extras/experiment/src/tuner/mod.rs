//! The tuner: finds the best setting for a goal by successive halving, then measures it again on
//! seeds that the search never saw. The search's own numbers are not reported, because the winner
//! of many noisy comparisons looks better than it is.
//!
//! Like a [`Sweep`](crate::sweep::Sweep), it only hands out batches and collects their rows.

mod ranking;
mod report;

use std::collections::VecDeque;
use std::ops::Range;

use splitbrain_presentation::measures::Row;

pub use report::{Confirmed, Disqualified, Report, Round, Winner};

use crate::goal::Goal;
use crate::limits::RUNS_MAX;
use crate::setting::Grid;
use crate::sweep::Progress;
use crate::table::{Batch, Table};

/// The seeds of the first round. Each further round has twice as many.
pub(crate) const FIRST_ROUND_RUNS: usize = 100;
/// The seeds on which the winner and the current setting are measured.
pub(crate) const FRESH_RUNS: usize = 1_000;
/// How far the fresh seeds are from the first seed: beyond those of every search and every plot.
const FRESH_OFFSET: u64 = 10 * RUNS_MAX as u64;
const BATCH_RUNS: u64 = 25;

#[derive(Clone, Debug)]
enum Stage {
    /// The candidates run the first `runs` seeds.
    Search {
        candidates: Vec<usize>,
        runs: usize,
    },
    /// The winner and the current setting run the fresh seeds.
    Confirm {
        winner: usize,
    },
    Done(Box<Report>),
}

/// The state of a search. Its result depends neither on the size of batches nor on their order.
#[derive(Clone, Debug)]
pub struct Tuner {
    goal: Goal,
    /// The runs of each setting in the experiment's plots.
    plotted_runs: usize,
    search: Table,
    fresh: Table,
    stage: Stage,
    waiting: VecDeque<Batch>,
    rounds: Vec<Round>,
    disqualified: Vec<Disqualified>,
    /// Whether the last round could not tell its best two candidates apart.
    is_tied: bool,
    runs_done: u64,
}

impl Tuner {
    /// Starts a search among all settings. `seeds` are those of the experiment. Rows must contain
    /// the measures of the goal, and `broken`.
    pub fn new(goal: Goal, grid: &Grid, seeds: Range<u64>) -> Tuner {
        Tuner::resume(goal, Table::new(grid.clone(), seeds.start), seeds)
    }

    /// Like [`Tuner::new`], but does not repeat the runs that a sweep of the same experiment has in
    /// its table. The result is the same.
    pub fn resume(goal: Goal, table: Table, seeds: Range<u64>) -> Tuner {
        let mut tuner = Tuner {
            goal,
            plotted_runs: (seeds.end - seeds.start) as usize,
            fresh: Table::new(table.grid().clone(), seeds.start + FRESH_OFFSET),
            search: table,
            stage: Stage::Search { candidates: Vec::new(), runs: 0 },
            waiting: VecDeque::new(),
            rounds: Vec::new(),
            disqualified: Vec::new(),
            is_tied: false,
            runs_done: 0,
        };
        tuner.advance();
        tuner
    }

    /// Returns the next batch to run. `None` means that the tuner is done, or that it needs the
    /// batches it has handed out before it can start the next round: ask again after
    /// [`Tuner::accept`].
    pub fn next_batch(&mut self) -> Option<Batch> {
        self.next_batch_of(BATCH_RUNS)
    }

    /// The same with at most `runs_max` runs.
    pub fn next_batch_of(&mut self, runs_max: u64) -> Option<Batch> {
        crate::sweep::take_batch(&mut self.waiting, runs_max)
    }

    /// Takes back a batch that will not be run, for instance because its worker failed.
    pub fn give_back(&mut self, batch: Batch) {
        self.waiting.push_front(batch);
    }

    pub fn accept(&mut self, batch: &Batch, rows: Vec<Row>) {
        self.runs_done += rows.len() as u64;
        match self.stage {
            Stage::Search { .. } => self.search.accept(batch, rows),
            Stage::Confirm { .. } => self.fresh.accept(batch, rows),
            Stage::Done(_) => return,
        }
        self.advance();
    }

    /// The total is a forecast: it changes when a candidate is disqualified.
    pub fn progress(&self) -> Progress {
        let mut to_come: usize =
            self.missing().map(|it| (it.seeds.end - it.seeds.start) as usize).sum();
        if let Stage::Search { candidates, runs } = &self.stage {
            let (mut left, mut runs) = (candidates.len().div_ceil(2), *runs);
            let known = candidates.iter().map(|it| self.search.rows(*it).len()).min().unwrap_or(0);
            while left > 1 {
                to_come += left * (2 * runs).saturating_sub(runs.max(known));
                (left, runs) = (left.div_ceil(2), 2 * runs);
            }
            to_come += self.plotted_runs.saturating_sub(runs.max(known)) + 2 * FRESH_RUNS;
        }
        Progress { done: self.runs_done, total: self.runs_done + to_come as u64 }
    }

    pub fn is_done(&self) -> bool {
        self.report().is_some()
    }

    /// The rounds that are complete.
    pub fn rounds(&self) -> &[Round] {
        &self.rounds
    }

    /// The result, once the tuner is done.
    pub fn report(&self) -> Option<&Report> {
        match &self.stage {
            Stage::Done(report) => Some(report),
            _ => None,
        }
    }

    /// The runs that the current stage still lacks.
    fn missing(&self) -> impl Iterator<Item = Batch> {
        let (table, settings, runs) = match &self.stage {
            Stage::Search { candidates, runs } => (&self.search, candidates.clone(), *runs),
            Stage::Confirm { winner } => {
                (&self.fresh, vec![*winner, self.fresh.grid().present()], FRESH_RUNS)
            }
            Stage::Done(_) => (&self.search, Vec::new(), 0),
        };
        let lacking = move |setting| Batch {
            setting,
            seeds: table.seed(table.rows(setting).len())..table.seed(runs),
        };
        settings.into_iter().map(lacking).filter(|batch| !batch.seeds.is_empty())
    }

    /// Moves on until a stage lacks runs.
    fn advance(&mut self) {
        while !self.is_done() && self.missing().next().is_none() {
            self.stage = match self.stage.clone() {
                Stage::Search { candidates, runs } => self.after_round(candidates, runs),
                Stage::Confirm { winner } => self.after_confirmation(winner),
                done @ Stage::Done(_) => done,
            };
            self.waiting = self.missing().collect();
        }
    }

    fn after_round(&mut self, mut candidates: Vec<usize>, runs: usize) -> Stage {
        let (entered, first_seed) = (candidates.len(), self.search.first_seed());
        let unsafe_run = |it: &usize| Disqualified::find(&self.goal, &self.search, *it, runs);
        self.disqualified.extend(candidates.iter().filter_map(unsafe_run));
        candidates.retain(|setting| !self.is_disqualified(*setting));
        if entered > 1 {
            let scores = ranking::rank(&self.goal, &self.search, &candidates, runs);
            self.is_tied = matches!(&scores[..], [first, second, ..] if first.0 == second.0);
            candidates = scores.iter().take(entered.div_ceil(2)).map(|(_, it)| *it).collect();
            let seeds = first_seed..first_seed + runs as u64;
            self.rounds.push(Round { candidates: entered, seeds, kept: candidates.len() });
        }
        match candidates[..] {
            [] => self.start_search(),
            // A setting must not win if the plots show a run in which it is unsafe.
            [_] if runs < self.plotted_runs => {
                Stage::Search { candidates, runs: self.plotted_runs }
            }
            [winner] => Stage::Confirm { winner },
            _ => Stage::Search { candidates, runs: 2 * runs },
        }
    }

    fn after_confirmation(&mut self, winner: usize) -> Stage {
        let Some(unsafe_run) = Disqualified::find(&self.goal, &self.fresh, winner, FRESH_RUNS)
        else {
            return self.finish(Some(Winner::new(&self.goal, &self.fresh, winner, self.is_tied)));
        };
        self.disqualified.push(unsafe_run);
        // These seeds have now influenced the choice, so the next winner gets new ones.
        self.fresh = Table::new(self.fresh.grid().clone(), self.fresh.seed(FRESH_RUNS));
        self.start_search()
    }

    /// Starts over with every setting that is not disqualified. Earlier runs are reused.
    fn start_search(&mut self) -> Stage {
        let all = 0..self.search.settings().len();
        let candidates: Vec<usize> = all.filter(|it| !self.is_disqualified(*it)).collect();
        self.is_tied = false;
        if candidates.is_empty() {
            return self.finish(None);
        }
        Stage::Search { candidates, runs: FIRST_ROUND_RUNS }
    }

    fn is_disqualified(&self, setting: usize) -> bool {
        self.disqualified.iter().any(|out| out.setting == setting)
    }

    fn finish(&self, winner: Option<Winner>) -> Stage {
        Stage::Done(Box::new(Report {
            goal: self.goal.clone(),
            candidates: self.search.settings().len(),
            rounds: self.rounds.clone(),
            disqualified: self.disqualified.clone(),
            winner,
        }))
    }
}
