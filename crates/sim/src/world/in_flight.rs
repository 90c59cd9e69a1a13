//! Messages in flight, as the explorer needs them: without times.

use litemap::LiteMap;

use crate::protocol::{Effect, NodeId, Protocol};
use crate::world::World;
use crate::world::action::{Action, Envelope};

/// A multiset, each message with the number of its copies: equal messages on one link are
/// interchangeable.
pub(super) type InFlight<P> = LiteMap<Envelope<P>, u32>;

impl<P: Protocol> World<P> {
    /// The world as a timed run has it: its scheduler keeps the messages, and its script the
    /// requests to come.
    pub fn for_timed_run(self) -> World<P> {
        World { in_flight: LiteMap::new(), upcoming: LiteMap::new(), ..self }
    }

    /// Removes the message that the action delivers or drops, and adds the copy that it makes.
    pub(super) fn update_in_flight(&mut self, action: &Action<P>) {
        match action {
            Action::Deliver(envelope) | Action::Drop(envelope) => {
                if let Some(count) = self.in_flight.remove(envelope)
                    && count > 1
                {
                    self.in_flight.insert(envelope.clone(), count - 1);
                }
            }
            Action::Duplicate(envelope) => self.add_in_flight(envelope.clone()),
            _ => {}
        }
    }

    /// Adds the messages that a node has sent.
    pub(super) fn put_in_flight(&mut self, from: NodeId, effects: &[Effect<P>]) {
        for effect in effects {
            if let Effect::Send { to, message } = effect {
                self.add_in_flight(Envelope { from, to: *to, message: message.clone() });
            }
        }
    }

    fn add_in_flight(&mut self, envelope: Envelope<P>) {
        *self.in_flight.entry(envelope).or_insert(0) += 1;
    }
}
