//! The scripts of the chapters on broadcast and CRDTs, under faults and under load.

use serde_json::{Value, json};

use crate::cli::commands::printed;

fn request(ms: u64, node: &str, word: &str) -> Value {
    json!({"at_us": ms * 1_000, "node": node, "word": word})
}

/// The timeline of a run of seven seconds that passes `--check`.
fn checked(story: &str, requests: Vec<Value>, faults: Value) -> String {
    let file = json!({
        "v": 1, "scenario": story, "until_us": 7_000_000, "requests": requests, "faults": faults,
    });
    let told = printed(&["run", "-", "--check"], &file.to_string());
    assert!(!told.contains('✗'), "{told}");
    told
}

#[test]
fn a_node_catches_up_after_a_partition() {
    let requests = vec![request(20, "N1", "one"), request(300, "N1", "two")];
    let faults = json!([
        {"at_us": 10_000, "partition": {"side": ["N3"]}},
        {"at_us": 100_000, "heal_cuts": {}},
    ]);
    assert_eq!(checked("own.broadcast", requests, faults).matches("* delivers").count(), 4);
}

#[test]
fn thirty_messages_with_repeated_words_are_all_delivered() {
    let senders = [("N1", "a"), ("N2", "b"), ("N3", "c")].into_iter().cycle();
    let requests = (0..30).zip(senders).map(|(i, (node, word))| request(5 + 200 * i, node, word));
    let told = checked("own.broadcast", requests.collect(), json!([]));
    assert_eq!(told.matches("* delivers").count(), 60);
}

#[test]
fn a_violation_of_fifo_order_violates_causal_order() {
    for link in ["own.fifo", "own.fifo?causal=true"] {
        let run = printed(&["run", link, "--json"], "");
        assert!(run.contains("\"FIFO delivery") && run.contains("\"Causal delivery"), "{run}");
        let told = printed(&["run", link], "");
        assert_eq!(told.matches("✗ N3 delivers “bye” before “hello”").count(), 2, "{told}");
    }
}

#[test]
fn the_table_marks_what_is_wrong() {
    for (story, ms, cell, count) in [
        ("own.fifo", "90", "✗ bye", 1),
        ("own.causal", "90", "✗ reply", 1),
        ("own.fifototal", "80", "✗ bye", 3),
        ("own.lwwset", "100", "✗ lost", 2),
        ("own.tombstones", "180", "✗ back", 1),
        ("own.redelivery", "80", "✗ 2 times", 1),
    ] {
        let svg =
            printed(&["render", story, "--view", "player", "--at", ms, "--width", "1280"], "");
        assert_eq!(svg.matches(&format!(">{cell}<")).count(), count, "{story}");
    }
}

mod thorough {
    use super::*;

    /// One handler could not afford to deliver them all.
    #[test]
    fn a_long_backlog_is_delivered_when_its_first_message_arrives() {
        for (story, to, deliveries) in [("own.broadcast", "N3", 200), ("own.total", "S", 300)] {
            let requests = (0..100).map(|i| request(5 + 5 * i, "N1", "a")).collect();
            let faults = json!([
                {"at_us": 1_000, "cut": {"a": "N2", "b": "N3"}},
                {"at_us": 8_000, "delay": {"from": "N1", "to": to, "nth": 1, "by_us": 1_000_000}},
                {"at_us": 2_000_000, "heal_cuts": {}},
            ]);
            let told = checked(story, requests, faults);
            assert_eq!(told.matches("* holds “a” back").count(), 99, "{story}");
            assert_eq!(told.matches("* delivers").count(), deliveries, "{story}");
        }
    }
}
