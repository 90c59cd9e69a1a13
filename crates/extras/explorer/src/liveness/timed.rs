//! The state space of a protocol in real time: a state of the model with a zone, as in
//! [`zones`](crate::zones).
//!
//! If the protocol bounds the delay of messages, these bounds also hold when faults have ended.
//! Otherwise the network is then quicker than any timer: no time passes until it is quiet.
//!
//! With the convex hull abstraction (Daws and Tripakis, 1998), each new zone of a place is widened
//! to include the one before. That leaves few states and only adds runs, so it can prove a goal but
//! not refute it.

use std::collections::BTreeSet;

use splitbrain_sim::fingerprint;
use splitbrain_sim::protocol::{Goal, Protocol};
use splitbrain_sim::world::World;
use splitbrain_sim::world::action::Action;

use crate::growth::Growth;
use crate::liveness::space::{
    Fairness, Obligation, Space, Transition, TypedSpace, end_faults, met_by, obligations_of,
};
use crate::protocol_model::{ProtocolModel, State};
use crate::protocol_search::interner::Interner;
use crate::timing::Timing;
use crate::zones::clocks::{Clocks, Guard};
use crate::zones::graph::{Automaton, intern};
use crate::zones::locations::Locations;
use crate::zones::zone::Zone;
use crate::zones::{world_clocks, zones_after_prefix};

/// A state of the model, and whether faults have ended.
type Location = (u32, bool);
/// A location unpacked: the model's state, whether faults have ended, and the enabled actions.
type Unpacked<P> = (State<P>, bool, Vec<Action<P>>);

/// The data of a location that does not depend on the zone.
struct Place {
    clocks: Clocks,
    goal: Option<Goal>,
    is_unsettled: bool,
    /// With hulls, the latest state for each set of events that are due.
    widest: Vec<u32>,
    /// The outgoing edges; `None` until one of the location's states is explored.
    edges: Option<Vec<Edge>>,
}

struct Edge {
    guard: Guard,
    /// Where the edge leads; `None` until some zone satisfies its guard.
    target: Option<Target>,
}

struct Target {
    place: u32,
    /// For each clock of the target, the index of the clock that it continues.
    sources: Box<[u32]>,
    met: Vec<Obligation>,
}

pub struct Timed<P: Protocol> {
    model_states: Locations<P>,
    locations: Interner<Location>,
    /// The data of each location, indexed by its number.
    places: Vec<Place>,
    zones: Interner<Zone>,
    /// The symbolic states, each a place and a zone.
    states: Interner<(u32, u32)>,
    /// An estimate of the heap memory of `places`.
    place_bytes: usize,
    /// The timing of fault-free runs, which has no bound on time.
    fault_free: Timing,
    takes_hulls: bool,
    /// States that were widened before their turn. Their only step leads to the wider state.
    superseded: BTreeSet<u32>,
}

impl<P: Protocol> Timed<P> {
    pub fn new(model: ProtocolModel<P>, takes_hulls: bool) -> Timed<P> {
        let fault_free = Timing { until_us: None, ..model.timing() };
        let (model_states, _) = Locations::new(model);
        let locations = Interner::new();
        let zones = Interner::new();
        let states = Interner::new();
        let places = Vec::new();
        let mut timed = Timed {
            model_states,
            locations,
            places,
            zones,
            states,
            place_bytes: 0,
            fault_free,
            takes_hulls,
            superseded: BTreeSet::new(),
        };
        let Locations { model, timing, .. } = &timed.model_states;
        let start = model.start().clone();
        let zones = zones_after_prefix(model, timing);
        let place = timed.place(start, false, None);
        zones.into_iter().for_each(|zone| _ = timed.state(place, zone));
        timed
    }

    /// Interns the state with this place and zone. With hulls, returns a known state that includes
    /// it, or else widens the zone first.
    fn state(&mut self, place: u32, mut zone: Zone) -> u32 {
        if let Some(widest) = self.widest(place, &zone) {
            if self.zone_of(widest).includes(&zone) {
                return widest;
            }
            zone.widen(self.zone_of(widest));
            self.places[place as usize].widest.retain(|state| *state != widest);
        }
        let state = intern(&mut self.states, (place, intern(&mut self.zones, zone)));
        self.places[place as usize].widest.extend(self.takes_hulls.then_some(state));
        state
    }

