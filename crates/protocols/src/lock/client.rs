//! The client: gets the lock, works, writes to the storage, and releases the lock.

use splitbrain_sim::protocol::{Effects, NodeId, StateRows};
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::time::{Span, write_ms};

use crate::lock::{
    Answer, AskId, DistributedLock, Kind, Message, Note, Record, Timer, Token, lock_value,
};
use crate::view::phrases::Phrases;

/// Above two message delays and a forced write of the usual network.
const RETRY_US: u64 = 50_000;
/// A client that found no majority tries again after a random time, so that two of them do not meet
/// forever.
const BACK_OFF: Span = Span::between(20_000, 60_000);
/// The time from the look at the lease to the write that follows it.
const WRITE_US: u64 = 2_000;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Client {
    id: NodeId,
    /// The latest question for the lock.
    pub ask: AskId,
    /// The values to write, the oldest first. Each needs the lock.
    pub tasks: Vec<RequestText>,
    pub phase: Phase,
    pub lease: Option<Lease>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Phase {
    Idle,
    /// Waits for the lock.
    Acquiring {
        /// The lock nodes that have said yes.
        granted: Vec<NodeId>,
        /// Those that have told it to wait.
        refused: Vec<NodeId>,
        /// Its number in the queue.
        place: Option<Token>,
    },
    Working,
    /// Waits for the storage.
    Writing,
}

/// A lock as its holder knows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Lease {
    pub token: Token,
    /// The reading of the client's own clock at which it stops believing; `None` if it never does.
    pub until_us: Option<u64>,
    /// The lock service has said that the client has the lock.
    pub is_confirmed: bool,
}

impl Lease {
    pub fn is_over(self, clock_us: u64) -> bool {
        self.until_us.is_some_and(|until_us| clock_us >= until_us)
    }
}

type Fx = Effects<DistributedLock>;

/// Whether so many nodes of Redlock have refused that the others are no majority.
fn has_failed(lock: &DistributedLock, refused: &[NodeId]) -> bool {
    lock.kind == Kind::Redlock && refused.len() + lock.quorum() > usize::from(lock.lock_nodes)
}

impl Client {
    pub fn start(id: NodeId, disk: &Record, fx: &mut Fx) -> Client {
        let start = disk.starts.saturating_add(1);
        fx.write_forced(Record { starts: start, ..Record::default() });
        let ask = AskId { start, number: 0 };
        Client { id, ask, tasks: Vec::new(), phase: Phase::Idle, lease: None }
    }

    pub fn on_request(&mut self, lock: &DistributedLock, value: RequestText, fx: &mut Fx) {
        self.tasks.push(value);
        if self.phase == Phase::Idle {
            self.acquire(lock, fx);
        }
    }

    /// Whether the client may still use a lock that it was given for this question.
    pub(crate) fn counts_on(&self, ask: AskId) -> bool {
        self.ask == ask && self.phase != Phase::Idle
    }

    /// Asks for the lock with a new question.
    fn acquire(&mut self, lock: &DistributedLock, fx: &mut Fx) {
        self.lease = None;
        fx.cancel_timer(Timer::Renew);
        self.ask.number = self.ask.number.saturating_add(1);
        self.ask_again(lock, None, fx);
    }

    /// Asks with the same question. In a queue, the client keeps its place.
    fn ask_again(&mut self, lock: &DistributedLock, place: Option<Token>, fx: &mut Fx) {
        self.phase = Phase::Acquiring { granted: Vec::new(), refused: Vec::new(), place };
        let message = Message::Acquire { ask: self.ask, asked_us: fx.clock_us() };
        lock.lock_node_ids().for_each(|node| fx.send(node, message));
        fx.set_timer(Timer::Retry, Span::exactly(RETRY_US));
    }

    pub fn on_message(
        &mut self,
        lock: &DistributedLock,
        from: NodeId,
        message: Message,
        fx: &mut Fx,
    ) {
        match message {
            Message::Granted { ask, token, asked_us } => {
                let until_us = lock.end_of_lease(asked_us, fx.clock_us());
                self.on_granted(lock, from, (ask, token), until_us, fx);
            }
            Message::Wait { ask, place } if ask == self.ask => self.on_wait(lock, from, place, fx),
            Message::Free => self.on_free(lock, fx),
            Message::Stored { token } => self.on_written(lock, token, Answer::Written, fx),
            Message::Refused { token, .. } => self.on_written(lock, token, Answer::Refused, fx),
            _ => {}
        }
    }

