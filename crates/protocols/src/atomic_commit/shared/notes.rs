//! Notes of the commit protocols for the time line.

use std::fmt;

use crate::atomic_commit::shared::sentence::Terms;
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
    // Explanations. They come last, because the position of a variant is hashed.
    VotesYes(Id),
    /// A `Prepare` arrives after the abort.
    HasAborted(Id),
    /// What a transaction reads, as it takes its locks.
    Reads {
        id: Id,
        account: Account,
        balance: i64,
    },
    /// These participants have voted no.
    Vetoed(Id, Members),
    SendsAgain(Id, Outcome),
    /// A participant in doubt gets a decision after it has asked, or from another leader.
    Hears(Id, Outcome),
    /// A participant gets a decision that it has carried out, and only acknowledges it.
    AcknowledgesAgain(Id, Outcome),
    /// The same where the decision needs no acknowledgement.
    IgnoresRepeated(Id, Outcome),
    /// Three-phase commit: a backup coordinator's own state dictates the outcome.
    Terminates(Id, Outcome),
    /// Paxos Commit: an acceptor has promised a higher ballot.
    RejectsBallot(Id),
    RejectsProposal(Id),
}

impl Note {
    /// The transaction that it is about.
    pub(crate) fn transaction(&self) -> Id {
        match self {
            Note::Begins(transaction) => transaction.id,
            Note::Decides(id, _)
            | Note::VotesMissing(id, _)
            | Note::AcksMissing(id, _)
            | Note::Forgets(id)
            | Note::Presumes(id, _)
            | Note::FoundDecided(id, _)
            | Note::FoundUndecided(id)
            | Note::WaitsFor { id, .. }
            | Note::Prepares(id)
            | Note::OnlyReads(id)
            | Note::LacksFunds { id, .. }
            | Note::WaitedTooLong(id)
            | Note::Dies { id, .. }
            | Note::Ends(id, _)
            | Note::InDoubt(id)
            | Note::FoundPrepared(id)
            | Note::AbortsUnvoted(id)
            | Note::DecidesAlone(id, _)
            | Note::Precommits(id)
            | Note::Retreats(id)
            | Note::Polls(id)
            | Note::TakesOver(id)
            | Note::Learns(id, _)
            | Note::NobodyDecided(id, _)
            | Note::Leads(id, _)
            | Note::Accepts(id, _)
            | Note::Proposes(id, _)
            | Note::GivesUp(id, _)
            | Note::PresumesForgotten(id, _)
            | Note::QuorumMissing(id)
            | Note::KnowsNothing(id)
            | Note::VotesYes(id)
            | Note::HasAborted(id)
            | Note::Reads { id, .. }
            | Note::Vetoed(id, _)
            | Note::SendsAgain(id, _)
            | Note::Hears(id, _)
            | Note::AcknowledgesAgain(id, _)
            | Note::IgnoresRepeated(id, _)
            | Note::Terminates(id, _)
            | Note::RejectsBallot(id)
            | Note::RejectsProposal(id) => *id,
        }
    }

    pub(crate) fn in_english(&self, terms: &Terms) -> String {
        let (id, name) = (self.transaction(), terms.transaction);
        let template = match self {
            Note::Begins(begun) => format!("begins [@|a transaction]{}", (terms.work)(begun)),
            Note::Decides(_, outcome) => format!("decides to {outcome}[ @]"),
            Note::VotesMissing(_, of) => {
                format!("times out with no vote[ on @] from {}", terms.members(*of))
            }
            Note::AcksMissing(_, of) => {
                format!("times out with no ack[ for @] from {}", terms.members(*of))
            }
            Note::Forgets(_) => "forgets [@|the transaction]".into(),
            Note::Presumes(_, outcome) => {
                format!("has no record of [@|the transaction] and presumes {outcome}")
            }
            Note::FoundDecided(_, outcome) => {
                format!("finds its decision to {outcome}[ @] in its log")
            }
            Note::FoundUndecided(_) => "finds [@|the transaction] undecided in its log".into(),
            Note::WaitsFor { holder, .. } => {
                format!("makes @ wait for a lock that {} holds", name(*holder))
            }
            Note::Prepares(_) => "prepares[ @] and takes its locks".into(),
            Note::OnlyReads(_) => "votes read-only[ on @]".into(),
            Note::LacksFunds { account, .. } => {
                format!("votes no[ on @]: insufficient funds in {}", (terms.account)(*account))
            }
            Note::WaitedTooLong(_) => "votes no[ on @]: the lock wait timed out".into(),
            Note::Dies { holder, .. } => {
                format!("votes no on @: the older {} holds the lock", name(*holder))
            }
            Note::Ends(_, outcome) => format!("{outcome}s[ @]"),
            Note::InDoubt(_) => "asks for the outcome[ of @]".into(),
            Note::FoundPrepared(_) => "finds [@|the transaction] prepared in its log".into(),
            Note::AbortsUnvoted(_) => "aborts[ @] because it has not voted yet".into(),
            Note::DecidesAlone(_, outcome) => format!("unilaterally decides to {outcome}[ @]"),
            Note::Precommits(_) => "precommits[ @]".into(),
            Note::Retreats(_) => "moves[ @] back to prepared".into(),
            Note::Polls(_) => "times out[ on @] and starts the termination protocol".into(),
            Note::TakesOver(_) => "becomes the backup coordinator[ of @]".into(),
            Note::Learns(_, outcome) => format!("learns the outcome[ of @]: {outcome}"),
            Note::NobodyDecided(_, outcome) => {
                format!("finds that no node has decided[ @], and decides to {outcome}[ it]")
            }
            Note::Leads(_, ballot) => format!("starts ballot {}[ of @]", ballot.number(id)),
            Note::Accepts(_, ballot) => format!("accepts ballot {}[ of @]", ballot.number(id)),
            Note::Proposes(_, values) => format!("proposes[ for @]: {values}"),
            Note::GivesUp(_, ballot) => format!("abandons ballot {}[ of @]", ballot.number(id)),
            Note::PresumesForgotten(_, outcome) => {
                format!("has forgotten [@|the transaction] and presumes {outcome}")
            }
            Note::QuorumMissing(_) => "times out waiting for a quorum[ on @]".into(),
            Note::KnowsNothing(_) => "finds no trace of [@|the transaction] in its log".into(),
            // An explanation has words only for readers.
            _ => return String::new(),
        };
        terms.fill(&template, id)
    }
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.in_english(&Terms::OF_TRACE))
    }
}
