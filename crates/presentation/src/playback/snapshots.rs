//! Players that are read once, from the first event to the last.

use std::any::Any;

use splitbrain_sim::recording::run::Run;

use crate::dyn_protocol::DynProtocol;
use crate::playback::Playback;
use crate::player::Player;

/// Makes a player of the catalog record its run [with few snapshots](Run::with_few_snapshots),
/// unless it has simulated events already.
pub fn keep_few_snapshots(player: &mut dyn Player) {
    let player: &mut dyn Any = player;
    if let Some(Playback { run, .. }) = player.downcast_mut::<Playback<DynProtocol>>()
        && run.event_count() == 0
    {
        *run = Run::with_few_snapshots(run.setup().clone());
    }
}
