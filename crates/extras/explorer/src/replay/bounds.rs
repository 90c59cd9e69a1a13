//! Checks that a simulated run stays within a model's budget and assumptions. Shrinking needs this,
//! because removing a fault can leave them: a message may then overtake one on an ordered link.

use std::collections::BTreeMap;

use splitbrain_sim::event::{Event, EventKind, MessageId};
use splitbrain_sim::fault::Fault;
use splitbrain_sim::protocol::Protocol;
use splitbrain_sim::recording::run::Run;
use splitbrain_sim::scheduler::{Simulation, SimulationConfig};
use splitbrain_sim::time::{Span, Time};
use splitbrain_sim::world::action::{Action, UNBOUNDED};

use crate::budget::{Budget, KEYS};
use crate::protocol_model::ProtocolModel;

/// Checks that the delays of a run's messages stay within bounds.
pub struct DelayMonitor {
    bounds: Option<Span>,
    /// For each message in flight: when it or its original was sent, and when it arrives.
    flights: BTreeMap<MessageId, (Time, Time)>,
    are_kept: bool,
}

impl DelayMonitor {
    pub fn new(bounds: Option<Span>) -> DelayMonitor {
        DelayMonitor { bounds, flights: BTreeMap::new(), are_kept: true }
    }

    pub fn watch<P: Protocol>(&mut self, event: &Event<P>) {
        if self.bounds.is_none() {
            return;
        }
        let mut sent_at = event.time;
        match event.kind {
            EventKind::Delayed { id, due, .. } => {
                _ = self.flights.entry(id).and_modify(|(_, arrives_at)| *arrives_at = due)
            }
            EventKind::Duplicated { id } => {
                sent_at =
                    self.flights.get(&id).map_or(sent_at, |(original_sent_at, _)| *original_sent_at)
            }
            EventKind::Delivered { id, .. } => self.end(id, None),
            EventKind::Lost { id, .. } => self.end(id, Some(event.time)),
            _ => {}
        }
        self.flights.extend(event.sent.iter().map(|sent| (sent.id, (sent_at, sent.due))));
    }

    fn end(&mut self, id: MessageId, lost_at: Option<Time>) {
        let (Some(bounds), Some((sent_at, due))) = (self.bounds, self.flights.remove(&id)) else {
            return;
        };
        let took_us = lost_at.map_or(due, |at| at.min(due)).since(sent_at);
        self.are_kept &=
            took_us <= bounds.max_us && (took_us >= bounds.min_us || lost_at.is_some());
    }

    /// Whether no message has been too fast or too slow, or is going to be too slow.
    pub fn are_kept(&self) -> bool {
        let max_us = self.bounds.map_or(u64::MAX, |bounds| bounds.max_us);
        self.are_kept && self.flights.values().all(|(sent_at, due)| due.since(*sent_at) <= max_us)
    }
}

/// The budget and assumptions that a simulated run must keep to count as a run of a model.
pub struct Bounds<'a, P: Protocol> {
    model: &'a ProtocolModel<P>,
    /// The budget with the faults of the prefix, in the order of [`KEYS`].
    faults: [u32; KEYS.len()],
}

