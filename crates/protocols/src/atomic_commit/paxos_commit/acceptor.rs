//! The acceptor, which leads a ballot when it has to. Coordinators are acceptors, too: they begin
//! transactions and lead ballot 0.

use litemap::LiteMap;
use splitbrain_sim::protocol::{Effects, NodeId, StateRows};
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::time::Span;

use crate::atomic_commit::paxos_commit::{
    BALLOT_US, Message, PaxosCommit, Proposal, TURN_US, Timer, VOTES_US,
};
use crate::atomic_commit::shared::by_id::ById;
use crate::atomic_commit::shared::log::{Kind, Log, Record};
use crate::atomic_commit::shared::transaction::{Id, Members, Transaction};
use crate::atomic_commit::shared::{
    AcceptorIndex, Answer, Ballot, Note, Outcome, Values, Vote, backed_off,
};
use crate::paxos_acceptor::{Register, Reply};
use crate::view::phrases::Phrases;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Acceptor {
    pub log: Log,
    issued: u32,
    pub cases: ById<Case>,
    /// The transactions that this node began as coordinator, and whose clients it has yet to
    /// answer. Sorted.
    owed: Vec<Id>,
}

/// Ballot 0. Its proposers are the participants, its leader is the coordinator.
pub const FIRST: Ballot = Ballot { round: 0, proposer: AcceptorIndex(0) };

/// All instances of one transaction at one acceptor.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Case {
    pub transaction: Transaction,
    pub register: Register<Values, AcceptorIndex>,
    /// The votes of ballot 0 that are not accepted yet.
    votes: Values,
    pub lead: Leadership,
    /// The highest round that this acceptor has heard of.
    round: u32,
    attempts: u32,
    pub outcome: Option<Outcome>,
}

/// The part of an acceptor in finding the outcome of a transaction.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Leadership {
    Nothing,
    /// Leads ballot 0 as the coordinator, with the values that each acceptor has accepted.
    Collects(LiteMap<AcceptorIndex, Values>),
    /// Waits for its turn to lead, or for another attempt.
    Waits,
    /// Phase 1.
    Asks {
        ballot: Ballot,
        promises: LiteMap<AcceptorIndex, Option<Proposal>>,
    },
    /// Phase 2, and which acceptors have accepted.
    Proposes {
        proposal: Proposal,
        accepted: Members,
    },
}

impl Case {
    fn new(transaction: Transaction) -> Case {
        Case {
            transaction,
            register: Register::default(),
            votes: Values::default(),
            lead: Leadership::Nothing,
            round: 0,
            attempts: 0,
            outcome: None,
        }
    }

    /// The participants whose instance has no value that this acceptor knows of.
    pub fn missing(&self) -> Members {
        self.votes.missing(self.transaction.members())
    }
}

impl Acceptor {
    /// Restores promises, acceptances and decisions from the log.
    pub fn start(
        config: &PaxosCommit,
        me: NodeId,
        disk: &Log,
        fx: &mut Effects<PaxosCommit>,
    ) -> Acceptor {
        let mut acceptor =
            Acceptor { log: disk.clone(), issued: 0, cases: ById::default(), owed: Vec::new() };
        if config.roles.is_coordinator(me) {
            acceptor.log.starts += 1;
            fx.write_forced(acceptor.log.clone());
        }
        for record in disk.records.iter() {
            let case = acceptor.case(record.transaction);
            match record.kind {
                Kind::Promised(ballot) => {
                    case.register.promise(ballot);
                }
                Kind::Accepted(proposal) => {
                    case.register.accept(proposal, config.keeps_promise);
                }
                Kind::Decision(outcome) => case.outcome = Some(outcome),
                _ => {}
            }
        }
        acceptor
    }

    fn case(&mut self, transaction: Transaction) -> &mut Case {
        self.cases.get_or_insert_with(transaction.id, || Case::new(transaction))
    }

    pub fn outcome(&self, id: Id) -> Option<Outcome> {
        self.cases.get(&id).and_then(|case| case.outcome)
    }

