//! Viewstamped Replication: the roles of nodes and the classes of messages.

use splitbrain_presentation::cluster::roles::{MessageClass, NodeRole, RoleStyle, TermKind};

use crate::replicated_log::view as shared;
use crate::view::roles::{BACKUP, CLIENT, PRIMARY, RECOVERING};
use crate::viewstamped::{Message, State, Status, Viewstamped};

const VIEW_CHANGE: NodeRole = NodeRole::new(RoleStyle::Candidate, "View change", "视图变更");

pub fn role(vr: &Viewstamped, state: &State) -> NodeRole {
    let Some(replica) = state.server() else { return CLIENT };
    let role = match replica.status {
        Status::Normal(_) if replica.is_primary(vr) => PRIMARY,
        Status::Normal(_) => BACKUP,
        Status::ViewChange(_) => VIEW_CHANGE,
        Status::Recovering { .. } => return RECOVERING,
    };
    role.in_term(TermKind::View, replica.view)
}

pub fn class(message: &Message) -> MessageClass {
    match message {
        Message::Client(message) => shared::class(message),
        Message::WithVector(_, message) => class(message),
        Message::StartViewChange { .. }
        | Message::DoViewChange { .. }
        | Message::Recovery { .. } => MessageClass::Vote,
        Message::Prepare { .. } | Message::StartView { .. } | Message::NewState { .. } => {
            MessageClass::Data
        }
        Message::PrepareOk { .. } | Message::GetState { .. } | Message::RecoveryResponse { .. } => {
            MessageClass::Reply
        }
        Message::Commit { .. } => MessageClass::Heartbeat,
    }
}

/// A message without the fields that the timeline shows otherwise.
pub fn arrow_label(message: &Message) -> String {
    let label = message.label();
    let subject = label.first_field();
    match message {
        Message::StartViewChange { view }
        | Message::DoViewChange { view, .. }
        | Message::StartView { view, .. }
        | Message::RecoveryResponse { view, .. } => format!("{subject} · view {view}"),
        _ => subject.to_string(),
    }
}
