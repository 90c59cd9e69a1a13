//! Tokens, messages, timers, answers and notes.

use std::fmt;

use splitbrain_base::label;
use splitbrain_base::label::Label;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::request_text::RequestText;

/// The number of a lock that was given. A lock service gives ever higher ones; in Redlock it is a
/// random value, which only tells locks apart.
pub type Token = u32;

/// The question of a client for the lock: which start of the client, and its number since then.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct AskId {
    pub start: u16,
    pub number: u16,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// A client asks for the lock, at this reading of its clock.
    Acquire {
        ask: AskId,
        asked_us: u64,
    },
    /// The client has the lock, with the reading at which it asked.
    Granted {
        ask: AskId,
        token: Token,
        asked_us: u64,
    },
    /// Somebody else has the lock. In a queue, the client has this place.
    Wait {
        ask: AskId,
        place: Option<Token>,
    },
    /// What the client waited for has ended.
    Free,
    /// The holder asks for more time.
    Renew {
        token: Token,
        asked_us: u64,
    },
    Release {
        token: Token,
    },
    /// The holder writes to the storage.
    Write {
        token: Token,
        value: RequestText,
    },
    Stored {
        token: Token,
    },
    /// The storage has seen a higher token.
    Refused {
        token: Token,
        highest: Token,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// A client that was not answered, or has waited long, asks again.
    Retry,
    /// The client has done what it needs the lock for, and wants to write the result.
    Work,
    /// The client has looked at its lease, and writes.
    Write,
    /// The holder asks for more time.
    Renew,
    /// The lease of this token ends at a lock node.
    Expire(Token),
}

/// What a client tells the one who asked it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Answer {
    Written(RequestText),
    /// The storage has refused the write.
    Refused(RequestText),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Note {
    /// A client has the lock.
    Gets(Token),
    /// A client has the lock too late: the lease is over already.
    TooLate(Token),
    /// A client looks at its lease before it writes, and may write.
    FindsTime(Token),
    /// A client looks at its lease before it writes. It is over, and the client begins again.
    FindsNoTime(Token),
    /// Too many lock nodes have refused.
    GivesUp,
    /// A lock node gives the lock to a client.
    Gives(NodeId, Token),
    /// A lock node ends a lease that was not released.
    Ends(NodeId, Token),
    /// The same, but the lock stays closed for a while.
    Closes(NodeId, Token),
    Stores(RequestText, Token),
    Refuses {
        token: Token,
        highest: Token,
    },
    // Explanations. They come last, because the position of a variant is hashed.
    DeniesLock,
    /// A `Release` finds the lock held for another request.
    IgnoresRelease,
}

impl Message {
    pub(crate) fn label(&self) -> Label {
        match self {
            Message::Acquire { .. } => label!("Acquire"),
            Message::Granted { token, .. } => label!("Granted {token}"),
            Message::Wait { place: None, .. } => label!("Wait"),
            Message::Wait { place: Some(place), .. } => label!("Wait {place}"),
            Message::Free => label!("Free"),
            Message::Renew { token, .. } => label!("Renew {token}"),
            Message::Release { token } => label!("Release {token}"),
            Message::Write { token, value } => label!("Write {value}", "{token}"),
            Message::Stored { token } => label!("Stored {token}"),
            Message::Refused { token, highest } => {
                label!("Refused {token}, has seen {highest}")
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
        match self {
            Timer::Retry => f.write_str("retry"),
            Timer::Work => f.write_str("work"),
            Timer::Write => f.write_str("write"),
            Timer::Renew => f.write_str("renew"),
            Timer::Expire(token) => write!(f, "lease {token}"),
        }
    }
}

impl fmt::Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Answer::Written(value) => write!(f, "{value} is written"),
            Answer::Refused(value) => write!(f, "{value} was rejected"),
        }
    }
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Note::Gets(token) => write!(f, "acquires the lock with token {token}"),
            Note::TooLate(token) => write!(f, "receives token {token} after its lease expired"),
            Note::FindsTime(token) => write!(f, "checks its lease: token {token} is still valid"),
            Note::FindsNoTime(token) => {
                write!(f, "checks its lease: token {token} has expired, so it starts over")
            }
            Note::GivesUp => f.write_str("gets no majority and backs off"),
            Note::Gives(client, token) => {
                write!(f, "grants C{} the lock with token {token}", client.0 + 1)
            }
            Note::Ends(client, token) => {
                write!(f, "expires C{}’s lease (token {token})", client.0 + 1)
            }
            Note::Closes(client, token) => {
                write!(
                    f,
                    "expires C{}’s lease (token {token}) and starts the lock delay",
                    client.0 + 1
                )
            }
            Note::Stores(value, token) => write!(f, "stores “{value}” with token {token}"),
            Note::Refuses { token, highest } => {
                write!(f, "rejects token {token} because it has seen {highest}")
            }
            // An explanation has words only for readers.
            _ => Ok(()),
        }
    }
}
