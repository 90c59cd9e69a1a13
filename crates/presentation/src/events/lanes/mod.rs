//! What the lanes of the space-time diagram show besides events: the operations of clients with a
//! verdict on their answers, and what nodes hold or believe.

pub mod explanation;
pub mod isolation;
pub mod order;
pub mod requests;
pub mod transaction_text;
pub mod verdict;

use std::collections::BTreeMap;

use splitbrain_base::lang::LocalizedText;
use splitbrain_judge::operation::Value;
use splitbrain_judge::session::Access;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;

use crate::events::lanes::isolation::ClientTransaction;
use crate::events::lanes::requests::{RequestStep, Requests, TimedStep};

/// The kind of clients that a protocol has. It decides which consistency models are checked, and
/// what an exported history contains.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Clients {
    /// Client nodes that read and write. Each has a session in its state.
    Nodes,
    /// External clients that read and write single keys.
    Readers,
    /// External clients that submit transactions.
    Transactors,
    /// Clients with other requests, which are not checked. A history records their text as it is.
    Others,
}

/// A time as sentences and labels show it, to a tenth of a millisecond.
pub fn rounded(time: Time) -> Time {
    Time((time.us() + 50) / 100 * 100)
}

/// A value for a label. An absent value is a dash.
pub fn value_text(value: Value) -> String {
    value.map_or_else(|| String::from("–"), |value| value.to_string())
}

/// A value for a sentence. An absent value is `null`.
pub fn value_word(value: Value) -> String {
    value.map_or_else(|| String::from("null"), |value| value.to_string())
}

/// A value, lock or term that a node holds or believes it holds, drawn as a bar on its lane.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Holding {
    /// Fields with ` · ` between them. A short bar shows only the last.
    pub text: LocalizedText,
    /// The value that selects the bar's colour and texture: a register's value, or a lock's token.
    /// Without a value the bar is grey.
    pub value: Value,
    /// Whether this is only the node's belief, such as a lease judged by its own clock.
    pub is_belief: bool,
    /// The reading of the node's clock at which the holding expires, without any event.
    pub until_clock_us: Option<u64>,
    /// The term of a server with a replicated log. It gives the colour in place of a value.
    pub term: Option<u32>,
}

impl Holding {
    /// A holding that is a fact rather than a belief, and that does not expire.
    pub fn of_value(text: LocalizedText, value: Value) -> Holding {
        Holding { text, value, is_belief: false, until_clock_us: None, term: None }
    }
}

/// An event and its time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct At {
    pub event: u32,
    pub time: Time,
}

/// A period in which a node's holding stayed the same.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HeldSpan {
    pub node: NodeId,
    pub holding: Holding,
    pub from: At,
    /// The event that ended it, if one has.
    pub to: Option<At>,
    /// The time at which it ends by the node's clock.
    pub expires: Option<Time>,
}

/// A client's read or write of a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ClientOperation {
    /// The client node, or for an external client the node that received the request.
    pub client: NodeId,
    /// A restarted client is a new session.
    pub session: u32,
    /// The key and the action. A read's value is `None` until its response.
    pub access: Access,
    pub asked: At,
    pub end: OperationEnd,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OperationEnd {
    /// There is no answer yet.
    Open,
    Answered(At),
    /// The outcome is unknown: the client or the node that it asked crashed or gave up.
    Abandoned(At),
    /// The operation took no effect: it was refused, or was a read that got no response.
    Failed(At),
}

/// A key that clients outside of the cluster use.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NamedKey {
    pub name: String,
    /// The key's initial value.
    pub first: Value,
}

/// The operations and holdings that the lanes of a run show. Each list is in order of start.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Lanes {
    pub operations: Vec<ClientOperation>,
    pub held: Vec<HeldSpan>,
    /// The steps that nodes took on behalf of external clients.
    pub steps: Vec<TimedStep>,
    /// The transactions of external clients, which [`Lanes::whole`] assembles from the steps.
    pub transactions: Vec<ClientTransaction>,
    /// The keys of external clients. If this is empty, a key's number is the code of a letter.
    pub keys: Vec<NamedKey>,
}

