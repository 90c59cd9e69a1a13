//! The Paxos acceptor, which handles `Prepare` and `Accept`, and persists its state before it
//! replies.

use splitbrain_sim::protocol::{Effects, NodeId, StateRows};
use splitbrain_sim::request_text::RequestText;

use crate::paxos::{Ballot, Message, Note, Paxos, Proposal, Record};
use crate::paxos_acceptor::{Register, Reply};

/// The state of an acceptor: its promise and its accepted proposal.
pub type Acceptor = Register<RequestText>;

impl Acceptor {
    /// Restores an acceptor's promise and accepted proposal from disk.
    pub fn start(disk: &Record, fx: &mut Effects<Paxos>) -> Acceptor {
        if let Some(accepted) = disk.accepted {
            fx.explain(Note::Remembers(accepted.value));
        }
        Acceptor { promised: disk.promised, accepted: disk.accepted }
    }

    pub fn on_message(
        &mut self,
        paxos: &Paxos,
        from: NodeId,
        message: &Message,
        fx: &mut Effects<Paxos>,
    ) {
        match message {
            Message::Prepare(ballot) => self.on_prepare(paxos, from, *ballot, fx),
            Message::Accept(proposal) => self.on_accept(paxos, from, *proposal, fx),
            _ => {}
        }
    }

    /// Phase 1b: promises a ballot that is higher than any promised before, and reports the
    /// highest-numbered proposal accepted so far (Paxos Made Simple, §2.2).
    fn on_prepare(&mut self, paxos: &Paxos, from: NodeId, ballot: Ballot, fx: &mut Effects<Paxos>) {
        match self.promise(ballot) {
            // This `Prepare` is a duplicate, and was already answered.
            Reply::Known => fx.explain(Note::IgnoresKnownBallot(ballot)),
            Reply::Refused(promised) => reject(from, ballot, promised, fx),
            Reply::Fresh => {
                // The promise is on disk before the proposer can rely on it (rule 5).
                self.persist(paxos, fx);
                fx.note(Note::Promises(ballot));
                fx.send(from, Message::Promise(ballot, self.accepted));
            }
        }
    }

    /// Phase 2b: accepts a proposal unless a higher ballot is promised (Paxos Made Simple, §2.2,
    /// P1a), and tells the proposer and all learners (§2.3).
    fn on_accept(
        &mut self,
        paxos: &Paxos,
        from: NodeId,
        proposal: Proposal,
        fx: &mut Effects<Paxos>,
    ) {
        let has_promised = self.promised >= Some(proposal.ballot);
        match self.accept(proposal, paxos.keeps_promise) {
            Reply::Refused(promised) => return reject(from, proposal.ballot, promised, fx),
            // A duplicate is answered again, but needs no write.
            Reply::Known => fx.explain(Note::AcceptsAgain(proposal.value)),
            Reply::Fresh => {
                if !has_promised {
                    fx.explain(Note::AcceptsUnpromised(proposal));
                }

                // The acceptance is on disk before anybody can count it (rule 5).
                self.persist(paxos, fx);
                fx.note(Note::Accepts(proposal));
            }
        }

        fx.send(from, Message::Accepted(proposal));
        for learner in paxos.learner_ids() {
            fx.send(learner, Message::Accepted(proposal));
        }
    }

    /// Writes the promise and the accepted proposal to disk, because an acceptor must remember both
    /// after a crash (Paxos Made Simple, §2.5).
    fn persist(&self, paxos: &Paxos, fx: &mut Effects<Paxos>) {
        let record = Record { round: 0, promised: self.promised, accepted: self.accepted };
        paxos.persist(record, fx);
    }

    /// Returns the acceptor's state as labelled rows for display.
    pub fn facts(&self) -> StateRows {
        promised_and_accepted(self.promised, self.accepted)
    }
}

/// Tells a proposer that a higher ballot is promised, so that it can abandon its own. This is an
/// optimization that safety does not need (Paxos Made Simple, §2.2).
fn reject(to: NodeId, ballot: Ballot, promised: Ballot, fx: &mut Effects<Paxos>) {
    fx.note(Note::Refuses { ballot, promised });
    fx.send(to, Message::Reject { ballot, promised });
}

/// Formats an acceptor's promise and accepted proposal as two labelled rows for display.
pub(crate) fn promised_and_accepted(
    promised: Option<Ballot>,
    accepted: Option<Proposal>,
) -> StateRows {
    let or_none = |text: Option<String>| text.unwrap_or_else(|| String::from("–"));
    vec![
        ("promised", or_none(promised.map(|ballot| ballot.to_string()))),
        ("accepted", or_none(accepted.map(|proposal| proposal.to_string()))),
    ]
}
