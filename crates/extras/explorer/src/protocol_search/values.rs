//! The typed nodes, messages and observers behind the numbers of [`Tables`]. The protocol's
//! handlers run here, through the simulator's transition relation, once for each reaction.

use std::sync::Arc;
use std::sync::atomic::Ordering;

use splitbrain_sim::protocol::{NodeId, Protocol};
use splitbrain_sim::world::action::{Action, Envelope};
use splitbrain_sim::world::{Node, World};

use crate::arbitrary;
use crate::growth::{self, Growth};
use crate::protocol_model::{ProtocolModel, State};
use crate::protocol_search::fifo::{connections_key, sum_of_messages};
use crate::protocol_search::interner::{
    Interner, MESSAGE, NODE, OBSERVER, STIMULUS, SURROUNDINGS, hash_of,
};
use crate::protocol_search::relevance::Relevance;
use crate::protocol_search::surroundings::Surroundings;
use crate::protocol_search::tables::{
    COSTS, Cost, FillTables, MessageRow, Missing, NONE, NextSurroundings, NodeRow, NodeStep,
    ObserverRow, Reaction, RequestStep, StepKind, SurroundingsRow, Tables, UNSETTLED, reaction_key,
};
use crate::settings::Settings;
use crate::visited::Part;

/// The memory of one value of a script.
const SCRIPT_VALUE_BYTES: u64 = 16;

/// An observer and what it sees, as interned parts.
#[derive(Clone, Copy)]
pub(crate) struct Observation<'a> {
    pub observer: u32,
    pub surroundings: u32,
    pub nodes: &'a [u32],
}

pub struct Values<P: Protocol> {
    pub model: ProtocolModel<P>,
    /// A world without nodes in which every fault may happen.
    unlimited: World<P>,
    /// All nodes as they start.
    started: Vec<Arc<Node<P>>>,
    pub nodes: Interner<(NodeId, Arc<Node<P>>)>,
    pub messages: Interner<Envelope<P>>,
    /// The ids of all messages, sorted by envelope. A message's index here is its rank.
    message_order: Vec<u32>,
    /// The actions that nodes react to.
    pub stimuli: Interner<Action<P>>,
    pub surroundings: Interner<Surroundings<P>>,
    /// Observers with the properties violated so far.
    pub observers: Interner<(P::Observer, u64)>,
    pub relevance: Relevance,
    /// Whether observers hold the status of the goal in place of violated properties.
    pub judges_goal: bool,
    /// The number of script values in all interned parts, for estimating their memory. Hashing does
    /// not reveal their size.
    script_values: u64,
}

impl<P: Protocol> Values<P> {
    pub fn new(model: ProtocolModel<P>) -> Values<P> {
        let (world, _) = model.first_world();
        Values {
            model,
            unlimited: world.for_lone_node(),
            started: world.nodes().map(|(id, _)| world.node_arc(id).clone()).collect(),
            nodes: Interner::new(),
            messages: Interner::new(),
            message_order: Vec::new(),
            stimuli: Interner::new(),
            surroundings: Interner::new(),
            observers: Interner::new(),
            relevance: Relevance::default(),
            judges_goal: false,
            script_values: 0,
        }
    }

    /// Values for a model without properties, whose goal is judged instead.
    pub fn for_liveness(model: ProtocolModel<P>) -> Values<P> {
        Values { judges_goal: true, ..Values::new(model) }
    }

    /// The state with which every run begins.
    pub fn start(&self) -> State<P> {
        self.judged(self.model.start().clone())
    }

    fn judged(&self, mut state: State<P>) -> State<P> {
        if self.judges_goal {
            let protocol = &self.model.protocol;
            let is_unsettled =
                protocol.hooks().and_then(|hooks| hooks.misses_lasting_goal(&state.observer))
                    == Some(true);
            let goal = protocol.goal(&state.observer, &state.world) as u64;
            state.broken = if is_unsettled { goal | UNSETTLED } else { goal };
        }
        state
    }

    /// Empty tables with the reductions that `settings` ask for and the model allows.
    pub fn reduced_tables(&mut self, settings: Settings, groups: &[Vec<NodeId>]) -> Tables {
        let start = self.start();
        let mut tables = Tables::default();
        // A prefix may have broken the symmetry, and has sent messages.
        if self.model.prefix.is_empty() {
            // On a FIFO link even a message that is ignored must arrive before the next one can.
            let links = start.world.link_order();
            let can_leave_out = !links.has_fifo() && start.world.in_flight().next().is_none();
            tables.relevance = (settings.relevant_only && can_leave_out).then(Part::default);
            if settings.symmetry && links.is_uniform() {
                let (_, observer, nodes, messages) = self.numbers_of(&mut tables, &start);
                self.enable_symmetry(&mut tables, groups, (observer, &nodes, &messages));
            }
        }
        tables
    }

