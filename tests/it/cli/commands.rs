//! The built command line, from outside.

use std::fs;
use std::io::{BufRead, BufReader, Write};
use std::process::{Command, Output, Stdio};

use splitbrain::catalog;
use splitbrain::scenario::file;
use splitbrain::scenario::link;
use splitbrain::scenario::scenario::ENGINE_EPOCH;
use tempfile::TempDir;

pub const PROGRAM: &str = env!("CARGO_BIN_EXE_splitbrain");
const DUEL: &str = "paxos?seed=7&q=0-0-blue.1-1-green&f=40c2.90r2";

/// The variables with which a system finds programs, libraries and folders. Any other one, such as
/// `GITHUB_ACTIONS`, `COLUMNS` or `LC_ALL`, may change what a program prints.
const INHERITED: &[&str] = &[
    "HOME",
    "LD_LIBRARY_PATH",
    "LLVM_PROFILE_FILE",
    "PATH",
    "PYENV_VERSION",
    "SYSTEMROOT",
    "TEMP",
    "TMPDIR",
    "XDG_CACHE_HOME",
];

/// Returns a command that inherits only the variables in [`INHERITED`].
pub fn isolated(program: &str) -> Command {
    let variables = INHERITED.iter().filter_map(|name| Some((name, std::env::var_os(name)?)));
    let mut command = Command::new(program);
    command.env_clear().envs(variables);
    command
}

pub fn splitbrain(arguments: &[&str], input: &str) -> Output {
    output_of(isolated(PROGRAM).args(arguments), input.as_bytes())
}

/// Runs a command in a new folder with these files. Returns its status, all that it printed, and
/// the folder.
pub fn in_folder(arguments: &str, files: &[(&str, &[u8])]) -> (i32, String, TempDir) {
    let folder = tempfile::tempdir().expect("a folder");
    for (name, bytes) in files {
        let path = folder.path().join(name);
        fs::create_dir_all(path.with_file_name("")).expect("a folder");
        fs::write(path, bytes).expect("a file");
    }
    let output = output_of(isolated(PROGRAM).args(arguments.split(' ')).current_dir(&folder), b"");
    let printed = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
    (output.status.code().expect("a status"), printed, folder)
}

pub fn output_of(command: &mut Command, input: &[u8]) -> Output {
    let mut child = command
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("the program starts");
    // A program that does not read its input may be gone by now.
    let _ = child.stdin.take().expect("a pipe").write_all(input);
    child.wait_with_output().expect("the program ends")
}

pub fn printed(arguments: &[&str], input: &str) -> String {
    let output = splitbrain(arguments, input);
    let complaint = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{arguments:?}: {complaint}");
    assert_eq!(complaint, "", "{arguments:?}");
    String::from_utf8(output.stdout).expect("text")
}

/// The one line on standard error.
pub fn refused(arguments: &[&str], input: &str) -> String {
    let output = splitbrain(arguments, input);
    assert_eq!(output.status.code(), Some(1), "{arguments:?}");
    assert_eq!(output.stdout, b"", "{arguments:?}");
    let complaint = String::from_utf8(output.stderr).expect("text");
    let line = complaint.strip_suffix('\n').expect("a line");
    assert!(!line.contains('\n') && !line.contains("panicked"), "{arguments:?}: {complaint}");
    line.strip_prefix("splitbrain: ").expect("our name in front").to_string()
}

#[test]
fn run_prints_what_the_library_says() {
    let decoded = link::decode(DUEL, catalog::PROTOCOLS).expect(DUEL);
    let mut player = catalog::open(&decoded.scenario).expect(DUEL);
    while !player.progress().finished {
        player.advance(7);
    }
    let expected = format!("{}trace {:016x}\n", player.timeline(), player.trace_hash());
    let address = format!("https://example.org/splitbrain/?lang=zh#{DUEL}");
    assert_eq!(printed(&["run", DUEL], ""), expected);
    assert_eq!(printed(&["run", &address], ""), expected);
    assert_eq!(printed(&["run", "-"], &format!("{DUEL}\n")), expected);

    let json = printed(&["link", "decode", DUEL], "");
    assert_eq!(printed(&["run", "-"], &json), expected);
    let path = std::env::temp_dir().join(format!("splitbrain-{}.json", std::process::id()));
    fs::write(&path, &json).expect("a file");
    let from_file = printed(&["run", &path.to_string_lossy()], "");
    fs::remove_file(&path).expect("the file");
    assert_eq!(from_file, expected);
}

