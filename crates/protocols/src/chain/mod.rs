//! Chain replication: updates enter at the head and are passed from server to server, and the tail
//! answers. Van Renesse and Schneider, "Chain Replication for Supporting High Throughput and
//! Availability", OSDI 2004. With reads at every server it is CRAQ: Terrace and Freedman, "Object
//! Storage on CRAQ: High-Throughput Chain Replication for Read-Mostly Workloads", USENIX 2009.
//!
//! It gives clients registers that they can read and write as if there were one copy, as long as
//! one server is left.
//!
//! Rules, and behind each the keys of the parameters that break it:
//!
//! 1. Every server passes updates on to its successor in the order in which it has them. The tail
//!    answers the client of an update, for then every server has it (`ack`).
//! 2. The tail answers reads, or in CRAQ every server does. One that has an update which may not be
//!    committed asks the tail first (`reads`).
//! 3. Each server keeps what it has passed on in `Sent` until the tail has acknowledged it. When
//!    its successor fails, the next one says how far it is and is sent the rest (`resend`).
//! 4. Servers are fail-stop: one that is taken for dead answers nothing any more. Here a lease sees
//!    to that (`lease`).
//!
//! A master that clients and servers know notices failures. When a server in the middle fails, it
//! tells the successor first, so that nothing of the dead server arrives after the successor has
//! said how far it is. A server that comes back joins behind the tail.
//!
//! The caveats are in `protocol.toml`.

mod client;
mod master;
mod messages;
mod observer;
mod place;
mod server;
pub mod stories;
pub mod view;

use splitbrain_judge::operation::Action;
use splitbrain_sim::params::{ParamError, ParamSpec, Params};
use splitbrain_sim::protocol::{
    Configured, Effects, Goal, Never, NodeId, Observation, Property, Protocol, StateRows,
};
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::world_view::WorldView;

use crate::register_clients::log::log_text_in;
use crate::register_clients::roles::{Role, Roles};
use crate::register_clients::{Answer, Request};
use crate::view::phrases::{PhrasedState, Phrases};

pub use crate::chain::client::Client;
pub use crate::chain::master::Master;
pub use crate::chain::messages::*;
pub use crate::chain::observer::{DURABLE, Finding, PROPAGATION, Seen};
pub use crate::chain::server::Server;

/// The configuration: sizes, and the rules that may be broken.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ChainReplication {
    pub clients: u16,
    pub servers: u16,
    pub reads: Reads,
    /// The head answers the client of an update before it passes the update on.
    pub head_acknowledges: bool,
    /// A server sends a new successor what that one lacks.
    pub resends: bool,
    /// Only servers with a lease answer reads.
    pub has_leases: bool,
}

/// Who answers a read, and with what.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Reads {
    /// The tail.
    Tail,
    /// Any server, which asks the tail if its newest update may not be committed: CRAQ.
    Ask,
    /// Any server, with the newest update that it knows to be committed.
    Clean,
    /// Any server, with the newest update that it has.
    Any,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum State {
    Client(Client),
    Server(Server),
    Master(Master),
}

const PARAMS: [ParamSpec; 6] = [
    ParamSpec::number("clients", 1, 5, "2"),
    ParamSpec::number("n", 1, 9, "3"),
    ParamSpec::rule("ack", &["tail", "head"], "tail"),
    ParamSpec::rule("reads", &["tail", "ask", "clean", "any"], "tail"),
    ParamSpec::rule("resend", &["on", "off"], "on"),
    ParamSpec::rule("lease", &["on", "off"], "on"),
];

/// Clients come first, then the servers, then the master.
impl ChainReplication {
    fn roles(&self) -> Roles {
        Roles { clients: self.clients, servers: self.servers }
    }

    pub(crate) fn client_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.clients).map(NodeId)
    }

    pub(crate) fn server_ids(&self) -> impl Iterator<Item = ServerId> + use<> {
        (0..self.servers).map(ServerId)
    }

    pub fn master(&self) -> NodeId {
        self.roles().monitor()
    }

    pub fn node_of(&self, server: ServerId) -> NodeId {
        NodeId(self.clients + server.0)
    }

    pub fn server_of(&self, node: NodeId) -> ServerId {
        ServerId(node.0 - self.clients)
    }

    /// The chain at the beginning.
    pub(crate) fn first_chain(&self) -> Chain {
        Chain::of(self.server_ids())
    }

    /// Whether any server may answer, and not the tail alone.
    pub(crate) fn may_read_anywhere(&self, action: Action) -> bool {
        self.reads != Reads::Tail && matches!(action, Action::Read(_))
    }
}

