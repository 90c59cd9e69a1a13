//! Finds the first illegal response with a check of prefixes. A prefix is identified by the number
//! of successful responses in it, and all extensions of an illegal prefix must be illegal.

use crate::bounded::decision::{Decision, Undecided, Violated};
use crate::budget::Cause;
use crate::operation::{Operation, Outcome};

/// So often a check's suspicion is followed before the range is simply halved.
const GUESSES_MAX: usize = 6;

/// The successful responses of a history in real-time order, each with its index and operation.
pub(crate) struct Responses(pub Vec<(u32, usize)>);

/// What a check found out about a prefix.
pub(crate) enum Finding<R> {
    Legal,
    Illegal(Illegal<R>),
    /// The check ended early, when it knew the prefix of `explained` responses to be legal.
    Open {
        cause: Cause,
        explained: usize,
    },
}

pub(crate) struct Illegal<R> {
    pub reason: R,
    /// The length of a prefix that is legal.
    pub explained: usize,
    /// The length of a prefix that is probably illegal.
    pub suspect: Option<usize>,
    /// Whether `reason` proves that prefix illegal.
    pub is_proven: bool,
}

impl Responses {
    pub fn new(outcomes: impl Iterator<Item = Outcome>) -> Responses {
        let successful = outcomes.enumerate().filter_map(|(at, outcome)| match outcome {
            Outcome::Ok(index) => Some((index, at)),
            Outcome::Failed(_) | Outcome::Unknown => None,
        });
        let mut responses: Vec<(u32, usize)> = successful.collect();
        responses.sort_unstable();
        Responses(responses)
    }

    pub fn of<A>(operations: &[Operation<A>]) -> Responses {
        Responses::new(operations.iter().map(|operation| operation.outcome))
    }

    /// The length of the prefix that ends with the event at `index`.
    pub fn until(&self, index: u32) -> usize {
        self.0.partition_point(|(response, _)| *response <= index)
    }

    /// The length of the prefix that a decision shows to be legal.
    pub fn explained<R>(&self, decision: &Decision<R>) -> usize {
        let position = |operation| self.0.iter().position(|(_, other)| *other == operation);
        match (decision.open(), decision.violated()) {
            (Some(open), _) => open.explained.and_then(position).map_or(0, |last| last + 1),
            (None, Some(violated)) => position(violated.operation).unwrap_or(0),
            (None, None) => self.0.len(),
        }
    }

    pub fn undecided(&self, cause: Cause, explained: usize) -> Undecided {
        Undecided { cause, explained: explained.checked_sub(1).map(|last| self.0[last].1) }
    }

    /// Checks the whole history, and then shorter prefixes if it is illegal. `check` gets the index
    /// of the prefix's last event.
    pub fn decide<R>(&self, check: impl FnMut(u32) -> Finding<R>) -> Decision<R> {
        self.decide_from(0, &[], check)
    }

    /// Like `decide`, if the prefix of `explained` responses is legal. The prefixes in `first`,
    /// which are sorted, are checked before the whole history.
    pub fn decide_from<R>(
        &self,
        mut explained: usize,
        first: &[usize],
        mut check: impl FnMut(u32) -> Finding<R>,
    ) -> Decision<R> {
        let all = self.0.len();
        let mut open = None;
        for length in first.iter().copied().filter(|length| *length < all).chain([all]) {
            if length <= explained {
                continue;
            }
            match check(self.0[length - 1].0) {
                Finding::Legal => explained = length,
                Finding::Illegal(illegal) => return self.narrow(explained, length, illegal, check),
                Finding::Open { cause, explained: more } => {
                    (open, explained) = (Some(cause), explained.max(more));
                }
            }
        }
        match open {
            Some(cause) if explained < all => Decision::Undecided(self.undecided(cause, explained)),
            _ => Decision::Holds,
        }
    }

    /// Narrows the range between a legal and an illegal prefix down to one response.
    fn narrow<R>(
        &self,
        mut explained: usize,
        mut length: usize,
        mut illegal: Illegal<R>,
        mut check: impl FnMut(u32) -> Finding<R>,
    ) -> Decision<R> {
        // Prefixes up to `skipped` are legal or too hard.
        let (mut skipped, mut open, mut guesses) = (0, None, 0..GUESSES_MAX);
        loop {
            explained = explained.max(illegal.explained);
            if illegal.is_proven {
                length = illegal.suspect.unwrap_or(length);
            }
            let start = explained.max(skipped);
            if start + 1 >= length {
                break;
            }
            let next = if let Some(suspect) = illegal.suspect
                && guesses.next().is_some()
            {
                suspect.clamp(start + 1, length - 1)
            } else {
                start.midpoint(length)
            };
            match check(self.0[next - 1].0) {
                Finding::Legal => explained = next,
                Finding::Illegal(shorter) => (length, illegal) = (next, shorter),
                Finding::Open { cause, explained: more } => {
                    (open, skipped, explained) = (Some(cause), next, explained.max(more));
                }
            }
        }

        let open = if explained + 1 < length { open } else { None };
        Decision::Violated(Violated {
            operation: self.0[length - 1].1,
            reason: illegal.reason,
            earlier: open.map(|cause| self.undecided(cause, explained)),
        })
    }
}
