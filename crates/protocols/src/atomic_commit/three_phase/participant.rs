//! The participant: votes on transactions, and ends them with the others when the coordinator is
//! down.

use litemap::LiteMap;
use splitbrain_sim::protocol::{Effects, NodeId, StateRows};
use splitbrain_sim::time::Span;

use crate::atomic_commit::shared::bank::{Bank, Part, Phase};
use crate::atomic_commit::shared::log::Log;
use crate::atomic_commit::shared::transaction::{Id, Members, Transaction};
use crate::atomic_commit::shared::{Note, Outcome, Vote, backed_off};
use crate::atomic_commit::three_phase::coordinator::send;
use crate::atomic_commit::three_phase::{ASK_US, Message, ROUND_US, ThreePhase, Timer};
use crate::view::phrases::Phrases;

/// The time-out in state w: above the longest wait for votes, and above what a backup with a lower
/// number takes to poll, move all and decide.
const SILENCE_US: u64 = 200_000;
/// The time-out after a move: above what the others take to move, and the decision's way.
const MOVED_US: u64 = 110_000;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Participant {
    pub bank: Bank,
    pub special: LiteMap<Id, TerminationState>,
}

/// A participant's part in ending a transaction that has lost its coordinator.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum TerminationState {
    /// Polls the participants with lower numbers.
    Polls,
    /// Moves the others into its own state, as the backup coordinator.
    Moves { missing: Members },
    /// Was down, and only asks for the outcome.
    Recovers { unsure: Members, coordinator_is_unsure: bool },
}

impl Participant {
    pub fn start(
        config: &ThreePhase,
        me: NodeId,
        disk: &Log,
        fx: &mut Effects<ThreePhase>,
    ) -> Participant {
        let bank = Bank::replay(config.roles.accounts, config.roles.index(me), disk);
        let found: Vec<Id> = bank.in_doubt().map(|part| part.transaction.id).collect();
        let mut participant = Participant { bank, special: LiteMap::new() };
        for id in found {
            fx.note(Note::FoundPrepared(id));
            if config.asks {
                let unsure = Members::default();
                let recovers = TerminationState::Recovers { unsure, coordinator_is_unsure: false };
                participant.special.insert(id, recovers);
                participant.ask(config, me, id, fx);
            } else {
                let outcome = own_outcome(participant.bank.phase(id));
                fx.note(Note::DecidesAlone(id, outcome));
                participant.finish(config, me, id, outcome, fx);
            }
        }
        participant
    }

    fn recovers(&self, id: Id) -> bool {
        matches!(self.special.get(&id), Some(TerminationState::Recovers { .. }))
    }

    /// Whether the participant is in doubt and has been up since it voted, so that it can end the
    /// transaction whatever happens to others.
    pub fn will_end(&self, id: Id) -> bool {
        self.bank.phase(id).is_some_and(Phase::is_in_doubt) && !self.recovers(id)
    }

    pub fn on_message(
        &mut self,
        config: &ThreePhase,
        me: NodeId,
        from: NodeId,
        message: &Message,
        fx: &mut Effects<ThreePhase>,
    ) {
        match *message {
            Message::Prepare(transaction) => self.on_prepare(config, me, transaction, fx),
            Message::Precommit(transaction) => {
                self.on_move(config, from, transaction, Phase::Precommitted, fx);
            }
            Message::Retreat(transaction) => {
                self.on_move(config, from, transaction, Phase::Prepared, fx)
            }
            Message::Decision(transaction, outcome) => {
                self.on_decision(config, me, transaction, outcome, fx)
            }
            Message::Poll(transaction) => self.on_poll(config, me, from, transaction, fx),
            Message::Here(id) => self.on_here(id, fx),
            Message::Ack(id) => self.on_ack(config, me, from, id, fx),
            Message::Inquire(transaction) => self.on_inquire(from, transaction, fx),
            Message::Unsure(id) => self.on_unsure(config, me, from, id, fx),
            Message::Vote(..) => {}
        }
    }

    fn on_prepare(
        &mut self,
        config: &ThreePhase,
        me: NodeId,
        transaction: Transaction,
        fx: &mut Effects<ThreePhase>,
    ) {
        if self.bank.phase(transaction.id).is_none() {
            let given = self.bank.take_up(config, config.roles.index(me), transaction, fx);
            voted(transaction, given, fx);
        } else if self.bank.vote_again(transaction.id, fx) == Some(Vote::No) {
            vote(transaction, Vote::No, fx);
        }
    }

