//! The replicated state machine: registers, and what it remembers of its clients.

use std::fmt;
use std::hash::{Hash, Hasher};

use splitbrain_judge::operation::{Action, Value};
use splitbrain_judge::session::Access;
use splitbrain_sim::protocol::NodeId;

use crate::register_clients::workload::OperationId;
use crate::register_clients::{key_name, value_text};
use crate::replicated_log::LogEntry;
use crate::replicated_log::messages::update_text;
use crate::view::phrases::Phrases;

/// What a client wants the state machine to do.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Command {
    pub client: NodeId,
    pub operation: OperationId,
    pub access: Access,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Machine {
    /// Each key with its value, sorted.
    pub values: Vec<(u8, Value)>,
    /// The last command of each client that was executed, sorted.
    sessions: Vec<(NodeId, OperationId)>,
    /// What the last update of each client found, sorted.
    found: Vec<(NodeId, Value)>,
}

impl Machine {
    pub fn value(&self, key: u8) -> Value {
        let found = self.values.binary_search_by_key(&key, |(known, _)| *known);
        found.ok().and_then(|place| self.values[place].1)
    }

    /// Whether this command, or a later one of the same client, has been executed.
    pub(crate) fn has_executed(&self, client: NodeId, operation: OperationId) -> bool {
        self.sessions.iter().any(|(known, last)| *known == client && *last >= operation)
    }

    /// The answer to a command that has been executed, if it has to be the same as before. A read
    /// may find something newer.
    pub(crate) fn answer_again(
        &self,
        client: NodeId,
        operation: OperationId,
        access: Access,
    ) -> Option<Access> {
        let is_again =
            !matches!(access.action, Action::Read(_)) && self.has_executed(client, operation);
        is_again.then(|| Access { action: access.action.finding(self.found_by(client)), ..access })
    }

    fn found_by(&self, client: NodeId) -> Value {
        let found = self.found.binary_search_by_key(&client, |(known, _)| *known);
        found.ok().and_then(|place| self.found[place].1)
    }

    /// Forgets which commands it has executed.
    pub(crate) fn forget_clients(&mut self) {
        self.sessions.clear();
        self.found.clear();
    }

    /// Executes a command, and returns what the client is told. One that comes
    /// a second time changes nothing, if clients have sessions.
    pub fn execute(&mut self, command: Command, has_sessions: bool) -> Access {
        let Command { client, operation, access: Access { key, action } } = command;
        let is_repeated = has_sessions && self.has_executed(client, operation);
        if has_sessions && !is_repeated {
            set(&mut self.sessions, client, operation);
        }
        let action = match action {
            Action::Read(_) => Action::Read(self.value(key)),
            Action::Write(value) => {
                if !is_repeated {
                    set(&mut self.values, key, value);
                }
                action
            }
            Action::Update(..) if is_repeated => action.finding(self.found_by(client)),
            Action::Update(..) => {
                let action = action.finding(self.value(key));
                if action.changes() {
                    set(&mut self.values, key, action.result());
                }
                if has_sessions {
                    set(&mut self.found, client, action.value());
                }
                action
            }
        };
        Access { key, action }
    }
}

/// Without updates a machine has the hash that it had before there were any: hashes of runs are
/// made of it.
impl Hash for Machine {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (&self.values, &self.sessions).hash(state);
        if !self.found.is_empty() {
            self.found.hash(state);
        }
    }
}

fn set<K: Copy + Ord, V>(table: &mut Vec<(K, V)>, key: K, value: V) {
    match table.binary_search_by_key(&key, |(known, _)| *known) {
        Ok(place) => table[place].1 = value,
        Err(place) => table.insert(place, (key, value)),
    }
}

impl LogEntry for Command {
    fn command(&self) -> Option<Command> {
        Some(*self)
    }
}

impl Command {
    pub(crate) fn phrased(&self, phrases: Phrases) -> String {
        let key = key_name(self.access.key);
        match self.access.action {
            Action::Read(_) => phrases.fill("read {}", &[&key]),
            Action::Write(value) => format!("{key}={}", value_text(value)),
            Action::Update(update, _) => update_text(key, update, phrases),
        }
    }
}

impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.phrased(Phrases::ENGLISH))
    }
}
