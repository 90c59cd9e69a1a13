//! A lock node: the lock service, or one of the independent nodes of Redlock. It gives the lock for
//! a time, and tells who waits when it has ended.

use splitbrain_sim::protocol::{Effects, NodeId, StateRows};
use splitbrain_sim::time::{Span, write_ms};

use crate::lock::{
    AskId, DistributedLock, Kind, Message, Note, Record, Store, Timer, Token, lock_value,
};

/// The first token, as in Kleppmann's figure.
const FIRST_TOKEN: Token = 33;
/// A node that does not write each grant to disk reserves this many tokens with one write.
const TOKEN_RANGE: Token = 100;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct LockNode {
    id: NodeId,
    next_token: Token,
    /// The first place has the lock. Only a queue has more than one.
    pub places: Vec<Place>,
    /// Each client that waits, with the token whose end it is told.
    watches: Vec<(NodeId, Token)>,
}

/// A client's place in the queue, or the lock itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Place {
    pub client: NodeId,
    pub ask: AskId,
    pub token: Token,
    /// The reading of the node's clock at which the lease ends.
    pub until_us: u64,
    /// The lease is over, and nobody gets the lock until as much time has passed again.
    pub is_closed: bool,
}

impl Place {
    /// Whether the node ends it at `until_us`. Otherwise it lasts until it is released.
    pub(crate) fn expires(&self, lock: &DistributedLock) -> bool {
        lock.is_ephemeral || self.is_closed
    }
}

type Fx = Effects<DistributedLock>;

impl LockNode {
    pub fn start(lock: &DistributedLock, id: NodeId, disk: &Record, fx: &mut Fx) -> LockNode {
        let mut node = LockNode {
            id,
            next_token: disk.next_token.max(FIRST_TOKEN),
            places: disk.places.clone(),
            watches: Vec::new(),
        };
        // The end of a place is not written to disk, so any of several may have the lock by now.
        if lock.store == Store::Away && disk.starts > 0 || disk.places.len() > 1 {
            let (ask, until_us) = (AskId::default(), 0);
            node.places = vec![Place { client: id, ask, token: 0, until_us, is_closed: true }];
        }
        if lock.store == Store::Away {
            if lock.kind != Kind::Redlock {
                node.next_token = node.next_token.max(Token::from(disk.starts) * TOKEN_RANGE);
            }
            node.reserve_tokens(fx);
        }
        // Nobody knows how long the node was down, so every lease begins again.
        (0..node.places.len()).for_each(|index| node.extend(lock, index, fx));
        node
    }

    /// Reserves the range of the next token, so that tokens after a restart begin above it.
    fn reserve_tokens(&self, fx: &mut Fx) {
        let starts = u16::try_from(self.next_token / TOKEN_RANGE + 1).unwrap_or(u16::MAX);
        fx.write_forced(Record { starts, ..Record::default() });
    }

    pub fn on_message(
        &mut self,
        lock: &DistributedLock,
        from: NodeId,
        message: Message,
        fx: &mut Fx,
    ) {
        if lock.has_wall_clock {
            self.end_passed(lock, fx);
        }
        let find = |token| {
            let is_held = |place: &Place| place.client == from && place.token == token;
            self.places.iter().position(|place| is_held(place) && !place.is_closed)
        };
        match message {
            Message::Acquire { ask, asked_us } => self.on_acquire(lock, from, ask, asked_us, fx),
            Message::Renew { token, asked_us } => {
                if let Some(index) = find(token) {
                    self.extend(lock, index, fx);
                    let ask = self.places[index].ask;
                    fx.send(from, Message::Granted { ask, token, asked_us });
                }
            }
            Message::Release { token } => {
                if let Some(index) = find(token) {
                    self.remove(index, fx);
                } else if self.places.iter().any(|place| !place.is_closed) {
                    fx.explain(Note::IgnoresRelease);
                }
            }
            _ => {}
        }
    }

