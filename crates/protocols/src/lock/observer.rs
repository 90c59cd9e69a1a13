//! The observer keeps four statements apart: what the lock service has given, what clients believe,
//! what the storage takes, and whether clients wait in vain.

use std::fmt;

use splitbrain_sim::fingerprint;
use splitbrain_sim::protocol::{Goal, NodeId, Observation, Property};
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::world_view::{WorldView, can_talk};

use crate::evidence::Reported;
use crate::lock::grants::Grants;
use crate::lock::{Client, DistributedLock, Kind, LockNode, Phase, Place, State, Token};

/// The lock service gives the lock to one client at a time, as it sees it.
pub(crate) const ONE_HOLDER: Property = Property::safety("One holder");
/// By the clients' own clocks, one at a time believes that it has the lock.
pub const ONE_BELIEVER: Property = Property::safety("One believer");
/// The storage takes no write of a lock that was granted before that of the last write.
pub const NO_STALE_WRITE: Property = Property::safety("No stale write");
/// The evidence that the lock was granted twice. Before that, no write can be stale.
const SECOND_GRANT: Property = Property::safety("Second grant");

/// A lock that was given: to whom, and its number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Owner {
    pub client: NodeId,
    pub token: Token,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Finding {
    /// The service has given the lock to the second one before that of the first had ended.
    TwoHolders(Owner, Owner),
    TwoBelievers(Owner, Owner),
    /// The storage has taken a value with an old lock after one with a new lock.
    StaleWrite {
        value: RequestText,
        late: Owner,
        after: Owner,
    },
}

/// The observer's memory.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Observer {
    /// Each lock node as it was seen last.
    nodes: Vec<SeenNode>,
    /// Locks that a node has given and forgotten in a crash, with the node. Sorted.
    forgotten: Vec<(NodeId, Place)>,
    /// Locks that a node has ended, while their clients may still use them. By exact clocks, none
    /// of these clients believes in its lock any more. Sorted.
    ended: Vec<Place>,
    grants: Grants,
    /// Two holders or two believers are told once, and not again at each event.
    has_two_holders: bool,
    has_two_believers: bool,
    pub(crate) evidence: Reported,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct SeenNode {
    holder: Option<Place>,
    is_closed: bool,
    is_down: bool,
}

type World<'a> = &'a dyn WorldView<DistributedLock>;

impl From<Place> for Owner {
    fn from(place: Place) -> Owner {
        Owner { client: place.client, token: place.token }
    }
}

impl Observer {
    pub fn look(
        &mut self,
        lock: &DistributedLock,
        world: World,
        found: &mut Vec<Observation<Finding>>,
    ) {
        self.evidence.0.begin(world);
        self.nodes.resize(usize::from(lock.lock_nodes), SeenNode::default());
        for (index, id) in lock.lock_node_ids().enumerate() {
            self.look_at_node(lock, index, id, world);
        }

        let is_used = |place: &Place| {
            client(world, place.client).is_some_and(|client| client.counts_on(place.ask))
        };
        self.ended.retain(is_used);
        self.forgotten.retain(|(node, place)| {
            let is_over = world.clock_us(*node).is_some_and(|now_us| now_us >= place.until_us);
            is_used(place) && !is_over
        });
        self.ended.sort_unstable();
        self.ended.dedup();
        self.forgotten.sort_unstable();

        let holders = self.holders(lock);
        if let [first, second, ..] = holders[..]
            && !self.has_two_holders
        {
            let finding = Finding::TwoHolders(first, second);
            found.push(Observation::violation(finding, ONE_HOLDER));
        }
        self.has_two_holders = holders.len() > 1;

        let believers = self.believers(lock, world);
        if let [first, second, ..] = believers[..]
            && !self.has_two_believers
        {
            let finding = Finding::TwoBelievers(first, second);
            found.push(Observation::violation(finding, ONE_BELIEVER));
        }
        self.has_two_believers = believers.len() > 1;

        self.look_at_storage(lock, world, found);
        if self.evidence.0.lacks(NO_STALE_WRITE) || self.evidence.0.lacks(ONE_HOLDER) {
            self.look_for_rivals(lock, world);
        }
    }

    /// Reports evidence. Exclusion is tested by a second client, and the storage by a second grant.
    fn look_for_rivals(&mut self, lock: &DistributedLock, world: World) {
        let clients = || lock.client_ids().filter_map(|id| Some((id, client(world, id)?)));
        let evidence = &mut self.evidence.0;
        for (id, lease) in clients().filter_map(|(id, client)| Some((id, client.lease?))) {
            evidence.report_one_of_two(&SECOND_GRANT, fingerprint::of(&(id, lease.token)));
            for (id, _) in clients().filter(|(other, it)| *other == id || it.phase != Phase::Idle) {
                evidence.report_one_of_two(&ONE_HOLDER, id.0);
                evidence.report_one_of_two(&ONE_BELIEVER, id.0);
            }
        }
        let has_stored = world.node(lock.storage_id()).synced.storage.stored.is_some();
        if has_stored && !evidence.lacks(SECOND_GRANT) {
            evidence.report(&NO_STALE_WRITE);
        }
    }

