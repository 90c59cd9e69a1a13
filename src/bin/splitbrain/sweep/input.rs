//! Reads an argument as an experiment: a link, or a file with the link's pairs after a `?`.

use std::path::Path;

use splitbrain::catalog::{self, PROTOCOLS, own_scripts};
use splitbrain::check::model_check::details::Caution;
use splitbrain::experiment::error::ExperimentError;
use splitbrain::experiment::experiment::Experiment;
use splitbrain::experiment::link;
use splitbrain::experiment::valid::ValidExperiment;
use splitbrain::experiment_runs::{ExperimentDecoding, read_experiment, validate_experiment};
use splitbrain::scenario::imported_trace::TRACE_BYTES_MAX;
use splitbrain::scenario::link::decode;
use splitbrain::scenario::text::{LINK_KEY, text_of_link};
use splitbrain::scenario::typed;
use splitbrain_renderer::input::InputKind;
use splitbrain_renderer::open::has_run_extension;
use splitbrain_steps::Source;

use crate::constants::Constants;
use crate::error::{CliError, invalid};
use crate::input::{Input, RawInput};
use crate::sweep::roles;
use crate::text_scenario::{TextScenario, repeat};
use crate::warnings;

/// Splits `lease.sb?runs=100` into the file and the pairs; `None` if the argument is not like that.
pub fn split_file(argument: &str) -> Option<(&str, &str)> {
    let (file, pairs) = argument.split_once('?')?;
    let is_file = file == "-" || has_run_extension(file);
    (is_file && !file.contains("://") && !Path::new(argument).exists()).then_some((file, pairs))
}

/// Returns the link that an argument stands for, and whether it is the argument's own text.
fn link_of(argument: &str) -> Result<(String, bool), CliError> {
    let (source, pairs) = split_file(argument).unwrap_or((argument, ""));
    let raw = RawInput::read(source, TRACE_BYTES_MAX)?;
    let kind = raw.classify();
    match &kind {
        InputKind::Steps(text) => {
            Ok((TextScenario { path: raw.path(), text, keys: pairs }.experiment_link()?, false))
        }
        InputKind::Link(shared) => match text_of_link(shared) {
            Some(text) => Ok((link_of_shared_text(shared, &text, pairs)?, false)),
            None => link_with(&raw, kind, pairs),
        },
        _ => link_with(&raw, kind, pairs),
    }
}

/// The experiment for a link that carries the text of its run, which alone has the roles.
fn link_of_shared_text(shared: &str, text: &str, pairs: &str) -> Result<String, CliError> {
    let run = decode(shared, PROTOCOLS).map_err(invalid)?.scenario;
    let (_, appended) = shared.rsplit_once(LINK_KEY).unwrap_or_default();
    let keys = Vec::from_iter(appended.trim().split('&').skip(1).chain([pairs])).join("&");
    let source = Source { text, script: own_scripts::script_of(&run), keys: &keys };
    repeat("the link's text", source)
}

/// Like `link_of`, for an input that has been read and the pairs after its name.
pub fn link_with(raw: &RawInput, kind: InputKind, pairs: &str) -> Result<(String, bool), CliError> {
    if let InputKind::Link(text) = &kind
        && pairs.is_empty()
        && link::is_experiment(text)
    {
        return Ok((text.to_string(), true));
    }
    if let Some(link) = roles::link_of(&kind)? {
        let is_as_written = matches!(kind, InputKind::Link(_)) && pairs.is_empty();
        return Ok((
            if pairs.is_empty() { link } else { link::replace_pairs(&link, pairs) },
            is_as_written,
        ));
    }
    let as_written = match &kind {
        InputKind::Link(text) if pairs.is_empty() => Some(text.to_string()),
        _ => None,
    };
    match (raw.parse(kind)?, as_written) {
        (Input::Diagram(..), _) => Err(crate::input::not_simulated()),
        (Input::Trace(_), _) => Err(invalid("a trace is one recorded run, and can't be repeated")),
        (_, Some(text)) => Ok((text, true)),
        (Input::Scenario(decoded), None) => {
            Ok((link::with_pairs(&decoded.scenario, pairs, PROTOCOLS).map_err(invalid)?, false))
        }
        (Input::Experiment(experiment), None) => {
            Ok((format!("{}&{pairs}", experiment.link()), false))
        }
    }
}

/// Reads an experiment. `measure` is the key of the measure to use if the link names none.
pub fn read(argument: &str, measure: Option<&str>) -> Result<ValidExperiment, CliError> {
    let (text, is_as_written) = link_of(argument)?;
    let mut payload = link::payload(&text);
    let written = if is_as_written { payload.len() } else { 0 };
    let has_measure = payload.split(['?', '&']).any(|pair| pair.starts_with("measure="));
    if !has_measure && let Some(measure) = measure {
        payload += &format!("{}measure={measure}", if payload.contains('?') { '&' } else { '?' });
    }
    read_experiment(&payload).map_err(|error| {
        // A position in what was added here would mean nothing to the user.
        let position = error.position.filter(|at| *at <= written);
        let error = ExperimentError { position, ..error };
        invalid(catalog::hints::with_hint(&error, error.unknown.as_deref()))
    })
}

/// The warnings about the pairs that were typed in the argument of an experiment.
pub fn warnings_of(argument: &str, experiment: &Experiment, set: &Constants) -> Vec<Caution> {
    let of_file = split_file(argument).map(|(_, pairs)| pairs.to_string());
    let pairs = of_file.or_else(|| typed::pairs_of(argument)).unwrap_or_default();
    warnings::of_pairs(&pairs, &experiment.scenario, set)
}

/// Returns the experiment with these constants in its script.
pub fn with_constants(
    experiment: ValidExperiment,
    constants: &Constants,
) -> Result<ValidExperiment, CliError> {
    if constants.is_empty() {
        return Ok(experiment);
    }
    let scenario = catalog::validate(experiment.scenario.clone()).map_err(invalid)?;
    let scenario = constants.in_scenario(scenario)?.to_scenario();
    let changed = Experiment { scenario, ..experiment.to_experiment() };
    match validate_experiment(changed) {
        Ok(ExperimentDecoding::Done(experiment)) => Ok(experiment),
        Ok(ExperimentDecoding::NeedsChunk(file)) => {
            Err(invalid(format!("{file:?} has not loaded")))
        }
        Err(error) => Err(invalid(error)),
    }
}
