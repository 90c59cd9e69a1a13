//! What clients outside of the cluster were told: transactions are serializable under every rule of
//! their paper, the ring is as good as one copy while nothing happens to it, and each broken rule
//! shows in a run with a name.

use splitbrain_base::lang::Lang;
use splitbrain_import::history::read as imported_history;
use splitbrain_import::history::view::levels::Level as Imported;
use splitbrain_import::history::view::{Choices, ImportedHistory, Status as Verdict};
use splitbrain_judge::operation::Action;
use splitbrain_judge::transactions::level::Level as Isolation;
use splitbrain_judge::verdict::Level;
use splitbrain_presentation::events::lanes::explanation::OperationText;
use splitbrain_presentation::events::lanes::verdict::{JudgedLanes, Promise, Status};
use splitbrain_presentation::events::lanes::{ClientOperation, value_text};
use splitbrain_presentation::export::Format;
use splitbrain_presentation::player::Player;
use splitbrain_scenario::scenario::{Scenario, TimedRequest};
use splitbrain_scenario::validate;
use splitbrain_scenario_testkit::generate::{Plan, by_the_paper, scenario};
use splitbrain_scenario_testkit::runs::{finished, info, link_of, number, open, set};
use splitbrain_scenario_testkit::schedules::workload::transaction;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::time::Time;
use splitbrain_testkit::chance::Chance;
use splitbrain_testkit::corpus::Corpus;
use splitbrain_testkit::histories;

/// As in the golden run of this name.
const SUM_DURING_A_TRANSFER: &str =
    "commit?n=2&ro=on&until=120&q=5-0-r1a2a.20-0-t1a2a30&f=6l0-2-1-60000";
const SIZES: &[(&str, u32, u32)] = &[("n", 2, 4), ("coord", 1, 2), ("accounts", 1, 2)];

fn judged(player: &dyn Player) -> JudgedLanes {
    JudgedLanes::new(player.clients().lanes(), player.clients().kind())
}

/// The promises that are broken at the end of a run, the strongest first.
fn broken(player: &dyn Player) -> Vec<Promise> {
    let judged = judged(player);
    let is_broken =
        |promise: &Promise| matches!(judged.at(*promise, player.event_count()), Status::Broken(_));
    judged.promises().into_iter().filter(is_broken).collect()
}

/// Why the strongest promise is broken.
fn reasons(payload: &str) -> Vec<String> {
    reasons_for(payload, |broken| broken.first())
}

/// Why the promise that is chosen from the broken ones is.
fn reasons_for(payload: &str, choose: fn(&[Promise]) -> Option<&Promise>) -> Vec<String> {
    let player = finished(&open(payload));
    let judged = judged(&*player);
    let nodes = &player.cluster().nodes;
    let text = |one: &ClientOperation| OperationText {
        who: nodes[one.client.index()].name.clone(),
        value: value_text(one.access.action.value()),
        is_read: matches!(one.access.action, Action::Read(_)),
        asked: format!("{} ms", one.asked.time),
        answered: one.answered().map_or_default(|at| format!("{} ms", at.time)),
    };
    let Some(chosen) = choose(&broken(&*player)).copied() else { return Vec::new() };
    let sentences = judged.reasons(chosen, &text);
    sentences.iter().map(|sentence| sentence.get(Lang::En).to_string()).collect()
}

/// Up to eight transactions on few accounts, so that they meet.
fn transactions(protocol: &str, seed: u64, faults_max: u64) -> Scenario {
    let until = Time::from_ms(900);
    let plan = Plan { until, faults_max, ..by_the_paper(info(protocol), SIZES) };
    let mut scenario = scenario(seed, &plan);
    let chance = &mut Chance::new(seed ^ 0x150);
    let (n, accounts) = (number(&scenario, "n"), number(&scenario, "accounts"));
    let coordinators = number(&scenario, "coord");
    let request = |chance: &mut Chance| TimedRequest {
        at: Time(chance.between(0, until.us() / 2)),
        node: NodeId(chance.between(0, coordinators - 1) as u16),
        word: transaction(chance, n, accounts),
    };
    scenario.requests = (0..chance.between(2, 8)).map(|_| request(chance)).collect();
    validate::normalize(&mut scenario);
    scenario
}