impl Configured for ChainReplication {
    const PARAMS: &'static [ParamSpec] = &PARAMS;

    fn from_params(params: &Params) -> Result<ChainReplication, ParamError> {
        let values = params.values(ChainReplication::PARAMS);
        let reads = [
            ("tail", Reads::Tail),
            ("ask", Reads::Ask),
            ("clean", Reads::Clean),
            ("any", Reads::Any),
        ];
        Ok(ChainReplication {
            clients: values.number("clients") as u16,
            servers: values.number("n") as u16,
            reads: values.choice("reads", &reads),
            head_acknowledges: values.is("ack", "head"),
            resends: values.is("resend", "on"),
            has_leases: values.is("lease", "on"),
        })
    }
}

impl Protocol for ChainReplication {
    type Message = Message;
    type Timer = Timer;
    type Choice = Never;
    type Request = Request;
    type Response = Answer;
    type Note = Note;
    type Durable = Record;
    type State = State;
    type Observer = Seen;
    type Finding = Finding;

    fn reads_clock(&self) -> bool {
        self.has_leases
    }

    fn stall_timeout_us(&self) -> u64 {
        500_000
    }

    fn parse_request(&self, node: NodeId, word: RequestText) -> Result<Request, String> {
        self.roles().parse_request(node, word)
    }

    fn nodes(&self) -> u16 {
        self.roles().count()
    }

    fn name(&self, node: NodeId) -> String {
        self.roles().name(node)
    }

    fn on_start(&self, me: NodeId, disk: &Record, fx: &mut Effects<ChainReplication>) -> State {
        match self.roles().of(me) {
            Role::Client => State::Client(Client::start(self, me, disk, fx)),
            Role::Server(_) => State::Server(Server::start(self, me, disk, fx)),
            Role::Monitor => State::Master(Master::start(self, disk, fx)),
        }
    }

    /// A client that loses its disk gets a new identity.
    fn replacement_disk(&self, _: NodeId, lost: &Record) -> Record {
        if matches!(lost, Record::Client { .. }) { lost.clone() } else { Record::Empty }
    }

    fn on_message(
        &self,
        _: NodeId,
        state: &mut State,
        from: NodeId,
        message: &Message,
        fx: &mut Effects<ChainReplication>,
    ) {
        match state {
            State::Client(client) => client.on_message(self, message, fx),
            State::Server(server) => server.on_message(self, from, message, fx),
            State::Master(master) => master.on_message(self, from, message, fx),
        }
    }

    fn on_timer(
        &self,
        _: NodeId,
        state: &mut State,
        timer: &Timer,
        fx: &mut Effects<ChainReplication>,
    ) {
        match (state, timer) {
            (State::Client(client), _) => client.on_retry(self, fx),
            (State::Server(server), _) => server.on_heartbeat(self, fx),
            (State::Master(master), Timer::Patience(server)) => {
                master.on_patience(self, *server, fx);
            }
            (State::Master(_), _) => {}
        }
    }

    fn on_request(
        &self,
        _: NodeId,
        state: &mut State,
        request: &Request,
        fx: &mut Effects<ChainReplication>,
    ) {
        if let State::Client(client) = state {
            client.on_request(self, request.0, fx);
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

    fn checked_with_byzantine_nodes(&self) -> Vec<Property> {
        crate::register_clients::OF_HISTORIES.to_vec()
    }

    fn observe(
        &self,
        seen: &mut Seen,
        world: &dyn WorldView<ChainReplication>,
        found: &mut Vec<Observation<Finding>>,
    ) {
        seen.observe(self, world, found);
    }

    fn goal(&self, seen: &Seen, world: &dyn WorldView<ChainReplication>) -> Goal {
        observer::goal(self, seen, world)
    }
}

impl PhrasedState for ChainReplication {
    fn memory_in(&self, _: NodeId, state: &State, phrases: Phrases) -> StateRows {
        match state {
            State::Client(client) => client.rows_in(self, phrases),
            State::Server(server) => server.rows_in(self, phrases),
            State::Master(master) => master.rows(),
        }
    }

    fn disk_in(&self, _: NodeId, disk: &Record, phrases: Phrases) -> StateRows {
        match disk {
            Record::Empty => Vec::new(),
            Record::Client { starts } => vec![("starts", starts.to_string())],
            Record::Server { history, version, .. } => {
                vec![
                    ("history", log_text_in(history.iter(), phrases)),
                    ("version", version.to_string()),
                ]
            }
            Record::Master { chain, .. } => vec![("chain", chain.to_string())],
        }
    }
}
