//! Rules, shapes, tables and translations of scripts.

use splitbrain_catalog::{self as catalog, own_scripts};
use splitbrain_presentation::player::{Moment, Player};
use splitbrain_presentation::script::table::{Table, Tone};
use splitbrain_scenario_testkit::runs::finished;

const NODE: &str = "node A { let x = 3; on start { send Hi() to me }; on Hi() { } }\n";

fn played(lines: &str) -> Box<dyn Player> {
    finished(&own_scripts::scenario(&format!("{NODE}{lines}")).unwrap())
}

fn table_after(player: &dyn Player, applied: u32) -> Table {
    player
        .script()
        .and_then(|script| script.table(Moment { applied, time: player.progress().simulated }))
        .unwrap()
}

#[test]
fn a_table_has_tones_and_the_longest_matching_translation() {
    let lines = r#"table "T — about": [["h", "i", "j"], [A, {done: A.x + " of 5"}, none]]
        chinese {"T{}": "表 — 说明", "{} 5": "五", "{} of {}": "{}／{}"}"#;
    let table = table_after(&*played(lines), 1);
    let (heading, cells) = &table.rows[0];
    assert_eq!([&table.title.zh, &table.summary.en, &heading.en], ["表", "about", "A"]);
    assert_eq!((&*cells[0].0.zh, cells[0].1), ("3／5", Tone::Decided));
    assert!(cells[1].0.is_empty() && table.columns.len() == 3);
    assert_eq!(played(lines).trace_hash(), played("draw Hi as vote").trace_hash());
}

#[test]
fn a_table_that_goes_wrong_says_why() {
    for (rows, why) in [
        ("[[1 / (A.x - 3)]]", "2:14: division by zero"),
        ("[1]", "a list of rows"),
        ("[[answers]]", "cannot read"),
    ] {
        let table = table_after(&*played(&format!("table \"T\": {rows}")), 1);
        assert!(table.rows.is_empty() && table.summary.en.contains(why), "{table:?}");
    }
}

#[test]
fn wrong_declarations_have_a_line_and_a_cause() {
    for (line, cause) in [
        ("rule \"R\": r = 1", "true or false"),
        ("rule \"R\": r = 2 of [0, 1]", "not in the rule's list"),
        ("rule \"R\": r = 1 of [1]", "2 to 12 words or numbers"),
        ("rule \"R\": r = 1 of [1, \"two words\"]", "words or numbers"),
        ("rule \"R\": r = 1 of [1, \"2\"]", "words or numbers"),
        ("draw Hi as client", "no node type Hi"),
        ("draw A as reply", "no message A"),
        ("draw A as sevrice", "service"),
        ("chinese {a: 1}", "strings to strings"),
        ("transactions {a: [[\"w\", 1]]}", "a map such as"),
        ("table \"a\": []; table \"b\": []", "only one"),
    ] {
        let text = format!("{NODE}{line}");
        let error = own_scripts::scenario(&text).unwrap_err();
        assert!(error.en.contains(cause) && error.line(&text) == 2, "{line}: {}", error.en);
    }
}

mod thorough {
    use super::*;

    #[test]
    fn the_tables_of_all_stories_are_whole_and_translated_after_every_event() {
        for scenario in catalog::entries().map(|entry| (entry.make)()) {
            if !own_scripts::script_of(&scenario).is_some_and(own_scripts::is_lesson) {
                continue;
            }
            let player = finished(&scenario);
            for table in (0..=player.event_count()).map(|applied| table_after(&*player, applied)) {
                let is_whole =
                    table.rows.iter().all(|(_, cells)| cells.len() + 1 == table.columns.len());
                let is_translated = table.summary.zh != table.summary.en;
                assert!(is_whole && is_translated && !table.columns.is_empty(), "{table:?}");
            }
        }
    }
}
