//! Whole clusters of Raft servers, held against recorded runs of others: after each command, when all
//! messages are delivered, every server is where it has to be.

use serde_json::Value as Json;

use crate::raft_cluster::Cluster;
use crate::raft_steps::read;

fn numbers(words: &[&str]) -> Vec<u16> {
    words.iter().filter_map(|word| word.parse().ok()).collect()
}

#[test]
fn settled_runs_end_as_those_of_tikv() {
    let file = read("settled_runs.json");
    let runs = file["runs"].as_array().expect("runs");
    for (nth, run) in runs.iter().enumerate() {
        let mut cluster = Cluster::new(run["servers"].as_u64().expect("a number") as u16, &[]);
        for (at, step) in run["steps"].as_array().expect("steps").iter().enumerate() {
            let command = step["do"].as_str().expect("a command");
            let words: Vec<&str> = command.split(' ').collect();
            let servers = numbers(&words);
            match words[0] {
                "campaign" => cluster.campaign(servers[0]),
                "write" => cluster.write(servers[0]),
                "isolate" => cluster.isolate(&servers),
                "cut" => cluster.cut(&servers[..1], &servers[1..]),
                "heal" => cluster.heal(),
                _ => panic!("{command}"),
            }
            cluster.settle();
            let found = cluster.in_short();
            let expected: Vec<&str> =
                step["then"].as_array().expect("states").iter().filter_map(Json::as_str).collect();
            assert_eq!(found, expected, "run {nth}, step {at}: {command}");
        }
    }
    assert_eq!(runs.len(), 60);
}
