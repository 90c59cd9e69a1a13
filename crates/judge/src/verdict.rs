//! Consistency levels, and verdicts that name the first response to violate one.

use crate::reads_from::NONE;

/// A consistency model, the strongest first. Each implies all later ones, except that the four
/// session guarantees after `Causal` (Terry et al., 1994) are checked independently.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Level {
    /// Some legal total order of all operations respects their real-time order.
    Linearizable,
    /// Some legal total order of all operations respects the order within each session.
    Sequential,
    /// Causal consistency with convergence: a session that has seen a write has seen all that its
    /// writer had seen, and all sessions agree on the order of writes.
    Causal,
    /// A session reads its own latest write or a newer value.
    ReadYourWrites,
    /// A session never reads an older value after a newer one.
    MonotonicReads,
    /// A session that has seen a write has seen the writer's earlier writes. This is checked
    /// together with monotonic reads, without which single reads cannot refute it.
    MonotonicWrites,
    /// A session that has seen a write has seen what the writer had read before it. This is also
    /// checked together with monotonic reads.
    WritesFollowReads,
}

impl Level {
    /// All levels, the strongest first.
    pub const ALL: [Level; 7] = [
        Level::Linearizable,
        Level::Sequential,
        Level::Causal,
        Level::ReadYourWrites,
        Level::MonotonicReads,
        Level::MonotonicWrites,
        Level::WritesFollowReads,
    ];
}

/// Whether a level holds in the whole history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// The history satisfies the level.
    Holds,
    /// The history violates the level, first at this response. An earlier response may violate it
    /// too if a search reached its limit, or if clients update a number.
    Broken(Break),
    /// The check reached its limit without a result.
    NotDecided,
}

impl Verdict {
    /// Returns the violation, if there is one.
    pub fn broken(&self) -> Option<&Break> {
        match self {
            Verdict::Broken(broken) => Some(broken),
            Verdict::Holds | Verdict::NotDecided => None,
        }
    }
}

impl From<Option<Break>> for Verdict {
    fn from(broken: Option<Break>) -> Verdict {
        broken.map_or(Verdict::Holds, Verdict::Broken)
    }
}

/// A violation of a level. Operations are identified by their index in the history's list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Break {
    /// The operation whose response violates the level.
    pub operation: usize,
    /// Why the response is illegal.
    pub reason: Reason,
}

/// Why a response is illegal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reason {
    /// The read returned a value whose write had not been invoked.
    NeverWritten,
    /// The read returned a value that only this failed write wrote.
    FailedWrite(usize),
    /// Two values precede each other in real time. The pair is sorted by the operations invoked.
    BothBefore([Precedence; 2]),
    /// A stale read: the session had to read `newer` or a later write, and read an older one.
    Outdated {
        /// The write that had to be seen.
        newer: usize,
        /// The session's first operation at which it had to see that write.
        known_by: usize,
        /// Operations that prove the write newer than the value read. Each is of a session that had
        /// seen the older value when it wrote or read the newer one.
        shown_by: Vec<usize>,
    },
    /// The lock was granted while held: this operation had acquired it, and its session had not
    /// invoked a release.
    HeldBy(usize),
    /// A cycle: each of these operations must precede the next, and the last the first. See
    /// [`Reason::cycle`].
    #[doc(alias = "Cycle")]
    Circle(Vec<usize>),
    /// No order of the operations is legal, and there is no shorter explanation.
    NoOrder,
}

impl Reason {
    /// Returns the operations of the cycle, if the reason is [`Reason::Circle`].
    pub fn cycle(&self) -> Option<&[usize]> {
        match self {
            Reason::Circle(cycle) => Some(cycle),
            _ => None,
        }
    }
}

/// Proof that one value precedes another: an operation on the first had its response before the
/// invocation of an operation on the second.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Precedence {
    /// The operation whose response came first, or `None` if the first value is the initial one.
    pub answered: Option<usize>,
    /// The operation that was invoked after that response.
    pub asked: usize,
}

impl Precedence {
    pub(super) fn new(responded: u32, invoked: u32) -> Precedence {
        Precedence {
            answered: (responded != NONE).then_some(responded as usize),
            asked: invoked as usize,
        }
    }
}

/// The verdicts on one history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdicts {
    by_level: [Verdict; Level::ALL.len()],
}

impl Verdicts {
    pub(super) fn new(judge: impl FnMut(Level) -> Verdict) -> Verdicts {
        Verdicts { by_level: Level::ALL.map(judge) }
    }

    /// Judges a level on more of the history if it has held so far.
    pub(super) fn update(&mut self, level: Level, judge: impl FnOnce() -> Verdict) {
        if *self.of(level) == Verdict::Holds {
            self.set(level, judge());
        }
    }

    pub(super) fn set(&mut self, level: Level, verdict: Verdict) {
        self.by_level[level as usize] = verdict;
    }

    /// Returns the verdict on a level.
    pub fn of(&self, level: Level) -> &Verdict {
        &self.by_level[level as usize]
    }

    /// Returns the strongest level that is known to hold.
    pub fn strongest(&self) -> Option<Level> {
        Level::ALL.into_iter().find(|level| *self.of(*level) == Verdict::Holds)
    }
}
