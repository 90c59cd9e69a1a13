//! What the model checker assumes and says so, where its faults go, and what it does at a limit.

use std::fs;

use serde_json::{Value, json};

use crate::cli::commands::splitbrain;

fn design(name: &str) -> String {
    fs::read_to_string(format!("tests/designs/edges/{name}.sb")).expect(name)
}

/// The exit status and the output of a command on a script.
fn on_script(command: &str, script: &str, options: &[&str]) -> (i32, String) {
    let folder = tempfile::tempdir().expect("a folder");
    let file = folder.path().join("design.sb");
    fs::write(&file, script).expect("a file");
    let output = splitbrain(&[&[command, file.to_str().expect("a path")], options].concat(), "");
    let text = String::from_utf8([output.stdout, output.stderr].concat()).expect("text");
    (output.status.code().expect("a status"), text)
}

fn explored(script: &str, options: &[&str]) -> Value {
    let (_, json) = on_script("explore", script, &[&["--json"], options].concat());
    serde_json::from_str(&json).expect(&json)
}

/// How the report says that an assumption can be lifted.
fn lift<'a>(report: &'a Value, id: &str) -> Option<&'a str> {
    let assumed = report["bounds"]["assumed"].as_array().expect("a list");
    assumed.iter().find(|it| it["id"] == id)?["lift"].as_str()
}

fn verdict(script: &str, options: &[&str]) -> Value {
    explored(script, options)["properties"][0]["verdict"].clone()
}

#[test]
fn a_pass_says_that_a_rule_of_the_script_is_off() {
    let script = |once: bool, asks: &str| {
        format!(
            "rule \"Once — ignore a repeated request\": once = {once}
            node A {{ let n = 0\n on request {{ if !once || n == 0 {{ n = n + 1 }} }} }}
            always \"at most one\": A.n <= 1\n{asks}\nsearch crash=1"
        )
    };
    let (once, twice) = ("ask A at 5", "ask A at 5\nask A at 9");
    for (is_on, asks, status, warns) in
        [(false, once, 0, true), (true, once, 0, false), (false, twice, 1, false)]
    {
        let (found, text) = on_script("check", &script(is_on, asks), &[]);
        assert_eq!(
            (found, text.contains("once=false turns off “Once”")),
            (status, warns),
            "{text}"
        );
    }
}

#[test]
fn a_queue_of_requests_is_named_and_lifting_it_finds_the_overdraft() {
    let queued = design("two-withdrawals");
    let (status, told) = on_script("check", &queued, &[]);
    let head = "holds with no faults, for 2 requests (A: withdraw; A: withdraw)\n  assumed: \
                requests to Api are served one at a time (for a";
    assert!(status == 0 && told.contains(head), "{told}");
    assert!(
        lift(&explored(&queued, &[]), "request-queue").unwrap().contains("concurrent requests")
    );

    let overlapping = queued.replace("node Api {", "node Api { concurrent requests;");
    let alone = queued.replace("ask Api withdraw, ", "ask ");
    for (script, expected) in [(overlapping, "violated"), (alone, "holds")] {
        let report = explored(&script, &[]);
        assert_eq!(report["properties"][0]["verdict"], expected);
        assert_eq!(lift(&report, "request-queue"), None);
    }
}

#[test]
fn an_advised_budget_can_be_pasted() {
    let script = design("billing");
    for (budget, id) in [("crash=1 of Billing", "restarts"), ("cut=1", "heals")] {
        let report = explored(&script, &["--budget", budget]);
        let words = lift(&report, id).and_then(shlex::split).expect(id);
        let (status, told) = on_script("check", &script, &[&words[0], &words[1]]);
        assert!(status == 1 && told.contains(&format!("violated with {budget},")), "{told}");
    }
}

#[test]
fn the_outbox_of_reliable_links_is_named_and_lifting_it_finds_the_dual_write() {
    let reliable = design("save-then-publish");
    let (status, told) = on_script("check", &reliable, &[]);
    assert!(status == 0 && told.lines().nth(1).unwrap().contains("on disk atomically"), "{told}");
    assert_eq!(
        lift(&explored(&reliable, &[]), "reliable-links"),
        Some("remove \"network reliable\"")
    );
    assert_eq!(on_script("check", &reliable.replace("network reliable", ""), &[]).0, 1);
}

#[test]
fn a_counterexample_outside_the_fault_model_gives_a_budget_within_it() {
    let script = design("workers-only");
    let (status, told) = on_script("check", &script, &[]);
    assert!(status == 1 && told.contains("outside the fault model"), "{told}");
    let advised = told.split("To stay within it, search with ").nth(1).expect(&told);
    let budget = advised.lines().next().unwrap();
    assert!(budget.starts_with("crash=1 of Worker"), "{budget}");
    assert_eq!(verdict(&script, &["--budget", budget]), "holds");
}

