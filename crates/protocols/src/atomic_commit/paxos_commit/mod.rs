//! Paxos Commit: Jim Gray and Leslie Lamport, "Consensus on Transaction Commit", ACM TODS 31 (1),
//! 2006.
//!
//! It solves atomic commitment without blocking: each participant's vote is decided by an instance
//! of Paxos of its own, with the same 2F + 1 acceptors, so that the outcome can be found out as
//! long as F + 1 of them are up, whoever else has crashed. With F = 0 the coordinator is the only
//! acceptor, and it is two-phase commit.
//!
//! Rules, with the paper's names, and behind each the keys of the parameters that break it:
//!
//! 1. The leader (here the coordinator that a client asks) sends `Prepare`. A participant takes its
//!    locks and forces a *prepare* record (`fprep`), or aborts for good.
//! 2. It says so as the proposer of ballot 0 of its own instance: a phase 2a message, `Prepared` or
//!    `Aborted`, to F + 1 acceptors.
//! 3. An acceptor accepts ballot 0 of all instances in one bundle, with one forced record, when it
//!    has heard from all, or that one has aborted. It answers the leader with one phase 2b message.
//! 4. The transaction is committed when *prepared* is chosen in every instance (`all`), that is
//!    accepted by F + 1 acceptors in one ballot (`choose`), and aborted when *aborted* is chosen in
//!    one. The leader tells the participants. It need not remember: any leader would find the same.
//! 5. A leader that waits for too long, or an acceptor in place of a leader that has failed, takes
//!    a higher ballot for all instances: phase 1a to all acceptors (`NewBallot`), phase 1b with
//!    what was accepted (`Promise`), phase 2a with the value of the highest ballot of each instance
//!    (`adopt`), or *aborted* where there is none (`Accept`), phase 2b (`Accepted`). An acceptor
//!    accepts no ballot lower than one it has promised (`promise`).
//! 6. A prepared participant that hears nothing asks all acceptors. Who knows the outcome tells it,
//!    and who does not leads a ballot, each in its turn.
//! 7. Acceptors record promises and acceptances before they answer (`facc`); recovery is by the
//!    log.
//!
//! The caveats are in `protocol.toml`.

pub mod acceptor;
mod messages;
pub(crate) mod participant;
mod progress;
pub mod stories;
pub mod view;

use splitbrain_sim::params::{ParamError, ParamSpec, Params};
use splitbrain_sim::protocol::{
    Configured, Effects, Goal, Never, NodeId, Observation, Protocol, StateRows,
};
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::world_view::WorldView;

use crate::atomic_commit::paxos_commit::acceptor::Acceptor;
pub use crate::atomic_commit::paxos_commit::messages::*;
use crate::atomic_commit::paxos_commit::participant::Participant;
pub use crate::atomic_commit::paxos_commit::progress::blocked;
use crate::atomic_commit::shared::bank::{Bank, BankPolicy, Locking};
use crate::atomic_commit::shared::log::Log;
use crate::atomic_commit::shared::transaction::{ACCOUNTS_MAX, Id, Members, PARTICIPANTS_MAX};
use crate::atomic_commit::shared::{
    self, AcceptorIndex, Answer, CommitProtocol, Finding, Note, Observer, Outcome, Roles, Values,
    Who,
};
use crate::paxos_acceptor::Adopt;
use crate::view::phrases::{PhrasedState, Phrases};

/// The time-out for votes: above two message delays, a forced write and the longest wait for a
/// lock.
const VOTES_US: u64 = 150_000;
/// The time-out for a ballot: above four message delays and two forced writes.
const BALLOT_US: u64 = 90_000;
/// The time between the turns of two acceptors to lead: about that of a ballot.
const TURN_US: u64 = 60_000;

