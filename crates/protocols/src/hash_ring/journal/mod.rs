//! The observer's journal of a timed run, from which the picture and the notes are made.
//!
//! No node knows what it records: gossip brings changes to each node in its own order, and a
//! restart forgets them. The journal follows the ring of the largest side, and gets an entry
//! whenever that ring, the reach of a node or the safety of data changes. It counts no keys and
//! builds no table, because most runs are never shown.

mod detector;
mod recovery;

use std::rc::Rc;

use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::world_view::WorldView;

use crate::hash_ring::HashRing;
use crate::hash_ring::arcs::ArcSet;
use crate::hash_ring::history::MembershipHistory;
use crate::hash_ring::journal::detector::Detector;
use crate::hash_ring::journal::recovery::Recovery;
use crate::hash_ring::key_set::KeySet;
use crate::hash_ring::membership::{Delta, Status, differing};
use crate::hash_ring::sides::{Reach, reach};
use crate::hash_ring::table::{Members, Placement};

pub(super) use crate::hash_ring::journal::detector::Declaration;

type World<'a> = &'a dyn WorldView<HashRing>;

/// The members of a ring, with all else that its placement depends on.
#[derive(Clone, PartialEq)]
pub(super) struct Membership {
    pub members: Members,
    past: MembershipHistory,
}

impl Membership {
    pub fn placing(&self, ring: &HashRing) -> Placement {
        ring.place(self.members.clone(), self.past.clone())
    }

    fn is_that_of(&self, placing: &Placement) -> bool {
        self.members == placing.members && self.past == placing.past
    }
}

/// The ring of the largest side, and its latest change.
#[derive(Clone)]
pub(super) struct SideRing {
    pub view: Delta,
    pub now: Rc<Membership>,
    pub change: Option<SideChange>,
}

/// A change of membership. It begins when the ring first differs after a request or a fault, and
/// takes in what the failure detector adds. So two nodes that fail before either is declared down
/// are one change, in two steps.
#[derive(Clone)]
pub(super) struct SideChange {
    pub before: Rc<Membership>,
    /// The time of its beginning, by the first node's clock.
    pub clock_us: u64,
    /// The keys that existed at its latest step. A key that is added later has not moved.
    pub keys: KeySet,
    /// The ring before the previous change, to which this one may return.
    pub earlier: Option<Rc<Membership>>,
    /// Whether, at its latest step, some node had a reachable member as down.
    pub is_disputed: bool,
}

/// What has led to an entry. Entries with one cause at one instant are told together.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Cause {
    Failure,
    Repair,
    Request,
    Gossip,
}

/// What has become of the acknowledged writes.
#[derive(Clone, Default, PartialEq)]
pub(super) struct Writes {
    /// The keys whose latest acknowledged write is only on the disks of crashed nodes.
    pub stranded: Vec<RequestText>,
    /// Whether any acknowledged write is on no running node, and no descendant of it either.
    pub is_any_missing: bool,
}

/// What has happened in the event of an entry.
#[derive(Default, PartialEq)]
pub(super) struct News {
    pub declared: Vec<Declaration>,
    /// The members that nobody suspects any more.
    pub cleared: Vec<NodeId>,
    /// The nodes that were unreachable, and now hold all that they should.
    pub caught_up: Vec<NodeId>,
    /// If every key has just reached its replicas: the index of the entry since which one had not.
    pub replicated_since: Option<usize>,
}

/// The cluster after an event. The vectors have an item for each node.
pub(super) struct JournalEntry {
    /// The number of events so far.
    pub applied: u32,
    pub clock_us: u64,
    pub cause: Cause,
    pub news: News,
    pub ring: Rc<SideRing>,
    pub reach: Vec<Reach>,
    /// The arcs in a node's record or, if it has crashed, on its disk.
    pub held: Vec<ArcSet>,
    pub keys: KeySet,
    pub writes: Writes,
}

/// What the rest of the observer knows after an event.
pub(super) struct Observed<'a> {
    /// The arcs that are on no running node's disk.
    pub missing: &'a ArcSet,
    pub has_acknowledged: bool,
    pub writes: &'a dyn Fn() -> Writes,
}

/// It stays empty in the explorer.
#[derive(Clone, Default)]
pub(super) struct Journal {
    events: u32,
    reach: Vec<Reach>,
    /// The largest side, or the last one if no node is running.
    side: Vec<NodeId>,
    /// What the nodes of that side know between them.
    pooled: Delta,
    past: MembershipHistory,
    /// Whether the next step of the ring begins a change, whatever the step is.
    is_change_due: bool,
    missing: ArcSet,
    detector: Detector,
    recovery: Recovery,
    entries: Vec<Rc<JournalEntry>>,
}

