//! What the atomic commit protocols share: the bank that transactions run on, its locks and
//! write-ahead log, the nodes' roles, and the observer that checks the outcomes. Each protocol adds
//! its own way of reaching the decision.

pub(crate) mod bank;
pub(super) mod by_id;
mod deadlock;
pub mod log;
mod notes;
mod observer;
mod parts;
mod records;
pub(crate) mod sentence;
mod summary;
pub(crate) mod transaction;
pub mod view;
mod votes;

use std::fmt;

use splitbrain_sim::params::ParamValues;
use splitbrain_sim::protocol::{NodeId, Protocol};
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::time::Span;

use crate::atomic_commit::shared::bank::{Bank, BankPolicy, Phase};
use crate::atomic_commit::shared::log::Log;
use crate::atomic_commit::shared::transaction::{Account, Id};
use crate::view::phrases::Phrases;

pub use crate::atomic_commit::shared::notes::Note;
pub use crate::atomic_commit::shared::observer::{
    ATOMICITY, DURABILITY, Finding, NO_UNDO, Observer, PROGRESS, present,
};
pub use crate::atomic_commit::shared::votes::{AcceptorIndex, Ballot, Values, Votes};

/// What the shared bank and observer need to know about a commit protocol.
pub trait CommitProtocol: Protocol<Note = Note, Durable = Log> {
    fn roles(&self) -> Roles;
    /// The nodes that may decide a transaction and log the decision: coordinators, and nodes that
    /// lead in their place.
    fn leaders(&self) -> impl Iterator<Item = NodeId> {
        self.roles().coordinator_ids()
    }
    /// Returns a node's display name, such as `C1` or `R2`.
    fn who(&self, node: NodeId) -> Who {
        self.roles().who(node)
    }
    /// Returns the policy by which participants lock accounts and log their prepare records.
    fn terms(&self) -> BankPolicy;
    /// Whether a participant forces its log record of this outcome to disk.
    fn forces(&self, outcome: Outcome) -> bool;
    /// Returns the timer that fires when a transaction has waited too long for a lock.
    fn lock_timer(id: Id) -> Self::Timer;
    /// Returns the bank in a node's state, or `None` if the node is not a participant.
    fn bank(state: &Self::State) -> Option<&Bank>;
    /// Returns the log in the state of a node that can decide transactions, or `None` for other
    /// nodes.
    fn log(state: &Self::State) -> Option<&Log>;
    /// Returns the outcome that the coordinator would report to a participant in doubt now, or
    /// `None` while the transaction is undecided.
    fn answer(&self, coordinator: &Self::State, id: Id) -> Option<Outcome>;
}

/// The items of [`Protocol`] that are the same for every [`CommitProtocol`]: requests, the log and
/// the observer. Roles and their reactions stay with each protocol.
///
/// A macro, because the orphan rule forbids a blanket implementation of `Protocol` in this crate.
/// It uses the names of the calling module.
macro_rules! commit_protocol_items {
    () => {
        type Choice = Never;
        type Request = RequestText;
        type Response = Answer;
        type Note = Note;
        type Durable = Log;
        type Observer = Observer;
        type Finding = Finding;

        /// Returns how long a run may go without progress, which exceeds the longest wait between
        /// two inquiries or ballots plus the exchange that follows.
        fn stall_timeout_us(&self) -> u64 {
            2_000_000
        }

        fn parse_request(&self, node: NodeId, word: RequestText) -> Result<RequestText, String> {
            self.roles().parse_request(node, word)
        }

        fn name(&self, node: NodeId) -> String {
            self.who(node).to_string()
        }

        /// Returns an empty log to replace a lost disk. It keeps the count of starts, so that a
        /// coordinator does not reuse transaction ids.
        fn replacement_disk(&self, _: NodeId, lost: &Log) -> Log {
            Log { starts: lost.starts, ..Log::default() }
        }

        fn disk(&self, me: NodeId, disk: &Log) -> StateRows {
            self.disk_in(me, disk, Phrases::ENGLISH)
        }

        fn checked_with_byzantine_nodes(&self) -> Vec<splitbrain_sim::protocol::Property> {
            use $crate::atomic_commit::shared::{ATOMICITY, NO_UNDO};
            vec![ATOMICITY, NO_UNDO]
        }

        fn observe(
            &self,
            seen: &mut Observer,
            world: &dyn WorldView<Self>,
            found: &mut Vec<Observation<Finding>>,
        ) {
            seen.look(self, world, found);
        }
    };
}
pub(crate) use commit_protocol_items;

