//! The command `check`: checks lists of runs ([`list`]) and scripts ([`script`]), and reports what
//! is not as expected.

mod claim;
mod expectation;
mod experiment;
mod list;
mod report;
mod script;
mod search;
mod text;

use std::io::Write;
use std::path::PathBuf;

use clap::{Args, value_parser};
use splitbrain::catalog::PROTOCOLS;
use splitbrain::check::model_check::details::Caution;
use splitbrain::explorer::Budget;
use splitbrain::scenario::address::payload_of;
use splitbrain::scenario::link;
use splitbrain_renderer::input::{InputKind, classify};
use splitbrain_renderer::open::{Opened, open_file};
use splitbrain_scenario::input::SCRIPT_EXTENSION;

use self::expectation::Evidence;
use self::report::{Suite, SuiteJson, annotation, junit, warning_line};
use crate::constants::Constants;
use crate::error::{CliError, Outcome, invalid};
use crate::input::{not_one_run, not_simulated, read_text};
use crate::model_check::PrintedRuns;
use crate::output::{is_stdout, json_line};
use crate::sweep::input::split_file;
use crate::text_scenario::TextScenario;
use crate::warnings::unused;
use crate::{protected, repeats};

const FILE_BYTES_MAX: usize = 256 << 20;

const EXAMPLES: &str = "\
Each line of a list names a run, followed by `holds` or `breaks PROPERTY [by TIME]`. After
`explore`, the claim is about every interleaving:
  paxos.crash                        holds
  paxos.crash?adopt=ignore           breaks agreement by 140ms
  explore lease.sb --set fixed=true  holds
  explore lease.sb --budget crash=1  breaks one holder

An experiment (see `sweep`) is followed by `holds`, or by a threshold that its whole 95%
confidence interval must meet:
  raft?n=5&q=none&runs=1000          p99 leader below 600

Exit status:
  0 every check passes, 1 a check fails or cannot be decided, 2 bad input

Examples:
  splitbrain check runs.txt
  splitbrain check 'lease.sb?fixed=true' --budget crash=1,timer=4
  splitbrain check runs.txt lease.sb --junit report.xml";

/// Check runs and scripts against their expected results
///
/// Every property of a script must hold in its run, and in every interleaving that its `search`
/// line allows. The steps of a .scenario file must happen, and its `expect` lines must be true.
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub struct CheckArgs {
    /// Lists of runs, scenario files (.scenario or .json) or scripts (.sb)
    #[arg(value_name = "FILE", required = true)]
    files: Vec<String>,
    /// Write a JUnit report to this file; - prints it instead of the results
    #[arg(long, value_name = "FILE")]
    junit: Option<PathBuf>,
    /// Print GitHub annotations; automatic in GitHub Actions
    #[arg(long)]
    github: bool,
    /// Print one JSON object per file
    #[arg(long, conflicts_with = "github")]
    json: bool,
    /// Fail if there is a warning, such as a handler that never ran
    #[arg(long)]
    strict: bool,
    /// Model-check with this budget in place of a script's `search` line, as in crash=1,timer=2
    #[arg(long, value_name = "LIST")]
    budget: Option<String>,
    #[command(flatten)]
    constants: Constants,
    /// Stop each search after this many states
    #[arg(long, value_name = "STATES", default_value_t = search::STATES_MAX)]
    #[arg(value_parser = value_parser!(u32).range(1..))]
    limit: u32,
    /// Stop the searches of each script after this time
    #[arg(long, value_name = "SECONDS", value_parser = value_parser!(u64).range(1..))]
    time: Option<u64>,
    /// Of a script, check only the property whose name starts with this
    #[arg(long, value_name = "NAME")]
    property: Option<String>,
}

/// What the files had that options apply to.
#[derive(Clone, Copy, Default)]
struct Used {
    script: bool,
    search: bool,
}

impl CheckArgs {
    /// The warnings about the options, which go with the last file.
    fn warnings(&self, used: Used) -> Vec<Caution> {
        let mut warnings = repeats::OF_PROGRAM.clone();
        if !used.script {
            warnings.extend(unused(&[("--set", !self.constants.is_empty())], "without a script"));
        }
        if !used.search {
            let options = [
                ("--budget", self.budget.is_some()),
                ("--limit", self.limit != search::STATES_MAX),
                ("--time", self.time.is_some()),
            ];
            warnings.extend(unused(&options, "without a line that begins with \"explore\""));
        }
        warnings
    }
}

