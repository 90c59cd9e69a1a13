//! The properties of Raft, and what the observer concludes.

use std::fmt;

use splitbrain_judge::clients::IllegalResponse;
use splitbrain_sim::protocol::Property;

use crate::raft::{Entries, Position, ServerId};
use crate::register_clients::broken_answer;
use crate::replicated_log::LogFinding;
pub use crate::replicated_log::{EXACTLY_ONCE, STATE_MACHINES};

/// Election Safety: no term has two leaders, not even one after the other.
pub(crate) const ONE_LEADER: Property = Property::safety("One leader");
/// If two logs have an entry of the same term at an index, they are the same up to it.
pub(crate) const LOG_MATCHING: Property = Property::safety("Log matching");
/// A leader has every entry that was committed in an earlier term.
pub(crate) const COMPLETENESS: Property = Property::safety("Completeness");
/// Committed entries stay on the disks of a majority.
pub const DURABLE: Property = Property::safety("Durable");
/// A server takes nothing for committed that is not.
pub(crate) const HONEST: Property = Property::safety("Honest commits");

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Finding {
    Answer(IllegalResponse),
    /// A majority has had the last of these entries on disk in the term of its leader.
    Committed(Entries),
    TwoLeaders {
        term: u32,
        first: ServerId,
        second: ServerId,
    },
    Unmatched {
        a: ServerId,
        b: ServerId,
        index: u32,
    },
    Incomplete {
        leader: ServerId,
        term: u32,
        entry: Position,
    },
    Lost {
        entry: Position,
        copies: u16,
        needed: u16,
    },
    NotCommitted {
        server: ServerId,
        entry: Position,
    },
    Apart {
        server: ServerId,
        index: u32,
    },
    Twice {
        server: ServerId,
        entry: Position,
    },
}

impl LogFinding for Finding {
    fn repeats(&self, other: &Finding) -> bool {
        match (self, other) {
            (Finding::NotCommitted { entry: a, .. }, Finding::NotCommitted { entry: b, .. })
            | (Finding::Lost { entry: a, .. }, Finding::Lost { entry: b, .. })
            | (Finding::Twice { entry: a, .. }, Finding::Twice { entry: b, .. }) => a == b,
            (Finding::Apart { index: a, .. }, Finding::Apart { index: b, .. })
            | (Finding::Unmatched { index: a, .. }, Finding::Unmatched { index: b, .. }) => a == b,
            _ => self == other,
        }
    }
}

impl From<IllegalResponse> for Finding {
    fn from(broken: IllegalResponse) -> Finding {
        Finding::Answer(broken)
    }
}

impl fmt::Display for Finding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Finding::Answer(broken) => f.write_str(&broken_answer(*broken)),
            Finding::Committed(entries) => write!(f, "{} is committed", entries.end()),
            Finding::TwoLeaders { term, first, second } => {
                write!(f, "{first} and {second} are both leader for term {term}")
            }
            Finding::Unmatched { a, b, index } => {
                write!(f, "{a} and {b} have the same term at index {index}, but their logs differ")
            }
            Finding::Incomplete { leader, term, entry } => {
                write!(f, "{leader} is leader for term {term} but lacks committed entry {entry}")
            }
            Finding::Lost { entry, copies, needed } => {
                write!(f, "committed entry {entry} is on {copies} of the {needed} disks required")
            }
            Finding::NotCommitted { server, entry } => {
                write!(f, "{server} treats {entry} as committed, but it is not")
            }
            Finding::Apart { server, index } => {
                write!(
                    f,
                    "{server} has diverged: it applied different commands up to index {index}"
                )
            }
            Finding::Twice { server, entry } => {
                write!(f, "{server} applies a command a second time, at {entry}")
            }
        }
    }
}
