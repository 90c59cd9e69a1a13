//! Messages, timers, requests, answers and notes of the hash ring.

use std::cmp::Ordering;
use std::fmt;
use std::hash::{Hash, Hasher};

use splitbrain_base::label;
use splitbrain_base::label::Label;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::request_text::RequestText;

use crate::hash_ring::arcs::ArcSet;
use crate::hash_ring::history::MembershipHistory;
use crate::hash_ring::membership::{Delta, Entry};
use crate::hash_ring::name;

/// The version of a key. Versions are totally ordered, and no two writes share one unless a disk is
/// lost: an owner that has forgotten its numbers begins again.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Version {
    /// The number of the write, from 1. A key stored from the start has 0 until a client writes it.
    pub count: u32,
    pub writer: NodeId,
    pub value: Value,
}

/// The value of a write, identified by its put: the receiving node and its request count. Nodes
/// compare only versions, so all values compare equal and add nothing to a hash.
#[derive(Clone, Copy, Debug, Default)]
pub struct Value(pub Option<(NodeId, u32)>);

impl PartialEq for Value {
    fn eq(&self, _: &Value) -> bool {
        true
    }
}

impl Eq for Value {}

impl PartialOrd for Value {
    fn partial_cmp(&self, other: &Value) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Value {
    fn cmp(&self, _: &Value) -> Ordering {
        Ordering::Equal
    }
}

impl Hash for Value {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

/// A client's request, identified by the node that received it and that node's count of requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Ask {
    /// The node that received the request and answers the client. It is not Dynamo's coordinator,
    /// which is the key's [owner](super::table::Table::owner).
    pub coordinator: NodeId,
    pub serial: u32,
    pub key: RequestText,
}

impl Ask {
    /// Returns the value that this request writes if it is a put.
    pub fn value(self) -> Value {
        Value(Some((self.coordinator, self.serial)))
    }
}

/// Marks a get that its first receiver forwarded, and carries that node's version of the key, if
/// any. A node may have a write before it has the rest of the arc.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ForwardedGet(pub Option<Version>);

/// The tag that matches replies to a node's `Replicate` and `Check` requests: its incarnation and
/// its count of placement changes. Replies with an older tag are ignored.
pub type QueryId = (u32, u32);

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// A probe of the failure detector, with all changes of membership that the sender knows.
    Gossip(Delta, MembershipHistory),
    /// The answer to a probe, with the changes that the receiver knows.
    Ack(Delta, MembershipHistory),
    /// Asks a replica to read a key.
    Get { ask: Ask, passed: Option<ForwardedGet> },
    /// Asks the key's owner to write it.
    Put { ask: Ask, forwarded: bool },
    /// The answer to a get, for the receiving node; `None` if nothing is stored under the key.
    Found { ask: Ask, version: Option<Version> },
    /// Tells the receiving node that its put has reached a write quorum.
    Stored { ask: Ask, version: Version },
    /// Asks a replica to store a write.
    Replicate { serial: QueryId, key: RequestText, version: Version },
    /// Confirms that the write is on disk, and that the sender is a replica in its own view.
    Replicated { serial: QueryId, key: RequestText, version: Version },
    /// Requests the keys in these arcs.
    Fetch { arcs: ArcSet },
    /// The reply to `Fetch`, with keys of the requested arcs; empty if the sender holds none of
    /// them.
    Transfer { arcs: ArcSet, keys: u32, bytes: u64, written: Vec<(RequestText, Version)> },
    /// Asks whether the receiver holds these arcs, so that the sender may drop them.
    Check { serial: QueryId, arcs: ArcSet },
    /// The reply to `Check`: the sender holds these arcs, and is a replica of them in its own view.
    Holds { serial: QueryId, arcs: ArcSet },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    Gossip,
    /// Fires when the node's record is on disk, because it is set right after a forced write.
    OnDisk,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Request {
    Join,
    Leave,
    Weight(u32),
    Put(RequestText),
    Get(RequestText),
    /// Moves the node's virtual node with this index, from 0, to this position.
    Move(u32, u32),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Answer {
    Stored {
        ask: Ask,
        version: Version,
    },
    /// The result of a get; `version` is `None` if nothing is stored under the key.
    Found {
        ask: Ask,
        version: Option<Version>,
    },
    Unavailable {
        key: RequestText,
    },
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Note {
    Joins,
    Leaves,
    /// The node changes its weight.
    Weighs(u32),
    /// The node's view of the membership changed: these nodes joined, left or changed their weight.
    /// The list is empty if only the order of changes is another one, which AnchorHash depends on.
    Sees(Vec<NodeId>),
    Suspects(NodeId),
    /// The node declares a suspected node down.
    Declares(NodeId),
    Refutes,
    /// Keys that were transferred and are now on the node's disk.
    Receives {
        from: NodeId,
        keys: u32,
    },
    /// The node drops keys that their new replicas have confirmed.
    Releases {
        keys: u32,
    },
    /// The node forwards a request to another node.
    Refers {
        key: RequestText,
        to: NodeId,
    },
    /// The node can neither serve nor forward a request, so the receiving node must retry it.
    Waits {
        key: RequestText,
    },
    GivesUp {
        key: RequestText,
    },
    Moves {
        number: u32,
        place: u32,
    },
    // Explanations. They come last, because the position of a variant is hashed.
    /// The node owns the key, but its arc has not arrived.
    AwaitsHandover {
        key: RequestText,
    },
    /// The node has a forwarded request for a key that another node owns in its view.
    IsNotOwner {
        key: RequestText,
    },
}

/// A count with its noun in the right number: `1 key`, `2 keys`.
pub(super) fn quantity(count: impl Into<u64>, noun: &str) -> String {
    match count.into() {
        1 => format!("1 {noun}"),
        count => format!("{count} {noun}s"),
    }
}

pub(super) fn names(list: &[NodeId]) -> String {
    let names: Vec<String> = list.iter().map(|id| name(*id)).collect();
    names.join(" ")
}

/// Builds the label of a gossip message from its name, its first membership entries and its
/// history.
fn delta(word: &str, list: &[(NodeId, Entry)], past: &MembershipHistory) -> Label {
    let mut label = Label::new(&word);
    for (id, entry) in list.iter().take(8) {
        label = label.with(&format_args!("{} {entry}", name(*id)));
    }
    if list.len() > 8 {
        label = label.with(&format_args!("and {} more", list.len() - 8));
    }
    if !past.0.is_empty() {
        label = label.with(&format_args!("in the order {}", names(&past.0)));
    }
    label
}

impl fmt::Display for ArcSet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&quantity(self.arcs().len() as u64, "arc"))?;
        for (low, high) in self.arcs().iter().take(2) {
            write!(f, " {low:08x}–{high:08x}")?;
        }
        if self.arcs().len() > 2 { f.write_str(" …") } else { Ok(()) }
    }
}

