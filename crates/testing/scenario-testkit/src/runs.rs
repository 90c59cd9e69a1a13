//! Runs of scenarios, for the tests of every protocol: opened, changed, finished and judged.

use splitbrain_base::lang::Lang;
use splitbrain_catalog::{self as catalog, PROTOCOLS};
use splitbrain_narration::highlights::Highlights;
use splitbrain_presentation::comparison::Played;
use splitbrain_presentation::player::Player;
use splitbrain_presentation::verdict::settling::{EndState, settling};
use splitbrain_scenario::link;
use splitbrain_scenario::registry::{self, ProtocolInfo};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario::validate::ValidScenario;
use splitbrain_sim::fault::{Fault, TimedFault};
use splitbrain_sim::params::ParamSpec;
use splitbrain_sim::time::Time;

pub fn info(id: &str) -> &'static ProtocolInfo {
    registry::find(PROTOCOLS, id).unwrap_or_else(|| panic!("{id} is not in the catalog"))
}

pub fn open(payload: &str) -> Scenario {
    link::decode(payload, PROTOCOLS)
        .unwrap_or_else(|e| panic!("{payload}: {e}"))
        .scenario
        .to_scenario()
}

pub fn valid(scenario: &Scenario) -> ValidScenario {
    catalog::validate(scenario.clone()).expect("a well-formed scenario")
}

pub fn link_of(scenario: &Scenario) -> String {
    link::encode(&valid(scenario), None, PROTOCOLS).expect("no story of its own")
}

fn spec(scenario: &Scenario, key: &str) -> &'static ParamSpec {
    let specs = info(scenario.protocol).specs;
    specs.iter().find(|spec| spec.key == key).unwrap_or_else(|| panic!("no parameter {key}"))
}

pub fn set(scenario: &mut Scenario, key: &str, value: &str) {
    let specs = info(scenario.protocol).specs;
    scenario.params.set(specs, key, value).expect("a value that the spec allows");
}

pub fn number(scenario: &Scenario, key: &str) -> u64 {
    scenario.params.number(spec(scenario, key)).into()
}

pub fn finished(scenario: &Scenario) -> Box<dyn Player> {
    let mut player = catalog::open(scenario).expect("well-formed");
    while !player.advance(1 << 12).finished {}
    player
}

/// The run of a scenario, grown as the page grows it, and how it ends.
pub fn grown(scenario: &Scenario) -> (Box<dyn Player>, EndState) {
    let mut player = finished(scenario);
    loop {
        let end = settling(&*player).expect("a simulated run");
        if end.state != EndState::Unfinished {
            return (player, end.state);
        }
        player.lengthen(end.next_length);
        while !player.advance(1 << 12).finished {}
    }
}

/// A script's scenario with these faults, each at a time in ms.
pub fn scripted(text: &str, faults: &[(u64, Fault)]) -> Scenario {
    let scenario = catalog::own_scripts::scenario(text);
    let scenario = scenario.unwrap_or_else(|error| panic!("{}", error.with_line(text)));
    let timed =
        |(ms, fault): &(u64, Fault)| TimedFault { at: Time::from_ms(*ms), fault: fault.clone() };
    Scenario { faults: faults.iter().map(timed).collect(), ..scenario }
}

/// All highlights of a run, a line each.
pub fn told(player: &dyn Player, lang: Lang) -> String {
    let highlights = Highlights::of(player);
    let lines = highlights.all().iter().map(|one| one.text().get(lang).to_string());
    lines.collect::<Vec<_>>().join("\n")
}

pub fn finished_sides(scenario: &Scenario) -> Vec<Played> {
    let mut sides = catalog::open_sides(&valid(scenario)).expect("well-formed");
    for side in &mut sides {
        while !side.player.advance(1 << 16).finished {}
    }
    sides
}

/// Properties violated in a finished run, safety first.
pub fn violated_in(player: &dyn Player) -> Vec<&'static str> {
    let violations = player.violations(Lang::En).into_iter();
    violations.map(|one| player.cluster().properties[one.property].property.name).collect()
}

pub fn violated(scenario: &Scenario) -> Vec<&'static str> {
    violated_in(&*finished(scenario))
}

/// The run violates no property but those `but`.
pub fn assert_violates_nothing(scenario: &Scenario, but: &[&str]) {
    let broken: Vec<&str> =
        violated(scenario).into_iter().filter(|property| !but.contains(property)).collect();
    assert!(broken.is_empty(), "properties {broken:?} broken by {}", link_of(scenario));
}
