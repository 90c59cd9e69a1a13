//! Opening and saving imported traces: files, pictures and links that hold one.

use splitbrain_base::chunk;
use splitbrain_base::chunk::File;
use splitbrain_import::Detected;
use splitbrain_import::trace::read::{self as imported_trace, Source, TraceLink};
use splitbrain_presentation::player::LocalizedText;
use splitbrain_scenario::link::error::LinkError;

use crate::imported_trace::{ImportedTrace, ImportedTraceMsg, Replay, update};
use crate::model::Model;
use crate::msg::{Cmd, Msg};
use crate::notices::problems::sentence;
use crate::update::fetch;
use crate::update::open::fail;

chunk! {
    static FOREIGN: ImportedTraceFunctions = "foreign" of ImportedTraceFunctions {
        open: update::open,
        update: update::update,
        run: update::run_whole,
    };
}

/// The file of the chunk that reads, searches and shows imported traces.
pub static FOREIGN_FILE: &File = FOREIGN.file;

struct ImportedTraceFunctions {
    open: fn(&mut Model, TraceLink) -> Vec<Cmd>,
    update: fn(&mut Model, ImportedTraceMsg) -> Vec<Cmd>,
    /// Plays a whole trace without showing it.
    run: fn(&TraceLink) -> Result<Replay, String>,
}

/// The trace in a link or file, or the reason why its link is damaged, together with that
/// link. `None` if the message brings a scenario.
fn arrived(msg: &Msg, file: Option<&Detected>) -> Option<(Result<TraceLink, LinkError>, String)> {
    let linked = |link: &str| {
        imported_trace::is_linked(link).then(|| (imported_trace::decode(link), link.to_string()))
    };
    match msg {
        Msg::LinkArrived { payload } => linked(payload),
        Msg::LinkPasted { text } => linked(text),
        Msg::FileRead { .. } => {
            let Detected::Trace(source) = file? else { return None };
            Some((Ok(TraceLink { source: source.clone(), ..TraceLink::default() }), String::new()))
        }
        Msg::FilesRead { files } => {
            let sources = files.iter().map(|(name, bytes)| Source::of(name, bytes));
            let source = Source::joined(sources.collect::<Option<Vec<Source>>>()?);
            Some((Ok(TraceLink { source, ..TraceLink::default() }), String::new()))
        }
        _ => None,
    }
}

/// Opens the trace that the message brings; `None` if it brings none.
pub fn open(model: &mut Model, msg: &Msg, file: Option<&Detected>) -> Option<Vec<Cmd>> {
    let (linked, payload) = arrived(msg, file)?;
    let linked = match linked {
        Ok(linked) => linked,
        Err(error) => {
            return Some(fail(model, sentence(&error.message()), error.arrived(), &payload));
        }
    };
    let Some(chunk) = FOREIGN.get() else { return Some(fetch(FOREIGN.file, msg.clone())) };
    let mut cmds = (chunk.open)(model, linked);
    // The address bar follows what was opened, if a link can hold it.
    if model.notices.problem.is_none() && !matches!(msg, Msg::LinkArrived { .. }) {
        cmds.push(Cmd::ShowLink);
    }
    Some(cmds)
}

pub fn update(model: &mut Model, msg: ImportedTraceMsg) -> Vec<Cmd> {
    let Some(chunk) = FOREIGN.get() else { return Vec::new() };
    let is_a_step = matches!(msg, ImportedTraceMsg::Stepped { .. });
    let mut cmds = (chunk.update)(model, msg);
    if !is_a_step {
        cmds.push(Cmd::ShowLink);
    }
    cmds
}

/// The payload of a link to the whole trace, or why no link can hold it.
pub fn payload(opened: &ImportedTrace) -> Result<String, LocalizedText> {
    imported_trace::encode(&opened.linked()).map_err(|error| sentence(&error.message()))
}

/// Saves the text of the trace as it was imported.
pub fn save(opened: &ImportedTrace) -> Vec<Cmd> {
    let source = &opened.source;
    let is_file = source.files.is_empty() && !source.name.is_empty();
    let usual = || format!("trace.{}", opened.whole.origin.extension());
    let name = if is_file { source.name.clone() } else { usual() };
    vec![Cmd::Download { name, text: source.to_file() }]
}

/// Plays a link's whole trace without showing it.
pub fn run(link: &str) -> Result<Replay, String> {
    let linked = imported_trace::decode(link).map_err(|error| error.to_string())?;
    let chunk = FOREIGN.get().ok_or("a part of the page could not be fetched")?;
    (chunk.run)(&linked)
}
