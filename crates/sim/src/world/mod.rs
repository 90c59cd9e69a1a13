//! The state of a cluster and its transition relation. [`World::enabled`] lists the possible next
//! actions, and [`World::apply`] takes one of them. Neither knows about time. The scheduler adds
//! time and takes the earliest action, which makes a *timed run*. The explorer (the model checker)
//! takes all of them.
//!
//! # Invariants
//!
//! 1. A node that is down has only its disk and its clock. Whatever else survived a crash would let
//!    a protocol recover from something that a real process has lost.
//! 2. Effects are deferred only behind a forced write, and until that write ends the node does not
//!    react. So no message can reveal a record that a crash would undo.
//! 3. A timer runs at most once, because [`Action::Fire`] names it by its value.
//! 4. Messages in flight are sorted by link and have no count of zero, and requests to come are
//!    sorted by node. The explorer compares and hashes whole worlds, so two representations of one
//!    state would count as two states.

pub mod action;
pub mod byzantine;
pub mod connections;
pub(crate) mod cuts;
pub mod enabled;
mod in_flight;
pub mod link_order;
pub mod network;
pub mod partition;
mod parts;
mod rot;
pub mod split;

use std::sync::Arc;

use litemap::LiteMap;

use crate::protocol::{Effect, Effects, Explanation, NodeId, Protocol};
use crate::time::Span;
use crate::world::action::{Action, Envelope, FaultBudget, consume};
use crate::world::byzantine::Byzantine;
use crate::world::connections::Connections;
use crate::world::cuts::{Cuts, LinkState};
use crate::world::in_flight::InFlight;
use crate::world::link_order::LinkOrder;
use crate::world::network::{Link, Network};

/// A sorted block of client requests that have been made. Copies of a world share these blocks,
/// because the recording of a long run keeps many copies.
type RequestBlock<P> = LiteMap<(NodeId, <P as Protocol>::Request), ()>;

/// The explanations of one reaction.
type Explained<P> = Vec<Explanation<<P as Protocol>::Note>>;

const REQUESTS_PER_BLOCK: usize = 64;

/// A timer that is running.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ArmedTimer<P: Protocol> {
    /// The timer.
    pub timer: P::Timer,
    /// The range of its duration.
    pub span: Span,
}

/// One node: its memory, its disk, its timers and whatever it is waiting for.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Node<P: Protocol> {
    /// The memory; `None` while the node is down, because a crash loses it.
    pub state: Option<P::State>,
    /// Whether the node is paused.
    pub paused: bool,
    /// The record on disk, which a restart reads.
    pub synced: P::Durable,
    /// A lazy write that is not yet on disk, or the forced write in progress.
    pub unsynced: Option<P::Durable>,
    /// A forced write is in progress: the node takes no step, and later effects are deferred.
    pub writing: bool,
    /// The last crash left a damaged record behind.
    pub torn: bool,
    /// The reading of the node's clock in µs, kept only for protocols that read clocks.
    pub clock_us: u64,
    /// The running timers, in the order in which they were set.
    pub(super) timers: Vec<ArmedTimer<P>>,
    /// Effects that wait for the forced write to finish.
    deferred: Vec<Effect<P>>,
    /// The options of a pending nondeterministic choice, or empty if there is none.
    pub(super) choices: Vec<P::Choice>,
}

impl<P: Protocol> Node<P> {
    /// Creates a node that has not started yet, with an empty disk.
    fn down() -> Node<P> {
        Node {
            state: None,
            paused: false,
            synced: P::Durable::default(),
            unsynced: None,
            writing: false,
            torn: false,
            clock_us: 0,
            timers: Vec::new(),
            deferred: Vec::new(),
            choices: Vec::new(),
        }
    }

    /// Returns whether the node has not crashed, or has restarted since.
    pub fn is_up(&self) -> bool {
        self.state.is_some()
    }

