//! `check`: runs that are to hold or to break.

use std::fs;
use std::path::PathBuf;
use std::process::Output;

use crate::cli::commands::{PROGRAM, isolated, printed};

/// Runs `check` in a folder with these files. GitHub's variable is that of the test, not of the
/// machine.
fn check(files: &[(&str, &str)], arguments: &[&str], github: &str) -> (Output, PathBuf) {
    let name = format!("splitbrain-check-{}-{}", std::process::id(), files[0].0);
    let folder = std::env::temp_dir().join(name);
    for (file, text) in files {
        let path = folder.join(file);
        fs::create_dir_all(path.parent().expect("a folder")).expect("made");
        fs::write(path, text).expect("written");
    }
    let mut command = isolated(PROGRAM);
    command.arg("check").args(arguments).env("GITHUB_ACTIONS", github).current_dir(&folder);
    (command.output().expect("the program ends"), folder)
}

fn told(output: &Output) -> String {
    String::from_utf8(output.stdout.clone()).expect("text")
}

#[test]
fn runs_that_do_what_they_should_are_counted() {
    let scenario = printed(&["link", "decode", "paxos.crash?seed=7"], "");
    let list = "# Our course\n\n\
        paxos.crash holds\n\
        https://example.org/s/?t=5#paxos.crash?adopt=ignore   breaks  Agreement by 140ms\n\
        paxos.crash?adopt=ignore breaks stability\n\
        runs/seven.json holds\n";
    let files = [("good.txt", list), ("runs/seven.json", &scenario)];
    let (output, folder) = check(&files, &["good.txt", "runs/seven.json"], "true");
    fs::remove_dir_all(folder).expect("removed");
    assert_eq!(told(&output), "5 runs, 0 not as expected\n");
    assert_eq!((output.status.code(), output.stderr), (Some(0), Vec::new()));
}

#[test]
fn runs_that_once_had_a_wrong_verdict_have_the_right_one() {
    let list = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/runs.txt");
    let output = isolated(PROGRAM).args(["check", list]).output().expect("the program ends");
    assert!(told(&output).ends_with(" runs, 0 not as expected\n"), "{}", told(&output));
    assert_eq!(output.status.code(), Some(0));
}

/// Without a majority no write can complete. Neither can the monitor promote a server when it hears
/// too few. These runs test no property, so a list can't say that they hold.
#[test]
fn waiting_for_too_few_servers_is_no_stall() {
    for run in [
        "backup?ack=majority&until=700&q=100-0-wx1&f=50c3.50c4",
        "backup?ack=1&until=900&q=100-0-wx1&f=50c2.50c3",
    ] {
        let output = isolated(PROGRAM).args(["run", run, "--check"]).output();
        assert_eq!(output.expect("the program ends").status.code(), Some(0), "{run}");
    }
}

const BAD: &str = "paxos.crash?adopt=ignore holds\n\
    paxos.crash breaks agreement\n\
    paxos.crash?adopt=ignore breaks agreement by 139ms\n\
    paxos.crash breaks concord\n\
    paxos.crash\n\
    pasta holds\n\
    missing.json holds\n";

#[test]
fn what_differs_is_said_with_its_line() {
    let (output, folder) = check(&[("bad.txt", BAD)], &["bad.txt"], "");
    fs::remove_dir_all(folder).expect("removed");
    let told = told(&output);
    let sentences = [
        (
            1,
            "paxos.crash?adopt=ignore holds",
            "Agreement is violated at 139.833 ms: two values are chosen",
        ),
        (2, "paxos.crash breaks agreement", "Agreement holds"),
        (3, "paxos.crash?adopt=ignore breaks agreement by 139ms", "not by 139 ms: Agreement is"),
        (4, "paxos.crash breaks concord", "there is no property \"concord\" (known: agreement, "),
        (5, "paxos.crash", "expected \"holds\" or"),
        (6, "pasta holds", "unknown scenario \"pasta\""),
        (7, "missing.json holds", "missing.json: "),
    ];
    for (line, name, sentence) in sentences {
        let begins = format!("bad.txt:{line}: {name}\n    ");
        let (_, rest) = told.split_once(&begins).unwrap_or_else(|| panic!("{begins}: {told}"));
        assert!(rest.lines().next().is_some_and(|rest| rest.contains(sentence)), "{told}");
    }
    assert!(told.ends_with("7 runs, 7 not as expected\n") && !told.contains("::"), "{told}");
    assert_eq!((output.status.code(), output.stderr), (Some(1), Vec::new()));
}

