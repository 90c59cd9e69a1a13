//! Text and hash of the runs of a scenario that compares several.

pub mod identity;
pub mod side_row;

use std::fmt::Write;

use splitbrain_scenario::comparison::{self, Part};

use crate::player::Player;

/// One of the compared runs with its player.
pub struct Played {
    pub part: Part,
    pub player: Box<dyn Player>,
}

/// The combined trace hash of all sides. For a single side it is that run's own hash.
pub fn trace_hash(sides: &[Played]) -> u64 {
    comparison::trace_hash(sides.iter().map(|side| side.player.trace_hash()))
}

/// The runs as text, one after the other, each under a heading that names its protocol and the
/// parts of the script that don't apply to it. A single run has no heading. Each run ends with its
/// hash.
pub fn timeline(sides: &[Played]) -> String {
    let mut text = String::new();
    for (index, Played { part, player }) in sides.iter().enumerate() {
        if sides.len() > 1 {
            let _ = write!(text, "side {}: {}", index + 1, part.scenario.protocol);
            for (key, value) in part.scenario.params.changed() {
                let _ = write!(text, " {key}={value}");
            }
            text.push('\n');
            for (what, left_out) in [
                ("request", &part.mapping.requests_left_out),
                ("fault", &part.mapping.faults_left_out),
            ] {
                for position in left_out {
                    let _ = writeln!(text, "left out here: {what} {}", position + 1);
                }
            }
        }
        let _ = writeln!(text, "{}trace {:016x}", player.timeline(), player.trace_hash());
        if sides.len() > 1 {
            text.push('\n');
        }
    }
    if sides.len() > 1 {
        let _ = writeln!(text, "all traces {:016x}", trace_hash(sides));
    }
    text
}
