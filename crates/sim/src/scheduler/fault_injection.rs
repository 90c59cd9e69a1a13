//! Fault injection: how each [`Fault`] acts on a timed run. The methods for single faults return
//! `None` if the fault has no target.

use crate::event::{Event, EventKind, LossReason, MessageId};
use crate::fault::{Fault, MessageName};
use crate::protocol::{NodeId, Protocol};
use crate::scheduler::{Simulation, SimulationConfig};
use crate::world::action::Action;
use crate::world::cuts::LinkState;
use crate::world::network::Link;

/// What a crash does to a disk write in progress.
#[derive(Clone, Copy, PartialEq, Eq)]
enum PendingWrite {
    Lost,
    /// It leaves a damaged record.
    Torn,
}

/// The disk with which a node restarts.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Disk {
    Intact,
    Lost,
}

impl<P: Protocol> Simulation<P> {
    /// Injects the scenario's fault at `index` and returns its event, which is `Missed` if the
    /// fault has no target.
    pub(super) fn inject(&mut self, setup: &SimulationConfig<P>, index: usize) -> Event<P> {
        let fault_index = index as u32;
        let event = self.carry_out(setup, &setup.faults[index].fault, fault_index);
        let mut event = event.unwrap_or_else(|| self.event_without_effects(EventKind::Missed));
        event.fault = Some(fault_index);
        event
    }

    pub(super) fn carry_out(
        &mut self,
        setup: &SimulationConfig<P>,
        fault: &Fault,
        fault_index: u32,
    ) -> Option<Event<P>> {
        let exists = |node: NodeId| node.0 < self.world.existing_count();
        match fault {
            // A twin that is yet to be created is no target, and nor is a message that never enters
            // the network.
            _ if !fault.highest_node().is_none_or(exists) => None,
            Fault::Drop { message } | Fault::Duplicate { message } | Fault::Corrupt { message }
                if self.is_local((message.from, self.world.receiver(message.from, message.to))) =>
            {
                None
            }
            Fault::Crash { node } => self.crash(setup, *node, PendingWrite::Lost),
            Fault::TearWrite { node } => self.crash(setup, *node, PendingWrite::Torn),
            Fault::Restart { node } => self.restart(setup, *node, Disk::Intact),
            Fault::RestartDiskLost { node } => self.restart(setup, *node, Disk::Lost),
            Fault::Pause { node } => self.pause(setup, *node),
            Fault::Resume { node } => self.resume(setup, *node),
            Fault::Partition { side } => self.cut(self.links_across(side)),
            Fault::Cut { a, b } => self.cut(vec![(*a, *b), (*b, *a)]),
            Fault::CutOneWay { from, to } => self.cut(vec![(*from, *to)]),
            Fault::Heal { a, b } => {
                let mut links = vec![(*a, *b), (*b, *a)];
                links.retain(|(from, to)| self.world.is_cut(*from, *to));
                self.heal(links)
            }
            Fault::HealCuts => self.heal(self.world.cuts().collect()),
            Fault::Drop { message } => self.drop_message(setup, *message),
            Fault::Delay { message, by_us } => self.delay_message(*message, *by_us),
            Fault::Duplicate { message } => self.duplicate_message(setup, *message),
            Fault::Corrupt { message } => self.corrupt_message(*message),
            Fault::JumpClock { node, by_us } => Some(self.jump_clock(*node, *by_us)),
            Fault::DriftClock { node, rate_permille } => {
                Some(self.drift_clock(*node, *rate_permille))
            }
            Fault::SlowNode { node, step_us } => Some(self.slow_node(*node, *step_us)),
            Fault::SlowLink { from, to, extra_us } => Some(self.slow_link(*from, *to, *extra_us)),
            Fault::HealEverything => Some(self.heal_everything(fault_index)),
            Fault::Twin { node, side } => self.set_twin(setup, *node, side),
            Fault::Lie { message, variant } => self.lie(setup, *message, *variant),
            Fault::Rot { node, place } => self.rot(setup, *node, *place),
        }
    }

    fn drop_message(&mut self, setup: &SimulationConfig<P>, name: MessageName) -> Option<Event<P>> {
        let id = self.find_in_flight(name)?;
        self.lose(setup, id, LossReason::Dropped)
    }

    fn delay_message(&mut self, name: MessageName, by_us: u64) -> Option<Event<P>> {
        let id = self.find_in_flight(name)?;
        if self.flights.get(id)?.arrived {
            return None;
        }
        let due = self.delay(id, by_us)?;
        Some(self.event_without_effects(EventKind::Delayed { id, by_us, due }))
    }