    /// Follows the coordinator or a backup into another state, unless this node was down.
    fn on_move(
        &mut self,
        config: &ThreePhase,
        from: NodeId,
        transaction: Transaction,
        to: Phase,
        fx: &mut Effects<ThreePhase>,
    ) {
        let id = transaction.id;
        if self.will_end(id) {
            self.stop(id, fx);
            self.bank.shift(config, id, to, fx);
            fx.send(from, Message::Ack(id));
            fx.set_timer(Timer::Silence(id), Span::exactly(MOVED_US));
        } else if !self.recovers(id) {
            self.say_how_it_ended(from, transaction, fx);
        }
    }

    fn on_decision(
        &mut self,
        config: &ThreePhase,
        me: NodeId,
        transaction: Transaction,
        outcome: Outcome,
        fx: &mut Effects<ThreePhase>,
    ) {
        match (self.bank.phase(transaction.id), outcome) {
            (Some(phase), _) if phase.is_in_doubt() => {
                fx.explain(Note::Hears(transaction.id, outcome));
                self.finish(config, me, transaction.id, outcome, fx);
            }
            (Some(Phase::Waiting), Outcome::Abort) => {
                self.finish(config, me, transaction.id, outcome, fx);
            }
            // So that a Prepare that is still on its way is refused.
            (None, Outcome::Abort) => self.bank.abort(transaction, true, fx),
            (None | Some(Phase::Waiting), Outcome::Commit) => {
                fx.note(Note::KnowsNothing(transaction.id))
            }
            _ if self.bank.has_ended(transaction.id, outcome) => {
                fx.explain(Note::IgnoresRepeated(transaction.id, outcome));
            }
            (Some(_), _) => {}
        }
        self.wake(config, me, fx);
    }

    fn finish(
        &mut self,
        config: &ThreePhase,
        me: NodeId,
        id: Id,
        outcome: Outcome,
        fx: &mut Effects<ThreePhase>,
    ) {
        self.stop(id, fx);
        fx.cancel_timer(Timer::Doubt(id));
        self.bank.finish(config, config.roles.index(me), id, outcome, fx);
    }

    /// Stops its own attempt to end the transaction, for another node leads.
    fn stop(&mut self, id: Id, fx: &mut Effects<ThreePhase>) {
        self.special.remove(&id);
        for timer in [Timer::Silence(id), Timer::Poll(id), Timer::Acks(id)] {
            fx.cancel_timer(timer);
        }
    }

    /// Gives freed locks to waiting transactions.
    fn wake(&mut self, config: &ThreePhase, me: NodeId, fx: &mut Effects<ThreePhase>) {
        for transaction in self.bank.waiting() {
            let at = config.roles.index(me);
            voted(transaction, self.bank.try_to_prepare(config, at, transaction, false, fx), fx);
        }
    }

    /// Answers with the outcome. A transaction that it has not voted on it aborts first (rule 7).
    fn say_how_it_ended(
        &mut self,
        to: NodeId,
        transaction: Transaction,
        fx: &mut Effects<ThreePhase>,
    ) {
        let outcome = match self.bank.phase(transaction.id) {
            Some(Phase::Committed) => Outcome::Commit,
            Some(Phase::Aborted) => Outcome::Abort,
            Some(Phase::Prepared | Phase::Precommitted | Phase::ReadOnly) => return,
            None | Some(Phase::Waiting) => {
                fx.note(Note::AbortsUnvoted(transaction.id));
                fx.cancel_timer(Timer::Lock(transaction.id));
                self.bank.abort(transaction, true, fx);
                vote(transaction, Vote::No, fx);
                Outcome::Abort
            }
        };
        fx.send(to, Message::Decision(transaction, outcome));
    }

    fn on_inquire(&mut self, from: NodeId, transaction: Transaction, fx: &mut Effects<ThreePhase>) {
        if self.recovers(transaction.id) {
            fx.send(from, Message::Unsure(transaction.id));
        } else {
            self.say_how_it_ended(from, transaction, fx);
        }
    }

