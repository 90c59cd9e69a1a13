//! Opens a link or a file with the functions that the page uses. All chunks have to be there.

use std::fmt::Display;

use splitbrain_catalog::{self as catalog, own_scripts};
use splitbrain_code::link as test_link;
use splitbrain_experiment::link::{is_experiment, with_pairs};
use splitbrain_experiment::one_run;
use splitbrain_experiment::valid::ValidExperiment;
use splitbrain_experiment_runs::{
    Repetition, asks_for_experiment, read_experiment, repeat, resolve_roles,
};
use splitbrain_import::trace::read::{self as trace, TraceLink};
use splitbrain_mermaid::Parsed;
use splitbrain_mermaid::detect::EXTENSIONS as MERMAID_EXTENSIONS;
use splitbrain_render::destination::{MODEL_CHECK, example_name, gallery_section};
use splitbrain_scenario::address::payload_of;
use splitbrain_scenario::file::from_json;
use splitbrain_scenario::input::SCRIPT_EXTENSION;
use splitbrain_scenario::link::{self, Decoded};
use splitbrain_scenario::text::EXTENSION;
use splitbrain_scenario::typed;
use splitbrain_scenario::validate::ValidScenario;
use splitbrain_steps::{Example, Source};

use crate::destination::Destination;
use crate::input::{InputKind, classify};

pub enum Opened {
    Run(Box<Decoded>),
    Trace(Box<TraceLink>, Box<trace::Options>),
    Diagram(Box<Parsed>),
    Experiment(ValidExperiment),
    /// A part of the page that has nothing to draw, such as the gallery or the test of a program.
    Page,
}

/// Opens a payload or a whole address, or says why the page would not.
pub fn open_link(link: &str) -> Result<Opened, String> {
    grown_unless(typed::link_fixes_length(link), read_link(link)?)
}

/// Lengthens a run to its last fault or request, unless its length `is_fixed`.
fn grown_unless(is_fixed: bool, opened: Opened) -> Result<Opened, String> {
    match opened {
        Opened::Run(mut run) if !is_fixed => {
            run.scenario = catalog::growth::grown_to_inputs(run.scenario).map_err(text)?;
            Ok(Opened::Run(run))
        }
        other => Ok(other),
    }
}

/// Whether an input, or the `pairs` after the name of its file, fix the length of its run.
pub fn fixes_length(input: &InputKind, pairs: &str) -> bool {
    match input {
        _ if typed::pairs_fix_length(pairs) => true,
        InputKind::Link(link) => typed::link_fixes_length(link),
        InputKind::Scenario(file) => typed::file_fixes_length(file),
        _ => false,
    }
}

fn read_link(link: &str) -> Result<Opened, String> {
    let payload = payload_of(link);
    match Destination::of(link) {
        Destination::Code if test_link::is_test(link) => {
            test_link::decode(link).map(|_| Opened::Page).map_err(|error| error.en)
        }
        Destination::Code | Destination::History => Ok(Opened::Page),
        Destination::Write => match example_name(link).and_then(Example::named) {
            Some(_) => Ok(Opened::Page),
            None => Err(format!("there is no example \"{payload}\"")),
        },
        Destination::Servers => {
            splitbrain_servers::link::decode(link).map(|_| Opened::Page).map_err(text)
        }
        Destination::Diagram => {
            let diagram = splitbrain_mermaid::link::decode(link).map_err(text)?;
            open_diagram("link", &diagram).map(Opened::Diagram)
        }
        Destination::Trace => {
            let (link, options) = trace::decode_with(link).map_err(text)?;
            Ok(Opened::Trace(Box::new(link), Box::new(options)))
        }
        Destination::Experiment if is_experiment(link) => {
            read_experiment(link).map(Opened::Experiment).map_err(text)
        }
        Destination::Experiment => {
            let (scenario, aimed) = one_run::read(link, &catalog::protocols()).map_err(text)?;
            resolve_roles(scenario, &aimed).map(run).map_err(text)
        }
        Destination::Run if payload == MODEL_CHECK || gallery_section(&payload).is_some() => {
            Ok(Opened::Page)
        }
        Destination::Run => {
            let decoded = link::decode(link, &catalog::protocols())
                .map_err(|error| catalog::hints::with_hint(&error, error.unknown()))?;
            Ok(Opened::Run(Box::new(decoded)))
        }
    }
}

