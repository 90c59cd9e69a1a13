//! Linearizability of a register without any clock, for the explorer: equal pasts give equal
//! values, so "not linearizable" can be searched for in every schedule.
//!
//! One value was there before another if some answer had carried it when an operation asked that
//! wrote or found the other. A history is linearizable if no two values are before each other and
//! nothing is found that nobody had begun to write (Gibbons and Korach, 1997).

use std::collections::BTreeMap;

use crate::operation::Value;

/// With so many values, those that were replaced long ago are set aside.
const VALUES_MAX: usize = 32;

/// The history of one register. No value may be written twice.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct UntimedRegister {
    /// Values that some answer has carried, sorted.
    answered: Vec<Value>,
    /// Each value that somebody has begun to write and no answer has carried, with `answered` as it
    /// was when the write was asked. Sorted.
    writes: Vec<(Value, Vec<Value>)>,
    /// Each open operation by its session, with `answered` as it was when it was asked. Sorted.
    open: Vec<(u32, Vec<Value>)>,
    /// Pairs of values of which the first was there before the second, sorted.
    before: Vec<(Value, Value)>,
    /// Values that no operation can find any more, each with one that has replaced it.
    past: BTreeMap<Value, Value>,
}

/// Why no order explains an answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Contradiction {
    /// The value was found, and nobody had begun to write it.
    NeverWritten,
    /// The answer's value was there before this one, and this one before it.
    BothBefore(Value),
    /// Clients change the value or write one twice, and no order of that leads to this one.
    NoWay,
}

impl UntimedRegister {
    pub fn new(initial: Value) -> UntimedRegister {
        UntimedRegister {
            answered: vec![initial],
            writes: Vec::new(),
            open: Vec::new(),
            before: Vec::new(),
            past: BTreeMap::new(),
        }
    }

    /// A session asks to write the value.
    pub fn write_asked(&mut self, session: u32, value: Value) {
        let place = self.writes.partition_point(|(known, _)| *known < value);
        self.writes.insert(place, (value, self.answered.clone()));
        self.read_asked(session);
    }

    pub fn read_asked(&mut self, session: u32) {
        let place = self.open.partition_point(|(known, _)| *known < session);
        self.open.insert(place, (session, self.answered.clone()));
    }

    /// The session's operation was answered: it has written the value, or found it.
    pub fn answered(&mut self, session: u32, value: Value) -> Result<(), Contradiction> {
        let open = self.open.iter().position(|(known, _)| *known == session);
        let Some(at) = open else { return Ok(()) };
        let (_, mut earlier) = self.open.remove(at);
        if let Some(later) = self.past.get(&value) {
            return Err(Contradiction::BothBefore(*later));
        }
        if self.answered.binary_search(&value).is_err() {
            let write = self.writes.iter().position(|(written, _)| *written == value);
            let (_, at_write) = self.writes.remove(write.ok_or(Contradiction::NeverWritten)?);
            earlier.extend(at_write);
            insert(&mut self.answered, value);
        }
        for other in earlier.into_iter().filter(|other| *other != value) {
            insert(&mut self.before, (other, value));
            if self.before.binary_search(&(value, other)).is_ok() {
                return Err(Contradiction::BothBefore(other));
            }
        }
        if self.answered.len() >= VALUES_MAX && self.answered.len().is_power_of_two() {
            self.set_aside();
        }
        Ok(())
    }

    /// The values that a read may have found.
    pub fn values(&self) -> impl Iterator<Item = Value> {
        self.answered.iter().copied().chain(self.writes.iter().map(|(value, _)| *value))
    }

    /// The values that may be there now, and those that may still be written.
    pub fn last(&self) -> (Vec<Value>, Vec<Value>) {
        let is_replaced = |value: &Value| self.before.iter().any(|(earlier, _)| earlier == value);
        let last = self.answered.iter().copied().filter(|value| !is_replaced(value));
        (last.collect(), self.writes.iter().map(|(value, _)| *value).collect())
    }

    /// Without this a long history would cost more with each answer. A value is past if another one
    /// came after it that had been carried by an answer when each open operation was asked. It can
    /// be set aside together with all that were there before it.
    fn set_aside(&mut self) {
        let is_before = |a: Value, b: Value| self.before.binary_search(&(a, b)).is_ok();
        let is_known = |value: &&Value| {
            self.open.iter().all(|(_, answered)| answered.binary_search(value).is_ok())
        };
        let known: Vec<Value> = self.answered.iter().filter(is_known).copied().collect();
        let replaced_by = |value: Value| known.iter().copied().find(|it| is_before(value, *it));
        let values = self.answered.iter();
        let mut past: BTreeMap<Value, Value> =
            values.filter_map(|value| Some((*value, replaced_by(*value)?))).collect();
        loop {
            let stays = |value: &Value| {
                let mut others = self.answered.iter().filter(|other| !past.contains_key(other));
                others.any(|other| is_before(*other, *value))
            };
            let staying: Vec<Value> = past.keys().copied().filter(stays).collect();
            if staying.is_empty() {
                break;
            }
            past.retain(|value, _| staying.binary_search(value).is_err());
        }
        let is_left = |value: &Value| !past.contains_key(value);
        self.answered.retain(is_left);
        self.before.retain(|(a, b)| is_left(a) && is_left(b));
        let writes = self.writes.iter_mut().map(|(_, answered)| answered);
        let open = self.open.iter_mut().map(|(_, answered)| answered);
        writes.chain(open).for_each(|answered| answered.retain(is_left));
        self.past.extend(past);
    }

    /// The session is gone, and its open operation with it: nobody will hear the answer.
    pub fn session_ended(&mut self, session: u32) {
        self.open.retain(|(known, _)| *known != session);
    }
}

/// Adds an item to a sorted list that has it at most once.
pub(super) fn insert<T: Ord>(sorted: &mut Vec<T>, item: T) {
    if let Err(place) = sorted.binary_search(&item) {
        sorted.insert(place, item);
    }
}
