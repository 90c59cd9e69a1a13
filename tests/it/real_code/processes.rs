//! `splitbrain test` on ordinary processes, in real time.

use std::fs;
use std::os::unix::process::CommandExt;
use std::path::Path;
use std::process::{Command, Stdio};
use std::thread::sleep;
use std::time::Duration;

use rustix::process::{Pid, Signal, kill_process_group};
use tempfile::TempDir;

use crate::real_code::nodes::{repository, run_in, shell};

const ECHO: &str = "splitbrain test -w echo --node-count 2 --rate 20 --bin node.py";
/// Runs a command with the default action for SIGINT, which tests in a background job would ignore.
const WITH_SIGINT: &str = "python3 -c 'import os, signal, sys; \
    signal.signal(signal.SIGINT, signal.SIG_DFL); os.execvp(sys.argv[1], sys.argv[1:])'";

fn folder_with_node() -> TempDir {
    let folder = tempfile::tempdir().expect("a folder");
    let node = repository().join("tests/nodes/python/node.py");
    std::os::unix::fs::symlink(node, folder.path().join("node.py")).expect("a link");
    folder
}

/// The processes that the stubborn nodes have reported. Only Linux can find a daemon.
fn reported(folder: &Path) -> Vec<String> {
    let pids = fs::read_to_string(folder.join("pids")).unwrap_or_default();
    let pids = pids.lines().enumerate().filter(|(i, _)| cfg!(target_os = "linux") || i % 3 < 2);
    pids.map(|(_, pid)| pid.to_string()).collect()
}

/// The first letter of a process's state, if it exists and is no zombie.
fn state(pid: &str) -> Option<u8> {
    let listed = Command::new("ps").args(["-o", "stat=", "-p", pid]).output().expect("ps");
    listed.stdout.trim_ascii().first().copied().filter(|state| *state != b'Z')
}

#[track_caller]
fn eventually(what: &str, condition: impl Fn() -> bool) {
    let waited = (0..600).find(|_| {
        sleep(Duration::from_millis(50));
        condition()
    });
    assert!(waited.is_some(), "never: {what}");
}

#[test]
fn what_a_process_cannot_do_is_refused() {
    let folder = folder_with_node();
    let run = |script: &str| run_in(folder.path(), script);
    run(&format!("{ECHO} --nemesis clock")).says(2, "needs a WASI module");
    run(&format!("{ECHO} --plan clock-jump:n0:5@1-2")).says(2, "needs a WASI module");
    for interpreter in ["/absent", "/usr/bin/env absent"] {
        run(&format!("echo '#!{interpreter}' > n; chmod +x n; splitbrain test --bin n"))
            .says(2, "n could not be started");
    }
    run("splitbrain test --bin sh -- -c 'echo oops >&2; exit 7'").says(1, "exited with status 7");
}

mod thorough {
    use super::*;

    #[test]
    fn a_process_gets_a_verdict_and_a_recording() {
        let folder = folder_with_node();
        let run = |script: &str| run_in(folder.path(), script);
        let faults = "--plan 'pause:n0@100-300 kill:n1@200-400'";
        let live = run(&format!("{ECHO} --time-limit 1 {faults} --log --record r --json"));
        let live = live.says(0, "handling echo");
        assert_eq!(live.json()["repeatable"], false);
        let replayed = run("splitbrain test --replay r --log --json");
        assert_eq!(replayed.json()["example"]["report"], live.json()["example"]["report"]);
        assert!(replayed.stdout.lines().rev().skip(1).eq(live.stdout.lines().rev().skip(1)));

        let interpreted = ECHO.replace("--bin", "--bin python3");
        let failed =
            run(&format!("{interpreted} truncate --time-limit 0.5")).says(1, "Not repeatable");
        run(failed.replay()).says(1, "Violated");
    }

    #[test]
    fn no_process_outlives_a_test() {
        let folder = folder_with_node();
        run_in(folder.path(), &format!("{ECHO} stubborn --time-limit 1 --plan kill:n0@100-200"))
            .says(0, "Holds");
        let pids = reported(folder.path());
        assert!(pids.len() >= 4 && pids.iter().all(|pid| state(pid).is_none()), "{pids:?}");
    }

