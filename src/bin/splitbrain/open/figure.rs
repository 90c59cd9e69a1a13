//! What `open` shows when the program has no page: the picture of `render`, in an HTML file.

use splitbrain_draw::figure::write::escaped;
use splitbrain_render::display::DisplayOptions;
use splitbrain_render::options::Options;

use crate::error::{CliError, invalid};
use crate::input::Input;
use crate::output::note;
use crate::render;
use crate::trace_args::TraceArgs;

const NO_PAGE: &str = "this program was built without the page; to get it, use `make install` or \
    add `--features page` to `cargo install`";

/// Returns a document in which a run or a trace plays by itself, or one with an experiment's plot.
pub fn document(argument: Option<&str>, trace: &TraceArgs) -> Result<String, CliError> {
    // First, because it is also why a history or a module is refused.
    note(NO_PAGE);
    let argument = argument.ok_or_else(|| invalid("name a run, such as paxos.duel"))?;
    let input = trace.read(argument)?;
    let options = Options {
        animate: !matches!(input, Input::Experiment(_)),
        display: DisplayOptions::of_link(argument),
        ..Options::default()
    };
    let (subject, warnings) = render::subject(input, &options)?;
    warnings.into_iter().for_each(note);
    let svg = subject.draw(&options).map_err(invalid)?.svg;
    let title = escaped(subject.title(options.lang));
    Ok(format!(
        "<!doctype html><meta charset=\"utf-8\"><title>{title}</title>\
         <body style=\"text-align: center\">{svg}</body>"
    ))
}