#[test]
fn json_is_one_object_an_event() {
    let text = printed(&["run", DUEL], "");
    let json = printed(&["run", "--json", DUEL], "");
    let lines: Vec<serde_json::Value> =
        json.lines().map(|line| serde_json::from_str(line).expect(line)).collect();
    let (trace, events) = lines.split_last().expect("lines");
    let hash = text.lines().last().and_then(|line| line.strip_prefix("trace "));
    assert_eq!(trace["trace"].as_str(), hash);
    for (index, event) in events.iter().enumerate() {
        assert_eq!(event["event"].as_u64(), Some(index as u64));
        assert!(event["text"].is_string() && event["time_us"].is_u64(), "{event}");
    }
    assert!(events.iter().any(|event| event["kind"] == "crash" && event["node"] == "A1"));
}

/// Gray and Lamport's and R*'s numbers for a clean commit of two participants.
#[test]
fn costs_come_after_the_time_line_and_in_the_last_object() {
    let clean = "commit?n=2&q=5-0-t1a2b30&net=f10000";
    let told = printed(&["run", clean, "--costs"], "");
    let (run, costs) = told.split_once("costs\n").expect("costs");
    assert_eq!(run, printed(&["run", clean], ""));
    assert_eq!(
        costs,
        "messages 8: Prepare 2, Yes 2, Commit 2, Ack 2\n\
         writes, coordinator: 1 forced, 1 lazy\n\
         writes, participant: 4 forced, 0 lazy\n\
         locks held 44 ms in total\n\
         T1: 8 messages, 5 forced, 1 lazy, 2 message and 2 write delays to the response, \
         3 message and 3 write delays to completion, locks held 44 ms\n"
    );
    let json = printed(&["run", clean, "--json"], "");
    let last: serde_json::Value =
        serde_json::from_str(json.lines().last().unwrap_or_default()).expect("an object");
    let costs = &last["costs"];
    assert_eq!(costs["messages"]["Ack"], 2);
    assert_eq!(costs["nodes"][1]["forced_writes"], 2);
    assert_eq!(costs["works"][0]["to_answer"]["message_delays"], 2);
    assert_eq!(costs["locked_us"], 44_000);
}

#[test]
fn until_ends_the_run_earlier() {
    let whole = printed(&["run", DUEL], "");
    for until in ["20", "20ms", "20000us"] {
        let output = splitbrain(&["run", DUEL, "--until", until], "");
        let [part, warning] =
            [&output.stdout, &output.stderr].map(|it| String::from_utf8_lossy(it));
        assert!(output.status.success() && warning.contains("crash A1 at 40 ms"), "{warning}");
        let events = part.rsplit_once("trace ").expect("a trace").0;
        assert!(whole.starts_with(events) && events.len() < whole.len() / 2, "{until}: {part}");
    }
    printed(&["run", DUEL, "--until", "1s"], "");
}

#[test]
fn check_fails_if_a_property_is_violated() {
    assert_eq!(
        printed(&["run", "paxos.crash", "--check"], ""),
        printed(&["run", "paxos.crash"], "")
    );
    let broken = "paxos.crash?adopt=ignore";
    let checked = splitbrain(&["run", broken, "--check"], "");
    assert_eq!(checked.status.code(), Some(1));
    assert_eq!(String::from_utf8_lossy(&checked.stdout), printed(&["run", broken], ""));
    let said = String::from_utf8_lossy(&checked.stderr).into_owned();
    assert!(said.starts_with("splitbrain: violated: ") && said.contains("Agreement"), "{said}");
}

#[test]
fn gallery_lists_every_entry_and_the_replaced_ones_last() {
    let replaced = ["raft.first", "raft.crash", "raft.split", "raft.partition", "raft.figure8"];
    let listed = printed(&["gallery"], "");
    let ids: Vec<&str> = listed.lines().filter_map(|line| line.split_whitespace().next()).collect();
    let stories = catalog::entries().map(|entry| entry.id).filter(|id| !replaced.contains(id));
    let topics = catalog::sandboxes::sandboxes().iter().map(|sandbox| sandbox.name);
    assert_eq!(ids, stories.chain(topics).chain(replaced).collect::<Vec<_>>());
    assert!(listed.ends_with("but not committed (replaced by raft.overwrite)\n"), "{listed}");
    assert_eq!(listed.matches("(replaced by ").count(), replaced.len());
}

#[test]
fn a_misspelled_name_is_not_taken_for_a_replaced_story() {
    let said = splitbrain(&["run", "raft.partiton"], "").stderr;
    let said = String::from_utf8_lossy(&said);
    assert!(said.contains("did you mean \"raft.isolated\"?"), "{said}");
}

