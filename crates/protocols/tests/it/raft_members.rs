//! Who can elect and commit while members change, held against tables, and what
//! becomes of a cluster whose members change or whose leader hands over.

use serde_json::Value as Json;
use splitbrain_protocols::raft::{Change, Leader, Members, Obstacle, Request, ServerId, Servers};
use splitbrain_testkit::corpus::Corpus;

use crate::raft_cluster::{Cluster, role};
use crate::raft_steps::{list, read};

/// The tables count servers from 1.
fn server(number: &str) -> ServerId {
    ServerId(number.parse::<u16>().expect("a number") - 1)
}

fn servers(json: &Json) -> Servers {
    let numbers = json.as_array().expect("servers").iter();
    numbers.map(|number| server(&number.to_string())).collect()
}

/// The old members alone decide if there are no new ones.
fn members(case: &Json) -> Members {
    let (old, new) = (servers(&case["old"]), servers(&case["new"]));
    match new.is_empty() {
        true => Members::new(old),
        false => Members { outgoing: old, ..Members::new(new) },
    }
}

#[test]
fn a_leader_commits_what_both_groups_have() {
    assert_eq!(check_commits(list(&read("quorums.json"), "commit")), 60);
}

#[test]
fn a_candidate_wins_when_both_groups_vote_for_it() {
    check_votes(list(&read("quorums.json"), "vote"));
}

#[test]
#[ignore = "needs SPLITBRAIN_CORPUS"]
fn both_groups_decide_as_in_etcd() {
    let corpus = Corpus::open();
    let file = corpus.json("raft/quorums.json");
    assert!(check_commits(list(&file, "joint_commit")) > 40);
    check_votes(list(&file, "joint_vote"));
}

/// Returns the number of cases compared.
fn check_commits(cases: &[Json]) -> usize {
    let mut compared = 0;
    for case in cases {
        let Some(commit) = case["commit"].as_u64() else { continue };
        // The leader itself is no member, and has nothing.
        let mut leader = Leader::new(ServerId(15), members(case).all(), 0);
        for follower in &mut leader.followers {
            let matched = &case["match"][(follower.id.0 + 1).to_string()];
            follower.matched = matched.as_u64().unwrap_or(0) as u32;
        }
        let found = leader.index_on(0, |have| members(case).decide(have));
        assert_eq!(u64::from(found), commit, "{case}");
        compared += 1;
    }
    compared
}

fn check_votes(cases: &[Json]) {
    for case in cases {
        let votes = case["votes"].as_object().expect("votes");
        let who = |wanted: bool| -> Servers {
            let voters = votes.iter().filter(|(_, vote)| vote.as_bool() == Some(wanted));
            voters.map(|(voter, _)| server(voter)).collect()
        };
        let members = members(case);
        let result = if members.decide(who(true)) {
            "won"
        } else if members.decide(members.all().without(who(false))) {
            "pending"
        } else {
            "lost"
        };
        assert_eq!(case["result"], result, "{case}");
    }
}

/// What comes of these changes: `v1` makes S1 a voter, `l1` a learner, `r1` neither, and `u1`
/// changes nothing. There is no server 0.
fn changed(members: Members, changes: &Json) -> Members {
    let changes = changes.as_array().expect("changes").iter().filter_map(Json::as_str);
    changes.map(|change| change.split_at(1)).filter(|(_, number)| *number != "0").fold(
        members,
        |members, (kind, number)| match kind {
            "v" => Change::Add(server(number)).of(members),
            "l" => Change::Learn(server(number)).of(members),
            "r" => Change::Remove(server(number)).of(members),
            _ => members,
        },
    )
}

fn obstacle(text: &str) -> Obstacle {
    match text {
        "can't leave a non-joint config" => Obstacle::IsNotJoint,
        "config is already joint" => Obstacle::IsJoint,
        "can't apply simple config change in joint config" => Obstacle::IsJoint,
        "can't make a zero-voter config joint" | "removed all voters" => Obstacle::NoVoters,
        "more than one voter changed without entering joint config" => Obstacle::SeveralVoters,
        _ => panic!("{text}"),
    }
}

