//! Practical Byzantine Fault Tolerance: replicas keep one log although some of them lie. Miguel
//! Castro and Barbara Liskov, OSDI 1999, cited by section.
//!
//! It gives clients registers that behave like a single copy, as long as at most f of n ≥ 3f + 1
//! replicas are Byzantine.
//!
//! Rules, each with the key of the parameter that turns it off:
//!
//! 1. A quorum has q = ⌈(n + f + 1) / 2⌉ replicas, so any two share an honest one. That is the
//!    paper's 2f + 1 only for n = 3f + 1 (`quorum`).
//! 2. A client signs its request and sends it to the primary, and after a timeout to all replicas.
//!    Replicas check that signature (4.1, 4.2; `signed`).
//! 3. The primary of view v is replica v mod n. It assigns a sequence number in a `PrePrepare`. A
//!    backup accepts one for each view and number, and sends `Prepare` to all (4.2; `once`).
//! 4. With the `PrePrepare` and q − 1 matching `Prepare`s of different backups, a replica is
//!    prepared and sends `Commit` (4.2; `distinct`).
//! 5. With q matching `Commit`s it executes the request, in order, and replies (4.2; `commit`).
//! 6. The client waits for f + 1 matching replies (4.1; `replies`).
//! 7. A replica that waits too long for a request sends `ViewChange` with its prepared
//!    certificates. One with an invalid certificate is ignored (4.4; `proof`).
//! 8. The new primary waits for q of them (`changes`). It proposes again what they report as
//!    prepared (`carry`), taking the highest view's for each number (`highest`), and fills gaps
//!    with null requests (4.4).
//! 9. Backups repeat that computation from the `ViewChange`s in `NewView` (4.4; `verify`).
//! 10. A replica joins a view change that f + 1 others ask for (`join`). It starts its timer only
//!     when q do, and doubles it with each view (4.5.2).
//!
//! The paper leaves out retransmission and restarts. Here a client's retry makes replicas repeat
//! their `ViewChange`, or ask for missing votes with `Status`. The primary then starts its timer
//! too, because it may be one of the f + 1 replicas that a view change needs. Votes are on disk
//! before they are sent, so a restart is no Byzantine fault, but a lost disk is.
//!
//! The caveats are in `protocol.toml`.

mod client;
mod lies;
mod messages;
mod normal_case;
mod notes;
mod observer;
mod params;
mod recovered;
mod replica;
mod requests;
mod retransmission;
pub mod stories;
pub mod view;
mod view_change;

use splitbrain_sim::protocol::{
    Effects, Goal, Never, NodeId, Observation, Property, Protocol, StateRows,
};
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::world_view::WorldView;

use crate::incremental::Uncompared;
use crate::pbft::recovered::Recovered;
use crate::register_clients::{Answer, FRESH, LINEARIZABLE, PROGRESS};
use crate::replicated_log::{EXACTLY_ONCE, Request, STATE_MACHINES, ServerId, commands};
use crate::view::phrases::{PhrasedState, Phrases};

pub use crate::pbft::client::Client;
pub use crate::pbft::messages::{
    Certificate, Digest, Message, NewView, Proposal, Shared, Timer, ViewChange,
};
pub use crate::pbft::notes::Note;
pub use crate::pbft::observer::{Finding, Seen, VALIDITY};
pub use crate::pbft::params::Rules;
pub use crate::pbft::replica::{Record, Replica};

/// The configuration: sizes, timeouts, and the rules that may be turned off.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Pbft {
    /// Clients are the first nodes, and the replicas follow.
    clients: u16,
    replicas: u16,
    /// The number of Byzantine replicas to tolerate, f.
    tolerated: u16,
    quorum: u16,
    rules: Rules,
    /// How long a replica waits for a request to execute, before any doubling.
    timeout_us: u64,
    /// How long a client waits for replies before it asks all replicas.
    retry_us: u64,
    recovered: Uncompared<Recovered>,
}

/// The memory of a node.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum State {
    Client(Client),
    Replica(Replica),
}

impl State {
    pub fn client(&self) -> Option<&Client> {
        if let State::Client(client) = self { Some(client) } else { None }
    }

    pub fn replica(&self) -> Option<&Replica> {
        if let State::Replica(replica) = self { Some(replica) } else { None }
    }
}

/// The timeout stops doubling here, so that a long outage does not delay recovery without bound.
const DOUBLINGS_MAX: u8 = 6;

impl Pbft {
    /// The number of Byzantine replicas that the cluster is meant to tolerate, f.
    pub fn tolerated(&self) -> u16 {
        self.tolerated
    }

    /// The size of a quorum, q.
    pub fn quorum(&self) -> usize {
        usize::from(self.quorum)
    }

    /// The number of replicas among which at least one is honest, f + 1.
    fn weak_quorum(&self) -> usize {
        usize::from(self.tolerated) + 1
    }

    /// Rule 3.
    pub fn primary(&self, view: u32) -> NodeId {
        NodeId(self.clients + (view % u32::from(self.replicas)) as u16)
    }

    /// The number of matching replies for which a client waits.
    fn replies_needed(&self) -> usize {
        if self.rules.compares_replies { self.weak_quorum() } else { 1 }
    }

