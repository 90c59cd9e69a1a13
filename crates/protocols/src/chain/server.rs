//! The server: takes updates from its predecessor, passes them on, and answers clients.

use splitbrain_judge::operation::Action;
use splitbrain_judge::session::Access;
use splitbrain_sim::protocol::{Effects, NodeId, StateRows};
use splitbrain_sim::time::{Span, write_ms};

use crate::chain::{
    Chain, ChainReplication, Entry, Message, Note, Question, Reads, Record, ServerId, Timer,
    value_in,
};
use crate::register_clients::log::{Log, log_text_in};
use crate::view::phrases::Phrases;

pub const HEARTBEAT_US: u64 = 80_000;
/// It lasts until the answer to the next heartbeat, and counts from when the server asked for it,
/// by the server's own clock. The master waits for a quarter longer, from when it heard that.
const LEASE_US: u64 = 112_000;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Server {
    pub(super) id: ServerId,
    /// The newest chain that the server has heard of; empty after a restart.
    pub chain: Chain,
    /// The version of the newest chain that it has heard of, also before a restart.
    pub(super) version: u16,
    /// The versions of the chain in which it got its predecessor and its successor. What they sent
    /// in older ones does not count.
    pub(super) predecessor_since: u16,
    pub(super) successor_since: u16,
    /// All updates in their order.
    pub history: Log,
    /// The updates that the tail has, as far as the server knows. The others are `Sent`.
    pub acknowledged: u16,
    /// The updates that its successor surely has.
    pub(super) passed: u16,
    /// The updates that it had at the last heartbeat.
    at_heartbeat: u16,
    /// Whether it has a place in the chain, and everything that was committed before.
    pub is_ready: bool,
    /// The reading of its clock at which its lease is over.
    lease_until_us: u64,
    /// The reads that it has answered.
    pub reads: u16,
}

impl Server {
    /// At the beginning all servers form the chain. One that comes back asks the master.
    pub fn start(
        protocol: &ChainReplication,
        me: NodeId,
        disk: &Record,
        fx: &mut Effects<ChainReplication>,
    ) -> Server {
        let (history, is_ready, version) = match disk {
            Record::Server { history, is_ready, version } => (history.clone(), *is_ready, *version),
            _ => (Log::default(), true, protocol.first_chain().version),
        };
        let is_first = *disk == Record::Empty;
        let server = Server {
            id: protocol.server_of(me),
            chain: if is_first { protocol.first_chain() } else { Chain::default() },
            version,
            predecessor_since: 0,
            successor_since: 0,
            history,
            acknowledged: 0,
            passed: 0,
            at_heartbeat: 0,
            is_ready,
            lease_until_us: if is_first { LEASE_US } else { 0 },
            reads: 0,
        };
        match is_first {
            true => fx.set_timer(Timer::Heartbeat, Span::exactly(HEARTBEAT_US)),
            false => server.report(protocol, fx),
        }
        server
    }

    pub(super) fn length(&self) -> u16 {
        self.history.len() as u16
    }

    pub(super) fn store(&self, fx: &mut Effects<ChainReplication>) {
        let Server { is_ready, version, .. } = *self;
        fx.write_forced(Record::Server { history: self.history.clone(), is_ready, version });
    }

    pub fn on_message(
        &mut self,
        protocol: &ChainReplication,
        from: NodeId,
        message: &Message,
        fx: &mut Effects<ChainReplication>,
    ) {
        match message {
            Message::Ask { operation, access } => {
                let question = Question { client: from, operation: *operation, access: *access };
                match access.action {
                    Action::Read(_) => self.on_read(protocol, question, fx),
                    _ => self.on_write(protocol, question, fx),
                }
            }
            Message::Pass { version, sent } => {
                self.on_pass(protocol, protocol.server_of(from), *version, sent, fx);
            }
            Message::Ack { version, length } => self.on_ack(protocol, *version, *length, fx),
            Message::Check(question) if self.is_tail() && self.may_answer(protocol, fx) => {
                fx.send(from, Message::Committed { question: *question, length: self.length() });
            }
            Message::Committed { question, length }
                if *length <= self.length() && self.may_answer(protocol, fx) =>
            {
                self.answer_read(*question, *length, fx);
            }
            Message::Lease { version, asked_us } => {
                let until_us = asked_us.saturating_add(LEASE_US);
                self.lease_until_us = self.lease_until_us.max(until_us);
                if *version > self.chain.version {
                    fx.send(from, Message::Lookup);
                }
            }
            Message::Chain { chain, has } => self.on_chain(protocol, chain, *has, fx),
            _ => {}
        }
    }

