//! Real programs under every workload: correct nodes hold, and each planted bug is found.

use std::sync::LazyLock;

use splitbrain_testkit::slow;

use crate::real_code::nodes::{GO, build, run};

const SHORT: &str = "--node-count 3 --time-limit 5 --rate 20 --nemesis-interval 1";
const NETWORK: &str = "--latency 5 --nemesis partition,one-way,pause,clock,slow,loss,reorder";
const CRASHES: &str = "--nemesis partition,kill,pause,duplicate";

/// The module, the workload, and the node's variant, if any.
fn command(node: &str, options: &str) -> String {
    let (module, arguments) = node.split_once(' ').expect("a module and a workload");
    let workload = arguments.split(' ').next().unwrap_or_default();
    format!(
        "splitbrain test -w {workload} --bin {module}.wasm {arguments} {SHORT} {options} --json"
    )
}

#[track_caller]
fn holds(node: &str, options: &str, seeds: u64) {
    let seeds = slow::cases(seeds);
    let ended = run(&command(node, &format!("{options} --seeds {seeds}")));
    let results = ended.json();
    let text = results["example"]["text"].as_str().unwrap_or_default();
    assert_eq!(ended.status, 0, "{node} {options}: {text}");
    let runs = results["runs"].as_array().expect("runs");
    assert_eq!(runs.len() as u64, seeds);
    assert!(runs.iter().all(|run| run["ok"].as_u64() > Some(0)), "{node}");
}

/// One of the first seeds must show a violation of one of these kinds.
#[track_caller]
fn is_found(node: &str, options: &str, kinds: &[&str]) {
    let ended = |seed| run(&command(node, &format!("{options} --seed {seed} --no-shrink")));
    let failed = (1..=30).map(ended).find(|ended| ended.status != 0);
    let failed = failed.unwrap_or_else(|| panic!("{node} holds")).says(1, "violated");
    let violation = &failed.json()["example"]["report"]["verdict"]["violated"];
    assert!(kinds.iter().any(|kind| violation["kind"] == *kind), "{node}: {violation}");
    assert!(violation["evidence"][0]["request"].is_string(), "{node}: {violation}");
}

#[test]
fn echo() {
    holds("node echo", CRASHES, 10);
    is_found("node echo truncate", "", &["wrong-echo"]);
}

/// Both Raft nodes have these bugs, and the guide's options find them.
fn raft_bugs_are_found(node: &str, seeds: u64) {
    let test = format!(
        "splitbrain test -w lin-kv --node-count 3 --time-limit 10 --rate 15 \
         --nemesis kill,partition --nemesis-interval 2 --no-shrink --bin {node}"
    );
    run(&format!("{test} --seeds {}", slow::cases(seeds)))
        .says(0, "terms, votes, leaders, committed entries");
    let lost: &[&str] =
        &["term-decreased", "vote-changed", "committed-entries-differ", "node-exited"];
    for (bug, kinds) in [
        ("no-fsync", lost),
        ("send-first", lost),
        ("forget-vote", &["vote-changed"]),
        ("local-read", &["not-linearizable"]),
        ("stay-dead", &["unresponsive"]),
    ] {
        let mut runs = (1..=200).map(|seed| run(&format!("{test} {bug} --seed {seed} --json")));
        let found = runs.find(|ended| ended.status == 1).expect(bug).json();
        let violation = &found["example"]["report"]["verdict"]["violated"];
        assert!(kinds.iter().any(|kind| violation["kind"] == *kind), "{bug}: {violation}");
    }
}

#[test]
#[ignore = "needs etcd-io/raft: set SPLITBRAIN_ETCD_RAFT, see tests/README.md"]
fn etcd_adapter() {
    build("etcd");
    raft_bugs_are_found("etcd.wasm", 2);
}

mod thorough {
    use super::*;

    #[test]
    fn unique_ids() {
        holds("node unique-ids", CRASHES, 10);
        holds("node unique-ids lin-tso", "--nemesis disk-loss", 10);
        is_found("node unique-ids no-name", "", &["duplicate-id"]);
        is_found("node unique-ids no-fsync", "--nemesis kill", &["duplicate-id"]);
        is_found("node unique-ids", "--nemesis disk-loss", &["duplicate-id"]);
    }

