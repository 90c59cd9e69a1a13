//! Single-decree Paxos: Leslie Lamport, "Paxos Made Simple", ACM SIGACT News 32 (4), 2001; with the
//! quorums of Howard, Malkhi and Spiegelman, "Flexible Paxos", OPODIS 2016.
//!
//! It solves consensus: of the values that clients ask for, one is chosen, although processes crash
//! and restart and messages are lost, duplicated, delayed and reordered.
//!
//! # The paper's algorithm, by function
//!
//! | Paxos Made Simple      | rule | file          | function                          |
//! | ---------------------- | ---- | ------------- | --------------------------------- |
//! | §2.2, phase 1 (a)      | 1    | `proposer.rs` | `start_phase1`                    |
//! | §2.2, phase 1 (b)      | 2    | `acceptor.rs` | `on_prepare`, `Register::promise` |
//! | §2.2, phase 2 (a), P2c | 3    | `proposer.rs` | `on_promise`, `Adopt::of`         |
//! | §2.2, phase 2 (b), P1a | 4    | `acceptor.rs` | `on_accept`, `Register::accept`   |
//! | §2.3, learning a value | 6    | `learner.rs`  | `count`, `learn`                  |
//! | §2.4, progress         | 7    | `proposer.rs` | `on_reject`, `on_retry`           |
//! | §2.5, stable storage   | 1, 5 | `mod.rs`      | `persist`                         |
//!
//! A *ballot* is the paper's proposal number. `Register` and `Adopt` are in `paxos_acceptor.rs`,
//! which Paxos Commit shares. Timeouts, backoff and the election of the distinguished proposer are
//! ours, because the paper leaves them open. `observer.rs` checks the properties.
//!
//! # Rules
//!
//! Behind each rule are the keys of the parameters that break it. In the code, a comment at each
//! switch says that a value "breaks" a rule, as a bug that we have planted, or that it "is a
//! variant", which is as correct as the default.
//!
//! 1. A proposer picks a ballot higher than any it has used, records it on stable storage, and
//!    sends `Prepare` to the acceptors (phase 1a) (`store`).
//! 2. An acceptor answers a `Prepare` whose ballot is higher than any it has answered, promising to
//!    accept nothing lower, with the proposal of the highest ballot it has accepted (phase 1b).
//!    Otherwise it may say so (`Reject`), an optimisation of §2.2.
//! 3. P2c. With promises of a quorum (`q1`) the proposer sends `Accept` (phase 2a) with the value
//!    of the highest-numbered proposal among the promises, or, when there is none, any value it
//!    likes (`adopt`). One ballot carries one value (`one`).
//! 4. P1a. An acceptor accepts unless it has promised a higher ballot (`promise`), and answers
//!    `Accepted` (phase 2b).
//! 5. Acceptors record promises and acceptances on stable storage before they answer (§2.5)
//!    (`store`).
//! 6. A value is chosen when a quorum of acceptors has accepted it in one ballot (`q2`). Learners
//!    are told by the acceptors; a ballot's proposer is the distinguished learner and tells the
//!    others (§2.3).
//! 7. A proposer that times out or is rejected tries a higher ballot after a while. Random backoff
//!    (`backoff`), or a distinguished proposer (§2.4) (`lead`), lets one of several competing
//!    proposers win.
//!
//! The caveats are in `protocol.toml`.

mod acceptor;
mod duel;
mod learner;
mod messages;
mod observer;
mod proposer;
pub mod stories;
pub mod view;

use splitbrain_sim::params::{ParamError, ParamSpec, Params};
use splitbrain_sim::protocol::{
    Configured, Effects, Goal, Never, NodeId, Observation, Property, Protocol, StateRows,
};
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::world_view::WorldView;

use crate::quorum::{Quorum, majority};
use crate::view::phrases::{PhrasedState, Phrases};

pub use crate::paxos::acceptor::Acceptor;
pub use crate::paxos::learner::Learner;
pub use crate::paxos::messages::*;
pub use crate::paxos::observer::{Finding, Observer, Who, best_reach};
pub use crate::paxos::proposer::{PendingRequest, Phase, Proposer};
pub use crate::paxos_acceptor::Adopt;