    pub(crate) fn is_head(&self) -> bool {
        self.chain.head() == Some(self.id)
    }

    pub(crate) fn is_tail(&self) -> bool {
        self.chain.tail() == Some(self.id)
    }

    /// Whether the server has an update of this key that may not be committed.
    pub fn is_dirty(&self, key: u8) -> bool {
        self.history.after(self.acknowledged.into()).any(|entry| entry.key == key)
    }

    /// Rule 4: a server answers reads while it has a lease, and everything that was committed.
    fn may_answer(&self, protocol: &ChainReplication, fx: &mut Effects<ChainReplication>) -> bool {
        let is_ready = self.is_ready && self.chain.contains(self.id);
        let has_lease = !protocol.has_leases || fx.clock_us() < self.lease_until_us;
        if !is_ready {
            fx.note(Note::IsNotReady);
        } else if !has_lease {
            fx.note(Note::HasNoLease);
        }
        is_ready && has_lease
    }

    /// Rule 2: a read is answered by the tail, or by any server that knows what is committed.
    fn on_read(
        &mut self,
        protocol: &ChainReplication,
        question: Question,
        fx: &mut Effects<ChainReplication>,
    ) {
        if protocol.reads == Reads::Tail && !self.is_tail() {
            return self.refer(question.client, Note::IsNotTail, fx);
        }
        if !self.may_answer(protocol, fx) {
            return;
        }
        let is_dirty = self.is_dirty(question.access.key);
        match (protocol.reads, self.chain.tail()) {
            (Reads::Ask, Some(tail)) if is_dirty && tail != self.id => {
                fx.explain(Note::AsksTail);
                fx.send(protocol.node_of(tail), Message::Check(question));
            }
            (Reads::Clean, _) => self.answer_read(question, self.acknowledged, fx),
            _ => self.answer_read(question, self.length(), fx),
        }
    }

    /// Answers with the value after so many updates.
    fn answer_read(&mut self, at: Question, length: u16, fx: &mut Effects<ChainReplication>) {
        let key = at.access.key;
        let found = value_in(&self.history, length.into(), key);
        let access = Access { key, action: Action::Read(found) };
        fx.send(at.client, Message::Answer { operation: at.operation, access });
        self.reads = self.reads.saturating_add(1);
    }

    /// Tells a client who is in the chain.
    fn refer(&self, client: NodeId, why: Note, fx: &mut Effects<ChainReplication>) {
        fx.note(why);
        fx.send(client, Message::Chain { chain: self.chain.clone(), has: 0 });
    }

    /// Rule 1: the head gives an update its place. One that it knows already is on its way, or
    /// every server has it.
    fn on_write(
        &mut self,
        protocol: &ChainReplication,
        question: Question,
        fx: &mut Effects<ChainReplication>,
    ) {
        if !self.is_head() || !self.is_ready {
            return self.refer(question.client, Note::IsNotHead, fx);
        }
        let Question { client, operation, access } = question;
        let entry = Entry { client, operation, key: access.key, value: access.action.result() };
        let known = self.history.iter().position(|known| *known == entry);
        if known.is_none() {
            self.history.push(entry);
            self.store(fx);
        }
        let is_committed = known.is_some_and(|place| place < usize::from(self.acknowledged));
        if protocol.head_acknowledges || is_committed {
            answer_write(&entry, fx);
        }
        if known.is_none() {
            self.go_on(protocol, true, fx);
        }
    }

