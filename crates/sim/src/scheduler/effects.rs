//! Scheduling of effects: when a message arrives, a timer fires, a write is done.

use crate::event::{LossReason, MessageId, Sent};
use crate::protocol::{Effect, NodeId, Protocol};
use crate::scheduler::flight::Flight;
use crate::scheduler::node_runtime::ScheduledTimer;
use crate::scheduler::queue::{IMMEDIATE, IN_ORDER, QueueEntry};
use crate::scheduler::random::{self, Stream, draw};
use crate::scheduler::{Simulation, SimulationConfig};
use crate::sort::sort_by_number;
use crate::time::{Span, Time};
use crate::world::action::{Action, Envelope};
use crate::world::network::{Latency, Link, LinkConfig};

/// The way of one copy of a message over its link.
pub(super) struct Transit {
    /// The number of the message on its link, from 1.
    pub(super) nth: u32,
    /// The latency drawn for this copy, before slow links and FIFO order add to it.
    pub(super) travel_us: u64,
    pub(super) is_copy: bool,
    /// Whether the link loses this copy on its way.
    pub(super) is_lost: bool,
}

impl<P: Protocol> Simulation<P> {
    /// Schedules the effects of a node's step and returns the messages sent.
    pub(super) fn schedule_effects(
        &mut self,
        setup: &SimulationConfig<P>,
        node: NodeId,
        effects: &[Effect<P>],
    ) -> Vec<Sent<P>> {
        let count = effects.iter().filter(|effect| matches!(effect, Effect::Send { .. })).count();
        let mut sent = Vec::with_capacity(count);

        for effect in effects {
            match effect {
                Effect::Send { to, message } => {
                    let envelope = Envelope { from: node, to: *to, message: message.clone() };
                    self.send(setup, envelope, &mut sent);
                }
                Effect::SetTimer { timer, span } => self.set_timer(setup, node, timer, *span),
                Effect::CancelTimer { timer } => self.cancel_timer(node, timer),
                Effect::Persist(_) => self.begin_forced_write(setup, node),
                Effect::Write(_) => {
                    // A pending sync writes the latest record, so it covers this write too.
                    if self.runtimes[node.index()].sync.is_none() {
                        let at = self.now + setup.disk.lazy_us;
                        let key = self.enqueue(at, IN_ORDER, QueueEntry::Sync { node });
                        self.runtimes[node.index()].sync = Some(key);
                    }
                }
                Effect::Choose(choices) => self.choose(setup, node, choices),
                Effect::Reply(_) | Effect::Note(_) => {}
            }
        }
        sent
    }

    /// Sends a message: draws its latency, loss and duplication, and puts it in flight. The message
    /// and any duplicate are appended to `sent`.
    pub(super) fn send(
        &mut self,
        setup: &SimulationConfig<P>,
        envelope: Envelope<P>,
        sent: &mut Vec<Sent<P>>,
    ) {
        // Numbers the message on its link. Faults name it by that number, and its random numbers
        // depend on it.
        let link = (envelope.from, envelope.to);
        let originals = self.world.original_link(link);
        let counter = self.runtimes[link.0.index()].sends.entry(originals.1).or_insert(0);
        *counter += 1;
        let nth = *counter;
        self.link_count += usize::from(nth == 1);

        let config = self.link_config(setup, link);
        let bits = |stream| draw(setup.seed, stream, link_key(originals), nth as u64);
        // Most links lose and duplicate nothing: that needs no random numbers.
        let happens = |stream, ppm| ppm > 0 && random::chance(bits(stream), ppm);
        let travel_us = match config.latency {
            Latency::INSTANT => self.instant_latency_us(),
            latency => random::latency(bits(Stream::Latency), latency),
        };
        let is_lost = happens(Stream::Loss, config.loss_ppm);
        let copy = happens(Stream::Duplication, config.duplication_ppm).then(|| envelope.clone());

        let transit = Transit { nth, travel_us, is_copy: false, is_lost };
        let original = self.put_in_flight(&config, envelope, transit);
        if self.is_refused(link) {
            self.discard(original.id, LossReason::ReceiverDown);
        }
        sent.push(original);

        // A duplicate has a latency of its own, and survives even if its original is lost.
        if let Some(copy) = copy {
            let travel_us = random::latency(bits(Stream::CopyLatency), config.latency);
            self.apply(setup, Action::Duplicate(copy.clone()));
            let transit = Transit { nth, travel_us, is_copy: true, is_lost: false };
            sent.push(self.put_in_flight(&config, copy, transit));
        }
    }

