//! One pass of the search: a best-first traversal of configurations that forgets those far behind.

use std::collections::{BinaryHeap, VecDeque};
use std::rc::Rc;

use crate::bounded::search::Machine;
use crate::bounded::search::slots::Slots;
use crate::bounded::search::timeline::{Completed, Timeline};
use crate::bounded::search::used::{NOTHING, Used};
use crate::budget::{Budget, Cause};
use crate::hashing::Table;

/// What a configuration takes in a table that has just grown, besides further words of slots.
const ENTRY_BYTES: usize = 160;

#[derive(Clone, Copy)]
pub(super) enum Plan {
    /// Looks for a linearization. A timed-out operation costs `penalty` responses of progress.
    /// Configurations more than `horizon` responses behind are dropped, and of those that differ
    /// only in the timed-out operations they used, at most `variants` are kept.
    Explain { penalty: usize, horizon: usize, variants: usize },
    /// Visits all configurations between two positions, with an endless supply of each timed-out
    /// operation that does not grow the state. Operations that are pending at a `start` other
    /// than 0 may have taken effect.
    Refute { start: usize, end: usize },
}

pub(super) enum End {
    /// A configuration got past the last response.
    Reached,
    /// No configuration does.
    Exhausted,
    /// None of those that the pass looked at does.
    GaveUp,
    Stopped(Cause),
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Configuration {
    /// The next response, whose operation has not taken effect.
    position: usize,
    /// The pending operations that have.
    done: Slots,
    state: u64,
    used: u32,
}

impl Configuration {
    /// Whether the operation at `position`, which has been invoked, is yet to take effect.
    fn awaits(&self, position: u32, completed: &[Completed]) -> bool {
        let position = position as usize;
        position >= self.position && !self.done.contains(completed[position].slot)
    }
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Task {
    priority: i64,
    /// Among equals, the latest task comes first.
    number: u64,
    /// Whether timed-out operations are to be tried, or the others.
    tries_timeouts: bool,
    from: Configuration,
}

/// All that belongs to one position.
struct Layer {
    /// The positions of the pending operations, sorted. The first is the layer's own.
    pending: Rc<[u32]>,
    /// The number of completed operations that have been invoked.
    arrived: usize,
    /// The groups of timed-out operations that may help here, once they are needed.
    timeouts: Option<Rc<[u32]>>,
    /// By operations done, state and the number of the variant: the timed-out operations used.
    seen: Table<(Slots, u64, u32), u32>,
    bytes: usize,
}

pub(super) struct Pass<'a> {
    machine: &'a mut dyn Machine,
    timeline: &'a Timeline,
    plan: Plan,
    budget: &'a Budget<'a>,
    tasks: BinaryHeap<Task>,
    task_count: u64,
    /// The layers from position `first` on, and their size.
    layers: VecDeque<Layer>,
    first: usize,
    bytes: usize,
    used: Used,
    /// By action: the last task that tried it.
    tried_by: Vec<u64>,
    /// Operations that were invoked before this index may be skipped.
    optional_before: u32,
    end: usize,
    furthest: usize,
    /// Whether no configuration was dropped that could have mattered.
    is_complete: bool,
    /// The steps of the current task.
    steps: usize,
}

impl<'a> Pass<'a> {
    pub fn new(
        machine: &'a mut dyn Machine,
        timeline: &'a Timeline,
        plan: Plan,
        budget: &'a Budget<'a>,
    ) -> Pass<'a> {
        let (start, end) = match plan {
            Plan::Explain { .. } => (0, timeline.completed.len()),
            Plan::Refute { start, end } => (start, end),
        };
        Pass {
            machine,
            timeline,
            plan,
            budget,
            tasks: BinaryHeap::new(),
            task_count: 0,
            layers: VecDeque::new(),
            first: start,
            bytes: 0,
            used: Used::new(timeline.timeouts.len()),
            tried_by: vec![0; timeline.actions],
            optional_before: if start == 0 { 0 } else { timeline.completed[start].response },
            end,
            furthest: start,
            is_complete: true,
            steps: 0,
        }
    }

    /// Returns how the pass ended, and the furthest position that it reached. It gives up after
    /// `patience` steps without getting further.
    pub fn run(mut self, state: u64, patience: usize) -> (End, usize) {
        let (position, done) = (self.first, Slots::default());
        self.visit(Configuration { position, done, state, used: NOTHING });

        let (mut stalled, mut tasks_max) = (0_usize, 1024);
        while self.furthest < self.end {
            let Some(task) = self.tasks.pop() else {
                let end = if self.is_complete { End::Exhausted } else { End::GaveUp };
                return (end, self.furthest);
            };
            if task.from.position < self.first {
                self.is_complete = false;
                continue;
            }
            let before = self.furthest;
            self.forget(task.from.position);
            match task.tries_timeouts {
                true => self.try_timeouts(&task.from),
                false => self.try_pending(task.from, task.number),
            }
            if self.tasks.len() > tasks_max {
                let count = self.tasks.len();
                self.tasks.retain(|task| task.from.position >= self.first);
                self.is_complete &= self.tasks.len() == count;
                tasks_max = 2 * self.tasks.len() + 1024;
            }
            let steps = std::mem::take(&mut self.steps) * self.machine.cost().max(1) + 1;
            stalled = if self.furthest > before { 0 } else { stalled.saturating_add(steps) };
            if stalled > patience {
                return (End::GaveUp, self.furthest);
            }
            if let Err(cause) = self.account(steps)
                && self.furthest < self.end
            {
                return (End::Stopped(cause), self.furthest);
            }
        }

        (End::Reached, self.furthest)
    }