#[test]
#[ignore = "needs SPLITBRAIN_CORPUS"]
fn configurations_follow_each_other_as_in_etcd() {
    let corpus = Corpus::open();
    let file = corpus.json("raft/quorums.json");
    let sequences = file["sequences"].as_object().expect("sequences");
    assert_eq!(sequences.len(), 6);
    for (name, steps) in sequences {
        let mut members = Members::default();
        for step in steps.as_array().expect("steps") {
            let after = changed(members, &step["changes"]);
            let next = match step["do"].as_str().expect("do") {
                "simple" => members.simple(after),
                "enter-joint" => members.joint(after),
                "leave-joint" => members.released(),
                other => panic!("{other}"),
            };
            if let Some(refused) = step["refused"].as_str() {
                assert_eq!(next, Err(obstacle(refused)), "{name}: {step}");
                continue;
            }
            members = next.expect("a configuration");
            let Members { voters, outgoing, learners } = members;
            let only_learn = learners.without(outgoing);
            let found = [voters, outgoing, only_learn, learners.without(only_learn)];
            let listed = |field| step.get(field).map_or_default(servers);
            let expected = ["voters", "outgoing", "learners", "learners_next"].map(listed);
            assert_eq!(found, expected, "{name}: {step}");
        }
    }
}

fn group(numbers: &[u16]) -> Servers {
    numbers.iter().map(|number| ServerId(number - 1)).collect()
}

#[test]
fn a_simple_change_adds_or_removes_one_voter_at_most() {
    let before = Members { learners: group(&[6]), ..Members::new(group(&[2, 4])) };
    let after = |change: Change| before.simple(change.of(before)).map(|it| it.to_string());
    let [s2, s5, s6] = [1, 4, 5].map(ServerId);
    for (change, expected) in [
        (Change::Add(s5), Ok("{S2 S4 S5} + S6")),
        (Change::Add(s6), Ok("{S2 S4 S6}")),
        (Change::Add(s2), Ok("{S2 S4} + S6")),
        (Change::Learn(s5), Ok("{S2 S4} + S5 S6")),
        (Change::Learn(s2), Ok("{S4} + S2 S6")),
        (Change::Remove(s2), Ok("{S4} + S6")),
        (Change::Remove(s6), Ok("{S2 S4}")),
        (Change::Remove(s5), Ok("{S2 S4} + S6")),
        (Change::Set(group(&[2, 5])), Err(Obstacle::SeveralVoters)),
        (Change::Set(group(&[2, 4, 5, 6])), Err(Obstacle::SeveralVoters)),
        (Change::Set(Servers::NONE), Err(Obstacle::NoVoters)),
    ] {
        assert_eq!(after(change), expected.map(String::from), "{change}");
    }
}

#[test]
fn a_joint_configuration_is_left_before_the_next_change() {
    let old = Members::new(group(&[2, 4, 6]));
    let new = Members { learners: group(&[2]), ..Members::new(group(&[5, 6, 7])) };
    let joint = old.joint(new).expect("a joint configuration");
    assert_eq!(joint.to_string(), "{S2 S4 S6} and {S5 S6 S7} + S2");
    // S2 votes until it is released.
    assert!(joint.decide(group(&[2, 5, 6])) && !joint.decide(group(&[5, 6, 7])));
    assert_eq!(joint.released(), Ok(new));
    assert_eq!([joint.simple(new), joint.joint(old)], [Err(Obstacle::IsJoint); 2]);
    assert_eq!(new.released(), Err(Obstacle::IsNotJoint));
    let nobody = Members::default();
    assert_eq!([old.joint(nobody), nobody.joint(old)], [Err(Obstacle::NoVoters); 2]);
}

