//! The proposer: runs ballots until it knows that a value is chosen, and answers its clients.

use litemap::LiteMap;
use splitbrain_sim::protocol::{Effects, NodeId, StateRows};
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::time::Span;

use crate::paxos::learner::{Learner, tally};
use crate::paxos::{Ballot, Message, Note, Paxos, Proposal, Record, Timer};
use crate::paxos_acceptor::Adopt;
use crate::view::phrases::Phrases;

/// The timeout for one phase, which exceeds a round trip and a forced write on the default network.
const PHASE_TIMEOUT_US: u64 = 50_000;
/// The shortest backoff after a rejection. The range of a random backoff doubles with each attempt.
const BACKOFF_US: u64 = 10_000;
const BACKOFF_DOUBLINGS_MAX: u32 = 5;
/// The longest randomized timeout for one phase.
pub(super) const PHASE_TIMEOUT_US_MAX: u64 =
    PHASE_TIMEOUT_US + (PHASE_TIMEOUT_US << BACKOFF_DOUBLINGS_MAX);
const HEARTBEAT_US: u64 = 30_000;
/// The time without heartbeats, about three intervals, after which a proposer suspects the
/// distinguished proposer. Each higher proposer id adds `SUSPECT_STEP_US`, so that two proposers
/// rarely take over together.
const SUSPECT_US: u64 = 100_000;
const SUSPECT_STEP_US: u64 = 40_000;

