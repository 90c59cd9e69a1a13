//! The model of a protocol: its real code under every schedule and every fault that a budget
//! allows.

use std::sync::Arc;
use std::sync::atomic::Ordering;

use splitbrain_sim::assumptions::SearchBounds;
use splitbrain_sim::protocol::{self, Effect, NodeId, Protocol};
use splitbrain_sim::world::World;
use splitbrain_sim::world::action::{Action, ArbitraryBudget, Envelope, FaultBudget};
use splitbrain_sim::world::action::{UNBOUNDED, consume};
use splitbrain_sim::world::byzantine::twin_name;
use splitbrain_sim::world::link_order::LinkOrder;
use splitbrain_sim::world::network::{DiskConfig, Network};
use splitbrain_sim::world::split;

use crate::arbitrary::{self, Coverage, TWIN_NODES_MAX};
use crate::budget::Budget;
use crate::model::{Model, Property};
use crate::spared::Spared;
use crate::timing::Timing;

/// A protocol, the requests of its clients, and the budget of faults.
#[derive(Clone)]
pub struct ProtocolModel<P: Protocol> {
    /// The protocol with its configuration.
    pub protocol: P,
    /// The clients' requests, each of which may arrive at its node at any point of a run. See
    /// [`ProtocolModel::ordered`] for their order.
    pub requests: Vec<(NodeId, P::Request)>,
    /// The faults and timer firings allowed in each run.
    pub budget: Budget,
    /// The names of the safety properties.
    pub properties: Vec<&'static str>,
    /// The only property to check; `None` checks all of them.
    pub only_property: Option<usize>,
    /// Steps that every run begins with. They cost nothing of the budget.
    pub prefix: Vec<Action<P>>,
    /// The order of links, if links and requests keep the order of a scenario.
    order: Option<LinkOrder>,
    /// The scenario's seed, which replays try first.
    seed: u64,
    disk: DiskConfig,
    pub(crate) spared: Spared,
    /// Whether to omit the steps in which a crash loses messages on unordered links. That is sound
    /// for safety if delays are unbounded, because the messages may as well stay in flight forever.
    pub(crate) omits_crash_losses: bool,
    has_drift: bool,
    pub(crate) depends_on_clocks: bool,
    start: State<P>,
    /// Why the budget that the model was made with does not fit the cluster.
    pub(crate) error: Option<String>,
    /// What searches have covered so far, shared by all clones of the model.
    coverage: Arc<Coverage>,
}

/// A state of a [`ProtocolModel`]: the world, the observer, and what is left of the timer budget.
#[derive(Clone, PartialEq, Eq, Hash)]
pub struct State<P: Protocol> {
    /// The nodes and the network.
    pub world: World<P>,
    /// The memory of the protocol's observer.
    pub observer: P::Observer,
    /// The properties violated so far: a bit for each, in the order of the model's list.
    pub broken: u64,
    /// The number of timers that may still fire.
    pub timers_left: u32,
}

impl<P: Protocol> ProtocolModel<P> {
    /// Creates the model. `properties` names the safety properties to check, 64 at most: violations
    /// of others are ignored. `prefix` is usually empty.
    ///
    /// If the budget names an unknown node, or has twins or partitions that the cluster does not
    /// allow, [`Model::error`] says so, and a search ends with
    /// [`SearchStatus::InvalidModel`](crate::SearchStatus::InvalidModel).
    pub fn new(
        protocol: P,
        requests: Vec<(NodeId, P::Request)>,
        budget: Budget,
        properties: Vec<&'static str>,
        prefix: Vec<Action<P>>,
    ) -> ProtocolModel<P> {
        let (world, _) = World::new(&protocol, requests.iter().cloned(), FaultBudget::UNLIMITED);
        let start = State::after_prefix(world, &protocol, &properties, &prefix, budget);
        let only_property = None;
        let order = None;
        let model = ProtocolModel {
            spared: Spared::default(),
            omits_crash_losses: protocol.assumptions().delay.is_none()
                && protocol.hooks().and_then(|hooks| hooks.reliable_links()).is_none(),
            has_drift: true,
            depends_on_clocks: protocol.reads_clock(),
            protocol,
            requests,
            budget,
            properties,
            only_property,
            prefix,
            order,
            seed: 1,
            disk: DiskConfig::default(),
            start,
            error: None,
            coverage: Arc::default(),
        };
        if budget == budget.benign() {
            return model;
        }

        let whole = model.clone().with_arbitrary(budget.arbitrary);
        let whole = whole.and_then(|it| it.with_bounds(budget.bounds));
        whole.unwrap_or_else(|error| ProtocolModel {
            budget: budget.benign(),
            error: Some(error),
            ..model
        })
    }

