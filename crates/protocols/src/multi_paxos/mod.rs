//! Multi-Paxos: a log whose every slot is decided by Paxos, with one leader for all of them. Leslie
//! Lamport, "Paxos Made Simple", 2001, section 3; Robbert van Renesse and Deniz Altinbuken, "Paxos
//! Made Moderately Complex", 2015 (cited as *PMMC*), which has the window and the heartbeats.
//!
//! It gives clients registers that they can read and write as if there were one copy, as long as a
//! majority of the servers is up and connected. Each server is proposer, acceptor and learner.
//!
//! Rules, and behind each the key of the parameter that breaks it:
//!
//! 1. An acceptor promises to take part in no lower ballot, and reports its votes in all slots. So
//!    one phase 1 is enough for the whole log. Promises and votes are on disk before it answers.
//! 2. A leader needs the promises of a majority (`q1`).
//! 3. In every slot for which a vote is reported, it proposes the value of the highest ballot, also
//!    behind a gap. Gaps are filled with no-ops (`adopt`).
//! 4. A value is chosen when a majority has accepted it in the same ballot.
//! 5. Commands are executed in the order of the slots, none before its predecessors (`apply`), and
//!    each once, however often its client has sent it (`sessions`).
//! 6. A leader proposes at most `window` slots ahead of the last one that is chosen with all
//!    before.
//!
//! The caveats are in `protocol.toml`.

mod acceptor;
mod leader;
mod messages;
mod observer;
mod params;
mod server;
pub mod stories;
pub mod view;

use splitbrain_judge::session::Access;
use splitbrain_sim::protocol::{
    Effects, Goal, Never, NodeId, Observation, Property, Protocol, StateRows,
};
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::time::Span;
use splitbrain_sim::world_view::WorldView;

pub use crate::multi_paxos::leader::{Leader, Proposal};
pub use crate::multi_paxos::messages::*;
pub use crate::multi_paxos::observer::*;
pub use crate::multi_paxos::params::Adopt;
pub use crate::multi_paxos::server::{Role, Server};
use crate::quorum::majority;
use crate::register_clients::Answer;
use crate::replicated_log::{self, Stimulus, Timeouts};
pub use crate::replicated_log::{
    Client, ClientMessage, ClientNote, Command, Log, LogEntry, Machine, Node, ReplicatedLog,
    Request, ServerId,
};
use crate::view::phrases::{PhrasedState, Phrases};

/// The configuration: sizes, and the rules that may be broken.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct MultiPaxos {
    pub clients: u16,
    pub servers: u16,
    /// How many promises a leader needs.
    pub promises: u16,
    pub adopt: Adopt,
    /// No command is executed before those of the slots before.
    pub executes_in_order: bool,
    pub has_sessions: bool,
    pub window: u32,
    pub timeouts: Timeouts,
}

pub type State = Node<Server>;

impl MultiPaxos {
    /// Rule 4: how many have to accept a value.
    pub fn enough(&self) -> usize {
        usize::from(majority(self.servers))
    }

    pub fn timeout(&self) -> Span {
        self.timeouts.election()
    }
}

impl Protocol for MultiPaxos {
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

    replicated_log::delegate_to_node!();

    fn replacement_disk(&self, _: NodeId, lost: &Record) -> Record {
        Client::replacement_disk::<Self>(lost)
    }

    fn stall_timeout_us(&self) -> u64 {
        self.timeouts.stall_us()
    }

    fn parse_request(&self, node: NodeId, word: RequestText) -> Result<Request, String> {
        Request::parse(self, node, word)
    }

    fn disk(&self, me: NodeId, disk: &Record) -> StateRows {
        self.disk_in(me, disk, Phrases::ENGLISH)
    }

    fn may_be_byzantine(&self, node: NodeId) -> bool {
        node.0 >= self.clients
    }

    fn checked_with_byzantine_nodes(&self) -> Vec<Property> {
        crate::replicated_log::CHECKED_WITH_BYZANTINE_NODES.to_vec()
    }

    fn observe(
        &self,
        seen: &mut Seen,
        world: &dyn WorldView<MultiPaxos>,
        found: &mut Vec<Observation<Finding>>,
    ) {
        seen.observe(self, world, found);
    }

    fn goal(&self, seen: &Seen, world: &dyn WorldView<MultiPaxos>) -> Goal {
        replicated_log::goal(self, &seen.clients, world)
    }
}

impl PhrasedState for MultiPaxos {
    fn memory_in(&self, _: NodeId, state: &State, phrases: Phrases) -> StateRows {
        match state {
            Node::Client(client) => client.rows_in(phrases),
            Node::Server(server) => server.rows_in(phrases),
        }
    }

    fn disk_in(&self, _: NodeId, disk: &Record, phrases: Phrases) -> StateRows {
        match disk {
            Record::Empty => Vec::new(),
            Record::Client { starts } => vec![("starts", starts.to_string())],
            Record::Server { promised, votes } => {
                let votes =
                    replicated_log::log_text_in(votes, |slot| slot.phrased(phrases), phrases);
                vec![("promised", promised.to_string()), ("accepted", votes)]
            }
        }
    }
}

impl ReplicatedLog for MultiPaxos {
    type Server = Server;

    const RETRY: Timer = Timer::Retry;

    fn retry_us(&self) -> u64 {
        self.timeouts.retry_us
    }

    fn clients(&self) -> u16 {
        self.clients
    }

    fn servers(&self) -> u16 {
        self.servers
    }

    fn client_record(starts: u16) -> Record {
        Record::Client { starts }
    }

    fn starts(disk: &Record) -> u16 {
        if let Record::Client { starts } = disk { *starts } else { 0 }
    }

    fn client_message(message: &Message) -> Option<&ClientMessage> {
        if let Message::Client(message) = message { Some(message) } else { None }
    }

    fn access(request: &Request) -> Option<Access> {
        request.access()
    }
}
