//! Byzantine nodes: those that have a twin or have lied.
//!
//! A twin (Bano et al., "Twins: BFT Systems Made Robust", 2021) is a second copy of a node that
//! runs the same code under the same identity. Twins are numbered after the protocol's nodes, in
//! the order of their creation. Actions, envelopes and events use these numbers. Reactions never
//! see them: `me`, `from` and `to` are those of the originals, and the world translates.

use std::hash::{Hash, Hasher};
use std::sync::Arc;

use crate::protocol::{Effect, NodeId, Observation, Property, PropertyKind, Protocol};
use crate::world::action::{ArbitraryBudget, Envelope, consume};
use crate::world::cuts::LinkState;
use crate::world::network::Link;
use crate::world::{Node, World};

/// A second copy of a node, running under the same identity. Together the two model a Byzantine
/// node that tells different nodes different things.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Twin {
    /// The twin's own id, which comes after those of the protocol's nodes.
    pub id: NodeId,
    /// The node of which the twin is a copy.
    pub original: NodeId,
    /// The nodes that talk to the twin. All others talk to the original.
    pub side: Vec<NodeId>,
}

/// The twins and Byzantine nodes of a world, and the remaining budget for arbitrary faults.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Members {
    /// The number of slots at the end of the world's nodes that are reserved for twins.
    slots: u16,
    twins: Vec<Twin>,
    /// The originals of all Byzantine nodes, sorted.
    nodes: Vec<NodeId>,
    budget: ArbitraryBudget,
}

/// The Byzantine nodes of a world. Most worlds have none, and then this costs one word.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Byzantine(Option<Arc<Members>>);

impl Hash for Byzantine {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        if let Some(members) = &self.0 {
            members.hash(hasher);
        }
    }
}

impl Byzantine {
    /// Returns the Byzantine state for mutation, creating it if it is absent and copying it if it
    /// is shared.
    fn edit(&mut self) -> &mut Members {
        Arc::make_mut(self.0.get_or_insert_default())
    }

    fn slots(&self) -> u16 {
        self.0.as_ref().map_or(0, |members| members.slots)
    }

    /// Decrements the count that `count` selects in the budget for arbitrary faults.
    pub(super) fn consume(&mut self, count: fn(&mut ArbitraryBudget) -> &mut u32) {
        if self.0.is_some() {
            consume(count(&mut self.edit().budget));
        }
    }

    /// Marks a node as Byzantine.
    fn add(&mut self, node: NodeId) {
        let nodes = &mut self.edit().nodes;
        if let Err(position) = nodes.binary_search(&node) {
            nodes.insert(position, node);
        }
    }
}

/// Returns the display name of a node's twin, such as `S1′` for `S1`.
pub fn twin_name(original: &str) -> String {
    [original, "′"].concat()
}

impl<P: Protocol> World<P> {
    /// Returns how many twins, lies and bit rot faults the model checker may still try; none by
    /// default.
    pub fn arbitrary_budget(&self) -> ArbitraryBudget {
        self.byzantine.0.as_ref().map_or_default(|members| members.budget)
    }

    /// Replaces the [`World::arbitrary_budget`].
    pub fn set_arbitrary_budget(&mut self, budget: ArbitraryBudget) {
        if budget != self.arbitrary_budget() {
            self.byzantine.edit().budget = budget;
        }
    }

    /// Returns the twins created so far, in the order of their numbers.
    pub fn twins(&self) -> &[Twin] {
        self.byzantine.0.as_ref().map_or(&[], |members| &members.twins)
    }

    /// Returns the twin of a node, if it has one.
    pub fn twin_of(&self, original: NodeId) -> Option<&Twin> {
        self.twins().iter().find(|twin| twin.original == original)
    }

    /// Returns the original node if `id` is a twin, and `id` otherwise. This is the id that the
    /// protocol's handlers see.
    pub fn original(&self, id: NodeId) -> NodeId {
        self.twins().iter().find(|twin| twin.id == id).map_or(id, |twin| twin.original)
    }

    /// Returns the nodes that have a twin or have lied, sorted and without the twins themselves.
    pub fn byzantine_nodes(&self) -> &[NodeId] {
        self.byzantine.0.as_ref().map_or(&[], |members| &members.nodes)
    }

    /// Whether the node is a twin, has one, or has lied.
    pub fn is_byzantine(&self, id: NodeId) -> bool {
        self.byzantine_nodes().contains(&self.original(id))
    }

    /// Returns the number of the protocol's own nodes, without twins.
    pub fn original_count(&self) -> u16 {
        (self.nodes.len() as u16).saturating_sub(self.byzantine.slots())
    }

    /// Returns the number of nodes, including the twins created so far. In a timed run,
    /// [`World::nodes`] also lists the twins that are yet to be created, which look like crashed
    /// nodes.
    pub fn existing_count(&self) -> u16 {
        self.original_count() + self.twins().len() as u16
    }

    /// Returns whether messages between `a` and `b` are routed to each other, and not to another
    /// copy (twin or original) of either. Cut links are ignored.
    pub fn faces(&self, a: NodeId, b: NodeId) -> bool {
        self.receiver(a, self.original(b)) == b && self.receiver(b, self.original(a)) == a
    }

