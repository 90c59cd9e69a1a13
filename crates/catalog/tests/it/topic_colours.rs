//! A topic's state has the same colour in the timeline and in the table.

use splitbrain_catalog::sandboxes::sandboxes;
use splitbrain_presentation::player::Moment;
use splitbrain_presentation::script::table::{Cell, Tone};
use splitbrain_scenario_testkit::runs::{finished, open};

#[test]
fn the_coloured_bars_of_a_topic_have_one_colour_as_pending_cells_do() {
    for sandbox in sandboxes() {
        let run = finished(&open(sandbox.name));
        let mut colours =
            Vec::from_iter(run.clients().lanes().held.iter().filter_map(|it| it.holding.value));
        colours.dedup();
        assert!(colours.len() <= 1, "{}: {colours:?}", sandbox.name);
    }
}

#[test]
fn an_outcome_is_coloured_in_the_table_only_if_its_bar_is() {
    for (topic, expected) in [
        ("saga", vec![Tone::Decided, Tone::Plain]),
        ("isolation", vec![Tone::Decided, Tone::Decided, Tone::Decided, Tone::Plain]),
    ] {
        let scenario = open(topic);
        let run = finished(&scenario);
        let table = run
            .script()
            .and_then(|script| {
                script.table(Moment { applied: run.event_count(), time: scenario.until })
            })
            .unwrap();
        let outcomes = table.rows.iter().filter_map(|(_, cells)| cells.last());
        assert_eq!(Vec::from_iter(outcomes.map(|Cell(_, tone)| *tone)), expected, "{topic}");
    }
}
