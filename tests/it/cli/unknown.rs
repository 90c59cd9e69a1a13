//! A formula that is neither true nor false never passes and never prunes.

use serde_json::Value;

use crate::cli::commands::splitbrain;

const NODES: &str = "
node Server * 2 {
  let n = 1
  let log = []
  let winner = none
  on request { n = 0; log.push(1); winner = me; start later }
  timer later(10) { n = 2 }
}
ask S1
";

/// The verdict on the property \"p\", or the reason why it has none, and the exit status.
fn verdict(lines: &str, nodes: &str) -> (String, i32) {
    let output = splitbrain(
        &["explore", "-", "--check", "--json", "--limit", "20000"],
        &format!("{nodes}{lines}"),
    );
    let report: Value =
        serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{lines}: {output:?}"));
    let mut properties = report["properties"].as_array().expect("a list").iter();
    let result = properties.find(|it| it["name"] == "p").expect(lines);
    let word = result.get("reason").unwrap_or(&result["verdict"]).as_str().expect("a word");
    (word.to_string(), output.status.code().expect("a status"))
}

#[test]
fn none_and_values_that_no_language_takes_for_false_still_decide() {
    for (lines, expected) in [
        ("eventually \"p\": S1.winner", "holds"),
        ("eventually \"p\": S2.winner", "violated"),
        ("always \"p\": !S1.winner || S1.n != 1", "holds"),
        ("always \"p\": S1.n && S1.n >= 0", "holds"),
        ("always \"p\": S1.n >= 0\nalways \"q\": 1 / S1.n >= 0", "holds"),
        // A value may stand for true, to show why.
        ("fn bad() { return S1.n > 2 && [S1.n] }\nalways \"p\": !bad()", "holds"),
        ("fn bad() { if S1.n > 1 { return [S1.n] } }\nalways \"p\": !bad()", "violated"),
        // A count as a condition can still fail.
        ("always \"p\": S1.log.size && S1.n == 1", "violated"),
        // It is unknown first, and false later.
        ("always \"p\": 2 / S1.n == 2", "violated"),
    ] {
        assert_eq!(verdict(&format!("{lines}\nsearch timer=1"), NODES).0, expected, "{lines}");
    }
}

#[test]
fn nothing_passes_once_a_node_has_halted() {
    let halting = NODES.replace("n = 2 }", "n = 2; n = 1 / 0 }");
    for (lines, budget) in [
        ("always \"p\": true", "timer=1"),
        ("sometimes \"p\": S1.n == 7", "timer=1"),
        // Only the runs after the last fault come to the error.
        ("eventually \"p\": S1.n != 1", "timer=0"),
    ] {
        assert_eq!(verdict(&format!("{lines}\nsearch {budget}"), &halting).0, "unknown", "{lines}");
    }
}

#[test]
fn an_error_that_time_rules_out_leaves_a_pass() {
    let nodes = "
node A { let ready = false; timer t(10) { ready = true }; on start { start t } }
node B { let late = false; timer t(20) { late = true }; on start { start t } }
";
    let lines = "always \"p\": !B.late || A.ready || 1 / 0 == 1\nsearch timer=2";
    assert_eq!(verdict(lines, nodes), ("holds".into(), 0));
}

#[test]
fn a_limit_that_is_false_whatever_a_crashed_node_knew_still_prunes() {
    let nodes = "node Server * 2 { let term = 0; every tick(100) { term += 1 } }\n";
    for limit in [
        "limit \"l\": Server.all(s => s.term <= 2)",
        "limit \"l\": S1.term < 3 && S2.term < 3",
        "limit \"l\": !Server.any(s => s.term > 2)",
        "limit \"l\": Server.map(s => s.term).max <= 2",
        "limit \"l\": 3 > max(S1.term, S2.term)",
        "fn small(k) { return Server.all(s => s.term <= k) }\nlimit \"l\": small(2)",
        "remember most = 0: max(most, S1.term, S2.term)\nlimit \"l\": most <= 2",
    ] {
        let lines = format!("{limit}\nalways \"p\": true\nsearch crash=1, timer=any");
        assert_eq!(verdict(&lines, nodes), ("holds".into(), 0), "{limit}");
    }
}

#[test]
fn a_limit_that_tests_a_count_prunes_nothing() {
    let lines = "limit \"l\": !S1.log.size\nalways \"p\": S1.n != 2\nsearch timer=1";
    assert_eq!(verdict(lines, NODES), ("violated".into(), 1));
}

#[test]
fn a_search_line_can_let_cuts_last() {
    let nodes = "
node A { let heard = false
  every retry(50) { if !heard { send Hi() to B } }
  on Ho() { heard = true } }
node B { on Hi() { reply Ho() } }
eventually \"p\": A.heard
";
    assert_eq!(verdict("search cut=1, timer=1", nodes), ("holds".into(), 0));
    assert_eq!(verdict("search cut=1, heal=0, timer=1", nodes), ("violated".into(), 1));
}

#[test]
fn a_single_run_does_not_pass_what_is_unknown() {
    let script = format!("{NODES}always \"p\": S1.n");
    let output = splitbrain(&["run", "-", "--check"], &script);
    assert_eq!(output.status.code(), Some(3), "{output:?}");
    let folder = tempfile::tempdir().expect("a folder");
    let file = folder.path().join("p.sb");
    std::fs::write(&file, script).expect("a file");
    let output = splitbrain(&["check", file.to_str().expect("a path")], "");
    let told = String::from_utf8_lossy(&output.stdout);
    assert!(output.status.code() == Some(1) && told.contains("p\n    not checked"), "{told}");
}

mod thorough {
    use super::*;

    #[test]
    fn what_is_neither_true_nor_false_is_not_checked() {
        for lines in [
            "always \"p\": S1.n",
            "always \"p\": S2.log",
            "always \"p\": Server.all(s => s.log.size)",
            "always \"p\": Server.count(s => s.n == 7) && true",
            "always \"p\": Server.map(s => s.n == 7)",
            "remember r = true: S2.log.size ? r : false\nalways \"p\": r",
            "fn f() { return S1.n - 1 }\nalways \"p\": f() || false",
            "always \"p\": 1 / S1.n >= 0",
            "final \"p\": 0 / S1.n",
            "sometimes \"p\": Server.count(s => s.n == 7)",
            "sometimes \"p\": 1 / S1.n == 7",
            "eventually \"p\": S2.log",
            "eventually \"p\": S1.log <= 1",
            "eventually always \"p\": S1.n == 2 || 1 / S1.n == 7",
            "remember r = 0: 1 / S1.n\nalways \"p\": r <= 1",
            "remember r = 1 / 0: r\nalways \"p\": r == none",
            "remember r = false: r || S1.log.size && true\neventually \"p\": r",
        ] {
            let (word, status) = verdict(&format!("{lines}\nsearch timer=1"), NODES);
            assert!(word == "unknown" && status != 0, "{lines}: {word}, {status}");
        }
    }
}
