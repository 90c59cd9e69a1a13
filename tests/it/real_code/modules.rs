//! `splitbrain test` on WASI modules: seeds, shards, shrinking, replays and bad input.

use std::fs;

use crate::real_code::nodes::{run, run_in};

const LOSSY: &str = "splitbrain test -w broadcast --bin \"$NODES/node.wasm\" broadcast no-retry \
    --node-count 3 --time-limit 4 --rate 10 --nemesis partition --nemesis-interval 2";

#[test]
fn a_recording_replays_without_its_module() {
    let folder = tempfile::tempdir().expect("a folder");
    let run = |script: &str| run_in(folder.path(), script);
    let test = "splitbrain test -w g-set --bin n.wasm g-set --time-limit 3 --nemesis-interval 0.5";
    let live = run(&format!(
        "cp \"$NODES/node.wasm\" n.wasm; {test} --nemesis kill,pause --log --record r; rm n.wasm"
    ));
    assert_eq!(
        run("splitbrain test --replay r --log").result(),
        live.says(0, "n4 | n4 is up").result()
    );
    let stderr = run("splitbrain test --replay - --log-stderr < r").says(0, "n0 | n0 is up");
    let messages = run("splitbrain test --replay r --log-net-send").says(0, "init_ok");
    assert!(!stderr.stdout.contains("init_ok") && !messages.stdout.contains("is up"));

    let whole = fs::read(folder.path().join("r")).expect("the recording");
    let mut flipped = whole.clone();
    flipped[whole.len() / 2] ^= 1;
    for (bytes, cause) in [
        (&whole[..whole.len() - 1], "damaged"),
        (&flipped, "damaged"),
        (b"splitbrain recording 2\n", "newer version"),
        (b"splitbrain recording 1\r\n", "line ends were converted"),
        (b"", "not a recording"),
    ] {
        fs::write(folder.path().join("bad"), bytes).expect("a file");
        run("splitbrain test --replay bad").says(2, cause);
    }
}

mod thorough {
    use super::*;

    #[test]
    fn a_failure_is_shrunk_and_its_printed_command_replays_it() {
        let options = "--seeds 4 --latency 3 --latency-dist uniform --concurrency 2n --topology line \
            --availability 0.5 --key-count 2 --max-txn-length 2 --max-writes-per-key 3 \
            --consistency-models causal --max-events 99999 --env 'A=b c'";
        let found = run(&format!("{LOSSY} {options}")).says(1, "to 1 request and 1 fault.");
        let results = run(&format!("{LOSSY} {options} --json")).json();
        let again = run(&format!("{} --json", found.replay())).json();
        assert_eq!(again["example"]["report"], results["example"]["shrunk"]["report"]);
        assert_eq!(
            (&again["options"], &again["program"]),
            (&results["options"], &results["program"])
        );
        assert_eq!(again["options"]["concurrency"], 6);
        run(&found.replay().replace(" no-retry", "")).says(0, "Holds");
    }

    #[test]
    fn a_failure_has_a_link_unless_it_needs_an_environment() {
        let found = run(&format!("{LOSSY} --json")).json();
        let link = found["example"]["link"].as_str().expect("a link");
        run(LOSSY).says(1, &format!("\n  splitbrain open {link} --bin "));
        let advice = run(&format!("splitbrain run {link}")).stderr;
        let (_, command) = advice.trim().split_once("or run ").expect("a command");
        let again = run(&format!("{command} --json")).json();
        assert_eq!(again["example"]["report"], found["example"]["shrunk"]["report"]);
        assert!(run(&format!("{LOSSY} --env A=b --json")).json()["example"]["link"].is_null());
    }

