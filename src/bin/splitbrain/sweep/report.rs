//! What `sweep` and `merge` do with a finished table: tune, summarize and save it.

use std::fs::File;
use std::io::Write;
use std::path::PathBuf;

use clap::{Args, value_parser};
use splitbrain::experiment::summary::Summary;
use splitbrain::experiment::table::Table;
use splitbrain::experiment::tuner::{Report, Tuner};
use splitbrain::experiment::valid::ValidExperiment;
use splitbrain::experiment::{csv, findings};

use super::{json, text, threads};
use crate::error::{CliError, file_error, invalid};
use crate::output::{is_stdout, json_report};
use crate::progress::Progress;
use crate::protected;

#[derive(Args)]
pub struct ReportArgs {
    /// Write one row for each run to this file; - prints them instead of the summary
    #[arg(long, value_name = "FILE")]
    pub csv: Option<PathBuf>,
    /// Print the summary as one JSON object
    #[arg(long)]
    pub json: bool,
    /// The number of threads; the result does not depend on it [default: all cores]
    #[arg(long, value_name = "N", value_parser = value_parser!(u32).range(1..=1_024))]
    threads: Option<u32>,
}

impl ReportArgs {
    pub fn threads(&self) -> usize {
        self.threads.map_or_else(threads::all_cores, |threads| threads as usize)
    }

    pub fn prints_csv(&self) -> bool {
        self.csv.as_deref().is_some_and(is_stdout)
    }

    /// Fails before a long sweep if its results could not be written. An existing file stays as it
    /// is for now.
    pub fn check(&self) -> Result<(), CliError> {
        match &self.csv {
            _ if self.prints_csv() && self.json => {
                Err(invalid("--json and --csv can't both use standard output; give --csv a file"))
            }
            // Closing a named pipe would end its reader.
            Some(path)
                if !self.prints_csv() && (path.is_dir() || path.is_file() || !path.exists()) =>
            {
                protected::check(path)?;
                File::options()
                    .append(true)
                    .create(true)
                    .open(path)
                    .map(drop)
                    .map_err(file_error(path))
            }
            _ => Ok(()),
        }
    }

    pub fn save_csv(&self, experiment: &ValidExperiment, table: &Table) -> Result<(), CliError> {
        let Some(path) = &self.csv else { return Ok(()) };
        File::create(path)
            .and_then(|file| csv::write_to(experiment, table, file))
            .map_err(file_error(path))
    }

    pub fn print(
        &self,
        experiment: &ValidExperiment,
        table: Table,
        out: &mut impl Write,
    ) -> Result<(), CliError> {
        let notes = findings::notes(experiment, &table);
        if self.prints_csv() {
            notes.iter().for_each(|note| crate::output::note(&note.en));
            return Ok(csv::write_to(experiment, &table, out)?);
        }
        self.save_csv(experiment, &table)?;
        let summary = match experiment.goal.as_ref().filter(|it| it.measure == experiment.measure) {
            Some(goal) => Summary::by(&table, goal.measure, goal.statistic),
            None => Summary::new(&table, experiment.measure),
        };
        let tuned = self.tune(experiment, table)?;
        match self.json {
            true => json_report(&json::results(experiment, &summary, &notes, tuned.as_ref()), out),
            false => text::print(experiment, &summary, &notes, tuned.as_ref(), out),
        }
    }

    fn tune(&self, experiment: &ValidExperiment, table: Table) -> Result<Option<Report>, CliError> {
        let Some(goal) = experiment.goal.clone() else { return Ok(None) };
        let mut tuner = Tuner::resume(goal, table, experiment.seeds());
        let work = (experiment, &experiment.needed_measures()[..]);
        threads::finish(work, &mut tuner, self.threads(), &Progress::start("Tuning"))?;
        Ok(tuner.report().cloned())
    }
}