pub fn check(args: &CheckArgs, out: &mut impl Write) -> Result<Outcome, CliError> {
    args.budget.as_deref().map(str::parse::<Budget>).transpose().map_err(invalid)?;
    let prints_junit = args.junit.as_deref().is_some_and(is_stdout);
    if prints_junit && args.json {
        return Err(invalid(
            "--json and --junit can't both use standard output; give --junit a file",
        ));
    }

    let mut suites = Vec::new();
    let mut used = Used::default();
    for argument in &args.files {
        let (file, _) = split_file(argument).unwrap_or((argument, ""));
        let text = read_text(file, FILE_BYTES_MAX)?;
        let mut suite = match file.ends_with(SCRIPT_EXTENSION) {
            true => {
                used = Used { script: true, search: true };
                script::check(argument, file, &text, args)?
            }
            false if args.property.is_some() => {
                return Err(invalid(format!("--property applies only to scripts, not to {file}")));
            }
            false => check_runs(argument, &text, args, &mut used)?,
        };
        if suites.len() + 1 == args.files.len() {
            suite.warnings.extend(args.warnings(used));
        }
        suite.shorten();
        match args.json {
            _ if prints_junit => {}
            true => json_line(&SuiteJson::from(&suite), out)?,
            false => print_suite(&suite, args, out)?,
        }
        out.flush()?;
        suites.push(suite);
    }

    match &args.junit {
        Some(_) if prints_junit => out.write_all(junit(&suites).as_bytes())?,
        Some(file) => protected::write(file, junit(&suites))?,
        None => {}
    }
    if !args.json && !prints_junit {
        print_summary(&suites, out)?;
    }

    let fails = |suite: &Suite| {
        suite.checks.iter().any(|check| check.fails()) || args.strict && !suite.warnings.is_empty()
    };
    Ok(if suites.iter().any(fails) { Outcome::Failure } else { Outcome::Success })
}

/// Checks an input that is no script: one run, or else a list of runs.
fn check_runs(
    argument: &str,
    text: &str,
    args: &CheckArgs,
    used: &mut Used,
) -> Result<Suite, CliError> {
    let (path, keys) = split_file(argument).unwrap_or((argument, ""));
    // The lines of a list have links too, each with a claim after it.
    let is_address = text.contains("://") && text.split_whitespace().count() == 1;
    let is_block = text.trim_start().starts_with(['`', '~']);

    let run = match classify(path, text.as_bytes()) {
        InputKind::Steps(text) => {
            used.script = true;
            return text::check(&TextScenario { path, text: &text, keys }, &args.constants);
        }
        InputKind::Mermaid(_) => return Err(not_simulated()),
        InputKind::Link(link) if is_block || is_address => payload_of(&link),
        // A list would read the file again, which standard input does not allow.
        InputKind::Scenario(_) if path == "-" => match open_file(argument, text.as_bytes())
            .map_err(invalid)?
        {
            Opened::Run(run) => link::encode(&run.scenario, None, PROTOCOLS).map_err(invalid)?,
            _ => return Err(not_one_run()),
        },
        _ if text.trim_start().starts_with('{') => {
            return list::check(argument, text, Evidence::Optional, args, used);
        }
        _ => return list::check(argument, text, Evidence::Required, args, used),
    };
    list::check(argument, &format!("{run} holds"), Evidence::Optional, args, used)
}

fn print_suite(suite: &Suite, args: &CheckArgs, out: &mut impl Write) -> Result<(), CliError> {
    let annotates = args.github || std::env::var("GITHUB_ACTIONS").is_ok_and(|on| on == "true");
    let (file, mut printed) = (&suite.file, PrintedRuns::default());

    if let (Some(verdict), Some(scope)) = (&suite.verdict_line, &suite.scope) {
        writeln!(out, "{file}: {verdict}")?;
        scope.unstated.iter().try_for_each(|line| writeln!(out, "  {line}"))?;
    }

    for check in suite.checks.iter().filter(|check| !check.fails() && !check.text.is_empty()) {
        writeln!(out, "  {}: {}", check.name, check.text)?;
        check.details(&mut printed).iter().try_for_each(|line| writeln!(out, "    {line}"))?;
    }

    for warning in &suite.warnings {
        writeln!(out, "{}", warning_line(file, warning))?;
        if annotates {
            let place = (warning.line.unwrap_or(1) as usize, None);
            writeln!(
                out,
                "{}",
                annotation("warning", file, place, "splitbrain", &warning.text.en)
            )?;
        }
    }

    for check in suite.checks.iter().filter(|check| check.fails()) {
        writeln!(out, "{file}:{}: {}", check.line, check.name)?;
        let details = check.details(&mut printed);
        let lines = [&check.text].into_iter().chain(&details).map(|line| check.without_error(line));
        lines.filter(|line| !line.is_empty()).try_for_each(|line| writeln!(out, "    {line}"))?;
        if let Some(error) = &check.error {
            writeln!(out, "{file}:{}", error.text)?;
        }
        if annotates {
            let place = (check.line, check.column());
            writeln!(out, "{}", annotation("error", file, place, &check.name, &check.message()))?;
        }
    }
    Ok(())
}

fn print_summary(suites: &[Suite], out: &mut impl Write) -> Result<(), CliError> {
    let checks = || suites.iter().flat_map(|suite| &suite.checks);
    let differ = checks().filter(|check| check.fails()).count();
    let runs = checks().filter(|check| !check.is_property).count();
    let properties = checks().filter(|check| check.is_property && check.verdict.is_some()).count();
    let errors = checks().count() - runs - properties;
    let counts = [
        (runs, "run", "runs"),
        (properties, "property", "properties"),
        (errors, "script error", "script errors"),
    ];
    let counts = counts.into_iter().filter(|(count, ..)| *count > 0);
    let counts = counts.map(|(n, one, many)| format!("{n} {}", if n == 1 { one } else { many }));
    Ok(writeln!(out, "{}, {differ} not as expected", Vec::from_iter(counts).join(" and "))?)
}