    fn widest(&self, place: u32, like: &Zone) -> Option<u32> {
        self.places[place as usize]
            .widest
            .iter()
            .copied()
            .find(|state| self.zone_of(*state).due == like.due)
    }

    fn zone_of(&self, state: u32) -> &Zone {
        &self.zones.values[self.states.values[state as usize].1 as usize]
    }

    fn timing(&self, is_fault_free: bool) -> &Timing {
        if is_fault_free { &self.fault_free } else { &self.model_states.timing }
    }

    /// Interns a place and returns its number. `near` is a place that shares most nodes with it,
    /// which saves hashing them.
    fn place(&mut self, state: State<P>, is_fault_free: bool, near: Option<u32>) -> u32 {
        let near = near.map(|place| self.locations.values[place as usize].0);
        let location = (self.model_states.add(state.clone(), near), is_fault_free);
        let place = intern(&mut self.locations, location);
        if place as usize == self.places.len() {
            let mut clocks = world_clocks::clocks(&state.world, self.timing(is_fault_free));
            clocks.is_choosing |= self.waits_for_network(&state.world, is_fault_free);
            let protocol = &self.model_states.model.protocol;
            let goal = (!protocol.hooks().is_some_and(|hooks| hooks.is_pruned(&state.observer)))
                .then(|| protocol.goal(&state.observer, &state.world));
            self.place_bytes += size_of::<Place>() + size_of_val(&*clocks.list);
            let is_unsettled =
                protocol.hooks().and_then(|hooks| hooks.misses_lasting_goal(&state.observer))
                    == Some(true);
            self.places.push(Place { clocks, goal, is_unsettled, widest: Vec::new(), edges: None });
        }
        place
    }

    fn waits_for_network(&self, world: &World<P>, is_fault_free: bool) -> bool {
        is_fault_free && self.model_states.timing.delay().is_none() && !is_quiet(world)
    }

    fn unpack(&self, place: u32) -> Unpacked<P> {
        let (location, is_fault_free) = self.locations.values[place as usize];
        let mut state = self.model_states.state(location);
        if is_fault_free && !self.waits_for_network(&state.world, true) {
            state.timers_left = 1;
        }
        let actions = self.model_states.actions(&state);
        (state, is_fault_free, actions)
    }

    fn edges(&self, place: u32) -> Vec<Edge> {
        let (State { world, .. }, _, actions) = self.unpack(place);
        let guards = world_clocks::guards(&world, &self.model_states.timing, &actions);
        guards.into_iter().map(|guard| Edge { guard, target: None }).collect()
    }

    fn follow(&mut self, place: u32, unpacked: &Unpacked<P>, edge: usize) -> Target {
        let &(ref state, is_fault_free, ref actions) = unpacked;
        let timing = self.timing(is_fault_free);
        let action = &actions[edge];
        let (mut next, effects) = self.model_states.model.step(state, action);
        if is_fault_free {
            next.timers_left = 0;
        }
        let sources = world_clocks::sources((&state.world, &next.world), timing, action, &effects);
        let mut met = action.sender().map_or_default(|id| met_by(id, action, &effects));
        if let Action::Deliver(envelope) | Action::Drop(envelope) = action {
            met.push(Obligation::Message(fingerprint::of(envelope)));
        }
        self.place_bytes += size_of::<Edge>() + size_of_val(&*sources) + size_of_val(&*met);
        Target { place: self.place(next, is_fault_free, Some(place)), sources, met }
    }

    /// Returns each successor of a state with the index of its edge. The index is `None` if the
    /// step is only that an event falls due at a busy node.
    fn steps(&mut self, state: u32) -> Vec<(u32, Option<usize>)> {
        let (place, zone) = self.states.values[state as usize];
        let zone = self.zones.values[zone as usize].clone();
        let rates = self.model_states.timing.rates();
        let mut edges =
            self.places[place as usize].edges.take().unwrap_or_else(|| self.edges(place));
        let mut steps = Vec::new();
        let mut unpacked = None;
        for (index, edge) in edges.iter_mut().enumerate() {
            let clocks = &self.places[place as usize].clocks;
            let Some(allowed) = clocks.guarded(&zone, edge.guard, rates) else { continue };
            let target = edge.target.get_or_insert_with(|| {
                let unpacked = unpacked.get_or_insert_with(|| self.unpack(place));
                self.follow(place, unpacked, index)
            });
            let after =
                self.places[target.place as usize].clocks.enter(allowed.renamed(&target.sources));
            steps.push((self.state(target.place, after), Some(index)));
        }
        self.places[place as usize].edges = Some(edges);
        for later in self.places[place as usize].clocks.overdue(&zone, rates) {
            steps.push((self.state(place, later), None));
        }
        steps
    }