/// Asks a server for something, and delivers all messages.
fn ask(cluster: &mut Cluster, server: u16, request: Request) {
    cluster.request(server, request);
    cluster.deliver_all();
}

fn lead(number: u16) -> Request {
    Request::Lead(ServerId(number - 1))
}

fn remove(number: u16) -> Request {
    Request::Change(Change::Remove(ServerId(number - 1)))
}

fn elected(servers: u16, leader: u16, with: &[&str]) -> Cluster {
    let mut cluster = Cluster::new(servers, with);
    cluster.campaign(leader);
    cluster.deliver_all();
    cluster
}

/// The servers that lead, each with its term.
fn leaders(cluster: &Cluster) -> Vec<(u16, u32)> {
    let servers = (1..).zip(cluster.servers());
    servers.filter(|(_, it)| role(it) == "leader").map(|(number, it)| (number, it.term)).collect()
}

fn change(change: Change) -> Request {
    Request::Change(change)
}

fn voters(cluster: &Cluster, number: usize) -> String {
    let members = cluster.servers()[number - 1].log.members();
    members.map_or_default(|(_, members)| members.to_string())
}

/// A learner, as in section 4.2.1.
#[test]
fn a_learner_gets_the_log_and_counts_only_once_it_is_promoted() {
    let mut cluster = Cluster::with(4, &[], &[("members", "3")]);
    cluster.campaign(1);
    cluster.deliver_all();
    ask(&mut cluster, 1, change(Change::Learn(ServerId(3))));
    cluster.cut(&[1, 4], &[2, 3]);
    cluster.write(1);
    cluster.deliver_all();
    let [leader, .., learner] = &cluster.servers()[..] else { panic!("four servers") };
    assert_eq!((leader.log.length(), leader.commit, learner.log.length()), (3, 2, 3));
    cluster.campaign(4);
    cluster.heal();
    cluster.settle();
    assert_eq!((leaders(&cluster), cluster.servers()[0].commit), (vec![(1, 1)], 3));
    cluster.isolate(&[4]);
    cluster.write(1);
    ask(&mut cluster, 1, change(Change::Add(ServerId(3))));
    assert_eq!(voters(&cluster, 1), "{S1 S2 S3} + S4");
    cluster.heal();
    cluster.settle();
    assert_eq!(voters(&cluster, 4), "{S1 S2 S3 S4}");
}

/// Joint consensus with learners, as in section 4.3: who is to learn only votes until it is
/// released.
#[test]
fn voters_become_learners_when_both_groups_have_agreed() {
    let mut cluster = Cluster::with(5, &[], &[("members", "3")]);
    cluster.campaign(1);
    cluster.deliver_all();
    let after = Members { learners: group(&[1, 2]), ..Members::new(group(&[3, 4, 5])) };
    cluster.request(1, change(Change::Arrange(after)));
    cluster.settle();
    let log = cluster.servers()[0].log.after(1);
    let texts: Vec<String> = log.iter().map(|entry| entry.to_string()).collect();
    assert_eq!(texts, ["{S1 S2 S3} and {S3 S4 S5} + S1 S2", "{S3 S4 S5} + S1 S2"]);
    assert_eq!(leaders(&cluster), []);
    cluster.campaign(4);
    cluster.settle();
    assert_eq!(leaders(&cluster), [(4, 2)]);
    assert!(cluster.servers().iter().all(|server| server.log.length() == 4 && server.commit == 4));
}

/// TestLeaderTransferToUpToDateNode, TestLeaderTransferWithCheckQuorum
#[test]
fn leadership_is_handed_over_and_back() {
    for with in [&[][..], &["sticky", "quorum", "prevote"]] {
        let mut cluster = elected(3, 1, with);
        ask(&mut cluster, 1, lead(2));
        assert_eq!(leaders(&cluster), [(2, 2)]);
        cluster.write(2);
        cluster.deliver_all();
        ask(&mut cluster, 2, lead(1));
        assert_eq!(leaders(&cluster), [(1, 3)]);
    }
}