    fn on_poll(
        &mut self,
        config: &ThreePhase,
        me: NodeId,
        from: NodeId,
        transaction: Transaction,
        fx: &mut Effects<ThreePhase>,
    ) {
        if self.recovers(transaction.id) {
            return;
        }
        if !self.will_end(transaction.id) {
            return self.say_how_it_ended(from, transaction, fx);
        }
        fx.send(from, Message::Here(transaction.id));
        if self.special.get(&transaction.id).is_none() {
            self.poll(config, me, transaction, fx);
        }
    }

    /// Polls the participants with lower numbers after a long silence (rule 5).
    fn poll(
        &mut self,
        config: &ThreePhase,
        me: NodeId,
        transaction: Transaction,
        fx: &mut Effects<ThreePhase>,
    ) {
        self.stop(transaction.id, fx);
        let mut before = transaction.members();
        transaction.members().iter().filter(|at| *at >= config.roles.index(me)).for_each(|at| {
            before.remove(at);
        });
        if before.is_empty() {
            return self.take_over(config, me, transaction, fx);
        }
        fx.note(Note::Polls(transaction.id));
        self.special.insert(transaction.id, TerminationState::Polls);
        send(config, before, Message::Poll(transaction), fx);
        fx.set_timer(Timer::Poll(transaction.id), Span::exactly(ROUND_US));
    }

    /// Leaves the lead to a participant with a lower number that is up.
    fn on_here(&mut self, id: Id, fx: &mut Effects<ThreePhase>) {
        if self.special.get(&id) == Some(&TerminationState::Polls) {
            self.stop(id, fx);
            fx.set_timer(Timer::Silence(id), Span::exactly(SILENCE_US));
        }
    }

    /// Moves the others into its own state as the backup coordinator (rule 6).
    fn take_over(
        &mut self,
        config: &ThreePhase,
        me: NodeId,
        transaction: Transaction,
        fx: &mut Effects<ThreePhase>,
    ) {
        let id = transaction.id;
        fx.note(Note::TakesOver(id));
        let mut missing = transaction.members();
        missing.remove(config.roles.index(me));
        self.special.insert(id, TerminationState::Moves { missing });
        if missing.is_empty() || !config.moves_first {
            return self.conclude(config, me, id, fx);
        }
        let message = match self.bank.phase(id) {
            Some(Phase::Precommitted) => Message::Precommit(transaction),
            _ => Message::Retreat(transaction),
        };
        send(config, missing, message, fx);
        fx.set_timer(Timer::Acks(id), Span::exactly(ROUND_US));
    }

    fn on_ack(
        &mut self,
        config: &ThreePhase,
        me: NodeId,
        from: NodeId,
        id: Id,
        fx: &mut Effects<ThreePhase>,
    ) {
        let Some(TerminationState::Moves { missing }) = self.special.get_mut(&id) else { return };
        missing.remove(config.roles.index(from));
        if missing.is_empty() {
            self.conclude(config, me, id, fx);
        }
    }

    fn conclude(&mut self, config: &ThreePhase, me: NodeId, id: Id, fx: &mut Effects<ThreePhase>) {
        let Some(Part { transaction, phase, .. }) = self.bank.parts.get(&id).cloned() else {
            return;
        };
        let outcome = own_outcome(Some(phase));
        fx.note(Note::Decides(id, outcome));
        fx.explain(Note::Terminates(id, outcome));
        self.end_for_all(config, me, transaction, outcome, fx);
    }

    fn end_for_all(
        &mut self,
        config: &ThreePhase,
        me: NodeId,
        transaction: Transaction,
        outcome: Outcome,
        fx: &mut Effects<ThreePhase>,
    ) {
        let mut others = transaction.members();
        others.remove(config.roles.index(me));
        self.finish(config, me, transaction.id, outcome, fx);
        send(config, others, Message::Decision(transaction, outcome), fx);
        self.wake(config, me, fx);
    }