/// The configuration: sizes, and the rules that may be broken.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PaxosCommit {
    pub roles: Roles,
    pub terms: BankPolicy,
    /// The number of failed acceptors that are tolerated: the paper's F.
    pub tolerates: u16,
    pub all_must_vote_yes: bool,
    /// Acceptances are on disk before they are answered (rule 7).
    pub forces_acceptance: bool,
    /// The value that the leader of a new ballot proposes (rule 5).
    pub adopt: Adopt,
    pub keeps_promise: bool,
    /// A value is chosen by a quorum, not by one acceptor (rule 4).
    pub needs_quorum: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum State {
    /// An acceptor or coordinator.
    Acceptor(Acceptor),
    Participant(Participant),
}

const PARAMS: [ParamSpec; 11] = [
    ParamSpec::number("n", 1, PARTICIPANTS_MAX as u32, "3"),
    ParamSpec::number("coord", 1, 3, "1"),
    ParamSpec::number("accounts", 1, ACCOUNTS_MAX as u32, "2"),
    ParamSpec::number("tolerate", 0, 2, "1"),
    ParamSpec::variant("lock", &["timeout", "waitdie"], "timeout"),
    ParamSpec::rule("all", &["every", "some"], "every"),
    ParamSpec::rule("fprep", &["forced", "lazy"], "forced"),
    ParamSpec::rule("facc", &["forced", "lazy"], "forced"),
    ParamSpec::rule("adopt", &["highest", "ignore"], "highest"),
    ParamSpec::rule("promise", &["keep", "break"], "keep"),
    ParamSpec::rule("choose", &["quorum", "one"], "quorum"),
];

impl PaxosCommit {
    /// The acceptors of a transaction in the order of their turns to lead, the coordinator first.
    pub fn acceptor_ids(&self, id: Id) -> impl Iterator<Item = NodeId> + use<> {
        let first = self.roles.count();
        let own = (first..first + 2 * self.tolerates).map(NodeId);
        std::iter::once(NodeId(id.coordinator)).chain(own)
    }

    pub(crate) fn rank(&self, id: Id, acceptor: NodeId) -> AcceptorIndex {
        if acceptor.0 == id.coordinator {
            return AcceptorIndex(0);
        }
        AcceptorIndex(acceptor.0.saturating_sub(self.roles.count()) + 1)
    }

    fn ranked(&self, id: Id, rank: AcceptorIndex) -> NodeId {
        match rank.0 {
            0 => NodeId(id.coordinator),
            rank => NodeId(self.roles.count() + rank - 1),
        }
    }

    /// The number of acceptors that choose a value.
    pub fn quorum(&self) -> u16 {
        if self.needs_quorum { self.tolerates + 1 } else { 1 }
    }

    /// The outcome that the values chosen so far allow (rule 4).
    pub(crate) fn outcome(&self, chosen: Values, members: Members) -> Option<Outcome> {
        if !chosen.missing(members).is_empty() {
            let refused = self.all_must_vote_yes && !chosen.aborted.is_empty();
            return refused.then_some(Outcome::Abort);
        }
        let refused = if self.all_must_vote_yes {
            !chosen.aborted.is_empty()
        } else {
            chosen.prepared.is_empty()
        };
        Some(if refused { Outcome::Abort } else { Outcome::Commit })
    }

    /// Whether the node is an acceptor but no coordinator.
    pub(crate) fn is_own_acceptor(&self, node: NodeId) -> bool {
        node.0 >= self.roles.count()
    }
}

impl CommitProtocol for PaxosCommit {
    fn roles(&self) -> Roles {
        self.roles
    }

    fn leaders(&self) -> impl Iterator<Item = NodeId> {
        let own = (self.roles.count()..self.nodes()).map(NodeId);
        self.roles.coordinator_ids().chain(own)
    }

    /// There is no `A1`, because a transaction's coordinator is its first acceptor.
    fn who(&self, node: NodeId) -> Who {
        if !self.is_own_acceptor(node) {
            return self.roles.who(node);
        }
        Who { letter: 'A', number: node.0 - self.roles.count() + 2 }
    }

    fn terms(&self) -> BankPolicy {
        self.terms
    }

    fn forces(&self, _: Outcome) -> bool {
        true
    }

