//! Sequential specifications of shared objects, for the checkers in [`search`](crate::search).

use std::collections::VecDeque;

use crate::operation::{Action, Operation, Outcome, Value};

/// The sequential specification of an object, implemented on the type of its operations.
///
/// A value holds both the arguments and the result. The result must be ignored if the operation's
/// outcome is [`Outcome::Unknown`].
pub trait Object: Clone + PartialEq {
    /// The state of the object. The default is its initial state.
    type State: Clone + Default + Ord;

    /// Whether the state only grows until it is replaced as a whole. The search then prunes orders
    /// with [`Object::may_come_from`] and [`Object::begins_with`].
    const GROWS: bool = false;

    /// Returns the state after the operation, or `None` if its result is illegal in `state`.
    fn apply(operation: &Operation<Self>, state: &Self::State) -> Option<Self::State>;

    /// Returns whether the operation, with this result, leaves every state unchanged.
    fn only_reads(&self) -> bool;

    /// Returns the memory that a state has allocated, for searches with a limit on memory.
    fn heap_bytes(_state: &Self::State) -> usize {
        0
    }

    /// Returns whether `state` can grow into what this operation returned.
    fn may_come_from(&self, _state: &Self::State) -> bool {
        true
    }

    /// Returns whether `other` replaces the whole state with a prefix of what this operation
    /// returned.
    fn begins_with(&self, _other: &Self) -> bool {
        false
    }
}

/// A register.
impl Object for Action {
    type State = Value;

    fn apply(operation: &Operation<Action>, state: &Value) -> Option<Value> {
        match operation.action {
            Action::Write(value) => Some(value),
            Action::Read(found) => fits(operation, found == *state).then_some(*state),
            Action::Update(update, found) => {
                fits(operation, found == *state).then(|| update.of(*state))
            }
        }
    }

    fn only_reads(&self) -> bool {
        !self.changes()
    }
}

/// The operations of a compare-and-set register.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CasRegister {
    /// A read, with the value that it returned.
    Read(Value),
    /// A write of the value. A delete is a write of `None`.
    Write(Value),
    /// Sets the register to `to` if it holds `from`.
    CompareAndSet {
        /// The expected value.
        from: Value,
        /// The new value.
        to: Value,
        /// The result: whether the register held `from`.
        succeeded: bool,
    },
}

impl Object for CasRegister {
    type State = Value;

    fn apply(operation: &Operation<CasRegister>, state: &Value) -> Option<Value> {
        match operation.action {
            CasRegister::Write(value) => Some(value),
            CasRegister::Read(found) => fits(operation, found == *state).then_some(*state),
            CasRegister::CompareAndSet { from, to, succeeded } => {
                let succeeds = from == *state;
                fits(operation, succeeded == succeeds).then_some(if succeeds { to } else { *state })
            }
        }
    }

    fn only_reads(&self) -> bool {
        matches!(self, CasRegister::Read(_) | CasRegister::CompareAndSet { succeeded: false, .. })
    }
}

/// The operations of a FIFO queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Queue {
    /// Appends an item.
    Enqueue(i64),
    /// Removes and returns the oldest item, or `None` if the queue is empty.
    Dequeue(Option<i64>),
}

impl Object for Queue {
    type State = VecDeque<i64>;

    fn apply(operation: &Operation<Queue>, state: &VecDeque<i64>) -> Option<VecDeque<i64>> {
        let mut state = state.clone();
        match operation.action {
            Queue::Enqueue(item) => state.push_back(item),
            Queue::Dequeue(found) => {
                let first = state.pop_front();
                return fits(operation, found == first).then_some(state);
            }
        }
        Some(state)
    }

    fn only_reads(&self) -> bool {
        matches!(self, Queue::Dequeue(None))
    }

    fn heap_bytes(state: &VecDeque<i64>) -> usize {
        state.capacity() * size_of::<i64>()
    }
}

/// The operations of a stack.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stack {
    /// Adds an item on top.
    Push(i64),
    /// Removes and returns the top item, or `None` if the stack is empty.
    Pop(Option<i64>),
    /// Returns the number of items.
    Length(usize),
}

impl Object for Stack {
    type State = Vec<i64>;

    fn apply(operation: &Operation<Stack>, state: &Vec<i64>) -> Option<Vec<i64>> {
        let mut state = state.clone();
        let is_right = match operation.action {
            Stack::Push(item) => {
                state.push(item);
                true
            }
            Stack::Pop(found) => found == state.pop(),
            Stack::Length(length) => length == state.len(),
        };
        fits(operation, is_right).then_some(state)
    }

    fn only_reads(&self) -> bool {
        matches!(self, Stack::Pop(None) | Stack::Length(_))
    }

    fn heap_bytes(state: &Vec<i64>) -> usize {
        state.capacity() * size_of::<i64>()
    }
}

/// The operations of a lock. [`judge_locks`](crate::locks::judge_locks) checks them faster than
/// the general search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lock {
    /// Acquires the lock, which must be free.
    Acquire,
    /// Releases the lock, which the same session must hold.
    Release,
}

impl Object for Lock {
    /// The session that holds the lock.
    type State = Option<u32>;

    fn apply(operation: &Operation<Lock>, holder: &Option<u32>) -> Option<Option<u32>> {
        match operation.action {
            Lock::Acquire => holder.is_none().then_some(Some(operation.session)),
            Lock::Release => (*holder == Some(operation.session)).then_some(None),
        }
    }

    fn only_reads(&self) -> bool {
        false
    }
}

/// The operations of an appendable string, as in Porcupine's key-value store.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Text {
    /// A read, with the string that it returned.
    Get(String),
    /// Replaces the string.
    Put(String),
    /// Appends to the string.
    Append(String),
}

impl Object for Text {
    type State = String;
    const GROWS: bool = true;

    fn apply(operation: &Operation<Text>, state: &String) -> Option<String> {
        match &operation.action {
            Text::Get(found) => fits(operation, found == state).then(|| state.clone()),
            Text::Put(text) => Some(text.clone()),
            Text::Append(text) => Some(format!("{state}{text}")),
        }
    }

    fn only_reads(&self) -> bool {
        matches!(self, Text::Get(_))
    }

    fn heap_bytes(state: &String) -> usize {
        state.capacity()
    }

    fn may_come_from(&self, state: &String) -> bool {
        match self {
            Text::Get(found) => found.starts_with(state),
            Text::Put(_) | Text::Append(_) => true,
        }
    }

    fn begins_with(&self, other: &Text) -> bool {
        match (self, other) {
            (Text::Get(found), Text::Put(text)) => found.starts_with(text),
            _ => false,
        }
    }
}

/// Whether the operation has the right response, or none.
fn fits<O>(operation: &Operation<O>, is_right: bool) -> bool {
    is_right || operation.outcome == Outcome::Unknown
}
