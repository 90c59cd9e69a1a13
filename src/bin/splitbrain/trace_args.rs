//! The options of every command that reads a trace: further files, and how to read them.

use std::collections::BTreeSet;
use std::path::Path;

use clap::Args;
use clap::builder::PossibleValuesParser;
use splitbrain::scenario::imported_trace::{
    Rule, Setting, Source, TRACE_BYTES_MAX, TraceLink, format_names,
};
use splitbrain::sim::time::Time;
use splitbrain_renderer::input::InputKind;
use splitbrain_scenario::encoding::decode;

use crate::error::{CliError, invalid};
use crate::input::{Input, RawInput, check_length};
use crate::output::note;
use crate::trace::TraceInput;

const HEADING: &str = "Reading a trace (each is detected unless given)";

#[derive(Args, Clone, Default, PartialEq)]
pub struct TraceArgs {
    /// More files of the same trace, such as one per node
    #[arg(value_name = "FILE")]
    more: Vec<String>,
    /// The format of the trace
    #[arg(long = "format", value_name = "FORMAT", help_heading = HEADING)]
    #[arg(value_parser = PossibleValuesParser::new(format_names()))]
    trace_format: Option<String>,
    /// A regular expression that matches an event, with groups such as (?<host>…) and (?<event>…)
    #[arg(long, value_name = "REGEX", help_heading = HEADING)]
    pattern: Option<String>,
    /// A regular expression that separates executions
    #[arg(long, value_name = "REGEX", requires = "pattern", help_heading = HEADING)]
    delimiter: Option<String>,
    /// The execution to show, if there are several
    #[arg(long, value_name = "NAME", help_heading = HEADING)]
    execution: Option<String>,
    /// The fields that name the lane, separated by commas; @file for the file's name; @message for
    /// the sender or receiver; or none. In a counterexample, the variable whose keys are the
    /// processes, or @variable for a lane per variable
    #[arg(long, value_name = "FIELD", help_heading = HEADING)]
    host: Option<String>,
    /// The field with the event's text; in a log with vector clocks, above or below
    #[arg(long, value_name = "FIELD", help_heading = HEADING)]
    text: Option<String>,
    /// The field with the vector clock, or none
    #[arg(long, value_name = "FIELD", help_heading = HEADING)]
    clock: Option<String>,
    /// The field with the timestamp; @text to find it in the text; or none
    #[arg(long, value_name = "FIELD", help_heading = HEADING)]
    time: Option<String>,
    /// The unit of timestamps that are plain numbers, such as s, ms, 100us or ns
    #[arg(long, value_name = "UNIT", help_heading = HEADING)]
    time_unit: Option<String>,
    /// The order of day, month and year in dates such as 01/02/03
    #[arg(long, value_name = "ORDER", value_parser = ["dmy", "mdy", "ymd"])]
    #[arg(help_heading = HEADING)]
    date_order: Option<String>,
    /// The time zone of timestamps that have none, such as +02:00
    #[arg(long, value_name = "OFFSET", help_heading = HEADING)]
    zone: Option<String>,
    /// The field with a message's sender; @text to guess it from the text; or none
    #[arg(long, value_name = "FIELD", help_heading = HEADING)]
    sender: Option<String>,
    /// The field with a message's receiver; @text to guess it from the text; or none
    #[arg(long, value_name = "FIELD", help_heading = HEADING)]
    receiver: Option<String>,
    /// The fields that are equal in a send and its receive, separated by commas; or none
    #[arg(long, value_name = "FIELDS", help_heading = HEADING)]
    match_by: Option<String>,
    /// In a counterexample, the actions that receive messages, separated by commas
    #[arg(long, value_name = "ACTIONS", help_heading = HEADING)]
    received_by: Option<String>,
    /// correct moves spans into the calls that took longer than they did [default: none]
    #[arg(long, value_name = "HOW", value_parser = ["none", "correct"], help_heading = HEADING)]
    skew: Option<String>,
}

impl TraceArgs {
    pub fn is_given(&self) -> bool {
        *self != TraceArgs::default()
    }

    /// Reads a command's input. With further files or any of these options, it must be a trace.
    pub fn read(&self, argument: &str) -> Result<Input, CliError> {
        self.read_until(argument, None)
    }

