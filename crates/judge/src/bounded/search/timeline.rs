//! A history as the search sees it.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BinaryHeap};

use crate::bounded::search::Machine;
use crate::bounded::session_order::predecessors;
use crate::operation::{Operation, Outcome};

/// An operation that took effect, or may have.
#[derive(Clone, Copy)]
pub(crate) struct Call {
    /// Operations with the same number are interchangeable.
    pub action: u32,
    pub invoked: u32,
    pub response: Option<u32>,
    /// The response of the operation's predecessor in its session, if the two overlap.
    pub after: Option<u32>,
}

/// Returns the distinct actions, and the calls that refer to them. Failed operations are left out,
/// and so are those for which `action` returns nothing.
pub(crate) fn number_actions<'a, O, A: Clone + Ord>(
    operations: &'a [Operation<O>],
    mut action: impl FnMut(&'a Operation<O>) -> Option<A>,
) -> (Vec<A>, Vec<Call>) {
    let (mut numbers, mut actions, mut calls) = (BTreeMap::new(), Vec::new(), Vec::new());
    for (operation, predecessor) in operations.iter().zip(predecessors(operations)) {
        let response = match operation.outcome {
            Outcome::Ok(index) => Some(index),
            Outcome::Unknown => None,
            Outcome::Failed(_) => continue,
        };
        let Some(action) = action(operation) else { continue };
        let action = *numbers.entry(action).or_insert_with_key(|action| {
            actions.push(action.clone());
            actions.len() as u32 - 1
        });
        let after = predecessor.and_then(|at| operations[at].response());
        calls.push(Call { action, invoked: operation.asked, response, after });
    }
    (actions, calls)
}

pub(super) struct Timeline {
    /// Sorted by response. An index in this list is a position.
    pub completed: Vec<Completed>,
    /// The positions, sorted by invocation.
    pub arrivals: Vec<u32>,
    pub timeouts: Vec<Timeouts>,
    pub actions: usize,
    pub slots: usize,
}

#[derive(Clone, Copy)]
pub(super) struct Completed {
    pub action: u32,
    pub invoked: u32,
    pub response: u32,
    /// No two concurrent operations have the same slot.
    pub slot: u32,
    pub only_reads: bool,
    /// The position of the operation that must take effect first, although the two overlap.
    pub predecessor: Option<u32>,
    pub is_predecessor: bool,
}

/// The timed-out operations with one action.
pub(super) struct Timeouts {
    pub action: u32,
    /// Sorted.
    pub invocations: Vec<u32>,
    /// Those with a predecessor: its position, and their invocation. Sorted.
    pub successors: Vec<(u32, u32)>,
    pub useful_until: u32,
}

impl Timeline {
    /// `calls` must be sorted by invocation.
    pub fn new(calls: &[Call], machine: &dyn Machine) -> Timeline {
        let mut completed = Vec::with_capacity(calls.len());
        let mut timeouts: BTreeMap<u32, Vec<u32>> = BTreeMap::new();
        // Each slot with the response that frees it.
        let mut slots: BinaryHeap<Reverse<(u32, u32)>> = BinaryHeap::new();
        for Call { action, invoked, response, .. } in calls.iter().copied() {
            let only_reads = machine.only_reads(action);
            let Some(response) = response else {
                if !only_reads {
                    timeouts.entry(action).or_default().push(invoked);
                }
                continue;
            };
            let is_free = slots.peek().is_some_and(|Reverse((end, _))| *end < invoked);
            let free = if is_free { slots.pop() } else { None };
            let slot = free.map_or(slots.len() as u32, |Reverse((_, slot))| slot);
            slots.push(Reverse((response, slot)));
            completed.push(Completed {
                action,
                invoked,
                response,
                slot,
                only_reads,
                predecessor: None,
                is_predecessor: false,
            });
        }

        completed.sort_unstable_by_key(|operation| operation.response);
        let mut successors = link_predecessors(calls, &mut completed);

        let mut arrivals: Vec<u32> = (0..completed.len() as u32).collect();
        arrivals.sort_by_key(|position| completed[*position as usize].invoked);

        let timeouts = timeouts.into_iter().map(|(action, invocations)| Timeouts {
            action,
            invocations,
            successors: successors.remove(&action).unwrap_or_default(),
            useful_until: machine.useful_until(action),
        });
        let timeouts = timeouts.filter(|group| group.useful_until > group.invocations[0]).collect();

        let actions = calls.iter().map(|call| call.action as usize + 1).max().unwrap_or(0);
        Timeline { completed, arrivals, timeouts, actions, slots: slots.len() }
    }
}

/// Marks predecessors in `completed`, and returns [`Timeouts::successors`] by action.
fn link_predecessors(
    calls: &[Call],
    completed: &mut [Completed],
) -> BTreeMap<u32, Vec<(u32, u32)>> {
    let mut timeouts: BTreeMap<u32, Vec<(u32, u32)>> = BTreeMap::new();
    for call in calls {
        let position = |response| completed.partition_point(|it| it.response < response);
        let Some(predecessor) = call.after.map(position) else { continue };
        match call.response.map(position) {
            Some(own) => completed[own].predecessor = Some(predecessor as u32),
            None => {
                timeouts.entry(call.action).or_default().push((predecessor as u32, call.invoked))
            }
        }
        completed[predecessor].is_predecessor = true;
    }
    timeouts.values_mut().for_each(|successors| successors.sort_unstable());
    timeouts
}
