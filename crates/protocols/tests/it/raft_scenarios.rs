//! Small scenarios whose outcome follows from the Raft paper and dissertation. A server's state is
//! written `2L 1 2 | 1`: term 2, leader, the terms of its log, and its commit index.

use splitbrain_judge::operation::Action;
use splitbrain_protocols::raft::{Change, Message, Request, ServerId};

use crate::raft_cluster::{Cluster, role};

/// S1 leads term 1, and every server has committed its no-op.
fn elected(servers: u16, settings: &[(&str, &str)]) -> Cluster {
    let mut cluster = Cluster::with(servers, &[], settings);
    cluster.campaign(1);
    cluster.settle();
    cluster
}

fn write(cluster: &mut Cluster, server: u16, value: i64) {
    cluster.ask(server, Action::Write(Some(value)));
    cluster.deliver_all();
}

fn read(cluster: &mut Cluster, server: u16) {
    cluster.ask(server, Action::Read(None));
    cluster.deliver_all();
}

fn roles(cluster: &Cluster) -> Vec<&'static str> {
    cluster.servers().iter().map(role).collect()
}

#[test]
fn a_single_server_is_its_own_majority() {
    let mut cluster = elected(1, &[]);
    write(&mut cluster, 1, 40);
    cluster.settle();
    read(&mut cluster, 1);
    assert_eq!(cluster.in_short(), ["1L 1 1 | 2"]);
    assert_eq!(cluster.replies, [Some(40), Some(40)]);
}

#[test]
fn a_split_vote_is_resolved_in_the_next_term() {
    let mut cluster = Cluster::new(4, &[]);
    cluster.isolate(&[1, 2]);
    cluster.campaign(2);
    cluster.campaign(4);
    cluster.deliver_all();
    assert_eq!(roles(&cluster), ["follower", "candidate", "follower", "candidate"]);
    cluster.heal();
    cluster.campaign(4);
    cluster.settle();
    assert_eq!(cluster.in_short(), ["2 2 | 1", "2 2 | 1", "2 2 | 1", "2L 2 | 1"]);
}

#[test]
fn a_heartbeat_recovers_lost_entries_and_the_next_one_commits_them() {
    let mut cluster = elected(5, &[]);
    cluster.isolate(&[1, 5]);
    write(&mut cluster, 1, 40);
    assert_eq!(cluster.in_short(), ["1L 1 1 | 1", "1 1 | 1", "1 1 | 1", "1 1 | 1", "1 1 1 | 1"]);
    assert_eq!(cluster.replies, []);
    cluster.heal();
    cluster.isolate(&[2, 3]);
    cluster.beat(1);
    cluster.deliver_all();
    assert_eq!(cluster.in_short(), ["1L 1 1 | 2", "1 1 | 1", "1 1 | 1", "1 1 1 | 1", "1 1 1 | 1"]);
    assert_eq!(cluster.replies, [Some(40)]);
    cluster.beat(1);
    cluster.deliver_all();
    assert_eq!(cluster.in_short()[3..], ["1 1 1 | 2"; 2]);
}

#[test]
fn a_leader_pipelines_entries_and_sends_each_once() {
    let mut cluster = elected(2, &[]);
    for _ in 0..3 {
        cluster.write(1);
        cluster.end_write(1);
    }
    let sent = cluster.on_their_way(&[2]).into_iter().map(|envelope| match envelope.message {
        Message::AppendEntries(append) => (append.previous.index, append.entries.len()),
        other => panic!("{other:?}"),
    });
    assert_eq!(sent.collect::<Vec<_>>(), [(1, 1), (2, 1), (3, 1)]);
    cluster.settle();
    assert_eq!(cluster.in_short(), ["1L 1 1 1 1 | 4", "1 1 1 1 1 | 4"]);
}

#[test]
fn a_restart_keeps_term_vote_and_log_and_applies_the_log_again() {
    let mut cluster = elected(3, &[]);
    write(&mut cluster, 1, 40);
    cluster.settle();
    cluster.restart(2);
    let restarted = &cluster.servers()[1];
    assert_eq!((restarted.voted_for, restarted.machine.value(b'x')), (Some(ServerId(0)), None));
    assert_eq!(cluster.in_short()[1], "1 1 1 | 0");
    cluster.settle();
    assert_eq!(cluster.servers()[1].machine.value(b'x'), Some(40));
    cluster.restart(1);
    assert_eq!(roles(&cluster), ["follower"; 3]);
}