/// Each of two transfers finds what the other one has changed: none can be before the other.
#[test]
fn locks_let_go_early_show_as_a_cycle() {
    let payload = "commit.deadlock?strict=early&until=80";
    let broken = broken(&*finished(&open(payload)));
    assert_eq!(broken.len(), 5, "{broken:?}");
    let expected = [
        "T1 precedes T1·C2: T1·C2 read its write v1 from 1a.",
        "T1·C2 precedes T1: T1 read its write v1 from 2a.",
    ];
    let mut sentences = reasons_for(payload, |broken| broken.last());
    sentences.sort();
    assert_eq!(sentences, expected);
    // T1 is answered first. Then T1·C2 was told nothing yet, and has changed both accounts.
    let at_first = "T1 precedes T1·C2: it read 1a without seeing T1·C2’s write v2.";
    assert!(reasons(payload).iter().any(|sentence| sentence == at_first));
    assert_eq!(reasons(&payload.replace("early", "hold")), Vec::<String>::new());
}

/// Clients put and get a few keys at members of a ring to which nothing happens. No request is sent
/// again: that may write the same value twice.
fn requests_to_a_ring(seed: u64, reads: &str) -> Scenario {
    let mut chance = Chance::new(seed);
    let mut scenario = Scenario { seed, until: Time::from_ms(1_200), ..open("ring") };
    for (key, value) in [
        ("r", *chance.pick(&["1", "2", "3"])),
        ("spare", "0"),
        ("reads", reads),
        ("gossip", "5000"),
    ] {
        set(&mut scenario, key, value);
    }
    let words = ["pkey1", "gkey1", "gkey1", "pblue", "gblue", "gblue"];
    let request = |chance: &mut Chance| TimedRequest {
        at: Time(chance.between(5_000, 200_000)),
        node: chance.node(4),
        word: RequestText::new(chance.pick::<&str>(&words)).expect("a word"),
    };
    scenario.requests = (0..12).map(|_| request(&mut chance)).collect();
    validate::normalize(&mut scenario);
    scenario
}

/// The runs in which rules of the ring are broken, and what their clients notice.
#[test]
fn lost_and_stale_answers_of_the_ring_are_told() {
    let stale = "ring?r=3&w=1&reads=spread&q=500-0-pkey1.540-3-gkey1&f=490o1-3&until=600";
    assert_eq!(
        reasons(stale),
        [
            "0 precedes 1: it is the initial value.",
            "Not linearizable: D read 0 (540 ms) after A had already written 1 (524.272 ms).",
        ]
    );
    let lost = "ring.join?handover=after&until=1300";
    assert_eq!(
        reasons(lost),
        ["Not linearizable: E read null, although the key had an initial value.",]
    );
    for intact in ["ring.first", "ring.join"] {
        assert_eq!(reasons(intact), Vec::<String>::new(), "{intact}");
    }
}

#[test]
fn what_transactions_find_wrongly_has_the_verdicts_of_its_anomaly() {
    let names = ["circular-information-flow", "read-skew", "aborted-read"];
    check_anomalies(&histories::read("anomalies.json"), names);
}

#[test]
#[ignore = "needs SPLITBRAIN_CORPUS"]
fn what_transactions_find_wrongly_has_the_verdicts_of_published_histories() {
    let corpus = Corpus::open();
    let names = ["hermitage-g1c", "hermitage-g-single", "bank-fork"];
    check_anomalies(&corpus.json("histories/transactions.json"), names);
}

/// Compares three runs at every level with the file's histories of G1c, G-single and G1a.
fn check_anomalies(file: &serde_json::Value, [g1c, g_single, g1a]: [&str; 3]) {
    let histories = file["histories"].as_array().expect("a list");
    let levels = [
        "strict_serializable",
        "strong_session_serializable",
        "strong_session_snapshot_isolation",
        "read_atomic",
        "read_committed",
    ];
    for (payload, name) in [
        // Each finds a change of the other one.
        ("commit.deadlock?strict=early&until=80", g1c),
        // One account is from before a transfer, the other one from after it.
        (SUM_DURING_A_TRANSFER, g_single),
        // A change is found that is undone later.
        ("commit?n=2&coord=2&strict=early&until=100&q=5-0-t2a1a150.12-1-r1a", g1a),
    ] {
        let history = histories.iter().find(|history| history["name"] == name).expect(name);
        let player = finished(&open(payload));
        let (judged, broken) = (judged(&*player), broken(&*player));
        for (promise, level) in judged.promises().into_iter().zip(levels) {
            let holds = history["verdicts"][level].as_bool().expect("a verdict");
            assert_eq!(!broken.contains(&promise), holds, "{payload}: {level}");
        }
    }
}

