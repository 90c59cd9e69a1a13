//! Reads a single run whose faults name nodes by their roles, as in `f=2000cL`.

use splitbrain::catalog::{self, PROTOCOLS};
use splitbrain::experiment::link::is_experiment;
use splitbrain::experiment::one_run;
use splitbrain::experiment::one_run::names_roles;
use splitbrain::experiment_runs::resolve_roles;
use splitbrain::scenario::imported_trace::is_linked;
use splitbrain::scenario::link::Decoded;
use splitbrain_code::link::is_test;
use splitbrain_renderer::input::InputKind;

use crate::error::{CliError, invalid};

/// The link of an input that is such a run.
pub fn link_of(kind: &InputKind) -> Result<Option<String>, CliError> {
    match kind {
        InputKind::Link(text) if is_experiment(text) || is_test(text) || is_linked(text) => {
            Ok(None)
        }
        InputKind::Link(text) => Ok(names_roles(text).then(|| text.to_string())),
        InputKind::Scenario(text) => one_run::link_of_file(text, PROTOCOLS).map_err(invalid),
        _ => Ok(None),
    }
}

/// Returns the run with numbers for its roles. `change` goes first, because another seed has
/// another leader.
pub fn resolve(
    link: &str,
    change: impl FnOnce(Decoded) -> Result<Decoded, CliError>,
) -> Result<Decoded, CliError> {
    let (scenario, aimed) = one_run::read(link, PROTOCOLS).map_err(invalid)?;
    let scenario = catalog::validate(scenario).map_err(invalid)?;
    let scenario = change(Decoded { scenario, provenance: None })?.scenario.to_scenario();
    let scenario = resolve_roles(scenario, &aimed).map_err(invalid)?;
    Ok(Decoded { scenario, provenance: None })
}
