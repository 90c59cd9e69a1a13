//! What nodes hold over time, such as an accepted value or a decision. It is read from the
//! nodes' description, so that a lane says what its node shows on the stage.

use splitbrain_base::lang::Lang;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::cluster::roles::{NodeRole, RoleStyle};
use crate::player::{Hue, Moment, Player, Status};

/// The limits of a run whose lanes show what their nodes hold. Each event costs a picture.
const NODES_MAX: usize = 12;
const EVENTS_MAX: u32 = 600;

/// A period in which a node holds the same, in the same role.
#[derive(Clone, Debug, PartialEq)]
pub struct Held {
    pub node: NodeId,
    pub from: Time,
    pub to: Option<Time>,
    /// The node's role, if that has a bar.
    pub role: Option<NodeRole>,
    /// The words of the node's cells. Empty only with a role.
    pub parts: Vec<String>,
    /// The node's colour.
    pub hue: Hue,
}

/// Returns what the nodes of a built-in protocol hold at the start of a run. It is empty if the
/// protocol puts its own values on the lanes, and for a replicated log, which changes too often.
pub fn holdings(player: &dyn Player, lang: Lang) -> Vec<Held> {
    let mut all: Vec<Held> = Vec::new();
    let cluster = player.cluster();
    let is_built_in = player.cluster().is_built_in;
    let has_own_values = cluster.has_terms() || !player.clients().lanes().held.is_empty();
    if !is_built_in || has_own_values || cluster.nodes.len() > NODES_MAX {
        return all;
    }
    for (index, event) in (0..EVENTS_MAX).map_while(|at| Some((at, player.outline(at)?))) {
        let Some(node) = event.node else { continue };
        let at = Moment { applied: index + 1, time: event.time };
        let (role, parts, hue) = shown(player, node, at, lang);
        if let Some(open) = all.iter_mut().rfind(|it| it.node == node && it.to.is_none()) {
            if open.role == role && open.parts == parts {
                continue;
            }
            open.to = Some(event.time);
        }
        if role.is_some() || !parts.is_empty() {
            all.push(Held { node, from: event.time, to: None, role, parts, hue });
        }
    }
    if let Some(unread) = player.outline(EVENTS_MAX) {
        all.iter_mut().for_each(|held| held.to = held.to.or(Some(unread.time)));
    }
    all.retain(|held| held.to != Some(held.from));
    all
}

fn shown(
    player: &dyn Player,
    node: NodeId,
    at: Moment,
    lang: Lang,
) -> (Option<NodeRole>, Vec<String>, Hue) {
    let is_down =
        player.picture(at).nodes.get(node.index()).is_none_or(|it| it.status == Status::Crashed);
    let role = player.roles(at)[node.index()];
    if is_down || role.style.is_client() {
        return (None, Vec::new(), Hue::Ink);
    }
    let state = player.simulation().lane_state(node, at.applied, lang);
    let has_bar = matches!(role.style, RoleStyle::Leader | RoleStyle::Candidate);
    (
        has_bar.then_some(role),
        state.values.into_iter().map(|value| value.text).collect(),
        player.hue(&state.tint),
    )
}