    /// The same model with the order that a scenario asks for: links keep theirs where `network`
    /// says `fifo`, and each node gets its requests in the order of [`ProtocolModel::requests`].
    pub fn ordered(mut self, network: &Network) -> ProtocolModel<P> {
        self.order = Some(LinkOrder::new(network, self.protocol.assumptions()));
        let ProtocolModel { protocol, properties, prefix, budget, .. } = &self;
        self.start =
            State::after_prefix(self.first_world().0, protocol, properties, prefix, *budget);
        self.start.world.set_arbitrary_budget(self.budget.arbitrary);
        self.start.world.allow_partitions(self.budget.bounds.partitions);
        self.start.world.limit_heals(self.budget.bounds.heals);
        self
    }

    /// The same model with twins, lies and bit rot as well. Twins are refused in clusters that
    /// could grow beyond [`TWIN_NODES_MAX`].
    pub fn with_arbitrary(mut self, budget: ArbitraryBudget) -> Result<ProtocolModel<P>, String> {
        let new_twins = budget.twins.min(budget.byzantine).min(self.protocol.nodes().into());
        let count = u32::from(self.start.world.existing_count()) + new_twins;
        if budget.twins > 0 && count > TWIN_NODES_MAX.into() {
            return Err(format!(
                "a search with twins takes at most {TWIN_NODES_MAX} nodes including the twins, but \
                 this one has {count}"
            ));
        }
        self.start.world.set_arbitrary_budget(budget);
        self.budget.arbitrary = budget;
        Ok(self)
    }

    /// The same model with partitions, a limit on heals, and a bound on time, which only the search
    /// with zones respects. Its targets are names of nodes. Call it after the other builders.
    pub fn with_bounds(self, bounds: SearchBounds) -> Result<ProtocolModel<P>, String> {
        self.with_typed_bounds(bounds, &[])
    }

    /// Like [`ProtocolModel::with_bounds`], where a target can also be one of the nodes' `types`.
    #[doc(hidden)]
    pub fn with_typed_bounds(
        mut self,
        bounds: SearchBounds,
        types: &[String],
    ) -> Result<ProtocolModel<P>, String> {
        let names = |id: u16| {
            [
                self.protocol.name(NodeId(id)),
                types.get(usize::from(id)).cloned().unwrap_or_default(),
            ]
        };
        self.spared = Spared::new(&bounds, &Vec::from_iter((0..self.protocol.nodes()).map(names)))?;
        let most = split::NODES_MAX;
        if bounds.partitions > 0 && (self.protocol.nodes() > most || self.has_byzantine_faults()) {
            return Err(format!(
                "a search with partitions takes at most {most} nodes, and no twins or lies"
            ));
        }
        self.start.world.allow_partitions(bounds.partitions);
        self.start.world.limit_heals(bounds.heals);
        self.budget.bounds = bounds;
        Ok(self)
    }

    /// Whether the search has to use zones from the start, because timers are unbounded or time is
    /// bounded.
    pub fn needs_zones(&self) -> bool {
        let is_timed = self.budget.timers == UNBOUNDED || self.budget.bounds.until_us.is_some();
        is_timed && !self.protocol.assumptions().untimed
    }

    /// Whether the search with zones may end where the one without time has reached its limit.
    /// Unless delays are bounded or several timers fire, durations rule out too few runs for that.
    #[doc(hidden)]
    pub fn may_shrink_with_zones(&self) -> bool {
        let assumed = self.protocol.assumptions();
        let has_races = assumed.delay.is_some() || self.budget.timers > 2 && self.has_armed_timer();
        has_races && !assumed.untimed && !self.depends_on_clocks && !self.has_byzantine_faults()
    }

