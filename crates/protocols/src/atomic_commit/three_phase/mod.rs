//! Three-phase commit: Dale Skeen, "Nonblocking Commit Protocols", ACM SIGMOD 1981, with the
//! termination protocol led by a backup coordinator; states q, w, p, a and c are Skeen's.
//!
//! It solves atomic commitment without blocking: those who have stayed up always end a transaction,
//! whoever else has crashed. It buys that with a third phase and with assumptions about time.
//!
//! **It assumes** that nodes fail by stopping, that no message between running nodes is lost, and
//! that a message takes at most 20 ms and a forced write 2 ms, so that silence proves a crash. A
//! node that crashes may take with it what it has sent and what has not arrived. Without that (a
//! partition, a loss, a pause, a delay) it is not safe: two sides may decide differently.
//!
//! Rules, and behind each the keys of the parameters that break it:
//!
//! 1. As in two-phase commit, the coordinator sends `Prepare`; a participant takes its locks,
//!    forces a *prepare* record (`fprep`) and votes yes (from q to w), or aborts and votes no (to
//!    a).
//! 2. With a no, or a vote missing for too long, the coordinator aborts.
//! 3. With all votes yes (`all`) it forces a *precommit* record and sends `Precommit` (`pre`). A
//!    participant forces one, too, and acknowledges (from w to p). So nobody commits while anybody
//!    who has stayed up is still in w.
//! 4. With all acknowledgements, or when those missing must be down, the coordinator forces
//!    *commit* and sends `Commit` (to c). Decisions are not acknowledged and never forgotten.
//! 5. Termination. A participant that hears nothing for longer than the coordinator could take
//!    polls those before it. If none is up, it is the backup coordinator; otherwise one of them is.
//! 6. A backup in p will commit, one in w will abort. First it moves all others into its own state,
//!    by `Precommit` or `Retreat`, and waits for those who are up (`move`); then it decides and
//!    tells. So the next backup would decide the same.
//! 7. Who has not voted and is polled aborts, and says so; who has ended says how.
//! 8. Recovery. Who was down in w or p takes no part in termination: it asks all others until one
//!    knows (`recover`). A coordinator without a precommit record answers abort.
//! 9. If all were down, and no disk has a decision, none was made: when all are back and in doubt,
//!    the first participant decides.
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
use crate::atomic_commit::three_phase::coordinator::Coordinator;
pub use crate::atomic_commit::three_phase::messages::*;
use crate::atomic_commit::three_phase::participant::Participant;
pub use crate::atomic_commit::three_phase::progress::blocked;
use crate::view::phrases::{PhrasedState, Phrases};

/// The time-out for a round: above two message delays and the forced writes between them.
const ROUND_US: u64 = 60_000;
/// The time between two inquiries by a node that was down.
const ASK_US: u64 = 110_000;

/// The configuration: sizes, and the rules that may be broken.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ThreePhase {
    pub roles: Roles,
    pub terms: BankPolicy,
    pub all_must_vote_yes: bool,
    /// The third phase takes place (rule 3).
    pub precommits: bool,
    /// A backup moves the others into its own state before it decides (rule 6).
    pub moves_first: bool,
    /// A participant that was down asks for the outcome (rule 8).
    pub asks: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum State {
    Coordinator(Coordinator),
    Participant(Participant),
}

const PARAMS: [ParamSpec; 9] = [
    ParamSpec::number("n", 1, PARTICIPANTS_MAX as u32, "3"),
    ParamSpec::number("coord", 1, 3, "1"),
    ParamSpec::number("accounts", 1, ACCOUNTS_MAX as u32, "2"),
    ParamSpec::variant("lock", &["timeout", "waitdie"], "timeout"),
    ParamSpec::rule("all", &["every", "some"], "every"),
    ParamSpec::rule("fprep", &["forced", "lazy"], "forced"),
    ParamSpec::rule("pre", &["keep", "skip"], "keep"),
    ParamSpec::rule("move", &["first", "skip"], "first"),
    ParamSpec::rule("recover", &["ask", "alone"], "ask"),
];

impl Configured for ThreePhase {
    const PARAMS: &'static [ParamSpec] = &PARAMS;

    fn from_params(params: &Params) -> Result<ThreePhase, ParamError> {
        let values = params.values(ThreePhase::PARAMS);
        Ok(ThreePhase {
            roles: Roles::from_params(values),
            terms: BankPolicy {
                locking: Locking::from_params(values),
                read_only: false,
                forces_prepare: values.is("fprep", "forced"),
                strict: true,
            },
            all_must_vote_yes: values.is("all", "every"),
            precommits: values.is("pre", "keep"),
            moves_first: values.is("move", "first"),
            asks: values.is("recover", "ask"),
        })
    }
}

impl CommitProtocol for ThreePhase {
    fn roles(&self) -> Roles {
        self.roles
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
        coordinator.outcome(id)
    }
}

impl Protocol for ThreePhase {
    type Message = Message;
    type Timer = Timer;
    type State = State;

    shared::commit_protocol_items!();

    fn nodes(&self) -> u16 {
        self.roles.count()
    }

    fn on_start(&self, me: NodeId, disk: &Log, fx: &mut Effects<ThreePhase>) -> State {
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
        fx: &mut Effects<ThreePhase>,
    ) {
        match state {
            State::Coordinator(coordinator) => coordinator.on_message(self, from, message, fx),
            State::Participant(participant) => participant.on_message(self, me, from, message, fx),
        }
    }

    fn on_timer(&self, me: NodeId, state: &mut State, timer: &Timer, fx: &mut Effects<ThreePhase>) {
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
        fx: &mut Effects<ThreePhase>,
    ) {
        if let State::Coordinator(coordinator) = state {
            coordinator.on_request(self, me, *word, fx);
        }
    }

    fn memory(&self, me: NodeId, state: &State) -> StateRows {
        self.memory_in(me, state, Phrases::ENGLISH)
    }

    fn goal(&self, seen: &Observer, world: &dyn WorldView<ThreePhase>) -> Goal {
        progress::goal(self, seen, world)
    }
}

impl PhrasedState for ThreePhase {
    fn memory_in(&self, me: NodeId, state: &State, phrases: Phrases) -> StateRows {
        match state {
            State::Coordinator(coordinator) => coordinator.facts(),
            State::Participant(participant) => participant.rows_in(self, me, phrases),
        }
    }

    fn disk_in(&self, _: NodeId, disk: &Log, phrases: Phrases) -> StateRows {
        disk.rows_in(phrases)
    }
}
