//! Protocols with random reactions: zones reach the same states as a search in whole milliseconds,
//! every state that the simulator reaches, and only states that have a run.

use std::collections::BTreeSet;
use std::fmt;

use splitbrain_explorer::model::Model;
use splitbrain_explorer::protocol_model::ProtocolModel;
use splitbrain_explorer::replay;
use splitbrain_explorer::settings::{SearchStatus, Settings};
use splitbrain_explorer::zones::ZoneSearch;
use splitbrain_sim::fault::{Fault, TimedFault};
use splitbrain_sim::fingerprint;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::scheduler::{SimulationConfig, actions_of};
use splitbrain_sim::time::Time;
use splitbrain_sim::world::network::{DiskConfig, Latency, LinkConfig, Network};
use splitbrain_testkit::chance::Chance;
use splitbrain_testkit::slow;

use crate::timed::designs::{Design, Fx, INSIDE, Toy, Variables, Word, ms_between};
use crate::timed::{assert_shows_violation, assert_within_assumptions, model, searched, ticks};

const NODES: u16 = 2;
const WORDS: [&str; 8] = ["A", "B", "early", "late", "heads", "tails", "start", "request"];
/// A node acts on so many events, because otherwise there would be no end.
const REACTIONS_MAX: i32 = 3;
const BUDGETS: [&str; 8] =
    ["", "", "lose=1", "crash=1", "pause=1", "cut=1", "duplicate=1", "torn=1"];
/// Larger protocols are left out.
const STATES_MAX: u64 = 1_500;

/// The reactions of a protocol, which follow from a seed.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Rules(u64);

impl fmt::Debug for Rules {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "seed {}", self.0)
    }
}

impl Rules {
    pub fn react(&self, me: NodeId, own: &mut Variables, from: NodeId, word: Word, fx: &mut Fx) {
        let mut chance = Chance::new(fingerprint::of(&(self.0, me, own[0], from, word)));
        own[0] = if word.0 == "start" { 0 } else { chance.between(0, INSIDE as u64) as i32 };
        if own[1] == REACTIONS_MAX {
            return;
        }
        own[1] += 1;
        match chance.between(0, 11) {
            0 | 1 => fx.write_forced(*own),
            2 => fx.write_lazy(*own),
            3 => fx.cancel_timer(Word::of(WORDS[chance.between(2, 3) as usize])),
            4 => return fx.choose(vec![Word::of(WORDS[4]), Word::of(WORDS[5])]),
            _ => {}
        }
        if !chance.one_in(3) {
            let min_ms = chance.between(1, 4);
            let span = ms_between(min_ms, min_ms + u64::from(chance.one_in(4)));
            fx.set_timer(Word::of(WORDS[chance.between(2, 3) as usize]), span);
        }
        if chance.one_in(2) {
            let to = if chance.one_in(5) { me } else { NodeId((me.0 + 1) % NODES) };
            fx.send(to, Word::of(WORDS[chance.between(0, 1) as usize]));
        }
    }
}

fn generated(seed: u64, drift: u32) -> ProtocolModel<Toy> {
    let mut chance = Chance::new(seed);
    let min_ms = chance.between(0, 1);
    let delay = chance.one_in(2).then(|| ms_between(min_ms, min_ms + chance.between(1, 2)));
    let (design, connections) = (Design::Generated(Rules(seed)), chance.one_in(6));
    let toy = Toy { nodes: NODES, delay, drift, connections, ..Toy::new(design) };
    let budget = format!("timer=3,{}", chance.pick::<&str>(&BUDGETS));
    let default = LinkConfig { fifo: chance.one_in(4), ..LinkConfig::fixed(1) };
    let asked = &[0][..chance.between(0, 1) as usize];
    model(toy, asked, &budget).ordered(&Network { default, ..Network::default() })
}

/// The complete searches of some generated protocols.
fn searches(count: u64, drift: u32, write_us: u64) -> Vec<ZoneSearch<Toy>> {
    let count = if slow::is_asked_for() { count * 5 } else { count };
    let settings = Settings { states_max: STATES_MAX, relevant_only: true, ..Settings::default() };
    let disk = DiskConfig { force: Latency::Fixed { us: write_us }, ..DiskConfig::default() };
    let all =
        (0..count).map(|seed| searched(&generated(seed, drift).with_timing(1, disk), 0, settings));
    let complete: Vec<_> = all.filter(|it| it.status() == SearchStatus::Exhausted).collect();
    assert!(complete.len() as u64 > count / 2, "{} of {count}", complete.len());
    complete
}

