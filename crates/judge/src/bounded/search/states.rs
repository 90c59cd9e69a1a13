//! Numbers for states that are lists.

use std::rc::Rc;

use crate::hashing::Table;

/// What a state takes besides its items, in both tables.
const ENTRY_BYTES: usize = 112;

#[derive(Default)]
pub(crate) struct States {
    numbers: Table<Rc<[i64]>, u64>,
    states: Vec<Rc<[i64]>>,
    bytes: usize,
}

impl States {
    pub fn number(&mut self, state: &[i64]) -> u64 {
        if let Some(number) = self.numbers.get(state) {
            return *number;
        }
        let (number, state) = (self.states.len() as u64, Rc::<[i64]>::from(state));
        self.bytes += ENTRY_BYTES + size_of_val(&*state);
        self.numbers.insert(state.clone(), number);
        self.states.push(state);
        number
    }

    pub fn get(&self, number: u64) -> &[i64] {
        &self.states[number as usize]
    }

    pub fn bytes(&self) -> usize {
        self.bytes
    }

    /// The steps that it takes to copy and number a state of average size.
    pub fn cost(&self) -> usize {
        self.bytes / self.states.len().max(1) / 64
    }
}
