//! The roles, quorums and classes of messages that protocols report.

use splitbrain_base::lang::Lang;
use splitbrain_presentation::cluster::roles::{MessageClass, RoleStyle};
use splitbrain_presentation::player::{Moment, Player};
use splitbrain_scenario_testkit::runs::{finished, link_of, open};
use splitbrain_scenario_testkit::scenarios::from_gallery;
use splitbrain_sim::fault::Fault;
use splitbrain_sim::time::Time;

fn at_ms(player: &dyn Player, ms: u64) -> Moment {
    let time = Time(ms * 1_000);
    Moment { applied: player.events_until(time), time }
}

fn roles(link: &str, ms: u64) -> Vec<String> {
    let player = finished(&open(link));
    player.roles(at_ms(&*player, ms)).iter().map(|role| role.label(Lang::En)).collect()
}

fn groups(link: &str, ms: u64) -> Vec<String> {
    let player = finished(&open(link));
    let at = at_ms(&*player, ms);
    player.groups(&player.picture(at), at).iter().map(|group| group.label(Lang::En)).collect()
}

#[test]
fn a_partitioned_leader_and_its_successor_both_lead() {
    let expected = ["Client", "Client", "Leader · term 1", "Leader · term 2", "Follower · term 2"];
    assert_eq!(roles("raft.partition", 338), expected);
    assert_eq!(groups("raft.partition", 338), ["1 of 3: no majority", "2 of 3: majority"]);
}

#[test]
fn a_crashed_node_keeps_its_last_role_and_is_not_counted() {
    let link = "raft.first?f=115c2";
    assert_eq!(roles(link, 120)[2], "Leader · term 1");
    assert_eq!(groups(link, 120), ["2 of 3: majority"]);
}

#[test]
fn no_third_of_nine_servers_is_a_majority() {
    let link = "raft?n=9&until=600&f=500x0-2-3-4.500x5-6-7";
    assert_eq!(groups(link, 550), ["3 of 9: no majority"; 3]);
}

#[test]
fn a_quorum_that_is_no_majority_is_not_called_one() {
    assert_eq!(groups("register?r=1&w=all&f=0c4", 1), ["2 of 3: no quorum"]);
}

#[test]
fn only_a_leader_sends_heartbeats_and_only_they_get_heartbeat_replies() {
    let player = finished(&open("raft.partition"));
    let messages: Vec<_> = (0..).map_while(|id| player.message(id)).collect();
    let of_class = |class| {
        let player = &player;
        messages.iter().filter(move |message| player.message_class(message.id) == class)
    };
    for heartbeat in of_class(MessageClass::Heartbeat) {
        let at = Moment { applied: heartbeat.sent_by + 1, time: heartbeat.sent_at };
        assert_eq!(player.roles(at)[heartbeat.name.from.index()].style, RoleStyle::Leader);
    }
    let replies = of_class(MessageClass::HeartbeatReply).count();
    assert!(0 < replies && replies <= of_class(MessageClass::Heartbeat).count());
    assert!(of_class(MessageClass::Data).all(|data| player.message_payload(data.id).is_some()));
}

#[test]
fn acceptors_with_different_ballots_of_one_round_read_differently() {
    let roles = roles("paxos?p=3&net=f10000&until=40&q=0-1-blue.1-2-green&f=5d2-4-1", 18);
    assert_eq!(roles[3..6], ["1·P3", "1·P2", "1·P3"].map(|it| format!("Acceptor · ballot {it}")));
}

mod thorough {
    use super::*;

    #[test]
    fn every_node_of_every_story_has_a_role_from_its_start() {
        for scenario in from_gallery(0) {
            let player = finished(&scenario);
            for node in &player.cluster().nodes {
                let mut spans = player.role_spans().iter().filter(|span| span.node == node.id);
                let first = spans.next().map(|span| span.from.time);
                let original = player.cluster().original_of(node.id);
                let twinned = scenario.faults.iter().find(
                    |timed| matches!(timed.fault, Fault::Twin { node, .. } if Some(node) == original),
                );
                let start = twinned.map_or(Time::ZERO, |timed| timed.at);
                assert_eq!(first, Some(start), "{} in {}", node.name, link_of(&scenario));
            }
        }
    }
}
