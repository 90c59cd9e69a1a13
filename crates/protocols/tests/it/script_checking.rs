//! What a script tells the model checker: assumptions, examples, and what never ran.

use std::fs;

use splitbrain_base::lang::Lang;
use splitbrain_catalog::own_scripts;
use splitbrain_explorer::budget::Budget;
use splitbrain_explorer::exploration::{Exploration, TypedExploration};
use splitbrain_explorer::protocol_model::ProtocolModel;
use splitbrain_explorer::settings::{BLOCK, SearchStatus, Settings};
use splitbrain_presentation::script::view::ScriptView;
use splitbrain_protocols::own::OwnProtocol;
use splitbrain_scenario::gallery::build::{add_fault, crash};
use splitbrain_scenario::registry;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario_testkit::runs::{finished, valid, violated};
use splitbrain_sim::assumptions::Assumptions;
use splitbrain_sim::protocol::{Configured, Property, Protocol};
use splitbrain_sim::time::Span;
use splitbrain_sim::world::network::{Latency, Network};
use splitbrain_testkit::repo_path;

fn scenario(text: &str) -> Scenario {
    own_scripts::scenario(text).unwrap_or_else(|error| panic!("{}", error.with_line(text)))
}

fn protocol(text: &str) -> OwnProtocol {
    OwnProtocol::from_params(&scenario(text).params).expect(text)
}

/// Searches a script within its budget, and returns the steps that violate each property.
fn search(protocol: &OwnProtocol, properties: &[Property]) -> Vec<Option<usize>> {
    let text = &*protocol.program.script.text;
    let setup = registry::setup_of(protocol.clone(), &scenario(text)).expect(text);
    let requests = setup.requests.into_iter().map(|(_, node, request)| (node, request)).collect();
    let budget = Budget::parse(&own_scripts::budget(text).unwrap_or_default()).expect(text);
    let names = properties.iter().map(|property| property.name).collect();
    let model = ProtocolModel::new(setup.protocol, requests, budget, names, Vec::new());
    let settings = Settings { symmetry: true, relevant_only: true, ..Settings::default() };
    let mut search = TypedExploration::of_protocol(model, settings);
    while search.status() == SearchStatus::Running {
        search.advance(BLOCK, 1);
    }
    (0..properties.len()).map(|index| search.run(index).map(|steps| steps.len())).collect()
}

#[test]
fn assumptions_reach_the_search_and_the_network_of_the_run() {
    let text = "node A { }\nnetwork ordered, delay 0..10\ndrift 2.5%\nsearch untimed";
    let delay = Some(Span::between(0, 10_000));
    let expected = Assumptions { untimed: true, delay, drift_permille: 25, connections: true };
    assert_eq!(protocol(text).assumptions(), expected);
    assert_eq!(protocol("node A { }").assumptions(), Assumptions::default());
    let link = scenario(text).network.default;
    assert_eq!((link.fifo, link.latency), (true, Latency::Uniform { min_us: 0, max_us: 10_000 }));
    let edited = |from: &Scenario, text| own_scripts::with_text(from, text).expect(text).network;
    assert_eq!(edited(&scenario(text), "node A { }"), Network::default());
    assert_eq!(edited(&scenario("node A { }"), text), scenario(text).network);
    let mut by_hand = scenario("node A { }");
    by_hand.network.default.fifo = true;
    assert_eq!(edited(&by_hand, "node B { }"), by_hand.network);
}

const COUNTER: &str = "node Client { on request { send Add() to Server } }
node Server { let n = 0; on Add() { n += 1 } }
always \"at most two\": Server.n <= 2
eventually \"counted\": Server.n > 0
ask C
search duplicate=1
";

