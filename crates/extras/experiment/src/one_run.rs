//! Roles in the link or the file of a single run.

use std::convert::Infallible;

use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_scenario::comparison;
use splitbrain_scenario::fault_table::FaultParts;
use splitbrain_scenario::file::error::FileError;
use splitbrain_scenario::file::faults::{Names, read_fault};
use splitbrain_scenario::file::from_json;
use splitbrain_scenario::file::reader::At;
use splitbrain_scenario::json::{self, Json};
use splitbrain_scenario::registry::{self, ProtocolInfo};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario::validate::ValidScenario;
use splitbrain_sim::fault::TimedFault;
use splitbrain_sim::protocol::NodeId;

use crate::aim::{self, Track};
use crate::chaos::Schedule;
use crate::error::ExperimentError;
pub use crate::link::reader::scenario_and_aims as read;
use crate::link::{self, UNTIL_DEFAULT};
use crate::nodes::servers;
use crate::protocols::Protocols;
use crate::roles::{self, TARGET};

/// Whether a fault in the link of a text has a role.
pub fn names_roles(text: &str) -> bool {
    link::has_pair(text, |pair| pair.strip_prefix("f=").is_some_and(roles::is_aimed))
}

/// Returns the scenario with the aimed faults at the nodes that have their roles.
pub fn resolve(
    scenario: Scenario,
    aimed: &[TimedFault],
    protocols: &dyn Protocols,
) -> Result<ValidScenario, ExperimentError> {
    if !scenario.compared_with.is_empty() {
        let en = "each side has its own leader; compare them in an experiment, with \"runs\"";
        return Err(ExperimentError::new("f", en, "各方的领导者不同；请加上“runs”，用实验来比较"));
    }
    let mut setup = registry::setup_of(protocols.make(&scenario)?, &scenario)?;
    let servers = servers(&setup, &setup.protocol.cluster());
    aim::check(&setup, &servers, aimed)?;
    // A run can be lengthened, so faults after its end count too.
    setup.until = aimed.iter().map(|it| it.at + UNTIL_DEFAULT.us()).fold(setup.until, Ord::max);
    let schedule = Schedule {
        scripted: scenario.faults.clone(),
        random: Vec::new(),
        aimed: vec![Track::scripted(aimed.to_vec())],
    };
    match aim::resolve(setup, &servers, schedule) {
        (faults, None) => {
            Ok(ValidScenario::new(Scenario { faults, ..scenario.unnamed() }, protocols.infos())?)
        }
        (_, Some(missed)) => {
            let item = roles::print(&missed);
            Err(ExperimentError::new(
                "f",
                format!("in this run, no node comes to have the role that {item} names"),
                format!("这次运行中始终没有节点担任 {item} 所指的角色"),
            ))
        }
    }
}

/// Returns the link of a scenario file in which a fault names `leader`, `follower`, `follower2`, …
/// or `target`, and `None` for any other file.
pub fn link_of_file(text: &str, infos: &[ProtocolInfo]) -> Result<Option<String>, FileError> {
    let Err(FileError::UnknownNode { .. }) = from_json(text, infos) else { return Ok(None) };
    let Ok(Json::Object(mut fields)) = json::parse(text) else { return Ok(None) };
    let listed = Json::Object(fields.extract_if(.., |(key, _)| key == "faults").collect());
    let Ok(rest) = json::pretty(&Json::Object(fields)) else { return Ok(None) };
    let scenario = from_json(&rest, infos)?.scenario;
    let mut names = comparison::names(&scenario, infos).map_err(FileError::Scenario)?;
    let count = names.len() as u16;
    names.extend(["target", "leader", "follower"].map(String::from));
    names.extend((2..count).map(|nth| format!("follower{nth}")));
    let role = |node: NodeId| node.0.checked_sub(count).map_or(node, |nth| NodeId(TARGET.0 + nth));
    let list = At::whole_file(&listed).object(&["faults"])?.needed("faults")?.list()?;
    let (mut faults, mut has_role) = (Vec::new(), false);
    for (index, item) in list.into_iter().enumerate() {
        match read_fault(index, item, Names(&names)) {
            // The usual reader also knows the names of twins.
            Err(_) if !has_role => return Ok(None),
            read => {
                let TimedFault { at, fault } = read?;
                has_role |= FaultParts::of(&fault).nodes().any(|node| node.0 >= count);
                let Ok(fault) = roles::map_nodes(&fault, |node| Ok::<_, Infallible>(role(node)));
                faults.push(TimedFault { at, fault });
            }
        }
    }
    Ok(link::with_pairs(&scenario, &roles::pair(&[], &faults), infos).ok())
}
