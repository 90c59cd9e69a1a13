//! Seeking in a recorded run. The cursor caches the position that was read last, because the next
//! one is usually a little later.

use std::sync::Arc;

use crate::event::{Event, EventCategory, EventKind};
use crate::protocol::{NodeId, Protocol};
use crate::recording::spaced::Spaced;
use crate::scheduler::{Simulation, SimulationConfig};
use crate::world::World;

/// How many events before the target of a backward seek an extra snapshot, the bookmark, is taken.
const BOOKMARK_LEAD: u32 = 128;
/// How many events of replay an extra snapshot has to save to be worth a copy of the simulation.
const BOOKMARK_GAIN_MIN: u32 = 256;

/// A position in a recorded run, with the simulation's state there.
#[derive(Debug)]
pub(super) struct Cursor<P: Protocol> {
    /// The number of events before this position.
    applied: u32,
    pub(super) sim: Simulation<P>,
    /// The world before the last event. It is updated from `sim` node by node, because a copy of
    /// the whole world for each event would cost more the larger the cluster is.
    pub(super) before: World<P>,
    /// The nodes in which `before` may differ from `sim`.
    stale_nodes: Vec<NodeId>,
    /// Whether the cut links of `before` may differ from those of `sim`.
    has_stale_cuts: bool,
    /// An extra snapshot near the target of the last backward seek. The page's event list seeks
    /// back a little in every frame, and the regular snapshots of a large cluster are thousands of
    /// events apart.
    bookmark: Option<(u32, Simulation<P>)>,
}

impl<P: Protocol> Cursor<P> {
    /// Creates a cursor at a snapshot, given as a number of events and the simulation after them.
    pub(super) fn at((applied, sim): &(u32, Simulation<P>)) -> Cursor<P> {
        // Only the run as a whole needs a hash, which is most of the work of replaying a write.
        let mut sim = sim.clone();
        sim.hash = None;
        Cursor {
            applied: *applied,
            before: sim.world.clone(),
            sim,
            stale_nodes: Vec::new(),
            has_stale_cuts: false,
            bookmark: None,
        }
    }

    /// Moves the cursor to the state after `applied` events, by replaying from the nearest earlier
    /// snapshot or from where the cursor is.
    pub(super) fn seek(
        &mut self,
        applied: u32,
        snapshots: &Spaced<Simulation<P>>,
        setup: &SimulationConfig<P>,
    ) {
        if self.applied == applied {
            return;
        }

        // Starts from a snapshot before the event, because the world before the last event is
        // needed too.
        let snapshot = snapshots.latest(applied.saturating_sub(1));
        let mut bookmark = self.bookmark.take();
        let nearer = bookmark.as_ref().filter(|(at, _)| snapshot.0 < *at && *at < applied);
        let nearest = nearer.unwrap_or(snapshot);
        let is_backward = self.applied > applied;
        if is_backward || self.applied < nearest.0 {
            *self = Cursor::at(nearest);
        }

        // Replays all events but the last, and leaves a bookmark on the way if that is long.
        let wants_bookmark =
            is_backward && applied - self.applied > BOOKMARK_LEAD + BOOKMARK_GAIN_MIN;
        while self.applied + 1 < applied && self.skip(setup).is_some() {
            if wants_bookmark && self.applied + BOOKMARK_LEAD == applied {
                bookmark = Some((self.applied, self.sim.clone()));
            }
        }
        self.bookmark = bookmark;

        // Only the last event needs `before` to be up to date.
        if self.applied < applied {
            self.step(setup);
        }
    }

    /// Brings `before` up to date with the current world, then simulates the next event.
    pub(super) fn step(&mut self, setup: &SimulationConfig<P>) -> Option<Event<P>> {
        let (before, world) = (&mut self.before, &self.sim.world);
        while let Some(node) = self.stale_nodes.pop() {
            before.nodes[node.index()] = world.node_arc(node).clone();
        }
        if std::mem::take(&mut self.has_stale_cuts) {
            before.cuts = world.cuts.clone();
        }
        before.byzantine.clone_from(&world.byzantine);
        // A request replaces the last block, which the two worlds share, or adds one.
        if before.asked.last().map(Arc::as_ptr) != world.asked.last().map(Arc::as_ptr) {
            before.asked = world.asked.clone();
        }

        self.skip(setup)
    }

    /// Simulates the next event without updating `before`, and notes which parts of `before` are
    /// out of date.
    fn skip(&mut self, setup: &SimulationConfig<P>) -> Option<Event<P>> {
        let event = self.sim.step(setup)?;
        self.applied += 1;

        if let Some(node) = event.kind.node() {
            self.stale_nodes.push(node);
        }
        self.has_stale_cuts |=
            matches!(event.kind.category(), EventCategory::Cut | EventCategory::Heal)
                || matches!(event.kind, EventKind::Twinned { .. });
        Some(event)
    }
}