    /// Returns a link's effective configuration. Random loss and duplication are off after a
    /// `HealEverything` fault and for local messages. A connection is FIFO and never duplicates at
    /// random.
    pub(super) fn link_config(&self, setup: &SimulationConfig<P>, link: Link) -> LinkConfig {
        let (from, to) = self.world.original_link(link);
        let mut config = setup.network.link(from, to);
        if self.random_faults_off || self.is_local(link) {
            config.loss_ppm = 0;
            config.duplication_ppm = 0;
        }
        if self.connections.is_some() {
            config.fifo = true;
            config.duplication_ppm = 0;
        }
        config
    }

    /// Gives a message its id and schedules its arrival or its loss. On a FIFO link, it arrives no
    /// earlier than the messages before it.
    pub(super) fn put_in_flight(
        &mut self,
        config: &LinkConfig,
        envelope: Envelope<P>,
        Transit { nth, travel_us, is_copy, is_lost }: Transit,
    ) -> Sent<P> {
        let link = (envelope.from, envelope.to);
        let id = self.next_message;
        self.next_message += 1;

        let slowed_us = self.slow_links.get(&link).copied().unwrap_or(0);
        let mut due = self.now + travel_us + slowed_us;
        if config.fifo {
            let receiver = self.world.original(link.1);
            let fifo = self.runtimes[link.0.index()].fifo_links.entry(receiver).or_default();
            due = due.max(fifo.latest_due);
            fifo.latest_due = due;
            if self.connections.is_some() {
                fifo.prune(&self.flights);
                fifo.messages.push_back(id);
            }
        }

        let key = if is_lost {
            // A lost message disappears three fifths of the way to its receiver.
            let at = self.now + due.since(self.now) / 5 * 3;
            self.enqueue(at, IN_ORDER, QueueEntry::LoseInTransit(id))
        } else {
            self.enqueue(due, IN_ORDER, QueueEntry::Arrive(id))
        };

        // The event keeps the message as it was sent, and faults may change the one in flight.
        let sent = Sent {
            id,
            from: link.0,
            to: link.1,
            nth,
            message: envelope.message.clone(),
            is_copy,
            due,
            slowed_us,
        };
        let flight = Flight {
            envelope,
            nth,
            sent_at: self.now,
            due,
            leg_from: self.now,
            leg_permille: 0,
            is_copy,
            corrupt: false,
            delayed_us: (slowed_us > 0).then_some(slowed_us),
            arrived: false,
            key,
        };
        self.flights.push(id, flight);
        sent
    }

    /// Duplicates a message in flight and returns the copy. On a FIFO link, later messages wait for
    /// the copy, and if one of them has already arrived, no copy is made.
    pub(super) fn duplicate(
        &mut self,
        setup: &SimulationConfig<P>,
        id: MessageId,
    ) -> Option<Sent<P>> {
        let flight = self.flights.get(id)?;
        let (envelope, nth) = (flight.envelope.clone(), flight.nth);
        let link = self.world.original_link(envelope.link());
        let config = self.link_config(setup, link);

        // On a FIFO link, the copy takes its original's place in the order.
        let (mut ahead, mut behind) = (0, Vec::new());
        if config.fifo {
            for (other, flight) in self.flights.iter() {
                if flight.envelope.link() != envelope.link() {
                    continue;
                }
                if flight.nth < nth {
                    ahead += 1;
                } else if flight.nth > nth {
                    if flight.arrived {
                        // A later message has arrived, so the copy can't go before it any more.
                        return None;
                    }
                    behind.push((flight.nth, other));
                }
            }
        }
        if let Some(connections) = &mut self.connections {
            connections.duplicate(envelope.link(), ahead);
        }

        // Injected copies use other random numbers than duplicates made by the network.
        self.copies += 1;
        let nth_draw = (self.copies << 32) | nth as u64;
        let bits = draw(setup.seed, Stream::CopyLatency, link_key(link), nth_draw);
        self.apply_with_clock(setup, Action::Duplicate(envelope.clone()));
        let travel_us = random::latency(bits, config.latency);
        let transit = Transit { nth, travel_us, is_copy: true, is_lost: false };
        let copy = self.put_in_flight(&config, envelope, transit);

        sort_by_number(&mut behind, |(nth, _)| (*nth).into());
        for (_, id) in behind {
            self.hold_back(id, copy.due);
        }
        Some(copy)
    }

    /// Requeues a message to arrive after everything that is scheduled up to `due`. The wait is not
    /// counted as a delay by a fault.
    fn hold_back(&mut self, id: MessageId, due: Time) -> Option<()> {
        let flight = self.flights.get(id)?;
        let (by_us, delayed_us) = (due.since(flight.due.min(due)), flight.delayed_us);
        self.delay(id, by_us);
        self.flights.get_mut(id)?.delayed_us = delayed_us;
        Some(())
    }

