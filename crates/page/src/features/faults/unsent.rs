//! A crash before sending, as the page makes and lists it.

use ::splitbrain_catalog as catalog;
use splitbrain_catalog::unsent::{outlasts, sendings};
use splitbrain_presentation::notes::unsent::{crash_of_drop, kind_name, sent_at};
use splitbrain_presentation::player::{MessageView, Moment};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_sim::fault::TimedFault;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::state::model::Run;

/// The messages that a crash of a node right after a moment can keep it from sending: all that it
/// sends in that instant, unless one of them is no longer in flight by its end.
pub fn at(run: &Run, node: NodeId, moment: Moment) -> Vec<MessageView> {
    let sent = sent_at(&**run.player.borrow(), node, moment.time);
    let can_stop = |it: &MessageView| it.sent_by < moment.applied && outlasts(it, moment.time);
    if sent.iter().all(can_stop) { sent } else { Vec::new() }
}

/// The faults with which `node` crashes before the first messages that it sends from `at` on, or
/// else before its last ones, on one side of `scenario`. `None` if it sends nothing.
pub fn crash_from(
    scenario: &Scenario,
    side: usize,
    node: NodeId,
    at: Time,
) -> Option<Vec<TimedFault>> {
    let sides = catalog::open_sides(&catalog::validate(scenario.clone()).ok()?).ok()?;
    let player = &mut *sides.into_iter().nth(side)?.player;

    let mut chosen = None;
    for sending in sendings(player, node, u32::MAX) {
        // The crash itself is a microsecond after its messages.
        if chosen.insert(sending).time + 1 >= at {
            break;
        }
    }
    Some(chosen?.crash())
}

/// The kind of the first message that a crash at a moment can stop; empty if there is none.
pub fn first_kind(run: &Run, node: NodeId, moment: Moment) -> String {
    let Some(message) = at(run, node, moment).into_iter().next() else { return String::new() };
    kind_name(&**run.player.borrow(), &message).to_string()
}

pub fn at_playhead(run: &Run, node: NodeId) -> Vec<MessageView> {
    at(run, node, run.playhead)
}

/// The drops that belong to crashes before sending, each with its crash, as positions among the
/// scenario's faults.
pub fn drops_of_crashes(run: &Run) -> Vec<(usize, usize)> {
    let player = run.player.borrow();
    let outcomes = player.fault_outcomes();
    let positions = &run.script_mapping.faults;
    let mut drops = Vec::new();
    for (index, outcome) in outcomes.iter().enumerate() {
        let Some(crash) = outcome.event.and_then(|event| crash_of_drop(&**player, event)) else {
            continue;
        };
        let later = outcomes[index..].iter().position(|it| it.event == Some(crash));
        let crash = later.and_then(|later| positions.get(index + later).copied());
        drops.extend(positions.get(index).copied().zip(crash));
    }
    drops
}