    fn duplicate_message(
        &mut self,
        setup: &SimulationConfig<P>,
        name: MessageName,
    ) -> Option<Event<P>> {
        let id = self.find_in_flight(name)?;

        // `World` can't tell equal messages apart and copies the first on the link, so do the same.
        let envelope = &self.flights.get(id)?.envelope;
        let is_ordered = self.link_config(setup, envelope.link()).fifo;
        let equal = self.flights.iter().filter(|(_, it)| is_ordered && it.envelope == *envelope);
        let id = equal.min_by_key(|(_, it)| it.nth).map_or(id, |(first, _)| first);

        let sent = self.duplicate(setup, id)?;
        let mut event = self.event_without_effects(EventKind::Duplicated { id });
        event.sent.push(sent);
        Some(event)
    }

    fn corrupt_message(&mut self, name: MessageName) -> Option<Event<P>> {
        let id = self.find_in_flight(name)?;
        self.flights.get_mut(id)?.corrupt = true;
        Some(self.event_without_effects(EventKind::Corrupted { id }))
    }

    /// Replaces the content of the named message in flight with the protocol's lie at index
    /// `variant`.
    fn lie(
        &mut self,
        setup: &SimulationConfig<P>,
        name: MessageName,
        variant: u32,
    ) -> Option<Event<P>> {
        let id = self.find_in_flight(name)?;
        let flight = self.flights.get_mut(id)?;
        let envelope = flight.envelope.clone();
        let lie = self.world.lies(&setup.protocol, &envelope).get(variant as usize)?.clone();

        let truth = std::mem::replace(&mut flight.envelope.message, lie.clone());
        self.apply(setup, Action::Lie { envelope, lie: lie.clone() });
        Some(self.event_without_effects(EventKind::Lied { id, truth, lie }))
    }

    /// Applies bit rot at `place` on a node's disk, if there is such a place.
    fn rot(&mut self, setup: &SimulationConfig<P>, node: NodeId, place: u32) -> Option<Event<P>> {
        if place >= self.world.rot_places(&setup.protocol, node) {
            return None;
        }
        self.apply(setup, Action::Rot { node, place });
        Some(self.event_without_effects(EventKind::Rotted { node, place }))
    }

    fn jump_clock(&mut self, node: NodeId, by_us: i64) -> Event<P> {
        self.runtimes[node.index()].clock.jump(by_us);
        self.event_without_effects(EventKind::ClockJumped { node, by_us })
    }

    fn drift_clock(&mut self, node: NodeId, rate_permille: u32) -> Event<P> {
        self.runtimes[node.index()].clock.drift(self.now, rate_permille);
        self.reschedule_timers(node);
        self.event_without_effects(EventKind::ClockDrifted { node, rate_permille })
    }

    fn slow_node(&mut self, node: NodeId, step_us: u64) -> Event<P> {
        self.runtimes[node.index()].step_us = step_us;
        self.event_without_effects(EventKind::NodeSlowed { node, step_us })
    }

    fn slow_link(&mut self, from: NodeId, to: NodeId, extra_us: u64) -> Event<P> {
        if extra_us == 0 {
            self.slow_links.remove(&(from, to));
        } else {
            self.slow_links.insert((from, to), extra_us);
        }
        self.event_without_effects(EventKind::LinkSlowed { from, to, extra_us })
    }

    /// Returns the id of the first copy of the named message that is still in flight. A node and
    /// its twin count as one receiver.
    pub fn find_in_flight(&self, name: MessageName) -> Option<MessageId> {
        let name = MessageName { to: self.world.original(name.to), ..name };
        let has_name =
            |from, to, nth| MessageName { from, to: self.world.original(to), nth } == name;
        self.flights()
            .find(|(_, flight)| has_name(flight.envelope.from, flight.envelope.to, flight.nth))
            .map(|(id, _)| id)
    }

    /// Crashes a node that is up.
    fn crash(
        &mut self,
        setup: &SimulationConfig<P>,
        node: NodeId,
        write: PendingWrite,
    ) -> Option<Event<P>> {
        let target = self.world.node(node);
        if !target.is_up() {
            return None;
        }

        let torn = write == PendingWrite::Torn && target.unsynced.is_some();
        self.apply_with_clock(setup, Action::Crash { node, torn });
        self.clear_runtime(node);
        self.disconnect(node);
        Some(self.event_without_effects(EventKind::Crashed { node, torn }))
    }

