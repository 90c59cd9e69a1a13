//! Linearizability of several objects together. It is local to each (Herlihy and Wing, 1990) only
//! while real-time order implies the order within sessions.

use std::collections::BTreeMap;

use crate::bounded::anomaly::Anomaly;
use crate::bounded::bisect::{Finding, Responses};
use crate::bounded::decision::Decision;
use crate::bounded::register::{by_precedence, register};
use crate::bounded::search::{Machine, States, number_actions, search};
use crate::bounded::session_order::{predecessors, without_overlaps};
use crate::budget::Budget;
use crate::object::{CasRegister, Object};
use crate::operation::{Operation, Outcome, Value, history_until};
use crate::search::by_key;
use crate::verdict::Reason;

/// Checks a history whose keys have each passed `check_key`. A key is an index into `initial`.
pub fn across_keys<O: Object>(
    operations: &[Operation<O>],
    initial: &[O::State],
    check_key: impl Fn(&[Operation<O>], &O::State) -> Decision,
    budget: &Budget,
) -> Decision {
    if holds_key_by_key(operations, initial, check_key) {
        return Decision::Holds;
    }
    by_product(operations, initial, budget)
}

/// Like [`across_keys`], for registers. It rarely needs a long search if their values are distinct.
pub fn across_registers(
    operations: &[Operation<CasRegister>],
    initial: &[Value],
    budget: &Budget,
) -> Decision {
    if holds_key_by_key(operations, initial, |key, value| register(key, *value, budget)) {
        return Decision::Holds;
    }
    let values = (0..).zip(initial.iter().copied()).collect();
    Responses::of(operations).decide(|until| {
        let prefix = history_until(operations, until);
        by_precedence(&prefix, |it| it.key, &values, budget)
            .unwrap_or_else(|| search_product(prefix, initial, budget))
    })
}

/// Whether the keys' own linearizations are known to combine into one.
fn holds_key_by_key<O: Object>(
    operations: &[Operation<O>],
    initial: &[O::State],
    check_key: impl Fn(&[Operation<O>], &O::State) -> Decision,
) -> bool {
    let is_local = (predecessors(operations).into_iter().zip(operations))
        .all(|(previous, next)| previous.is_none_or(|at| operations[at].key == next.key));
    let holds = |(_, of_key): &(_, Vec<Operation<O>>)| {
        check_key(of_key, &initial[of_key[0].key as usize]) == Decision::Holds
    };
    is_local || by_key(&without_overlaps(operations)).iter().all(holds)
}

/// Checks any history by searching the states of all its keys together.
pub(crate) fn by_product<O: Object>(
    operations: &[Operation<O>],
    initial: &[O::State],
    budget: &Budget,
) -> Decision {
    Responses::of(operations)
        .decide(|until| search_product(history_until(operations, until), initial, budget))
}

fn search_product<O: Object>(
    mut operations: Vec<Operation<O>>,
    initial: &[O::State],
    budget: &Budget,
) -> Finding<Anomaly> {
    operations.retain(|it| !matches!(it.outcome, Outcome::Failed(_)));
    let mut numbers = 0..operations.len();
    let (_, calls) = number_actions(&operations, |_| numbers.next());
    let mut product = Product {
        operations,
        states: Vec::new(),
        numbers: BTreeMap::new(),
        bytes: 0,
        tuples: States::default(),
    };
    let first: Vec<i64> = initial.iter().map(|state| product.number(state.clone())).collect();
    let first = product.tuples.number(&first);
    search(&mut product, &calls, first, budget).because(Anomaly::Order(Reason::NoOrder), true)
}

/// All keys as one machine. An action is an operation, and a state has a number for each key.
struct Product<O: Object> {
    operations: Vec<Operation<O>>,
    /// The states of single keys by number, the inverse, and the memory that both take.
    states: Vec<O::State>,
    numbers: BTreeMap<O::State, i64>,
    bytes: usize,
    tuples: States,
}

impl<O: Object> Product<O> {
    fn number(&mut self, state: O::State) -> i64 {
        *self.numbers.entry(state).or_insert_with_key(|state| {
            self.bytes += 2 * (size_of_val(state) + O::heap_bytes(state));
            self.states.push(state.clone());
            self.states.len() as i64 - 1
        })
    }
}

impl<O: Object> Machine for Product<O> {
    fn step(&mut self, action: u32, state: u64) -> Option<u64> {
        let operation = &self.operations[action as usize];
        let key = operation.key as usize;
        let next = O::apply(operation, &self.states[self.tuples.get(state)[key] as usize])?;
        let mut tuple = self.tuples.get(state).to_vec();
        tuple[key] = self.number(next);
        Some(self.tuples.number(&tuple))
    }

    fn only_reads(&self, action: u32) -> bool {
        let operation = &self.operations[action as usize];
        operation.outcome != Outcome::Unknown && operation.action.only_reads()
    }

    fn grows_state(&self, _action: u32) -> bool {
        // A register's state is one value, and all others are on the heap.
        std::mem::needs_drop::<O::State>()
    }

    fn key(&self, action: u32) -> Option<u32> {
        Some(self.operations[action as usize].key)
    }

    fn bytes(&self) -> usize {
        self.bytes + self.tuples.bytes()
    }

    fn cost(&self) -> usize {
        self.tuples.cost()
    }
}
