//! Scripts under ordered links and under fairness. The verdicts and numbers of states of the
//! designs are those of a separate checker, written in Python.

use splitbrain_catalog::own_scripts;
use splitbrain_check::violation_search::{self, SearchScope};
use splitbrain_explorer::budget::Budget;
use splitbrain_explorer::exploration::{Exploration, TypedExploration};
use splitbrain_explorer::liveness::{Liveness, LivenessSearch};
use splitbrain_explorer::protocol_model::ProtocolModel;
use splitbrain_explorer::settings::{SearchStatus, Settings};
use splitbrain_explorer::verdict::Unchecked;
use splitbrain_presentation::dyn_protocol::DynProtocol;
use splitbrain_presentation::playback::Playback;
use splitbrain_presentation::player::Player;
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_protocols::atomic_commit::two_phase::TwoPhase;
use splitbrain_protocols::own::OwnProtocol;
use splitbrain_protocols::paxos::Paxos;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario_testkit::runs::{open, violated, violated_in};
use splitbrain_sim::{Configured, Fault, NodeId, Params, Time, TimedFault};

macro_rules! design {
    ($name:literal) => {
        include_str!(concat!("../../../../tests/designs/", $name, ".sb"))
    };
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Found {
    Holds,
    Stuck,
    Loops,
    NotChecked(Unchecked),
}

use Found::{Holds, Loops, NotChecked, Stuck};

fn model<P: ProtocolView + Configured>(
    scenario: &Scenario,
    budget: &str,
) -> ProtocolModel<DynProtocol> {
    let make = |params: &Params| P::from_params(params).map(DynProtocol::new);
    let budget = Budget::parse(budget).expect("a budget");
    let scope = SearchScope { events: 0, budget, wanted: None };
    violation_search::model(scenario, make, scope).expect("a valid scenario")
}

/// The model of a script, within the budget of its `search` line.
fn script(text: &str) -> ProtocolModel<DynProtocol> {
    let budget = own_scripts::budget(text).unwrap_or_default();
    model::<OwnProtocol>(&own_scripts::scenario(text).expect(text), &budget)
}

fn fixed(text: &str) -> String {
    text.replace("fixed = false", "fixed = true")
}

fn reduced() -> Settings {
    Settings { symmetry: true, relevant_only: true, ..Settings::default() }
}

/// The verdict and the states within the budget. A counterexample must stall in the player.
fn search(model: ProtocolModel<DynProtocol>, settings: Settings) -> (Found, u64) {
    let mut search = LivenessSearch::new(model, settings);
    while search.status() == SearchStatus::Running {
        search.advance(1_000);
    }
    let found = match search.outcome() {
        Liveness::Holds => Holds,
        Liveness::NotChecked(why) => NotChecked(why),
        Liveness::Violated { run, loop_from, .. } => {
            let mut player = Playback::new(run);
            while !player.advance(1_000).finished {}
            let goal = player.cluster().properties.last().expect("a goal").property.name;
            assert!(violated_in(&player).contains(&goal));
            if loop_from.is_some() { Loops } else { Stuck }
        }
    };
    (found, search.states_within_budget())
}

fn verdict(text: &str) -> Found {
    search(script(text), reduced()).0
}

/// The length of a shortest violation of an invariant, and the number of states.
fn invariants(text: &str, settings: Settings) -> (Option<usize>, u64) {
    let mut search = TypedExploration::of_protocol(script(text), settings);
    search.run_to_end(1);
    (search.run(0).map(|run| run.len()), search.counts().distinct)
}

#[test]
fn an_ordered_network_fixes_client_side_caching() {
    let text = design!("redis-tracking");
    let until_violated = Settings { stop_at_violation: true, ..Settings::default() };
    assert_eq!(invariants(text, until_violated), (Some(6), 17));
    assert_eq!(invariants(&fixed(text), Settings::default()), (None, 15));
}

#[test]
fn no_reply_outlives_its_connection() {
    let text = design!("kafka-truncation").replace("search crash=1", "search crash=2");
    assert!(invariants(&text, reduced()).0.is_some());
    assert_eq!(invariants(&fixed(&text), reduced()).0, None);
    assert!(invariants(&fixed(&text).replace("network ordered", ""), reduced()).0.is_some());
}

#[test]
fn the_order_of_requests_to_one_node_is_kept() {
    let text = design!("small/order-of-requests");
    assert_eq!(invariants(text, reduced()).0, None);
}

#[test]
fn designs_have_their_known_verdicts_and_states() {
    let rows = [
        (design!("s3-lock"), [(Stuck, 664), (Holds, 2_180)]),
        (design!("outbox-gap"), [(Loops, 1_650), (Holds, 1_408)]),
        (design!("dual-write"), [(Stuck, 38), (Holds, 42)]),
    ];
    for (text, known) in rows {
        for (text, known) in [text.to_string(), fixed(text)].iter().zip(known) {
            assert_eq!(search(script(text), Settings::default()), known, "{text}");
            assert_eq!(verdict(text), known.0, "{text}");
        }
    }
    let swim = design!("swim-restart");
    assert_eq!([verdict(swim), verdict(&fixed(swim))], [Loops, Holds]);
}

/// A worker is done when its timer fires, and handles a heartbeat every 10 ms.
fn worker(job_ms: u32, on_beat: &str) -> String {
    format!(
        "node Heart {{ every beat(10) {{ send Beat() to Worker }} }}
        node Worker {{
          let done = false
          on start {{ start job }}
          timer job({job_ms}) {{ done = true }}
          on Beat() {{ {on_beat} }}
        }}
        eventually \"done\": Worker.done"
    )
}

#[test]
fn a_timer_gets_its_turn_unless_it_is_restarted_in_time() {
    assert_eq!(verdict(&worker(100, "")), Holds);
    assert_eq!(verdict(&worker(100, "start job")), Loops);
    assert_eq!(verdict(&worker(5, "start job")), Holds);
}

#[test]
fn a_network_that_is_never_quiet_is_not_judged() {
    let text = "node Player * 2 {
          on start { if me == Player[0] { send Token() to Player[1]; start job } }
          on Token() { reply Token() }
          timer job(100) { }
        }
        eventually \"never\": false";
    assert_eq!(verdict(text), NotChecked(Unchecked::NeverQuiet));
}

