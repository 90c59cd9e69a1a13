//! The command `run`: prints the events of a run or a trace.

use std::io::Write;

use clap::Args;
use splitbrain::catalog;
use splitbrain::check::model_check::details::Caution;
use splitbrain::experiment::findings::notes_of_run;
use splitbrain::lang::Lang;
use splitbrain::presentation::comparison::{self, Played};
use splitbrain::presentation::player::Player;
use splitbrain::presentation::verdict::run_verdict::{Gap, NotChecked, RunVerdict};
use splitbrain::scenario::link::Decoded;
use splitbrain::scenario::scenario::Scenario;
use splitbrain::sim::time::Time;
use splitbrain_render::options::parse_time;
use splitbrain_render::run::Run;

use crate::constants::Constants;
use crate::error::{CliError, Outcome, invalid};
use crate::input::{self, Input};
use crate::output::{note, warn};
use crate::simulation::{Simulation, Snapshots};
use crate::text_scenario::{LATE_STEP, NOTHING_CHECKED};
use crate::trace::TraceInput;
use crate::trace_args::TraceArgs;
use crate::{costs, explain, json_lines, trace, warnings};

const EXAMPLES: &str = "\
Examples:
  splitbrain run 'paxos.crash?adopt=ignore'
  splitbrain run paxos.duel --until=100 --json
  splitbrain run commit.transfer --costs
  splitbrain run 'commit.sandbox?f=26c0' --explain
  splitbrain run lease.sb --set fixed=true --seed 7 --check
  splitbrain run n1.log n2.log n3.log

A scenario as text, such as crash.scenario (`splitbrain gallery paxos` lists the names):
  scenario paxos
  P1: propose blue
  wait until A2 sends Promise
  crash A2";

/// Run a scenario and print its timeline
///
/// Prints each event, followed by `trace HASH`. For a side-by-side comparison, prints every
/// timeline, followed by `all traces HASH`.
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub struct RunArgs {
    #[arg(help = input::HELP)]
    scenario: String,
    /// End the run at this time: 400 (milliseconds), 1500us, 20ms or 3s
    #[arg(long, value_name = "TIME", value_parser = parse_time)]
    until: Option<Time>,
    /// Draw delays and timeouts from this seed instead of the scenario's
    #[arg(long, value_name = "N")]
    seed: Option<u64>,
    #[command(flatten)]
    constants: Constants,
    /// Print one JSON object per event
    #[arg(long)]
    json: bool,
    /// Also print the run's costs: messages, delays, disk writes and time holding locks
    #[arg(long)]
    costs: bool,
    /// Also print the notes that the page shows. The last is the answer: how the run ends, and why
    #[arg(long)]
    explain: bool,
    /// Exit with 1 if a property is violated or progress stalls
    #[arg(long)]
    pub check: bool,
    #[command(flatten)]
    trace: TraceArgs,
}

pub fn run(args: &RunArgs, out: &mut impl Write) -> Result<Outcome, CliError> {
    let (input, warnings) = read(args)?;
    let decoded = match input {
        Input::Scenario(decoded) => *decoded,
        Input::Experiment(_) => return Err(input::not_one_run()),
        Input::Diagram(..) => return Err(input::not_simulated()),
        Input::Trace(linked) => return print_trace(&linked, args, out).map(|()| Outcome::Success),
    };

    let snapshots = if args.explain { Snapshots::Many } else { Snapshots::Few };
    let Simulation { scenario, sides, warning, .. } =
        Simulation::run(decoded, args.until, snapshots)?;

    if args.json {
        json_lines::print_runs(&sides, out)?;
    } else {
        out.write_all(comparison::timeline(&sides).as_bytes())?;
    }
    if args.costs && !args.json {
        for (index, side) in sides.iter().enumerate() {
            let of_side =
                if sides.len() > 1 { format!(" of side {}", index + 1) } else { "".into() };
            writeln!(out, "costs{of_side}")?;
            costs::print(side.player.cluster(), &costs::of(&*side.player), out)?;
        }
    }

    warn(warning, out)?;
    warnings::print(&warnings::unused_by_all(&sides));
    caveats(&sides).iter().for_each(note);

    let mut outcome = if args.check { check(&sides) } else { Outcome::Success };
    let expects_in_vain = warnings.iter().any(|warning| warning.id == NOTHING_CHECKED);
    if args.check && expects_in_vain && outcome == Outcome::Success {
        outcome = Outcome::Undecided;
    }

    if args.explain {
        explain::print(&Run::new(scenario, sides).map_err(invalid)?, args.json, out)?;
    }
    Ok(outcome)
}