impl fmt::Display for Version {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.count {
            0 => f.write_str("v0"),
            count => write!(f, "v{count}·{}", name(self.writer)),
        }
    }
}

impl Message {
    pub(crate) fn label(&self) -> Label {
        match self {
            Message::Gossip(list, past) => delta("Gossip", list, past),
            Message::Ack(list, past) => delta("Ack", list, past),
            Message::Get { ask, .. } => {
                Label::new(&format_args!("Get {} for {}", ask.key, name(ask.coordinator)))
            }
            Message::Put { ask, .. } => {
                Label::new(&format_args!("Put {} for {}", ask.key, name(ask.coordinator)))
            }
            Message::Found { ask, version: Some(version) } => {
                Label::new(&format_args!("Found {} {version}", ask.key))
            }
            Message::Found { ask, version: None } => {
                Label::new(&format_args!("Found no {}", ask.key))
            }
            Message::Stored { ask, version } => {
                Label::new(&format_args!("Stored {} {version}", ask.key))
            }
            Message::Replicate { key, version, .. } => label!("Replicate {key} {version}"),
            Message::Replicated { key, version, .. } => label!("Replicated {key} {version}"),
            Message::Fetch { arcs } => label!("Fetch {arcs}"),
            Message::Transfer { arcs, .. } if arcs.is_empty() => label!("Transfer nothing"),
            Message::Transfer { arcs, keys, bytes, .. } => {
                let (keys, bytes) = (quantity(*keys, "key"), quantity(*bytes, "byte"));
                label!("Transfer {keys}, {bytes}", "{arcs}")
            }
            Message::Check { arcs, .. } => label!("Check {arcs}"),
            Message::Holds { arcs, .. } => label!("Holds {arcs}"),
        }
    }
}

impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.label(), f)
    }
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Timer::Gossip => "gossip",
            Timer::OnDisk => "on disk",
        })
    }
}

impl fmt::Display for Request {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Request::Join => f.write_str("join"),
            Request::Leave => f.write_str("leave"),
            Request::Weight(weight) => write!(f, "w{weight}"),
            Request::Move(number, place) => {
                let place = format!("{place:08x}");
                let digits = place.trim_end_matches('0');
                write!(f, "m{}x{}", number + 1, if digits.is_empty() { "0" } else { digits })
            }
            Request::Put(key) => write!(f, "p{key}"),
            Request::Get(key) => write!(f, "g{key}"),
        }
    }
}

impl fmt::Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Answer::Stored { ask, version } => write!(f, "{} stored as {version}", ask.key),
            Answer::Found { ask, version: Some(version) } => write!(f, "{} is {version}", ask.key),
            Answer::Found { ask, version: None } => write!(f, "{} not found", ask.key),
            Answer::Unavailable { key } => write!(f, "{key} unavailable"),
        }
    }
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Note::Joins => f.write_str("joins the ring"),
            Note::Leaves => f.write_str("leaves the ring"),
            Note::Weighs(weight) => write!(f, "sets its weight to {weight}"),
            Note::Moves { number, place } => {
                write!(f, "moves virtual node {} to {place:08x}", number + 1)
            }
            Note::Sees(list) if list.is_empty() => f.write_str("adopts another membership history"),
            Note::Sees(list) => write!(f, "sees a membership change: {}", names(list)),
            Note::Suspects(node) => write!(f, "suspects {}", name(*node)),
            Note::Declares(node) => write!(f, "declares {} down", name(*node)),
            Note::Refutes => f.write_str("announces that it is still alive"),
            Note::Receives { from, keys: 0 } => {
                write!(f, "has no keys to fetch from {}", name(*from))
            }
            Note::Receives { from, keys } => {
                write!(f, "receives {} from {}", quantity(*keys, "key"), name(*from))
            }
            Note::Releases { keys: 0 } => f.write_str("has no keys to delete"),
            Note::Releases { keys } => write!(f, "deletes {}", quantity(*keys, "key")),
            Note::Refers { key, to } => {
                write!(f, "forwards the request for {key} to {}", name(*to))
            }
            Note::Waits { key } => write!(f, "cannot serve {key} yet"),
            Note::GivesUp { key } => write!(f, "gives up on {key}: no replica responds"),
            // An explanation has words only for readers.
            _ => Ok(()),
        }
    }
}
