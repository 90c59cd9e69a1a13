//! Generated schedules of requests and faults, for every built-in protocol and for scripts.
//!
//! A schedule is a function of a fault model and a seed. It is generated while it runs, so that
//! faults can be aimed at single messages, and the result is an ordinary scenario with a link.

mod byzantine;
pub mod models;
mod nemesis;
pub mod scripts;
pub mod verdict;
pub mod workload;

use std::fmt::{self, Display, Write};

use splitbrain_catalog::setup_of;
use splitbrain_explorer::shrink::smallest;
use splitbrain_presentation::dyn_protocol::DynProtocol;
use splitbrain_scenario::scenario::{Scenario, TimedRequest};
use splitbrain_scenario::validate;
use splitbrain_sim::event::Event;
use splitbrain_sim::fault::{Fault, MessageName};
use splitbrain_sim::protocol::Protocol;
use splitbrain_sim::scheduler::SimulationConfig;
use splitbrain_sim::time::Time;
use splitbrain_sim::world::network::{DiskConfig, Latency, Network};
use splitbrain_testkit::chance::Chance;
use splitbrain_testkit::slow;

use crate::runs::{info, number, set};
use crate::schedules::byzantine::Adversary;
use crate::schedules::models::{FaultModel, LostDisks, Timing};
use crate::schedules::nemesis::{NEWS_US, Nemesis};
use crate::schedules::verdict::{Failure, Verdict};
use crate::schedules::workload::Requests;

/// Round trips stay shorter than any lease, or nothing could make progress.
const LATENCIES: [Latency; 4] = [
    Latency::Fixed { us: 5_000 },
    Latency::Uniform { min_us: 1_000, max_us: 4_000 },
    Latency::Uniform { min_us: 1_000, max_us: 14_000 },
    Latency::Uniform { min_us: 8_000, max_us: 14_000 },
];

/// Returns the number of schedules that a test is to run: `FAULT_SCHEDULES`, if that is set.
pub fn count(usual: u64) -> u64 {
    let wanted = std::env::var("FAULT_SCHEDULES").ok();
    wanted.map_or(slow::cases(usual), |count| count.parse().expect("a number of schedules"))
}

/// Generates a schedule, runs it and judges it.
pub fn play(model: &FaultModel, seed: u64) -> (Scenario, Verdict) {
    let mut chance = Chance::new(seed);
    let (mut scenario, nodes) = cluster(model, &mut chance);
    let clients = clients(model, &scenario);
    let healed_ms = *chance.pick(&[200, 400, 400, 700]);
    let healed = Time::from_ms(healed_ms);
    let accepts = (info(model.protocol).accepts)(&scenario.params);
    let mut requests = Requests::new(model.workload, nodes, accepts, chance.between(0, u64::MAX));
    let mut nemesis = Nemesis::new(*model, nodes, clients, healed, chance.between(0, u64::MAX));
    scenario.until = healed;
    let mut adversary = (model.has_byzantine)
        .then(|| Adversary::new(nodes, clients, healed, chance.between(0, u64::MAX)));
    scenario.faults = nemesis.planned();
    scenario.faults.extend(adversary.iter_mut().flat_map(Adversary::planned));
    scenario.requests = requests.planned(healed_ms);
    scenario.requests.extend(requests.last(healed + 5_000));
    validate::normalize(&mut scenario);
    let setup = setup_of(&scenario).expect("a valid scenario");
    let (mut kinds, mut follow_ups) = (Vec::new(), *chance.pick(&[0, 4, 16]));
    let mut react = |event: &Event<DynProtocol>, setup: &mut SimulationConfig<DynProtocol>| {
        let sent = event.sent.iter().filter(|sent| !sent.is_copy).map(|sent| {
            let kind = index_of(&mut kinds, kind_of(&sent.message));
            (MessageName { from: sent.from, to: sent.to, nth: sent.nth }, kind)
        });
        // Stale data shows most likely in an operation right after a reply, or in one that a late
        // message knows nothing of.
        let mut times = Vec::from_iter(verdict::replies(event).then_some(event.time + 1));
        let mut sent: Vec<_> = sent.collect();
        let lies = adversary.as_mut().map_or_default(|it| it.react(event.time, &sent));
        // The nemesis knows nothing of twins.
        sent.retain(|(message, _)| message.from.0 < nodes);
        for timed in lies.into_iter().chain(nemesis.react(event.time, &sent)) {
            if let Fault::Delay { by_us: by_us @ NEWS_US.., .. } = timed.fault {
                times.push(timed.at + (by_us - NEWS_US));
            }
            let place = setup.faults.partition_point(|other| other.at <= timed.at);
            scenario.faults.insert(place, timed.clone());
            setup.faults.insert(place, timed);
        }
        times.retain(|at| *at < healed);
        for asked in times.into_iter().take(follow_ups).filter_map(|at| requests.operation(at)) {
            follow_ups -= 1;
            let request = setup.protocol.parse_request(asked.node, asked.word).expect("a request");
            let place = setup.requests.partition_point(|(at, ..)| *at <= asked.at);
            setup.requests.insert(place, (asked.at, asked.node, request));
            scenario.requests.insert(place, asked);
        }
    };
    let verdict = verdict::run(setup, (model, clients), &mut react);
    (Scenario { until: verdict.end, ..scenario }, verdict)
}