    fn on_granted(
        &mut self,
        lock: &DistributedLock,
        from: NodeId,
        (ask, token): (AskId, Token),
        until_us: u64,
        fx: &mut Fx,
    ) {
        if let Some(lease) = &mut self.lease
            && lease.token == token
        {
            lease.until_us = lease.until_us.map(|known_us| known_us.max(until_us));
            return;
        }
        match &mut self.phase {
            // The client has released this lock already.
            Phase::Acquiring { refused, .. } if ask == self.ask && has_failed(lock, refused) => {}
            Phase::Acquiring { granted, .. } if ask == self.ask => {
                if !granted.contains(&from) {
                    granted.push(from);
                }
                if granted.len() >= lock.quorum() {
                    let until_us = lock.stops_when_lost.then_some(until_us);
                    self.take(lock, Lease { token, until_us, is_confirmed: true }, fx);
                }
            }
            // Nobody here waits for it any more.
            _ => fx.send(from, Message::Release { token }),
        }
    }

    /// The client has the lock, unless the answer took longer than the lease.
    fn take(&mut self, lock: &DistributedLock, lease: Lease, fx: &mut Fx) {
        let token = lease.token;
        if lease.is_over(fx.clock_us()) {
            fx.note(Note::TooLate(token));
            self.release(lock, token, fx);
            return self.acquire(lock, fx);
        }
        fx.note(Note::Gets(token));
        fx.cancel_timer(Timer::Retry);
        self.lease = Some(lease);
        self.phase = Phase::Working;
        if lock.renews && lock.kind != Kind::Redlock {
            fx.set_timer(Timer::Renew, Span::exactly(lock.ttl_us / 2));
        }
        match lock.work_us {
            0 => self.write(lock, fx),
            work_us => fx.set_timer(Timer::Work, Span::exactly(work_us)),
        }
    }

    fn on_wait(
        &mut self,
        lock: &DistributedLock,
        from: NodeId,
        new_place: Option<Token>,
        fx: &mut Fx,
    ) {
        let Phase::Acquiring { refused, place, .. } = &mut self.phase else { return };
        if has_failed(lock, refused) {
            return;
        }
        if !refused.contains(&from) {
            refused.push(from);
        }
        *place = new_place;
        match lock.kind {
            // Asking again keeps its place.
            Kind::Queue => fx.set_timer(Timer::Retry, Span::exactly(lock.ttl_us / 2)),
            Kind::Lease => fx.set_timer(Timer::Retry, Span::exactly(lock.ttl_us)),
            Kind::Redlock if has_failed(lock, refused) => self.give_up(lock, fx),
            Kind::Redlock => {}
        }
    }

    /// Ends an attempt of Redlock. Every node that has not granted the lock counts as refusing it.
    fn give_up(&mut self, lock: &DistributedLock, fx: &mut Fx) {
        let Phase::Acquiring { granted, refused, .. } = &mut self.phase else { return };
        *refused = lock.lock_node_ids().filter(|node| !granted.contains(node)).collect();
        fx.note(Note::GivesUp);
        self.release(lock, lock_value(self.id, self.ask), fx);
        fx.set_timer(Timer::Retry, BACK_OFF);
    }

    /// What the client waited for has ended. That need not mean that it is next, so it asks again.
    fn on_free(&mut self, lock: &DistributedLock, fx: &mut Fx) {
        let Phase::Acquiring { place, .. } = self.phase else { return };
        match place {
            Some(token) if !lock.rechecks => {
                let now_us = fx.clock_us();
                let until_us = Some(lock.end_of_lease(now_us, now_us));
                self.take(lock, Lease { token, until_us, is_confirmed: false }, fx);
            }
            _ => self.ask_again(lock, place, fx),
        }
    }

