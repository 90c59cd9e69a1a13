//! A register on several replicas, read and written through quorums: Attiya, Bar-Noy and Dolev,
//! "Sharing Memory Robustly in Message-Passing Systems", Journal of the ACM 42 (1), 1995; with
//! several writers as in Lynch and Shvartsman, "Robust Emulation of Shared Memory Using Dynamic
//! Quorum-Acknowledged Broadcasts", FTCS 1997.
//!
//! It gives clients a value that they can read and write as if there were one copy, although a
//! minority of the replicas may be down. Nobody is elected.
//!
//! Rules, and behind each the keys of the parameters that break it:
//!
//! 1. Every value has a tag: a number, and the client that wrote it. A replica replaces its copy
//!    only by one with a higher tag (`keep`).
//! 2. To write, a client asks the replicas for their copies, waits for a read quorum (`r`), and
//!    takes a number one higher than the highest (`tag`). It sends the value to all replicas, and
//!    has written it when a write quorum has it on disk (`w`).
//! 3. To read, a client asks the replicas, waits for a read quorum, and takes the copy with the
//!    highest tag. It writes that copy back to a write quorum before it believes it, unless a write
//!    quorum has answered with it already (`back`).
//! 4. Every read quorum meets every write quorum (`r`, `w`).
//!
//! The caveats are in `protocol.toml`.

mod client;
mod messages;
mod observer;
mod replica;
pub mod stories;
pub mod view;

use splitbrain_judge::clients::WatchedClients;
use splitbrain_sim::params::{ParamError, ParamSpec, Params};
use splitbrain_sim::protocol::{
    Configured, Effects, Goal, Never, NodeId, Observation, Property, Protocol, StateRows,
};
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::world_view::WorldView;

use crate::quorum::Quorum;
pub use crate::register::client::{Client, Phase};
pub use crate::register::messages::*;
pub use crate::register::observer::Finding;
pub use crate::register::replica::Replica;
use crate::register_clients::{Answer, Request, key_name, requests};
use crate::view::phrases::{PhrasedState, Phrases};

/// The configuration: sizes, and the rules that may be broken.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct QuorumRegister {
    pub clients: u16,
    pub replicas: u16,
    /// The copies that a client waits for before it believes one.
    pub read_quorum: Quorum,
    /// The copies that make a value written.
    pub write_quorum: Quorum,
    /// A replica refuses a copy whose tag is lower than its own.
    pub keeps_highest: bool,
    /// A client writes back what it read before it answers.
    pub writes_back: bool,
    pub tags: Tags,
}

/// Where the number of a new tag comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Tags {
    /// It is one higher than the highest of a read quorum.
    Asked,
    /// It is the reading of the writer's clock.
    Clock,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum State {
    Client(Client),
    Replica(Replica),
}

/// What survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Record {
    /// How often a client has started. Answers to an earlier session are not for a later one.
    pub starts: u16,
    /// A replica's copies by key.
    pub copies: Vec<(u8, Copy)>,
}

const NODES_MAX: u32 = 9;

const PARAMS: [ParamSpec; 7] = [
    ParamSpec::number("clients", 1, 5, "2"),
    ParamSpec::number("n", 1, NODES_MAX, "3"),
    ParamSpec::quorum("r", NODES_MAX),
    ParamSpec::quorum("w", NODES_MAX),
    ParamSpec::rule("back", &["on", "off"], "on"),
    ParamSpec::rule("tag", &["ask", "clock"], "ask"),
    ParamSpec::rule("keep", &["highest", "latest"], "highest"),
];

impl QuorumRegister {
    pub fn is_client(&self, node: NodeId) -> bool {
        node.0 < self.clients
    }

    pub(crate) fn client_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.clients).map(NodeId)
    }

    pub(crate) fn replica_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (self.clients..self.clients + self.replicas).map(NodeId)
    }

    /// The number of copies that a client waits for before it believes one.
    pub(crate) fn read_size(&self) -> usize {
        usize::from(self.read_quorum.size(self.replicas))
    }

    /// The number of copies that make a value written.
    pub(crate) fn write_size(&self) -> usize {
        usize::from(self.write_quorum.size(self.replicas))
    }
}

impl Configured for QuorumRegister {
    const PARAMS: &'static [ParamSpec] = &PARAMS;

