//! The participant: votes on transactions as the first proposer of its own instance.

use splitbrain_sim::protocol::{Effects, NodeId};

use crate::atomic_commit::paxos_commit::{Message, PaxosCommit, Timer};
use crate::atomic_commit::shared::bank::{Bank, Phase};
use crate::atomic_commit::shared::log::Log;
use crate::atomic_commit::shared::transaction::{Id, Transaction};
use crate::atomic_commit::shared::{CommitProtocol, Note, Outcome, Vote, backed_off};

/// The time-out for a decision: above a round of votes in which some wait for locks.
const DOUBT_US: u64 = 110_000;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Participant {
    pub bank: Bank,
}

impl Participant {
    /// After a restart, prepared transactions are asked about at once.
    pub fn start(
        config: &PaxosCommit,
        me: NodeId,
        disk: &Log,
        fx: &mut Effects<PaxosCommit>,
    ) -> Participant {
        let bank = Bank::replay(config.roles.accounts, config.roles.index(me), disk);
        let prepared: Vec<Id> = bank.in_doubt().map(|part| part.transaction.id).collect();
        let mut participant = Participant { bank };
        for id in prepared {
            fx.note(Note::FoundPrepared(id));
            participant.inquire(config, id, fx);
        }
        participant
    }

    pub fn on_message(
        &mut self,
        config: &PaxosCommit,
        me: NodeId,
        message: &Message,
        fx: &mut Effects<PaxosCommit>,
    ) {
        match *message {
            Message::Prepare(transaction) => self.on_prepare(config, me, transaction, fx),
            Message::Decision(transaction, outcome) => {
                self.on_decision(config, me, transaction, outcome, fx)
            }
            _ => {}
        }
    }

    fn on_prepare(
        &mut self,
        config: &PaxosCommit,
        me: NodeId,
        transaction: Transaction,
        fx: &mut Effects<PaxosCommit>,
    ) {
        if self.bank.phase(transaction.id).is_none() {
            let given = self.bank.take_up(config, config.roles.index(me), transaction, fx);
            voted(config, transaction, given, fx);
        } else if let Some(given) = self.bank.vote_again(transaction.id, fx) {
            vote(config, transaction, given, fx);
        }
    }

    fn on_decision(
        &mut self,
        config: &PaxosCommit,
        me: NodeId,
        transaction: Transaction,
        outcome: Outcome,
        fx: &mut Effects<PaxosCommit>,
    ) {
        let id = transaction.id;
        match (self.bank.phase(id), outcome) {
            (Some(Phase::Prepared), _) | (Some(Phase::Waiting), Outcome::Abort) => {
                if self.bank.phase(id) == Some(Phase::Prepared) {
                    fx.explain(Note::Hears(id, outcome));
                }
                fx.cancel_timer(Timer::Doubt(id));
                self.bank.finish(config, config.roles.index(me), id, outcome, fx);
            }
            // So that a Prepare that is still on its way is refused.
            (None, Outcome::Abort) => self.bank.abort(transaction, config.forces(outcome), fx),
            (None | Some(Phase::Waiting), Outcome::Commit) => fx.note(Note::KnowsNothing(id)),
            _ if self.bank.has_ended(id, outcome) => fx.explain(Note::IgnoresRepeated(id, outcome)),
            _ => {}
        }
        self.wake(config, me, fx);
    }

    /// Gives freed locks to waiting transactions.
    fn wake(&mut self, config: &PaxosCommit, me: NodeId, fx: &mut Effects<PaxosCommit>) {
        for transaction in self.bank.waiting() {
            let at = config.roles.index(me);
            voted(
                config,
                transaction,
                self.bank.try_to_prepare(config, at, transaction, false, fx),
                fx,
            );
        }
    }

    pub fn on_timer(&mut self, config: &PaxosCommit, timer: Timer, fx: &mut Effects<PaxosCommit>) {
        match timer {
            Timer::Lock(id) => {
                if let Some((transaction, given)) = self.bank.give_up(config, id, fx) {
                    vote(config, transaction, given, fx);
                }
            }
            Timer::Doubt(id) => self.inquire(config, id, fx),
            Timer::Votes(_) | Timer::Ballot(_) => {}
        }
    }

    /// Asks all acceptors for the outcome.
    fn inquire(&mut self, config: &PaxosCommit, id: Id, fx: &mut Effects<PaxosCommit>) {
        let Some(part) = self.bank.parts.get_mut(&id) else { return };
        let (transaction, asked) = (part.transaction, part.asked);
        part.asked = asked.saturating_add(1);
        fx.note(Note::InDoubt(id));
        for acceptor in config.acceptor_ids(id) {
            fx.send(acceptor, Message::Inquire(transaction));
        }
        fx.set_timer(Timer::Doubt(id), backed_off(DOUBT_US, asked));
    }
}

/// Sends the vote. After a yes a timer runs until the outcome is known.
fn voted(
    config: &PaxosCommit,
    transaction: Transaction,
    given: Option<Vote>,
    fx: &mut Effects<PaxosCommit>,
) {
    let Some(given) = given else { return };
    vote(config, transaction, given, fx);
    if given == Vote::Yes {
        fx.set_timer(Timer::Doubt(transaction.id), backed_off(DOUBT_US, 0));
    }
}

/// Sends the vote to as many acceptors as can choose it, and no more (rule 2).
fn vote(config: &PaxosCommit, transaction: Transaction, vote: Vote, fx: &mut Effects<PaxosCommit>) {
    if vote == Vote::Yes {
        fx.explain(Note::VotesYes(transaction.id));
    }
    for acceptor in config.acceptor_ids(transaction.id).take(usize::from(config.tolerates) + 1) {
        fx.send(acceptor, Message::Vote(transaction, vote));
    }
}
