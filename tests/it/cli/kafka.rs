//! The Kafka-style log and consumer group under faults that their stories do not have.

use serde_json::{Value, json};

use crate::cli::commands::splitbrain;

/// The exit status and the output of a command that reads `input`.
fn run(line: &str, input: &str) -> (i32, String) {
    let output = splitbrain(&line.split(' ').collect::<Vec<_>>(), input);
    (output.status.code().unwrap(), String::from_utf8(output.stdout).unwrap())
}

/// A scenario file that replaces a story's requests and faults. Times are in ms.
fn file(story: &str, requests: &[(u64, &str, &str)], faults: &[(u64, &str, &str)]) -> String {
    let requests: Vec<Value> = requests
        .iter()
        .map(|(ms, node, word)| json!({"at_us": ms * 1_000, "node": node, "word": word}))
        .collect();
    let faults: Vec<Value> = faults
        .iter()
        .map(|(ms, fault, node)| json!({"at_us": ms * 1_000, *fault: {"node": node}}))
        .collect();
    json!({"v": 1, "scenario": story, "until_us": 3_000_000, "requests": requests, "faults": faults})
        .to_string()
}

/// Asserts that a run of the log violates nothing, and tells these things in this order.
fn assert_tells(requests: &[(u64, &str, &str)], faults: &[(u64, &str, &str)], parts: &[&str]) {
    let (status, told) = run("run - --check", &file("own.log", requests, faults));
    assert!(status == 0 && !told.contains('✗'), "{told}");
    let mut rest = told.as_str();
    for part in parts {
        rest = rest.split_once(part).unwrap_or_else(|| panic!("no {part} in {told}")).1;
    }
}

#[test]
fn a_crashed_leader_is_replaced_without_a_request() {
    let requests = [(5, "P", "a"), (1_000, "P", "later")];
    let told = ["elects B2", "“later” acknowledged at offset 1"];
    assert_tells(&requests, &[(100, "crash", "B1")], &told);
}

#[test]
fn a_leader_that_lost_its_disk_resyncs() {
    let faults = [(100, "crash", "B1"), (150, "restart_disk_lost", "B1")];
    assert_tells(&[(5, "P", "a")], &faults, &["“a” acknowledged", "elects B2", "asks to add B1"]);
}

#[test]
fn writes_go_on_through_a_rolling_restart() {
    let requests = [(5, "P", "a"), (60, "P", "b"), (1_100, "P", "c"), (2_000, "P", "later")];
    let faults = [
        (55, "crash", "B3"),
        (300, "restart", "B3"),
        (1_000, "crash", "B2"),
        (1_300, "restart", "B2"),
    ];
    let told = ["asks to add B3", "asks to add B2", "“later” acknowledged at offset 3"];
    assert_tells(&requests, &faults, &told);
}

#[test]
fn the_last_in_sync_replica_may_lose_its_disk() {
    let requests = [(5, "P", "a"), (1_000, "P", "later")];
    let faults = [
        (100, "crash", "B2"),
        (100, "crash", "B3"),
        (400, "crash", "B1"),
        (420, "restart_disk_lost", "B1"),
        (700, "restart", "B3"),
    ];
    let told = ["has no broker to elect", "elects B3", "“later” acknowledged at offset 1"];
    assert_tells(&requests, &faults, &told);
}

#[test]
fn a_skipped_last_record_violates_at_least_once() {
    let file = file("own.offsets", &[(5, "B", "a")], &[(27, "crash", "C1")]);
    let (status, told) = run("run - --check --set processFirst=false", &file);
    assert!(status == 1 && told.contains("✗ “a” is committed, but nobody will process"), "{told}");
    assert_eq!(run("run - --check", &file).0, 0);
}

#[test]
fn a_consumer_that_waits_for_the_database_keeps_its_partition_and_works_off_its_backlog() {
    let requests: Vec<_> = (1..=20).map(|index| (index * 10, "B", "a")).collect();
    let file = file("own.commitfirst", &requests, &[(1, "crash", "D"), (900, "restart", "D")]);
    let (status, told) = run("run - --check --set processFirst=true", &file);
    assert!(status == 0 && told.contains("commits offset 20"), "{told}");
    assert!(!told.contains("misses the heartbeats"), "{told}");
}

mod thorough {
    use super::*;

    /// Timeouts start new epochs without end, so liveness is left to the fault schedules. A missing
    /// truncation takes too many steps to find; the experiment of `own.failover` shows it.
    #[test]
    fn the_invariants_hold_with_the_rules_and_are_violated_without_each() {
        let log = "explore kafka --set brokers=2 --budget crash=1,disk=1";
        let group = "explore consumer --budget crash=1,timer=2";
        for search in [log, group] {
            let (_, told) = run(&format!("{search} --safety"), "");
            assert!(
                told.contains("\nholds The script runs") && !told.contains("violated"),
                "{told}"
            );
        }
        for (search, rule, property) in [
            (log, "acksAll", "No lost record"),
            (log, "minIsr", "Two copies"),
            (log, "resyncs", "No lost record"),
            (group, "processFirst", "At least once"),
            (group, "idempotent", "At most once"),
        ] {
            let (_, told) = run(&format!("{search} --safety --first --set {rule}=false"), "");
            assert!(told.contains(&format!("violated {property}")), "{rule}: {told}");
        }
    }
}
