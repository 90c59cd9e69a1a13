//! The participant: votes on transactions, and waits for the decision once it is prepared.

use splitbrain_sim::protocol::{Effects, NodeId};

use crate::atomic_commit::shared::bank::{Bank, Phase};
use crate::atomic_commit::shared::log::{Kind, Log, Record};
use crate::atomic_commit::shared::transaction::{Id, Members, Transaction};
use crate::atomic_commit::shared::{CommitProtocol, Note, Outcome, Vote, backed_off};
use crate::atomic_commit::two_phase::{Alone, Message, Timer, TwoPhase};

/// How long a prepared participant waits for the decision before it asks. This exceeds a round of
/// voting in which some participants wait for locks.
const DECISION_TIMEOUT_US: u64 = 110_000;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Participant {
    pub bank: Bank,
}

impl Participant {
    /// Recovers a participant from its log, and immediately asks the coordinator for the outcome of
    /// each transaction that is still prepared (rule 9).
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

    /// Handles `Prepare` (phase 1; rule 2): tries to lock and prepare a new transaction, and votes
    /// unless it has to wait for a lock. A duplicate `Prepare` gets the earlier vote again, if any.
    fn on_prepare(
        &mut self,
        config: &TwoPhase,
        me: NodeId,
        transaction: Transaction,
        fx: &mut Effects<TwoPhase>,
    ) {
        if self.bank.phase(transaction.id).is_none() {
            let given = self.bank.take_up(config, config.roles.index(me), transaction, fx);
            send_vote_and_await_decision(transaction, given, fx);
        } else if let Some(given) = self.bank.vote_again(transaction.id, fx) {
            send_vote(transaction, given, fx);
        }
    }

    /// Handles `Commit` or `Abort` (phase 2; rule 5): applies the decision, acknowledges it to the
    /// coordinator if the variant requires that, and passes freed locks on.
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
        // A decision from another participant (rule 8) gets no acknowledgement.
        let acknowledges = config.roles.is_coordinator(from) && config.acknowledged(outcome);

        match (self.bank.phase(id), outcome) {
            (Some(Phase::Prepared | Phase::Precommitted), _) => {
                if self.bank.parts.get(&id).is_some_and(|part| part.asked > 0) {
                    fx.explain(Note::Hears(id, outcome));
                }
                self.apply_decision(config, me, id, outcome, fx);
            }
            (Some(Phase::Waiting), Outcome::Abort) => {
                self.apply_decision(config, me, id, outcome, fx);
            }
            // Logging the abort makes the participant vote no on a `Prepare` that is still in
            // flight.
            (None, Outcome::Abort) if acknowledges => {
                self.bank.abort(transaction, config.forces(outcome), fx);
            }
            (None | Some(Phase::Waiting), _) => fx.note(Note::KnowsNothing(id)),
            // The transaction has already ended here. A repeated decision is still acknowledged,
            // because the first acknowledgement may have been lost.
            _ if self.bank.has_ended(id, outcome) => {
                let note =
                    if acknowledges { Note::AcknowledgesAgain } else { Note::IgnoresRepeated };
                fx.explain(note(id, outcome));
            }
            (Some(Phase::ReadOnly | Phase::Committed | Phase::Aborted), _) => {}
        }