    /// The sum of the hashes of all parts of a state.
    pub fn sum_of(state: &State<P>) -> u64 {
        let nodes = state.world.nodes().map(|(id, _)| (id, state.world.node_arc(id)));
        let nodes = nodes.map(|node| hash_of(NODE, &node));
        let copies = state.world.in_flight().flat_map(|(envelope, count)| {
            std::iter::repeat_n((envelope.link(), hash_of(MESSAGE, envelope)), count as usize)
        });
        let messages = sum_of_messages(state.world.link_order(), copies);
        let surroundings = hash_of(SURROUNDINGS, &Surroundings::of(state));
        let observer = hash_of(OBSERVER, &(&state.observer, state.broken));
        let parts = nodes.chain([messages, surroundings, observer]);
        parts.fold(0, u64::wrapping_add)
    }

    /// Interns a state's parts, and returns the ids of its surroundings, observer, nodes and
    /// messages.
    pub fn numbers_of(
        &mut self,
        tables: &mut Tables,
        state: &State<P>,
    ) -> (u32, u32, Vec<u32>, Vec<u32>) {
        tables.omits_crash_losses = self.model.omits_crash_losses;
        tables.link_order.clone_from(state.world.link_order());
        let ids = (0..self.model.protocol.nodes()).map(NodeId);
        let nodes = ids.map(|id| self.node(tables, id, state.world.node_arc(id))).collect();
        let messages = self.sent(tables, &state.world);
        let surroundings = self.surroundings(tables, Surroundings::of(state));
        let observer = self.observer(tables, (state.observer.clone(), state.broken));
        (surroundings, observer, nodes, messages)
    }

    fn node(&mut self, tables: &mut Tables, id: NodeId, node: &Arc<Node<P>>) -> u32 {
        let hash = hash_of(NODE, &(id, node));
        let number = match self.nodes.add(hash, (id, node.clone())) {
            Ok(number) => number,
            Err(known) => return known,
        };

        self.model.coverage().has_timer.fetch_or(!node.timers().is_empty(), Ordering::Relaxed);
        self.script_values += node.values(&self.model.protocol);

        let mut actions = Vec::new();
        self.unlimited.enabled_at(id, node, &mut actions);
        actions.retain(|action| !self.model.spares(&self.unlimited, action));
        if self.model.start().world.arbitrary_budget().rots > 0 {
            actions.extend(arbitrary::rots(&self.model.protocol, &self.alone(id, node), id));
            self.model.coverage().offer(&actions);
        }
        actions.sort();

        let steps: Box<[NodeStep]> = actions
            .into_iter()
            .filter_map(|action| {
                let (kind, cost) = kind_and_cost(&action)?;
                Some(NodeStep { kind, cost, stimulus: self.stimulus(action) })
            })
            .collect();
        for step in &steps {
            tables.kinds_by_cost[step.cost as usize] |= step.kind.bit();
        }

        let kinds = steps.iter().fold(0, |kinds, step| kinds | step.kind.bit());
        let is_up = node.is_up();
        let can_step = node.can_step();
        let is_reacting = node.is_reacting();
        tables.nodes.push(NodeRow { hash, is_up, can_step, is_reacting, steps, kinds });
        number
    }

    /// Interns the messages in flight, and returns their ids in order, once for each copy.
    fn sent(&mut self, tables: &mut Tables, world: &World<P>) -> Vec<u32> {
        let mut numbers = Vec::new();
        for (envelope, count) in world.in_flight() {
            let number = self.message(tables, envelope);
            numbers.extend((0..count).map(|_| number));
        }
        numbers
    }

    fn message(&mut self, tables: &mut Tables, envelope: &Envelope<P>) -> u32 {
        let hash = hash_of(MESSAGE, envelope);
        let number = match self.messages.add(hash, envelope.clone()) {
            Ok(number) => number,
            Err(known) => return known,
        };
        self.script_values += u64::from(
            self.model.protocol.hooks().map_or(0, |hooks| hooks.values_in(&envelope.message)),
        );
        let stimulus = self.stimulus(Action::Deliver(envelope.clone()));
        let from = envelope.from.0;
        let to = envelope.to.0;
        tables.messages.push(MessageRow { hash, from, to, stimulus });
        let is_before = |known: &u32| self.messages.values[*known as usize] < *envelope;
        let rank = self.message_order.partition_point(is_before);
        self.message_order.insert(rank, number);
        tables.message_ranks.push(0);
        for (rank, number) in self.message_order.iter().enumerate().skip(rank) {
            tables.message_ranks[*number as usize] = rank as u32;
        }
        number
    }

