//! The events that gave nodes the values because of which a promise breaks.

use splitbrain_sim::protocol::NodeId;

use crate::allowance::Allowance;
use crate::player::{Moment, Player, ViolationView};

/// The number of events that are looked through for each value.
const LOOKED_AT_MAX: usize = 2_000;
/// The number of events of its node before which a value is looked up.
const LOOKED_UP_MAX: usize = 50;

/// The events that a violation rests on. Where only the last one is known, the text of a broken
/// condition tells more: of `W1.holds = true, W2.holds = true` it is those in which the two came to
/// hold.
pub fn with_causes(player: &dyn Player, violation: &ViolationView) -> Vec<u32> {
    if violation.culprits.len() > 1 {
        return violation.culprits.clone();
    }
    let mut causes = violation.culprits.clone();
    let allowance = Allowance::of(player);
    for node in &player.cluster().nodes {
        let start = format!("{}.", node.name);
        let named = violation.text.split([' ', '(']).filter_map(|part| part.strip_prefix(&start));
        let ends = |letter: char| !letter.is_ascii_alphanumeric() && letter != '_';
        let labels = named.filter_map(|rest| rest.split(ends).next());
        causes.extend(
            labels.filter_map(|label| last_change(player, node.id, label, violation, &allowance)),
        );
    }
    causes.sort_unstable();
    causes.dedup();
    causes
}

/// The last event up to the violation in which the node's value became another one.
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
    own.find(|event| value(*event).as_ref() != Some(&last))
}