    fn account(&self, steps: usize) -> Result<(), Cause> {
        if matches!(self.plan, Plan::Explain { .. }) {
            self.budget.report(self.furthest, self.end);
        }
        let tasks = self.tasks.len() * (2 * size_of::<Task>() + self.timeline.slots / 8);
        self.budget.fits(self.bytes + tasks + self.used.bytes() + self.machine.bytes())?;
        self.budget.spend(steps)
    }

    /// Drops the layers that are too far behind, when a task at `position` begins.
    fn forget(&mut self, position: usize) {
        let keep = match self.plan {
            Plan::Explain { horizon, .. } => self.furthest.saturating_sub(horizon).min(position),
            Plan::Refute { .. } => position,
        };
        while self.first < keep {
            self.bytes -= self.layers.pop_front().map_or(0, |layer| layer.bytes);
            self.first += 1;
        }
    }

    fn layer(&mut self, position: usize) -> &mut Layer {
        let Timeline { completed, arrivals, .. } = self.timeline;
        while self.first + self.layers.len() <= position {
            let next = self.first + self.layers.len();
            let last = self.layers.back();
            let mut pending = last.map_or_default(|last| last.pending[1..].to_vec());
            let mut arrived = last.map_or(0, |last| last.arrived);
            let has_arrived =
                |at: &&u32| completed[**at as usize].invoked < completed[next].response;
            for arrival in arrivals[arrived..].iter().take_while(has_arrived) {
                pending.extend(Some(*arrival).filter(|arrival| *arrival as usize >= next));
                arrived += 1;
            }
            pending.sort();
            let bytes = size_of::<Layer>() + size_of_val(&pending[..]);
            let (pending, seen) = (pending.into(), Table::default());
            self.layers.push_back(Layer { pending, arrived, timeouts: None, seen, bytes });
            self.bytes += bytes;
        }
        &mut self.layers[position - self.first]
    }

    /// The keys on which operations may have to precede the next response: its own, and those of
    /// the predecessors that operations on such keys wait for. Empty if the machine has no keys.
    fn urgent_keys(&mut self, from: &Configuration) -> Vec<u32> {
        let Timeline { completed, timeouts, .. } = self.timeline;
        let Some(own) = self.machine.key(completed[from.position].action) else {
            return Vec::new();
        };
        let now = completed[from.position].response;
        let pending = self.layer(from.position).pending.iter().map(|at| completed[*at as usize]);
        let mut waits: Vec<_> =
            pending.filter_map(|it| Some((it.action, it.predecessor?))).collect();
        for group in timeouts {
            let invoked = group.successors.iter().filter(|(_, invoked)| *invoked < now);
            waits.extend(invoked.map(|(predecessor, _)| (group.action, *predecessor)));
        }
        waits.retain(|(_, predecessor)| from.awaits(*predecessor, completed));
        let mut keys = vec![own];
        while let Some(at) = waits.iter().position(|(action, _)| self.is_on(&keys, *action)) {
            let (_, predecessor) = waits.swap_remove(at);
            keys.extend(self.machine.key(completed[predecessor as usize].action));
        }
        keys
    }

    fn is_on(&self, keys: &[u32], action: u32) -> bool {
        keys.is_empty() || self.machine.key(action).is_some_and(|key| keys.contains(&key))
    }

    /// Lets each pending operation take effect next.
    fn try_pending(&mut self, from: Configuration, task: u64) {
        let pending = self.layer(from.position).pending.clone();
        let keys = self.urgent_keys(&from);
        let mut next = Vec::new();

        for position in pending.iter().map(|position| *position as usize) {
            let completed = &self.timeline.completed;
            let Completed {
                action, invoked, slot, only_reads, predecessor, is_predecessor, ..
            } = completed[position];
            if from.done.contains(slot)
                || !self.is_on(&keys, action)
                || predecessor.is_some_and(|it| from.awaits(it, completed))
            {
                continue;
            }
            let is_optional = invoked < self.optional_before;
            if is_optional && (position == from.position || is_predecessor) {
                next.push((slot, from.state));
            }
            // Of two operations with the same action, the one that responds first can go first,
            // unless a third waits for the other.
            if only_reads || self.tried_by[action as usize] == task && !is_predecessor {
                continue;
            }
            if !is_optional {
                self.tried_by[action as usize] = task;
            }
            next.extend(self.machine.step(action, from.state).map(|state| (slot, state)));
        }
        self.steps += pending.len();

        if !self.timeline.timeouts.is_empty() {
            self.push(from.clone(), true);
        }

        for (slot, state) in next.into_iter().rev() {
            let mut after = Configuration { state, ..from.clone() };
            after.done.toggle(slot);
            self.visit(after);
        }
    }