#[test]
fn a_goal_must_not_be_lost_forever() {
    let with = |goal: &str| {
        let counts = "node N { let n = 0\n every tick(10) { n = min(n + 1, 20) } }";
        verdict(&format!("{counts}\neventually \"goal\": {goal}"))
    };
    assert_eq!([with("N.n < 5"), with("N.n == 5"), with("N.n >= 5")], [Loops, Loops, Holds]);
}

#[test]
fn a_lease_with_a_goal_is_judged_in_real_time() {
    // The holder is disturbed for good if the keeper takes the lease back while it is in use.
    let with = |use_ms: u32| {
        verdict(&format!(
            "node Holder {{
              let state = \"idle\"
              on request {{ state = \"using\"; send Acquire() to Keeper; start over }}
              timer over({use_ms}) {{ if state == \"using\" {{ state = \"done\" }} }}
              on Revoked() {{ if state == \"using\" {{ state = \"disturbed\" }} }}
            }}
            node Keeper {{
              on Acquire() {{ start expiry }}
              timer expiry(100) {{ send Revoked() to Holder }}
            }}
            eventually \"done\": Holder.state == \"done\"
            ask H
            search timer=2"
        ))
    };
    assert_eq!([with(90), with(120)], [Holds, Stuck]);
}

#[test]
fn a_timeout_shorter_than_the_stated_delay_is_found() {
    let with = |timeout_ms: u32| {
        verdict(&format!(
            "network delay 20..30
            node Client {{
              let attempt = 0, done = false
              on start {{ send Try(attempt) to Server; start retry }}
              timer retry({timeout_ms}) {{ attempt = (attempt + 1) % 3; send Try(attempt) to Server; start retry }}
              on Ok(n) {{ if n == attempt {{ done = true; stop retry }} }}
            }}
            node Server {{ on Try(n) {{ reply Ok(n) }} }}
            eventually \"done\": Client.done"
        ))
    };
    assert_eq!([with(35), with(61)], [Loops, Holds]);
}

#[test]
fn a_goal_is_judged_while_a_node_stays_down() {
    let text = design!("small/no-failover");
    assert_eq!(verdict(text), Stuck);
    assert_eq!(verdict(&text.replace("restart=0", "restart=1")), Holds);
    let takes_over = |ms: u32| {
        let watches = format!("on start {{ start wait }}\n timer wait({ms}) {{ active = true }}");
        text.replace("on Beat() { }", &format!("on Beat() {{ start wait }}\n{watches}"))
    };
    assert_eq!(verdict(&takes_over(60)), Holds);

    let violations = |text: &str, faults: &[(u64, Fault)], until_ms| {
        let timed = |(ms, fault): &(u64, Fault)| TimedFault {
            at: Time::from_ms(*ms),
            fault: fault.clone(),
        };
        let (faults, until) = (faults.iter().map(timed).collect(), Time::from_ms(until_ms));
        violated(&Scenario { faults, until, ..own_scripts::scenario(text).expect(text) }).len()
    };
    let [crash, restart] =
        [(50, Fault::Crash { node: NodeId(0) }), (1_900, Fault::Restart { node: NodeId(0) })];
    assert_eq!(violations(text, std::slice::from_ref(&crash), 100), 1, "nothing more can happen");
    assert_eq!(
        violations(&takes_over(60), std::slice::from_ref(&crash), 70),
        0,
        "it is still going"
    );
    assert_eq!(violations(text, &[crash, restart], 2_000), 0, "the primary comes back");
}

#[test]
fn a_loop_of_choices_does_not_put_off_a_restart() {
    let text = "network delay 1..2
        node Idler { every tick(50) { either \"left\" { } or \"right\" { } } }
        node Server { }
        eventually \"the server is up\": Server.up
        search crash=1";
    assert_eq!(verdict(text), Holds);
}

mod thorough {
    use super::*;

    #[test]
    fn a_counter_without_bound_is_decided_only_if_time_ends_it() {
        let counting = worker(100, "beats += 1").replace("done = false", "done = false, beats = 0");
        assert_eq!(verdict(&counting.replace("beats += 1", "if !done { beats += 1 }")), Holds);
        let endless = script(&counting.replace("done = true", "done = false"));
        let limited = Settings { states_max: 2_000, ..reduced() };
        assert_eq!(search(script(&counting), limited).0, NotChecked(Unchecked::StateLimit));
        assert_eq!(search(endless, limited).0, NotChecked(Unchecked::StateLimit));
    }

    #[test]
    fn built_in_protocols_make_progress() {
        let paxos = model::<Paxos>(&open("paxos"), "lose=1");
        let commit = model::<TwoPhase>(&open("commit?n=2"), "crash=1");
        assert_eq!([search(paxos, reduced()).0, search(commit, reduced()).0], [Holds, Holds]);
    }
}
