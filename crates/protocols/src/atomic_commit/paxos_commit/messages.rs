//! Messages and timers.

use std::fmt;

use splitbrain_base::label::Label;

use crate::atomic_commit::shared::transaction::{Id, Transaction};
use crate::atomic_commit::shared::view::labels::tagged;
use crate::atomic_commit::shared::{AcceptorIndex, Ballot, Outcome, Values, Vote};
use crate::paxos_acceptor;

/// A proposal for all instances of a transaction.
pub type Proposal = paxos_acceptor::Proposal<Values, AcceptorIndex>;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// The operations of a transaction; asks for a vote.
    Prepare(Transaction),
    /// Phase 2a of ballot 0, by the participant whose instance it is.
    Vote(Transaction, Vote),
    /// Phase 1a.
    NewBallot(Transaction, Ballot),
    /// Phase 1b, with what was accepted in the highest ballot so far.
    Promise(Transaction, Ballot, Option<Proposal>),
    /// Phase 2a of a later ballot.
    Accept(Transaction, Proposal),
    /// Phase 2b.
    Accepted(Transaction, Proposal),
    /// A higher ballot is promised.
    Reject(Id, Ballot),
    Decision(Transaction, Outcome),
    /// A prepared participant asks for the outcome.
    Inquire(Transaction),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// Votes are missing.
    Votes(Id),
    /// Time to lead a ballot, or a higher one.
    Ballot(Id),
    /// A transaction has waited too long for a lock.
    Lock(Id),
    /// The participant is prepared and has heard nothing.
    Doubt(Id),
}

impl Message {
    /// The transaction it is about.
    pub fn id(&self) -> Id {
        match self {
            Message::Prepare(transaction)
            | Message::Vote(transaction, _)
            | Message::NewBallot(transaction, _)
            | Message::Promise(transaction, ..)
            | Message::Accept(transaction, _)
            | Message::Accepted(transaction, _)
            | Message::Decision(transaction, _)
            | Message::Inquire(transaction) => transaction.id,
            Message::Reject(id, _) => *id,
        }
    }
}

impl Message {
    /// Its label, with the `name` of its transaction.
    pub(crate) fn label(&self, name: Option<&str>) -> Label {
        let id = self.id();
        let label = |kind: &str| Label::new(&tagged(kind, name));
        match self {
            Message::Prepare(_) => label("Prepare"),
            Message::Vote(_, Vote::Yes | Vote::ReadOnly) => label("Prepared"),
            Message::Vote(_, Vote::No) => label("Aborted"),
            Message::NewBallot(_, ballot) => label(&format!("NewBallot {}", ballot.number(id))),
            Message::Promise(_, ballot, None) => label(&format!("Promise {}", ballot.number(id))),
            Message::Promise(_, ballot, Some(accepted)) => {
                label(&format!("Promise {}", ballot.number(id))).with(&in_short(id, accepted))
            }
            Message::Accept(_, proposal) => label("Accept").with(&in_short(id, proposal)),
            Message::Accepted(_, proposal) => label("Accepted").with(&in_short(id, proposal)),
            Message::Reject(_, promised) => {
                label("Reject").with(&format_args!("promised {}", promised.number(id)))
            }
            Message::Decision(_, Outcome::Commit) => label("Commit"),
            Message::Decision(_, Outcome::Abort) => label("Abort"),
            Message::Inquire(_) => label("Inquire"),
        }
    }
}

impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Message::Prepare(transaction) => write!(f, "Prepare {transaction}"),
            _ => fmt::Display::fmt(&self.label(Some(&self.id().to_string())), f),
        }
    }
}

/// `1·A2: R1 prepared, R2 aborted`
fn in_short(id: Id, proposal: &Proposal) -> String {
    format!("{}: {}", proposal.ballot.number(id), proposal.value)
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Timer::Votes(id) => write!(f, "votes {id}"),
            Timer::Ballot(id) => write!(f, "ballot {id}"),
            Timer::Lock(id) => write!(f, "lock {id}"),
            Timer::Doubt(id) => write!(f, "doubt {id}"),
        }
    }
}
