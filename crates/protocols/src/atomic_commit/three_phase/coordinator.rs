//! The coordinator: collects votes, precommits and decides. After a restart it asks the others for
//! the outcome.

use litemap::LiteMap;
use splitbrain_sim::protocol::{Effects, NodeId, StateRows};
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::time::Span;

use crate::atomic_commit::shared::log::{Kind, Log, Record};
use crate::atomic_commit::shared::transaction::{Id, Members, Transaction};
use crate::atomic_commit::shared::{Answer, Note, Outcome, Vote, Votes, backed_off};
use crate::atomic_commit::three_phase::{ASK_US, Message, ROUND_US, ThreePhase, Timer};

/// The time-out for votes: a round of messages and the longest wait for a lock.
const VOTES_US: u64 = 150_000;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Coordinator {
    pub log: Log,
    issued: u32,
    /// The transactions that are not decided.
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
    Precommitting {
        acks_missing: Members,
    },
    /// The coordinator was down, and the others may have decided without it.
    Recovering {
        asked: u32,
    },
}

impl Coordinator {
    /// Restores transactions from the log. A precommitted one may have ended either way; one that
    /// the log does not mention can only have been aborted.
    pub fn start(config: &ThreePhase, disk: &Log, fx: &mut Effects<ThreePhase>) -> Coordinator {
        let log = Log { starts: disk.starts + 1, ..disk.clone() };
        let mut coordinator = Coordinator { log, issued: 0, open: LiteMap::new() };
        fx.write_forced(coordinator.log.clone());
        for transaction in coordinator.log.transactions() {
            let latest = coordinator.log.latest(transaction.id);
            if latest.is_some_and(|record| record.kind == Kind::Precommit) {
                fx.note(Note::FoundUndecided(transaction.id));
                let stage = Stage::Recovering { asked: 0 };
                coordinator.open.insert(transaction.id, Open { transaction, stage });
                coordinator.ask(config, transaction.id, fx);
            }
        }
        coordinator
    }

    pub fn on_request(
        &mut self,
        config: &ThreePhase,
        me: NodeId,
        word: RequestText,
        fx: &mut Effects<ThreePhase>,
    ) {
        self.issued += 1;
        let id = Id { start: self.log.starts, number: self.issued, coordinator: me.0 };
        let transaction = Transaction { id, word };
        fx.note(Note::Begins(transaction));
        self.open.insert(id, Open { transaction, stage: Stage::Collecting(Votes::default()) });
        send(config, transaction.members(), Message::Prepare(transaction), fx);
        fx.set_timer(Timer::Votes(id), Span::exactly(VOTES_US));
    }

    pub fn on_message(
        &mut self,
        config: &ThreePhase,
        from: NodeId,
        message: &Message,
        fx: &mut Effects<ThreePhase>,
    ) {
        match *message {
            Message::Vote(transaction, vote) => self.on_vote(config, from, transaction, vote, fx),
            Message::Ack(id) => self.on_ack(config, from, id, fx),
            Message::Decision(transaction, outcome) => self.on_decision(transaction, outcome, fx),
            Message::Inquire(transaction) => self.on_inquire(from, transaction, fx),
            _ => {}
        }
    }

    fn on_vote(
        &mut self,
        config: &ThreePhase,
        from: NodeId,
        transaction: Transaction,
        vote: Vote,
        fx: &mut Effects<ThreePhase>,
    ) {
        let Some(open) = self.open.get_mut(&transaction.id) else { return };
        if let Stage::Collecting(votes) = &mut open.stage {
            votes.insert(config.roles.index(from), vote);
            self.count(config, transaction.id, false, fx);
        }
    }

    /// Goes on when the votes allow it. `late` says that no more votes are waited for.
    fn count(&mut self, config: &ThreePhase, id: Id, late: bool, fx: &mut Effects<ThreePhase>) {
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
        if config.all_must_vote_yes && !votes.no.is_empty() {
            fx.explain(Note::Vetoed(id, votes.no));
        }

        if outcome == Outcome::Abort || !config.precommits {
            return self.decide(
                config,
                transaction,
                outcome,
                transaction.members().without(votes.no),
                fx,
            );
        }
        let stage = Stage::Precommitting { acks_missing: votes.yes };
        self.open.insert(id, Open { transaction, stage });
        self.log.append(
            Record { kind: Kind::Precommit, transaction, tell: votes.yes, forced: true },
            fx,
        );
        fx.note(Note::Precommits(id));
        send(config, votes.yes, Message::Precommit(transaction), fx);
        fx.set_timer(Timer::Acks(id), Span::exactly(ROUND_US));
    }

    fn on_ack(&mut self, config: &ThreePhase, from: NodeId, id: Id, fx: &mut Effects<ThreePhase>) {
        let Some(open) = self.open.get_mut(&id) else { return };
        let Stage::Precommitting { acks_missing } = &mut open.stage else { return };
        acks_missing.remove(config.roles.index(from));
        if acks_missing.is_empty() {
            fx.cancel_timer(Timer::Acks(id));
            self.commit(config, id, fx);
        }
    }

