//! Objects of which clients can share one copy: each says what an operation does to its state.

use std::collections::VecDeque;

use crate::operation::{Action, Operation, Outcome, Value};

/// An object, named by what can be invoked of it. An action has its response in it, which means
/// nothing while there is none.
pub trait Object: Clone + PartialEq {
    type State: Clone + Default + Ord;

    /// Whether a state only grows until it is replaced as a whole, so that responses tell of the
    /// way to them. `may_come_from` and `begins_with` say how.
    const GROWS: bool = false;

    /// The state after the operation; `None` if the operation can't have its response in this
    /// state.
    fn apply(operation: &Operation<Self>, state: &Self::State) -> Option<Self::State>;

    /// Whether an action with this response leaves every state as it is.
    fn only_reads(&self) -> bool;

    /// Whether a state can grow to what this response found.
    fn may_come_from(&self, _state: &Self::State) -> bool {
        true
    }

    /// Whether what this response found begins with what another operation put instead of all.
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

/// A register that can also be set on condition of what it holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CasRegister {
    Read(Value),
    Write(Value),
    CompareAndSet { from: Value, to: Value, succeeded: bool },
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

/// First in, first out. `None` is what an empty queue responses.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Queue {
    Enqueue(i64),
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
}

/// Last in, first out. `None` is what an empty stack responses.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stack {
    Push(i64),
    Pop(Option<i64>),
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
}

/// A lock. Only its holder releases it. `judge_locks` is faster than a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lock {
    Acquire,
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

/// A text that can be read, replaced and added to, as a key of Porcupine's key-value store.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Text {
    Get(String),
    Put(String),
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
