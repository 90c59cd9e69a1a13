//! What an observer knows of a replicated log, whatever the servers believe: what is committed,
//! what state machines have executed, and what clients were told.

use std::collections::BTreeSet;

use splitbrain_judge::clients::{IllegalResponse, WatchedClients};
use splitbrain_sim::protocol::{Goal, NodeId, Observation, Property, StateValue};
use splitbrain_sim::world_view::{WorldView, can_talk, is_running};

use crate::quorum::majority;
use crate::register_clients::{FRESH, LINEARIZABLE, judge_answer};
use crate::replicated_log::{Client, Log, LogEntry, Machine, Node, ReplicatedLog, ServerId};

/// No two state machines execute different commands at the same index.
pub const STATE_MACHINES: Property = Property::safety("State machines");
/// Each command of a client changes the state at most once.
pub const EXACTLY_ONCE: Property = Property::safety("Exactly once");
/// The properties that depend only on what clients saw and on what honest servers executed.
pub(crate) const CHECKED_WITH_BYZANTINE_NODES: [Property; 4] =
    [LINEARIZABLE, FRESH, STATE_MACHINES, EXACTLY_ONCE];

/// What the observer of a replicated log finds.
pub trait LogFinding: StateValue + From<IllegalResponse> {
    /// Whether it tells nothing new besides the other.
    fn repeats(&self, other: &Self) -> bool;
}

/// What was found to be broken, so that it is said once.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Broken<F: LogFinding>(BTreeSet<F>);

impl<F: LogFinding> Broken<F> {
    pub fn report(&mut self, finding: F, property: Property, found: &mut Vec<Observation<F>>) {
        if !self.0.iter().any(|known| finding.repeats(known)) {
            self.0.insert(finding.clone());
            found.push(Observation::violation(finding, property));
        }
    }
}

impl<F: LogFinding> Default for Broken<F> {
    fn default() -> Broken<F> {
        Broken(BTreeSet::new())
    }
}

/// The entries that a majority has had in the same term.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Committed<E: LogEntry> {
    pub log: Log<E>,
    /// The term in which the last part of the log was committed.
    pub term: u32,
    /// The longest log that each server had while a term was its own term, sorted. An entry is
    /// committed once a majority has had it so, even if some have moved on since. Lengths would not
    /// do: logs of one term agree only if the protocol works.
    had: Vec<(u32, ServerId, Log<E>)>,
}

impl<E: LogEntry> Committed<E> {
    /// A server has this log, which its leader has given it in this term. `needed` servers commit.
    /// Returns whether more is committed than before.
    pub fn count(&mut self, server: ServerId, term: u32, log: &Log<E>, needed: u16) -> bool {
        self.count_by(server, term, log, |holders| holders.len() >= usize::from(needed))
    }

    /// As [`Committed::count`], if it matters which servers have the log.
    pub(crate) fn count_by(
        &mut self,
        server: ServerId,
        term: u32,
        log: &Log<E>,
        are_enough: impl Fn(&[ServerId]) -> bool,
    ) -> bool {
        match self.had.binary_search_by_key(&(term, server), |(term, id, _)| (*term, *id)) {
            Ok(place) if self.had[place].2.starts_with(log) => {}
            Ok(place) => self.had[place].2 = log.clone(),
            Err(place) => self.had.insert(place, (term, server, log.clone())),
        }
        self.commit(term, log, are_enough)
    }

    /// Finds out how much enough servers have had of this log in its term.
    pub fn commit(
        &mut self,
        term: u32,
        log: &Log<E>,
        are_enough: impl Fn(&[ServerId]) -> bool,
    ) -> bool {
        if log.length() <= self.log.length() {
            return false;
        }
        let had = self.had.iter().filter(|it| it.0 == term);
        let mut of_term: Vec<(u32, ServerId)> =
            had.map(|(_, id, theirs)| (theirs.common(log), *id)).collect();
        of_term.sort_unstable_by(|a, b| b.cmp(a));
        let holders: Vec<ServerId> = of_term.iter().map(|(_, id)| *id).collect();
        let enough = (1..=holders.len()).find(|count| are_enough(&holders[..*count]));
        let Some((index, _)) = enough.map(|count| of_term[count - 1]) else { return false };
        let committed = log.up_to(index);
        let is_more = committed.length() > self.log.length() && committed.starts_with(&self.log);
        if is_more {
            (self.log, self.term) = (committed.clone(), term);
            // In earlier terms nothing else can be committed.
            self.had.retain(|(known, ..)| *known >= term);
        }
        is_more
    }
}

