//! Reads a history whose events are already in real-time order, as Jepsen writes them, a few lines
//! at a time. Events are paired as they arrive, so only the operations are kept: not the text, the
//! events, or the lists that wrap keys.
//!
//! It gives up on anything else, also on errors. The caller then reads the whole text with a
//! [`FileReader`](crate::history::read::FileReader), whose result this one otherwise equals.

use std::sync::Arc;

use splitbrain_scenario::encoding::decode_text;

use crate::history::read::entries::Entries;
use crate::history::read::events::{Event, Kind, Pairing, PairingState};
use crate::history::read::files::Part;
use crate::history::read::keys;
use crate::history::read::maps::{self, Cursor};
use crate::history::read::options::{Format, Keys, Options, Order};
use crate::history::read::recorded::{History, Place};
use crate::history::read::source::{Recording, Source};
use crate::history::read::time::{Conversion, Time};

/// A history that is being read in one pass.
pub struct OrderedReader {
    entries: Entries,
    pairing: PairingState,
    /// The notes and omissions that pairing records. They are merged in last, so that their order
    /// is the same as when the whole text is read first.
    paired: Source,
    next_line: u32,
    sequence: Sequence,
    conversion: Option<Conversion>,
    /// Whether keys are taken out of the values; `None` until the first lines have shown it.
    splits_keys: Option<bool>,
    /// The indices below `examined` of operations whose keys have yet to be split off.
    unsplit: Vec<usize>,
    examined: usize,
}

/// Checks that events arrive in order of index and time, and numbers them.
#[derive(Default)]
struct Sequence {
    count: u32,
    index: Option<i64>,
    lacks_index: bool,
    time: Option<Time>,
    /// The process of the latest event.
    process: Option<Arc<str>>,
    /// Whether adjacent events of different processes have had equal times.
    has_ties: bool,
    has_invocation: bool,
}

impl Sequence {
    /// Returns the event's number; `None` if it is out of order, has no process, is a response
    /// before any invocation, or if only lines order events with equal times.
    fn add(&mut self, event: &Event) -> Option<u32> {
        if event.index.is_some() && event.index <= self.index {
            return None;
        }
        self.index = event.index.or(self.index);
        self.lacks_index |= event.index.is_none();
        if event.is_ordered() {
            self.has_invocation |= event.kind == Kind::Invoke;
            let is_late = event.time.is_some() && event.time < self.time;
            if is_late || !self.has_invocation || event.process.is_none() {
                return None;
            }
            let is_equal = event.time.is_some() && event.time == self.time;
            self.has_ties |= is_equal && event.process != self.process;
            self.process.clone_from(&event.process);
            self.time = event.time.or(self.time);
        }
        if self.has_ties && self.lacks_index {
            return None;
        }
        self.count += 1;
        Some(self.count - 1)
    }
}

impl OrderedReader {
    /// Starts a reader; `None` if the options need the whole text. Keys are split off only for
    /// registers, so only if the model `may_be_register`.
    pub fn new(options: &Options, may_be_register: bool) -> Option<OrderedReader> {
        if options.order.is_some() || options.format.is_some_and(|format| format != Format::Events)
        {
            return None;
        }
        let may_split = may_be_register && options.keys.is_none_or(|keys| keys == Keys::Values);
        let mut entries = Entries::new(&[], options.clone());
        entries.begin_file();
        Some(OrderedReader {
            entries,
            pairing: PairingState::default(),
            paired: Source::default(),
            next_line: 1,
            sequence: Sequence::default(),
            conversion: None,
            splits_keys: (!may_split).then_some(false),
            unsplit: Vec::new(),
            examined: 0,
        })
    }

    /// Reads the next whole lines of the file. `None` means that it gives up.
    pub fn read(&mut self, lines: &[u8]) -> Option<()> {
        let text = decode_text(lines).ok().filter(|text| text.as_bytes() == lines)?;
        if self.next_line == 1 && !maps::begins_with_maps(&text) {
            return None;
        }
        let part = Part { name: String::new(), bytes: 0..text.len(), first_line: self.next_line };
        let mut cursor = Cursor::new(&part, part.bytes.clone());
        cursor.read(&text, usize::MAX, &mut self.entries).ok()?;
        self.next_line = cursor.line_at(&text, text.len());
        if self.entries.shares_lines || self.entries.source.format != Some(Format::Events) {
            return None;
        }
        self.pair()?;
        self.split_keys(false)
    }

    fn pair(&mut self) -> Option<()> {
        let conversion = self.entries.clock.conversion();
        // A later time, such as one with a fraction, can change the unit of all.
        if self.conversion.is_some() && conversion != self.conversion {
            return None;
        }
        self.conversion = conversion;
        let mut pairing = Pairing { source: &mut self.paired, state: &mut self.pairing };
        for event in self.entries.events.drain(..) {
            let number = self.sequence.add(&event)?;
            let time_ns = event.time.and_then(|time| conversion?.nanoseconds(time));
            let at = Place { event: number, line: event.location.line, time_ns };
            pairing.add(event, at).ok()?;
        }
        Some(())
    }

    /// Splits the keys off the values of the completed operations, or with `is_end` of all.
    fn split_keys(&mut self, is_end: bool) -> Option<()> {
        let pending = self.pairing.pending_operations();
        let operations = &mut self.pairing.history.operations;
        if !*self.splits_keys.get_or_insert_with(|| keys::are_of_registers(operations)) {
            return Some(());
        }
        self.unsplit.extend(self.examined..operations.len());
        self.examined = operations.len();
        for at in self.unsplit.extract_if(.., |at| is_end || !pending.contains(at)) {
            keys::split_of_register(&mut operations[at])?;
        }
        Some(())
    }

    /// The history, once all lines have been read. `None` means that it gives up.
    pub fn finish(mut self) -> Option<Recording> {
        self.split_keys(true)?;
        self.entries.check_options().ok()?;
        self.entries.note_zones();
        let history = self.pairing.finish(&self.paired).ok()?;
        let mut source = self.entries.source;
        source.order = Some(if self.sequence.lacks_index { Order::Lines } else { Order::Index });
        source.left_out.extend(self.paired.left_out);
        source.final_reads = self.paired.final_reads;
        source.has_split_keys = self.splits_keys == Some(true);
        let history = History { initial: self.entries.initial, ..history };
        self.sequence.has_invocation.then_some(Recording { history, source })
    }
}
