//! Logs of writes, for protocols whose servers keep them, and the texts of what clients ask them.

use std::fmt;
use std::mem::replace;

use litemap::LiteMap;
use splitbrain_judge::operation::{Action, Value};
use splitbrain_judge::session::Access;
use splitbrain_sim::protocol::NodeId;

use crate::register_clients::workload::{OperationId, Workload};
use crate::register_clients::{key_name, value_text};
use crate::shared_list::SharedList;
use crate::view::phrases::Phrases;

/// A server by its number among the servers, from 0.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ServerId(pub u16);

/// A write in a server's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Entry {
    pub client: NodeId,
    pub operation: OperationId,
    pub key: u8,
    pub value: Value,
}

/// The writes at a server, in their order.
pub type Log = SharedList<Entry>;

/// The value of a key after the first `length` writes.
pub fn value_in(log: &Log, length: usize, key: u8) -> Value {
    log.range(0..length).rfind(|entry| entry.key == key).and_then(|entry| entry.value)
}

/// Each key with the value that the log gives it, sorted.
pub fn latest(log: &Log) -> Vec<(u8, Value)> {
    let mut values: Vec<(u8, Value)> = Vec::new();
    for entry in log.iter().rev() {
        if let Err(place) = values.binary_search_by_key(&entry.key, |(key, _)| *key) {
            values.insert(place, (entry.key, entry.value));
        }
    }
    values
}

/// A log as people read it: `x=1 y=2`.
pub fn log_text<'a>(log: impl Iterator<Item = &'a Entry>) -> String {
    log_text_in(log, Phrases::ENGLISH)
}

pub(crate) fn log_text_in<'a>(log: impl Iterator<Item = &'a Entry>, phrases: Phrases) -> String {
    let entries = Vec::from_iter(log.map(Entry::to_string));
    if entries.is_empty() { phrases.word("empty") } else { entries.join(" ") }
}

/// What a client asks a server.
pub(crate) fn question_text(access: Access) -> String {
    let key = key_name(access.key);
    match access.action {
        Action::Read(_) => format!("Read {key}"),
        action => format!("Write {key} = {}", value_text(action.result())),
    }
}

/// What the server answers.
pub(crate) fn answer_text(access: Access) -> String {
    format!("Answer {} = {}", key_name(access.key), value_text(access.action.result()))
}

/// The writes that clients were told are done. They are known by their operations, since several
/// may have the same value.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Acknowledged {
    /// Each write, and whether it has been reported as lost.
    writes: LiteMap<Entry, bool>,
}

impl Acknowledged {
    /// Adds the operation that the client completed last, and returns it if it is a new write.
    pub fn look(&mut self, client: NodeId, workload: Option<&Workload>) -> Option<Entry> {
        let workload = workload?;
        let Access { key, action: Action::Write(value) } = workload.session.answered? else {
            return None;
        };
        let mut operation = workload.operation();
        operation.number -= u16::from(workload.session.open.is_some());
        let (write, count) = (Entry { client, operation, key, value }, self.writes.len());
        self.writes.entry(write).or_insert(false);
        (self.writes.len() > count).then_some(write)
    }

    /// Like [`Acknowledged::newly_lost`], for a log that has lost nothing since its last check.
    /// Only the write that is `new` since then can be missing.
    pub(crate) fn lost_if_new(&mut self, new: Option<Entry>, log: &Log) -> Vec<Entry> {
        let missing = new.filter(|write| !log.iter().rev().any(|entry| entry == write));
        // It may have been reported as missing from another log.
        let is_first = |write: &Entry| self.writes.insert(*write, true) != Some(true);
        Vec::from_iter(missing.filter(is_first))
    }

    /// Returns the writes that are missing from a log, each only once in a run.
    pub(crate) fn newly_lost(&mut self, log: &Log) -> Vec<Entry> {
        let mut is_logged = vec![false; self.writes.len()];
        for index in log.iter().filter_map(|entry| self.writes.find_index(entry).ok()) {
            is_logged[index] = true;
        }
        let missing = self.writes.iter_mut().zip(is_logged).filter(|(_, is_logged)| !is_logged);
        let new =
            missing.filter_map(|((write, is_lost), _)| (!replace(is_lost, true)).then_some(*write));
        new.collect()
    }
}

impl fmt::Display for ServerId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "S{}", self.0 + 1)
    }
}

impl fmt::Display for Entry {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}={}", key_name(self.key), value_text(self.value))
    }
}
