//! The note on what the reader has just done, for the time until the run is narrated.

use splitbrain_base::lang::LocalizedText;
use splitbrain_presentation::events::lanes::At;
use splitbrain_presentation::player::Player;
use splitbrain_presentation::text::words::sentence;
use splitbrain_sim::time::Time;

use crate::highlights::{Highlights, request_sentence};

/// An edit takes effect at the playhead, or at most this much later.
const EDIT_LAG_US: u64 = 1_000;

/// The note on the last fault, repair or request that a reader has added at `playhead`. It needs no
/// scan of the run.
pub fn latest_input_note(player: &dyn Player, playhead: Time) -> Option<LocalizedText> {
    let times = playhead..=playhead + EDIT_LAG_US;
    let faults = player.fault_outcomes();
    let fault = faults.iter().rfind(|it| it.event.is_some() && times.contains(&it.at));
    let fault = fault.and_then(|it| Some(At { event: it.event?, time: it.at }));
    let mut requests = player.clients().ledger()?.requests.iter();
    if let Some(request) = requests.rfind(|it| times.contains(&it.asked.time))
        && Some(request.asked) > fault
    {
        return Some(sentence(&request_sentence(player, request.node, request.asked.event)?));
    }
    let mut highlights = Highlights::new(Some(Vec::new()));
    highlights.add_fault(player, &faults, fault?);
    Some(highlights.list.pop()?.text())
}
