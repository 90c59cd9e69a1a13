//! The coordinator of two-phase commit: it collects votes, decides, and remembers the decision
//! until all participants have acknowledged it.

use litemap::LiteMap;
use splitbrain_sim::protocol::{Effects, NodeId, StateRows};
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::time::Span;

use crate::atomic_commit::shared::log::{Kind, Log, Record};
use crate::atomic_commit::shared::transaction::{Id, Members, Transaction};
use crate::atomic_commit::shared::{Answer, Note, Outcome, Vote, Votes, backed_off};
use crate::atomic_commit::two_phase::{Message, Presume, Timer, TwoPhase};
use crate::view::phrases::Phrases;

/// The timeout for votes, which exceeds a round trip, a forced write and the longest wait for a
/// lock.
const VOTE_TIMEOUT_US: u64 = 150_000;
/// The timeout for acknowledgements, which exceeds a round trip and a forced write.
const ACK_TIMEOUT_US: u64 = 60_000;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Coordinator {
    pub log: Log,
    /// The number of transactions that the coordinator has begun since it last started.
    issued: u32,
    /// The transactions for which the coordinator still awaits votes or acknowledgements.
    pub open: LiteMap<Id, Open>,
}

/// A transaction that the coordinator has not finished, and how far it has got.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Open {
    pub transaction: Transaction,
    pub stage: Stage,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Stage {
    /// Phase 1: the coordinator has sent `Prepare`, and has these votes so far.
    Collecting(Votes),
    /// Phase 2: the coordinator has sent its decision `told` times, and `waits_for` the
    /// acknowledgements of these participants.
    Decided { outcome: Outcome, waits_for: Members, told: u32 },
}

/// What makes the coordinator count the votes.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Trigger {
    Vote,
    Timeout,
}

/// Whether the client of a transaction can still get an answer.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Client {
    Waiting,
    /// The coordinator has crashed since the request.
    Gone,
}

/// How the coordinator writes a decision to its log.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Logging {
    Forced,
    Lazy,
    Skipped,
}

impl Logging {
    /// Returns how each variant logs a decision that the participants in `tell` will hear (rule 4).
    fn of_decision(presume: Presume, outcome: Outcome, tell: Members) -> Logging {
        let is_read_only = tell.is_empty();
        match presume {
            // The basic protocol (R*, §2.1) forces both decisions. A read-only commit is skipped
            // here too, which R* does only under its presumptions.
            Presume::Nothing => match outcome {
                Outcome::Commit if is_read_only => Logging::Skipped,
                Outcome::Commit | Outcome::Abort => Logging::Forced,
            },

            // `presume=abort` is a variant (§3): if a crash loses the abort record, the presumption
            // gives the same answer.
            Presume::Abort => match outcome {
                Outcome::Commit if is_read_only => Logging::Skipped,
                Outcome::Commit => Logging::Forced,
                Outcome::Abort => Logging::Lazy,
            },

            // `presume=commit` is a variant (§4): even a read-only commit needs a record, to close
            // the collecting record.
            Presume::Commit => match outcome {
                Outcome::Commit if is_read_only => Logging::Lazy,
                Outcome::Commit | Outcome::Abort => Logging::Forced,
            },
        }
    }
}

