//! The fast search of protocols beside the plain search of models: the same states and the same
//! runs; and from fewer states the same verdicts.

use splitbrain_catalog::{self as catalog, ProtocolWork};
use splitbrain_check::violation_search::{self, SearchScope};
use splitbrain_explorer::budget::Budget;
use splitbrain_explorer::exploration::{Exploration, TypedExploration};
use splitbrain_explorer::protocol_model::ProtocolModel;
use splitbrain_explorer::settings::{Reductions, SearchStatus, Settings};
use splitbrain_presentation::dyn_protocol::DynProtocol;
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_scenario::registry::ProtocolInfo;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario_testkit::runs::open;
use splitbrain_sim::params::{ParamError, Params};
use splitbrain_sim::protocol::Configured;
use splitbrain_testkit::{protocol_files, slow};

/// Scenarios and budgets that use everything a schedule can consist of.
const SCHEDULES: [(&str, &str); 23] = [
    ("paxos", "lose=1,crash=1"),
    ("paxos?q=2-0-blue.3-1-green", "crash=1"),
    ("paxos?q=2-0-blue.3-1-green", "cut=1,duplicate=1"),
    ("paxos?store=lazy", "torn=1,disk=1,pause=1"),
    ("commit?n=2", "lose=1,crash=1,timer=1"),
    ("commit?n=3", "lose=1,timer=1"),
    ("commit?n=2", "cut=1,timer=1"),
    ("commit?n=2&ro=on", "crash=1,timer=1"),
    ("commit?n=2&coop=off", "duplicate=1,pause=1"),
    ("commit?n=2&lock=waitdie", "torn=1,timer=1"),
    ("commit?n=2&coord=2&q=2-0-t1a2b30.3-1-t1a2b30", ""),
    ("paxoscommit?n=2&tolerate=0", "lose=1,crash=1,timer=1"),
    ("paxoscommit?n=2", "timer=1"),
    ("threephase?n=2", "crash=1,timer=1"),
    ("threephase?n=3&lock=waitdie", "crash=1"),
    ("backup?clients=1&n=2&q=1-0-wx1", "crash=1,timer=1"),
    ("register", "lose=1,crash=1"),
    ("ring?n=2&r=1&v=1&keys=20&q=5-2-join", "timer=1"),
    ("ring?n=3&spare=0&v=1&r=3&keys=20&reads=spread&q=5-0-pkey1.6-2-gkey1", "lose=1"),
    ("ring?n=4&spare=0&r=1&bound=10&keys=1000&q=5-1-leave", "crash=1,disk=1"),
    ("lock?work=0", "pause=1,timer=1"),
    ("lock?kind=queue&work=0", "timer=2"),
    ("lock?kind=redlock&work=0", "cut=1"),
];

type Make = fn(&Params) -> Result<DynProtocol, ParamError>;

/// Finds out how to make the protocol with this id.
struct MakeOf(&'static str, Option<Make>);

impl ProtocolWork for MakeOf {
    fn run<P: ProtocolView + Configured>(&mut self, info: &ProtocolInfo) {
        if info.id == self.0 {
            self.1 = Some(|params| Ok(DynProtocol::new(P::from_params(params)?)));
        }
    }
}

fn model(scenario: &Scenario, budget: &str) -> ProtocolModel<DynProtocol> {
    let mut make = MakeOf(scenario.protocol, None);
    catalog::for_each_protocol(&mut make);
    let budget = Budget::parse(budget).expect(budget);
    let scope = SearchScope { events: 0, budget, wanted: None };
    let model = violation_search::model(scenario, make.1.expect("a protocol"), scope);
    model.expect("a scenario").with_arbitrary(budget.arbitrary).expect("a small cluster")
}

/// How a search ends, its counts without the memory, and the runs that it finds.
fn result(mut search: TypedExploration<ProtocolModel<DynProtocol>>, threads: usize) -> String {
    while search.status() == SearchStatus::Running {
        search.advance(3_000, threads);
    }
    let (status, counts) = (search.status(), search.counts());
    let mut text = format!(
        "{status:?}: distinct {} generated {} depth {} waiting {}\n",
        counts.distinct, counts.generated, counts.depth, counts.waiting
    );
    for finding in search.findings() {
        text += &format!("{}: {:#?}\n", finding.property, finding.run);
    }
    text
}

fn assert_same(payload: &str, budget: &str, settings: Settings) {
    let model = model(&open(payload), budget);
    let plain = result(TypedExploration::on_one_thread(model.clone(), settings), 1);
    for threads in [1, 2, 5] {
        let fast = result(TypedExploration::of_protocol(model.clone(), settings), threads);
        assert_eq!(fast, plain, "{payload} with {budget} on {threads}");
    }
}

/// The number of states, the steps to each violation, and what was done to explore fewer.
fn searched(payload: &str, budget: &str, settings: Settings) -> (u64, Vec<String>, Reductions) {
    let mut search = TypedExploration::of_protocol(model(&open(payload), budget), settings);
    while search.status() == SearchStatus::Running {
        search.advance(100, 1);
    }
    let steps = |run: Option<Vec<String>>| run.map_or(0, |run| run.len());
    let findings = search.findings().into_iter();
    let findings = findings.map(|found| format!("{} {}", found.property, steps(found.run)));
    (search.counts().distinct, findings.collect(), search.reductions())
}

mod thorough {
    use super::*;

    /// All states with SLOW_TESTS, the first thousands without. The number of threads changes nothing.
    #[test]
    fn every_schedule_is_explored_as_the_plain_search_does() {
        let is_slow = slow::is_asked_for();
        let states_max = if is_slow { 1_000_000 } else { 3_000 };
        for (payload, budget) in SCHEDULES {
            assert_same(payload, budget, Settings { states_max, ..Settings::default() });
        }
    }

    /// The counterexamples of broken rules, step by step.
    #[test]
    fn the_same_runs_are_found() {
        for (_, line) in protocol_files::lines("searches.txt") {
            let mut columns = line.split(' ');
            let (Some(payload), Some(budget)) = (columns.next(), columns.next()) else { continue };
            if !payload.contains('?') || columns.next() != Some("-") {
                continue;
            }
            let budget = if budget == "-" { "" } else { budget };
            let settings =
                Settings { states_max: 2_000, stop_at_violation: true, ..Settings::default() };
            assert_same(payload, budget, settings);
        }
    }

    #[test]
    fn fewer_states_come_to_the_same_verdict() {
        let every = Settings { stop_at_violation: true, ..Settings::default() };
        let exchanged = Settings { symmetry: true, ..every };
        let relevant = Settings { relevant_only: true, ..every };
        for (payload, budget) in [
            ("paxos", "lose=1,crash=1"),
            ("paxos", "cut=1"),
            ("paxos", "duplicate=1"),
            ("register?clients=1&q=1-0-wx1", "crash=1"),
        ] {
            let (all, verdict, nothing) = searched(payload, budget, every);
            assert_eq!(nothing, Reductions::default(), "{payload} with {budget}");
            let (fewer, same, done) = searched(payload, budget, exchanged);
            assert_eq!(
                (&same, done.interchangeable.len()),
                (&verdict, 3),
                "{payload} with {budget}"
            );
            assert!(fewer * 3 < all, "{payload} with {budget}: {fewer} of {all}");
            let (fewer, same, done) = searched(payload, budget, relevant);
            assert_eq!((&same, done.relevant_only), (&verdict, true), "{payload} with {budget}");
            assert!(fewer < all, "{payload} with {budget}: {fewer} of {all}");
        }
    }
}
