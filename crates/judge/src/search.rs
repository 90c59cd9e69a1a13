//! Linearizability and sequential consistency of any [`Object`], by search: Wing and Gong, "Testing
//! and Verifying Concurrent Objects", 1993, with Lowe's memoisation ("Testing for Linearizability",
//! 2017), key by key (Horn and Kroening, 2015). The problem is NP-complete, so the search has a
//! limit, at which the verdict is [`Verdict::NotDecided`].
//!
//! # Invariants
//!
//! 1. Each lane is done from its front, so a count for each lane and the states of the keys are all
//!    that the rest of the search depends on. That is why a point that was met before is skipped.
//! 2. The order so far has exactly the operations that its point counts as done, and the stack has
//!    one list of choices for each of them.
//! 3. In a timed search, no operation comes before one that responded before its invocation.
//! 4. An order is complete when it has every operation with a response. One whose outcome is
//!    unknown may be missing, because it may never have happened.

mod by_responses;

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use crate::bounded::session_order::has_overlaps;
use crate::budget::Budget;
use crate::lookahead::Lookahead;
use crate::object::Object;
use crate::operation::{Operation, Outcome, history_until};
use crate::verdict::{Break, Reason, Verdict};

/// A search is given up when it has met so many points, or so many for each operation.
const POINTS_MAX: usize = 100_000;
const POINTS_PER_OPERATION: usize = 4;

/// Checks whether the history is linearizable. `operations` must be sorted by invocation. `initial`
/// holds the initial states of keys; all others start with the default state.
pub fn linearizable<O: Object>(
    operations: &[Operation<O>],
    initial: &BTreeMap<u32, O::State>,
) -> Verdict {
    let mut first: Option<(u32, Break)> = None;
    let mut is_decided = true;
    for (names, operations) in by_key(operations) {
        match judge(&operations, initial, true, &Budget::unlimited()) {
            Verdict::Holds => {}
            Verdict::NotDecided => is_decided = false,
            Verdict::Broken(Break { operation, reason }) => {
                let index = responded(&operations[operation]).unwrap_or(u32::MAX);
                if first.as_ref().is_none_or(|(first, _)| index < *first) {
                    first = Some((index, Break { operation: names[operation], reason }));
                }
            }
        }
    }
    match first {
        Some((_, broken)) => Verdict::Broken(broken),
        None if is_decided => Verdict::Holds,
        None => Verdict::NotDecided,
    }
}

/// Checks whether the history is sequentially consistent. The arguments are those of
/// [`linearizable`].
pub fn sequential<O: Object>(
    operations: &[Operation<O>],
    initial: &BTreeMap<u32, O::State>,
) -> Verdict {
    judge(operations, initial, false, &Budget::unlimited())
}

/// An order that explains all responses, the operations of each key in turn; as much of it as was
/// found.
pub(super) fn order<O: Object>(
    operations: &[Operation<O>],
    initial: &BTreeMap<u32, O::State>,
) -> Vec<usize> {
    let mut order = Vec::new();
    for (names, operations) in by_key(operations) {
        if let Found::Order(found) =
            Search::new(&operations, true, &Budget::unlimited()).run(initial)
        {
            order.extend(found.into_iter().map(|operation| names[operation]));
        }
    }
    order
}

/// The results that an operation could legally have returned.
pub struct Responses<T> {
    /// The legal results that were found.
    pub some: Vec<T>,
    /// Whether there are known to be no others.
    pub are_all: bool,
}

/// Returns up to `count` different results with which the history would be linearizable up to the
/// response of `operation`. `response` computes the operation's result in a state. All operations
/// must have the same key.
pub fn responses_at<O: Object, T: PartialEq>(
    operations: &[Operation<O>],
    initial: &BTreeMap<u32, O::State>,
    operation: usize,
    count: usize,
    response: impl Fn(&O::State) -> T,
) -> Responses<T> {
    responses_within(operations, initial, operation, count, response, &Budget::unlimited())
}