    /// The transactions whose clients wait here.
    pub fn owed(&self) -> impl Iterator<Item = Id> {
        self.owed.iter().copied()
    }

    pub fn on_request(
        &mut self,
        config: &PaxosCommit,
        me: NodeId,
        word: RequestText,
        fx: &mut Effects<PaxosCommit>,
    ) {
        self.issued += 1;
        let id = Id { start: self.log.starts, number: self.issued, coordinator: me.0 };
        let transaction = Transaction { id, word };
        fx.note(Note::Begins(transaction));
        self.case(transaction).lead = Leadership::Collects(LiteMap::new());
        self.owed.push(id);
        for at in transaction.members().iter() {
            fx.send(config.roles.participant(at), Message::Prepare(transaction));
        }
        fx.set_timer(Timer::Votes(id), Span::exactly(VOTES_US));
    }

    pub fn on_message(
        &mut self,
        config: &PaxosCommit,
        me: NodeId,
        from: NodeId,
        message: &Message,
        fx: &mut Effects<PaxosCommit>,
    ) {
        match *message {
            Message::Vote(transaction, vote) => {
                self.on_vote(config, me, from, transaction, vote, fx)
            }
            Message::NewBallot(transaction, ballot) => {
                self.on_new_ballot(config, me, transaction, ballot, fx)
            }
            Message::Promise(transaction, ballot, accepted) => {
                self.on_promise(config, me, from, transaction.id, ballot, accepted, fx);
            }
            Message::Accept(transaction, proposal) => {
                self.on_accept(config, me, transaction, proposal, fx)
            }
            Message::Accepted(transaction, proposal) => {
                self.on_accepted(config, me, from, transaction.id, proposal, fx);
            }
            Message::Reject(id, promised) => self.on_reject(id, promised, fx),
            Message::Inquire(transaction) => self.on_inquire(config, me, from, transaction, fx),
            Message::Decision(transaction, outcome) => self.end(transaction, outcome, fx),
            Message::Prepare(_) => {}
        }
    }

    /// Sends to an acceptor or leader; where that is this node, handles the message at once.
    fn send(
        &mut self,
        config: &PaxosCommit,
        me: NodeId,
        to: NodeId,
        message: Message,
        fx: &mut Effects<PaxosCommit>,
    ) {
        if to == me {
            self.on_message(config, me, me, &message, fx);
        } else {
            fx.send(to, message);
        }
    }

    /// Records promises and acceptances before they are answered, unless that rule is off.
    fn record(
        &mut self,
        config: &PaxosCommit,
        transaction: Transaction,
        kind: Kind,
        fx: &mut Effects<PaxosCommit>,
    ) {
        let forced = config.forces_acceptance;
        self.log.append(Record { kind, transaction, tell: Members::default(), forced }, fx);
    }

    /// Accepts ballot 0 of all instances at once, when all have voted or one has voted no (rule 3).
    fn on_vote(
        &mut self,
        config: &PaxosCommit,
        me: NodeId,
        from: NodeId,
        transaction: Transaction,
        vote: Vote,
        fx: &mut Effects<PaxosCommit>,
    ) {
        let case = self.case(transaction);
        let is_late = case.register.promised.is_some();
        if case.outcome.is_some() || is_late && config.keeps_promise {
            return;
        }
        case.votes.insert(config.roles.index(from), vote);
        if case.votes.aborted.is_empty() && !case.missing().is_empty() {
            return;
        }
        let proposal = Proposal { ballot: FIRST, value: case.votes };
        self.on_accept(config, me, transaction, proposal, fx);
    }