/// Returns a hash of the first word of a message, which names its kind. The rest is not formatted.
fn kind_of(message: &dyn Display) -> u64 {
    struct FirstWord(u64);
    impl Write for FirstWord {
        fn write_str(&mut self, text: &str) -> fmt::Result {
            let word = text.bytes().take_while(u8::is_ascii_alphabetic);
            self.0 = word.fold(0, |hash, byte| hash.wrapping_mul(31).wrapping_add(byte.into()));
            Err(fmt::Error)
        }
    }
    let mut word = FirstWord(0);
    let _ = write!(word, "{message}");
    word.0
}

/// Returns the position of the item, which is added if it is new.
fn index_of<T: PartialEq>(known: &mut Vec<T>, item: T) -> usize {
    known.iter().position(|it| *it == item).unwrap_or_else(|| {
        known.push(item);
        known.len() - 1
    })
}

/// Returns a scenario without requests and faults, and the number of its nodes.
fn cluster(model: &FaultModel, chance: &mut Chance) -> (Scenario, u16) {
    let info = info(model.protocol);
    let (network, disk) = (Network::default(), DiskConfig::default());
    let mut scenario = Scenario { seed: chance.between(0, 999), network, disk, ..(info.plain)() };
    let nodes = loop {
        for setting in model.settings.split_whitespace() {
            let (key, values) = setting.split_once('=').expect("a key and its values");
            let values: Vec<&str> = values.split('|').collect();
            set(&mut scenario, key, chance.pick::<&str>(&values));
        }
        if let Ok(names) = (info.names)(&scenario.params) {
            break names.len() as u16;
        }
    };
    let link = &mut scenario.network.default;
    link.latency = *chance.pick(&LATENCIES);
    link.duplication_ppm = *chance.pick(&[0, 0, 0, 50_000, 300_000]);
    if model.timing != Timing::Synchronous {
        link.loss_ppm = *chance.pick(&[0, 0, 0, 0, 50_000, 150_000]);
        if chance.one_in(4) {
            scenario.disk.force = Latency::Uniform { min_us: 100, max_us: 4_000 };
        }
    }
    (scenario, nodes)
}

/// Returns the number of nodes that are clients. They come first.
fn clients(model: &FaultModel, scenario: &Scenario) -> u16 {
    if model.lost_disks == LostDisks::None { 0 } else { number(scenario, "clients") as u16 }
}

/// Returns the schedule without everything that its failure does not need.
pub fn shrink_failure(model: &FaultModel, scenario: Scenario, failure: &Failure) -> Scenario {
    let judged_by = (model, clients(model, &scenario));
    shrink(scenario, &|scenario| {
        let setup = setup_of(scenario).expect("a valid scenario");
        let found = verdict::run(setup, judged_by, &mut |_, _| {}).failure?;
        let is_same = found.name == failure.name && verdict::is_allowed(&scenario.faults, model);
        is_same.then_some(found.at)
    })
}

/// Returns the scenario without everything that it does not need for `shows`, which returns the
/// time at which a scenario shows the behavior of interest.
pub fn shrink(mut scenario: Scenario, shows: &dyn Fn(&Scenario) -> Option<Time>) -> Scenario {
    // Without some of its faults, the same may happen later.
    scenario.until = scenario.until + 200_000;
    let simplifications: [fn(&mut Scenario); 3] = [
        |scenario| scenario.network.default.loss_ppm = 0,
        |scenario| scenario.network.default.duplication_ppm = 0,
        |scenario| scenario.disk = DiskConfig::default(),
    ];
    for simplify in simplifications {
        let mut simpler = scenario.clone();
        simplify(&mut simpler);
        if shows(&simpler).is_some() {
            scenario = simpler;
        }
    }
    let whole = setup_of(&scenario).expect("a valid scenario");
    let to_scenario = |setup: &SimulationConfig<DynProtocol>| {
        let requests = setup.requests.iter().map(|(at, node, request)| {
            let index = whole.requests.iter().position(|(.., known)| known == request);
            let word = scenario.requests[index.expect("one of the requests")].word;
            TimedRequest { at: *at, node: *node, word }
        });
        let (requests, faults) = (requests.collect(), setup.faults.clone());
        Scenario { until: setup.until, requests, faults, ..scenario.clone() }
    };
    to_scenario(&smallest(whole.clone(), &|setup| shows(&to_scenario(setup))))
}
