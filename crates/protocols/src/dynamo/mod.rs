//! Dynamo: a store that takes writes on both sides of a partition. DeCandia et al., "Dynamo:
//! Amazon's Highly Available Key-value Store", SOSP 2007.
//!
//! It promises that no change is forgotten. It does not promise that a read finds the newest one.
//!
//! Rules, and behind each the keys of the parameters that break it:
//!
//! 1. A key has N home servers. One of them coordinates each request: a get waits for R servers, a
//!    put for W (4.5; `r`, `w`).
//! 2. A client gets a value before it puts one, and names the versions that it got: the context.
//!    The new version replaces only these. Versions of which neither replaces the other are
//!    siblings. Servers keep all of them, and the client merges them (4.4; `conflict`).
//! 3. A spare server stands in for a home that does not answer (4.6; `sloppy`). It hands over what
//!    it has stored when the home is back (`handoff`).
//! 4. After a get, the coordinator updates the homes that answered with old versions (5; `repair`).
//!
//! The caveats are in `protocol.toml`.

mod client;
mod coordinator;
mod messages;
mod observer;
mod requests;
mod server;
pub mod stories;
mod versions;
pub mod view;

use splitbrain_sim::params::{ParamError, ParamSpec, Params};
use splitbrain_sim::protocol::{
    Configured, Effects, Goal, Never, NodeId, Observation, Protocol, StateRows,
};
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::world_view::WorldView;

pub use crate::dynamo::client::{Client, Phase};
pub use crate::dynamo::coordinator::Task;
pub use crate::dynamo::messages::*;
pub use crate::dynamo::observer::{Forgotten, NOTHING_FORGOTTEN, Observer};
pub use crate::dynamo::requests::{Data, ITEMS, Key, Request};
pub use crate::dynamo::server::{Copies, Server};
pub use crate::dynamo::versions::{Change, Siblings, VectorClock, Version};
use crate::quorum::Quorum;
pub use crate::register_clients::log::ServerId;
use crate::view::phrases::{PhrasedState, Phrases};

/// A coordinator waits so long for a server before it asks a spare one.
const PATIENCE_US: u64 = 50_000;
const HOMES_MAX: u32 = 7;

/// The configuration: sizes, and the rules that may be broken.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Dynamo {
    pub clients: u16,
    pub homes: u16,
    pub spares: u16,
    pub read_quorum: u16,
    pub write_quorum: u16,
    /// Without siblings, the version with the latest time wins.
    pub keeps_siblings: bool,
    pub is_sloppy: bool,
    pub hands_off: bool,
    pub repairs: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum State {
    Client(Client),
    Server(Server),
}

/// What survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Record {
    /// How often a client has started. Answers to an earlier session are not for a later one.
    pub starts: u16,
    pub copies: Copies,
}

type Fx = Effects<Dynamo>;

const PARAMS: [ParamSpec; 9] = [
    ParamSpec::number("clients", 1, 5, "2"),
    ParamSpec::number("n", 1, HOMES_MAX, "3"),
    ParamSpec::number("spare", 0, 3, "2"),
    ParamSpec { is_rule: false, ..ParamSpec::quorum("r", HOMES_MAX) },
    ParamSpec { is_rule: false, ..ParamSpec::quorum("w", HOMES_MAX) },
    ParamSpec::rule("conflict", &["siblings", "last"], "siblings"),
    ParamSpec::rule("sloppy", &["on", "off"], "on"),
    ParamSpec::rule("handoff", &["on", "off"], "on"),
    ParamSpec::rule("repair", &["on", "off"], "on"),
];

impl Dynamo {
    pub(crate) fn client_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.clients).map(NodeId)
    }

    pub(crate) fn home_ids(&self) -> impl Iterator<Item = ServerId> + use<> {
        (0..self.homes).map(ServerId)
    }

    /// The servers that a coordinator may ask, in order: the paper's preference list.
    pub fn preference_list(&self) -> impl Iterator<Item = ServerId> + use<> {
        (0..self.homes + if self.is_sloppy { self.spares } else { 0 }).map(ServerId)
    }

    pub fn node_of(&self, server: ServerId) -> NodeId {
        NodeId(self.clients + server.0)
    }

    /// `None` for a client.
    pub fn server_of(&self, node: NodeId) -> Option<ServerId> {
        node.0.checked_sub(self.clients).map(ServerId)
    }

    /// A client leaves its coordinator the time to try every spare server.
    fn retry_us(&self) -> u64 {
        (2 + u64::from(self.spares)) * PATIENCE_US
    }
}

