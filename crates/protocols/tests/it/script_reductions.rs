//! Symmetry and the removal of ignored messages leave fewer states of a script, and never change a
//! verdict or the length of a shortest counterexample.

use splitbrain_catalog::{self as catalog, own_scripts};
use splitbrain_check::search_violation;
use splitbrain_check::violation_search::{self, SearchScope};
use splitbrain_explorer::budget::Budget;
use splitbrain_explorer::liveness::{Liveness, LivenessSearch};
use splitbrain_explorer::settings::{BLOCK, SearchStatus, Settings};
use splitbrain_presentation::dyn_protocol::DynProtocol;
use splitbrain_protocols::own::OwnProtocol;
use splitbrain_scenario_testkit::runs::valid;
use splitbrain_sim::protocol::Configured;
use splitbrain_testkit::chance::Chance;
use splitbrain_testkit::slow;

#[derive(Debug)]
struct Searched {
    /// The steps of a shortest counterexample to each property.
    steps: Vec<Option<usize>>,
    states: u64,
    interchangeable: String,
}

/// `None` if the script has more than `states_max` states.
fn search(text: &str, is_reduced: bool, states_max: u64) -> Option<Searched> {
    let scenario = own_scripts::scenario(text).unwrap_or_else(|e| panic!("{}", e.with_line(text)));
    let budget = Budget::parse(&own_scripts::budget(text).unwrap_or_default()).expect(text);
    let (symmetry, relevant_only) = (is_reduced, is_reduced);
    let settings = Settings { symmetry, relevant_only, states_max, ..Settings::default() };
    let scope = SearchScope { events: 0, budget, wanted: None };
    let mut search = search_violation(&valid(&scenario), scope, settings).expect(text);
    while search.status() == SearchStatus::Running {
        search.advance(BLOCK, 1);
    }
    let steps = search.findings().into_iter().map(|finding| finding.run.map(|run| run.len()));
    (search.status() == SearchStatus::Exhausted).then(|| Searched {
        steps: steps.collect(),
        states: search.counts().distinct,
        interchangeable: search.reductions().interchangeable.join(" "),
    })
}

/// The search with and without reductions, which must agree.
fn both(text: &str, states_max: u64) -> Option<(Searched, Searched)> {
    let plain = search(text, false, states_max)?;
    let reduced = search(text, true, states_max).unwrap_or_else(|| panic!("more states: {text}"));
    assert_eq!(reduced.steps, plain.steps, "{text}");
    Some((plain, reduced))
}

/// A client that waits for a majority of three servers.
fn quorum(server: &str, more: &str) -> String {
    format!(
        "node Client {{
           let acks = set()
           on request {{ send Put() to Server }}
           on Ack() from s {{
             if acks.size < 2 {{ acks.add(s); if acks.size == 2 {{ answer 1 }} }}
           }}
         }}
         node Server * 3 {{ let has = false; on Put() {{ has = true; reply Ack() }}; {server} }}
         always \"stored\": answers.size == 0 || Server.count(s => s.has) >= 2
         ask C
         {more}"
    )
}

#[test]
fn only_nodes_that_nothing_tells_apart_are_exchanged() {
    let rows = [
        ("", "", "S1 S2 S3"),
        ("on start { send Ack() to Client }", "", "S1 S2 S3"),
        ("on start { send Ack() to Client }", "network ordered", "S1 S2 S3"),
        ("", "always \"x\": !S1.has", "S2 S3"),
        ("", "always \"x\": !Server[2].has", "S1 S2"),
        ("on request { }", "ask S2", "S1 S3"),
        ("badge Server.indexOf(me)", "", ""),
        ("", "always \"x\": !Server.first.has", ""),
        ("", "always \"x\": Client.acks.all(s => s <= Server.filter(t => t.has).min)", ""),
        ("on start { if me > others.max { send Ack() to Client } }", "", ""),
        (
            "",
            "node Peer * 2 { on request { if me < others.max { answer 2 } } }\nask P1, P2",
            "S1 S2 S3",
        ),
    ];
    for (server, more, expected) in rows {
        let text = quorum(server, more);
        let (_, reduced) = both(&text, 100_000).expect(&text);
        assert_eq!(reduced.interchangeable, expected, "{text}");
    }
}

#[test]
fn a_goal_that_tells_nodes_apart_is_judged_for_each_of_them() {
    let holds = |goal: &str| {
        let text = format!(
            "node Lock {{ let owner = none; on Take() {{ owner = owner ?? sender }} }}
             node Client * 2 {{ on start {{ send Take() to Lock }} }}
             eventually \"taken\": {goal}"
        );
        let scenario = own_scripts::scenario(&text).expect(&text);
        let make = |params: &_| OwnProtocol::from_params(params).map(DynProtocol::new);
        let scope = SearchScope { events: 0, budget: Budget::parse("").expect(""), wanted: None };
        let model = violation_search::model(&scenario, make, scope).expect(&text);
        let mut search =
            LivenessSearch::new(model, Settings { symmetry: true, ..Settings::default() });
        while search.status() == SearchStatus::Running {
            search.advance(BLOCK);
        }
        matches!(search.outcome(), Liveness::Holds)
    };
    let goals = ["Lock.owner", "Lock.owner == Client.first", "Lock.owner == Client.last"];
    assert_eq!(goals.map(holds), [true, false, false]);
}