    fn restart(
        &mut self,
        setup: &SimulationConfig<P>,
        node: NodeId,
        disk: Disk,
    ) -> Option<Event<P>> {
        if self.world.node(node).is_up() {
            return None;
        }

        let disk_lost = disk == Disk::Lost;
        let torn = self.world.node(node).torn && !disk_lost;
        let effects = self.apply_with_clock(setup, Action::Restart { node, disk_lost });
        Some(self.finish_step(setup, node, EventKind::Restarted { node, disk_lost, torn }, effects))
    }

    fn pause(&mut self, setup: &SimulationConfig<P>, node: NodeId) -> Option<Event<P>> {
        let target = self.world.node(node);
        if !target.is_up() || target.paused {
            return None;
        }
        self.apply_with_clock(setup, Action::Pause { node });
        Some(self.event_without_effects(EventKind::Paused { node }))
    }

    fn resume(&mut self, setup: &SimulationConfig<P>, node: NodeId) -> Option<Event<P>> {
        if !self.world.node(node).paused {
            return None;
        }
        self.apply_with_clock(setup, Action::Resume { node });
        self.schedule_wake(node);
        Some(self.event_without_effects(EventKind::Resumed { node }))
    }

    /// Returns the links between `side` and the other nodes, sorted.
    fn links_across(&self, side: &[NodeId]) -> Vec<Link> {
        let nodes = || (0..self.world.existing_count()).map(NodeId);
        let is_inside: Vec<bool> = nodes().map(|node| side.contains(&node)).collect();
        let mut links = Vec::new();

        for from in nodes() {
            for to in nodes().filter(|to| is_inside[from.index()] != is_inside[to.index()]) {
                links.push((from, to));
            }
        }
        links
    }

    /// Cuts those of the links that are not cut yet.
    fn cut(&mut self, mut links: Vec<Link>) -> Option<Event<P>> {
        links.retain(|(from, to)| !self.world.is_cut(*from, *to));
        if links.is_empty() {
            return None;
        }
        self.apply_to_links(&links, LinkState::Cut);
        Some(self.event_without_effects(EventKind::Cut { links }))
    }

    /// Heals the given links, all of which must be cut.
    fn heal(&mut self, links: Vec<Link>) -> Option<Event<P>> {
        if links.is_empty() {
            return None;
        }
        self.apply_to_links(&links, LinkState::Healed);
        Some(self.event_without_effects(EventKind::Healed { links }))
    }

    /// Cuts or heals links, and records an action for each if actions are being recorded.
    fn apply_to_links(&mut self, links: &[Link], state: LinkState) {
        self.world.apply_to_links(links, state);
        if let Some(actions) = &mut self.actions {
            for link in links {
                actions.push(match state {
                    LinkState::Cut => Action::Cut(*link),
                    LinkState::Healed => Action::Heal(*link),
                });
            }
        }
    }

    /// Heals all cuts, ends slowness, clock drift and random faults, and schedules the recovery of
    /// every crashed or paused node.
    fn heal_everything(&mut self, fault_index: u32) -> Event<P> {
        let links: Vec<Link> = self.world.cuts().collect();
        self.apply_to_links(&links, LinkState::Healed);
        self.slow_links.clear();
        self.random_faults_off = true;

        for index in 0..self.world.existing_count().into() {
            let node = NodeId(index as u16);
            let runtime = &mut self.runtimes[index];
            runtime.clock.drift(self.now, super::clock::RATE_EXACT);
            runtime.step_us = 0;
            self.reschedule_timers(node);

            // Each recovery is an event of its own, because a restart has effects.
            if !self.world.node(node).is_up() || self.world.node(node).paused {
                self.schedule_recovery(node, fault_index);
            }
        }
        self.event_without_effects(EventKind::HealedEverything { links })
    }

    /// Restarts a crashed node or resumes a paused one, on behalf of the `HealEverything` fault at
    /// index `fault`.
    pub(super) fn recover(
        &mut self,
        setup: &SimulationConfig<P>,
        node: NodeId,
        fault: u32,
    ) -> Option<Event<P>> {
        let mut event = match self.restart(setup, node, Disk::Intact) {
            Some(restarted) => restarted,
            None => self.resume(setup, node)?,
        };
        event.fault = Some(fault);
        Some(event)
    }
}
