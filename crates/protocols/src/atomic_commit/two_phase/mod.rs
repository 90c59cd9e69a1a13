//! Two-phase commit: Jim Gray, "Notes on Data Base Operating Systems", 1978; with presumed abort,
//! presumed commit and read-only participants from C. Mohan, Bruce Lindsay and Ron Obermarck,
//! "Transaction Management in the R* Distributed Database Management System", ACM TODS 11 (4),
//! 1986.
//!
//! It solves atomic commitment: a transaction that touches accounts at several participants takes
//! effect at all of them or at none, although nodes crash and restart and messages are lost,
//! duplicated, delayed and reordered. It does not solve it without blocking: a participant that has
//! voted yes can only wait for the decision.
//!
//! # The protocol, by function
//!
//! | step                    | R*   | rule | `coordinator.rs`          | `participant.rs`        |
//! | ----------------------- | ---- | ---- | ------------------------- | ----------------------- |
//! | phase 1: prepare, vote  | §2.1 | 1–3  | `on_request`              | `on_prepare`            |
//! | unanimity               | §2.1 | 4    | `Votes::outcome` (below)  |                         |
//! | the decision            | §2.1 | 4    | `tally_votes`, `decide`   |                         |
//! | its record, by variant  | §2–4 | 4    | `Logging::of_decision`    |                         |
//! | phase 2: decision, ack  | §2.1 | 5, 6 | `send_decision`, `on_ack` | `on_decision`           |
//! | no decision arrives     | §2.2 | 7    | `on_inquire`              | `on_timer`, `inquire`   |
//! | recovery                | §2.2 | 9    | `start`                   | `start`                 |
//! | cooperative termination |      | 8    |                           | `inquire`, `on_inquire` |
//!
//! `Votes::outcome` is in `shared/votes.rs`, because three-phase commit counts votes the same way.
//! A participant, the R* paper's *subordinate*, keeps its locks and log records in
//! `shared/bank.rs`: see `try_to_prepare` (rules 2, 3 and 10) and `finish` (rule 5).
//!
//! # Rules
//!
//! Behind each rule are the keys of the parameters that break or vary it. In the code, a comment at
//! each switch says that a value "breaks" a rule, as a bug that we have planted, or that it "is a
//! variant", which is as correct as the default.
//!
//! 1. The coordinator sends `Prepare` with the operations. Under presumed commit it first forces a
//!    *collecting* record that names the participants.
//! 2. A participant takes the locks the operations need, or waits for them (`lock`). When it has
//!    them and the accounts allow the operations, it forces a *prepare* record (`fprep`) and votes
//!    yes: it is now prepared and may not decide unilaterally (`alone`). Otherwise it aborts and
//!    votes no.
//! 3. Locks are held until the decision (strict two-phase locking) (`strict`).
//! 4. If all votes are yes (`all`), the coordinator forces a *commit* record (`fdec`) and sends
//!    `Commit`. After a no vote or a timeout, it forces an *abort* record and sends `Abort` to the
//!    participants that did not vote no. Presumed abort writes that record lazily and tells only
//!    those that have voted yes; a later yes vote is answered by rule 7.
//! 5. A participant records the decision, carries it out, frees the locks and acknowledges. Which
//!    decisions are forced (`fdec`) and acknowledged depends on the presumption (`presume`):
//!    presumed nothing, both; presumed abort, commits; presumed commit, aborts.
//! 6. The coordinator repeats an acknowledged decision until all have acknowledged it, then writes
//!    an *end* record lazily and forgets (`remember`). A decision that is not acknowledged it
//!    forgets at once.
//! 7. A prepared participant that hears no decision asks the coordinator repeatedly. A coordinator
//!    that does not know the transaction answers with the presumed outcome: commit under presumed
//!    commit, and otherwise abort.
//! 8. Cooperative termination (`coop`): a prepared participant also asks the other participants.
//!    One that knows the decision replies with it. One that has not voted aborts, forces that to
//!    disk (`fdec`), and replies abort. One that is prepared itself cannot help.
//! 9. A restarted node recovers from its log. A participant that finds a prepare record without a
//!    decision is prepared, with its locks. A coordinator resends each decision that needs
//!    acknowledgements and has no end record, and aborts each transaction that has only a
//!    collecting record.
//! 10. Read-only (`ro`): a participant that changes nothing votes read-only, frees its locks,
//!     writes no record and hears no decision.
//!
//! In the R* paper, §3 has presumed abort and §4 presumed commit. Gray and Lamport, "Consensus on
//! Transaction Commit", §3.3, explain why the protocol blocks.
//!
//! The caveats are in `protocol.toml`.

