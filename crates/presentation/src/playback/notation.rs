//! What the diagram asks about a protocol's notation. These are not methods of [`Player`], all of
//! which are in the page's first download.

use std::any::Any;

use crate::dyn_protocol::DynProtocol;
use crate::notation::ShortHolding;
use crate::playback::Playback;
use crate::player::{Player, Window};
use crate::protocol_view::ProtocolView;

fn playback(player: &dyn Player) -> Option<&Playback<DynProtocol>> {
    let any: &dyn Any = player;
    any.downcast_ref()
}

pub fn short_holding(player: &dyn Player) -> ShortHolding {
    playback(player).map(|playback| playback.protocol().short_holding()).unwrap_or_default()
}

/// Gives the records in the player's window their Chinese names.
pub fn translate_records(player: &dyn Player, window: &mut Window) {
    let Some(playback) = playback(player) else { return };
    for mark in &mut window.marks {
        let names = playback.cost_tracker.chinese_names_synced(mark.event);
        for (record, name) in mark.records.iter_mut().zip(names) {
            let name = name.map_or_else(|| playback.looked_up(&record.name), String::from);
            if !name.is_empty() {
                record.name = name;
            }
        }
    }
}
