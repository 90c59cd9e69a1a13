//! Access to the parts of a world, for the explorer: millions of worlds consist of a few thousand
//! different nodes and messages, so it keeps each of them once.

use std::any::Any;
use std::hash::Hash;
use std::sync::Arc;

use litemap::LiteMap;

use crate::protocol::{Effect, NodeId, Protocol};
use crate::world::action::{Envelope, FaultBudget};
use crate::world::{Node, World};

impl<P: Protocol> Node<P> {
    /// The number of a script's values in memory, on disk, and in all that waits.
    pub fn values(&self, protocol: &P) -> u64 {
        let size = |part: &dyn Any| u64::from(protocol.values_in(part));
        let choices = |choices: &[P::Choice]| choices.iter().map(|one| size(one)).sum::<u64>();
        let deferred = self.deferred.iter().map(|effect| match effect {
            Effect::Send { message, .. } => size(message),
            Effect::Persist(record) | Effect::Write(record) => size(record),
            Effect::Choose(open) => choices(open),
            Effect::Reply(response) => size(response),
            Effect::Note(note) => size(note),
            Effect::SetTimer { .. } | Effect::CancelTimer { .. } => 1,
        });
        self.state.as_ref().map_or(0, |state| size(state))
            + size(&self.synced)
            + self.unsynced.as_ref().map_or(0, |record| size(record))
            + choices(&self.choices)
            + deferred.sum::<u64>()
    }
}

impl<P: Protocol> World<P> {
    /// The rest of this world without nodes and messages: cut links, requests and the budget of
    /// faults. It can take actions that concern no node.
    pub fn without_nodes(&self) -> World<P> {
        World { nodes: Vec::new(), in_flight: LiteMap::new(), ..self.clone() }
    }

    /// This world with other nodes.
    pub fn with_nodes(&self, nodes: Vec<Arc<Node<P>>>) -> World<P> {
        World { nodes, ..self.clone() }
    }

    /// Like [`World::without_nodes`], with every node id in cuts and requests replaced by
    /// `rename(id)`.
    pub fn permuted(&self, rename: &dyn Fn(NodeId) -> NodeId) -> World<P> {
        let mut moved = self.without_nodes();
        let at = |(node, request): &(NodeId, P::Request)| (rename(*node), request.clone());
        moved.cuts =
            self.cuts.keys().map(|(from, to)| ((rename(*from), rename(*to)), ())).collect();
        for block in &mut moved.asked {
            *block = Arc::new(block.keys().map(|asked| (at(asked), ())).collect());
        }
        moved.upcoming = self.upcoming.iter().map(|(next, count)| (at(next), *count)).collect();
        moved
    }

    /// The former name of [`World::permuted`].
    #[deprecated(note = "renamed to `permuted`")]
    pub fn with_places(&self, rename: &dyn Fn(NodeId) -> NodeId) -> World<P> {
        self.permuted(rename)
    }

    /// The messages in flight in order, each with the number of its copies.
    pub fn in_flight(&self) -> impl Iterator<Item = (&Envelope<P>, u32)> {
        self.in_flight.iter().map(|(envelope, count)| (envelope, *count))
    }

    /// The different requests that are still to come, in order.
    pub fn upcoming(&self) -> impl Iterator<Item = (NodeId, &P::Request)> {
        self.upcoming.keys().map(|(node, request)| (*node, request))
    }

    /// Returns the faults that may still happen.
    pub fn fault_budget(&self) -> FaultBudget {
        self.budget
    }

    /// What an observer can see of a world beside its nodes.
    pub fn seen_beside_nodes(&self) -> impl Hash + '_ {
        (&self.asked, &self.cuts)
    }
}
