//! Operations as clients saw them.

/// What a register holds; `None` is nothing yet.
pub type Value = Option<i64>;

/// One operation of a client. A history is a list of operations, sorted by when they were invoked.
///
/// The action is one on a register, unless another object is named: `Operation<Queue>`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Operation<A = Action> {
    /// A session asks for one thing after another. A client that was restarted is a new session.
    pub session: u32,
    pub key: u32,
    pub action: A,
    /// The index of the invocation in the one order of all events of the history.
    pub asked: u32,
    pub outcome: Outcome,
}

impl<A> Operation<A> {
    /// Creates an operation that was invoked at index `invocation` of the history's events.
    pub fn new(session: u32, key: u32, action: A, invocation: u32, outcome: Outcome) -> Self {
        Operation { session, key, action, asked: invocation, outcome }
    }

    /// Returns the index of the invocation among all events of the history.
    pub fn invocation(&self) -> u32 {
        self.asked
    }

    /// Returns the index of the response, successful or not, or `None` if there was none.
    pub fn response(&self) -> Option<u32> {
        self.outcome.response()
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Action {
    Write(Value),
    /// A read, with the value that it found. Without a response the value means nothing.
    Read(Value),
    /// A change of what is there, with the value that it found, as for a read.
    Update(Update, Value),
}

/// A change that depends on the number that is there. Where nobody has written there is 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Update {
    Add(i64),
    /// Compare-and-swap: the new value replaces `from`, and of nothing else.
    Swap {
        from: i64,
        to: i64,
    },
}

impl Action {
    /// What the client was told: the value that it wrote or found.
    pub fn value(self) -> Value {
        match self {
            Action::Write(value) | Action::Read(value) | Action::Update(_, value) => value,
        }
    }

    /// The same with the value that it found; a write finds nothing.
    pub fn finding(self, found: Value) -> Action {
        match self {
            Action::Write(_) => self,
            Action::Read(_) => Action::Read(found),
            Action::Update(update, _) => Action::Update(update, found),
        }
    }

    /// Whether it has put something instead of what was there; a write has even if that is the
    /// same.
    pub fn changes(self) -> bool {
        matches!(self, Action::Write(_)) || self.result() != self.value()
    }

    /// What is there afterwards.
    pub fn result(self) -> Value {
        match self {
            Action::Write(value) | Action::Read(value) => value,
            Action::Update(update, found) => update.of(found),
        }
    }
}

impl Update {
    /// What is there afterwards.
    pub fn of(self, found: Value) -> Value {
        let number = found.unwrap_or(0);
        match self {
            Update::Add(addend) => Some(number.saturating_add(addend)),
            Update::Swap { from, to } if number == from => Some(to),
            Update::Swap { .. } => found,
        }
    }
}

/// How an operation ended, and the index of its response in the order of all events.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    Ok(u32),
    /// It has not happened and never will.
    Failed(u32),
    /// No response: it may happen at any time after it was invoked, or never.
    Unknown,
}

impl Outcome {
    /// Returns the index of the response, successful or not, or `None` if there was none.
    pub fn response(self) -> Option<u32> {
        match self {
            Outcome::Ok(index) | Outcome::Failed(index) => Some(index),
            Outcome::Unknown => None,
        }
    }
}

/// The history as it was right after the event at an index: what was open then has no response.
/// What failed later is known to fail.
pub fn history_until<A: Clone>(operations: &[Operation<A>], index: u32) -> Vec<Operation<A>> {
    let invoked = operations.iter().filter(|operation| operation.asked <= index).cloned();
    invoked
        .map(|operation| match operation.outcome {
            Outcome::Ok(responded) if responded > index => {
                Operation { outcome: Outcome::Unknown, ..operation }
            }
            _ => operation,
        })
        .collect()
}
