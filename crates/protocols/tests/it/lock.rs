//! Distributed locks over generated runs: by the right rules nothing breaks that does not rest on
//! clocks, whatever happens, and the rest does not either while clocks nearly agree.

use splitbrain_presentation::player::Moment;
use splitbrain_protocols::lock::{DistributedLock, Note};
use splitbrain_scenario::gallery::build::{faults, requests};
use splitbrain_scenario::registry;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario_testkit::generate::{Plan, by_the_paper, scenario};
use splitbrain_scenario_testkit::runs::{
    assert_violates_nothing, finished, info, link_of, open, set, violated,
};
use splitbrain_sim::fault::{Fault, TimedFault};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::recording::run::Run;
use splitbrain_sim::time::Time;

const ONE_BELIEVER: &str = "One believer";
const NO_STALE_WRITE: &str = "No stale write";
const PROGRESS: &str = "Progress";

const SIZES: &[(&str, u32, u32)] =
    &[("clients", 2, 4), ("n", 1, 5), ("ttl", 50, 150), ("work", 0, 120)];
const HEALED: Time = Time::from_ms(700);

fn generated(seed: u64, kind: &str) -> Scenario {
    let plan = Plan { until: HEALED, ..by_the_paper(info("lock"), SIZES) };
    let mut scenario = scenario(seed, &plan);
    set(&mut scenario, "kind", kind);
    if seed.is_multiple_of(3) {
        set(&mut scenario, "delay", "on");
    }
    scenario
}

/// The margin of 10 % is enough for clocks of which none is more than 5 % wrong.
fn let_clocks_nearly_agree(scenario: &mut Scenario) {
    scenario.faults.retain(|timed| !matches!(timed.fault, Fault::JumpClock { .. }));
    for timed in &mut scenario.faults {
        if let Fault::DriftClock { rate_permille, .. } = &mut timed.fault {
            *rate_permille = 950 + *rate_permille % 101;
        }
    }
}

#[test]
fn a_clock_that_jumps_moves_the_end_of_what_a_client_believes() {
    let ends_us = |by_us| {
        let mut scenario = open("lock?ttl=1000&work=2000&renew=off&q=100-0-a&until=1500");
        scenario.faults = faults(&[(500, Fault::JumpClock { node: NodeId(0), by_us })]);
        let player = finished(&scenario);
        let believed = player.clients().lanes().held.iter().filter(|span| span.holding.is_belief);
        believed.filter_map(|span| span.end()).max().expect("a lease").us()
    };
    assert_eq!(ends_us(100_000) - ends_us(300_000), 200_000);
}

/// Eighty grants use up the first range of tokens that the service has reserved.
#[test]
fn a_service_that_keeps_away_issues_no_token_twice() {
    let mut scenario = open("lock?store=away&work=0&net=f1000&until=900&q=none&f=500c2.510r2");
    let asked: Vec<_> = (0..80).map(|_| (5, 0, "a")).chain([(700, 0, "b")]).collect();
    scenario.requests = requests(&asked);
    let run = Run::new(registry::setup::<DistributedLock>(&scenario).expect("valid")).finish();
    let tokens = run.trace().notes.iter().filter_map(|(_, note)| match note {
        Note::Gets(token) => Some(*token),
        _ => None,
    });
    assert_eq!(tokens.collect::<Vec<_>>(), (33..113).chain([200]).collect::<Vec<_>>());
}

mod thorough {
    use super::*;

    #[test]
    fn fencing_does_not_depend_on_clocks() {
        for kind in ["lease", "queue"] {
            for seed in 0..1_000 {
                assert_violates_nothing(&generated(seed, kind), &[ONE_BELIEVER, PROGRESS]);
            }
        }
    }

    #[test]
    fn one_client_believes_in_its_lock_while_clocks_nearly_agree() {
        for kind in ["lease", "queue", "redlock"] {
            for seed in 0..1_000 {
                let mut scenario = generated(seed, kind);
                let_clocks_nearly_agree(&mut scenario);
                // Redlock has nothing to fence with.
                let but =
                    if kind == "redlock" { [PROGRESS, NO_STALE_WRITE] } else { [PROGRESS; 2] };
                assert_violates_nothing(&scenario, &but);
            }
        }
    }

    #[test]
    fn once_all_is_healed_every_client_gets_the_lock() {
        for kind in ["lease", "queue", "redlock"] {
            for seed in 0..300 {
                let mut scenario = generated(seed, kind);
                // A lease that is shorter than a question and its answer never gets anybody anywhere.
                set(&mut scenario, "ttl", "1000");
                scenario.until = HEALED + 20_000_000;
                scenario.faults.push(TimedFault { at: HEALED, fault: Fault::HealEverything });
                let player = finished(&scenario);
                let end = Moment { applied: player.event_count(), time: scenario.until };
                for client in player.cluster().askable.clone() {
                    let memory = player.node(client, end).memory;
                    let waits = memory.iter().any(|fact| fact.label == "to write");
                    assert!(!waits, "{client} has not written in {}", link_of(&scenario));
                }
            }
        }
    }

    /// The same generated runs break a property when the rule behind it is broken.
    #[test]
    fn broken_rules_are_noticed() {
        for (kind, rules, property) in [
            ("lease", &[("fence", "off"), ("check", "once")][..], NO_STALE_WRITE),
            ("lease", &[("count", "answer")], ONE_BELIEVER),
            ("lease", &[("lost", "continue")], ONE_BELIEVER),
            ("queue", &[("recheck", "off")], ONE_BELIEVER),
            ("queue", &[("ephemeral", "off")], PROGRESS),
        ] {
            let is_noticed = (0..3_000).any(|seed| {
                let mut scenario = generated(seed, kind);
                let_clocks_nearly_agree(&mut scenario);
                rules.iter().for_each(|(rule, value)| set(&mut scenario, rule, value));
                violated(&scenario).contains(&property)
            });
            assert!(is_noticed, "{rules:?} never break {property}");
        }
    }
}