    pub fn stimulus(&mut self, action: Action<P>) -> u32 {
        let (Ok(number) | Err(number)) = self.stimuli.add(hash_of(STIMULUS, &action), action);
        number
    }

    pub fn surroundings(&mut self, tables: &mut Tables, value: Surroundings<P>) -> u32 {
        let hash = hash_of(SURROUNDINGS, &value);
        let seen = value.hash_of_seen();
        let cuts = value.world.cuts().map(|(from, to)| (from.0, to.0)).collect();
        let may_heal = value.world.may_heal();
        let connections = value.world.connections().clone();
        match self.surroundings.add(hash, value) {
            Ok(number) => {
                tables.surroundings.push(SurroundingsRow {
                    hash,
                    seen,
                    cuts,
                    may_heal,
                    connections,
                    next: None,
                });
                if let Some(symmetry) = &mut tables.symmetry {
                    symmetry.add_surroundings(number, &self.surroundings.values[number as usize]);
                }
                number
            }
            Err(known) => known,
        }
    }

    fn observer(&mut self, tables: &mut Tables, value: (P::Observer, u64)) -> u32 {
        let hash = hash_of(OBSERVER, &(&value.0, value.1));
        let broken = value.1;
        match self.observers.add(hash, value) {
            Ok(number) => {
                let (observer, _) = &self.observers.values[number as usize];
                self.script_values += u64::from(
                    self.model.protocol.hooks().map_or(0, |hooks| hooks.values_in(observer)),
                );
                let is_pruned =
                    self.model.protocol.hooks().is_some_and(|hooks| hooks.is_pruned(observer));
                tables.has_pruned |= is_pruned;
                tables.observers.push(ObserverRow { hash, broken, is_pruned });
                number
            }
            Err(known) => known,
        }
    }

    fn add_next_surroundings(&mut self, tables: &mut Tables, number: u32) {
        let now = self.surroundings.values[number as usize].clone();
        let mut spent = [NONE; COSTS.len()];
        for cost in COSTS {
            if let Some(after) = now.pay(cost) {
                spent[cost as usize] = self.surroundings(tables, after);
            }
        }
        let requests: Vec<_> = now.world.upcoming().map(|(to, r)| (to, r.clone())).collect();
        let requests = requests.into_iter().map(|(node, request)| {
            let refused = Action::Refuse { node, request: request.clone() };
            let next = self.surroundings(tables, now.after(&self.model.protocol, &refused));
            let stimulus = self.stimulus(Action::Request { node, request });
            RequestStep { to: node.0, stimulus, next }
        });
        let requests = requests.collect();
        let links = self
            .cuts_and_heals(&now.world)
            .into_iter()
            .map(|action| self.surroundings(tables, now.after(&self.model.protocol, &action)));
        let links = links.collect();
        let next = NextSurroundings { spent, requests, links };
        tables.surroundings[number as usize].next = Some(next);
    }

    /// Returns the cuts and heals that are enabled in a world without nodes. They don't depend on
    /// the nodes' states, so the initial ones stand in.
    pub fn cuts_and_heals(&self, rest: &World<P>) -> Vec<Action<P>> {
        let mut actions = rest.with_nodes(self.started.clone()).enabled();
        actions.retain(|action| matches!(action, Action::Cut(_) | Action::Heal(_)));
        actions
    }

    /// Returns the id of a node's reaction to a stimulus, and computes the reaction if it is new.
    pub fn reaction(&mut self, tables: &mut Tables, node: u32, stimulus: u32) -> u32 {
        let key = reaction_key(node, stimulus);
        if let Some(known) = tables.reaction_numbers.get(key) {
            return known as u32;
        }
        let (id, before) = self.nodes.values[node as usize].clone();
        let mut world = self.alone(id, &before);
        world.apply(&self.model.protocol, &self.stimuli.values[stimulus as usize]);
        let after = self.node(tables, id, world.node_arc(id));
        let sent = self.sent(tables, &world);
        let hash = |node: u32| tables.nodes[node as usize].hash;
        let node_change = hash(after).wrapping_sub(hash(node));
        let hashes = sent.iter().map(|message| tables.messages[*message as usize].hash);
        let sent_sum = hashes.fold(0, u64::wrapping_add);
        let number = tables.reactions.len() as u32;
        let before = node;
        let node = after;
        let sent = sent.into();
        tables.reactions.push(Reaction { before, stimulus, node, node_change, sent, sent_sum });
        tables.reaction_numbers.memoize(key, number.into());
        number
    }

    /// A world in which only this node takes part.
    pub fn alone(&self, id: NodeId, node: &Arc<Node<P>>) -> World<P> {
        // Copies of the node fill the positions before its own, which the step does not touch.
        self.unlimited.with_nodes(vec![node.clone(); id.index() + 1])
    }

