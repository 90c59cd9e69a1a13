//! The command `link`: converts between links and files.

use std::io::Write;

use clap::Subcommand;
use splitbrain::catalog::PROTOCOLS;
use splitbrain::scenario::{file, link};

use crate::error::{CliError, invalid};
use crate::input::{self, Input};
use crate::simulation::{Simulation, Snapshots};
use crate::trace;
use crate::trace_args::TraceArgs;

const EXAMPLES: &str = "\
Examples:
  splitbrain link encode 'paxos.crash?adopt=ignore'
  splitbrain link encode system.log
  splitbrain link decode 'paxos.crash?adopt=ignore' > crash.json";

/// Convert between links and scenario files
#[derive(Subcommand)]
#[command(after_help = EXAMPLES)]
pub enum LinkCommand {
    /// Print a link's payload (the part after the #) with its checksum and trace hash
    #[command(after_help = EXAMPLES)]
    Encode {
        #[arg(help = input::HELP)]
        scenario: String,
        #[command(flatten)]
        trace: Box<TraceArgs>,
    },
    /// Print a link as a scenario file, or the trace that it contains
    #[command(after_help = EXAMPLES)]
    Decode {
        #[arg(help = input::HELP)]
        scenario: String,
    },
}

pub fn link(command: &LinkCommand, out: &mut impl Write) -> Result<(), CliError> {
    let text = match command {
        LinkCommand::Encode { scenario, trace } => encode(trace.read(scenario)?)? + "\n",
        LinkCommand::Decode { scenario } => decode(Input::read(scenario)?)?,
    };
    Ok(out.write_all(text.as_bytes())?)
}

fn encode(input: Input) -> Result<String, CliError> {
    match input {
        Input::Scenario(decoded) => {
            let Simulation { scenario, trace_hash, .. } =
                Simulation::run(*decoded, None, Snapshots::Few)?;
            link::encode(&scenario, Some(trace_hash), PROTOCOLS).map_err(invalid)
        }
        Input::Trace(linked) => {
            trace::read(&linked)?;
            linked.encode().map_err(invalid)
        }
        Input::Experiment(experiment) => Ok(experiment.link().to_string()),
    }
}

fn decode(input: Input) -> Result<String, CliError> {
    match input {
        Input::Scenario(decoded) => {
            let Simulation { scenario, trace_hash, .. } =
                Simulation::run(*decoded, None, Snapshots::Few)?;
            Ok(file::to_json(&scenario, Some(trace_hash), PROTOCOLS).map_err(invalid)? + "\n")
        }
        Input::Trace(linked) => Ok(linked.link.source.text.to_string()),
        Input::Experiment(_) => Err(input::not_one_run()),
    }
}
