//! Aims a crash before sending. It is stored as drops and a crash at a fixed time, which are that
//! crash in only one run, so another seed or network needs other faults.

use splitbrain_presentation::notes::unsent::{
    DropsAndCrash, drops_and_crashes, sent_at, unsent_by,
};
use splitbrain_presentation::player::{MessageEnd, MessageView, Player};
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario::validate::{TIME_MAX, ValidScenario};
use splitbrain_sim::fault::{Fault, TimedFault};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::sort::sort_by_number;
use splitbrain_sim::time::Time;

/// The number of events that are simulated at once, in search of a node's next messages.
const EVENTS_PER_STEP: u32 = 256;
/// In another run, the messages are sought among so many times as many events, and so many more.
const SOUGHT_FACTOR: u32 = 4;
const SOUGHT_EVENTS: u32 = 5_000;

/// All that a node sends to others in one instant, which a crash can keep it from sending.
pub struct Sending {
    pub time: Time,
    messages: Vec<MessageView>,
}

impl Sending {
    /// The faults with which the sender crashes before it sends these messages.
    pub fn crash(&self) -> Vec<TimedFault> {
        let drops = self.messages.iter().map(|it| Fault::Drop { message: it.name });
        let crash = self.messages.first().map(|it| Fault::Crash { node: it.name.from });
        drops.chain(crash).map(|fault| TimedFault { at: self.time + 1, fault }).collect()
    }

    fn has_label(&self, message: &MessageView) -> bool {
        self.messages.iter().any(|it| it.label == message.label)
    }

    fn has_kind(&self, message: &MessageView) -> bool {
        self.messages.iter().any(|it| it.kind == message.kind)
    }
}

/// A node's sendings in order. The run is simulated as far as they are taken, and for at most
/// about `events_max` events.
pub fn sendings(
    player: &mut dyn Player,
    node: NodeId,
    events_max: u32,
) -> impl Iterator<Item = Sending> {
    let mut event = 0;
    std::iter::from_fn(move || {
        while event < events_max {
            // An instant is whole once the simulation has passed it.
            let progress = player.progress();
            match player.outline(event).map(|it| it.time) {
                Some(time) if progress.finished || time < progress.simulated => {
                    event = player.events_until(time);
                    let messages = sent_at(player, node, time);
                    if !messages.is_empty() && messages.iter().all(|it| outlasts(it, time)) {
                        return Some(Sending { time, messages });
                    }
                }
                None if progress.finished => break,
                _ => _ = player.advance(EVENTS_PER_STEP),
            }
        }
        None
    })
}

/// Whether a message is still in flight at the end of an instant.
pub fn outlasts(message: &MessageView, time: Time) -> bool {
    match message.end {
        MessageEnd::InFlight { .. } => true,
        MessageEnd::Delivered { at, .. } | MessageEnd::Lost { at, .. } => at > time,
    }
}

/// Returns `after`, which is `before` with other settings, with each crash before sending at the
/// corresponding messages of its new run. If such a crash would overtake the faults that follow it,
/// they keep their distance.
pub fn aimed_again(before: &ValidScenario, after: Scenario) -> Scenario {
    let (old, new) = (drops_and_crashes(&before.faults), drops_and_crashes(&after.faults));
    let has_same_times = old.iter().map(|it| it.at).eq(new.iter().map(|it| it.at));
    if old.is_empty() || !has_same_times || before.protocol != after.protocol {
        return after;
    }

    let (mut faults, mut next, mut shift_us) = (Vec::new(), 0, 0);
    let shifted = |faults: &[TimedFault], by_us: u64| {
        Vec::from_iter(faults.iter().map(|it| TimedFault { at: it.at + by_us, ..it.clone() }))
    };
    for (old, new) in old.iter().zip(new) {
        faults.extend(shifted(&after.faults[next..new.positions.start], shift_us));
        next = new.positions.end;

        let so_far = Scenario { faults: faults.clone(), until: TIME_MAX, ..after.clone() };
        match Aim::of(before, old).and_then(|aim| aim.find(so_far, new.node)) {
            Some(sending) => {
                let at = sending.time + 1;
                if after.faults.get(next).is_some_and(|later| later.at + shift_us < at) {
                    shift_us = at.since(new.at);
                }
                faults.extend(sending.crash());
            }
            None => faults.extend(shifted(&after.faults[new.positions], shift_us)),
        }
        sort_by_number(&mut faults, |it| it.at.us().into());
    }
    faults.extend(shifted(&after.faults[next..], shift_us));
    Scenario { faults, ..after }
}

/// What a crash has kept its node from sending, in terms that other runs have too.
struct Aim {
    /// The side of a comparison on which it has done so.
    side: usize,
    message: MessageView,
    /// The numbers of the node's earlier sendings with this label, and with this kind.
    of_label: usize,
    of_kind: usize,
}

impl Aim {
    /// `None` if the faults are no crash before sending on any side.
    fn of(scenario: &ValidScenario, crash: &DropsAndCrash) -> Option<Aim> {
        let sides = crate::open_sides(scenario).ok()?;
        sides.into_iter().enumerate().find_map(|(side, mut played)| {
            let player = &mut *played.player;
            let earlier = sendings(player, crash.node, u32::MAX);
            let earlier = Vec::from_iter(earlier.take_while(|it| it.time + 1 < crash.at));
            while !player.progress().finished && player.progress().simulated <= crash.at {
                player.advance(EVENTS_PER_STEP);
            }

            let is_crash = |at, fault| (at, fault) == (crash.at, Fault::Crash { node: crash.node });
            let outcome =
                player.fault_outcomes().into_iter().find(|it| is_crash(it.at, it.fault.clone()))?;
            let message = unsent_by(player, outcome.event?).into_iter().next()?;
            let of_label = earlier.iter().filter(|it| it.has_label(&message)).count();
            let of_kind = earlier.iter().filter(|it| it.has_kind(&message)).count();
            Some(Aim { side, message, of_label, of_kind })
        })
    }

    /// The sending of a node in another run that is most like the one that was stopped.
    fn find(&self, scenario: Scenario, node: NodeId) -> Option<Sending> {
        let sides = crate::open_sides(&crate::validate(scenario).ok()?).ok()?;
        let mut player = sides.into_iter().nth(self.side)?.player;
        let events_max = SOUGHT_FACTOR * self.message.sent_by + SOUGHT_EVENTS;

        let (mut all, mut of_label) = (Vec::new(), Vec::new());
        for sending in sendings(&mut *player, node, events_max) {
            if sending.has_label(&self.message) {
                of_label.push(all.len());
            }
            all.push(sending);
            if of_label.len() > self.of_label {
                break;
            }
        }

        // The run may have fewer retries, another term or ballot, or another outcome altogether.
        let of_kind = (0..all.len()).filter(|index| all[*index].has_kind(&self.message));
        let index = (of_label.pop())
            .or(of_kind.take(self.of_kind + 1).last())
            .or(all.iter().position(|it| it.time >= self.message.sent_at))
            .or(all.len().checked_sub(1))?;
        Some(all.swap_remove(index))
    }
}
