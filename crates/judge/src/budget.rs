//! Limits on the time and memory of a check, and the reasons why a check ends without a result.

use std::cell::Cell;

/// The number of steps between two calls of the caller's callback: about a millisecond.
const STEPS_BETWEEN_CALLS: u64 = 1 << 15;

/// Why a check ended without a result.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cause {
    /// The caller's time limit was reached.
    Time,
    /// The check needs more memory than the budget allows.
    Memory,
    /// The caller canceled the check.
    Canceled,
    /// A search used up the steps that it was given; see [`Budget::within`].
    Steps,
    /// The history has too many sessions to track what each of them has seen.
    Sessions,
    /// Two operations write the same value to a key, so a read does not identify its writer. They
    /// are the same operation if it writes the value twice, or writes the initial value.
    RepeatedValue {
        /// The operation that writes the value first.
        first: usize,
        /// The operation that writes it again.
        second: usize,
    },
    /// The level is about real time, and the history has no invocations.
    NoRealTime,
    /// No read completed that could confirm or refute anything.
    NeverRead,
}

/// How far the current search has come.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    /// The number of responses that are known to be legal.
    pub done: usize,
    /// The number of responses that the search looks at.
    pub total: usize,
}

/// The resources that checks may use. Several checks can share a budget.
///
/// This crate has no clock. Instead, checks regularly call back, and the caller stops them by
/// returning a [`Cause`]. After that, every check with this budget stops at its next step.
///
/// ```
/// use std::time::{Duration, Instant};
/// use splitbrain_judge::budget::{Budget, Cause};
///
/// let deadline = Instant::now() + Duration::from_secs(60);
/// let watch = |_progress| (Instant::now() > deadline).then_some(Cause::Time);
/// let budget = Budget::new(1 << 30, &watch);
/// assert_eq!(budget.stopped(), None);
/// ```
pub struct Budget<'a> {
    watch: &'a dyn Fn(Progress) -> Option<Cause>,
    bytes_left: Cell<usize>,
    steps: Cell<u64>,
    steps_max: Cell<u64>,
    next_call: Cell<u64>,
    progress: Cell<Progress>,
    stopped: Cell<Option<Cause>>,
}

impl<'a> Budget<'a> {
    /// Creates a budget of `memory_bytes` for the checks' own tables, whose size they estimate.
    pub fn new(memory_bytes: usize, watch: &'a dyn Fn(Progress) -> Option<Cause>) -> Budget<'a> {
        Budget {
            watch,
            bytes_left: Cell::new(memory_bytes),
            steps: Cell::new(0),
            steps_max: Cell::new(u64::MAX),
            next_call: Cell::new(STEPS_BETWEEN_CALLS),
            progress: Cell::default(),
            stopped: Cell::new(None),
        }
    }

    /// Creates a budget that never stops a check.
    pub fn unlimited() -> Budget<'static> {
        Budget::new(usize::MAX, &|_| None)
    }

    /// Returns the cause with which the callback stopped the checks, if it has.
    pub fn stopped(&self) -> Option<Cause> {
        self.stopped.get()
    }

    /// Runs `check` with at most `steps` more steps, after which it ends with [`Cause::Steps`]. A
    /// step takes some tens of nanoseconds. Unlike time, steps are the same on every machine.
    pub fn within<T>(&self, steps: u64, check: impl FnOnce() -> T) -> T {
        let outer = self.steps_max.get();
        self.steps_max.set(outer.min(self.steps.get().saturating_add(steps)));
        let result = check();
        self.steps_max.set(outer);
        result
    }

    /// Runs `check` with `bytes` less memory, which the caller is using.
    pub fn holding<T>(&self, bytes: usize, check: impl FnOnce() -> T) -> T {
        self.capped(self.bytes_left.get().saturating_sub(bytes), check)
    }

    /// Runs `check` with at most `bytes` of memory.
    pub fn capped<T>(&self, bytes: usize, check: impl FnOnce() -> T) -> T {
        let outer = self.bytes_left.get();
        self.bytes_left.set(outer.min(bytes));
        let result = check();
        self.bytes_left.set(outer);
        result
    }

    /// Counts steps. An error means that the check must end.
    pub fn spend(&self, steps: usize) -> Result<(), Cause> {
        let steps = self.steps.get().saturating_add(steps as u64);
        self.steps.set(steps);
        if steps >= self.next_call.get() && self.stopped.get().is_none() {
            self.next_call.set(steps.saturating_add(STEPS_BETWEEN_CALLS));
            self.stopped.set((self.watch)(self.progress.get()));
        }
        match self.stopped.get() {
            Some(cause) => Err(cause),
            None if steps > self.steps_max.get() => Err(Cause::Steps),
            None => Ok(()),
        }
    }

    /// Checks that tables of this total size fit.
    pub(crate) fn fits(&self, bytes: usize) -> Result<(), Cause> {
        if bytes <= self.bytes_left.get() { Ok(()) } else { Err(Cause::Memory) }
    }

    pub(crate) fn report(&self, done: usize, total: usize) {
        self.progress.set(Progress { done, total });
    }
}
