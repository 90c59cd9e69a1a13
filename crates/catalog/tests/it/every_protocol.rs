//! What the kernel promises a protocol's author, checked for each protocol of the catalog on
//! generated scenarios. A protocol that is added there is checked here without another line.

use std::fs;
use std::path::Path;

use splitbrain_catalog::{self as catalog, PROTOCOLS};
use splitbrain_presentation::dyn_protocol::DynProtocol;
use splitbrain_presentation::playback::Playback;
use splitbrain_presentation::player::Player;
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_protocols::atomic_commit::two_phase::TwoPhase;
use splitbrain_protocols::hash_ring::HashRing;
use splitbrain_protocols::raft::Raft;
use splitbrain_scenario::comparison;
use splitbrain_scenario::gallery::Gallery;
use splitbrain_scenario::registry::{self, ProtocolInfo};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario_testkit::generate::{Plan, anything, scenario};
use splitbrain_scenario_testkit::runs::{finished, link_of, scripted};
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::{Configured, NodeId, Protocol};
use splitbrain_sim::scheduler::{Simulation, SimulationConfig};
use splitbrain_sim::time::Time;
use splitbrain_sim::world::World;
use splitbrain_sim::world::action::{Action, FaultBudget};
use splitbrain_testkit::slow;

use crate::edits::shown;

/// Generated runs of each protocol and property; three times as many with `SLOW_TESTS=1`.
const RUNS: u64 = 40;

/// Of each protocol.
const LINKS_FOR_BROWSERS: u64 = 36;

fn plan(info: &ProtocolInfo) -> Plan<'_> {
    Plan { until: Time::from_ms(400), ..anything(info) }
}

fn config(scenario: &Scenario) -> SimulationConfig<DynProtocol> {
    catalog::setup_of(scenario).unwrap_or_else(|error| panic!("{error}: {}", link_of(scenario)))
}

/// Each action of the timed run must be enabled in the untimed relation, and lead to the same
/// world. Returns the actions.
pub fn assert_included<P: Protocol>(config: &SimulationConfig<P>, case: &str) -> Vec<Action<P>> {
    let mut simulation = Simulation::new(config);
    simulation.record_actions();
    let requests = config.requests.iter().map(|(_, node, request)| (*node, request.clone()));
    let (mut world, _) = World::new(&config.protocol, requests, FaultBudget::UNLIMITED);
    while simulation.step(config).is_some() {}
    let mut path = simulation.take_actions();
    if config.protocol.hooks().and_then(|hooks| hooks.reliable_links()).is_some() {
        path = with_drops_before_lost_disks(path);
    }
    for (done, action) in path.iter().enumerate() {
        // A clock's reading is data that the schedulers supply, not a choice among actions.
        let is_tick = matches!(action, Action::Tick { .. });
        assert!(
            is_tick || world.enabled().contains(action),
            "{case}: {action:?} is not enabled after {:#?}",
            &path[..done]
        );
        world.apply(&config.protocol, action);
    }
    // A reliable link's lost messages and duplicates are no steps of the relation.
    if config.protocol.hooks().and_then(|hooks| hooks.reliable_links()).is_none() {
        let mut flying: Vec<_> = simulation.flights().map(|(_, flight)| &flight.envelope).collect();
        flying.sort();
        let in_flight =
            world.in_flight().flat_map(|(envelope, count)| (0..count).map(move |_| envelope));
        // A FIFO link lists its messages in the order of sending.
        let mut in_flight: Vec<_> = in_flight.collect();
        in_flight.sort();
        assert_eq!(in_flight, flying, "{case}");
    }
    assert_eq!(world.for_timed_run(), *simulation.world(), "{case}");
    path
}

/// The actions on reliable links, with each loss moved before the restart at which its sender lost
/// its disk. The relation loses such messages while the sender is down, the newest first. A timed run
/// gives them up later and the oldest first, which no node can tell apart.
fn with_drops_before_lost_disks<P: Protocol>(actions: Vec<Action<P>>) -> Vec<Action<P>> {
    let mut path: Vec<Action<P>> = Vec::new();
    for action in actions {
        let mut position = path.len();
        if let Action::Drop(envelope) = &action {
            let lost_disk = Action::Restart { node: envelope.from, disk_lost: true };
            position = path.iter().rposition(|earlier| *earlier == lost_disk).unwrap_or(position);
            while position > 0 && matches!(path[position - 1], Action::Drop(_)) {
                position -= 1;
            }
        }
        path.insert(position, action);
    }
    path
}

