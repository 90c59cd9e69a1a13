//! Distributed locks that protect a storage: leases with fencing tokens, Redlock, and ZooKeeper's
//! queue.
//!
//! - Gray and Cheriton, "Leases: An Efficient Fault-Tolerant Mechanism for Distributed File Cache
//!   Consistency", SOSP 1989; Burrows, "The Chubby Lock Service for Loosely-Coupled Distributed
//!   Systems", OSDI 2006, §2.4; Kleppmann, "How to do distributed locking", 2016.
//! - Sanfilippo, "Distributed Locks with Redis" (Redlock), and "Is Redlock safe?", 2016.
//! - Hunt, Konar, Junqueira and Reed, "ZooKeeper: Wait-free Coordination for Internet-scale
//!   Systems", USENIX ATC 2010, §2.4.
//!
//! A lock lets one client at a time change the storage. Clients crash, so nobody may hold it for
//! ever; clients pause, so one may write after its time. Four things are therefore judged apart:
//! what the lock service has given, what clients believe, what the storage takes, and whether the
//! lock of a dead client gets free.
//!
//! Rules, and behind each the keys of the parameters that break it:
//!
//! 1. The service gives the lock for a time (`ephemeral`), which it measures by a clock that never
//!    jumps (`clock`). It remembers what it gave when it restarts, or keeps away until every lease
//!    that it has forgotten is over (`store`). Even then it must not reuse a token, so it reserves
//!    them on disk, a range at a time.
//! 2. A client counts from when it asked (`count`), stops early enough for clocks that run
//!    differently (`margin`), and stops believing then, whatever it is doing (`lost`).
//! 3. It looks at its lease before each write (`check`).
//! 4. The storage refuses a token that is lower than one it has seen (`fence`).
//! 5. In a queue, each client waits for the one before it only (`watch`). When that one has gone,
//!    it asks again whether it is next (`recheck`).
//!
//! The caveats are in `protocol.toml`.

mod client;
mod grants;
mod lock_node;
mod messages;
mod observer;
mod params;
mod storage;
pub mod stories;
pub mod view;

use splitbrain_sim::protocol::{
    Effects, Goal, Never, NodeId, Observation, Property, Protocol, StateRows,
};
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::world_view::WorldView;

use crate::view::phrases::{PhrasedState, Phrases};

pub use crate::lock::client::{Client, Lease, Phase};
pub use crate::lock::lock_node::{LockNode, Place};
pub use crate::lock::messages::*;
pub use crate::lock::observer::{Finding, Observer, Owner};
pub use crate::lock::params::{DistributedLock, Kind, Store};
pub use crate::lock::storage::{Storage, Stored};

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum State {
    Client(Client),
    LockNode(LockNode),
    Storage(Storage),
}

/// What survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Record {
    /// How often a client has started. For a lock node that keeps away after a restart, how many
    /// ranges of tokens it has reserved.
    pub starts: u16,
    /// A lock node's next token.
    pub next_token: Token,
    /// What a lock node has given.
    pub places: Vec<Place>,
    pub storage: Storage,
}

/// The random value by which the nodes of Redlock know a client's lock again. It tells nothing
/// about which lock was first.
fn lock_value(client: NodeId, ask: AskId) -> Token {
    let number = u32::from(ask.start) * 20 + u32::from(ask.number);
    // From its 20th attempt on, a client would repeat the values of its next start.
    (number * 8 + u32::from(client.0)) * 396 % 1_009 + u32::from(ask.number / 20) * 1_009
}

impl DistributedLock {
    pub fn is_client(&self, node: NodeId) -> bool {
        node.0 < self.clients
    }

    pub(crate) fn client_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.clients).map(NodeId)
    }

    pub(crate) fn lock_node_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (self.clients..self.clients + self.lock_nodes).map(NodeId)
    }

    /// The storage is the last node.
    pub(crate) fn storage_id(&self) -> NodeId {
        NodeId(self.clients + self.lock_nodes)
    }

    /// How many lock nodes have to say yes: a majority, which is one of one.
    pub fn quorum(&self) -> usize {
        usize::from(self.lock_nodes / 2 + 1)
    }

    /// Rule 2: the reading at which a client stops believing in a lease that it asked for at
    /// `asked_us` and has heard of now.
    fn end_of_lease(&self, asked_us: u64, now_us: u64) -> u64 {
        let from_us = if self.counts_from_question { asked_us } else { now_us };
        from_us.saturating_add(self.ttl_us - self.margin_us)
    }
}