/// The annotations are in the form of GitHub's documentation, with the escapes of its toolkit
/// (`packages/core/src/command.ts`): `:` and `,` in values, `%` and line breaks everywhere.
#[test]
fn github_is_told_file_and_line() {
    let list = "paxos.crash?adopt=ignore breaks 100%,a:b\n";
    let (asked, folder) = check(&[("50%.txt", list)], &["50%.txt", "--github"], "");
    fs::remove_dir_all(folder).expect("removed");
    let (there, folder) = check(&[("50%.txt", list)], &["50%.txt"], "true");
    fs::remove_dir_all(folder).expect("removed");
    assert_eq!(asked.stdout, there.stdout);
    let told = told(&asked);
    let line = told.lines().find(|line| line.starts_with("::")).expect("a command");
    let begins = "::error file=50%25.txt,line=1,title=paxos.crash?adopt=ignore breaks 100%25%2Ca%3Ab::\
                  there is no property \"100%25,a:b\" (known: ";
    assert!(line.starts_with(begins), "{line}");
}

/// The elements and attributes that testing and CI tools have in common, as
/// github.com/testmoapp/junitxml lists them.
#[test]
fn a_report_has_a_suite_for_each_file() {
    let files =
        [("a.txt", "paxos.crash holds\npaxos.crash breaks agreement\n"), ("b&c.txt", "x <y>\n")];
    let arguments = ["--junit", "report.xml", "a.txt", "b&c.txt"];
    let (output, folder) = check(&files, &arguments, "");
    let report = fs::read_to_string(folder.join("report.xml")).expect("a report");
    fs::remove_dir_all(folder).expect("removed");
    assert_eq!(output.status.code(), Some(1));
    let wanted = "expected &quot;holds&quot; or &quot;breaks PROPERTY by T&quot; after the run";
    let expected = format!(
        r#"<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="splitbrain check" tests="3" failures="1" errors="1">
  <testsuite name="a.txt" tests="2" failures="1" errors="0">
    <testcase name="paxos.crash holds" classname="a.txt" file="a.txt" line="1"/>
    <testcase name="paxos.crash breaks agreement" classname="a.txt" file="a.txt" line="2"><failure message="Agreement holds">Agreement holds</failure></testcase>
  </testsuite>
  <testsuite name="b&amp;c.txt" tests="1" failures="0" errors="1">
    <testcase name="x &lt;y&gt;" classname="b&amp;c.txt" file="b&amp;c.txt" line="1"><error message="{wanted}">{wanted}</error></testcase>
  </testsuite>
</testsuites>
"#
    );
    assert_eq!(report, expected);
}

#[test]
fn a_missing_file_has_a_status_of_its_own() {
    let output = isolated(PROGRAM).args(["check", "nothing.txt"]).output().expect("an end");
    assert_eq!(output.status.code(), Some(2));
    assert!(output.stderr.starts_with(b"splitbrain: nothing.txt: "), "{output:?}");
}

/// The lock of the gallery, whose holder writes too late in some schedule (see
/// `crates/protocols/tests/it/script_searches.rs`).
#[test]
fn the_properties_of_a_script_are_checked_in_every_schedule_that_it_allows() {
    let lease = fs::read_to_string("crates/protocols/src/own/scripts/lease.sb").expect("a script");
    let searched = format!("{lease}\nsearch timer=3\n");
    let line = 1 + searched.lines().position(|line| line.starts_with("always")).expect("one");
    let files = [
        ("lease.sb", searched.as_str()),
        ("unsearched.sb", &lease),
        ("wrong.sb", "// A mistake\nnode A {\n  on start { x = 1 }\n}\n"),
    ];
    let (output, folder) = check(&files, &["lease.sb", "unsearched.sb", "wrong.sb"], "true");
    fs::remove_dir_all(folder).expect("removed");
    let told = told(&output);
    let begins = format!(
        "lease.sb:{line}: writes come in the order of the lock\n    \
         violated after 15 steps: splitbrain run '"
    );
    let (_, rest) = told.split_once(&begins).unwrap_or_else(|| panic!("{begins}: {told}"));
    let run = rest.split('\'').next().expect("a link");
    assert!(printed(&["run", run], "").contains("✗ Store.log = [2, 1]"), "{run}");
    let annotation = format!("::error file=lease.sb,line={line},title=writes come in the order");
    assert!(told.contains(&annotation), "{told}");
    assert!(told.contains("wrong.sb:3: the script\nwrong.sb:3:14: undefined variable"), "{told}");
    assert!(told.ends_with("4 properties and 1 script error, 3 not as expected\n"), "{told}");
    assert_eq!(output.status.code(), Some(1));
}
