//! Parameters whose defaults suit one run, but would decide the answer of an experiment. New
//! experiments tie them to what is varied or measured, and their links say so.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_presentation::measures::Measure;
use splitbrain_scenario::problem::say_param;
use splitbrain_scenario::registry::{self, ProtocolInfo};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::params::ParamSpec;

use crate::error::ExperimentError;
use crate::experiment::Experiment;
use crate::valid::measures_of;

pub const ELECTION: &str = "election";
pub(crate) const SPREAD: &str = "spread";
/// The pair of a link that draws each election timeout from T to 2T, as etcd does.
pub(crate) const SPREAD_PAIR: &str = "spread=election";
pub(crate) const KEYS: &str = "keys";
const NODES: &str = "n";

/// Chance then changes a node's load by about 2%.
const KEYS_PER_NODE: u32 = 2_000;
/// With fewer, chance changes it by more than 4%.
const KEYS_PER_NODE_MIN: u32 = 500;
/// More would make runs slow.
const KEYS_MAX: u32 = 200_000;

fn spec(scenario: &Scenario, key: &str, infos: &[ProtocolInfo]) -> Option<ParamSpec> {
    registry::find(infos, scenario.protocol)?.specs.iter().find(|spec| spec.key == key).copied()
}

fn timeouts(scenario: &Scenario, infos: &[ProtocolInfo]) -> Option<(ParamSpec, ParamSpec)> {
    spec(scenario, ELECTION, infos).zip(spec(scenario, SPREAD, infos))
}

pub(crate) fn varies(experiment: &Experiment, key: &str) -> bool {
    experiment.vary.iter().any(|vary| vary.key == key)
}

/// Whether the protocol draws its timeouts from T to 2T by default, and the scenario has not chosen
/// another range.
pub fn has_usual_spread(scenario: &Scenario, infos: &[ProtocolInfo]) -> bool {
    timeouts(scenario, infos).is_some_and(|(election, spread)| {
        let usual = [spread.default, scenario.params.get(&election)];
        election.default == spread.default && usual.contains(&scenario.params.get(&spread))
    })
}

/// Sets the spread of a setting to its election timeout, and returns whether it did. Another side
/// keeps a spread that differs from that of the `first`.
pub(crate) fn tie_spread(
    setting: &mut Scenario,
    first: &Scenario,
    infos: &[ProtocolInfo],
) -> Result<bool, ExperimentError> {
    let (_, of_first) = timeouts(first, infos).ok_or_else(|| {
        let en = "spread=election needs a protocol with both parameters";
        ExperimentError::new(SPREAD, en, "spread=election 要求协议同时具有这两个参数")
    })?;
    let is_same = |(_, spread): &(_, _)| setting.params.get(spread) == first.params.get(&of_first);
    let Some((election, spread)) = timeouts(setting, infos).filter(is_same) else {
        return Ok(false);
    };
    let timeout = setting.params.get(&election).to_string();
    let set = setting.params.set(&[spread], SPREAD, &timeout);
    set.map(|()| true).map_err(|error| ExperimentError::of(SPREAD, say_param(&error)))
}

/// The parameter for the number of keys and the size of the largest cluster, if balance is measured
/// with a fixed number of keys.
fn keys_and_nodes(experiment: &Experiment, infos: &[ProtocolInfo]) -> Option<(ParamSpec, u32)> {
    let scenario = &experiment.scenario;
    let applies =
        measures_of(experiment).any(|it| it == Measure::Peak) && !varies(experiment, KEYS);
    if !applies {
        return None;
    }
    let keys = spec(scenario, KEYS, infos)?;
    let varied = experiment.vary.iter().filter(|vary| vary.key == NODES);
    let largest = varied.flat_map(|vary| &vary.values).filter_map(|text| text.parse().ok()).max();
    Some((keys, largest.unwrap_or(scenario.params.number(&spec(scenario, NODES, infos)?))))
}

/// Gives an experiment on balance enough keys, unless its scenario has chosen their number.
pub fn add_keys(experiment: &mut Experiment, infos: &[ProtocolInfo]) {
    let Some((keys, nodes)) = keys_and_nodes(experiment, infos) else { return };
    let params = &mut experiment.scenario.params;
    if params.get(&keys) == keys.default {
        let count = nodes.max(1).saturating_mul(KEYS_PER_NODE).min(KEYS_MAX);
        params.set(&[keys], KEYS, &count.to_string()).expect("the count is in range");
    }
}

/// Warns if the peak load is mostly chance.
pub(crate) fn keys_note(experiment: &Experiment, infos: &[ProtocolInfo]) -> Option<LocalizedText> {
    let (keys, nodes) = keys_and_nodes(experiment, infos)?;
    let count = experiment.scenario.params.number(&keys);
    (count < nodes.saturating_mul(KEYS_PER_NODE_MIN)).then(|| {
        localized!(
            "With only {count} keys, chance raises the peak load even on a balanced ring; raise \
             \"keys\"",
            "只有 {count} 个键时，即使环是均衡的，随机波动也会抬高峰值负载；请加大“keys”"
        )
    })
}
