//! Paxos over generated runs: safe under the paper's rules whatever happens, live once everything
//! is healed, and caught by its properties when a rule is broken.

use splitbrain_presentation::player::Moment;
use splitbrain_scenario::scenario::TimedRequest;
use splitbrain_scenario_testkit::generate::{Plan, by_the_paper, scenario};
use splitbrain_scenario_testkit::runs::{
    assert_violates_nothing, finished, info, link_of, number, open, set, violated,
};
use splitbrain_sim::fault::{Fault, TimedFault};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::time::Time;
use splitbrain_testkit::chance::Chance;

const AGREEMENT: &str = "Agreement";
const STABILITY: &str = "Stability";
const INTEGRITY: &str = "Integrity";
const PROGRESS: &str = "Progress";

const SIZES: &[(&str, u32, u32)] = &[("p", 1, 3), ("n", 3, 7), ("l", 0, 2)];
const SMALL: &[(&str, u32, u32)] = &[("p", 2, 3), ("n", 3, 3)];

/// Whether one of `seeds` generated runs under the broken rule violates the property.
fn is_caught(rules: &[(&str, &str)], property: &str, seeds: u64) -> bool {
    let plan = Plan { until: Time::from_ms(400), ..by_the_paper(info("paxos"), SMALL) };
    let breaks = |seed: u64| {
        let mut scenario = scenario(seed, &plan);
        scenario.network.default.loss_ppm /= 2;
        for (key, value) in rules {
            set(&mut scenario, key, value);
        }
        violated(&scenario).contains(&property)
    };
    (0..seeds).any(breaks)
}

#[test]
fn a_broken_rule_is_blamed_and_the_fixed_one_is_not() {
    // The gallery's runs, as told and with the rule fixed.
    let told = [
        ("paxos.forget", AGREEMENT, "paxos.forget?store=forced"),
        ("paxos.gap", AGREEMENT, "paxos.gap?q1=3"),
        ("paxos.all", PROGRESS, "paxos.all?q1=majority&q2=majority"),
        ("paxos.duel", PROGRESS, "paxos.backoff"),
        ("paxos.crash?adopt=ignore", AGREEMENT, "paxos.crash"),
    ];
    for (broken, property, mended) in told {
        assert!(violated(&open(broken)).contains(&property), "{broken}");
        assert!(violated(&open(mended)).is_empty(), "{mended}");
    }
}

mod thorough {
    use super::*;

    #[test]
    fn ten_thousand_fault_schedules_break_nothing() {
        let plan = Plan { until: Time::from_ms(700), ..by_the_paper(info("paxos"), SIZES) };
        for seed in 0..10_000 {
            let mut scenario = scenario(seed, &plan);
            if seed.is_multiple_of(4) {
                set(&mut scenario, "lead", "on");
            }
            assert_violates_nothing(&scenario, &[PROGRESS]);
        }
    }

    /// Everything is healed at 700 ms and a client asks again: a value is chosen, and every client that
    /// asks after that is answered, within 10 s of virtual time.
    #[test]
    fn once_all_is_healed_a_value_is_chosen_and_clients_are_answered() {
        const HEALED: Time = Time::from_ms(700);
        let plan = Plan { until: HEALED, ..by_the_paper(info("paxos"), SIZES) };
        for seed in 0..1_000 {
            let mut scenario = scenario(seed, &plan);
            if seed.is_multiple_of(3) {
                set(&mut scenario, "lead", "on");
            }
            scenario.until = HEALED + 10_000_000;
            scenario.faults.push(TimedFault { at: HEALED, fault: Fault::HealEverything });
            let word = RequestText::new("late").expect("a word");
            let asked = HEALED + 1_000;
            scenario.requests.push(TimedRequest { at: asked, node: NodeId(0), word });
            let player = finished(&scenario);
            let timeline = player.timeline();
            let link = link_of(&scenario);
            assert!(timeline.contains("is chosen, in ballot"), "nothing chosen in {link}");
            let after = timeline.split("asked late").nth(1).unwrap_or_default();
            assert!(after.contains("answers "), "the client is not answered in {link}");
            let end = Moment { applied: player.event_count(), time: scenario.until };
            for node in player.cluster().askable.clone() {
                let memory = player.node(node, end).memory;
                let waits = memory.iter().any(|fact| fact.label == "wants");
                assert!(!waits, "a client of {node} still waits in {link}");
            }
        }
    }

    #[test]
    fn quorums_that_meet_are_as_safe_as_majorities() {
        let plan = Plan { until: Time::from_ms(700), ..by_the_paper(info("paxos"), SIZES) };
        for seed in 0..1_500 {
            let mut scenario = scenario(seed, &plan);
            let acceptors = number(&scenario, "n");
            let phase2 = Chance::new(seed).between(1, acceptors);
            set(&mut scenario, "q1", &(acceptors + 1 - phase2).to_string());
            set(&mut scenario, "q2", &phase2.to_string());
            assert_violates_nothing(&scenario, &[PROGRESS]);
        }
    }

    #[test]
    fn random_search_catches_every_broken_rule() {
        let rules: &[(&[(&str, &str)], &str)] = &[
            (&[("q1", "1"), ("q2", "1")], AGREEMENT),
            (&[("q1", "1"), ("q2", "2")], AGREEMENT),
            (&[("q1", "2"), ("q2", "1")], AGREEMENT),
            (&[("adopt", "ignore")], AGREEMENT),
            (&[("adopt", "lowest")], AGREEMENT),
            (&[("promise", "break")], AGREEMENT),
            (&[("store", "none")], STABILITY),
            (&[("store", "lazy")], STABILITY),
            (&[("one", "break")], AGREEMENT),
            (&[("one", "break")], INTEGRITY),
        ];
        for (rules, property) in rules {
            assert!(
                is_caught(rules, property, 2_000),
                "{rules:?}: property {property} was never seen to fail"
            );
        }
    }
}
