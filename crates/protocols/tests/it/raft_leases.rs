//! How long a leader may trust its lease when clocks drift, held against a table of cases.

use splitbrain_protocols::register_clients::LINEARIZABLE;
use splitbrain_scenario::scenario::{Scenario, TimedRequest};
use splitbrain_scenario_testkit::runs::{finished, link_of, open, set, violated_in};
use splitbrain_sim::fault::{Fault, TimedFault};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::time::Time;
use splitbrain_sim::world::network::Latency;

use crate::raft_steps::read;

const C1: NodeId = NodeId(0);
const C2: NodeId = NodeId(1);
const S1: NodeId = NodeId(2);
const S2: NodeId = NodeId(3);
const S3: NodeId = NodeId(4);
/// S1 is elected so many µs after the start.
const ELECTED_US: u64 = 5_060;
/// By the leader's clock.
const HEARTBEAT_US: u64 = 50_000;

/// The leader is cut off right after its second heartbeat. The others elect somebody as soon as they
/// may, who takes a write, and the old leader is asked in the last moment of its lease.
fn scenario(lease_ms: u64, timeout_ms: u64, leader_clock: u64, follower_clock: u64) -> Scenario {
    let mut scenario = Scenario { requests: Vec::new(), ..open("raft?reads=lease&quorum=off") };
    set(&mut scenario, "lease", &lease_ms.to_string());
    scenario.network.default.latency = Latency::Fixed { us: 10 };
    scenario.disk.force = Latency::Fixed { us: 1 };
    let beat = ELECTED_US + 2 * HEARTBEAT_US * 1_000 / leader_clock;
    let elected = beat + timeout_ms * 1_000_000 / follower_clock + 100;
    let asked = beat + lease_ms * 1_000_000 / leader_clock - 200;
    let mut requests = [
        (5_000, S1, "timeout"),
        (6_000, C1, "wx1"),
        (elected, S2, "timeout"),
        (elected + 200, C2, "wx2"),
        (asked, C1, "rx"),
    ];
    requests.sort_by_key(|(at, ..)| *at);
    scenario.requests = requests
        .map(|(at, node, word)| {
            let word = RequestText::new(word).expect("a word");
            TimedRequest { at: Time::ZERO + at, node, word }
        })
        .to_vec();
    let drift = |node, rate: u64| Fault::DriftClock { node, rate_permille: rate as u32 };
    let side = Fault::Partition { side: vec![C1, S1] };
    scenario.faults = [
        (1, drift(S1, leader_clock)),
        (1, drift(S2, follower_clock)),
        (1, drift(S3, follower_clock)),
        (beat + 200, side),
    ]
    .map(|(at, fault)| TimedFault { at: Time::ZERO + at, fault })
    .to_vec();
    scenario.until = Time::from_ms(400);
    scenario
}

#[test]
fn a_lease_is_safe_as_long_as_clocks_drift_less_than_it_allows_for() {
    let file = read("clients.json");
    for case in file["leases"].as_array().expect("cases") {
        let number = |field: &str| case[field].as_u64().expect(field);
        let scenario = scenario(
            number("lease"),
            number("election_timeout"),
            number("leader_clock"),
            number("follower_clock"),
        );
        let player = finished(&scenario);
        let is_stale = violated_in(&*player).contains(&LINEARIZABLE.name);
        let expected = case["stale_read_possible"].as_bool();
        assert_eq!(Some(is_stale), expected, "{case}: {}", link_of(&scenario));
        // Otherwise a leader that answers nothing would pass.
        let timeline = player.timeline();
        assert!(timeline.contains("answers x = 2 is written"), "{timeline}");
        assert!(timeline.contains("under its lease"), "{timeline}");
    }
}
