//! What Raft, Multi-Paxos and Viewstamped Replication cost, and how they do with long logs.

use splitbrain_base::lang::Lang;
use splitbrain_presentation::player::Moment;
use splitbrain_scenario::gallery::build::requests;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario_testkit::runs::{finished, open, violated_in};

/// The papers count four messages in sequence, and the forced writes of a leader and a follower where
/// there are disks. A message takes 10 ms here, and a forced write 1 ms.
#[test]
fn a_write_waits_for_four_messages_and_for_the_disks() {
    for (protocol, ms) in [("multipaxos", 42), ("raft", 42), ("vr", 40)] {
        let asked = requests(&[(5, 2, "timeout"), (60, 0, "wx1")]);
        let scenario = Scenario { requests: asked, network: open("vr").network, ..open(protocol) };
        let timeline = finished(&scenario).timeline();
        let answer = timeline.lines().find(|line| line.contains("deliver S1→C1 #1 Answer"));
        let at = answer.and_then(|line| line.split_whitespace().next());
        assert_eq!(at, Some((60 + ms).to_string().as_str()), "{protocol}");
    }
}

#[test]
fn clients_that_are_answered_one_after_the_other_are_no_stall() {
    for protocol in ["backup", "chain", "dynamo", "multipaxos", "raft", "register", "vr"] {
        let write = |value: u64| requests(&[(300, 0, &format!("wx{value}"))]);
        let plain = open(&format!("{protocol}?until=5000"));
        let player = finished(&Scenario { requests: (1..=60).flat_map(write).collect(), ..plain });
        assert_eq!(player.violations(Lang::En), [], "{protocol}");
    }
}

mod thorough {
    use super::*;

    #[test]
    fn a_server_that_has_missed_ten_thousand_entries_catches_up() {
        for protocol in ["multipaxos", "raft", "vr"] {
            let write = |value: u64| requests(&[(value * 50, 0, &format!("wx{value}"))]);
            let link = format!("{protocol}?n=3&clients=1&q=1-0-rx&until=505000&f=1c3.502000r3");
            let scenario =
                Scenario { requests: (1..=9_999).flat_map(write).collect(), ..open(&link) };
            let player = finished(&scenario);
            assert_eq!(violated_in(&*player), [""; 0], "{protocol}");
            let end = Moment { applied: player.event_count(), time: scenario.until };
            let logs = player.log().logs(end).expect("logs");
            assert!(logs.committed >= 9_999, "{protocol}: {}", logs.committed);
            for server in &logs.servers {
                assert_eq!(server.commit_index, Some(logs.committed), "{protocol}");
            }
        }
    }
}
