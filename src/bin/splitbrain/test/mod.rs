//! The command `test`: runs a real program under one of Maelstrom's workloads.

mod args;
pub mod links;
mod options;
mod output;
mod recordings;

use std::io::{self, Write};
use std::ops::Range;

use splitbrain_maelstrom::{Epoch, Options, Plan, Verdict};
use splitbrain_runner::{
    Example, Invocation, Log, Program, Results, Row, Run, ShardFile, command_line, run_seeds,
    shrink,
};

pub use self::args::TestArgs;
use crate::error::{CliError, Outcome, invalid};
use crate::output::json_line;
use crate::progress::Progress;
use crate::protected;
use crate::sweep::threads::all_cores;

const INTERPRETED: &str = "\
note: this build is interpreting the module. Wasmtime gives the same runs several times as fast:
      use a release binary or `make install`, or add `--features wasmtime` to your Cargo command";

const REUSED: &str = "\
existed before the test and changed during it. If it has a node's data from an
      earlier run, that can cause a false alarm: delete it, or keep such files in $TMPDIR";

pub fn test(args: &TestArgs, out: &mut impl Write) -> Result<Outcome, CliError> {
    if let Some(path) = &args.replay {
        return args.output.print(&with_log(args, |log| recordings::replay(path, log))?, out);
    }
    let all_seeds = args.all_seeds()?;
    let seeds = args.shard.map_or(all_seeds.clone(), |shard| shard.part(args.seed, args.seeds));
    let test = Test::new(args)?;
    let results = test.results(seeds)?;
    let outcome = output::outcome(&results);
    if args.shard.is_some() {
        json_line(&ShardFile::new(all_seeds, results), out)?;
    } else {
        args.output.print(&results, out)?;
    }
    if test.is_repeatable() && !cfg!(feature = "wasmtime") {
        out.flush()?;
        // Standard output is the same on every engine, and after a merge or a replay.
        let _ = writeln!(io::stderr(), "{INTERPRETED}");
    }
    Ok(outcome)
}

/// Prints what `test` would have printed without `--shard`. `files` are names and contents.
pub fn merge(
    files: Vec<(String, String)>,
    json: bool,
    out: &mut impl Write,
) -> Result<Outcome, CliError> {
    let shards = files.into_iter().map(|(name, text)| match serde_json::from_str(&text) {
        Ok(shard) => Ok((name, shard)),
        Err(error) => Err(format!("{name} is not the complete output of test --shard: {error}")),
    });
    let shards: Vec<_> = shards.collect::<Result<_, _>>().map_err(invalid)?;
    output::print(&splitbrain_runner::merge(&shards).map_err(invalid)?, json, out)
}

fn with_log<T>(args: &TestArgs, work: impl FnOnce(Log) -> T) -> T {
    let mut print = |entries| args.output.print_events(entries);
    work(if args.output.logs() { Some(&mut print) } else { None })
}

/// Returns the command with these arguments, quoted for a POSIX shell.
fn command(arguments: &[&str]) -> Option<String> {
    shlex::try_join(["splitbrain"].iter().chain(arguments).copied()).ok()
}

struct Test<'a> {
    args: &'a TestArgs,
    options: Options,
    program: Program,
}

