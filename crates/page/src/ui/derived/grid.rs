//! Data of the grid that stays the same for many frames.

use std::rc::Rc;

use splitbrain_presentation::cluster::grid::network::Network;
use splitbrain_presentation::cluster::grid::rumor::{Focus, Spread, default_focus};
use splitbrain_presentation::player::Picture;
use splitbrain_sim::protocol::NodeId;

use crate::state::model::{Model, Run};

#[derive(Default)]
pub struct GridState {
    /// The cache key of `network`: the run's generation, and the number of faults before the
    /// playhead.
    network_key: Option<(u32, usize)>,
    pub network: Rc<Network>,
    /// The cache key of `spread`: the run's generation, whether it is finished, and its number of
    /// belief changes.
    spread_key: Option<(u32, bool, usize)>,
    default_node: Option<NodeId>,
    pub spread: Option<Rc<Spread>>,
}

/// Updates the grid's data. `picture` must be the one at the run's playhead.
pub fn refresh(derived: &mut GridState, model: &Model, run: &Run, picture: &Picture) {
    let player = run.player.borrow();
    let key = Some((model.generation, run.faults_applied()));
    if derived.network_key != key {
        derived.network = Rc::new(Network::new(&**player, picture, run.playhead));
        derived.network_key = key;
    }
    let key = player.belief_changes().map(|all| (model.generation, run.finished, all.len()));
    if derived.spread_key != key {
        derived.default_node = key.map(|_| default_focus(&**player));
        (derived.spread_key, derived.spread) = (key, None);
    }
    let Some(default_node) = derived.default_node else { return };
    let choice = model.grid_choice(run);
    let focus = Focus { node: choice.node.unwrap_or(default_node), direction: choice.direction };
    if derived.spread.as_ref().is_none_or(|spread| spread.focus != focus) {
        derived.spread = Spread::new(&**player, focus).map(Rc::new);
    }
}