/// A scenario within the model's assumptions, with random faults of nodes and links.
fn scenario(model: &ProtocolModel<Toy>, chance: &mut Chance) -> SimulationConfig<Toy> {
    let (toy, budget) = (model.protocol.clone(), model.budget.faults);
    let delay = toy.delay.unwrap_or(ms_between(0, 6));
    let latency = Latency::Uniform { min_us: delay.min_us, max_us: delay.max_us };
    let default = LinkConfig { latency, ..LinkConfig::fixed(0) };
    let mut network = Network { default, ..Network::default() };
    model.start().world.link_order().apply_to(&mut network);
    let (node, other) = *chance.pick(&[(NodeId(0), NodeId(1)), (NodeId(1), NodeId(0))]);
    let outages = [
        (budget.crashes, Fault::Crash { node }, Fault::Restart { node }),
        (budget.pauses, Fault::Pause { node }, Fault::Resume { node }),
        (budget.cuts, Fault::CutOneWay { from: node, to: other }, Fault::HealCuts),
    ];
    let mut faults = Vec::new();
    for (_, begins, ends) in outages.into_iter().filter(|(count, ..)| *count > 0) {
        let at = Time(chance.between(1, 6_000));
        faults.push(TimedFault { at, fault: begins });
        faults.push(TimedFault { at: at + chance.between(0, 6_000), fault: ends });
    }
    for node in [node, other, node] {
        let rate_permille = *chance.pick(&[1_000 - toy.drift, 1_000 + toy.drift]);
        let at = Time(chance.between(0, 1) * chance.between(0, 6_000));
        faults.push(TimedFault { at, fault: Fault::DriftClock { node, rate_permille } });
    }
    faults.sort_by_key(|timed| timed.at);
    let force = Latency::Uniform { min_us: 0, max_us: 1_000 };
    let asked = Time(chance.between(0, 8_000));
    SimulationConfig {
        protocol: toy,
        seed: chance.between(0, u32::MAX.into()),
        until: Time::from_ms(50),
        network,
        disk: DiskConfig { force, lazy_us: chance.between(0, 8_000) },
        requests: model.requests.iter().map(|(node, word)| (asked, *node, *word)).collect(),
        faults,
    }
}

mod thorough {
    use super::*;

    #[test]
    fn zones_reach_the_same_states_as_whole_milliseconds() {
        let (searches, mut compared) = (searches(100, 0, 1_000), 0);
        for search in &searches {
            let Some(expected) = ticks::reached(search.model(), 5_000) else { continue };
            let reached: BTreeSet<u64> =
                search.reached().map(|state| fingerprint::of(&state)).collect();
            let (toy, budget) = (&search.model().protocol, search.model().budget.to_string());
            assert!(
                reached == expected,
                "{} for {}: {toy:?}, {budget}",
                reached.len(),
                expected.len()
            );
            compared += 1;
        }
        assert!(compared > searches.len() / 2, "{compared}");
    }

    #[test]
    fn every_counterexample_shows_its_violation_in_the_simulator() {
        let (mut violated, mut missed) = (0, Vec::new());
        for search in searches(150, 0, 1_000) {
            let Some(state) = search.reached().find(|state| state.broken != 0) else { continue };
            let (model, steps) = (search.model(), search.run_to(&state).expect("a reached state"));
            match replay::violation(model, &steps, 0) {
                Some(run) => assert_shows_violation(&run),
                None => missed.push(model.protocol.clone()),
            }
            violated += 1;
        }
        // Among the many protocols of the slow tests, a rare tie is beyond the simulator.
        let missed_max = if slow::is_asked_for() { violated / 50 } else { 0 };
        assert!(violated > 30 && missed.len() <= missed_max, "of {violated}: {missed:?}");
    }

    /// The simulator can't do quite everything. Above all, it can't give several writes of one run the
    /// exact and different durations that a chain of ties may need.
    #[test]
    fn nearly_every_state_has_a_schedule() {
        for (drift, write_us, missed_percent) in [(0, 0, 5), (0, 1_000, 10), (100, 0, 5)] {
            let (mut tried, mut missed) = (0, Vec::new());
            for search in searches(60, drift, write_us) {
                let (model, last) = (search.model(), search.reached().last().expect("the start"));
                let steps = search.run_to(&last).expect("a reached state");
                tried += 1;
                let Some((run, times)) = replay::schedule(model, &steps) else {
                    let steps: Vec<String> =
                        steps.iter().map(|step| model.describe(step)).collect();
                    missed.push(format!("{:?}: {steps:?}", model.protocol));
                    continue;
                };
                assert_eq!(times.len(), steps.len());
                let until = times.into_iter().max().unwrap_or_default();
                assert_within_assumptions(&SimulationConfig { until, ..run }, u32::MAX);
            }
            assert!(
                missed.len() * 100 <= tried * missed_percent,
                "of {tried}:\n{}",
                missed.join("\n")
            );
        }
    }

    #[test]
    fn the_simulator_reaches_no_state_that_zones_miss() {
        let (mut chance, mut steps) = (Chance::new(1), 0);
        for search in [searches(60, 0, 1_000), searches(60, 200, 1_000)].iter().flatten() {
            let model = search.model();
            for _ in 0..20 {
                let (run, mut state) = (scenario(model, &mut chance), model.start().clone());
                for action in actions_of(&run, 40) {
                    // The run goes on when the budget of timers is used up.
                    let mut allowed = Vec::new();
                    model.actions(&state, &mut allowed);
                    if !allowed.contains(&action) {
                        break;
                    }
                    state = model.next(&state, &action).expect("an allowed action");
                    assert!(search.run_to(&state).is_some(), "{action:?} in {run:?}");
                    steps += 1;
                }
            }
        }
        assert!(steps > 5_000, "{steps}");
    }
}
