//! Tracks the role of each node through a run.

use splitbrain_sim::protocol::NodeId;

use crate::cluster::roles::{NodeRole, RoleSpan};
use crate::events::lanes::At;

#[derive(Default)]
pub(super) struct RoleLog {
    /// In order of beginning.
    pub(super) spans: Vec<RoleSpan>,
    /// The indices of each node's spans.
    of_node: Vec<Vec<usize>>,
}

impl RoleLog {
    /// Records a node's role after an event; `None` if it is down or its protocol names no role.
    pub(super) fn watch(&mut self, node: NodeId, role: Option<NodeRole>, at: At) {
        if self.of_node.len() <= node.index() {
            self.of_node.resize(node.index() + 1, Vec::new());
        }
        let own = &mut self.of_node[node.index()];
        let open = own.last().map(|last| &mut self.spans[*last]).filter(|span| span.to.is_none());
        if open.as_ref().map(|span| span.role) == role {
            return;
        }
        if let Some(span) = open {
            span.to = Some(at);
        }
        if let Some(role) = role {
            own.push(self.spans.len());
            self.spans.push(RoleSpan { node, role, from: at, to: None });
        }
    }

    /// The latest role that a node took in the first `applied` events, or else its first one.
    pub(super) fn latest(&self, node: NodeId, applied: u32) -> Option<NodeRole> {
        let own = self.of_node.get(node.index())?;
        let begun = own.partition_point(|index| self.spans[*index].from.event < applied);
        Some(self.spans[*own.get(begun.saturating_sub(1))?].role)
    }

    /// Keeps what happened in the first `count` events.
    pub(super) fn truncate(&mut self, count: u32) {
        let kept = self.spans.partition_point(|span| span.from.event < count);
        self.spans.truncate(kept);
        for span in &mut self.spans {
            span.to = span.to.filter(|to| to.event < count);
        }
        for own in &mut self.of_node {
            own.truncate(own.partition_point(|index| *index < kept));
        }
    }
}
