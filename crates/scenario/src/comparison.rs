//! Comparisons: several runs side by side under one script. The script is the requests, faults,
//! seed, network and disks of a scenario; each side plays it with another protocol or other rules.
//!
//! The script may name every node that some side has. A side leaves out faults at nodes that it
//! does not have and requests that its protocol does not understand, and says so. A partition is
//! drawn among the nodes that a side has.

use splitbrain_sim::fault::TimedFault;
use splitbrain_sim::params::Params;

use crate::numbering::Numbering;
use crate::problem::ScenarioError;
use crate::registry::{self, ProtocolInfo};
use crate::scenario::{Scenario, TimedRequest};
use crate::validate::{self, ValidScenario};

/// The largest number of sides, with the scenario's own.
pub const SIDES_MAX: usize = 3;
/// The same if all sides have clients that read and write: then each side can be shown as a row.
pub const ROWS_MAX: usize = 8;

/// A further side of a comparison: its protocol and parameters. The script is the scenario's.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Variant {
    pub protocol: &'static str,
    pub params: Params,
}

/// One side of a scenario, as a scenario that stands alone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Part {
    /// It has no further sides.
    pub scenario: Scenario,
    pub mapping: ScriptMapping,
}

/// The parts of the shared script that a side has, as positions in the script.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ScriptMapping {
    /// The position of each of the side's faults.
    pub faults: Vec<usize>,
    pub faults_left_out: Vec<usize>,
    pub requests_left_out: Vec<usize>,
}

pub fn count(scenario: &Scenario) -> usize {
    1 + scenario.compared_with.len()
}

/// The largest number of sides that a comparison of these protocols may have.
pub fn sides_max(scenario: &Scenario, protocols: &[ProtocolInfo]) -> usize {
    let beside = scenario.compared_with.iter().map(|side| side.protocol);
    let mut sides =
        beside.chain([scenario.protocol]).filter_map(|id| registry::find(protocols, id));
    if sides.all(|info| info.has_clients) { ROWS_MAX } else { SIDES_MAX }
}

/// The protocol and parameters of a side. Side 0 is the scenario's own.
pub fn side(scenario: &Scenario, index: usize) -> Option<Variant> {
    match index.checked_sub(1) {
        None => Some(Variant { protocol: scenario.protocol, params: scenario.params.clone() }),
        Some(beside) => scenario.compared_with.get(beside).cloned(),
    }
}

/// The only side of a scenario that is compared with nothing.
pub fn only_part(scenario: &ValidScenario) -> Part {
    let faults = (0..scenario.faults.len()).collect();
    Part {
        scenario: scenario.to_scenario(),
        mapping: ScriptMapping { faults, ..ScriptMapping::default() },
    }
}

/// Every side, in order.
pub fn parts(scenario: &Scenario, protocols: &[ProtocolInfo]) -> Result<Vec<Part>, ScenarioError> {
    let sides = (0..count(scenario)).filter_map(|index| side(scenario, index)).enumerate();
    let numbering = numbering(scenario, protocols)?;
    sides.map(|(index, side)| part((scenario, &numbering), index, side, protocols)).collect()
}

fn part(
    (whole, numbering): (&Scenario, &Numbering),
    index: usize,
    side: Variant,
    protocols: &[ProtocolInfo],
) -> Result<Part, ScenarioError> {
    let (info, names) =
        protocol_and_names(&side, protocols).map_err(|error| at_side(index, error))?;
    let mut part = Part {
        scenario: Scenario {
            protocol: side.protocol,
            base: if index == 0 { whole.base } else { None },
            params: side.params,
            compared_with: Vec::new(),
            ..whole.clone()
        },
        mapping: ScriptMapping::default(),
    };

    let (own, kept) = (&mut part.scenario, &mut part.mapping);
    own.network
        .links
        .retain(|ends, config| validate::exception(*ends, config, names.len()).is_ok());
    own.requests.clear();
    own.faults.clear();

    let accepts = (info.accepts)(&own.params);
    for (position, request) in whole.requests.iter().enumerate() {
        match validate::request(&accepts, request, names.len()) {
            Ok(()) => own.requests.push(request.clone()),
            Err(_) => kept.requests_left_out.push(position),
        }
    }

    let cluster = Numbering::new(names.len(), &whole.faults);
    for (position, timed) in whole.faults.iter().enumerate() {
        match in_cluster(timed, numbering, &cluster) {
            Some(timed) => {
                own.faults.push(timed);
                kept.faults.push(position);
            }
            None => kept.faults_left_out.push(position),
        }
    }
    Ok(part)
}

/// A fault of the script in a smaller cluster; `None` if it names a node that is not there.
fn in_cluster(timed: &TimedFault, script: &Numbering, cluster: &Numbering) -> Option<TimedFault> {
    script.fault_in(cluster, timed).filter(|timed| validate::fault_among(timed, cluster).is_ok())
}

