//! Messages, timers and notes.

use std::fmt;

use splitbrain_sim::protocol::NodeId;

use crate::dynamo::{Data, Key, ServerId, Siblings, VectorClock};
use crate::register_clients::workload::OperationId;

/// The get or the put of a client's operation. A client's later calls are greater.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Call {
    pub client: NodeId,
    pub operation: OperationId,
    pub is_put: bool,
    pub key: Key,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// A client asks a coordinator for the versions of a key.
    Get(Call),
    Found(Call, Siblings),
    /// A client replaces the versions of a context.
    Put(Call, VectorClock, Data),
    Done(Call),
    /// A coordinator asks a server for its versions.
    Query(Call),
    Versions(Call, Siblings),
    /// A coordinator asks a server to store versions for a home. To a spare one, that is the hint.
    Store(Call, ServerId, Siblings),
    Stored(Call),
    /// A coordinator sends a home what that lacked at a get.
    Repair(Key, Siblings),
    /// A spare server sends a home what it has kept for it.
    Handoff(Key, Siblings),
    Taken(Key, Siblings),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// A client tries the next home.
    Retry,
    /// A coordinator has waited long enough for the servers that it asked.
    Patience(Call),
    /// A spare server tries to reach the homes for which it keeps something.
    Handoff,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Note {
    Keeps(Siblings),
    KeepsFor(ServerId, Siblings),
    AsksSpare {
        spare: ServerId,
        home: ServerId,
    },
    Repairs(ServerId),
    HasHandedOff(ServerId),
    Merges(Siblings),
    Finds(Data),
    HasWritten(Data),
    // Explanations. They come last, because the position of a variant is hashed.
    /// A timestamp decides between two concurrent versions.
    LastWriteWins {
        kept: Data,
        lost: Data,
    },
}

impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Message::Get(call) => write!(f, "Get {}", call.key),
            Message::Found(_, siblings) => write!(f, "Found {siblings}"),
            Message::Put(_, _, data) => write!(f, "Put {data}"),
            Message::Done(_) => f.write_str("Done"),
            Message::Query(call) => write!(f, "Query {}", call.key),
            Message::Versions(_, siblings) => write!(f, "Versions {siblings}"),
            Message::Store(_, _, siblings) => write!(f, "Store {siblings}"),
            Message::Stored(_) => f.write_str("Stored"),
            Message::Repair(_, siblings) => write!(f, "Repair {siblings}"),
            Message::Handoff(_, siblings) => write!(f, "Handoff {siblings}"),
            Message::Taken(..) => f.write_str("Taken"),
        }
    }
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Timer::Retry => "retry",
            Timer::Patience(call) if call.is_put => "put",
            Timer::Patience(_) => "get",
            Timer::Handoff => "handoff",
        })
    }
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Note::Keeps(siblings) => write!(f, "stores {siblings}"),
            Note::KeepsFor(home, siblings) => write!(f, "stores {siblings} with a hint for {home}"),
            Note::AsksSpare { spare, home } => {
                write!(f, "falls back to {spare} in place of {home}")
            }
            Note::Repairs(home) => write!(f, "sends a read repair to {home}"),
            Note::HasHandedOff(home) => write!(f, "completes the hinted handoff to {home}"),
            Note::Merges(siblings) => write!(f, "merges {siblings}"),
            Note::Finds(data) => write!(f, "reads {data}"),
            Note::HasWritten(data) => write!(f, "completes its write of {data}"),
            // An explanation has words only for readers.
            _ => Ok(()),
        }
    }
}
