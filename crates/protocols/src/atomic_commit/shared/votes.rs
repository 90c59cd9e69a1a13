//! The votes on one transaction, and what they allow its coordinator to decide.

use std::fmt;

use crate::atomic_commit::shared::transaction::{Id, Members};
use crate::atomic_commit::shared::{Outcome, Vote, Who};
use crate::paxos_acceptor;
use crate::view::phrases::Phrases;

/// The participants that have voted yes, no and read-only on one transaction.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Votes {
    pub yes: Members,
    pub no: Members,
    pub read: Members,
}

impl Votes {
    /// Records the vote of the participant with index `at`.
    pub fn insert(&mut self, at: u16, vote: Vote) {
        let votes = match vote {
            Vote::Yes => &mut self.yes,
            Vote::No => &mut self.no,
            Vote::ReadOnly => &mut self.read,
        };
        votes.insert(at);
    }

    /// Returns those of `members` that have not voted yet.
    pub fn missing(&self, members: Members) -> Members {
        members.without(self.yes).without(self.no).without(self.read)
    }

    /// Returns the coordinator's decision, or `None` if it must wait for more votes. It aborts
    /// after a no vote or a timeout, and commits once all `members` have voted yes or read-only.
    /// Without `needs_all_yes`, a broken rule, one such vote is enough to commit.
    pub fn outcome(
        &self,
        members: Members,
        has_timed_out: bool,
        needs_all_yes: bool,
    ) -> Option<Outcome> {
        let all_have_voted = self.missing(members).is_empty();

        // `all=some` breaks unanimity: once the voting is over, one vote in favour is enough.
        if !needs_all_yes {
            if !all_have_voted && !has_timed_out {
                return None;
            }
            let is_any_in_favour = !self.yes.is_empty() || !self.read.is_empty();
            return Some(if is_any_in_favour { Outcome::Commit } else { Outcome::Abort });
        }

        // Unanimity: a no vote is a veto, and so is a vote that is missing at the timeout.
        if !self.no.is_empty() {
            Some(Outcome::Abort)
        } else if all_have_voted {
            Some(Outcome::Commit)
        } else if has_timed_out {
            Some(Outcome::Abort)
        } else {
            None
        }
    }
}

/// The values of a transaction's consensus instances in Paxos Commit, one for each participant.
/// Participants in neither set have no value yet.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Values {
    pub prepared: Members,
    pub aborted: Members,
}

impl Values {
    pub fn insert(&mut self, at: u16, vote: Vote) {
        match vote {
            Vote::Yes | Vote::ReadOnly => self.prepared.insert(at),
            Vote::No => self.aborted.insert(at),
        }
    }

    /// Returns those of `members` whose consensus instance has no value yet.
    pub fn missing(&self, members: Members) -> Members {
        members.without(self.prepared).without(self.aborted)
    }

    /// Returns the value of the consensus instance of participant `at`, as a yes or no vote.
    pub fn of(&self, at: u16) -> Option<Vote> {
        match (self.prepared.contains(at), self.aborted.contains(at)) {
            (true, _) => Some(Vote::Yes),
            (_, true) => Some(Vote::No),
            _ => None,
        }
    }
}

/// The index of an acceptor among a transaction's acceptors in Paxos Commit. Index 0 is the
/// coordinator.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct AcceptorIndex(pub u16);

impl AcceptorIndex {
    pub fn name(self, id: Id) -> Who {
        match self.0 {
            0 => Who { letter: 'C', number: id.coordinator + 1 },
            rank => Who { letter: 'A', number: rank + 1 },
        }
    }
}

pub type Ballot = paxos_acceptor::Ballot<AcceptorIndex>;

impl Ballot {
    /// The ballot's name, such as `2·A3`. Ballot 0 belongs to no leader.
    pub fn number(self, id: Id) -> String {
        match self.round {
            0 => String::from("0"),
            round => format!("{round}·{}", self.proposer.name(id)),
        }
    }
}

impl Values {
    /// Formats the values, as in `R1 prepared, R2 aborted`.
    pub(crate) fn phrased(&self, phrases: Phrases) -> String {
        let sets = [(self.prepared, "prepared"), (self.aborted, "aborted")];
        let sets = sets.into_iter().filter(|(members, _)| !members.is_empty());
        let sets: Vec<String> =
            sets.map(|(members, what)| format!("{members} {}", phrases.word(what))).collect();
        if sets.is_empty() { phrases.word("nothing") } else { sets.join(", ") }
    }
}

impl fmt::Display for Values {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.phrased(Phrases::ENGLISH))
    }
}
