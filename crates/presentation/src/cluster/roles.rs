//! The roles of nodes and the classes of messages. They decide how each is drawn.

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_sim::protocol::NodeId;

use crate::cluster::cluster_info::{ClusterNode, Glyph, MessageKind};
use crate::events::lanes::At;
use crate::topics::logs::term_class;

/// What a running node believes itself to be.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NodeRole {
    pub style: RoleStyle,
    /// The label as it begins a line, for instance `Leader`.
    pub name: StaticText,
    /// The term that the node is in, or that a candidate seeks.
    pub term: Option<RoleTerm>,
    pub kind: RoleKind,
}

/// The roles that pictures treat specially, whatever they are called.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RoleKind {
    /// One among equals, so the role says nothing.
    Peer,
    /// The node stands for election.
    Candidate,
    Other,
}

impl NodeRole {
    pub const CANDIDATE: NodeRole = NodeRole {
        kind: RoleKind::Candidate,
        ..NodeRole::new(RoleStyle::Candidate, "Candidate", "候选人")
    };

    pub const fn new(style: RoleStyle, en: &'static str, zh: &'static str) -> NodeRole {
        NodeRole::named(style, StaticText::new(en, zh))
    }

    pub const fn named(style: RoleStyle, name: StaticText) -> NodeRole {
        NodeRole { style, name, term: None, kind: RoleKind::Other }
    }

    /// The same role in a term or view.
    pub const fn in_term(self, kind: TermKind, number: u32) -> NodeRole {
        NodeRole { term: Some(RoleTerm { kind, number, proposer: None }), ..self }
    }

    /// The same role in a ballot, whose proposer has a name such as `('P', 2)`. Round 0 has none.
    pub const fn in_ballot(self, round: u32, proposer: (char, u16)) -> NodeRole {
        let proposer = if round > 0 { Some(proposer) } else { None };
        NodeRole {
            term: Some(RoleTerm { kind: TermKind::Ballot, number: round, proposer }),
            ..self
        }
    }

    /// The role with its term, for instance `Leader · term 2`.
    pub fn label(&self, lang: Lang) -> String {
        match self.term {
            Some(term) => format!("{} · {}", self.name.get(lang), term.label(lang)),
            None => self.name.get(lang).to_string(),
        }
    }

    /// The CSS class that sets the role's colour: that of its term, or blue without one.
    pub fn colour_class(&self) -> &'static str {
        term_class(self.term.map_or(1, |term| term.number))
    }
}

/// The role of a node whose protocol names none.
pub fn unnamed_role(node: &ClusterNode) -> NodeRole {
    NodeRole::named(RoleStyle::Member, node.role)
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RoleStyle {
    /// Filled, with a crown: leader, primary, coordinator, chain head, lock holder.
    Leader,
    /// Dashed and tinted: candidate, preparing proposer, prepared participant, joining node.
    Candidate,
    /// An outline: follower, backup, acceptor, replica, and every unknown role.
    Member,
    /// A hexagon: monitor, lock service, storage.
    Service,
    /// A laptop.
    Client,
    /// A laptop with a crown: a client that believes that it holds a lock.
    LockHolder,
}

impl RoleStyle {
    pub fn is_client(self) -> bool {
        matches!(self, RoleStyle::Client | RoleStyle::LockHolder)
    }

    pub fn has_crown(self) -> bool {
        matches!(self, RoleStyle::Leader | RoleStyle::LockHolder)
    }
}

/// A term, view, epoch or ballot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RoleTerm {
    pub kind: TermKind,
    pub number: u32,
    /// The letter and number of a ballot's proposer, which tell the ballots of one round apart.
    pub proposer: Option<(char, u16)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TermKind {
    Term,
    /// The term that a pre-candidate would enter.
    Sought,
    View,
    /// A round that several nodes can seek, each with a ballot of its own.
    Ballot,
}

impl TermKind {
    /// The papers' word for it, in lower case.
    pub const fn word(self) -> StaticText {
        match self {
            TermKind::Term => StaticText::new("term", "任期"),
            TermKind::Sought => StaticText::new("seeks term", "争取任期"),
            TermKind::View => StaticText::new("view", "视图"),
            TermKind::Ballot => StaticText::new("ballot", "编号"),
        }
    }
}

impl RoleTerm {
    /// For instance `term 2`, or `ballot 2·P1`.
    pub fn label(self, lang: Lang) -> String {
        let (word, number) = (self.kind.word().get(lang), self.number);
        match self.proposer {
            Some((letter, nth)) => format!("{word} {number}·{letter}{nth}"),
            None => format!("{word} {number}"),
        }
    }
}

/// A period in which a node had one role. A crash ends it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RoleSpan {
    pub node: NodeId,
    pub role: NodeRole,
    pub from: At,
    /// The event that ended it, if one has.
    pub to: Option<At>,
}

/// A set of voters, of which `size` must take part in a decision.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Quorum {
    pub voters: Vec<NodeId>,
    pub size: usize,
}

impl Quorum {
    pub fn majority(voters: Vec<NodeId>) -> Quorum {
        Quorum { size: voters.len() / 2 + 1, voters }
    }

    pub fn is_majority(&self) -> bool {
        self.size == self.voters.len() / 2 + 1
    }
}

/// What a message is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageClass {
    /// A box: log entries, values, decisions.
    Data,
    /// A diamond: a request for a vote or a promise, or the vote itself.
    Vote,
    /// A diamond: a PreVote or the answer to one.
    PreVote,
    /// A diamond: a vote that is denied.
    DeniedVote,
    /// A dot.
    Heartbeat,
    /// A ring: the reply to a heartbeat.
    HeartbeatReply,
    /// A ring: an acknowledgement, or the answer to a client.
    Reply,
    /// A capsule: a client's request.
    Request,
}

impl MessageClass {
    /// The class of a message whose protocol names none.
    pub fn of_kind(kind: &MessageKind) -> MessageClass {
        match kind.glyph {
            _ if kind.is_background => MessageClass::Heartbeat,
            Glyph::Ring => MessageClass::Reply,
            Glyph::Diamond => MessageClass::Vote,
            Glyph::Disc | Glyph::Square | Glyph::Triangle => MessageClass::Data,
        }
    }
}
