//! `splitbrain export`.

use std::fs;

use splitbrain::presentation::export::Format;
use splitbrain_scenario_testkit::runs::{finished, open};
use splitbrain_testkit::shiviz::read_by_shiviz;

use crate::cli::commands::{printed, refused, splitbrain};

/// Loses one message, cuts, crashes and answers: a little of everything.
const BUSY: &str = "paxos?seed=3&p=1&q=0-0-blue&f=1l0-1-1-3.6c2.9x0-3.40r2.60a&until=150";
/// Two properties are violated, one after the other.
const BROKEN: &str = "paxos.crash?adopt=ignore";

#[test]
fn every_format_prints_its_golden_file() {
    for format in Format::ALL {
        let golden = format!("tests/golden/exports/busy.{}", format.extension());
        let golden = fs::read_to_string(golden).expect("the golden file");
        assert_eq!(printed(&["export", format.name(), BUSY], ""), golden);
    }
}

#[test]
fn a_history_is_printed() {
    let payload = "commit.transfer";
    let expected = Format::History.write(&*finished(&open(payload)), 0..u32::MAX);
    assert_eq!(printed(&["export", "history", payload], ""), expected);
}

#[test]
fn a_history_that_would_lack_operations_is_refused() {
    let writes = |keys: u32| {
        let requests = Vec::from_iter((0..keys).map(|key| format!("{}-0-pk{key}", key + 1)));
        format!("ring.small.sandbox?until=400&q={}", requests.join("."))
    };
    assert!(printed(&["export", "history", &writes(256)], "").contains("k255"));
    assert!(refused(&["export", "history", &writes(257)], "").contains("more than 256 keys"));

    let script = "node A {\n  let n = 0\n  every tick(1) {\n    for i in [1, 2, 3, 4, 5] { n += 1; \
                  history begin(n); history commit(n) }\n  }\n}\njudge 'serializable'";
    let until = |ms| ["export", "history", "-", "--until", ms];
    assert!(printed(&until("10"), script).contains(":type :ok"));
    assert!(refused(&until("210"), script).contains("more than a history holds"));
}

/// P1 crashes while its messages are under way.
#[test]
fn mermaid_lets_no_node_speak_after_its_crash() {
    let text = printed(&["export", "mermaid", "paxos.crash"], "");
    let (before, after) = text.split_once("    Note over P1: crash\n").expect("a crash");
    assert!(before.contains("P1-xA3: Accept"), "{before}");
    let spoken = after.lines().filter(|line| line.starts_with("    P1-"));
    assert!(spoken.clone().all(|line| line.ends_with("(sent earlier)")), "{after}");
}

#[test]
fn pictures_have_a_request_in_words_and_programs_its_code() {
    let mermaid = printed(&["export", "mermaid", "commit.transfer"], "");
    let table = printed(&["render", "?view=table&t=15#commit.transfer", "--view", "player"], "");
    for text in [mermaid, table] {
        assert!(text.contains("a client asks C1 to transfer $30"), "{text}");
        assert!(text.contains("Prepare T1 · transfer $30") && !text.contains(" t1a2b30"), "{text}");
    }
    for format in ["events", "shiviz"] {
        let text = printed(&["export", format, "commit.transfer"], "");
        assert!(text.contains("asked t1a2b30") && text.contains("Prepare T1 t1a2b30"), "{text}");
    }
}

#[test]
fn a_part_of_a_run_is_exported() {
    let arguments = |format| ["export", format, BROKEN, "--from", "139", "--to", "140ms"];
    let mermaid = printed(&arguments("mermaid"), "");
    assert!(mermaid.contains("✗ Agreement") && mermaid.lines().count() < 30, "{mermaid}");
    let events = printed(&arguments("events"), "");
    let times: Vec<u64> = events
        .lines()
        .filter_map(|line| {
            serde_json::from_str::<serde_json::Value>(line).expect(line)["time_us"].as_u64()
        })
        .collect();
    assert!(!times.is_empty() && times.iter().all(|time| (139_000..=140_000).contains(time)));
    assert!(read_by_shiviz(&printed(&arguments("shiviz"), "")).len() == times.len());
    let refusal = refused(&["export", "itf", BROKEN, "--from", "5", "--to", "4"], "");
    assert_eq!(refusal, "invalid range: the start, 5 ms, is after the end, 4 ms");
    let refusal = refused(&arguments("history"), "");
    assert_eq!(
        refusal,
        "--from is not supported for a history, which must start at the beginning of the run"
    );
}

/// `maxTextSize` is 50,000 in Mermaid's `config.schema.yaml`.
#[test]
fn a_diagram_that_mermaid_refuses_comes_with_a_warning() {
    let output = splitbrain(&["export", "mermaid", "paxos.duel?until=4000"], "");
    let length = String::from_utf8_lossy(&output.stdout).encode_utf16().count();
    let said = String::from_utf8_lossy(&output.stderr).into_owned();
    assert!(output.status.success());
    assert_eq!(
        said.contains("Mermaid draws at most 50000 characters"),
        length > 50_000,
        "{length}: {said}"
    );
    assert!(length > 50_000, "{length}");
}

#[test]
fn violations_are_in_their_event_and_in_the_last_line() {
    let events = finished(&open(BROKEN)).event_count() as usize;
    for text in
        [printed(&["export", "events", BROKEN], ""), printed(&["run", BROKEN, "--json"], "")]
    {
        let lines: Vec<serde_json::Value> =
            text.lines().map(|line| serde_json::from_str(line).expect(line)).collect();
        let of = |line: &serde_json::Value| line["violations"].as_array().expect("a list").clone();
        let in_events: Vec<serde_json::Value> = lines[..events].iter().flat_map(of).collect();
        assert_eq!(in_events, of(&lines[events]));
        assert_eq!(in_events.len(), 2);
        assert!(in_events.iter().all(|one| {
            let event = one["event"].as_u64().expect("a number") as usize;
            of(&lines[event]).contains(one) && one["at"] == lines[event]["time_us"]
        }));
    }
}

#[test]
fn an_export_is_of_what_has_happened_so_far() {
    let early = splitbrain(&["export", "mermaid", BUSY, "--until", "5"], "");
    assert!(early.status.success());
    let early = String::from_utf8(early.stdout).expect("text");
    let whole = printed(&["export", "mermaid", BUSY], "");
    assert!(whole.starts_with(&early) && early.len() < whole.len() / 2, "{early}");
}