/// Single-decree Paxos with its settings: the number of nodes in each role, and which rules are
/// kept or broken.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Paxos {
    pub proposers: u16,
    pub acceptors: u16,
    pub learners: u16,
    /// The quorum of promises that a proposer needs in phase 1.
    pub phase1: Quorum,
    /// The quorum of acceptances that chooses a value in phase 2.
    pub phase2: Quorum,
    pub adopt: Adopt,
    /// Whether an acceptor rejects proposals whose ballot is lower than the one it has promised.
    pub keeps_promise: bool,
    pub store: Store,
    /// Whether a proposer proposes only one value in each ballot.
    pub one_value: bool,
    pub random_backoff: bool,
    /// Whether the proposers elect a distinguished proposer and forward their requests to it (Paxos
    /// Made Simple, §2.4).
    pub distinguished: bool,
}

/// How a node writes its state to disk before it sends a message (rules 1 and 5).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Store {
    /// The message waits until the state is on disk.
    Forced,
    /// The state is written, but the message does not wait for the disk.
    Lazy,
    None,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    Proposer,
    Acceptor,
    Learner,
}

/// The durable state of a Paxos node. A proposer stores the highest round that it has used, and an
/// acceptor its promise and its accepted proposal (Paxos Made Simple, §2.5).
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Record {
    pub round: u32,
    pub promised: Option<Ballot>,
    pub accepted: Option<Proposal>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum State {
    Proposer(Proposer),
    Acceptor(Acceptor),
    Learner(Learner),
}

const NODES_MAX: u32 = 99;

const PARAMS: [ParamSpec; 11] = [
    ParamSpec::number("p", 1, 5, "2"),
    ParamSpec::number("n", 1, NODES_MAX, "3"),
    ParamSpec::number("l", 0, 5, "0"),
    ParamSpec::quorum("q1", NODES_MAX),
    ParamSpec::quorum("q2", NODES_MAX),
    ParamSpec::rule("adopt", &["highest", "ignore", "lowest"], "highest"),
    ParamSpec::rule("promise", &["keep", "break"], "keep"),
    ParamSpec::rule("store", &["forced", "lazy", "none"], "forced"),
    ParamSpec::rule("one", &["keep", "break"], "keep"),
    ParamSpec::rule("backoff", &["random", "fixed"], "random"),
    ParamSpec::variant("lead", &["off", "on"], "off"),
];

impl Paxos {
    /// Returns a node's role. Proposers have the lowest ids, then come acceptors, then learners.
    pub fn role(&self, node: NodeId) -> Role {
        if node.0 < self.proposers {
            Role::Proposer
        } else if node.0 < self.proposers + self.acceptors {
            Role::Acceptor
        } else {
            Role::Learner
        }
    }

    pub(crate) fn proposer_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.proposers).map(NodeId)
    }

    pub fn acceptor_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (self.proposers..self.proposers + self.acceptors).map(NodeId)
    }

    pub(crate) fn learner_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        let first = self.proposers + self.acceptors;
        (first..first + self.learners).map(NodeId)
    }

    /// The number of promises that phase 1 needs. Any two sizes are safe whose sum exceeds the
    /// number of acceptors, because the quorums then overlap (Flexible Paxos). Smaller ones break
    /// rules 3 and 6 (`q1`, `q2`).
    pub(crate) fn phase1_size(&self) -> usize {
        self.phase1.size(self.acceptors) as usize
    }

    /// The number of acceptances that choose a value.
    pub(crate) fn phase2_size(&self) -> usize {
        self.phase2.size(self.acceptors) as usize
    }

    /// Returns the size of a majority of the acceptors, regardless of the configured quorums.
    pub fn majority(&self) -> usize {
        majority(self.acceptors) as usize
    }

    /// Writes a node's durable state as the setting `store` says. After a forced write, later
    /// effects in `fx` wait for the disk.
    fn persist(&self, record: Record, fx: &mut Effects<Paxos>) {
        match self.store {
            Store::Forced => fx.write_forced(record),
            // `store=lazy` and `store=none` break rules 1 and 5: a crash can take back a ballot, a
            // promise or an acceptance that others already rely on.
            Store::Lazy => fx.write_lazy(record),
            Store::None => {}
        }
    }
}

impl Configured for Paxos {
    const PARAMS: &'static [ParamSpec] = &PARAMS;

    fn from_params(params: &Params) -> Result<Paxos, ParamError> {
        let values = params.values(Paxos::PARAMS);
        let acceptors = values.number("n") as u16;
        let quorum = |key| Quorum::from_param(values, key, acceptors, "acceptors");
        let adopt =
            [("highest", Adopt::Highest), ("ignore", Adopt::Ignore), ("lowest", Adopt::Lowest)];
        let store = [("forced", Store::Forced), ("lazy", Store::Lazy), ("none", Store::None)];

        Ok(Paxos {
            proposers: values.number("p") as u16,
            acceptors,
            learners: values.number("l") as u16,
            phase1: quorum("q1")?,
            phase2: quorum("q2")?,
            adopt: values.choice("adopt", &adopt),
            keeps_promise: values.is("promise", "keep"),
            store: values.choice("store", &store),
            one_value: values.is("one", "keep"),
            random_backoff: values.is("backoff", "random"),
            distinguished: values.is("lead", "on"),
        })
    }
}

