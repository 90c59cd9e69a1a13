//! Situations from the tests of etcd-io/raft, named as they are there, and what must come of them.

use crate::raft_cluster::{Cluster, role};

const FOLLOWER: &str = "follower";
const CANDIDATE: &str = "candidate";
const PRE_CANDIDATE: &str = "pre-candidate";
const LEADER: &str = "leader";

/// Each server's role, term, and length of its log.
fn states(cluster: &Cluster) -> Vec<(&'static str, u32, u32)> {
    let servers = cluster.servers();
    servers.iter().map(|server| (role(server), server.term, server.log.length())).collect()
}

/// The election timer fires, and all messages are delivered.
fn campaign(cluster: &mut Cluster, server: u16) {
    cluster.campaign(server);
    cluster.deliver_all();
}

/// TestLeaderElectionPreVote
#[test]
fn a_campaign_that_cannot_win_raises_no_term() {
    let mut cluster = Cluster::new(3, &["prevote"]);
    cluster.isolate(&[1]);
    campaign(&mut cluster, 1);
    assert_eq!(states(&cluster)[0], (PRE_CANDIDATE, 0, 0));
}

/// TestDuelingCandidates and TestDuelingPreCandidates: server 3 has no entry, loses, and deposes the
/// leader all the same, unless it has to ask first.
#[test]
fn a_candidate_with_an_old_log_deposes_the_leader_only_without_pre_vote() {
    let duel = |with: &[&str]| {
        let mut cluster = Cluster::new(3, with);
        cluster.cut(&[1], &[3]);
        campaign(&mut cluster, 1);
        campaign(&mut cluster, 3);
        cluster.heal();
        campaign(&mut cluster, 3);
        states(&cluster)
    };
    assert_eq!(duel(&[]), [(FOLLOWER, 2, 1), (FOLLOWER, 2, 1), (CANDIDATE, 2, 0)]);
    let with_pre_vote = duel(&["prevote"]);
    assert_eq!(with_pre_vote[..2], [(LEADER, 1, 1), (FOLLOWER, 1, 1)]);
    assert_eq!((with_pre_vote[2].1, with_pre_vote[2].2), (1, 0));
}

/// TestCandidateConcede
#[test]
fn a_candidate_follows_the_leader_of_its_term() {
    let mut cluster = Cluster::new(3, &[]);
    cluster.isolate(&[1]);
    campaign(&mut cluster, 1);
    campaign(&mut cluster, 3);
    cluster.heal();
    cluster.write(3);
    cluster.deliver_all();
    cluster.beat(3);
    cluster.deliver_all();
    assert_eq!(states(&cluster), [(FOLLOWER, 1, 2), (FOLLOWER, 1, 2), (LEADER, 1, 2)]);
}

/// TestCannotCommitWithoutNewTermEntry
#[test]
fn entries_of_an_earlier_term_wait_for_one_of_the_present_term() {
    let mut cluster = Cluster::new(5, &[]);
    campaign(&mut cluster, 1);
    cluster.cut(&[1], &[3, 4, 5]);
    for _ in 0..2 {
        cluster.write(1);
        cluster.deliver_all();
    }
    cluster.heal();
    cluster.loses_entries = true;
    campaign(&mut cluster, 2);
    assert_eq!((states(&cluster)[1], cluster.servers()[1].commit), ((LEADER, 2, 4), 1));
    cluster.loses_entries = false;
    cluster.beat(2);
    cluster.deliver_all();
    cluster.write(2);
    cluster.deliver_all();
    assert_eq!(cluster.servers()[1].commit, 5);
}

/// TestDisruptiveFollowerPreVote
#[test]
fn a_server_that_returns_does_not_disrupt_with_pre_vote() {
    let mut cluster = Cluster::new(3, &["prevote", "sticky", "quorum"]);
    campaign(&mut cluster, 1);
    cluster.isolate(&[3]);
    (0..3).for_each(|_| cluster.write(1));
    cluster.deliver_all();
    cluster.heal();
    campaign(&mut cluster, 3);
    assert_eq!(states(&cluster), [(LEADER, 1, 4), (FOLLOWER, 1, 4), (PRE_CANDIDATE, 1, 1)]);
}

/// TestFreeStuckCandidateWithCheckQuorum: nobody listens to a candidate while the leader is heard. Its
/// later term must depose the leader once, or it could never follow again.
#[test]
fn a_candidate_that_nobody_hears_is_freed_by_its_answer_to_the_leader() {
    let mut cluster = Cluster::new(3, &["sticky", "quorum"]);
    campaign(&mut cluster, 1);
    campaign(&mut cluster, 3);
    assert_eq!(states(&cluster), [(LEADER, 1, 1), (FOLLOWER, 1, 1), (CANDIDATE, 2, 1)]);
    cluster.beat(1);
    cluster.deliver_all();
    assert_eq!(states(&cluster)[0], (FOLLOWER, 2, 1));
}

/// Check-quorum, section 6.2 of the dissertation.
#[test]
fn a_leader_without_a_majority_steps_down() {
    let mut cluster = Cluster::new(3, &["sticky", "quorum"]);
    campaign(&mut cluster, 1);
    cluster.isolate(&[1]);
    for _ in 0..6 {
        cluster.beat(1);
        cluster.deliver_all();
    }
    assert_eq!(states(&cluster)[0], (FOLLOWER, 1, 1));
}
