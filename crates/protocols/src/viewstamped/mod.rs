//! Viewstamped Replication: replicas take turns as primary, and keep one log in their memories.
//! Barbara Liskov and James Cowling, "Viewstamped Replication Revisited", 2012, cited by section.
//!
//! It gives clients registers that they can read and write as if there were one copy, as long as a
//! majority of the replicas is up, connected, and has its memory. With 2f + 1 replicas f may fail.
//!
//! Rules, and behind each the key of the parameter that breaks it:
//!
//! 1. The primary of view v is replica v mod n. It gives each operation the next op-number, and
//!    backups take operations in that order (4.1).
//! 2. An operation is committed when the primary and f backups have it. The primary then executes
//!    it and answers; backups hear of it with the next message (4.1).
//! 3. Each replica executes the committed operations in the order of the log, and each operation
//!    once, however often its client has sent it: the client table knows the last one (4.1;
//!    `sessions`).
//! 4. A replica that hears no primary announces the next view. Only when f others have announced
//!    it, too, does it send its log to the new primary (4.2; `svc`).
//! 5. The new primary waits for the logs of f + 1 replicas, and takes the one of the latest view
//!    that worked normally, and the longest of these (4.2; `log`).
//! 6. Nothing is on disk. A replica that lost its memory takes no part until f + 1 others have
//!    answered its new nonce, the primary of the latest view among them (4.3; `recovery`).
//! 7. A replica that hears of a later view keeps its log until it has that of the view. The paper
//!    lets it cut off first what is not committed, and that loses data (5.2; `transfer`).
//! 8. `StartViewChange` and `RecoveryResponse` carry the sender's crash vector, and count for a
//!    quorum only while no later incarnation of their sender is known. The paper lacks this, and
//!    loses data (Michael, Ports, Sharma and Szekeres, "Recovering Shared Objects Without Stable
//!    Storage", DISC 2017; `vectors`).
//!
//! Rules 4 and 8 together keep a replica that has sent its log for view v out of earlier views,
//! even if it crashes. Suppose that one of the f + 1 announcers recovers. It needs an answer from
//! another of them. If that one answers after its own announcement, it reports view v or later. If
//! it answers before, its announcement carries the new incarnation, and the quorum does not form.
//!
//! The caveats are in `protocol.toml`.

mod crash_vector;
mod messages;
mod observer;
mod params;
mod recovery;
mod replica;
pub mod stories;
pub mod view;
mod view_change;

use splitbrain_judge::session::Access;
use splitbrain_sim::protocol::{
    Effects, Goal, Never, NodeId, Observation, Property, Protocol, StateRows,
};
use splitbrain_sim::request_text::RequestText;
use splitbrain_sim::world_view::WorldView;

use crate::quorum::majority;
use crate::register_clients::Answer;
use crate::replicated_log::{self, Stimulus, Timeouts};
pub use crate::replicated_log::{
    Client, ClientMessage, ClientNote, Command, Log, Machine, Node, ReplicatedLog, Request,
    ServerId,
};
use crate::view::phrases::{PhrasedState, Phrases};
pub use crate::viewstamped::crash_vector::CrashVector;
pub use crate::viewstamped::messages::*;
pub use crate::viewstamped::observer::*;
pub use crate::viewstamped::params::Transfer;
pub use crate::viewstamped::replica::{Offer, Prepared, Replica, Status, ViewChange};

/// The configuration: sizes, and the rules that may be broken.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Viewstamped {
    pub clients: u16,
    pub servers: u16,
    pub has_sessions: bool,
    /// A replica sends its log only when f others have announced the view, too.
    pub waits_for_others: bool,
    /// A new primary takes the log of the latest view, and not just the longest.
    pub takes_latest: bool,
    /// A replica that lost its memory asks the others first.
    pub recovers: bool,
    pub transfer: Transfer,
    /// Messages from before a replica's crash don't count for a view change or a recovery.
    pub has_crash_vectors: bool,
    pub timeouts: Timeouts,
}

pub type State = Node<Replica>;

impl Viewstamped {
    /// Rule 1.
    pub fn primary(&self, view: u32) -> ServerId {
        ServerId((view % u32::from(self.servers)) as u16)
    }

    /// The number of replicas that decide, f + 1.
    pub fn enough(&self) -> usize {
        usize::from(majority(self.servers))
    }
}

impl Protocol for Viewstamped {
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

    /// The disk holds only the source of nonces.
    fn replacement_disk(&self, _: NodeId, lost: &Record) -> Record {
        lost.clone()
    }

    fn stall_timeout_us(&self) -> u64 {
        self.timeouts.stall_us()
    }

    fn parse_request(&self, node: NodeId, word: RequestText) -> Result<Request, String> {
        Request::parse(self, node, word)
    }

    fn disk(&self, _: NodeId, disk: &Record) -> StateRows {
        if disk.starts == 0 { Vec::new() } else { vec![("starts", disk.starts.to_string())] }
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
        world: &dyn WorldView<Viewstamped>,
        found: &mut Vec<Observation<Finding>>,
    ) {
        seen.observe(self, world, found);
    }

    fn goal(&self, seen: &Seen, world: &dyn WorldView<Viewstamped>) -> Goal {
        observer::goal(self, seen, world)
    }
}

impl PhrasedState for Viewstamped {
    fn memory_in(&self, _: NodeId, state: &State, phrases: Phrases) -> StateRows {
        match state {
            Node::Client(client) => client.rows_in(phrases),
            Node::Server(server) => server.rows_in(phrases),
        }
    }
}

impl ReplicatedLog for Viewstamped {
    type Server = Replica;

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
        Record { starts }
    }

    fn starts(disk: &Record) -> u16 {
        disk.starts
    }

    fn client_message(message: &Message) -> Option<&ClientMessage> {
        if let Message::Client(message) = message { Some(message) } else { None }
    }

    fn access(request: &Request) -> Option<Access> {
        request.access()
    }
}
