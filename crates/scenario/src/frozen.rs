//! The stories of topics that engine epoch 5 has rewritten. A link or a file holds only its
//! differences from a story, so an older one starts from a frozen copy. It is written again with
//! the story's id and its old epoch, and so stays the link that it was.

/// Appended to the id of a story, it gives the id of its frozen copy.
pub const SUFFIX: &str = ".epoch4";
/// The first epoch with the new stories, and with named sandboxes.
pub(crate) const EPOCH: u32 = 5;

/// Their ids without `own.`. The page has to know them before it loads the copies.
const REWRITTEN: &str = "isolation lostupdate writeskew locking percolator hybrid lww spanner \
    commitwait broadcast relay fifo causal total generals orset lwwset tombstones log acks offsets \
    rebalance saga compensation dualwrite markers reordering models";

/// Whether the story of this id has a frozen copy.
pub fn is_rewritten(id: &str) -> bool {
    id.strip_prefix("own.").is_some_and(|name| REWRITTEN.split(' ').any(|known| known == name))
}

/// The id by which a link or a file of this epoch names the entry `id`.
pub(crate) fn written(id: &str, epoch: u32) -> &str {
    id.strip_suffix(SUFFIX).filter(|_| epoch < EPOCH).unwrap_or(id)
}
