//! What etcd's Raft did in its own recorded scripts, ours must do, too. The scripts begin with servers
//! that have a snapshot; ours begin with nothing, so their indexes are lower by its length.
//!
//! Compared are roles, terms, votes, logs, commit indexes, configurations, and what a leader knows of
//! its followers. Messages are not: etcd sends a commit index at once, and ours sends it with the next
//! heartbeat.

use serde_json::Value as Json;
use splitbrain_judge::operation::Action;
use splitbrain_protocols::raft::{
    Change, Content, Members, Raft, Request, Role, Server, ServerId, Servers,
};
use splitbrain_testkit::corpus::Corpus;
use splitbrain_testkit::walk::configured;

use crate::raft_cluster::{Cluster, role};

/// Where ours does something else: the script, its step, and all that is different after it.
const OTHERWISE: &[(&str, usize, &str)] = &[
    // A server that needs only its own vote leads at once, and not when that is on disk.
    ("confchange_v1_add_single", 1, "1 role: leader in place of candidate"),
    ("confchange_v2_add_double_implicit", 1, "1 role: leader in place of candidate"),
    ("single_node", 1, "1 role: leader in place of candidate"),
    // The answers to its heartbeats have told the leader of the later term.
    ("checkquorum", 6, "1 term: 2 in place of 1"),
    // A configuration counts once it is in the log, and not once it is applied: without the first
    // server both others are needed, and it leaves when they have agreed.
    ("confchange_v1_remove_leader", 10, "1 commit: 3 in place of 5"),
    ("confchange_v1_remove_leader", 12, "2 commit: 3 in place of 5"),
    (
        "confchange_v1_remove_leader",
        14,
        "1 commit: 4 in place of 6; 2 commit: 3 in place of 6; 3 commit: 3 in place of 6",
    ),
    ("confchange_v1_remove_leader", 18, "1 role: follower in place of leader"),
    // A single server is added without a joint configuration, so there is none to leave.
    (
        "confchange_v2_add_double_implicit",
        5,
        "1 commit: 4 in place of 5; 1 appends: [\"3@1 no-op\", \"4@1 config\"] in place of \
         [\"3@1 no-op\", \"4@1 config v2\", \"5@1 config leave joint\"]; \
         2 commit: 3 in place of 5; \
         2 appends: [\"4@1 config\"] in place of [\"5@1 config leave joint\"]",
    ),
];

/// A script with what it has put into our cluster so far.
struct Script {
    cluster: Cluster,
    /// The number of entries that the first snapshot stands for.
    covered: u32,
    /// What clients wrote, by the value that stands for it.
    written: Vec<String>,
}

fn numbers(text: &str) -> Vec<u16> {
    let parts = text.split(|c: char| !c.is_ascii_digit()).filter(|part| !part.is_empty());
    parts.map(|part| part.parse().expect("a number")).collect()
}

/// The value of `key=…` in a command.
fn setting<'a>(command: &'a str, key: &str) -> Option<&'a str> {
    command.split(' ').find_map(|part| part.strip_prefix(key)?.strip_prefix('='))
}

fn servers(numbers: &[u16]) -> Servers {
    numbers.iter().map(|number| ServerId(number - 1)).collect()
}

impl Script {
    /// The first command, and the number of servers that the script has at its end.
    fn new(command: &str, count: u16) -> Script {
        let on = |key| if setting(command, key) == Some("true") { "on" } else { "off" };
        let mut raft: Raft = configured(&[
            ("clients", "1"),
            ("n", &count.to_string()),
            ("prevote", on("prevote")),
            ("quorum", on("checkquorum")),
            ("sticky", on("checkquorum")),
            ("catchup", "off"),
        ]);
        let of = |key| servers(&numbers(setting(command, key).unwrap_or_default()));
        raft.first_members = Members { learners: of("learners"), ..Members::new(of("voters")) };
        let mut cluster = Cluster::of(raft);
        // Servers that are added later hear nothing until then.
        cluster.isolate(&(numbers(command)[0] + 1..=count).collect::<Vec<_>>());
        Script {
            cluster,
            covered: setting(command, "index").expect("an index").parse().expect("a number"),
            written: Vec::new(),
        }
    }

