//! The commands `sweep` and `merge`: run an experiment, whole or in shards, and report its results.

pub mod input;
mod json;
mod report;
pub mod roles;
mod text;
pub mod threads;

use std::io::Write;

use clap::Args;
use splitbrain::experiment::shard::{self, Shard, ShardFile};
use splitbrain::experiment::sweep::Sweep;
use splitbrain::experiment_runs::read_experiment;

pub use self::report::ReportArgs;
pub use self::text::replay;
use crate::constants::Constants;
use crate::error::{CliError, invalid};
use crate::output::json_line;
use crate::progress::Progress;
use crate::warnings;

const EXAMPLES: &str = "\
An experiment is a scenario's link with any of these keys:
  runs=1000                      the number of seeds for each setting
  vary=n-3-5.latency-1-10        one or two parameters, constants, latency or loss, with values
  measure=leader                 what to summarize
  load=50-30                     a request every 50 ms, 30% of them writes
  chaos=crash-2000-200           each server is up for 2000 ms and down for 200, on average
  f=2000cL.5000rT                crash the leader at 2000 ms, and restart it at 5000
  deadline=500                   the time in which a request counts for measure=available
  goal=least-p90-leader          find the best of the settings, and confirm it on fresh seeds

Examples:
  splitbrain sweep 'raft?f=2000cL&load=50-100&until=4000&runs=100&measure=failover'
  splitbrain sweep 'raft?n=5&q=none&runs=200&vary=spread-20-150&measure=leader'
  splitbrain sweep 'register?load=50-30&loss=50000&runs=100' --csv runs.csv
  splitbrain sweep 'lease.sb?runs=100&chaos=pause-500-100&measure=broken'
  splitbrain sweep 'raft?q=none&runs=400' --shard 1/2 > shard1.json";

/// Run a scenario with many seeds and settings, and summarize the results
///
/// The results are the same for any number of threads or shards, and the same as in the page.
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub struct SweepArgs {
    /// An experiment's link, or a script or scenario file followed by ?KEY=VALUE&…; - reads
    /// standard input
    #[arg(value_name = "LINK")]
    experiment: String,
    /// Run only the Ith of N parts of the seeds, and print its results for `merge`
    #[arg(long, value_name = "I/N")]
    shard: Option<Shard>,
    #[command(flatten)]
    constants: Constants,
    #[command(flatten)]
    report: ReportArgs,
}

pub fn sweep(args: &SweepArgs, out: &mut impl Write) -> Result<(), CliError> {
    let experiment = input::with_constants(input::read(&args.experiment, None)?, &args.constants)?;
    if args.shard.is_some() && args.report.prints_csv() {
        return Err(invalid("a shard's results go to standard output; give --csv a file name"));
    }
    args.report.check()?;
    warnings::print(&input::warnings_of(&args.experiment, &experiment, &args.constants));
    let seeds = args.shard.map_or(experiment.seeds(), |shard| shard.seeds(&experiment));
    let mut sweep = Sweep::of_seeds(&experiment, seeds);
    let work = (&experiment, experiment.measures());
    threads::finish(work, &mut sweep, args.report.threads(), &Progress::start("Running"))?;
    match args.shard {
        Some(shard) => {
            args.report.save_csv(&experiment, sweep.table())?;
            json_line(&ShardFile::new(&experiment, shard, sweep.table()), out)
        }
        None => args.report.print(&experiment, sweep.into_table(), out),
    }
}

/// `files` are the names and contents of the shards.
pub fn merge(
    files: Vec<(String, String)>,
    report: &ReportArgs,
    out: &mut impl Write,
) -> Result<(), CliError> {
    let shards = files.into_iter().map(|(name, text)| {
        let shard = serde_json::from_str(&text).map_err(|error| {
            invalid(format!("{name} is not the complete output of sweep --shard: {error}"))
        })?;
        Ok((name, shard))
    });
    let shards: Vec<(String, ShardFile)> = shards.collect::<Result<_, CliError>>()?;
    let Some((name, first)) = shards.first() else { return Ok(()) };
    let experiment = read_experiment(&first.link);
    let experiment = experiment.map_err(|error| invalid(format!("{name}: {error}")))?;
    let table = shard::merge(&experiment, shards).map_err(invalid)?;
    report.check()?;
    report.print(&experiment, table, out)
}
