//! The roles that the commit protocols share.

use splitbrain_presentation::cluster::roles::{NodeRole, RoleStyle};

use crate::atomic_commit::shared::bank::{Bank, Phase};

pub const COORDINATOR: NodeRole = NodeRole::new(RoleStyle::Leader, "Coordinator", "协调者");
const PARTICIPANT: NodeRole = NodeRole::new(RoleStyle::Member, "Participant", "参与者");
const PREPARED: NodeRole = NodeRole::new(RoleStyle::Candidate, "Prepared", "已准备");
const PRECOMMITTED: NodeRole = NodeRole::new(RoleStyle::Candidate, "Precommitted", "已预提交");

pub fn participant(bank: &Bank) -> NodeRole {
    match bank.in_doubt().next().map(|part| part.phase) {
        Some(Phase::Precommitted) => PRECOMMITTED,
        Some(_) => PREPARED,
        None => PARTICIPANT,
    }
}
