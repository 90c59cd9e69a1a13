//! Schedules for a script, from its `tolerate` lines and the forms of its requests. The nemesis
//! proposes every kind of fault, and those that the script does not tolerate are left out.

use splitbrain_catalog::{own_scripts, setup_of};
use splitbrain_presentation::dyn_protocol::DynProtocol;
use splitbrain_presentation::protocol_view::ProtocolView;
use splitbrain_presentation::request_form::{Entry, RequestForm};
use splitbrain_presentation::script::view::StatedFaultModel;
use splitbrain_scenario::scenario::{Scenario, TimedRequest};
use splitbrain_scenario::validate;
use splitbrain_sim::event::Event;
use splitbrain_sim::fault::{Fault, MessageName, TimedFault};
use splitbrain_sim::protocol::{NodeId, Protocol};
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::scheduler::SimulationConfig;
use splitbrain_sim::time::Time;
use splitbrain_sim::world::network::{Latency, Network};
use splitbrain_testkit::chance::Chance;

use crate::schedules::models::{Liveness, LostDisks, Row, row};
use crate::schedules::nemesis::Nemesis;
use crate::schedules::verdict::{self, Failure, Verdict};
use crate::schedules::workload::Workload;
use crate::schedules::{LATENCIES, index_of, kind_of, shrink};

const MODEL: Row =
    row("own", Workload::Values, "").lost_disks(LostDisks::Any).liveness(Liveness::Always);
const FOREVER: Time = Time(u64::MAX);

/// A script that states its fault model.
pub struct Script {
    scenario: Scenario,
    protocol: DynProtocol,
    /// The nodes that take requests, each with the forms of those.
    forms: Vec<(NodeId, Vec<RequestForm>)>,
}

impl Script {
    /// Reads a script; `None` if it has no `tolerate` line.
    pub fn read(text: &str) -> Option<Script> {
        let scenario =
            own_scripts::scenario(text).unwrap_or_else(|error| panic!("{}", error.with_line(text)));
        let protocol = setup_of(&scenario).expect("a valid scenario").protocol;
        protocol.script()?.fault_model()?;
        let cluster = protocol.cluster();
        let by_node = protocol.script()?.forms_by_node();
        let forms = cluster.askable.iter().map(|node| (*node, by_node.of(&cluster, *node).into()));
        Some(Script { scenario, forms: forms.collect(), protocol })
    }

    fn model(&self) -> &dyn StatedFaultModel {
        self.protocol.script().and_then(|script| script.fault_model()).expect("a fault model")
    }

    fn tolerates(&self, network: &Network, faults: &[TimedFault]) -> bool {
        self.model().breach(network, faults, FOREVER).is_none() && self.tolerates_lasting(faults)
    }

    /// A node that stays down and one that loses its disk both take their data with them, so they
    /// count together against the limit of `down`.
    fn tolerates_lasting(&self, faults: &[TimedFault]) -> bool {
        let after_healing = faults.iter().skip_while(|timed| timed.fault != Fault::HealEverything);
        let mut gone = Vec::new();
        for timed in after_healing {
            if let Fault::Crash { node } = timed.fault {
                gone.push(node);
            }
        }
        if gone.is_empty() {
            return true;
        }
        for timed in faults {
            if let Fault::RestartDiskLost { node } = timed.fault
                && !gone.contains(&node)
                && self.model().may_stay_down(&[node])
            {
                gone.push(node);
            }
        }
        self.model().may_stay_down(&gone)
    }

    /// Adds the faults together, or else each one with which the schedule stays within the model.
    fn add_tolerated(&self, scenario: &mut Scenario, new: &[TimedFault]) {
        let mut faults = scenario.faults.clone();
        for timed in new {
            faults.insert(faults.partition_point(|other| other.at <= timed.at), timed.clone());
        }
        if self.tolerates(&scenario.network, &faults) {
            scenario.faults = faults;
        } else if new.len() > 1 {
            new.chunks(1).for_each(|one| self.add_tolerated(scenario, one));
        }
    }

    /// Draws a request that one of the nodes takes. `serial` makes its words and numbers unique.
    fn request(&self, at: Time, serial: u64, chance: &mut Chance) -> Option<TimedRequest> {
        self.forms.first()?;
        let (node, forms) = chance.pick(&self.forms);
        let form = chance.pick(forms);
        let entries = form.fields.iter().map(|field| match &field.entry {
            Entry::Word => format!("w{serial}"),
            Entry::Number | Entry::Dollars => serial.to_string(),
            Entry::Choice(choices) => chance.pick(choices).0.clone(),
        });
        let drawn = form.write(&entries.collect::<Vec<_>>());
        // Words also come again, but the values that a register's clients write must differ.
        let repeats = form.fields.iter().any(|it| it.entry == Entry::Word) && chance.one_in(3);
        let offered =
            form.offers.first().and_then(|_| RequestText::new(chance.pick::<&str>(&form.offers)));
        let word = if repeats { offered.or(drawn) } else { drawn.or(offered) }?;
        self.protocol.parse_request(*node, word).ok()?;
        Some(TimedRequest { at, node: *node, word })
    }

