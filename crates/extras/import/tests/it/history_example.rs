//! The page's example `raft.log` is a simulated run, written in the format of Jepsen's log.

use splitbrain_import::history::read::read;
use splitbrain_import::history::view::{Choices, ImportedHistory};
use splitbrain_presentation::clients::history::client_history;
use splitbrain_scenario::scenario::{Scenario, TimedRequest};
use splitbrain_scenario_testkit::runs::{finished, open};
use splitbrain_sim::fault::{Fault, TimedFault};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;
use splitbrain_testkit::chance::Chance;
use splitbrain_testkit::repo_path;
use splitbrain_testkit::snapshot::assert_snapshot;
use splitbrain_testkit::walk::word;

const EXAMPLE: &str = "crates/extras/screens/src/imported_history/examples/raft.log";

/// Three clients share a register. A partition leaves the first client with the old leader, which
/// answers reads without asking a majority.
fn scenario() -> Scenario {
    let mut scenario = open("raft?clients=3&reads=local&quorum=off&until=1800&q=5-3-timeout");
    let mut chance = Chance::new(1);
    for nth in 0..60 {
        let (client, ms) = (nth % 3, 60 + 25 * u64::from(nth));
        let to = chance.between(1, 3);
        let request = match if client == 0 { 0 } else { chance.between(0, 2) } {
            0 => "rx".to_string(),
            1 => format!("wx{to}"),
            _ => format!("cx{}to{to}", to % 3 + 1),
        };
        let (at, node) = (Time::from_ms(ms), NodeId(client));
        scenario.requests.push(TimedRequest { at, node, word: word(&request) });
    }
    let partition = Fault::Partition { side: vec![NodeId(0), NodeId(3)] };
    let faults = [(500, partition), (1_300, Fault::HealCuts)];
    scenario.faults = faults.map(|(ms, fault)| TimedFault { at: Time::from_ms(ms), fault }).into();
    scenario
}

#[test]
fn the_example_is_a_simulated_run_with_a_stale_read() {
    let events = client_history(&*finished(&scenario()), u32::MAX);
    let lines = events.iter().map(|event| {
        let (process, kind) = (event.process, event.kind.name());
        format!("INFO  jepsen.util - {process}\t:{kind}\t:{}\t{}\n", event.f, event.value)
    });
    let log: String = lines.collect();
    assert_snapshot(repo_path(EXAMPLE), &log);

    let history = read(&log, None).expect("a history");
    let judged = ImportedHistory::new(history, &Choices::default()).expect("a model");
    let proof = judged.status().proof().expect("a violation");
    // Lines 57 and 59 complete writes of 2, and line 68 invokes a swap to 1.
    let expected = "process 0 received 3 (line 69), but the value could only have been 2 or 1.";
    assert_eq!(proof.sentences[1].en, expected);
    // The last write of 3, the operation that replaced it, and the read.
    assert_eq!((proof.operations.len(), proof.steps.len()), (3, 1));
}
