//! The properties about which a script's run says nothing.

use splitbrain_base::lang::Lang;

use crate::checks::Check;
use crate::player::{Moment, Player, PropertyText};
use crate::script::view::{HISTORY_UNDECIDED, NEITHER_TRUE_NOR_FALSE, NODE_HALTED};

/// The properties of a finished run that are neither violated nor known to hold, with the reason.
pub fn unknown_properties(player: &dyn Player) -> Vec<(PropertyText, &'static str)> {
    if player.script().is_none() {
        return Vec::new();
    }
    let end = Moment { applied: player.event_count(), time: player.progress().simulated };
    let checks = player.checks(&player.properties(end, Lang::En), end);
    let all = player.cluster().properties.iter().zip(checks);
    // A script without a goal has a nameless one.
    let unknown = all.filter(|(property, _)| !property.text.en.is_empty());
    let unknown = unknown.filter_map(|(property, check)| match check {
        Check::NotChecked(why)
            if [NEITHER_TRUE_NOR_FALSE, NODE_HALTED, HISTORY_UNDECIDED].contains(&why) =>
        {
            Some((*property, why.en))
        }
        _ => None,
    });
    unknown.collect()
}