        // The acknowledgement waits for the forced record, because the coordinator then forgets.
        if acknowledges {
            fx.send(from, Message::Ack(id));
        }
        self.resume_lock_waiters(config, me, fx);
    }

    /// Commits or aborts a transaction at this participant, and stops asking for its outcome.
    fn apply_decision(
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

    /// Tries again to prepare each transaction that waits for a lock, and sends the resulting
    /// votes.
    fn resume_lock_waiters(&mut self, config: &TwoPhase, me: NodeId, fx: &mut Effects<TwoPhase>) {
        for transaction in self.bank.waiting() {
            let (at, is_new) = (config.roles.index(me), false);
            let given = self.bank.try_to_prepare(config, at, transaction, is_new, fx);
            send_vote_and_await_decision(transaction, given, fx);
        }
    }

    /// Answers another participant that asks for the outcome (cooperative termination; rule 8). If
    /// this participant has not voted yet, it aborts and says so, which is safe because the
    /// transaction cannot have committed without its vote.
    fn on_inquire(
        &mut self,
        config: &TwoPhase,
        me: NodeId,
        from: NodeId,
        transaction: Transaction,
        fx: &mut Effects<TwoPhase>,
    ) {
        let id = transaction.id;
        // A read-only vote leaves no log record, so a restart forgets it.
        let may_have_voted =
            config.terms.read_only && transaction.only_reads_at(config.roles.index(me));

        match self.bank.phase(id) {
            // It knows the outcome.
            Some(Phase::Committed) => {
                fx.send(from, Message::Decision(transaction, Outcome::Commit))
            }
            Some(Phase::Aborted) => {
                self.force_abort_record(config, transaction, fx);
                fx.send(from, Message::Decision(transaction, Outcome::Abort));
            }
            // It has voted, or may have, and knows no more than the one that asks.
            Some(Phase::Prepared | Phase::Precommitted | Phase::ReadOnly) => {
                fx.send(from, Message::Unsure(id))
            }
            None if may_have_voted => fx.send(from, Message::Unsure(id)),
            // It has not voted. The abort is forced, so that it can't vote yes after a restart.
            // `fdec=lazy` breaks rule 8: the abort is not forced.
            None | Some(Phase::Waiting) => {
                fx.note(Note::AbortsUnvoted(id));
                fx.cancel_timer(Timer::Lock(id));
                self.bank.abort(transaction, config.forces_decision, fx);
                send_vote(transaction, Vote::No, fx);
                fx.send(from, Message::Decision(transaction, Outcome::Abort));
            }
        }
    }

    /// Forces an abort record to disk unless one is already forced, because another participant is
    /// about to rely on the abort.
    fn force_abort_record(
        &mut self,
        config: &TwoPhase,
        transaction: Transaction,
        fx: &mut Effects<TwoPhase>,
    ) {
        let kind = Kind::Decision(Outcome::Abort);
        let log = &mut self.bank.log;
        let is_forced = log.of(transaction.id).any(|record| record.kind == kind && record.forced);
        // `fdec=lazy` breaks rule 8: the record is not forced.
        if !is_forced && config.forces_decision {
            log.append(Record { kind, transaction, tell: Members::default(), forced: true }, fx);
        }
    }

    /// Handles a participant's timeouts. After waiting too long for a lock, it votes no. After
    /// waiting too long for the decision, it asks for it.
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
                    send_vote(transaction, given, fx);
                }
            }
            Timer::Doubt(id) => {
                let alone = match config.alone {
                    // Rule 2: a prepared participant can only ask. This is where the protocol
                    // blocks.
                    Alone::Waits => return self.inquire(config, me, id, fx),
                    // `alone=abort` and `alone=commit` break rule 2: the coordinator may have
                    // decided the opposite.
                    Alone::Aborts => Outcome::Abort,
                    Alone::Commits => Outcome::Commit,
                };
                fx.note(Note::DecidesAlone(id, alone));
                self.apply_decision(config, me, id, alone, fx);
                self.resume_lock_waiters(config, me, fx);
            }
            Timer::Votes(_) | Timer::Acks(_) => {}
        }
    }

    /// Asks the coordinator for the outcome of a prepared transaction, and schedules a retry (rule
    /// 7). With cooperative termination, retries also go to the other participants (rule 8).
    fn inquire(&mut self, config: &TwoPhase, me: NodeId, id: Id, fx: &mut Effects<TwoPhase>) {
        let Some(part) = self.bank.parts.get_mut(&id) else { return };
        let transaction = part.transaction;
        let asked = part.asked;
        part.asked = asked.saturating_add(1);

        fx.note(Note::InDoubt(id));
        fx.send(NodeId(id.coordinator), Message::Inquire(transaction));

        // Rule 8: from the second try on, the other participants are asked too.
        // `coop=off` is a variant: only the coordinator is asked.
        if config.cooperative && asked > 0 {
            for at in transaction.members().iter() {
                let other = config.roles.participant(at);
                if other != me {
                    fx.send(other, Message::Inquire(transaction));
                }
            }
        }

        fx.set_timer(Timer::Doubt(id), backed_off(DECISION_TIMEOUT_US, asked));
    }
}

/// Sends the vote, if there is one yet, to the coordinator. A yes vote also starts the timer after
/// which the participant asks for the decision.
fn send_vote_and_await_decision(
    transaction: Transaction,
    given: Option<Vote>,
    fx: &mut Effects<TwoPhase>,
) {
    let Some(given) = given else { return };
    send_vote(transaction, given, fx);
    if given == Vote::Yes {
        fx.set_timer(Timer::Doubt(transaction.id), backed_off(DECISION_TIMEOUT_US, 0));
    }
}

fn send_vote(transaction: Transaction, vote: Vote, fx: &mut Effects<TwoPhase>) {
    if vote == Vote::Yes {
        fx.explain(Note::VotesYes(transaction.id));
    }
    fx.send(NodeId(transaction.id.coordinator), Message::Vote(transaction, vote));
}
