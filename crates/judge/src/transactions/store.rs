//! Strict serializability as linearizability of the whole store, which needs no distinct values.

use std::collections::BTreeMap;

use crate::bounded::bisect::Finding;
use crate::bounded::search::{Machine, States, number_actions, search};
use crate::budget::Budget;
use crate::hashing::Table;
use crate::operation::{Operation, Outcome};
use crate::transactions::transaction::{Access, Transaction};

/// The content of a key is a number. These stand for what it holds at first, unless that is a value
/// which may be written again, and for all that no read returns or begins with.
const INITIAL: i64 = 0;
const UNOBSERVED: i64 = -1;

#[derive(Clone, Copy)]
enum KeyAction {
    Expect(i64),
    Set(i64),
    Append(i64),
}

struct Store {
    /// By transaction: its steps, each with the index of its key.
    steps: Vec<Vec<(usize, KeyAction)>>,
    /// The content that an element makes of another; a register's values extend `INITIAL`.
    contents: Table<(i64, i64), i64>,
    states: States,
}

/// Searches for a serial order that respects real time, in a prefix that ends at index `until`.
pub fn serial_order(
    transactions: &[Transaction],
    initial: &BTreeMap<u32, i64>,
    until: u32,
    budget: &Budget,
) -> Finding<()> {
    let mut counted: Vec<&Transaction> = transactions
        .iter()
        .filter(|it| it.asked <= until && !matches!(it.outcome, Outcome::Failed(_)))
        .collect();
    counted.sort_by_key(|transaction| transaction.asked);

    let mut keys = Table::default();
    let mut store =
        Store { steps: Vec::new(), contents: Table::default(), states: States::default() };

    let (mut state, mut operations) = (Vec::new(), Vec::new());
    for (transaction, action) in counted.into_iter().zip(0_u32..) {
        let mut steps = Vec::new();
        for access in &transaction.accesses {
            let key = access.key();
            let first = store.content(if key.is_list { None } else { initial.get(&key.number) });
            let index = *keys.entry(key).or_insert_with(|| {
                state.push(first);
                state.len() - 1
            });
            steps.push((
                index,
                match access {
                    Access::Read { version: None, .. } => KeyAction::Expect(first),
                    Access::Read { .. } | Access::ReadList { .. } => {
                        KeyAction::Expect(store.content(access.found()))
                    }
                    Access::Write { version, .. } => KeyAction::Set(store.content([version])),
                    Access::Append { element, .. } => KeyAction::Append(*element),
                },
            ));
        }
        store.steps.push(steps);
        let Transaction { session, asked, outcome, .. } = *transaction;
        operations.push(Operation::new(session, 0, action, asked, outcome));
    }

    let (_, calls) = number_actions(&operations, |it| Some(it.action));
    let state = store.states.number(&state);
    search(&mut store, &calls, state, budget)
}

impl Store {
    fn content<'a>(&mut self, elements: impl IntoIterator<Item = &'a i64>) -> i64 {
        elements.into_iter().fold(INITIAL, |content, element| {
            let next = self.contents.len() as i64 + 1;
            *self.contents.entry((content, *element)).or_insert(next)
        })
    }
}

impl Machine for Store {
    fn step(&mut self, action: u32, state: u64) -> Option<u64> {
        let mut contents = self.states.get(state).to_vec();
        for (key, step) in self.steps[action as usize].iter().copied() {
            contents[key] = match step {
                KeyAction::Expect(content) if content != contents[key] => return None,
                KeyAction::Expect(content) | KeyAction::Set(content) => content,
                KeyAction::Append(element) => {
                    self.contents.get(&(contents[key], element)).copied().unwrap_or(UNOBSERVED)
                }
            };
        }
        Some(self.states.number(&contents))
    }

    fn only_reads(&self, action: u32) -> bool {
        self.steps[action as usize].iter().all(|(_, step)| matches!(step, KeyAction::Expect(_)))
    }

    fn bytes(&self) -> usize {
        self.states.bytes()
    }

    fn cost(&self) -> usize {
        self.states.cost()
    }
}