    /// Handles phase 1a. Votes that have arrived count as accepted in ballot 0.
    fn on_new_ballot(
        &mut self,
        config: &PaxosCommit,
        me: NodeId,
        transaction: Transaction,
        ballot: Ballot,
        fx: &mut Effects<PaxosCommit>,
    ) {
        let case = self.case(transaction);
        case.round = case.round.max(ballot.round);
        let held = Proposal { ballot: FIRST, value: case.votes };
        let holds = case.register.promised.is_none() && case.votes != Values::default();
        if holds {
            case.register.accept(held, true);
        }
        let reply = case.register.promise(ballot);
        let accepted = case.register.accepted;
        if holds {
            let (kind, tell) = (Kind::Accepted(held), Members::default());
            self.log.append(Record { kind, transaction, tell, forced: false }, fx);
        }
        let leader = config.ranked(transaction.id, ballot.proposer);
        match reply {
            Reply::Known => {}
            Reply::Refused(promised) => {
                fx.explain(Note::RejectsBallot(transaction.id));
                self.send(config, me, leader, Message::Reject(transaction.id, promised), fx);
            }
            Reply::Fresh => {
                self.give_way(config, me, transaction.id, ballot, fx);
                self.record(config, transaction, Kind::Promised(ballot), fx);
                let promise = Message::Promise(transaction, ballot, accepted);
                self.send(config, me, leader, promise, fx);
            }
        }
    }

    /// Leaves the lead to another acceptor, which may end the transaction first.
    fn give_way(
        &mut self,
        config: &PaxosCommit,
        me: NodeId,
        id: Id,
        ballot: Ballot,
        fx: &mut Effects<PaxosCommit>,
    ) {
        let waits = self.cases.get(&id).is_some_and(|case| case.lead == Leadership::Waits);
        let rank = config.rank(id, me);
        if waits && ballot.proposer != rank {
            let turn = u64::from(rank.0 + 1) * TURN_US;
            fx.set_timer(Timer::Ballot(id), Span::exactly(turn));
        }
    }

    /// Handles phase 2a of any ballot.
    fn on_accept(
        &mut self,
        config: &PaxosCommit,
        me: NodeId,
        transaction: Transaction,
        proposal: Proposal,
        fx: &mut Effects<PaxosCommit>,
    ) {
        let case = self.case(transaction);
        case.round = case.round.max(proposal.ballot.round);
        let leader = config.ranked(transaction.id, proposal.ballot.proposer);
        match case.register.accept(proposal, config.keeps_promise) {
            Reply::Refused(promised) => {
                if leader != me {
                    fx.explain(Note::RejectsProposal(transaction.id));
                }
                return self.send(
                    config,
                    me,
                    leader,
                    Message::Reject(transaction.id, promised),
                    fx,
                );
            }
            Reply::Known => {}
            Reply::Fresh => {
                self.record(config, transaction, Kind::Accepted(proposal), fx);
                fx.note(Note::Accepts(transaction.id, proposal.ballot));
            }
        }
        self.send(config, me, leader, Message::Accepted(transaction, proposal), fx);
    }

    /// Begins phase 2 with promises of a quorum: adopts the accepted value of each instance (rule
    /// 5).
    #[allow(clippy::too_many_arguments)]
    fn on_promise(
        &mut self,
        config: &PaxosCommit,
        me: NodeId,
        from: NodeId,
        id: Id,
        ballot: Ballot,
        accepted: Option<Proposal>,
        fx: &mut Effects<PaxosCommit>,
    ) {
        let Some(case) = self.cases.get_mut(&id) else { return };
        let transaction = case.transaction;
        let Leadership::Asks { ballot: asked, promises } = &mut case.lead else { return };
        if *asked != ballot {
            return;
        }
        promises.insert(config.rank(id, from), accepted);
        if promises.len() < usize::from(config.quorum()) {
            return;
        }
        let mut value = Values::default();
        for at in transaction.members().iter() {
            let carried = promises.values().flatten().filter(|p| p.value.of(at).is_some());
            let adopted = config.adopt.of(carried.copied());
            let vote = adopted.and_then(|proposal| proposal.value.of(at)).unwrap_or(Vote::No);
            value.insert(at, vote);
        }
        let proposal = Proposal { ballot, value };
        fx.note(Note::Proposes(id, value));
        case.lead = Leadership::Proposes { proposal, accepted: Members::default() };
        // Others first: its own acceptance is a forced write, which they need not wait for.
        for acceptor in config.acceptor_ids(id).filter(|acceptor| *acceptor != me) {
            fx.send(acceptor, Message::Accept(transaction, proposal));
        }
        self.on_accept(config, me, transaction, proposal, fx);
    }