#[test]
fn a_reply_that_comes_after_the_answer_is_left_out() {
    let text = quorum("badge Server.indexOf(me)", "");
    let (plain, reduced) = both(&text, 1_000).expect("a small script");
    assert!(reduced.states < plain.states, "{reduced:?} {plain:?}");
}

const VALUES: &[&str] =
    &["me", "sender", "x", "last", "seen.size", "seen.max", "log.first", "others.first", "N1", "1"];
const CONDITIONS: &[&str] = &[
    "true",
    "last == none",
    "x == me",
    "seen.size < 1",
    "!seen.has(sender)",
    "sender > me",
    "log.size < 1",
    "x != last",
];
const PROPERTIES: &[&str] = &[
    "always \"#\": N.count(n => n.last != none) < 2",
    "always \"#\": N.all(n => n.last != n)",
    "always \"#\": N.all(n => n.seen.size + n.log.size < 1)",
    "always \"#\": answers.size < 1 || H.last != none",
    "always \"#\": N.map(n => n.log.size).isSorted",
    "always \"#\": N.last.last == none",
    "always \"#\": N[1].seen.size <= N[0].seen.size",
    "final \"#\": N.find(n => n.last != none)",
    "final \"#\": answers.map(a => a[1]).max",
];

/// A handler's body, which may send the message `next`. Most of its values are symmetric.
fn body(chance: &mut Chance, next: Option<&str>) -> String {
    let mut statements = Vec::new();
    for _ in 0..chance.between(1, 2) {
        let known = if chance.one_in(4) { VALUES.len() } else { 5 };
        let value = chance.pick(&VALUES[..known]);
        let statement = match (chance.between(0, 6), next) {
            (0 | 1, Some(next)) => format!("reply {next}({value})"),
            (2, Some(next)) => format!("send {next}({value}) to {}", chance.pick(&["H", "me"])),
            (3, _) => format!("answer {value}"),
            (4, _) => format!("log.push({value})"),
            (5, _) => String::from("seen.add(sender)"),
            _ => format!("last = {value}"),
        };
        statements.push(format!("if {} {{ {statement} }}", chance.pick(CONDITIONS)));
    }
    statements.join("; ")
}

/// Three nodes and a hub, whose messages form no cycle, so that the states are finite.
fn generated(chance: &mut Chance) -> String {
    let mut text = String::new();
    for (node, to) in [("N * 3", *chance.pick(&["others", "H"])), ("H", "N")] {
        let storage = chance.pick(&["let", "let", "disk"]);
        let begin = if chance.one_in(4) { "start" } else { "request" };
        let asked = if begin == "start" { "on request { }" } else { "" };
        let (first, second) = (body(chance, Some("B")), body(chance, None));
        text += &format!(
            "node {node} {{\n{storage} last = none\nlet seen = set(), log = []\n{asked}\n\
             on {begin} {{ send A(me) to {to} }}\n\
             on A(x) {{ {first} }}\non B(x) {{ {second} }}\n}}\n"
        );
    }
    for name in ["first", "second"] {
        text += &format!("{}\n", chance.pick(PROPERTIES).replace('#', name));
    }
    let asked = chance.pick(&["H", "H", "N2", "N1, N3", "N1, N2, N3"]);
    let budget = chance.pick(&["", "", "lose=1", "duplicate=1", "crash=1", "cut=1"]);
    let network = chance.pick(&["", "", "network ordered"]);
    format!("{text}ask {asked}\nsearch {budget}\n{network}")
}

mod thorough {
    use super::*;

    /// Without reductions it has 1,264,282 states, and the built-in Paxos has 32,301 with them.
    #[test]
    fn the_paxos_script_has_about_as_many_states_as_the_built_in_one() {
        let scenario = (catalog::entry("own.paxos").expect("a story").make)();
        let found = search(own_scripts::text(&scenario), true, 100_000).expect("fewer states");
        assert_eq!((found.states, found.interchangeable.as_str()), (35_534, "A1 A2 A3"));
        assert!(found.steps.iter().all(Option::is_none));
    }

    #[test]
    fn generated_scripts_have_the_same_verdicts_with_and_without_reductions() {
        let (scripts, states_max) =
            if slow::is_asked_for() { (3_000, 50_000) } else { (150, 1_500) };
        let (mut symmetric, mut asymmetric, mut violated) = (0, 0, 0);
        for seed in 0..scripts {
            let text = generated(&mut Chance::new(seed));
            let Some((plain, reduced)) = both(&text, states_max) else { continue };
            let is_symmetric = !reduced.interchangeable.is_empty();
            symmetric += u64::from(is_symmetric && reduced.states < plain.states);
            asymmetric += u64::from(!is_symmetric);
            violated += u64::from(is_symmetric && plain.steps.iter().any(Option::is_some));
        }
        let counts = [symmetric, asymmetric, violated];
        println!("symmetric, asymmetric, and symmetric with a violation: {counts:?}");
        assert!(counts.iter().all(|count| *count >= scripts / 20), "{counts:?}");
    }
}