pub(crate) mod coordinator;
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

use crate::atomic_commit::shared::bank::{Bank, BankPolicy, Locking};
use crate::atomic_commit::shared::log::Log;
use crate::atomic_commit::shared::transaction::{ACCOUNTS_MAX, Id, PARTICIPANTS_MAX};
use crate::atomic_commit::shared::{
    self, Answer, CommitProtocol, Finding, Note, Observer, Outcome, Roles,
};
use crate::atomic_commit::two_phase::coordinator::{Coordinator, Stage};
pub use crate::atomic_commit::two_phase::messages::*;
use crate::atomic_commit::two_phase::participant::Participant;
pub use crate::atomic_commit::two_phase::progress::blocked;
use crate::view::phrases::{PhrasedState, Phrases};

/// Two-phase commit with its settings: the number of nodes, the variant, and which rules are kept
/// or broken.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct TwoPhase {
    pub roles: Roles,
    /// How participants take locks, log their prepare records and treat read-only work.
    pub terms: BankPolicy,
    pub presume: Presume,
    /// Whether a prepared participant also asks other participants for the decision (rule 8).
    pub cooperative: bool,
    pub all_must_vote_yes: bool,
    /// Whether decision records are forced to disk where the protocol requires it.
    pub forces_decision: bool,
    pub alone: Alone,
    /// Whether the coordinator remembers a decision until all participants have acknowledged it.
    pub remembers: bool,
}

/// The variant of two-phase commit, named for the outcome that the coordinator presumes when it has
/// no record of a transaction. Presumed nothing, the basic protocol, also answers abort.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Presume {
    Nothing,
    Abort,
    Commit,
}

/// What a prepared participant does when the decision does not arrive in time. Only `Waits` is
/// safe; the others are unilateral (heuristic) decisions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Alone {
    Waits,
    Aborts,
    Commits,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum State {
    Coordinator(Coordinator),
    Participant(Participant),
}

const PARAMS: [ParamSpec; 13] = [
    ParamSpec::number("n", 1, PARTICIPANTS_MAX as u32, "3"),
    ParamSpec::number("coord", 1, 3, "1"),
    ParamSpec::number("accounts", 1, ACCOUNTS_MAX as u32, "2"),
    ParamSpec::variant("presume", &["nothing", "abort", "commit"], "nothing"),
    ParamSpec::variant("ro", &["off", "on"], "off"),
    ParamSpec::variant("coop", &["on", "off"], "on"),
    ParamSpec::variant("lock", &["timeout", "waitdie"], "timeout"),
    ParamSpec::rule("all", &["every", "some"], "every"),
    ParamSpec::rule("fprep", &["forced", "lazy"], "forced"),
    ParamSpec::rule("fdec", &["forced", "lazy"], "forced"),
    ParamSpec::rule("alone", &["wait", "abort", "commit"], "wait"),
    ParamSpec::rule("remember", &["keep", "forget"], "keep"),
    ParamSpec::rule("strict", &["hold", "early"], "hold"),
];

impl TwoPhase {
    /// Whether participants must acknowledge a decision with this outcome (rule 5). Presumed abort
    /// and presumed commit save the acknowledgements of the outcome that they presume.
    pub fn acknowledged(&self, outcome: Outcome) -> bool {
        match self.presume {
            Presume::Nothing => true,
            Presume::Abort => outcome == Outcome::Commit,
            Presume::Commit => outcome == Outcome::Abort,
        }
    }

    /// Returns the outcome that the coordinator reports for a transaction it does not know (rule
    /// 7).
    pub fn presumed(&self) -> Outcome {
        match self.presume {
            Presume::Commit => Outcome::Commit,
            Presume::Nothing | Presume::Abort => Outcome::Abort,
        }
    }
}

impl CommitProtocol for TwoPhase {
    fn roles(&self) -> Roles {
        self.roles
    }

    fn terms(&self) -> BankPolicy {
        self.terms
    }

    fn forces(&self, outcome: Outcome) -> bool {
        // A participant that acknowledges a decision lets the coordinator forget it, so its own
        // record must be on disk.
        // `fdec=lazy` breaks rule 5: the record is written lazily.
        self.forces_decision && self.acknowledged(outcome)
    }

