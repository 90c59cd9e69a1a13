//! The observer: judges each view of the ring once, and what the disks hold whenever one of them
//! gives something up.
//!
//! - Ownership: in every view every key has an owner.
//! - Monotone: when a view changes, a key moves only from or to a node that came, went or weighs
//!   differently. With a bound it may also leave a node that is full by now, or return to one that
//!   was full before: a key passes full nodes only (rule 8), and moves for no other reason. With
//!   an anchor that holds of one order of changes: to take over another one may move more.
//! - Distinct: no preference list names a node twice.
//! - Balance: where a bound is set, no view gives a node more keys than that.
//! - Durability: every stored key, and of every acknowledged write that version or one with a
//!   higher number, is on some node's disk.
//! - Freshness: no client is told that a stored key is not there; and while all members see the
//!   same ring, a get finds the version of every put that was acknowledged before it was asked, or
//!   one with a higher number, unless that one was acknowledged before the put was asked. All must
//!   be asked while that ring stands: views that differ promise nothing, and what such a get misses
//!   is told without blame.
//! - Convergence, the liveness goal: running nodes see the same members, which are those that run,
//!   and each holds what it ought to and no more.
//!
//! Numbers count writes and do not say who knew of whom. A version descends from those that its
//! owner knew of when it numbered it, and from what these descend from; of two versions where
//! neither does, Dynamo would keep both, as siblings (§4.4). Here the one with the higher number
//! wins. When that takes an acknowledged write from the last disk, or from a get asked after its
//! acknowledgement, it is told without blame.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::ops::Range;

use splitbrain_sim::protocol::{Goal, NodeId, Observation, Property};
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::world_view::WorldView;

use crate::evidence::Reported;
use crate::hash_ring::arcs::ArcSet;
use crate::hash_ring::before::ChangeLog;
use crate::hash_ring::convergence::{Summary, scanned_goal};
use crate::hash_ring::journal::{Journal, Observed, Writes};
use crate::hash_ring::membership::differing;
use crate::hash_ring::messages::{Answer, Ask, Version, names, quantity};
use crate::hash_ring::stored_writes::StoredWrites;
use crate::hash_ring::table::{Placement, RingMember};
use crate::hash_ring::{Asked, HashRing, State, name};
use crate::incremental::{Incremental, Uncompared};

pub(crate) const OWNERSHIP: Property = Property::safety("Ownership");
pub const MONOTONE: Property = Property::safety("Monotone");
pub const DISTINCT: Property = Property::safety("Distinct");
pub(crate) const BALANCE: Property = Property::safety("Balance");
pub const DURABILITY: Property = Property::safety("Durability");
pub const FRESHNESS: Property = Property::safety("Freshness");
/// Evidence of failures that [`FRESHNESS`] and [`DURABILITY`] do not cover.
pub(super) const STALE_READ: Property = Property::safety("Stale read");
pub(super) const LOST_WRITE: Property = Property::safety("Lost write");

/// The number of views that the observer remembers to have judged.
const JUDGED_MAX: usize = 16;

/// A key with one of its versions.
type Write = (RequestText, Version);

/// The latest state of one node that the observer has judged.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Known {
    /// The number of changes of its view, plus one; 0 while the node is down.
    changes: u32,
    answers: u32,
    asks: Vec<Watch>,
    held: ArcSet,
    written: StoredWrites,
}

/// A request without an answer yet, and what had been acknowledged when it was made.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Watch {
    ask: Ask,
    /// The number of rings that all members had agreed on, if they agreed at that moment.
    ring: Option<u32>,
    /// The number of acknowledged writes, and the puts since the members agreed on this ring.
    acknowledged: u32,
    promised: Option<Puts>,
}

/// The acknowledged puts of one key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Puts {
    highest: Version,
    /// A put with a lower number that was asked after `highest` was acknowledged. Real time, and
    /// not the number, says which of the two is newer.
    newer: Option<Version>,
}