    fn place_of(&self, state: u32) -> u32 {
        self.states.values[state as usize].0
    }

    fn known_edges(&self, state: u32) -> &[Edge] {
        self.places[self.place_of(state) as usize].edges.as_deref().unwrap_or_default()
    }
}

impl<P: Protocol> TypedSpace<P> for Timed<P> {
    fn growth(&self) -> Option<Growth> {
        self.model_states.growth()
    }

    fn add_actions(&mut self, (state, index): Transition, actions: &mut Vec<Action<P>>) {
        let (_, edge) = self.steps(state)[index as usize];
        actions.extend(edge.map(|edge| self.unpack(self.place_of(state)).2.swap_remove(edge)));
    }
}

impl<P: Protocol> Space for Timed<P> {
    fn count(&self) -> u32 {
        self.states.values.len() as u32
    }

    fn successors(&mut self, state: u32, out: &mut Vec<u32>) -> bool {
        let widest = self.widest(self.place_of(state), self.zone_of(state));
        if let Some(wider) = widest.filter(|widest| *widest != state) {
            self.superseded.insert(state);
            out.push(wider);
            return false;
        }
        out.extend(self.steps(state).into_iter().map(|(after, _)| after));
        self.known_edges(state).is_empty()
    }

    fn without_faults(&mut self, state: u32) -> u32 {
        let (place, zone) = self.states.values[state as usize];
        let mut seed = self.model_states.state(self.locations.values[place as usize].0);
        end_faults(&mut seed.world);
        seed.timers_left = 0;
        let place = self.place(seed, true, Some(place));
        let clocks = &self.places[place as usize].clocks;
        let zone = &self.zones.values[zone as usize];
        let kept: Vec<u32> = (0..clocks.list.len() as u32).collect();
        self.state(place, clocks.enter(zone.renamed(&kept)))
    }

    fn goal(&self, state: u32) -> Option<Goal> {
        self.places[self.place_of(state) as usize].goal
    }

    fn is_unsettled(&self, state: u32) -> bool {
        self.places[self.place_of(state) as usize].is_unsettled
    }

    fn fairness(&mut self, state: u32) -> Fairness {
        let is_superseded = self.superseded.contains(&state);
        let steps = if is_superseded { vec![(state, None)] } else { self.steps(state) };
        let target_of = |edge: usize| self.known_edges(state)[edge].target.as_ref();
        let met =
            steps.iter().map(|(_, edge)| edge.and_then(target_of).map(|target| target.met.clone()));
        let met = met.map(Option::unwrap_or_default).collect();
        let (State { world, .. }, ..) = self.unpack(self.place_of(state));
        let messages =
            world.in_flight().map(|(envelope, _)| Obligation::Message(fingerprint::of(envelope)));
        let of_nodes = world.nodes().flat_map(|(id, node)| obligations_of(id, node));
        let recovers = |action: &Action<P>| {
            matches!(action, Action::Restart { .. } | Action::Resume { .. } | Action::Heal(_))
        };
        let has_step_left =
            world.upcoming().next().is_some() || world.enabled().iter().any(recovers);
        let once = has_step_left.then_some(Obligation::Once);
        let obligations = messages.chain(of_nodes).chain(once).collect();
        Fairness { obligations, is_quiet: is_quiet(&world), met }
    }

    fn bytes(&self) -> u64 {
        let interned = self.locations.bytes() + self.zones.bytes() + self.states.bytes();
        interned + self.place_bytes as u64 + self.model_states.bytes()
    }
}

fn is_quiet<P: Protocol>(world: &World<P>) -> bool {
    world.in_flight().next().is_none() && !world.nodes().any(|(_, node)| node.is_reacting())
}
