//! What the command line says about a run: `run --explain`, and the notes of `render`.

use serde_json::Value;

use crate::cli::commands::{printed, refused, splitbrain};

const DROPPED_COMMIT: &str = "commit?n=2&f=34675ud0-2-2&until=400";

fn player(link: &str, at_ms: &str) -> String {
    printed(&["render", link, "--view", "player", "--at", at_ms], "")
}

fn notes(link: &str, input: &str) -> String {
    let text = String::from_utf8(splitbrain(&["run", link, "--explain"], input).stdout).unwrap();
    text.split_once("\nnotes\n").expect(link).1.to_string()
}

#[test]
fn the_notes_follow_the_run_as_text_and_as_json() {
    let plain = printed(&["run", DROPPED_COMMIT], "");
    let explained = printed(&["run", DROPPED_COMMIT, "--explain"], "");
    let notes = explained.strip_prefix(&format!("{plain}notes\n")).unwrap();
    assert!(notes.contains("times out") && notes.contains("no ack from R2"), "{notes}");

    let json = printed(&["run", DROPPED_COMMIT, "--explain", "--json"], "");
    let lines = json.lines().map(|line| serde_json::from_str::<Value>(line).unwrap());
    let lines: Vec<Value> = lines.filter(|line| line.get("note").is_some()).collect();
    assert_eq!(lines.len(), notes.lines().count());
    for (line, note) in lines.iter().zip(notes.lines()) {
        assert!(note.ends_with(line["note"].as_str().unwrap()) && line["at"].is_u64(), "{line}");
    }
}

#[test]
fn a_twin_that_follows_a_partition_is_drawn() {
    let link = "pbft.sandbox?until=300&f=45x5.63y2-3";
    assert!(printed(&["render", link, "--view", "spacetime"], "").contains("</svg>"));
}

#[test]
fn a_trace_has_nothing_to_explain() {
    let trace = "(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)\n\na {\"a\":1}\nstarts\n";
    assert!(refused(&["run", "-", "--explain"], trace).contains("has no notes"));
}

#[test]
fn the_player_ends_with_the_answer() {
    assert!(player(DROPPED_COMMIT, "400").contains("The transaction is committed."));
    assert!(!player(DROPPED_COMMIT, "110").contains("and so does"));
}

#[test]
fn nothing_is_said_to_wait_unless_a_request_does() {
    for link in ["paxos.sandbox?f=29c0.113r0&until=2000", "crdt?f=60x0&until=2000"] {
        assert!(!notes(link, "").contains("still waiting"), "{link}");
    }
    assert!(!player("paxos.sandbox?f=29c0.113r0&until=2000", "2000").contains("still waiting"));
    assert!(notes("crdt?f=60x0&until=2000", "").contains("R1 and R2 have different tags"));
}

#[test]
fn a_request_that_waits_is_not_blamed_on_another_goal() {
    let link = "kafka?until=2000&q=300-0-a&f=60c2.60c3";
    let json = String::from_utf8(splitbrain(&["run", link, "--json"], "").stdout).unwrap();
    assert!(json.contains(r#""property":"Every request is answered"#), "{json}");
    assert!(!json.contains(r#""property":"Leader"#), "{json}");
    assert!(notes(link, "").contains("P has not answered the request"));
}

#[test]
fn an_authors_note_on_a_violation_stands_alone() {
    let notes = notes("own.optimistic", "");
    assert_eq!(notes.lines().count(), 1, "{notes}");
    assert!(notes.contains("the balance is 110"), "{notes}");
}

#[test]
fn three_phase_commit_has_a_third_phase() {
    let mut moments =
        ["40", "50", "60"].into_iter().map(|ms| player("threephase.sandbox?until=200", ms));
    assert!(moments.any(|svg| svg.contains(">precommit acks<")));
}

#[test]
fn the_ring_shows_no_view_of_a_single_node() {
    assert!(!player("ring.sandbox?f=1500x1&until=6000", "6000").contains("This is B’s view"));
}

mod thorough {
    use super::*;

    #[test]
    fn an_ending_is_true_of_all_faults_together() {
        let five_faults = "raft?n=5&until=2000&q=5-2-timeout.70-0-wx1.150-1-rx.305072u-0-wx2\
            &f=323546ud2-6-11.324969ud2-5-11.324969ud2-4-11.363305uc2.411149uc6";
        for (link, expected) in [
            (five_faults, "its pre-vote, because"),
            ("raft.sandbox?until=5000&f=20c2.60c6", "S1 crashes. S5 crashes."),
            ("paxos.sandbox?until=3000&f=100c2.100c3&q=5-0-blue.500-1-green", "“blue” is chosen"),
            ("shard.sandbox?until=5000&f=169c3", "G2 is still down"),
            ("backup.sandbox?until=5000&f=25p5", "with S1’s lease expired, no write can succeed."),
            ("ring.sandbox?r=1&until=20000&f=500c1", "5 of 24 keys are stored only on"),
        ] {
            let notes = notes(link, "");
            assert!(notes.lines().last().unwrap().contains(expected), "{link}\n{notes}");
        }
    }
}
