//! What the page says of replicated logs: of Figure 8 of the Raft paper, moment by moment.

use splitbrain_base::lang::Lang;
use splitbrain_presentation::player::Moment;
use splitbrain_presentation::topics::logs::attempts::{Attempt, ClientMessages, Fate, Told};
use splitbrain_presentation::topics::logs::status::{Obstacle, Status};
use splitbrain_presentation::topics::logs::{ServerLog, Share, folded};
use splitbrain_scenario::gallery::build::requests;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario_testkit::generate;
use splitbrain_scenario_testkit::runs::{finished, info, open, set};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;
use splitbrain_testkit::slow;

/// How far the second entry is after each event, without repetitions.
fn standings(payload: &str) -> Vec<Status> {
    let player = finished(&open(payload));
    let nodes = &player.cluster().nodes;
    let mut all: Vec<Status> = Vec::new();
    for applied in 0..=player.event_count() {
        let logs = player.log().logs(Moment { applied, ..Moment::default() }).expect("logs");
        let name = |server: &ServerLog| nodes[server.node.index()].name.clone();
        let now = Status::of(&logs, 2, name).filter(|now| all.last() != Some(now));
        all.extend(now);
    }
    all
}

#[test]
fn figure_8_is_told_entry_by_entry() {
    let all = standings("raft.figure8");
    let has = |copies: u16, obstacle: Obstacle| {
        let share = Share { copies, servers: 5 };
        all.iter().any(|at| (&at.copies[..], &at.obstacle) == (&[share], &obstacle))
    };
    // (a) S1 leads, and only S2 has its entry. (b) S5 leads, and only it has its own.
    assert!(has(2, Obstacle::TooFewCopies), "{all:#?}");
    assert!(has(1, Obstacle::TooFewCopies), "{all:#?}");
    // (c) S1 leads again, and a majority has the entry of its first term.
    assert!(has(3, Obstacle::OldTerm { term: 2, leader_term: 4 }), "{all:#?}");
    let text = all.iter().find(|at| matches!(at.obstacle, Obstacle::OldTerm { .. })).expect("(c)");
    assert_eq!(
        text.text().en,
        "It is on 3 of 5 servers, but it is from term 2. It commits only with an entry from the \
         current term, 4."
    );
}

#[test]
fn long_logs_begin_with_what_all_have() {
    assert_eq!(folded(5, 6), 0);
    assert_eq!(folded(7, 7), 3);
    assert_eq!(folded(10_000, 10_000), 9_996);
    // A server that was cut off has little: the newest entries are shown all the same.
    assert_eq!(folded(2, 10_000), 9_940);
}

/// What C1 was told at each attempt of its latest operation, and what became of the question.
fn attempts(payload: &str, ms: u64) -> Vec<(Told, String)> {
    let (player, time) = (finished(&open(payload)), Time::from_ms(ms));
    let at = Moment { applied: player.events_until(time), time };
    let shown = ClientMessages::default().attempts(&*player, at).remove(0).shown;
    let name = |attempt: &Attempt| &player.cluster().nodes[attempt.server.index()].name;
    shown.iter().map(|it| (it.told, it.fate.text(name(it), Lang::En))).collect()
}

/// Each message takes 10 ms, each write to disk 1 ms. Index 1 is the leader's no-op.
#[test]
fn a_write_is_committed_although_its_client_is_told_nothing() {
    let link = "raft?net=f10000&until=700&q=5-2-timeout.100-0-wx1&f=125c2";
    let untold = |fate: &str| (Told::Nothing, fate.to_string());
    assert_eq!(attempts(link, 105), [untold("in flight to S1")]);
    assert_eq!(attempts(link, 115), [untold("appended at index 2, not committed")]);
    let redirected = (Told::NotLeader(Some(NodeId(2))), "S2 rejected it".to_string());
    let all = [untold("committed at index 2 (122 ms)"), redirected, untold("S1 was down")];
    assert_eq!(attempts(link, 235), all);
    let alone = "raft?net=f10000&until=900&q=5-2-timeout.100-0-wx1&f=105x0-2";
    let replaced = untold("appended at index 2, where another entry was committed");
    assert_eq!(attempts(alone, 900)[0], replaced);
}