    /// Decides after a total failure, when all are back and in doubt (rule 9).
    fn on_unsure(
        &mut self,
        config: &ThreePhase,
        me: NodeId,
        from: NodeId,
        id: Id,
        fx: &mut Effects<ThreePhase>,
    ) {
        let Some(TerminationState::Recovers { unsure, coordinator_is_unsure }) =
            self.special.get_mut(&id)
        else {
            return;
        };
        match config.roles.is_coordinator(from) {
            true => *coordinator_is_unsure = true,
            false => unsure.insert(config.roles.index(from)),
        }
        let (unsure, coordinator_is_unsure) = (*unsure, *coordinator_is_unsure);
        let Some(Part { transaction, phase, .. }) = self.bank.parts.get(&id).cloned() else {
            return;
        };
        let at = config.roles.index(me);
        let mut missing = transaction.members().without(unsure);
        missing.remove(at);
        let is_first = transaction.members().iter().next() == Some(at);
        if is_first && coordinator_is_unsure && missing.is_empty() {
            let outcome = own_outcome(Some(phase));
            fx.note(Note::NobodyDecided(id, outcome));
            self.end_for_all(config, me, transaction, outcome, fx);
        }
    }

    pub fn on_timer(
        &mut self,
        config: &ThreePhase,
        me: NodeId,
        timer: Timer,
        fx: &mut Effects<ThreePhase>,
    ) {
        match timer {
            Timer::Lock(id) => {
                if let Some((transaction, given)) = self.bank.give_up(config, id, fx) {
                    vote(transaction, given, fx);
                }
            }
            Timer::Silence(id) => {
                if let Some(transaction) = self.bank.parts.get(&id).map(|part| part.transaction) {
                    self.poll(config, me, transaction, fx);
                }
            }
            Timer::Poll(id) => {
                if let Some(transaction) = self.bank.parts.get(&id).map(|part| part.transaction) {
                    self.take_over(config, me, transaction, fx);
                }
            }
            Timer::Acks(id) => {
                if let Some(TerminationState::Moves { missing }) = self.special.get(&id) {
                    fx.note(Note::AcksMissing(id, *missing));
                    self.conclude(config, me, id, fx);
                }
            }
            Timer::Doubt(id) => self.ask(config, me, id, fx),
            Timer::Votes(_) => {}
        }
    }

    /// Asks all others for the outcome after a restart (rule 8).
    fn ask(&mut self, config: &ThreePhase, me: NodeId, id: Id, fx: &mut Effects<ThreePhase>) {
        let Some(part) = self.bank.parts.get_mut(&id) else { return };
        let (transaction, asked) = (part.transaction, part.asked);
        part.asked = asked.saturating_add(1);
        fx.note(Note::InDoubt(id));
        fx.send(NodeId(id.coordinator), Message::Inquire(transaction));
        let mut others = transaction.members();
        others.remove(config.roles.index(me));
        send(config, others, Message::Inquire(transaction), fx);
        fx.set_timer(Timer::Doubt(id), backed_off(ASK_US, asked));
    }

    pub(crate) fn rows_in(&self, config: &ThreePhase, me: NodeId, phrases: Phrases) -> StateRows {
        let mut facts = self.bank.rows_in(config.terms, config.roles.index(me), phrases);
        for (id, special) in self.special.iter() {
            facts.push(match special {
                TerminationState::Polls => ("polling", id.to_string()),
                TerminationState::Moves { missing } => {
                    ("backup", phrases.fill("{}, no ack from {}", &[id, missing]))
                }
                TerminationState::Recovers { .. } => ("recovering", id.to_string()),
            });
        }
        facts
    }
}

/// The outcome that a backup decides by its own state: in p a node may have committed, in w none
/// has.
fn own_outcome(phase: Option<Phase>) -> Outcome {
    if phase == Some(Phase::Precommitted) { Outcome::Commit } else { Outcome::Abort }
}

/// Sends the vote. After a yes a timer runs until the next message.
fn voted(transaction: Transaction, given: Option<Vote>, fx: &mut Effects<ThreePhase>) {
    let Some(given) = given else { return };
    vote(transaction, given, fx);
    if given == Vote::Yes {
        fx.set_timer(Timer::Silence(transaction.id), Span::exactly(SILENCE_US));
    }
}

fn vote(transaction: Transaction, vote: Vote, fx: &mut Effects<ThreePhase>) {
    if vote == Vote::Yes {
        fx.explain(Note::VotesYes(transaction.id));
    }
    fx.send(NodeId(transaction.id.coordinator), Message::Vote(transaction, vote));
}