    fn lock_timer(id: Id) -> Timer {
        Timer::Lock(id)
    }

    fn bank(state: &State) -> Option<&Bank> {
        match state {
            State::Participant(participant) => Some(&participant.bank),
            State::Acceptor(_) => None,
        }
    }

    fn log(state: &State) -> Option<&Log> {
        match state {
            State::Acceptor(acceptor) => Some(&acceptor.log),
            State::Participant(_) => None,
        }
    }

    fn answer(&self, coordinator: &State, id: Id) -> Option<Outcome> {
        let State::Acceptor(acceptor) = coordinator else { return None };
        acceptor.outcome(id)
    }
}

impl Configured for PaxosCommit {
    const PARAMS: &'static [ParamSpec] = &PARAMS;

    fn from_params(params: &Params) -> Result<PaxosCommit, ParamError> {
        let values = params.values(PaxosCommit::PARAMS);
        let adopt = [("highest", Adopt::Highest), ("ignore", Adopt::Ignore)];
        Ok(PaxosCommit {
            roles: Roles::from_params(values),
            terms: BankPolicy {
                locking: Locking::from_params(values),
                read_only: false,
                forces_prepare: values.is("fprep", "forced"),
                strict: true,
            },
            tolerates: values.number("tolerate") as u16,
            all_must_vote_yes: values.is("all", "every"),
            forces_acceptance: values.is("facc", "forced"),
            adopt: values.choice("adopt", &adopt),
            keeps_promise: values.is("promise", "keep"),
            needs_quorum: values.is("choose", "quorum"),
        })
    }
}

impl Protocol for PaxosCommit {
    type Message = Message;
    type Timer = Timer;
    type State = State;

    shared::commit_protocol_items!();

    fn nodes(&self) -> u16 {
        self.roles.count() + 2 * self.tolerates
    }

    fn on_start(&self, me: NodeId, disk: &Log, fx: &mut Effects<PaxosCommit>) -> State {
        if self.roles.is_coordinator(me) || self.is_own_acceptor(me) {
            State::Acceptor(Acceptor::start(self, me, disk, fx))
        } else {
            State::Participant(Participant::start(self, me, disk, fx))
        }
    }

    fn on_message(
        &self,
        me: NodeId,
        state: &mut State,
        from: NodeId,
        message: &Message,
        fx: &mut Effects<PaxosCommit>,
    ) {
        match state {
            State::Acceptor(acceptor) => acceptor.on_message(self, me, from, message, fx),
            State::Participant(participant) => participant.on_message(self, me, message, fx),
        }
    }

    fn on_timer(
        &self,
        me: NodeId,
        state: &mut State,
        timer: &Timer,
        fx: &mut Effects<PaxosCommit>,
    ) {
        match state {
            State::Acceptor(acceptor) => acceptor.on_timer(self, me, *timer, fx),
            State::Participant(participant) => participant.on_timer(self, *timer, fx),
        }
    }

    fn on_request(
        &self,
        me: NodeId,
        state: &mut State,
        word: &RequestText,
        fx: &mut Effects<PaxosCommit>,
    ) {
        if let State::Acceptor(acceptor) = state {
            acceptor.on_request(self, me, *word, fx);
        }
    }

    fn memory(&self, me: NodeId, state: &State) -> StateRows {
        self.memory_in(me, state, Phrases::ENGLISH)
    }

    fn goal(&self, seen: &Observer, world: &dyn WorldView<PaxosCommit>) -> Goal {
        progress::goal(self, seen, world)
    }
}

impl PhrasedState for PaxosCommit {
    fn memory_in(&self, me: NodeId, state: &State, phrases: Phrases) -> StateRows {
        match state {
            State::Acceptor(acceptor) => acceptor.rows_in(phrases),
            State::Participant(participant) => {
                participant.bank.rows_in(self.terms, self.roles.index(me), phrases)
            }
        }
    }

    fn disk_in(&self, _: NodeId, disk: &Log, phrases: Phrases) -> StateRows {
        disk.rows_in(phrases)
    }
}