/// Like [`responses_at`], but returns the results found so far when the budget is used up.
pub fn responses_within<O: Object, T: PartialEq>(
    operations: &[Operation<O>],
    initial: &BTreeMap<u32, O::State>,
    operation: usize,
    count: usize,
    response: impl Fn(&O::State) -> T,
    budget: &Budget,
) -> Responses<T> {
    let mut responses = Responses { some: Vec::new(), are_all: false };
    let index = responded(&operations[operation]).unwrap_or(u32::MAX);
    let history = history_until(operations, index);

    // This search follows real time alone, and would allow what a session's order rules out.
    if has_overlaps(&history) {
        return responses;
    }

    while responses.some.len() < count {
        let mut search = Search::new(&history, true, budget);
        let is_refused = |state: &O::State| responses.some.contains(&response(state));
        search.free = Some(Free { operation, is_refused: &is_refused });
        let order = match search.decide(initial) {
            Found::Order(order) => order,
            found => {
                responses.are_all = matches!(found, Found::Nothing { .. });
                break;
            }
        };
        let mut state = initial.get(&operations[operation].key).cloned().unwrap_or_default();
        for earlier in order.into_iter().take_while(|earlier| *earlier != operation) {
            state = O::apply(&history[earlier], &state).unwrap_or(state);
        }
        responses.some.push(response(&state));
    }
    responses
}

/// The operations of each key, with their indices in the history.
pub(super) fn by_key<O: Clone>(
    operations: &[Operation<O>],
) -> Vec<(Vec<usize>, Vec<Operation<O>>)> {
    let mut by_key: BTreeMap<u32, (Vec<usize>, Vec<Operation<O>>)> = BTreeMap::new();
    for (at, operation) in operations.iter().enumerate() {
        let (names, operations) = by_key.entry(operation.key).or_default();
        names.push(at);
        operations.push(operation.clone());
    }
    by_key.into_values().collect()
}

/// Finds the first response that no order explains, by bisection. What a later response tells of an
/// operation that is still open counts only from that response on.
pub(super) fn judge<O: Object>(
    operations: &[Operation<O>],
    initial: &BTreeMap<u32, O::State>,
    is_timed: bool,
    budget: &Budget,
) -> Verdict {
    let furthest = match Search::new(operations, is_timed, budget).decide(initial) {
        Found::Order(_) | Found::SomeOrder => return Verdict::Holds,
        Found::GaveUp => return Verdict::NotDecided,
        Found::Nothing { furthest } => furthest,
    };

    let mut responses: Vec<(u32, usize)> = Vec::new();
    for (at, operation) in operations.iter().enumerate() {
        responses.extend(responded(operation).map(|index| (index, at)));
    }
    responses.sort_unstable();

    let is_broken = |at: usize| {
        let history = history_until(operations, responses[at].0);
        matches!(Search::new(&history, is_timed, budget).decide(initial), Found::Nothing { .. })
    };
    // Mostly it is the one that the search did not get past.
    let mut start = responses.partition_point(|response| *response < furthest);
    let mut end = if is_broken(start) { start } else { responses.len() - 1 };

    while start < end {
        let middle = start.midpoint(end);
        if is_broken(middle) {
            end = middle;
        } else {
            start = middle + 1;
        }
    }
    Verdict::Broken(Break { operation: responses[end].1, reason: Reason::NoOrder })
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Found {
    Order(Vec<usize>),
    /// There is an order, but it was not kept.
    SomeOrder,
    /// There is no order. None of those that respect real-time order gets past this response.
    Nothing {
        furthest: (u32, usize),
    },
    GaveUp,
}

/// Operations of which each ends before the next begins.
struct Lane {
    operations: Vec<usize>,
    /// The lane begins when another one has come so far.
    after: Option<(usize, usize)>,
}

struct Search<'a, O: Object> {
    operations: &'a [Operation<O>],
    lanes: Vec<Lane>,
    /// The keys, sorted, as their states are.
    keys: Vec<u32>,
    /// Whether operations that do not overlap keep their order.
    is_timed: bool,
    lookahead: Lookahead,
    free: Option<Free<'a, O::State>>,
    budget: &'a Budget<'a>,
}

/// An operation that may have any response, but not in these states.
struct Free<'a, S> {
    operation: usize,
    is_refused: &'a dyn Fn(&S) -> bool,
}

/// What has been done, and what became of it.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Point<S> {
    /// By lane: how many of its operations have been done.
    done: Vec<usize>,
    states: Vec<S>,
}

