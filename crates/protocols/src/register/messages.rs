//! Copies with their tags, messages and notes.

use std::fmt;

use splitbrain_judge::operation::Value;
use splitbrain_sim::protocol::NodeId;

use crate::register_clients::workload::OperationId;
use crate::register_clients::{key_name, value_text};
use crate::view::phrases::Phrases;

/// The tag of a value: the higher one is the later write.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Tag {
    pub number: u64,
    pub writer: NodeId,
}

/// A value as a replica holds it. The tag comes first: copies are compared by it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Copy {
    pub tag: Tag,
    pub value: Value,
}

impl Copy {
    /// A register that nobody has written.
    pub const NOTHING: Copy = Copy { tag: Tag { number: 0, writer: NodeId(0) }, value: None };
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Message {
    pub operation: OperationId,
    pub key: u8,
    pub content: Content,
}

impl Message {
    /// What a Byzantine replica may report in place of its copy: a wrong value with a tag that
    /// beats the true one, or that it has no value.
    pub fn lies(&self) -> Vec<Message> {
        let Content::Value(copy) = self.content else { return Vec::new() };
        let tag = Tag { number: copy.tag.number.saturating_add(1), ..copy.tag };
        let wrong = Copy { tag, value: Some(copy.value.unwrap_or(0).wrapping_add(100)) };
        let lies = [wrong, Copy::NOTHING].into_iter().filter(|lie| *lie != copy);
        lies.map(|lie| Message { content: Content::Value(lie), ..*self }).collect()
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Content {
    /// A client asks for the replica's copy.
    Query,
    /// The replica's copy.
    Value(Copy),
    /// A client asks the replica to store this.
    Store(Copy),
    /// The replica has this or something newer on disk.
    Stored,
}

/// The client sends its questions again to those that have not answered.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Retry;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Note {
    /// A replica replaces its copy.
    Keeps(Value),
    /// A replica has something newer already.
    KeepsNewer(Value),
    /// A client has heard a read quorum and writes back what it found.
    WritesBack(Value),
    /// A client is done with a read.
    Reads(Value),
    /// A client is done with a write.
    HasWritten(Value),
}

impl Copy {
    pub(crate) fn phrased(&self, phrases: Phrases) -> String {
        match self.value {
            Some(value) => phrases.fill("{} · tag {}", &[&value, &self.tag]),
            None => phrases.word("null"),
        }
    }
}

impl fmt::Display for Copy {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.phrased(Phrases::ENGLISH))
    }
}

impl fmt::Display for Tag {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}·C{}", self.number, self.writer.0 + 1)
    }
}

impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let key = key_name(self.key);
        match self.content {
            Content::Query => write!(f, "Query {key}"),
            Content::Value(copy) => write!(f, "Value {key} = {}", value_text(copy.value)),
            Content::Store(copy) => write!(f, "Store {key} = {}", value_text(copy.value)),
            Content::Stored => write!(f, "Stored {key}"),
        }
    }
}

impl fmt::Display for Retry {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("retry")
    }
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Note::Keeps(value) => write!(f, "stores {}", value_text(*value)),
            Note::KeepsNewer(value) => {
                write!(f, "keeps {}, which has a higher version", value_text(*value))
            }
            Note::WritesBack(value) => write!(f, "writes {} back", value_text(*value)),
            Note::Reads(value) => write!(f, "reads {}", value_text(*value)),
            Note::HasWritten(value) => write!(f, "completes its write of {}", value_text(*value)),
        }
    }
}
