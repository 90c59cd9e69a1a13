//! The words under a Byzantine node.

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_presentation::cluster::byzantine::Byzantine;
use splitbrain_presentation::player::ClusterInfo;
use splitbrain_sim::protocol::NodeId;

const BYZANTINE: StaticText = StaticText::new("Byzantine", "拜占庭节点");
const TALKS_TO: StaticText = StaticText::new("talks to", "通信对象");
const TALKS_TO_NOBODY: StaticText = StaticText::new("talks to nobody", "没有通信对象");

/// Says that a node is Byzantine, or whom a twin talks to; `None` for an honest node.
pub fn byzantine_line(
    cluster: &ClusterInfo,
    byzantine: &Byzantine,
    node: NodeId,
    lang: Lang,
) -> Option<String> {
    let Some(twin) = byzantine.twins.iter().find(|twin| twin.id == node) else {
        return byzantine.contains(node).then(|| BYZANTINE.get(lang).to_string());
    };
    let mut line =
        if twin.side.is_empty() { TALKS_TO_NOBODY } else { TALKS_TO }.get(lang).to_string();
    for node in twin.side.iter().filter_map(|node| cluster.nodes.get(node.index())) {
        line = line + " " + &node.name;
    }
    Some(line)
}