impl Test<'_> {
    fn new(args: &TestArgs) -> Result<Test<'_>, CliError> {
        args.check_dashes()?;
        let options = args.workload.options(args.max_events, args.epoch);
        options.validate().map_err(invalid)?;
        // The program may be an interpreter, with its script among the arguments.
        args.bin.iter().chain(&args.args).for_each(protected::add);
        args.record.as_deref().map(recordings::check).transpose()?;
        let _progress = Progress::start("Loading");
        let program = Program::load(Invocation {
            path: args.bin.clone().unwrap_or_default(),
            args: args.args.clone(),
            env: args.env.clone(),
            module_hash: None,
        });
        let mut program = program.map_err(invalid)?;
        if args.seeds > 1 && args.epoch > Epoch::First {
            program.isolate_runs();
        }
        program.check(&options).map_err(invalid)?;
        Ok(Test { args, options, program })
    }

    fn is_repeatable(&self) -> bool {
        self.program.invocation().is_repeatable()
    }

    fn results(&self, seeds: Range<u64>) -> Result<Results, CliError> {
        let (rows, worst) = self.run_all(seeds).map_err(invalid)?;
        let worst = worst.ok_or_else(|| invalid("there are more shards than --seeds"))?;
        let example = match self.is_repeatable() {
            true => self.example_of_module(&worst).map_err(invalid)?,
            false => {
                if worst.report.verdict != Verdict::Holds
                    && let Some(file) = self.program.reused_file()
                {
                    let _ = writeln!(io::stderr(), "note: {} {REUSED}", file.display());
                }
                // Without its recording, a failure would be gone for good.
                let saves = self.args.record.is_some() || worst.report.verdict != Verdict::Holds;
                let saved = saves.then(|| recordings::save(&worst, self.args.record.as_deref()));
                let path = saved.flatten();
                let replay = path.as_ref().and_then(|path| command(&["test", "--replay", path]));
                let open = path.and_then(|path| command(&["open", &path]));
                Example { open, ..Example::new(&worst, None, replay) }
            }
        };
        Ok(Results::new(self.program.invocation().clone(), self.options.clone(), rows, example))
    }

    /// Processes can't run again later, so they are logged and recorded now.
    fn run_all(&self, seeds: Range<u64>) -> Result<(Vec<Row>, Option<Run>), String> {
        let Test { args, options, program } = self;
        let logs_now = args.output.logs() && !self.is_repeatable();
        let threads = match args.threads {
            _ if logs_now => 1,
            Some(threads) => threads as usize,
            None if self.is_repeatable() => all_cores(),
            None => 1,
        };
        let run = |seed| {
            let plan = match &args.plan {
                Some(line) => {
                    Plan::parse(options, seed, line).map_err(|it| format!("--plan: {it}"))
                }
                None => Plan::new(options, seed),
            };
            match self.is_repeatable() {
                true => program.run(plan?, false, None),
                false => with_log(args, |log| program.run(plan?, true, log)),
            }
        };
        let progress = if logs_now { Progress::hidden() } else { Progress::start("Testing") };
        let total = seeds.end - seeds.start;
        run_seeds(seeds, threads, run, |done, violated| {
            progress.set(|| format!("{done} of {total} seeds, {violated} violated"));
        })
    }

    fn example_of_module(&self, run: &Run) -> Result<Example, String> {
        let Test { args, options, program } = self;
        let shrunk = self.shrunk(run);
        let plan = &shrunk.as_ref().unwrap_or(run).plan;
        if args.output.logs() || args.record.is_some() {
            let again =
                with_log(args, |log| program.run(plan.clone(), args.record.is_some(), log))?;
            if let Some(path) = &args.record {
                recordings::save(&again, Some(path));
            }
        }
        let line = shrunk.as_ref().map(|it| it.plan.to_string()).or(args.plan.clone());
        if run.report.verdict == Verdict::Holds {
            return Ok(Example::new(run, None, None));
        }
        let program = program.invocation();
        let replay = command_line(program, options, plan.seed, line.as_deref());
        let link = links::of_run(program, shrunk.as_ref().unwrap_or(run), line);
        let open = link.as_ref().and_then(|link| command(&["open", link, "--bin", &program.path]));
        Ok(Example { link, open, ..Example::new(run, shrunk.as_ref(), Some(replay)) })
    }

    fn shrunk(&self, run: &Run) -> Option<Run> {
        if self.args.no_shrink || self.args.plan.is_some() {
            return None;
        }
        let progress = Progress::start("Shrinking");
        let (plan, report) = shrink(&run.plan, &run.report, |plan| {
            let Plan { seed, requests, faults, aimed, .. } = plan;
            let faults = faults.len() + aimed.len();
            progress.set(|| {
                format!("seed {seed}: trying {} requests, {faults} faults", requests.len())
            });
            Some(self.program.run(plan.clone(), false, None).ok()?.report)
        })?;
        Some(Run { plan, report, recording: None })
    }
}
