//! The command `export`: writes a run in the format of another tool.

use std::io::Write;

use clap::Args;
use splitbrain::presentation::export::{self, Format};
use splitbrain::presentation::player::Player;
use splitbrain::sim::time::Time;
use splitbrain_render::mermaid;
use splitbrain_render::run::Run;
use splitbrain_renderer::trace::Purpose;

use crate::choice::one_of;

use crate::error::{CliError, invalid};
use crate::input::{self, Input};
use crate::output::warn;
use crate::simulation::{Simulation, Snapshots};
use crate::trace;
use crate::trace_args::TraceArgs;
use splitbrain_render::options::{check_range, parse_time};

const EXAMPLES: &str = "\
Formats:
  mermaid  a sequence diagram
  shiviz   a log with vector clocks
  itf      the state after each event, in the Informal Trace Format
  events   one JSON object per event
  history  the clients' history in EDN, for Jepsen's checkers

Examples:
  splitbrain export mermaid commit.transfer --from 20 --to 60
  splitbrain export mermaid commit.blocked --notes
  splitbrain export history commit.transfer > history.edn";

/// Export a run in another tool's format
///
/// For a side-by-side comparison, exports the first run. A trace from a real system can be exported
/// as mermaid or events.
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub struct ExportArgs {
    /// The format to print
    #[arg(value_parser = one_of(Format::ALL, Format::name))]
    format: Format,
    #[arg(help = input::HELP)]
    scenario: String,
    /// Start at this time: 400 (milliseconds), 1500us, 20ms or 3s
    #[arg(long, value_name = "TIME", value_parser = parse_time)]
    from: Option<Time>,
    /// Stop at this time
    #[arg(long, value_name = "TIME", value_parser = parse_time)]
    to: Option<Time>,
    /// End the run itself at this time
    #[arg(long, value_name = "TIME", value_parser = parse_time)]
    until: Option<Time>,
    /// Add the scenario's title and written notes to a Mermaid diagram
    #[arg(long)]
    notes: bool,
    #[command(flatten)]
    trace: TraceArgs,
}

pub fn export(args: &ExportArgs, out: &mut impl Write) -> Result<(), CliError> {
    let (from, to) = (args.from.unwrap_or(Time::ZERO), args.to.unwrap_or(Time(u64::MAX)));
    check_range(from, to).map_err(invalid)?;
    if args.notes && args.format != Format::Mermaid {
        return Err(invalid(format!("--notes is for mermaid, not for {}", args.format.name())));
    }

    match args.trace.read_until(&args.scenario, args.until)? {
        Input::Scenario(decoded) => {
            let Simulation { scenario, sides, warning, .. } =
                Simulation::run(*decoded, args.until, Snapshots::Many)?;
            if args.notes {
                let run = Run::new(scenario, sides).map_err(invalid)?;
                write_with_notes(&run, (from, to), out)?;
            } else if let Some(side) = sides.first() {
                write(&*side.player, (from, to), args, out)?;
            }
            warn(warning, out)
        }
        Input::Experiment(_) => Err(input::not_one_run()),
        Input::Diagram(..) => Err(input::not_simulated()),
        Input::Trace(mut linked) => {
            if !args.format.is_of_traces() {
                let name = args.format.name();
                return Err(invalid(format!("an imported trace can't be exported as {name}")));
            }
            if args.notes {
                return Err(invalid("--notes is for scenarios: an imported trace has no notes"));
            }
            trace::reject_until(args.until)?;
            // A link may name the window of events that the page showed.
            linked.link.from = 0;
            let player = trace::read_for(&linked, Purpose::of_export(args.format))?;
            write(&player, player.on_axis(from.us(), to.us()), args, out)
        }
    }
}

/// Writes the requested part of a run.
fn write(
    player: &dyn Player,
    (from, to): (Time, Time),
    args: &ExportArgs,
    out: &mut impl Write,
) -> Result<(), CliError> {
    if args.format == Format::History && args.from.is_some() {
        return Err(invalid(
            "--from is not supported for a history, which must start at the beginning of the run",
        ));
    }
    let part = export::part(player, from, to);
    if let Some(why) = args.format.omission(player, part.end) {
        return Err(invalid(why.en));
    }
    args.format.pieces(player, part).try_for_each(|piece| print(args.format, &piece, out))
}

/// Writes the requested part of a scenario's first run for Mermaid, with its title and notes.
fn write_with_notes(
    run: &Run,
    (from, to): (Time, Time),
    out: &mut impl Write,
) -> Result<(), CliError> {
    let Some(side) = run.sides.first() else { return Ok(()) };
    let narration = run.narration();
    let player = &**side.player.borrow();
    let part = export::part(player, from, to);
    print(Format::Mermaid, &mermaid::with_notes(&run.scenario, narration, 0, player, part), out)
}

/// Prints an export, with a warning if the other tool will not accept it.
fn print(format: Format, text: &str, out: &mut impl Write) -> Result<(), CliError> {
    out.write_all(text.as_bytes())?;
    warn(format.warning(text).map(|warning| warning.en), out)
}
