//! The history of clients that read and write, in the terms of Jepsen: a process asks for one thing
//! after another, and a client that was restarted is a new process.

use std::collections::BTreeSet;

use splitbrain_judge::operation::{Action, Update, Value};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::history::{ClientEvent, ClientEventKind, Edn};
use crate::lanes::isolation::{ClientTransaction, TransactionAccess};
use crate::lanes::{At, ClientOperation, Lanes, OperationEnd};

/// An operation or a transaction, with its value in the question and in the answer.
struct Asked {
    client: NodeId,
    session: u32,
    asked: At,
    end: OperationEnd,
    f: &'static str,
    question: Edn,
    answer: Edn,
}

/// The questions and answers of the first `events_max` events. What has no answer by then, at the
/// time `end`, ends as unknown.
pub fn session_history(lanes: &Lanes, events_max: u32, end: Time) -> Vec<ClientEvent> {
    let operations = lanes.operations.iter().filter(|one| one.asked.event < events_max);
    let keys: BTreeSet<u8> = operations.clone().map(|one| one.access.key).collect();
    let nothing = value_of_nothing(operations.clone(), events_max);
    let registers = Registers { lanes, has_keys: keys.len() > 1, nothing };
    let operations = operations.map(|one| registers.operation(one));
    let transactions = lanes.transactions.iter().filter(|one| one.asked.event < events_max);
    let transactions = transactions.map(|one| transaction(lanes, one));
    let list: Vec<Asked> = operations.chain(transactions).collect();
    let processes = Processes::new(&list);
    let mut events = Vec::new();
    for one in list {
        let (kind, at) = match one.end {
            OperationEnd::Answered(at) if at.event < events_max => (ClientEventKind::Ok, at),
            OperationEnd::Abandoned(at) if at.event < events_max => (ClientEventKind::Info, at),
            OperationEnd::Failed(at) if at.event < events_max => (ClientEventKind::Fail, at),
            _ => (ClientEventKind::Info, At { event: events_max, time: end }),
        };
        let answer = if kind == ClientEventKind::Ok { one.answer } else { one.question.clone() };
        let (process, f, node) = (processes.number(one.client, one.session), one.f, one.client);
        let event = |kind, value, time| {
            let is_stored = false;
            ClientEvent { process, kind, f, value, time, node, is_stored }
        };
        // In one event a client is answered before it asks for the next thing.
        let is_at_once = at.event == one.asked.event;
        let invoke = event(ClientEventKind::Invoke, one.question, one.asked.time);
        events.push(((one.asked.event, 1), invoke));
        events.push(((at.event, if is_at_once { 2 } else { 0 }), event(kind, answer, at.time)));
    }
    events.sort_by_key(|(order, _)| *order);
    let first = registers.stored(&keys, processes.count());
    first.into_iter().chain(events.into_iter().map(|(_, event)| event)).collect()
}

/// The number that stands for nothing. Checkers take `nil` for an answer that nobody knows, so what
/// clients find in an empty register has to be a number that no client writes. Those that add, or
/// compare and swap, take nothing for 0.
fn value_of_nothing<'a>(
    operations: impl Iterator<Item = &'a ClientOperation> + Clone,
    events_max: u32,
) -> Option<i64> {
    let actions = operations.clone().map(|one| one.access.action);
    if actions.clone().any(|action| matches!(action, Action::Update(..))) {
        return Some(0);
    }
    let mut answered = operations
        .filter(|one| matches!(one.end, OperationEnd::Answered(at) if at.event < events_max));
    let written: BTreeSet<Value> =
        actions.filter(|one| one.changes()).map(Action::result).collect();
    let is_found = answered.any(|one| one.access.action == Action::Read(None));
    is_found.then(|| (0..).find(|value| !written.contains(&Some(*value))))?
}

/// How the registers of a history are written.
struct Registers<'a> {
    lanes: &'a Lanes,
    /// Checkers of one register want its values alone; those of several want keys with them.
    has_keys: bool,
    /// What stands for nothing, if clients have found that or count with it.
    nothing: Option<i64>,
}

