//! When the ring sends a client's request, or its write, again.

use std::collections::BTreeSet;

use splitbrain_presentation::player::{MessageView, Player};
use splitbrain_scenario_testkit::runs::{finished, open};

/// The messages for clients' requests.
fn sent(player: &dyn Player) -> Vec<MessageView> {
    let kinds = &player.cluster().message_kinds;
    let messages = (0..).map_while(|id| player.message(id));
    let is_request =
        |kind: u8| ["Put", "Get", "Replicate"].contains(&kinds[usize::from(kind)].name);
    messages.filter(|message| is_request(message.kind)).collect()
}

#[test]
fn a_lost_request_is_sent_again_at_the_first_tick_after_its_reply_is_due() {
    // A's ticks are at 101 and 601 ms and so on, and B owns the key.
    for (asked_ms, again_ms) in [(91, 601), (200, 601), (590, 1_101)] {
        for word in ["pkey1", "gkey1"] {
            let link = format!("ring?keys=8&until=1200&q={asked_ms}-0-{word}&f=5c1");
            let times = Vec::from_iter(sent(&*finished(&open(&link))).iter().map(|it| it.sent_at));
            assert_eq!([0, 1].map(|nth| times[nth].us() / 1_000), [asked_ms, again_ms], "{link}");
        }
    }
}

mod thorough {
    use super::*;

    #[test]
    fn without_faults_no_node_sends_a_request_twice_whenever_it_comes() {
        for ms in (60..320).step_by(7) {
            for (replicas, word) in [(1, "pkey1"), (3, "pkey1"), (1, "gkey1"), (2, "gkey1")] {
                let link = format!("ring?keys=8&r={replicas}&net=f12000&until=800&q={ms}-0-{word}");
                let mut seen = BTreeSet::new();
                for MessageView { name, kind, .. } in sent(&*finished(&open(&link))) {
                    // A get's retry goes to another replica.
                    let to = word.starts_with('p').then_some(name.to);
                    assert!(seen.insert((name.from, to, kind)), "{link}: {name:?}");
                }
                assert!(!seen.is_empty(), "{link}");
            }
        }
    }
}