impl<E: LogEntry> Default for Committed<E> {
    fn default() -> Committed<E> {
        Committed { log: Log::default(), term: 0, had: Vec::new() }
    }
}

/// The longest log that a state machine has executed, and a machine that has executed each of its
/// commands once.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Executed<E: LogEntry> {
    pub log: Log<E>,
    machine: Machine,
    has_diverged: bool,
}

/// What is wrong with what a server has executed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Deviation {
    /// Up to this index others have executed other commands.
    Apart(u32),
    /// The last entry has a command that was executed before, and has changed the state again.
    Twice,
}

impl<E: LogEntry> Executed<E> {
    /// Judges a server whose machine has executed this log.
    pub fn judge(&mut self, log: &Log<E>, machine: &Machine) -> Option<Deviation> {
        let deviation = self.compare(log, machine)?;
        self.has_diverged |= deviation != Deviation::Twice;
        // A machine that once executed another command differs for that reason alone.
        if deviation == Deviation::Twice && self.has_diverged { None } else { Some(deviation) }
    }

    fn compare(&mut self, log: &Log<E>, machine: &Machine) -> Option<Deviation> {
        if log.length() <= self.log.length() {
            if !self.log.starts_with(log) {
                return Some(Deviation::Apart(log.length()));
            }
            let is_same = log.length() < self.log.length() || self.machine.values == machine.values;
            return (!is_same).then_some(Deviation::Twice);
        }
        if !log.starts_with(&self.log) {
            return Some(Deviation::Apart(self.log.length()));
        }
        for command in log.after(self.log.length()).iter().filter_map(LogEntry::command) {
            self.machine.execute(command, true);
        }
        self.log = log.clone();
        (self.machine.values != machine.values).then_some(Deviation::Twice)
    }
}

impl<E: LogEntry> Default for Executed<E> {
    fn default() -> Executed<E> {
        Executed { log: Log::default(), machine: Machine::default(), has_diverged: false }
    }
}

/// Judges what clients were told in the last step.
pub(crate) fn judge_clients<P: ReplicatedLog, F: From<IllegalResponse>>(
    protocol: &P,
    clients: &mut WatchedClients,
    world: &dyn WorldView<P>,
    found: &mut Vec<Observation<F>>,
) {
    let changed = world.changed();
    for id in protocol.client_ids().filter(|node| changed.contains(&node.0)) {
        let session = client(world, id).map(|client| &client.workload.session);
        judge_answer(clients, id, session, found);
    }
}

fn client<P: ReplicatedLog>(world: &dyn WorldView<P>, id: NodeId) -> Option<&Client> {
    world.node(id).state.and_then(Node::client)
}

/// An operation can end if its client reaches a server that reaches a majority.
pub fn goal<P: ReplicatedLog>(
    protocol: &P,
    clients: &WatchedClients,
    world: &dyn WorldView<P>,
) -> Goal {
    let needed = usize::from(majority(protocol.servers()));
    goal_by(protocol, clients, world, |_, reached| reached.len() >= needed)
}

/// As [`goal`], if it matters which server reaches which others, itself among them.
pub(crate) fn goal_by<P: ReplicatedLog>(
    protocol: &P,
    clients: &WatchedClients,
    world: &dyn WorldView<P>,
    are_enough: impl Fn(ServerId, &[ServerId]) -> bool,
) -> Goal {
    if !world.has_asked() {
        return Goal::Idle;
    }
    if !clients.is_waiting() {
        return Goal::Reached;
    }
    let waits = |node: &NodeId| {
        client(world, *node).is_some_and(|client| client.workload.session.open.is_some())
    };
    let has_cuts = world.any_cut(&|_| true);
    let can_lead = |id: &ServerId| {
        let me = protocol.node_of(*id);
        let reaches = |other: &ServerId| match has_cuts {
            true => can_talk(world, me, protocol.node_of(*other)),
            false => is_running(world, protocol.node_of(*other)),
        };
        let mut reached = Vec::with_capacity(usize::from(protocol.servers()));
        reached.extend(protocol.others(*id).filter(reaches).chain([*id]));
        are_enough(*id, &reached)
    };
    let can_end = |client: NodeId| {
        let is_reached = |id: &ServerId| can_talk(world, client, protocol.node_of(*id));
        protocol.server_ids().filter(is_reached).any(|id| can_lead(&id))
    };
    match protocol.client_ids().filter(waits).any(can_end) {
        true => Goal::Possible,
        false => Goal::Impossible,
    }
}