/// A sum that is taken during a transfer has one account from before it and one from after it. With
/// locks that read-only participants keep it does not.
#[test]
fn a_sum_during_a_transfer_is_read_skew() {
    let payload = SUM_DURING_A_TRANSFER;
    let isolation = |level| Promise::Isolation(level);
    let expected = [
        Isolation::StrictSerializable,
        Isolation::StrongSessionSerializable,
        Isolation::StrongSessionSnapshotIsolation,
        Isolation::ReadAtomic,
    ];
    assert_eq!(broken(&*finished(&open(payload))), expected.map(isolation));
    let mut sentences = reasons(payload);
    sentences.sort();
    assert_eq!(
        sentences,
        [
            "T1 precedes T2: it read 1a without seeing T2’s write v1.",
            "T2 precedes T1: T1 read its write v1 from 2a. This is read skew.",
        ]
    );
    assert_eq!(reasons(&payload.replace("ro=on", "ro=off")), Vec::<String>::new());
}

mod thorough {
    use super::*;

    /// Strict two-phase locking and atomic commitment give strict serializability, whatever fails.
    /// Three-phase commit is not made for networks that split (Skeen, 1981).
    #[test]
    fn locks_held_until_the_decision_make_transactions_strictly_serializable() {
        for (protocol, faults_max) in [("commit", 12), ("paxoscommit", 12), ("threephase", 0)] {
            let mut committed = 0;
            for seed in 0..1_000 {
                let scenario = transactions(protocol, seed, faults_max);
                let player = finished(&scenario);
                let broken = broken(&*player);
                assert_eq!(broken, [], "{}", link_of(&scenario));
                let lanes = judged(&*player).lanes;
                let answered = lanes.transactions.iter().filter(|one| one.answered().is_some());
                committed += answered.count();
            }
            assert!(committed > 1_000, "{protocol}: only {committed} transactions were judged");
        }
    }

    /// Oracle: the judge of what a whole history says is given the file that the run exports.
    #[test]
    fn exported_transactions_have_the_verdict_of_the_run() {
        let mut counts = [0, 0];
        for seed in 0..600 {
            let mut scenario = transactions("commit", seed, 4);
            set(&mut scenario, "strict", ["early", "hold"][(seed % 2) as usize]);
            let player = finished(&scenario);
            let judged = judged(&*player);
            if judged.promises().is_empty() {
                continue;
            }
            let exported = Format::History.write(&*player, 0..u32::MAX);
            let history = imported_history::read(&exported, None).expect("a history");
            let imported =
                ImportedHistory::new(history, &Choices::default()).expect("transactions");
            for promise in judged.promises() {
                let Promise::Isolation(level) = promise else { panic!("{promise:?}") };
                let (verdict, _) = imported.verdict(Imported::Isolation(level)).expect("a verdict");
                let is_broken =
                    matches!(judged.at(promise, player.event_count()), Status::Broken(_));
                let is_broken_there = matches!(verdict, Verdict::Broken(_));
                assert_eq!(is_broken, is_broken_there, "{promise:?} of {}", link_of(&scenario));
                counts[usize::from(is_broken)] += 1;
            }
        }
        assert!(counts.iter().all(|count| *count > 50), "{counts:?}");
    }

    /// While all members see one ring, the owner of a key orders its writes and answers its reads.
    #[test]
    fn a_ring_in_peace_is_as_good_as_one_copy() {
        for seed in 0..1_000 {
            let scenario = requests_to_a_ring(seed, "owner");
            let player = finished(&scenario);
            assert_eq!(broken(&*player), [], "{}", link_of(&scenario));
            assert!(judged(&*player).lanes.operations.len() == 12);
        }
    }

    /// Gets that go to all replicas in turn find every finished put. During one they may find the
    /// new value and then the old one: that is regular and not atomic (Lamport, 1986).
    #[test]
    fn reads_from_all_replicas_find_what_their_client_wrote() {
        let own = Promise::Consistency(Level::ReadYourWrites);
        for seed in 0..1_000 {
            let scenario = requests_to_a_ring(seed, "spread");
            assert!(!broken(&*finished(&scenario)).contains(&own), "{}", link_of(&scenario));
        }
        // The copy for A is slow.
        let during = "ring?r=3&reads=spread&until=120&q=50-0-pkey1.75-3-gkey1.80-0-gkey1\
                      &f=61l1-0-1-20000";
        let linearizable = Promise::Consistency(Level::Linearizable);
        assert_eq!(broken(&*finished(&open(during))), [linearizable]);
    }
}
