//! All transactions at one participant, among which those that have yet to end are quick to find.

use std::fmt;
use std::fmt::Debug;
use std::ops::Deref;

use crate::atomic_commit::shared::bank::Part;
use crate::atomic_commit::shared::by_id::ById;
use crate::atomic_commit::shared::transaction::Id;
use crate::incremental::Uncompared;

#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Parts {
    all: ById<Part>,
    /// The open transactions and the one that was changed last, sorted.
    maybe_open: Uncompared<Vec<Id>>,
}

impl Parts {
    pub fn get_mut(&mut self, id: &Id) -> Option<&mut Part> {
        self.before_change(*id);
        self.all.get_mut(id)
    }

    pub(super) fn insert(&mut self, id: Id, part: Part) {
        self.before_change(id);
        self.all.insert(id, part);
    }

    /// The transactions that have yet to end, oldest first.
    pub fn open(&self) -> impl Iterator<Item = &Part> {
        let parts = self.maybe_open.0.iter().filter_map(|id| self.all.get(id));
        parts.filter(|part| part.phase.is_open())
    }

    fn before_change(&mut self, id: Id) {
        let ids = &mut self.maybe_open.0;
        ids.retain(|id| self.all.get(id).is_some_and(|part| part.phase.is_open()));
        if let Err(place) = ids.binary_search(&id) {
            ids.insert(place, id);
        }
    }
}

impl Deref for Parts {
    type Target = ById<Part>;

    fn deref(&self) -> &ById<Part> {
        &self.all
    }
}

impl Debug for Parts {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.all.fmt(f)
    }
}
