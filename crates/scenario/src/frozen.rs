//! The stories and sandboxes of scripts that an engine epoch has rewritten. A link or a file holds
//! only its differences from them, so an older one starts from a frozen copy. It is written again
//! with the original's id and its old epoch, and so stays the link that it was.

pub struct Rewrite {
    /// The first epoch with the new versions.
    pub epoch: u32,
    /// Appended to an id, it gives the id of the frozen copy.
    pub suffix: &'static str,
    /// The ids of stories without `own.`, and the names of sandboxes. The page has to know them
    /// before it loads the copies.
    stories: &'static str,
    sandboxes: &'static str,
}

/// In the order of epochs.
pub const REWRITES: [Rewrite; 4] = [
    Rewrite {
        epoch: 5,
        suffix: ".epoch4",
        stories: "isolation lostupdate writeskew locking percolator hybrid lww spanner commitwait \
            broadcast relay fifo causal total generals orset lwwset tombstones log acks offsets \
            rebalance saga compensation dualwrite markers reordering models",
        sandboxes: "",
    },
    Rewrite {
        epoch: 6,
        suffix: ".epoch5",
        stories: "spanner commitwait orset lwwset tombstones offsets commitfirst rebalance \
            dualwrite",
        sandboxes: "spanner crdt consumer outbox",
    },
    Rewrite {
        epoch: 7,
        suffix: ".epoch6",
        stories: "inflight shard freeze clients midmove storm budget shedding",
        sandboxes: "inflight shard storm",
    },
    Rewrite { epoch: 8, suffix: ".epoch7", stories: "commit", sandboxes: "" },
];

impl Rewrite {
    pub fn has(&self, id: &str) -> bool {
        let (names, name) = match id.strip_prefix("own.") {
            Some(name) => (self.stories, name),
            None => (self.sandboxes, id),
        };
        !name.is_empty() && names.split(' ').any(|known| known == name)
    }

    /// The id of the original, if `id` is that of one of these copies.
    fn original<'a>(&self, id: &'a str) -> Option<&'a str> {
        id.strip_suffix(self.suffix).filter(|id| self.has(id))
    }
}

/// The id of the story or sandbox of which this is a frozen copy.
pub fn original(id: &str) -> Option<&str> {
    REWRITES.iter().find_map(|rewrite| rewrite.original(id))
}

/// The id of the copy that a link of this epoch means by `id`, if it means one.
pub(crate) fn copy(id: &str, epoch: u32) -> Option<String> {
    let rewrite = REWRITES.iter().find(|rewrite| epoch < rewrite.epoch && rewrite.has(id))?;
    Some(format!("{id}{}", rewrite.suffix))
}

/// The first epoch in which `id`, or the original of the copy `id`, meant what it means.
pub(crate) fn since(id: &str) -> Option<u32> {
    let earlier = REWRITES.iter().take_while(|rewrite| rewrite.original(id).is_none());
    let id = original(id).unwrap_or(id);
    // Sandboxes, whose names have no dot, are as old as the first rewrite.
    let named = (!id.contains('.')).then_some(REWRITES[0].epoch);
    earlier.filter(|rewrite| rewrite.has(id)).last().map(|rewrite| rewrite.epoch).or(named)
}

/// The id by which a link or a file of this epoch names the entry `id`.
pub(crate) fn written(id: &str, epoch: u32) -> &str {
    original(id).filter(|original| copy(original, epoch).as_deref() == Some(id)).unwrap_or(id)
}

/// The engine epoch that last changed the runs of a protocol with this setting, and no others.
pub fn corrected_in(protocol: &str, key: &str, value: &str) -> Option<u32> {
    // Until then it divided a hash of the key's slot, and not the slot.
    ((protocol, key, value) == ("ring", "algo", "modulo")).then_some(9)
}

/// The engine epoch that last changed the runs of a protocol with puts or gets, and no others.
pub fn traffic_corrected_in(protocol: &str) -> Option<u32> {
    // Until then it resent them at the next gossip tick, however young they were.
    (protocol == "ring").then_some(10)
}
