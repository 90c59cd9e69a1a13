//! The size from which a grid stands in for a column of nodes.

use crate::cluster::grid::has_grid;
use crate::player::Player;

/// The most members whose beliefs stand beside them, as a matrix.
pub(crate) const MATRIX_MEMBERS_MAX: usize = 12;

/// Whether a run's nodes are drawn as a grid. A grid shows beliefs but no other state, so other
/// protocols keep their columns for longer.
pub fn shows_grid(player: &dyn Player) -> bool {
    let cluster = player.cluster();
    has_grid(cluster)
        || cluster.originals().len() > MATRIX_MEMBERS_MAX && player.belief_changes().is_some()
}
