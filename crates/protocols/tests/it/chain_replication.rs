//! Chain replication: its latency beside that of primary–backup, as in the paper, and runs that
//! are easy to get wrong.

use splitbrain_judge::operation::Action;
use splitbrain_presentation::events::lanes::{ClientOperation, OperationEnd};
use splitbrain_scenario::gallery::build::requests;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario_testkit::runs::{finished, open, set, violated_in};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;
use splitbrain_sim::world::network::{DiskConfig, Latency, LinkConfig, Network};

/// Van Renesse and Schneider, section 5.1: a message takes 1 ms, a query 5 ms, and an update 50 ms,
/// of which the part that other servers repeat takes 20 ms.
const MESSAGE_US: u64 = 1_000;
const QUERY_US: u64 = 5_000;
const UPDATE_US: u64 = 50_000;
const DIFFERENCE_US: u64 = 20_000;
const ASKED_MS: u64 = 100;

/// The time in ms that one request takes. What each server repeats is its forced write; the rest of
/// the work is added to the client's message.
pub fn latency_ms(protocol: &str, servers: u16, word: &str) -> u64 {
    let work_us = if word == "rx" { QUERY_US } else { UPDATE_US - DIFFERENCE_US };
    let mut network = Network { default: LinkConfig::fixed(MESSAGE_US), ..Network::default() };
    for server in 1..=servers {
        let link = (NodeId(0), NodeId(server));
        network.links.insert(link, LinkConfig::fixed(MESSAGE_US + work_us));
    }
    let mut scenario = Scenario {
        network,
        disk: DiskConfig { force: Latency::Fixed { us: DIFFERENCE_US }, ..DiskConfig::default() },
        requests: requests(&[(ASKED_MS, 0, word)]),
        until: Time::from_ms(ASKED_MS + 200),
        ..open(protocol)
    };
    set(&mut scenario, "clients", "1");
    set(&mut scenario, "n", &servers.to_string());
    let player = finished(&scenario);
    let OperationEnd::Answered(at) = player.clients().lanes().operations[0].end else {
        panic!("nobody answers {word}");
    };
    at.time.us() / 1_000 - ASKED_MS
}

#[test]
fn latencies_are_those_of_the_paper() {
    let of = |protocol, word| [1, 2, 3].map(|servers| latency_ms(protocol, servers, word));
    assert_eq!(of("chain", "wx1"), [52, 73, 94]);
    assert_eq!(of("backup", "wx1"), [52, 74, 74]);
    assert_eq!(of("chain", "rx"), [7; 3]);
    assert_eq!(of("backup", "rx"), [7; 3]);
}

/// S1 has joined behind S3. Then S3 restarts, without any update on its disk or with an old chain
/// on its way.
#[test]
fn a_server_that_was_the_tail_once_is_not_the_tail_after_a_restart() {
    for script in [
        "q=500-0-wx1.546-1-rx&f=10c2.200r2.490c4.510r4",
        "q=5-0-wx1.500-0-wx2.533-1-rx&f=60c2.142l5-4-2-364000.200r2.490c4.510r4",
    ] {
        let player = finished(&open(&format!("chain?net=f10000&until=900&{script}")));
        assert_eq!(violated_in(&*player), [""; 0], "{script}");
    }
}

/// Whittaker's counterexample to the CRAQ paper (https://github.com/mwhittaker/craq_bug): the
/// tail's answer to a version query arrives after a newer version is clean. The paper lets the head
/// delete the old version by then. Here it is kept, so the read needs no retry.
#[test]
fn a_late_answer_to_a_version_query_still_finds_its_version() {
    let run = "chain?reads=ask&net=f10000&until=150&q=5-1-wx1.6-0-rx&f=27l4-2-1-50000";
    let player = finished(&open(run));
    let is_read = |operation: &&ClientOperation| !operation.access.action.changes();
    let read = player.clients().lanes().operations.iter().find(is_read).expect("a read");
    assert_eq!(read.access.action, Action::Read(None));
    assert_eq!(read.answered().map(|at| at.time), Some(Time::from_ms(96)));
    assert_eq!(violated_in(&*player), [""; 0]);
}
