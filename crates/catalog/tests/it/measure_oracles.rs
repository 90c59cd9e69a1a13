//! Measures against formulas and independent simulations. `tests/oracles/README.md` describes them.

use std::fs;

use serde_json::Value;
use splitbrain_presentation::measures::Measure;
use splitbrain_protocols::hash_ring::HashRing;
use splitbrain_protocols::hash_ring::history::MembershipHistory;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario_testkit::runs::{self, open};
use splitbrain_sim::protocol::{Configured, NodeId};
use splitbrain_sim::time::Time;
use splitbrain_testkit::chance::Chance;
use splitbrain_testkit::repo_path;

use crate::measures::{row_of, whole_row};

pub fn cases(file: &str, key: &str) -> Vec<Value> {
    let text = fs::read_to_string(repo_path("tests/oracles").join(file)).expect(file);
    let all: Value = serde_json::from_str(&text).expect(file);
    all[key].as_array().expect(key).clone()
}

pub fn number(value: &Value) -> f64 {
    value.as_f64().expect("a number")
}

fn link(case: &Value) -> &str {
    case["link"].as_str().expect("a link")
}

/// The measure for the seeds from 1. A run that does not finish is infinite.
fn sample(scenario: &Scenario, measure: Measure, runs: u64) -> Vec<f64> {
    let value = |seed| row_of(&Scenario { seed, ..scenario.clone() }, &[measure]).get(measure);
    (1..=runs).map(|seed| value(seed).map_or(f64::INFINITY, |value| value as f64)).collect()
}

/// `oracle_runs` is infinite for a formula.
pub fn assert_mean(values: &[f64], expected: f64, oracle_runs: f64, what: &str) {
    let n = values.len() as f64;
    let mean = values.iter().sum::<f64>() / n;
    let variance = values.iter().map(|value| (value - mean).powi(2)).sum::<f64>() / (n - 1.0);
    let error = (variance * (1.0 / n + 1.0 / oracle_runs)).sqrt();
    assert!((mean - expected).abs() <= 4.0 * error, "{what}: mean {mean}, expected {expected}");
}

fn assert_share_below(values: &[f64], limit: f64, share: f64, oracle_runs: f64, what: &str) {
    let n = values.len() as f64;
    let found = values.iter().filter(|value| **value <= limit).count() as f64 / n;
    let error = (share * (1.0 - share) * (1.0 / n + 1.0 / oracle_runs)).sqrt();
    assert!((found - share).abs() <= 4.0 * error, "{what}: {found} below {limit}, not {share}");
}

fn assert_distribution(values_us: &[f64], oracle: &Value, what: &str) {
    let runs = number(&oracle["runs"]);
    assert_mean(values_us, 1e3 * number(&oracle["mean"]), runs, what);
    for percent in [5, 25, 50, 75, 90, 95, 99] {
        let limit_us = 1e3 * number(&oracle[format!("p{percent}")]);
        assert_share_below(values_us, limit_us, f64::from(percent) / 100.0, runs, what);
    }
}

/// The link of an oracle's cluster, without faults and requests.
fn raft_cluster(case: &Value) -> String {
    let us = |value: &Value| (1e3 * number(value)).round();
    let (low, high) = (number(&case["low"]), number(&case["high"]));
    format!(
        "raft?clients=1&prevote=off&sticky=off&n={}&election={low}&spread={}&net=u{}-{}&disk=f{}.0",
        case["n"],
        high - low,
        us(&case["net"][0]),
        us(&case["net"][1]),
        us(&case["disk"]),
    )
}

fn cold_start(case: &Value) -> String {
    let down = number(&case["up"]) as u16 + 1..=number(&case["n"]) as u16;
    let crashes: Vec<String> = down.map(|node| format!("0c{node}")).collect();
    let crashes = if crashes.is_empty() { String::from("none") } else { crashes.join(".") };
    format!("{}&q=none&until=10000&f={crashes}", raft_cluster(case))
}

mod thorough {
    use super::*;

    #[test]
    fn raft_elections_take_as_long_as_simulated() {
        for case in ["cold_start", "wide_area"].map(|key| cases("raft_election.json", key)).concat()
        {
            let link = cold_start(&case);
            let values = sample(&open(&link), Measure::Leader, 1_000);
            assert_distribution(&values, &case["until_the_win"], &link);
        }
    }

    #[test]
    fn raft_failover_takes_as_long_as_simulated() {
        for case in cases("raft_failover.json", "equal_logs") {
            let (oracle, heartbeat) = (&case["until_the_win"], number(&case["heartbeat"]) as u64);
            let cluster = format!("{}&heartbeat={heartbeat}&q=0-1-timeout", raft_cluster(&case));
            let mut scenario = open(&format!("{cluster}&f=0c1"));
            let mut chance = Chance::new(1);
            let mut leaderless = |seed| {
                let crash = Time(chance.between(3_000 * heartbeat, 4_000 * heartbeat - 1));
                (scenario.seed, scenario.faults[0].at) = (seed, crash);
                scenario.until = crash + (1e3 * number(&oracle["p99.9"])) as u64;
                let row = row_of(&scenario, &[Measure::Leaderless]);
                row.get(Measure::Leaderless).expect("a first leader") as f64
            };
            let values: Vec<f64> = (1..=400).map(&mut leaderless).collect();
            assert_distribution(&values, oracle, &cluster);
        }
    }

