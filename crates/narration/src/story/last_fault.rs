//! The note at which a picture of a user's scenario shows its fault.

use splitbrain_presentation::notes::Note;
use splitbrain_presentation::player::{Moment, Player, Status};
use splitbrain_scenario::scenario::Author;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::time::Time;

use crate::Narration;
use crate::story::figure_notes::last_moment_at;

/// The times of the notes that a user has written, if the run is the one they were written for.
pub(super) fn written_times(narration: &Narration) -> impl DoubleEndedIterator<Item = Time> {
    let notes = if narration.difference.is_none() { &narration.notes[..] } else { &[] };
    let is_users = |note: &&Note| note.author == Some(Author::Annotator);
    notes.iter().filter(is_users).map(|note| note.moment.time)
}

/// The time of a user's last note at which a fault is in force. A story often ends with the
/// recovery, whose picture has only healthy nodes.
pub fn time_with_fault(narration: &Narration, player: &dyn Player) -> Option<Time> {
    written_times(narration)
        .rfind(|time| is_fault_in_force(player, last_moment_at(narration, player, *time)))
}

/// Whether a node is down, paused or slow, a link is cut or slow, or a clock is off.
fn is_fault_in_force(player: &dyn Player, at: Moment) -> bool {
    let picture = player.picture(at);
    let has_faulty_node = picture.nodes.iter().any(|node| {
        matches!(node.status, Status::Crashed | Status::Paused) || node.slow || node.clock_off
    });
    has_faulty_node || !picture.cuts.is_empty() || has_slow_link(player, at)
}

/// Whether a fault has slowed a link, and no later one has restored it. No picture says that.
fn has_slow_link(player: &dyn Player, at: Moment) -> bool {
    let mut slow_links = Vec::new();
    for outcome in player.fault_outcomes() {
        if outcome.event.is_none_or(|event| event >= at.applied) {
            continue;
        }
        match outcome.fault {
            Fault::SlowLink { from, to, extra_us: 0 } => slow_links.retain(|it| *it != (from, to)),
            Fault::SlowLink { from, to, .. } => slow_links.push((from, to)),
            Fault::HealEverything => slow_links.clear(),
            _ => {}
        }
    }
    !slow_links.is_empty()
}