    fn on_acquire(
        &mut self,
        lock: &DistributedLock,
        from: NodeId,
        ask: AskId,
        asked_us: u64,
        fx: &mut Fx,
    ) {
        let is_own = |place: &Place| place.client == from && !place.is_closed;
        if let Some(index) = self.places.iter().position(is_own) {
            let known = self.places[index].ask;
            if ask < known {
                return;
            }
            if ask == known {
                self.extend(lock, index, fx);
                return self.answer(lock, index, asked_us, fx);
            }
            // The client has begun something new, and its release may still be on the way.
            self.remove(index, fx);
        }

        if let Some(holder) = self.places.first()
            && lock.kind != Kind::Queue
        {
            if lock.kind == Kind::Lease {
                self.watch(from, holder.token);
            }
            fx.explain(Note::DeniesLock);
            return fx.send(from, Message::Wait { ask, place: None });
        }

        let token = match lock.kind {
            Kind::Redlock => lock_value(from, ask),
            Kind::Lease | Kind::Queue => self.next_token,
        };
        self.next_token = self.next_token.saturating_add(1);
        self.places.push(Place { client: from, ask, token, until_us: 0, is_closed: false });

        if lock.store == Store::Disk {
            let (next_token, places) = (self.next_token, self.places.clone());
            fx.write_forced(Record { next_token, places, ..Record::default() });
        }
        let has_tokens = lock.kind != Kind::Redlock;
        if lock.store == Store::Away && has_tokens && self.next_token.is_multiple_of(TOKEN_RANGE) {
            self.reserve_tokens(fx);
        }

        let index = self.places.len() - 1;
        self.extend(lock, index, fx);
        self.answer(lock, index, asked_us, fx);
    }

    /// Tells the client at a place that it has the lock, or to wait.
    fn answer(&mut self, lock: &DistributedLock, index: usize, asked_us: u64, fx: &mut Fx) {
        let Place { client, ask, token, .. } = self.places[index];
        if index == 0 {
            fx.note(Note::Gives(client, token));
            return fx.send(client, Message::Granted { ask, token, asked_us });
        }
        let before = if lock.watches_lowest { 0 } else { index - 1 };
        self.watch(client, self.places[before].token);
        fx.explain(Note::DeniesLock);
        fx.send(client, Message::Wait { ask, place: Some(token) });
    }

    /// Tells the client when this token has ended, and no other.
    fn watch(&mut self, client: NodeId, token: Token) {
        self.watches.retain(|(known, _)| *known != client);
        self.watches.push((client, token));
    }

    /// Gives a place the whole time of a lease, from now on.
    fn extend(&mut self, lock: &DistributedLock, index: usize, fx: &mut Fx) {
        let place = &mut self.places[index];
        place.until_us = fx.clock_us().saturating_add(lock.ttl_us);
        if place.expires(lock) {
            fx.set_timer(Timer::Expire(place.token), Span::exactly(lock.ttl_us));
        }
    }

    pub fn on_timer(&mut self, lock: &DistributedLock, timer: Timer, fx: &mut Fx) {
        let is_due = |place: &Place| timer == Timer::Expire(place.token);
        let Some(index) = self.places.iter().position(is_due) else { return };
        let left_us = self.places[index].until_us.saturating_sub(fx.clock_us());
        if lock.has_wall_clock && left_us > 0 {
            // The clock was set back: by what it shows, the lease is not over.
            return fx.set_timer(timer, Span::exactly(left_us.min(lock.ttl_us)));
        }
        self.end(lock, index, fx);
    }

    /// Ends every lease that is over by what the clock shows.
    fn end_passed(&mut self, lock: &DistributedLock, fx: &mut Fx) {
        let now_us = fx.clock_us();
        let is_over = |place: &Place| lock.is_ephemeral && now_us >= place.until_us;
        while let Some(index) = self.places.iter().position(is_over) {
            self.end(lock, index, fx);
        }
    }

    /// The time of a lease is over, and nobody has released it.
    fn end(&mut self, lock: &DistributedLock, index: usize, fx: &mut Fx) {
        let Place { client, token, is_closed, .. } = self.places[index];
        if lock.delays && index == 0 && !is_closed {
            fx.note(Note::Closes(client, token));
            self.places[index].is_closed = true;
            return self.extend(lock, index, fx);
        }
        if !is_closed {
            fx.note(Note::Ends(client, token));
        }
        self.remove(index, fx);
    }

    fn remove(&mut self, index: usize, fx: &mut Fx) {
        let Place { token, .. } = self.places.remove(index);
        fx.cancel_timer(Timer::Expire(token));
        let is_told = |(_, watched): &(NodeId, Token)| *watched == token;
        for (client, _) in self.watches.iter().filter(|watch| is_told(watch)) {
            fx.send(*client, Message::Free);
        }
        self.watches.retain(|watch| !is_told(watch));
    }

    pub fn rows(&self) -> StateRows {
        let mut rows = Vec::new();
        for (index, place) in self.places.iter().enumerate() {
            let client = format!("C{} · {}", place.client.0 + 1, place.token);
            let mut end = String::new();
            let _ = write_ms(&mut end, place.until_us);
            match (index, place.is_closed) {
                (0, true) => rows.push(("closed until", end + " ms")),
                (0, false) => {
                    rows.push(("holder", client));
                    rows.push(("lease ends", end + " ms"));
                }
                _ => rows.push(("waits", client)),
            }
        }
        rows
    }
}