    /// A run without faults that has `count` requests, one every `gap_ms`.
    pub fn under_load(&self, count: u64, gap_ms: u64) -> Scenario {
        let mut chance = Chance::new(count);
        let mut requests = Vec::new();
        for serial in 1..=count {
            let at = Time::from_ms(serial * gap_ms);
            requests.extend((0..100).find_map(|_| self.request(at, serial, &mut chance)));
        }
        Scenario { requests, until: Time::from_ms((count + 1) * gap_ms), ..self.scenario.clone() }
    }

    /// Returns the script's scenario on a network whose random faults it tolerates.
    fn cluster(&self, chance: &mut Chance) -> Scenario {
        let mut scenario = Scenario { seed: chance.between(0, 999), ..self.scenario.clone() };
        if self.protocol.assumptions().delay.is_none() {
            scenario.network.default.latency = *chance.pick(&LATENCIES);
        }
        let mut lossy = scenario.network.clone();
        lossy.default.loss_ppm = *chance.pick(&[0, 0, 0, 0, 50_000, 150_000]);
        if self.tolerates(&lossy, &[]) {
            scenario.network = lossy;
        }
        let mut duplicating = scenario.network.clone();
        duplicating.default.duplication_ppm = *chance.pick(&[0, 0, 0, 50_000, 300_000]);
        if self.tolerates(&duplicating, &[]) {
            scenario.network = duplicating;
        }
        if chance.one_in(4) {
            scenario.disk.force = Latency::Uniform { min_us: 100, max_us: 4_000 };
        }
        scenario
    }

    /// Plans the requests, the end of all faults, clock jumps that may be within a bound, and
    /// crashes that last.
    fn plan(&self, scenario: &mut Scenario, healed: Time, chance: &mut Chance) {
        let nodes = self.protocol.nodes();
        let healed_ms = healed.us() / 1_000;
        let period_ms = healed_ms / chance.pick(&[1, 1, 2, 8]);

        let times = (0..chance.between(2, 10)).map(|_| Time::from_ms(chance.between(2, period_ms)));
        let mut times: Vec<Time> = times.chain([healed + 5_000, healed + 6_000]).collect();
        times.sort();
        let requests = times.into_iter().zip(1..);
        scenario.requests =
            requests.filter_map(|(at, serial)| self.request(at, serial, chance)).collect();

        scenario.faults = vec![TimedFault { at: healed, fault: Fault::HealEverything }];
        for _ in 0..*chance.pick(&[0, 2, 6]) {
            let most_us = *chance.pick(&[5_000, 20_000, 100_000]);
            let by_us = chance.between(1, most_us) as i64 * chance.pick(&[-1, 1]);
            let fault = Fault::JumpClock { node: chance.node(nodes), by_us };
            let at = Time::from_ms(chance.between(1, healed_ms - 1));
            if self.protocol.script().is_some_and(|script| script.uses_clocks()) {
                self.add_tolerated(scenario, &[TimedFault { at, fault }]);
            }
        }

        let mut down = Vec::new();
        for _ in 0..*chance.pick(&[0, 0, 1, 3]) {
            let node = chance.node(nodes);
            if !down.contains(&node) && self.model().may_stay_down(&[&down[..], &[node]].concat()) {
                down.push(node);
                self.add_tolerated(
                    scenario,
                    &[TimedFault { at: healed, fault: Fault::Crash { node } }],
                );
            }
        }
    }

    /// Generates a schedule, runs it and judges it.
    pub fn play(&self, seed: u64) -> (Scenario, Verdict) {
        let mut chance = Chance::new(seed);
        let mut scenario = self.cluster(&mut chance);
        let healed = Time::from_ms(*chance.pick(&[200, 400, 400, 700]));
        scenario.until = healed;
        self.plan(&mut scenario, healed, &mut chance);
        let nodes = self.protocol.nodes();
        let mut nemesis = Nemesis::new(MODEL, nodes, 0, healed, chance.between(0, u64::MAX));
        let mut outages = nemesis.planned();
        outages.retain(|timed| timed.at < healed);
        outages.chunks(2).for_each(|outage| self.add_tolerated(&mut scenario, outage));
        validate::normalize(&mut scenario);
        let setup = setup_of(&scenario).expect("a valid scenario");
        let mut kinds = Vec::new();
        let mut react = |event: &Event<DynProtocol>, setup: &mut SimulationConfig<DynProtocol>| {
            let sent = event.sent.iter().filter(|sent| !sent.is_copy).map(|sent| {
                let kind = index_of(&mut kinds, kind_of(&sent.message));
                (MessageName { from: sent.from, to: sent.to, nth: sent.nth }, kind)
            });
            let aimed = nemesis.react(event.time, &sent.collect::<Vec<_>>());
            if !aimed.is_empty() {
                self.add_tolerated(&mut scenario, &aimed);
                setup.faults.clone_from(&scenario.faults);
            }
        };
        let verdict = verdict::run(setup, (&MODEL, 0), &mut react);
        (Scenario { until: verdict.end, ..scenario }, verdict)
    }

    /// Returns the schedule without everything that its failure does not need.
    pub fn shrink_failure(&self, scenario: Scenario, failure: &Failure) -> Scenario {
        shrink(scenario, &|scenario| {
            let setup = setup_of(scenario).expect("a valid scenario");
            let found = verdict::run(setup, (&MODEL, 0), &mut |_, _| {}).failure?;
            let is_within = self.tolerates(&scenario.network, &scenario.faults);
            (found.name == failure.name && is_within).then_some(found.at)
        })
    }
}
