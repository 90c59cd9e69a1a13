//! Raft message by message, held against tables: one state, one message, the state after.

use std::assert_matches;
use std::fs;

use serde_json::Value as Json;
use splitbrain_protocols::raft::{
    AppendEntries, AppendResult, Campaign, Content, Entry, Leader, Log, Machine, Message, Position,
    Raft, Record, ReplicatedLog, Role, Server, ServerId, Snapshot, State, Timer,
};
use splitbrain_sim::protocol::{Effect, Effects, NodeId, Protocol};
use splitbrain_testkit::corpus::Corpus;
use splitbrain_testkit::repo_path;
use splitbrain_testkit::walk::configured;

pub fn read(file: &str) -> Json {
    let path = repo_path("tests/oracles/raft").join(file);
    let text = fs::read_to_string(&path).expect(file);
    serde_json::from_str(&text).expect(file)
}

pub fn list<'a>(json: &'a Json, field: &str) -> &'a Vec<Json> {
    json[field].as_array().expect(field)
}

pub fn number(json: &Json) -> u32 {
    json.as_u64().expect("a number") as u32
}

fn terms(json: &Json) -> Vec<u32> {
    json.as_array().expect("terms").iter().map(number).collect()
}

fn entries(terms: &[u32]) -> Vec<Entry> {
    terms.iter().map(|term| Entry { term: *term, content: Content::Noop }).collect()
}

fn terms_of(log: &Log) -> Vec<u32> {
    log.after(0).iter().map(|entry| entry.term).collect()
}

/// The tables count servers from 1.
fn server_id(json: &Json) -> Option<ServerId> {
    json.as_u64().map(|number| ServerId(number as u16 - 1))
}

/// One server among others that are not there.
struct Alone {
    raft: Raft,
    me: NodeId,
    state: State,
}

impl Alone {
    /// The rules of the extended paper, which has neither pre-vote nor check-quorum.
    fn new(servers: usize, me: u16, log: &[u32], term: u32, voted_for: Option<ServerId>) -> Alone {
        let raft: Raft = configured(&[
            ("n", &servers.to_string()),
            ("prevote", "off"),
            ("sticky", "off"),
            ("quorum", "off"),
        ]);
        let me = raft.node_of(ServerId(me));
        let log = entries(log).into_iter().collect();
        let disk = Record::Server { term, voted_for, log };
        let state = raft.on_start(me, &disk, &mut Effects::new(0));
        Alone { raft, me, state }
    }

    fn server(&mut self) -> &mut Server {
        match &mut self.state {
            State::Server(server) => server,
            State::Client(_) => panic!("a client"),
        }
    }

    /// Makes it the leader, whose followers have this much of its log.
    fn lead(&mut self, matched: &[u32]) {
        let length = self.server().log.length();
        let me = self.raft.server_of(self.me);
        let mut leader = Leader::new(me, self.raft.first_members.all(), length);
        for (follower, index) in leader.followers.iter_mut().zip(matched) {
            follower.matched = *index;
        }
        let server = self.server();
        (server.role, server.hears) = (Role::Leader(leader), Some(me));
    }

    /// Delivers a message, and returns the ones that it sends.
    fn hear(&mut self, from: u16, message: &Message) -> Vec<Message> {
        let mut fx = Effects::new(0);
        let from = self.raft.node_of(ServerId(from));
        self.raft.on_message(self.me, &mut self.state, from, message, &mut fx);
        let sent = fx.take().into_iter().filter_map(|effect| match effect {
            Effect::Send { message, .. } => Some(message),
            _ => None,
        });
        sent.collect()
    }

    /// Whether it takes the entries of server 2.
    fn append(
        &mut self,
        term: u32,
        previous: Position,
        entries_terms: &[u32],
        commit: u32,
    ) -> bool {
        let entries = entries(entries_terms);
        let append = AppendEntries { term, previous, entries, commit, round: 0 };
        let answers = self.hear(1, &Message::AppendEntries(append));
        match answers[..] {
            [Message::Appended { result, .. }] => matches!(result, AppendResult::Matches(_)),
            _ => panic!("no answer but {answers:?}"),
        }
    }

    fn votes(&mut self, candidate: ServerId, term: u32, end: Position) -> bool {
        let request = Message::RequestVote { term, campaign: Campaign::Election, end };
        let answers = self.hear(candidate.0, &request);
        match answers[..] {
            [Message::Vote { is_granted, .. }] => is_granted,
            _ => panic!("no answer but {answers:?}"),
        }
    }
}

