//! Messages, timers, notes, and what is on disk.

use std::fmt;

use splitbrain_base::label;
use splitbrain_base::label::Label;

use crate::viewstamped::{ClientMessage, ClientNote, Command, CrashVector, Log, Offer, ServerId};

/// Operations that a message's text shows.
const SHOWN_MAX: usize = 3;

/// The log and the commit-number of a primary.
pub type PrimaryState = (Log<Command>, u32);

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    Client(ClientMessage),
    /// The primary has given an operation this op-number. All up to `commit` are committed.
    Prepare {
        view: u32,
        op: u32,
        command: Command,
        commit: u32,
    },
    /// The backup has all operations up to this one.
    PrepareOk {
        view: u32,
        op: u32,
    },
    /// The primary is there, and has committed so many operations.
    Commit {
        view: u32,
        commit: u32,
    },
    /// A replica wants this view to begin.
    StartViewChange {
        view: u32,
    },
    /// For the primary of the new view: the sender's log.
    DoViewChange {
        view: u32,
        offer: Offer,
    },
    /// The new primary has its log, and the view begins.
    StartView {
        view: u32,
        log: Log<Command>,
        commit: u32,
    },
    /// A replica lacks what comes after this op-number.
    GetState {
        view: u32,
        after: u32,
    },
    NewState {
        view: u32,
        after: u32,
        operations: Vec<Command>,
        commit: u32,
    },
    /// A replica has lost its memory. The nonce is new each time.
    Recovery {
        nonce: u16,
    },
    /// Only a primary adds its state.
    RecoveryResponse {
        view: u32,
        nonce: u16,
        state: Option<PrimaryState>,
    },
    /// A `StartViewChange` or `RecoveryResponse` whose sender knows of restarts.
    WithVector(CrashVector, Box<Message>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// A replica waits for the primary, for the next view, or for its recovery.
    ViewChange,
    /// The primary tells how far it has committed.
    Commit,
    /// A client asks again.
    Retry,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Note {
    Client(ClientNote),
    MissesPrimary(ServerId),
    ChangesTo {
        view: u32,
    },
    /// Enough others change to the view, so the replica sends its log.
    OffersLog {
        view: u32,
    },
    /// As primary, with the log of this replica.
    Begins {
        view: u32,
        log_of: ServerId,
    },
    /// As backup.
    Follows(ServerId),
    /// It does not have the operation before the one that it gets.
    Lacks {
        op: u32,
    },
    HearsOf {
        view: u32,
    },
    /// The operations from this one on are removed.
    CutsFrom {
        op: u32,
    },
    Commits {
        op: u32,
    },
    LostMemory,
    Recovers {
        view: u32,
    },
    /// This replica has restarted since it sent the message.
    IgnoresOldIncarnation(ServerId),
    // Explanations. They come last, because the position of a variant is hashed.
    IgnoresWhileRecovering,
    IgnoresOldPrimary {
        view: u32,
    },
}

/// What survives a crash: how often the node has started. Answers to an earlier start are not for a
/// later one.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Record {
    pub starts: u16,
}

impl From<ClientMessage> for Message {
    fn from(message: ClientMessage) -> Message {
        Message::Client(message)
    }
}

impl From<ClientNote> for Note {
    fn from(note: ClientNote) -> Note {
        Note::Client(note)
    }
}

impl Message {
    pub(crate) fn label(&self) -> Label {
        match self {
            Message::Client(ClientMessage::NotLeader { leader: None, .. }) => {
                label!("NotPrimary")
            }
            Message::Client(ClientMessage::NotLeader { leader: Some(primary), .. }) => {
                label!("NotPrimary", "ask {primary}")
            }
            Message::Client(message) => message.label(),
            Message::Prepare { view, op, command, commit } => {
                label!("Prepare {op} {command}", "commit {commit}", "view {view}")
            }
            Message::PrepareOk { view, op } => label!("PrepareOk {op}", "view {view}"),
            Message::Commit { view, commit } => label!("Commit {commit}", "view {view}"),
            Message::StartViewChange { view } => label!("StartViewChange", "view {view}"),
            Message::DoViewChange { view, offer } => {
                let Offer { log, last_normal, commit } = offer;
                let length = log.length();
                label!(
                    "DoViewChange",
                    "log to {length} of view {last_normal}",
                    "commit {commit}",
                    "view {view}"
                )
            }
            Message::StartView { view, log, commit } => {
                let length = log.length();
                label!("StartView", "log to {length}", "commit {commit}", "view {view}")
            }
            Message::GetState { view, after } => {
                label!("GetState", "after {after}", "view {view}")
            }
            Message::NewState { view, after, operations, commit } => {
                let mut subject = String::from("NewState");
                for (op, command) in (after + 1..).zip(operations.iter().take(SHOWN_MAX)) {
                    subject += &format!(" {op} {command}");
                }
                if operations.len() > SHOWN_MAX {
                    subject += &format!(" and {} more", operations.len() - SHOWN_MAX);
                }
                label!("{subject}", "after {after}", "commit {commit}", "view {view}")
            }
            Message::Recovery { nonce } => label!("Recovery", "nonce {nonce}"),
            Message::RecoveryResponse { view, nonce, state } => {
                let label = label!("RecoveryResponse", "nonce {nonce}", "view {view}");
                match state {
                    Some((log, commit)) => label
                        .with(&format_args!("log to {}", log.length()))
                        .with(&format_args!("commit {commit}")),
                    None => label,
                }
            }
            Message::WithVector(vector, message) => {
                message.label().with(&format_args!("crash vector {vector}"))
            }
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
            Timer::ViewChange => "view change",
            Timer::Commit => "commit",
            Timer::Retry => "retry",
        })
    }
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Note::Client(ClientNote::IsNoLeader) => f.write_str("is not the primary"),
            Note::Client(note) => note.fmt(f),
            Note::MissesPrimary(primary) => write!(f, "times out waiting for {primary}"),
            Note::ChangesTo { view } => write!(f, "starts a view change to view {view}"),
            Note::OffersLog { view } => write!(f, "sends its log to the primary of view {view}"),
            Note::Begins { view, log_of } => {
                write!(f, "starts view {view} as primary, with the log of {log_of}")
            }
            Note::Follows(primary) => write!(f, "becomes a backup of {primary}"),
            Note::Lacks { op } => write!(f, "is missing operation {op}"),
            Note::HearsOf { view } => write!(f, "learns that view {view} has started"),
            Note::CutsFrom { op } => write!(f, "truncates its log from operation {op}"),
            Note::Commits { op } => write!(f, "commits up to {op}"),
            Note::LostMemory => f.write_str("has lost its state and starts recovery"),
            Note::Recovers { view } => write!(f, "completes recovery in view {view}"),
            Note::IgnoresOldIncarnation(sender) => {
                write!(f, "ignores the message, because {sender} has restarted since")
            }
            // An explanation has words only for readers.
            _ => Ok(()),
        }
    }
}
