//! The order of the servers, messages, timers, notes, and what is on disk.

use std::fmt;

use splitbrain_judge::operation::Value;
use splitbrain_judge::session::Access;
use splitbrain_sim::protocol::NodeId;

use crate::register_clients::log::{answer_text, question_text};
use crate::register_clients::workload::OperationId;
use crate::register_clients::{key_name, value_text};

pub use crate::register_clients::log::{Entry, Log, ServerId, log_text, value_in};

/// The servers in their order, the head first. The version grows with each change.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Chain {
    pub version: u16,
    pub members: Vec<Member>,
}

/// A server of the chain, and the version in which it joined. One that was left out and has joined
/// again is another member: it has forgotten what it had.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Member {
    pub server: ServerId,
    since: u16,
}

/// What a client wants of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Question {
    pub client: NodeId,
    pub operation: OperationId,
    pub access: Access,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// A client asks a server.
    Ask { operation: OperationId, access: Access },
    /// The server's answer.
    Answer { operation: OperationId, access: Access },
    /// A server's `Sent`, for its successor: all updates that are not acknowledged yet. The version
    /// of the chain that servers know goes with what they tell their neighbours.
    Pass { version: u16, sent: Vec<Entry> },
    /// The tail has so many updates, and so has every server before it.
    Ack { version: u16, length: u16 },
    /// A server that has newer updates asks the tail which of them are committed.
    Check(Question),
    /// The tail's answer to `Check`.
    Committed { question: Question, length: u16 },
    /// A server asks the master for a lease, by its own clock at `asked_us`.
    Alive { version: u16, asked_us: u64 },
    /// The master's answer to `Alive`, with the version of the chain that it should know.
    Lease { version: u16, asked_us: u64 },
    /// The master tells of a new chain, and how many updates the receiver's new successor has.
    Chain { chain: Chain, has: u16 },
    /// A server with a new predecessor says how many updates it has. If it joins, it asks for its
    /// first lease as well, as with `Alive`.
    Has { version: u16, length: u16, asked_us: u64 },
    /// A server that was left out wants to be the new tail.
    Join { version: u16 },
    /// Somebody asks the master for the chain.
    Lookup,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// A client asks again.
    Retry,
    /// A server reports to the master, and passes again what its successor seems to lack.
    Heartbeat,
    /// The master has heard nothing from this server for too long.
    Patience(ServerId),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Note {
    /// The master takes a server for dead.
    Suspects(ServerId),
    /// The master puts a server behind the tail.
    TakesIn(ServerId),
    /// A server has become the head.
    IsHead,
    /// A server has become the tail.
    IsTail,
    /// A server learns that it was taken for dead.
    IsLeftOut,
    /// A server does not listen to one that is not before it.
    Refuses(ServerId),
    /// A server was asked for what only the head does.
    IsNotHead,
    /// A server was asked for what only the tail does.
    IsNotTail,
    /// A server without a lease was asked.
    HasNoLease,
    /// A server was asked before it had every update.
    IsNotReady,
    /// A client is done with a read.
    Finds { key: u8, value: Value },
    /// A client is done with a write.
    HasWritten { key: u8, value: Value },
    // Explanations. They come last, because the position of a variant is hashed.
    /// A server holds the read of a dirty key.
    AsksTail,
}

/// What survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Record {
    #[default]
    Empty,
    /// How often the client has started. Answers to an earlier session are not for a later one.
    Client { starts: u16 },
    /// The updates of a server, whether it has a place in the chain as far as it knows, and the
    /// version of that chain.
    Server { history: Log, is_ready: bool, version: u16 },
    /// The chain, the server that is told of it first, and the newest one if it is not ready.
    Master { chain: Chain, told_first: Option<ServerId>, joins: Option<ServerId> },
}

impl Chain {
    /// The first version.
    pub fn of(servers: impl Iterator<Item = ServerId>) -> Chain {
        Chain { version: 1, members: servers.map(|server| Member { server, since: 1 }).collect() }
    }

    pub fn servers(&self) -> impl Iterator<Item = ServerId> + Clone {
        self.members.iter().map(|member| member.server)
    }

    fn place(&self, of: ServerId) -> Option<usize> {
        self.servers().position(|server| server == of)
    }

    pub fn contains(&self, server: ServerId) -> bool {
        self.place(server).is_some()
    }

    pub fn head(&self) -> Option<ServerId> {
        self.servers().next()
    }

    pub fn tail(&self) -> Option<ServerId> {
        self.members.last().map(|member| member.server)
    }

    pub fn predecessor(&self, of: ServerId) -> Option<Member> {
        self.members.get(self.place(of)?.checked_sub(1)?).copied()
    }

    pub fn successor(&self, of: ServerId) -> Option<Member> {
        self.members.get(self.place(of)? + 1).copied()
    }

    /// The next version, with this server behind the tail.
    pub fn with(&self, server: ServerId) -> Chain {
        let version = self.version.saturating_add(1);
        let new = Member { server, since: version };
        Chain { version, members: self.members.iter().copied().chain([new]).collect() }
    }

    /// The next version, without this server.
    pub fn without(&self, server: ServerId) -> Chain {
        let left = self.members.iter().copied().filter(|member| member.server != server);
        Chain { version: self.version.saturating_add(1), members: left.collect() }
    }
}

impl fmt::Display for Chain {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let names: Vec<String> = self.servers().map(|server| server.to_string()).collect();
        f.write_str(&names.join(" "))
    }
}

impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Message::Ask { access, .. } => f.write_str(&question_text(*access)),
            Message::Answer { access, .. } => f.write_str(&answer_text(*access)),
            Message::Pass { sent, .. } => write!(f, "Pass {}", log_text(sent.iter())),
            Message::Ack { length, .. } => write!(f, "Ack {length}"),
            Message::Check(question) => write!(f, "Check {}", key_name(question.access.key)),
            Message::Committed { length, .. } => write!(f, "Committed {length}"),
            Message::Alive { .. } => f.write_str("Alive"),
            Message::Lease { .. } => f.write_str("Lease"),
            Message::Chain { chain, .. } => write!(f, "Chain {chain}"),
            Message::Has { length, .. } => write!(f, "Has {length}"),
            Message::Join { .. } => f.write_str("Join"),
            Message::Lookup => f.write_str("Lookup"),
        }
    }
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Timer::Retry => f.write_str("retry"),
            Timer::Heartbeat => f.write_str("heartbeat"),
            Timer::Patience(server) => write!(f, "suspect {server}"),
        }
    }
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Note::Suspects(server) => write!(f, "declares {server} failed"),
            Note::TakesIn(server) => write!(f, "appends {server} to the chain"),
            Note::IsHead => f.write_str("becomes the head"),
            Note::IsTail => f.write_str("becomes the tail"),
            Note::IsLeftOut => f.write_str("learns that it was removed from the chain"),
            Note::Refuses(server) => {
                write!(f, "rejects writes from {server}, which is not its predecessor")
            }
            Note::IsNotHead => f.write_str("is not the head"),
            Note::IsNotTail => f.write_str("is not the tail"),
            Note::HasNoLease => f.write_str("has no lease and ignores the request"),
            Note::IsNotReady => f.write_str("is still catching up"),
            Note::Finds { key, value } => {
                write!(f, "reads {} = {}", key_name(*key), value_text(*value))
            }
            Note::HasWritten { key, value } => {
                write!(f, "completes its write of {} = {}", key_name(*key), value_text(*value))
            }
            // An explanation has words only for readers.
            _ => Ok(()),
        }
    }
}
