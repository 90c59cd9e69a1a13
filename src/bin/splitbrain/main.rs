//! The command line: parses arguments, calls the library and prints the results.

mod args;
mod check;
mod check_links;
mod choice;
mod constants;
mod costs;
mod error;
mod explain;
mod explore;
mod export;
mod gallery;
mod input;
mod json_lines;
mod judge;
mod judge_json;
mod judge_limits;
mod judge_text;
mod keys;
mod level_names;
mod link;
mod memory;
mod merge;
mod model_check;
mod open;
mod output;
mod place;
mod printable;
mod progress;
mod protected;
mod render;
mod repeats;
mod run;
mod searched;
mod simulation;
mod sweep;
mod test;
mod text_scenario;
mod trace;
mod trace_args;
mod verdict_json;
mod warnings;

use std::io::Write;
use std::process::ExitCode;

use clap_complete::Shell;

use self::args::Command;
use self::error::{CliError, Outcome};
use self::output::Output;

fn main() -> ExitCode {
    let arguments: Vec<_> = std::env::args_os().collect();
    if let [_, first, node @ ..] = &arguments[..]
        && first == splitbrain_runner::SUPERVISE
    {
        return splitbrain_runner::supervise(node);
    }

    let command = match args::parse(arguments) {
        Ok(command) => command,
        Err(status) => return status,
    };

    // `check` has them among the warnings of its report.
    if !matches!(command, Command::Check(_)) {
        warnings::print(&repeats::OF_PROGRAM);
    }
    let error_status = command.error_status();
    if matches!(command, Command::Run(_) | Command::Export(_) | Command::Render(_)) {
        memory::refuse_beyond_limit(error_status, String::new());
    }

    let mut out = Output::new(command.has_verdict());
    let result = dispatch(command, &mut out);
    // What was printed comes before the error, if there is one.
    let flushed = out.flush();

    match result.and_then(|outcome| Ok(flushed.map(|()| outcome)?)) {
        Ok(outcome) => outcome.into(),
        Err(CliError::BrokenPipe) => ExitCode::SUCCESS,
        Err(error) => {
            output::note(printable::shortened(&error.to_string().replace('\n', " ")));
            ExitCode::from(error_status)
        }
    }
}

fn dispatch(command: Command, out: &mut impl Write) -> Result<Outcome, CliError> {
    match command {
        Command::Run(args) => return run::run(&args, out),
        Command::Check(args) => return check::check(&args, out),
        Command::Explore(args) => return explore::explore(&args, out),
        Command::Judge(args) => return judge::judge(&args, out),
        Command::CheckLinks(args) => return check_links::check_links(&args, out),
        Command::Test(args) => return test::test(&args, out),
        Command::Merge(args) => return merge::merge(&args, out),
        Command::Sweep(args) => sweep::sweep(&args, out)?,
        Command::Open(args) => open::open(&args, out)?,
        Command::Export(args) => export::export(&args, out)?,
        Command::Render(args) => render::render(&args, out)?,
        Command::Gallery(args) => gallery::gallery(&args, out)?,
        Command::Link(command) => link::link(&command, out)?,
        Command::Place(args) => place::place(&args, out)?,
        Command::Moved(args) => place::moved(&args, out)?,
        Command::Completions { shell } => print_completions(shell, out)?,
    }
    Ok(Outcome::Success)
}

fn print_completions(shell: Shell, out: &mut impl Write) -> Result<(), CliError> {
    // `generate` panics if it cannot write.
    let mut script = Vec::new();
    clap_complete::generate(shell, &mut args::command(), "splitbrain", &mut script);
    Ok(out.write_all(&script)?)
}
