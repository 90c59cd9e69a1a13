//! Operations as clients saw them.

/// What a register holds; `None` is nothing yet.
pub type Value = Option<i64>;

/// One operation of a client. A history is a list of operations, sorted by when they were asked.
///
/// The action is one on a register, unless another object is named: `Operation<Queue>`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Operation<A = Action> {
    /// A session asks for one thing after another. A client that was restarted is a new session.
    pub session: u32,
    pub key: u32,
    pub action: A,
    /// The place of the question in the one order of all events of the history.
    pub asked: u32,
    pub outcome: Outcome,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Action {
    Write(Value),
    /// A read, with the value that it found. Without an answer the value means nothing.
    Read(Value),
    /// A change of what is there, with the value that it found, as for a read.
    Update(Update, Value),
}

/// A change that depends on the number that is there. Where nobody has written there is 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Update {
    Add(i64),
    /// Compare-and-swap: the new value takes the place of `from`, and of nothing else.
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

    /// Whether it has put something in place of what was there; a write has even if that is the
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

/// How an operation ended, and the place of its answer in the order of all events.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    Ok(u32),
    /// It has not happened and never will.
    Failed(u32),
    /// Never answered: it may happen at any time after it was asked, or never.
    Unknown,
}

/// The history as it was right after the event at a place: what was open then has no answer. What
/// failed later is known to fail.
pub fn history_until<A: Clone>(operations: &[Operation<A>], place: u32) -> Vec<Operation<A>> {
    let asked = operations.iter().filter(|operation| operation.asked <= place).cloned();
    asked
        .map(|operation| match operation.outcome {
            Outcome::Ok(answered) if answered > place => {
                Operation { outcome: Outcome::Unknown, ..operation }
            }
            _ => operation,
        })
        .collect()
}
