//! Searches whose budget has twins, lies and bit rot.

use std::assert_matches;

use splitbrain_explorer::budget::Budget;
use splitbrain_explorer::exploration::{Exploration, TypedExploration};
use splitbrain_explorer::liveness::LivenessSearch;
use splitbrain_explorer::model::Model;
use splitbrain_explorer::protocol_model::ProtocolModel;
use splitbrain_explorer::settings::{SearchStatus, Settings};
use splitbrain_explorer::timed_search::TimedSearch;
use splitbrain_explorer::zones::ZoneSearch;
use splitbrain_explorer::{replay, shrink};
use splitbrain_sim::{Action, Fault, NodeId, SimulationConfig, Time};
use splitbrain_testkit::chance::Chance;

use crate::rule_table::{CLIENT, Do, FORBIDDEN, On, RuleTable, SAFE, SERVER};

const SMALL: u64 = 3_000;

fn model(table: RuleTable, requests: &[(NodeId, u8)], budget: &str) -> ProtocolModel<RuleTable> {
    table.model(requests, budget)
}

fn shortest(model: &ProtocolModel<RuleTable>) -> Option<Vec<Action<RuleTable>>> {
    let mut search = TypedExploration::of_protocol(model.clone(), Settings::default());
    search.run_to_end(1);
    search.run(0)
}

#[test]
fn a_budget_that_does_not_fit_ends_the_search_with_its_reason_and_no_verdict() {
    for (budget, why) in [("crash=1 of Nobody", "Nobody"), ("twin=1,partition=1", "no twins")] {
        let wrong = model(credulous(), &[(CLIENT, 0)], budget);
        assert!(wrong.error().is_some_and(|error| error.contains(why)), "{:?}", wrong.error());

        let mut search = TypedExploration::of_protocol(wrong.clone(), Settings::default());
        assert_eq!(search.run_to_end(1), SearchStatus::InvalidModel);
        let search = LivenessSearch::new(wrong, Settings::default());
        assert_eq!(search.status(), SearchStatus::InvalidModel);
    }
    assert_eq!(model(credulous(), &[(CLIENT, 0)], "crash=1,partition=1").error(), None);
}

/// The client sends 0 once. The server fails if it gets a 1.
fn credulous() -> RuleTable {
    RuleTable::new(
        &[(0, On::Message(1), &[Do::Become(FORBIDDEN)])],
        &[(0, On::Request(0), &[Do::Become(1), Do::Send(0)])],
    )
}

/// The server proposes 0 and then 1, and fails if both get a vote. The client votes only once.
fn one_vote() -> RuleTable {
    RuleTable::new(
        &[
            (0, On::Request(0), &[Do::Send(0)]),
            (0, On::Message(0), &[Do::Become(1), Do::Send(1)]),
            (1, On::Message(1), &[Do::Become(FORBIDDEN)]),
        ],
        &[
            (0, On::Message(0), &[Do::Become(1), Do::Send(0)]),
            (0, On::Message(1), &[Do::Become(1), Do::Send(1)]),
        ],
    )
}

#[test]
fn a_lie_is_found_and_replayed() {
    assert_eq!(shortest(&model(credulous(), &[(CLIENT, 0)], "twin=2")), None);
    let model = model(credulous(), &[(CLIENT, 0)], "lie=1");
    let steps = shortest(&model).expect("a violation");
    let words = ["n1 is asked 0", "lie 1 in place of 0 n1→n0", "deliver 1 n1→n0"];
    assert_eq!(model.describe_run(&steps), words);
    let run = replay::violation(&model, &steps, 0).expect("a run");
    assert_matches!(run.faults[..], [ref only] if matches!(only.fault, Fault::Lie { .. }));
}

#[test]
fn a_twin_equivocates_to_one_node_only_if_it_may_move() {
    assert_eq!(shortest(&model(one_vote(), &[(SERVER, 0)], "twin=1")), None);
    let model = model(one_vote(), &[(SERVER, 0)], "twin=2");
    let steps = shortest(&model).expect("a violation");
    assert_eq!(
        model.describe_run(&steps)[4..],
        ["twin n1′ talks to n0", "deliver 1 n0→n1′", "deliver 1 n1′→n0"]
    );
    assert_eq!(in_time(&model), Some(Some(steps.clone())));
    let run = replay::violation(&model, &steps, 0).expect("a run");
    assert_eq!(run.faults.len(), 2, "{:?}", run.faults);
}

#[test]
fn a_request_reaches_both_copies_at_once() {
    let server = [(0, On::Message(0), &[Do::Become(1)][..]), (1, On::Message(0), &[Do::Become(3)])];
    let sends = |reaction: &[Do]| {
        let table = RuleTable::new(&server, &[(0, On::Request(0), reaction)]);
        let model = model(table, &[(CLIENT, 0)], "twin=2");
        shortest(&model).map(|steps| replay::violation(&model, &steps, 0).is_some())
    };
    // The side can't move between the two copies' reactions, unless these take time.
    assert_eq!(sends(&[Do::Send(0)]), None);
    assert_eq!(sends(&[Do::Persist, Do::Send(0)]), Some(true));
}

