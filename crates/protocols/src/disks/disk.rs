//! A disk: it stores one shard with its check bits, and knows nothing of the other disks.

use splitbrain_sim::protocol::{Effects, StateRows};
use splitbrain_sim::time::Span;

use crate::disks::check::{Check, Reading};
use crate::disks::messages::{Io, JobId, Message, Note, Timer};
use crate::disks::{CONTROLLER, Disks, Durable, POLL_US};
use crate::view::phrases::Phrases;

/// A stored word, kept as what was written and what has flipped since, so that pictures can show
/// both. Nodes only ever see [`StoredWord::read`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct StoredWord {
    written: u8,
    pub flipped: u64,
}

impl StoredWord {
    pub fn bits(self, check: Check) -> u64 {
        check.encode(self.written) ^ self.flipped
    }

    pub fn read(self, check: Check) -> Reading {
        // The observer reads every disk after every event.
        if self.flipped == 0 {
            Reading::Clean(self.written)
        } else {
            check.decode(self.bits(check))
        }
    }
}

/// The contents of a disk. A running disk has the same in its memory.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Disk {
    /// `None` on a replacement disk.
    pub word: Option<StoredWord>,
    /// Orders writes, as a bus would. The controller never sees it, so it reveals no write hole.
    last_write: JobId,
}

impl Disk {
    pub fn holding(value: u8, last_write: JobId) -> Disk {
        Disk { word: Some(StoredWord { written: value, flipped: 0 }), last_write }
    }

    pub fn replacement(self) -> Disk {
        Disk { word: None, ..self }
    }

    pub fn flip(&mut self, bit: u32) {
        if let Some(word) = &mut self.word {
            word.flipped ^= 1 << bit;
        }
    }

    /// The value that a read returns, if it returns one.
    pub fn value(self, check: Check) -> Option<u8> {
        self.word?.read(check).value()
    }

    /// Asks for a rebuild until there has been one.
    pub(crate) fn report_if_empty(self, fx: &mut Effects<Disks>) {
        if self.word.is_none() {
            fx.send(CONTROLLER, Message::Empty);
            fx.set_timer(Timer::Poll, Span::exactly(POLL_US));
        }
    }

    pub fn on_message(&mut self, check: Check, message: Message, fx: &mut Effects<Disks>) {
        match message {
            Message::Io { id, job, io: Io::Read } => {
                let reading = self.word.map(|word| word.read(check));
                match reading {
                    Some(Reading::Corrected { bit, .. }) => fx.note(Note::Corrects { bit }),
                    Some(Reading::Unreadable) => fx.note(Note::DetectsError),
                    _ => {}
                }
                fx.send(CONTROLLER, Message::Io { id, job, io: Io::Data(reading) });
            }
            Message::Io { id, job, io: Io::Write(value) } if id >= self.last_write => {
                *self = Disk::holding(value, id);
                fx.cancel_timer(Timer::Poll);
                fx.write_forced(Durable::Disk(*self));
                fx.send(CONTROLLER, Message::Io { id, job, io: Io::Ack });
            }
            Message::Probe => fx.send(CONTROLLER, Message::Online),
            _ => {}
        }
    }

    pub(crate) fn rows_in(self, check: Check, phrases: Phrases) -> StateRows {
        let Some(word) = self.word else { return vec![("shard", phrases.word("empty"))] };
        let shard = self.value(check).map_or(phrases.word("unreadable"), |value| value.to_string());
        let flipped = (0..check.stored_bits()).filter(|bit| word.flipped >> bit & 1 == 1);
        let flipped: Vec<String> = flipped.map(|bit| bit.to_string()).collect();
        let mut rows = vec![("shard", shard)];
        rows.extend((!flipped.is_empty()).then(|| ("flipped bits", flipped.join(", "))));
        rows
    }
}
