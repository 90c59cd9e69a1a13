//! The timeouts of Raft, Multi-Paxos and Viewstamped Replication, as parameters.

use std::collections::BTreeSet;

use splitbrain_catalog::{self as catalog, PROTOCOLS};
use splitbrain_scenario::{file, link};
use splitbrain_scenario_testkit::generate::{self, by_the_paper};
use splitbrain_scenario_testkit::runs::{self, finished, open};
use splitbrain_sim::protocol::PropertyKind;

const SIBLINGS: [&str; 3] = ["raft", "multipaxos", "vr"];

#[test]
fn every_timer_follows_its_parameter() {
    let settings = "election=200&spread=70&heartbeat=30&retry=90&until=900&f=400c2";
    for (protocol, more) in SIBLINGS.into_iter().zip([&["200 ms", "0–70 ms"][..], &[], &[]]) {
        let timeline = finished(&open(&format!("{protocol}?{settings}"))).timeline();
        let spans = timeline.lines().filter_map(|line| Some(line.split_once(" set, ")?.1));
        let expected = ["200–270 ms", "30 ms", "90 ms"].iter().chain(more).copied();
        assert_eq!(spans.collect::<BTreeSet<_>>(), expected.collect(), "{protocol}");
    }
}

#[test]
fn an_isolated_leader_steps_down_within_two_election_timeouts() {
    for (election, heartbeat) in [(600, 20), (100, 30), (255, 1)] {
        let link = format!("raft?election={election}&heartbeat={heartbeat}&q=5-2-timeout&f=100x2");
        let player = finished(&open(&format!("{link}&until=1400")));
        let leader = player.role_spans().iter().find(|span| span.role.style.has_crown());
        let after_ms = leader.and_then(|span| span.to).expect(&link).time.us() / 1_000 - 100;
        assert!((election - heartbeat..=2 * (election + heartbeat)).contains(&after_ms), "{link}");
    }
    let error = link::decode("raft?election=256&heartbeat=1", PROTOCOLS).err();
    assert!(error.is_some_and(|error| error.to_string().contains("255 times heartbeat")));
}

#[test]
fn files_name_timeouts_and_salt_only_when_they_are_set() {
    for (link, key, is_set) in [
        ("raft", "spread", false),
        ("vr", "election", false),
        ("ring", "salt", false),
        ("multipaxos?spread=20", "spread", true),
        ("ring?salt=5", "salt", true),
    ] {
        let scenario = catalog::validate(open(link)).expect(link);
        let text = file::to_json(&scenario, None, PROTOCOLS).expect(link);
        assert_eq!(text.contains(&format!("\"{key}\":")), is_set, "{link}");
        let read = file::from_json(&text, PROTOCOLS).expect(link).scenario;
        assert_eq!(read.params, scenario.params, "{link}");
    }
}

mod thorough {
    use super::*;

    #[test]
    fn waiting_for_a_long_timeout_is_no_stall() {
        for protocol in SIBLINGS {
            for settings in ["election=2000", "retry=2000", "election=60&spread=60&heartbeat=20"] {
                let link = format!("{protocol}?{settings}&until=7000&q=10-0-wx1&f=0c2");
                assert_eq!(runs::violated(&open(&link)), [""; 0], "{link}");
                assert!(finished(&open(&link)).timeline().contains("x = 1 is written"), "{link}");
            }
        }
    }

    #[test]
    fn safety_does_not_depend_on_timeouts() {
        let ranges =
            [("election", 5, 200), ("spread", 0, 200), ("heartbeat", 5, 200), ("retry", 5, 200)];
        for (protocol, seed) in
            SIBLINGS.into_iter().flat_map(|id| (0..20).map(move |seed| (id, seed)))
        {
            let scenario = generate::scenario(seed, &by_the_paper(runs::info(protocol), &ranges));
            let player = finished(&scenario);
            let properties = player.cluster().properties.iter().map(|text| text.property);
            let mut safety = properties.filter(|property| property.kind == PropertyKind::Safety);
            let violated = runs::violated_in(&*player);
            assert!(!safety.any(|it| violated.contains(&it.name)), "{}", runs::link_of(&scenario));
        }
    }
}
