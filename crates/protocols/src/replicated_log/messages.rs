//! What clients and servers tell each other, and remarks on it.

use std::fmt;

use splitbrain_base::label;
use splitbrain_base::label::Label;
use splitbrain_judge::operation::{Action, Update, Value};
use splitbrain_judge::session::Access;

use crate::register_clients::workload::OperationId;
use crate::register_clients::{key_name, value_text};
use crate::view::phrases::Phrases;

/// A server by its number among the servers, from 0.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ServerId(pub u16);

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ClientMessage {
    /// A client asks a server.
    Ask { operation: OperationId, access: Access },
    /// The leader's answer.
    Answer { operation: OperationId, access: Access },
    /// The server that was asked does not lead; it may know who does.
    NotLeader { operation: OperationId, leader: Option<ServerId> },
}

/// A remark on what a client asks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ClientNote {
    /// The state machine has executed this command before.
    KnowsCommand,
    IsNoLeader,
    /// A client is done with a read.
    Finds {
        key: u8,
        value: Value,
    },
    /// A client is done with a write.
    HasWritten {
        key: u8,
        value: Value,
    },
}

/// An update as a log shows it.
pub(crate) fn update_text(key: &str, update: Update, phrases: Phrases) -> String {
    match update {
        Update::Add(addend) => format!("{key}+{addend}"),
        Update::Swap { from, to } => phrases.fill("{}={} if {}", &[&key, &to, &from]),
    }
}

impl fmt::Display for ServerId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "S{}", self.0 + 1)
    }
}

impl ClientMessage {
    pub(crate) fn label(&self) -> Label {
        match self {
            ClientMessage::Ask { access, .. } => {
                let key = key_name(access.key);
                match access.action {
                    Action::Read(_) => label!("Read {key}"),
                    Action::Write(value) => {
                        Label::new(&format_args!("Write {key} = {}", value_text(value)))
                    }
                    Action::Update(update, _) => Label::new(&format_args!(
                        "Write {}",
                        update_text(key, update, Phrases::ENGLISH)
                    )),
                }
            }
            ClientMessage::Answer { access, .. } => {
                let value = value_text(access.action.result());
                Label::new(&format_args!("Answer {} = {value}", key_name(access.key)))
            }
            ClientMessage::NotLeader { leader: None, .. } => label!("NotLeader"),
            ClientMessage::NotLeader { leader: Some(leader), .. } => {
                label!("NotLeader", "ask {leader}")
            }
        }
    }
}

impl fmt::Display for ClientMessage {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.label(), f)
    }
}

impl fmt::Display for ClientNote {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ClientNote::KnowsCommand => f.write_str("skips a duplicate command"),
            ClientNote::IsNoLeader => f.write_str("is not the leader"),
            ClientNote::Finds { key, value } => {
                write!(f, "reads {} = {}", key_name(*key), value_text(*value))
            }
            ClientNote::HasWritten { key, value } => {
                write!(f, "wrote {} = {}", key_name(*key), value_text(*value))
            }
        }
    }
}
