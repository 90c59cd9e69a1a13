//! Starts the searches of a scenario, with the protocols of the catalog.

use splitbrain_catalog::{constructor, entry, sandboxes};
use splitbrain_explorer::settings::Settings;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario::validate::{ScenarioError, ValidScenario};

use crate::model_check::{self, ModelCheck};
use crate::violation_search::{self, SearchScope, ViolationSearch};

/// Starts a search of every schedule within `scope` for a violation of a property.
pub fn search_violation(
    scenario: &ValidScenario,
    scope: SearchScope,
    settings: Settings,
) -> Result<Box<dyn ViolationSearch>, ScenarioError> {
    violation_search::start(&search_start(scenario), constructor(scenario)?, scope, settings)
}

/// Starts model checking the scenario, which gives a verdict for each property within `scope`.
pub fn model_check(
    scenario: &ValidScenario,
    scope: SearchScope,
    settings: Settings,
) -> Result<Box<dyn ModelCheck>, ScenarioError> {
    model_check::start(&search_start(scenario), constructor(scenario)?, scope, settings)
}

/// Returns the scenario from which a search starts. It keeps its gallery entry (`base`) only if
/// that is a challenge or an exercise, whose answers are judged by the entry. Otherwise a
/// counterexample is a scenario of its own, based at most on the entry's sandbox.
fn search_start(scenario: &Scenario) -> Scenario {
    let entry = scenario.base.and_then(entry);
    let entry = entry.filter(|entry| entry.challenge.is_some() || entry.is_exercise);
    let base = entry.map(|entry| entry.id).or_else(|| sandboxes::bare_base(scenario));
    Scenario { base, ..scenario.clone() }.unnamed()
}