impl Registers<'_> {
    fn operation(&self, operation: &ClientOperation) -> Asked {
        let ClientOperation { client, session, access, asked, end } = *operation;
        // A read has found nothing until it is answered.
        let (f, question, answer) = match access.action {
            Action::Read(found) => ("read", Edn::Nil, self.value(found)),
            Action::Write(value) => ("write", self.value(value), self.value(value)),
            Action::Update(Update::Add(addend), _) => {
                let addend = Edn::Whole(addend);
                let sum = self.value(access.action.result());
                ("add", addend.clone(), Edn::Vector(vec![addend, sum]))
            }
            Action::Update(Update::Swap { from, to }, _) => {
                let values = Edn::Vector(vec![Edn::Whole(from), Edn::Whole(to)]);
                ("cas", values.clone(), values)
            }
        };
        // A compare-and-swap that finds another value has no effect.
        let end = match end {
            OperationEnd::Answered(at) if f == "cas" && !access.action.changes() => {
                OperationEnd::Failed(at)
            }
            end => end,
        };
        let [question, answer] = [question, answer].map(|value| self.keyed(access.key, value));
        Asked { client, session, asked, end, f, question, answer }
    }

    fn value(&self, value: Value) -> Edn {
        value.or(self.nothing).map_or(Edn::Nil, Edn::Whole)
    }

    fn keyed(&self, key: u8, value: Edn) -> Edn {
        if !self.has_keys {
            return value;
        }
        Edn::Vector(vec![Edn::text(self.lanes.key_name(key)), value])
    }

    /// What registers held from the start: a process of its own wrote it before anybody asked.
    fn stored(&self, keys: &BTreeSet<u8>, process: u32) -> Vec<ClientEvent> {
        let held = keys.iter().filter_map(|key| {
            let named = self.lanes.keys.get(usize::from(*key));
            let first = self.value(named.and_then(|key| key.first));
            (first != Edn::Nil).then(|| self.keyed(*key, first))
        });
        let writes = held.flat_map(|value| {
            [ClientEventKind::Invoke, ClientEventKind::Ok].map(|kind| {
                let (value, time, node) = (value.clone(), Time::ZERO, NodeId(0));
                ClientEvent { process, kind, f: "write", value, time, node, is_stored: true }
            })
        });
        writes.collect()
    }
}

/// A transaction as Elle reads it. Each account is a list of its versions: a transaction that
/// changes one finds the list and appends its own.
fn transaction(lanes: &Lanes, transaction: &ClientTransaction) -> Asked {
    let ClientTransaction { node, session, asked, end, ref accesses, .. } = *transaction;
    let value = |is_answered: bool| {
        let accesses = accesses.iter().flat_map(|access| {
            let TransactionAccess { key, found, made } = access;
            let key = lanes.keys.get(*key as usize).map_or("", |key| &key.name);
            let step = |f, value| Edn::Vector(vec![Edn::Keyword(f), Edn::text(key), value]);
            let versions = |found: &Vec<i64>| found.iter().copied().map(Edn::Whole).collect();
            let found = found.as_ref().filter(|_| is_answered).map(versions);
            let made = made.map(|version| step("append", Edn::Whole(version)));
            [Some(step("r", found.map_or(Edn::Nil, Edn::Vector))), made].into_iter().flatten()
        });
        Edn::Vector(accesses.collect())
    };
    let (question, answer) = (value(false), value(true));
    Asked { client: node, session, asked, end, f: "txn", question, answer }
}

/// As Jepsen numbers them: a client that comes back has its old number and that of all clients
/// added.
struct Processes {
    clients: Vec<NodeId>,
    /// The sessions of all clients, in the order in which they began.
    sessions: Vec<(NodeId, u32)>,
}

impl Processes {
    fn new(list: &[Asked]) -> Processes {
        let clients: BTreeSet<NodeId> = list.iter().map(|one| one.client).collect();
        let sessions: BTreeSet<(NodeId, u32)> =
            list.iter().map(|one| (one.client, one.session)).collect();
        Processes {
            clients: clients.into_iter().collect(),
            sessions: sessions.into_iter().collect(),
        }
    }

    fn number(&self, client: NodeId, session: u32) -> u32 {
        let first = self.sessions.partition_point(|(other, _)| *other < client);
        let this = self.sessions.partition_point(|other| *other < (client, session));
        let clients = self.clients.len() as u32;
        let client = self.clients.partition_point(|other| *other < client) as u32;
        client + (this - first) as u32 * clients
    }

    /// A number that no process has.
    fn count(&self) -> u32 {
        (self.clients.len() * self.sessions.len()) as u32
    }
}