/// How a transaction ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Outcome {
    Commit,
    Abort,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Vote {
    Yes,
    No,
    /// The transaction only reads at this participant, which has released its locks and does not
    /// need the decision.
    ReadOnly,
}

/// The response to a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Answer {
    pub id: Id,
    pub outcome: Outcome,
}

/// The numbers of coordinators and participants, and of accounts at each participant. Coordinators
/// have the lowest node ids in every commit protocol, so that one scenario fits them all.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Roles {
    pub coordinators: u16,
    pub participants: u16,
    pub accounts: u16,
}

impl Roles {
    /// Reads `n`, `coord` and `accounts`, which every commit protocol has.
    pub fn from_params(values: ParamValues<'_>) -> Roles {
        let number = |key| values.number(key) as u16;
        Roles {
            participants: number("n"),
            coordinators: number("coord"),
            accounts: number("accounts"),
        }
    }

    pub fn count(self) -> u16 {
        self.coordinators + self.participants
    }

    pub(crate) fn is_coordinator(self, node: NodeId) -> bool {
        node.0 < self.coordinators
    }

    pub(crate) fn coordinator_ids(self) -> impl Iterator<Item = NodeId> {
        (0..self.coordinators).map(NodeId)
    }

    pub fn participant(self, index: u16) -> NodeId {
        NodeId(self.coordinators + index)
    }

    /// Returns a node's index among the participants, from 0.
    pub fn index(self, node: NodeId) -> u16 {
        node.0.saturating_sub(self.coordinators)
    }

    pub(crate) fn participant_ids(self) -> impl Iterator<Item = NodeId> {
        (self.coordinators..self.count()).map(NodeId)
    }

    pub fn who(self, node: NodeId) -> Who {
        if self.is_coordinator(node) {
            Who { letter: 'C', number: node.0 + 1 }
        } else {
            Who { letter: 'R', number: self.index(node) + 1 }
        }
    }

    /// Validates a client's request: `node` must be a coordinator, and the transaction must parse
    /// and name only existing accounts.
    pub fn parse_request(self, node: NodeId, word: RequestText) -> Result<RequestText, String> {
        if !self.is_coordinator(node) {
            let who = self.who(node);
            return Err(format!("{who} is not a coordinator: send transactions to a coordinator"));
        }
        for operation in transaction::parse(word)? {
            let account = operation.account;
            if account.at >= self.participants {
                let last = self.participants;
                return Err(format!(
                    "“{word}” names R{}, but the last participant is R{last}",
                    account.at + 1
                ));
            }
            if account.letter >= self.accounts {
                let last = Account { letter: self.accounts - 1, ..account };
                return Err(format!(
                    "“{word}” names account {account}, but the last account on R{} is {last}",
                    account.at + 1
                ));
            }
        }
        Ok(word)
    }
}

/// A node's name as users see it, such as `R1`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Who {
    pub letter: char,
    pub number: u16,
}

/// A participant that can't end a transaction in the present state of the cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Blocked {
    pub node: NodeId,
    pub id: Id,
    /// The phase in which the participant is blocked: prepared or precommitted.
    pub phase: Phase,
    /// The letters of the accounts that the blocked transaction holds locked.
    pub keys: String,
    /// Whether the participant itself is down, and has to restart first.
    pub is_down: bool,
}

/// The maximum number of times that a backoff doubles.
const DOUBLINGS_MAX: u32 = 2;

/// Returns a randomized wait with exponential backoff: `us`, doubled for each of the first few
/// attempts, plus up to a quarter of `us`.
pub(crate) fn backed_off(us: u64, attempts: u32) -> Span {
    let least = us << attempts.min(DOUBLINGS_MAX);
    Span::between(least, least + us / 4)
}

impl Outcome {
    pub(crate) fn phrased(&self, phrases: Phrases) -> String {
        phrases.word(match self {
            Outcome::Commit => "commit",
            Outcome::Abort => "abort",
        })
    }
}

impl fmt::Display for Outcome {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.phrased(Phrases::ENGLISH))
    }
}

impl fmt::Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.id, self.outcome)
    }
}

impl fmt::Display for Who {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}", self.letter, self.number)
    }
}