#[test]
fn examples_are_violations_of_a_protocol_of_their_own() {
    let text =
        format!("{COUNTER}sometimes \"twice\": Server.n == 2\nsometimes \"no\": Server.n > 2");
    let script = protocol(&text);
    let (examples, properties) = script.examples().expect("two");
    assert_eq!(properties, [Property::safety("twice"), Property::safety("no")]);
    assert_eq!(search(&examples, &properties), [Some(4), None]);
    assert_eq!(search(&script, &properties), [None, None]);
    assert_ne!(script, examples);
    assert_eq!(protocol(COUNTER).examples(), None);
    let lines = ["at most two", "counted", "no", "other"].map(|name| script.line_of(name));
    assert_eq!(lines, [Some(3), Some(4), Some(8), None]);
    let hash = |text: &str| finished(&scenario(text)).trace_hash();
    assert_eq!(hash(&text), hash(COUNTER));
}

#[test]
fn an_error_in_an_example_is_reported_unless_a_crash_explains_it() {
    let violations = |condition: &str| {
        let mut scenario =
            scenario(&format!("node Server {{ let n = 0 }}\nsometimes \"x\": {condition}"));
        add_fault(&mut scenario, 50, crash(0));
        violated(&scenario)
    };
    assert_eq!(violations("Server.n + [1] == 2"), ["The script runs"]);
    assert_eq!(violations("Server.n + 1 == 2"), Vec::<&str>::new());
}

fn warnings(text: &str) -> Vec<String> {
    let script = protocol(text);
    script.watch_coverage();
    search(&script, &[]);
    let warnings = script.warnings().into_iter();
    warnings.map(|one| format!("{}: {}", one.line.expect("a line"), one.text.en)).collect()
}

#[test]
fn what_never_ran_is_named_with_its_line() {
    let text = "const fixed = false
        node Client {
          on request { send Add(1) to Server }
          on Done() { }
          on Late() { if me { note 1 } }
          timer retry(10) { }
        }
        node Server {
          let n = 0
          fn add(by) { if by > 1 { return }; n += by; reply Done() }
          on Add(by) {
            if fixed && n > 0 { return }
            if n == 0 { add(by) } else if fixed { note 1 }
            if n < 2 { note 2 }
            else { reply Late() }
          }
        }
        ask C";
    let expected = [
        "5: \"on Late\" of Client never ran",
        "6: \"timer retry\" of Client never ran",
        "10: a branch never ran, because \"by > 1\" was never true",
        "14: a branch never ran, because \"n < 2\" was never false",
    ];
    assert_eq!(warnings(text), expected);
    assert_eq!(warnings(COUNTER), Vec::<String>::new());
    let unasked = warnings(&COUNTER.replace("ask C", ""));
    assert!(unasked[0].starts_with("1: the script handles requests, but has no \"ask\""));
    assert_eq!(unasked.len(), 3);
}

#[test]
fn evidence_names_each_value_once_and_explains_the_none_of_a_crashed_node() {
    let told = |condition: &str, lang| {
        let text = format!("node A * 2 {{ let money = 1 }}\nalways \"x\": {condition}");
        let mut scenario = scenario(&text);
        add_fault(&mut scenario, 5, crash(1));
        finished(&scenario).violations(lang).remove(0).text
    };
    assert_eq!(told("A1.money == none || A1.money > 1", Lang::En), "A1.money = 1");
    let down = "(A2 is down, so its memory is none)";
    assert_eq!(told("A.all(a => a.money >= 0)", Lang::En), format!("A2.money = none {down}"));
    assert!(told("A1.money + A2.money", Lang::En).ends_with(down));
    assert!(told("A.all(a => a.money >= 0)", Lang::Zh).contains("A2 已宕机"));
    assert_eq!(told("A2.money", Lang::En), format!("A2.money = none {down}"));
}

/// Their verdicts are tested with the model checker.
#[test]
fn every_design_runs_and_is_fixed_by_a_constant() {
    let files = fs::read_dir(repo_path("tests/designs")).expect("the designs");
    let paths = files.map(|file| file.expect("a file").path());
    let paths: Vec<_> =
        paths.filter(|path| path.extension().is_some_and(|it| it == "sb")).collect();
    assert_eq!(paths.len(), 11);
    for path in paths {
        let text = fs::read_to_string(&path).expect("a script");
        let fixed = own_scripts::with_constants(&text, &[("fixed", "true")]).expect(&text);
        assert_eq!(violated(&valid(&scenario(&fixed))), Vec::<&str>::new(), "{path:?}");
    }
}
