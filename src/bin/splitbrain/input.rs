//! Reads what an argument stands for: a link, a file or standard input.

use std::borrow::Cow;
use std::fs::{self, File};
use std::io::{self, Read};
use std::path::Path;

use splitbrain::catalog::growth::grown_to_inputs;
use splitbrain::catalog::hints::with_hint;
use splitbrain::catalog::{self, PROTOCOLS, own_scripts};
use splitbrain::check::model_check::details::Caution;
use splitbrain::experiment::valid::ValidExperiment;
use splitbrain::experiment_runs::read_experiment;
use splitbrain::scenario::imported_trace::TRACE_BYTES_MAX;
use splitbrain::scenario::link::error::{LinkError, LinkErrorKind};
use splitbrain::scenario::link::syntax::print_time;
use splitbrain::scenario::link::{self, Decoded};
use splitbrain::scenario::validate::ValidScenario;
use splitbrain::scenario::{file, typed};
use splitbrain::sim::time::Time;
use splitbrain_code::link::is_test;
use splitbrain_experiment_runs::asks_for_experiment;
use splitbrain_import::binary_kind;
use splitbrain_mermaid::Parsed;
use splitbrain_render::display::without_query;
use splitbrain_render::run::text_error;
use splitbrain_renderer::destination::Destination;
use splitbrain_renderer::input::{InputKind, classify_decoded};
use splitbrain_renderer::open::{fixes_length, has_run_extension, open_diagram};
use splitbrain_scenario::encoding::{InvalidText, decode, decode_text};
use splitbrain_servers::link as servers_link;

use crate::constants::Constants;
use crate::error::{CliError, file_error, invalid};
use crate::output::note;
use crate::protected;
use crate::sweep::input::{link_with, split_file};
use crate::sweep::roles;
use crate::test::links::{misplaced_file, misplaced_link};
use crate::text_scenario::{Change, TextScenario};
use crate::trace::TraceInput;
use crate::warnings;

/// The help of an argument that is read as an [`Input`].
pub const HELP: &str = "A scenario such as 'paxos.duel?n=5', a quoted link, a scenario file \
     (.scenario or .json), a script (.sb), a Mermaid diagram (.mmd), a saved image or a trace \
     from a real system (a log, JSON lines, spans, or a model checker's counterexample); - reads \
     standard input";
const STDIN: &str = "standard input";
/// An argument with one of these that is no link was probably meant as a file.
const EXTENSIONS: [&str; 10] =
    ["log", "txt", "edn", "jsonl", "ndjson", "out", "svg", "png", "wasm", "sbrec"];

/// What can be run or drawn.
pub enum Input {
    Scenario(Box<Decoded>),
    Trace(Box<TraceInput>),
    /// A Mermaid diagram, with its text.
    Diagram(Box<Parsed>, String),
    Experiment(ValidExperiment),
}

impl Input {
    /// Reads an argument, and prints its warnings.
    pub fn read(argument: &str, until: Option<Time>) -> Result<Input, CliError> {
        let (input, warnings) = Input::read_with(argument, &Constants::default(), until, &Ok)?;
        warnings::print(&warnings);
        Ok(input)
    }