    /// Finds the instances whose value a quorum has accepted in one ballot (rule 4).
    fn on_accepted(
        &mut self,
        config: &PaxosCommit,
        me: NodeId,
        from: NodeId,
        id: Id,
        proposal: Proposal,
        fx: &mut Effects<PaxosCommit>,
    ) {
        let rank = config.rank(id, from);
        let Some(case) = self.cases.get_mut(&id) else { return };
        let members = case.transaction.members();
        let quorum = usize::from(config.quorum());

        let chosen = match &mut case.lead {
            Leadership::Collects(reports) if proposal.ballot.round == 0 => {
                reports.insert(rank, proposal.value);
                let mut chosen = Values::default();
                for at in members.iter() {
                    for vote in [Vote::Yes, Vote::No] {
                        let same = |values: &&Values| values.of(at) == Some(vote);
                        if reports.values().filter(same).count() >= quorum {
                            chosen.insert(at, vote);
                        }
                    }
                }
                chosen
            }
            Leadership::Proposes { proposal: own, accepted } if *own == proposal => {
                accepted.insert(rank.0);
                let enough = accepted.iter().count() >= quorum;
                if enough { proposal.value } else { Values::default() }
            }
            _ => return,
        };

        let transaction = case.transaction;
        let Some(outcome) = config.outcome(chosen, members) else { return };

        fx.note(Note::Decides(id, outcome));
        self.end(transaction, outcome, fx);
        for at in members.iter() {
            fx.send(config.roles.participant(at), Message::Decision(transaction, outcome));
        }

        // Those who took part in a later ballot may be about to lead another.
        let later = proposal.ballot.round > 0;
        for acceptor in config.acceptor_ids(id).filter(|acceptor| later && *acceptor != me) {
            fx.send(acceptor, Message::Decision(transaction, outcome));
        }
    }

    /// Decides. The lazy record is not needed for safety, for any leader would find the same; it
    /// saves a ballot.
    fn end(&mut self, transaction: Transaction, outcome: Outcome, fx: &mut Effects<PaxosCommit>) {
        let (id, case) = (transaction.id, self.case(transaction));
        if case.outcome.is_some() {
            return;
        }
        (case.outcome, case.lead) = (Some(outcome), Leadership::Nothing);
        fx.cancel_timer(Timer::Votes(id));
        fx.cancel_timer(Timer::Ballot(id));
        let (kind, tell) = (Kind::Decision(outcome), Members::default());
        self.log.append(Record { kind, transaction, tell, forced: false }, fx);
        if let Ok(index) = self.owed.binary_search(&id) {
            self.owed.remove(index);
            fx.reply(Answer { id, outcome });
        }
    }

    /// Gives the ballot up for a higher one, and tries again if that one does not end.
    fn on_reject(&mut self, id: Id, promised: Ballot, fx: &mut Effects<PaxosCommit>) {
        let Some(case) = self.cases.get_mut(&id) else { return };
        let ballot = match &case.lead {
            Leadership::Asks { ballot, .. } => *ballot,
            Leadership::Proposes { proposal, .. } => proposal.ballot,
            Leadership::Nothing | Leadership::Collects(_) | Leadership::Waits => return,
        };
        if promised <= ballot {
            return;
        }
        case.round = case.round.max(promised.round);
        case.lead = Leadership::Waits;
        fx.note(Note::GivesUp(id, ballot));
        fx.set_timer(Timer::Ballot(id), backed_off(BALLOT_US, case.attempts));
    }