impl Puts {
    /// Adds a put, before which the puts `earlier` were acknowledged.
    fn add(&mut self, version: Version, earlier: Option<Puts>) {
        if version >= self.highest {
            *self = Puts { highest: version, newer: None };
        } else if earlier.is_some_and(|earlier| earlier.highest == self.highest) {
            self.newer = Some(version);
        }
    }

    /// Returns the put that a get has missed if it finds this version.
    fn missed(self, found: Option<Version>) -> Option<Version> {
        match self.newer {
            Some(newer) if found == Some(self.highest) => Some(newer),
            newer => Some(newer.unwrap_or(self.highest)).filter(|latest| found < Some(*latest)),
        }
    }
}

/// An acknowledged write.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Promise {
    key: RequestText,
    version: Version,
    /// Whether a finding has said that a version which does not descend from it has replaced it.
    overwritten: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Observer {
    nodes: Vec<Known>,
    judged: Vec<(Option<Placement>, Placement)>,
    acknowledged: Vec<Promise>,
    /// For each write, the versions that its owner knew when it numbered the write.
    over: BTreeMap<(RequestText, Version), Vec<Version>>,
    /// The ring that all members agree on, if they do; the number of such rings so far; and of the
    /// puts that were both made and acknowledged since they agreed on it, those of each key.
    common: Option<Placement>,
    rings: u32,
    lately: BTreeMap<RequestText, Puts>,
    /// The arcs that are on no running node's disk.
    missing: ArcSet,
    /// The properties violated so far. Only the first violation of each is reported.
    broken: BTreeSet<Property>,
    summary: Incremental<Summary>,
    /// No violation depends on these.
    pub(super) changes: Uncompared<ChangeLog>,
    pub(super) journal: Uncompared<Journal>,
    pub(crate) evidence: Reported,
    pub(super) has_put_off_retry: Uncompared<bool>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Finding {
    Ownerless {
        place: u32,
    },
    Moves {
        changed: Vec<NodeId>,
        moved: u32,
        keys: u32,
    },
    Strays {
        from: NodeId,
        to: NodeId,
        keys: u32,
    },
    Doubled {
        place: u32,
        node: NodeId,
    },
    Overloaded {
        node: NodeId,
        keys: u32,
        bound: u64,
    },
    KeysLost {
        node: NodeId,
        keys: u32,
    },
    Acknowledged {
        key: RequestText,
        version: Version,
    },
    WriteLost {
        key: RequestText,
        version: Version,
    },
    Denied {
        node: NodeId,
        key: RequestText,
    },
    Older {
        key: RequestText,
        version: Option<Version>,
        latest: Version,
        promised: bool,
    },
    /// An acknowledged write is on no disk any more, and what is there does not descend from it.
    Overwritten {
        key: RequestText,
        version: Version,
        by: Version,
    },
    /// A get finds what does not descend from a write that was acknowledged before.
    Sibling {
        key: RequestText,
        version: Version,
        other: Version,
    },
}

type Found = Vec<Observation<Finding>>;

impl Observer {
    pub fn look(&mut self, ring: &HashRing, world: &dyn WorldView<HashRing>, found: &mut Found) {
        self.evidence.0.begin(world);
        let mut stepped = world.changed();
        if self.nodes.is_empty() {
            stepped = 0..ring.count();
            self.missing = ArcSet::of(vec![(0, u32::MAX)]);
            self.nodes.resize(usize::from(ring.count()), Known::default());
        }

        // Without a fault, a disk changes only at the end of a forced write.
        let (mut is_routine, mut may_have_synced) = (false, true);
        if let Some((summary, changes)) = self.summary.update(world) {
            is_routine = !changes.connectivity;
            may_have_synced =
                !is_routine || stepped.clone().any(|id| summary.writing.contains(NodeId(id)));
            summary.apply(ring, world, changes);
        }

        // Ownership, Monotone, Distinct and Balance are properties of views.
        self.look_at_views(ring, world, stepped.clone(), found);
        if let Some((before, after)) = self.changes.0.follow(ring, world) {
            let changed = differing(&before.members, &after.members);
            let moved = ring.change(&before, &after).moved() as u32;
            let finding = Finding::Moves { changed, moved, keys: ring.keys };
            found.push(Observation::evidence(finding, &[MONOTONE]));
        }

        // Freshness is a property of answers, and Durability one of disks.
        let promises = self.acknowledged.len();
        let (mut rewritten, mut replaced) = (false, Vec::new());
        for id in stepped.map(NodeId) {
            let node = world.node(id);
            if let Some(state) = node.state {
                if node.writing || !is_routine {
                    self.look_at_numbers(id, state);
                }
                self.look_at_answers(ring, id, state, found);
                self.has_put_off_retry.0 |= state.has_put_off_retry.0;
            }
            if may_have_synced {
                self.look_at_arcs(ring, world, id, found);
                rewritten |= self.look_at_writes(id, &node.synced.written, &mut replaced);
            }
        }

        if rewritten || self.acknowledged.len() > promises {
            let new = self.acknowledged[promises..].iter().map(|it| (it.key, it.version));
            if !self.all_survive(ring, world, new.chain(replaced)) {
                self.look_for_promises(ring, world, found);
            }
        }

        let mut journal = std::mem::take(&mut self.journal.0);
        let observed = Observed {
            missing: &self.missing,
            has_acknowledged: self.acknowledged.len() > promises,
            writes: &|| self.acknowledged_writes(ring, world),
        };
        journal.follow(ring, world, &observed);
        self.journal.0 = journal;
    }

    /// Finds the acknowledged writes that no running node has, neither as such nor in a descendant.
    fn acknowledged_writes(&self, ring: &HashRing, world: &dyn WorldView<HashRing>) -> Writes {
        let mut by_key: BTreeMap<RequestText, Vec<Version>> = BTreeMap::new();
        for promise in &self.acknowledged {
            by_key.entry(promise.key).or_default().push(promise.version);
        }

        let mut writes = Writes::default();
        for (key, versions) in by_key {
            let states = (0..ring.count()).filter_map(|id| world.node(NodeId(id)).state);
            let running = states.filter_map(|state| state.version(key)).collect();
            let running = self.lineage(key, running, None);
            writes.is_any_missing |= versions.iter().any(|version| !running.contains(version));

            let crashed =
                (0..ring.count()).map(|id| world.node(NodeId(id))).filter(|it| it.state.is_none());
            let on_disks =
                crashed.flat_map(|node| node.synced.written.iter()).filter(|(of, _)| **of == key);
            if let Some(latest) = versions.last().filter(|latest| !running.contains(latest))
                && self
                    .lineage(key, on_disks.map(|(_, version)| *version).collect(), None)
                    .contains(latest)
            {
                writes.stranded.push(key);
            }
        }
        writes
    }

    /// Judges the new views of these nodes, and notes their crashes and restarts.
    fn look_at_views(
        &mut self,
        ring: &HashRing,
        world: &dyn WorldView<HashRing>,
        stepped: Range<u16>,
        found: &mut Found,
    ) {
        let mut changed = false;
        for id in stepped.map(NodeId) {
            let state = world.node(id).state;
            let changes = state.map_or(0, |state| state.changes + 1);
            let known = &mut self.nodes[id.index()];
            let before = std::mem::replace(&mut known.changes, changes);
            if before == changes {
                continue;
            }

            changed = true;
            match state {
                Some(state) => self.judge(ring, state, found),
                None => {
                    known.answers = 0;
                    known.asks.clear();
                }
            }

            // A start makes the node's arcs available, and a crash may take their last running
            // replica.
            if before == 0 {
                self.missing = self.missing.minus(&world.node(id).synced.held);
            } else if changes == 0 {
                let gone = self.nodes[id.index()].held.clone();
                self.missing = self.missing.union(&self.on_no_running(world, gone));
            }
        }

        if changed {
            self.compare_rings(ring, world);
        }
    }

    /// Remembers the versions that this node knew when it numbered its writes.
    fn look_at_numbers(&mut self, id: NodeId, state: &State) {
        for one in state.written.iter().filter(|one| one.version.writer == id) {
            let numbered = (one.key, one.version);
            if one.over.is_empty() || self.over.get(&numbered) == Some(&one.over) {
                continue;
            }

            // After a lost disk, a version may be assigned a second time, over other ancestors.
            let former = self.over.insert(numbered, one.over.clone());
            if former.is_some()
                && let Some(summary) = &mut self.summary.0
            {
                summary.has_new_ancestors = true;
            }
        }
    }

    /// These versions and all their ancestors, as far back as `oldest`.
    fn lineage(
        &self,
        key: RequestText,
        of: Vec<Version>,
        oldest: Option<Version>,
    ) -> BTreeSet<Version> {
        let (mut open, mut seen) = (of, BTreeSet::new());
        while let Some(one) = open.pop() {
            if Some(one) >= oldest && seen.insert(one) {
                open.extend(self.over.get(&(key, one)).into_iter().flatten());
            }
        }
        seen
    }

    /// The part of these arcs that is on no running node's disk.
    fn on_no_running(&self, world: &dyn WorldView<HashRing>, mut gone: ArcSet) -> ArcSet {
        let running = self.nodes.iter().enumerate().filter(|(_, known)| known.changes > 0);
        for (index, _) in running {
            if gone.is_empty() {
                break;
            }
            gone = gone.minus(&world.node(NodeId(index as u16)).synced.held);
        }
        gone
    }

    /// Whether all that take themselves for members see one ring, and whether it is another one.
    fn compare_rings(&mut self, ring: &HashRing, world: &dyn WorldView<HashRing>) {
        let ids = (0..ring.count()).map(NodeId);
        let states = ids.filter_map(|id| world.node(id).state.map(|state| (id, state)));
        let mut members = states.filter(|(id, state)| state.own(ring, *id).is_member());
        let first = members.next().map(|(_, state)| &state.placing);
        let common = first.filter(|first| members.all(|(_, state)| state.placing == **first));

        if common != self.common.as_ref() {
            self.common = common.cloned();
            self.rings += 1;
            self.lately.clear();
        }
    }

    fn break_rule(&mut self, property: Property, finding: Finding, found: &mut Found) {
        if self.broken.insert(property) {
            found.push(Observation::violation(finding, property));
        }
    }

    fn judge(&mut self, ring: &HashRing, state: &State, found: &mut Found) {
        let view = (state.before.clone(), state.placing.clone());
        if self.judged.contains(&view) {
            return;
        }

        self.judge_placing(ring, &view.1, found);
        if let Some(before) = &view.0 {
            self.judge_change(ring, before, &view.1, found);
        }

        if self.judged.len() == JUDGED_MAX {
            self.judged.remove(0);
        }
        self.judged.push(view);
    }

    fn judge_placing(&mut self, ring: &HashRing, placing: &Placement, found: &mut Found) {
        self.evidence.0.report(&OWNERSHIP);
        if ring.replicas > 1 && placing.members.len() > 1 {
            self.evidence.0.report(&DISTINCT);
        }

        if let Some(place) = placing.bare {
            self.break_rule(OWNERSHIP, Finding::Ownerless { place }, found);
        }

        if let Some(place) = placing.doubled {
            let list = placing.list(place);
            let twice = list.iter().enumerate().find(|(rank, id)| list[..*rank].contains(id));
            if let Some((_, node)) = twice {
                self.break_rule(DISTINCT, Finding::Doubled { place, node: *node }, found);
            }
        }

        for RingMember { node, .. } in &placing.members {
            let Some(bound) = placing.bound(*node) else { return };
            let keys = ring.keys_owned(placing, *node);
            if keys > 0 {
                self.evidence.0.report(&BALANCE);
            }
            if u64::from(keys) > bound {
                let finding = Finding::Overloaded { node: *node, keys, bound };
                self.break_rule(BALANCE, finding, found);
            }
        }
    }

    fn judge_change(
        &mut self,
        ring: &HashRing,
        before: &Placement,
        after: &Placement,
        found: &mut Found,
    ) {
        let changed = differing(&before.members, &after.members);
        let change = ring.change(before, after);
        if !after.past.goes_on_from(&before.past, &changed) {
            return;
        }
        if ring.keys > 0 {
            self.evidence.0.report(&MONOTONE);
        }

        // A key strays if it moves between two unchanged nodes, and no load bound explains it.
        let is_stray = |(from, to, _): &&(NodeId, NodeId, u64)| {
            let is_unchanged = !changed.contains(from) && !changed.contains(to);
            is_unchanged && !ring.is_full(before, *to) && !ring.is_full(after, *from)
        };
        if let Some((from, to, keys)) = change.flows.iter().find(is_stray) {
            let finding = Finding::Strays { from: *from, to: *to, keys: *keys as u32 };
            self.break_rule(MONOTONE, finding, found);
        }
    }

    fn look_at_answers(&mut self, ring: &HashRing, id: NodeId, state: &State, found: &mut Found) {
        let known = &mut self.nodes[id.index()];
        let new = state.answers.saturating_sub(known.answers) as usize;
        known.answers = state.answers;
        let first = state.answered.len().saturating_sub(new);

        for answer in &state.answered[first..] {
            match *answer {
                Answer::Stored { ask, version } => {
                    let watch = self.watch_of(id, ask);
                    if watch.ring == Some(self.rings) {
                        let first = Puts { highest: version, newer: None };
                        self.lately.entry(ask.key).or_insert(first).add(version, watch.promised);
                    }

                    let promise = Promise { key: ask.key, version, overwritten: false };
                    self.acknowledged.push(promise);
                    self.evidence.0.report(&DURABILITY);
                    let finding = Finding::Acknowledged { key: ask.key, version };
                    let bears_on = &[DURABILITY, FRESHNESS];
                    found.push(Observation::evidence(finding, bears_on));
                }
                Answer::Found { ask, version } => {
                    if ring.is_stored(ask.key) {
                        self.evidence.0.report(&FRESHNESS);
                    }
                    if version.is_none() && ring.is_stored(ask.key) {
                        let finding = Finding::Denied { node: id, key: ask.key };
                        self.break_rule(FRESHNESS, finding, found);
                    }
                    self.judge_get(self.watch_of(id, ask), version, found);
                }
                Answer::Unavailable { .. } => {}
            }
        }

        // Starts to watch the new requests, and forgets the answered ones.
        let known = &self.nodes[id.index()];
        let is_same = |(asked, watch): (&Asked, &Watch)| asked.ask == watch.ask;
        if known.asks.len() != state.asks.len() || !state.asks.iter().zip(&known.asks).all(is_same)
        {
            let asks = state.asks.iter().map(|asked| self.watch_of(id, asked.ask));
            self.nodes[id.index()].asks = asks.collect();
        }
    }

    /// What was noted of a request when it was asked, which may be now.
    fn watch_of(&self, id: NodeId, ask: Ask) -> Watch {
        let known = self.nodes[id.index()].asks.iter().find(|watch| watch.ask == ask);
        known.copied().unwrap_or_else(|| Watch {
            ask,
            ring: self.common.is_some().then_some(self.rings),
            acknowledged: self.acknowledged.len() as u32,
            promised: self.lately.get(&ask.key).copied(),
        })
    }

    fn judge_get(&mut self, watch: Watch, version: Option<Version>, found: &mut Found) {
        let key = watch.ask.key;

        // While one ring has stood, missing an acknowledged put violates Freshness.
        let promised = if watch.ring == Some(self.rings) { watch.promised } else { None };
        if promised.is_some() {
            self.evidence.0.report(&FRESHNESS);
        }
        if let Some(latest) = promised.and_then(|puts| puts.missed(version)) {
            let finding = Finding::Older { key, version, latest, promised: true };
            return self.break_rule(FRESHNESS, finding, found);
        }

        // Otherwise a miss is only reported.
        let before = &self.acknowledged[..watch.acknowledged as usize];
        let before = before.iter().filter(|promise| promise.key == key);
        let before = before.map(|promise| promise.version);
        let finding = match (before.clone().max(), version) {
            (Some(latest), _) if version < Some(latest) => {
                Finding::Older { key, version, latest, promised: false }
            }
            (Some(_), Some(version)) => {
                let lineage = self.lineage(key, vec![version], None);
                let Some(other) = before.filter(|other| !lineage.contains(other)).max() else {
                    return;
                };
                Finding::Sibling { key, version, other }
            }
            _ => return,
        };
        found.push(Observation::evidence(finding, &[FRESHNESS]));
        self.evidence.0.report(&STALE_READ);
    }

    /// What a disk no longer holds must be on another one.
    fn look_at_arcs(
        &mut self,
        ring: &HashRing,
        world: &dyn WorldView<HashRing>,
        id: NodeId,
        found: &mut Found,
    ) {
        let disk = world.node(id).synced;
        let known = &mut self.nodes[id.index()];
        if known.held == disk.held {
            return;
        }
        let old = std::mem::replace(&mut known.held, disk.held.clone());
        if self.evidence.0.lacks(DURABILITY) && ring.keys_in(&old.minus(&disk.held)) > 0 {
            self.evidence.0.report(&DURABILITY);
        }

        // The arcs that the disk has given up may now be on no running node.
        let is_running = known.changes > 0;
        let mut gone = self.on_no_running(world, old.minus(&disk.held));
        if is_running {
            self.missing = self.missing.minus(&disk.held).union(&gone);
        }

        // They are lost only if no crashed node has them either.
        for other in (0..ring.count()).map(NodeId) {
            if gone.is_empty() {
                break;
            }
            gone = gone.minus(&world.node(other).synced.held);
        }
        let keys = ring.keys_in(&gone);
        if keys > 0 {
            self.break_rule(DURABILITY, Finding::KeysLost { node: id, keys }, found);
        }
    }

    /// Returns whether the writes on a disk have changed, and adds those it lost to `replaced`.
    fn look_at_writes(
        &mut self,
        id: NodeId,
        writes: &StoredWrites,
        replaced: &mut Vec<Write>,
    ) -> bool {
        let known = &mut self.nodes[id.index()].written;
        if known == writes {
            return false;
        }

        // Both lists are sorted, so one pass finds the writes that are gone.
        let mut now = writes.iter().peekable();
        for old @ (key, version) in std::mem::replace(known, writes.clone()).iter() {
            while now.next_if(|write| *write < old).is_some() {}
            if now.peek() != Some(&old) {
                replaced.push((*key, *version));
            }
        }
        true
    }

    /// The versions of a key that are on disks.
    fn on_disks(
        &self,
        ring: &HashRing,
        world: &dyn WorldView<HashRing>,
        key: RequestText,
    ) -> Vec<Version> {
        let held = |id: NodeId| world.node(id).synced.written.version(key);
        match self.summary.get() {
            Some(summary) => summary.with_writes.iter().copied().filter_map(held).collect(),
            None => (0..ring.count()).map(NodeId).filter_map(held).collect(),
        }
    }

    /// Whether each of these writes is on a disk, or has a descendant there. If they are all that
    /// an event has acknowledged or replaced, [`Observer::look_for_promises`] would find nothing.
    fn all_survive(
        &self,
        ring: &HashRing,
        world: &dyn WorldView<HashRing>,
        mut writes: impl Iterator<Item = Write>,
    ) -> bool {
        let survives = |(key, version): Write| {
            self.lineage(key, self.on_disks(ring, world, key), Some(version)).contains(&version)
        };
        self.summary.get().is_some_and(|summary| !summary.has_new_ancestors)
            && !self.broken.contains(&DURABILITY)
            && writes.all(survives)
    }

    /// Every acknowledged write is on some disk, or one with a higher number is.
    fn look_for_promises(
        &mut self,
        ring: &HashRing,
        world: &dyn WorldView<HashRing>,
        found: &mut Found,
    ) {
        if let Some(summary) = &mut self.summary.0 {
            summary.has_new_ancestors = false;
        }

        let mut on_disks = BTreeMap::new();
        for index in 0..self.acknowledged.len() {
            let Promise { key, version, overwritten } = self.acknowledged[index];
            let (highest, lineage) = on_disks.entry(key).or_insert_with(|| {
                let held = self.on_disks(ring, world, key);
                (held.iter().copied().max(), self.lineage(key, held, None))
            });

            let Some(by) = highest.filter(|highest| *highest >= version) else {
                self.break_rule(DURABILITY, Finding::WriteLost { key, version }, found);
                continue;
            };

            // A higher version is on a disk. If it does not descend from the write, that is
            // reported once.
            if !overwritten && !lineage.contains(&version) {
                self.acknowledged[index].overwritten = true;
                let finding = Finding::Overwritten { key, version, by };
                found.push(Observation::evidence(finding, &[DURABILITY]));
                self.evidence.0.report(&LOST_WRITE);
            }
        }
    }
}

pub fn goal(ring: &HashRing, seen: &Observer, world: &dyn WorldView<HashRing>) -> Goal {
    match seen.summary.get() {
        Some(summary) => summary.goal(&seen.missing, world),
        None => scanned_goal(ring, &seen.missing, world),
    }
}

impl fmt::Display for Finding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Finding::Ownerless { place } => write!(f, "position {place:08x} has no owner"),
            Finding::Moves { changed, moved, keys } => {
                let have = if *moved == 1 { "has" } else { "have" };
                write!(f, "{moved} of {} {have} to move", quantity(*keys, "key"))?;
                match &changed[..changed.len().min(6)] {
                    [] => Ok(()),
                    changed => write!(f, " (changed: {})", names(changed)),
                }
            }
            Finding::Strays { from, to, keys } => {
                let (from, to) = (name(*from), name(*to));
                let moves = if *keys == 1 { "key moves" } else { "keys move" };
                write!(f, "{keys} {moves} from {from} to {to}, although neither node changed")
            }
            Finding::Doubled { place, node } => {
                write!(f, "two replicas of position {place:08x} are on {}", name(*node))
            }
            Finding::Overloaded { node, keys, bound } => {
                let keys = quantity(*keys, "key");
                write!(f, "{} owns {keys}, above the bound of {bound}", name(*node))
            }
            Finding::KeysLost { node, keys } => {
                write!(f, "{} lost the last replica of {}", name(*node), quantity(*keys, "key"))
            }
            Finding::Acknowledged { key, version } => write!(f, "{key} {version} is acknowledged"),
            Finding::WriteLost { key, version } => {
                write!(f, "{key} {version} was acknowledged, but no disk holds it")
            }
            Finding::Denied { node, key } => {
                write!(f, "{} reports {key} as not found, although it exists", name(*node))
            }
            Finding::Older { key, version, latest, promised } => {
                write!(f, "a read of {key} returns ")?;
                match version {
                    Some(version) => write!(f, "{version}")?,
                    None => f.write_str("not found")?,
                }
                write!(f, ", although {latest} was already acknowledged")?;
                if *promised {
                    Ok(())
                } else {
                    f.write_str("; views differ, or the ring has changed")
                }
            }
            Finding::Overwritten { key, version, by } => {
                write!(f, "the acknowledged write {key} {version} is lost: ")?;
                write!(f, "the concurrent write {by} overwrote it")
            }
            Finding::Sibling { key, version, other } => {
                write!(f, "a read of {key} returns {version} ")?;
                write!(f, "and misses the concurrent, acknowledged write {other}")
            }
        }
    }
}
