//! Messages, timers and states of a script, as the simulator sees them.

use std::cmp::Ordering;
use std::fmt::{self, Display};
use std::hash::{Hash, Hasher};
use std::sync::Arc;

use splitbrain_script::display::{listed, shortened};
use splitbrain_script::error::ScriptError;
use splitbrain_script::interpreter::OpenChoice;
use splitbrain_script::tagged::Tagged;
use splitbrain_script::value::Value;

use crate::own::backlog::Backlog;
use crate::own::client::Client;
use crate::own::history::records;

/// The most that is shown of a message's values, and of a note beside its event, in bytes.
pub(crate) const MESSAGE_BYTES_MAX: usize = 300;

/// A name that is shown and makes no difference to comparisons and hashes: what it names has a
/// number.
#[derive(Clone, Copy, Debug)]
pub struct Label(pub &'static str);

impl PartialEq for Label {
    fn eq(&self, _: &Label) -> bool {
        true
    }
}

impl Eq for Label {}

impl PartialOrd for Label {
    fn partial_cmp(&self, other: &Label) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Label {
    fn cmp(&self, _: &Label) -> Ordering {
        Ordering::Equal
    }
}

impl Hash for Label {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Message {
    /// The index in the program's list.
    pub kind: u16,
    pub name: Label,
    pub values: Vec<Value>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Timer {
    /// The index among the timers of the node's role.
    pub index: u16,
    pub name: Label,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Choice {
    pub open: OpenChoice,
    pub name: Label,
}

/// The memory of a node.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct State {
    /// All variables of the node, those on disk included.
    pub variables: Vec<Value>,
    /// `None` if it is empty, as it is in most states of a search.
    pub(super) backlog: Option<Arc<Backlog>>,
    /// The answers of the last reaction, if a property looks at answers, and its `history` records.
    pub answers: Vec<Value>,
    /// The error at which the script stopped here. The node does nothing more until it restarts.
    pub stopped: Option<Arc<ScriptError>>,
    /// The operations of a node that reads and writes a register.
    pub client: Option<Client>,
}

impl State {
    /// Forgets what the last reaction answered, which the observer has seen.
    pub(super) fn forget_observed(&mut self) {
        records::forget(&mut self.answers);
        if let Some(client) = &mut self.client {
            client.forget_passed();
        }
    }
}

/// Hashes are a part of links: those of nodes that are no clients are older than clients.
impl Hash for State {
    fn hash<H: Hasher>(&self, state: &mut H) {
        // A backlog counts as further variables: another layout would change these hashes.
        match &self.backlog {
            Some(backlog) => [&self.variables[..], &backlog.values()].concat().hash(state),
            None => self.variables.hash(state),
        }
        (&self.answers, &self.stopped).hash(state);
        if let Some(client) = &self.client {
            client.hash(state);
        }
    }
}

/// A remark beside an event.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Note {
    /// `note …`
    Said(Value),
    /// The node has no reaction to this kind of message.
    Ignores,
    Stops(Arc<ScriptError>),
}

/// The text of a note, without its mark.
pub(super) fn said(note: &Value) -> &Value {
    Tagged::of(note).map_or(note, |tagged| tagged.subject)
}

impl Message {
    /// The name, and at most so many bytes of the values.
    pub fn shown(&self, bytes_max: usize) -> String {
        let space = if self.values.is_empty() { "" } else { " " };
        [self.name.0, space, &listed(&self.values, bytes_max)].concat()
    }
}

impl Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.shown(MESSAGE_BYTES_MAX))
    }
}

impl Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name.0)
    }
}

impl Display for Choice {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name.0)?;
        self.open.item().map_or(Ok(()), |item| {
            write!(f, " = {}", shortened(item.to_string(), MESSAGE_BYTES_MAX))
        })
    }
}

impl Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Note::Said(value) => write!(f, "{}", said(value)),
            Note::Ignores => f.write_str("ignores the message"),
            Note::Stops(error) => write!(f, "the script stops here: {}", error.en),
        }
    }
}