#[test]
fn faults_hit_only_the_nodes_that_the_budget_names() {
    let script = design("workers-only");
    for (targets, expected) in [("Worker", "holds"), ("W1", "holds"), ("W2 or Locks", "violated")] {
        let budget = format!("crash=1 of {targets}");
        let in_line = script.replace("search crash=1", &format!("search {budget}"));
        assert_eq!(verdict(&in_line, &[]), expected, "{budget}");
        assert_eq!(verdict(&script, &["--budget", &budget, "--every-state"]), expected, "{budget}");
        assert_eq!(verdict(&in_line, &["--budget", "crash=1"]), "violated");
    }
    let report = explored(&script, &["--budget", "crash=1 of W1 or W2"]);
    assert_eq!(report["bounds"]["targets"], json!({ "crash": ["W1", "W2"] }));
    assert_eq!(lift(&report, "crash-targets"), Some("remove \"of W1 or W2\""));
    let (status, told) =
        on_script("explore", &script, &["--budget", "crash=1 of Wroker", "--check"]);
    assert!(status == 2 && told.contains("Wroker") && told.contains("Worker"), "{told}");
}

#[test]
fn a_message_to_me_survives_the_network_but_no_crash() {
    let script =
        design("split-handler").replace("on Rest() {", "on Rest() { if job == none { done = 5 };");
    for network in ["", "network ordered", "network reliable", "network delay 0..10"] {
        let script = format!("{script}\n{network}");
        for budget in ["lose=1,duplicate=1", "crash=1", "cut=1", "crash=1,duplicate=1"] {
            let (status, told) = on_script("check", &script, &["--budget", budget]);
            assert_eq!(status, 0, "{network}: {told}");
        }
    }
    assert!(lift(&explored(&script, &[]), "local-messages").is_some());
}

#[test]
fn a_link_without_the_key_me_keeps_its_run() {
    let script = design("split-handler");
    let link = String::from_utf8(splitbrain(&["link", "encode", "-"], &script).stdout).unwrap();
    let (_, pairs) = link.trim().split_once('&').expect(&link);
    let pairs = pairs.split("&e=").next().unwrap();
    let status = |pairs: &str| {
        splitbrain(&["run", &format!("own?{pairs}&dup=1000000"), "--check"], "").status.code()
    };
    assert_eq!(status(pairs), Some(0), "{link}");
    assert_eq!(status(&pairs.replace("me=local", "me=network")), Some(1), "{link}");
}

#[test]
fn an_error_is_printed_once() {
    for (script, words) in [
        ("node A { timer t(30 s) { } }", "without a space"),
        ("const day = 86400000\nnode A { timer t(10 * day) { } }", "at most a week"),
        ("node A { let n = 0\n on start { n = 1 / n } }\nsearch timer=0", "division by zero"),
    ] {
        let (status, told) = on_script("check", script, &[]);
        assert!(status == 1 && told.matches(words).count() == 1, "{told}");
    }
}

#[test]
fn the_steps_that_violate_two_properties_are_printed_once() {
    let script = "node A { let n = 0\n on request { n += 1 } }\n\
        always \"none\": A.n == 0\nalways \"few\": A.n < 1\nask A\nsearch timer=0";
    for command in ["check", "explore"] {
        let (_, told) = on_script(command, script, &[]);
        assert!(
            told.matches("A.n: 0 → 1").count() == 1 && told.contains("Violated: few"),
            "{told}"
        );
    }
}

mod thorough {
    use super::*;

    #[test]
    fn zones_decide_what_the_untimed_search_cannot_finish() {
        let report = explored(&design("heartbeats"), &["--limit", "200000"]);
        for property in report["properties"].as_array().unwrap() {
            assert_eq!([&property["verdict"], &property["method"]], ["holds", "zones"]);
        }
    }

    #[test]
    fn random_runs_refute_but_never_prove() {
        let script = design("tombstone");
        let (_, told) = on_script("check", &script, &["--limit", "30000"]);
        assert!(told.contains("in a random run") && !told.contains("acked had taken"), "{told}");
        let found = &explored(&script, &["--limit", "30000"])["properties"][0];
        assert_eq!([&found["verdict"], &found["method"]], ["violated", "random-runs"]);
        let replay = splitbrain(&["run", found["link"].as_str().unwrap(), "--check"], "");
        assert_eq!(replay.status.code(), Some(1));

        let open = &explored(&design("growing-term"), &["--limit", "5000"])["properties"][0];
        assert_eq!([&open["reason"], &open["sampled_runs"]], [&json!("state-limit"), &json!(50)]);
    }

    #[test]
    fn an_open_goal_shows_its_longest_miss_and_is_not_told_to_prune() {
        let script = design("latch-livelock");
        let (_, told) = on_script("check", &script, &["--limit", "30000"]);
        let line = told.lines().find(|line| line.contains("look for a livelock")).expect(&told);
        assert!(!line.contains("\"limit\" line") && !line.contains("until=MS"), "{line}");
        assert!(told.contains("the longest run found that ends without the goal"), "{told}");
    }

    #[test]
    fn check_and_explore_begin_with_the_same_verdict_line() {
        for (name, options, expected) in [
            (
                "refund",
                &[][..],
                "holds with no faults, for 2 requests in the given order (S: paid; S: refunded)",
            ),
            ("retry-limit", &[], "holds with timer=5, within its limit, for 1 request (S: go)"),
            ("deposit", &["--set", "dup=1"], "violated with duplicate=1, for 1 request (A: go)"),
            (
                "deposit",
                &["--property", "once"],
                "holds with no faults, for 1 request (A: go), for --property",
            ),
        ] {
            for command in ["check", "explore"] {
                let (_, told) = on_script(command, &design(name), options);
                let first = told.lines().next().and_then(|line| line.split_once("design.sb: "));
                assert_eq!(first.map(|(_, verdict)| verdict), Some(expected), "{told}");
            }
        }
    }
}