    /// Commits, and tells all participants that were told to precommit.
    fn commit(&mut self, config: &ThreePhase, id: Id, fx: &mut Effects<ThreePhase>) {
        let Some(record) = self.log.latest(id).copied() else { return };
        self.decide(config, record.transaction, Outcome::Commit, record.tell, fx);
    }

    fn decide(
        &mut self,
        config: &ThreePhase,
        transaction: Transaction,
        outcome: Outcome,
        tell: Members,
        fx: &mut Effects<ThreePhase>,
    ) {
        fx.note(Note::Decides(transaction.id, outcome));
        self.open.remove(&transaction.id);
        self.log
            .append(Record { kind: Kind::Decision(outcome), transaction, tell, forced: true }, fx);
        fx.reply(Answer { id: transaction.id, outcome });
        send(config, tell, Message::Decision(transaction, outcome), fx);
    }

    /// Takes over a decision that others made while this node was down.
    fn on_decision(
        &mut self,
        transaction: Transaction,
        outcome: Outcome,
        fx: &mut Effects<ThreePhase>,
    ) {
        let open = self.open.get(&transaction.id).map(|open| &open.stage);
        if !matches!(open, Some(Stage::Recovering { .. })) {
            return;
        }
        self.open.remove(&transaction.id);
        fx.cancel_timer(Timer::Doubt(transaction.id));
        fx.note(Note::Learns(transaction.id, outcome));
        let tell = Members::default();
        self.log
            .append(Record { kind: Kind::Decision(outcome), transaction, tell, forced: true }, fx);
    }

    /// The outcome of a transaction, as far as this coordinator knows it.
    pub fn outcome(&self, id: Id) -> Option<Outcome> {
        if self.open.get(&id).is_some() {
            return None;
        }
        match self.log.latest(id).map(|record| record.kind) {
            Some(Kind::Decision(outcome)) => Some(outcome),
            _ => Some(Outcome::Abort),
        }
    }

    fn on_inquire(&mut self, from: NodeId, transaction: Transaction, fx: &mut Effects<ThreePhase>) {
        let id = transaction.id;
        match self.open.get(&id).map(|open| &open.stage) {
            Some(Stage::Collecting(_) | Stage::Precommitting { .. }) => return,
            Some(Stage::Recovering { .. }) => return fx.send(from, Message::Unsure(id)),
            None => {}
        }
        if self.log.latest(id).is_none() {
            fx.note(Note::Presumes(id, Outcome::Abort));
        }
        if let Some(outcome) = self.outcome(id) {
            fx.send(from, Message::Decision(transaction, outcome));
        }
    }

    pub fn on_timer(&mut self, config: &ThreePhase, timer: Timer, fx: &mut Effects<ThreePhase>) {
        match timer {
            Timer::Votes(id) => self.count(config, id, true, fx),
            Timer::Acks(id) => {
                if let Some(Stage::Precommitting { acks_missing }) =
                    self.open.get(&id).map(|open| &open.stage)
                {
                    fx.note(Note::AcksMissing(id, *acks_missing));
                    self.commit(config, id, fx);
                }
            }
            Timer::Doubt(id) => self.ask(config, id, fx),
            Timer::Lock(_) | Timer::Silence(_) | Timer::Poll(_) => {}
        }
    }

    fn ask(&mut self, config: &ThreePhase, id: Id, fx: &mut Effects<ThreePhase>) {
        let Some(Open { transaction, stage: Stage::Recovering { asked } }) = self.open.get_mut(&id)
        else {
            return;
        };
        fx.note(Note::InDoubt(id));
        send(config, transaction.members(), Message::Inquire(*transaction), fx);
        fx.set_timer(Timer::Doubt(id), backed_off(ASK_US, *asked));
        *asked = asked.saturating_add(1);
    }

    pub fn facts(&self) -> StateRows {
        let mut facts = Vec::new();
        for open in self.open.values() {
            match &open.stage {
                Stage::Collecting(votes) => {
                    facts.push(("collecting", open.transaction.id.to_string()));
                    for (vote, members) in [("yes", votes.yes), ("no", votes.no)] {
                        if !members.is_empty() {
                            facts.push((vote, members.to_string()));
                        }
                    }
                }
                Stage::Precommitting { acks_missing } => {
                    facts.push(("precommitted", open.transaction.id.to_string()));
                    facts.push(("acks missing", acks_missing.to_string()));
                }
                Stage::Recovering { .. } => {
                    facts.push(("recovering", open.transaction.id.to_string()))
                }
            }
        }
        if facts.is_empty() {
            facts.push(("open", String::from("–")));
        }
        facts
    }
}

/// Sends the same message to all members.
pub fn send(config: &ThreePhase, members: Members, message: Message, fx: &mut Effects<ThreePhase>) {
    members.iter().for_each(|at| fx.send(config.roles.participant(at), message));
}
