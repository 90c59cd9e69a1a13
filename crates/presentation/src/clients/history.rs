//! Client histories: requests and answers as the clients see them (Herlihy and Wing, 1990), for
//! every protocol that describes its requests and answers.

use std::fmt;

use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::clients::session_history::session_history;
use crate::events::lanes::Clients;
pub use crate::events::lanes::requests::Outcome;
use crate::player::Player;

/// A value in Extensible Data Notation, limited to what histories need.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Edn {
    Nil,
    Whole(i64),
    Text(String),
    Keyword(&'static str),
    Vector(Vec<Edn>),
}

impl Edn {
    pub fn text(text: impl fmt::Display) -> Edn {
        Edn::Text(text.to_string())
    }
}

impl fmt::Display for Edn {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Edn::Nil => f.write_str("nil"),
            Edn::Whole(number) => write!(f, "{number}"),
            Edn::Text(text) => {
                f.write_str("\"")?;
                for c in text.chars() {
                    match c {
                        '"' | '\\' => write!(f, "\\{c}")?,
                        '\n' => f.write_str("\\n")?,
                        c => write!(f, "{c}")?,
                    }
                }
                f.write_str("\"")
            }
            Edn::Keyword(name) => write!(f, ":{name}"),
            Edn::Vector(values) => {
                f.write_str("[")?;
                for (index, value) in values.iter().enumerate() {
                    let space = if index > 0 { " " } else { "" };
                    write!(f, "{space}{value}")?;
                }
                f.write_str("]")
            }
        }
    }
}

/// The operation that a request asks for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Operation {
    pub f: &'static str,
    pub value: Edn,
}

/// A response to a client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Completion {
    pub outcome: Outcome,
    /// The response's value, if it differs from the value in the invocation.
    pub value: Option<Edn>,
}

/// The part of an event that concerns clients.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClientAct {
    Asked(Operation),
    /// The request was refused because its node was down.
    Refused(Operation),
    Answered(Completion),
    /// The node crashed, so its pending requests will never get a response.
    Crashed,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClientEventKind {
    Invoke,
    Ok,
    Fail,
    Info,
}

impl ClientEventKind {
    pub fn name(self) -> &'static str {
        match self {
            ClientEventKind::Invoke => "invoke",
            ClientEventKind::Ok => "ok",
            ClientEventKind::Fail => "fail",
            ClientEventKind::Info => "info",
        }
    }
}

/// An invocation or a completion in a client history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientEvent {
    /// The client process; it has one operation at a time.
    pub process: u32,
    pub kind: ClientEventKind,
    pub f: &'static str,
    pub value: Edn,
    pub time: Time,
    /// The node that received the request.
    pub node: NodeId,
    /// Whether this is a synthetic write of a key's initial value, which no client requested.
    pub is_stored: bool,
}

/// A pending operation: invoked, and without a response so far.
struct Open {
    process: u32,
    node: NodeId,
    operation: Operation,
    /// Whether the node has crashed since the invocation, so that no response can belong to it.
    has_node_crashed: bool,
}

#[derive(Default)]
pub(crate) struct Recorder {
    events: Vec<ClientEvent>,
    open: Vec<Open>,
    /// The idle client processes, each with the node that it last used, in descending order.
    free: Vec<(u32, NodeId)>,
    processes: u32,
}

/// The client history of the first `events_max` events. Pending operations complete as `info`.
pub fn client_history(player: &dyn Player, events_max: u32) -> Vec<ClientEvent> {
    let count = player.event_count().min(events_max);
    let end = end_of(player, count);
    match player.clients().kind() {
        Clients::Others => verbatim_history(player, count, end),
        clients => session_history(&player.clients().lanes().whole(clients), count, end),
    }
}

/// The time at which a history of the first `count` events ends.
pub(crate) fn end_of(player: &dyn Player, count: u32) -> Time {
    let later = player.outline(count).map(|event| event.time);
    later.unwrap_or_else(|| player.progress().simulated)
}

/// The history of a protocol without registers or transactions, in which values are the protocol's
/// own text of each request and response.
fn verbatim_history(player: &dyn Player, events_max: u32, end: Time) -> Vec<ClientEvent> {
    let mut recorder = Recorder::default();
    for index in 0..events_max {
        let acts = player.clients().acts(index);
        if acts.is_empty() {
            continue;
        }
        let Some(event) = player.outline(index) else { continue };
        if let Some(node) = event.node {
            recorder.record(acts, node, event.time);
        }
    }
    recorder.finish(end)
}

impl Recorder {
    /// Completes the pending operations as `info`, and returns the history.
    pub(crate) fn finish(mut self, time: Time) -> Vec<ClientEvent> {
        for open in std::mem::take(&mut self.open) {
            self.end(&open, ClientEventKind::Info, None, time);
        }
        self.events
    }

    fn record(&mut self, acts: Vec<ClientAct>, node: NodeId, time: Time) {
        // The process whose request came in this event. It is answered before older ones.
        let mut latest: Option<u32> = None;
        for act in acts {
            match act {
                ClientAct::Asked(operation) => latest = Some(self.begin(node, operation, time)),
                ClientAct::Refused(operation) => {
                    self.begin(node, operation, time);
                    if let Some(open) = self.open.pop() {
                        self.end(&open, ClientEventKind::Fail, None, time);
                    }
                }
                ClientAct::Answered(completion) => self.answer(completion, node, latest, time),
                ClientAct::Crashed => {
                    let here = self.open.iter_mut().filter(|open| open.node == node);
                    here.for_each(|open| open.has_node_crashed = true);
                }
            }
        }
    }

    pub(crate) fn begin(&mut self, node: NodeId, operation: Operation, time: Time) -> u32 {
        // The processes of transactions are judged as sessions, so they stay with their nodes.
        let free = self.free.iter().rposition(|(_, last)| operation.f != "txn" || *last == node);
        let process = free.map(|at| self.free.remove(at).0).unwrap_or_else(|| {
            self.processes += 1;
            self.processes - 1
        });
        let f = operation.f;
        let value = operation.value.clone();
        let kind = ClientEventKind::Invoke;
        self.events.push(ClientEvent { process, kind, f, value, time, node, is_stored: false });
        self.open.push(Open { process, node, operation, has_node_crashed: false });
        process
    }

    pub(crate) fn answer(
        &mut self,
        completion: Completion,
        node: NodeId,
        latest: Option<u32>,
        time: Time,
    ) {
        let find = |is: &dyn Fn(&Open) -> bool| self.open.iter().position(is);
        let own = find(&|open| latest == Some(open.process));
        let at = own.or_else(|| find(&|open| open.node == node && !open.has_node_crashed));
        let Some(at) = at else { return };
        let open = self.open.remove(at);
        let kind = match completion.outcome {
            Outcome::Ok => ClientEventKind::Ok,
            Outcome::Fail => ClientEventKind::Fail,
            Outcome::Unknown => ClientEventKind::Info,
        };
        self.end(&open, kind, completion.value, time);
    }

    fn end(&mut self, open: &Open, kind: ClientEventKind, value: Option<Edn>, time: Time) {
        let value = value.unwrap_or_else(|| open.operation.value.clone());
        let process = open.process;
        let f = open.operation.f;
        let node = open.node;
        self.events.push(ClientEvent { process, kind, f, value, time, node, is_stored: false });
        // A process whose answer is unknown makes no more requests.
        if kind != ClientEventKind::Info {
            self.free.push((process, node));
            self.free.sort_unstable_by(|a, b| b.cmp(a));
        }
    }
}
