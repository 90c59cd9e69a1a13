//! The coordinator: collects votes, decides, and remembers the decision until all have acknowledged
//! it.

use litemap::LiteMap;
use splitbrain_sim::protocol::{Effects, NodeId, StateRows};
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::time::Span;

use crate::atomic_commit::shared::log::{Kind, Log, Record};
use crate::atomic_commit::shared::transaction::{Id, Members, Transaction};
use crate::atomic_commit::shared::{Answer, Note, Outcome, Vote, Votes, backed_off};
use crate::atomic_commit::two_phase::{Message, Presume, Timer, TwoPhase};
use crate::view::phrases::Phrases;

/// The time-out for votes: above two message delays, a forced write and the longest wait for a
/// lock.
const VOTES_US: u64 = 150_000;
/// The time-out for acknowledgements: above two message delays and a forced write.
const ACKS_US: u64 = 60_000;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Coordinator {
    pub log: Log,
    issued: u32,
    /// The transactions that are not forgotten yet.
    pub open: LiteMap<Id, Open>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Open {
    pub transaction: Transaction,
    pub stage: Stage,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Stage {
    Collecting(Votes),
    /// The participants were told; acknowledgements are missing.
    Decided {
        outcome: Outcome,
        waits_for: Members,
        told: u32,
    },
}

impl Coordinator {
    /// Restores decisions from the log. What the log does not mention is presumed.
    pub fn start(config: &TwoPhase, disk: &Log, fx: &mut Effects<TwoPhase>) -> Coordinator {
        let log = Log { starts: disk.starts + 1, ..disk.clone() };
        let mut coordinator = Coordinator { log, issued: 0, open: LiteMap::new() };
        fx.write_forced(coordinator.log.clone());
        for transaction in coordinator.log.transactions() {
            let latest = coordinator.log.latest(transaction.id).copied();
            match latest {
                Some(Record { kind: Kind::Decision(outcome), tell, .. })
                    if config.acknowledged(outcome) =>
                {
                    fx.note(Note::FoundDecided(transaction.id, outcome));
                    coordinator.tell(config, transaction, outcome, tell, fx);
                }
                Some(Record { kind: Kind::Collecting, .. }) => {
                    fx.note(Note::FoundUndecided(transaction.id));
                    coordinator.decide(
                        config,
                        transaction,
                        Outcome::Abort,
                        transaction.members(),
                        false,
                        fx,
                    );
                }
                _ => {}
            }
        }
        coordinator
    }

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
        if config.presume == Presume::Commit {
            let tell = transaction.members();
            self.log.append(Record { kind: Kind::Collecting, transaction, tell, forced: true }, fx);
        }
        let stage = Stage::Collecting(Votes::default());
        self.open.insert(id, Open { transaction, stage });
        for at in transaction.members().iter() {
            fx.send(config.roles.participant(at), Message::Prepare(transaction));
        }
        fx.set_timer(Timer::Votes(id), Span::exactly(VOTES_US));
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
            // It is told already, and will be again until it acknowledges.
            Some(Stage::Decided { .. }) => return,
            // Who votes yes is prepared and has to hear of the outcome.
            None if vote == Vote::Yes => return self.on_inquire(config, from, transaction, fx),
            None => return,
        };
        votes.insert(config.roles.index(from), vote);
        self.count(config, transaction.id, false, fx);
    }

    /// Decides when the votes allow it. `late` says that no more votes are waited for.
    fn count(&mut self, config: &TwoPhase, id: Id, late: bool, fx: &mut Effects<TwoPhase>) {
        let Some(Open { transaction, stage: Stage::Collecting(votes) }) = self.open.get(&id) else {
            return;
        };
        let (transaction, votes) = (*transaction, *votes);
        let missing = votes.missing(transaction.members());
        if late && !missing.is_empty() {
            fx.note(Note::VotesMissing(id, missing));
        }
        let outcome = votes.outcome(transaction.members(), late, config.all_must_vote_yes);
        let Some(outcome) = outcome else { return };
        fx.cancel_timer(Timer::Votes(id));
        // Who votes yes to an abort that is not acknowledged is told when it does.
        let tell = if outcome == Outcome::Abort && !config.acknowledged(outcome) {
            votes.yes
        } else {
            transaction.members().without(votes.no).without(votes.read)
        };
        self.decide(config, transaction, outcome, tell, true, fx);
    }

    fn decide(
        &mut self,
        config: &TwoPhase,
        transaction: Transaction,
        outcome: Outcome,
        tell: Members,
        client_waits: bool,
        fx: &mut Effects<TwoPhase>,
    ) {
        fx.note(Note::Decides(transaction.id, outcome));
        // Nobody waits for a decision: only presumed commit has a record that needs an end.
        let matters = !tell.is_empty() || config.presume == Presume::Commit;
        if matters || outcome == Outcome::Abort {
            let binding = match outcome {
                Outcome::Commit => !tell.is_empty(),
                Outcome::Abort => config.presume != Presume::Abort,
            };
            let forced = binding && config.forces_decision;
            self.log
                .append(Record { kind: Kind::Decision(outcome), transaction, tell, forced }, fx);
        }
        if client_waits {
            fx.reply(Answer { id: transaction.id, outcome });
        }
        self.tell(config, transaction, outcome, tell, fx);
    }

    fn tell(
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
        if tell.is_empty() || !config.acknowledged(outcome) || !config.remembers {
            self.forget(config, transaction, outcome, fx);
            return;
        }
        let stage = Stage::Decided { outcome, waits_for: tell, told: 1 };
        self.open.insert(id, Open { transaction, stage });
        fx.set_timer(Timer::Acks(id), backed_off(ACKS_US, 0));
    }

    /// Writes the end record of an acknowledged decision, so that a restart does not repeat it.
    fn forget(
        &mut self,
        config: &TwoPhase,
        transaction: Transaction,
        outcome: Outcome,
        fx: &mut Effects<TwoPhase>,
    ) {
        let latest = self.log.latest(transaction.id);
        if latest.is_some() && config.acknowledged(outcome) {
            let tell = Members::default();
            self.log.append(Record { kind: Kind::End, transaction, tell, forced: false }, fx);
        }
        self.open.remove(&transaction.id);
        fx.note(Note::Forgets(transaction.id));
    }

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
                // Its log is not looked at: recovery has read it, and what is there is forgotten.
                let is_logged = self.log.latest(transaction.id).is_some();
                let note = if is_logged { Note::PresumesForgotten } else { Note::Presumes };
                fx.note(note(transaction.id, presumed));
                presumed
            }
        };
        fx.send(from, Message::Decision(transaction, outcome));
    }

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
            Timer::Votes(id) => self.count(config, id, true, fx),
            Timer::Acks(id) => self.tell_again(config, id, fx),
            Timer::Lock(_) | Timer::Doubt(_) => {}
        }
    }

    fn tell_again(&mut self, config: &TwoPhase, id: Id, fx: &mut Effects<TwoPhase>) {
        let Some(open) = self.open.get_mut(&id) else { return };
        let Stage::Decided { outcome, waits_for, told } = &mut open.stage else { return };
        fx.note(Note::AcksMissing(id, *waits_for));
        for at in waits_for.iter() {
            fx.send(config.roles.participant(at), Message::Decision(open.transaction, *outcome));
        }
        fx.set_timer(Timer::Acks(id), backed_off(ACKS_US, *told));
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
