//! The records of a write-ahead log, with an index by transaction.

use std::fmt;
use std::fmt::Debug;
use std::ops::{Deref, Range};

use crate::atomic_commit::shared::log::Record;
use crate::atomic_commit::shared::transaction::Id;
use crate::incremental::Uncompared;
use crate::shared_list::SharedList;
use crate::shared_map::SharedMap;

/// It compares, hashes and prints like a `Vec` of the records.
#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Records {
    list: SharedList<Record>,
    /// For each transaction, the indexes from its first record to its latest.
    spans: Uncompared<SharedMap<Id, Range<usize>>>,
}

impl Records {
    pub(super) fn push(&mut self, record: Record) {
        let index = self.list.len();
        self.spans.0.get_or_insert_with(record.transaction.id, || index..index).end = index + 1;
        self.list.push(record);
    }

    /// The indexes from the first record of a transaction to its latest.
    pub(super) fn span(&self, id: Id) -> Option<Range<usize>> {
        self.spans.0.get(&id).cloned()
    }

    /// The latest record of each transaction, in the order of their ids.
    pub(crate) fn latest_of_each(&self) -> impl DoubleEndedIterator<Item = &Record> {
        self.spans.0.values().filter_map(|span| self.list.get(span.end - 1))
    }
}

impl Deref for Records {
    type Target = SharedList<Record>;

    fn deref(&self) -> &SharedList<Record> {
        &self.list
    }
}

impl Debug for Records {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.list.fmt(f)
    }
}