    /// Whether the action is a fault of a node that the budget leaves alone.
    #[doc(hidden)]
    pub fn spares(&self, world: &World<P>, action: &Action<P>) -> bool {
        match action {
            Action::Crash { node, .. } => self.spared.from_crashes.contains(&world.original(*node)),
            Action::Pause { node } => self.spared.from_pauses.contains(&world.original(*node)),
            _ => false,
        }
    }

    /// The same model for a protocol that reads clocks, but whose runs within this budget don't
    /// depend on the readings.
    pub fn ignoring_clocks(self) -> ProtocolModel<P> {
        ProtocolModel { depends_on_clocks: false, ..self }
    }

    /// Returns a model with fewer runs, whose counterexamples are easier to replay: without clock
    /// drift, or else without the first allowed of pauses, partitions, cuts, duplicates and losses.
    /// `None` if there is nothing to remove.
    pub fn narrowed(&self) -> Option<ProtocolModel<P>> {
        let mut model = self.clone();
        if self.timing().assumptions.drift_permille > 0 {
            return Some(ProtocolModel { has_drift: false, ..model });
        }
        let FaultBudget { pauses, cuts, duplicates, drops, .. } = &mut model.budget.faults;
        let counts = [pauses, &mut model.budget.bounds.partitions, cuts, duplicates, drops];
        *counts.into_iter().find(|count| **count > 0)? = 0;
        model.start.world.set_fault_budget(model.budget.faults);
        model.start.world.allow_partitions(model.budget.bounds.partitions);
        Some(model)
    }

    /// Whether a timer was running in some explored state.
    pub fn has_armed_timer(&self) -> bool {
        self.coverage.has_timer.load(Ordering::Relaxed)
    }

    /// The number of states that fail a script's constraint, so that the search ends at them.
    pub fn pruned(&self) -> u64 {
        self.coverage.pruned.load(Ordering::Relaxed)
    }

    /// Whether the budget allows twins or lies, or the prefix has some.
    pub fn has_byzantine_faults(&self) -> bool {
        let world = &self.start.world;
        world.arbitrary_budget().has_byzantine_faults() || !world.byzantine_nodes().is_empty()
    }

    /// Whether the property with this index was skipped, as a script's can be, in some state that a
    /// search of this model or a clone of it has reached. Then that search does not show that the
    /// property holds.
    pub fn has_skipped(&self, property: usize) -> bool {
        self.note_skipped(&self.start);
        self.coverage.has_skipped(property)
    }

    /// Like [`ProtocolModel::has_skipped`], for the goal.
    pub fn has_skipped_goal(&self) -> bool {
        self.note_skipped(&self.start);
        self.coverage.has_skipped_goal.load(Ordering::Relaxed)
    }

