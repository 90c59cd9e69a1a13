//! The operations of a client that is a node of a protocol. The client keeps them in its state, and
//! an observer compares two snapshots to learn which invocations and responses came in between.

use crate::operation::{Action, Value};

/// What an operation does, and to which key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Access {
    /// The register accessed.
    pub key: u8,
    /// The action. A read holds `None` until its response.
    pub action: Action,
}

/// The operations of a client since it started. At most one is pending at a time.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Session {
    /// The number of operations invoked.
    pub begun: u16,
    /// The pending operation.
    pub open: Option<Access>,
    /// The latest operation that has a response, with its result.
    pub answered: Option<Access>,
}

/// What happened to a session between two snapshots.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SessionStep {
    /// The response of an operation, with its result.
    Answered(Access),
    /// The invocation of an operation.
    Begun(Access),
    /// The client crashed. A pending operation never gets its response.
    Ended,
}

impl Session {
    /// Records the invocation of an operation.
    pub fn invoke(&mut self, access: Access) {
        self.begun = self.begun.saturating_add(1);
        self.open = Some(access);
    }

    /// Records the response of the pending operation. A write ignores `found`.
    pub fn respond(&mut self, found: Value) {
        if let Some(Access { key, action }) = self.open.take() {
            self.answered = Some(Access { key, action: action.finding(found) });
        }
    }

    /// Returns the snapshots in `sessions` that follow the last one equal to `known`, or all of
    /// them if there is none.
    pub fn after<'s, 'a>(
        known: Option<&Session>,
        sessions: &'s [&'a Session],
    ) -> &'s [&'a Session] {
        let index = sessions.iter().rposition(|session| Some(*session) == known);
        &sessions[index.map_or(0, |index| index + 1)..]
    }

    /// What happened since the session was as in `before`, in order. `None` stands for a client
    /// that is down.
    pub fn steps(before: Option<&Session>, now: Option<&Session>) -> Vec<SessionStep> {
        let Some(now) = now else {
            return before.map(|_| SessionStep::Ended).into_iter().collect();
        };
        let was_begun = before.map_or(0, |before| before.begun);
        let was_open = before.is_some_and(|before| before.open.is_some());
        let is_next = now.begun != was_begun;
        let has_responded = was_open && (is_next || now.open.is_none());
        let responded = if has_responded { now.answered } else { None };
        let begun = if is_next { now.open } else { None };
        let responded = responded.map(SessionStep::Answered).into_iter();
        responded.chain(begun.map(SessionStep::Begun)).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn two_looks_tell_what_was_invoked_and_completed() {
        let write = Access { key: 0, action: Action::Write(Some(1)) };
        let read = |found| Access { key: 0, action: Action::Read(found) };
        let idle = Session::default();
        let mut writes = idle.clone();
        writes.invoke(write);
        let mut reads = writes.clone();
        reads.respond(None);
        reads.invoke(read(None));
        let mut done = reads.clone();
        done.respond(Some(1));
        let steps = |before, now| Session::steps(Some(before), now);
        assert_eq!(steps(&idle, Some(&writes)), [SessionStep::Begun(write)]);
        let both = [SessionStep::Answered(write), SessionStep::Begun(read(None))];
        assert_eq!(steps(&writes, Some(&reads)), both);
        assert_eq!(steps(&reads, Some(&reads)), []);
        assert_eq!(steps(&reads, Some(&done)), [SessionStep::Answered(read(Some(1)))]);
        assert_eq!(steps(&reads, None), [SessionStep::Ended]);
        assert_eq!(Session::steps(None, Some(&idle)), []);
    }
}