    /// Delays a message in flight and returns its new time of arrival.
    pub(super) fn delay(&mut self, id: MessageId, by_us: u64) -> Option<Time> {
        let now = self.now;
        let flight = self.flights.get_mut(id)?;
        // The rest of the way starts from where the message is now, so that it does not jump back
        // in the picture.
        flight.leg_permille = flight.permille(now);
        flight.leg_from = now;
        flight.due = flight.due + by_us;
        flight.delayed_us = Some(flight.delayed_us.unwrap_or_default() + by_us);

        let (due, old_key) = (flight.due, flight.key);
        let entry = self.queue.remove(old_key)?;
        let key = self.enqueue(old_key.time() + by_us, IN_ORDER, entry);
        self.flights.get_mut(id)?.key = key;
        Some(due)
    }

    /// Starts or restarts a node's timer, with a duration drawn from `span` and measured on the
    /// node's clock.
    pub(super) fn set_timer(
        &mut self,
        setup: &SimulationConfig<P>,
        node: NodeId,
        timer: &P::Timer,
        span: Span,
    ) {
        self.cancel_timer(node, timer);

        let key = self.node_key(node);
        let runtime = &mut self.runtimes[node.index()];
        runtime.timers_set += 1;
        let bits = draw(setup.seed, Stream::Timer, key, runtime.timers_set);

        // The deadline is a reading of the node's clock, so that it can be converted again if the
        // clock changes its rate.
        let due_us = runtime.clock.monotonic_us(self.now).saturating_add(random::span(bits, span));
        let due = runtime.clock.time_at_reading(due_us);
        let key = self.enqueue(due, IN_ORDER, QueueEntry::Timer { node, timer: timer.clone() });
        let running = ScheduledTimer { set_at: self.now, due, due_us, key };
        self.runtimes[node.index()].timers.insert(timer.clone(), running);
    }

    pub(super) fn cancel_timer(&mut self, node: NodeId, timer: &P::Timer) {
        if let Some(running) = self.runtimes[node.index()].timers.remove(timer) {
            self.queue.remove(running.key);
        }
    }

    /// Reschedules a node's timers after its clock has changed its rate.
    pub(super) fn reschedule_timers(&mut self, node: NodeId) {
        let now = self.now;
        let timers = std::mem::take(&mut self.runtimes[node.index()].timers);
        // Timers are requeued in their old order, so that those due at the same time keep it.
        let mut timers: Vec<(P::Timer, ScheduledTimer)> = timers.into_iter().collect();
        sort_by_number(&mut timers, |(_, running)| running.key.number());

        for (timer, mut running) in timers {
            if let Some(entry) = self.queue.remove(running.key) {
                running.due =
                    self.runtimes[node.index()].clock.time_at_reading(running.due_us).max(now);
                running.key = self.enqueue(running.due, IN_ORDER, entry);
            }
            self.runtimes[node.index()].timers.insert(timer, running);
        }
    }

    /// Schedules the completion of a node's forced write, which supersedes any pending lazy write.
    pub(super) fn begin_forced_write(&mut self, setup: &SimulationConfig<P>, node: NodeId) {
        let key = self.node_key(node);
        let runtime = &mut self.runtimes[node.index()];
        runtime.writes += 1;
        let bits = draw(setup.seed, Stream::Disk, key, runtime.writes);

        if let Some(lazy) = runtime.sync.take() {
            self.queue.remove(lazy);
        }
        let at = self.now + random::latency(bits, setup.disk.force);
        let key = self.enqueue(at, IN_ORDER, QueueEntry::Sync { node });
        self.runtimes[node.index()].sync = Some(key);
    }

    /// Resolves a nondeterministic choice and schedules its event. The option is drawn at random
    /// unless the scenario fixes it.
    pub(super) fn choose(
        &mut self,
        setup: &SimulationConfig<P>,
        node: NodeId,
        choices: &[P::Choice],
    ) {
        let key = self.node_key(node);
        let runtime = &mut self.runtimes[node.index()];
        runtime.choices += 1;
        let bits = draw(setup.seed, Stream::Choice, key, runtime.choices);

        let last = choices.len().saturating_sub(1) as u64;
        let fixed = setup
            .protocol
            .hooks()
            .and_then(|hooks| hooks.fixed_choices().option(node, runtime.choices));
        let option = fixed.filter(|it| *it <= last).unwrap_or(random::uniform(bits, 0, last));

        if let Some(choice) = choices.get(option as usize) {
            let choice = choice.clone();
            self.enqueue(self.now, IMMEDIATE, QueueEntry::Choose { node, choice });
        }
    }

    /// Returns the key that selects a node's random numbers. A twin draws the same numbers as its
    /// original.
    fn node_key(&self, node: NodeId) -> u64 {
        self.world.original(node).0.into()
    }
}

/// Returns the key that selects a link's random numbers.
pub(super) fn link_key(link: Link) -> u64 {
    ((link.0.0 as u64) << 16) | link.1.0 as u64
}
