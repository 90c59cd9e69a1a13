//! Clocks, snapshots, sagas and consistency models under faults that their stories do not have.

use serde_json::{Value, json};

use crate::cli::commands::splitbrain;

/// The exit status and the output of a story's script with other requests and faults. Times are in
/// ms.
fn run(
    story: &str,
    requests: &[(u64, &str, &str)],
    faults: &[(u64, &str, Value)],
) -> (i32, String) {
    let requests: Vec<Value> = requests
        .iter()
        .map(|(ms, node, word)| json!({"at_us": ms * 1_000, "node": node, "word": word}))
        .collect();
    let faults: Vec<Value> =
        faults.iter().map(|(ms, kind, fault)| json!({"at_us": ms * 1_000, *kind: fault})).collect();
    let file = json!({
        "v": 1, "scenario": story, "until_us": 2_000_000, "requests": requests, "faults": faults
    });
    let output = splitbrain(&["run", "-", "--check"], &file.to_string());
    (output.status.code().unwrap(), String::from_utf8(output.stdout).unwrap())
}

fn assert_holds((status, told): (i32, String), part: &str) {
    assert!(status == 0 && !told.contains('✗') && told.contains(part), "{told}");
}

#[test]
fn spanner_survives_a_restart_and_a_pause_also_during_commit_wait() {
    let requests = [(5, "C", "go"), (500, "C", "go")];
    for [stop, go_on] in [["crash", "restart"], ["pause", "resume"]] {
        for (node, ms) in [("S1", 400), ("S1", 30), ("S2", 120)] {
            let faults =
                [(ms, stop, json!({"node": node})), (ms + 50, go_on, json!({"node": node}))];
            assert_holds(run("own.spanner", &requests, &faults), "Committed 4");
        }
    }
}

#[test]
fn a_clock_jump_breaks_spanner_only_beyond_its_uncertainty() {
    let jumped = |node: &str, ms: i64| {
        let jump = (1, "jump_clock", json!({"node": node, "by_us": ms * 1_000}));
        run("own.spanner", &[(5, "C", "go")], &[jump])
    };
    for (status, told) in [jumped("S1", 500), jumped("S2", -500)] {
        assert!(status == 1 && told.contains("✗ T1 ended with timestamp"), "{told}");
    }
    assert_holds(jumped("S1", 10), "Committed 2");
}

#[test]
fn a_hybrid_clock_survives_a_jump() {
    let jump = (1, "jump_clock", json!({"node": "R2", "by_us": 500_000}));
    let told = run("own.hybrid", &[(10, "R2", "blue"), (60, "R1", "green")], &[jump]);
    assert_holds(told, "stores “green” at (610, 2)");
}

#[test]
fn a_dropped_payment_leaves_every_snapshot_right() {
    let requests = [(5, "B1", "pay"), (100, "B1", "snapshot"), (200, "B3", "snapshot")];
    let drop = (8, "drop", json!({"from": "B1", "to": "B2", "nth": 1}));
    let (status, told) = run("own.markers", &requests, &[drop]);
    assert_eq!(told.matches("saves its balance of 110").count(), 2, "{told}");
    assert_holds((status, told), "Marker 2");
}

#[test]
fn a_stuck_saga_does_not_hold_up_another() {
    let requests = [(2, "S2", "bug"), (5, "O", "van"), (90, "O", "go")];
    let (status, told) = run("own.repair", &requests, &[]);
    let before_repair = told.split("is repaired").next().unwrap();
    assert!(before_repair.contains("completes trip 2"), "{told}");
    assert_holds((status, told), "aborts trip 1");
}

#[test]
fn each_note_of_the_models_gives_up_one_more() {
    let models = ["Linearizable", "Sequential", "Causal", "Read your writes"];
    let story = (splitbrain::catalog::entry("own.models").unwrap().make)();
    for (index, note) in story.story.notes.iter().take(models.len()).enumerate() {
        let mut scenario = story.clone();
        scenario.until = note.at;
        scenario.requests.retain(|request| request.at <= note.at);
        scenario.faults.retain(|fault| fault.at <= note.at);
        let player = splitbrain_scenario_testkit::runs::finished(&scenario);
        let violated = splitbrain_scenario_testkit::runs::violated_in(&*player);
        assert_eq!(violated, models[..=index], "{}", note.text.en);
    }
}
