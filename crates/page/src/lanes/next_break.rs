//! Going to the next promise to clients that breaks.

use splitbrain_base::chunk;
use splitbrain_presentation::lanes::verdict::{JudgedLanes, Promise, Status};

use crate::figure::LANES_FILE;
use crate::model::Run;

chunk! {
    static FIND: fn(&Run) -> Option<(Promise, u32)> = "lanes" beside(LANES_FILE, "5") of find;
}

/// The next promise that breaks after the playhead, or else the first one, and with which event.
pub fn next_break(run: &Run) -> Option<(Promise, u32)> {
    FIND.get().and_then(|find| find(run))
}

fn find(run: &Run) -> Option<(Promise, u32)> {
    let player = run.player.borrow();
    let judged = JudgedLanes::new(player.lanes(), player.clients());
    let broken =
        judged.promises().into_iter().filter_map(|promise| match judged.at(promise, u32::MAX) {
            Status::Broken(at) => Some((at.event, promise)),
            Status::Unasked | Status::Holds | Status::NotDecided => None,
        });
    let mut broken: Vec<(u32, Promise)> = broken.collect();
    broken.sort_by_key(|(event, _)| *event);
    let next = broken.iter().find(|(event, _)| *event >= run.playhead.applied);
    next.or(broken.first()).map(|(event, promise)| (*promise, *event))
}
