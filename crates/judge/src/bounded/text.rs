//! Linearizability of a string that can be replaced and appended to.
//!
//! Only strings that some read begins with can matter. Such a state is the first of those reads in
//! sorted order and a length, and all other strings are one state.

use crate::bounded::anomaly::Anomaly;
use crate::bounded::bisect::Responses;
use crate::bounded::decision::Decision;
use crate::bounded::search::{Machine, number_actions, search};
use crate::budget::Budget;
use crate::object::Text;
use crate::operation::{Operation, Outcome, history_until};
use crate::verdict::Reason;

const EMPTY: u64 = 0;
const UNOBSERVED: u64 = u64::MAX - 1;
const ANY: u64 = u64::MAX;

/// Checks whether the history of a string is linearizable.
pub fn text(operations: &[Operation<Text>], initial: &str, budget: &Budget) -> Decision {
    let steps = operations.iter().map(|operation| {
        let action = match &operation.action {
            Text::Get(found) => (Kind::Get, found.as_bytes()),
            Text::Put(text) => (Kind::Put, text.as_bytes()),
            Text::Append(text) => (Kind::Append, text.as_bytes()),
        };
        Operation::new(operation.session, 0, action, operation.asked, operation.outcome)
    });
    let steps: Vec<Operation<TextAction>> = steps.collect();
    Responses::of(operations).decide(|until| {
        let operations = history_until(&steps, until);
        let is_known =
            |it: &Operation<TextAction>| it.action.0 != Kind::Get || it.outcome != Outcome::Unknown;
        let (steps, calls) = number_actions(&operations, |it| is_known(it).then_some(it.action));
        let reads = steps.iter().filter(|(kind, _)| *kind == Kind::Get);
        let mut reads: Vec<&[u8]> = reads.map(|(_, found)| *found).collect();
        reads.sort_unstable();
        let mut machine = Prefixes { steps, reads };
        let initial = machine.append(EMPTY, initial.as_bytes());
        search(&mut machine, &calls, initial, budget).because(Anomaly::Order(Reason::NoOrder), true)
    })
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Kind {
    Get,
    Put,
    Append,
}

type TextAction<'a> = (Kind, &'a [u8]);

struct Prefixes<'a> {
    steps: Vec<TextAction<'a>>,
    /// What reads returned, sorted.
    reads: Vec<&'a [u8]>,
}

impl Prefixes<'_> {
    /// The string of a state, if some read begins with it.
    fn text(&self, state: u64) -> Option<&[u8]> {
        self.reads.get((state >> 32) as usize)?.get(..state as u32 as usize)
    }

    fn append(&self, state: u64, suffix: &[u8]) -> u64 {
        let Some(prefix) = self.text(state) else { return state.max(UNOBSERVED) };
        let first = (state >> 32) as usize;
        let is_before = |read: &&[u8]| read.strip_prefix(prefix).is_some_and(|rest| rest < suffix);
        let first = first + self.reads[first..].partition_point(is_before);
        match self.reads.get(first).and_then(|read| read.strip_prefix(prefix)) {
            Some(rest) if rest.starts_with(suffix) => {
                (first as u64) << 32 | (prefix.len() + suffix.len()) as u64
            }
            _ => UNOBSERVED,
        }
    }
}

impl Machine for Prefixes<'_> {
    fn step(&mut self, action: u32, state: u64) -> Option<u64> {
        match self.steps[action as usize] {
            (Kind::Get, found) => {
                (state == ANY || self.text(state) == Some(found)).then_some(state)
            }
            (Kind::Put, text) => Some(self.append(EMPTY, text)),
            (Kind::Append, text) => Some(self.append(state, text)),
        }
    }

    fn only_reads(&self, action: u32) -> bool {
        self.steps[action as usize].0 == Kind::Get
    }

    fn any_state(&self) -> Option<u64> {
        Some(ANY)
    }
}
