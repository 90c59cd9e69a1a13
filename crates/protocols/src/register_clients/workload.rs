//! What a client was asked for: it has one operation open, and the others wait their turn.

use splitbrain_judge::session::{Access, Session};
use splitbrain_sim::protocol::StateRows;

use crate::register_clients::{Answer, Request};
use crate::view::phrases::Phrases;

/// The operation that a message belongs to: which start of the client, and its number since then.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct OperationId {
    pub start: u16,
    pub number: u16,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Workload {
    /// How often the client has started, this time included. It has to be on disk before the client
    /// asks anybody: answers to an earlier session are not for a later one.
    pub start: u16,
    pub session: Session,
    /// The oldest first.
    waiting: Vec<Access>,
}

impl Workload {
    /// `starts` is how often the client had started before.
    pub fn new(starts: u16) -> Workload {
        let start = starts.saturating_add(1);
        Workload { start, session: Session::default(), waiting: Vec::new() }
    }

    pub fn add(&mut self, access: Access) {
        self.waiting.push(access);
    }

    /// Begins the operation that has waited longest, if none is open.
    pub(crate) fn begin_next(&mut self) -> Option<Access> {
        if self.session.open.is_some() || self.waiting.is_empty() {
            return None;
        }
        self.session.invoke(self.waiting.remove(0));
        self.session.open
    }

    /// The latest operation.
    pub fn operation(&self) -> OperationId {
        OperationId { start: self.start, number: self.session.begun }
    }

    /// The client's state, with the protocol's own rows about the open operation.
    pub(crate) fn rows_in(&self, own: StateRows, phrases: Phrases) -> StateRows {
        let open = self.session.open.map(|access| ("operation", Request(access).phrased(phrases)));
        let answered =
            self.session.answered.map(|access| ("answer", Answer(access).phrased(phrases)));
        let waiting = self.waiting.iter().map(|access| Request(*access).phrased(phrases));
        let waiting = waiting.collect::<Vec<_>>().join(", ");
        let to_do = (!waiting.is_empty()).then_some(("to do", waiting));
        open.into_iter().chain(own).chain(answered).chain(to_do).collect()
    }

    /// The rows in English.
    pub fn rows(&self, own: StateRows) -> StateRows {
        self.rows_in(own, Phrases::ENGLISH)
    }
}
