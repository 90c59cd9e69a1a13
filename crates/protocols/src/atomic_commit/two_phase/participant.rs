//! The participant: votes on transactions, and waits for the decision once it is prepared.

use splitbrain_sim::protocol::{Effects, NodeId};

use crate::atomic_commit::shared::bank::{Bank, Phase};
use crate::atomic_commit::shared::log::{Kind, Log, Record};
use crate::atomic_commit::shared::transaction::{Id, Members, Transaction};
use crate::atomic_commit::shared::{CommitProtocol, Note, Outcome, Vote, backed_off};
use crate::atomic_commit::two_phase::{Alone, Message, Timer, TwoPhase};

/// The time-out for a decision: above a round of votes in which some wait for locks.
const DOUBT_US: u64 = 110_000;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Participant {
    pub bank: Bank,
}

impl Participant {
    /// After a restart, prepared transactions are asked about at once.
    pub fn start(
        config: &TwoPhase,
        me: NodeId,
        disk: &Log,
        fx: &mut Effects<TwoPhase>,
    ) -> Participant {
        let bank = Bank::replay(config.roles.accounts, config.roles.index(me), disk);
        let prepared: Vec<Id> = bank.in_doubt().map(|part| part.transaction.id).collect();
        let mut participant = Participant { bank };
        for id in prepared {
            fx.note(Note::FoundPrepared(id));
            participant.inquire(config, me, id, fx);
        }
        participant
    }

    pub fn on_message(
        &mut self,
        config: &TwoPhase,
        me: NodeId,
        from: NodeId,
        message: &Message,
        fx: &mut Effects<TwoPhase>,
    ) {
        match *message {
            Message::Prepare(transaction) => self.on_prepare(config, me, transaction, fx),
            Message::Decision(transaction, outcome) => {
                self.on_decision(config, me, from, transaction, outcome, fx);
            }
            Message::Inquire(transaction) => self.on_inquire(config, me, from, transaction, fx),
            Message::Vote(..) | Message::Ack(_) | Message::Unsure(_) => {}
        }
    }

    fn on_prepare(
        &mut self,
        config: &TwoPhase,
        me: NodeId,
        transaction: Transaction,
        fx: &mut Effects<TwoPhase>,
    ) {
        if self.bank.phase(transaction.id).is_none() {
            let given = self.bank.take_up(config, config.roles.index(me), transaction, fx);
            voted(transaction, given, fx);
        } else if let Some(given) = self.bank.vote_again(transaction.id) {
            vote(transaction, given, fx);
        }
    }

    fn on_decision(
        &mut self,
        config: &TwoPhase,
        me: NodeId,
        from: NodeId,
        transaction: Transaction,
        outcome: Outcome,
        fx: &mut Effects<TwoPhase>,
    ) {
        let id = transaction.id;
        let answers = config.roles.is_coordinator(from) && config.acknowledged(outcome);
        match (self.bank.phase(id), outcome) {
            (Some(Phase::Prepared | Phase::Precommitted), _) => {
                self.finish(config, me, id, outcome, fx)
            }
            (Some(Phase::Waiting), Outcome::Abort) => {
                self.finish(config, me, id, outcome, fx);
            }
            // So that a Prepare that is still on its way is refused.
            (None, Outcome::Abort) if answers => {
                self.bank.abort(transaction, config.forces(outcome), fx);
            }
            (None | Some(Phase::Waiting), _) => fx.note(Note::KnowsNothing(id)),
            (Some(Phase::ReadOnly | Phase::Committed | Phase::Aborted), _) => {}
        }
        if answers {
            fx.send(from, Message::Ack(id));
        }
        self.wake(config, me, fx);
    }

    fn finish(
        &mut self,
        config: &TwoPhase,
        me: NodeId,
        id: Id,
        outcome: Outcome,
        fx: &mut Effects<TwoPhase>,
    ) {
        fx.cancel_timer(Timer::Doubt(id));
        self.bank.finish(config, config.roles.index(me), id, outcome, fx);
    }

    /// Gives freed locks to waiting transactions.
    fn wake(&mut self, config: &TwoPhase, me: NodeId, fx: &mut Effects<TwoPhase>) {
        for transaction in self.bank.waiting() {
            let at = config.roles.index(me);
            voted(transaction, self.bank.try_to_prepare(config, at, transaction, false, fx), fx);
        }
    }