impl<'a, O: Object> Search<'a, O> {
    fn new(
        operations: &'a [Operation<O>],
        is_timed: bool,
        budget: &'a Budget<'a>,
    ) -> Search<'a, O> {
        let lanes = if is_timed { lanes_by_time(operations) } else { lanes_by_session(operations) };
        let in_lanes: Vec<&[usize]> = lanes.iter().map(|lane| &lane.operations[..]).collect();
        let lookahead = Lookahead::new(operations, &in_lanes);
        let mut keys: Vec<u32> = operations.iter().map(|operation| operation.key).collect();
        keys.sort_unstable();
        keys.dedup();
        Search { operations, lanes, keys, is_timed, lookahead, free: None, budget }
    }

    /// Pays for the successors of a point. `bytes` adds up what the points of a search take.
    fn can_afford(&self, point: &Point<O::State>, successors: usize, bytes: &mut usize) -> bool {
        let states = point.states.iter().map(|state| size_of_val(state) + O::heap_bytes(state));
        let each = 2 * size_of_val(point) + size_of_val(&point.done[..]) + states.sum::<usize>();
        *bytes = bytes.saturating_add((successors + 1).saturating_mul(each));
        let steps = self.lanes.len() + (successors + 1).saturating_mul(each / 32);
        self.budget.fits(*bytes).and_then(|()| self.budget.spend(steps)).is_ok()
    }

    /// Nothing has been done yet.
    fn start(&self, initial: &BTreeMap<u32, O::State>) -> Point<O::State> {
        let states = self.keys.iter().map(|key| initial.get(key).cloned().unwrap_or_default());
        Point { done: vec![0; self.lanes.len()], states: states.collect() }
    }

    /// Finds out whether there is an order. In depth that is soon found if there is one.
    fn decide(&self, initial: &BTreeMap<u32, O::State>) -> Found {
        match self.run(initial) {
            Found::GaveUp if self.is_timed => by_responses::run(self, initial),
            found => found,
        }
    }

    /// Searches depth first.
    fn run(&self, initial: &BTreeMap<u32, O::State>) -> Found {
        let mut point = self.start(initial);
        let mut met = BTreeSet::new();
        let mut furthest = (0, 0);
        let mut order = Vec::new();

        // What could come first, and then after each operation of the order.
        let (mut choices, mut bytes) = (Vec::new(), 0);
        while let Some(response) = self.next_response(&point) {
            debug_assert_eq!(order.len(), point.done.iter().sum::<usize>());
            debug_assert_eq!(order.len(), choices.len());
            furthest = if self.is_timed { response.max(furthest) } else { furthest };
            let next = self.next(&point);
            if !self.can_afford(&point, next.len(), &mut bytes) {
                return Found::GaveUp;
            }
            choices.push(next);
            point = loop {
                let Some(choice) = choices.last_mut() else { return Found::Nothing { furthest } };
                match choice.pop() {
                    Some((operation, next)) if met.insert(next.clone()) => {
                        order.push(operation);
                        break next;
                    }
                    Some(_) => {}
                    None => {
                        choices.pop();
                        order.pop();
                    }
                }
            };
            if met.len() > POINTS_MAX.max(POINTS_PER_OPERATION * self.operations.len()) {
                return Found::GaveUp;
            }
        }

        debug_assert!(self.has_every_response(&order));
        debug_assert!(!self.is_timed || self.keeps_real_time(&order));
        Found::Order(order)
    }

    fn has_every_response(&self, order: &[usize]) -> bool {
        let ordered = order.iter().filter_map(|at| responded(&self.operations[*at]));
        ordered.count() == self.operations.iter().filter_map(responded).count()
    }

    fn keeps_real_time(&self, order: &[usize]) -> bool {
        let mut latest_invocation = 0;
        order.iter().map(|at| &self.operations[*at]).all(|operation| {
            let is_in_time = responded(operation).is_none_or(|index| index >= latest_invocation);
            latest_invocation = latest_invocation.max(operation.asked);
            is_in_time
        })
    }

    /// The first response that is still to come, and its operation.
    fn next_response(&self, point: &Point<O::State>) -> Option<(u32, usize)> {
        let next = self.lanes.iter().zip(&point.done);
        let next = next.filter_map(|(lane, done)| lane.operations.get(*done));
        next.filter_map(|next| Some((responded(&self.operations[*next])?, *next))).min()
    }

    fn apply(&self, chosen: usize, state: &O::State) -> Option<O::State> {
        let operation = &self.operations[chosen];
        match &self.free {
            Some(free) if free.operation == chosen => {
                let pending = Operation { outcome: Outcome::Unknown, ..operation.clone() };
                if (free.is_refused)(state) { None } else { O::apply(&pending, state) }
            }
            _ => O::apply(operation, state),
        }
    }

    /// Whether some response that is still to come can't be found any more.
    fn is_lost(&self, point: &Point<O::State>) -> bool {
        let mut reads = self.lookahead.next_reads(&point.done);
        reads.any(|read| {
            let Operation { key, action, .. } = &self.operations[read];
            let key = self.keys.partition_point(|other| other < key);
            let is_free = self.free.as_ref().is_some_and(|free| free.operation == read);
            !is_free
                && !action.may_come_from(&point.states[key])
                && !self.lookahead.may_be_reset(read, &point.done)
        })
    }

    /// What can be done next, and what becomes of it. An operation that only reads stands in no
    /// other's way, so it comes at once. One without a response need not come while it changes
    /// nothing.
    fn next(&self, point: &Point<O::State>) -> Vec<(usize, Point<O::State>)> {
        let first_response = if self.is_timed { self.next_response(point) } else { None };
        let mut next: Vec<(usize, Point<O::State>)> = Vec::new();

        for (at, lane) in self.lanes.iter().enumerate() {
            let Some(chosen) = lane.operations.get(point.done[at]).copied() else { continue };
            let operation = &self.operations[chosen];
            let is_late = first_response.is_some_and(|(index, _)| operation.asked > index);
            if is_late || lane.after.is_some_and(|(other, done)| point.done[other] < done) {
                continue;
            }
            let key = self.keys.partition_point(|key| *key < operation.key);
            let Some(state) = self.apply(chosen, &point.states[key]) else { continue };
            let has_response = operation.outcome != Outcome::Unknown;
            // Of several equal ones, any will do.
            let is_double = |(other, after): &(usize, Point<O::State>)| {
                let other = &self.operations[*other];
                other.outcome == Outcome::Unknown
                    && (other.key, &other.action) == (operation.key, &operation.action)
                    && after.states[key] == state
            };
            if !has_response && (state == point.states[key] || next.iter().any(is_double)) {
                continue;
            }
            let mut after = point.clone();
            after.done[at] += 1;
            after.states[key] = state;
            if has_response && operation.action.only_reads() {
                return vec![(chosen, after)];
            }
            if self.is_lost(&after) {
                continue;
            }
            next.push((chosen, after));
        }

        // The last one is tried first: the one whose response comes soonest.
        next.sort_by_key(|(chosen, _)| responded(&self.operations[*chosen]).map(Reverse));
        next
    }
}

