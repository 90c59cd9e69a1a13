//! Messages in flight.

use std::fmt::{self, Debug};

use crate::event::MessageId;
use crate::protocol::Protocol;
use crate::scheduler::queue::QueueKey;
use crate::time::Time;
use crate::world::action::Envelope;

/// A message on its way, or waiting in the inbox of its receiver.
#[derive(Clone, Debug)]
pub struct Flight<P: Protocol> {
    /// The message with its sender and receiver.
    pub envelope: Envelope<P>,
    /// The number of the message on its link, from 1.
    pub nth: u32,
    /// When it was sent.
    pub sent_at: Time,
    /// The planned time of arrival.
    pub due: Time,
    /// The start of the current leg; a delay on the way begins a new leg.
    pub leg_from: Time,
    /// The part of the way that was done when the current leg began, in thousandths.
    pub leg_permille: u16,
    /// Whether this is a duplicate of another message.
    pub is_copy: bool,
    /// Whether a fault has corrupted it.
    pub corrupt: bool,
    /// The delay caused by faults and slow links, if there was any.
    pub delayed_us: Option<u64>,
    /// Whether it is waiting in the receiver's inbox.
    pub arrived: bool,
    pub(super) key: QueueKey,
}

impl<P: Protocol> Flight<P> {
    /// The part of the way that is done, in thousandths.
    pub fn permille(&self, now: Time) -> u16 {
        let leg = self.due.since(self.leg_from);
        if self.arrived || leg == 0 {
            return 1_000;
        }
        let left = 1_000 - self.leg_permille as u128;
        let done = left * now.since(self.leg_from).min(leg) as u128 / leg as u128;
        self.leg_permille + done as u16
    }
}

/// The slots that may stay empty however few messages are in flight.
const GAPS_MIN: usize = 32;

/// All messages in flight, in the order of sending. One that ends leaves a gap, so that thousands
/// of others need not move; gaps are closed when they are the majority.
pub(super) struct Flights<P: Protocol> {
    places: Vec<(MessageId, Option<Flight<P>>)>,
    len: usize,
}

impl<P: Protocol> Default for Flights<P> {
    fn default() -> Flights<P> {
        Flights { places: Vec::new(), len: 0 }
    }
}

impl<P: Protocol> Debug for Flights<P> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_map().entries(self.iter()).finish()
    }
}

/// A copy has no gaps, because snapshots are kept.
impl<P: Protocol> Clone for Flights<P> {
    fn clone(&self) -> Flights<P> {
        let mut places = Vec::with_capacity(self.len);
        for (id, flight) in self.iter() {
            places.push((id, Some(flight.clone())));
        }
        Flights { places, len: self.len }
    }
}

impl<P: Protocol> Flights<P> {
    pub(super) fn len(&self) -> usize {
        self.len
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = (MessageId, &Flight<P>)> {
        self.places.iter().filter_map(|(id, flight)| Some((*id, flight.as_ref()?)))
    }

    /// Adds the message that was sent last.
    pub(super) fn push(&mut self, id: MessageId, flight: Flight<P>) {
        if self.places.len() > 2 * self.len + GAPS_MIN {
            self.places.retain(|(_, flight)| flight.is_some());
        }
        self.places.push((id, Some(flight)));
        self.len += 1;
    }

    pub(super) fn get(&self, id: MessageId) -> Option<&Flight<P>> {
        self.places[self.place(id)?].1.as_ref()
    }

    pub(super) fn get_mut(&mut self, id: MessageId) -> Option<&mut Flight<P>> {
        let place = self.place(id)?;
        self.places[place].1.as_mut()
    }

    pub(super) fn remove(&mut self, id: MessageId) -> Option<Flight<P>> {
        let place = self.place(id)?;
        let flight = self.places[place].1.take()?;
        self.len -= 1;
        Some(flight)
    }

    /// Numbers follow one another since gaps were last closed, so most messages need no search.
    fn place(&self, id: MessageId) -> Option<usize> {
        let later = self.places.last()?.0.checked_sub(id)?;
        match (self.places.len() - 1).checked_sub(later as usize) {
            Some(place) if self.places[place].0 == id => Some(place),
            _ => self.places.binary_search_by_key(&id, |(known, _)| *known).ok(),
        }
    }
}