impl Protocol for Paxos {
    type Message = Message;
    type Timer = Timer;
    type Choice = Never;
    type Request = RequestText;
    type Response = RequestText;
    type Note = Note;
    type Durable = Record;
    type State = State;
    type Observer = Observer;
    type Finding = Finding;

    /// Returns how long a run may go without progress before it counts as stalled. The limit
    /// includes the longest backoff, in which a proposer may be when a majority becomes reachable
    /// again. Quorums larger than a majority get no such allowance, because waiting for them is the
    /// stall to report.
    fn stall_timeout_us(&self) -> u64 {
        let needs_majority = self.phase1_size().max(self.phase2_size()) <= self.majority();
        let may_back_off = self.random_backoff && needs_majority;
        400_000 + if may_back_off { proposer::PHASE_TIMEOUT_US_MAX } else { 0 }
    }

    fn parse_request(&self, node: NodeId, word: RequestText) -> Result<RequestText, String> {
        match self.role(node) {
            Role::Proposer => Ok(word),
            _ => Err(format!(
                "{} is not a proposer, and only proposers take requests",
                self.name(node)
            )),
        }
    }

    fn nodes(&self) -> u16 {
        self.proposers + self.acceptors + self.learners
    }

    fn name(&self, node: NodeId) -> String {
        Who::of(self, node).to_string()
    }

    fn interchangeable(&self) -> Vec<Vec<NodeId>> {
        vec![self.acceptor_ids().collect()]
    }

    fn on_start(&self, me: NodeId, disk: &Record, fx: &mut Effects<Paxos>) -> State {
        match self.role(me) {
            Role::Proposer => State::Proposer(Proposer::start(self, me, disk, fx)),
            Role::Acceptor => State::Acceptor(Acceptor::start(disk, fx)),
            Role::Learner => State::Learner(Learner::default()),
        }
    }

    fn on_message(
        &self,
        me: NodeId,
        state: &mut State,
        from: NodeId,
        message: &Message,
        fx: &mut Effects<Paxos>,
    ) {
        match state {
            State::Proposer(proposer) => proposer.on_message(self, me, from, message, fx),
            State::Acceptor(acceptor) => acceptor.on_message(self, from, message, fx),
            State::Learner(learner) => learner.on_message(self, from, message, fx),
        }
    }

    fn on_timer(&self, me: NodeId, state: &mut State, timer: &Timer, fx: &mut Effects<Paxos>) {
        if let State::Proposer(proposer) = state {
            proposer.on_timer(self, me, *timer, fx);
        }
    }

    fn on_request(
        &self,
        me: NodeId,
        state: &mut State,
        value: &RequestText,
        fx: &mut Effects<Paxos>,
    ) {
        if let State::Proposer(proposer) = state {
            proposer.on_request(self, me, *value, fx);
        }
    }

    fn memory(&self, me: NodeId, state: &State) -> StateRows {
        self.memory_in(me, state, Phrases::ENGLISH)
    }

    fn disk(&self, me: NodeId, disk: &Record) -> StateRows {
        match self.role(me) {
            Role::Proposer => vec![("round", disk.round.to_string())],
            Role::Acceptor => acceptor::promised_and_accepted(disk.promised, disk.accepted),
            Role::Learner => Vec::new(),
        }
    }

    fn checked_with_byzantine_nodes(&self) -> Vec<Property> {
        vec![observer::AGREEMENT, observer::VALIDITY]
    }

    fn observe(
        &self,
        seen: &mut Observer,
        world: &dyn WorldView<Paxos>,
        found: &mut Vec<Observation<Finding>>,
    ) {
        seen.look(self, world, found);
    }

    fn goal(&self, seen: &Observer, world: &dyn WorldView<Paxos>) -> Goal {
        observer::goal(self, seen, world)
    }
}

impl PhrasedState for Paxos {
    fn memory_in(&self, _: NodeId, state: &State, phrases: Phrases) -> StateRows {
        match state {
            State::Proposer(proposer) => proposer.rows_in(self, phrases),
            State::Acceptor(acceptor) => acceptor.facts(),
            State::Learner(learner) => learner.rows_in(self, phrases),
        }
    }
}
