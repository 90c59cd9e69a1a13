//! The routine parts of a run, which the diagram hides until they are asked for.

use splitbrain_base::lang::StaticText;

use crate::cluster::roles::MessageClass;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Hideable {
    /// Heartbeats with their replies, and timers that do nothing else.
    Heartbeats,
    PreVotes,
    DeniedVotes,
    /// The lanes of clients that do nothing in the time shown.
    IdleClients,
}

impl Hideable {
    pub const ALL: [Hideable; 4] =
        [Hideable::Heartbeats, Hideable::PreVotes, Hideable::DeniedVotes, Hideable::IdleClients];

    /// The part that messages of this class belong to; `None` if they are always shown.
    pub fn of(class: MessageClass) -> Option<Hideable> {
        match class {
            MessageClass::Heartbeat | MessageClass::HeartbeatReply => Some(Hideable::Heartbeats),
            MessageClass::PreVote => Some(Hideable::PreVotes),
            MessageClass::DeniedVote => Some(Hideable::DeniedVotes),
            _ => None,
        }
    }

    /// The name on the command line.
    pub fn key(self) -> &'static str {
        match self {
            Hideable::Heartbeats => "heartbeats",
            Hideable::PreVotes => "prevotes",
            Hideable::DeniedVotes => "denied-votes",
            Hideable::IdleClients => "idle-clients",
        }
    }

    pub fn label(self) -> StaticText {
        match self {
            Hideable::Heartbeats => StaticText::new("Heartbeats", "心跳"),
            Hideable::PreVotes => StaticText::new("PreVotes", "预投票"),
            Hideable::DeniedVotes => StaticText::new("Denied votes", "被拒的投票"),
            Hideable::IdleClients => StaticText::new("Idle clients", "空闲客户端"),
        }
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct HideableSet(u8);

impl HideableSet {
    pub fn contains(self, part: Hideable) -> bool {
        self.0 & (1 << part as u8) != 0
    }

    pub fn with(self, part: Hideable) -> HideableSet {
        HideableSet(self.0 | (1 << part as u8))
    }

    pub fn toggled(self, part: Hideable) -> HideableSet {
        HideableSet(self.0 ^ (1 << part as u8))
    }

    pub fn without(self, others: HideableSet) -> HideableSet {
        HideableSet(self.0 & !others.0)
    }
}

impl FromIterator<Hideable> for HideableSet {
    fn from_iter<I: IntoIterator<Item = Hideable>>(parts: I) -> HideableSet {
        parts.into_iter().fold(HideableSet::default(), HideableSet::with)
    }
}
