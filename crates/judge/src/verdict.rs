//! What is said about a history: one verdict a level, and the response at which it broke.

use crate::reads_from::NONE;

/// A guarantee about what clients see, the strongest first. Each implies all weaker ones, except
/// that the four below `Causal` do not imply each other.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Level {
    /// One order explains all responses, and operations that did not overlap keep their order in
    /// it.
    Linearizable,
    /// One order explains all responses, and each session's operations keep their order in it.
    Sequential,
    /// Whoever has seen a response has seen all that its author had seen.
    Causal,
    /// A session finds what it wrote, or something newer.
    ReadYourWrites,
    /// A session finds what it found before, or something newer: monotonic reads.
    MonotonicReads,
    /// Whoever has seen a session's write has seen its earlier ones, and does not forget it:
    /// monotonic writes and reads.
    MonotonicWrites,
    /// Whoever has seen a write has seen what its session had found before, and does not forget it.
    WritesFollowReads,
}

impl Level {
    pub const ALL: [Level; 7] = [
        Level::Linearizable,
        Level::Sequential,
        Level::Causal,
        Level::ReadYourWrites,
        Level::MonotonicReads,
        Level::MonotonicWrites,
        Level::WritesFollowReads,
    ];

    /// The former name of [`Level::ReadYourWrites`].
    #[deprecated(note = "renamed to `ReadYourWrites`")]
    #[expect(non_upper_case_globals, reason = "was a variant")]
    pub const ReadsOwnWrites: Level = Level::ReadYourWrites;
    /// The former name of [`Level::MonotonicReads`].
    #[deprecated(note = "renamed to `MonotonicReads`")]
    #[expect(non_upper_case_globals, reason = "was a variant")]
    pub const NeverBackwards: Level = Level::MonotonicReads;
    /// The former name of [`Level::MonotonicWrites`].
    #[deprecated(note = "renamed to `MonotonicWrites`")]
    #[expect(non_upper_case_globals, reason = "was a variant")]
    pub const WritesInOrder: Level = Level::MonotonicWrites;
}

/// Whether a level holds in the whole history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    Holds,
    /// The first response that has no legal order. An earlier one may have no explanation either if
    /// a search was given up at `Level::Sequential`, or while clients change a number.
    Broken(Break),
    /// There was too much to search through.
    NotDecided,
}

impl Verdict {
    /// Where the level broke, and why.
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

/// A response that has no legal order. Operations are named by their index in the list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Break {
    pub operation: usize,
    pub reason: Reason,
}

/// Why no order explains a response.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reason {
    /// Nobody had begun to write the value that was found.
    NeverWritten,
    /// Only this write wrote the value that was found, and it has failed.
    FailedWrite(usize),
    /// Two values were there before each other. The earlier invocation comes first.
    BothBefore([Precedence; 2]),
    /// The session had to find `newer`, or what came after it, and found something older.
    Outdated {
        /// The write that had to be seen.
        newer: usize,
        /// The session's own operation from which on it had to see that write.
        known_by: usize,
        /// Operations that show that the write is newer than what was found, each by a session that
        /// knew of the older value when it wrote or found the newer one.
        shown_by: Vec<usize>,
    },
    /// The lock was given away while it was held: this operation had acquired it, and its session
    /// had not invoked to release it.
    HeldBy(usize),
    /// Each of these operations had to come before the next one, and the last before the first.
    #[doc(alias = "Cycle")]
    Circle(Vec<usize>),
    /// All orders were tried, and each contradicts some response.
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

/// One value was there before another: an operation with the one had completed when an operation
/// with the other was invoked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Precedence {
    /// `None` if the one was there from the beginning.
    pub answered: Option<usize>,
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

    /// The verdict of a level.
    pub fn of(&self, level: Level) -> &Verdict {
        &self.by_level[level as usize]
    }

    /// The strongest level that holds.
    pub fn strongest(&self) -> Option<Level> {
        Level::ALL.into_iter().find(|level| *self.of(*level) == Verdict::Holds)
    }
}
