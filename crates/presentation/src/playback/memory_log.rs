//! The log of what the nodes' descriptions remember.

use crate::cluster::description::memory::Memory;

/// The changes of the nodes' memories over a range of events, which grows while a run plays.
#[derive(Default)]
pub(super) struct MemoryLog {
    pub(super) first: u32,
    pub(super) end: u32,
    /// For each node, its memory after each event that changed it.
    pub(super) changes: Vec<Vec<(u32, Memory)>>,
}

impl MemoryLog {
    pub(super) fn memory(&self, node: usize, applied: u32) -> Option<&Memory> {
        let changes = self.changes.get(node)?;
        let known = changes.partition_point(|(event, _)| *event < applied);
        Some(&changes[known.checked_sub(1)?].1)
    }
}