    /// The keys of the arbitrary faults that are allowed, but were possible in no explored state.
    pub fn unused_arbitrary(&self) -> Vec<&'static str> {
        self.coverage.unused(self.start.world.arbitrary_budget())
    }

    pub(crate) fn coverage(&self) -> &Coverage {
        &self.coverage
    }

    /// Records the properties that are not checked in this state.
    pub(crate) fn note_skipped(&self, State { world, observer, .. }: &State<P>) {
        if self
            .protocol
            .hooks()
            .is_some_and(|hooks| hooks.has_skipped(observer, protocol::Property::liveness("")))
        {
            self.coverage.has_skipped_goal.store(true, Ordering::Relaxed);
        }
        for (index, name) in self.properties.iter().enumerate() {
            let property = protocol::Property::safety(name);
            let is_checked = || {
                world.checks(&self.protocol, property)
                    && !self
                        .protocol
                        .hooks()
                        .is_some_and(|hooks| hooks.has_skipped(observer, property))
            };
            if !self.coverage.has_skipped(index) && !is_checked() {
                self.coverage.skip(index);
            }
        }
    }

    /// The same model with a scenario's seed and disks, which matter only where time does. A
    /// forced write takes at most as long as on these disks (1 ms by default), and the seed is the
    /// first that [`replay`](crate::replay) tries, because it suits the prefix.
    pub fn with_timing(self, seed: u64, disk: DiskConfig) -> ProtocolModel<P> {
        ProtocolModel { seed, disk, ..self }
    }

    pub(crate) fn timing(&self) -> Timing {
        let links = self.start.world.link_order().clone();
        let mut assumptions = self.protocol.assumptions();
        assumptions.drift_permille *= u32::from(self.has_drift);
        Timing {
            assumptions,
            seed: self.seed,
            links,
            disk: self.disk,
            until_us: self.budget.bounds.until_us,
        }
    }

    /// [`Model::next`] with the effects of the action.
    pub(crate) fn step(&self, state: &State<P>, action: &Action<P>) -> (State<P>, Vec<Effect<P>>) {
        let mut next = state.clone();
        let effects = next.world.apply(&self.protocol, action);
        if matches!(action, Action::Fire { .. }) {
            consume(&mut next.timers_left);
        }
        next.observe(&self.protocol, &self.properties);
        self.note_skipped(&next);
        (next, effects)
    }

    /// The world before the prefix, without limits on faults, and the effects of each node's start.
    pub fn first_world(&self) -> (World<P>, Vec<Vec<Effect<P>>>) {
        let protocol = &self.protocol;
        let requests = self.requests.clone();
        let (mut world, started) = match self.order.clone() {
            Some(order) => World::ordered(protocol, requests, FaultBudget::UNLIMITED, order),
            None => World::new(protocol, requests, FaultBudget::UNLIMITED),
        };
        world.allow_partitions(self.budget.bounds.partitions);
        (world, started)
    }

    /// The state after the prefix, with which every run begins.
    pub fn start(&self) -> &State<P> {
        &self.start
    }
}

