//! The link of an experiment: that of a scenario, with some more keys.
//!
//! ```text
//! raft?n=5&q=none&f=0c6&runs=1000&vary=spread-20-100-450.latency-3-11&measure=leader
//! raft?load=50-30&chaos=crash-2000-200.heal-8000&measure=answered
//! ```

pub(crate) mod reader;
pub mod values;

use splitbrain_presentation::measures::{DEADLINE_MS_DEFAULT, Measure};
use splitbrain_scenario::address::{payload_of, without_appended};
use splitbrain_scenario::link::repair::is_of_links;
use splitbrain_scenario::link::syntax::print_time;
use splitbrain_scenario::link::{checksum, compressed};
use splitbrain_scenario::registry::ProtocolInfo;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario::validate::ValidScenario;
use splitbrain_sim::fault::TimedFault;

pub use self::reader::{UNTIL_DEFAULT, read, with_defaults};
use crate::error::ExperimentError;
use crate::experiment::Experiment;
use crate::goal::Goal;
use crate::regions;
use crate::roles;
use crate::template;
use crate::tied::{SPREAD, SPREAD_PAIR};
use crate::valid::ValidExperiment;

/// The keys that make a link an experiment's. No protocol may have a parameter with one of these
/// names.
pub const KEYS: [&str; 8] =
    ["runs", "vary", "measure", "load", "chaos", "goal", DEADLINE, regions::KEY];
const DEADLINE: &str = "deadline";

/// Whether the link in a text has one of the [`KEYS`] or `spread=election`.
pub fn is_experiment(text: &str) -> bool {
    has_pair(text, is_own_pair)
}

pub(crate) fn has_pair(text: &str, is_it: fn(&str) -> bool) -> bool {
    payload(text).split(['?', '&']).skip(1).any(is_it)
}

/// Whether a pair such as `runs=100` belongs to an experiment, and not to its scenario.
pub fn is_own_pair(pair: &str) -> bool {
    KEYS.contains(&key_of(pair)) || pair == SPREAD_PAIR
}

fn key_of(pair: &str) -> &str {
    pair.split('=').next().unwrap_or(pair)
}

/// Returns the payload of the link in a text, as `payload_of` does, but with any pairs that follow
/// a packed link.
pub fn payload(text: &str) -> String {
    let mut payload = payload_of(text);
    if compressed::is_packed(&payload)
        && let Some((_, rest)) = text.split_once(&payload)
        && let Some(query) = rest.split(|c| !is_of_links(c)).next()
        && query.strip_prefix('?').is_some_and(|pairs| pairs.split('&').any(is_own_pair))
    {
        payload.push_str(query.trim_end_matches('.'));
    }
    without_appended(&payload).to_string()
}

/// Returns the payload of an experiment's link, with its checksum.
pub fn write(experiment: &ValidExperiment) -> String {
    experiment.link().to_string()
}

/// Returns the link of a scenario with further pairs, such as `runs=100&until=500`. They replace
/// the scenario's own.
pub fn with_pairs(
    scenario: &Scenario,
    pairs: &str,
    infos: &[ProtocolInfo],
) -> Result<String, ExperimentError> {
    let untitled = Experiment::new(scenario.clone(), Measure::Broken);
    Ok(replace_pairs(&template::payload(&untitled, scenario.clone(), infos)?, pairs))
}

/// Returns the link of a writer's scenario, with its title, its names and its length. `aimed` are
/// further faults, which name roles.
pub fn with_aims(
    scenario: &ValidScenario,
    aimed: &[TimedFault],
    infos: &[ProtocolInfo],
) -> Result<String, ExperimentError> {
    let written =
        Experiment::new(scenario.to_scenario(), Measure::Broken).written_like(scenario, infos);
    let mut pairs = format!("until={}", print_time(scenario.until));
    if !aimed.is_empty() {
        pairs += &format!("&{}", roles::pair(&scenario.faults, aimed));
    }
    Ok(replace_pairs(&template::payload(&written, scenario.to_scenario(), infos)?, &pairs))
}

/// Returns a readable link with further pairs, which replace its own.
pub fn replace_pairs(link: &str, pairs: &str) -> String {
    let (id, own) = unsealed(link);
    let mut all: Vec<&str> = own.collect();
    if !pairs.is_empty() {
        all.retain(|pair| pairs.split('&').all(|added| key_of(added) != key_of(pair)));
        all.extend(pairs.split('&'));
    }
    format!("{id}?{}", all.join("&"))
}

/// Splits a readable link into its id and the pairs after any seal.
fn unsealed(link: &str) -> (&str, impl Iterator<Item = &str>) {
    let (id, query) = link.split_once('?').unwrap_or((link, ""));
    (id, query.split('&').skip_while(|pair| key_of(pair) == "c"))
}

/// Adds the experiment's pairs to the readable link of its scenario. It always has `until`, `runs`
/// and `measure`, so that its meaning doesn't depend on their defaults.
pub(crate) fn sealed(experiment: &Experiment, scenario_link: &str) -> String {
    let (id, pairs) = unsealed(scenario_link);
    let mut pairs: Vec<String> = pairs.map(String::from).collect();
    // The varied values may need a later epoch than that which ends the scenario's link.
    pairs.pop();

    if !pairs.iter().any(|pair| pair.starts_with("until=")) {
        pairs.push(format!("until={}", print_time(experiment.scenario.until)));
    }
    if !experiment.aimed.is_empty() {
        pairs.retain(|pair| key_of(pair) != "f");
        pairs.push(roles::pair(&experiment.scenario.faults, &experiment.aimed));
    }
    if experiment.ties_spread {
        pairs.retain(|pair| key_of(pair) != SPREAD);
        pairs.push(SPREAD_PAIR.to_string());
    }
    if experiment.deadline_ms != DEADLINE_MS_DEFAULT {
        pairs.push(format!("{DEADLINE}={}", experiment.deadline_ms));
    }
    pairs.extend(experiment.regions.map(regions::Regions::print));

    let values = [
        ("runs", experiment.runs.to_string()),
        ("vary", values::print_vary(&experiment.vary)),
        ("measure", experiment.measure.key().to_string()),
        ("load", experiment.load.map_or_default(values::print_load)),
        ("chaos", values::print_aimed_chaos(&experiment.chaos, &experiment.at_leader)),
        ("goal", experiment.goal.as_ref().map_or_default(Goal::print)),
    ];
    let own = values.into_iter().filter(|(_, value)| !value.is_empty());
    pairs.extend(own.map(|(key, value)| format!("{key}={value}")));
    pairs.push(format!("e={}", experiment.epoch()));

    checksum::seal(id, &pairs.join("&"))
}
