//! Ten times the requests cost at most twenty times the work and the memory, except where a listed
//! reason makes it quadratic. Work is counted, not timed. `scale` varies the number of nodes.

use ::splitbrain_catalog as catalog;
use splitbrain_experiment_runs::read_experiment;
use splitbrain_presentation::dyn_protocol::DynProtocol;
use splitbrain_presentation::export;
use splitbrain_presentation::export::Format;
use splitbrain_presentation::player::Player;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario_testkit::generate::{anything, scenario};
use splitbrain_scenario_testkit::runs::info;
use splitbrain_sim::protocol::{Effect, Protocol};
use splitbrain_sim::recording::run::Run;
use splitbrain_sim::scheduler::{Simulation, SimulationConfig};
use splitbrain_sim::time::Time;

use crate::memory::{bytes_allocated, with_bytes};

const GROWTH_MAX: usize = 20;
const QUADRATIC_GROWTH_MAX: usize = 120;
/// With a request every 100 ms, runs of these lengths have 30 and 300.
const LENGTHS_MS: [u32; 2] = [3_400, 31_000];

/// What is quadratic, and why. `docs/performance.md` says the same.
const QUADRATIC: [(&str, &str); 2] = [
    ("ring chain backup", "the text of each write to a disk lists all that is on it"),
    (
        "own isolation locking percolator hybrid spanner broadcast sequencer crdt opcounter kafka \
         consumer outbox saga snapshot consistency own.lease own.lamport own.late own.quorum \
         own.adopt own.producer",
        "it keeps a value that grows with each request, which a change copies or a property reads",
    ),
];
/// Its property compares all pairs after every event, and soon runs out of steps.
const CUBIC: &str = "own.vector";

/// A run without faults under a steady load; `None` if no node takes requests.
fn loaded(name: &str, until_ms: u32) -> Option<Scenario> {
    match read_experiment(&format!("{name}?load=100&until={until_ms}&f=none&runs=1")) {
        Ok(experiment) => Some(experiment.run(0, 1).0),
        Err(error) if error.to_string().contains("no node here takes requests") => None,
        Err(error) => panic!("{name}: {error}"),
    }
}

fn erased(scenario: &Scenario) -> SimulationConfig<DynProtocol> {
    catalog::setup_of(scenario).expect("a valid scenario")
}

fn finished(scenario: &Scenario) -> Box<dyn Player> {
    let mut player = catalog::open(scenario).expect("a valid scenario");
    while !player.advance(u32::MAX).finished {}
    player
}

/// Every protocol and topic, and one story of each other script.
fn names() -> Vec<&'static str> {
    let mut names: Vec<&str> = catalog::PROTOCOLS.iter().map(|info| info.id).collect();
    names.extend(catalog::sandboxes::sandboxes().iter().map(|sandbox| sandbox.name));
    let mut scripts = Vec::new();
    for entry in info("own").entries().filter(|entry| entry.is_listed()) {
        let params = (entry.make)().params;
        let script = params.changed().map(|(_, value)| value.to_string()).max_by_key(String::len);
        if catalog::sandboxes::sandbox_of(entry.id).is_none() && !scripts.contains(&script) {
            scripts.push(script);
            names.push(entry.id);
        }
    }
    names
}

/// The bytes that the page's player holds after a run, the bytes that the run allocates, and a
/// script's steps. A built-in protocol also prints the run, for which it has code of its own.
fn costs(scenario: &Scenario) -> [usize; 3] {
    let (mut held, mut steps) = (0, 0);
    let allocated = bytes_allocated(|| {
        let (player, bytes) = with_bytes(|| finished(scenario));
        (held, steps) = (bytes as usize, player.steps_taken() as usize);
        if player.script().is_none() {
            assert!(!player.timeline().is_empty());
        }
    });
    [held, allocated, steps]
}

#[test]
fn a_script_with_few_snapshots_takes_less_memory_for_the_same_run() {
    let scenario = loaded("consumer", 10_000).expect("a broker");
    let (many, many_bytes) = with_bytes(|| Run::new(erased(&scenario)).finish());
    let (few, few_bytes) = with_bytes(|| Run::with_few_snapshots(erased(&scenario)).finish());
    assert_eq!(few.latest().hash(), many.latest().hash());
    assert_eq!(few.replay(1_000), many.replay(1_000));
    assert!(few_bytes < many_bytes * 2 / 3, "{few_bytes} with few, {many_bytes} with many");
}

#[test]
fn the_history_of_a_script_is_exported_in_one_replay() {
    // The first records transactions, and the history of the second has its answers.
    for name in ["isolation", "outbox"] {
        let scenario = loaded(name, LENGTHS_MS[0]).expect("clients");
        let setup = erased(&scenario);
        let mut sim = Simulation::new(&setup);
        while sim.step(&setup).is_some() {}
        let once = setup.protocol.hooks().map(|hooks| hooks.steps_taken()).expect("a script");

        let player = finished(&scenario);
        let before = player.steps_taken();
        let whole = export::part(&*player, Time::ZERO, scenario.until);
        assert!(Format::History.write(&*player, whole).contains(":type :ok"), "{name}");
        let steps = player.steps_taken() - before;
        assert!(steps <= once + once / 10, "{name}: {steps} steps, but a replay takes {once}");
    }
}

#[test]
fn a_disk_of_pbft_reads_the_same_whichever_disks_were_shown_before() {
    let mut writes = 0;
    for seed in 0..20 {
        let scenario = scenario(seed, &anything(info("pbft")));
        let setup = erased(&scenario);
        let mut sim = Simulation::new(&setup);
        for event in std::iter::from_fn(|| sim.step(&setup)).take(1_000) {
            if let (Some(node), Some(Effect::Persist(record))) =
                (event.kind.node(), event.effects.last())
            {
                let first_time = erased(&scenario).protocol.disk(node, record);
                assert_eq!(setup.protocol.disk(node, record), first_time, "seed {seed}");
                writes += 1;
            }
        }
    }
    assert!(writes > 200, "{writes} writes");
}

mod thorough {
    use super::*;

    #[test]
    fn ten_times_the_requests_cost_at_most_twenty_times_as_much() {
        let (mut wrong, mut measured) = (Vec::new(), 0);
        for name in names().into_iter().filter(|name| *name != CUBIC) {
            let [Some(short), Some(long)] = LENGTHS_MS.map(|ms| loaded(name, ms)) else { continue };
            let is_listed = QUADRATIC.iter().any(|(all, _)| all.split(' ').any(|it| it == name));
            let most = if is_listed { QUADRATIC_GROWTH_MAX } else { GROWTH_MAX };
            let (short, long) = (costs(&short), costs(&long));
            // Only what a script keeps may grow faster. A built-in protocol's texts are not kept.
            let most_held = if short[2] == 0 { GROWTH_MAX } else { most };
            let grows_more = short.iter().zip(long).any(|(short, long)| long > most * short);
            if grows_more || long[0] > most_held * short[0] {
                wrong.push(format!("{name}: {short:?} became {long:?}"));
            }
            measured += 1;
        }
        assert!(wrong.is_empty(), "{wrong:#?}");
        assert!(measured > 50, "only {measured} take requests");
    }
}
