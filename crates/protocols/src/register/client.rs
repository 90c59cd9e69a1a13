//! The client: reads and writes by asking all replicas and waiting for a quorum.

use splitbrain_judge::operation::{Action, Value};
use splitbrain_judge::session::Access;
use splitbrain_sim::protocol::{Effects, NodeId, Protocol, StateRows};
use splitbrain_sim::time::Span;

use crate::register::{Content, Copy, Message, Note, QuorumRegister, Record, Retry, Tag, Tags};
use crate::register_clients::Answer;
use crate::register_clients::workload::Workload;
use crate::view::phrases::Phrases;

/// Above two message delays and a forced write of the usual network.
const RETRY_US: u64 = 100_000;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Client {
    pub workload: Workload,
    pub phase: Phase,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Phase {
    Idle,
    /// Waits for the copies of a read quorum.
    Querying {
        copies: Vec<(NodeId, Copy)>,
    },
    /// Waits until a write quorum has this copy: a new value, or one that was read.
    Storing {
        copy: Copy,
        stored: Vec<NodeId>,
    },
}

impl Client {
    pub fn start(disk: &Record, fx: &mut Effects<QuorumRegister>) -> Client {
        let workload = Workload::new(disk.starts);
        fx.write_forced(Record { starts: workload.start, copies: Vec::new() });
        Client { workload, phase: Phase::Idle }
    }

    pub fn on_request(
        &mut self,
        register: &QuorumRegister,
        me: NodeId,
        access: Access,
        fx: &mut Effects<QuorumRegister>,
    ) {
        self.workload.add(access);
        self.begin_next(register, me, fx);
    }

    /// Begins the operation that has waited longest, if none is open.
    fn begin_next(
        &mut self,
        register: &QuorumRegister,
        me: NodeId,
        fx: &mut Effects<QuorumRegister>,
    ) {
        let Some(access) = self.workload.begin_next() else { return };
        match access.action {
            Action::Write(value) if register.tags == Tags::Clock => {
                let tag = Tag { number: fx.clock_us(), writer: me };
                self.store(register, Copy { tag, value }, fx);
            }
            _ => {
                self.phase = Phase::Querying { copies: Vec::new() };
                self.ask_again(register, fx);
            }
        }
    }

    fn store(&mut self, register: &QuorumRegister, copy: Copy, fx: &mut Effects<QuorumRegister>) {
        self.phase = Phase::Storing { copy, stored: Vec::new() };
        self.ask_again(register, fx);
    }

    /// Sends the question of the present phase to all that have not answered it.
    pub(crate) fn ask_again(
        &mut self,
        register: &QuorumRegister,
        fx: &mut Effects<QuorumRegister>,
    ) {
        let Some(Access { key, .. }) = self.workload.session.open else { return };
        let (content, answered): (Content, Vec<NodeId>) = match &self.phase {
            Phase::Idle => return,
            Phase::Querying { copies } => {
                (Content::Query, copies.iter().map(|(node, _)| *node).collect())
            }
            Phase::Storing { copy, stored } => (Content::Store(*copy), stored.clone()),
        };
        let message = Message { operation: self.workload.operation(), key, content };
        for replica in register.replica_ids().filter(|node| !answered.contains(node)) {
            fx.send(replica, message);
        }
        fx.set_timer(Retry, Span::exactly(RETRY_US));
    }

    pub fn on_message(
        &mut self,
        register: &QuorumRegister,
        me: NodeId,
        from: NodeId,
        message: Message,
        fx: &mut Effects<QuorumRegister>,
    ) {
        let Some(access) = self.workload.session.open else { return };
        if message.operation != self.workload.operation() {
            return;
        }
        match (&mut self.phase, message.content) {
            (Phase::Querying { copies }, Content::Value(copy)) => {
                if copies.iter().all(|(node, _)| *node != from) {
                    copies.push((from, copy));
                }
                if copies.len() >= register.read_size() {
                    let copies = copies.iter().map(|(_, copy)| *copy).collect();
                    self.on_quorum(register, me, access.action, copies, fx);
                }
            }
            (Phase::Storing { copy, stored }, Content::Stored) => {
                if !stored.contains(&from) {
                    stored.push(from);
                }
                if stored.len() >= register.write_size() {
                    let value = copy.value;
                    self.finish(register, me, value, fx);
                }
            }
            _ => {}
        }
    }

    /// A read quorum has answered: rule 2 for writes, rule 3 for reads.
    fn on_quorum(
        &mut self,
        register: &QuorumRegister,
        me: NodeId,
        action: Action,
        copies: Vec<Copy>,
        fx: &mut Effects<QuorumRegister>,
    ) {
        let highest = copies.iter().copied().max().unwrap_or(Copy::NOTHING);
        if let Action::Write(value) = action {
            let tag = Tag { number: highest.tag.number.saturating_add(1), writer: me };
            return self.store(register, Copy { tag, value }, fx);
        }
        let holders = copies.iter().filter(|copy| **copy == highest).count();
        if !register.writes_back || holders >= register.write_size() {
            return self.finish(register, me, highest.value, fx);
        }
        fx.note(Note::WritesBack(highest.value));
        self.store(register, highest, fx);
    }

    fn finish(
        &mut self,
        register: &QuorumRegister,
        me: NodeId,
        value: Value,
        fx: &mut Effects<QuorumRegister>,
    ) {
        self.workload.session.respond(value);
        self.phase = Phase::Idle;
        fx.cancel_timer(Retry);
        if let Some(answered) = self.workload.session.answered {
            fx.note(match answered.action {
                Action::Read(found) => Note::Reads(found),
                action => Note::HasWritten(action.result()),
            });
            fx.reply(Answer(answered));
        }
        self.begin_next(register, me, fx);
    }

    pub(crate) fn rows_in(&self, register: &QuorumRegister, phrases: Phrases) -> StateRows {
        let so_far = |count: usize, needed: usize| phrases.fill("{} of {}", &[&count, &needed]);
        let own = match &self.phase {
            Phase::Idle => Vec::new(),
            Phase::Querying { copies } => {
                let heard = copies.iter().map(|(node, copy)| {
                    let value = copy.value.map_or(phrases.word("null"), |value| value.to_string());
                    format!("{} {value}", register.name(*node))
                });
                vec![
                    ("responses", so_far(copies.len(), register.read_size())),
                    ("values", heard.collect::<Vec<_>>().join(", ")),
                ]
            }
            Phase::Storing { copy, stored } => vec![
                ("storing", copy.phrased(phrases)),
                ("stored", so_far(stored.len(), register.write_size())),
            ],
        };
        self.workload.rows_in(own, phrases)
    }
}
