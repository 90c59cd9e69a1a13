//! Input files as Windows and other editors save them.

use std::fs;
use std::process::Output;

use crate::cli::commands::{PROGRAM, isolated};

/// Runs a command in a folder with `nodes`, `keys`, and `file` with these bytes.
fn run(arguments: &str, file: &str, bytes: &[u8]) -> Output {
    let folder = tempfile::tempdir().expect("a folder");
    for (name, bytes) in [("nodes", &b"a\nb\n"[..]), ("keys", b"k\nl\n"), (file, bytes)] {
        fs::write(folder.path().join(name), bytes).expect("a file");
    }
    let mut command = isolated(PROGRAM);
    command.args(arguments.split(' ')).current_dir(&folder).output().expect("the program ends")
}

#[test]
fn an_empty_file_is_called_empty() {
    assert_eq!(run("run a.log", "a.log", b"\n").stderr, b"splitbrain: a.log is empty\n");
}

#[test]
fn a_guessed_encoding_is_reported() {
    let output = run("run a.sb", "a.sb", b"node A { on start { note \"caf\xe9\" } }");
    assert!(String::from_utf8_lossy(&output.stdout).contains("café"), "{output:?}");
    let note = "splitbrain: a.sb is not valid UTF-8: the invalid bytes were read as Latin-1\n";
    assert_eq!(String::from_utf8_lossy(&output.stderr), note);
}

mod thorough {
    use super::*;

    #[test]
    fn byte_order_marks_line_ends_and_utf16_change_nothing() {
        let script = "node A {\n  on start { note \"café\" }\n}\nalways \"été\": true\n";
        let history =
            "0 :invoke :write \"é\"\n0 :ok :write \"é\"\n1 :invoke :read nil\n1 :ok :read \"é\"\n";
        for (arguments, file, text) in [
            ("run link.txt", "link.txt", "paxos.crash\n"),
            ("run a.json", "a.json", "{\n  \"scenario\": \"paxos.crash\"\n}\n"),
            ("run a.sb", "a.sb", script),
            ("run a.log", "a.log", "café\nc {\"c\":1}\nhear\ns {\"c\":1,\"s\":1}\n"),
            ("check a.sb", "a.sb", script),
            ("check a.json", "a.json", "{\n  \"scenario\": \"paxos.crash\"\n}\n"),
            ("check runs.txt", "runs.txt", "# café\npaxos.crash holds\n"),
            ("check-links a.md", "a.md", "```splitbrain\npaxos.crash\n```\n"),
            ("judge --json h.txt", "h.txt", history),
            ("place ring --nodes nodes --keys keys", "nodes", "café\nb\nc\n"),
            ("place ring --nodes nodes --keys keys", "keys", "café\nl\n"),
        ] {
            let expected = run(arguments, file, text.as_bytes());
            let notes = String::from_utf8_lossy(&expected.stderr);
            let formats = [
                "splitbrain: read as ",
                "splitbrain: nodes: 2 nodes, ",
                "splitbrain: nodes: 3 nodes, ",
            ];
            let is_quiet = notes.lines().all(|note| formats.iter().any(|it| note.starts_with(it)));
            assert!(expected.status.success() && is_quiet, "{expected:?}");
            let windows = format!("\u{feff}{}", text.replace('\n', "\r\n"));
            let utf16 =
                |bytes: fn(u16) -> [u8; 2]| windows.encode_utf16().flat_map(bytes).collect();
            let variants: [Vec<u8>; 4] = [
                text.replace('\n', "\r").into_bytes(),
                windows.clone().into_bytes(),
                utf16(u16::to_le_bytes),
                utf16(u16::to_be_bytes),
            ];
            for (number, bytes) in variants.iter().enumerate() {
                assert_eq!(run(arguments, file, bytes), expected, "{arguments}: {file}, {number}");
            }
        }
    }
}
