//! Compared sides as rows: what an operation costs in peace, who had to wait, and which promises
//! hold, in the story that compares ways to replicate.

use splitbrain_presentation::comparison::side_row::SideRow;
use splitbrain_presentation::comparison::side_row::price::{Price, Prices, in_peace, measure};
use splitbrain_presentation::comparison::side_row::summary::{Summary, rungs, summary};
use splitbrain_presentation::events::lanes::verdict::{JudgedLanes, Status};
use splitbrain_presentation::player::{Moment, Player};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario_testkit::runs::{finished, finished_sides, open};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

fn prices(side: &Scenario) -> Option<Prices> {
    measure(&*finished(&in_peace(side, NodeId(0))))
}

/// The delays and messages of a write and of a read, with three servers.
fn costs(payload: &str) -> [(u32, u32); 2] {
    let Prices { write, read } = prices(&open(payload)).expect(payload);
    [write, read].map(|Price { delays, messages, .. }| (delays.expect(payload), messages))
}

/// Derived from the papers' descriptions. With three servers a leader has two others to ask.
#[test]
fn costs_are_those_of_the_papers() {
    // A question and its answer. The copies and their acknowledgements come before the answer, or
    // behind it.
    assert_eq!(costs("backup?ack=1"), [(2, 6), (2, 2)]);
    assert_eq!(costs("backup?ack=majority"), [(4, 6), (2, 2)]);
    // Lynch and Shvartsman 1997: all replicas are asked twice. A read ends after the first time if
    // their copies are the same.
    assert_eq!(costs("register"), [(4, 12), (2, 6)]);
    // Ongaro 2014, 6.4: before a read the leader asks a majority whether it still leads. With a lease
    // it need not.
    assert_eq!(costs("raft"), [(4, 6), (4, 6)]);
    assert_eq!(costs("raft?reads=lease&lease=100"), [(4, 6), (2, 2)]);
}

/// Faults and a lossy network of the compared run don't make it more expensive.
#[test]
fn costs_are_measured_in_peace() {
    assert_eq!(costs("raft?loss=300000&f=10c2.20x1-2"), costs("raft"));
    let nobody = open("backup?n=1");
    assert_eq!(prices(&nobody).map(|prices| prices.write.messages), Some(2));
}

/// What the story tells of each side at its end.
struct Told {
    protocol: &'static str,
    /// How many of the promises hold.
    holding: usize,
    summary: Summary,
    /// The longest time that each client waited, in ms.
    longest_ms: Vec<u64>,
    leaders: usize,
}

fn told(story: &Scenario) -> Vec<Told> {
    let tell = |player: &dyn Player, side: &Scenario| {
        let at = Moment { applied: player.event_count(), time: side.until };
        let judged = JudgedLanes::new(player.clients().lanes(), player.clients().kind());
        let row = SideRow::new(player, prices(side));
        let wait = |client: &NodeId| row.longest_us(&judged.lanes, *client, at.time) / 1_000;
        Told {
            protocol: side.protocol,
            holding: rungs(&judged, at).into_iter().filter(|it| *it == Status::Holds).count(),
            summary: summary(&row, &judged, player.cluster(), at),
            longest_ms: row.clients.iter().map(wait).collect(),
            leaders: row.in_charge.len(),
        }
    };
    let sides = finished_sides(story);
    sides.iter().map(|side| tell(&*side.player, &side.part.scenario)).collect()
}

#[test]
fn under_one_partition_each_way_pays_another_price() {
    let sides = told(&open("backup.partition"));
    let [quick, majority, others @ ..] = sides.as_slice() else { panic!("{} sides", sides.len()) };
    // Who answers before it copies lets C1 never wait, and forgets what it wrote.
    assert!(quick.summary.is_bad && quick.holding == 1 && quick.longest_ms[0] < 50);
    assert_eq!(quick.summary.headline.en, "C1 can’t read its own write");
    // The old primary still answers reads.
    assert_eq!((majority.holding, majority.summary.headline.en.as_str()), (4, "Sequential"));
    assert_eq!((quick.leaders, majority.leaders), (2, 2));
    for side in others {
        let headline = side.summary.headline.en.as_str();
        assert_eq!((side.holding, headline), (5, "Linearizable"), "{}", side.protocol);
        assert!(side.longest_ms[0] > 100, "C1 can’t go on alone with {}", side.protocol);
    }
    let quorums = others.iter().find(|side| side.protocol == "register").expect("quorums");
    assert_eq!(quorums.summary.sentence.en, "C1 had to wait; C2 was unaffected");
    assert!(quorums.longest_ms[1] < 50 && quorums.leaders == 0);
}

#[test]
fn nothing_is_said_before_somebody_was_answered() {
    let story = open("backup.partition");
    for side in finished_sides(&story) {
        let player = &*side.player;
        let time = Time::from_ms(60);
        let at = Moment { applied: player.events_until(time), time };
        let judged = JudgedLanes::new(player.clients().lanes(), player.clients().kind());
        let row = SideRow::new(player, prices(&side.part.scenario));
        assert_eq!(rungs(&judged, at), [Status::Unasked; 5]);
        assert!(summary(&row, &judged, player.cluster(), at).headline.is_empty());
    }
}

#[test]
fn no_sentence_is_made_of_what_is_not_known() {
    let slow = told(&open("chain?beside=register&net=f60000&until=900&q=5-0-wx1.300-1-rx"));
    assert!(slow[0].longest_ms[1] == 600 && slow[0].summary.sentence.is_empty());
    let link = "raft.counter?beside=vr&until=600&q=5-2-timeout.60-0-ax1.240-3-timeout.500-0-rx";
    let twice = &told(&open(link))[0].summary.sentence.en;
    assert_eq!(twice, "C1’s response fits no valid order of the operations");
}

#[test]
fn servers_that_never_hold_a_value_have_their_lanes() {
    for side in finished_sides(&open("raft?beside=register.vr&until=600&q=5-0-wx1&f=1c2.1c3")) {
        assert_eq!(SideRow::new(&*side.player, None).servers, [2, 3, 4].map(NodeId));
    }
}
