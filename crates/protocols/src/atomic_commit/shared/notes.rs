//! Notes of the commit protocols for the time line.

use std::fmt;

use crate::atomic_commit::shared::transaction::{Account, Id, Members, Transaction};
use crate::atomic_commit::shared::{Ballot, Outcome, Values};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Note {
    // Notes of coordinators.
    Begins(Transaction),
    Decides(Id, Outcome),
    VotesMissing(Id, Members),
    AcksMissing(Id, Members),
    Forgets(Id),
    Presumes(Id, Outcome),
    FoundDecided(Id, Outcome),
    FoundUndecided(Id),
    // Notes of participants.
    WaitsFor {
        id: Id,
        holder: Id,
    },
    Prepares(Id),
    OnlyReads(Id),
    LacksFunds {
        id: Id,
        account: Account,
    },
    WaitedTooLong(Id),
    Dies {
        id: Id,
        holder: Id,
    },
    Ends(Id, Outcome),
    InDoubt(Id),
    FoundPrepared(Id),
    /// A participant that has not voted aborts, and then answers an inquiry.
    AbortsUnvoted(Id),
    /// A participant in doubt decides without being told: a broken rule.
    DecidesAlone(Id, Outcome),
    /// The answer about a transaction that the participant's log does not have.
    KnowsNothing(Id),
    // Notes of three-phase commit.
    Precommits(Id),
    Retreats(Id),
    Polls(Id),
    TakesOver(Id),
    Learns(Id, Outcome),
    // Notes of Paxos Commit.
    Leads(Id, Ballot),
    Accepts(Id, Ballot),
    Proposes(Id, Values),
    GivesUp(Id, Ballot),
    /// All nodes were down, and no disk has a decision: none was made.
    NobodyDecided(Id, Outcome),
    /// The coordinator's log has the transaction, its memory does not.
    PresumesForgotten(Id, Outcome),
    /// Paxos Commit: all votes are in, and too few acceptors have accepted them.
    QuorumMissing(Id),
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Note::Begins(transaction) => write!(f, "begins {transaction}"),
            Note::Decides(id, outcome) => write!(f, "decides {outcome} of {id}"),
            Note::VotesMissing(id, members) => write!(f, "{id}: no vote from {members}"),
            Note::AcksMissing(id, members) => write!(f, "{id}: no ack from {members}"),
            Note::Forgets(id) => write!(f, "forgets {id}"),
            Note::Presumes(id, outcome) => write!(f, "no record of {id}: presumes {outcome}"),
            Note::FoundDecided(id, outcome) => write!(f, "finds {outcome} of {id} in its log"),
            Note::FoundUndecided(id) => write!(f, "finds {id} undecided in its log"),
            Note::WaitsFor { id, holder } => write!(f, "{id} waits for a lock of {holder}"),
            Note::Prepares(id) => write!(f, "is prepared for {id}, takes its locks"),
            Note::OnlyReads(id) => write!(f, "only reads for {id}"),
            Note::LacksFunds { id, account } => {
                write!(f, "refuses {id}: not enough in {account}")
            }
            Note::WaitedTooLong(id) => write!(f, "refuses {id}: waited too long for a lock"),
            Note::Dies { id, holder } => {
                write!(f, "refuses {id}: the lock is with {holder}, which is older")
            }
            Note::Ends(id, Outcome::Commit) => write!(f, "commits {id}"),
            Note::Ends(id, Outcome::Abort) => write!(f, "aborts {id}"),
            Note::InDoubt(id) => write!(f, "is in doubt about {id}, asks"),
            Note::FoundPrepared(id) => write!(f, "finds {id} prepared in its log"),
            Note::AbortsUnvoted(id) => write!(f, "has not voted on {id}: aborts it"),
            Note::DecidesAlone(id, outcome) => write!(f, "decides {outcome} of {id} alone"),
            Note::Precommits(id) => write!(f, "is precommitted for {id}"),
            Note::Retreats(id) => write!(f, "is only prepared again for {id}"),
            Note::Polls(id) => write!(f, "has heard nothing of {id}: asks who is before it"),
            Note::TakesOver(id) => write!(f, "is the backup coordinator of {id}"),
            Note::Learns(id, outcome) => write!(f, "learns that {id} ended: {outcome}"),
            Note::NobodyDecided(id, outcome) => {
                write!(f, "nobody had decided {id} before all were down: {outcome}")
            }
            Note::Leads(id, ballot) => write!(f, "leads ballot {} of {id}", ballot.number(*id)),
            Note::Accepts(id, ballot) => write!(f, "accepts ballot {} of {id}", ballot.number(*id)),
            Note::Proposes(id, values) => write!(f, "proposes for {id}: {values}"),
            Note::GivesUp(id, ballot) => {
                write!(f, "gives ballot {} of {id} up", ballot.number(*id))
            }
            Note::PresumesForgotten(id, outcome) => {
                write!(f, "has forgotten {id}: presumes {outcome}")
            }
            Note::QuorumMissing(id) => write!(f, "{id}: no quorum has accepted"),
            Note::KnowsNothing(id) => write!(f, "knows nothing of {id}"),
        }
    }
}
