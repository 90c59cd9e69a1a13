//! The events that gave nodes the values that violate a property.

use splitbrain_presentation::player::{Moment, Player, Status, ViolationView};
use splitbrain_presentation::script::allowance::Allowance;
use splitbrain_sim::event::EventCategory::{
    Choice, Deliver, Request, Restart, Start, Synced, Timer,
};
use splitbrain_sim::protocol::NodeId;

/// The most events that are scanned backwards for each variable.
const LOOKED_AT_MAX: usize = 2_000;
/// The most events of a variable's node at which its value is looked up, which takes a replay.
const LOOKED_UP_MAX: usize = 50;
/// The number of variables that are traced back. A property over a large cluster reads many.
const VARIABLES_MAX: usize = 12;

/// The events that caused a violation, in order. If the observer reports only the violating event,
/// the last change of each variable that the property reads is added. A variable that still has its
/// initial value adds nothing.
pub fn with_causes(player: &dyn Player, violation: &ViolationView) -> Vec<u32> {
    if violation.culprits.len() > 1 {
        return violation.culprits.clone();
    }
    let mut variables = player.script().map_or_default(|script| script.variables_read(violation));
    variables.truncate(VARIABLES_MAX);
    let allowance = Allowance::of(player);
    let is_start =
        |event: &u32| player.outline(*event).is_some_and(|outline| outline.kind == Start);
    let changes = variables
        .into_iter()
        .filter_map(|(node, label)| last_change(player, node, label, violation, &allowance));
    let mut causes = violation.culprits.clone();
    causes.extend(changes.filter(|event| !is_start(event)));
    causes.sort_unstable();
    causes.dedup();
    causes
}

/// The last event up to the violation that changed the variable `label` of `node`.
fn last_change(
    player: &dyn Player,
    node: NodeId,
    label: &str,
    violation: &ViolationView,
    allowance: &Allowance,
) -> Option<u32> {
    let value = |applied: u32| {
        let view = player.node(node, Moment { applied, time: violation.at });
        let mut facts = view.memory.into_iter().chain(view.disk);
        facts.find(|fact| fact.label == label).map(|fact| fact.value)
    };
    let last = allowance.is_left().then(|| value(violation.event + 1))??;
    let events = (0..=violation.event).rev().take(LOOKED_AT_MAX);
    let own =
        events.filter(|event| player.outline(*event).is_some_and(|event| event.node == Some(node)));
    let mut own = own.take(LOOKED_UP_MAX).take_while(|_| allowance.is_left());
    let changed = own.find(|event| value(*event).as_ref() != Some(&last))?;
    // The end of a forced write explains nothing. The event that began it does.
    let outline = player.outline(changed)?;
    let is_synced = outline.kind == Synced;
    let before = Moment { applied: changed, time: outline.time };
    let is_forced =
        is_synced && player.picture(before).nodes[node.index()].status == Status::Writing;
    let reacts = |event: &u32| {
        let kind = player.outline(*event).map(|event| event.kind);
        matches!(kind, Some(Start | Restart | Request | Deliver | Timer | Choice))
    };
    Some(if is_forced { own.find(reacts).unwrap_or(changed) } else { changed })
}
