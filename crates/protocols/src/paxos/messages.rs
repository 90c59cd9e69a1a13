//! Ballots, proposals, messages, timers and notes.

use std::fmt;

use splitbrain_base::label;
use splitbrain_base::label::Label;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::request_text::RequestText;

use crate::paxos_acceptor;

pub use crate::paxos_acceptor::Ballot;

pub type Proposal = paxos_acceptor::Proposal<RequestText>;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// Phase 1a: a proposer asks the acceptors to promise this ballot.
    Prepare(Ballot),
    /// Phase 1b: an acceptor promises the ballot, and reports the highest-numbered proposal that it
    /// has accepted.
    Promise(Ballot, Option<Proposal>),
    /// Phase 2a: a proposer asks the acceptors to accept this proposal.
    Accept(Proposal),
    /// Phase 2b: an acceptor reports that it has accepted this proposal.
    Accepted(Proposal),
    /// An acceptor rejects `ballot` because it has promised a higher one.
    Reject { ballot: Ballot, promised: Ballot },
    /// The distinguished learner announces the chosen value.
    Learned(RequestText),
    /// The heartbeat of the distinguished proposer.
    Alive,
    /// A client's request, passed on to the distinguished proposer.
    Forward(RequestText),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// A phase has timed out or a backoff has ended, so the proposer tries again.
    Retry,
    /// The distinguished proposer sends its next heartbeat.
    Heartbeat,
    /// The distinguished proposer's heartbeats have stopped.
    Suspect,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Note {
    Promises(Ballot),
    Accepts(Proposal),
    Refuses {
        ballot: Ballot,
        promised: Ballot,
    },
    /// A proposer proposes its own value, because it adopted none from its quorum of promises.
    Proposes(Proposal),
    /// A proposer proposes the value of an earlier proposal that a promise reported.
    Adopts(Proposal),
    /// A proposer proposes a second value in the same ballot, which breaks rule 3.
    ProposesMore(Proposal),
    /// A proposer abandons its ballot because an acceptor has promised a higher one.
    GivesUp {
        ballot: Ballot,
        promised: Ballot,
    },
    TimesOut(Ballot),
    Learns(RequestText),
    /// A proposer takes over as the distinguished proposer.
    Leads,
    Follows(NodeId),
    // Explanations. They come last, because the position of a variant is hashed.
    /// An acceptor restarts with an accepted value on its disk.
    Remembers(RequestText),
    IgnoresKnownBallot(Ballot),
    AcceptsUnpromised(Proposal),
    AcceptsAgain(RequestText),
    IgnoresOldPromise {
        promised: Ballot,
        ballot: Ballot,
    },
    /// The value that a proposer adopts is not its own.
    MustAdopt(Proposal),
    HearsOtherValue {
        chosen: RequestText,
        own: RequestText,
    },
    /// A request finds a proposer that has already learned the chosen value.
    KnowsChosen(RequestText),
}

impl Message {
    pub(crate) fn label(&self) -> Label {
        match self {
            Message::Prepare(ballot) => label!("Prepare {ballot}"),
            Message::Promise(ballot, None) => label!("Promise {ballot}"),
            Message::Promise(ballot, Some(proposal)) => {
                label!("Promise {ballot}", "accepted {proposal}")
            }
            Message::Accept(proposal) => label!("Accept {proposal}"),
            Message::Accepted(proposal) => label!("Accepted {proposal}"),
            Message::Reject { ballot, promised } => {
                label!("Reject {ballot}", "promised {promised}")
            }
            Message::Learned(value) => label!("Learned {value}"),
            Message::Alive => label!("Alive"),
            Message::Forward(value) => label!("Forward {value}"),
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
            Timer::Suspect => "suspect",
        })
    }
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Note::Promises(ballot) => write!(f, "promises {ballot}"),
            Note::Accepts(proposal) => write!(f, "accepts {proposal}"),
            Note::Refuses { ballot, promised } => {
                write!(f, "rejects {ballot}, promised {promised}")
            }
            Note::Proposes(proposal) => write!(f, "proposes {proposal}, its own"),
            Note::Adopts(proposal) => write!(f, "proposes {proposal}, adopted"),
            Note::ProposesMore(proposal) => write!(f, "proposes {proposal} in the same ballot"),
            Note::GivesUp { ballot, promised } => {
                write!(f, "abandons {ballot}, preempted by {promised}")
            }
            Note::TimesOut(ballot) => write!(f, "abandons {ballot}, timed out"),
            Note::Learns(value) => write!(f, "learns {value}"),
            Note::Leads => f.write_str("takes over as distinguished proposer"),
            Note::Follows(node) => write!(f, "follows P{}", node.0 + 1),
            // An explanation has words only for readers.
            _ => Ok(()),
        }
    }
}