impl Coordinator {
    /// Recovers a coordinator from its log (rule 9). It resends decisions that may still lack
    /// acknowledgements, and aborts transactions that have only a collecting record. Any other
    /// transaction gets the presumed outcome if a participant asks.
    pub fn start(config: &TwoPhase, disk: &Log, fx: &mut Effects<TwoPhase>) -> Coordinator {
        // Transaction ids include the number of starts, so that none is used twice.
        let log = Log { starts: disk.starts + 1, ..disk.clone() };
        let mut coordinator = Coordinator { log, issued: 0, open: LiteMap::new() };
        fx.write_forced(coordinator.log.clone());

        for transaction in coordinator.log.transactions() {
            let latest = coordinator.log.latest(transaction.id).copied();
            match latest {
                // No end record follows the decision, so an acknowledgement may be missing.
                Some(Record { kind: Kind::Decision(outcome), tell, .. })
                    if config.acknowledged(outcome) =>
                {
                    fx.note(Note::FoundDecided(transaction.id, outcome));
                    coordinator.send_decision(config, transaction, outcome, tell, fx);
                }
                // Nobody can have been told to commit, so it is safe to abort.
                Some(Record { kind: Kind::Collecting, .. }) => {
                    fx.note(Note::FoundUndecided(transaction.id));
                    let tell = transaction.members();
                    coordinator.decide(config, transaction, Outcome::Abort, tell, Client::Gone, fx);
                }
                // The transaction has ended, or its outcome is the presumed one.
                _ => {}
            }
        }
        coordinator
    }

    /// Begins a client's transaction by sending `Prepare` to its participants (phase 1; rule 1).
    pub fn on_request(
        &mut self,
        config: &TwoPhase,
        me: NodeId,
        word: RequestText,
        fx: &mut Effects<TwoPhase>,
    ) {
        self.issued += 1;
        let id = Id { start: self.log.starts, number: self.issued, coordinator: me.0 };
        let transaction = Transaction { id, word };
        fx.note(Note::Begins(transaction));

        // `presume=commit` is a variant: without this record, a crash before the decision would
        // leave no trace of the transaction, and the coordinator would presume that it committed.
        if config.presume == Presume::Commit {
            let tell = transaction.members();
            self.log.append(Record { kind: Kind::Collecting, transaction, tell, forced: true }, fx);
        }

        let stage = Stage::Collecting(Votes::default());
        self.open.insert(id, Open { transaction, stage });
        for at in transaction.members().iter() {
            fx.send(config.roles.participant(at), Message::Prepare(transaction));
        }
        fx.set_timer(Timer::Votes(id), Span::exactly(VOTE_TIMEOUT_US));
    }

    pub fn on_message(
        &mut self,
        config: &TwoPhase,
        from: NodeId,
        message: &Message,
        fx: &mut Effects<TwoPhase>,
    ) {
        match *message {
            Message::Vote(transaction, vote) => self.on_vote(config, from, transaction, vote, fx),
            Message::Inquire(transaction) => self.on_inquire(config, from, transaction, fx),
            Message::Ack(id) => self.on_ack(config, from, id, fx),
            Message::Prepare(_) | Message::Decision(..) | Message::Unsure(_) => {}
        }
    }

    /// Records a participant's vote, and decides if the votes so far allow it.
    fn on_vote(
        &mut self,
        config: &TwoPhase,
        from: NodeId,
        transaction: Transaction,
        vote: Vote,
        fx: &mut Effects<TwoPhase>,
    ) {
        let votes = match self.open.get_mut(&transaction.id).map(|open| &mut open.stage) {
            Some(Stage::Collecting(votes)) => votes,
            // The decision was already sent, and is resent until it is acknowledged.
            Some(Stage::Decided { .. }) => return,
            // A late yes vote comes from a prepared participant, which must learn the outcome.
            None if vote == Vote::Yes => return self.on_inquire(config, from, transaction, fx),
            None => return,
        };

        votes.insert(config.roles.index(from), vote);
        self.tally_votes(config, transaction.id, Trigger::Vote, fx);
    }

