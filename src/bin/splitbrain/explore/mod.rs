//! The command `explore`: model-checks a scenario or a reference model.

mod models;
mod report;
mod scenario;

use std::io::Write;
use std::time::Duration;

use clap::builder::RangedI64ValueParser;
use clap::{Args, value_parser};
use splitbrain::catalog::PROTOCOLS;
use splitbrain::catalog::hints::with_hint;
use splitbrain::catalog::sandboxes::is_sandbox_name;
use splitbrain::check::model_check::details::Caution;
use splitbrain::explorer::reference_specs::{self, MODELS};
use splitbrain::explorer::settings::{BLOCK, Order, Settings, WalkSettings};
use splitbrain::protocols::listing;

use crate::constants::Constants;
use crate::error::{CliError, Outcome, invalid};
use crate::model_check::Pace;
use crate::warnings::unused;

/// The default time for runs with running clocks.
const RANDOM_RUNS: Duration = Duration::from_secs(10);

const EXAMPLES: &str = "\
Each property holds, is violated, or is not checked. The output ends with
`distinct N generated G depth D`, and `violated PROPERTY in S steps` for each violation.

Exit status with --check:
  0 every selected property holds, 1 a violation, 2 bad input, 3 one is not checked

Examples:
  splitbrain explore paxos.forget --budget crash=1
  splitbrain explore commit.dare --budget timer=1 --property atomicity --from 20
  splitbrain explore --code multipaxos q1=1
  splitbrain explore --model 2pc n=7
  splitbrain explore";

/// Model-check a scenario or a reference model: try every interleaving
///
/// The search is breadth-first, so it finds a shortest counterexample. For a scenario, it is
/// printed with its times, its changed variables and a link.
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub struct ExploreArgs {
    /// A scenario, a link, a script (.sb) or a reference model; without one, lists the models
    #[arg(value_name = "SCENARIO|MODEL")]
    target: Option<String>,
    /// Settings of a reference model, or with --code of a protocol
    #[arg(value_name = "KEY=VALUE")]
    params: Vec<String>,
    /// Search the protocol's own code, in a small scenario unless a link or a budget is given
    #[arg(long, requires = "target")]
    code: bool,
    /// Search the reference model of this name, or the one that stands in for this protocol
    #[arg(long, requires = "target", conflicts_with_all = ["code", "budget", "from", "property"])]
    #[arg(conflicts_with_all = ["safety", "liveness", "every_state"])]
    model: bool,
    /// Exit with 1 if a violation is found, and with 3 if a property is not checked
    #[arg(long, requires = "target")]
    pub check: bool,
    /// Stop at the first violation
    #[arg(long)]
    first: bool,
    /// Print the verdicts as JSON
    #[arg(long, requires = "target")]
    json: bool,
    #[command(flatten)]
    constants: Constants,

    /// The maximum count of each fault, as in crash=1,lose=2: lose, duplicate, crash, torn,
    /// restart, disk, pause, cut, partition, timer (or timer=any), twin, lie, rot; heal is the
    /// number of cuts that heal, all unless given; until bounds the time in ms; byzantine is the
    /// number of nodes that may twin or lie, 1 unless given; crash and pause can name their nodes,
    /// as in 'crash=1 of Worker or S1' [default: a script's `search` line]
    #[arg(long, value_name = "LIST", help_heading = "Scenarios")]
    budget: Option<String>,
    /// Check only the property whose title or id starts with this
    #[arg(long, value_name = "NAME", help_heading = "Scenarios")]
    property: Option<String>,
    /// Leave out the liveness property
    #[arg(long, conflicts_with = "property", help_heading = "Scenarios")]
    safety: bool,
    /// Require a verdict on a built-in protocol's Progress, which otherwise gets a brief search
    #[arg(long, conflicts_with_all = ["property", "safety"], help_heading = "Scenarios")]
    liveness: bool,
    /// Start after this many milliseconds of the scenario's own run
    #[arg(long, value_name = "MS", value_parser = positive(), help_heading = "Scenarios")]
    from: Option<u32>,
    /// Turn off state-space reductions, such as symmetry
    #[arg(long, help_heading = "Scenarios")]
    every_state: bool,

    /// Use symmetry reduction: merge states that differ only in node names
    #[arg(long, hide = true)]
    symmetry: bool,

    /// Take this many random walks instead
    #[arg(long, value_name = "N", value_parser = positive(), hide = true)]
    walks: Option<u32>,
    /// The length of each random walk
    #[arg(long, value_name = "N", value_parser = positive(), hide = true)]
    #[arg(default_value_t = 200)]
    steps: u32,
    /// The seed of the random walks
    #[arg(long, value_name = "N", value_parser = positive(), hide = true)]
    #[arg(default_value_t = 1)]
    seed: u32,
    /// The number of threads; the result does not depend on it [default: all cores]
    #[arg(long, value_name = "N", value_parser = positive(), help_heading = "Limits")]
    threads: Option<u32>,

    /// Stop after this many states
    #[arg(long, value_name = "STATES", value_parser = positive(), help_heading = "Limits")]
    limit: Option<u32>,
    /// Stop when the states use this much memory; the process uses about 20% more
    #[arg(long, value_name = "MB", value_parser = positive(), help_heading = "Limits")]
    #[arg(default_value_t = 2048)]
    memory: u32,
    /// Stop after this time
    #[arg(long, value_name = "SECONDS", value_parser = positive(), help_heading = "Limits")]
    time: Option<u32>,
}

