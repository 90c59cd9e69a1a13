//! Distributed locks: the roles of nodes and the classes of messages.

use splitbrain_presentation::cluster::roles::{MessageClass, NodeRole, Quorum, RoleStyle};

use crate::lock::{DistributedLock, Kind, Message, State};
use crate::view::roles::CLIENT;

const HOLDER: NodeRole = NodeRole::new(RoleStyle::LockHolder, "Lock holder", "锁持有者");
const LOCK_SERVICE: NodeRole = NodeRole::new(RoleStyle::Service, "Lock service", "锁服务");
const LOCK_NODE: NodeRole = NodeRole::new(RoleStyle::Service, "Lock node", "锁节点");
const STORAGE: NodeRole = NodeRole::new(RoleStyle::Service, "Storage", "存储");

pub fn role(lock: &DistributedLock, state: &State) -> NodeRole {
    match state {
        State::Client(client) if client.lease.is_some() => HOLDER,
        State::Client(_) => CLIENT,
        State::LockNode(_) if lock.kind == Kind::Redlock => LOCK_NODE,
        State::LockNode(_) => LOCK_SERVICE,
        State::Storage(_) => STORAGE,
    }
}

pub fn quorums(lock: &DistributedLock) -> Vec<Quorum> {
    match lock.kind {
        Kind::Redlock => {
            vec![Quorum { voters: lock.lock_node_ids().collect(), size: lock.quorum() }]
        }
        Kind::Lease | Kind::Queue => Vec::new(),
    }
}

pub fn class(message: &Message) -> MessageClass {
    match message {
        Message::Acquire { .. } | Message::Renew { .. } | Message::Release { .. } => {
            MessageClass::Request
        }
        Message::Granted { .. } => MessageClass::Vote,
        Message::Write { .. } => MessageClass::Data,
        Message::Wait { .. } | Message::Free | Message::Stored { .. } | Message::Refused { .. } => {
            MessageClass::Reply
        }
    }
}
