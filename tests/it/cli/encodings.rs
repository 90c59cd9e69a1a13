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
fn a_file_that_is_not_valid_is_refused_with_its_line() {
    let unmarked = "```splitbrain\npaxos.duel\n```\n".encode_utf16().flat_map(u16::to_le_bytes);
    for (arguments, file, bytes, line) in [
        ("run a.sb", "a.sb", &b"node A {\n on start { note \"caf\xe9\" } }"[..], 2),
        ("run a.scenario", "a.scenario", b"scenario commit\nwait 1ms\nnote \xd0\xad\xb5\xf7\n", 3),
        ("check a.txt", "a.txt", b"paxos.duel holds\n# caf\xe9\n", 2),
        ("judge h.log", "h.log", b"0 :invoke :write \"\xe9\"\n", 1),
        ("place ring --nodes nodes --keys keys", "nodes", b"a\ncaf\xe9\n", 2),
        ("check-links .", "a.md", b"caf\xe9\n\n```splitbrain\npaxos.duel\n```\n", 1),
        ("check-links .", "a.md", &Vec::from_iter(unmarked), 1),
    ] {
        let output = run(arguments, file, bytes);
        let printed = [output.stdout, output.stderr].concat();
        let printed = String::from_utf8_lossy(&printed);
        let parts = [file, &format!("line {line} "), "save the file as UTF-8"];
        assert!(parts.iter().all(|part| printed.contains(part)), "{printed}");
        assert!(!output.status.success(), "{printed}");
    }
}

#[test]
fn a_log_goes_on_with_replacement_characters_and_says_so() {
    let output = run("run a.log", "a.log", b"up\nc {\"c\":1}\ncaf\xe9\nc {\"c\":2}\n");
    assert!(output.status.success(), "{output:?}");
    assert!(String::from_utf8_lossy(&output.stdout).contains("caf\u{fffd}"), "{output:?}");
    assert!(output.stderr.starts_with(b"splitbrain: line 3 of a.log is not text"), "{output:?}");
}

#[test]
fn keys_are_bytes_unless_they_have_a_mark() {
    for (bytes, key) in [
        (&b"caf\xe9\n"[..], &b"caf\xe9"[..]),
        (b"\xef\xbb\xbfcaf\xe9\rb\r", b"caf\xe9"),
        (b"\xff\xfea\0\0\xd8\n\0", "a\u{fffd}".as_bytes()),
    ] {
        let output = run("place ring --nodes nodes --keys keys", "keys", bytes);
        assert!(output.status.success(), "{output:?}");
        assert!(output.stdout.starts_with(&[key, b"\t"].concat()), "{output:?}");
    }
}

mod thorough {
    use super::*;

    #[test]
    fn byte_order_marks_line_ends_and_utf16_change_nothing() {
        let script = "node A {\n  on request { note \"café\" }\n}\nask A\nalways \"été\": true\nsearch crash=0\n";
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
