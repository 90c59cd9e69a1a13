//! Chain replication: the roles of nodes and the classes of messages.

use splitbrain_presentation::cluster::roles::{MessageClass, NodeRole, RoleStyle};
use splitbrain_sim::protocol::NodeId;

use crate::chain::{ChainReplication, Message, State};
use crate::view::roles::{CLIENT, JOINING};

const HEAD: NodeRole = NodeRole::new(RoleStyle::Leader, "Head", "链首");
const HEAD_AND_TAIL: NodeRole = NodeRole::new(RoleStyle::Leader, "Head and tail", "链首兼链尾");
const MIDDLE: NodeRole = NodeRole::new(RoleStyle::Member, "Middle", "中间节点");
const TAIL: NodeRole = NodeRole::new(RoleStyle::Member, "Tail", "链尾");
const MASTER: NodeRole = NodeRole::new(RoleStyle::Service, "Master", "管理者");

pub fn role(chain: &ChainReplication, me: NodeId, state: &State) -> NodeRole {
    match state {
        State::Client(_) => CLIENT,
        State::Server(server) => match (server.is_head(), server.is_tail()) {
            (true, true) => HEAD_AND_TAIL,
            (true, false) => HEAD,
            (false, true) => TAIL,
            _ if server.chain.servers().any(|id| chain.node_of(id) == me) => MIDDLE,
            _ => JOINING,
        },
        State::Master(_) => MASTER,
    }
}

pub fn class(message: &Message) -> MessageClass {
    match message {
        Message::Ask { .. } | Message::Lookup => MessageClass::Request,
        Message::Pass { .. } => MessageClass::Data,
        Message::Answer { .. }
        | Message::Ack { .. }
        | Message::Committed { .. }
        | Message::Has { .. } => MessageClass::Reply,
        Message::Check(_) | Message::Chain { .. } | Message::Join { .. } => MessageClass::Vote,
        Message::Alive { .. } => MessageClass::Heartbeat,
        Message::Lease { .. } => MessageClass::HeartbeatReply,
    }
}