#[test]
fn followers_take_and_refuse_entries_as_the_tables_say() {
    let steps = read("steps.json");
    let cases = list(&steps, "append");
    for case in cases {
        let mut follower = Alone::new(5, 0, &terms(&case["log"]), number(&case["term"]), None);
        follower.server().commit = number(&case["commit"]);
        let (message, then) = (&case["message"], &case["then"]);
        let previous =
            Position { term: number(&message["prev_term"]), index: number(&message["prev_index"]) };
        let is_taken = follower.append(
            number(&message["term"]),
            previous,
            &terms(&message["entries"]),
            number(&message["commit"]),
        );
        assert_eq!(Some(is_taken), then["taken"].as_bool(), "{case}");
        let server = follower.server();
        assert_eq!(terms_of(&server.log), terms(&then["log"]), "{case}");
        assert_eq!(server.commit, number(&then["commit"]), "{case}");
        assert_eq!(server.term, number(&then["term"]), "{case}");
    }
    assert!(cases.len() > 50);
}

#[test]
fn votes_are_given_as_the_tables_say() {
    let steps = read("steps.json");
    for case in list(&steps, "vote") {
        let (log, term) = (terms(&case["log"]), number(&case["term"]));
        let mut voter = Alone::new(9, 8, &log, term, server_id(&case["voted_for"]));
        let (request, then) = (&case["request"], &case["then"]);
        let end =
            Position { term: number(&request["last_term"]), index: number(&request["last_index"]) };
        let candidate = server_id(&request["candidate"]).expect("a candidate");
        let is_granted = voter.votes(candidate, number(&request["term"]), end);
        assert_eq!(Some(is_granted), then["granted"].as_bool(), "{case}");
        assert_eq!(voter.server().term, number(&then["term"]), "{case}");
        assert_eq!(voter.server().voted_for, server_id(&then["voted_for"]), "{case}");
    }
}

#[test]
fn leaders_commit_as_the_tables_say() {
    check_commits(list(&read("steps.json"), "commit"));
}

#[test]
#[ignore = "needs SPLITBRAIN_CORPUS"]
fn leaders_commit_as_those_of_etcd() {
    let corpus = Corpus::open();
    check_commits(list(&corpus.json("raft/steps.json")["published"]["leader_commit"], "cases"));
}

fn check_commits(cases: &[Json]) {
    for case in cases {
        let matched = terms(&case["match"]);
        let log = terms(&case["log"]);
        let mut leader = Alone::new(matched.len(), 0, &log, number(&case["term"]), None);
        // In one row of the tables the leader itself has less than the log.
        if matched[0] as usize != log.len() {
            continue;
        }
        leader.lead(&matched[1..]);
        let mut fx = Effects::new(0);
        leader.raft.on_timer(leader.me, &mut leader.state, &Timer::Heartbeat, &mut fx);
        assert_eq!(leader.server().commit, number(&case["commit"]), "{case}");
    }
}

/// Tables of etcd's own tests.
#[test]
#[ignore = "needs SPLITBRAIN_CORPUS"]
fn etcd_says_the_same_of_logs() {
    let corpus = Corpus::open();
    let steps = corpus.json("raft/steps.json");
    let published = &steps["published"];
    for case in list(&published["first_conflict"], "cases") {
        let log = terms(&published["first_conflict"]["log"]);
        let (from, sent) = (number(&case["from"]), terms(&case["terms"]));
        let mut follower = Alone::new(3, 0, &log, 9, None);
        let index = from.saturating_sub(1);
        let term = follower.server().log.term_at(index).expect("an entry");
        assert!(follower.append(9, Position { term, index }, &sent, 0), "{case}");
        let expected = match number(&case["first"]) {
            0 => log,
            _ => [&log[..index as usize], &sent].concat(),
        };
        assert_eq!(terms_of(&follower.server().log), expected, "{case}");
    }
    for case in list(&published["last_not_above"], "cases") {
        let (base, terms, index) =
            (number(&case["base"]), terms(&case["terms"]), number(&case["index"]));
        // Indexes outside of the log are not for us.
        if (base..base + terms.len() as u32).contains(&index) {
            let covered = vec![terms[0]; base as usize];
            let mut log: Log = entries(&[&covered, &terms[1..]].concat()).into_iter().collect();
            if base > 0 {
                let end = Position { term: terms[0], index: base };
                log.compact(Snapshot { end, machine: Machine::default() });
            }
            let found = log.last_not_above(Position { term: number(&case["term"]), index });
            assert_eq!(found.index, number(&case["answer"]), "{case}");
        }
    }
    for case in list(&published["up_to_date"], "cases") {
        let mut voter = Alone::new(3, 0, &terms(&published["up_to_date"]["log"]), 3, None);
        let end = Position { term: number(&case["last_term"]), index: number(&case["last_index"]) };
        assert_eq!(Some(voter.votes(ServerId(1), 9, end)), case["yes"].as_bool(), "{case}");
    }
    for case in list(&published["append_and_commit"], "cases") {
        let mut follower =
            Alone::new(3, 0, &terms(&published["append_and_commit"]["log"]), 9, None);
        follower.server().commit = number(&published["append_and_commit"]["commit"]);
        if case["impossible"].as_bool() == Some(true) {
            continue;
        }
        let previous =
            Position { term: number(&case["prev_term"]), index: number(&case["prev_index"]) };
        let sent = terms(&case["entries"]);
        let is_taken = follower.append(9, previous, &sent, number(&case["leader_commit"]));
        assert_eq!(Some(is_taken), case["taken"].as_bool(), "{case}");
        assert_eq!(follower.server().commit, number(&case["commit_after"]), "{case}");
    }
}