    #[test]
    fn tokio() {
        let test =
            format!("splitbrain test -w broadcast {SHORT} --seeds 5 --no-shrink --bin tokio.wasm");
        run(&format!("{test} {NETWORK}")).says(0, "Holds");
        run(&format!("{test} no-retry --nemesis partition")).says(1, "Violated");
    }

    #[test]
    fn go() {
        LazyLock::force(&GO);
        holds("go broadcast", NETWORK, 2);
        holds("go g-counter", NETWORK, 2);
        holds("go unique-ids", CRASHES, 2);
        is_found("go broadcast no-retry", "--nemesis partition", &["lost-write"]);
        is_found("go g-counter stale-read", "", &["wrong-sum"]);
        is_found("go unique-ids no-fsync", "--nemesis kill", &["duplicate-id"]);
    }

    #[test]
    fn handlers_interleave() {
        LazyLock::force(&GO);
        for module in ["node", "go"] {
            let test = format!(
                "splitbrain test -w g-counter --node-count 1 --concurrency 10 --rate 5000 \
                 --time-limit 0.05 --no-shrink --bin {module}.wasm g-counter"
            );
            // The collector scans and moves the stacks of preempted goroutines.
            run(&format!("{test} threads --env GOGC=5")).says(0, "Holds");
            for bug in ["threads-fsync", "threads-relock"] {
                let mut runs = (1..=10).map(|seed| run(&format!("{test} {bug} --seed {seed}")));
                runs.find(|ended| ended.status != 0).expect(bug).says(1, "deltas add up to");
            }
        }
    }

    #[test]
    fn raft() {
        raft_bugs_are_found("node.wasm raft", 5);
    }

    #[test]
    fn sets() {
        for workload in ["broadcast", "g-set"] {
            holds(&format!("node {workload}"), NETWORK, 5);
            holds(&format!("node {workload}"), CRASHES, 5);
            is_found(&format!("node {workload} no-retry"), "--nemesis partition", &["lost-write"]);
            is_found(&format!("node {workload} no-fsync"), "--nemesis kill", &["lost-write"]);
        }
    }

    #[test]
    fn counters() {
        holds("node g-counter", NETWORK, 10);
        holds("node pn-counter", NETWORK, 10);
        is_found("node g-counter no-cas", "--latency 20", &["wrong-sum"]);
        is_found("node g-counter stale-read", "", &["wrong-sum"]);
        is_found("node pn-counter one-sum", "", &["wrong-sum"]);
    }

    #[test]
    fn kafka() {
        holds("node kafka", NETWORK, 10);
        is_found("node kafka no-cas", "--latency 20", &["inconsistent-offsets"]);
        is_found("node kafka skip", "", &["skipped-offset", "lost-write"]);
    }

    #[test]
    fn transactions() {
        for workload in ["txn-list-append", "txn-rw-register"] {
            let node = |variant| format!("node {workload} {variant}");
            holds(&node(""), NETWORK, 5);
            is_found(&node("no-cas"), "--latency 20", &["isolation-anomaly"]);
            is_found(&node("seq-kv"), "", &["isolation-anomaly"]);
            holds(&node("seq-kv"), "--consistency-models serializable,read-committed", 5);
        }
    }

    #[test]
    fn lin_kv() {
        holds("node lin-kv", NETWORK, 10);
        is_found("node lin-kv seq-kv", "", &["not-linearizable"]);
        is_found("node lin-kv lww-kv", "", &["not-linearizable"]);
    }

    #[test]
    fn a_single_node_that_crashes_leaves_enough_to_check() {
        run("splitbrain test -w broadcast --bin node.wasm broadcast --node-count 1 --rate 10 \
             --time-limit 5 --nemesis kill --seeds 40")
        .says(0, "with faults (kill)");
    }

    #[test]
    fn a_single_node_lacks_links_only_for_faults_of_the_network() {
        let test = "splitbrain test -w echo --bin node.wasm echo --node-count 1 --time-limit 2";
        for (faults, is_noted) in [("partition", true), ("kill --plan end=2000", false)] {
            let ended = run(&format!("{test} --nemesis {faults}")).says(0, "without faults");
            assert_eq!(ended.stdout.contains("has no links"), is_noted);
        }
    }
}
