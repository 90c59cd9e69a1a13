//! Linearizability of a register without a clock, for the explorer: equivalent histories give equal
//! states, so a violation can be searched for in every schedule.
//!
//! Value a precedes value b if some response had carried a when an operation that wrote or read b
//! was invoked. A history is linearizable if no two values precede each other and no read returns a
//! value whose write was not yet invoked (Gibbons and Korach, 1997).

use std::collections::BTreeMap;
use std::fmt;

use crate::operation::Value;

/// With so many values, those that were replaced long ago are set aside.
const VALUES_MAX: usize = 32;

/// An online linearizability checker for one register. No value may be written twice.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct UntimedRegister {
    /// Values that some response has carried, sorted.
    responded: Vec<Value>,
    /// Each value that somebody has begun to write and no response has carried, with `responded` as
    /// it was when the write was invoked. Sorted.
    writes: Vec<(Value, Vec<Value>)>,
    /// Each open operation by its session, with `responded` as it was when it was invoked. Sorted.
    open: Vec<(u32, Vec<Value>)>,
    /// Pairs of values of which the first was there before the second, sorted.
    before: Vec<(Value, Value)>,
    /// Values that no operation can find any more, each with one that has replaced it.
    past: BTreeMap<Value, Value>,
}

/// Why a response makes the history not linearizable.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Contradiction {
    /// The read returned a value whose write had not been invoked.
    NeverWritten,
    /// The response's value and this one precede each other.
    BothBefore(Value),
    /// Clients update the register or write a value twice, and no order of their operations gives
    /// this result.
    NoWay,
}

impl fmt::Display for Contradiction {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Contradiction::NeverWritten => "not linearizable: the value was never written",
            Contradiction::BothBefore(_) => "not linearizable: two values precede each other",
            Contradiction::NoWay => "not linearizable: no order of updates leads to the value",
        })
    }
}

impl std::error::Error for Contradiction {}

impl UntimedRegister {
    /// Creates a checker for a register that holds `initial`.
    pub fn new(initial: Value) -> UntimedRegister {
        UntimedRegister {
            responded: vec![initial],
            writes: Vec::new(),
            open: Vec::new(),
            before: Vec::new(),
            past: BTreeMap::new(),
        }
    }

    /// Records the invocation of a write.
    pub fn invoke_write(&mut self, session: u32, value: Value) {
        let index = self.writes.partition_point(|(known, _)| *known < value);
        self.writes.insert(index, (value, self.responded.clone()));
        self.invoke_read(session);
    }

    /// Records the invocation of a read.
    pub fn invoke_read(&mut self, session: u32) {
        let index = self.open.partition_point(|(known, _)| *known < session);
        self.open.insert(index, (session, self.responded.clone()));
    }

    /// Records the response of the session's pending operation, with the value that it wrote or
    /// read. Returns an error if the history is no longer linearizable.
    pub fn respond(&mut self, session: u32, value: Value) -> Result<(), Contradiction> {
        let open = self.open.iter().position(|(known, _)| *known == session);
        let Some(at) = open else { return Ok(()) };
        let (_, mut earlier) = self.open.remove(at);
        if let Some(later) = self.past.get(&value) {
            return Err(Contradiction::BothBefore(*later));
        }
        if self.responded.binary_search(&value).is_err() {
            let write = self.writes.iter().position(|(written, _)| *written == value);
            let (_, at_write) = self.writes.remove(write.ok_or(Contradiction::NeverWritten)?);
            earlier.extend(at_write);
            insert(&mut self.responded, value);
        }
        for other in earlier.into_iter().filter(|other| *other != value) {
            insert(&mut self.before, (other, value));
            if self.before.binary_search(&(value, other)).is_ok() {
                return Err(Contradiction::BothBefore(other));
            }
        }
        if self.responded.len() >= VALUES_MAX && self.responded.len().is_power_of_two() {
            self.set_aside();
        }
        Ok(())
    }

    /// Returns the candidates for a read's result: values seen in responses, and those of pending
    /// writes.
    pub fn values(&self) -> impl Iterator<Item = Value> {
        self.responded.iter().copied().chain(self.writes.iter().map(|(value, _)| *value))
    }

    /// Returns the values that the register may hold now, and those of pending writes.
    pub fn last(&self) -> (Vec<Value>, Vec<Value>) {
        let is_replaced = |value: &Value| self.before.iter().any(|(earlier, _)| earlier == value);
        let last = self.responded.iter().copied().filter(|value| !is_replaced(value));
        (last.collect(), self.writes.iter().map(|(value, _)| *value).collect())
    }

    /// Without this a long history would cost more with each response. A value is past if another
    /// one came after it that had been carried by a response when each open operation was invoked.
    /// It can be set aside together with all that were there before it.
    fn set_aside(&mut self) {
        let is_before = |a: Value, b: Value| self.before.binary_search(&(a, b)).is_ok();
        let is_known = |value: &&Value| {
            self.open.iter().all(|(_, responded)| responded.binary_search(value).is_ok())
        };
        let known: Vec<Value> = self.responded.iter().filter(is_known).copied().collect();
        let replaced_by = |value: Value| known.iter().copied().find(|it| is_before(value, *it));
        let values = self.responded.iter();
        let mut past: BTreeMap<Value, Value> =
            values.filter_map(|value| Some((*value, replaced_by(*value)?))).collect();
        loop {
            let stays = |value: &Value| {
                let mut others = self.responded.iter().filter(|other| !past.contains_key(other));
                others.any(|other| is_before(*other, *value))
            };
            let staying: Vec<Value> = past.keys().copied().filter(stays).collect();
            if staying.is_empty() {
                break;
            }
            past.retain(|value, _| staying.binary_search(value).is_err());
        }
        let is_left = |value: &Value| !past.contains_key(value);
        self.responded.retain(is_left);
        self.before.retain(|(a, b)| is_left(a) && is_left(b));
        let writes = self.writes.iter_mut().map(|(_, responded)| responded);
        let open = self.open.iter_mut().map(|(_, responded)| responded);
        writes.chain(open).for_each(|responded| responded.retain(is_left));
        self.past.extend(past);
    }

    /// Records that the session has ended. Its pending operation gets no response, but a write may
    /// still take effect.
    pub fn session_ended(&mut self, session: u32) {
        self.open.retain(|(known, _)| *known != session);
    }
}

/// Adds an item to a sorted list that has it at most once.
pub(super) fn insert<T: Ord>(sorted: &mut Vec<T>, item: T) {
    if let Err(index) = sorted.binary_search(&item) {
        sorted.insert(index, item);
    }
}