#[test]
fn a_read_waits_until_a_majority_confirms_the_leader() {
    let mut cluster = elected(5, &[]);
    write(&mut cluster, 1, 40);
    cluster.isolate(&[1, 2]);
    read(&mut cluster, 1);
    assert_eq!(cluster.replies, [Some(40)]);
    cluster.heal();
    cluster.beat(1);
    cluster.deliver_all();
    assert_eq!(cluster.replies, [Some(40), Some(40)]);
    assert_eq!(cluster.in_short()[0], "1L 1 1 | 2", "a read is not logged");
}

#[test]
fn a_deposed_leader_drops_its_pending_reads_and_writes() {
    let mut cluster = elected(3, &[]);
    write(&mut cluster, 1, 40);
    cluster.isolate(&[1]);
    write(&mut cluster, 1, 41);
    cluster.campaign(3);
    cluster.deliver_all();
    write(&mut cluster, 3, 42);
    read(&mut cluster, 1);
    cluster.heal();
    cluster.settle();
    assert_eq!(cluster.replies, [Some(40), Some(42)]);
    assert_eq!(cluster.in_short(), ["2 1 1 2 2 | 4", "2 1 1 2 2 | 4", "2L 1 1 2 2 | 4"]);
}

/// Section 6.4 of the dissertation.
#[test]
fn a_new_leader_commits_its_no_op_before_it_answers_a_read() {
    let mut cluster = elected(3, &[]);
    write(&mut cluster, 1, 40);
    cluster.loses_entries = true;
    cluster.campaign(2);
    cluster.deliver_all();
    assert_eq!(cluster.in_short()[1], "2L 1 1 2 | 1", "it does not know that 40 is committed");
    cluster.loses_entries = false;
    read(&mut cluster, 2);
    assert_eq!(cluster.replies, [Some(40)]);
    cluster.settle();
    assert_eq!(cluster.replies, [Some(40), Some(40)]);
}

/// Writes until S1 has compacted its log, lets `join` connect S3, and checks what S3 gets.
fn check_snapshot(mut cluster: Cluster, join: impl Fn(&mut Cluster)) {
    (40..46).for_each(|value| write(&mut cluster, 1, value));
    let [leader, _, lagging] = &cluster.servers()[..] else { panic!("three servers") };
    assert!(leader.log.start().index > lagging.log.length(), "S1 has the entries that S3 lacks");
    join(&mut cluster);
    cluster.settle();
    let [leader, _, joined] = &cluster.servers()[..] else { panic!("three servers") };
    assert_eq!((joined.log.end(), joined.commit), (leader.log.end(), leader.log.length()));
    assert_eq!(joined.machine.value(b'x'), Some(45));
}

#[test]
fn a_follower_behind_the_compacted_log_gets_a_snapshot() {
    let mut cluster = elected(3, &[("compact", "2")]);
    cluster.isolate(&[3]);
    check_snapshot(cluster, Cluster::heal);
}

#[test]
fn a_new_server_gets_a_snapshot() {
    let cluster = elected(3, &[("compact", "2"), ("members", "2")]);
    check_snapshot(cluster, |cluster| {
        cluster.request(1, Request::Change(Change::Add(ServerId(2))));
    });
}

/// Section 4.1 of the dissertation: a server votes without consulting its own configuration.
#[test]
fn a_learner_that_missed_its_promotion_still_votes() {
    let mut cluster = elected(5, &[("members", "4"), ("catchup", "off")]);
    cluster.request(1, Request::Change(Change::Learn(ServerId(4))));
    cluster.settle();
    cluster.isolate(&[5]);
    cluster.request(1, Request::Change(Change::Add(ServerId(4))));
    cluster.settle();
    assert_eq!(cluster.in_short()[3..], ["1 1 1 1 | 3", "1 1 1 | 2"]);
    cluster.heal();
    cluster.isolate(&[1, 2]);
    cluster.campaign(4);
    cluster.settle();
    assert_eq!(cluster.in_short()[2..], ["2 1 1 1 2 | 4", "2L 1 1 1 2 | 4", "2 1 1 1 2 | 4"]);
}
