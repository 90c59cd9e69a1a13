//! Clients of a register: nodes with `on read` or `on write`. What they are told is judged like the
//! answers of every register here.

use splitbrain_judge::operation::Action;
use splitbrain_judge::session::{Access, Session};
use splitbrain_script::value::Value;
use splitbrain_sim::protocol::StateRows;

use crate::register_clients::workload::Workload;

/// The one register of a script.
const KEY: u8 = b'x';

/// A client's operations. It has one open at a time, and the others wait their turn.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Client {
    workload: Workload,
    /// How the session stood before the latest reaction and after each of its questions and answers
    /// but the last. Empty if one look at the session tells all of it.
    passed: Vec<Session>,
}

impl Client {
    pub fn new() -> Client {
        Client { workload: Workload::new(0), passed: Vec::new() }
    }

    pub fn add(&mut self, request: &Value) {
        self.workload.add(access(request));
    }

    /// Begins the operation that has waited longest, if none is open.
    pub(crate) fn begin_next(&mut self) -> Option<Action> {
        let before = self.workload.session.clone();
        let begun = self.workload.begin_next()?;
        self.passed.push(before);
        Some(begun.action)
    }

    pub fn is_busy(&self) -> bool {
        self.workload.session.open.is_some()
    }

    /// Whether the open operation is a read.
    pub fn is_reading(&self) -> bool {
        matches!(self.workload.session.open, Some(Access { action: Action::Read(_), .. }))
    }

    /// Ends the open operation with what its client is told.
    pub fn answer(&mut self, told: &Value) {
        if self.workload.session.open.is_none() {
            return;
        }
        self.passed.push(self.workload.session.clone());
        self.workload.session.respond(match told {
            Value::Number(number) => Some(*number),
            _ => None,
        });
    }

    /// A new reaction begins: what happened before has been seen.
    pub(crate) fn forget_passed(&mut self) {
        self.passed.clear();
    }

    /// The reaction has ended. `writes` tells whether the node waits for its disk.
    pub(crate) fn react_ended(&mut self, writes: bool) {
        if self.passed.len() == 1 && !writes {
            self.passed.clear();
        }
    }

    /// How the session stood after each question and answer of the latest reaction. An answer
    /// leaves its node when the disk has what it depends on, and what follows comes later still.
    pub fn sessions(&self, is_writing: bool) -> Vec<&Session> {
        let all = self.passed.iter().chain([&self.workload.session]).enumerate();
        let has_left = |(place, session): &(usize, &Session)| {
            !is_writing || *place == 0 || session.open.is_some()
        };
        all.take_while(has_left).map(|(_, session)| session).collect()
    }

    pub fn rows(&self) -> StateRows {
        self.workload.rows(Vec::new())
    }
}

/// The operation that a request asks for: `read` or `write 3`.
fn access(request: &Value) -> Access {
    let written = match request {
        Value::Text(text) => text.strip_prefix("write ").and_then(|number| number.parse().ok()),
        _ => None,
    };
    let action = written.map_or(Action::Read(None), |value| Action::Write(Some(value)));
    Access { key: KEY, action }
}
