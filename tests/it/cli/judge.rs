//! `splitbrain judge` from outside: what it prints, and its exit status.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use serde_json::{Value, json};
use splitbrain_testkit::repo_path;

use crate::cli::commands::{PROGRAM, isolated, output_of, printed, splitbrain};

const FRESH: &str = "0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :read nil\n1 :ok :read 1\n";
const STALE: &str = "0 :invoke :write 1\n0 :ok :write 1\n0 :invoke :write 2\n0 :ok :write 2\n\
                     1 :invoke :read nil\n1 :ok :read 1\n";

/// The exit status, and what is printed to either stream.
fn judge(options: &[&str], input: &str) -> (Option<i32>, String, String) {
    let output = splitbrain(&[&["judge", "-"], options].concat(), input);
    let text = |bytes| String::from_utf8(bytes).expect("text");
    (output.status.code(), text(output.stdout), text(output.stderr))
}

#[test]
fn an_option_with_nothing_to_apply_to_is_a_warning() {
    let history = "0 :invoke :store 1\n0 :ok :store 1\n0 :invoke :read nil\n0 :ok :read 1\n";
    let judge =
        |option| splitbrain(&["judge", "-", "--json", "--function=store=write", option], history);
    assert_eq!(judge("--initial=0").stderr, b"");
    for option in [
        "--lock-owner",
        "--allow-negative",
        "--cas-tells",
        "--ignore-responses",
        "--empty=7",
        "--function=load=read",
        "--outcome=late=fail",
    ] {
        let output = judge(option);
        let [report, warning] =
            [&output.stdout, &output.stderr].map(|it| String::from_utf8_lossy(it));
        assert!(output.status.success() && report.contains("unused-option"), "{option}: {report}");
        assert!(warning.contains(option.split('=').next().unwrap()), "{warning}");
    }
}

#[test]
fn the_exit_status_tells_whether_all_is_explained() {
    let explained = printed(&["judge", "-"], FRESH);
    assert!(explained.starts_with("The history is linearizable. Operations checked: 2."));
    let (status, told, complaint) = judge(&[], STALE);
    assert_eq!((status, complaint.as_str()), (Some(1), ""));
    let first = "Not linearizable: no valid order of operations produces the response on line 6 \
         (process 1, read 1).\n";
    assert!(told.starts_with(first), "{told}");
    assert!(told.contains("after process 0 had already written 2 (line 4)"), "{told}");
    // It is only old: a weaker promise was kept.
    assert_eq!(judge(&["--level", "causal"], STALE).0, Some(0));

    let (status, told, complaint) = judge(&[], "{:process 0, :type :invoke\n");
    assert_eq!((status, told.as_str()), (Some(2), ""));
    assert_eq!(
        complaint,
        "splitbrain: standard input: line 1, column 1: this bracket is never closed\n"
    );
    for options in [&["--model", "none"][..], &["--what"], &["--initial"], &["--level", "any"]] {
        assert_eq!(judge(options, STALE).0, Some(2), "{options:?}");
    }
}

#[test]
fn programs_read_the_verdict_as_json() {
    let (status, told, _) = judge(&["--json"], STALE);
    assert_eq!(status, Some(1));
    let told: Value = serde_json::from_str(&told).expect("JSON");
    assert_eq!((&told["verdict"], &told["model"]), (&"broken".into(), &"register".into()));
    let key = &told["keys"][0];
    assert_eq!((&key["line"], &key["operations"]), (&6.into(), &3.into()));
    assert_eq!(key["asked_in_lines"], json!([1, 3, 5]));
    assert_eq!(told["levels"][2]["verdict"], "holds");
}

#[test]
fn levels_answer_to_their_ids_and_their_standard_names() {
    let backwards = STALE.replace("1 :invoke", "1 :invoke :read nil\n1 :ok :read 2\n1 :invoke");
    for (level, status) in [
        ("never-backwards", 1),
        ("monotonic-reads", 1),
        ("Monotonic reads", 1),
        ("reads-own-writes", 0),
        ("read-your-writes", 0),
        ("linearizability", 1),
        ("causal-consistency", 1),
        ("serializability", 2),
    ] {
        assert_eq!(judge(&["--level", level], &backwards).0, Some(status), "{level}");
    }
    let told: Value = serde_json::from_str(&judge(&["--json"], &backwards).1).expect("JSON");
    let ids: Vec<&Value> = (0..5).map(|at| &told["levels"][at]["level"]).collect();
    assert_eq!(
        ids,
        ["Linearizable", "Sequential", "Causal", "Reads own writes", "Never backwards"]
    );
    let transaction = "{:process 0, :type :invoke, :f :txn, :value [[:w 1 1]]}\n\
                       {:process 0, :type :ok, :f :txn, :value [[:w 1 1]]}\n";
    for level in ["strictly-serializable", "strict-serializability", "snapshot-isolation"] {
        assert_eq!(judge(&["--level", level], transaction).0, Some(0), "{level}");
    }
}