#[test]
fn no_more_nodes_are_byzantine_than_the_budget_says() {
    let server = [(0, On::Message(1), &[Do::Become(1)][..]), (1, On::Message(1), &[Do::Become(3)])];
    let table = RuleTable::new(&server, &[(0, On::Request(0), &[Do::Send(0)])]);
    let fails = |budget| {
        let table = RuleTable { clients: 2, ..table.clone() };
        shortest(&model(table, &[(CLIENT, 0), (NodeId(2), 0)], budget)).is_some()
    };
    assert_eq!(
        ["lie=2", "lie=1,byzantine=2", "lie=2,byzantine=2"].map(fails),
        [false, false, true]
    );
}

#[test]
fn what_a_search_could_not_do_is_known() {
    let model = model(one_vote(), &[], "lie=1,twin=1");
    let mut unchecked = model.clone();
    unchecked.properties.push("Needs honest nodes");
    assert_eq!(shortest(&unchecked), None);
    assert_eq!((unchecked.has_skipped(0), unchecked.has_skipped(1)), (false, true));
    assert_eq!(unchecked.unused_arbitrary(), ["lie"]);
    let large = RuleTable { clients: 11, ..one_vote() }.model(&[], "");
    assert!(large.with_arbitrary(model.start().world.arbitrary_budget()).is_err());
}

/// The shortest violation in time, unless the search reaches its limit.
fn in_time(model: &ProtocolModel<RuleTable>) -> Option<Option<Vec<Action<RuleTable>>>> {
    let settings =
        Settings { states_max: SMALL / 6, stop_at_violation: true, ..Settings::default() };
    let mut search = ZoneSearch::new(model.clone(), 1, settings);
    while search.status() == SearchStatus::Running {
        search.advance(100);
    }
    (search.status() != SearchStatus::StoppedAtStates).then(|| search.run(0))
}

#[test]
fn random_runs_find_each_kind_and_shrink_it() {
    let cases = [
        (credulous(), CLIENT, "lie=3", 1),
        (one_vote(), SERVER, "twin=2", 2),
        (credulous(), CLIENT, "rot=3", 2),
    ];
    for (protocol, asked, budget, faults) in cases {
        let scenario = SimulationConfig {
            protocol,
            seed: 1,
            until: Time::from_ms(100),
            network: Default::default(),
            disk: Default::default(),
            requests: vec![(Time::from_ms(5), asked, 0)],
            faults: Vec::new(),
        };
        let (prefix, properties) = ((0, Time::ZERO), vec![SAFE]);
        let search =
            TimedSearch { scenario, prefix, budget: Default::default(), properties, intact: None };
        let arbitrary = Budget::parse(budget).expect(budget).arbitrary;
        let (_, run) = (0..3_000).find_map(|it| search.attempt_with(it, arbitrary)).expect(budget);
        let needed = run.faults.iter().filter(|it| !matches!(it.fault, Fault::SlowLink { .. }));
        assert_eq!(needed.count(), faults, "{budget}: {:?}", run.faults);
    }
}

mod thorough {
    use super::*;

    #[test]
    fn counterexamples_that_need_an_arbitrary_fault_replay() {
        for budget in ["lie=1,timer=1", "rot=1,crash=1"] {
            let (mut found, mut replayed) = (0, 0);
            for seed in 0..200 {
                let table = RuleTable { clients: 1, ..RuleTable::random(&mut Chance::new(seed)) };
                let model = model(table, &[(CLIENT, 0)], budget);
                let benign = model.clone().with_arbitrary(Default::default()).expect("no twins");
                if in_time(&benign) != Some(None) {
                    continue;
                }
                let Some(steps) = in_time(&model).flatten() else { continue };
                found += 1;
                let run = replay::violation(&model, &steps, 0);
                let shows =
                    run.is_some_and(|run| shrink::first_violation(&run, SAFE.name).is_some());
                replayed += u32::from(shows);
            }
            assert!(found >= 3 && replayed == found, "{budget}: {replayed} of {found}");
        }
    }

    #[test]
    fn the_interned_search_counts_bit_rot_like_the_plain_one() {
        let mut compared = 0;
        for seed in 0..30 {
            let table = RuleTable::random(&mut Chance::new(seed));
            let model = model(table, &[(CLIENT, 0)], "rot=1,crash=1");
            let settings = Settings { states_max: SMALL, ..Settings::default() };
            let mut plain = TypedExploration::on_one_thread(model.clone(), settings);
            let mut interned = TypedExploration::of_protocol(model.clone(), settings);
            if plain.run_to_end(1) == SearchStatus::Exhausted {
                interned.run_to_end(1);
                assert_eq!(interned.counts().distinct, plain.counts().distinct, "seed {seed}");
                assert_eq!(interned.run(0), plain.run(0), "seed {seed}");
                let settings = Settings { symmetry: true, relevant_only: true, ..settings };
                let mut reduced = TypedExploration::of_protocol(model, settings);
                reduced.run_to_end(1);
                assert_eq!(reduced.run(0).is_some(), plain.run(0).is_some(), "seed {seed}");
                compared += 1;
            }
        }
        assert!(compared > 5, "{compared}");
    }
}
