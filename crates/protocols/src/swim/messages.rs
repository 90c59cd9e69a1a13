//! SWIM's messages, timers, requests and notes, and how they are printed.

use std::fmt;
use std::fmt::Display;

use splitbrain_sim::protocol::NodeId;

use crate::swim::{Entry, Status};
use crate::view::phrases::Phrases;

/// A longer list is cut off, with the number of the remaining items.
const LISTED_MAX: usize = 8;

/// A message with the updates that are piggybacked on it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Message {
    pub body: Body,
    pub updates: Vec<Update>,
}

/// `seq` numbers the probes of the node that began the exchange. Between a relay and the target,
/// `origin` names that node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Body {
    Ping {
        seq: u32,
        origin: Option<NodeId>,
    },
    Ack {
        seq: u32,
        origin: Option<NodeId>,
    },
    PingReq {
        seq: u32,
        target: NodeId,
    },
    /// The relay has had no ack either.
    Nack {
        seq: u32,
    },
    /// Tells a member that the sender considers it dead.
    Reconnect,
    /// The reply of such a member, with its incarnation.
    Rejoin,
}

/// A statement about one member.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Update {
    pub member: NodeId,
    pub entry: Entry,
    /// The node whose probe failed, if Lifeguard counts the confirmations of this suspicion.
    pub accuser: Option<NodeId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// Ends one probe and begins the next.
    Period,
    /// The wait for a direct ack.
    Ack,
    /// A relay's wait for the target's ack.
    Nack {
        origin: NodeId,
        seq: u32,
    },
    Suspicion(NodeId),
}

/// A client's request for a node's view.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ListMembers;

/// The number of members with each status in a node's view.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Census {
    pub alive: u16,
    pub suspect: u16,
    pub dead: u16,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Note {
    ProbesIndirectly(NodeId),
    ProbeFails(NodeId),
    Suspects(NodeId),
    Declares(NodeId),
    /// The node adopts an update from a message.
    Hears(NodeId, Status),
    /// With the node's new incarnation.
    Refutes(u32),
    /// With the factor by which Lifeguard stretches the period.
    Stretches(u8),
    // Explanations. They come last, because the position of a variant is hashed.
    /// An update on this member contradicts a newer one.
    IgnoresUpdate(NodeId),
    /// The ack of this member comes through a relay.
    HearsThroughRelay(NodeId),
}

/// The name that users see: `N1` for the first node.
#[derive(Clone, Copy)]
pub struct Name(pub NodeId);

/// The first few items, separated by commas; `None` if there are none.
pub fn listed(mut items: impl Iterator<Item = impl Display>) -> Option<String> {
    let first: Vec<String> = items.by_ref().take(LISTED_MAX).map(|it| it.to_string()).collect();
    match items.count() {
        _ if first.is_empty() => None,
        0 => Some(first.join(", ")),
        more => Some(format!("{} +{more}", first.join(", "))),
    }
}

impl Display for Name {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "N{}", self.0.0 + 1)
    }
}

impl Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.body.fmt(f)?;
        self.updates.iter().try_for_each(|update| write!(f, ", {update}"))
    }
}

impl Display for Body {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Body::Ping { seq, origin: None } => write!(f, "Ping {seq}"),
            Body::Ping { seq, origin: Some(node) } => write!(f, "Ping {seq} for {}", Name(node)),
            Body::Ack { seq, origin: None } => write!(f, "Ack {seq}"),
            Body::Ack { seq, origin: Some(node) } => write!(f, "Ack {seq} for {}", Name(node)),
            Body::PingReq { seq, target } => write!(f, "PingReq {seq} {}", Name(target)),
            Body::Nack { seq } => write!(f, "Nack {seq}"),
            Body::Reconnect => f.write_str("Reconnect"),
            Body::Rejoin => f.write_str("Rejoin"),
        }
    }
}

/// For instance `N1 suspect (0) by N3`, with the incarnation in parentheses.
impl Update {
    pub(crate) fn phrased(&self, phrases: Phrases) -> String {
        let status = self.entry.status.phrased(phrases);
        let text = format!("{} {status} ({})", Name(self.member), self.entry.incarnation);
        match self.accuser {
            Some(accuser) => phrases.fill("{} by {}", &[&text, &Name(accuser)]),
            None => text,
        }
    }
}

impl fmt::Display for Update {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.phrased(Phrases::ENGLISH))
    }
}

impl Status {
    pub(crate) fn phrased(&self, phrases: Phrases) -> String {
        phrases.word(match self {
            Status::Alive => "alive",
            Status::Suspect => "suspect",
            Status::Dead => "dead",
        })
    }
}

impl fmt::Display for Status {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.phrased(Phrases::ENGLISH))
    }
}

impl Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Timer::Period => f.write_str("period"),
            Timer::Ack => f.write_str("ack"),
            Timer::Nack { origin, seq } => write!(f, "nack {seq} for {}", Name(origin)),
            Timer::Suspicion(member) => write!(f, "suspicion {}", Name(member)),
        }
    }
}

impl Display for ListMembers {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("members")
    }
}

impl Display for Census {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} alive, {} suspect, {} dead", self.alive, self.suspect, self.dead)
    }
}

impl Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Note::ProbesIndirectly(target) => write!(f, "probes {} indirectly", Name(target)),
            Note::ProbeFails(target) => write!(f, "gets no ack from {}", Name(target)),
            Note::Suspects(member) => write!(f, "suspects {}", Name(member)),
            Note::Declares(member) => write!(f, "declares {} dead", Name(member)),
            Note::Hears(member, status) => write!(f, "hears that {} is {status}", Name(member)),
            Note::Refutes(incarnation) => write!(f, "refutes with incarnation {incarnation}"),
            Note::Stretches(factor) => write!(f, "sets its health multiplier to ×{factor}"),
            // An explanation has words only for readers.
            _ => Ok(()),
        }
    }
}
