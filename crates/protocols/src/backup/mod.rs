//! Primary–backup replication: one server orders and answers everything, the others keep copies,
//! and a monitor replaces it when it is silent. Alsberg and Day, "A Principle for Resilient Sharing
//! of Distributed Resources", ICSE 1976; Budhiraja, Marzullo, Schneider and Toueg, "The
//! Primary–Backup Approach", 1993; van Renesse and Schneider, "Chain Replication for Supporting
//! High Throughput and Availability", OSDI 2004, section 4.
//!
//! It gives clients registers that they can read and write as if there were one copy, although
//! servers crash.
//!
//! Rules, and behind each the keys of the parameters that break it:
//!
//! 1. The primary puts each write into its log, sends the log to its backups, and acknowledges the
//!    write when all that are in sync have it on disk (`ack`). It answers a read itself, and only
//!    with writes that were acknowledged (`reads`).
//! 2. Every primary has a term of its own. A server that has heard of a newer term refuses the log
//!    of an older one (`fence`).
//! 3. When the monitor hears nothing from the primary it begins a new term, asks the servers how
//!    far they are, and promotes one that has every acknowledged write (`promote`). That one brings
//!    the others up to date and tells the clients.
//! 4. A primary acts only while it has a lease. The monitor promotes nobody before that lease is
//!    over (`lease`).
//!
//! Which servers are in sync is decided as Kafka does: the primary asks the monitor to leave out a
//! backup that does not confirm, and goes on when the monitor has noted it down. With
//! `ack=majority` nobody needs to decide that: any majority will do, and the longest log of a
//! majority is promoted, as in Viewstamped Replication.
//!
//! The caveats are in `protocol.toml`.

mod client;
mod messages;
mod monitor;
mod observer;
mod primary;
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

pub use crate::backup::client::Client;
pub use crate::backup::messages::*;
pub use crate::backup::monitor::Monitor;
pub use crate::backup::observer::{DURABLE, Finding, ONE_PRIMARY, PREFIX, Seen};
pub use crate::backup::server::Server;

/// The configuration: sizes, and the rules that may be broken.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PrimaryBackup {
    pub clients: u16,
    pub servers: u16,
    pub acknowledge: Acknowledge,
    pub promote: Promote,
    pub reads: Reads,
    /// Servers refuse the log of a primary whose term is over.
    pub has_fences: bool,
    /// A primary acts only while it has a lease.
    pub has_leases: bool,
    /// Clients say how much they have seen, and a server waits until it has that.
    pub keeps_sessions: bool,
}

/// The servers that must have a write on disk before it is acknowledged.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Acknowledge {
    /// All that are in sync.
    All,
    Majority,
    /// The primary alone.
    Primary,
}

/// Whom the monitor makes primary.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Promote {
    /// A server that has every acknowledged write.
    Longest,
    /// The first that reports.
    Any,
}

/// Who answers a read, and with what.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Reads {
    /// The primary, with the newest acknowledged write.
    Primary,
    /// The primary, with the newest write.
    Newest,
    /// Any server, with the newest write that it has.
    Any,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum State {
    Client(Client),
    Server(Server),
    Monitor(Monitor),
}

const PARAMS: [ParamSpec; 8] = [
    ParamSpec::number("clients", 1, 5, "2"),
    ParamSpec::number("n", 1, 9, "3"),
    ParamSpec::rule("ack", &["all", "majority", "1"], "all"),
    ParamSpec::rule("reads", &["primary", "newest", "any"], "primary"),
    ParamSpec::rule("fence", &["on", "off"], "on"),
    ParamSpec::rule("promote", &["longest", "any"], "longest"),
    ParamSpec::rule("lease", &["on", "off"], "on"),
    ParamSpec::variant("session", &["off", "on"], "off"),
];

/// Clients come first, then the servers, then the monitor.
impl PrimaryBackup {
    fn roles(&self) -> Roles {
        Roles { clients: self.clients, servers: self.servers }
    }

    pub(crate) fn client_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.clients).map(NodeId)
    }

    pub(crate) fn server_ids(&self) -> impl Iterator<Item = ServerId> + use<> {
        (0..self.servers).map(ServerId)
    }

    pub fn monitor(&self) -> NodeId {
        self.roles().monitor()
    }

    pub fn node_of(&self, server: ServerId) -> NodeId {
        NodeId(self.clients + server.0)
    }

    pub fn server_of(&self, node: NodeId) -> ServerId {
        ServerId(node.0 - self.clients)
    }

    /// The servers but for this one.
    pub fn others(&self, me: NodeId) -> impl Iterator<Item = ServerId> + use<> {
        let me = self.server_of(me);
        self.server_ids().filter(move |server| *server != me)
    }

    /// The servers in sync at the beginning.
    pub(crate) fn first_in_sync(&self) -> InSync {
        let waits_for_all = self.acknowledge == Acknowledge::All;
        let servers = if waits_for_all { self.server_ids().collect() } else { Vec::new() };
        InSync { version: 0, servers }
    }

    /// Whether any server may answer, and not the primary alone.
    pub(crate) fn may_read_anywhere(&self, action: Action) -> bool {
        self.reads == Reads::Any && matches!(action, Action::Read(_))
    }
}

