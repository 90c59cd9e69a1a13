//! The state of links that are connections, as in TCP. The world, the scheduler and the explorer
//! each keep their own list of messages, and share these rules.
//!
//! - Messages arrive in order, and only the last ones on a link can be lost.
//! - A crash drops everything in flight to the node, and so does sending to a node that is down.
//! - What the node sent before it crashed may still arrive, but replies to it are dropped, even if
//!   the node has restarted: they are sent on a connection that no longer exists.

use crate::node_id::NodeId;
use crate::world::network::Link;

/// The state of TCP-like connections, apart from the messages on them. It records only the
/// aftermath of crashes and losses, so it is usually empty.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Connections(Vec<(Mark, Link)>);

/// A fact about the connection on one link.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Mark {
    /// One of the oldest messages on the link was sent before its sender's latest crash. There is
    /// one mark for each such message.
    Stale,
    /// The sender's current reaction uses a connection from before the receiver's crash, so what it
    /// sends there is dropped.
    Closed,
    /// The last step lost a message on the link. The ones before it may be lost with it.
    Breaking,
}

impl Connections {
    /// Returns whether the link's connection accepts a message now, provided that the receiver is
    /// up.
    pub fn is_open(&self, link: Link) -> bool {
        !self.0.contains(&(Mark::Closed, link))
    }

    /// Whether the last step lost a message on the link, so that losing the one before it is part
    /// of the same fault.
    pub fn is_breaking(&self, link: Link) -> bool {
        self.0.contains(&(Mark::Breaking, link))
    }

    /// Forgets which connections lost a message in the previous step. Call it at the start of every
    /// step.
    pub fn begin_step(&mut self) {
        self.0.retain(|(mark, _)| *mark != Mark::Breaking);
    }

    /// Records the delivery of the oldest message on a connection. If its sender has crashed since
    /// sending it, replies to it are dropped.
    pub fn deliver(&mut self, link: Link) {
        if let Ok(position) = self.0.binary_search(&(Mark::Stale, link)) {
            self.0.remove(position);
            self.close((link.1, link.0));
        }
    }

    /// Records that a message on a connection was duplicated. `ahead` is the number of messages
    /// before it.
    pub fn duplicate(&mut self, link: Link, ahead: usize) {
        if self.0.iter().filter(|mark| **mark == (Mark::Stale, link)).count() > ahead {
            self.insert(Mark::Stale, link);
        }
    }

    /// Records the loss of the last messages on the link, after which `left` are in flight.
    /// `is_fault` says that no cut and no crash explains the loss.
    pub fn lose(&mut self, link: Link, left: usize, is_fault: bool) {
        // A lost message takes its mark with it, so at most `left` marks stay.
        let stale = (Mark::Stale, link);
        let first = self.0.partition_point(|mark| *mark < stale);
        while self.0.get(first + left) == Some(&stale) {
            self.0.remove(first);
        }

        if is_fault && left > 0 {
            self.insert(Mark::Breaking, link);
        }
    }

    /// Records that a node has finished handling an event, so that its later messages use new
    /// connections.
    pub fn end_reaction(&mut self, node: NodeId) {
        self.0.retain(|(mark, (from, _))| *mark != Mark::Closed || *from != node);
    }

    /// Records the effect of a node's crash on connections. Call it after the messages to the node
    /// have been dropped. `in_flight` yields the link of each remaining message, and `reacting` the
    /// nodes that wait for a write or a choice.
    pub fn crash(
        &mut self,
        node: NodeId,
        in_flight: &mut dyn Iterator<Item = Link>,
        reacting: &mut dyn Iterator<Item = NodeId>,
    ) {
        self.0.retain(|(_, (from, to))| *from != node && *to != node);

        // What the node has sent may still arrive, but on a connection that has ended.
        for link in in_flight {
            if link.0 == node {
                self.insert(Mark::Stale, link);
            }
        }

        // A reaction that began before the crash still uses the old connection.
        for other in reacting {
            self.close((other, node));
        }
    }

    /// Records the creation of a twin, which continues its original's current reaction.
    pub(crate) fn fork(&mut self, node: NodeId, twin: NodeId) {
        for (mark, (from, to)) in self.0.clone() {
            if mark == Mark::Closed && from == node {
                self.close((twin, to));
            }
        }
    }

    /// Records that the messages on a link now go to another copy of their receiver.
    pub(crate) fn redirect(&mut self, link: Link, receiver: NodeId) {
        while let Ok(position) = self.0.binary_search(&(Mark::Stale, link)) {
            self.0.remove(position);
            self.insert(Mark::Stale, (link.0, receiver));
        }
    }

    /// Returns a copy with every node id replaced by `rename(id)`, for symmetry reduction.
    pub(super) fn permuted(&self, rename: &dyn Fn(NodeId) -> NodeId) -> Connections {
        let mut moved = Connections::default();
        for (mark, (from, to)) in &self.0 {
            moved.insert(*mark, (rename(*from), rename(*to)));
        }
        moved
    }

    fn close(&mut self, link: Link) {
        if self.is_open(link) {
            self.insert(Mark::Closed, link);
        }
    }

    fn insert(&mut self, mark: Mark, link: Link) {
        let position = self.0.partition_point(|known| *known < (mark, link));
        self.0.insert(position, (mark, link));
    }
}