    /// The storage has answered. One who was refused learns that, and may ask for something else.
    fn on_written(
        &mut self,
        lock: &DistributedLock,
        token: Token,
        answer: fn(RequestText) -> Answer,
        fx: &mut Fx,
    ) {
        let is_own = self.lease.is_some_and(|lease| lease.token == token);
        if self.phase != Phase::Writing || !is_own {
            return;
        }
        fx.reply(answer(self.tasks.remove(0)));
        fx.cancel_timer(Timer::Retry);
        fx.cancel_timer(Timer::Renew);
        self.lease = None;
        self.phase = Phase::Idle;
        self.release(lock, token, fx);
        if !self.tasks.is_empty() {
            self.acquire(lock, fx);
        }
    }

    fn release(&self, lock: &DistributedLock, token: Token, fx: &mut Fx) {
        lock.lock_node_ids().for_each(|node| fx.send(node, Message::Release { token }));
    }

    pub fn on_timer(&mut self, lock: &DistributedLock, timer: Timer, fx: &mut Fx) {
        match (timer, &self.phase) {
            (Timer::Retry, Phase::Acquiring { refused, .. }) if lock.kind == Kind::Redlock => {
                if refused.is_empty() {
                    self.release(lock, lock_value(self.id, self.ask), fx);
                } else if !has_failed(lock, refused) {
                    // Without a random wait, rivals could split the running nodes forever.
                    return self.give_up(lock, fx);
                }
                self.acquire(lock, fx);
            }
            (Timer::Retry, Phase::Acquiring { place, .. }) => self.ask_again(lock, *place, fx),
            (Timer::Work, Phase::Working) => self.prepare_write(lock, fx),
            (Timer::Write, Phase::Working) => self.write(lock, fx),
            (Timer::Retry, Phase::Writing) => self.write_again(lock, fx),
            (Timer::Renew, _) => self.renew(lock, fx),
            _ => {}
        }
    }

    /// The work is done: its result is written soon after a look at the lease.
    fn prepare_write(&mut self, lock: &DistributedLock, fx: &mut Fx) {
        if !lock.checks || self.finds_time(lock, fx) {
            fx.set_timer(Timer::Write, Span::exactly(WRITE_US));
        }
    }

    fn write_again(&mut self, lock: &DistributedLock, fx: &mut Fx) {
        if !lock.checks || self.finds_time(lock, fx) {
            self.write(lock, fx);
        }
    }

    /// Rule 3: looks at the lease before a write. If it is over, the client begins again.
    fn finds_time(&mut self, lock: &DistributedLock, fx: &mut Fx) -> bool {
        let Some(lease) = self.lease else { return false };
        if lease.is_over(fx.clock_us()) {
            fx.note(Note::FindsNoTime(lease.token));
            self.acquire(lock, fx);
            return false;
        }
        fx.note(Note::FindsTime(lease.token));
        true
    }

    fn write(&mut self, lock: &DistributedLock, fx: &mut Fx) {
        if let (Some(lease), Some(value)) = (self.lease, self.tasks.first()) {
            self.phase = Phase::Writing;
            let message = Message::Write { token: lease.token, value: *value };
            fx.send(lock.storage_id(), message);
            fx.set_timer(Timer::Retry, Span::exactly(RETRY_US));
        }
    }

    fn renew(&self, lock: &DistributedLock, fx: &mut Fx) {
        let asked_us = fx.clock_us();
        if let Some(lease) = self.lease.filter(|lease| !lease.is_over(asked_us)) {
            let message = Message::Renew { token: lease.token, asked_us };
            lock.lock_node_ids().for_each(|node| fx.send(node, message));
            fx.set_timer(Timer::Renew, Span::exactly(lock.ttl_us / 2));
        }
    }

    pub(crate) fn rows_in(&self, phrases: Phrases) -> StateRows {
        let mut rows = Vec::new();
        if let Some(lease) = self.lease {
            rows.push(("token", lease.token.to_string()));
            let mut end = String::new();
            match lease.until_us {
                Some(until_us) if write_ms(&mut end, until_us).is_ok() => end.push_str(" ms"),
                _ => end.push_str(&phrases.word("never")),
            }
            rows.push(("lease ends", end));
        }
        if let Phase::Acquiring { place: Some(place), .. } = self.phase {
            rows.push(("place", place.to_string()));
        }
        if !self.tasks.is_empty() {
            let tasks = self.tasks.iter().map(RequestText::as_str);
            rows.push(("to write", tasks.collect::<Vec<_>>().join(", ")));
        }
        rows
    }
}
