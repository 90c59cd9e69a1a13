//! Linearizability of queues and stacks.

use crate::bounded::anomaly::Anomaly;
use crate::bounded::bisect::{Finding, Illegal, Responses};
use crate::bounded::decision::Decision;
use crate::bounded::queue::{has_distinct_elements, reordering};
use crate::bounded::search::{Machine, States, number_actions, search};
use crate::bounded::session_order::{has_overlaps, without_overlaps};
use crate::budget::Budget;
use crate::hashing::Table;
use crate::object::{Queue, Stack};
use crate::operation::{Operation, Outcome, history_until};
use crate::verdict::Reason;

/// Checks whether the history of a FIFO queue is linearizable. The queue is empty at first.
///
/// If no element is enqueued twice and no session overlaps itself, this needs no search.
pub fn queue(operations: &[Operation<Queue>], budget: &Budget) -> Decision {
    let step = |action: Queue| match action {
        Queue::Enqueue(element) => CollectionAction::Add(element),
        Queue::Dequeue(found) => CollectionAction::Remove(found),
    };
    check(&steps(operations, step), true, budget)
}

/// Checks whether the history of a stack is linearizable. The stack is empty at first.
pub fn stack(operations: &[Operation<Stack>], budget: &Budget) -> Decision {
    let step = |action: Stack| match action {
        Stack::Push(element) => CollectionAction::Add(element),
        Stack::Pop(found) => CollectionAction::Remove(found),
        Stack::Length(length) => CollectionAction::Length(length),
    };
    check(&steps(operations, step), false, budget)
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum CollectionAction {
    Add(i64),
    Remove(Option<i64>),
    /// A removal without a response.
    RemoveAny,
    Length(usize),
}

fn steps<A: Copy>(
    operations: &[Operation<A>],
    step: impl Fn(A) -> CollectionAction,
) -> Vec<Operation<CollectionAction>> {
    let step =
        |it: &Operation<A>| Operation::new(it.session, 0, step(it.action), it.asked, it.outcome);
    operations.iter().map(step).collect()
}

fn check(operations: &[Operation<CollectionAction>], is_queue: bool, budget: &Budget) -> Decision {
    let responses = Responses::of(operations);
    let illegal = |(index, reason), is_proven| {
        let suspect = Some(responses.until(index));
        Finding::Illegal(Illegal { reason, explained: 0, suspect, is_proven })
    };

    responses.decide(|until| {
        let operations = history_until(operations, until);
        if let Some(found) = surplus(&operations) {
            return illegal(found, true);
        }
        let mut dequeues = Table::default();
        if is_queue && has_distinct_elements(&operations) {
            if let Some(found) = reordering(&operations) {
                return illegal(found, false);
            }
            // The patterns know only real time.
            let is_legal = |all: &[_]| surplus(all).is_none() && reordering(all).is_none();
            if !has_overlaps(&operations) || is_legal(&without_overlaps(&operations)) {
                return Finding::Legal;
            }
            dequeues.extend(operations.iter().filter_map(|it| match (it.action, it.outcome) {
                (CollectionAction::Remove(Some(element)), Outcome::Ok(_)) => Some((element, *it)),
                _ => None,
            }));
        }
        let (steps, calls) = number_actions(&operations, |it| match (it.action, it.outcome) {
            (CollectionAction::Remove(_), Outcome::Unknown) => Some(CollectionAction::RemoveAny),
            (step, _) => Some(step),
        });
        let mut machine = Collection { steps, is_queue, dequeues, states: States::default() };
        let empty = machine.states.number(&[]);
        search(&mut machine, &calls, empty, budget).because(Anomaly::Order(Reason::NoOrder), false)
    })
}

/// The first response with an element that has been removed more often than added.
fn surplus(operations: &[Operation<CollectionAction>]) -> Option<(u32, Anomaly)> {
    // By element: how many are left at most, and the last removal.
    let mut counts: Table<i64, (usize, Option<usize>)> = Table::default();
    let mut invocations = operations.iter().peekable();
    for (index, at) in Responses::of(operations).0 {
        while let Some(next) = invocations.next_if(|next| next.asked < index) {
            if let (CollectionAction::Add(element), Outcome::Ok(_) | Outcome::Unknown) =
                (next.action, next.outcome)
            {
                counts.entry(element).or_default().0 += 1;
            }
        }
        let CollectionAction::Remove(Some(element)) = operations[at].action else { continue };
        let count = counts.entry(element).or_default();
        match *count {
            (0, Some(previous)) => return Some((index, Anomaly::RemovedAgain { previous })),
            (0, None) => {
                let tried = |it: &Operation<CollectionAction>| {
                    it.asked < index && it.action == CollectionAction::Add(element)
                };
                let failed = operations.iter().rposition(tried);
                return Some((index, Anomaly::NeverAdded { element, failed }));
            }
            (left, _) => *count = (left - 1, Some(at)),
        }
    }
    None
}

struct Collection {
    steps: Vec<CollectionAction>,
    is_queue: bool,
    /// The dequeue that returned each element, if the elements are distinct.
    dequeues: Table<i64, Operation<CollectionAction>>,
    states: States,
}

impl Collection {
    /// Whether `element` is dequeued before one of the `older` ones. The search would find that out
    /// only after trying all orders of the enqueues in between.
    fn overtakes(&self, element: i64, older: &[i64]) -> bool {
        let Some(own) = self.dequeues.get(&element) else { return false };
        older.iter().filter_map(|older| self.dequeues.get(older)).any(|other| {
            own.response() < Some(other.asked)
                || own.session == other.session
                    && own.asked < other.asked
                    && own.response() < other.response()
        })
    }
}

impl Machine for Collection {
    fn step(&mut self, action: u32, state: u64) -> Option<u64> {
        let elements = self.states.get(state);
        let removed = if self.is_queue { elements.split_first() } else { elements.split_last() };
        let next = match (self.steps[action as usize], removed) {
            (CollectionAction::Add(element), _) if self.overtakes(element, elements) => {
                return None;
            }
            (CollectionAction::Add(element), _) => [elements, &[element]].concat(),
            (CollectionAction::Length(length), _) => {
                return (length == elements.len()).then_some(state);
            }
            (CollectionAction::Remove(None) | CollectionAction::RemoveAny, None) => {
                return Some(state);
            }
            (CollectionAction::Remove(Some(found)), Some((next, rest))) if found == *next => {
                rest.to_vec()
            }
            (CollectionAction::RemoveAny, Some((_, rest))) => rest.to_vec(),
            (CollectionAction::Remove(_), _) => return None,
        };
        Some(self.states.number(&next))
    }

    fn only_reads(&self, action: u32) -> bool {
        matches!(
            self.steps[action as usize],
            CollectionAction::Remove(None) | CollectionAction::Length(_)
        )
    }

    fn grows_state(&self, action: u32) -> bool {
        matches!(self.steps[action as usize], CollectionAction::Add(_))
    }

    fn bytes(&self) -> usize {
        self.states.bytes()
    }

    fn cost(&self) -> usize {
        self.states.cost()
    }
}
