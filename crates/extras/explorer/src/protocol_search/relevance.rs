//! Messages that no longer matter. A third Paxos promise, or a reply that comes too late, is
//! ignored whenever it arrives; while it is in flight it only doubles the number of states. Such
//! messages are left out.
//!
//! At first a message counts as irrelevant if its receiver would ignore it now. That may be wrong,
//! for the receiver could take it into account later. So all that was left out is checked against
//! every later state of its receiver that the search has met. Where a message does matter after
//! all, this is remembered, and the search begins again.

use std::collections::BTreeSet;

use splitbrain_sim::protocol::{Effect, Protocol};
use splitbrain_sim::world::action::{Action, Envelope};
use splitbrain_sim::world::{Node, World};

use crate::protocol_model::State;
use crate::protocol_search::interner::{MESSAGE, NODE, hash_of};
use crate::protocol_search::tables::{Tables, reaction_key};
use crate::protocol_search::values::Values;

/// The most receiver states that all reviews together may examine.
const WORK_MAX: usize = 200_000;

/// A message and a state of its receiver.
type Pair = (u32, u32);

#[derive(Default)]
pub struct Relevance {
    /// The messages that were omitted as irrelevant, each with the state of its receiver then.
    left_out: Vec<Pair>,
    /// The pairs in which the message matters, to that state of the receiver or a later one.
    relevant: BTreeSet<Pair>,
    /// Whether the observer has changed on seeing the same state twice. Then even the delivery of
    /// an ignored message makes a difference.
    pub is_stutter_sensitive: bool,
    work: usize,
}

/// Whether omitting messages has been sound, as far as the explored states show.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Review {
    Sound,
    Unsound,
    /// The review exceeded its limit on work, or the observer is sensitive to stuttering.
    Inconclusive,
}

impl<P: Protocol> Values<P> {
    /// Decides whether a message matters to a node, as far as that can be seen now.
    pub fn decide_relevance(&mut self, tables: &mut Tables, node: u32, message: u32) {
        let matters = self.seems_to_matter(node, message);
        let Some(relevance) = &mut tables.relevance else { return };
        if relevance.memoize(reaction_key(node, message), matters.into()) && !matters {
            self.relevance.left_out.push((message, node));
        }
    }

    fn seems_to_matter(&self, node: u32, message: u32) -> bool {
        self.relevance.relevant.contains(&(message, node)) || !self.is_ignored(node, message)
    }

    /// Whether delivering the message neither changes the node nor makes it send anything.
    fn is_ignored(&self, node: u32, message: u32) -> bool {
        let (id, before) = &self.nodes.values[node as usize];
        let mut world = self.alone(*id, before);
        let envelope = self.messages.values[message as usize].clone();
        let effects = world.apply(&self.model.protocol, &Action::Deliver(envelope));
        // A timer that starts again leaves the node as it was, but may never get to fire.
        let delays_timer = self.judges_goal
            && effects.iter().any(|effect| matches!(effect, Effect::SetTimer { .. }));
        let after = world.node_arc(*id);
        let only_forgets = || {
            let seen =
                |state| self.model.protocol.hooks().and_then(|hooks| hooks.without_observed(state));
            before.state.as_ref().and_then(seen).is_some_and(|state| {
                let mut node = Node::clone(before);
                node.state = Some(state);
                node == **after
            })
        };
        world.in_flight().next().is_none() && !delays_timer && (after == before || only_forgets())
    }

    /// Checks all messages left out so far against the later states of their receivers.
    pub fn review_relevance(&mut self, tables: &Tables) -> Review {
        let count = tables.nodes.len();
        let mut later = vec![Vec::new(); count];
        let mut earlier = vec![Vec::new(); count];
        for reaction in tables.reactions.iter().filter(|reaction| reaction.node != reaction.before)
        {
            later[reaction.before as usize].push(reaction.node);
            earlier[reaction.node as usize].push(reaction.before);
        }

        let mut left_out = std::mem::take(&mut self.relevance.left_out);
        left_out.sort_unstable();

        let mut review = Review::Sound;
        for pairs in left_out.chunk_by(|one, other| one.0 == other.0) {
            let message = pairs[0].0;
            let receivers = reachable(&later, pairs.iter().map(|(_, node)| *node));
            self.relevance.work += receivers.len();
            if self.relevance.work > WORK_MAX || self.relevance.is_stutter_sensitive {
                return Review::Inconclusive;
            }
            let heeds = |node: &u32| {
                tables.nodes[*node as usize].can_step && !self.is_ignored(*node, message)
            };
            let heeding: Vec<u32> = receivers.into_iter().filter(heeds).collect();
            let relevant = reachable(&earlier, heeding.into_iter());
            if pairs.iter().any(|(_, node)| relevant.contains(node)) {
                review = Review::Unsound;
            }
            relevant.iter().for_each(|node| self.remember(tables, message, *node));
        }

        self.relevance.left_out = left_out;
        review
    }

    /// Records that a message matters to a node, and likewise for their images under symmetry.
    fn remember(&mut self, tables: &Tables, message: u32, node: u32) {
        self.relevance.relevant.insert((message, node));
        let images = tables
            .symmetry
            .as_ref()
            .and_then(|symmetry| Some((symmetry.messages.of(message)?, symmetry.nodes.of(node)?)));
        if let Some((messages, nodes)) = images {
            self.relevance.relevant.extend(messages.iter().copied().zip(nodes.iter().copied()));
        }
    }

    /// Forgets which messages were omitted, before the search restarts.
    pub fn reset_omitted(&mut self) {
        self.relevance.left_out.clear();
    }

    /// The state without the messages that don't matter.
    pub fn with_relevant_messages(&self, tables: &Tables, mut state: State<P>) -> State<P> {
        if tables.relevance.is_none() {
            return state;
        }
        let budget = state.world.fault_budget();
        let all = state.world.in_flight();
        let left_out: Vec<(Envelope<P>, u32)> = all
            .filter(|(envelope, _)| !self.matters_in(tables, &state.world, envelope))
            .map(|(envelope, count)| (envelope.clone(), count))
            .collect();
        for (envelope, count) in left_out {
            for _ in 0..count {
                state.world.apply(&self.model.protocol, &Action::Drop(envelope.clone()));
            }
        }
        state.world.set_fault_budget(budget);
        state
    }

    fn matters_in(&self, tables: &Tables, world: &World<P>, envelope: &Envelope<P>) -> bool {
        let receiver = (envelope.to, world.node_arc(envelope.to).clone());
        let node = self.nodes.find(hash_of(NODE, &receiver), &receiver);
        let message = self.messages.find(hash_of(MESSAGE, envelope), envelope);
        let (Some(node), Some(message)) = (node, message) else { return true };
        tables.matters(node, message).unwrap_or_else(|| self.seems_to_matter(node, message))
    }
}

/// Returns the vertices reachable from `from`, inclusive, by the adjacency lists `next`.
fn reachable(next: &[Vec<u32>], from: impl Iterator<Item = u32>) -> BTreeSet<u32> {
    let mut left: Vec<u32> = from.collect();
    let mut reached = BTreeSet::new();
    while let Some(node) = left.pop() {
        if reached.insert(node) {
            left.extend(&next[node as usize]);
        }
    }
    reached
}