    fn take(&mut self, command: &str) {
        let (name, rest) = command.split_once(' ').unwrap_or((command, ""));
        let cluster = &mut self.cluster;
        let named = numbers(rest);
        if let (Some(server), false) = (named.first(), name.ends_with("msgs")) {
            cluster.end_write(*server);
        }
        match name {
            "campaign" => cluster.campaign(named[0]),
            "propose" => {
                let (_, data) = rest.split_once(' ').expect("data");
                self.written.push(data.to_string());
                let value = self.written.len() as i64;
                cluster.ask(named[0], Action::Write(Some(value)));
            }
            "propose-conf-change" => {
                let (_, change) = rest.split_once("; ").expect("a change");
                let to = ServerId(numbers(change)[0] - 1);
                let change =
                    if change.starts_with('v') { Change::Add(to) } else { Change::Remove(to) };
                cluster.request(named[0], Request::Change(change));
            }
            "process-ready" => cluster.end_write(named[0]),
            "deliver-msgs" if rest.starts_with("drop") => cluster.lose(&named),
            "deliver-msgs" => {
                for server in named {
                    cluster.end_write(server);
                    for envelope in cluster.on_their_way(&[server]) {
                        cluster.end_write(server);
                        cluster.deliver(envelope);
                    }
                }
            }
            "stabilize" if named.is_empty() => cluster.settle(),
            "stabilize" => cluster.settle_among(&named),
            "tick-heartbeat" => cluster.beat(named[0]),
            "tick-election" => (0..3).for_each(|_| cluster.beat(named[0])),
            "add-nodes" => cluster.heal(),
            "status" | "raft-state" | "raft-log" | "report-unreachable" | "compact" => {}
            _ => panic!("{command}"),
        }
    }

    /// What is different from what etcd has recorded of a server.
    fn differences(&mut self, number: u16, then: &Json) -> Vec<String> {
        let server = self.cluster.servers().remove(usize::from(number) - 1);
        let mut differ = Vec::new();
        let mut compare = |field: &str, found: String| {
            let expected = match &then[field] {
                Json::Null => return,
                Json::String(text) => text.clone(),
                other => other.to_string(),
            };
            if found != expected {
                differ.push(format!("{number} {field}: {found} in place of {expected}"));
            }
        };
        compare("role", role(&server).to_string());
        compare("term", server.term.to_string());
        // A server that was added later has no snapshot.
        let covered = if server.log.length() == 0 { 0 } else { self.covered };
        compare("commit", (server.commit + covered).to_string());
        if then.get("vote").is_some() {
            compare("vote", server.voted_for.map_or("null".into(), |it| (it.0 + 1).to_string()));
        }
        if let Role::Leader(leader) = &server.role {
            let matched = leader.followers.iter().map(|it| (it.id, it.matched));
            let matched = matched.chain([(leader.id, server.log.length())]);
            let known = matched.map(|(id, matched)| {
                let index = if matched == 0 { 0 } else { matched + self.covered };
                ((id.0 + 1).to_string(), Json::from(index))
            });
            compare("match", Json::Object(known.collect()).to_string());
        }
        for field in ["log", "appends"] {
            let Some(expected) = then[field].as_array() else { continue };
            let expected: Vec<&str> = expected.iter().filter_map(Json::as_str).collect();
            let found = self.newest(&server, expected.len());
            let is_same = found.iter().zip(&expected).all(|(found, it)| it.starts_with(found));
            if found.len() != expected.len() || !is_same {
                differ.push(format!("{number} {field}: {found:?} in place of {expected:?}"));
            }
        }
        differ
    }

    /// The last entries of a server as etcd writes them. Of a configuration it says what has changed.
    fn newest(&self, server: &Server, count: usize) -> Vec<String> {
        let entries = server.log.newest_first().take(count);
        let mut entries: Vec<String> = entries
            .map(|(index, entry)| {
                let data = match entry.content {
                    Content::Noop => "no-op",
                    Content::Command(command) => {
                        let value = command.access.action.value().expect("a value");
                        &self.written[value as usize - 1]
                    }
                    Content::Members(_) => "config",
                };
                format!("{}@{} {data}", index + self.covered, entry.term)
            })
            .collect();
        entries.reverse();
        entries
    }
}

#[test]
#[ignore = "needs SPLITBRAIN_CORPUS"]
fn recorded_scripts_of_etcd_end_as_they_did_there() {
    let corpus = Corpus::open();
    let file = corpus.json("raft/etcd_runs.json");
    let (mut compared, mut wrong) = (0, Vec::new());
    for (name, run) in file["runs"].as_object().expect("runs") {
        let steps = run["steps"].as_array().expect("steps");
        let commands: Vec<&str> = steps.iter().map(|it| it["do"].as_str().expect("do")).collect();
        let added = commands.iter().filter(|command| command.starts_with("add-nodes"));
        let count = added.map(|command| numbers(command)[0]).sum();
        let mut script = Script::new(commands[0], count);
        for (at, step) in steps.iter().enumerate().skip(1) {
            script.take(commands[at]);
            let mut differ = Vec::new();
            for (server, then) in step["then"].as_object().into_iter().flatten() {
                differ.extend(script.differences(server.parse().expect("a server"), then));
                compared += 1;
            }
            let known = OTHERWISE.iter().find(|(run, step, _)| run == name && *step == at);
            let differ = differ.join("; ");
            if differ != known.map_or("", |(.., differences)| *differences) {
                wrong.push(format!("{name} {at} {}: {differ}", commands[at]));
            }
        }
    }
    assert!(compared > 100, "only {compared} states");
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
