//! Finds the next violation of a consistency guarantee.

use splitbrain_presentation::events::lanes::verdict::{JudgedLanes, Promise, Status};

use crate::state::model::Run;

pub type NextBreak = fn(&Run) -> Option<(Promise, u32)>;

/// Returns the next consistency guarantee violated after the playhead, wrapping around to the
/// first, and the event that violates it.
pub fn next_break(run: &Run) -> Option<(Promise, u32)> {
    let player = run.player.borrow();
    let judged = JudgedLanes::new(player.clients().lanes(), player.clients().kind());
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
