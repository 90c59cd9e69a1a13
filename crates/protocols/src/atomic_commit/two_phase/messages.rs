//! The messages and timers of two-phase commit.

use std::fmt;

use crate::atomic_commit::shared::transaction::{Id, Transaction};
use crate::atomic_commit::shared::view::labels::tagged;
use crate::atomic_commit::shared::{Outcome, Vote};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// The coordinator sends a transaction's operations to a participant, and asks for its vote.
    Prepare(Transaction),
    Vote(Transaction, Vote),
    Decision(Transaction, Outcome),
    Ack(Id),
    /// A prepared participant asks for the outcome.
    Inquire(Transaction),
    /// A participant replies to `Inquire` that it does not know the outcome either.
    Unsure(Id),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The coordinator has waited too long for votes.
    Votes(Id),
    /// The coordinator has waited too long for acknowledgements of its decision.
    Acks(Id),
    /// A transaction has waited too long for a lock.
    Lock(Id),
    /// A prepared participant has waited too long for the decision.
    Doubt(Id),
}

impl Message {
    /// Returns the opposite decision, which a Byzantine node may send instead, or `None` if the
    /// message is not a decision.
    pub(crate) fn other_decision(&self) -> Option<Message> {
        let Message::Decision(transaction, outcome) = self else { return None };
        let other = if *outcome == Outcome::Commit { Outcome::Abort } else { Outcome::Commit };
        Some(Message::Decision(*transaction, other))
    }

    /// The transaction that the message is about.
    pub fn id(&self) -> Id {
        match self {
            Message::Prepare(transaction)
            | Message::Vote(transaction, _)
            | Message::Decision(transaction, _)
            | Message::Inquire(transaction) => transaction.id,
            Message::Ack(id) | Message::Unsure(id) => *id,
        }
    }
}

impl Message {
    /// Returns a short label: the kind of message, and the `name` of its transaction.
    pub(crate) fn label(&self, name: Option<&str>) -> String {
        let word = match self {
            Message::Prepare(_) => "Prepare",
            Message::Vote(_, Vote::Yes) => "Yes",
            Message::Vote(_, Vote::No) => "No",
            Message::Vote(_, Vote::ReadOnly) => "ReadOnly",
            Message::Decision(_, Outcome::Commit) => "Commit",
            Message::Decision(_, Outcome::Abort) => "Abort",
            Message::Ack(_) => "Ack",
            Message::Inquire(_) => "Inquire",
            Message::Unsure(_) => "Unsure",
        };
        tagged(word, name)
    }
}

impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Message::Prepare(transaction) => write!(f, "Prepare {transaction}"),
            _ => f.write_str(&self.label(Some(&self.id().to_string()))),
        }
    }
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Timer::Votes(id) => write!(f, "votes {id}"),
            Timer::Acks(id) => write!(f, "acks {id}"),
            Timer::Lock(id) => write!(f, "lock {id}"),
            Timer::Doubt(id) => write!(f, "doubt {id}"),
        }
    }
}