    /// Answers a participant in doubt, or leads a ballot to find the outcome (rule 6).
    fn on_inquire(
        &mut self,
        config: &PaxosCommit,
        me: NodeId,
        from: NodeId,
        transaction: Transaction,
        fx: &mut Effects<PaxosCommit>,
    ) {
        let case = self.case(transaction);
        if let Some(outcome) = case.outcome {
            return fx.send(from, Message::Decision(transaction, outcome));
        }
        if case.lead == Leadership::Nothing {
            case.lead = Leadership::Waits;
            let turn = u64::from(config.rank(transaction.id, me).0) * TURN_US;
            fx.set_timer(Timer::Ballot(transaction.id), Span::exactly(turn + 1_000));
        }
    }

    pub fn on_timer(
        &mut self,
        config: &PaxosCommit,
        me: NodeId,
        timer: Timer,
        fx: &mut Effects<PaxosCommit>,
    ) {
        let (Timer::Votes(id) | Timer::Ballot(id)) = timer else { return };
        let Some(case) = self.cases.get(&id).filter(|case| case.outcome.is_none()) else { return };
        if matches!(timer, Timer::Votes(_)) {
            if case.register.accepted.is_some() {
                fx.note(Note::QuorumMissing(id));
            } else if !case.missing().is_empty() {
                fx.note(Note::VotesMissing(id, case.missing()));
            }
        }
        self.lead(config, me, id, fx);
    }

    /// Begins phase 1 with a ballot above all that this acceptor has heard of.
    fn lead(&mut self, config: &PaxosCommit, me: NodeId, id: Id, fx: &mut Effects<PaxosCommit>) {
        let Some(case) = self.cases.get_mut(&id) else { return };
        let promised = case.register.promised.map_or(0, |ballot| ballot.round);
        let proposer = config.rank(id, me);
        let ballot = Ballot { round: case.round.max(promised) + 1, proposer };
        let (transaction, attempts) = (case.transaction, case.attempts);
        case.attempts = attempts.saturating_add(1);
        case.lead = Leadership::Asks { ballot, promises: LiteMap::new() };
        fx.note(Note::Leads(id, ballot));
        fx.set_timer(Timer::Ballot(id), backed_off(BALLOT_US, attempts));
        // Its own promise first: the ballot is on disk before anybody hears of it.
        self.on_new_ballot(config, me, transaction, ballot, fx);
        if self.outcome(id).is_some() {
            return;
        }
        for acceptor in config.acceptor_ids(id).filter(|acceptor| *acceptor != me) {
            fx.send(acceptor, Message::NewBallot(transaction, ballot));
        }
    }

    pub(crate) fn rows_in(&self, phrases: Phrases) -> StateRows {
        let mut facts = Vec::new();
        for case in self.cases.values() {
            let id = case.transaction.id;
            if let Some(outcome) = case.outcome {
                facts.push(("decided", format!("{} {id}", outcome.phrased(phrases))));
                continue;
            }
            match &case.lead {
                Leadership::Collects(_) => {
                    facts.push(("collecting", case.transaction.id.to_string()))
                }
                Leadership::Asks { ballot, .. }
                | Leadership::Proposes { proposal: Proposal { ballot, .. }, .. } => {
                    facts.push((
                        "leading",
                        phrases.fill("ballot {} of {}", &[&ballot.number(id), &id]),
                    ));
                }
                Leadership::Nothing | Leadership::Waits => {}
            }
            if case.votes != Values::default() && case.register.accepted.is_none() {
                facts.push(("votes", format!("{id}: {}", case.votes.phrased(phrases))));
            }
            if let Some(promised) = case.register.promised.filter(|ballot| ballot.round > 0) {
                facts.push((
                    "promised",
                    phrases.fill("ballot {} of {}", &[&promised.number(id), &id]),
                ));
            }
            if let Some(Proposal { ballot, value }) = case.register.accepted {
                let ballot = phrases.fill("ballot {} of {}", &[&ballot.number(id), &id]);
                facts.push(("accepted", format!("{ballot}: {}", value.phrased(phrases))));
            }
        }
        if facts.is_empty() {
            facts.push(("open", String::from("–")));
        }
        facts
    }
}