    /// Returns whether the node can handle an event: it is up, is not paused, and is not waiting
    /// for a forced write or a choice.
    pub fn can_step(&self) -> bool {
        self.is_up() && !self.paused && !self.is_reacting()
    }

    /// Returns whether the node is in the middle of handling an event, because it is waiting for a
    /// forced write or a nondeterministic choice.
    pub fn is_reacting(&self) -> bool {
        self.writing || !self.choices.is_empty()
    }

    /// Returns the running timers, in the order in which they were set.
    pub fn timers(&self) -> &[ArmedTimer<P>] {
        &self.timers
    }

    /// Returns the options of a pending nondeterministic choice.
    pub fn choices(&self) -> &[P::Choice] {
        &self.choices
    }

    /// Asserts in debug builds that a crashed node has no volatile state, and that effects are
    /// deferred only during a forced write (invariants 1 and 2 of this module).
    fn debug_assert_invariants(&self) {
        let has_volatile_part =
            self.paused || self.is_reacting() || self.unsynced.is_some() || !self.timers.is_empty();
        debug_assert!(self.is_up() || !has_volatile_part, "a crash left more than the disk");
        debug_assert!(!self.writing || self.unsynced.is_some(), "a forced write has no record");
        debug_assert!(self.writing || self.deferred.is_empty(), "effects wait for no write");
    }

    /// Returns whether the timer at `index` may fire next. As in DSLabs, it must wait for any timer
    /// that was set earlier and whose longest duration is at most this timer's shortest.
    pub(crate) fn may_fire(&self, index: usize) -> bool {
        let min_us = self.timers[index].span.min_us;
        self.timers[..index].iter().all(|earlier| earlier.span.max_us > min_us)
    }
}

/// The state of the whole cluster: nodes, messages in flight, cut links and requests. Cloning is
/// cheap, because nodes are copied on write.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct World<P: Protocol> {
    pub(super) nodes: Vec<Arc<Node<P>>>,
    /// The messages in flight. Empty in a timed run, where the scheduler keeps them with their
    /// times.
    pub(super) in_flight: InFlight<P>,
    pub(super) link_order: LinkOrder,
    pub(super) connections: Connections,
    pub(super) cuts: Cuts,
    split: split::Split,
    /// The client requests that are still to come, sorted by node. Empty in a timed run, which
    /// takes them from its `SimulationConfig`.
    pub(super) upcoming: Vec<(NodeId, P::Request)>,
    /// Whether each node must handle its requests in the order of `upcoming`. If not, they may come
    /// in any order, and `upcoming` is fully sorted.
    pub(super) orders_requests: bool,
    /// The client requests made so far.
    pub(super) asked: Vec<Arc<RequestBlock<P>>>,
    pub(super) budget: FaultBudget,
    pub(super) byzantine: Byzantine,
}

impl<P: Protocol> World<P> {
    /// Creates a world and starts every node, in order. Returns the world and the effects of each
    /// node's start. Requests may arrive in any order, and so may messages, unless the protocol
    /// assumes connections.
    pub fn new(
        protocol: &P,
        requests: impl IntoIterator<Item = (NodeId, P::Request)>,
        budget: FaultBudget,
    ) -> (World<P>, Vec<Vec<Effect<P>>>) {
        let mut requests: Vec<_> = requests.into_iter().collect();
        requests.sort();
        let links = LinkOrder::new(&Network::default(), protocol.assumptions());
        let (world, started) = World::ordered(protocol, requests, budget, links);
        (World { orders_requests: false, ..world }, started)
    }

    /// Creates a world like [`World::new`], but each node gets its requests in the order given, and
    /// `link_order` says which links are FIFO.
    pub fn ordered(
        protocol: &P,
        requests: Vec<(NodeId, P::Request)>,
        budget: FaultBudget,
        link_order: LinkOrder,
    ) -> (World<P>, Vec<Vec<Effect<P>>>) {
        let (world, started) = World::with_started_nodes(protocol);
        let link_order = link_order
            .with_reliability(protocol.hooks().and_then(|hooks| hooks.reliable_links()))
            .with_local_messages(protocol.hooks().is_some_and(|hooks| hooks.has_local_messages()));
        let mut world = World { budget, link_order, orders_requests: true, ..world };

        for request in requests {
            world.add_upcoming(request);
        }

        for (id, effects) in (0..).map(NodeId).zip(&started) {
            world.put_in_flight(id, effects);
        }
        (world, started)
    }

