//! SWIM through the catalog: its measures, its story's figures, and the model checker's verdicts.

use std::assert_matches;

use splitbrain_catalog as catalog;
use splitbrain_check::model_check;
use splitbrain_check::model_check::report::{CheckReport, Verdict};
use splitbrain_check::violation_search::SearchScope;
use splitbrain_experiment_runs::read_experiment;
use splitbrain_explorer::budget::Budget;
use splitbrain_explorer::settings::Settings;
use splitbrain_presentation::measures::Measure::{self, Accused, All, First, Recovery};
use splitbrain_presentation::script::warning::WarningKind;
use splitbrain_scenario_testkit::runs::{open, valid, violated};

use crate::measures::{row_of, subject};

fn measured(link: &str, measure: Measure) -> Option<u64> {
    row_of(&open(link), &[measure]).get(measure)
}

/// The times are those of `runs/gallery-first.txt`, less the two seconds before the crash.
#[test]
fn detection_counts_from_the_crash_and_is_unknown_until_it_happens() {
    let times = |link| [First, All].map(|measure| measured(link, measure));
    assert_eq!(times("swim.first"), [Some(1_332_391), Some(6_316_429)]);
    assert_eq!(times("swim.first?until=8300"), [Some(1_332_391), None]);
    assert_eq!(times("swim.first?until=3300"), [None, None]);
    // A second crash of a node that is down changes nothing.
    assert_eq!(times("swim.first?f=2000c0.3000c0"), times("swim.first"));
}

#[test]
fn of_several_crashes_the_slowest_counts_unless_its_node_restarts_first() {
    let all = |faults: &str| measured(&format!("swim.first?until=30000&f=2000c0{faults}"), All);
    assert_eq!(all(".20000r0"), Some(6_316_429));
    assert_eq!(all(".20000c1.20100r1"), Some(6_316_429));
    assert_eq!(all(".20000c1.20100a"), Some(6_316_429));
    assert_eq!(all(".29000c1"), None);
}

#[test]
fn false_positives_about_a_paused_or_slow_node_violate_accuracy_but_are_not_counted() {
    let slow = "0i0-1-3000000.0i2-1-3000000.0i3-1-3000000";
    // N2 declares N4 and N1 dead, and N4 declares N2 dead.
    assert_eq!(measured(&format!("swim?n=4&lifeguard=off&until=7000&f={slow}"), Accused), Some(2));
    let paused = "swim?n=3&suspect=off&until=4000&f=1000p0.3000g0";
    assert_eq!((violated(&open(paused)), measured(paused, Accused)), (vec!["Accurate"], Some(0)));
    // Each side of a partition declares the other dead.
    assert_eq!(measured("swim?n=4&lifeguard=off&f=0x0-1", Accused), Some(4));
}

#[test]
fn without_a_crash_there_is_no_detection_and_no_recovery_to_measure() {
    let applies = |link| [First, All, Recovery, Accused].map(|it| subject(&open(link)).why_not(it));
    assert_eq!(applies("swim").map(|why| why.is_none()), [true; 4]);
    assert_eq!(applies("swim?f=0x0.9000h").map(|why| why.is_none()), [false, false, false, true]);
}

fn checked(link: &str, budget: &str) -> CheckReport {
    let scope =
        SearchScope { events: 0, budget: Budget::parse(budget).expect(budget), wanted: None };
    let settings = Settings { states_max: 5_000, ..Settings::default() };
    let mut check = model_check(&valid(&open(link)), scope, settings).expect(link);
    while check.activity().is_some() {
        check.advance(1_000, 1);
    }
    check.report().clone()
}

mod thorough {
    use super::*;

    #[test]
    fn a_thousand_nodes_take_three_times_as_long_as_the_eight_of_the_story() {
        let all_us = measured("swim.first?n=1000&until=22000", All).expect("all know");
        assert!((18_500_000..20_000_000).contains(&all_us), "{all_us}");
    }

    #[test]
    fn lifeguard_prevents_nearly_all_false_positives_in_the_variation_of_the_story() {
        let story = catalog::experiment_story("swim.first").expect("an experiment");
        let link = story.variation_link().expect("a variation");
        read_experiment(&story.link()).expect("a valid experiment");
        read_experiment(&link).expect("a valid experiment");
        let (scenario, _) = link.split_once("&runs=").expect("the keys of an experiment");
        let total = |lifeguard| -> Option<u64> {
            let link = |seed| format!("{scenario}&lifeguard={lifeguard}&seed={seed}");
            (1..=10).map(|seed| measured(&link(seed), Accused)).sum()
        };
        let (off, on) = (total("off").expect("counts"), total("on").expect("counts"));
        assert!(off >= 100 && 20 * on <= off, "{off} without Lifeguard, {on} with it");
    }

    #[test]
    fn the_model_checker_claims_no_more_than_it_has_checked() {
        let without_timers = checked("swim?n=3&q=none", "crash=1");
        assert!(without_timers.warnings.iter().any(|it| it.kind == WarningKind::TimerBudget));
        // Sequence numbers grow without bound, so no search sees every fair run.
        assert_matches!(without_timers.properties[2].verdict, Verdict::NotChecked(_));
        let too_large = checked("swim?n=4&q=none", "timer=3");
        assert!(too_large.properties.iter().all(|it| matches!(it.verdict, Verdict::NotChecked(_))));
    }
}