    /// The same for a command that may end the run at another time.
    pub fn read_until(&self, argument: &str, until: Option<Time>) -> Result<Input, CliError> {
        if !self.is_given() {
            return Input::read(argument, until);
        }
        Ok(Input::Trace(Box::new(self.read_trace(argument)?)))
    }

    pub fn read_trace(&self, argument: &str) -> Result<TraceInput, CliError> {
        let trace = match self.more.is_empty() {
            true => read_one(argument)?,
            false => TraceInput::of(Source::of_files(&self.files(argument)?).map_err(invalid)?),
        };
        Ok(self.apply(trace))
    }

    /// The names and contents of all files.
    pub fn files(&self, first: &str) -> Result<Vec<(String, Vec<u8>)>, CliError> {
        let arguments = || [first].into_iter().chain(self.more.iter().map(String::as_str));
        if let Some(other) = self.more.iter().find(|it| *it != "-" && !Path::new(it).exists()) {
            return Err(invalid(format!("unexpected argument '{other}': no such file")));
        }
        let mut files = Vec::new();
        for argument in arguments() {
            let raw = RawInput::read(argument, TRACE_BYTES_MAX)?;
            if !raw.is_file() {
                return Err(invalid(format!(
                    "{argument} is not a file; only the files of a trace can be given together"
                )));
            }
            check_length(raw.label(), &raw.bytes, TRACE_BYTES_MAX)?;
            // Says if a log has invalid bytes.
            raw.classify();
            let name = if raw.name.is_empty() { "stdin".to_string() } else { raw.name };
            files.push((name, raw.bytes));
        }
        // Nodes often write files of the same name, each into a directory of its own.
        if files.iter().map(|(name, _)| name).collect::<BTreeSet<_>>().len() < files.len() {
            files.iter_mut().zip(arguments()).for_each(|(file, path)| file.0 = path.to_string());
        }
        Ok(files)
    }

    /// Whether anything but further files is given.
    pub fn has_overrides(&self) -> bool {
        TraceArgs { more: Vec::new(), ..self.clone() }.is_given()
    }

    fn apply(&self, TraceInput { mut link, mut options }: TraceInput) -> TraceInput {
        let TraceLink { source, .. } = &mut link;
        if let Some(expression) = self.pattern.clone() {
            let delimiter = self.delimiter.clone().unwrap_or_default();
            source.rule = Some(Rule { expression, delimiter });
        }
        source.part = self.execution.clone().or(source.part.take());
        for (setting, value) in [
            (Setting::Format, &self.trace_format),
            (Setting::Host, &self.host),
            (Setting::Text, &self.text),
            (Setting::Clock, &self.clock),
            (Setting::Time, &self.time),
            (Setting::TimeUnit, &self.time_unit),
            (Setting::DateOrder, &self.date_order),
            (Setting::Zone, &self.zone),
            (Setting::Sender, &self.sender),
            (Setting::Receiver, &self.receiver),
            (Setting::MatchBy, &self.match_by),
            (Setting::ReceivedBy, &self.received_by),
            (Setting::Skew, &self.skew),
        ] {
            if let Some(value) = value {
                options = options.with(setting, value);
            }
        }
        TraceInput { link, options }
    }
}

/// Reads a link to a trace, or any text file as a trace, whatever it looks like.
fn read_one(argument: &str) -> Result<TraceInput, CliError> {
    let raw = RawInput::read(argument, TRACE_BYTES_MAX)?;
    let kind = raw.classify();
    let may_be_log = raw.is_file()
        && matches!(
            kind,
            InputKind::Link(_)
                | InputKind::Servers(_)
                | InputKind::History(_)
                | InputKind::Invalid(_)
        );
    match raw.parse(kind) {
        Ok(Input::Trace(trace)) => Ok(*trace),
        Ok(Input::Scenario(_) | Input::Experiment(_)) => {
            Err(invalid("the options for reading a trace do not apply to a scenario"))
        }
        Ok(Input::Diagram(..)) => {
            Err(invalid("the options for reading a trace do not apply to a Mermaid diagram"))
        }
        Err(_) if may_be_log => {
            let file = decode(&raw.bytes);
            if let Some(error) = file.invalid {
                note(error.warning(raw.label()).en);
            }
            Ok(TraceInput::of(Source::of_text(&raw.name, &file.log_content())))
        }
        Err(error) => Err(error),
    }
}