    fn from_params(params: &Params) -> Result<QuorumRegister, ParamError> {
        let values = params.values(QuorumRegister::PARAMS);
        let replicas = values.number("n") as u16;
        let quorum = |key| Quorum::from_param(values, key, replicas, "replicas");
        Ok(QuorumRegister {
            clients: values.number("clients") as u16,
            replicas,
            read_quorum: quorum("r")?,
            write_quorum: quorum("w")?,
            keeps_highest: values.is("keep", "highest"),
            writes_back: values.is("back", "on"),
            tags: values.choice("tag", &[("ask", Tags::Asked), ("clock", Tags::Clock)]),
        })
    }
}

impl Protocol for QuorumRegister {
    type Message = Message;
    type Timer = Retry;
    type Choice = Never;
    type Request = Request;
    type Response = Answer;
    type Note = Note;
    type Durable = Record;
    type State = State;
    type Observer = WatchedClients;
    type Finding = Finding;

    fn reads_clock(&self) -> bool {
        self.tags == Tags::Clock
    }

    fn stall_timeout_us(&self) -> u64 {
        300_000
    }

    fn parse_request(&self, node: NodeId, word: RequestText) -> Result<Request, String> {
        if self.is_client(node) {
            requests::parse(word).map(Request)
        } else {
            Err(format!("{} is a replica: send the request to a client", self.name(node)))
        }
    }

    fn nodes(&self) -> u16 {
        self.clients + self.replicas
    }

    fn name(&self, node: NodeId) -> String {
        match self.is_client(node) {
            true => format!("C{}", node.0 + 1),
            false => format!("S{}", node.0 - self.clients + 1),
        }
    }

    fn interchangeable(&self) -> Vec<Vec<NodeId>> {
        vec![self.replica_ids().collect()]
    }

    fn on_start(&self, me: NodeId, disk: &Record, fx: &mut Effects<QuorumRegister>) -> State {
        match self.is_client(me) {
            true => State::Client(Client::start(disk, fx)),
            false => State::Replica(Replica { copies: disk.copies.clone() }),
        }
    }

    /// A client that loses its disk gets a new identity.
    fn replacement_disk(&self, _: NodeId, lost: &Record) -> Record {
        Record { starts: lost.starts, ..Record::default() }
    }

    fn on_message(
        &self,
        me: NodeId,
        state: &mut State,
        from: NodeId,
        message: &Message,
        fx: &mut Effects<QuorumRegister>,
    ) {
        match state {
            State::Client(client) => client.on_message(self, me, from, *message, fx),
            State::Replica(replica) => replica.on_message(self, from, *message, fx),
        }
    }

    fn on_timer(&self, _: NodeId, state: &mut State, _: &Retry, fx: &mut Effects<QuorumRegister>) {
        if let State::Client(client) = state {
            client.ask_again(self, fx);
        }
    }

    fn on_request(
        &self,
        me: NodeId,
        state: &mut State,
        request: &Request,
        fx: &mut Effects<QuorumRegister>,
    ) {
        if let State::Client(client) = state {
            client.on_request(self, me, request.0, fx);
        }
    }

    fn lies(&self, _from: NodeId, _to: NodeId, message: &Message) -> Vec<Message> {
        message.lies()
    }

    fn memory(&self, me: NodeId, state: &State) -> StateRows {
        self.memory_in(me, state, Phrases::ENGLISH)
    }

    fn disk(&self, me: NodeId, disk: &Record) -> StateRows {
        self.disk_in(me, disk, Phrases::ENGLISH)
    }

    fn may_be_byzantine(&self, node: NodeId) -> bool {
        node.0 >= self.clients
    }

    fn checked_with_byzantine_nodes(&self) -> Vec<Property> {
        crate::register_clients::OF_HISTORIES.to_vec()
    }

    fn observe(
        &self,
        seen: &mut WatchedClients,
        world: &dyn WorldView<QuorumRegister>,
        found: &mut Vec<Observation<Finding>>,
    ) {
        observer::observe(self, seen, world, found);
    }

    fn goal(&self, seen: &WatchedClients, world: &dyn WorldView<QuorumRegister>) -> Goal {
        observer::goal(self, seen, world)
    }
}

impl PhrasedState for QuorumRegister {
    fn memory_in(&self, _: NodeId, state: &State, phrases: Phrases) -> StateRows {
        match state {
            State::Client(client) => client.rows_in(self, phrases),
            State::Replica(_) => Vec::new(),
        }
    }

    fn disk_in(&self, _: NodeId, disk: &Record, phrases: Phrases) -> StateRows {
        disk.copies.iter().map(|(key, copy)| (key_name(*key), copy.phrased(phrases))).collect()
    }
}