    /// Decides a transaction if its votes allow it: commit if no participant objects, and abort
    /// after a no vote (rule 4). After a timeout, a missing vote also leads to abort.
    fn tally_votes(
        &mut self,
        config: &TwoPhase,
        id: Id,
        trigger: Trigger,
        fx: &mut Effects<TwoPhase>,
    ) {
        let Some(Open { transaction, stage: Stage::Collecting(votes) }) = self.open.get(&id) else {
            return;
        };
        let (transaction, votes) = (*transaction, *votes);

        let has_timed_out = trigger == Trigger::Timeout;
        let missing = votes.missing(transaction.members());
        if has_timed_out && !missing.is_empty() {
            fx.note(Note::VotesMissing(id, missing));
        }

        // Rule 4: commit takes a yes or read-only vote from every participant.
        // `all=some` breaks rule 4: one yes vote is enough to commit.
        let outcome = votes.outcome(transaction.members(), has_timed_out, config.all_must_vote_yes);
        let Some(outcome) = outcome else { return };
        fx.cancel_timer(Timer::Votes(id));
        if config.all_must_vote_yes && !votes.no.is_empty() {
            fx.explain(Note::Vetoed(id, votes.no));
        }

        let tell = match (config.presume, outcome) {
            // `presume=abort` is a variant: a participant whose vote is missing learns of the abort
            // when its yes vote arrives.
            (Presume::Abort, Outcome::Abort) => votes.yes,
            // Participants that voted no or read-only are done, and hear no decision.
            _ => transaction.members().without(votes.no).without(votes.read),
        };
        self.decide(config, transaction, outcome, tell, Client::Waiting, fx);
    }

    /// Logs the decision, replies to the client if one waits, and sends the decision to the
    /// participants in `tell`. Forcing the commit record is the transaction's commit point (rule
    /// 4).
    fn decide(
        &mut self,
        config: &TwoPhase,
        transaction: Transaction,
        outcome: Outcome,
        tell: Members,
        client: Client,
        fx: &mut Effects<TwoPhase>,
    ) {
        fx.note(Note::Decides(transaction.id, outcome));

        let logging = Logging::of_decision(config.presume, outcome, tell);
        if logging != Logging::Skipped {
            // `fdec=lazy` breaks rule 4: a crash can undo a decision that others have heard.
            let forced = logging == Logging::Forced && config.forces_decision;
            self.log
                .append(Record { kind: Kind::Decision(outcome), transaction, tell, forced }, fx);
        }

        // After a forced record, the answer and the messages wait until it is on disk.
        if client == Client::Waiting {
            fx.reply(Answer { id: transaction.id, outcome });
        }
        self.send_decision(config, transaction, outcome, tell, fx);
    }

    /// Sends the decision to the participants in `tell` (phase 2). The coordinator then waits for
    /// their acknowledgements, or forgets the transaction at once if it needs none (rule 6).
    fn send_decision(
        &mut self,
        config: &TwoPhase,
        transaction: Transaction,
        outcome: Outcome,
        tell: Members,
        fx: &mut Effects<TwoPhase>,
    ) {
        let id = transaction.id;
        for at in tell.iter() {
            fx.send(config.roles.participant(at), Message::Decision(transaction, outcome));
        }

        // Only a decision that needs acknowledgements has to be remembered.
        // `remember=forget` breaks rule 6: a participant that misses the decision will get the
        // presumed outcome instead.
        if tell.is_empty() || !config.acknowledged(outcome) || !config.remembers {
            self.forget(config, transaction, outcome, fx);
            return;
        }

        let stage = Stage::Decided { outcome, waits_for: tell, told: 1 };
        self.open.insert(id, Open { transaction, stage });
        fx.set_timer(Timer::Acks(id), backed_off(ACK_TIMEOUT_US, 0));
    }

    /// Removes a finished transaction from the coordinator's memory. A decision that needed
    /// acknowledgements gets an end record, so that a restart does not resend it (rule 6).
    fn forget(
        &mut self,
        config: &TwoPhase,
        transaction: Transaction,
        outcome: Outcome,
        fx: &mut Effects<TwoPhase>,
    ) {
        // The end record is lazy. If a crash loses it, the decision is only sent once more.
        let latest = self.log.latest(transaction.id);
        if latest.is_some() && config.acknowledged(outcome) {
            let tell = Members::default();
            self.log.append(Record { kind: Kind::End, transaction, tell, forced: false }, fx);
        }

        self.open.remove(&transaction.id);
        fx.note(Note::Forgets(transaction.id));
    }