    /// Returns whether a cut blocks the messages in flight on this link. A message sent before its
    /// sender got a twin counts as coming from the copy that its receiver talks to now.
    pub fn stops_messages(&self, (from, to): Link) -> bool {
        self.is_cut(self.receiver(to, self.original(from)), to)
    }

    /// Returns each twin or original that has yet to handle a client request which its other copy
    /// has handled.
    pub fn copies_behind_on_requests(&self) -> impl Iterator<Item = NodeId> {
        let left = |node: NodeId| self.upcoming.iter().filter(|(to, _)| *to == node).count();
        let pairs = self.twins().iter().flat_map(|it| [(it.id, it.original), (it.original, it.id)]);
        pairs.filter(move |(one, other)| left(*one) > left(*other)).map(|(one, _)| one)
    }

    /// Returns whether the property is checked in this world. Once a node is Byzantine, only those
    /// of [`Protocol::checked_with_byzantine_nodes`] are, and once a client is Byzantine, none is.
    pub fn checks(&self, protocol: &P, property: Property) -> bool {
        self.checks_any(protocol, &|checked| checked == property)
    }

    /// Returns whether the liveness goal is checked in this world, by the rules of
    /// [`World::checks`].
    pub fn checks_liveness(&self, protocol: &P) -> bool {
        self.checks_any(protocol, &|checked| checked.kind == PropertyKind::Liveness)
    }

    /// Returns whether a property that `matches` is still checked. Without Byzantine nodes, that is
    /// always so.
    fn checks_any(&self, protocol: &P, matches: &dyn Fn(Property) -> bool) -> bool {
        let nodes = self.byzantine_nodes();
        nodes.is_empty()
            || (nodes.iter().all(|node| protocol.may_be_byzantine(*node))
                && protocol.checked_with_byzantine_nodes().into_iter().any(matches))
    }

    /// Removes the violations of properties that this world does not [check](World::checks).
    pub fn retain_checked(&self, protocol: &P, found: &mut Vec<Observation<P::Finding>>) {
        found.retain(|it| it.violates.is_none_or(|property| self.checks(protocol, property)));
    }

    /// Returns the messages with which a [`Fault::Lie`](crate::Fault::Lie) can replace this one.
    pub fn lies(&self, protocol: &P, envelope: &Envelope<P>) -> Vec<P::Message> {
        protocol.lies(self.original(envelope.from), self.original(envelope.to), &envelope.message)
    }

    /// Adds slots for twins that are created later, so that the number of nodes never changes
    /// during a run.
    pub fn reserve_twins(&mut self, count: u16) {
        for _ in 0..count {
            self.byzantine.edit().slots += 1;
            self.nodes.push(Arc::new(Node::down()));
        }
    }

    /// Returns the copy of the node `to`, its twin or itself, that receives the messages of `from`.
    pub fn receiver(&self, from: NodeId, to: NodeId) -> NodeId {
        match self.twin_of(to) {
            Some(twin) if twin.id == from || twin.side.contains(&from) => twin.id,
            _ => to,
        }
    }

    /// Returns the link with any twin at its ends replaced by the twin's original.
    pub fn original_link(&self, (from, to): Link) -> Link {
        (self.original(from), self.original(to))
    }

    /// Readdresses each message among `effects` to the copy of its receiver (twin or original) that
    /// `from` talks to. Removes the messages to nodes that talk to the other copy of `from`.
    pub(super) fn route(&self, from: NodeId, effects: &mut Vec<Effect<P>>) {
        effects.retain_mut(|effect| {
            let Effect::Send { to, .. } = effect else { return true };
            *to = self.receiver(from, *to);
            self.faces(from, *to)
        });
    }

    /// Creates the node's twin unless it has one, and makes the nodes in `side` talk to the twin.
    pub(super) fn set_twin(&mut self, node: NodeId, side: &[NodeId]) {
        self.byzantine.consume(|budget| &mut budget.twins);
        if self.twin_of(node).is_none() {
            self.create_twin(node);
        }

        for twin in self.byzantine.edit().twins.iter_mut().filter(|twin| twin.original == node) {
            twin.side = side.to_vec();
            twin.side.retain(|other| *other != node);
        }
    }

    /// Creates a twin as a copy of the node, with the same links cut.
    fn create_twin(&mut self, node: NodeId) {
        let id = NodeId(self.existing_count());
        // A timed run has reserved the slot, and a search has not.
        self.reserve_twins(u16::from(id.index() == self.nodes.len()));
        self.nodes[id.index()] = self.nodes[node.index()].clone();
        self.byzantine.edit().twins.push(Twin { id, original: node, side: Vec::new() });
        self.byzantine.add(node);

        let cuts: Vec<Link> = self.cuts().filter_map(|cut| twin_link(cut, node, id)).collect();
        self.cuts.set(&cuts, LinkState::Cut);
    }

    /// Charges a lie to the budget, and marks its sender as Byzantine.
    pub(super) fn record_lie(&mut self, sender: NodeId) {
        self.byzantine.consume(|budget| &mut budget.lies);
        self.byzantine.add(self.original(sender));
    }
}

/// Returns the link with `original` replaced by `twin`, or `None` if `original` is at neither end.
pub(crate) fn twin_link((from, to): Link, original: NodeId, twin: NodeId) -> Option<Link> {
    let end = |node| if node == original { twin } else { node };
    (from == original || to == original).then(|| (end(from), end(to)))
}