/// The numbers by which the script's faults name nodes and twins.
pub fn numbering(
    scenario: &Scenario,
    protocols: &[ProtocolInfo],
) -> Result<Numbering, ScenarioError> {
    Ok(Numbering::new(names(scenario, protocols)?.len(), &scenario.faults))
}

/// The protocol of a side and the names of its nodes.
fn protocol_and_names<'a>(
    side: &Variant,
    protocols: &'a [ProtocolInfo],
) -> Result<(&'a ProtocolInfo, Vec<String>), ScenarioError> {
    let unknown = || ScenarioError::UnknownProtocol { id: side.protocol.to_string() };
    let info = registry::find(protocols, side.protocol).ok_or_else(unknown)?;
    validate::params(&side.params, info)?;
    let names = (info.names)(&side.params).map_err(ScenarioError::Param)?;
    Ok((info, names))
}

/// The nodes that the script may name: those of the scenario, then those that only a side has.
pub fn names(
    scenario: &Scenario,
    protocols: &[ProtocolInfo],
) -> Result<Vec<String>, ScenarioError> {
    let mut names: Vec<String> = Vec::new();
    for index in 0..count(scenario) {
        let Some(side) = side(scenario, index) else { continue };
        let (_, others) =
            protocol_and_names(&side, protocols).map_err(|error| at_side(index, error))?;
        for (number, name) in others.into_iter().enumerate().skip(names.len()) {
            let taken = names.contains(&name);
            names.push(if taken { format!("n{number}") } else { name });
        }
    }
    Ok(names)
}

/// Whether a protocol beside the scenario's own understands the request.
pub(crate) fn is_understood(
    scenario: &Scenario,
    request: &TimedRequest,
    protocols: &[ProtocolInfo],
) -> bool {
    scenario
        .compared_with
        .iter()
        .filter_map(|side| Some((side, protocol_and_names(side, protocols).ok()?)))
        .any(|(side, (info, names))| {
            validate::request(&(info.accepts)(&side.params), request, names.len()).is_ok()
        })
}

/// Says which side an error belongs to, except for the scenario's own.
fn at_side(index: usize, error: ScenarioError) -> ScenarioError {
    match index {
        0 => error,
        side => ScenarioError::Side { side, error: Box::new(error) },
    }
}

/// A new side beside `side`. For the same protocol it is a copy; for another protocol it takes over
/// the parameters that both have, but no rules.
pub fn similar_side(side: &Variant, info: &ProtocolInfo, protocols: &[ProtocolInfo]) -> Variant {
    if side.protocol == info.id {
        return side.clone();
    }
    let plain = Variant { protocol: info.id, params: Params::default() };
    let mut like = plain.clone();
    for (key, value) in side.params.changed() {
        if info.specs.iter().any(|spec| spec.key == key && !spec.is_rule) {
            // A value that the other protocol does not allow leaves its default.
            let _ = like.params.set(info.specs, key, value);
        }
    }
    if protocol_and_names(&like, protocols).is_ok() { like } else { plain }
}

/// The scenario without one of its sides, and without requests and faults that only that side has.
pub fn without_side(scenario: &Scenario, index: usize, protocols: &[ProtocolInfo]) -> Scenario {
    let mut rest = scenario.clone();
    match index.checked_sub(1) {
        Some(beside) if beside < rest.compared_with.len() => {
            rest.compared_with.remove(beside);
        }
        None if !rest.compared_with.is_empty() => {
            let first = rest.compared_with.remove(0);
            (rest.protocol, rest.params) = (first.protocol, first.params);
            // The story was about the side that is gone.
            rest.base = None;
            let info = registry::find(protocols, rest.protocol);
            rest.story = info.map_or_default(|info| (info.plain)().story);
        }
        _ => return rest,
    }
    let Ok(nodes) = names(&rest, protocols).map(|names| names.len()) else { return rest };
    let cluster = Numbering::new(nodes, &rest.faults);
    let script = numbering(scenario, protocols).unwrap_or_else(|_| cluster.clone());
    rest.faults =
        rest.faults.iter().filter_map(|timed| in_cluster(timed, &script, &cluster)).collect();
    rest.network.links.retain(|ends, config| validate::exception(*ends, config, nodes).is_ok());
    let Ok(parts) = parts(&rest, protocols) else { return rest };
    let means_nothing =
        |position| parts.iter().all(|part| part.mapping.requests_left_out.contains(&position));
    let requests = std::mem::take(&mut rest.requests).into_iter().enumerate();
    let understood = requests.filter(|(position, _)| !means_nothing(*position));
    rest.requests = understood.map(|(_, request)| request).collect();
    rest
}

/// One hash for the traces of all sides. For a single run it is the hash of its trace.
pub fn trace_hash(hashes: impl IntoIterator<Item = u64>) -> u64 {
    let both =
        |all: u64, next: u64| (all.rotate_left(23) ^ next).wrapping_mul(0x9E37_79B9_7F4A_7C15);
    hashes.into_iter().reduce(both).unwrap_or_default()
}