fn positive() -> RangedI64ValueParser<u32> {
    value_parser!(u32).range(1..)
}

pub fn explore(args: &ExploreArgs, out: &mut impl Write) -> Result<Outcome, CliError> {
    let Some(target) = &args.target else { return models::list(out).map(|()| Outcome::Success) };

    let (mut target, mut settings) = (target.as_str(), Vec::new());
    let stand_in = listing::exploration(target).and_then(|exploration| exploration.stand_in);
    if let Some(stand_in) = stand_in
        && (args.model || !args.needs_scenario())
    {
        if !args.json {
            let model = [&[stand_in.model], stand_in.settings].concat().join(" ");
            writeln!(out, "{target} {}, so this checks its reference model {model}", stand_in.why)?;
        }
        (target, settings) = (stand_in.model, stand_in.settings.to_vec());
    }
    settings.extend(args.params.iter().map(String::as_str));

    // With a budget, a model's name means the protocol of the same name.
    let may_be_model = args.budget.is_none() && !args.code;
    let model = if may_be_model { reference_specs::find(target) } else { None };
    let outcome = match model {
        Some(model) => models::explore(model, &settings, args, out)?,
        None if args.code || !args.model && args.params.is_empty() && may_be_scenario(target) => {
            scenario::explore(target, args, out)?
        }
        None if !args.model && is_sandbox_name(target) => scenario::explore(target, args, out)?,
        None if !args.model && args.names_protocol() => {
            return Err(invalid(format!(
                "{target} is a protocol: add --code to search its code with these settings"
            )));
        }
        None => {
            let names: Vec<&str> = MODELS.iter().map(|entry| entry.name).collect();
            let names = names.join(", ");
            let error = format!("unknown model \"{target}\" (known: {names})");
            return Err(invalid(with_hint(&error, (!args.model).then_some(target))));
        }
    };

    Ok(if args.check { outcome } else { Outcome::Success })
}

/// Whether the argument could be a link or a file.
fn may_be_scenario(input: &str) -> bool {
    let is_name = input.chars().all(|c| c.is_ascii_alphanumeric() || c == '-');
    !is_name || input == "-" || PROTOCOLS.iter().any(|protocol| protocol.id == input)
}

impl ExploreArgs {
    /// The warnings about the options that a reference model does not take.
    fn unused_by_model(&self) -> Vec<Caution> {
        let options = [
            ("--property", self.property.is_some()),
            ("--safety", self.safety),
            ("--liveness", self.liveness),
            ("--from", self.from.is_some()),
        ];
        unused(&options, "on a reference model")
    }

    /// Whether an option is given that only scenarios have, or the output is for a program, which
    /// must not take the verdict on a model for one on the protocol.
    fn needs_scenario(&self) -> bool {
        let has_value = self.budget.is_some() || self.from.is_some() || self.property.is_some();
        has_value
            || self.safety
            || self.liveness
            || self.every_state
            || self.json
            || self.check
            || self.code
    }

    fn names_protocol(&self) -> bool {
        PROTOCOLS.iter().any(|protocol| self.target.as_deref() == Some(protocol.id))
    }

    fn pace(&self) -> Pace {
        Pace {
            // A small limit is checked more often, so that it isn't exceeded by much.
            block: (self.settings().states_max / 16).clamp(1, BLOCK as u64) as usize,
            threads: self.threads.map_or(Pace::default().threads, |threads| threads as usize),
            time: self.time.map(|seconds| Duration::from_secs(seconds.into())),
            random_runs: Some(RANDOM_RUNS),
        }
    }

    fn settings(&self) -> Settings {
        let order = match self.walks {
            Some(walks) => Order::Walks(WalkSettings {
                walks: walks.into(),
                steps: self.steps,
                seed: self.seed.into(),
            }),
            None => Order::Breadth,
        };
        let defaults = Settings::default();
        Settings {
            order,
            symmetry: self.symmetry,
            stop_at_violation: self.first,
            states_max: self.limit.map_or(defaults.states_max, u64::from),
            bytes_max: u64::from(self.memory) << 20,
            ..defaults
        }
    }
}
