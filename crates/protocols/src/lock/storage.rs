//! The storage that the lock protects. It does not know the lock, only the tokens of those who
//! write.

use splitbrain_sim::protocol::{Effects, NodeId, StateRows};
use splitbrain_sim::request_text::RequestText;

use crate::lock::{DistributedLock, Kind, Message, Note, Record, Token};

/// The storage's memory is what its disk holds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Storage {
    pub stored: Option<Stored>,
    /// The highest token that came with a write.
    pub highest: Token,
}

/// What was written last.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Stored {
    pub value: RequestText,
    pub writer: NodeId,
    pub token: Token,
}

impl Storage {
    pub fn on_message(
        &mut self,
        lock: &DistributedLock,
        from: NodeId,
        message: Message,
        fx: &mut Effects<DistributedLock>,
    ) {
        let Message::Write { token, value } = message else { return };
        // A client may pause between looking at its lease and writing, so only the storage can stop
        // it: Kleppmann's counterexample in "How to do distributed locking" (`lock.fencing`).
        // The values of Redlock are random: there is nothing to compare.
        if lock.fences && lock.kind != Kind::Redlock && token < self.highest {
            let highest = self.highest;
            fx.note(Note::Refuses { token, highest });
            return fx.send(from, Message::Refused { token, highest });
        }
        let stored = Some(Stored { value, writer: from, token });
        if self.stored != stored {
            fx.note(Note::Stores(value, token));
            *self = Storage { stored, highest: self.highest.max(token) };
            fx.write_forced(Record { storage: *self, ..Record::default() });
        }
        fx.send(from, Message::Stored { token });
    }

    pub fn rows(&self) -> StateRows {
        let Some(stored) = self.stored else { return Vec::new() };
        vec![
            ("value", stored.value.to_string()),
            ("written with", stored.token.to_string()),
            ("highest seen", self.highest.to_string()),
        ]
    }
}
