//! Dynamo: the vector clocks of its paper, and what the paper promises of a shopping cart.

use serde_json::Value as Json;
use splitbrain_presentation::player::{Moment, Player};
use splitbrain_protocols::dynamo::ITEMS;
use splitbrain_scenario::gallery::build::{faults, requests};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario_testkit::runs::{finished, link_of, open, violated_in};
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;
use splitbrain_testkit::chance::Chance;
use splitbrain_testkit::slow;

fn disk(player: &dyn Player, node: u16, ms: u64) -> Vec<String> {
    let time = Time::from_ms(ms);
    let view = player.node(NodeId(node), Moment { applied: player.events_until(time), time });
    view.disk.into_iter().map(|fact| fact.value).collect()
}

/// Version D1 is the value 1, and so on. Sx, Sy and Sz are S1, S2 and S3.
#[test]
fn versions_have_the_clocks_of_figure_3() {
    let file: Json =
        serde_json::from_str(include_str!("../../../../tests/models/numbers.json")).expect("JSON");
    let published = |value: &u32| {
        let clock = &file["vector_clocks"]["clocks"][format!("D{value}")];
        let counts = ["x", "y", "z"].into_iter().zip(1..);
        let counts = counts.filter_map(|(name, id)| Some(format!(" S{id}:{}", clock.get(name)?)));
        format!("x={value} ·{}", counts.collect::<String>())
    };
    let asked = "5-0-wx1.105-0-wx2.205-1-wx3.205-2-wx4.305-0-wx5";
    let player = finished(&open(&format!("dynamo?clients=3&net=f10000&until=400&q={asked}")));
    for (ms, values) in [(100, &[1][..]), (200, &[2]), (300, &[3, 4]), (400, &[5])] {
        assert_eq!(disk(&*player, 3, ms), values.iter().map(published).collect::<Vec<_>>());
    }
}

/// Three clients add all items while servers crash and the network splits. Then all is healed, and
/// C1 looks.
fn shopping(rules: &str, seed: u64) -> Scenario {
    let mut chance = Chance::new(seed);
    let (r, w) = (chance.between(1, 3), chance.between(1, 3));
    let mut scenario = open(&format!("dynamo?clients=3&r={r}&w={w}&seed={seed}&until=3200{rules}"));
    scenario.network.default.loss_ppm = 50_000;
    scenario.network.default.duplication_ppm = 50_000;
    scenario.requests = requests(&[(3_000, 0, "look")]);
    let mut script = vec![(1_000, Fault::HealEverything)];
    for item in ITEMS {
        let (at, client) = (chance.between(5, 600), chance.node(3).0);
        scenario.requests.extend(requests(&[(at, client, &format!("add{item}"))]));
        let (at, node) = (chance.between(1, 600), NodeId(3 + chance.node(5).0));
        let side = (1..8).map(NodeId).filter(|it| *it == node || chance.one_in(2)).collect();
        let (begins, ends) = match chance.one_in(2) {
            true => (Fault::Crash { node }, Fault::Restart { node }),
            false => (Fault::Partition { side }, Fault::HealCuts),
        };
        script.extend([(at, begins), (at + chance.between(1, 390), ends)]);
    }
    script.sort_by_key(|(at, _)| *at);
    scenario.requests.sort_by_key(|request| request.at);
    Scenario { faults: faults(&script), ..scenario }
}

fn has_all_items(versions: &[String]) -> bool {
    ITEMS.iter().all(|item| versions.concat().contains(item))
}

mod thorough {
    use super::*;

    #[test]
    fn no_added_item_is_lost_and_after_a_read_all_homes_agree() {
        let mut with_siblings = 0;
        for seed in slow::seeds(1_000) {
            let scenario = shopping("", seed);
            let (player, link) = (finished(&scenario), link_of(&scenario));
            let [first, second, third, spares @ ..] =
                [3, 4, 5, 6, 7].map(|it| disk(&*player, it, 3_200));
            assert!(!violated_in(&*player).contains(&"Nothing forgotten"), "{link}");
            assert!(has_all_items(&first) && first == second && first == third, "{link}");
            assert_eq!(spares.concat(), [""; 0], "{link}");
            with_siblings += u32::from(first.len() > 1);
        }
        assert!(with_siblings > 100, "{with_siblings}");
    }

    #[test]
    fn whenever_the_last_write_has_lost_an_item_the_observer_says_so() {
        let mut lost = 0;
        for seed in 0..300 {
            let scenario = shopping("&conflict=last", seed);
            let player = finished(&scenario);
            if !has_all_items(&disk(&*player, 3, 3_200)) {
                lost += 1;
                assert!(
                    violated_in(&*player).contains(&"Nothing forgotten"),
                    "{}",
                    link_of(&scenario)
                );
            }
        }
        assert!(lost > 30, "{lost}");
    }
}
