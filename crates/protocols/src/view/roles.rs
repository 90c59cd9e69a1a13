//! The roles that several protocols share, and the texts inside their messages.

use std::fmt::Display;

use splitbrain_judge::operation::Action;
use splitbrain_judge::session::Access;
use splitbrain_presentation::cluster::roles::{NodeRole, RoleKind, RoleStyle};
use splitbrain_presentation::events::lanes::value_text;

use crate::register_clients::key_name;
use crate::replicated_log::update_text;
use crate::view::phrases::Phrases;

pub const CLIENT: NodeRole = NodeRole::new(RoleStyle::Client, "Client", "客户端");
pub const LEADER: NodeRole = NodeRole::new(RoleStyle::Leader, "Leader", "领导者");
pub const CANDIDATE: NodeRole = NodeRole::CANDIDATE;
pub const FOLLOWER: NodeRole = NodeRole::new(RoleStyle::Member, "Follower", "跟随者");
pub(crate) const PRIMARY: NodeRole = NodeRole::new(RoleStyle::Leader, "Primary", "主节点");
pub const BACKUP: NodeRole = NodeRole::new(RoleStyle::Member, "Backup", "备份");
pub(crate) const REPLICA: NodeRole = NodeRole::new(RoleStyle::Member, "Replica", "副本");
pub(crate) const ACCEPTOR: NodeRole = NodeRole::new(RoleStyle::Member, "Acceptor", "接受者");
pub(crate) const LEARNER: NodeRole = NodeRole::new(RoleStyle::Member, "Learner", "学习者");
pub(crate) const MEMBER: NodeRole =
    NodeRole { kind: RoleKind::Peer, ..NodeRole::new(RoleStyle::Member, "Member", "成员") };
pub(crate) const NON_MEMBER: NodeRole = NodeRole::new(RoleStyle::Member, "Non-member", "非成员");
pub(crate) const JOINING: NodeRole = NodeRole::new(RoleStyle::Candidate, "Joining", "加入中");
pub(crate) const RECOVERING: NodeRole = NodeRole::new(RoleStyle::Candidate, "Recovering", "恢复中");

/// A client's request, for instance `write x=3`.
pub(crate) fn request_payload(access: Access) -> String {
    let key = key_name(access.key);
    match access.action {
        Action::Read(_) => format!("read {key}"),
        Action::Write(value) => format!("write {key}={}", value_text(value)),
        Action::Update(update, _) => update_text(key, update, Phrases::ENGLISH),
    }
}

/// The last of some entries and how many precede it, for instance `x=3 +2`.
pub(crate) fn entries_payload(entries: &[impl Display]) -> Option<String> {
    let (last, before) = entries.split_last()?;
    Some(if before.is_empty() { last.to_string() } else { format!("{last} +{}", before.len()) })
}
