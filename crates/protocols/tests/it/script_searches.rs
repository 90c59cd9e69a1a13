//! What the explorer finds in scripts, as a prototype of the language found it before this one was
//! written: the steps of shortest runs, and what holds in all states.

use splitbrain_catalog::{self as catalog, own_scripts};
use splitbrain_check::search_violation;
use splitbrain_check::violation_search::SearchScope;
use splitbrain_explorer::budget::Budget;
use splitbrain_explorer::exploration::Finding;
use splitbrain_explorer::settings::{BLOCK, SearchStatus, Settings};
use splitbrain_scenario_testkit::runs::{finished, valid, violated_in};
use splitbrain_testkit::slow;

struct Row {
    /// The gallery entry, and a change of its script.
    id: &'static str,
    change: (&'static str, &'static str),
    budget: &'static str,
    /// The steps of a shortest violation; `None` if there is none in any state.
    steps: Option<usize>,
    /// With SLOW_TESTS alone.
    is_slow: bool,
}

const fn row(
    id: &'static str,
    change: (&'static str, &'static str),
    budget: &'static str,
    steps: Option<usize>,
    is_slow: bool,
) -> Row {
    Row { id, change, budget, steps, is_slow }
}

const ROWS: &[Row] = &[
    row("own.ping", ("", ""), "timer=2", Some(2), false),
    row("own.lease", ("", ""), "timer=3", Some(15), false),
    row("own.lease", ("fencing = false", "fencing = true"), "pause=1,lose=1,timer=4", None, false),
    row("own.election", ("", ""), "crash=1,timer=2", Some(11), false),
    row("own.election", VOTES_ON_DISK, "crash=1,timer=2", None, false),
    row("own.commit", ("disk outcome", "lazy disk outcome"), "crash=1,timer=1", Some(20), true),
    row("own.commit", ("", ""), "crash=1,timer=1", None, true),
    row("own.paxos", ("latest ? latest[1] : wish", "wish"), "", Some(24), true),
    row("own.counter", ("", ""), "crash=1,timer=2", None, true),
];
const VOTES_ON_DISK: (&str, &str) = ("let voted = none, votes", "disk voted = none\n  let votes");

#[test]
fn scripts_break_and_hold_as_they_did_in_the_prototype() {
    let is_slow = slow::is_asked_for();
    for Row { id, change: (old, new), budget, steps, is_slow: needs_time } in ROWS {
        if *needs_time && !is_slow {
            continue;
        }
        let entry = catalog::entry(id).expect(id);
        let original = (entry.make)();
        let text = own_scripts::text(&original);
        assert!(text.contains(old), "{id} has no {old}");
        let scenario = own_scripts::scenario(&text.replacen(old, new, 1)).expect(id);
        let settings = Settings { stop_at_violation: true, ..Settings::default() };
        let budget = Budget::parse(budget).expect(budget);
        let scope = SearchScope { events: 0, budget, wanted: None };
        let mut search = search_violation(&valid(&scenario), scope, settings).expect(id);
        while search.status() == SearchStatus::Running {
            search.advance(BLOCK, 1);
        }
        let found = search.findings().into_iter().filter(Finding::is_violation);
        let shortest = found.filter_map(|finding| finding.run.map(|run| run.len())).min();
        assert_eq!(shortest, *steps, "{id} with {new}");
        if steps.is_some() {
            let played = search.counterexample().expect("a run with times");
            assert!(!violated_in(&*finished(&played)).is_empty(), "{id} with {new}");
        }
    }
}