/// The script or scenario file that the first line of a figure's block names, with or without keys;
/// `None` for a link. The plugins decide by the same rule.
pub fn named_file(run: &str) -> Option<&str> {
    let file = run.split('?').next()?;
    has_run_extension(file).then_some(file)
}

/// Whether a name is that of a script, a scenario file or a diagram.
pub fn has_run_extension(name: &str) -> bool {
    let mut endings = [SCRIPT_EXTENSION, ".json", EXTENSION].into_iter().chain(MERMAID_EXTENSIONS);
    endings.any(|ending| name.ends_with(ending))
}

/// Reads a Mermaid diagram. The error begins with `FILE:LINE: `.
pub fn open_diagram(file: &str, text: &str) -> Result<Box<Parsed>, String> {
    let parsed = splitbrain_mermaid::parse(text);
    match &parsed.error {
        Some(error) => Err(format!("{}:{error}", if file.is_empty() { "input" } else { file })),
        None => Ok(Box::new(parsed)),
    }
}

/// Resolves a scenario's steps, and returns the run with its warnings. Those and the error begin
/// with `FILE:LINE: `.
pub fn open_steps(file: &str, source: Source) -> Result<(Opened, Vec<String>), String> {
    let placed = |diagnostic| format!("{file}:{diagnostic}");
    if asks_for_experiment(source.keys) {
        let Repetition { link, notes } = repeat(source).map_err(placed)?;
        return Ok((read_link(&link)?, notes.into_iter().map(placed).collect()));
    }
    let resolved = splitbrain_steps::resolve(source).map_err(|failure| placed(failure.error))?;
    Ok((run(resolved.scenario), resolved.warnings.into_iter().map(placed).collect()))
}

/// Opens a file, or text that was given in its place. `name` may be empty, and may end in the keys
/// of a link, as in `lease.sb?fixed=true`.
pub fn open_file(name: &str, bytes: &[u8]) -> Result<Opened, String> {
    let (file, keys) = name.split_once('?').unwrap_or((name, ""));
    let kind = classify(file, bytes);
    if let InputKind::Steps(text) = &kind
        && asks_for_experiment(keys)
    {
        return Ok(open_steps(file, Source { text, keys, script: None })?.0);
    }
    let is_fixed = fixes_length(&kind, keys);
    let opened = match read_file(file, kind)? {
        opened if file == name => opened,
        Opened::Run(run) => {
            read_link(&with_pairs(&run.scenario, keys, &catalog::protocols()).map_err(text)?)?
        }
        _ => return Err(format!("{file} is not a run, so it takes no keys")),
    };
    grown_unless(is_fixed, opened)
}

fn read_file(name: &str, kind: InputKind) -> Result<Opened, String> {
    match kind {
        InputKind::Steps(text) => {
            Ok(open_steps(name, Source { text: &text, ..Source::default() })?.0)
        }
        InputKind::Mermaid(text) => open_diagram(name, &text).map(Opened::Diagram),
        InputKind::Link(link) => read_link(&link),
        InputKind::Scenario(file) => {
            match one_run::link_of_file(&file, &catalog::protocols()).map_err(text)? {
                Some(with_roles) => read_link(&with_roles),
                None => {
                    let decoded = from_json(&file, &catalog::protocols()).map_err(text)?;
                    Ok(Opened::Run(Box::new(decoded)))
                }
            }
        }
        InputKind::Script(script) => {
            let scenario = own_scripts::scenario(&script).map_err(|error| {
                let [message, _] = error.with_place(&script);
                format!("{name}:{message}")
            })?;
            catalog::validate(scenario).map(run).map_err(text)
        }
        InputKind::Servers(source) if !source.text.trim().contains('\n') => read_link(&source.text),
        InputKind::Trace(source) | InputKind::Servers(source) => {
            let link = TraceLink { source, ..TraceLink::default() };
            Ok(Opened::Trace(Box::new(link), Box::default()))
        }
        InputKind::History(_) => Err("this is a client history, not a run or a trace".into()),
        InputKind::Picture => Err("this is a picture with no embedded link".into()),
        InputKind::Binary => Err("this is not text".into()),
        InputKind::Invalid(invalid) => Err(invalid.refusal(name).en),
    }
}

fn run(scenario: ValidScenario) -> Opened {
    Opened::Run(Box::new(Decoded { scenario, provenance: None }))
}

fn text(error: impl Display) -> String {
    error.to_string()
}