impl Protocol for DistributedLock {
    type Message = Message;
    type Timer = Timer;
    type Choice = Never;
    type Request = RequestText;
    type Response = Answer;
    type Note = Note;
    type Durable = Record;
    type State = State;
    type Observer = Observer;
    type Finding = Finding;

    fn reads_clock(&self) -> bool {
        true
    }

    /// The lease of a dead holder, the time that the lock stays closed, and who waits may have to
    /// notice it by itself.
    fn stall_timeout_us(&self) -> u64 {
        self.ttl_us * (2 + u64::from(self.delays)) + 150_000
    }

    fn parse_request(&self, node: NodeId, word: RequestText) -> Result<RequestText, String> {
        match self.is_client(node) {
            true => Ok(word),
            false => {
                Err(format!("{} is not a client: send the request to a client", self.name(node)))
            }
        }
    }

    fn nodes(&self) -> u16 {
        self.storage_id().0 + 1
    }

    fn name(&self, node: NodeId) -> String {
        if self.is_client(node) {
            format!("C{}", node.0 + 1)
        } else if node == self.storage_id() {
            String::from("D")
        } else if self.kind == Kind::Redlock {
            format!("L{}", node.0 - self.clients + 1)
        } else {
            String::from("L")
        }
    }

    fn on_start(&self, me: NodeId, disk: &Record, fx: &mut Effects<DistributedLock>) -> State {
        if self.is_client(me) {
            State::Client(Client::start(me, disk, fx))
        } else if me == self.storage_id() {
            State::Storage(disk.storage)
        } else {
            State::LockNode(LockNode::start(self, me, disk, fx))
        }
    }

    /// A client that loses its disk gets a new identity.
    fn replacement_disk(&self, me: NodeId, lost: &Record) -> Record {
        if self.is_client(me) { lost.clone() } else { Record::default() }
    }

    fn on_message(
        &self,
        _: NodeId,
        state: &mut State,
        from: NodeId,
        message: &Message,
        fx: &mut Effects<DistributedLock>,
    ) {
        match state {
            State::Client(client) => client.on_message(self, from, *message, fx),
            State::LockNode(node) => node.on_message(self, from, *message, fx),
            State::Storage(storage) => storage.on_message(self, from, *message, fx),
        }
    }

    fn on_timer(
        &self,
        _: NodeId,
        state: &mut State,
        timer: &Timer,
        fx: &mut Effects<DistributedLock>,
    ) {
        match state {
            State::Client(client) => client.on_timer(self, *timer, fx),
            State::LockNode(node) => node.on_timer(self, *timer, fx),
            State::Storage(_) => {}
        }
    }

    fn on_request(
        &self,
        _: NodeId,
        state: &mut State,
        value: &RequestText,
        fx: &mut Effects<DistributedLock>,
    ) {
        if let State::Client(client) = state {
            client.on_request(self, *value, fx);
        }
    }

    fn memory(&self, me: NodeId, state: &State) -> StateRows {
        self.memory_in(me, state, Phrases::ENGLISH)
    }

    fn disk(&self, _: NodeId, disk: &Record) -> StateRows {
        disk.storage.rows()
    }

    fn may_be_byzantine(&self, node: NodeId) -> bool {
        node.0 >= self.clients
    }

    fn checked_with_byzantine_nodes(&self) -> Vec<Property> {
        vec![observer::ONE_BELIEVER]
    }

    fn observe(
        &self,
        seen: &mut Observer,
        world: &dyn WorldView<DistributedLock>,
        found: &mut Vec<Observation<Finding>>,
    ) {
        seen.look(self, world, found);
    }

    fn goal(&self, _: &Observer, world: &dyn WorldView<DistributedLock>) -> Goal {
        observer::goal(self, world)
    }
}

impl PhrasedState for DistributedLock {
    fn memory_in(&self, _: NodeId, state: &State, phrases: Phrases) -> StateRows {
        match state {
            State::Client(client) => client.rows_in(phrases),
            State::LockNode(node) => node.rows(),
            State::Storage(_) => Vec::new(),
        }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn a_client_of_redlock_repeats_no_value_after_a_restart() {
        let asks = (1..=5).flat_map(|start| (1..=100).map(move |number| AskId { start, number }));
        let values: BTreeSet<Token> = asks.map(|ask| lock_value(NodeId(0), ask)).collect();
        assert_eq!(values.len(), 500);
    }
}