impl Configured for Dynamo {
    const PARAMS: &'static [ParamSpec] = &PARAMS;

    fn from_params(params: &Params) -> Result<Dynamo, ParamError> {
        let values = params.values(Dynamo::PARAMS);
        let homes = values.number("n") as u16;
        let quorum = |key| Quorum::from_param(values, key, homes, "home servers");
        Ok(Dynamo {
            clients: values.number("clients") as u16,
            homes,
            spares: values.number("spare") as u16,
            read_quorum: quorum("r")?.size(homes),
            write_quorum: quorum("w")?.size(homes),
            keeps_siblings: values.is("conflict", "siblings"),
            is_sloppy: values.is("sloppy", "on"),
            hands_off: values.is("handoff", "on"),
            repairs: values.is("repair", "on"),
        })
    }
}

impl Protocol for Dynamo {
    type Message = Message;
    type Timer = Timer;
    type Choice = Never;
    type Request = Request;
    type Response = Data;
    type Note = Note;
    type Durable = Record;
    type State = State;
    type Observer = Observer;
    type Finding = Forgotten;

    fn reads_clock(&self) -> bool {
        !self.keeps_siblings
    }

    /// A client may have to try every home, for its get and again for its put.
    fn stall_timeout_us(&self) -> u64 {
        2 * u64::from(self.homes + 1) * self.retry_us()
    }

    fn parse_request(&self, node: NodeId, word: RequestText) -> Result<Request, String> {
        match self.server_of(node) {
            Some(server) => Err(format!("{server} is a server: send the request to a client")),
            None => Request::parse(word),
        }
    }

    fn nodes(&self) -> u16 {
        self.clients + self.homes + self.spares
    }

    fn name(&self, node: NodeId) -> String {
        self.server_of(node).map_or_else(|| format!("C{}", node.0 + 1), |id| id.to_string())
    }

    fn on_start(&self, me: NodeId, disk: &Record, fx: &mut Fx) -> State {
        match self.server_of(me) {
            Some(id) => State::Server(Server::start(self, id, disk, fx)),
            None => State::Client(Client::start(self, me, disk, fx)),
        }
    }

    /// A client that loses its disk gets a new identity.
    fn replacement_disk(&self, _: NodeId, lost: &Record) -> Record {
        Record { starts: lost.starts, ..Record::default() }
    }

    fn on_message(
        &self,
        _: NodeId,
        state: &mut State,
        from: NodeId,
        message: &Message,
        fx: &mut Fx,
    ) {
        match state {
            State::Client(client) => client.on_message(self, from, message, fx),
            State::Server(server) => server.on_message(self, from, message, fx),
        }
    }

    fn on_timer(&self, _: NodeId, state: &mut State, timer: &Timer, fx: &mut Fx) {
        match (state, timer) {
            (State::Client(client), _) => client.ask_next_home(self, fx),
            (State::Server(server), Timer::Patience(call)) => server.ask_spares(self, *call, fx),
            (State::Server(server), _) => server.hand_off(self, fx),
        }
    }

    fn on_request(&self, _: NodeId, state: &mut State, request: &Request, fx: &mut Fx) {
        if let State::Client(client) = state {
            client.on_request(self, *request, fx);
        }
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

    fn observe(
        &self,
        seen: &mut Observer,
        world: &dyn WorldView<Dynamo>,
        found: &mut Vec<Observation<Forgotten>>,
    ) {
        seen.look(self, world, found);
    }

    fn goal(&self, _: &Observer, world: &dyn WorldView<Dynamo>) -> Goal {
        observer::goal(self, world)
    }
}

impl PhrasedState for Dynamo {
    fn memory_in(&self, _: NodeId, state: &State, phrases: Phrases) -> StateRows {
        match state {
            State::Client(client) => client.rows_in(phrases),
            State::Server(server) => {
                server.tasks.iter().map(|task| task.row_in(self, phrases)).collect()
            }
        }
    }

    fn disk_in(&self, me: NodeId, disk: &Record, phrases: Phrases) -> StateRows {
        let mut rows = Vec::new();
        for ((home, _), siblings) in &disk.copies {
            rows.extend(siblings.iter().map(|version| match self.node_of(*home) == me {
                true => ("version", version.phrased(phrases)),
                false => ("hint for", format!("{home}: {}", version.phrased(phrases))),
            }));
        }
        rows
    }
}