    /// Reads an argument, and returns it with its warnings. `change` applies the command's options,
    /// among them `set`, before a run's steps, its roles and its length are settled. A text's steps
    /// stay in force up to `until`.
    pub fn read_with(
        argument: &str,
        set: &Constants,
        until: Option<Time>,
        change: Change,
    ) -> Result<(Input, Vec<Caution>), CliError> {
        let (source, added) = split_file(argument).unwrap_or((argument, ""));
        let raw = RawInput::read(source, TRACE_BYTES_MAX)?;
        let mut kind = raw.classify();

        if let InputKind::Steps(text) = &kind
            && asks_for_experiment(added)
        {
            let link = TextScenario { path: raw.path(), text, keys: added }.experiment_link()?;
            return Ok((raw.parse_link(&link)?, Vec::new()));
        }
        if let InputKind::Steps(text) = kind {
            let until = until.map(|until| format!("&until={}", print_time(until)));
            let keys = &format!("{added}{}", until.unwrap_or_default());
            let (run, warnings) =
                TextScenario { path: raw.path(), text: &text, keys }.read(change)?;
            return Ok((Input::Scenario(Box::new(run)), warnings));
        }

        let is_fixed = fixes_length(&kind, added) || set.has("until");
        let pairs = match &kind {
            InputKind::Link(link) if added.is_empty() => typed::pairs_of(link).unwrap_or_default(),
            _ => added.to_string(),
        };
        if source != argument {
            kind = InputKind::Link(link_with(&raw, kind, added)?.0.into());
        }

        let mut run = match roles::link_of(&kind)? {
            Some(link) => roles::resolve(&link, change)?,
            None => match raw.parse(kind)? {
                Input::Scenario(decoded) => change(*decoded)?,
                other => return Ok((other, Vec::new())),
            },
        };
        if !is_fixed {
            run.scenario = grown_to_inputs(run.scenario).map_err(invalid)?;
        }

        let warnings = warnings::of_pairs(&pairs, &run.scenario, set);
        Ok((Input::Scenario(Box::new(run)), warnings))
    }
}

/// Reads an argument that has to be a scenario, and returns it with its warnings. `defaults` apply
/// only if it has a script, and `set` overrides them.
pub fn read_scenario(
    argument: &str,
    set: &Constants,
    defaults: &Constants,
) -> Result<(ValidScenario, Vec<Caution>), CliError> {
    let all = defaults.then(set);
    let (input, warnings) = Input::read_with(argument, &all, None, &|decoded| {
        let has_script = own_scripts::script_of(&decoded.scenario).is_some();
        let constants = if has_script { &all } else { set };
        Ok(Decoded { scenario: constants.in_scenario(decoded.scenario)?, ..decoded })
    })?;
    match input {
        Input::Scenario(decoded) => Ok((decoded.scenario, warnings)),
        Input::Trace(_) => Err(invalid("expected a scenario, but this is a trace")),
        Input::Diagram(..) => Err(not_simulated()),
        Input::Experiment(_) => Err(not_one_run()),
    }
}

/// The error of a command that simulates, and was given a diagram.
pub fn not_simulated() -> CliError {
    invalid("a Mermaid diagram is drawn as written, not simulated; use splitbrain render or open")
}

fn diagram(label: &str, text: String) -> Result<Input, CliError> {
    Ok(Input::Diagram(open_diagram(label, &text).map_err(invalid)?, text))
}

/// The error of a command that takes one run, and was given an experiment.
pub fn not_one_run() -> CliError {
    invalid(
        "this link is an experiment, not one run; use splitbrain sweep, whose --csv has the link \
         of each run",
    )
}

/// The bytes that an argument stands for.
pub struct RawInput<'a> {
    argument: &'a str,
    /// The name of the file without its folder; empty if there is no file.
    pub name: String,
    pub bytes: Vec<u8>,
}

