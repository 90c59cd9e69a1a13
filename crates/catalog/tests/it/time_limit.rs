//! What a model check reports when its time is up.

use splitbrain_check::model_check::report::{Expectation, Unchecked, Verdict};
use splitbrain_check::search_job::Budget;
use splitbrain_check::violation_search::SearchScope;
use splitbrain_explorer::settings::Settings;
use splitbrain_scenario_testkit::runs::{open, valid};

#[test]
fn an_open_property_has_the_states_that_were_searched_for_it() {
    let scenario = valid(&open("paxos?q=2-0-blue.3-1-green"));
    let scope = SearchScope { events: 0, budget: Budget::parse("crash=1").unwrap(), wanted: None };
    let mut check = splitbrain_check::model_check(&scenario, scope, Settings::default()).unwrap();
    while check.activity().is_some() && check.states() < 100 {
        check.advance(100, 1);
    }
    check.stop(Unchecked::TimeLimit);
    let searched = check.states();
    assert!(searched >= 100);
    let results = &check.report().properties;
    assert_eq!(results[0].verdict, Verdict::NotChecked(Unchecked::TimeLimit));
    assert_eq!((results[0].expectation, results[0].states), (Expectation::Always, searched));
    let goal = results.iter().find(|it| it.expectation == Expectation::Eventually).unwrap();
    assert_eq!(goal.states, 0);
}
