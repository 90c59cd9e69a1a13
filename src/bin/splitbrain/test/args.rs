//! The arguments of `test`.

use std::ops::Range;
use std::path::PathBuf;

use clap::builder::{PathBufValueParser, TypedValueParser};
use clap::{Args, value_parser};
use splitbrain::experiment::shard::Shard;
use splitbrain_maelstrom::Epoch;
use splitbrain_runner::intended_option;

use super::options::WorkloadArgs;
use super::output::OutputArgs;
use crate::error::{CliError, invalid};
use crate::output::is_stdout;

const EXAMPLES: &str = "\
Build a WASI module:
  GOOS=wasip1 GOARCH=wasm go build -o node.wasm
  cargo build --release --target wasm32-wasip1-threads

Exit status: 0 if every seed holds, 1 for a violation, 2 for bad input, 3 if undecided.

Examples:
  splitbrain test -w broadcast --bin node.wasm --time-limit 20 --rate 10 --nemesis partition
  splitbrain test -w lin-kv --bin node.wasm --nemesis partition,kill --seeds 100
  splitbrain test -w echo --bin python3 echo.py --node-count 1 --time-limit 10
  splitbrain test --replay failure.sbrec --log";

/// Test your own program with one of Maelstrom's workloads
///
/// A WASI module runs deterministically in simulated time, and a failure is shrunk. Any other
/// executable runs as ordinary processes in real time.
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub struct TestArgs {
    /// The node: a WASI module or an executable that speaks Maelstrom's protocol
    #[arg(long, value_name = "FILE", required_unless_present = "replay")]
    pub bin: Option<String>,
    /// Arguments for the node; write -- before any that starts with a hyphen
    #[arg(value_name = "ARGS")]
    pub args: Vec<String>,
    /// Set an environment variable of the node; a module sees no others
    #[arg(long, value_name = "NAME=VALUE", value_parser = variable)]
    pub env: Vec<(String, String)>,
    /// The first seed
    #[arg(long, value_name = "SEED", default_value_t = 1)]
    pub seed: u64,
    /// The number of seeds to run
    #[arg(long, visible_alias = "test-count", value_name = "N", default_value_t = 1)]
    #[arg(value_parser = value_parser!(u32).range(1..=1_000_000))]
    pub seeds: u32,
    /// Run only the Ith of N parts of the seeds, and print its results for `merge`
    #[arg(long, value_name = "I/N", conflicts_with_all = ["log", "log_stderr", "log_net_send"])]
    pub shard: Option<Shard>,
    /// The number of seeds to run at a time [default: all cores for a module, otherwise 1]
    #[arg(long, value_name = "N", value_parser = value_parser!(u32).range(1..=1_024))]
    pub threads: Option<u32>,
    /// Run only these requests and faults, as printed for a shrunk failure
    #[arg(long, value_name = "PLAN")]
    pub plan: Option<String>,
    /// Report a failure as it was found
    #[arg(long)]
    pub no_shrink: bool,
    /// End a run as undecided after this many events [default: grows with the test]
    #[arg(long, value_name = "N")]
    pub max_events: Option<u64>,
    /// The rules by which a seed becomes a run; 1 repeats the runs of Splitbrain 0.1
    #[arg(long, value_name = "N", default_value_t = Epoch::LATEST)]
    pub epoch: Epoch,
    /// Save the reported run, so that --replay can show it without the program
    #[arg(long, value_name = "FILE", value_parser = PathBufValueParser::new().try_map(not_stdout))]
    pub record: Option<PathBuf>,
    /// Replay a recording, and check it again
    #[arg(long, value_name = "FILE", conflicts_with_all = [
        "bin", "args", "env", "seed", "seeds", "shard", "plan", "max_events", "record",
        "epoch", "WorkloadArgs",
    ])]
    pub replay: Option<String>,
    #[command(flatten)]
    pub workload: WorkloadArgs,
    #[command(flatten)]
    pub output: OutputArgs,
}

impl TestArgs {
    /// Refuses an option with a typographic dash, unless it follows `--`.
    pub fn check_dashes(&self) -> Result<(), CliError> {
        // clap does not tell which arguments those are.
        let escaped = std::env::args_os().skip_while(|word| word != "--").skip(1).count();
        for word in &self.args[..self.args.len().saturating_sub(escaped)] {
            if let Some(option) = intended_option(word) {
                return Err(invalid(format!(
                    "{word:?} does not start with a plain hyphen. Write {option}, or put it after -- to pass it to the node"
                )));
            }
        }
        Ok(())
    }

    /// The seeds of all shards together.
    pub fn all_seeds(&self) -> Result<Range<u64>, CliError> {
        let end = self.seed.checked_add(self.seeds.into());
        Ok(self.seed..end.ok_or_else(|| invalid("--seed is too large"))?)
    }
}

fn variable(text: &str) -> Result<(String, String), &'static str> {
    let pair = text.split_once('=').filter(|(name, _)| !name.is_empty());
    pair.map(|(name, value)| (name.into(), value.into())).ok_or("expected NAME=VALUE")
}

fn not_stdout(path: PathBuf) -> Result<PathBuf, &'static str> {
    if is_stdout(&path) {
        return Err("a recording is binary and can't share standard output; name a file");
    }
    Ok(path)
}
