//! Messages, timers, notes, and what is on disk.

use std::fmt;

use splitbrain_base::label;
use splitbrain_base::label::Label;
use splitbrain_judge::operation::Value;
use splitbrain_judge::session::Access;

use crate::register_clients::log::{answer_text, question_text};
use crate::register_clients::workload::OperationId;
use crate::register_clients::{key_name, value_text};
use crate::view::phrases::Phrases;

pub use crate::register_clients::log::{Entry, Log, ServerId, log_text, value_in};

/// The servers that must have a write before it is acknowledged. Only `ack=all` needs to know them;
/// otherwise the list is empty.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct InSync {
    /// It grows with each change, so that an old message is recognised.
    pub version: u16,
    /// Sorted.
    pub servers: Vec<ServerId>,
}

/// How far a server is. The higher one has more: the term of its log counts first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Progress {
    pub log_term: u16,
    pub length: u16,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// A client asks a server. It has seen so many writes of the log.
    Ask { operation: OperationId, access: Access, seen: u16 },
    /// The server's answer, which knows of so many writes of the log.
    Answer { operation: OperationId, access: Access, version: u16 },
    /// The primary's log.
    Copy { term: u16, log: Log },
    /// A backup has so many writes of the primary's log on disk.
    Copied { term: u16, length: u16 },
    /// The primary asks a backup that has not confirmed for long whether it is there.
    Ping,
    /// The backup's answer.
    Pong,
    /// The primary asks the monitor for a lease, by its clock at `asked_us`, and for this set of
    /// servers in sync.
    Alive { term: u16, in_sync: InSync, asked_us: u64 },
    /// The monitor's answer to `Alive`.
    Lease { term: u16, in_sync: InSync, asked_us: u64 },
    /// The monitor begins a term: the primary of any older one must stop.
    Stop { term: u16 },
    /// A server has stopped, and says how far it is.
    Report { term: u16, progress: Progress, asked_us: u64 },
    /// The monitor makes a server primary. Its first lease counts from its report.
    Lead { term: u16, in_sync: InSync, asked_us: u64 },
    /// Tells a client who is primary.
    Follow { term: u16, primary: ServerId },
    /// A client asks the monitor who is primary.
    Lookup,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// A client asks again.
    Retry,
    /// The primary reports to the monitor, and copies again what backups lack.
    Heartbeat,
    /// The primary's lease ends, unless it is renewed before.
    Lease,
    /// The monitor has heard nothing from the primary, or not enough from the servers.
    Patience,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Note {
    /// The monitor takes the primary for dead.
    Suspects(ServerId),
    /// The monitor makes a server primary.
    Promotes(ServerId),
    /// A server is primary from now on.
    TakesOver { term: u16 },
    /// A primary has heard of a newer term.
    StepsDown { term: u16 },
    /// A server refuses the log of a primary whose term is over.
    Refuses { term: u16 },
    /// A server loses a write, because the primary's log does not have it.
    Forgets { key: u8, value: Value },
    /// The primary no longer waits for a backup.
    LeavesOut(ServerId),
    /// The primary waits for a backup again.
    TakesIn(ServerId),
    /// A server was asked for what only the primary does.
    IsNoPrimary,
    /// The primary's lease ends.
    LosesLease,
    /// A primary without a lease was asked.
    HasNoLease,
    /// A client is done with a read.
    Finds { key: u8, value: Value },
    /// A client is done with a write.
    HasWritten { key: u8, value: Value },
    // Explanations. They come last, because the position of a variant is hashed.
    /// No server that has reported is known to have every acknowledged write.
    LacksSuccessor,
}

/// What survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Record {
    #[default]
    Empty,
    /// How often the client has started. Answers to an earlier session are not for a later one.
    Client { starts: u16 },
    /// The newest term that the server has heard of, and its log with the term that it is from.
    Server { term: u16, log_term: u16, log: Log },
    /// The newest term, and the server that was made primary last.
    Monitor { term: u16, primary: ServerId, in_sync: InSync },
}

impl InSync {
    pub fn contains(&self, server: ServerId) -> bool {
        self.servers.binary_search(&server).is_ok()
    }

    fn appended_to(&self, label: Label) -> Label {
        if self.servers.is_empty() {
            label
        } else {
            label.with(&format_args!("in sync {}", self.names()))
        }
    }

    pub fn names(&self) -> String {
        let names = self.servers.iter().map(ServerId::to_string);
        names.collect::<Vec<_>>().join(" ")
    }

    /// The next version, with these servers.
    pub(crate) fn changed_to(&self, servers: impl IntoIterator<Item = ServerId>) -> InSync {
        let mut servers: Vec<ServerId> = servers.into_iter().collect();
        servers.sort_unstable();
        servers.dedup();
        InSync { version: self.version.saturating_add(1), servers }
    }
}

/// The end of a message's text; nothing if nobody counts who is in sync.
impl fmt::Display for InSync {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.appended_to(label!("")), f)
    }
}

impl Progress {
    pub(crate) fn phrased(&self, phrases: Phrases) -> String {
        phrases.fill("{} of term {}", &[&self.length, &self.log_term])
    }
}

impl fmt::Display for Progress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.phrased(Phrases::ENGLISH))
    }
}

impl Message {
    pub(crate) fn label(&self) -> Label {
        match self {
            Message::Ask { access, .. } => Label::new(&question_text(*access)),
            Message::Answer { access, .. } => Label::new(&answer_text(*access)),
            Message::Copy { term, log } => {
                let log = log_text(log.iter());
                label!("Copy {log}", "term {term}")
            }
            Message::Copied { term, length } => label!("Copied {length}", "term {term}"),
            Message::Alive { term, in_sync, .. } => {
                in_sync.appended_to(label!("Alive", "term {term}"))
            }
            Message::Lease { term, in_sync, .. } => {
                in_sync.appended_to(label!("Lease", "term {term}"))
            }
            Message::Stop { term } => label!("Stop", "term {term}"),
            Message::Report { progress, .. } => label!("Report {progress}"),
            Message::Lead { term, in_sync, .. } => {
                in_sync.appended_to(label!("Lead", "term {term}"))
            }
            Message::Follow { term, primary } => label!("Follow {primary}", "term {term}"),
            Message::Ping => label!("Ping"),
            Message::Pong => label!("Pong"),
            Message::Lookup => label!("Lookup"),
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
            Timer::Retry => "retry",
            Timer::Heartbeat => "heartbeat",
            Timer::Lease => "lease",
            Timer::Patience => "failover",
        })
    }
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Note::Suspects(server) => write!(f, "suspects {server}"),
            Note::Promotes(server) => write!(f, "promotes {server}"),
            Note::TakesOver { term } => write!(f, "becomes primary for term {term}"),
            Note::StepsDown { term } => write!(f, "learns of term {term} and steps down"),
            Note::Refuses { term } => write!(f, "rejects a log from stale term {term}"),
            Note::Forgets { key, value } => {
                write!(f, "discards {} = {}", key_name(*key), value_text(*value))
            }
            Note::LeavesOut(server) => write!(f, "drops {server} from the in-sync replicas"),
            Note::TakesIn(server) => write!(f, "adds {server} to the in-sync replicas"),
            Note::IsNoPrimary => f.write_str("is not the primary"),
            Note::LosesLease => f.write_str("loses its lease"),
            Note::HasNoLease => f.write_str("has no lease and ignores the request"),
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
