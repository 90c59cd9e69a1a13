//! A pass needs evidence, and everyday inputs still have it.

use super::commands::in_folder;

const UNTESTED: &str = "scenario raft.normal\ncrash S1 S2\nC1: write x = 1\n";
const SCRIPT: &str = "node A { on request { note \"up\" } }\nask A\n";
const BROKEN_FIGURE: &str = "<split-brain run=\"paxos.nosuch\"></split-brain>\n";

#[track_caller]
fn assert_ends(arguments: &str, files: &[(&str, &str)], status: i32, words: &str) {
    let bytes = Vec::from_iter(files.iter().map(|(name, text)| (*name, text.as_bytes())));
    let (found, printed, _) = in_folder(arguments, &bytes);
    assert!(found == status && printed.contains(words), "{files:?}: {found}\n{printed}");
}

#[test]
fn only_a_claim_that_a_run_holds_needs_a_tested_property() {
    let block = format!("```splitbrain\n{UNTESTED}expect holds\n```\n");
    assert_ends("check-links a.md", &[("a.md", &block)], 1, "Nothing is checked");
    assert_ends("check runs.txt", &[("runs.txt", "paxos?q=none holds")], 1, "Nothing is checked");
    assert_ends("check a.scenario", &[("a.scenario", UNTESTED)], 0, "Nothing is checked");
    assert_ends("run a.scenario --check", &[("a.scenario", UNTESTED)], 0, "Nothing is checked");
}

#[test]
fn only_the_declared_properties_of_a_checked_script_need_a_search() {
    assert_ends("check a.sb", &[("a.sb", SCRIPT)], 0, "0 not as expected");
    for property in ["always \"p\": true", "eventually \"p\": true", "sometimes \"p\": true"] {
        let script = format!("{SCRIPT}{property}\n");
        let files = [
            ("a.sb", &*script),
            ("runs.txt", "a.sb holds\n"),
            ("a.scenario", "scenario a.sb\nwait 1ms\n"),
        ];
        assert_ends("check a.sb", &files, 1, "1 not as expected");
        assert_ends("check a.sb --budget crash=0", &files, 0, "0 not as expected");
        assert_ends("check runs.txt a.scenario", &files, 0, "0 not as expected");
    }
}

#[test]
fn a_figure_is_checked_in_any_kind_of_file() {
    let component = format!("export const A = () => (\n  <div>\n    {BROKEN_FIGURE}  </div>\n);\n");
    let raw = format!("```{{=html}}\n{BROKEN_FIGURE}```\n");
    for (name, text) in [
        ("a.Rmd", "```splitbrain\npaxos.nosuch\n```\n"),
        ("a.qmd", &raw),
        ("a.astro", BROKEN_FIGURE),
        ("a.jsx", &component),
        ("a.html.j2", BROKEN_FIGURE),
        ("a.inc", ".. splitbrain::\n\n   paxos.nosuch\n"),
    ] {
        assert_ends("check-links .", &[(name, text)], 1, "1 links, 1 broken");
    }
}

#[test]
fn a_folder_without_links_passes() {
    let files: [(&str, &[u8]); 6] = [
        ("a.md", b"# Paxos\n"),
        ("authors.txt", b"Ren\xe9\n"),
        ("logo.png", b"\x89PNG\0\xff"),
        ("index.json", br#"{"text": "<split-brain run=\"paxos.nosuch\">"}"#),
        ("make.js", br#"html = '<split-brain run="' + run + '"></split-brain>';"#),
        ("node_modules/a/a.js", BROKEN_FIGURE.as_bytes()),
    ];
    let (status, printed, _) = in_folder("check-links .", &files);
    assert_eq!((status, &*printed), (0, "0 links, 0 broken\n"));
}

/// A write of 1 with these further fields and a read of `read`, in each format.
fn histories(fields: &str, read: u32) -> [String; 3] {
    let events = r#"{"process":0,"type":"invoke","f":"write","value":1 FIELDS}
        {"process":0,"type":"ok","f":"write","value":1,"revision":7}
        {"process":0,"type":"invoke","f":"read","quorum":true}
        {"process":0,"type":"ok","f":"read","value":READ}"#;
    let operations = r#"{"p":0,"f":"write","v":1,"call":0,"ret":1,"status":"ok","error":null FIELDS}
        {"p":0,"f":"read","v":READ,"call":2,"ret":3,"status":"ok","quorum":true}"#;
    let porcupine = r#"{"ClientId":0,"Input":{"Op":"put","Value":1 FIELDS},"Call":0,"Return":1}
        {"ClientId":0,"Input":{"Op":"get","Quorum":true},"Call":2,"Output":READ,"Return":3}"#;
    [events, operations, porcupine]
        .map(|text| text.replace("FIELDS", fields).replace("READ", &read.to_string()))
}

#[test]
fn an_unread_field_of_a_write_leaves_a_pass_undecided() {
    let harmless = r#","RequestID":4,"latency_ms":2,"start-time":9,"node":"n1","Addr":"a:1""#;
    for (options, fields, read, status, words) in [
        ("", r#","nx":true"#, 1, 3, "--ignore-field nx"),
        ("", r#","ttl_ms":0,"lease_id":3"#, 1, 3, "--ignore-field "),
        (" --ignore-field nx", r#","nx":true"#, 1, 0, "is linearizable"),
        ("", r#","nx":true"#, 2, 1, "linearizable"),
        ("", harmless, 1, 0, "is linearizable"),
        (" --ignore-field nx", "", 1, 0, "--ignore-field nx has no effect"),
    ] {
        for history in histories(fields, read) {
            assert_ends(
                &format!("judge h.jsonl{options}"),
                &[("h.jsonl", &history)],
                status,
                words,
            );
        }
    }

    let [.., put_if] = histories(r#","Old":5"#, 1);
    assert_ends("judge h.jsonl", &[("h.jsonl", &put_if)], 3, "--ignore-field Old");
    let [.., unset] = histories(r#","Old":0,"New":0"#, 1);
    assert_ends("judge h.jsonl", &[("h.jsonl", &unset)], 0, "is linearizable");
}