impl<P: Protocol> State<P> {
    fn after_prefix(
        world: World<P>,
        protocol: &P,
        properties: &[&'static str],
        prefix: &[Action<P>],
        budget: Budget,
    ) -> State<P> {
        let observer = P::Observer::default();
        let mut state = State { world, observer, broken: 0, timers_left: budget.timers };
        state.observe(protocol, properties);
        for action in prefix {
            state.world.apply(protocol, action);
            state.observe(protocol, properties);
        }
        state.world.set_fault_budget(budget.faults);
        state
    }

    /// Lets the observer look at the world, and records the properties that it finds violated.
    pub fn observe(&mut self, protocol: &P, properties: &[&'static str]) {
        let mut found = Vec::new();
        protocol.observe(&mut self.observer, &self.world, &mut found);
        self.world.retain_checked(protocol, &mut found);
        for property in found.iter().filter_map(|observation| observation.violates) {
            if let Some(index) = properties.iter().position(|name| *name == property.name) {
                self.broken |= 1 << index;
            }
        }
    }
}

impl<P: Protocol> Model for ProtocolModel<P> {
    type State = State<P>;
    type Action = Action<P>;

    fn initial(&self) -> Vec<State<P>> {
        vec![self.start.clone()]
    }

    fn actions(&self, state: &State<P>, out: &mut Vec<Action<P>>) {
        if self.protocol.hooks().is_some_and(|hooks| hooks.is_pruned(&state.observer)) {
            self.coverage.pruned.fetch_add(1, Ordering::Relaxed);
            return;
        }
        let world = &state.world;
        let enabled = state.world.enabled();
        let overdue = arbitrary::overdue_requests(&state.world, &enabled);
        if !overdue.is_empty() {
            return out.extend(overdue);
        }
        out.extend(enabled.into_iter().filter(|action| match action {
            Action::Fire { .. } => {
                self.coverage.has_timer.store(true, Ordering::Relaxed);
                state.timers_left > 0
            }
            Action::Drop(lost) if self.omits_crash_losses && world.is_lost_in_crash(lost) => {
                world.link_order().is_fifo(lost.link())
                    || world.stops_messages(lost.link())
                    || !world.node(lost.to).is_up()
            }
            _ => !self.spares(world, action),
        }));
        if !state.world.arbitrary_budget().is_empty() {
            arbitrary::add_actions(&self.protocol, &state.world, out);
            self.coverage.offer(out);
        }
    }

    fn next(&self, state: &State<P>, action: &Action<P>) -> Option<State<P>> {
        Some(self.step(state, action).0)
    }

    fn properties(&self) -> Vec<Property<ProtocolModel<P>>> {
        let names = self.properties.iter().enumerate();
        let properties = names.map(|(index, name)| {
            Property::always(name, move |model: &ProtocolModel<P>, state: &State<P>| {
                let is_checked =
                    model.only_property.is_none_or(|only_property| only_property == index);
                !is_checked || state.broken >> index & 1 == 0
            })
        });
        properties.collect()
    }

    fn error(&self) -> Option<&str> {
        self.error.as_deref()
    }

    fn heap_bytes(&self, state: &State<P>) -> usize {
        state.world.unshared_bytes()
    }

    fn describe(&self, action: &Action<P>) -> String {
        self.describe_in(&self.start.world, action)
    }

    fn describe_run(&self, steps: &[Action<P>]) -> Vec<String> {
        let mut world = self.start.world.clone();
        let describe = |step: &Action<P>| {
            let text = self.describe_in(&world, step);
            world.apply(&self.protocol, step);
            text
        };
        steps.iter().map(describe).collect()
    }
}

impl<P: Protocol> ProtocolModel<P> {
    /// Describes an action with the names that twins have in `world`.
    fn describe_in(&self, world: &World<P>, action: &Action<P>) -> String {
        let name = |node: &NodeId| match world.original(*node) {
            original if original != *node => twin_name(&self.protocol.name(original)),
            _ if node.0 < self.protocol.nodes() => self.protocol.name(*node),
            _ => node.to_string(),
        };
        let message = |envelope: &Envelope<P>| {
            format!("{} {}→{}", envelope.message, name(&envelope.from), name(&envelope.to))
        };
        match action {
            Action::Deliver(envelope) => format!("deliver {}", message(envelope)),
            Action::Drop(envelope)
                if envelope.from.0 < world.existing_count() && world.is_lost_in_crash(envelope) =>
            {
                format!("lose {}, whose sender has crashed", message(envelope))
            }
            Action::Drop(envelope) => format!("lose {}", message(envelope)),
            Action::Duplicate(envelope) => format!("duplicate {}", message(envelope)),
            Action::Fire { node, timer } => format!("{} timer {timer}", name(node)),
            Action::Sync { node } => format!("{} disk done", name(node)),
            Action::Choose { node, choice } => format!("{} chooses {choice}", name(node)),
            Action::Request { node, request } => format!("{} is asked {request}", name(node)),
            Action::Refuse { node, request } => {
                format!("{} is down, refuses {request}", name(node))
            }
            Action::Crash { node, torn: false } => format!("{} crashes", name(node)),
            Action::Crash { node, torn: true } => {
                format!("{} crashes, the write is torn", name(node))
            }
            Action::Restart { node, disk_lost: false } => format!("{} restarts", name(node)),
            Action::Restart { node, disk_lost: true } => {
                format!("{} restarts, the disk is lost", name(node))
            }
            Action::Pause { node } => format!("{} pauses", name(node)),
            Action::Resume { node } => format!("{} resumes", name(node)),
            Action::Cut((from, to)) => match split::side_of((*from, *to)) {
                Some(side) => format!(
                    "partition {} from the rest",
                    Vec::from_iter(side.iter().map(name)).join(", ")
                ),
                None => format!("cut {}→{}", name(from), name(to)),
            },
            Action::Heal(link) if split::side_of(*link).is_some() => "heal the partition".into(),
            Action::Heal((from, to)) => format!("heal {}→{}", name(from), name(to)),
            Action::Tick { node, clock_us } => format!("{} clock shows {clock_us} µs", name(node)),
            Action::Twin { node, side } => {
                let side: Vec<String> = side.iter().map(name).collect();
                let side = if side.is_empty() { "nobody".to_string() } else { side.join(", ") };
                format!("twin {} talks to {side}", twin_name(&name(node)))
            }
            Action::Lie { envelope, lie } => format!("lie {lie} in place of {}", message(envelope)),
            Action::Rot { node, place } => format!("bit rot at {}, place {place}", name(node)),
        }
    }
}