    /// Creates the world for a timed run: every node is started, but the world holds no messages in
    /// flight and no future requests. Also returns the effects of each node's start.
    pub(super) fn with_started_nodes(protocol: &P) -> (World<P>, Vec<Vec<Effect<P>>>) {
        let mut world = World {
            nodes: (0..protocol.nodes()).map(|_| Arc::new(Node::down())).collect(),
            in_flight: Vec::new(),
            link_order: LinkOrder::default(),
            connections: Connections::default(),
            cuts: Cuts::default(),
            split: split::Split::default(),
            upcoming: Vec::new(),
            orders_requests: false,
            asked: Vec::new(),
            budget: FaultBudget::UNLIMITED,
            byzantine: Byzantine::default(),
        };

        let mut started = Vec::with_capacity(world.nodes.len());
        for id in (0..protocol.nodes()).map(NodeId) {
            started.push(world.start(protocol, id, &mut Vec::new()));
        }
        (world, started)
    }

    /// Replaces the budget of faults.
    pub fn set_fault_budget(&mut self, budget: FaultBudget) {
        self.budget = budget;
    }

    /// Returns all nodes, in the order of their ids. Twins come last.
    pub fn nodes(&self) -> impl Iterator<Item = (NodeId, &Node<P>)> {
        self.nodes.iter().enumerate().map(|(index, node)| (NodeId(index as u16), &**node))
    }

    /// Returns a node.
    ///
    /// # Panics
    ///
    /// Panics if the protocol has no node with this id.
    pub fn node(&self, id: NodeId) -> &Node<P> {
        &self.nodes[id.index()]
    }

    /// Returns the shared pointer to a node. Copies of a world share unchanged nodes, so equal
    /// pointers mean that the node has not changed.
    pub fn node_arc(&self, id: NodeId) -> &Arc<Node<P>> {
        &self.nodes[id.index()]
    }

    /// Estimates the bytes that this world does not share with the one it was cloned from: its
    /// lists, and the node that took the last step. Heap data that their elements own is not
    /// counted.
    pub fn unshared_bytes(&self) -> usize {
        self.nodes.len() * size_of::<Arc<Node<P>>>()
            + size_of::<Node<P>>()
            + self.in_flight.len() * size_of::<(Envelope<P>, u32)>()
            + self.upcoming.len() * size_of::<(NodeId, P::Request)>()
            + self.cuts.len() * size_of::<Link>()
    }