/// Reads the input, and returns it with its warnings, which it has printed.
fn read(args: &RunArgs) -> Result<(Input, Vec<Caution>), CliError> {
    if args.trace.is_given() {
        return Ok((args.trace.read(&args.scenario)?, Vec::new()));
    }
    let (input, warnings) =
        Input::read_with(&args.scenario, &args.constants, args.until, &|decoded| {
            changed(decoded, args)
        })?;
    // With `--until`, the user asks for a part of the run.
    if args.check
        && args.until.is_none()
        && let Some(late) = warnings.iter().find(|warning| warning.id == LATE_STEP)
    {
        return Err(invalid(&late.text.en));
    }
    warnings::print(&warnings);
    Ok((input, warnings))
}

/// What decides the results of the runs without showing in their events.
pub fn caveats(sides: &[Played]) -> Vec<String> {
    let scenarios = sides.iter().map(|side| &side.part.scenario);
    let notes = scenarios.filter_map(|it| Some(notes_of_run(&catalog::setup_of(it).ok()?)));
    notes.flatten().map(|note| note.en).collect()
}

/// The scenario with `--seed` and `--set`. It is then no longer the run that its link recorded.
fn changed(decoded: Decoded, args: &RunArgs) -> Result<Decoded, CliError> {
    if args.seed.is_none() && args.constants.is_empty() {
        return Ok(decoded);
    }
    let scenario = args.constants.in_scenario(decoded.scenario)?;
    let changed = Scenario { seed: args.seed.unwrap_or(scenario.seed), ..scenario.to_scenario() };
    let changed = catalog::unsent::aimed_again(&scenario, changed);
    let scenario = catalog::validate(changed).map_err(invalid)?;
    Ok(Decoded { scenario, provenance: None })
}

/// Names on standard error the violated properties, and those that the run leaves in doubt.
fn check(sides: &[Played]) -> Outcome {
    let verdict = RunVerdict::of(sides);
    let skipped =
        Vec::from_iter(verdict.with_gap(Gap::Byzantine).map(|it| it.property.title(Lang::En)));
    if !skipped.is_empty() {
        note(format!("not checked because a node is Byzantine: {}", skipped.join("; ")));
    }
    let mut outcome = Outcome::Success;
    for NotChecked { property, why, .. } in verdict.with_gap(Gap::Unknown) {
        note(format!("not checked because {}: {}", why.en, property.title(Lang::En)));
        outcome = Outcome::Undecided;
    }
    if verdict.violated.is_empty() {
        let open = verdict.with_gap(Gap::Open).map(NotChecked::text);
        open.chain(verdict.nothing_checked()).for_each(|text| note(text.en));
        return outcome;
    }
    let violated = Vec::from_iter(verdict.violated.iter().map(|(property, _)| property.text.en));
    note(format!("violated: {}", violated.join("; ")));
    Outcome::Failure
}

fn print_trace(linked: &TraceInput, args: &RunArgs, out: &mut impl Write) -> Result<(), CliError> {
    trace::reject_until(args.until)?;
    if args.seed.is_some() || !args.constants.is_empty() {
        return Err(invalid("--seed and --set do not apply to an imported trace"));
    }
    if args.costs {
        return Err(invalid("--costs does not apply to an imported trace"));
    }
    if args.explain {
        return Err(invalid("an imported trace has no notes to explain it"));
    }
    if args.check {
        return Err(invalid("an imported trace has no properties to check"));
    }
    let player = trace::read(linked)?;
    if args.json {
        json_lines::print_trace(&player, out)
    } else {
        Ok(out.write_all(player.timeline().as_bytes())?)
    }
}