#[test]
fn a_new_primary_answers_a_request_that_it_never_received() {
    let link = "vr?net=f10000&until=700&q=100-0-wx1&f=115c2.205d0-3-1";
    for ms in [325, 700] {
        assert_eq!(attempts(link, ms)[0].0, Told::Answer, "at {ms} ms");
    }
}

#[test]
fn messages_and_lanes_have_the_terms_that_their_texts_name() {
    let player = finished(&open("raft.figure8"));
    for message in (0..).map_while(|id| player.message(id)) {
        let label = message.label.trim_end_matches(" · transfer");
        let named = label.rsplit_once("term ").and_then(|(_, term)| term.parse().ok());
        assert_eq!(message.term, named, "{}", message.label);
    }
    let led = player.clients().lanes().held.iter().filter(|span| span.holding.is_belief);
    let led: Vec<_> = led.filter_map(|span| Some((span.node.0, span.holding.term?))).collect();
    assert_eq!(led[1..], [(2, 2), (6, 3), (2, 4), (6, 5)], "S1 and S5 in the terms of the paper");
}

mod thorough {
    use super::*;

    /// Nine servers with many entries, ten thousand with `SLOW_TESTS=1`. The picture has the last ones,
    /// and says where they are.
    #[test]
    fn of_long_logs_the_last_entries_are_shown() {
        let count = if slow::is_asked_for() { 9_999 } else { 999 };
        let words: Vec<String> = (1..=count).map(|value| format!("wx{value}")).collect();
        let asked =
            words.iter().zip(0..).map(|(word, at)| (60 + 20 * at, (at % 5) as u16, &**word));
        let asked: Vec<(u64, u16, &str)> = asked.collect();
        for protocol in ["raft", "multipaxos", "vr"] {
            let until = Time::from_ms(20 * u64::from(count) + 2_000);
            let mut scenario = Scenario { requests: requests(&asked), until, ..open(protocol) };
            set(&mut scenario, "clients", "5");
            set(&mut scenario, "n", "9");
            let player = finished(&scenario);
            let end = Moment { applied: player.event_count(), time: until };
            let logs = player.log().logs(end).expect("logs");
            assert!(
                (count..count + 10).contains(&logs.committed),
                "{protocol}: {}",
                logs.committed
            );
            assert_eq!((logs.servers.len(), logs.commands.len()), (9, 4), "{protocol}");
            for server in &logs.servers {
                assert_eq!(
                    (server.length(), server.entries.len()),
                    (logs.committed, 4),
                    "{protocol}"
                );
                assert!(server.entries.iter().all(|entry| entry.is_committed && entry.is_on_disk));
            }
        }
    }

    /// The table is made of messages, and the lanes of the clients' own states.
    #[test]
    fn the_table_of_clients_agrees_with_their_lanes_in_generated_runs() {
        for protocol in ["raft", "multipaxos", "vr"] {
            let mut committed = 0;
            for seed in slow::seeds(100) {
                let scenario = generate::scenario(seed, &generate::anything(info(protocol)));
                let (player, mut messages) = (finished(&scenario), ClientMessages::default());
                for applied in (0..=player.event_count()).step_by(17) {
                    for one in messages.attempts(&*player, Moment { applied, time: Time::ZERO }) {
                        let is_told = one.shown.iter().any(|it| it.told == Told::Answer);
                        let is_done = one.operation.answered().is_some_and(|at| at.event < applied);
                        assert!(
                            is_told == is_done || one.left_out > 0,
                            "{protocol} {seed}: {one:?}"
                        );
                        committed += u32::from(matches!(one.shown[0].fate, Fate::Committed(..)));
                    }
                }
            }
            assert!(committed > 0, "{protocol}");
        }
    }
}