impl<'a, P: Protocol> Bounds<'a, P> {
    pub fn new(model: &'a ProtocolModel<P>) -> Bounds<'a, P> {
        let mut faults = model.budget.counts();
        let (of_prefix, _) = measure_actions(model, &model.prefix);
        faults.iter_mut().zip(of_prefix).for_each(|(all, more)| *all = all.saturating_add(more));
        Bounds { model, faults }
    }

    /// The time at which the run first violates the property, if it is within bounds until then.
    pub fn violation(&self, setup: &SimulationConfig<P>, property: &str) -> Option<Time> {
        let mut run = Run::new(setup.clone());
        let mut seen = 0;
        while run.step(|_, _, _, _| {}) {
            let new = &run.trace().observations[seen..];
            if new
                .iter()
                .any(|(_, found)| found.violates.is_some_and(|broken| broken.name == property))
            {
                return self.allow(setup, run.event_count()).then(|| run.latest().now());
            }
            seen += new.len();
        }
        None
    }

    /// Returns the number of links that the allowed partitions cut; `None` if a partition begins
    /// before the last has healed.
    fn cuts_of_partitions(&self, setup: &SimulationConfig<P>) -> Option<u32> {
        let mut cuts = 0;
        let mut left = self.model.budget.bounds.partitions;
        let mut is_split = false;
        for timed in &setup.faults {
            match &timed.fault {
                Fault::Partition { .. } if is_split => return None,
                Fault::Partition { side } if left > 0 => {
                    cuts += 2 * side.len() * (usize::from(setup.protocol.nodes()) - side.len());
                    left -= 1;
                    is_split = true;
                }
                Fault::HealCuts => is_split = false,
                _ => {}
            }
        }
        Some(cuts as u32)
    }

    /// Whether the first events of the run keep the bounds on delays, the order of links and
    /// requests, and the budget of faults. More timers may fire than the budget says, because that
    /// is no fault.
    pub fn allow(&self, setup: &SimulationConfig<P>, events: u32) -> bool {
        let mut simulation = Simulation::new(setup);
        simulation.record_actions();
        let mut delays = DelayMonitor::new(self.model.timing().delay());
        // Actions don't show that a message overtakes an equal one.
        let mut sent = BTreeMap::new();
        let mut delivered = BTreeMap::new();
        for event in (0..events).map_while(|_| simulation.step(setup)) {
            delays.watch(&event);
            let ordered = event
                .sent
                .iter()
                .filter(|message| setup.network.link(message.from, message.to).fifo);
            sent.extend(
                ordered.map(|message| (message.id, ((message.from, message.to), message.nth))),
            );
            if let EventKind::Delivered { id, .. } = event.kind
                && let Some((link, nth)) = sent.remove(&id)
                && delivered.insert(link, nth) > Some(nth)
            {
                return false;
            }
        }
        let (used, is_in_order) = measure_actions(self.model, &simulation.take_actions());
        let Some(cuts) = self.cuts_of_partitions(setup) else { return false };
        let mut allowed = Budget::from_counts(self.faults);
        allowed.faults.cuts = allowed.faults.cuts.saturating_add(cuts);
        let is_within_budget = used.iter().zip(allowed.counts()).all(|(used, most)| *used <= most);
        delays.are_kept() && is_in_order && is_within_budget
    }
}

/// Replays the actions. Returns the number of faults of each kind that they use, and whether they
/// respect the order of FIFO links and of requests.
fn measure_actions<P: Protocol>(
    model: &ProtocolModel<P>,
    actions: &[Action<P>],
) -> ([u32; KEYS.len()], bool) {
    let plenty = Budget::from_counts([UNBOUNDED - 1; KEYS.len()]);
    let (mut world, _) = model.first_world();
    world.set_fault_budget(plenty.faults);
    let mut is_in_order = true;
    let mut just_healed = Vec::new();
    for action in actions {
        is_in_order &= match action {
            Action::Deliver(envelope) if world.link_order().is_fifo(envelope.link()) => {
                let mut on_link =
                    world.in_flight().filter(|(other, _)| other.link() == envelope.link());
                on_link.next().is_some_and(|(first, _)| first == envelope)
            }
            Action::Request { node, request } | Action::Refuse { node, request } => {
                world.upcoming().any(|next| next == (*node, request))
            }
            _ => true,
        };
        let before = world.fault_budget();
        world.apply(&model.protocol, action);
        match action {
            Action::Heal(link) => just_healed.push(*link),
            // A fault heals both directions, so one that stays cut is cut again at once.
            Action::Cut(link) if just_healed.contains(link) => world.set_fault_budget(before),
            _ => just_healed.clear(),
        }
    }
    let left = Budget { faults: world.fault_budget(), ..plenty };
    (left.counts().map(|left| UNBOUNDED - 1 - left), is_in_order)
}
