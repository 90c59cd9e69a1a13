//! Primary–backup: the roles of nodes and the classes of messages.

use splitbrain_presentation::cluster::roles::{
    MessageClass, NodeRole, Quorum, RoleStyle, TermKind,
};

use crate::backup::{Acknowledge, Message, PrimaryBackup, State};
use crate::view::roles::{BACKUP, CLIENT, PRIMARY};

const MONITOR: NodeRole = NodeRole::new(RoleStyle::Service, "Monitor", "监视器");

pub fn role(state: &State) -> NodeRole {
    match state {
        State::Client(_) => CLIENT,
        State::Server(server) => {
            let role = if server.primary.is_some() { PRIMARY } else { BACKUP };
            role.in_term(TermKind::Term, server.term.into())
        }
        State::Monitor(_) => MONITOR,
    }
}

/// A primary that waits for all in-sync backups goes on with any number of them.
pub fn quorums(protocol: &PrimaryBackup) -> Vec<Quorum> {
    let servers = protocol.server_ids().map(|id| protocol.node_of(id));
    match protocol.acknowledge {
        Acknowledge::All => Vec::new(),
        Acknowledge::Majority | Acknowledge::Primary => vec![Quorum::majority(servers.collect())],
    }
}

pub fn class(message: &Message) -> MessageClass {
    match message {
        Message::Ask { .. } | Message::Lookup => MessageClass::Request,
        Message::Copy { .. } => MessageClass::Data,
        Message::Answer { .. } | Message::Copied { .. } => MessageClass::Reply,
        Message::Ping | Message::Alive { .. } => MessageClass::Heartbeat,
        Message::Pong | Message::Lease { .. } => MessageClass::HeartbeatReply,
        Message::Stop { .. }
        | Message::Report { .. }
        | Message::Lead { .. }
        | Message::Follow { .. } => MessageClass::Vote,
    }
}