impl Journal {
    pub fn entries(&self) -> &[Rc<JournalEntry>] {
        &self.entries
    }

    /// Whether keys have yet to reach their replicas after the last event.
    pub fn is_replicating(&self) -> bool {
        self.recovery.is_incomplete()
    }

    /// Returns the entries of the first `applied` events.
    pub fn until(&self, applied: u32) -> &[Rc<JournalEntry>] {
        &self.entries[..self.entries.partition_point(|entry| entry.applied <= applied)]
    }

    /// Follows an event, and adds an entry if it has changed anything that is told.
    pub fn follow(&mut self, ring: &HashRing, world: World<'_>, observed: &Observed) {
        let Some(clock_us) = world.clock_us(NodeId(0)) else { return };
        self.events += 1;
        let last = self.entries.last().cloned();
        let old = last.as_ref().map_or_else(|| first_ring(ring), |last| last.ring.clone());

        // Who is on the largest side, and what is known there.
        let mut cause = self.cause_in_node(ring, world);
        let mut former_side = None;
        if world.connectivity_changed() || cause == Cause::Request {
            former_side = Some(self.regroup(ring, world, &mut cause));
        }
        let is_other_side = former_side.as_ref().is_some_and(|former| !self.overlaps(former));
        if is_other_side {
            self.detector.change_sides(&self.pooled);
        }
        let is_fault = matches!(cause, Cause::Failure | Cause::Repair);
        let has_learned = self.pool_views_of(ring, world, world.changed().map(NodeId));
        let mut news = News::default();
        self.detector.follow(ring, world, &self.reach, &old.view, &mut news);

        // Its ring. A node persists each change of its own ring, and each transfer.
        let is_writing = world.changed().any(|id| world.node(NodeId(id)).writing);
        let mut new = old.clone();
        if has_learned || former_side.is_some() || is_writing && self.detector.has_alarm() {
            new = self.next_ring(ring, world, &old, (cause, clock_us), is_other_side);
            self.detector.follow_ring(ring, &old.view, &new.view, &mut news);
        }
        let has_moved = old.now != new.now;

        if is_fault || has_moved {
            self.recovery.expect_transfers(self.entries.len());
        }
        if is_fault || has_moved || is_writing {
            let is_any_node = is_fault || has_moved;
            let nodes = if is_any_node { 0..ring.count() } else { world.changed() };
            self.recovery.follow(ring, world, (&self.reach, &new.now), nodes, &mut news);
        }

        // A message from a node that has crashed since may still bring data to safety.
        let is_safer = last.as_ref().is_some_and(|last| {
            let may_be_saved = is_writing || observed.has_acknowledged;
            self.missing != *observed.missing && last.reach.contains(&Reach::Crashed)
                || may_be_saved
                    && !last.writes.stranded.is_empty()
                    && last.writes != (observed.writes)()
        });
        self.missing = observed.missing.clone();

        let is_new = !Rc::ptr_eq(&old, &new) || news != News::default();
        if last.is_none() || is_fault || is_new || is_safer {
            self.entries.push(Rc::new(JournalEntry {
                applied: self.events,
                clock_us,
                cause,
                news,
                ring: new,
                reach: self.reach.clone(),
                held: held(world),
                keys: KeySet::of(ring, world),
                writes: (observed.writes)(),
            }));
        }
    }

    /// Tells a node's own change of its membership from one that it has heard of or refutes.
    fn cause_in_node(&self, ring: &HashRing, world: World<'_>) -> Cause {
        for id in world.changed().map(NodeId) {
            let (Some(state), Some(reach)) = (world.node(id).state, self.reach.get(id.index()))
            else {
                continue;
            };
            let (own, known) = (state.own(ring, id), ring.entry(&self.pooled, id));
            let is_request = match reach {
                Reach::Spare => own.status != Status::Out,
                Reach::Reachable => {
                    own > known && known.status != Status::Down && !own.places_like(&known)
                }
                _ => false,
            };
            if is_request {
                return Cause::Request;
            }
        }
        Cause::Gossip
    }

    /// Finds the largest side again, and returns the former one. If a node has become reachable or
    /// unreachable, that is the `cause`.
    fn regroup(&mut self, ring: &HashRing, world: World<'_>, cause: &mut Cause) -> Vec<NodeId> {
        let new = reach(ring, world, &self.side);
        let old = std::mem::replace(&mut self.reach, new);
        if world.connectivity_changed() && !old.is_empty() && old != self.reach {
            let has_returned = self.recovery.expect_returns(&old, &self.reach);
            *cause = if has_returned { Cause::Repair } else { Cause::Failure };
            self.is_change_due = true;
            self.detector.forget_cleared();
        }

        let former = self.side.clone();
        let ids = (0..ring.count()).map(NodeId);
        let side = Vec::from_iter(ids.filter(|id| self.reach[id.index()].is_on_largest_side()));
        if !side.is_empty() {
            // What only a departed node knew is forgotten.
            self.pooled.clear();
            self.past = MembershipHistory::default();
            self.pool_views_of(ring, world, side.iter().copied());
            self.side = side;
        }
        former
    }