    /// Answers a participant in doubt. Where this one has not voted, it may still abort, and then
    /// no node can have committed.
    fn on_inquire(
        &mut self,
        config: &TwoPhase,
        me: NodeId,
        from: NodeId,
        transaction: Transaction,
        fx: &mut Effects<TwoPhase>,
    ) {
        let id = transaction.id;
        let may_have_voted =
            config.terms.read_only && transaction.only_reads_at(config.roles.index(me));
        match self.bank.phase(id) {
            Some(Phase::Committed) => {
                fx.send(from, Message::Decision(transaction, Outcome::Commit))
            }
            Some(Phase::Aborted) => {
                self.make_abort_lasting(config, transaction, fx);
                fx.send(from, Message::Decision(transaction, Outcome::Abort));
            }
            Some(Phase::Prepared | Phase::Precommitted | Phase::ReadOnly) => {
                fx.send(from, Message::Unsure(id))
            }
            None if may_have_voted => fx.send(from, Message::Unsure(id)),
            None | Some(Phase::Waiting) => {
                fx.note(Note::AbortsUnvoted(id));
                fx.cancel_timer(Timer::Lock(id));
                self.bank.abort(transaction, config.forces_decision, fx);
                vote(transaction, Vote::No, fx);
                fx.send(from, Message::Decision(transaction, Outcome::Abort));
            }
        }
    }

    /// Another participant relies on this abort, so it must be on disk.
    fn make_abort_lasting(
        &mut self,
        config: &TwoPhase,
        transaction: Transaction,
        fx: &mut Effects<TwoPhase>,
    ) {
        let kind = Kind::Decision(Outcome::Abort);
        let log = &mut self.bank.log;
        let lasting = log.of(transaction.id).any(|record| record.kind == kind && record.forced);
        if !lasting && config.forces_decision {
            log.append(Record { kind, transaction, tell: Members::default(), forced: true }, fx);
        }
    }

    pub fn on_timer(
        &mut self,
        config: &TwoPhase,
        me: NodeId,
        timer: Timer,
        fx: &mut Effects<TwoPhase>,
    ) {
        match timer {
            Timer::Lock(id) => {
                if let Some((transaction, given)) = self.bank.give_up(config, id, fx) {
                    vote(transaction, given, fx);
                }
            }
            Timer::Doubt(id) => {
                let alone = match config.alone {
                    Alone::Waits => return self.inquire(config, me, id, fx),
                    Alone::Aborts => Outcome::Abort,
                    Alone::Commits => Outcome::Commit,
                };
                fx.note(Note::DecidesAlone(id, alone));
                self.finish(config, me, id, alone, fx);
                self.wake(config, me, fx);
            }
            Timer::Votes(_) | Timer::Acks(_) => {}
        }
    }

    /// Asks the coordinator for the outcome, and from the second time on the other participants,
    /// too.
    fn inquire(&mut self, config: &TwoPhase, me: NodeId, id: Id, fx: &mut Effects<TwoPhase>) {
        let Some(part) = self.bank.parts.get_mut(&id) else { return };
        let transaction = part.transaction;
        let asked = part.asked;
        part.asked = asked.saturating_add(1);
        fx.note(Note::InDoubt(id));
        fx.send(NodeId(id.coordinator), Message::Inquire(transaction));
        if config.cooperative && asked > 0 {
            let others = transaction.members().iter().map(|at| config.roles.participant(at));
            let others = others.filter(|other| *other != me);
            others.for_each(|other| fx.send(other, Message::Inquire(transaction)));
        }
        fx.set_timer(Timer::Doubt(id), backed_off(DOUBT_US, asked));
    }
}

/// Sends the vote. After a yes a timer runs until the outcome is known.
fn voted(transaction: Transaction, given: Option<Vote>, fx: &mut Effects<TwoPhase>) {
    let Some(given) = given else { return };
    vote(transaction, given, fx);
    if given == Vote::Yes {
        fx.set_timer(Timer::Doubt(transaction.id), backed_off(DOUBT_US, 0));
    }
}

fn vote(transaction: Transaction, vote: Vote, fx: &mut Effects<TwoPhase>) {
    fx.send(NodeId(transaction.id.coordinator), Message::Vote(transaction, vote));
}