impl Lanes {
    pub const NOTHING: Lanes = Lanes {
        operations: Vec::new(),
        held: Vec::new(),
        steps: Vec::new(),
        transactions: Vec::new(),
        keys: Vec::new(),
    };

    /// Returns a copy in which `steps` is assembled into the operations or transactions of external
    /// clients.
    pub fn whole(&self, clients: Clients) -> Lanes {
        let mut lanes = self.clone();
        let requests = Requests::new(&std::mem::take(&mut lanes.steps));
        match clients {
            Clients::Readers => requests.operations(&mut lanes),
            Clients::Transactors => requests.transactions(&mut lanes),
            Clients::Nodes | Clients::Others => {}
        }
        lanes
    }

    /// Like [`Lanes::whole`], but no transaction has the versions that it found, which take
    /// quadratic time to list.
    pub fn without_versions_found(&self, clients: Clients) -> Lanes {
        let mut lanes = self.clone();
        if clients == Clients::Transactors {
            lanes.steps.retain(|timed| !matches!(timed.step, RequestStep::Found { .. }));
        }
        lanes.whole(clients)
    }

    /// Whether `operations` lacks those on some keys. An operation's key is one byte, so only the
    /// first 256 keys of a run have theirs.
    pub(crate) fn omits_keys(&self) -> bool {
        !self.operations.is_empty() && self.keys.len() > usize::from(u8::MAX) + 1
    }

    /// The initial value of each named key, by its index.
    pub fn first_values(&self) -> BTreeMap<u32, Value> {
        (0..).zip(self.keys.iter().map(|key| key.first)).collect()
    }

    /// The name of an operation's key.
    pub fn key_name(&self, key: u8) -> String {
        let named = self.keys.get(usize::from(key));
        named.map_or_else(|| char::from(key).to_string(), |key| key.name.clone())
    }

    /// Whether a holding's bar has a text label. Beliefs always do. Terms, and replica values in a
    /// run with client operations, are shown by colour alone.
    pub fn is_named(&self, span: &HeldSpan) -> bool {
        span.holding.is_belief || self.operations.is_empty() && span.holding.term.is_none()
    }

    /// The events that start a holding with a text label.
    pub fn named(&self) -> Vec<u32> {
        let named = self.held.iter().filter(|span| self.is_named(span));
        named.map(|span| span.from.event).collect()
    }

    /// The time of the latest invocation, response or change of a holding at or before `until`.
    pub fn latest_change(&self, until: Time) -> Time {
        let asked = self.operations.iter().map(|operation| operation.asked.time);
        let answered =
            self.operations.iter().filter_map(|operation| Some(operation.answered()?.time));
        let held = self.held.iter();
        let held = held.flat_map(|span| [Some(span.from.time), span.end()]).flatten();
        asked.chain(answered).chain(held).filter(|time| *time <= until).max().unwrap_or_default()
    }

    pub fn is_empty(&self) -> bool {
        let Lanes { operations, held, steps, transactions, .. } = self;
        operations.is_empty() && held.is_empty() && steps.is_empty() && transactions.is_empty()
    }
}

impl ClientOperation {
    /// When it was answered, if it was.
    pub fn answered(&self) -> Option<At> {
        match self.end {
            OperationEnd::Answered(at) => Some(at),
            OperationEnd::Open | OperationEnd::Abandoned(_) | OperationEnd::Failed(_) => None,
        }
    }
}

impl HeldSpan {
    /// The time at which it ended, by an event or by the node's clock.
    pub fn end(&self) -> Option<Time> {
        let ended = self.to.map(|to| to.time);
        ended.into_iter().chain(self.expires).min()
    }
}
