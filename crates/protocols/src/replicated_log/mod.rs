//! What protocols with a replicated log share: clients that ask for commands, the state machine
//! that executes them in the order of the log, and what an observer knows of both. The protocols
//! differ in how servers agree on the log.

mod client;
pub mod commands;
mod log;
mod machine;
mod messages;
mod node;
mod observer;
pub(crate) mod timeouts;
pub mod view;

use splitbrain_judge::session::Access;
use splitbrain_sim::protocol::{NodeId, Protocol};

use crate::register_clients::Answer;
pub use crate::replicated_log::client::Client;
pub(crate) use crate::replicated_log::log::log_text_in;
pub use crate::replicated_log::log::{Log, LogEntry};
pub use crate::replicated_log::machine::{Command, Machine};
pub(crate) use crate::replicated_log::messages::update_text;
pub use crate::replicated_log::messages::{ClientMessage, ClientNote, ServerId};
pub(crate) use crate::replicated_log::node::delegate_to_node;
pub use crate::replicated_log::node::{LogServer, Node, Request, Stimulus};
pub use crate::replicated_log::observer::*;
pub use crate::replicated_log::timeouts::Timeouts;

/// A protocol whose servers keep one log for their clients. Clients are the first nodes, then come
/// the servers.
pub trait ReplicatedLog:
    Protocol<
        Message: From<ClientMessage>,
        Note: From<ClientNote>,
        Response = Answer,
        State = Node<<Self as ReplicatedLog>::Server>,
    >
{
    type Server: LogServer<Self>;

    /// The timer with which a client asks again.
    const RETRY: Self::Timer;

    /// How long a client waits for a response before it tries the next server.
    fn retry_us(&self) -> u64 {
        timeouts::RETRY_US
    }

    fn clients(&self) -> u16;

    fn servers(&self) -> u16;

    /// The record of a client that has started so many times.
    fn client_record(starts: u16) -> Self::Durable;

    /// How often a client has started, by its disk.
    fn starts(disk: &Self::Durable) -> u16;

    /// The message, if clients send or understand it.
    fn client_message(message: &Self::Message) -> Option<&ClientMessage>;

    /// What a client is asked for; `None` for a request at a server.
    fn access(request: &Self::Request) -> Option<Access>;

    fn client_ids(&self) -> impl Iterator<Item = NodeId> {
        (0..self.clients()).map(NodeId)
    }

    fn server_ids(&self) -> impl Iterator<Item = ServerId> {
        (0..self.servers()).map(ServerId)
    }

    fn node_of(&self, server: ServerId) -> NodeId {
        NodeId(self.clients() + server.0)
    }

    fn server_of(&self, node: NodeId) -> ServerId {
        ServerId(node.0 - self.clients())
    }

    /// The servers but for this one.
    fn others(&self, me: ServerId) -> impl Iterator<Item = ServerId> {
        self.server_ids().filter(move |server| *server != me)
    }

    /// `C1` for the first client, `S1` for the first server.
    fn name_of(&self, node: NodeId) -> String {
        if node.0 < self.clients() {
            format!("C{}", node.0 + 1)
        } else {
            self.server_of(node).to_string()
        }
    }
}
