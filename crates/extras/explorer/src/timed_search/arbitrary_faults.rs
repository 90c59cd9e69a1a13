//! The random twins, lies and bit rot of one variation of a scenario.

use splitbrain_sim::fault::{Fault, MessageName, TimedFault};
use splitbrain_sim::protocol::{NodeId, Protocol};
use splitbrain_sim::scheduler::{Simulation, SimulationConfig};
use splitbrain_sim::time::Time;
use splitbrain_sim::world::action::{ArbitraryBudget, Envelope};

use crate::timed_search::random_faults::{FAULTS_MAX, RandomFaults};
use crate::timed_search::{EVENTS_MAX, add_faults};

/// Adds arbitrary faults to a variation.
pub struct ArbitraryFaults<'a, P: Protocol> {
    pub schedule: &'a mut SimulationConfig<P>,
    pub random: &'a mut RandomFaults,
    /// The number of events that must stay as they are, and the time of the last one.
    pub prefix: (u32, Time),
    /// The most that a link may be slowed down, in µs.
    pub slow_max_us: u64,
}

impl<P: Protocol> ArbitraryFaults<'_, P> {
    pub fn add(&mut self, budget: ArbitraryBudget) {
        let byzantine = self.choose_byzantine(budget.byzantine);
        let has_lies = budget.lies > 0;
        for nth in 0..self.count(budget.twins, has_lies) {
            if let Some(node) = self.random.one_of(&byzantine) {
                self.add_twin(node, nth == 0);
            }
        }
        // Each fault changes the rest of the run, and with it the targets of the next one.
        for _ in 0..self.count(budget.lies, budget.twins > 0) {
            self.add_one_of(self.lies(&byzantine));
        }
        for _ in 0..self.count(budget.rots, budget.has_byzantine_faults()) {
            self.add_one_of(self.rots());
        }
    }

    fn count(&mut self, most: u32, may_be_zero: bool) -> u64 {
        let least = u64::from(most > 0 && !may_be_zero);
        match most {
            0 => 0,
            _ => least + self.random.up_to(u64::from(most.min(FAULTS_MAX)) - least),
        }
    }

    /// The nodes that are Byzantine after the prefix, and random ones up to `most` in all.
    fn choose_byzantine(&mut self, most: u32) -> Vec<NodeId> {
        let mut chosen = self.after_prefix().world().byzantine_nodes().to_vec();
        let protocol = &self.schedule.protocol;
        let mut honest: Vec<NodeId> = (0..protocol.nodes()).map(NodeId).collect();
        honest.retain(|node| protocol.may_be_byzantine(*node) && !chosen.contains(node));
        while chosen.len() < most as usize
            && let Some(node) = self.random.one_of(&honest)
        {
            honest.retain(|other| *other != node);
            chosen.push(node);
        }
        chosen
    }

    /// Adds a twin with a random side. As in the Twins paper, the network is often partitioned
    /// along with it. Here links are slowed down instead of cut, which takes nothing from the
    /// budget.
    fn add_twin(&mut self, node: NodeId, is_first: bool) {
        let is_early = is_first && self.random.up_to(2) == 0;
        let at = if is_early { self.prefix.1 + 1_000 } else { self.random.time() };
        let at = at.max(self.prefix.1 + 1);
        let others = (0..self.schedule.protocol.nodes()).map(NodeId).filter(|other| *other != node);
        let (side, rest): (Vec<NodeId>, Vec<NodeId>) = others.partition(|_| self.random.is_heads());
        let extra_us = self.random.duration_us().min(self.slow_max_us);
        if self.random.is_heads() {
            for (a, b) in side.iter().flat_map(|a| rest.iter().map(move |b| (*a, *b))) {
                let slow =
                    [(a, b), (b, a)].map(|(from, to)| Fault::SlowLink { from, to, extra_us });
                self.random.list.extend(slow.map(|fault| TimedFault { at, fault }));
            }
        }
        self.random.list.push(TimedFault { at, fault: Fault::Twin { node, side } });
        add_faults(self.schedule, self.random);
    }

    fn add_one_of(&mut self, faults: Vec<TimedFault>) {
        // Early targets get a better chance, because late ones are mostly heartbeats.
        let last = self.random.up_to(faults.len().saturating_sub(1) as u64);
        let index = if self.random.is_heads() { last } else { self.random.up_to(last) };
        self.random.list.extend(faults.into_iter().nth(index as usize));
        add_faults(self.schedule, self.random);
    }

    fn after_prefix(&self) -> Simulation<P> {
        let mut simulation = Simulation::new(self.schedule);
        (0..self.prefix.0).for_each(|_| _ = simulation.step(self.schedule));
        simulation
    }

    /// Returns every lie that the Byzantine nodes could tell in the run, in messages that no lie
    /// has replaced yet.
    fn lies(&self, byzantine: &[NodeId]) -> Vec<TimedFault> {
        let mut simulation = self.after_prefix();
        let mut lies = Vec::new();
        for _ in 0..EVENTS_MAX {
            let Some(event) = simulation.step(self.schedule) else { break };
            let world = simulation.world();
            for sent in event.sent.into_iter().filter(|sent| !sent.is_copy) {
                if !byzantine.contains(&world.original(sent.from)) {
                    continue;
                }
                let from = sent.from;
                let to = world.original(sent.to);
                let message = MessageName { from, to, nth: sent.nth };
                let mut faults = self.schedule.faults.iter().map(|timed| &timed.fault);
                if faults.any(
                    |fault| matches!(fault, Fault::Lie { message: told, .. } if *told == message),
                ) {
                    continue;
                }
                let envelope = Envelope { from, to, message: sent.message };
                let variants = 0..world.lies(&self.schedule.protocol, &envelope).len() as u32;
                let at = event.time + 1;
                lies.extend(
                    variants
                        .map(|variant| TimedFault { at, fault: Fault::Lie { message, variant } }),
                );
            }
        }
        lies
    }

    /// Returns a bit-rot fault for every place of a node, at each time that its disk or its number
    /// of places changes.
    fn rots(&self) -> Vec<TimedFault> {
        let mut simulation = self.after_prefix();
        let mut rots = Vec::new();
        let mut known = vec![None; simulation.world().nodes().count()];
        for _ in 0..EVENTS_MAX {
            let Some(event) = simulation.step(self.schedule) else { break };
            let Some(node) = event.kind.node() else { continue };
            let world = simulation.world();
            let places = world.rot_places(&self.schedule.protocol, node);
            let now = Some((places, world.node(node).synced.clone()));
            if known[node.index()] != now {
                known[node.index()] = now;
                let at = event.time + 1;
                rots.extend(
                    (0..places).map(|place| TimedFault { at, fault: Fault::Rot { node, place } }),
                );
            }
        }
        rots
    }
}
