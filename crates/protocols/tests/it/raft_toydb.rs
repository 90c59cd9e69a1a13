//! Raft held against the scripts of toyDB, each to its end. States, roles, votes and logs are the
//! same after each step; entries, commitments and answers come no later. Single answers to
//! AppendEntries are not compared, because toyDB has other messages for heartbeats and reads, nor
//! are its aborts, because a client tries again here.

use std::collections::BTreeMap;

use serde_json::{Value as Json, json};
use splitbrain_testkit::corpus::Corpus;

use crate::raft_cluster::role;
use crate::toydb_cluster::{ToyCluster, value_of};

/// Where toyDB leaves the paper: the script, its steps, and all that is different here after them.
const DIFFERENCES: &[(&str, &[usize], &str)] = &[
    // toyDB goes back one entry at a time, with empty probes. Here the leader skips whole terms and
    // sends entries along (section 5.3), so it gets to the same state sooner.
    ("append_probe_divergent_first", &[11, 12, 13, 14, 15, 16], "5 commit 8"),
    ("append_probe_divergent_short", &[12], "5 commit 10"),
    ("append_probe_divergent_single", &[8], "1 terms [1,2,2]; 2 terms [1,2,2]"),
    ("heartbeat_probe_divergent", &[10], "3 commit 10"),
    // toyDB does not answer an old leader, which goes on to lead. In Figure 2 it learns the term.
    ("old_heartbeat_ignored", &[5], "3 term 2; 3 role \"follower\""),
    // toyDB stores the commit index. In Figure 2 it is volatile, and the leader has to tell it again.
    ("restart_apply", &[2, 4], "3 commit 0"),
    ("restart_apply", &[3, 5], "3 a null; 3 b null"),
];

/// What was compared after a step, and what was found in place of the expected.
#[derive(Default)]
struct Comparison {
    count: usize,
    differences: Vec<String>,
}

fn list(json: &Json) -> impl Iterator<Item = &Json> {
    json.as_array().into_iter().flatten()
}

fn by_server(json: &Json) -> impl Iterator<Item = (u16, &Json)> {
    let fields = json.as_object().into_iter().flatten();
    fields.map(|(server, json)| (server.parse().expect("a server"), json))
}

/// Lines such as `3: a=1`.
fn lines(json: &Json) -> impl Iterator<Item = (u16, &str)> {
    let parts = list(json).map(|line| text(line).split_once(": ").expect("a colon"));
    parts.map(|(server, rest)| (server.parse().expect("a server"), rest))
}

fn text(json: &Json) -> &str {
    json.as_str().expect("a text")
}

/// The index and the term of an entry such as `2@1 put a=1`.
fn position(entry: &str) -> [u32; 2] {
    [0, 1].map(|nth| entry.split(['@', ' ']).nth(nth).and_then(|it| it.parse().ok()).expect(entry))
}

impl Comparison {
    fn same(&mut self, server: u16, what: &str, found: impl Into<Json>, expected: &Json) {
        let found = found.into();
        self.count += 1;
        if found != *expected {
            self.differences.push(format!("{server} {what} {found}"));
        }
    }

    fn states(&mut self, cluster: &ToyCluster, step: &Json) {
        for (number, expected) in by_server(&step["nodes"]) {
            let server = cluster.server(number);
            self.same(number, "term", server.term, &expected["term"]);
            self.same(number, "role", role(server), &expected["role"]);
            self.same(number, "last", server.log.end().to_string(), &expected["last"]);
            // Followers of toyDB hear of commitments by heartbeats alone, so theirs may be behind.
            let theirs = expected["commit"].as_u64().expect("an index") as u32;
            let follows = role(server) == "follower";
            let commit = if follows { server.commit.min(theirs) } else { server.commit };
            self.same(number, "commit", commit, &expected["commit"]);
        }
        for (number, expected) in by_server(&step["disks"]) {
            let server = cluster.server(number);
            self.same(number, "term", server.term, &expected["term"]);
            self.same(number, "vote", server.voted_for.map(|id| id.0 + 1), &expected["vote"]);
            let terms: Json = server.log.after(0).iter().map(|entry| entry.term).collect();
            let theirs = list(&expected["log"]).map(|entry| position(text(entry))[1]);
            self.same(number, "terms", terms, &theirs.collect());
        }
        for (number, pair) in lines(&step["state"]) {
            let (key, value) = pair.split_once('=').expect(pair);
            let found = cluster.server(number).machine.value(key.as_bytes()[0]);
            self.same(number, key, found, &json!(value_of(value)));
        }
    }

    fn events(&mut self, cluster: &ToyCluster, step: &Json) {
        let server = |json: &Json| json.as_u64().expect("a server") as u16;
        let changes = list(&step["becomes"]).map(|change| (server(&change["node"]), change));
        for (number, last) in changes.collect::<BTreeMap<_, _>>() {
            self.same(number, "term", cluster.server(number).term, &last["term"]);
            self.same(number, "role", role(cluster.server(number)), &last["role"]);
        }
        for vote in list(&step["votes"]) {
            self.same(
                server(&vote["from"]),
                "votes so",
                cluster.votes.contains(vote),
                &json!(true),
            );
        }
        for (number, entry) in lines(&step["appends"]) {
            let [index, term] = position(entry);
            self.same(number, entry, cluster.server(number).log.term_at(index), &json!(term));
        }
        for (number, index) in lines(&step["commits"]) {
            let index: u32 = index.parse().expect(index);
            self.same(number, "commit", cluster.server(number).commit.min(index), &json!(index));
        }
        for answer in list(&step["answers"]).filter(|answer| answer["answer"] != "error: Abort") {
            let asked = text(&answer["asked"]);
            let value = asked.split_once('=').map_or(text(&answer["answer"]), |(_, value)| value);
            let (_, found) = cluster.asked.iter().rfind(|(known, _)| known == asked).expect(asked);
            self.same(server(&answer["at"]), asked, found.as_slice(), &json!([value_of(value)]));
        }
    }
}

#[test]
#[ignore = "needs SPLITBRAIN_CORPUS"]
fn scripts_of_toydb_lead_to_the_same_states() {
    let corpus = Corpus::open();
    let file = corpus.json("raft/toydb_runs.json");
    let runs = file["runs"].as_object().expect("runs");
    let (mut wrong, mut played, mut different, mut compared) = (Vec::new(), 0, 0, 0);
    for (name, steps) in runs {
        let mut cluster = ToyCluster::new("cluster nodes=1");
        for (nth, step) in list(steps).enumerate() {
            cluster.votes.clear();
            list(&step["do"]).for_each(|command| cluster.obey(text(command)));
            let mut comparison = Comparison::default();
            comparison.states(&cluster, step);
            comparison.events(&cluster, step);
            let known =
                DIFFERENCES.iter().find(|(of, steps, _)| of == name && steps.contains(&nth));
            let found = comparison.differences.join("; ");
            if found != known.map_or("", |(.., difference)| difference) {
                wrong.push(format!("{name}, step {nth}: {found}"));
            }
            played += 1;
            different += usize::from(known.is_some());
            compared += comparison.count;
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert_eq!((runs.len(), played, different, compared), (41, 312, 14, 2_074));
}