    /// Answers a prepared participant that asks for the outcome. An undecided transaction gets no
    /// answer yet, and an unknown one gets the presumed outcome (rule 7).
    fn on_inquire(
        &mut self,
        config: &TwoPhase,
        from: NodeId,
        transaction: Transaction,
        fx: &mut Effects<TwoPhase>,
    ) {
        let outcome = match self.open.get(&transaction.id).map(|open| &open.stage) {
            Some(Stage::Collecting(_)) => return,
            Some(Stage::Decided { outcome, .. }) => *outcome,
            None => {
                let presumed = config.presumed();
                // The log only selects the note. It cannot change the answer, because recovery has
                // already reopened every transaction that still matters.
                let is_logged = self.log.latest(transaction.id).is_some();
                let note = if is_logged { Note::PresumesForgotten } else { Note::Presumes };
                fx.note(note(transaction.id, presumed));
                presumed
            }
        };

        fx.send(from, Message::Decision(transaction, outcome));
    }

    /// Records a participant's acknowledgement, and forgets the transaction after the last one
    /// (rule 6).
    fn on_ack(&mut self, config: &TwoPhase, from: NodeId, id: Id, fx: &mut Effects<TwoPhase>) {
        let Some(open) = self.open.get_mut(&id) else { return };
        let Stage::Decided { outcome, waits_for, .. } = &mut open.stage else { return };

        waits_for.remove(config.roles.index(from));
        if waits_for.is_empty() {
            let (transaction, outcome) = (open.transaction, *outcome);
            fx.cancel_timer(Timer::Acks(id));
            self.forget(config, transaction, outcome, fx);
        }
    }

    pub fn on_timer(&mut self, config: &TwoPhase, timer: Timer, fx: &mut Effects<TwoPhase>) {
        match timer {
            Timer::Votes(id) => self.tally_votes(config, id, Trigger::Timeout, fx),
            Timer::Acks(id) => self.resend_decision(config, id, fx),
            Timer::Lock(_) | Timer::Doubt(_) => {}
        }
    }

    /// Resends the decision to the participants that have not acknowledged it, and backs off (rule
    /// 6).
    fn resend_decision(&mut self, config: &TwoPhase, id: Id, fx: &mut Effects<TwoPhase>) {
        let Some(open) = self.open.get_mut(&id) else { return };
        let Stage::Decided { outcome, waits_for, told } = &mut open.stage else { return };

        fx.note(Note::AcksMissing(id, *waits_for));
        fx.explain(Note::SendsAgain(id, *outcome));
        for at in waits_for.iter() {
            fx.send(config.roles.participant(at), Message::Decision(open.transaction, *outcome));
        }

        fx.set_timer(Timer::Acks(id), backed_off(ACK_TIMEOUT_US, *told));
        *told = told.saturating_add(1);
    }

    pub(crate) fn rows_in(&self, phrases: Phrases) -> StateRows {
        let mut facts = Vec::new();
        for open in self.open.values() {
            match &open.stage {
                Stage::Collecting(Votes { yes, no, read }) => {
                    facts.push(("collecting", open.transaction.id.to_string()));
                    let votes = [("yes", yes), ("no", no), ("read-only", read)];
                    let given = votes.into_iter().filter(|(_, members)| !members.is_empty());
                    facts.extend(given.map(|(vote, members)| (vote, members.to_string())));
                }
                Stage::Decided { outcome, waits_for, .. } => {
                    let outcome = outcome.phrased(phrases);
                    facts.push(("decided", format!("{outcome} {}", open.transaction.id)));
                    facts.push(("acks missing", waits_for.to_string()));
                }
            }
        }
        if facts.is_empty() {
            facts.push(("open", String::from("–")));
        }
        facts
    }
}