/// Takes out one fault after the other: every event before its time must stay as it was.
pub fn assert_faults_change_nothing_before_them<P: Protocol>(
    config: &SimulationConfig<P>,
    case: &str,
) {
    let mut simulation = Simulation::new(config);
    let events: Vec<_> = std::iter::from_fn(|| simulation.step(config)).collect();
    for index in 0..config.faults.len() {
        let mut without = config.clone();
        let removed = without.faults.remove(index);
        let mut simulation = Simulation::new(&without);
        let mut step = || simulation.step(&without).filter(|event| event.time < removed.at);
        for event in events.iter().take_while(|event| event.time < removed.at) {
            assert_eq!(step().as_ref(), Some(event), "{case}, without fault {index}");
        }
        assert_eq!(step(), None, "{case}, without fault {index}");
    }
}

/// Compares a player that knows the protocol's types with the catalog's, which has erased them.
fn assert_same_when_typed<P: ProtocolView + Configured>(scenario: &Scenario) {
    let case = link_of(scenario);
    let untyped = finished(scenario);
    let mut typed = Playback::new(registry::setup::<P>(scenario).expect(&case));
    while !typed.advance(1 << 12).finished {}
    assert_eq!(untyped.trace_hash(), typed.trace_hash(), "{case}");
    assert_eq!(shown(&*untyped, scenario.seed), shown(&typed, scenario.seed), "{case}");
}

/// Generated runs and all stories of a protocol.
fn assert_all_same_when_typed<P: ProtocolView + Configured + Gallery>() {
    let info = &ProtocolInfo::of::<P>();
    for seed in slow::seeds(RUNS) {
        assert_same_when_typed::<P>(&scenario(seed, &plan(info)));
    }
    for entry in info.entries() {
        let sides = comparison::parts(&(entry.make)(), PROTOCOLS).expect(entry.id);
        for side in sides.iter().filter(|side| side.scenario.protocol == info.id) {
            assert_same_when_typed::<P>(&side.scenario);
        }
    }
}

#[test]
fn messages_that_are_lost_with_their_senders_disk_are_lost_in_the_untimed_relation() {
    for network in ["reliable", "reliable, ordered"] {
        let text = format!(
            "network {network}
             node Receiver {{ on Note(n) {{ note n }} }}
             node Sender {{
               on request go {{ send Note(1) to Receiver; send Note(2) to Receiver; answer true }}
             }}
             ask Sender go at 5"
        );
        let (receiver, sender) = (NodeId(0), NodeId(1));
        let faults = [
            (1, Fault::Crash { node: receiver }),
            (50, Fault::Crash { node: sender }),
            (60, Fault::RestartDiskLost { node: sender }),
        ];
        let path = assert_included(&config(&scripted(&text, &faults)), network);
        assert_eq!(path.iter().filter(|action| matches!(action, Action::Drop(_))).count(), 2);
    }
}

mod thorough {
    use super::*;

    #[test]
    fn every_timed_run_is_a_path_of_the_untimed_relation() {
        for info in PROTOCOLS {
            for seed in slow::seeds(RUNS) {
                let scenario = scenario(seed, &plan(info));
                assert_included(&config(&scenario), &link_of(&scenario));
            }
        }
    }

    #[test]
    fn taking_out_a_fault_changes_nothing_before_it() {
        for info in PROTOCOLS {
            for seed in slow::seeds(RUNS) {
                let scenario = scenario(seed, &plan(info));
                let config = config(&scenario);
                assert_faults_change_nothing_before_them(&config, &link_of(&scenario));
            }
        }
    }

    /// A few protocols are enough for what is written once for all of them, and a player for each would
    /// take long to compile.
    #[test]
    fn a_run_does_not_depend_on_whether_its_types_are_known() {
        assert_all_same_when_typed::<TwoPhase>();
        assert_all_same_when_typed::<HashRing>();
        assert_all_same_when_typed::<Raft>();
    }

    /// Generated scenarios say every word that the page offers, and clients are answered.
    #[test]
    fn generated_scenarios_ask_what_each_protocol_understands() {
        for info in PROTOCOLS {
            let player = finished(&(info.plain)());
            let forms = player.cluster().requests.iter();
            let mut unsaid: Vec<&str> = forms.flat_map(|form| form.offers.clone()).collect();
            let mut answered = 0;
            for seed in 0..RUNS {
                let scenario = scenario(seed, &plan(info));
                unsaid.retain(|word| {
                    scenario.requests.iter().all(|asked| asked.word.as_str() != *word)
                });
                answered += u64::from(finished(&scenario).timeline().contains("answers "));
            }
            assert!(unsaid.is_empty(), "{}: nobody says {unsaid:?}", info.id);
            assert!(answered > 0, "{}: no client is ever answered", info.id);
        }
    }

    /// Writes `target/tmp/random-links.txt`, a link on each line: the browsers' tests run them as well,
    /// and compare with what the native program prints.
    #[test]
    fn links_for_browsers() {
        let mut links = String::new();
        for info in PROTOCOLS {
            for seed in 0..LINKS_FOR_BROWSERS {
                links += &link_of(&scenario(seed, &plan(info)));
                links.push('\n');
            }
        }
        let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("random-links.txt");
        fs::write(path, links).expect("the folder for the tests' files");
    }
}
