//! The replicas that disks give, for display. The text of a run shows the disk after every write,
//! so each continues from the last one instead of replaying the whole journal.

use std::sync::{Arc, Mutex, PoisonError};

use splitbrain_sim::protocol::{NodeId, StateRows};

use crate::pbft::{Pbft, Record, Replica};
use crate::view::phrases::Phrases;

/// For each replica, what [`Replica::recover`] made of the disk that was shown last.
#[derive(Clone, Default)]
pub(super) struct Recovered(Arc<Mutex<Vec<Option<Replica>>>>);

impl Recovered {
    /// Describes a replica's disk.
    pub(super) fn rows(
        &self,
        pbft: &Pbft,
        id: NodeId,
        disk: &Record,
        phrases: Phrases,
    ) -> StateRows {
        let mut replicas = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let count = replicas.len().max(id.index() + 1);
        replicas.resize_with(count, || None);
        let is_earlier = |last: &Replica| {
            last.record.new_view == disk.new_view && disk.journal.starts_with(&last.record.journal)
        };
        let last = replicas[id.index()].take().filter(is_earlier);
        let replica = replicas[id.index()].insert(last.unwrap_or_else(|| Replica::empty(id)));
        replica.catch_up(pbft, disk);
        replica.durable_rows(phrases)
    }
}