    #[test]
    fn single_runs_have_the_measures_of_their_exports() {
        for case in cases("measures.json", "runs") {
            let scenario = open(link(&case));
            let hash = format!("{:016x}", runs::finished(&scenario).trace_hash());
            assert_eq!(case["trace"], hash);
            let row = whole_row(&scenario);
            let answered = 1e6 * number(&case["answered"]) / number(&case["requests"]);
            assert_eq!(row.get(Measure::Answered), Some(answered as u64), "{}", link(&case));
            for (measure, path) in [
                (Measure::Latency, "/latency_us/p50"),
                (Measure::LatencyP90, "/latency_us/p90"),
                (Measure::LatencyMax, "/latency_us/p100"),
                (Measure::Stale, "/stale_reads"),
                (Measure::Messages, "/messages"),
                (Measure::Writes, "/forced_writes"),
                (Measure::Recovery, "/recovery_us"),
                (Measure::Leader, "/first_leader_us"),
                (Measure::Leaderless, "/leaderless_us"),
            ] {
                let Some(expected) = case.pointer(path) else { continue };
                assert!(row.has(measure), "{path} of {}", link(&case));
                assert_eq!(row.get(measure), expected.as_u64(), "{path} of {}", link(&case));
            }
        }
    }

    #[test]
    fn a_read_takes_as_long_as_the_last_response_of_its_quorum() {
        for case in cases("closed_forms.json", "quorum_latency") {
            let scenario = Scenario { until: Time::from_ms(1_000), ..open(link(&case)) };
            let values = sample(&scenario, Measure::Latency, 500);
            assert_mean(&values, number(&case["mean_us"]), f64::INFINITY, link(&case));
            for percent in [5, 25, 50, 75, 95, 99] {
                let (limit, share) = (&case[format!("p{percent}_us")], f64::from(percent) / 100.0);
                assert_share_below(&values, number(limit), share, f64::INFINITY, link(&case));
            }
        }
    }

    #[test]
    fn small_quorums_are_as_stale_as_simulated() {
        for case in cases("closed_forms.json", "staleness") {
            let values = sample(&open(link(&case)), Measure::Stale, 1_000);
            let fresh = 1.0 - number(&case["stale"]);
            assert_share_below(&values, 0.0, fresh, number(&case["draws"]), link(&case));
        }
    }

    #[test]
    fn split_votes_are_as_frequent_as_the_formula_says() {
        for case in cases("raft_election.json", "cold_start") {
            let Some(split) = case.get("split_vote_closed_form") else { continue };
            let scenario = open(&cold_start(&case));
            let first_term = |seed| {
                let mut player = splitbrain_catalog::play(&Scenario { seed, ..scenario.clone() });
                let player = player.as_mut().expect("a valid scenario");
                loop {
                    assert!(!player.advance(8).finished, "no leader with seed {seed}");
                    let mut roles = player.role_spans().iter().map(|span| span.role);
                    if let Some(leader) = roles.find(|role| role.style.has_crown()) {
                        return f64::from(leader.term.expect("a term").number);
                    }
                }
            };
            let terms: Vec<f64> = (1..=400).map(first_term).collect();
            assert_share_below(&terms, 1.0, 1.0 - number(split), f64::INFINITY, link(&case));
        }
    }

    #[test]
    fn salted_rings_are_as_balanced_as_random_points() {
        for case in cases("closed_forms.json", "ring") {
            let (n, v) = (number(&case["n"]), number(&case["v"]));
            let link = format!("ring?spare=0&keys=0&r=1&q=none&f=none&n={n}&v={v}");
            let (mut peaks, mut variances) = (Vec::new(), Vec::new());
            for salt in 1..=(100_000.0 / (n * v)).clamp(20.0, 300.0) as u32 {
                let params = open(&format!("{link}&salt={salt}")).params;
                let ring = HashRing::from_params(&params).expect("a ring");
                let placement = ring.place(ring.first_members(), MembershipHistory::default());
                let load = |node| {
                    let arcs = placement.owned(NodeId(node)).arcs().iter();
                    n * arcs.map(|(low, high)| f64::from(high - low) + 1.0).sum::<f64>()
                        / 2f64.powi(32)
                };
                let loads: Vec<f64> = (0..n as u16).map(load).collect();
                peaks.push(loads.iter().copied().fold(0.0, f64::max));
                variances.push(loads.iter().map(|load| (load - 1.0).powi(2)).sum::<f64>() / n);
            }
            assert_mean(&peaks, number(&case["peak_over_mean"]["mean"]), f64::INFINITY, &link);
            let variance = number(&case["sd_of_share_over_mean"]).powi(2);
            assert_mean(&variances, variance, f64::INFINITY, &link);
        }
    }
}