    #[test]
    fn no_process_outlives_a_signal_even_if_it_is_paused() {
        for signal in [Signal::INT, Signal::KILL] {
            let folder = folder_with_node();
            let script = format!("exec {WITH_SIGINT} {ECHO} stubborn --plan pause:n0@0-60000");
            let mut test = shell(folder.path(), &script);
            // Like a job in a terminal, it gets a process group of its own.
            let mut test = test.process_group(0).stdout(Stdio::null()).spawn().expect("it starts");
            let states = || reported(folder.path()).into_iter().map(|pid| state(&pid));
            eventually("a node is paused", || states().any(|state| state == Some(b'T')));
            kill_process_group(Pid::from_child(&test), signal).expect("the test is running");
            eventually("all processes are gone", || states().all(|state| state.is_none()));
            assert!(!test.wait().expect("it ends").success());
        }
    }

    /// The runs mostly wait, so they share their time.
    #[test]
    fn flaws_are_reported_and_each_run_has_its_own_disks() {
        let durable = "-w broadcast --node-count 1 --time-limit 2 --rate 20 --plan";
        let cases = [
            ("hangs -w lin-kv --node-count 1 --time-limit 4 --rate 50", 1, "n0 is unresponsive"),
            (
                "aborts-writes -w txn-list-append --node-count 2 --time-limit 2 --rate 50",
                1,
                "No writing txn",
            ),
            (
                "refuses-half -w echo --node-count 2 --time-limit 2 --rate 20 --nemesis partition",
                1,
                "every echo",
            ),
            (
                "mismatch-is-20 -w lin-kv --node-count 1 --time-limit 2 --rate 50",
                1,
                r#""code": 20"#,
            ),
            (
                "-w lin-kv --node-count 1 --time-limit 2 --rate 20 --seeds 2",
                0,
                "without faults, 2 seeds",
            ),
            ("-w txn-rw-register --availability total –-nemesis partition", 2, "Write --nemesis"),
            ("--node-count 1 --time-limit 2 --rate 20 -- –-nemesis", 0, "Holds"),
            (
                "extra-field -w broadcast --node-count 1 --time-limit 1 --rate 20",
                0,
                "in topology_ok",
            ),
            ("text-msg-id -w echo --node-count 1 --time-limit 1", 0, r#"a "msg_id" that is not"#),
            (&format!("{durable} kill:n0@1900-1901"), 0, "with faults (kill)"),
            (&format!("{durable} disk-loss:n0@1900-1901"), 1, "The final read from n0 lacks"),
        ];
        let node = &repository().join("tests/nodes/python/store.py");
        std::thread::scope(|scope| {
            for (options, status, text) in cases {
                scope.spawn(move || {
                    let folder = tempfile::tempdir().expect("a folder");
                    run_in(folder.path(), &format!("splitbrain test --bin {node:?} {options}"))
                        .says(status, text);
                });
            }
        });
    }

    #[test]
    fn seeds_do_not_share_the_files_that_they_create_in_the_working_directory() {
        let folder = tempfile::tempdir().expect("a folder");
        let node = repository().join("tests/nodes/python/store.py");
        run_in(folder.path(), &format!("mkdir -p work/data; cp {node:?} .; cp {node:?} work"));
        let test = |options: &str| {
            let test = "splitbrain test -w lin-kv --node-count 1 --time-limit 0.5 --rate 100";
            run_in(folder.path(), &format!("cd work; {test} {options}"))
        };
        test("--seeds 2 --bin ./store.py --env STORE=.").says(0, "2 seeds");
        test("--seeds 2 --bin python3 ../store.py --env STORE=data").says(0, "2 seeds");
        // A single seed leaves its files, and the next test points at them.
        let single = "--bin store.py --env STORE=data";
        assert_eq!(test(single).says(0, "Holds").stderr, "");
        let again = test(single).says(1, "not linearizable");
        assert!(again.stderr.contains("data/store.json existed before"), "{again:?}");
    }
}