impl<'a> RawInput<'a> {
    /// Reads a file or standard input; any other argument is its own content. A file with keys, as
    /// in `lease.sb?fixed=true`, becomes a link.
    pub fn read(argument: &'a str, bytes_max: usize) -> Result<RawInput<'a>, CliError> {
        if let Some((file, keys)) = split_file(argument) {
            let raw = RawInput::read(file, TRACE_BYTES_MAX)?;
            let bytes = match raw.classify() {
                InputKind::Steps(text) => {
                    TextScenario { path: file, text: &text, keys }.link()?.into_bytes()
                }
                kind => link_with(&raw, kind, keys)?.0.into_bytes(),
            };
            return Ok(RawInput { argument, name: String::new(), bytes });
        }
        // A named pipe counts as a file, for `<(command)`.
        let is_file = fs::metadata(argument).is_ok_and(|metadata| !metadata.is_dir())
            || has_run_extension(argument);
        let (name, bytes) = if argument == "-" {
            (None, read_bytes(argument, bytes_max)?)
        } else if is_file {
            (Path::new(argument).file_name(), read_bytes(argument, bytes_max)?)
        } else {
            (None, without_query(argument).as_bytes().to_vec())
        };
        let name = name.unwrap_or_default().to_string_lossy().into_owned();
        Ok(RawInput { argument, name, bytes })
    }

    /// Classifies the input, and says so if it is a log with invalid bytes.
    pub fn classify(&self) -> InputKind<'_> {
        let file = decode(&self.bytes);
        let kind = classify_decoded(&self.name, &file);
        if let (InputKind::Trace(_), Some(error)) = (&kind, file.invalid) {
            note(error.warning(self.label()).en);
        }
        kind
    }

    /// The path of the file, or else `-`.
    pub fn path(&self) -> &str {
        if self.name.is_empty() { "-" } else { self.argument }
    }

    /// Whether the bytes come from a file or standard input, and not from the argument itself.
    pub fn is_file(&self) -> bool {
        !self.name.is_empty() || self.argument == "-"
    }

    /// What error messages call the input.
    pub fn label(&self) -> &str {
        if self.name.is_empty() { STDIN } else { self.argument }
    }

    pub fn parse(&self, kind: InputKind) -> Result<Input, CliError> {
        if let Some(link) = roles::link_of(&kind)? {
            return Ok(Input::Scenario(Box::new(roles::resolve(&link, Ok)?)));
        }

        let label = self.label();
        let decoded = match kind {
            InputKind::Steps(text) => {
                let (run, cautions) =
                    TextScenario { path: self.path(), text: &text, keys: "" }.read(&Ok)?;
                warnings::print(&cautions);
                Ok(run)
            }
            InputKind::Mermaid(text) => return diagram(label, text),
            InputKind::Trace(source) => return Ok(Input::Trace(Box::new(TraceInput::of(source)))),
            InputKind::Servers(source) if !source.text.trim().contains('\n') => {
                return self.parse_link(&source.text);
            }
            InputKind::Servers(source) => {
                note(format!(
                    "{label} is read as a log, but seems to list servers; splitbrain moved and the \
                     page show which keys move among them"
                ));
                return Ok(Input::Trace(Box::new(TraceInput::of(source))));
            }
            InputKind::Link(text) if text.trim().is_empty() && !self.name.is_empty() => {
                Err(invalid(format!("{label} is empty")))
            }
            InputKind::Link(text) => return self.parse_link(&text),
            InputKind::Scenario(text) => file::from_json(&text, PROTOCOLS)
                .map_err(|error| invalid(with_hint(&error, error.unknown_scenario()))),
            InputKind::Script(text) => {
                let scenario = own_scripts::scenario(&text).map_err(|error| {
                    let [message, _] = error.with_place(&text);
                    invalid(format!("{label}:{message}"))
                })?;
                let scenario = catalog::validate(scenario).map_err(invalid)?;
                Ok(Decoded { scenario, provenance: None })
            }
            InputKind::History(_) => Err(invalid(format!(
                "this is a client history, not a trace; try splitbrain judge {}",
                self.argument
            ))),
            InputKind::Picture => {
                Err(invalid(format!("{label} is a picture with no embedded link")))
            }
            InputKind::Binary => Err(binary_kind(&self.bytes).map_or_else(
                || invalid(format!("{label} is not text")),
                |kind| misplaced_file(label, kind),
            )),
            InputKind::Invalid(error) => {
                // A file that is too long may have been cut off within a character.
                check_length(label, &self.bytes, TRACE_BYTES_MAX)?;
                Err(not_text(label, error))
            }
        };
        Ok(Input::Scenario(Box::new(decoded?)))
    }