    fn lock_timer(id: Id) -> Timer {
        Timer::Lock(id)
    }

    fn bank(state: &State) -> Option<&Bank> {
        match state {
            State::Participant(participant) => Some(&participant.bank),
            State::Coordinator(_) => None,
        }
    }

    fn log(state: &State) -> Option<&Log> {
        match state {
            State::Coordinator(coordinator) => Some(&coordinator.log),
            State::Participant(_) => None,
        }
    }

    fn answer(&self, coordinator: &State, id: Id) -> Option<Outcome> {
        let State::Coordinator(coordinator) = coordinator else { return None };
        match coordinator.open.get(&id).map(|open| &open.stage) {
            Some(Stage::Collecting(_)) => None,
            Some(Stage::Decided { outcome, .. }) => Some(*outcome),
            None => Some(self.presumed()),
        }
    }
}

impl Configured for TwoPhase {
    const PARAMS: &'static [ParamSpec] = &PARAMS;

    fn from_params(params: &Params) -> Result<TwoPhase, ParamError> {
        let values = params.values(TwoPhase::PARAMS);
        let presume =
            [("nothing", Presume::Nothing), ("abort", Presume::Abort), ("commit", Presume::Commit)];
        let alone = [("wait", Alone::Waits), ("abort", Alone::Aborts), ("commit", Alone::Commits)];
        Ok(TwoPhase {
            roles: Roles::from_params(values),
            terms: BankPolicy {
                locking: Locking::from_params(values),
                read_only: values.is("ro", "on"),
                forces_prepare: values.is("fprep", "forced"),
                strict: values.is("strict", "hold"),
            },
            presume: values.choice("presume", &presume),
            cooperative: values.is("coop", "on"),
            all_must_vote_yes: values.is("all", "every"),
            forces_decision: values.is("fdec", "forced"),
            alone: values.choice("alone", &alone),
            remembers: values.is("remember", "keep"),
        })
    }
}

impl Protocol for TwoPhase {
    type Message = Message;
    type Timer = Timer;
    type State = State;

    shared::commit_protocol_items!();

    fn nodes(&self) -> u16 {
        self.roles.count()
    }

    fn on_start(&self, me: NodeId, disk: &Log, fx: &mut Effects<TwoPhase>) -> State {
        if self.roles.is_coordinator(me) {
            State::Coordinator(Coordinator::start(self, disk, fx))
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
        fx: &mut Effects<TwoPhase>,
    ) {
        match state {
            State::Coordinator(coordinator) => coordinator.on_message(self, from, message, fx),
            State::Participant(participant) => participant.on_message(self, me, from, message, fx),
        }
    }

    fn on_timer(&self, me: NodeId, state: &mut State, timer: &Timer, fx: &mut Effects<TwoPhase>) {
        match state {
            State::Coordinator(coordinator) => coordinator.on_timer(self, *timer, fx),
            State::Participant(participant) => participant.on_timer(self, me, *timer, fx),
        }
    }

    fn on_request(
        &self,
        me: NodeId,
        state: &mut State,
        word: &RequestText,
        fx: &mut Effects<TwoPhase>,
    ) {
        if let State::Coordinator(coordinator) = state {
            coordinator.on_request(self, me, *word, fx);
        }
    }

    fn lies(&self, _from: NodeId, _to: NodeId, message: &Message) -> Vec<Message> {
        message.other_decision().into_iter().collect()
    }

    fn memory(&self, me: NodeId, state: &State) -> StateRows {
        self.memory_in(me, state, Phrases::ENGLISH)
    }

    fn goal(&self, seen: &Observer, world: &dyn WorldView<TwoPhase>) -> Goal {
        progress::goal(self, seen, world)
    }
}

impl PhrasedState for TwoPhase {
    fn memory_in(&self, me: NodeId, state: &State, phrases: Phrases) -> StateRows {
        match state {
            State::Coordinator(coordinator) => coordinator.rows_in(phrases),
            State::Participant(participant) => {
                participant.bank.rows_in(self.terms, self.roles.index(me), phrases)
            }
        }
    }

    fn disk_in(&self, _: NodeId, disk: &Log, phrases: Phrases) -> StateRows {
        disk.rows_in(phrases)
    }
}
