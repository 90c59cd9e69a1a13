//! What clients saw: bars for their operations on the lanes of the diagram, and the verdict on
//! their answers above it. It comes with the protocols that have such clients.

pub mod layer;
pub mod next_break;
mod statements;
pub mod verdicts;

use std::rc::Rc;

use yew::Callback;

use crate::chunk;
use crate::chunk::File;
use crate::page::drawings::spacetime::lane_layer::LaneLayer;
use crate::presentation::lanes::verdict::{JudgedLanes, Promise, Standing};
use crate::presentation::player::{Moment, Player};

chunk! {
    /// What the lanes of a run show at a moment, for a saved figure; `None` if there is nothing.
    pub static LAYER_AT: fn(&dyn Player, Moment) -> Option<LaneLayer> = "lanes" of layer_at;
}

/// The file of all that judges clients and draws what they saw.
pub static LANES_FILE: &File = LAYER_AT.file;

fn layer_at(player: &dyn Player, at: Moment) -> Option<LaneLayer> {
    if player.lanes().is_empty() {
        return None;
    }
    let judged = JudgedLanes::new(player.lanes(), player.clients());
    let is_broken =
        |promise: &Promise| matches!(judged.at(*promise, at.applied), Standing::Broken(_));
    Some(LaneLayer {
        draw: layer::layer,
        explained: judged.promises().into_iter().find(is_broken),
        judged: Rc::new(judged),
        shows_order: false,
        is_script: false,
        selected: None,
        on_event: Callback::noop(),
    })
}