    fn parse_link(&self, text: &str) -> Result<Input, CliError> {
        match Destination::of(text) {
            Destination::Trace => Ok(Input::Trace(Box::new(TraceInput::decode(text)?))),
            Destination::Diagram if !self.looks_like_missing_file() => {
                diagram("link", splitbrain_mermaid::link::decode(text).map_err(invalid)?)
            }
            Destination::Experiment => {
                read_experiment(text).map(Input::Experiment).map_err(invalid)
            }
            Destination::Code if is_test(text) && !self.looks_like_missing_file() => {
                Err(misplaced_link(text))
            }
            Destination::Servers if !self.looks_like_missing_file() => {
                servers_link::decode(text).map_err(invalid)?;
                Err(invalid("this link holds servers, not a run; open it in the page"))
            }
            _ => match link::decode(text, PROTOCOLS) {
                Ok(decoded) => {
                    let error = text_error(text, &decoded.scenario);
                    warnings::print(error.map(|it| warnings::warning("text-error", it)).as_slice());
                    Ok(Input::Scenario(Box::new(decoded)))
                }
                Err(error) => Err(self.link_error(error)),
            },
        }
    }

    fn link_error(&self, mut error: LinkError) -> CliError {
        if self.looks_like_missing_file() {
            return invalid(format!("{}: no such file, and not a valid link", self.argument));
        }
        // A typed name that only begins like a scenario's is misspelt, and not cut off.
        if matches!(error.kind, LinkErrorKind::Cut { .. }) && error.text == self.argument {
            error.kind = LinkErrorKind::UnknownScenario;
        }
        invalid(with_hint(&error, error.unknown()))
    }

    pub fn looks_like_missing_file(&self) -> bool {
        let extension = Path::new(self.argument).extension().unwrap_or_default();
        let is_path = self.argument.contains('/') || EXTENSIONS.iter().any(|it| extension == *it);
        self.name.is_empty() && is_path && !self.argument.contains(['#', '?'])
    }
}

/// What error messages call a file, or standard input for `-`.
pub fn label(path: &str) -> &str {
    if path == "-" { STDIN } else { path }
}

/// Reads a text file, or standard input for `-`.
pub fn read_text(path: &str, bytes_max: usize) -> Result<String, CliError> {
    let bytes = read_bytes(path, bytes_max)?;
    if let Some(kind) = binary_kind(&bytes) {
        return Err(misplaced_file(label(path), kind));
    }
    check_length(label(path), &bytes, bytes_max)?;
    let text = decode_text(&bytes).map_err(|error| not_text(label(path), error))?;
    // A long file that needs no decoding is not copied.
    if matches!(text, Cow::Borrowed(text) if text.len() == bytes.len()) {
        return String::from_utf8(bytes).map_err(invalid);
    }
    Ok(text.into_owned())
}

pub fn check_length(label: &str, bytes: &[u8], bytes_max: usize) -> Result<(), CliError> {
    if bytes.len() <= bytes_max {
        return Ok(());
    }
    let megabytes = bytes_max >> 20;
    Err(invalid(format!("{label} is larger than the limit of {megabytes} MB")))
}

/// Reads at most one byte more than allowed, which is enough to notice that the input is too long.
pub fn read_bytes(path: &str, bytes_max: usize) -> Result<Vec<u8>, CliError> {
    let mut bytes = Vec::new();
    let source = open(path)?;
    source.take(bytes_max as u64 + 1).read_to_end(&mut bytes).map_err(file_error(label(path)))?;
    Ok(bytes)
}

/// Opens a file, or standard input for `-`.
pub fn open(path: &str) -> Result<Box<dyn Read>, CliError> {
    protected::add(path);
    if path == "-" {
        return Ok(Box::new(io::stdin().lock()));
    }
    Ok(Box::new(File::open(path).map_err(file_error(path))?))
}

pub fn not_text(label: &str, error: InvalidText) -> CliError {
    invalid(error.refusal(label).en)
}