    fn overlaps(&self, former_side: &[NodeId]) -> bool {
        former_side.is_empty() || former_side.iter().any(|id| self.side.binary_search(id).is_ok())
    }

    /// Merges the views of those `nodes` that are on the largest side, as gossip will. Returns
    /// whether they had any news.
    fn pool_views_of(
        &mut self,
        ring: &HashRing,
        world: World<'_>,
        nodes: impl Iterator<Item = NodeId>,
    ) -> bool {
        let mut has_learned = false;
        for id in nodes.filter(|id| self.reach[id.index()].is_on_largest_side()) {
            let Some(state) = world.node(id).state else { continue };
            for (node, entry) in &state.record.view {
                if *entry > ring.entry(&self.pooled, *node) {
                    ring.set_entry(&mut self.pooled, *node, entry.clone());
                    has_learned = true;
                }
            }
            if self.past != state.record.past {
                self.past.or_other(&state.record.past);
                has_learned |= self.past == state.record.past;
            }
        }
        has_learned
    }

    /// Returns the ring of the largest side, which is the pointer `old` if nothing has changed.
    fn next_ring(
        &mut self,
        ring: &HashRing,
        world: World<'_>,
        old: &Rc<SideRing>,
        (cause, clock_us): (Cause, u64),
        is_other_side: bool,
    ) -> Rc<SideRing> {
        let former = if is_other_side { &self.pooled } else { &old.view };
        let view = self.detector.believed(ring, world, &self.reach, &self.pooled, former);
        let members = ring.members_in(&view);
        if members.is_empty() {
            return old.clone();
        }

        let now = Membership { past: ring.past_of_table(&self.past, &members), members };
        if now == *old.now {
            // A node that was down may turn out to have left, which the picture shows.
            let is_drawn = |view, id| ring.entry(view, id).was_member();
            let is_same =
                view.iter().all(|(id, _)| is_drawn(&view, *id) == is_drawn(&old.view, *id));
            return if is_same {
                old.clone()
            } else {
                Rc::new(SideRing { view, ..(**old).clone() })
            };
        }
        // The rings of two sides differ without any key moving between them.
        if is_other_side {
            return Rc::new(SideRing { view, now: Rc::new(now), change: None });
        }

        let keys = KeySet::of(ring, world);
        let is_down = |id| ring.entry(&self.pooled, id).status == Status::Down;
        let is_disputed = now.members.iter().any(|member| is_down(member.node));
        let change = match &old.change {
            Some(change) if self.continues(change, &old.now, &now, (cause, clock_us)) => {
                SideChange { keys, is_disputed, ..change.clone() }
            }
            previous => {
                let earlier = previous.as_ref().map(|previous| previous.before.clone());
                SideChange { before: old.now.clone(), clock_us, keys, earlier, is_disputed }
            }
        };
        // A request or a fault takes its whole effect at once.
        self.is_change_due = cause != Cause::Gossip;
        Rc::new(SideRing { view, now: Rc::new(now), change: Some(change) })
    }

    /// Whether the step from `old` to `new` is part of the latest change.
    fn continues(
        &self,
        change: &SideChange,
        old: &Membership,
        new: &Membership,
        (cause, clock_us): (Cause, u64),
    ) -> bool {
        let earlier = differing(&change.before.members, &old.members);
        let changed = differing(&old.members, &new.members);
        if changed.iter().any(|id| earlier.contains(id)) && cause != Cause::Request {
            return false;
        }
        if cause != Cause::Gossip {
            let last = self.entries.last();
            let is_same_cause = last.is_some_and(|last| last.cause == cause);
            return is_same_cause && change.clock_us == clock_us && *change.before != *new;
        }

        // Declarations go together, and so do refutations. Only AnchorHash has steps with neither.
        let shrinks = |from: &Membership, to: &Membership| to.members.len() < from.members.len();
        changed.is_empty()
            || !self.is_change_due && shrinks(&change.before, old) == shrinks(old, new)
    }
}

fn first_ring(ring: &HashRing) -> Rc<SideRing> {
    let now = Membership { members: ring.first_members(), past: MembershipHistory::default() };
    Rc::new(SideRing { view: Delta::new(), now: Rc::new(now), change: None })
}

fn held(world: World<'_>) -> Vec<ArcSet> {
    let nodes = (0..world.node_count()).map(|id| world.node(NodeId(id)));
    nodes.map(|node| node.state.map_or(node.synced, |state| &state.record).held.clone()).collect()
}
