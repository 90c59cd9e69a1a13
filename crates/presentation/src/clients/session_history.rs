//! Builds a Jepsen history of reads, writes and transactions. A process invokes one operation at a
//! time, and a restarted client is a new process.

use std::collections::BTreeSet;

use splitbrain_judge::operation::{Action, Update, Value};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::clients::history::{ClientEvent, ClientEventKind, Edn};
use crate::events::lanes::isolation::{ClientTransaction, TransactionAccess};
use crate::events::lanes::{At, ClientOperation, Lanes, OperationEnd};

/// An operation or a transaction, with its value at invocation and at completion.
struct HistoryOperation {
    client: NodeId,
    session: u32,
    asked: At,
    end: OperationEnd,
    f: &'static str,
    invocation: Edn,
    completion: Edn,
}

/// The invocations and completions in the first `events_max` events. Operations that are still
/// pending complete as `info` at the time `end`.
pub fn session_history(lanes: &Lanes, events_max: u32, end: Time) -> Vec<ClientEvent> {
    let operations = lanes.operations.iter().filter(|operation| operation.asked.event < events_max);
    let keys: BTreeSet<u8> = operations.clone().map(|operation| operation.access.key).collect();
    let empty_value = empty_register_value(operations.clone(), events_max);
    let registers = Registers { lanes, has_keys: keys.len() > 1, empty_value };

    let operations = operations.map(|operation| registers.operation(operation));
    let transactions =
        lanes.transactions.iter().filter(|transaction| transaction.asked.event < events_max);
    let transactions =
        transactions.map(|client_transaction| transaction(lanes, client_transaction));
    let list: Vec<HistoryOperation> = operations.chain(transactions).collect();

    let processes = Processes::new(&list);
    let mut events = Vec::new();
    for operation in list {
        let (kind, at) = match operation.end {
            OperationEnd::Answered(at) if at.event < events_max => (ClientEventKind::Ok, at),
            OperationEnd::Abandoned(at) if at.event < events_max => (ClientEventKind::Info, at),
            OperationEnd::Failed(at) if at.event < events_max => (ClientEventKind::Fail, at),
            _ => (ClientEventKind::Info, At { event: events_max, time: end }),
        };
        let completion = if kind == ClientEventKind::Ok {
            operation.completion
        } else {
            operation.invocation.clone()
        };
        let process = processes.number(operation.client, operation.session);
        let f = operation.f;
        let node = operation.client;
        let event = |kind, value, time| {
            let is_stored = false;
            ClientEvent { process, kind, f, value, time, node, is_stored }
        };
        // Within one event, a response precedes the client's next invocation.
        let is_at_once = at.event == operation.asked.event;
        let invoke = event(ClientEventKind::Invoke, operation.invocation, operation.asked.time);
        events.push(((operation.asked.event, 1), invoke));
        events.push(((at.event, if is_at_once { 2 } else { 0 }), event(kind, completion, at.time)));
    }

    events.sort_by_key(|(order, _)| *order);
    let first = registers.initial_writes(&keys, processes.count());
    first.into_iter().chain(events.into_iter().map(|(_, event)| event)).collect()
}

/// The number that represents an empty register, if the history needs one. Checkers treat `nil` as
/// an unknown result, so a read of an empty register must return a number that no client writes.
/// With additions or compare-and-swap, an empty register counts as 0.
fn empty_register_value<'a>(
    operations: impl Iterator<Item = &'a ClientOperation> + Clone,
    events_max: u32,
) -> Option<i64> {
    let actions = operations.clone().map(|operation| operation.access.action);
    if actions.clone().any(|action| matches!(action, Action::Update(..))) {
        return Some(0);
    }
    let mut answered =
        operations.filter(|operation| operation.answered().is_some_and(|at| at.event < events_max));
    let written: BTreeSet<Value> =
        actions.filter(|action| action.changes()).map(Action::result).collect();
    let is_found = answered.any(|operation| operation.access.action == Action::Read(None));
    is_found.then(|| (0..).find(|value| !written.contains(&Some(*value))))?
}

/// Formats register operations as EDN.
struct Registers<'a> {
    lanes: &'a Lanes,
    /// Whether values are paired with their keys, which checkers expect only for several registers.
    has_keys: bool,
    /// The number that represents an empty register, if the history needs one.
    empty_value: Option<i64>,
}

impl Registers<'_> {
    fn operation(&self, operation: &ClientOperation) -> HistoryOperation {
        let ClientOperation { client, session, access, asked, end } = *operation;
        // A read's value is known only at its completion.
        let (f, invocation, completion) = match access.action {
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
        let [invocation, completion] =
            [invocation, completion].map(|value| self.keyed(access.key, value));
        HistoryOperation { client, session, asked, end, f, invocation, completion }
    }

    fn value(&self, value: Value) -> Edn {
        value.or(self.empty_value).map_or(Edn::Nil, Edn::Whole)
    }

    fn keyed(&self, key: u8, value: Edn) -> Edn {
        if !self.has_keys {
            return value;
        }
        Edn::Vector(vec![Edn::text(self.lanes.key_name(key)), value])
    }

    /// Synthetic writes of the registers' initial values, by a separate process at time zero.
    fn initial_writes(&self, keys: &BTreeSet<u8>, process: u32) -> Vec<ClientEvent> {
        let held = keys.iter().filter_map(|key| {
            let named = self.lanes.keys.get(usize::from(*key));
            let first = self.value(named.and_then(|key| key.first));
            (first != Edn::Nil).then(|| self.keyed(*key, first))
        });
        let writes = held.flat_map(|value| {
            [ClientEventKind::Invoke, ClientEventKind::Ok].map(|kind| {
                let value = value.clone();
                let time = Time::ZERO;
                let node = NodeId(0);
                ClientEvent { process, kind, f: "write", value, time, node, is_stored: true }
            })
        });
        writes.collect()
    }
}

/// A transaction as Elle reads it. Each account is a list of its versions: a transaction that
/// changes one finds the list and appends its own.
fn transaction(lanes: &Lanes, transaction: &ClientTransaction) -> HistoryOperation {
    let ClientTransaction { node, session, asked, end, ref accesses, .. } = *transaction;
    let value = |is_answered: bool| {
        let accesses = accesses.iter().flat_map(|access| {
            let TransactionAccess { key, found, made } = access;
            let key = lanes.keys.get(*key as usize).map_or("", |key| &key.name);
            let step = |f, value| Edn::Vector(vec![Edn::Keyword(f), Edn::text(key), value]);
            let versions = |found: &Vec<i64>| found.iter().copied().map(Edn::Whole).collect();
            let found = if is_answered { found.as_ref().map(versions) } else { None };
            let made = made.map(|version| step("append", Edn::Whole(version)));
            [Some(step("r", found.map_or(Edn::Nil, Edn::Vector))), made].into_iter().flatten()
        });
        Edn::Vector(accesses.collect())
    };
    let invocation = value(false);
    let completion = value(true);
    HistoryOperation { client: node, session, asked, end, f: "txn", invocation, completion }
}

/// Numbers processes as Jepsen does: a restarted client's number is its previous one plus the
/// number of clients.
struct Processes {
    clients: Vec<NodeId>,
    /// The sessions of all clients, in the order in which they began.
    sessions: Vec<(NodeId, u32)>,
}

impl Processes {
    fn new(list: &[HistoryOperation]) -> Processes {
        let clients: BTreeSet<NodeId> = list.iter().map(|operation| operation.client).collect();
        let sessions: BTreeSet<(NodeId, u32)> =
            list.iter().map(|operation| (operation.client, operation.session)).collect();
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