#[test]
fn another_engines_link_runs_with_a_warning() {
    let differs = splitbrain(&["run", &format!("paxos?e={ENGINE_EPOCH}.00000000")], "");
    assert!(differs.status.success());
    let said = String::from_utf8_lossy(&differs.stderr).into_owned();
    assert_eq!(
        said,
        "splitbrain: this run differs from the one that was shared: the link was edited, or this is a bug\n"
    );
    let older = splitbrain(&["run", "paxos?e=1.00000000"], "");
    let said = String::from_utf8_lossy(&older.stderr).into_owned();
    assert!(said.starts_with("splitbrain: the link was made with engine 1, this is "), "{said}");
    assert!(said.ends_with("the run has changed\n"), "{said}");
    for unchanged in ["paxos.crash?e=2.e0c67271", "paxos.crash?e=2"] {
        assert_eq!(splitbrain(&["run", unchanged], "").stderr, b"", "{unchanged}");
    }
    let newer = splitbrain(&["run", "paxos?e=999.00000000"], "");
    assert!(newer.status.success() && newer.stdout == differs.stdout);
    let said = String::from_utf8_lossy(&newer.stderr).into_owned();
    assert!(said.starts_with("splitbrain: the link was made with engine 999, newer than "));
}

#[test]
fn a_closed_pipe_is_no_accident() {
    let mut child = isolated(PROGRAM)
        .args(["run", "paxos?until=60000&p=3&lead=off&backoff=fixed&q=0-0-a.0-1-b.0-2-c"])
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("the program starts");
    let mut line = String::new();
    let mut reader = BufReader::new(child.stdout.take().expect("a pipe"));
    reader.read_line(&mut line).expect("a line");
    drop(reader);
    let output = child.wait_with_output().expect("the program ends");
    assert!(output.status.success());
    assert_eq!(String::from_utf8_lossy(&output.stderr), "");
}

#[test]
fn a_closed_pipe_does_not_turn_a_violation_into_a_pass() {
    for arguments in [
        &["run", "paxos.crash?adopt=ignore", "--json", "--check"][..],
        &["explore", "2pc", "mutant=unprepare", "--check"],
    ] {
        let (reader, writer) = std::io::pipe().expect("a pipe");
        drop(reader);
        let output = isolated(PROGRAM).args(arguments).stdout(writer).output();
        assert_eq!(output.expect("the program ends").status.code(), Some(1), "{arguments:?}");
    }
}

#[test]
#[cfg(unix)]
fn a_pipe_is_read_like_a_file() {
    assert_eq!(printed(&["run", "/dev/stdin"], DUEL), printed(&["run", DUEL], ""));
}

mod thorough {
    use super::*;

    #[test]
    fn links_and_files_turn_into_each_other() {
        for entry in catalog::entries() {
            let payload = printed(&["link", "encode", entry.id], "");
            let payload = payload.trim_end();
            assert!(payload.starts_with(&format!("{}?c=", entry.id)), "{payload}");
            let json = printed(&["link", "decode", payload], "");
            let scenario = file::from_json(&json, catalog::PROTOCOLS).expect(entry.id).scenario;
            assert_eq!(scenario, (entry.make)());
            assert_eq!(printed(&["link", "encode", "-"], &json).trim_end(), payload);
            // A link that carries a trace hash says nothing when the run is the same.
            let output = splitbrain(&["run", payload], "");
            let said = String::from_utf8(output.stderr).unwrap();
            let is_quiet = said.lines().all(|line| line.contains("outside the fault model"));
            assert!(output.status.success() && is_quiet, "{payload}: {said}");
            let run = String::from_utf8(output.stdout).unwrap();
            let hash = run.trim_end().rsplit(' ').next().unwrap_or_default();
            assert!(payload.ends_with(&hash[..8]), "{payload} {hash}");
        }
    }

    #[test]
    fn bad_input_is_one_clear_line() {
        let cases: [(&[&str], &str, &str); 8] = [
            (
                &["run", "paxos", "--until", "0"],
                "",
                "end of the run: the time 0 ms is out of range (0.001 ms to 1000000000 ms)",
            ),
            (&["run", "pasta"], "", "unknown scenario \"pasta\" (at character 1)"),
            (
                &["run", "paxos?f=9c99"],
                "",
                "fault 1: node 99 does not exist (there are 5, numbered from 0) (at character 9)",
            ),
            (&["run", "-"], "", "the link contains no scenario"),
            (&["run", "-"], "{\"sead\":\n1}", "this JSON (with sead) is none of the known forms: "),
            (&["run", "no-such.json"], "", "no-such.json: "),
            (&["run", "/dev/null/x.json"], "", "/dev/null/x.json: "),
            (&["run", "logs/none"], "", "logs/none: no such file, and not a valid link"),
        ];
        for (arguments, input, sentence) in cases {
            let said = refused(arguments, input);
            assert!(said.starts_with(sentence), "{arguments:?}: {said}");
        }
        refused(&["link", "decode", "paxos?c=I.0000000&e=1.00000000"], "");
        refused(&["run", &"x".repeat(100_000)], "");
    }
}