/// A client's request that is not answered yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PendingRequest {
    pub value: RequestText,
    /// Whether the client asked this proposer directly, rather than another one that forwarded the
    /// request.
    pub own: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Phase {
    Idle,
    /// Phase 1: the proposer collects promises, each with the proposal that its acceptor last
    /// accepted.
    Preparing {
        ballot: Ballot,
        promises: LiteMap<NodeId, Option<Proposal>>,
    },
    /// Phase 2: the proposer waits for a quorum to accept its proposal.
    Accepting {
        proposal: Proposal,
    },
    /// The proposer was rejected, and waits before it starts a higher ballot.
    BackingOff,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Proposer {
    /// The highest round that this proposer has used.
    round: u32,
    /// The highest round that this proposer has seen in a rejection, or had on disk when it
    /// started.
    heard: u32,
    /// The pending client requests, oldest first.
    pub wishes: Vec<PendingRequest>,
    pub phase: Phase,
    /// The number of ballots that this proposer has abandoned, which widens its backoff.
    attempts: u32,
    pub learner: Learner,
    /// The distinguished proposer that this one follows, if that option is on.
    pub follows: Option<NodeId>,
}

impl Proposer {
    /// Restores a proposer's highest round from disk. If there is a distinguished proposer, P1
    /// starts in that role and the others follow it.
    pub fn start(paxos: &Paxos, me: NodeId, disk: &Record, fx: &mut Effects<Paxos>) -> Proposer {
        let mut proposer = Proposer {
            round: disk.round,
            heard: disk.round,
            wishes: Vec::new(),
            phase: Phase::Idle,
            attempts: 0,
            learner: Learner::default(),
            follows: None,
        };

        // `lead=on` is a variant, as are the heartbeats and the forwarding below.
        if paxos.distinguished && me.0 == 0 {
            fx.set_timer(Timer::Heartbeat, Span::exactly(HEARTBEAT_US));
        } else if paxos.distinguished {
            proposer.follow(NodeId(0), me, fx);
        }
        proposer
    }

    /// Handles a client's request: replies with the chosen value if it is known, and otherwise
    /// tries to get `value` chosen.
    pub fn on_request(
        &mut self,
        paxos: &Paxos,
        me: NodeId,
        value: RequestText,
        fx: &mut Effects<Paxos>,
    ) {
        match self.learner.learned {
            Some(learned) => {
                fx.explain(Note::KnowsChosen(learned));
                fx.reply(learned);
            }
            None => self.submit(paxos, me, PendingRequest { value, own: true }, fx),
        }
    }

    /// Queues a request, and forwards it to the distinguished proposer if this proposer follows
    /// one. Otherwise an idle proposer starts phase 1.
    fn submit(
        &mut self,
        paxos: &Paxos,
        me: NodeId,
        request: PendingRequest,
        fx: &mut Effects<Paxos>,
    ) {
        // Every local client needs its own reply, but forwarded requests are retried and so arrive
        // as duplicates.
        if request.own || !self.wishes.contains(&request) {
            self.wishes.push(request);
        }

        if let Some(leader) = self.follows {
            fx.send(leader, Message::Forward(request.value));
            fx.set_timer(Timer::Retry, Span::exactly(PHASE_TIMEOUT_US));
            return;
        }

        match self.phase {
            Phase::Idle => self.start_phase1(paxos, me, fx),
            // `one=break` breaks rule 3: a second value goes out in the same ballot.
            Phase::Accepting { proposal } if !paxos.one_value => {
                let more = Proposal { ballot: proposal.ballot, value: request.value };
                fx.note(Note::ProposesMore(more));
                self.send_accept(paxos, more, fx);
            }
            // The request waits for the outcome of the ballot in progress or the next one.
            _ => {}
        }
    }

    /// Phase 1a: sends `Prepare` with a ballot higher than any that the proposer has used or seen.
    /// The round is persisted first, so that no ballot is reused after a crash (Paxos Made Simple,
    /// §2.2 and §2.5).
    fn start_phase1(&mut self, paxos: &Paxos, me: NodeId, fx: &mut Effects<Paxos>) {
        // Two proposers never share a ballot, because it includes the proposer's id.
        self.round = self.round.max(self.heard).saturating_add(1);
        let ballot = Ballot { round: self.round, proposer: me };
        self.phase = Phase::Preparing { ballot, promises: LiteMap::new() };

        paxos.persist(Record { round: self.round, ..Record::default() }, fx);
        for acceptor in paxos.acceptor_ids() {
            fx.send(acceptor, Message::Prepare(ballot));
        }

        fx.set_timer(Timer::Retry, self.randomized_timeout(paxos, PHASE_TIMEOUT_US));
    }

    pub fn on_message(
        &mut self,
        paxos: &Paxos,
        me: NodeId,
        from: NodeId,
        message: &Message,
        fx: &mut Effects<Paxos>,
    ) {
        match message {
            Message::Promise(ballot, accepted) => {
                self.on_promise(paxos, from, *ballot, *accepted, fx);
            }
            Message::Accepted(proposal) => self.on_accepted(paxos, me, from, *proposal, fx),
            Message::Reject { ballot, promised } => {
                self.on_reject(paxos, *ballot, *promised, fx);
            }
            Message::Learned(value) => self.on_learned(*value, fx),
            Message::Alive => self.on_alive(me, from, fx),
            Message::Forward(value) => match self.learner.learned {
                Some(learned) => fx.send(from, Message::Learned(learned)),
                None => self.submit(paxos, me, PendingRequest { value: *value, own: false }, fx),
            },
            Message::Prepare(_) | Message::Accept(_) => {}
        }
    }

    /// Counts a promise, and starts phase 2 once a quorum has promised. The proposer must adopt the
    /// value of the highest-numbered proposal that the promises report, and may propose its own
    /// only if they report none (Paxos Made Simple, §2.2, P2c).
    fn on_promise(
        &mut self,
        paxos: &Paxos,
        from: NodeId,
        answered: Ballot,
        accepted: Option<Proposal>,
        fx: &mut Effects<Paxos>,
    ) {
        // A promise counts only for the ballot that it answers.
        if let Some(ballot) = self.ballot()
            && ballot > answered
        {
            return fx.explain(Note::IgnoresOldPromise { promised: answered, ballot });
        }
        let Phase::Preparing { ballot, promises } = &mut self.phase else {
            return;
        };
        if *ballot != answered {
            return;
        }

        // Promises are kept by acceptor, so a duplicate counts once.
        promises.insert(from, accepted);
        if promises.len() < paxos.phase1_size() {
            return;
        }

        // Any value that a lower ballot may have chosen is known to an acceptor of this quorum, and
        // it is that of the highest-numbered proposal.
        let adopted = paxos.adopt.of(promises.values().flatten().copied());
        let (ballot, adopted) = (*ballot, adopted.map(|proposal| proposal.value));
        let own = self.wishes.first().map(|request| request.value);
        let Some(value) = adopted.or(own) else { return };

        let proposal = Proposal { ballot, value };
        fx.note(match adopted {
            Some(_) => Note::Adopts(proposal),
            None => Note::Proposes(proposal),
        });
        if own != Some(value) && paxos.adopt == Adopt::Highest {
            fx.explain(Note::MustAdopt(proposal));
        }

        self.phase = Phase::Accepting { proposal };
        self.learner.keep_only(ballot);
        fx.set_timer(Timer::Retry, self.randomized_timeout(paxos, PHASE_TIMEOUT_US));
        self.send_accept(paxos, proposal, fx);
    }

    /// Phase 2a: sends `Accept` to all acceptors.
    fn send_accept(&self, paxos: &Paxos, proposal: Proposal, fx: &mut Effects<Paxos>) {
        for acceptor in paxos.acceptor_ids() {
            fx.send(acceptor, Message::Accept(proposal));
        }
    }

    /// Counts an acceptance of the current ballot. With a quorum the value is chosen, and the
    /// proposer, as distinguished learner, tells the other proposers and the learners (Paxos Made
    /// Simple, §2.3).
    fn on_accepted(
        &mut self,
        paxos: &Paxos,
        me: NodeId,
        from: NodeId,
        accepted: Proposal,
        fx: &mut Effects<Paxos>,
    ) {
        let is_current_ballot = matches!(self.phase, Phase::Accepting { proposal }
            if proposal.ballot == accepted.ballot);
        if !is_current_ballot {
            return;
        }

        let Some(value) = self.learner.count(paxos, from, accepted) else {
            return;
        };

        self.learn(value, fx);
        for other in paxos.proposer_ids().filter(|other| *other != me).chain(paxos.learner_ids()) {
            fx.send(other, Message::Learned(value));
        }
    }

    /// Abandons the current ballot if an acceptor rejected it, and backs off (rule 7).
    ///
    /// Competing proposers can preempt each other forever (Paxos Made Simple, §2.4). The paper's
    /// remedy is a distinguished proposer (`lead`); random backoff is not in it.
    fn on_reject(
        &mut self,
        paxos: &Paxos,
        ballot: Ballot,
        promised: Ballot,
        fx: &mut Effects<Paxos>,
    ) {
        // Even a late rejection tells which round the next ballot must exceed.
        self.heard = self.heard.max(promised.round);
        if self.ballot() != Some(ballot) {
            return;
        }

        fx.note(Note::GivesUp { ballot, promised });
        self.phase = Phase::BackingOff;
        fx.set_timer(Timer::Retry, self.randomized_timeout(paxos, BACKOFF_US));
        self.attempts += 1;
    }

    /// Handles another proposer's announcement of the chosen value.
    fn on_learned(&mut self, chosen: RequestText, fx: &mut Effects<Paxos>) {
        let has_adopted =
            matches!(self.phase, Phase::Accepting { proposal } if proposal.value == chosen);
        if let Some(request) = self.wishes.first()
            && request.value != chosen
            && !has_adopted
        {
            fx.explain(Note::HearsOtherValue { chosen, own: request.value });
        }
        self.learn(chosen, fx);
    }

    /// Records the chosen value, replies to all waiting clients with it, and stops the proposer's
    /// timers.
    fn learn(&mut self, value: RequestText, fx: &mut Effects<Paxos>) {
        let is_new = self.learner.learn(value, fx);
        if !is_new {
            return;
        }

        // A forwarded request is answered by the proposer that its client asked.
        for request in self.wishes.drain(..) {
            if request.own {
                fx.reply(value);
            }
        }

        self.phase = Phase::Idle;
        for timer in [Timer::Retry, Timer::Heartbeat, Timer::Suspect] {
            fx.cancel_timer(timer);
        }
    }

    /// Returns a random wait of at least `us`, whose range doubles with each abandoned ballot.
    /// Without random backoff the wait is exactly `us`.
    fn randomized_timeout(&self, paxos: &Paxos, us: u64) -> Span {
        if paxos.random_backoff {
            Span::between(us, us + (us << self.attempts.min(BACKOFF_DOUBLINGS_MAX)))
        } else {
            // `backoff=fixed` breaks rule 7: two proposers can preempt each other forever.
            Span::exactly(us)
        }
    }

    /// Returns the proposer's current ballot, or `None` while it is idle or backing off.
    pub fn ballot(&self) -> Option<Ballot> {
        match &self.phase {
            Phase::Preparing { ballot, .. } => Some(*ballot),
            Phase::Accepting { proposal } => Some(proposal.ballot),
            Phase::Idle | Phase::BackingOff => None,
        }
    }

    /// Handles a proposer's timers. When `Suspect` fires, the distinguished proposer has been
    /// silent for too long, and this proposer takes over.
    pub fn on_timer(&mut self, paxos: &Paxos, me: NodeId, timer: Timer, fx: &mut Effects<Paxos>) {
        match timer {
            Timer::Retry => self.on_retry(paxos, me, fx),
            Timer::Heartbeat => self.send_heartbeats(paxos, me, fx),
            Timer::Suspect => {
                self.follows = None;
                fx.note(Note::Leads);
                self.send_heartbeats(paxos, me, fx);
                if !self.wishes.is_empty() && self.ballot().is_none() {
                    self.start_phase1(paxos, me, fx);
                }
            }
        }
    }

    /// Handles a phase timeout or the end of a backoff. Pending requests are forwarded to the
    /// distinguished proposer again, or proposed in a higher ballot.
    fn on_retry(&mut self, paxos: &Paxos, me: NodeId, fx: &mut Effects<Paxos>) {
        // A proposer may abandon a ballot at any time (Paxos Made Simple, §2.2).
        if let Some(ballot) = self.ballot() {
            fx.note(Note::TimesOut(ballot));
            self.attempts += 1;
        }
        self.phase = Phase::Idle;

        if let Some(leader) = self.follows {
            for request in &self.wishes {
                fx.send(leader, Message::Forward(request.value));
            }
            if !self.wishes.is_empty() {
                fx.set_timer(Timer::Retry, Span::exactly(PHASE_TIMEOUT_US));
            }
        } else if !self.wishes.is_empty() {
            self.start_phase1(paxos, me, fx);
        }
    }

    /// Sends the distinguished proposer's heartbeat to the other proposers, and schedules the next.
    fn send_heartbeats(&mut self, paxos: &Paxos, me: NodeId, fx: &mut Effects<Paxos>) {
        for other in paxos.proposer_ids().filter(|other| *other != me) {
            fx.send(other, Message::Alive);
        }
        fx.set_timer(Timer::Heartbeat, Span::exactly(HEARTBEAT_US));
    }

    /// Handles another proposer's heartbeat. Of the proposers that claim to be distinguished, the
    /// one with the lowest id is followed.
    fn on_alive(&mut self, me: NodeId, from: NodeId, fx: &mut Effects<Paxos>) {
        // Once a value is chosen no distinguished proposer is needed, so the sender is told the
        // value.
        if let Some(learned) = self.learner.learned {
            fx.send(from, Message::Learned(learned));
            return;
        }

        let outranks_leader = self.follows.is_none_or(|leader| from <= leader);
        if from < me && outranks_leader {
            self.follow(from, me, fx);
        }
    }

    /// Recognizes `leader` as the distinguished proposer, and restarts the timer that detects its
    /// failure.
    fn follow(&mut self, leader: NodeId, me: NodeId, fx: &mut Effects<Paxos>) {
        if self.follows != Some(leader) {
            fx.note(Note::Follows(leader));
        }
        if self.follows.is_none() {
            fx.cancel_timer(Timer::Heartbeat);
        }
        self.follows = Some(leader);

        let least_us = SUSPECT_US + SUSPECT_STEP_US * (me.0 as u64 - 1);
        fx.set_timer(Timer::Suspect, Span::between(least_us, least_us + SUSPECT_STEP_US / 2));
    }

    pub(crate) fn rows_in(&self, paxos: &Paxos, phrases: Phrases) -> StateRows {
        let mut facts = Vec::new();
        let phase = match &self.phase {
            Phase::Idle => phrases.word("idle"),
            Phase::Preparing { .. } => phrases.fill("{} of {}", &[&1, &2]),
            Phase::Accepting { .. } => phrases.fill("{} of {}", &[&2, &2]),
            Phase::BackingOff => phrases.word("backing off"),
        };
        facts.push(("phase", phase));

        match &self.phase {
            Phase::Preparing { ballot, promises } => {
                facts.push(("round", ballot.to_string()));
                facts
                    .push(("promises", tally(paxos, |node| promises.contains_key(&node), phrases)));
            }
            Phase::Accepting { proposal } => {
                facts.push(("round", proposal.ballot.to_string()));
                facts.push(("proposes", proposal.value.to_string()));
                let counted: Vec<NodeId> = self.learner.acceptors_of(proposal.ballot).collect();
                facts.push(("accepted", tally(paxos, |node| counted.contains(&node), phrases)));
            }
            Phase::Idle | Phase::BackingOff => {}
        }

        let wishes: Vec<&str> = self.wishes.iter().map(|request| request.value.as_str()).collect();
        if !wishes.is_empty() {
            facts.push(("wants", wishes.join(", ")));
        }
        if let Some(leader) = self.follows {
            facts.push(("follows", format!("P{}", leader.0 + 1)));
        }
        let learned = self.learner.learned.map_or(String::from("–"), |value| value.to_string());
        facts.push(("learned", learned));
        facts
    }
}