    /// Returns whether the link is cut in the direction `from → to`.
    pub fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        self.cuts.contains((from, to))
    }

    /// Returns the cut links, sorted.
    pub fn cuts(&self) -> impl Iterator<Item = Link> + '_ {
        self.cuts.iter()
    }

    /// Returns every client request made so far, including those that found their node down.
    pub fn requests(&self) -> impl Iterator<Item = (NodeId, &P::Request)> {
        self.asked.iter().flat_map(|block| block.keys()).map(|(node, request)| (*node, request))
    }

    /// Takes an enabled action and returns its effects in order. Effects after a forced write are
    /// deferred: the `Sync` action that ends the write returns them.
    ///
    /// ```
    /// # include!(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/doc/relay.rs"));
    /// # fn main() {
    /// use splitbrain_sim::{Action, FaultBudget, World};
    ///
    /// // `Relay` persists a requested number and then sends it to node 1.
    /// let (mut world, _) = World::new(&Relay, [(NodeId(0), 7)], FaultBudget::NO_FAULTS);
    /// let request = world.enabled().remove(0);
    /// assert_eq!(world.apply(&Relay, &request), [Effect::Persist(7)]);
    ///
    /// let sync = Action::Sync { node: NodeId(0) };
    /// assert_eq!(world.apply(&Relay, &sync), [Effect::Send { to: NodeId(1), message: 7 }]);
    /// # }
    /// ```
    pub fn apply(&mut self, protocol: &P, action: &Action<P>) -> Vec<Effect<P>> {
        // Whether a loss is free depends on the messages in flight, so it is charged before they
        // change.
        let is_lossy = !self.link_order.is_reliable();
        if matches!(action, Action::Drop(envelope) if is_lossy && !self.is_loss_free(envelope)) {
            consume(&mut self.budget.drops);
        }

        // The step itself, which changes nodes and cuts.
        let twins_before = self.twins().len();
        let effects = if self.try_apply_partition(action) {
            Vec::new()
        } else {
            self.apply_except_in_flight(protocol, action, &mut Vec::new())
        };

        // The network follows: a new twin inherits its original's messages, and what the step has
        // consumed or sent leaves or enters its link.
        if let Some(twin) = self.twins().get(twins_before) {
            self.fork_in_flight(twin.original, twin.id);
        }
        self.update_in_flight(action, &effects);

        // Invariant 4.
        debug_assert!(self.in_flight.is_sorted_by_key(|(envelope, _)| envelope.link()));
        debug_assert!(self.in_flight.iter().all(|(_, copies)| *copies > 0));
        debug_assert!(self.upcoming.is_sorted_by_key(|(node, _)| *node));
        effects
    }

    /// Applies an action like [`World::apply`], but leaves the messages in flight alone. Timed runs
    /// call this directly, because their scheduler keeps the messages. The handler's explanations
    /// go to `explained`.
    pub(super) fn apply_except_in_flight(
        &mut self,
        protocol: &P,
        action: &Action<P>,
        explained: &mut Explained<P>,
    ) -> Vec<Effect<P>> {
        let mut effects = self.dispatch(protocol, action, explained);
        if !self.twins().is_empty()
            && let Some(sender) = action.sender()
        {
            self.route(sender, &mut effects);
        }
        effects
    }

    /// Calls the protocol's handler for an action, or applies the action as a fault, and returns
    /// the effects.
    fn dispatch(
        &mut self,
        protocol: &P,
        action: &Action<P>,
        explained: &mut Explained<P>,
    ) -> Vec<Effect<P>> {
        match action {
            Action::Deliver(Envelope { from, to, message }) => {
                let from = self.original(*from);
                self.react(*to, explained, |me, state, fx| {
                    protocol.on_message(me, state, from, message, fx)
                })
            }
            Action::Duplicate(_) => {
                consume(&mut self.budget.duplicates);
                Vec::new()
            }
            Action::Fire { node, timer } => {
                let timers = &mut self.node_mut(*node).timers;
                debug_assert_eq!(timers.iter().filter(|armed| armed.timer == *timer).count(), 1);
                timers.retain(|armed| armed.timer != *timer);
                self.react(*node, explained, |me, state, fx| {
                    protocol.on_timer(me, state, timer, fx)
                })
            }
            Action::Sync { node } => self.sync(protocol, *node),
            Action::Choose { node, choice } => {
                self.node_mut(*node).choices.clear();
                self.react(*node, explained, |me, state, fx| {
                    protocol.on_choice(me, state, choice, fx)
                })
            }
            Action::Request { node, request } => {
                self.record_request(*node, request);
                self.react(*node, explained, |me, state, fx| {
                    protocol.on_request(me, state, request, fx)
                })
            }
            Action::Refuse { node, request } => {
                self.record_request(*node, request);
                Vec::new()
            }
            _ => self.apply_fault(protocol, action, explained),
        }
    }

    /// Cuts or heals many links at once. It charges no fault budget, because only timed runs use
    /// it.
    pub(super) fn apply_to_links(&mut self, links: &[Link], state: LinkState) {
        self.cuts.set(links, state);
    }

    /// Applies a fault, a recovery or a clock tick, and charges the fault budget. Only a restart
    /// returns effects.
    fn apply_fault(
        &mut self,
        protocol: &P,
        action: &Action<P>,
        explained: &mut Explained<P>,
    ) -> Vec<Effect<P>> {
        match action {
            Action::Crash { node, torn } => self.crash(protocol, *node, *torn),
            Action::Restart { node, disk_lost } => {
                if *disk_lost {
                    let me = self.original(*node);
                    let disk = &mut self.node_mut(*node).synced;
                    *disk = protocol.replacement_disk(me, disk);
                    consume(&mut self.budget.lost_disks);
                } else {
                    consume(&mut self.budget.restarts);
                }
                return self.start(protocol, *node, explained);
            }
            Action::Pause { node } => {
                self.node_mut(*node).paused = true;
                self.node(*node).debug_assert_invariants();
                consume(&mut self.budget.pauses);
            }
            Action::Resume { node } => self.node_mut(*node).paused = false,
            Action::Cut(link) => {
                self.cuts.set(&[*link], LinkState::Cut);
                consume(&mut self.budget.cuts);
            }
            Action::Heal(link) => self.cuts.set(&[*link], LinkState::Healed),
            Action::Tick { node, clock_us } => self.node_mut(*node).clock_us = *clock_us,
            Action::Twin { node, side } => self.set_twin(*node, side),
            Action::Lie { envelope, .. } => self.record_lie(envelope.from),
            Action::Rot { node, place } => self.rot(protocol, *node, *place),
            _ => {}
        }
        Vec::new()
    }

    /// Returns a node for mutation, copying it first if another world shares it.
    fn node_mut(&mut self, id: NodeId) -> &mut Node<P> {
        Arc::make_mut(&mut self.nodes[id.index()])
    }

    /// Queues a future client request after the others for the same node.
    fn add_upcoming(&mut self, request: (NodeId, P::Request)) {
        let position = self.upcoming.partition_point(|(node, _)| *node <= request.0);
        self.upcoming.insert(position, request);
    }

    /// Moves a client request from the future requests to those made so far.
    fn record_request(&mut self, node: NodeId, request: &P::Request) {
        let key = (node, request.clone());
        if let Some(position) = self.upcoming.iter().position(|next| *next == key) {
            self.upcoming.remove(position);
        }

        if self.asked.last().is_none_or(|block| block.len() == REQUESTS_PER_BLOCK) {
            self.asked.push(Arc::default());
        }
        let key = (self.original(node), key.1);
        if let Some(block) = self.asked.last_mut() {
            Arc::make_mut(block).insert(key, ());
        }
    }

    /// Crashes a node, which loses its volatile state, timers and unsynced writes. With `torn`, a
    /// write in progress leaves a damaged record.
    fn crash(&mut self, protocol: &P, id: NodeId, torn: bool) {
        consume(if torn { &mut self.budget.torn_writes } else { &mut self.budget.crashes });

        let me = self.original(id);
        let node = self.node_mut(id);
        node.torn = torn && node.unsynced.is_some();

        // The memory is lost. A reliable link may first log the message that was being handled.
        if let Some(state) = node.state.take()
            && let Some(disk) =
                protocol.hooks().and_then(|hooks| hooks.disk_after_crash(me, &state, &node.synced))
        {
            node.synced = disk;
        }

        // So is everything else but the disk and the clock (invariant 1).
        node.paused = false;
        node.unsynced = None;
        node.writing = false;
        node.timers.clear();
        node.deferred.clear();
        node.choices.clear();
        node.debug_assert_invariants();
    }

    /// Starts or restarts a node from the record on its disk, and returns the effects.
    fn start(&mut self, protocol: &P, id: NodeId, explained: &mut Explained<P>) -> Vec<Effect<P>> {
        let me = self.original(id);
        let node = self.node_mut(id);
        node.torn = false;

        let mut fx = Effects::new(node.clock_us);
        node.state = Some(protocol.on_start(me, &node.synced, &mut fx));
        *explained = std::mem::take(&mut fx.explanations);
        node.apply_effects(fx.take())
    }

    /// Completes a node's pending disk write, then applies and returns the effects that waited for
    /// it.
    fn sync(&mut self, protocol: &P, id: NodeId) -> Vec<Effect<P>> {
        let me = self.original(id);
        let node = self.node_mut(id);

        // If only a part of the record was forced, the rest follows as a lazy write.
        if let Some(record) = node.unsynced.take() {
            if node.writing
                && let Some(part) =
                    protocol.hooks().and_then(|hooks| hooks.forced_part(me, &node.synced, &record))
            {
                node.synced = part;
                node.deferred.insert(0, Effect::Write(record));
            } else {
                node.synced = record;
            }
        }

        if node.writing
            && let Some(state) = node.state.as_mut()
            && let Some(after) =
                protocol.hooks().and_then(|hooks| hooks.state_after_write(me, state))
        {
            *state = after;
        }

        // The reaction goes on where the write had stopped it (invariant 2).
        node.writing = false;
        let deferred = std::mem::take(&mut node.deferred);
        node.apply_effects(deferred)
    }

    /// Runs an event handler on a node's state, then applies and returns its effects.
    fn react(
        &mut self,
        id: NodeId,
        explained: &mut Explained<P>,
        reaction: impl FnOnce(NodeId, &mut P::State, &mut Effects<P>),
    ) -> Vec<Effect<P>> {
        let me = self.original(id);
        let node = self.node_mut(id);
        debug_assert!(!node.writing, "a node reacts before its forced write is on disk");

        let mut fx = Effects::new(node.clock_us);
        if let Some(state) = node.state.as_mut() {
            reaction(me, state, &mut fx);
        }
        *explained = std::mem::take(&mut fx.explanations);
        node.apply_effects(fx.take())
    }
}