impl Configured for PrimaryBackup {
    const PARAMS: &'static [ParamSpec] = &PARAMS;

    fn from_params(params: &Params) -> Result<PrimaryBackup, ParamError> {
        let values = params.values(PrimaryBackup::PARAMS);
        let acknowledge = [
            ("all", Acknowledge::All),
            ("majority", Acknowledge::Majority),
            ("1", Acknowledge::Primary),
        ];
        let reads = [("primary", Reads::Primary), ("newest", Reads::Newest), ("any", Reads::Any)];
        let promote = [("longest", Promote::Longest), ("any", Promote::Any)];
        Ok(PrimaryBackup {
            clients: values.number("clients") as u16,
            servers: values.number("n") as u16,
            acknowledge: values.choice("ack", &acknowledge),
            promote: values.choice("promote", &promote),
            reads: values.choice("reads", &reads),
            has_fences: values.is("fence", "on"),
            has_leases: values.is("lease", "on"),
            keeps_sessions: values.is("session", "on"),
        })
    }
}

impl Protocol for PrimaryBackup {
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
        400_000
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

    fn on_start(&self, me: NodeId, disk: &Record, fx: &mut Effects<PrimaryBackup>) -> State {
        match self.roles().of(me) {
            Role::Client => State::Client(Client::start(self, me, disk, fx)),
            Role::Server(_) => State::Server(Server::start(self, me, disk, fx)),
            Role::Monitor => State::Monitor(Monitor::start(self, disk, fx)),
        }
    }

    /// A client that loses its disk gets a new identity.
    fn replacement_disk(&self, _: NodeId, lost: &Record) -> Record {
        if matches!(lost, Record::Client { .. }) { lost.clone() } else { Record::Empty }
    }

    fn on_message(
        &self,
        me: NodeId,
        state: &mut State,
        from: NodeId,
        message: &Message,
        fx: &mut Effects<PrimaryBackup>,
    ) {
        match state {
            State::Client(client) => client.on_message(self, message, fx),
            State::Server(server) => server.on_message(self, me, from, message, fx),
            State::Monitor(monitor) => monitor.on_message(self, from, message, fx),
        }
    }

    fn on_timer(
        &self,
        me: NodeId,
        state: &mut State,
        timer: &Timer,
        fx: &mut Effects<PrimaryBackup>,
    ) {
        match state {
            State::Client(client) => client.on_retry(self, fx),
            State::Server(server) if *timer == Timer::Lease => server.on_lease_end(self, fx),
            State::Server(server) => server.on_heartbeat(self, me, fx),
            State::Monitor(monitor) => monitor.on_patience(self, fx),
        }
    }

    fn on_request(
        &self,
        _: NodeId,
        state: &mut State,
        request: &Request,
        fx: &mut Effects<PrimaryBackup>,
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
        world: &dyn WorldView<PrimaryBackup>,
        found: &mut Vec<Observation<Finding>>,
    ) {
        seen.observe(self, world, found);
    }

    fn goal(&self, seen: &Seen, world: &dyn WorldView<PrimaryBackup>) -> Goal {
        observer::goal(self, seen, world)
    }
}

impl PhrasedState for PrimaryBackup {
    fn memory_in(&self, _: NodeId, state: &State, phrases: Phrases) -> StateRows {
        match state {
            State::Client(client) => client.rows_in(self, phrases),
            State::Server(server) => server.rows_in(self, phrases),
            State::Monitor(monitor) => monitor.rows_in(phrases),
        }
    }

    fn disk_in(&self, _: NodeId, disk: &Record, phrases: Phrases) -> StateRows {
        match disk {
            Record::Empty => Vec::new(),
            Record::Client { starts } => vec![("starts", starts.to_string())],
            Record::Server { term, log, .. } => {
                vec![("term", term.to_string()), ("log", log_text_in(log.iter(), phrases))]
            }
            Record::Monitor { term, primary, in_sync } => {
                let mut rows =
                    vec![("term", term.to_string()), ("last primary", primary.to_string())];
                if !in_sync.servers.is_empty() {
                    rows.push(("in sync", in_sync.names()));
                }
                rows
            }
        }
    }
}