#[test]
fn a_counter_can_be_judged_by_its_final_reads() {
    let history = |last: u32| {
        format!(
            "{{:process 0, :type :invoke, :f :add, :value 2}}\n\
             {{:process 0, :type :ok, :f :add, :value 2}}\n\
             {{:process 1, :type :invoke, :f :read}}\n\
             {{:process 1, :type :ok, :f :read, :value 0}}\n\
             {{:process 1, :type :invoke, :f :read, :final? true}}\n\
             {{:process 1, :type :ok, :f :read, :value {last}, :final? true}}\n"
        )
    };
    assert_eq!(judge(&[], &history(2)).0, Some(1), "the first read is stale");
    assert_eq!(judge(&["--level", "final-reads"], &history(2)).0, Some(0));
    assert_eq!(judge(&["--level", "final-reads"], &history(1)).0, Some(1));
}

#[test]
fn a_suggested_option_is_quoted_for_the_shell() {
    let (_, report, _) = judge(&[], "0 :invoke :read nil\n0 :ok :read \"it's\"\n");
    assert!(report.contains(r#"--initial '"it'\''s"'"#), "{report}");
}

#[test]
fn what_the_file_does_not_tell_can_be_said() {
    let zero = "0 :invoke :read nil\n0 :ok :read 0\n";
    assert_eq!(judge(&[], zero).0, Some(1));
    assert_eq!(judge(&["--initial", "0"], zero).0, Some(0));
    let more = format!("{FRESH}0 :invoke :drain nil\n0 :ok :drain nil\n");
    assert_eq!(judge(&[], &more).0, Some(2));
    assert_eq!(judge(&["--model", "register"], &more).0, Some(0));
    // Nobody had written 2, so the comparison can't have found it; or it just failed.
    let refused = "0 :invoke :cas [nil 2]\n0 :fail :cas [nil 2]\n";
    assert_eq!(judge(&[], refused).0, Some(3));
    assert_eq!(judge(&[], &format!("{refused}{FRESH}")).0, Some(0));
    assert_eq!(judge(&["--cas-tells"], refused).0, Some(1));
}

#[test]
fn json_says_what_was_assumed_and_left_out() {
    let log = format!("starting\n{FRESH}0 :invoke :drain nil\n0 :ok :drain nil\n");
    let told = judge(&["--json", "--model", "register"], &log).1;
    let told: Value = serde_json::from_str(&told).expect("JSON");
    let assumed = json!({
        "format": "log", "model": "register", "keys": "none", "initial": "nil", "order": "lines"
    });
    let left_out = json!([
        {"what": "lines", "count": 1, "first": {"line": 1}},
        {"what": "operations", "name": "drain", "count": 1, "first": {"line": 6}},
    ]);
    assert_eq!((&told["assumed"], &told["left_out"]), (&assumed, &left_out));
}

#[test]
fn json_keeps_its_five_isolation_levels_in_place_and_has_the_others_too() {
    let transaction = "0 :invoke :txn [[:w 1 1]]\n0 :ok :txn [[:w 1 1]]\n";
    let told = judge(&["--json", "--level", "prefix"], transaction).1;
    let told: Value = serde_json::from_str(&told).expect("JSON");
    let ids = |list: &str| {
        let levels = told[list].as_array().expect("a list").iter();
        levels.map(|level| level["level"].as_str().expect("an id")).collect::<Vec<_>>().join(", ")
    };
    assert_eq!(
        [ids("levels"), ids("other_levels")],
        [
            "Strictly serializable, Serializable, Snapshot isolation, Read atomic, \
             Read committed, prefix",
            "strong-session-serializable, strong-snapshot-isolation, \
             strong-session-snapshot-isolation, causal, read-uncommitted",
        ]
    );
}

#[test]
fn the_files_of_clients_are_merged_and_named() {
    let folder = tempfile::tempdir().expect("a folder");
    let operation = |op, time: u32| {
        let times = format!("\"Call\": {time}, \"Return\": {}", time + 1);
        format!("{{\"ClientId\": {time}, \"Input\": {op}, \"Output\": null, {times}}}\n")
    };
    let get = operation(r#"{"Op": "get"}"#, 5);
    for (client, text) in [("a", get), ("b", operation(r#"{"Op": "put", "Value": 1}"#, 1))] {
        fs::create_dir(folder.path().join(client)).expect("a folder");
        fs::write(folder.path().join(client).join("operations.json"), text).expect("a file");
    }
    for files in [&["a/operations.json", "b/operations.json"][..], &["."]] {
        let mut command = isolated(PROGRAM);
        command.args(["judge", "--json"]).args(files).current_dir(folder.path());
        let told: Value =
            serde_json::from_slice(&output_of(&mut command, b"").stdout).expect("JSON");
        let key = &told["keys"][0];
        assert_eq!((&key["verdict"], &key["line"]), (&"broken".into(), &1.into()));
        let file = Path::new(key["file"].as_str().expect("a file"));
        assert!(file.ends_with("a/operations.json"), "{key}");
    }
}

#[test]
fn a_history_that_needs_more_memory_is_undecided() {
    let transaction = |value| {
        let event = |kind| format!("0 :{kind} :txn [[:append 1 {value}]]\n");
        event("invoke") + &event("ok")
    };
    let history: String = (0..2_000).map(transaction).collect();
    let (status, told, _) = judge(&["--memory", "1"], &history);
    assert_eq!(status, Some(3));
    assert!(told.starts_with("Undecided: the memory limit was reached"), "{told}");
    let (_, told, _) = judge(&["--memory", "1", "--json"], &history);
    let report: Value = serde_json::from_str(&told).expect("JSON");
    assert_eq!(report["keys"][0]["undecided"]["cause"], "memory");
    assert_eq!(judge(&["--memory", "100", "--time", "600"], &history).0, Some(0));
    assert_eq!(judge(&["--time", "0"], &history).0, Some(2));
}

mod thorough {
    use super::*;

    #[test]
    fn files_that_are_easy_to_misread_have_their_verdict_or_a_message() {
        let folder = repo_path("tests/histories/cases");
        let table = fs::read_to_string(folder.join("expected.tsv")).expect("the table");
        let mut unused: BTreeSet<String> = fs::read_dir(&folder)
            .expect("a folder")
            .map(|entry| entry.expect("a file").file_name().to_string_lossy().into_owned())
            .collect();
        for row in table.lines().skip(1) {
            let [file, arguments, status, text] = row.split('\t').collect::<Vec<_>>()[..] else {
                panic!("{row}");
            };
            let mut command = isolated(PROGRAM);
            command.args(["judge", file]).args(arguments.split_whitespace()).current_dir(&folder);
            let output = output_of(&mut command, b"");
            let printed = String::from_utf8([output.stdout, output.stderr].concat()).expect("text");
            assert_eq!(output.status.code(), status.parse().ok(), "{row}\n{printed}");
            assert!(printed.contains(text), "{row}\n{printed}");
            unused.remove(file);
        }
        assert_eq!(Vec::from_iter(unused), ["expected.tsv"]);
    }

    /// The text alone is larger than the limit, so memory runs out before any limit is checked.
    #[test]
    #[cfg(target_os = "linux")]
    fn a_history_that_does_not_fit_in_memory_is_undecided() {
        let folder = tempfile::tempdir().expect("a folder");
        let path = folder.path().join("history.txt");
        let within_100_mb = |copies: usize, option: &str| {
            fs::write(&path, FRESH.repeat(copies)).expect("a file");
            let command = format!("ulimit -v 100000 && exec \"$0\" judge {option} - < \"$1\"");
            let output = isolated("sh").args(["-c", &command, PROGRAM]).arg(&path).output();
            let output = output.expect("a shell");
            (output.status.code(), String::from_utf8(output.stdout).expect("text"))
        };
        assert_eq!(within_100_mb(1, "").0, Some(0));
        let copies = 110_000_000 / FRESH.len();
        let told = String::from("Undecided: the process ran out of memory.\n");
        assert_eq!(within_100_mb(copies, ""), (Some(3), told));
        let (status, told) = within_100_mb(copies, "--json");
        let report: Value = serde_json::from_str(&told).expect("JSON");
        assert_eq!((status, &report["undecided"]["cause"]), (Some(3), &json!("memory")));
    }
}