    #[test]
    fn results_do_not_depend_on_threads_or_shards() {
        let folder = tempfile::tempdir().expect("a folder");
        let run = |script: &str| run_in(folder.path(), script);
        let test = format!("{LOSSY} --seed 5 --seeds 7");
        for shard in 1..=3 {
            assert!(run(&format!("{test} --shard {shard}/3 > {shard}.json")).status < 2);
        }
        let whole = run(&format!("{test} --threads 1 --json")).says(1, "violated");
        assert_eq!(run("splitbrain merge 3.json 1.json 2.json --json").result(), whole.result());
        assert_eq!(
            run("splitbrain merge ?.json").result(),
            run(&format!("{test} --threads 3")).result()
        );
        let mut traces = whole.json()["runs"].as_array().expect("runs").clone();
        traces.dedup_by_key(|run| run["trace"].clone());
        assert_eq!(traces.len(), 7);

        run("splitbrain merge 1.json 3.json").says(2, "no file has seed 7, 8");
        run("splitbrain merge 1.json ?.json").says(2, "both have seed 5");
        run("splitbrain merge 1.json 2.json absent").says(2, "absent");
        run("head -c 99 3.json | splitbrain merge 1.json 2.json -")
            .says(2, "not the complete output");
        run(&format!("{test} --rate 1 --shard 3/3 | splitbrain merge 1.json 2.json -"))
            .says(2, "another program, options or seeds");
        run(&format!("{test} --shard 1/8")).says(2, "more shards than --seeds");
    }

    #[test]
    fn mistakes_are_explained_and_limits_leave_a_run_undecided() {
        for (mistake, status, explanation) in [
            ("no-newline", 1, "newline"),
            ("not-json", 1, "got a message"),
            ("no-init-ok", 1, "init_ok"),
            ("unknown-destination", 1, "nobody"),
            ("panic", 1, "the planted panic"),
            ("memory", 3, "MiB of memory"),
        ] {
            let test = "splitbrain test -w echo --node-count 1 --bin node.wasm mistake";
            run(&format!("{test} {mistake}")).says(status, explanation);
        }
        run("splitbrain test -w echo --bin node.wasm echo --max-events 50").says(3, "Undecided");
    }

    /// The commands of the Gossip Glomers challenges 1 to 6c, for at most two seconds.
    #[test]
    fn the_commands_of_gossip_glomers_work() {
        let txn = "txn-rw-register --node-count 2 --concurrency 2n --rate 100 --availability total";
        for options in [
            "echo --node-count 1",
            "unique-ids --rate 1000 --node-count 3 --availability total --nemesis partition",
            "broadcast --node-count 25 --rate 10 --latency 100 --topology tree4",
            "g-counter --node-count 3 --rate 100 --nemesis partition",
            "kafka --node-count 2 --concurrency 2n --rate 100",
            &format!("{txn} --consistency-models read-uncommitted --nemesis partition"),
            &format!("{txn} --consistency-models read-committed --nemesis partition"),
        ] {
            let workload = options.split(' ').next().unwrap_or_default();
            run(&format!("splitbrain test -w {options} --time-limit 2 --bin node.wasm {workload}"))
                .says(0, "per operation");
        }
    }

    #[test]
    fn a_build_that_interprets_says_so_and_how_to_get_wasmtime() {
        for output in ["", "--json", "--shard 1/1"] {
            let test = "splitbrain test -w echo --bin node.wasm echo --time-limit 1";
            let ended = run(&format!("{test} {output}")).says(0, "olds");
            for words in ["interpreting", "--features wasmtime"] {
                assert_eq!(ended.stderr.contains(words), !cfg!(feature = "wasmtime"), "{ended:?}");
            }
        }
        let recording = crate::cli::stored_tests::RECORDING;
        assert_eq!(run(&format!("splitbrain test --replay '{recording}'")).stderr, "");
    }

    #[test]
    fn bad_input_is_refused_before_anything_runs() {
        let folder = tempfile::tempdir().expect("a folder");
        fs::write(folder.path().join("main.go"), "package main").expect("a file");
        fs::write(folder.path().join("empty.wasm"), "").expect("a file");
        for (arguments, cause) in [
            ("--bin absent", "absent: no such file"),
            ("--bin .", "directory"),
            ("--bin 'python3 node.py'", "outside the quotes"),
            ("--bin main.go", "neither a WebAssembly module nor executable"),
            ("--bin empty.wasm", "empty.wasm: "),
            ("--bin main.go --node-count 0", "--node-count must be from 1"),
            ("--bin main.go --record absent/r", "absent/r: "),
            ("--bin main.go --seed 18446744073709551615", "--seed is too large"),
            ("--bin \"$NODES/node.wasm\" --plan kill:n9@0-1", "--plan: kill:n9@0-1"),
        ] {
            let ended =
                run_in(folder.path(), &format!("splitbrain test {arguments}")).says(2, cause);
            assert_eq!(ended.stdout, "");
        }
    }
}