    pub(crate) fn replica_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (self.clients..self.clients + self.replicas).map(NodeId)
    }

    fn client_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.clients).map(NodeId)
    }

    fn is_client(&self, node: NodeId) -> bool {
        node.0 < self.clients
    }

    fn server(&self, replica: NodeId) -> ServerId {
        ServerId(replica.0 - self.clients)
    }

    /// Sends a message to all replicas but `me`.
    fn multicast(&self, me: NodeId, message: &Message, fx: &mut Effects<Pbft>) {
        for to in self.replica_ids().filter(|to| *to != me) {
            fx.send(to, message.clone());
        }
    }
}

impl Protocol for Pbft {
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

    /// Time for a dozen retries, and for skipping as many primaries as may be faulty.
    fn stall_timeout_us(&self) -> u64 {
        let faulty = (self.replicas - self.quorum).clamp(1, DOUBLINGS_MAX.into());
        12 * self.retry_us.max(100_000) + (self.timeout_us << (faulty + 2))
    }

    fn parse_request(&self, node: NodeId, word: RequestText) -> Result<Request, String> {
        match word.as_str() {
            _ if self.is_client(node) => commands::parse(word).map(Request::Access),
            "timeout" => Ok(Request::TimeOut),
            word => Err(format!(
                "{} is a replica: its only request is \"timeout\", not \"{word}\"",
                self.name(node)
            )),
        }
    }

    fn nodes(&self) -> u16 {
        self.clients + self.replicas
    }

    fn name(&self, node: NodeId) -> String {
        if self.is_client(node) {
            format!("C{}", node.0 + 1)
        } else {
            self.server(node).to_string()
        }
    }

    fn on_start(&self, me: NodeId, disk: &Record, fx: &mut Effects<Pbft>) -> State {
        if self.is_client(me) {
            State::Client(Client::start(me, disk, fx))
        } else {
            State::Replica(Replica::start(self, me, disk, fx))
        }
    }

    /// A client keeps its count of starts, which stands for a new identity. Replicas would take
    /// the requests of its old one for duplicates.
    fn replacement_disk(&self, _: NodeId, lost: &Record) -> Record {
        Record { starts: lost.starts, ..Record::default() }
    }

    fn on_message(
        &self,
        _: NodeId,
        state: &mut State,
        from: NodeId,
        message: &Message,
        fx: &mut Effects<Pbft>,
    ) {
        match state {
            State::Client(client) => client.on_message(self, from, message, fx),
            State::Replica(replica) => {
                replica.durably(fx, |replica, fx| replica.on_message(self, from, message, fx));
            }
        }
    }

    fn on_timer(&self, _: NodeId, state: &mut State, _: &Timer, fx: &mut Effects<Pbft>) {
        match state {
            State::Client(client) => client.on_retry(self, fx),
            State::Replica(replica) => {
                replica.durably(fx, |replica, fx| replica.on_timeout(self, fx));
            }
        }
    }

    fn on_request(&self, _: NodeId, state: &mut State, request: &Request, fx: &mut Effects<Pbft>) {
        match (state, request) {
            (State::Client(client), Request::Access(access)) => {
                client.on_request(self, *access, fx)
            }
            // The primary ignores it, so that a comparison can make the same node Raft's leader.
            (State::Replica(replica), Request::TimeOut) if !replica.is_primary(self) => {
                replica.durably(fx, |replica, fx| replica.on_timeout(self, fx));
            }
            _ => {}
        }
    }

    fn lies(&self, from: NodeId, _: NodeId, message: &Message) -> Vec<Message> {
        if self.is_client(from) { Vec::new() } else { lies::variants(self, from, message) }
    }

    fn may_be_byzantine(&self, node: NodeId) -> bool {
        !self.is_client(node)
    }

    fn checked_with_byzantine_nodes(&self) -> Vec<Property> {
        vec![LINEARIZABLE, FRESH, STATE_MACHINES, EXACTLY_ONCE, VALIDITY, PROGRESS]
    }

    fn memory(&self, me: NodeId, state: &State) -> StateRows {
        self.memory_in(me, state, Phrases::ENGLISH)
    }

    fn disk(&self, me: NodeId, disk: &Record) -> StateRows {
        self.disk_in(me, disk, Phrases::ENGLISH)
    }

    fn observe(
        &self,
        seen: &mut Seen,
        world: &dyn WorldView<Pbft>,
        found: &mut Vec<Observation<Finding>>,
    ) {
        seen.observe(self, world, found);
    }

    fn goal(&self, seen: &Seen, world: &dyn WorldView<Pbft>) -> Goal {
        seen.goal(self, world)
    }
}

impl PhrasedState for Pbft {
    fn memory_in(&self, _: NodeId, state: &State, phrases: Phrases) -> StateRows {
        match state {
            State::Client(client) => client.rows_in(phrases),
            State::Replica(replica) => replica.rows_in(self, phrases),
        }
    }

    fn disk_in(&self, me: NodeId, disk: &Record, phrases: Phrases) -> StateRows {
        if *disk == Record::default() {
            Vec::new()
        } else if self.is_client(me) {
            vec![("starts", disk.starts.to_string())]
        } else {
            self.recovered.0.rows(self, me, disk, phrases)
        }
    }
}