/// As few lanes as there are operations at the same time. One without a response never ends.
fn lanes_by_time<O>(operations: &[Operation<O>]) -> Vec<Lane> {
    let mut lanes: Vec<Lane> = Vec::new();
    for (at, operation) in operations.iter().enumerate().filter(|(_, next)| can_happen(next)) {
        let has_ended = |lane: &&mut Lane| {
            let last = lane.operations.last().and_then(|last| responded(&operations[*last]));
            last.is_some_and(|index| index < operation.asked)
        };
        match lanes.iter_mut().find(has_ended) {
            Some(lane) => lane.operations.push(at),
            None => lanes.push(Lane { operations: vec![at], after: None }),
        }
    }
    lanes
}

/// A lane for each session, and one for each operation without a response: the session may have
/// gone on before that happened.
fn lanes_by_session<O>(operations: &[Operation<O>]) -> Vec<Lane> {
    let mut lanes: Vec<Lane> = Vec::new();
    let mut by_session = BTreeMap::new();
    for (at, operation) in operations.iter().enumerate().filter(|(_, next)| can_happen(next)) {
        let session = *by_session.entry(operation.session).or_insert_with(|| {
            lanes.push(Lane { operations: Vec::new(), after: None });
            lanes.len() - 1
        });
        if operation.outcome == Outcome::Unknown {
            let after = Some((session, lanes[session].operations.len()));
            lanes.push(Lane { operations: vec![at], after });
        } else {
            lanes[session].operations.push(at);
        }
    }
    lanes
}

fn can_happen<O>(operation: &Operation<O>) -> bool {
    !matches!(operation.outcome, Outcome::Failed(_))
}

fn responded<O>(operation: &Operation<O>) -> Option<u32> {
    match operation.outcome {
        Outcome::Ok(index) => Some(index),
        Outcome::Failed(_) | Outcome::Unknown => None,
    }
}