impl<P: Protocol> Node<P> {
    /// Applies and returns the effects up to and including the first forced write. The rest are
    /// deferred until that write completes.
    fn apply_effects(&mut self, mut effects: Vec<Effect<P>>) -> Vec<Effect<P>> {
        let barrier = effects.iter().position(|effect| matches!(effect, Effect::Persist(_)));
        if let Some(position) = barrier {
            self.deferred = effects.split_off(position + 1);
        }

        // The effects that are kept move to the front, so that no second list is allocated.
        let mut kept = 0;
        for index in 0..effects.len() {
            // Cancelling a timer that isn't running changes nothing, so the effect is left out.
            if let Effect::CancelTimer { timer } = &effects[index]
                && !self.is_timer_running(timer)
            {
                continue;
            }
            self.apply_effect(&effects[index]);
            if kept < index {
                effects.swap(kept, index);
            }
            kept += 1;
        }
        effects.truncate(kept);

        self.debug_assert_invariants();
        effects
    }

    fn is_timer_running(&self, timer: &P::Timer) -> bool {
        self.timers.iter().any(|armed| armed.timer == *timer)
    }

    /// Applies an effect to the node's timers, pending write or pending choice. Messages, replies
    /// and notes are left to the caller.
    fn apply_effect(&mut self, effect: &Effect<P>) {
        match effect {
            Effect::SetTimer { timer, span } => {
                self.timers.retain(|armed| armed.timer != *timer);
                self.timers.push(ArmedTimer { timer: timer.clone(), span: *span });
            }
            Effect::CancelTimer { timer } => self.timers.retain(|armed| armed.timer != *timer),
            Effect::Persist(record) => {
                self.unsynced = Some(record.clone());
                self.writing = true;
            }
            Effect::Write(record) => self.unsynced = Some(record.clone()),
            Effect::Choose(choices) => self.choices = choices.clone(),
            Effect::Send { .. } | Effect::Reply(_) | Effect::Note(_) => {}
        }
    }
}
