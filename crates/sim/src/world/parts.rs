//! Access to the parts of a world, for the model checker. Millions of worlds consist of a few
//! thousand different nodes and messages, so it stores each of those once.

use std::any::Any;
use std::hash::Hash;
use std::sync::Arc;

use crate::protocol::{Effect, NodeId, Protocol};
use crate::world::action::{Action, Envelope, FaultBudget};
use crate::world::connections::Connections;
use crate::world::cuts::{Cuts, LinkState};
use crate::world::link_order::LinkOrder;
use crate::world::{Node, World};

impl<P: Protocol> Node<P> {
    /// Returns the size of a node that runs a script, counted in script values: its memory, its
    /// disk, and its pending writes, choices and effects.
    pub fn values(&self, protocol: &P) -> u64 {
        let size =
            |part: &dyn Any| u64::from(protocol.hooks().map_or(0, |hooks| hooks.values_in(part)));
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
    /// Returns a copy of this world without nodes and messages. It keeps the cut links, requests
    /// and fault budget, and can take actions that concern no node.
    pub fn without_nodes(&self) -> World<P> {
        World { nodes: Vec::new(), in_flight: Vec::new(), ..self.clone() }
    }

    /// Returns a copy of this world with its nodes replaced.
    pub fn with_nodes(&self, nodes: Vec<Arc<Node<P>>>) -> World<P> {
        World { nodes, ..self.clone() }
    }

    /// Returns [`World::without_nodes`] with every node id in cuts, connections and requests
    /// replaced by `rename(id)`, for symmetry reduction.
    pub fn permuted(&self, rename: &dyn Fn(NodeId) -> NodeId) -> World<P> {
        let mut moved = self.without_nodes();
        let renamed = |(node, request): &(NodeId, P::Request)| (rename(*node), request.clone());

        moved.cuts = Cuts::default();
        for (from, to) in self.cuts() {
            moved.cuts.set(&[(rename(from), rename(to))], LinkState::Cut);
        }
        moved.split = self.split.permuted(rename);
        moved.connections = self.connections.permuted(rename);

        // Requests are sorted by node, so they are inserted again under the new ids.
        for block in &mut moved.asked {
            *block = Arc::new(block.keys().map(|asked| (renamed(asked), ())).collect());
        }
        moved.upcoming.clear();
        for next in &self.upcoming {
            moved.add_upcoming(renamed(next));
        }
        moved
    }

    /// Returns the messages in flight, sorted by link, each with the number of its copies. On a
    /// FIFO link they come one by one in the order of sending; on any other they are sorted.
    pub fn in_flight(&self) -> impl Iterator<Item = (&Envelope<P>, u32)> {
        self.in_flight.iter().map(|(envelope, count)| (envelope, *count))
    }

    /// Returns the distinct client requests that may be made next, sorted.
    pub fn upcoming(&self) -> impl Iterator<Item = (NodeId, &P::Request)> {
        let groups = self.upcoming.chunk_by(|one, other| {
            if self.orders_requests { one.0 == other.0 } else { one == other }
        });
        groups.map(|group| (group[0].0, &group[0].1))
    }

    /// Returns which links are FIFO.
    pub fn link_order(&self) -> &LinkOrder {
        &self.link_order
    }

    /// The state of the connections, if links are connections.
    pub fn connections(&self) -> &Connections {
        &self.connections
    }

    /// Returns a copy of this world with the state of its connections replaced.
    pub fn with_connections(&self, connections: Connections) -> World<P> {
        World { connections, ..self.clone() }
    }

    /// Returns a world in which to run one node in isolation, to see what it sends. It has no
    /// nodes, no future requests and no limit on faults. The same links are FIFO, but they accept
    /// every message.
    pub fn for_lone_node(&self) -> World<P> {
        World {
            link_order: self.link_order.without_connections(),
            connections: Connections::default(),
            upcoming: Vec::new(),
            budget: FaultBudget::UNLIMITED,
            ..self.without_nodes()
        }
    }

    /// Returns the faults that may still happen.
    pub fn fault_budget(&self) -> FaultBudget {
        self.budget
    }

    /// Applies a delivery, timer, choice or disk sync from a cached result, without calling the
    /// protocol as [`World::apply`] does. `node` is the acting node afterwards, and `effects` are
    /// the step's effects.
    pub fn apply_known(&mut self, action: &Action<P>, node: Arc<Node<P>>, effects: &[Effect<P>]) {
        if let Some(id) = action.sender() {
            self.nodes[id.index()] = node;
        }
        self.update_in_flight(action, effects);
    }

    /// Returns, for hashing, what an observer can see of the world apart from its nodes: the
    /// requests made, the cut links and the Byzantine nodes.
    pub fn seen_beside_nodes(&self) -> impl Hash + '_ {
        (&self.asked, &self.cuts, &self.byzantine)
    }
}