    /// Lets one timed-out operation of each group take effect next.
    fn try_timeouts(&mut self, from: &Configuration) {
        let now = self.timeline.completed[from.position].response;
        self.used.select(from.used);
        let keys = self.urgent_keys(from);
        for group in self.timeouts_at(from.position).iter().copied() {
            self.steps += 1;
            let timeouts = &self.timeline.timeouts[group as usize];
            let passed = timeouts.successors.partition_point(|it| (it.0 as usize) < from.position);
            let waiting = timeouts.successors[passed..].iter().filter(|(predecessor, invoked)| {
                *invoked < now && from.awaits(*predecessor, &self.timeline.completed)
            });
            let unavailable = self.used.count(group) + waiting.count();
            if timeouts.invocations.get(unavailable).is_none_or(|next| *next > now)
                || !self.is_on(&keys, timeouts.action)
            {
                continue;
            }
            let state = self.machine.step(timeouts.action, from.state);
            let Some(state) = state.filter(|state| *state != from.state) else { continue };
            let is_counted = matches!(self.plan, Plan::Explain { .. })
                || self.machine.grows_state(timeouts.action);
            let used = if is_counted { self.used.extend(from.used, group) } else { from.used };
            if !self.visit(Configuration { state, used, ..from.clone() }) && is_counted {
                self.used.retract();
            }
        }
    }

    fn timeouts_at(&mut self, position: usize) -> Rc<[u32]> {
        if let Some(groups) = &self.layer(position).timeouts {
            return groups.clone();
        }
        let now = self.timeline.completed[position].response;
        let groups = self.timeline.timeouts.iter().zip(0..);
        let groups = groups.filter(|(it, _)| (it.invocations[0]..=it.useful_until).contains(&now));
        let groups: Rc<[u32]> = groups.map(|(_, group)| group).collect();
        self.steps += self.timeline.timeouts.len() / 16;
        self.bytes += size_of_val(&*groups);
        let layer = self.layer(position);
        layer.bytes += size_of_val(&*groups);
        layer.timeouts.insert(groups).clone()
    }

    /// Takes a configuration as far as it gets without a choice, and queues it if it is new. A read
    /// that is legal now stands in nobody's way, so it takes effect at once.
    fn visit(&mut self, mut next: Configuration) -> bool {
        let Timeline { completed, arrivals, .. } = self.timeline;
        let mut arrived = None;
        while next.position < self.end {
            self.layer(next.position);
            let layer = &self.layers[next.position - self.first];
            let unchecked = arrived.map_or(&*layer.pending, |old| &arrivals[old..layer.arrived]);
            self.steps += unchecked.len() / 4 + 1;
            for position in unchecked {
                let Completed { action, slot, only_reads, predecessor, .. } =
                    completed[*position as usize];
                if only_reads
                    && !next.done.contains(slot)
                    && !predecessor.is_some_and(|it| next.awaits(it, completed))
                    && self.machine.step(action, next.state).is_some()
                {
                    next.done.toggle(slot);
                }
            }
            let slot = completed[next.position].slot;
            if !next.done.contains(slot) {
                break;
            }
            next.done.toggle(slot);
            (next.position, arrived) = (next.position + 1, Some(layer.arrived));
        }

        self.furthest = self.furthest.max(next.position);
        let is_new = next.position < self.end && self.remember(&next);
        if is_new {
            self.push(next, false);
        }
        is_new
    }

    /// Returns whether the configuration is worth a visit. It is not if an earlier one got to the
    /// same place with some of the same timed-out operations.
    fn remember(&mut self, next: &Configuration) -> bool {
        let variants = match self.plan {
            Plan::Explain { variants, .. } => variants,
            Plan::Refute { .. } => usize::MAX,
        };
        let layer = &mut self.layers[next.position - self.first];
        let mut key = (next.done.clone(), next.state, 0);
        let mut is_cheapest = true;
        while let Some(other) = layer.seen.get(&key).copied() {
            self.steps += 2;
            if self.used.total(other) <= self.used.total(next.used) {
                if other == next.used || self.used.is_within(other, next.used) {
                    return false;
                }
                is_cheapest = false;
            }
            key.2 += 1;
        }
        if key.2 as usize >= variants && !is_cheapest {
            self.is_complete = false;
            return false;
        }
        layer.seen.insert(key, next.used);
        let bytes = ENTRY_BYTES + self.timeline.slots / 8;
        layer.bytes += bytes;
        self.bytes += bytes;
        self.steps += 4;
        true
    }

    fn push(&mut self, from: Configuration, tries_timeouts: bool) {
        let priority = match self.plan {
            Plan::Explain { penalty, .. } => {
                let used = self.used.total(from.used) + usize::from(tries_timeouts);
                from.position as i64 - (penalty * used) as i64
            }
            Plan::Refute { .. } => -(from.position as i64),
        };
        self.task_count += 1;
        self.tasks.push(Task { priority, number: self.task_count, tries_timeouts, from });
    }
}