#[test]
#[ignore = "needs SPLITBRAIN_CORPUS"]
fn etcd_says_the_same_of_votes_in_a_common_term() {
    let corpus = Corpus::open();
    let steps = corpus.json("raft/steps.json");
    let table = &steps["published"]["vote"];
    for case in list(table, "cases") {
        let mut voter = Alone::new(3, 0, &terms(&table["log"]), 3, server_id(&case["voted_for"]));
        if case["role"] == "leader" {
            voter.lead(&[]);
        }
        let end = Position { term: number(&case["last_term"]), index: number(&case["last_index"]) };
        assert_eq!(Some(voter.votes(ServerId(1), 3, end)), case["granted"].as_bool(), "{case}");
    }
}

/// A follower refuses, says where the logs may agree, and the leader goes on from there.
#[test]
#[ignore = "needs SPLITBRAIN_CORPUS"]
fn leaders_go_back_as_fast_as_those_of_etcd() {
    let corpus = Corpus::open();
    let steps = corpus.json("raft/steps.json");
    let cases = list(&steps["published"]["fast_backing_up"], "cases").iter();
    for case in cases.filter(|case| case.get("compacted_up_to").is_none()) {
        let (leaders, followers) = (terms(&case["leader"]), terms(&case["follower"]));
        let mut leader = Alone::new(3, 1, &leaders, 9, None);
        leader.lead(&[]);
        let previous = leader.server().log.end();
        let mut follower = Alone::new(3, 0, &followers, 9, None);
        let heartbeat =
            AppendEntries { term: 9, previous, entries: Vec::new(), commit: 0, round: 0 };
        let answer = follower.hear(1, &Message::AppendEntries(heartbeat)).remove(0);
        let Message::Appended { result: AppendResult::Refused { hint, .. }, .. } = answer else {
            panic!("{case}: {answer:?}");
        };
        let expected =
            Position { term: number(&case["hint_term"]), index: number(&case["hint_index"]) };
        assert_eq!(hint, expected, "{case}");
        let next = leader.hear(0, &answer).remove(0);
        let Message::AppendEntries(next) = next else { panic!("{case}: {next:?}") };
        let expected = Position {
            term: number(&case["next_prev_term"]),
            index: number(&case["next_prev_index"]),
        };
        assert_eq!(next.previous, expected, "{case}");
    }
}

/// TestRestoreIgnoreSnapshot of etcd-io/raft: a log that has the last entry of a snapshot stays
/// whole.
#[test]
fn an_old_snapshot_leaves_the_log_as_it_is() {
    let mut follower = Alone::new(2, 0, &[1, 1, 1], 1, None);
    follower.server().commit = 1;
    for index in [1, 2] {
        let mut log: Log = entries(&vec![1; index as usize]).into_iter().collect();
        let end = Position { term: 1, index };
        log.compact(Snapshot { end, machine: Machine::default() });
        let answer = follower.hear(1, &Message::InstallSnapshot { term: 1, log, round: 0 });
        assert_eq!(answer, [Message::matches(1, 0, index)]);
        let server = follower.server();
        assert_eq!((terms_of(&server.log), server.commit), (vec![1, 1, 1], index));
    }
}

/// All logs of up to four entries with terms up to 3.
fn small_logs() -> Vec<Vec<u32>> {
    let mut logs = vec![Vec::new()];
    for length in 0..4 {
        for log in logs.clone().into_iter().filter(|log| log.len() == length) {
            let terms = log.last().copied().unwrap_or(1)..=3;
            logs.extend(terms.map(|term| [&log[..], &[term]].concat()));
        }
    }
    assert_eq!(logs.len(), 35);
    logs
}

/// By definition: the last entry whose index and term are both within the limit.
fn last_within(log: &[u32], limit: Position) -> Position {
    let positions = log.iter().zip(1..).map(|(term, index)| Position { term: *term, index });
    let within = positions.filter(|at| at.index <= limit.index && at.term <= limit.term);
    within.last().unwrap_or(Position { term: 0, index: 0 })
}

