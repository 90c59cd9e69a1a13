//! Nodes that are clients or servers, how events reach them, and what they are asked for. Raft's
//! servers take more requests.

use std::fmt;

use splitbrain_judge::session::Access;
use splitbrain_sim::protocol::{Effects, NodeId, Protocol, StateRows, StateValue};
use splitbrain_sim::request_text::RequestText;

use crate::register_clients;
use crate::replicated_log::{Client, ReplicatedLog, ServerId, commands};

/// The state of a client, or that of a server.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Node<S> {
    Client(Client),
    Server(S),
}

/// What a server reacts to.
pub enum Stimulus<'a, P: Protocol> {
    Message { from: NodeId, message: &'a P::Message },
    Timer(&'a P::Timer),
    Request(&'a P::Request),
}

/// The state of a server, and how it reacts.
pub trait LogServer<P: ReplicatedLog>: StateValue {
    fn start(protocol: &P, me: ServerId, disk: &P::Durable, fx: &mut Effects<P>) -> Self;

    fn react(&mut self, protocol: &P, me: ServerId, stimulus: Stimulus<P>, fx: &mut Effects<P>);

    fn rows(&self) -> StateRows;
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Request {
    /// For a client.
    Access(Access),
    /// For a server: it has waited long enough for the leader.
    TimeOut,
}

impl<S> Node<S> {
    pub fn client(&self) -> Option<&Client> {
        match self {
            Node::Client(client) => Some(client),
            Node::Server(_) => None,
        }
    }

    pub fn server(&self) -> Option<&S> {
        match self {
            Node::Client(_) => None,
            Node::Server(server) => Some(server),
        }
    }
}

impl<S> Node<S> {
    pub fn start<P: ReplicatedLog<Server = S>>(
        protocol: &P,
        me: NodeId,
        disk: &P::Durable,
        fx: &mut Effects<P>,
    ) -> Node<S>
    where
        S: LogServer<P>,
    {
        if me.0 < protocol.clients() {
            Node::Client(Client::start(protocol, me, disk, fx))
        } else {
            Node::Server(S::start(protocol, protocol.server_of(me), disk, fx))
        }
    }

    /// Lets the node react. A client has one timer, and understands only what is meant for clients.
    pub fn react<P: ReplicatedLog<Server = S>>(
        &mut self,
        protocol: &P,
        me: NodeId,
        stimulus: Stimulus<P>,
        fx: &mut Effects<P>,
    ) where
        S: LogServer<P>,
    {
        let client = match self {
            Node::Server(server) => {
                return server.react(protocol, protocol.server_of(me), stimulus, fx);
            }
            Node::Client(client) => client,
        };
        match stimulus {
            Stimulus::Message { message, .. } => {
                if let Some(message) = P::client_message(message) {
                    client.on_message(protocol, message, fx);
                }
            }
            Stimulus::Timer(_) => client.on_retry(protocol, fx),
            Stimulus::Request(request) => {
                if let Some(access) = P::access(request) {
                    client.on_request(protocol, access, fx);
                }
            }
        }
    }

    pub fn rows<P: ReplicatedLog<Server = S>>(&self) -> StateRows
    where
        S: LogServer<P>,
    {
        match self {
            Node::Client(client) => client.rows(),
            Node::Server(server) => server.rows(),
        }
    }
}

/// The methods of [`Protocol`] that are the same for every [`ReplicatedLog`]: they count and name
/// the nodes, and pass each event to [`Node`]. A protocol's rules are in its [`LogServer`].
///
/// A macro, because the orphan rule forbids a blanket implementation of `Protocol` in this crate.
/// It uses the names of the calling module, such as `State` and `Message`.
macro_rules! delegate_to_node {
    () => {
        fn nodes(&self) -> u16 {
            self.clients() + self.servers()
        }

        fn name(&self, node: NodeId) -> String {
            self.name_of(node)
        }

        fn on_start(&self, me: NodeId, disk: &Record, fx: &mut Effects<Self>) -> State {
            Node::start(self, me, disk, fx)
        }

        fn on_message(
            &self,
            me: NodeId,
            state: &mut State,
            from: NodeId,
            message: &Message,
            fx: &mut Effects<Self>,
        ) {
            state.react(self, me, Stimulus::Message { from, message }, fx);
        }

        fn on_timer(&self, me: NodeId, state: &mut State, timer: &Timer, fx: &mut Effects<Self>) {
            state.react(self, me, Stimulus::Timer(timer), fx);
        }

        fn on_request(
            &self,
            me: NodeId,
            state: &mut State,
            request: &Request,
            fx: &mut Effects<Self>,
        ) {
            state.react(self, me, Stimulus::Request(request), fx);
        }

        fn memory(&self, _: NodeId, state: &State) -> StateRows {
            state.rows()
        }
    };
}
pub(crate) use delegate_to_node;

impl Request {
    pub fn access(&self) -> Option<Access> {
        match self {
            Request::Access(access) => Some(*access),
            Request::TimeOut => None,
        }
    }

    pub fn parse<P: ReplicatedLog>(
        protocol: &P,
        node: NodeId,
        word: RequestText,
    ) -> Result<Request, String> {
        if node.0 < protocol.clients() {
            commands::parse(word).map(Request::Access)
        } else if word.as_str() == "timeout" {
            Ok(Request::TimeOut)
        } else {
            let (name, word) = (protocol.name_of(node), word.as_str());
            Err(format!("{name} is a server: its only request is \"timeout\", not \"{word}\""))
        }
    }
}

impl fmt::Display for Request {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Request::Access(access) => register_clients::Request(*access).fmt(f),
            Request::TimeOut => f.write_str("time out"),
        }
    }
}
