//! The quiz that Raft's author gave to students: our Raft answers it, and the answers are his.

use serde_json::Value as Json;

use crate::raft_cluster::{Cluster, role};
use crate::raft_steps::read;

fn question(number: u64) -> Json {
    let quiz = read("quiz.json");
    let mut questions = quiz["questions"].as_array().expect("questions").iter();
    questions.find(|it| it["question"] == number).expect("the question").clone()
}

/// Terms of a log; a hole is `None`.
fn terms(log: &Json) -> Vec<Option<u32>> {
    let terms = log.as_array().expect("a log").iter();
    terms.map(|term| term.as_u64().map(|term| term as u32)).collect()
}

fn log(cluster: &Cluster, server: usize) -> Vec<Option<u32>> {
    let entries = cluster.servers()[server - 1].log.after(0);
    entries.iter().map(|entry| Some(entry.term)).collect()
}

/// Lets servers lead one term after another, and write as often as the log has entries of it. What
/// comes of that is the only log with these entries: terms grow, and there are no holes.
fn written(wanted: &[Option<u32>]) -> Vec<Option<u32>> {
    let mut cluster = Cluster::with(3, &[], &[("noop", "off")]);
    let last = wanted.iter().flatten().max().copied().unwrap_or(0);
    for term in 1..=last {
        let leader = 1 + (term % 2) as u16;
        cluster.campaign(leader);
        cluster.settle();
        for _ in wanted.iter().filter(|it| **it == Some(term)) {
            cluster.write(leader);
            cluster.settle();
        }
    }
    log(&cluster, 1)
}

#[test]
fn a_log_can_be_written_if_its_terms_never_fall_and_it_has_no_holes() {
    for case in question(1)["cases"].as_array().expect("cases") {
        let wanted = terms(&case["log"]);
        assert_eq!(Json::from(written(&wanted) == wanted), case["can"], "{case}");
    }
}

/// S1 leads term 4. Whoever can win the next term without its help may replace what it lacks.
#[test]
fn entries_are_safe_up_to_where_every_possible_leader_has_them() {
    let question = question(2);
    let settings = [("noop", "off"), ("logs", "quiz")];
    let begin = || {
        let mut cluster = Cluster::with(5, &[], &settings);
        cluster.loses_entries = true;
        cluster.campaign(1);
        cluster.deliver_all();
        cluster.isolate(&[1]);
        cluster.write(1);
        cluster
    };
    let cluster = begin();
    let logs: Vec<Vec<Option<u32>>> = (1..=5).map(|server| log(&cluster, server)).collect();
    let expected = question["logs"].as_array().expect("logs").iter();
    assert_eq!(logs, expected.map(terms).collect::<Vec<_>>());
    let next: Vec<u16> = (2..=5)
        .filter(|server| {
            let mut cluster = begin();
            cluster.campaign(*server);
            cluster.deliver_all();
            role(&cluster.servers()[usize::from(*server) - 1]) == "leader"
        })
        .collect();
    let shared = |server: &u16| {
        let other = &logs[usize::from(*server) - 1];
        logs[0].iter().zip(other).take_while(|(one, two)| one == two).count()
    };
    assert_eq!(Json::from(next.iter().map(shared).min()), question["safe_up_to"], "{next:?}");
}

/// S1 leads term 2, and brings its entry to the third server after S2 was elected for term 3.
#[test]
fn a_leader_that_was_replaced_may_still_commit() {
    let mut cluster = Cluster::with(5, &[], &[("noop", "off")]);
    cluster.campaign(3);
    cluster.deliver_all();
    cluster.cut(&[1], &[4, 5]);
    cluster.campaign(1);
    cluster.deliver_all();
    cluster.cut(&[1], &[3]);
    cluster.write(1);
    cluster.deliver_all();
    cluster.cut(&[2], &[1, 3]);
    cluster.campaign(2);
    cluster.deliver_all();
    assert_eq!((cluster.servers()[0].commit, cluster.servers()[1].term), (0, 3));
    cluster.heal();
    cluster.cut(&[1, 3], &[2, 4, 5]);
    cluster.beat(1);
    cluster.deliver_all();
    let may = cluster.servers()[0].commit == 1;
    // The cluster would have said so if that broke a promise.
    assert_eq!(Json::from(may), question(7)["answer"]);
}