    /// What is gone after a restart was forgotten; what is gone otherwise has ended.
    fn look_at_node(&mut self, lock: &DistributedLock, index: usize, id: NodeId, world: World) {
        let seen = &mut self.nodes[index];
        let observed = world.node(id);
        let Some(State::LockNode(node)) = observed.state else {
            seen.is_down = true;
            return;
        };
        if observed.writing {
            // Nobody hears of a lock before it is on disk.
            return;
        }

        let holder = holder(node);
        let is_closed = node.places.first().is_some_and(|place| place.is_closed);
        if seen.is_closed && !is_closed {
            // As much time as a lease has passed, so all that the node has forgotten is over.
            let over = self.forgotten.iter().filter(|(node, _)| *node == id);
            self.ended.extend(over.map(|(_, place)| *place));
            self.forgotten.retain(|(node, _)| *node != id);
        }

        if let Some(old) = seen.holder
            && holder.map(Owner::from) != Some(Owner::from(old))
        {
            match seen.is_down {
                true => self.forgotten.push((id, old)),
                false => self.ended.push(old),
            }
        }

        // A single node of Redlock does not grant the lock.
        let is_new = |new: &Place| {
            seen.holder.is_none_or(|old| (Owner::from(old), old.ask) != ((*new).into(), new.ask))
        };
        if lock.kind != Kind::Redlock
            && let Some(new) = holder.filter(is_new)
        {
            self.grants.grant(new.into(), new.ask);
        }

        self.nodes[index] = SeenNode { holder, is_closed, is_down: false };
    }

    /// Those to whom enough nodes have given the lock, and have not ended it since.
    fn holders(&self, lock: &DistributedLock) -> Vec<Owner> {
        let nodes = lock.lock_node_ids().zip(&self.nodes);
        let remembered = nodes.filter_map(|(id, node)| Some((id, node.holder?)));
        let places = remembered.chain(self.forgotten.iter().copied());
        let mut given: Vec<(Owner, NodeId)> =
            places.map(|(id, place)| (place.into(), id)).collect();
        given.sort_unstable();
        given.dedup();
        let runs = given.chunk_by(|one, other| one.0 == other.0);
        runs.filter(|run| run.len() >= lock.quorum()).map(|run| run[0].0).collect()
    }

    fn believers(&self, lock: &DistributedLock, world: World) -> Vec<Owner> {
        // A client that counts wrongly may believe longer than its lease lasts.
        let counts_right = lock.counts_from_question && lock.stops_when_lost;
        let mut believers = Vec::new();
        for id in lock.client_ids() {
            let Some(lease) = client(world, id).and_then(|client| client.lease) else { continue };
            let owner = Owner { client: id, token: lease.token };
            let is_over = match world.clock_us(id) {
                Some(now_us) => lease.is_over(now_us),
                None => {
                    let has_ended = self.ended.iter().any(|place| Owner::from(*place) == owner);
                    has_ended && counts_right && lease.is_confirmed
                }
            };
            if !is_over {
                believers.push(owner);
            }
        }
        believers
    }

    fn look_at_storage(
        &mut self,
        lock: &DistributedLock,
        world: World,
        found: &mut Vec<Observation<Finding>>,
    ) {
        self.grants.look_at_clients(lock.client_ids().map(|id| (id, client(world, id))));
        // What is not yet on disk may still be lost, as if it had never come.
        let Some(stored) = world.node(lock.storage_id()).synced.storage.stored else { return };
        let late = Owner { client: stored.writer, token: stored.token };
        if let Some(after) = self.grants.store(stored) {
            let finding = Finding::StaleWrite { value: stored.value, late, after };
            found.push(Observation::violation(finding, NO_STALE_WRITE));
        }
    }
}

/// The client that has the lock, by what the node knows.
fn holder(node: &LockNode) -> Option<Place> {
    node.places.first().copied().filter(|place| !place.is_closed)
}

fn client<'a>(world: World<'a>, id: NodeId) -> Option<&'a Client> {
    match world.node(id).state {
        Some(State::Client(client)) => Some(client),
        _ => None,
    }
}

/// Whether a running client believes that it holds the lock.
pub(super) fn is_held(lock: &DistributedLock, world: World) -> bool {
    let awake = lock.client_ids().filter(|id| !world.node(*id).paused);
    awake.filter_map(|id| client(world, id)).any(|client| client.lease.is_some())
}

/// Somebody who waits gets the lock, unless a running client has it.
pub fn goal(lock: &DistributedLock, world: World) -> Goal {
    if !world.has_asked() {
        return Goal::Idle;
    }
    let awake = |id: &NodeId| !world.node(*id).paused;
    let clients = lock.client_ids().filter(awake).filter_map(|id| Some((id, client(world, id)?)));
    let (mut waits, mut can_get_it) = (false, false);
    for (id, client) in clients {
        if client.lease.is_some() {
            return Goal::Reached;
        }
        if client.phase != Phase::Idle {
            waits = true;
            let reached = lock.lock_node_ids().filter(|node| can_talk(world, id, *node));
            can_get_it |= reached.count() >= lock.quorum();
        }
    }
    match (waits, can_get_it) {
        (false, _) => Goal::Reached,
        (true, true) => Goal::Possible,
        (true, false) => Goal::Impossible,
    }
}

impl fmt::Display for Owner {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "C{} (token {})", self.client.0 + 1, self.token)
    }
}

impl fmt::Display for Finding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Finding::TwoHolders(first, second) => {
                write!(f, "The lock is granted to both {first} and {second}")
            }
            Finding::TwoBelievers(first, second) => {
                write!(f, "{first} and {second} both think they hold the lock")
            }
            Finding::StaleWrite { value, late, after } => {
                write!(f, "Stale write: {late} overwrote {after} with “{value}”")
            }
        }
    }
}