#[test]
fn a_hint_skips_later_terms_and_stops_before_the_snapshot() {
    let terms = [2, 2, 3, 5, 5, 6];
    for covered in 0..=terms.len() {
        let mut log: Log = entries(&terms).into_iter().collect();
        if covered > 0 {
            let end = Position { term: terms[covered - 1], index: covered as u32 };
            log.compact(Snapshot { end, machine: Machine::default() });
        }
        for (term, index) in (1..=7).flat_map(|term| (0..=7).map(move |index| (term, index))) {
            let limit = Position { term, index };
            let expected = match last_within(&terms, limit) {
                at if at.index as usize >= covered => at,
                // The terms of compacted entries are unknown.
                _ => Position { term: 0, index: covered as u32 - 1 },
            };
            assert_eq!(log.last_not_above(limit), expected, "{limit} with {covered} compacted");
        }
    }
}

/// Sends a heartbeat and then whatever the leader answers to refusals. Returns the follower's log.
fn repaired(leaders: &[u32], followers: &[u32]) -> Vec<u32> {
    let mut leader = Alone::new(3, 1, leaders, 9, None);
    leader.lead(&[]);
    let mut follower = Alone::new(3, 0, followers, 9, None);
    let previous = leader.server().log.end();
    let mut append = AppendEntries { term: 9, previous, entries: Vec::new(), commit: 0, round: 0 };
    // Each refusal rules out at least one of the three terms.
    for _ in 0..=3 {
        let previous = append.previous;
        let answer = follower.hear(1, &Message::AppendEntries(append)).remove(0);
        let Message::Appended { result: AppendResult::Refused { hint, .. }, .. } = answer else {
            return terms_of(&follower.server().log);
        };
        assert_eq!(hint, last_within(followers, previous), "{leaders:?} {followers:?}");
        let next = leader.hear(0, &answer).remove(0);
        let Message::AppendEntries(next) = next else { panic!("{next:?}") };
        assert_eq!(next.previous, last_within(leaders, hint), "{leaders:?} {followers:?}");
        assert_eq!(leader.hear(0, &answer), [], "a duplicate of the refusal tells nothing new");
        append = next;
    }
    panic!("{leaders:?} {followers:?}: too many refusals");
}

#[test]
fn a_leader_repairs_any_log_by_skipping_whole_terms() {
    let logs = small_logs();
    for (leaders, followers) in logs.iter().flat_map(|a| logs.iter().map(move |b| (a, b))) {
        // Log Matching: once two logs differ, they never agree again.
        let agree = leaders.iter().zip(followers).map(|(a, b)| a == b);
        if agree.is_sorted_by(|earlier, later| earlier >= later) {
            // Only a conflict removes entries.
            let expected = if followers.starts_with(leaders) { followers } else { leaders };
            assert_eq!(repaired(leaders, followers), *expected, "{leaders:?} {followers:?}");
        }
    }
}

#[test]
fn a_late_refusal_does_not_take_a_leader_back() {
    let mut leader = Alone::new(3, 0, &[1, 4, 4, 4], 4, None);
    leader.lead(&[3, 0]);
    let result = AppendResult::Refused { previous: 2, hint: Position { term: 1, index: 1 } };
    assert_eq!(leader.hear(1, &Message::Appended { term: 4, round: 0, result }), []);
    let Role::Leader(state) = &leader.server().role else { panic!("it leads no more") };
    assert_eq!((state.followers[0].matched, state.followers[0].next), (3, 5));
}

#[test]
fn a_vote_needs_a_log_that_is_at_least_as_up_to_date() {
    let logs = small_logs();
    let end = |log: &[u32]| (log.last().copied().unwrap_or(0), log.len() as u32);
    for (voters, candidates) in logs.iter().flat_map(|a| logs.iter().map(move |b| (a, b))) {
        let (term, index) = end(candidates);
        let mut voter = Alone::new(3, 0, voters, 3, None);
        let is_granted = voter.votes(ServerId(2), 4, Position { term, index });
        assert_eq!(is_granted, end(candidates) >= end(voters), "{voters:?} {candidates:?}");
    }
}

#[test]
fn a_leader_votes_for_a_rival_only_in_a_later_term() {
    let mut leader = Alone::new(3, 0, &[1, 5], 5, Some(ServerId(0)));
    leader.lead(&[]);
    let end = Position { term: 5, index: 8 };
    assert!(!leader.votes(ServerId(2), 5, end));
    assert_matches!(leader.server().role, Role::Leader(_));
    assert!(leader.votes(ServerId(2), 6, end));
    assert_eq!(leader.server().role, Role::Follower);
}
