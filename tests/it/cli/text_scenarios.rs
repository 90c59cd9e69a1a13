//! Commands take a scenario as text.

use splitbrain::scenario::text::link_with_text;

use std::fs;

use super::commands::{printed, refused, splitbrain};

const TEXT: &str = "scenario paxos\nP1: propose blue\nwait until A1 sends Promise\ncrash A1\n";
const SCRIPT: &str = "node A {\n  on request { send Hi() to B }\n}\nnode B {\n  on Hi() { }\n}\n";

fn status_and_output(arguments: &[&str], input: &str) -> (Option<i32>, String) {
    let output = splitbrain(arguments, input);
    (output.status.code(), String::from_utf8_lossy(&output.stdout).into_owned())
}

#[test]
fn options_and_keys_apply_before_the_steps() {
    let written = printed(&["run", "-"], &TEXT.replace("paxos", "paxos seed=7 n=5"));
    assert_ne!(written, printed(&["run", "-"], TEXT));
    assert_eq!(written, printed(&["run", "-", "--seed", "7", "--set", "n=5"], TEXT));
    assert_eq!(written, printed(&["run", "--", "-?seed=7&n=5"], TEXT));
    let lossy = "scenario paxos\nP1: propose blue\ndrop every Prepare";
    assert!(!printed(&["run", "-", "--until", "20s"], lossy).contains("deliver"));
}

#[test]
fn set_takes_the_keys_of_a_link() {
    for (name, pair) in [("paxos.crash", "adopt=ignore"), ("own.ping", "seed=9")] {
        let linked = printed(&["run", &format!("{name}?{pair}")], "");
        assert_eq!(printed(&["run", name, "--set", pair], ""), linked);
    }
}

#[test]
fn a_link_prints_as_a_text_with_the_same_run() {
    let link = printed(&["link", "encode", "-"], TEXT);
    let text = printed(&["link", "decode", "--text", link.trim()], "");
    assert_eq!(printed(&["run", "-"], &text), printed(&["run", "-"], TEXT));
}

#[test]
fn check_tests_steps_and_expectations() {
    assert_eq!(printed(&["check", "-"], TEXT), "1 run, 0 not as expected\n");
    for (line, why) in [("expect breaks agreement", "Agreement holds"), ("crash A1", "already")] {
        let (status, report) = status_and_output(&["check", "-"], &format!("{TEXT}{line}"));
        assert_eq!(status, Some(1));
        assert!(report.contains(&format!(":5: {line}")) && report.contains(why), "{report}");
    }
}

#[test]
fn sweep_keeps_the_roles_of_a_text_and_refuses_the_times_of_one_seed() {
    let text = "scenario raft until=2000\nwait 1s\ncrash leader\nwait 1ms\nC1: write x 1";
    let report = printed(&["sweep", "--json", "--", "-?runs=4"], text);
    assert!(report.contains("cL&") && report.contains("measure=failover"), "{report}");
    assert!(status_and_output(&["render", "--", "-?runs=4"], text).1.contains("cL&amp;"));

    let shared = link_with_text(printed(&["link", "encode", "-"], text).trim(), text);
    assert!(printed(&["sweep", "--json", &format!("{shared}&runs=4")], "").contains("cL&"));

    let error =
        refused(&["sweep", "--", "-?runs=4"], &text.replace("1s", "until any sends\nwait 1s"));
    assert!(error.contains(":2: An experiment can’t repeat “wait until any sends”"), "{error}");
}

#[test]
fn gallery_lists_the_words_of_a_protocol() {
    let listed = printed(&["gallery", "paxos"], "");
    for words in ["A1 A2 A3", "promise=keep", "P1: propose blue", "Accepted", "Agreement"] {
        assert!(listed.contains(words), "{words} in {listed}");
    }
}

#[test]
fn check_links_has_the_line_of_a_step_in_its_page() {
    let folder = tempfile::tempdir().expect("a folder");
    let blocks =
        [&format!("{TEXT}\nrestart A2\n"), "a.scenario?seed=2\n", "#paxos\nScenario one\n"];
    let page = blocks.map(|block| format!("```splitbrain\n{block}```\n")).concat();
    let rst = ".. splitbrain::\n   :t: 1\n\n   scenario a.sb\n   crash C\n\nText.\n";
    let named = "scenario a.sb\nA: go\ndrop Hi";
    for (name, text) in [("a.md", &*page), ("b.rst", rst), ("a.scenario", named), ("a.sb", SCRIPT)]
    {
        fs::write(folder.path().join(name), text).expect("a file");
    }
    let (status, report) =
        status_and_output(&["check-links", &folder.path().to_string_lossy()], "");
    assert_eq!(status, Some(1));
    for words in ["a.md:7: restart A2\n    A2 is running", "b.rst:5: crash C", "4 links, 2 broken"]
    {
        assert!(report.contains(words), "{words} in {report}");
    }
}