    fn on_pass(
        &mut self,
        protocol: &ChainReplication,
        from: ServerId,
        version: u16,
        sent: &[Entry],
        fx: &mut Effects<ChainReplication>,
    ) {
        let predecessor = self.chain.predecessor(self.id).map(|member| member.server);
        if predecessor != Some(from) || version < self.predecessor_since {
            return fx.note(Note::Refuses(from));
        }
        let was_ready = std::mem::replace(&mut self.is_ready, true);
        let before = self.history.len();
        for entry in sent {
            if !self.history.iter().any(|known| known == entry) {
                self.history.push(*entry);
            }
        }
        if self.history.len() > before || !was_ready {
            self.store(fx);
        }
        self.go_on(protocol, was_ready, fx);
        if !was_ready {
            self.report(protocol, fx);
        }
    }

    /// Passes `Sent` on. Once it is empty, the predecessor hears of that. A new tail gets old
    /// updates whose clients were answered long ago.
    fn go_on(
        &mut self,
        protocol: &ChainReplication,
        answers: bool,
        fx: &mut Effects<ChainReplication>,
    ) {
        if self.is_tail() {
            self.commit(protocol, answers, fx);
        } else if self.acknowledged < self.length() {
            self.pass(protocol, fx);
        } else {
            self.acknowledge(protocol, fx);
        }
    }

    pub(super) fn pass(&self, protocol: &ChainReplication, fx: &mut Effects<ChainReplication>) {
        if let Some(successor) = self.chain.successor(self.id) {
            let sent = self.history.after(self.passed.into()).copied().collect();
            let message = Message::Pass { version: self.chain.version, sent };
            fx.send(protocol.node_of(successor.server), message);
        }
    }

    /// Rule 1: what the tail has is committed.
    pub(super) fn commit(
        &mut self,
        protocol: &ChainReplication,
        answers: bool,
        fx: &mut Effects<ChainReplication>,
    ) {
        let first = usize::from(self.acknowledged);
        self.acknowledged = self.length();
        if answers && !protocol.head_acknowledges {
            self.history.after(first).for_each(|entry| answer_write(entry, fx));
        }
        self.acknowledge(protocol, fx);
    }

    fn acknowledge(&self, protocol: &ChainReplication, fx: &mut Effects<ChainReplication>) {
        if let Some(predecessor) = self.chain.predecessor(self.id) {
            let (version, length) = (self.chain.version, self.acknowledged);
            fx.send(protocol.node_of(predecessor.server), Message::Ack { version, length });
        }
    }

    fn on_ack(
        &mut self,
        protocol: &ChainReplication,
        version: u16,
        length: u16,
        fx: &mut Effects<ChainReplication>,
    ) {
        let length = length.min(self.length());
        if version >= self.successor_since {
            self.passed = self.passed.max(length);
        }
        if self.is_ready && length > self.acknowledged {
            self.acknowledged = length;
            self.acknowledge(protocol, fx);
        }
    }

    /// Passes on again what should have been acknowledged by now.
    pub(crate) fn on_heartbeat(
        &mut self,
        protocol: &ChainReplication,
        fx: &mut Effects<ChainReplication>,
    ) {
        if self.is_ready && self.passed.min(self.acknowledged) < self.at_heartbeat {
            self.pass(protocol, fx);
        }
        self.at_heartbeat = self.length();
        self.report(protocol, fx);
    }

    pub(crate) fn rows_in(&self, protocol: &ChainReplication, phrases: Phrases) -> StateRows {
        let acknowledged = usize::from(self.acknowledged);
        let (committed, sent) =
            (self.history.range(0..acknowledged), self.history.after(acknowledged));
        let mut rows = vec![
            ("chain", self.chain.to_string()),
            ("committed", log_text_in(committed, phrases)),
            ("sent", log_text_in(sent, phrases)),
            ("reads served", self.reads.to_string()),
        ];
        if protocol.has_leases {
            let mut until = String::new();
            let _ = write_ms(&mut until, self.lease_until_us);
            rows.push(("lease until", format!("{until} ms")));
        }
        rows
    }
}

fn answer_write(entry: &Entry, fx: &mut Effects<ChainReplication>) {
    let access = Access { key: entry.key, action: Action::Write(entry.value) };
    fx.send(entry.client, Message::Answer { operation: entry.operation, access });
}
