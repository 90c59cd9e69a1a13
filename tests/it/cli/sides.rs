//! The commands, on scenarios that compare several runs.

use splitbrain::presentation::comparison::{timeline, trace_hash};
use splitbrain_scenario_testkit::runs::{finished_sides, open};

use crate::cli::commands::{printed, refused};

#[test]
fn the_command_line_prints_every_side() {
    let payload = printed(&["link", "encode", "commit.doubt"], "");
    let payload = payload.trim();
    let text = printed(&["run", payload], "");
    let sides = finished_sides(&open(payload));
    assert_eq!(text, timeline(&sides));
    let all = format!("{:016x}", trace_hash(&sides));
    assert!(text.ends_with(&format!("all traces {all}\n")) && payload.ends_with(&all[..8]));
    let json = printed(&["run", "--json", "commit.doubt"], "");
    for (number, side) in sides.iter().enumerate() {
        let trace =
            format!("{{\"side\":{},\"trace\":\"{:016x}\",", number + 1, side.player.trace_hash());
        assert!(json.lines().any(|line| line.starts_with(&trace)), "{trace}");
    }
    let file = printed(&["link", "decode", payload], "");
    assert!(file.contains("\"beside\""), "{file}");
    assert_eq!(printed(&["link", "encode", "-"], &file).trim(), payload);
    let said = refused(&["run", "-"], "{\"scenario\":\"paxos\",\"beside\":[{\"params\":{}}]}");
    assert_eq!(said, "beside[0].protocol is missing");
}
