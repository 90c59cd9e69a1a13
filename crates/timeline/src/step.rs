//! A step: an event as the timeline tells it, whatever its protocol.

use splitbrain_presentation::groups::Group;
use splitbrain_presentation::player::{Hue, LossReason, Moment};
use splitbrain_sim::fault::MessageName;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;
use splitbrain_sim::world::network::Link;

/// A moment after all others.
pub const NEVER: Moment = Moment { applied: u32::MAX, time: Time(u64::MAX) };

#[derive(Clone, Debug, PartialEq)]
pub struct Step {
    /// The first position of the playhead at which it has happened.
    pub at: Moment,
    pub kind: Kind,
    pub node: Option<NodeId>,
    /// The messages that it sends, without routine traffic.
    pub sends: Vec<Message>,
    /// The reason why it happens, unless an arrow shows that.
    pub cause: Option<Sentence>,
    pub says: Vec<Sentence>,
    /// The sentences about the whole cluster, violations included.
    pub findings: Vec<Sentence>,
    pub chips: Vec<Chip>,
    pub dependencies: Vec<Dependency>,
    /// The bars that begin on the node's lane, or with `None` end.
    pub bars: Vec<(Bar, Option<Hue>)>,
    /// The partition groups after a fault that may change them; none unless a link is cut.
    pub groups: Option<Vec<Group>>,
    /// A fingerprint of what it changes without showing it: a disk, or a script's variables.
    pub unseen_change: Option<u64>,
    pub forces_write: bool,
    /// Whether it keeps its order across all lanes, as requests, answers, faults and changes of a
    /// leader or a lock do.
    pub is_landmark: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Kind {
    Receive(Message),
    Lose(Message, LossReason),
    /// The network duplicates a message.
    Duplicate,
    Timer,
    Request,
    /// The node goes on with its previous step, after a forced write or a choice.
    Continue,
    Fault(Sign),
    /// A fault of the network, with all links that are cut after it.
    Network(Vec<Link>),
    /// A lease runs out, which is no event.
    Expiry,
    /// The state in which a node starts, or in which another node's event leaves it.
    Status,
    /// A remark on the run that belongs to no node.
    Comment,
}

/// The symbol of a node's fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sign {
    Crash,
    Pause,
    /// A restart, or the end of a pause.
    Return,
    Other,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Message {
    pub id: u32,
    pub name: MessageName,
    pub label: String,
    pub hue: Hue,
    pub sent: Moment,
    pub traffic: Traffic,
    pub tampering: Option<Tampering>,
    /// Whether the network made it as a duplicate.
    pub is_copy: bool,
}

/// The class of a message. Only news has an arrow in the row where it is sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Traffic {
    News,
    Heartbeat,
    HeartbeatReply,
    /// A PreVote or its answer. What it causes is a local step.
    PreVote,
    /// A reliable link's further attempt.
    Retransmission,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tampering {
    Delayed,
    Corrupted,
    Lie,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Sentence {
    pub words: String,
    pub tone: Tone,
    /// The words after its node's name, if several nodes can share them.
    pub predicate: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    /// Said only if the row says nothing else of its node.
    Fallback,
    Plain,
    Strong,
    Fault,
    /// A note of the scenario's author.
    Note,
}

/// A thing that a node holds from a step on, or has lost in it.
#[derive(Clone, Debug, PartialEq)]
pub struct Chip {
    pub words: String,
    pub hue: Hue,
    pub is_lost: bool,
}

/// An edge between the transactions on two lanes.
#[derive(Clone, Debug, PartialEq)]
pub struct Dependency {
    pub from: NodeId,
    pub to: NodeId,
    pub label: String,
}

/// A kind of bar on a lane. Later kinds are painted over earlier ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Bar {
    Byzantine,
    Blocked,
    Paused,
    Operation,
    /// A value, or the term of a follower.
    Value,
    Candidate,
    /// A leadership or a lock.
    Leader,
    Down,
}

impl Step {
    pub fn new(at: Moment, kind: Kind, node: Option<NodeId>) -> Step {
        Step {
            at,
            is_landmark: kind.is_input() || kind == Kind::Expiry,
            kind,
            node,
            sends: Vec::new(),
            cause: None,
            says: Vec::new(),
            findings: Vec::new(),
            chips: Vec::new(),
            dependencies: Vec::new(),
            bars: Vec::new(),
            groups: None,
            unseen_change: None,
            forces_write: false,
        }
    }

    pub fn received(&self) -> Option<&Message> {
        if let Kind::Receive(message) = &self.kind { Some(message) } else { None }
    }

    /// Whether it has no effect that the timeline knows of.
    pub fn is_silent(&self) -> bool {
        self.sends.is_empty()
            && self.says.is_empty()
            && self.findings.is_empty()
            && self.chips.is_empty()
            && self.bars.is_empty()
            && self.unseen_change.is_none()
            && !self.is_landmark
    }
}

impl Kind {
    /// Whether the scenario causes such a step.
    pub fn is_input(&self) -> bool {
        matches!(self, Kind::Request | Kind::Fault(_) | Kind::Network(_))
    }
}

impl Message {
    pub fn link(&self) -> Link {
        (self.name.from, self.name.to)
    }
}

impl Tone {
    pub fn says(self, words: String) -> Sentence {
        Sentence { words, tone: self, predicate: None }
    }

    pub fn says_of(self, name: &str, predicate: String) -> Sentence {
        Sentence { words: format!("{name} {predicate}"), tone: self, predicate: Some(predicate) }
    }
}

/// The items without repetitions, in the order of their first appearance.
pub(crate) fn distinct<T: PartialEq>(items: impl IntoIterator<Item = T>) -> Vec<T> {
    let mut found = Vec::new();
    for item in items {
        if !found.contains(&item) {
            found.push(item);
        }
    }
    found
}