/// TestLeaderTransferToSlowFollower
#[test]
fn a_successor_first_gets_what_it_lacks() {
    let mut cluster = elected(3, 1, &[]);
    cluster.isolate(&[3]);
    cluster.write(1);
    cluster.deliver_all();
    cluster.heal();
    ask(&mut cluster, 1, lead(3));
    assert_eq!(leaders(&cluster), [(3, 2)]);
}

/// TestLeaderTransferIgnoreProposal, TestLeaderTransferTimeout
#[test]
fn a_leader_takes_no_writes_until_it_gives_its_successor_up() {
    let mut cluster = elected(3, 1, &[]);
    cluster.isolate(&[3]);
    ask(&mut cluster, 1, lead(3));
    cluster.write(1);
    assert_eq!(cluster.servers()[0].log.length(), 1);
    (0..3).for_each(|_| cluster.beat(1));
    cluster.write(1);
    assert_eq!((leaders(&cluster), cluster.servers()[0].log.length()), (vec![(1, 1)], 2));
}

/// TestCommitAfterRemoveNode
#[test]
fn a_removal_can_commit_what_waited() {
    let mut cluster = elected(2, 1, &[]);
    cluster.isolate(&[2]);
    cluster.write(1);
    ask(&mut cluster, 1, remove(2));
    assert_eq!(cluster.servers()[0].commit, 1);
    cluster.beat(1);
    assert_eq!(cluster.servers()[0].commit, 3);
}

/// Figure 4.6 of the dissertation: nobody else could commit the removal.
#[test]
fn the_leader_of_two_leads_until_its_removal_is_committed() {
    let mut cluster = elected(2, 1, &[]);
    cluster.isolate(&[1]);
    ask(&mut cluster, 1, remove(1));
    cluster.campaign(2);
    cluster.deliver_all();
    assert_eq!(leaders(&cluster), [(1, 1)]);
    cluster.heal();
    cluster.settle();
    // The candidacy of 2 has deposed it: it is elected once more, by a configuration without it.
    cluster.campaign(1);
    cluster.settle();
    assert_eq!((leaders(&cluster), cluster.servers()[0].commit), (vec![], 3));
    cluster.campaign(2);
    cluster.settle();
    assert_eq!(leaders(&cluster).len(), 1);
}

/// Figure 4.7 of the dissertation: its log is as new as those of 2 and 3, so pre-vote does not
/// help.
#[test]
fn a_server_that_is_removed_disrupts_unless_votes_are_refused_while_a_leader_is_heard() {
    let after_removal = |with: &[&str]| {
        let mut cluster = elected(4, 4, with);
        cluster.beat(4);
        cluster.deliver_all();
        cluster.loses_entries = true;
        ask(&mut cluster, 4, remove(1));
        cluster.campaign(1);
        cluster.deliver_all();
        leaders(&cluster)
    };
    assert_eq!(after_removal(&["prevote"]), [(1, 2)]);
    assert_eq!(after_removal(&["prevote", "sticky"]), [(4, 1)]);
}

/// Joint consensus, section 4.3.
#[test]
fn a_whole_cluster_is_replaced() {
    let mut cluster = Cluster::with(6, &[], &[("members", "3")]);
    cluster.campaign(1);
    cluster.deliver_all();
    cluster.write(1);
    let new: Servers = [3, 4, 5].map(ServerId).into_iter().collect();
    ask(&mut cluster, 1, Request::Change(Change::Set(new)));
    cluster.settle();
    assert_eq!(leaders(&cluster), []);
    cluster.campaign(5);
    cluster.settle();
    assert_eq!(leaders(&cluster), [(5, 2)]);
    let servers = cluster.servers();
    let members = |number: usize| servers[number - 1].log.members().map(|(_, members)| members);
    assert!([4, 5, 6].iter().all(|number| members(*number) == Some(Members::new(new))));
}