    /// Runs the observer, and returns the id of its next state.
    pub fn observe(&mut self, tables: &mut Tables, observation: Observation<'_>) -> u32 {
        let surroundings = self.surroundings.values[observation.surroundings as usize].clone();
        self.observe_in(tables, observation.observer, &surroundings, observation.nodes)
    }

    /// The same in surroundings that need not be interned.
    pub fn observe_in(
        &mut self,
        tables: &mut Tables,
        observer: u32,
        surroundings: &Surroundings<P>,
        nodes: &[u32],
    ) -> u32 {
        let nodes = nodes.iter().map(|node| self.nodes.values[*node as usize].1.clone());
        let (observer, broken) = self.observers.values[observer as usize].clone();
        let world = surroundings.world.with_nodes(nodes.collect());
        let timers_left = surroundings.timers_left;
        let mut state = State { world, observer, broken, timers_left };
        state.observe(&self.model.protocol, &self.model.properties);
        let state = self.judged(state);
        self.model.note_skipped(&state);
        self.observer(tables, (state.observer, state.broken))
    }

    pub fn growth(&self) -> Option<Growth> {
        let nodes: Vec<_> = self.nodes.values.iter().map(|(id, node)| (*id, &**node)).collect();
        growth::find(&self.model, &nodes, &self.observers.values)
    }
}

impl<P: Protocol> FillTables for Values<P> {
    fn fill(&mut self, tables: &mut Tables, missing: &Missing) {
        match missing {
            Missing::NextSurroundings(number) => {
                if tables.surroundings[*number as usize].next.is_none() {
                    self.add_next_surroundings(tables, *number);
                }
            }
            Missing::Connections { surroundings, connections } => {
                let mut after = self.surroundings.values[*surroundings as usize].clone();
                after.world = after.world.with_connections(connections.clone());
                let after = self.surroundings(tables, after);
                tables
                    .reconnected
                    .insert(connections_key(*surroundings, connections), after.into());
            }
            Missing::Reaction { node, stimulus } => {
                if tables.reaction_numbers.get(reaction_key(*node, *stimulus)).is_some() {
                    return;
                }
                self.reaction(tables, *node, *stimulus);
                if let Some(mut symmetry) = tables.symmetry.take() {
                    self.relate_reaction(tables, &mut symmetry, *node, *stimulus);
                    tables.symmetry = Some(symmetry);
                }
            }
            Missing::Relevance { node, message } => {
                self.decide_relevance(tables, *node, *message);
            }
            Missing::Observation { key, observer, surroundings, nodes } => {
                if tables.observations.get(*key).is_some() {
                    return;
                }
                let seen = Observation { observer: *observer, surroundings: *surroundings, nodes };
                let mut symmetry = tables.symmetry.take();
                let after = match &mut symmetry {
                    Some(symmetry) => self.observe_with_symmetry(tables, symmetry, seen),
                    None => self.observe(tables, seen),
                };
                tables.symmetry = symmetry;
                tables.observations.insert(*key, after.into());
                // An observer that has not changed would only repeat itself.
                if tables.relevance.is_some() && after != *observer {
                    let again = self.observe(tables, Observation { observer: after, ..seen });
                    self.relevance.is_stutter_sensitive |= again != after;
                }
            }
        }
    }

    fn bytes(&self) -> u64 {
        self.nodes.bytes()
            + self.messages.bytes()
            + self.stimuli.bytes()
            + self.surroundings.bytes()
            + self.observers.bytes()
            + self.script_values * SCRIPT_VALUE_BYTES
    }
}

/// The kind of a node's own step, and what it takes from the budget.
fn kind_and_cost<P: Protocol>(action: &Action<P>) -> Option<(StepKind, Cost)> {
    Some(match action {
        Action::Fire { .. } => (StepKind::Fire, Cost::Timer),
        Action::Sync { .. } => (StepKind::Sync, Cost::Nothing),
        Action::Choose { .. } => (StepKind::Choose, Cost::Nothing),
        Action::Crash { torn: false, .. } => (StepKind::Crash, Cost::Crash),
        Action::Crash { torn: true, .. } => (StepKind::Crash, Cost::TornWrite),
        Action::Restart { disk_lost: false, .. } => (StepKind::Restart, Cost::Restart),
        Action::Restart { disk_lost: true, .. } => (StepKind::Restart, Cost::LostDisk),
        Action::Pause { .. } => (StepKind::Pause, Cost::Pause),
        Action::Resume { .. } => (StepKind::Resume, Cost::Nothing),
        Action::Rot { .. } => (StepKind::Rot, Cost::Rot),
        _ => return None,
    })
}
