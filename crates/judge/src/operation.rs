//! Operations as clients saw them.

/// The content of a register; `None` until it is first written.
pub type Value = Option<i64>;

/// One operation of a client. A history is a list of operations, sorted by invocation.
///
/// Invocations and responses are events, and an index gives an event's position in real-time order.
/// Indices must be distinct but need not be consecutive.
///
/// The action is on a register unless another [`Object`](crate::object::Object) is named, as in
/// `Operation<Queue>`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Operation<A = Action> {
    /// The session, which invokes one operation at a time. A restarted client is a new session.
    pub session: u32,
    /// The register or other object that the operation accesses.
    pub key: u32,
    /// What the operation does, with its result.
    pub action: A,
    /// The index of the invocation; see [`Operation::invocation`].
    pub asked: u32,
    /// How the operation ended, with the index of its response.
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

/// An operation on a register, with its result.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Action {
    /// A write of the value.
    Write(Value),
    /// A read, with the value that it returned. The value is ignored if there was no response.
    Read(Value),
    /// A read-modify-write, with the value that it read before the change.
    Update(Update, Value),
}

/// A read-modify-write of a number. A register that was never written counts as 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Update {
    /// Adds to the number, saturating at the bounds of `i64`.
    Add(i64),
    /// Compare-and-swap: sets the register to `to` if it holds `from`.
    Swap {
        /// The expected value.
        from: i64,
        /// The new value.
        to: i64,
    },
}

impl Action {
    /// Returns the value that a write wrote, or that a read or update read.
    pub fn value(self) -> Value {
        match self {
            Action::Write(value) | Action::Read(value) | Action::Update(_, value) => value,
        }
    }

    /// Returns the same action with `found` as the value read. A write is unchanged.
    pub fn finding(self, found: Value) -> Action {
        match self {
            Action::Write(_) => self,
            Action::Read(_) => Action::Read(found),
            Action::Update(update, _) => Action::Update(update, found),
        }
    }

    /// Returns whether the action changes the register. A write always counts as a change.
    pub fn changes(self) -> bool {
        matches!(self, Action::Write(_)) || self.result() != self.value()
    }

    /// Returns the register's value after the action.
    pub fn result(self) -> Value {
        match self {
            Action::Write(value) | Action::Read(value) => value,
            Action::Update(update, found) => update.of(found),
        }
    }
}

impl Update {
    /// Returns the result of applying the update to `found`.
    pub fn of(self, found: Value) -> Value {
        let number = found.unwrap_or(0);
        match self {
            Update::Add(addend) => Some(number.saturating_add(addend)),
            Update::Swap { from, to } if number == from => Some(to),
            Update::Swap { .. } => found,
        }
    }
}

/// How an operation ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// It took effect, and its response has this index.
    Ok(u32),
    /// It did not take effect and never will, and its response has this index.
    Failed(u32),
    /// There was no response: it may take effect at any time after its invocation, or never.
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

/// Returns the prefix of the history up to and including the event at `index`. Operations that were
/// pending then have no response, except that those which failed later stay failed.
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
