//! Summaries that let an observer look only at the node that an event has changed.
//!
//! They keep long runs fast. A summary is left out when states are compared, and gives the same
//! findings as the full scan that the model checker uses.

use std::cmp::Ordering;
use std::fmt::{self, Debug};
use std::hash::{Hash, Hasher};
use std::ops::Range;

use splitbrain_sim::protocol::{NodeId, Protocol};
use splitbrain_sim::world_view::WorldView;

/// A summary of the world that the observer saw last. It exists only in timed runs, which say what
/// has changed; without it the observer scans the world. It follows from the world, so all values
/// are equal and the explorer finds the same states as without it.
pub(crate) type Incremental<T> = Uncompared<Option<Box<T>>>;

/// A value that no handler reads, so that states which differ only in it count as one.
#[derive(Clone, Default)]
pub(crate) struct Uncompared<T>(pub(crate) T);

/// What a summary has not seen yet.
pub(crate) struct Changes {
    pub(crate) nodes: Range<u16>,
    /// See [`WorldView::connectivity_changed`].
    pub(crate) connectivity: bool,
}

impl<T: Default> Incremental<T> {
    pub(crate) fn get(&self) -> Option<&T> {
        self.0.as_deref()
    }

    /// Returns the summary with the changes that the caller has to apply to it, or drops it if any
    /// node may have changed.
    pub(crate) fn update<P: Protocol>(
        &mut self,
        world: &dyn WorldView<P>,
    ) -> Option<(&mut T, Changes)> {
        let (nodes, all) = (world.changed(), 0..world.node_count());
        if nodes == all {
            self.0 = None;
            return None;
        }
        let changes = match self.0 {
            Some(_) => Changes { nodes, connectivity: world.connectivity_changed() },
            None => Changes { nodes: all, connectivity: true },
        };
        Some((self.0.get_or_insert_default(), changes))
    }
}

impl<T> Debug for Uncompared<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Uncompared")
    }
}

impl<T> PartialEq for Uncompared<T> {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl<T> Eq for Uncompared<T> {}

impl<T> PartialOrd for Uncompared<T> {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl<T> Ord for Uncompared<T> {
    fn cmp(&self, _: &Self) -> Ordering {
        Ordering::Equal
    }
}

impl<T> Hash for Uncompared<T> {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

/// A set of nodes whose operations take constant time.
#[derive(Clone, Default)]
pub(crate) struct NodeSet {
    members: Vec<bool>,
    len: usize,
}

impl NodeSet {
    pub(crate) fn set(&mut self, node: NodeId, is_member: bool) {
        while self.members.len() <= node.index() {
            self.members.push(false);
        }
        let was_member = std::mem::replace(&mut self.members[node.index()], is_member);
        self.len = self.len + usize::from(is_member) - usize::from(was_member);
    }

    pub(crate) fn contains(&self, node: NodeId) -> bool {
        self.members.get(node.index()) == Some(&true)
    }

    pub(crate) fn len(&self) -> usize {
        self.len
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.len == 0
    }
}
