//! Programs from the Rust and Go compilers, with their real runtimes.

use std::assert_matches;
use std::collections::BTreeSet;

use splitbrain_wasi::{End, Launch, Limit, Output, Trap, limits};

use crate::guests::{self, GO, RUST, launch, rust};

#[test]
fn a_program_sees_only_the_arguments_and_variables_it_is_given() {
    let env = vec![("A".to_string(), "é=1".to_string())];
    assert_eq!(
        RUST.start(Launch { env, ..launch("two words") }).stdout().trim(),
        r#"["node", "two words"] [("A", "é=1"), ("TOKIO_WORKER_THREADS", "4")]"#
    );
    let env = vec![("TOKIO_WORKER_THREADS".to_string(), "1".to_string())];
    assert_eq!(
        RUST.start(Launch { env, ..Launch::default() }).stdout().trim(),
        r#"["node"] [("TOKIO_WORKER_THREADS", "1")]"#
    );
    assert_eq!(rust("network").stdout(), "false\n");
}

#[test]
fn sleeping_follows_the_monotonic_clock_when_the_wall_clock_jumps() {
    let mut node = rust("clocks");
    assert_eq!(node.stdout(), "0 s, after 0 ms\n");
    assert_eq!(node.wake().stdout(), "1 s, after 1500 ms\n");
    node.clocks.wall_us += 100_000_000;
    assert_eq!(node.react(None).stdout(), "");
    assert_eq!(node.wake().stdout(), "103 s, after 3000 ms\n");
}

#[test]
fn the_seed_decides_hash_order_and_thread_schedule() {
    for argument in ["random", "race"] {
        let run = |seed| RUST.start(Launch { seed, ..launch(argument) }).stdout();
        let outputs: Vec<String> = (0..12).map(run).collect();
        assert_eq!(outputs, (0..12).map(run).collect::<Vec<_>>());
        assert!(BTreeSet::from_iter(&outputs).len() >= 10, "{outputs:?}");
    }
}

#[test]
fn locks_barriers_and_atomics_work_under_every_schedule() {
    for seed in splitbrain_testkit::slow::seeds(40) {
        let node = RUST.start(Launch { seed, ..launch("race") });
        let mut letters: Vec<char> = node.stdout().replace("12 ", "").trim().chars().collect();
        letters.sort_unstable();
        assert_eq!(String::from_iter(letters), "aaaabbbbcccc", "seed {seed}");
        assert_eq!(node.end(), End::Exited(0));
    }
}

#[test]
fn ended_threads_free_their_slots_and_their_thread_locals() {
    assert_eq!(rust("short-threads").stdout(), format!("{}\n", 600 * 601 / 2));
}

#[test]
fn a_channel_times_out_unless_a_line_arrives() {
    let mut node = rust("timeout");
    assert_eq!(node.wake().stdout(), "Err(Timeout)\n");
    assert_eq!(node.now_ms(), 200);
    node.clocks.monotonic_us += 50_000;
    assert_eq!(node.send("hello").stdout(), "Ok(\"hello\")\n");
    assert_eq!(node.wake().now_ms(), 450);
}

#[test]
fn a_busy_loop_lets_time_pass_and_is_reported_once() {
    let mut node = rust("busy");
    assert_eq!(node.last.outputs, [Output::BusyLoop]);
    while node.wake().last.outputs.is_empty() {}
    assert_eq!(node.last.outputs, [Output::Stdout(b"done\n".to_vec())]);
    assert!((1_000..1_020).contains(&node.now_ms()));
}

#[test]
fn a_panic_is_a_crash_but_a_full_memory_is_a_limit() {
    let node = rust("panic");
    assert!(node.stderr().contains("on purpose"));
    assert_eq!(node.end(), End::Trapped(Trap::Unreachable));
    assert_eq!(rust("allocate").end(), End::Limit(Limit::Memory(limits::MEMORY_BYTES)));
}

#[test]
fn a_thread_on_a_target_without_threads_names_the_right_target() {
    let programs = guests::load("wasm32-wasip1.wasm");
    let text = programs.start(launch("race")).end().to_string();
    assert!(text.ends_with("Build it with `--target wasm32-wasip1-threads`"), "{text}");
    assert_eq!(programs.start(launch("panic")).end(), End::Trapped(Trap::Unreachable));
}

mod thorough {
    use super::*;

    #[test]
    fn go_runs_timers_while_it_waits_for_input() {
        let mut node = GO.start(Launch::default());
        assert_eq!(node.stdout(), "found \"\"\no,world in 1 file\n");
        for second in 1..=3 {
            while node.wake().stdout().is_empty() {}
            assert_eq!((node.stdout().as_str(), node.now_ms()), ("tick\n", second * 1_000));
            assert_eq!(node.send("x").stdout(), "stored\n");
        }
    }

    #[test]
    fn go_syncs_before_it_answers_and_finds_the_file_after_a_crash() {
        let mut node = GO.start(Launch::default());
        let random = node.stderr();
        node.send("one");
        assert_matches!(node.send("two").last.outputs[..], [Output::Sync(_), Output::Stdout(_)]);
        let disk = node.disk().expect("a sync");
        let restarted = GO.start(Launch { disk, seed: 1, ..Launch::default() });
        assert!(restarted.stdout().starts_with("found \"onetwo\"\n"));
        assert_ne!(restarted.stderr(), random);
        assert_eq!(GO.start(Launch::default()).stderr(), random);
    }

    #[test]
    fn go_answers_while_it_waits_for_signals() {
        let mut node = GO.start(launch("signals"));
        assert!(!node.last.outputs.contains(&Output::BusyLoop));
        assert_eq!(node.send("x").stdout(), "stored\n");
    }

    #[test]
    fn with_interleaving_a_sync_takes_time_and_lines_keep_their_order() {
        let mut node = GO.start(Launch { interleaves: true, ..Launch::default() });
        let lines: Vec<String> = (0..40).map(|number| number.to_string()).collect();
        let mut disks = Vec::new();
        for line in &lines {
            assert_eq!((node.send(line).disk(), node.stdout()), (None, String::new()));
        }
        while disks.len() < lines.len() {
            disks.extend(node.wake().disk());
            assert!((disks.len() as u64..100).contains(&node.now_ms()));
        }
        assert_eq!(disks[39].read("data/logs/a"), Some(lines.concat().into_bytes()));
    }

    /// The harness compares the engines after each reaction.
    #[test]
    fn the_seed_decides_which_updates_interleaved_handlers_lose() {
        for programs in [&RUST, &GO] {
            let run = |seed, interleaves| {
                let mut node = programs.start(Launch { seed, interleaves, ..launch("relock") });
                let mut counts: String = (0..60).map(|_| node.send("").stdout()).collect();
                while counts.lines().count() < 60 {
                    counts += &node.wake().stdout();
                }
                counts
            };
            let loses = |counts: &String| counts.lines().all(|count| count != "60");
            let runs = [0, 1, 2, 3].map(|seed| run(seed, true));
            assert!(runs.iter().any(loses) && runs[0] != runs[1], "{runs:?}");
            assert_eq!(runs[0], run(0, true));
            assert!(!loses(&run(0, false)));
        }
    }

    #[test]
    fn a_goroutine_that_starves_the_input_is_a_limit() {
        let mut node = GO.start(launch("busy"));
        node.send("x");
        while node.wake().last.end.is_none() {
            assert!(node.now_ms() < 2 * limits::STARVATION_MS);
        }
        assert_eq!(node.end(), End::Limit(Limit::Starvation));
    }
}
