//! The search with running clocks finds the broken rules that need time to pass, and nothing in
//! intact protocols.

use splitbrain::catalog::own_scripts;
use splitbrain::check::search_violation;
use splitbrain::check::violation_search::{SearchScope, TimedFind};
use splitbrain::explorer::budget::Budget;
use splitbrain::explorer::settings::Settings;
use splitbrain::scenario::scenario::Scenario;
use splitbrain::sim::time::Time;
use splitbrain_scenario_testkit::runs::{finished, link_of, open, valid, violated};
use splitbrain_testkit::protocol_files;

use crate::cli::commands::printed;

/// A line of `searches.txt` that begins with this goes on with a scenario, a budget or `-`, and the
/// property that the search with running clocks breaks.
pub const TIMED: &str = "timed ";

fn found(scenario: &Scenario, budget: &str, events: u32) -> Option<TimedFind> {
    let scope = SearchScope { events, budget: Budget::parse(budget).expect(budget), wanted: None };
    let search = search_violation(&valid(scenario), scope, Settings::default());
    let search = search.expect("a search");
    assert!(search.reads_clock());
    search.timed_counterexample()
}

#[test]
fn a_script_that_relies_on_a_quick_answer_is_broken_by_a_slow_link() {
    let text = "node A { let took = 0\n on start { start t }\n timer t(20) { send Ping(clock) to B }\n\
                on Pong(at) { took = clock - at } }\n\
                node B { on Ping(at) { reply Pong(at) } }\nalways \"quick\": A.took < 60";
    assert_eq!(violated(&own_scripts::scenario(text).expect("a script")), [""; 0]);
    let told = printed(&["explore", "-", "--budget", "timer=1"], text);
    assert!(told.ends_with("violated quick in a random run with running clocks\n"), "{told}");
}

#[test]
fn a_harmless_setting_does_not_hide_what_breaks_with_all_rules() {
    let found = found(&open("lock?kind=redlock&watch=lowest"), "", 0).expect("a slow write");
    assert_eq!(found.property.1, "No stale write");
}

mod thorough {
    use super::*;

    /// Redlock is not among them: it has nothing to fence with, so a slow write breaks it.
    #[test]
    fn intact_protocols_survive() {
        for payload in ["lock", "lock?kind=queue", "backup", "chain"] {
            let found = found(&open(payload), "crash=1,pause=1,cut=1", 0);
            assert_eq!(found.map(|found| link_of(&found.scenario)), None);
        }
    }

    #[test]
    fn rules_that_need_time_are_found_and_the_rule_fixes_the_run() {
        let lines = protocol_files::lines("searches.txt");
        let rows: Vec<&str> =
            lines.iter().filter_map(|(_, line)| line.strip_prefix(TIMED)).collect();
        assert!(!rows.is_empty());
        for row in rows {
            let [payload, budget, property] = row.splitn(3, ' ').collect::<Vec<_>>()[..] else {
                panic!("not three columns: {row}");
            };
            let run = found(&open(payload), budget.trim_matches('-'), 0).expect(row).scenario;
            let link = link_of(&run);
            assert!(violated(&open(&link)).contains(&property), "{row}: {link}");
            assert!(run.faults.iter().all(|timed| timed.at <= run.until), "{row}: {link}");
            assert!(run.story.summary.en.starts_with("Found in a random run"), "{row}");
            assert!(run.story.try_this.en.ends_with("violate nothing."), "{row}: {link}");
        }
    }

    #[test]
    fn a_search_from_the_playhead_begins_with_the_faults_before_it() {
        let scenario = open("lock?ephemeral=off&net=f8000&q=5-0-a.45-1-b&f=30c0");
        let events = finished(&scenario).events_until(Time::from_ms(40));
        assert_eq!(
            found(&scenario, "", events).map(|it| it.scenario.faults),
            Some(scenario.faults.clone())
        );
        assert!(found(&scenario, "", 0).is_none(), "a crash that the budget does not allow");
    }
}
