//! Reads the trace of a real system for the commands that print or draw it.

use splitbrain::presentation::imported_trace::ImportedTracePlayer;
use splitbrain::scenario::imported_trace::{
    self, EncodeError, Options, Reading, Source, TraceLink,
};
use splitbrain::sim::time::Time;
use splitbrain_renderer::trace::Purpose;

use crate::error::{CliError, invalid};
use crate::output::note;
use crate::progress::Progress;

/// A trace that has not been read yet, with the user's overrides.
pub struct TraceInput {
    pub link: TraceLink,
    pub options: Options,
}

impl TraceInput {
    pub fn of(source: Source) -> TraceInput {
        TraceInput {
            link: TraceLink { source, ..TraceLink::default() },
            options: Options::default(),
        }
    }

    pub fn decode(link: &str) -> Result<TraceInput, CliError> {
        let (link, options) = imported_trace::decode_with(link).map_err(invalid)?;
        Ok(TraceInput { link, options })
    }

    pub fn encode(&self) -> Result<String, EncodeError> {
        imported_trace::encode_with(&self.link, &self.options)
    }
}

/// Reads the part of a trace that its link shows, and reports what was assumed and left out.
pub fn read(input: &TraceInput) -> Result<ImportedTracePlayer, CliError> {
    read_for(input, Purpose::Events)
}

pub fn read_for(input: &TraceInput, purpose: Purpose) -> Result<ImportedTracePlayer, CliError> {
    let linked = &input.link;
    let progress = Progress::start("Reading the trace");
    let reading = linked.source.read_with(&input.options).map_err(invalid)?;
    let Reading { trace: whole, report, .. } = &reading;
    drop(progress);
    let (events, lanes, arrows) = (whole.events.len(), whole.hosts.len(), whole.messages.len());
    note(format!(
        "read as {} (events: {events}, lanes: {lanes}, arrows: {arrows})",
        report.summary()
    ));
    for warning in report.warnings(whole) {
        note(warning.text.en);
    }
    splitbrain_renderer::trace::player(linked, reading, purpose).map_err(invalid)
}

pub fn reject_until(until: Option<Time>) -> Result<(), CliError> {
    match until {
        Some(_) => Err(invalid(
            "--until does not apply to an imported trace, which has no simulated clock",
        )),
        None => Ok(()),
    }
}
